//! The values that a poll may choose for a statutory rule while still complying with it.

use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::values::{Alternates, Channel, DayUnit, NonResponse, Period, Seats};

/// How a statute binds a rule.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Latitude {
    /// A minimum number of days.
    Longer,
    /// A deadline.
    Shorter,
    /// The minimum and maximum number of seats.
    SeatsWithin,
    /// The maximum number of alternates.
    FewerAlternates,
    /// The maximum number of owners per proxy.
    FewerPrincipals,
    /// Voting here is allowed, not required.
    OfficialPlatform,
    /// The statute's count stays, and 议事规则 may ask for a second one beside it.
    SecondTally,
    /// Nothing else can be chosen.
    Fixed,
}

impl Latitude {
    /// Returns the latitude of the rule with this key.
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

    /// Whether `chosen` complies with the statutory value `law`.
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

/// Whether `period` is at least as long as `other` for every start date. A period in working days
/// may or may not outlast a similar number of calendar days.
fn is_never_shorter(period: Period, other: Period) -> bool {
    period.count >= other.count
        && (period.unit == other.unit || period.unit == DayUnit::WorkingDays)
}
