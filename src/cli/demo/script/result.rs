//! Closes voting, and publishes the result.

use serde_json::Value;
use yepiao_assembly::course::Phase;

use super::stage::Stage;
use super::{notices, objections};
use crate::cli::CommandError;

pub(super) fn close_voting(stage: &Stage) -> Result<(), CommandError> {
    let fetch_deadline = || stage.fetch_end_of("vote_window").map(Option::unwrap_or_default);
    stage.skip_to(fetch_deadline()?)?;

    // A visitor may extend the voting at the same moment.
    stage.wait_for(|| {
        stage.advance_clock_to(fetch_deadline()?)?;
        Ok((stage.fetch_phase()? > Phase::Open).then_some(()))
    })
}

pub(super) fn publish(stage: &Stage) -> Result<(), CommandError> {
    objections::answer_all(stage)?;
    stage.change_poll("POST", "publish-result", &Value::Null)?;
    notices::issue(stage, &notices::RESULT)?;

    stage.report([
        "答复了异议（如有），公示了结果。",
        "Answered any objections, and published the result.",
    ])
}

/// Downloads the public record.
pub(crate) fn download_record(stage: &Stage) -> Result<Vec<u8>, CommandError> {
    Ok(stage.client.request("GET", &stage.in_public_poll("record"), &[], None)?.body)
}
