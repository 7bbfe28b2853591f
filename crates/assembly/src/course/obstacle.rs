//! Lists everything that blocks an action on a poll, not only the first refusal.
//!
//! The action is tried on a copy. After each refusal, its cause is removed from the copy (for
//! example by advancing the time) and the action is retried. The list therefore comes from the same
//! checks as the real action and cannot disagree with them.

use yepiao_election::rules::RuleSet;
use yepiao_election::time::DAY_MS;

use super::act::{Act, Action};
use super::{Course, CourseRefusal, LegalPeriod, NoticeRecords, PeriodEvidence};

/// Bounds the retries. No action has this many obstacles.
const MAX_ATTEMPTS: usize = 16;

/// An obstacle to an action.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Obstacle {
    /// The refusal.
    pub refusal: CourseRefusal,
    /// When the obstacle expires, in UTC milliseconds.
    pub until: Option<i64>,
    /// Whether the chair may override the obstacle by giving a public reason.
    pub can_be_set_aside: bool,
}

/// The obstacles to an action, and the earliest time when it will be possible.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Outlook {
    /// The current obstacles.
    pub obstacles: Vec<Obstacle>,
    /// The action at its earliest possible time, or `None` if that is unknown.
    ///
    /// This assumes that all obstacles that need someone to act are resolved now. An announcement
    /// also gets the earliest voting dates.
    pub earliest: Option<Act>,
}

impl Course {
    /// Finds the obstacles to `act`, assuming that no period is waived.
    pub fn outlook(&self, act: &Act, notices: &NoticeRecords, rules: &RuleSet) -> Outlook {
        let evidence = PeriodEvidence { notices: notices.clone(), ..PeriodEvidence::default() };
        let mut act = Act { override_reason: None, ..act.clone() };
        let mut obstacles: Vec<Obstacle> = Vec::new();

        for _ in 0..MAX_ATTEMPTS {
            let refusal = match self.apply(&act, &evidence, rules) {
                Ok(_) => return Outlook { obstacles, earliest: Some(act) },
                Err(refusal) => refusal,
            };

            let before = act.at;
            let removed = self.remove_obstacle(&mut act, refusal, rules);
            // Invalid voting dates are not listed, because the chair can simply choose others.
            if !(removed
                && matches!(act.action, Action::Announce { .. })
                && concerns_voting_dates(refusal))
            {
                let until = (act.at > before).then_some(act.at);
                let can_be_set_aside = refusal.is_about_a_period();
                obstacles.push(Obstacle { refusal, until, can_be_set_aside });
            }
            if !removed {
                break;
            }
        }

        Outlook { obstacles, earliest: None }
    }

    /// Changes `act` so that an obstacle is gone. Returns whether that was possible.
    fn remove_obstacle(&self, act: &mut Act, refusal: CourseRefusal, rules: &RuleSet) -> bool {
        let set = rules.rules();
        match (refusal, &mut act.action) {
            (CourseRefusal::RowsWaiting(_), Action::PublishRoll { waiting_rows, .. }) => {
                *waiting_rows = 0;
            }
            (
                CourseRefusal::ObjectionsUnanswered(_),
                Action::OpenNomination { objections }
                | Action::Announce { objections, .. }
                | Action::MakeFinal { objections },
            ) => objections.unanswered = 0,
            (
                CourseRefusal::NominationsUndecided(_),
                Action::PublishCandidates { undecided, .. },
            ) => *undecided = 0,
            (CourseRefusal::NoCandidates, Action::PublishCandidates { count, .. }) => *count = 1,
            (
                CourseRefusal::PeriodRuns { period: LegalPeriod::Notice, last_day },
                Action::Announce { opens, .. },
            ) => {
                let Ok(end) = set.calendar.value.end_of(last_day) else { return false };
                *opens = end;
            }
            (CourseRefusal::VoteWindow { min, .. }, Action::Announce { opens, closes, .. }) => {
                *closes = opens.saturating_add(i64::from(min).saturating_mul(DAY_MS));
            }
            (CourseRefusal::EndsBeforeBeginning, Action::Announce { opens, closes, .. }) => {
                *closes = opens.saturating_add(1);
            }
            (CourseRefusal::TooLate, Action::Announce { opens, .. }) => *opens = act.at,
            // Voting opens automatically only at the announced time, so waiting does not help.
            (CourseRefusal::PeriodRuns { .. }, Action::Open { .. }) => return false,
            (
                CourseRefusal::PeriodRuns { last_day, .. }
                | CourseRefusal::NominationsOpen { last_day },
                _,
            ) => {
                let Ok(end) = set.calendar.value.end_of(last_day) else { return false };
                act.at = end;
            }
            (CourseRefusal::TooEarly, Action::Open { .. }) => match self.announced {
                Some(announced) => act.at = announced.opens,
                None => return false,
            },
            (CourseRefusal::TooEarly, Action::Close) => match self.ends() {
                Some(ends) => act.at = ends,
                None => return false,
            },
            _ => return false,
        }
        true
    }
}

const fn concerns_voting_dates(refusal: CourseRefusal) -> bool {
    matches!(
        refusal,
        CourseRefusal::PeriodRuns { period: LegalPeriod::Notice, .. }
            | CourseRefusal::VoteWindow { .. }
            | CourseRefusal::EndsBeforeBeginning
            | CourseRefusal::TooLate
    )
}
