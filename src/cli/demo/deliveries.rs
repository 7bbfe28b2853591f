//! Delivers the slips before voting opens. The canvasser covers her buildings, and two members
//! share the rest.

use serde_json::{Value, json};
use yepiao_election::time::DAY_MS;

use super::people::{list, number};
use super::stage::{Stage, rfc3339};
use super::voting::Slip;
use crate::cli::CommandError;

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

/// Has the first member hand one slip to its owner today. The second can then still approve photos.
pub(super) fn hand_over(stage: &Stage<'_>, slip: &Slip) -> Result<(), CommandError> {
    let [member, _] = stage.reviewers()?;
    let delivery = json!({ "serial": slip.serial, "how": "in_person" });

    member.post(&stage.path("slips/deliveries"), &delivery)?;
    Ok(())
}

/// Delivers the slips in the days before `opening`, except those in `not_reached`.
pub(super) fn deliver(
    stage: &Stage<'_>,
    slips: &[Slip],
    not_reached: &[&Slip],
    opening: i64,
) -> Result<(), CommandError> {
    let canvasser = stage.canvasser()?;
    let [first, second] = stage.reviewers()?;
    let mut homes = Vec::new();
    let mut cursor = Some(String::new());
    while let Some(query) = cursor {
        let (page, _) = canvasser.get(&stage.path(&format!("homes?limit=200{query}")))?;
        homes.extend_from_slice(list(&page, "items"));
        cursor = page.get("next").and_then(Value::as_str).map(|next| format!("&cursor={next}"));
    }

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
                canvasser.post(&stage.path("visits"), &visit)?;
            } else if is_home {
                let member = if slip.stair.as_str() < "3" { first } else { second };
                member.post(
                    &stage.path("slips/deliveries"),
                    &json!({ "serial": slip.serial, "how": delivery_method(slip) }),
                )?;
            }
        }
    }

    let left = not_reached.len();
    let delivered = slips.len().saturating_sub(not_reached.len());
    stage.report_event(
        &format!("楼长和筹备组成员上门送达 {delivered} 张投票通知单，{left} 户没有人在家"),
        &format!(
            "the canvasser and two members deliver {delivered} slips; nobody is home at {left} doors"
        ),
    )
}
