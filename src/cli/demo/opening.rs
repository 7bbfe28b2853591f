//! Prepares the voters, credentials, trustees and slips after the meeting is announced.

use chacha20::ChaCha20Rng;
use serde_json::json;
use yepiao_election::time::DAY_MS;

use super::days::Days;
use super::folder::Trustee;
use super::stage::{Stage, rfc3339};
use super::trustees::{NAMES, NEEDED, make_key};
use super::voting::{Slip, slips};
use crate::cli::CommandError;

/// The longest extension of voting that a visitor can make, in milliseconds.
const EXTENSION: i64 = 14 * DAY_MS;

/// Locks the poll for voting. Returns the printed slips and the trustees' secrets.
pub(super) fn prepare(
    stage: &Stage<'_>,
    days: &Days,
    rng: &mut ChaCha20Rng,
) -> Result<(Vec<Slip>, Vec<Trustee>), CommandError> {
    let chair = stage.chair()?;
    chair.post(&stage.path("voters"), &json!({ "made_by": "service" }))?;

    let trustees = make_key(stage, rng)?;
    let count = NAMES.len();
    let needed = NEEDED;
    stage.report_event(
        &format!("{count} 位钥匙保管人各用自己的程序共同做好钥匙，{needed} 位到场才能开票"),
        &format!(
            "{count} trustees generate the election key together; {needed} of them are needed to decrypt the totals"
        ),
    )?;

    let latest = rfc3339(days.closing.saturating_add(EXTENSION));
    chair.post(&stage.path("opening"), &json!({ "extend_until": latest }))?;
    let slips = slips(stage)?;
    stage.report_event(
        &format!("保管人、名册和规则已锁定；印制 {} 张投票通知单", slips.len()),
        &format!("trustees, roll and rules are locked; {} voting slips are printed", slips.len()),
    )?;
    Ok((slips, trustees))
}
