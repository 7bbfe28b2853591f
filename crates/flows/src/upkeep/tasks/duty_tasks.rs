//! Turns legal duties into tasks, for both a community's task list and an office's overview.

use yepiao_assembly::duties::Duty;
use yepiao_assembly::term::Term;

use crate::accounts::committee::StoredTerm;
use crate::governance::duties::OpenDuty;
use crate::upkeep::tasks::task::Task;
use crate::upkeep::tasks::term::describe_invitation;
use crate::upkeep::tasks::{describe_duty, polls, repeats, term_words};
use crate::voting::convening::prelude::*;

/// The data that duty tasks depend on. Callers load it, so that the overview can do so in bulk.
pub(super) struct DutyFacts<'f> {
    pub(super) duties: &'f [OpenDuty],
    pub(super) polls: Vec<&'f Poll>,
    pub(super) term: Option<&'f StoredTerm>,
    /// Whether somebody has an account to receive a handover.
    pub(super) has_successor: bool,
}

impl DutyFacts<'_> {
    /// Lists the duties that need a task of their own. Duties about a result are covered by the
    /// poll's tasks.
    pub(super) fn list_standalone(&self) -> impl Iterator<Item = &OpenDuty> {
        self.duties.iter().filter(|open_duty| !polls::is_about_result(open_duty.duty))
    }

    /// Finds the poll that was started in response to the duty's petition.
    pub(super) fn find_answer(&self, open_duty: &OpenDuty) -> Option<&Poll> {
        self.polls.iter().copied().find(|poll| polls::is_answer_to(poll, open_duty))
    }

    /// Returns the next action for a duty, or `None` while it is waiting for another duty.
    pub(super) fn find_task(&self, open_duty: &OpenDuty) -> Option<Task> {
        let term = self.term.map(|stored_term| &stored_term.term);
        let deadline = Some(&open_duty.due);

        Some(match (open_duty.duty, term.and_then(Term::next_alternate)) {
            (Duty::HandOver, _) if !self.has_successor => {
                describe_invitation(term?.director()?).with_deadline(deadline)
            }
            (Duty::FillSeat, Some(member)) => {
                let task = term_words::STEP_IN.build().with_member(member).with_deadline(deadline);
                Task { subject: Some(open_duty.subject.clone()), ..task }
            }
            (Duty::FillSeat, None) if term.is_some_and(Term::is_below_minimum) => {
                let reason = [
                    "委员还不到法定的最少人数，要补足。",
                    "The committee has not reached the legal minimum number of members.",
                ];
                Task { details: vec![reason.map(str::to_owned)], ..describe_duty(open_duty, None) }
            }
            (Duty::ElectAnew, _) if term.is_some_and(Term::is_annulled) => {
                let task = repeats::REPEAT_ANNULLED.build().with_deadline(deadline);
                Task { poll: term?.poll.as_ref().map(PollId::new), ..task }
            }
            _ => {
                let poll = self.polls.iter().find(|poll| poll.row.id.as_str() == open_duty.subject);
                describe_duty(open_duty, poll.map(|poll| &poll.row.id))
            }
        })
    }
}
