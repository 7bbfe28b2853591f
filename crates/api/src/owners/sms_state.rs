//! The SMS delivery status. It applies to the whole service, so it is the same for every visitor.

use yepiao_assembly::message::set::CodeUse;
use yepiao_flows::owners::sms_health;
use yepiao_server::prelude::*;

/// The kinds of one-time codes that are affected by an outage. Codes can still be requested, and
/// are sent if the outage ends within ten minutes.
#[response]
struct SmsState {
    /// Whether voting codes are affected.
    voting_codes_out: bool,
    /// Whether codes for nominations and record downloads are affected.
    nomination_codes_out: bool,
    /// Whether codes for lists, petitions and issues are affected.
    estate_codes_out: bool,
    /// Whether the sender signature is unregistered with a carrier. That carrier's customers may
    /// not receive messages.
    signature_unfiled: bool,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "public", {
        show_sms_state: Public,
    });
}

/// Check for an SMS outage.
#[route(GET, "/api/v1/public/sms")]
#[responds(200, "The state of the service's SMS", SmsState)]
fn show_sms_state(call: Call) -> PendingAnswer {
    let service = call.shared_service();
    call.query_anonymous(move |ctx| {
        let outage = sms_health::read_outage(ctx, sms_health::Audience::Public)?;
        let is_affected = |code_use| service.sms().are_codes_unavailable(code_use, &outage);
        let state = SmsState {
            voting_codes_out: is_affected(CodeUse::Voting),
            nomination_codes_out: is_affected(CodeUse::Nomination),
            estate_codes_out: is_affected(CodeUse::Community),
            signature_unfiled: outage.is_signature_unfiled,
        };
        reply::json(200, &state)
    })
}
