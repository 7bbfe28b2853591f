//! The passing of time, and what owners do while staff have no task.

use jiff::{SignedDuration, Timestamp};
use serde_json::json;

use super::client::{Actor, Stage, items, text, time};
use super::disturbances::Quirk;
use super::run::Run;
use super::step::Step;
use super::world::Room;

pub(super) const HOUR: SignedDuration = SignedDuration::from_hours(1);
pub(super) const DAY: SignedDuration = SignedDuration::from_hours(24);

/// The owners from this flat onwards vote on the last day.
const FIRST_LATE_VOTER: Room = 107;

impl Run<'_> {
    /// Lets time pass while the service runs.
    pub(super) fn pass(&mut self, duration: SignedDuration) {
        self.world.now += duration;
        self.client.clock = self.world.now + self.skew;

        self.client.run_jobs(&json!({ "now": self.client.now().to_string(), "elapsed": true }));
    }

    fn pass_until(&mut self, then: Timestamp) {
        // Nobody overlooks a wrong clock for days.
        self.correct_clock();
        self.pass(then.duration_since(self.world.now).max(SignedDuration::ZERO));
    }

    /// Changes the machine's clock while the service runs.
    pub(super) fn set_skew(&mut self, skew: SignedDuration) {
        self.skew = skew;
        self.client.clock = self.world.now + skew;

        self.client.run_jobs(&json!({ "now": self.client.now().to_string() }));
    }

    pub(super) fn restart(&mut self) {
        self.client.clock = self.world.now + self.skew;
        self.client.url = self.machine.start(self.client.now());

        self.client.run_jobs(&json!({}));
    }

    pub(super) fn correct_clock(&mut self) {
        if !self.skew.is_zero() {
            self.set_skew(SignedDuration::ZERO);
            self.answer_clock_question();
        }
    }

    /// If the service asks for the time, the operator looks at a watch.
    pub(super) fn answer_clock_question(&mut self) {
        if self.client.get(Actor::Operator, "/api/v1/system/clock").body["doubted"] != true {
            return;
        }
        if !self.skew.is_zero() {
            return self.correct_clock();
        }

        let body = json!({ "now": self.world.now.to_string() });
        self.client.post(Actor::Operator, "/api/v1/system/clock/confirm", &body);
    }

    /// Waits for the next date that the service names, or else for a day.
    pub(super) fn wait(&mut self, stage: Stage) -> Option<()> {
        let next = match stage {
            Stage::Announced => self.await_opening()?,
            Stage::Voting => Some(self.let_owners_vote()?),
            Stage::Published => self.await_objections()?,
            _ => self.find_next_date(),
        };

        let now = self.world.now;
        self.pass_until(next.filter(|next| *next > now).unwrap_or(now + DAY));
        self.answer_clock_question();
        Some(())
    }

    fn find_next_date(&self) -> Option<Timestamp> {
        let road = self.read(Actor::Chair, "/road");

        let earliest = time(&road["next"]["earliest"]).filter(|end| *end > self.world.now);
        let planned = || {
            let stage =
                items(&road["plan"]).iter().find(|stage| stage["state"] == road["state"])?;
            let last_day: Timestamp =
                format!("{}T00:00+08:00", text(&stage["until"])).parse().ok()?;
            Some(last_day + DAY)
        };

        // Periods end at midnight, and staff come in the morning.
        earliest.or_else(planned).map(|end| end + 9 * HOUR)
    }

    fn await_opening(&mut self) -> Option<Option<Timestamp>> {
        self.before(Step::Open)?;
        if self.quirks.contains(&Quirk::NoticeForgotten) {
            self.waive_notice();
        }

        Some(time(&self.read_public("")["meeting"]["opens"]))
    }

    /// Returns when something will next happen.
    fn let_owners_vote(&mut self) -> Option<Timestamp> {
        let end = self.round().closes_at?;
        let last_hours = end - 3 * HOUR;

        self.before(if self.focus == 0 { Step::EarlyVotes } else { Step::VoteAgain })?;
        self.vote(..FIRST_LATE_VOTER);
        self.before(Step::MidVote)?;
        if self.world.now < last_hours {
            return Some(last_hours);
        }

        self.before(Step::LateVotes)?;
        self.vote(..);
        self.before(Step::Close)?;
        Some(end + HOUR)
    }

    fn await_objections(&mut self) -> Option<Option<Timestamp>> {
        self.before(Step::EarlyObjections)?;
        let Some(end) = time(&self.read_public("/result")["comments_until"]) else {
            return Some(None);
        };

        let last_morning = end - 15 * HOUR;
        if self.world.now < last_morning {
            return Some(Some(last_morning));
        }

        self.before(Step::LateObjections)?;
        self.before(Step::Finality)?;
        Some(Some(end + 9 * HOUR))
    }
}
