//! What legal periods are judged by, beside the action itself: where their notices hang, and why
//! the chair does not wait.

use std::collections::BTreeMap;

use yepiao_election::rules::RuleSet;

use super::{Act, Course, CourseRefusal, LegalPeriod, Override};

/// Where the notice of a period hangs, by the photos in the posting log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NoticeRecord {
    /// At all its places, the last one since then, UTC milliseconds. The period begins no earlier.
    HangsSince(i64),
    /// Photos from some of its places are missing, or only an earlier version hangs.
    Incomplete,
}

/// The notices of periods. A period without an entry begins with the publication by the service.
pub type NoticeRecords = BTreeMap<LegalPeriod, NoticeRecord>;

/// The evidence for the legal periods of a step.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PeriodEvidence {
    /// Where their notices hang.
    pub notices: NoticeRecords,
    /// Why the chair does not wait: one reason for each period. Becomes public.
    pub reasons: BTreeMap<LegalPeriod, String>,
}

impl Course {
    /// The periods that `act` would set aside if there was a reason for each, in the order in which
    /// they are judged. The refusal if the action is not possible even then.
    pub fn short_periods(
        &self,
        act: &Act,
        evidence: &PeriodEvidence,
        rules: &RuleSet,
    ) -> Result<Vec<Override>, CourseRefusal> {
        let reasons = LegalPeriod::ALL.map(|period| (period, "?".to_owned())).into();
        let act = Act { override_reason: None, ..act.clone() };
        let next = self.apply_with(
            &act,
            &PeriodEvidence { notices: evidence.notices.clone(), reasons },
            rules,
        )?;
        Ok(next.overrides().get(self.overrides().len()..).unwrap_or_default().to_vec())
    }
}
