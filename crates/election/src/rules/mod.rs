//! The rule set of a poll: the rules that differ by place, as data with a source for every value,
//! frozen with the election.
//!
//! Why data: national law fixes the fractions (they are code, in [`super::outcome`], and no file
//! can change them); cities fix days, channels and ranks, and change them. A rule set is a TOML
//! text. The opening has the digest of its exact bytes (protocol.md Part I section 4), so the rules
//! of a count cannot be changed afterwards. Each value says how sure its source is, and an assumed
//! value must be shown as assumed.

mod adjust;
mod calendar;
mod check;
mod cited;
mod holidays;
mod latitude;
mod places;
mod profile;
mod values;

#[cfg(test)]
mod tests;

pub use adjust::{AdjustFault, Adjustment, adjusted};
pub use calendar::{Calendar, CalendarFault, Holiday};
pub use cited::{Cited, cited};
pub use holidays::HolidayTable;
#[doc(hidden)]
pub use latitude::Latitude;
#[doc(hidden)]
pub use places::find_place;
#[cfg(feature = "service")]
#[doc(hidden)]
pub use places::list_places;
#[cfg(feature = "service")]
#[doc(hidden)]
pub use places::update::{list_choices, update_rules};
pub use profile::{BuiltIn, RuleSet, Rules, RulesFault};
pub use values::{
    Alternates, Basis, BlankBallots, CandidateVote, ChairBody, Channel, Conflict, DayUnit,
    Extension, Identification, LiveTurnout, MergeOwner, NonResponse, Period, ProxyBan, Ranking,
    Retention, Revote, Ruled, Seats, TieRule, Window,
};
