//! Legal citations for periods and thresholds.

use jiff::civil::Date;
use yepiao_election::rules::{Basis, Ruled};
use yepiao_macros::response;

/// The legal source of a period or threshold.
#[response]
pub struct Citation {
    /// `L`: taken from the statute. `S`: taken from a secondary source. `A`: a Yepiao default that
    /// is not required by law.
    basis: Basis,
    /// The statute and article, or a note that the value is a default.
    source: String,
}

impl Citation {
    pub fn new<T>(rule: &Ruled<T>) -> Self {
        Self { basis: rule.basis, source: rule.source.clone() }
    }
}

/// The deadline for a reply, with its legal source.
#[response]
pub struct DueDay {
    #[schema(format = Date)]
    day: String,
    citation: Citation,
}

impl DueDay {
    pub fn new<T>(day: Date, rule: &Ruled<T>) -> Self {
        Self { day: day.to_string(), citation: Citation::new(rule) }
    }
}
