//! Limits the number of pending objections or claims. Visitors who submit very often are refused at
//! the base limit. Other visitors are refused only at a higher limit.

/// The kind of sender of an objection or claim.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Submitter {
    /// A visitor from a network address that has sent many requests.
    Frequent,
    /// A visitor from a network address that has sent few requests.
    Occasional,
    Staff,
}

impl Submitter {
    /// Whether to accept a submission when `pending` others are waiting. `limit` is more than a
    /// community normally receives.
    pub(crate) const fn may_submit(self, pending: i64, limit: i64) -> bool {
        match self {
            Self::Frequent => pending < limit,
            // These senders are limited too, because an attacker can use thousands of IP addresses.
            Self::Occasional => pending < limit.saturating_mul(10),
            Self::Staff => true,
        }
    }
}
