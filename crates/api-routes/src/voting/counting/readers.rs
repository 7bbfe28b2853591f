//! Access to a record that is no longer public. Staff use their access token. Owners enter an SMS
//! code to get a download token.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use yepiao_api::http::reply;
use yepiao_api::views::rolls::Unit;
use yepiao_api::views::sms::SmsUnavailable;
use yepiao_api::{
    Answer, Body, Call, PathParams, Public, PublicPollPath, Rfc3339, Router, add_routes, to_rfc3339,
};
use yepiao_assembly::message::set::CodeUse;
use yepiao_flows::owners::claimed_identity::ClaimedIdentity;
use yepiao_flows::upkeep::retention::record;
use zeroize::Zeroizing;

/// An owner who requests access to a record.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = RecordReader)]
struct RecordCodeRequest {
    unit: Unit,
    /// The name as written on the roll.
    #[schema(value_type = String, min_length = 1, max_length = 60, example = "王小明")]
    name: Zeroizing<String>,
}

/// The response to a request for a code. It does not reveal whether the roll has a phone number for
/// this person.
#[derive(Serialize, ToSchema)]
struct RecordCodeSent {
    /// The client has to send this value back together with the code.
    #[schema(value_type = String)]
    challenge: Zeroizing<String>,
    expires_at: Rfc3339,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    sms_unavailable: Option<SmsUnavailable>,
}

/// An owner's identity and the SMS code that they received.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = RecordReaderProof)]
struct RecordPassRequest {
    unit: Unit,
    /// The name as written on the roll.
    #[schema(value_type = String, min_length = 1, max_length = 60, example = "王小明")]
    name: Zeroizing<String>,
    /// The `challenge` returned when the code was requested.
    #[schema(value_type = String, max_length = 100)]
    challenge: Zeroizing<String>,
    /// The six-digit code from the SMS.
    #[schema(value_type = String, max_length = 20)]
    code: Zeroizing<String>,
}

/// A token that lets an owner download one poll's record.
#[derive(Serialize, ToSchema)]
struct RecordPass {
    /// Send this value in the header `Yepiao-Secret`.
    #[schema(value_type = String)]
    secret: Zeroizing<String>,
    expires_at: Rfc3339,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, {
        request_record_code: Public,
        create_record_pass: Public,
    });
}

/// Request an SMS code for access to a record that is no longer public.
///
/// The code is sent to the owner's phone number on the newest roll. The response does not reveal
/// whether there is such a number.
#[utoipa::path(
    post,
    path = "/api/v1/public/polls/{poll}/record/code",
    tag = "counting",
    params(PublicPollPath),
    request_body = RecordCodeRequest,
    responses((status = 202, description = "The challenge and its expiry", body = RecordCodeSent))
)]
async fn request_record_code(
    call: Call,
    path: PathParams<PublicPollPath>,
    body: Body<RecordCodeRequest>,
) -> Answer {
    call.check_attempt_limit()?;
    let sms_unavailable = SmsUnavailable::detect(&call, CodeUse::Nomination).await?;
    let pending_code = call.write_anonymous_value(move |ctx| {
        let RecordCodeRequest { unit, name } = body.read()?;
        Ok(record::send_code(ctx, &path.poll, &ClaimedIdentity { unit: unit.into(), name })?)
    });

    let sent_code = pending_code.await?;
    call.to_response(reply::json(
        202,
        &RecordCodeSent {
            challenge: sent_code.challenge,
            expires_at: to_rfc3339(sent_code.expires_at),
            sms_unavailable,
        },
    ))
}

/// Exchange the SMS code for a download token.
///
/// The token gives access to the record and its archives for an hour. The audit log records each
/// download and the owner's unit.
#[utoipa::path(
    post,
    path = "/api/v1/public/polls/{poll}/record/pass",
    tag = "counting",
    params(PublicPollPath),
    request_body = RecordPassRequest,
    responses((status = 201, description = "The download token", body = RecordPass))
)]
async fn create_record_pass(
    call: Call,
    path: PathParams<PublicPollPath>,
    body: Body<RecordPassRequest>,
) -> Answer {
    call.check_attempt_limit()?;
    let pending_token = call.write_anonymous_value(move |ctx| {
        let RecordPassRequest { unit, name, challenge, code } = body.read()?;
        Ok(record::issue_download_token(
            ctx,
            &path.poll,
            &ClaimedIdentity { unit: unit.into(), name },
            &challenge,
            &code,
        )?)
    });

    let (secret, expires_at) =
        pending_token.await?.map_err(|refusal| call.problem(refusal.into()))?;
    call.to_response(reply::json(201, &RecordPass { secret, expires_at: to_rfc3339(expires_at) }))
}
