//! Whether SMS get through. It is said of the whole service, so it is the same for every visitor.

use serde::Serialize;
use utoipa::ToSchema;
use yepiao_api::http::reply;
use yepiao_api::{Call, PendingAnswer, Router, add_routes};
use yepiao_assembly::message::set::CodeUse;
use yepiao_flows::owners::sms_health;

/// Which one-time codes may not arrive now. They can still be asked for, and are sent if the fault
/// ends within their ten minutes.
#[derive(Serialize, ToSchema)]
struct SmsState {
    /// The codes with which owners vote.
    voting_codes_out: bool,
    /// The codes for a nomination and for the download of a record.
    nomination_codes_out: bool,
    /// The codes for lists, petitions and issues.
    estate_codes_out: bool,
    /// Whether the signature is not filed with some carrier, whose phones may then get no messages.
    signature_unfiled: bool,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, show_sms_state);
}

/// Get whether SMS are out.
#[utoipa::path(
    get,
    path = "/api/v1/public/sms",
    tag = "public",
    security(()),
    responses((status = 200, description = "The state of the service's SMS", body = SmsState))
)]
fn show_sms_state(call: Call) -> PendingAnswer {
    let service = call.shared_service();
    call.query_anonymous(move |ctx| {
        let outage = sms_health::read_outage(ctx)?;
        let are_out = |code_use| service.sms().are_codes_out(code_use, &outage);
        let state = SmsState {
            voting_codes_out: are_out(CodeUse::Voting),
            nomination_codes_out: are_out(CodeUse::Nomination),
            estate_codes_out: are_out(CodeUse::Estate),
            signature_unfiled: outage.is_signature_unfiled,
        };
        reply::json(200, &state)
    })
}
