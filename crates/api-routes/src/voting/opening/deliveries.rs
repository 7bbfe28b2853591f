//! Routes that track the delivery of slips (送达).

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use yepiao_api::http::reply;
use yepiao_api::render::workbook::Cell;
use yepiao_api::state::clock::{parse_time_field, to_rfc3339};
use yepiao_api::views::rolls::Address;
use yepiao_api::views::voters::SlipListItem;
use yepiao_api::{
    Access, Body, CommunityPath, PathParams, PendingAnswer, PollPath, QueryParams, Rfc3339, Router,
    StaffCall, add_routes, parse_cursor_key,
};
use yepiao_assembly::search::Search;
use yepiao_election::language::Text;
use yepiao_flows::Permission;
use yepiao_flows::voting::doors::{register, visits};
use yepiao_flows::voting::opening::deliveries::{
    self, CorrectionReason, DeliveryMethod, DeliveryReport, SlipSummary,
};
use yepiao_flows::voting::opening::to_address;
use yepiao_flows::voting::polls;
use yepiao_store::ids::{AccountId, DeliveryId, PollId};

use crate::list::{
    Column, ListPage, ListQuery, ListRow, Order, label_cell, pad_for_sorting, send_list,
};

/// A delivery to be recorded.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct NewDelivery {
    #[schema(max_length = 64, example = "K7P4-92XD")]
    serial: String,
    how: DeliveryMethod,
    /// The time of the delivery. Defaults to now.
    #[schema(format = DateTime, max_length = 40)]
    at: Option<String>,
    /// The account that delivered the slip. Defaults to the caller.
    #[schema(value_type = Option<String>, max_length = 64)]
    by: Option<AccountId>,
}

/// A recorded delivery, with the voter to whom the slip belongs.
#[derive(Serialize, ToSchema)]
#[schema(as = DeliveryRecorded)]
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
#[derive(Debug, Clone, Deserialize, utoipa::IntoParams)]
struct DeliveryPath {
    /// The poll's id.
    #[param(value_type = String)]
    poll: PollId,
    /// The id of the delivery record.
    #[param(value_type = String)]
    delivery: DeliveryId,
}

/// A correction of a delivery record.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct DeliveryMistake {
    because: CorrectionReason,
}

/// The number of voters in a stairwell (单元) by delivery status, according to each slip's latest
/// valid delivery record.
#[derive(Serialize, ToSchema)]
#[schema(as = SlipsOfStair)]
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
#[derive(Serialize, ToSchema)]
struct DeliveriesByStair {
    stairs: Vec<StairSlipCounts>,
}

/// Query parameters that filter the list of slips.
#[derive(Debug, Deserialize, utoipa::IntoParams)]
#[into_params(parameter_in = Query)]
struct DeliveriesQuery {
    /// Filters by building. Different forms of the name are accepted, such as `3` or `3号楼`.
    building: Option<String>,
    /// Filters by stairwell (单元).
    stair: Option<String>,
    /// Whether to list only the slips that still have to be delivered.
    waiting: Option<bool>,
}

const METHOD_LABELS: &[(&str, Text)] = &[
    ("in_person", ["交给本人", "To the owner"]),
    ("household", ["交给同住的成年家人", "To the household"]),
    ("letterbox", ["放进信箱或者门缝", "Into the letterbox"]),
    ("post", ["邮寄", "By post"]),
];

impl ListRow for SlipSummary {
    const NAME: &'static str = "deliveries";
    const TITLE: Text = ["通知单送达", "Delivery of slips"];
    const STATES: &'static [(&'static str, Text)] = &[
        ("waiting", ["还没有送", "To deliver"]),
        ("handed_over", ["已送达", "Delivered"]),
        ("sent", ["已发短信", "Sent by SMS"]),
        ("served", ["已送纸质选票或公告送达", "Paper ballot or public notice"]),
        ("not_sent", ["短信没有送到", "SMS failed"]),
        ("void", ["已作废，没有补发", "Void, not replaced"]),
    ];
    const OPEN: &'static [&'static str] = &["waiting", "not_sent", "void"];
    const ORDERS: &'static [Order<Self>] = &[
        Order::Natural("voter"),
        Order::Desc("newest", |slip| {
            pad_for_sorting(slip.delivery().map_or(0, |record| record.row.handed_at.as_millis()))
        }),
    ];
    const COLUMNS: &'static [Column<Self>] = &[
        Column(["业主序号", "Voter"], |slip| Cell::Number(slip.number)),
        Column(["房号", "Flat"], |slip| Cell::Text(slip.unit.to_string())),
        Column(["业主", "Owner"], |slip| Cell::text(&slip.name)),
        Column(["情况", "Status"], Self::state_cell),
        Column(["送达方式", "Delivery method"], |slip| {
            Cell::from_option(slip.delivery(), |record| {
                label_cell(METHOD_LABELS, record.row.how.as_str())
            })
        }),
        Column(["送达时间", "When"], |slip| {
            Cell::from_option(slip.delivery(), |record| Cell::Time(record.row.handed_at))
        }),
    ];
    const FILTERS: &'static [&'static str] = &["building", "stair", "waiting"];

    fn key(&self) -> Vec<String> {
        vec![pad_for_sorting(self.number)]
    }

    fn state(&self) -> &str {
        if self.is_served_otherwise { "served" } else { self.state.into() }
    }

    fn matches(&self, search: &Search) -> bool {
        search.is_unit(&self.unit) || search.is_name(&self.name)
    }
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, {
        record_delivery: Access::poll(Permission::DeliverSlips),
        withdraw_delivery: Access::poll(Permission::DeliverSlips),
        count_deliveries: Access::poll(Permission::SeeTurnout).read_only(),
        list_deliveries: Access::poll(Permission::SeeTurnout),
    });
}

