//! Routes that identify voters through a real-name verification service and receive its results.

use yepiao_flows::voting::balloting::casting::official::{self, IdentifiedPerson};
use yepiao_server::outside::signature::SignedRequest;
use yepiao_server::prelude::*;

use crate::voting::casting::sessions::{SessionBody, write_in_session};

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "voting", {
        refer_to_service: Public,
        report_person: Public,
    });
}

/// A link to the real-name service's page.
#[response(as = RealNameLink)]
struct IdentityLinkView {
    /// The external service's URL, which the voter opens.
    address: Zeroizing<String>,
    /// When the reference in the URL expires.
    expires_at: Rfc3339,
}

/// A person identified by a real-name service.
#[request(as = SeenPerson)]
struct IdentityReport {
    /// The reference from the URL that the voter opened.
    #[schema(max_length = 64)]
    reference: String,
    /// Name as on the identity document.
    #[schema(max_length = 200)]
    name: Zeroizing<String>,
    /// The last four characters of the ID number.
    #[schema(max_length = 16)]
    last_four: Zeroizing<String>,
}

/// Start identification through a real-name service.
///
/// Returns the URL for the voter to open. The voting page then polls for its token. A new request
/// invalidates the previous URL.
#[route(POST, "/api/v1/public/polls/{poll}/cast-sessions/official")]
#[operation_id = "refer"]
#[responds(201, "Where to send the voter", IdentityLinkView)]
async fn refer_to_service(
    call: Call,
    path: PathParams<PublicPollPath>,
    body: Body<SessionBody>,
) -> Answer {
    let SessionBody { session } = call.read_body(&body)?;
    // A poll that is unknown or not open is reported first.
    call.casting_poll(&path.poll).await?;
    if !call.service().identity_service().is_configured() {
        return Err(call.problem(Refusal::LevelNotAllowed.into()));
    }

    let session_reference = write_in_session(&call, &path.poll, session, |ctx, poll, session| {
        Ok(official::create_reference(ctx, poll, session)?)
    });
    let session_reference = session_reference.await?;
    let url = call.service().identity_service().url(&session_reference.reference);
    let url = url.ok_or_else(|| call.problem(Code::Internal.into()))?;

    let body =
        IdentityLinkView { address: url, expires_at: to_rfc3339(session_reference.expires_at) };
    call.to_response(reply::json(201, &body))
}

/// Report the person whom a real-name service identified.
///
/// Called by the operator's adapter for that service. The signature is the hexadecimal HMAC-SHA-256
/// of `yepiao/identity/v1|confirm|SECONDS|BODY`, with a key shared with this server. Sending a
/// report twice is safe. The response does not reveal whether the person was the voter.
#[route(POST, "/api/v1/identity/confirmations")]
#[operation_id = "report"]
#[header(
    "Yepiao-Timestamp",
    "Unix time in seconds, within five minutes of the server's clock",
    i64
)]
#[header("Yepiao-Key", "Name of the key")]
#[header("Yepiao-Signature", "The signature")]
#[responds(204, "Recorded")]
async fn report_person(call: Call, body: Body<IdentityReport>) -> Answer {
    let bytes = body.try_bytes().map_err(|code| call.problem(code.into()))?;
    let signed_request = SignedRequest::new(|name| call.header(name), &bytes);
    if !call.service().identity_service().verify_report(&signed_request, call.service().now()) {
        return Err(call.problem(Code::BadSignature.into()));
    }

    let IdentityReport { reference, name, last_four } = call.read_body(&body)?;

    // The signature has already proved who is calling.
    let key = reference.clone();
    let identify = move |_: &mut Context<'_>| Ok(key.clone());
    call.write_for_voter(identify, move |ctx| {
        let person = IdentifiedPerson { reference: &reference, name: &name, last_four: &last_four };
        Ok(official::handle_report(ctx, &person)?)
    })
    .await?;
    Ok(reply::send(reply::no_content()))
}
