//! Where a period or a threshold comes from.

use jiff::civil::Date;
use serde::Serialize;
use utoipa::ToSchema;
use yepiao_election::rules::{Basis, Ruled};

/// The source of a value.
#[derive(Serialize, ToSchema)]
pub struct Citation {
    /// `L`: read in the statute; `S`: from a secondary source; `A`: a default of this program, not
    /// law.
    #[schema(value_type = String)]
    basis: Basis,
    /// The statute and its article, or a sentence that says that this is a default.
    source: String,
}

impl Citation {
    pub fn new<T>(rule: &Ruled<T>) -> Self {
        Self { basis: rule.basis, source: rule.source.clone() }
    }
}

/// The last day for an answer, with its source.
#[derive(Serialize, ToSchema)]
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
