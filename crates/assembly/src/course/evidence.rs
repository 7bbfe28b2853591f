//! The evidence for checking legal periods: when their notices were posted, and the chair's reasons
//! for waiving them.

use std::collections::BTreeMap;

use yepiao_election::rules::RuleSet;

use super::{Act, Course, CourseRefusal, LegalPeriod, Override};

/// Whether a period's notice has been posted, according to the photos in the posting log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NoticeRecord {
    /// Posted at all locations since this time, in UTC milliseconds. The period starts no earlier.
    HangsSince(i64),
    /// Some locations have no photo, or show only an earlier version.
    Incomplete,
}

/// The posting status for each period. A period without an entry starts on online publication.
pub type NoticeRecords = BTreeMap<LegalPeriod, NoticeRecord>;

/// The evidence for the legal periods of a step.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PeriodEvidence {
    /// The posting status of each period's notice.
    pub notices: NoticeRecords,
    /// The chair's public reason for each waived period.
    pub reasons: BTreeMap<LegalPeriod, String>,
}

impl Course {
    /// The periods that `act` would have to waive, in the order in which they are checked. Fails if
    /// the action is impossible even with a reason for each.
    pub fn short_periods(
        &self,
        act: &Act,
        evidence: &PeriodEvidence,
        rules: &RuleSet,
    ) -> Result<Vec<Override>, CourseRefusal> {
        let reasons = LegalPeriod::ALL.map(|period| (period, "?".to_owned())).into();
        let act = Act { override_reason: None, ..act.clone() };
        let with_reasons = PeriodEvidence { notices: evidence.notices.clone(), reasons };
        let next = self.apply(&act, &with_reasons, rules)?;
        Ok(next.overrides().get(self.overrides().len()..).unwrap_or_default().to_vec())
    }
}
