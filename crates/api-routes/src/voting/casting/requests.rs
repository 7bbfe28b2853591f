//! Requests for a paper ballot or a new slip.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use yepiao_api::http::reply;
use yepiao_api::render::workbook::Cell;
use yepiao_api::{
    Access, Answer, Body, Call, CommunityPath, NO_BODY, PathParams, PendingAnswer, PollPath,
    Public, PublicPollPath, QueryParams, Rfc3339, Router, StaffCall, add_routes, to_rfc3339,
};
use yepiao_assembly::search::Search;
use yepiao_election::language::Text;
use yepiao_election::roll::UnitAddress;
use yepiao_flows::Permission;
use yepiao_flows::voting::casting::callbacks;
use yepiao_flows::voting::casting::requests::{self, PendingRequest, RequestKind, Way};
use yepiao_flows::voting::polls;
use yepiao_store::ids::{PollId, VoterRequestId};
use zeroize::Zeroizing;

use crate::list::{Column, ListPage, ListQuery, ListRow, Order, send_list};

/// Path parameters of a voter's request.
#[derive(Debug, Clone, Deserialize, utoipa::IntoParams)]
struct VoterRequestPath {
    /// The poll's id.
    #[param(value_type = String)]
    poll: PollId,
    /// The request's id.
    #[param(value_type = String)]
    request: VoterRequestId,
}

/// A request for a paper ballot or a new slip. It identifies the voter by address, which can be in
/// any format.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct NewVoterRequest {
    #[schema(max_length = 100, example = "3")]
    building: String,
    /// The stairwell (单元). Empty if the building has none.
    #[serde(default)]
    #[schema(max_length = 100, example = "2")]
    stair: String,
    #[schema(max_length = 100, example = "501")]
    room: String,
    wants: RequestKind,
}

/// A pending request.
#[derive(Serialize, ToSchema)]
struct VoterRequest {
    id: String,
    /// The voter's number.
    number: i64,
    building: String,
    stair: String,
    room: String,
    /// Masked name.
    name: String,
    wants: RequestKind,
    /// Whether the request was made with the voter's slip. If not, anybody could have typed the
    /// address, so ask the owner before replacing the slip.
    with_slip: bool,
    since: Rfc3339,
    /// The time by which the owner was promised a visit or a call.
    due: Rfc3339,
    /// The kinds of help that the household asked for. Requests for `sms`, `post` and `proxy`
    /// include a phone number.
    ways: Vec<Way>,
}

/// The phone numbers that were left with a request.
#[derive(Serialize, ToSchema)]
struct RequestCallbacks {
    /// Oldest first.
    callbacks: Vec<RequestCallback>,
}

/// A number to call back. Anybody can leave one, so check who answers.
#[derive(Serialize, ToSchema)]
struct RequestCallback {
    way: Way,
    #[schema(value_type = String)]
    phone: Zeroizing<String>,
}

impl From<PendingRequest> for VoterRequest {
    fn from(request: PendingRequest) -> Self {
        let PendingRequest {
            id,
            number,
            unit: UnitAddress { building, stair, room },
            name,
            kind: wants,
            has_slip: with_slip,
            requested_at: since,
            due_at,
            ways,
        } = request;
        Self {
            id: id.into(),
            number,
            building,
            stair,
            room,
            name,
            wants,
            with_slip,
            since: to_rfc3339(since),
            due: to_rfc3339(due_at),
            ways,
        }
    }
}

impl ListRow for PendingRequest {
    const NAME: &'static str = "voter-requests";
    const TITLE: Text = ["业主的申请", "Owners' requests"];
    const STATES: &'static [(&'static str, Text)] =
        &[("paper", ["纸质选票", "Paper ballot"]), ("slip", ["补领通知单", "New slip"])];
    const ORDERS: &'static [Order<Self>] =
        &[Order::Natural("oldest"), Order::Desc("newest", |request| request.id.to_string())];
    const COLUMNS: &'static [Column<Self>] = &[
        Column(["房号", "Flat"], |request| Cell::Text(request.unit.to_string())),
        Column(["业主", "Owner"], |request| Cell::text(&request.name)),
        Column(["要什么", "Request"], Self::state_cell),
        Column(["怎么申请的", "Request method"], |request| {
            Cell::Label(match (request.ways.contains(&request.kind.into()), request.has_slip) {
                (false, _) => ["人在外地，留了电话", "Away (left a phone number)"],
                (true, true) => ["凭通知单", "With the slip"],
                (true, false) => ["只填了房号", "By address only"],
            })
        }),
        Column(["申请时间", "Requested"], |request| Cell::Time(request.requested_at)),
    ];

    fn key(&self) -> Vec<String> {
        vec![self.id.to_string()]
    }

    fn state(&self) -> &str {
        self.kind.as_str()
    }

    fn matches(&self, search: &Search) -> bool {
        search.is_unit(&self.unit) || search.is_name(&self.name)
    }
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, {
        request_by_address: Public,
        list_requests: Access::poll(Permission::DeliverSlips).read_only(),
        show_callbacks: Access::poll(Permission::DeliverSlips),
        finish_request: Access::poll(Permission::DeliverSlips),
    });
}

