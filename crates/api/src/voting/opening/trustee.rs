//! Routes through which trustees follow the key ceremony and submit their messages. The link's
//! secret is sent in the request body, never in a path.

use yepiao_flows::voting::balloting::opening::trustees::{self, TrusteeCeremony};
use yepiao_server::http::body::LARGE_BODY_LIMIT;
use yepiao_server::prelude::*;

use crate::voting::opening::trustees::TrusteeTable;

/// A trustee's link.
#[request(as = ByLink)]
struct CeremonyLinkBody {
    /// The part of the link after `#`.
    #[schema(max_length = 100)]
    secret: Zeroizing<String>,
}

/// A key ceremony message, as written by `yepiao trustee`.
#[request(as = NewTrusteeMessage)]
struct CeremonyMessageBody {
    /// The part of the link after `#`.
    #[schema(max_length = 100)]
    secret: Zeroizing<String>,
    /// The ceremony step. 1: public key from `keygen`, or certificate; 2: polynomial; 3: the
    /// member's part of the joint key.
    #[schema(minimum = 1, maximum = 3)]
    step: i64,
    /// The exact text of the message.
    message: String,
}

/// The key ceremony as a trustee sees it.
#[convert(from = TrusteeCeremony)]
#[response]
struct TrusteeView {
    /// The poll's id.
    #[maps_to(seat.poll_id)]
    poll: String,
    /// The poll's title.
    title: String,
    /// The trustee's number, starting at 1.
    #[maps_to(seat.place)]
    place: i64,
    #[maps_to(state)]
    table: TrusteeTable,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "trustees", {
        show_ceremony: Public,
        submit_message: Public,
    });
}

/// Get the state of the key ceremony, as a trustee.
#[route(POST, "/api/v1/public/trustee/table")]
#[operation_id = "look"]
#[responds(200, "The state of the ceremony", TrusteeView)]
async fn show_ceremony(call: Call, body: Body<CeremonyLinkBody>) -> Answer {
    call.check_attempt_limit()?;
    let CeremonyLinkBody { secret } = call.read_body(&body)?;
    let ceremony =
        call.query_anonymous_value(move |ctx| Ok(trustees::find_by_link(ctx, &secret)?)).await?;
    call.to_response(reply::json(200, &TrusteeView::from(ceremony)))
}

/// Submit a message of the key ceremony, as a trustee.
///
/// It is checked before it is stored, and can never be changed. Submitting it again has no effect.
#[route(POST, "/api/v1/public/trustee/messages")]
#[operation_id = "hand_in"]
#[responds(200, "The state of the ceremony after the message", TrusteeView)]
async fn submit_message(call: Call, body: Body<CeremonyMessageBody, LARGE_BODY_LIMIT>) -> Answer {
    call.check_attempt_limit()?;
    let CeremonyMessageBody { secret, step, message } = call.read_body(&body)?;
    let ceremony = call
        .write_anonymous_value(move |ctx| {
            Ok(trustees::submit_message(ctx, &secret, step, &message)?)
        })
        .await?;
    call.to_response(reply::json(200, &TrusteeView::from(ceremony)))
}
