//! Routes that track the delivery of slips (送达).

use yepiao_flows::voting::balloting::doors::visits;
use yepiao_flows::voting::balloting::opening::deliveries::{
    self, CorrectionReason, DeliveryMethod, DeliveryReport,
};
use yepiao_flows::voting::balloting::opening::to_address;
use yepiao_server::prelude::*;
use yepiao_server::state::clock::parse_time_field;

/// A delivery to be recorded.
#[request]
struct NewDelivery {
    #[schema(max_length = 64, example = "K7P4-92XD")]
    serial: String,
    how: DeliveryMethod,
    /// The time of the delivery. Defaults to now.
    #[schema(format = DateTime, max_length = 40)]
    at: Option<String>,
    /// The account that delivered the slip. Defaults to the caller.
    #[schema(max_length = 64)]
    by: Option<AccountId>,
}

/// A recorded delivery, with the voter to whom the slip belongs.
#[response(as = DeliveryRecorded)]
struct CreatedDelivery {
    /// The id of the delivery record.
    id: String,
    /// The voter's number on the roll.
    number: i64,
    room: String,
    /// The same flat as `room`, as a structured address.
    address: Address,
    /// Masked name.
    name: String,
    /// The account that delivered the slip.
    handed_by: String,
    handed_at: Rfc3339,
}

/// Path parameters of a delivery record.
#[path_params]
struct DeliveryPath {
    /// The id of the delivery record.
    delivery: DeliveryId,
}

/// A correction of a delivery record.
#[request]
struct DeliveryMistake {
    because: CorrectionReason,
}

/// The number of voters in a stairwell (单元) by delivery status, according to each slip's latest
/// valid delivery record.
#[response(as = SlipsOfStair)]
struct StairSlipCounts {
    building: String,
    stair: String,
    in_person: u64,
    household: u64,
    letterbox: u64,
    post: u64,
    /// Slips sent by SMS, which need no delivery by hand.
    sent: u64,
    /// Slips that could not be sent by SMS. The chair has to send or print a new slip.
    not_sent: u64,
    /// Slips that are valid but not delivered yet.
    waiting: u64,
    /// Voters whose slip was voided and not replaced.
    without: u64,
}

/// Slip counts for all stairwells that the caller may see.
#[response]
struct DeliveriesByStair {
    stairs: Vec<StairSlipCounts>,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "slips", {
        record_delivery: Access::poll(Permission::DeliverSlips),
        withdraw_delivery: Access::poll(Permission::DeliverSlips),
        count_deliveries: Access::poll(Permission::SeeTurnout).read_only(),
    });
}

/// Record the delivery of a slip (送达).
///
/// The people who delivered the slip or recorded the delivery are no longer allowed to confirm this
/// voter's identity. Tellers and the preparatory group may record deliveries, and so may canvassers
/// for their own buildings.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/slips/deliveries")]
#[operation_id = "deliver"]
#[responds(201, "Recorded", CreatedDelivery)]
fn record_delivery(call: StaffCall, body: Body<NewDelivery>) -> PendingAnswer {
    call.write_with_poll(body.raw_bytes(), move |ctx, access, poll| {
        let NewDelivery { serial, how: method, at, by: delivered_by } = body.read()?;
        let at = at.map(|at| parse_time_field("at", &at)).transpose()?;
        let report = DeliveryReport { serial, method, at, delivered_by };
        let (row, home) = deliveries::record_delivery(ctx, access, &poll, report)?;

        let created = CreatedDelivery {
            id: row.id.into(),
            number: row.number,
            room: to_address(&home).to_string(),
            address: to_address(&home).into(),
            name: home.masked_name,
            handed_by: row.handed_by.into(),
            handed_at: to_rfc3339(row.handed_at),
        };
        reply::json(201, &created)
    })
}

/// Mark a delivery record as wrong.
///
/// The slip then counts as not delivered. The record is kept, and the people named in it still must
/// not confirm the voter's identity. Only the person who delivered the slip, the person who
/// recorded the delivery, and the chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/slips/deliveries/{delivery}/take-back")]
#[operation_id = "take_back"]
#[responds(204, "Marked as wrong")]
fn withdraw_delivery(
    call: StaffCall,
    path: PathParams<DeliveryPath>,
    body: Body<DeliveryMistake>,
) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        visits::withdraw_delivery(ctx, access, &poll, &path.delivery, body.read()?.because)?;
        Ok(reply::no_content())
    })
}

/// Count delivered and undelivered slips by building and stairwell.
///
/// Canvassers get only their assigned buildings.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/slips/deliveries")]
#[operation_id = "by_stair"]
#[responds(200, "The counts by stairwell", DeliveriesByStair)]
fn count_deliveries(call: StaffCall) -> PendingAnswer {
    call.query_with_poll(move |ctx, access, poll| {
        let counts = deliveries::count_slips_by_stairwell(ctx, access, &poll)?;
        let stairs = counts.into_iter().map(|((building, stair), counts)| StairSlipCounts {
            building,
            stair,
            in_person: counts.in_person,
            household: counts.household,
            letterbox: counts.letterbox,
            post: counts.post,
            sent: counts.sent,
            not_sent: counts.send_failed,
            waiting: counts.waiting,
            without: counts.voided,
        });
        reply::json(200, &DeliveriesByStair { stairs: stairs.collect() })
    })
}