/// Ask for a paper ballot or a new slip, by address.
///
/// Notifies staff; nothing is voided. The response is the same for every address on the roll. A
/// repeated request creates no duplicate. The rate limit is the same as for sign-in attempts.
#[utoipa::path(
    post,
    path = "/api/v1/public/polls/{poll}/voter-requests",
    tag = "voting",
    params(PublicPollPath),
    request_body = NewVoterRequest,
    responses((status = 204, description = "Recorded"))
)]
async fn request_by_address(
    call: Call,
    path: PathParams<PublicPollPath>,
    body: Body<NewVoterRequest>,
) -> Answer {
    call.check_attempt_limit()?;
    let NewVoterRequest { building, stair, room, wants: kind } =
        body.read().map_err(|failure| call.problem(failure))?;
    let unit = UnitAddress { building, stair, room };
    call.write_anonymous_value(move |ctx| {
        Ok(requests::create_by_address(ctx, &path.poll, &unit, &kind.into())?)
    })
    .await?;
    Ok(reply::send(reply::no_content()))
}

/// List the pending requests for paper ballots and new slips.
///
/// This list is for the staff who deliver slips. Canvassers see only the requests from their
/// assigned buildings.
#[utoipa::path(
    get,
    path = "/api/v1/communities/{community}/polls/{poll}/voter-requests",
    tag = "voting",
    params(PollPath, ListQuery<PendingRequest>),
    responses((
        status = 200,
        description = "A page, oldest first",
        body = inline(ListPage<VoterRequest>)
    ))
)]
fn list_requests(
    call: StaffCall,
    path: PathParams<PollPath>,
    query: QueryParams<ListQuery<PendingRequest>>,
) -> PendingAnswer {
    send_list(call, query.into_inner(), VoterRequest::from, move |ctx, access, list| {
        let poll = polls::load(ctx, access, &path.poll)?;
        list.read(ctx, access, |ctx, access, [after], limit| {
            let remaining = requests::list(ctx, access, &poll)?
                .into_iter()
                .filter(|request| request.id.as_str() > after.as_str());
            Ok(remaining.take(usize::try_from(limit).unwrap_or_default()).collect())
        })
    })
}

/// Get the callback numbers that absent owners left with a request.
///
/// The access is recorded in the audit log.
#[utoipa::path(
    post,
    path = "/api/v1/communities/{community}/polls/{poll}/voter-requests/{request}/look",
    tag = "voting",
    params(CommunityPath, VoterRequestPath),
    responses((status = 200, description = "The numbers", body = RequestCallbacks))
)]
fn show_callbacks(call: StaffCall, path: PathParams<VoterRequestPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        let poll = polls::load(ctx, access, &path.poll)?;

        let callbacks =
            callbacks::load_and_log_access(ctx, access, &poll, &path.request)?.into_iter();
        let callbacks = callbacks
            .map(|callback| RequestCallback { way: callback.way, phone: callback.phone })
            .collect();
        reply::json(200, &RequestCallbacks { callbacks })
    })
}

/// Mark a request as done.
///
/// This is not needed after replacing the slip or handing over the paper ballot, because these
/// close the request automatically.
#[utoipa::path(
    post,
    path = "/api/v1/communities/{community}/polls/{poll}/voter-requests/{request}/done",
    tag = "voting",
    params(CommunityPath, VoterRequestPath),
    responses((status = 204, description = "Done"))
)]
fn finish_request(call: StaffCall, path: PathParams<VoterRequestPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        let poll = polls::lock(ctx, access, &path.poll)?;
        requests::mark_done(ctx, access, &poll, &path.request)?;
        Ok(reply::no_content())
    })
}
