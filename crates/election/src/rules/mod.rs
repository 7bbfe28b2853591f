//! A poll's rule set: the rules that vary by jurisdiction, each with its source. It is frozen with
//! the election.
//!
//! National law fixes the voting thresholds, so they are hard-coded in [`super::outcome`]. Cities
//! set and revise the time limits, channels and ranking methods, so those are stored as TOML. The
//! opening includes the digest of that file (protocol.md Part I section 4), which prevents the
//! rules from changing afterwards. Each value records how reliable its source is, and assumptions
//! must be displayed as such.

mod adjust;
mod calendar;
mod check;
mod cited;
mod formation;
mod holidays;
mod latitude;
mod places;
mod profile;
mod text;
mod values;

#[cfg(test)]
mod tests;

pub use adjust::{AdjustFault, Adjustment, adjusted};
pub use calendar::{Calendar, CalendarFault, Holiday};
pub use cited::{Cited, cited};
pub use formation::Formation;
pub use holidays::HolidayTable;
pub use latitude::Latitude;
pub use places::find_place;
#[cfg(feature = "service")]
pub use places::update::{list_choices, update_rules};
#[cfg(feature = "service")]
pub use places::{list_place_files, list_places};
pub use profile::{BuiltIn, RuleSet, Rules, RulesFault};
pub use text::widen as widen_rules;
pub use values::{
    Alternates, Basis, BlankBallots, ChairBody, Channel, Conflict, DayUnit, Extension,
    Identification, LiveTurnout, MergeOwner, NonResponse, Period, ProxyBan, Ranking, Retention,
    Revote, Ruled, Seats, TieRule, Window,
};
