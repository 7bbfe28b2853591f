//! Voting for owners who live elsewhere. They exchange the serial that they got by SMS for their
//! credential. The page is the same for all polls, because the serial identifies the poll.

use yepiao_assembly::message::set::CodeUse;
use yepiao_flows::voting::balloting::casting::remote::{self, ReleaseInput};
use yepiao_server::prelude::*;
use yepiao_server::views::sms::SmsUnavailable;

use crate::voting::casting::sessions::CodeSent;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "voting", {
        request_code: Public,
        release_credential: Public,
    });
}

/// Returns the lookup that identifies a voter by the serial that was sent to them.
fn identify_by(serial: Zeroizing<String>) -> impl Fn(&mut Context<'_>) -> Result<String> {
    move |ctx| Ok(remote::find_slip_id(ctx, &serial)?.into())
}

/// A slip sent by SMS.
#[request]
struct SentSlip {
    /// The serial in the message. Spaces, hyphens and lower case are accepted.
    #[schema(max_length = 64, example = "K7P4-92XD")]
    serial: Zeroizing<String>,
}

/// The information that proves the voter's identity.
#[request(as = ReleaseAsked)]
struct CredentialRequest {
    #[schema(max_length = 64, example = "K7P4-92XD")]
    serial: Zeroizing<String>,
    /// The `challenge` returned when the code was sent.
    #[schema(max_length = 64)]
    challenge: String,
    /// The code from the SMS.
    #[schema(max_length = 64)]
    code: Zeroizing<String>,
    /// The last four characters of the voter's ID number.
    #[schema(max_length = 16)]
    last_four: Zeroizing<String>,
}

/// The credential that is given to a verified voter. Only the voter's page may use it.
#[convert(from = remote::ReleasedCredential)]
#[response(as = Released)]
struct CredentialResponse {
    /// The poll's id.
    poll: String,
    /// The secret credential. In the link on a printed slip, this is the text between `#` and the
    /// serial.
    credential: Zeroizing<String>,
    /// A single-use secret that proves the code was entered. If the page sends it back when
    /// starting a session within ten minutes, no second code is needed.
    #[maps_to(release_token)]
    release: Zeroizing<String>,
}

/// Send a code for a slip that was delivered by SMS.
///
/// The code goes to the phone that received the slip. The serial of a printed slip is treated as
/// unknown and refused.
#[route(POST, "/api/v1/public/sent-slips/code")]
#[operation_id = "ask_for_code"]
#[responds(201, "Sent", CodeSent)]
async fn request_code(call: Call, body: Body<SentSlip>) -> Answer {
    call.check_attempt_limit()?;
    let sms_unavailable = SmsUnavailable::detect(&call, CodeUse::Voting).await?;
    let SentSlip { serial } = call.read_body(&body)?;
    let sent = call.write_for_voter(identify_by(serial.clone()), move |ctx| {
        Ok(remote::send_code(ctx, &serial)?)
    });
    let (sent_code, phone) = sent.await?;
    call.to_response(reply::json(201, &CodeSent::new(sent_code, phone, sms_unavailable)))
}

/// Get the credential of a slip that was delivered by SMS.
///
/// Requires the serial, the code and the last four characters of the ID number. Each retrieval is
/// logged.
#[route(POST, "/api/v1/public/sent-slips/release")]
#[operation_id = "release"]
#[responds(200, "Released", CredentialResponse)]
async fn release_credential(call: Call, body: Body<CredentialRequest>) -> Answer {
    call.check_attempt_limit()?;
    let CredentialRequest { serial, challenge, code, last_four } = call.read_body(&body)?;

    let result = call.write_for_voter(identify_by(serial.clone()), move |ctx| {
        let entry = ReleaseInput { challenge: &challenge, code: &code, last_four: &last_four };
        Ok(remote::release(ctx, &serial, &entry)?)
    });
    let released = result.await?.map_err(|refusal| call.problem(refusal.into()))?;

    call.to_response(reply::json(200, &CredentialResponse::from(released)))
}
