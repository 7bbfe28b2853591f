//! Periods last as long as the owners were told, by the true time.

use jiff::Timestamp;
use serde_json::Value;

use super::evidence::count_disclosed;
use crate::simulation::client::{Stage, items};
use crate::simulation::failure::Invariant::{NothingVanishes, ResultIsTrue};
use crate::simulation::run::Run;
use crate::simulation::waiting::DAY;

/// How long the roll and the result are on display under both of the rule sets that plans use.
const DISPLAY_DAYS: i32 = 7;
/// Article 14 of the Property Management Regulations (物业管理条例).
const NOTICE_DAYS: i32 = 15;

impl Run<'_> {
    fn is_on_display(&self, since: Option<Timestamp>) -> bool {
        since.is_some_and(|since| self.world.now < since + DISPLAY_DAYS * DAY)
    }

    pub(crate) fn check_roll_display(&self) {
        let is_early = self.is_on_display(self.round().roll_published_at);

        ResultIsTrue.require(!is_early, "the roll's display ended early", self.world.now);
    }

    pub(crate) fn check_dates(&self, stage: Stage) {
        let now = self.world.now;

        if stage == Stage::Counting {
            ResultIsTrue.require(self.round().has_ended(now), "voting ended early", now);
        }
        if stage == Stage::Final {
            let is_early = self.is_on_display(self.round().result_published_at);
            ResultIsTrue.require(!is_early, "the result became final early", now);
        }
    }

    pub(super) fn check_notice_period(&self, result: &Value, report: &Value) {
        let round = self.round();
        let Some(first_vote) = round.first_vote_at else { return };
        if round.notice_hung_at.is_some_and(|hung| hung + NOTICE_DAYS * DAY <= first_vote) {
            return;
        }

        let periods = items(&report["disclosure"]["facts"]["periods"]);
        let is_recorded = periods.iter().any(|short| short["period"] == "notice")
            || count_disclosed(report, &["notice_unproven"]) > 0;
        let is_shown = result["disclosure"]["level"] == "warning";
        NothingVanishes.require(
            is_recorded && is_shown,
            "a short notice is not disclosed",
            &result["disclosure"],
        );
    }
}
