//! SMS verification for claimants. Entering the code verifies a new phone number and gives access
//! to the claims that were filed with it.

use yepiao_assembly::message::set::CodeUse;
use yepiao_flows::owners::claims;
use yepiao_server::prelude::*;
use yepiao_server::views::claims::OwnClaim;
use yepiao_server::views::sms::SmsUnavailable;

/// The phone number to send a code to.
#[request]
struct ClaimantPhone {
    /// A mainland China mobile number.
    #[schema(max_length = 20)]
    phone: Zeroizing<String>,
}

/// The reply to a request for a code. It does not reveal whether any claim uses this phone number.
#[response]
struct ClaimantChallenge {
    /// Identifies this request. Send it back together with the code.
    challenge: Zeroizing<String>,
    sms_unavailable: Option<SmsUnavailable>,
}

/// A phone number and the code that was sent to it.
#[request]
struct ClaimantProof {
    #[schema(max_length = 20)]
    phone: Zeroizing<String>,
    /// The `challenge` returned when the code was requested.
    #[schema(max_length = 100)]
    challenge: Zeroizing<String>,
    /// The six-digit code from the SMS.
    #[schema(max_length = 20)]
    code: Zeroizing<String>,
}

/// A pass for one phone number, and the claims that were filed with that number.
#[response]
struct ClaimantPass {
    /// The pass, which is valid for an hour. Send it in the `Yepiao-Secret` header to access these
    /// claims, or as `phone_pass` to verify the phone number of a new claim.
    secret: Zeroizing<String>,
    /// Newest first, at most 50.
    claims: Vec<OwnClaim>,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "claims", {
        request_claimant_code: Public,
        create_claimant_pass: Public,
    });
}

/// Request an SMS code, as a claimant.
///
/// The code is sent to the number in the request, which is not checked against the roll.
#[route(POST, "/api/v1/public/communities/{community}/claims/code")]
#[responds(202, "The code's challenge", ClaimantChallenge)]
async fn request_claimant_code(
    call: Call,
    path: PathParams<CommunityPath>,
    body: Body<ClaimantPhone>,
) -> Answer {
    call.check_attempt_limit()?;
    let sms_unavailable = SmsUnavailable::detect(&call, CodeUse::Community).await?;
    let address = call.client_network();
    call.write_anonymous(body.raw_bytes(), move |ctx| {
        let sent = claims::send_code(ctx, &path.community, &body.read()?.phone, address)?;
        Ok(Ok(reply::json(202, &ClaimantChallenge { challenge: sent.challenge, sms_unavailable })?))
    })
    .await
}

/// Exchange the SMS code for a claimant's pass and claims.
#[route(POST, "/api/v1/public/communities/{community}/claims/pass")]
#[responds(201, "The pass", ClaimantPass)]
async fn create_claimant_pass(
    call: Call,
    path: PathParams<CommunityPath>,
    body: Body<ClaimantProof>,
) -> Answer {
    call.check_attempt_limit()?;
    call.write_anonymous(body.raw_bytes(), move |ctx| {
        let ClaimantProof { phone, challenge, code } = body.read()?;
        match claims::issue_pass(ctx, &path.community, &phone, &challenge, &code)? {
            Ok(pass) => {
                let claims = pass.claims.into_iter().map(OwnClaim::from).collect();
                Ok(Ok(reply::json(201, &ClaimantPass { secret: pass.secret, claims })?))
            }
            Err(refusal) => Ok(Err(refusal)),
        }
    })
    .await
}