/// Record the delivery of a slip (送达).
///
/// The people who delivered the slip or recorded the delivery are no longer allowed to confirm this
/// voter's identity. Tellers and the preparatory group may record deliveries, and so may canvassers
/// for their own buildings.
#[utoipa::path(
    post,
    path = "/api/v1/communities/{community}/polls/{poll}/slips/deliveries",
    tag = "slips",
    operation_id = "deliver",
    params(PollPath),
    request_body = NewDelivery,
    responses((status = 201, description = "Recorded", body = CreatedDelivery))
)]
fn record_delivery(
    call: StaffCall,
    path: PathParams<PollPath>,
    body: Body<NewDelivery>,
) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let poll = polls::load(ctx, access, &path.poll)?;

        let NewDelivery { serial, how: method, at, by: delivered_by } = body.read()?;
        let at = at.map(|at| parse_time_field("at", &at)).transpose()?;
        let (row, home) = deliveries::record_delivery(
            ctx,
            access,
            &poll,
            DeliveryReport { serial, method, at, delivered_by },
        )?;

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
#[utoipa::path(
    post,
    path = "/api/v1/communities/{community}/polls/{poll}/slips/deliveries/{delivery}/take-back",
    tag = "slips",
    operation_id = "take_back",
    params(CommunityPath, DeliveryPath),
    request_body = DeliveryMistake,
    responses((status = 204, description = "Marked as wrong"))
)]
fn withdraw_delivery(
    call: StaffCall,
    path: PathParams<DeliveryPath>,
    body: Body<DeliveryMistake>,
) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let poll = polls::lock(ctx, access, &path.poll)?;
        visits::withdraw_delivery(ctx, access, &poll, &path.delivery, body.read()?.because)?;
        Ok(reply::no_content())
    })
}

/// Count delivered and undelivered slips by building and stairwell.
///
/// Canvassers get only their assigned buildings.
#[utoipa::path(
    get,
    path = "/api/v1/communities/{community}/polls/{poll}/slips/deliveries",
    tag = "slips",
    operation_id = "by_stair",
    params(PollPath),
    responses((status = 200, description = "The counts by stairwell", body = DeliveriesByStair))
)]
fn count_deliveries(call: StaffCall, path: PathParams<PollPath>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let poll = polls::load(ctx, access, &path.poll)?;

        let stairs = deliveries::count_slips_by_stairwell(ctx, access, &poll)?.into_iter().map(
            |((building, stair), counts)| {
                let deliveries::StairCounts {
                    in_person,
                    household,
                    letterbox,
                    post,
                    sent,
                    send_failed: not_sent,
                    waiting,
                    voided,
                } = counts;
                StairSlipCounts {
                    building,
                    stair,
                    in_person,
                    household,
                    letterbox,
                    post,
                    sent,
                    not_sent,
                    waiting,
                    without: voided,
                }
            },
        );
        reply::json(200, &DeliveriesByStair { stairs: stairs.collect() })
    })
}

/// List each voter's slip with its delivery records.
///
/// The list shows which slips are still to be delivered, and serves as proof of delivery for the
/// others. Canvassers get only their assigned buildings. The `open` filter excludes households that
/// were `served` with a paper ballot or a public notice instead.
#[utoipa::path(
    get,
    path = "/api/v1/communities/{community}/polls/{poll}/slips/deliveries/list",
    tag = "slips",
    operation_id = "list",
    params(PollPath, DeliveriesQuery, ListQuery<SlipSummary>),
    responses((
        status = 200,
        description = "A page, in the order of the roll",
        body = inline(ListPage<SlipListItem>)
    ))
)]
fn list_deliveries(
    call: StaffCall,
    path: PathParams<PollPath>,
    params: QueryParams<DeliveriesQuery>,
    query: QueryParams<ListQuery<SlipSummary>>,
) -> PendingAnswer {
    send_list(call, query.into_inner(), SlipListItem::from, move |ctx, access, list| {
        let poll = polls::load(ctx, access, &path.poll)?;

        let filter = deliveries::Filter {
            building: params.building.as_deref(),
            stair: params.stair.as_deref(),
            waiting: params.waiting.unwrap_or_default(),
        };
        let total = deliveries::find_total(ctx, access, &poll, filter)?;
        list.read_with_total(ctx, access, total, |ctx, access, [after], rows| {
            let after: i64 = parse_cursor_key(&after, 0)?;
            let mut slips = deliveries::list(ctx, access, &poll, filter, after, rows)?;
            register::mark_served(ctx, &poll, &mut slips)?;
            Ok(slips)
        })
    })
}
