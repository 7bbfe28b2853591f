//! Honest staff, who do what their tasks and the service's hints tell them.
//!
//! Every procedure first reads how far the work has got, so it can be interrupted between any two
//! requests. It returns `None` if it was interrupted or refused, or found nothing to do.

mod boxes;
mod candidates;
mod count;
mod news;
mod notices;
mod objections;
mod photos;
mod polls;
mod preparation;
mod roll;
mod rulings;
mod team;
mod term;
mod trustees;

use serde_json::{Value, json};

pub(super) use self::team::TEAM;
pub(super) use self::trustees::Trustee;
use super::client::{Actor, Stage, items, text};
use super::failure::Invariant;
use super::run::Run;
use super::step::Step;
use super::trace;
use super::world::round::Motive;

/// Staff answer the people who are waiting before they move the poll on.
const FIRST_TASKS: [&str; 5] =
    ["claims", "ask_for_confirmation", "objections", "candidate_in_doubt", "confirm_ruling"];

impl Run<'_> {
    /// Passes on one piece of news, or does the first task that can be done.
    pub(super) fn take_turn(&mut self, stage: Stage) -> Option<()> {
        if self.report_news().is_some() {
            return Some(());
        }
        if stage == Stage::Final {
            self.before(Step::TakeOffice)?;
        }

        let mut tasks = self.list_tasks();

        tasks.sort_by_key(|task| !FIRST_TASKS.contains(&text(&task["kind"])));

        for task in &tasks {
            let position = match task["poll"].as_str() {
                Some(id) => self.ledger.polls.iter().position(|poll| poll.id == id),
                None => Some(self.focus),
            };
            let Some(position) = position else { continue };

            trace(format_args!("{} {} {}", self.world.now, task["kind"], task["title"]["en"]));
            if self.in_poll(position, |run| run.perform(task)).is_some() || self.is_interrupted() {
                return Some(());
            }
        }

        // Owners hand in their forms without being asked.
        (stage == Stage::Nomination).then(|| self.enter_nominations())?
    }

    pub(super) fn list_tasks(&self) -> Vec<Value> {
        items(&self.read_community("/tasks")["tasks"]).to_vec()
    }

    /// Other tasks are ignored. If the election depends on one of them, it gets stuck.
    fn perform(&mut self, task: &Value) -> Option<()> {
        match text(&task["kind"]) {
            "name_tellers" | "member_missing" => self.complete_team(),
            "ask_for_confirmation" | "confirm_colleague" => self.confirm_colleagues(),
            "claims" => self
                .confirm_registration()
                .or_else(|| self.approve_new_owner())
                .or_else(|| self.review_photo()),
            "check_roll" => self.answer_namesakes().or_else(|| self.approve_new_owner()),
            "publish_roll" => self.publish_roll(),
            "write_notice" => self.write_notice(text(&task["subject"])),
            "post_notice" => self.post_notices(),
            "open_nomination" => self.open_nomination(),
            "find_candidates" => self.give_up_empty_list().or_else(|| self.enter_nominations()),
            "nominations" => self.review_nominations().or_else(|| self.settle_doubted_candidate()),
            "candidate_in_doubt" => self.settle_doubted_candidate(),
            "publish_candidates" => self.enter_nominations().or_else(|| self.publish_candidates()),
            "announce" => self.announce(),
            "name_trustees" | "make_keys" | "lock_voters" | "lock_opening" => self.prepare_voting(),
            "print_papers" | "deliveries" => self.deliver_ballots(),
            "decide_opening" | "count_lapsed" => self.open_voting(),
            "finish_count" | "envelopes" | "paper_count" | "paper_seal" => self.finish_count(),
            "change_counters" => self.change_counters(),
            "recount_papers" => self.count_papers(),
            "post_result" if task["step"] == "publish_result" => self.publish_result(),
            "objections" => self.answer_objection(),
            "propose_ruling" => self.resolve_doubt(),
            "confirm_ruling" => self.confirm_ruling(),
            "make_final" => self.conduct("/make-final", &json!({})).done(),
            "first_meeting" => self.choose_director().or_else(|| self.upload_members()),
            "upload_officers" => self.upload_members(),
            "enter_offices" => self.choose_director(),
            "file_result" => self.file_result(),
            "invite_director" => self.invite_director(task),
            "hand_over" => self.hand_over(),
            "member_in_doubt" => self.settle_doubted_member(task),
            "reinstate_member" => self.reinstate_member(task),
            "job_failed" => Invariant::StaffCanFinish.fail("a background job failed", task),
            "term_proposals" => self.approve_term_changes(),
            "settle_tie" => self.settle_tie(),
            "draw_alternates" => self.draw_lots(),
            "elect_again" => self.follow_up("/begin-again", Motive::Routine),
            "run_off" => self.follow_up("/run-off", Motive::Routine),
            "fill_seat" if task["member"].is_string() => {
                self.record_event(&task["member"], "stepped_in")
            }
            "fill_seat" => self.fill_seat(),
            _ => None,
        }
    }

    /// Passes a request from one person to the next until the service accepts it.
    pub(super) fn post_as_any(
        &self,
        actors: &[Actor],
        rest: &str,
        body: &Value,
    ) -> Option<(Actor, Value)> {
        let mut present = actors.iter().filter(|actor| self.client.account(**actor).is_some());

        present.find_map(|actor| Some((*actor, self.post(*actor, rest, body).accepted()?)))
    }
}
