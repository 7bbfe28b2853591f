//! Announces the meeting, locks the poll and opens voting.

use serde_json::json;
use yepiao_assembly::course::Phase;

use super::api::{object, time, tolerate};
use super::stage::{Schedule, Stage, rfc3339};
use super::trustees::{self, Trustee};
use crate::cli::CommandError;

pub(super) fn announce(stage: &Stage) -> Result<(), CommandError> {
    let dates = match stage.schedule {
        Some(Schedule { opens, closes }) => {
            json!({ "opens": rfc3339(opens), "closes": rfc3339(closes) })
        }
        None => {
            let timeline = stage.chair.get(&stage.in_poll("road"))?;
            let proposed = object(&timeline, "proposed_voting");
            json!({ "opens": proposed.get("opens"), "closes": proposed.get("closes") })
        }
    };

    stage.change_poll("POST", "announce", &dates)?;
    stage.report(["公告了投票日期。", "Announced the voting dates."])
}

/// Generates the credentials and the election key, and locks them.
pub(super) fn lock(stage: &Stage, trustees: &mut Vec<Trustee>) -> Result<(), CommandError> {
    let chair = &stage.chair;
    let voters = stage.in_poll("voters");
    let opening = stage.in_poll("opening");

    if tolerate(&["not_found"], chair.get(&voters))?.is_none() {
        chair.post(&voters, &json!({ "made_by": "service" }))?;
        stage.report(["为每位表决权人制作了资格码。", "Generated a credential for each voter."])?;
    }

    if tolerate(&["not_found"], chair.get(&opening))?.is_none() {
        *trustees = trustees::make_key(stage)?;

        chair.post(&opening, &json!({}))?;
        stage.report(["锁定了保管人、名册和规则。", "Locked the trustees, roll and rules."])?;
    }
    Ok(())
}

pub(super) fn open_voting(stage: &Stage) -> Result<(), CommandError> {
    let poll = stage.fetch_poll()?;

    stage.skip_to(time(object(&poll, "meeting"), "opens").unwrap_or_default())?;
    stage.wait_for_phase(Phase::Open)
}
