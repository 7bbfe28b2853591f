//! What a poll may choose although a statute has a rule: whatever still keeps that rule.

use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::values::{Alternates, Channel, DayUnit, NonResponse, Period, Seats};

/// How a statute binds a rule.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Latitude {
    /// A least number of days.
    Longer,
    /// A deadline.
    Shorter,
    /// The least and the greatest number of seats.
    SeatsWithin,
    /// The most alternates.
    FewerAlternates,
    /// The most owners for one proxy.
    FewerPrincipals,
    /// Voting here is allowed, not required.
    OfficialPlatform,
    /// The statute's count stays, and 议事规则 may ask for a second one beside it.
    SecondTally,
    /// Nothing else can be chosen.
    Fixed,
}

impl Latitude {
    /// Of the rule with this key.
    pub fn new(key: &str) -> Self {
        match key {
            "roll_publish_days"
            | "candidate_publish_days"
            | "notice_days"
            | "result_comment_days" => Self::Longer,
            "prep_limit_days" | "result_publish_days" | "filing_days" => Self::Shorter,
            "seats" => Self::SeatsWithin,
            "alternates" => Self::FewerAlternates,
            "proxy_cap" => Self::FewerPrincipals,
            "channel" => Self::OfficialPlatform,
            "non_response" => Self::SecondTally,
            _ => Self::Fixed,
        }
    }

    /// Whether `chosen` keeps a statute that says `law`.
    pub(super) fn allows(self, law: &Value, chosen: &Value) -> bool {
        let values = (law, chosen);
        match self {
            Self::Longer => holds(values, |law: Period, chosen| is_never_shorter(chosen, law)),
            Self::Shorter => holds(values, |law: Period, chosen| is_never_shorter(law, chosen)),
            // The rule set's reader says which number is missing.
            Self::SeatsWithin if chosen.is_object() && Seats::deserialize(chosen).is_err() => true,
            Self::SeatsWithin => holds(values, |law: Seats, chosen| {
                let is_small_lawful = chosen.small_seats == 0
                    || chosen.small_seats >= law.small_seats
                        && chosen.small_households <= law.small_households;
                law.min <= chosen.min && chosen.max <= law.max && is_small_lawful
            }),
            // Two seats tell the three values apart.
            Self::FewerAlternates => {
                holds(values, |law: Alternates, chosen| chosen.most(2) <= law.most(2))
            }
            Self::FewerPrincipals => holds(values, |law: u16, chosen| chosen <= law),
            Self::OfficialPlatform => {
                holds(values, |_, chosen: Channel| chosen == Channel::OfficialOnly)
            }
            Self::SecondTally => {
                holds(values, |_, chosen: NonResponse| chosen == NonResponse::FollowsMajority)
            }
            Self::Fixed => false,
        }
    }
}

/// False if one of the values is not of the rule's type.
fn holds<T: DeserializeOwned>(
    (law, chosen): (&Value, &Value),
    test: impl Fn(T, T) -> bool,
) -> bool {
    T::deserialize(law)
        .ok()
        .zip(T::deserialize(chosen).ok())
        .is_some_and(|(law, chosen)| test(law, chosen))
}

/// On whichever day both begin: working days can last longer than any number of days that is near
/// theirs, but need not.
fn is_never_shorter(period: Period, other: Period) -> bool {
    period.count >= other.count
        && (period.unit == other.unit || period.unit == DayUnit::WorkingDays)
}
