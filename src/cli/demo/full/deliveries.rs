//! Delivers the slips before voting opens. The canvasser covers her buildings, and two members
//! share the rest.

use serde_json::json;
use yepiao_election::time::DAY_MS;

use crate::cli::CommandError;
use crate::cli::demo::script::api::number;
use crate::cli::demo::script::slips::{self, Slip};
use crate::cli::demo::script::stage::{Stage, rfc3339};

/// The number of days over which the slips are delivered.
const DAYS: usize = 3;

/// Chooses the delivery method for a slip.
const fn delivery_method(slip: &Slip) -> &'static str {
    match slip.number.rem_euclid(10) {
        0 => "letterbox",
        1 | 5 => "household",
        _ => "in_person",
    }
}

/// Delivers the slips in the days before `opening`, except those in `not_reached`.
pub(super) fn deliver(
    stage: &Stage,
    slips: &[Slip],
    not_reached: &[&Slip],
    opening: i64,
) -> Result<(), CommandError> {
    let canvasser = &stage.canvasser;
    let [first, second] = &stage.reviewers;
    let homes = canvasser.all(&stage.in_poll("homes"))?;

    for (round, days_before) in slips.chunks(slips.len().div_ceil(DAYS).max(1)).zip([3_i64, 2, 1]) {
        stage.advance_clock_to(opening.saturating_sub(days_before.saturating_mul(DAY_MS)))?;
        let at = rfc3339(stage.now()?);
        for slip in round {
            let is_home = not_reached.iter().all(|absent| absent.number != slip.number);
            if let Some(door) = homes.iter().find(|door| number(door, "number") == slip.number) {
                let (outcome, handed) = if is_home {
                    (delivery_method(slip), door.get("slip"))
                } else {
                    ("nobody_home", None)
                };
                let id = format!("{:032x}", slip.number);
                let visit = json!({
                    "id": id,
                    "at": at,
                    "number": slip.number,
                    "outcome": outcome,
                    "slip": handed
                });
                canvasser.post(&stage.in_poll("visits"), &visit)?;
            } else if is_home {
                let member = if slip.stair.as_str() < "3" { first } else { second };
                slips::deliver(stage, member, slip, delivery_method(slip))?;
            }
        }
    }

    let left = not_reached.len();
    let delivered = slips.len().saturating_sub(not_reached.len());
    stage.report([
        &format!("上门送达了 {delivered} 张投票通知单，{left} 户没有人在家。"),
        &format!("Delivered {delivered} voting slips. Nobody was at home at {left} doors."),
    ])
}
