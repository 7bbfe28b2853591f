//! Who vouched for a voter, and how. Sessions and ballots store this as JSON in `attested_by`.

use yepiao_election::channels::approval::Approvals;
use yepiao_election::rules::Identification;

use crate::base::prelude::*;

const COLUMN: &str = "attested_by";

#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct Attestation {
    /// The approvers come first, in the order of their methods.
    pub(crate) names: Vec<String>,
    #[serde(flatten)]
    pub(crate) approvals: Approvals,
}

/// Ballots from before registrations could enrol a phone have only the names.
#[derive(Deserialize)]
#[serde(untagged)]
enum Stored {
    Names(Vec<String>),
    Whole(Attestation),
}

impl Attestation {
    /// For a witness who is present while the voter votes.
    pub(crate) fn by(name: &str) -> Self {
        Self { names: vec![name.to_owned()], approvals: Approvals::default() }
    }

    pub(crate) fn parse(json: &str) -> Result<Self> {
        Ok(match column::from_json(COLUMN, json)? {
            Stored::Names(names) => Self { names, approvals: Approvals::default() },
            Stored::Whole(attestation) => attestation,
        })
    }

    pub(crate) fn to_json(&self) -> Result<String> {
        Ok(column::to_json(COLUMN, self)?)
    }

    /// Returns the ID method, given the `level` column. That column has `witness` for every approval,
    /// because SQLite cannot widen its CHECK constraint.
    pub(crate) fn to_level(&self, stored: Identification) -> Identification {
        self.approvals.to_level().unwrap_or(stored)
    }
}
