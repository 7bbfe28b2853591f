//! What an upheld objection establishes: the voters whose votes are in doubt, or a miscount.
//!
//! Only a finding can hold up a result. An objection that was merely filed, and a figure that
//! somebody typed in, cannot, unless the roll confirms that owners were omitted.

use yepiao_store::voting::objection::{self, FindingRow, Objection, ObjectionTopic};

use crate::voting::convening::prelude::*;

pub(crate) const VOTERS_COLUMN: &str = "objections.named_voters";

/// An objection that was raised after the announcement and upheld, at least in part.
#[derive(Debug)]
pub struct Upheld {
    pub number: i64,
    pub about: ObjectionTopic,
    pub summary: String,
    pub raised_at: Timestamp,
    pub answered_at: Timestamp,
    pub voters: Vec<i64>,
    pub miscount: bool,
    /// The figure that the answer publishes. On its own, it can only put a warning on a result.
    pub disputed: Weight,
}

#[derive(Clone, Default, PartialEq, Eq)]
pub(crate) struct Finding {
    pub(crate) voters: BTreeSet<i64>,
    pub(crate) miscount: bool,
}

impl Finding {
    pub(crate) fn parse(row: &FindingRow) -> Result<Self> {
        Ok(Self {
            voters: column::from_json(VOTERS_COLUMN, &row.named_voters)?,
            miscount: row.miscount,
        })
    }

    pub(crate) fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

pub fn list_upheld(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Upheld>> {
    let rows = objection::list_upheld(ctx.conn, &poll.row.id)?;
    let findings = objection::list_findings(ctx.conn, &poll.row.id)?;

    let to_upheld = |row: Objection| {
        let finding =
            findings.get(&row.number).map(Finding::parse).transpose()?.unwrap_or_default();
        Ok(Upheld {
            number: row.number,
            about: row.about,
            raised_at: row.at,
            answered_at: row.answered_at.unwrap_or(row.at),
            voters: finding.voters.into_iter().collect(),
            miscount: finding.miscount,
            disputed: read_disputed(&row)?,
            summary: row.summary.unwrap_or_default(),
        })
    };
    rows.into_iter().filter(is_after_announcement).map(to_upheld).collect()
}

pub(crate) fn read_disputed(row: &Objection) -> Result<Weight> {
    Ok(Weight {
        people: u64::try_from(row.disputed_people.unwrap_or(0))?,
        area: u64::try_from(row.disputed_area.unwrap_or(0))?,
    })
}

/// Whether any answer to this objection has admitted a miscount that still applies.
pub fn admits_miscount(ctx: &mut Context<'_>, row: &Objection) -> Result<bool> {
    Ok(objection::load_finding(ctx.conn, &row.id)?.miscount)
}

/// Whether the objection came after the announcement, when roll and lists could no longer be
/// corrected.
pub fn is_after_announcement(objection: &Objection) -> bool {
    objection.state >= Phase::Announced
}
