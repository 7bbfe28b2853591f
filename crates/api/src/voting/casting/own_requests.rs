//! Requests for a slip or a paper ballot, which owners can track without signing in.

use yepiao_election::roll::UnitAddress;
use yepiao_flows::voting::balloting::casting::request_states;
use yepiao_flows::voting::balloting::casting::requests::{self, RequestDetails, Way};
use yepiao_server::prelude::*;
use yepiao_server::views::requests::OwnRequest;
use yepiao_server::views::rolls::Unit;

/// A request for a slip or a paper ballot. Identify the household with either `unit` or `session`.
#[request]
struct NewOwnRequest {
    unit: Option<Unit>,
    /// The voting session, if the requester has the slip.
    session: Option<Zeroizing<String>>,
    way: Way,
    /// The number for staff to call back: a mobile number, or an international number starting with
    /// `+`. Required for `sms`, `post` and `proxy`, and not allowed otherwise.
    #[schema(example = "13900002468")]
    phone: Option<Zeroizing<String>>,
    /// For `post`: where to send the ballot. Staff use it once they have checked with the owner.
    #[schema(max_length = 200)]
    address: Option<Zeroizing<String>>,
}

/// A request that was recorded.
#[response]
struct CreatedOwnRequest {
    /// Send this in the `Yepiao-Secret` header to check the request's status. It grants no other
    /// access.
    ticket: Zeroizing<String>,
    request: OwnRequest,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "voting", {
        create_own_request: Public,
        show_own_request: Public,
    });
}

/// Ask for a slip or a paper ballot, and learn who will bring it and when.
///
/// Notifies staff; nothing is voided. A repeated request creates no duplicate, and returns a ticket
/// for the open one. The rate limit is the same as for sign-in attempts.
#[route(POST, "/api/v1/public/polls/{poll}/voter-requests/own")]
#[responds(201, "Recorded", CreatedOwnRequest)]
async fn create_own_request(
    call: Call,
    path: PathParams<PublicPollPath>,
    body: Body<NewOwnRequest>,
) -> Answer {
    call.check_attempt_limit()?;
    let NewOwnRequest { unit, session, way, phone, address } = call.read_body(&body)?;
    let unit = unit.map(UnitAddress::from);
    let slip = match session {
        Some(session) => Some((call.casting_poll(&path.poll).await?, session)),
        None => None,
    };

    let created = call.write_anonymous_value(move |ctx| {
        let [phone, address] = [&phone, &address].map(|text| text.as_deref().map(String::as_str));
        let details = RequestDetails::new(way, phone, address)?;
        let id = match (&unit, &slip) {
            (Some(unit), None) => requests::create_by_address(ctx, &path.poll, unit, &details)?,
            (None, Some((casting_poll, session))) => {
                requests::create_with_slip(ctx, casting_poll, session, &details)?
            }
            (None, None) => {
                return Err(Refusal::Field { field: "unit", reason: FieldError::Empty }.into());
            }
            (Some(_), Some(_)) => {
                return Err(Refusal::Field { field: "session", reason: FieldError::Unknown }.into());
            }
        };

        let (ticket, progress) = request_states::issue_ticket(ctx, &path.poll, id, &details)?;
        reply::json(201, &CreatedOwnRequest { ticket, request: progress.into() })
    });
    Ok(reply::send(created.await?))
}

/// Get the state of a request.
#[route(GET, "/api/v1/public/polls/{poll}/voter-requests/own")]
#[header("Yepiao-Secret", "The request's ticket")]
#[responds(200, "The request", OwnRequest)]
fn show_own_request(call: Call, path: PathParams<PublicPollPath>) -> PendingAnswer {
    let ticket = call.secret();
    call.query_anonymous(move |ctx| {
        let view = OwnRequest::from(request_states::find_by_ticket(ctx, &path.poll, &ticket)?);
        reply::json(200, &view)
    })
}
