//! Requests for a paper ballot or a new slip.

use yepiao_election::roll::UnitAddress;
use yepiao_flows::voting::balloting::casting::callbacks::{self, Callback};
use yepiao_flows::voting::balloting::casting::requests::{self, RequestKind, Way};
use yepiao_server::prelude::*;
use yepiao_server::views::identity_checks::LiveMethod;

/// Path parameters of a voter's request.
#[path_params]
struct VoterRequestPath {
    /// The request's id.
    request: VoterRequestId,
}

/// A request for a paper ballot or a new slip. It identifies the voter by address, which can be in
/// any format.
#[request]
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

/// The phone numbers that were left with a request.
#[convert(from = callbacks::Contacts)]
#[response]
struct RequestCallbacks {
    /// Oldest first.
    callbacks: Vec<RequestCallback>,
    /// The roll's numbers. Only a call to one of these can approve an address.
    #[schema(value_type = Vec<String>)]
    numbers_to_call: Vec<Zeroizing<String>>,
}

/// A number to call back. Anybody can leave one, so check who answers.
#[convert(from = Callback)]
#[response]
struct RequestCallback {
    way: Way,
    phone: Zeroizing<String>,
    /// Where the caller wants the paper ballot posted.
    address: Option<Zeroizing<String>>,
    is_address_approved: bool,
}

/// An address that the owner has confirmed.
#[request]
struct AddressApproval {
    /// The address, exactly as the request has it.
    #[schema(max_length = 200)]
    address: Zeroizing<String>,
    method: LiveMethod,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "voting", {
        request_by_address: Public,
        approve_address: Access::poll(Permission::DeliverSlips),
        show_callbacks: Access::poll(Permission::DeliverSlips).changing_nothing(),
        finish_request: Access::poll(Permission::DeliverSlips),
    });
}

/// Ask for a paper ballot or a new slip, by address.
///
/// Notifies staff; nothing is voided. The response is the same for every address on the roll. A
/// repeated request creates no duplicate. The rate limit is the same as for sign-in attempts.
#[route(POST, "/api/v1/public/polls/{poll}/voter-requests")]
#[responds(204, "Recorded")]
async fn request_by_address(
    call: Call,
    path: PathParams<PublicPollPath>,
    body: Body<NewVoterRequest>,
) -> Answer {
    call.check_attempt_limit()?;
    let NewVoterRequest { building, stair, room, wants: kind } = call.read_body(&body)?;
    let unit = UnitAddress { building, stair, room };
    call.write_anonymous_value(move |ctx| {
        Ok(requests::create_by_address(ctx, &path.poll, &unit, &kind.into())?)
    })
    .await?;
    Ok(reply::send(reply::no_content()))
}

/// Approve the address to which a paper ballot is posted.
///
/// Anybody can leave an address for any flat. First ask the owner in person, by video, or by calling
/// a number that came with the roll. Her ballot then prints with this address.
#[route(
    POST,
    "/api/v1/communities/{community}/polls/{poll}/voter-requests/{request}/approve-address"
)]
#[responds(204, "Approved")]
fn approve_address(
    call: StaffCall,
    path: PathParams<VoterRequestPath>,
    body: Body<AddressApproval>,
) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let AddressApproval { address, method } = body.read()?;
        callbacks::approve_address(ctx, access, &poll, &path.request, &address, method.into())?;
        Ok(reply::no_content())
    })
}

/// Get the callback numbers that absent owners left with a request.
///
/// The access is recorded in the audit log.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/voter-requests/{request}/look")]
#[responds(200, "The numbers", RequestCallbacks)]
async fn show_callbacks(call: StaffCall, path: PathParams<VoterRequestPath>) -> Answer {
    let response = call.write_value_with_poll(move |ctx, access, poll| {
        let contacts = callbacks::load_and_log_access(ctx, access, &poll, &path.request)?;
        reply::json(200, &RequestCallbacks::from(contacts))
    });
    Ok(reply::send(response.await?))
}

/// Mark a request as done.
///
/// This is not needed after replacing the slip or handing over the paper ballot, because these
/// close the request automatically.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/voter-requests/{request}/done")]
#[responds(204, "Done")]
fn finish_request(call: StaffCall, path: PathParams<VoterRequestPath>) -> PendingAnswer {
    call.write_with_lock(NO_BODY, move |ctx, access, poll| {
        requests::mark_done(ctx, access, &poll, &path.request)?;
        Ok(reply::no_content())
    })
}
