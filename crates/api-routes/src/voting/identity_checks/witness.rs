//! The routes through which a teller or canvasser checks an owner in advance.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use yepiao_api::http::reply;
use yepiao_api::views::rolls::Address;
use yepiao_api::{Body, Call, PathParams, PendingAnswer, PollPath, Router, add_routes};
use yepiao_flows::Right;
use yepiao_flows::accounts::access;
use yepiao_flows::voting::casting::advance_check::{self, Step};

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, look_up_check, confirm_check, decline_check);
}

/// Identifies an owner's request to be checked.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct CheckSerial {
    /// The twelve digits on the owner's screen.
    #[schema(max_length = 64, example = "5820 4719 3366")]
    serial: String,
}

/// The flat and full name, as written on the newest roll.
#[derive(Serialize, ToSchema)]
struct OwnerToCheck {
    unit: Address,
    name: String,
}

fn run_step(
    call: Call,
    path: PathParams<PollPath>,
    body: Body<CheckSerial>,
    step: Step,
) -> PendingAnswer {
    call.write_signed_in_or_refuse(body.raw_bytes(), move |ctx, caller| {
        let access =
            access::authorize_poll(ctx, caller, &path.community, &path.poll, Right::Attest)?;
        let CheckSerial { serial } = body.read()?;
        let owner = match advance_check::handle_request(ctx, &access, &path.poll, &serial, step)? {
            Ok(owner) => owner,
            Err(refusal) => return Ok(Err(refusal)),
        };

        let view = OwnerToCheck { name: owner.name.to_string(), unit: owner.unit.into() };
        Ok(Ok(reply::json(200, &view)?))
    })
}

/// See which owner is asking to be checked.
///
/// The caller must be a teller or canvasser who is allowed to confirm this owner's identity. The
/// access is recorded in the audit log.
#[utoipa::path(
    post,
    path = "/api/v1/communities/{community}/polls/{poll}/check-requests/look",
    tag = "voting",
    params(PollPath),
    request_body = CheckSerial,
    responses((status = 200, description = "The owner on the roll", body = OwnerToCheck))
)]
fn look_up_check(call: Call, path: PathParams<PollPath>, body: Body<CheckSerial>) -> PendingAnswer {
    run_step(call, path, body, Step::LookUp)
}

/// Confirm an owner's identity in advance.
///
/// Compare the owner's identity document with the roll first. For the next 180 days, the owner can
/// use the same browser to sign in and to vote with their slip. This replaces their previous check.
#[utoipa::path(
    post,
    path = "/api/v1/communities/{community}/polls/{poll}/check-requests/confirm",
    tag = "voting",
    params(PollPath),
    request_body = CheckSerial,
    responses((status = 200, description = "The owner on the roll", body = OwnerToCheck))
)]
fn confirm_check(call: Call, path: PathParams<PollPath>, body: Body<CheckSerial>) -> PendingAnswer {
    run_step(call, path, body, Step::Confirm)
}

/// Decline a request because the person is not the owner.
#[utoipa::path(
    post,
    path = "/api/v1/communities/{community}/polls/{poll}/check-requests/decline",
    tag = "voting",
    params(PollPath),
    request_body = CheckSerial,
    responses((status = 200, description = "The owner on the roll", body = OwnerToCheck))
)]
fn decline_check(call: Call, path: PathParams<PollPath>, body: Body<CheckSerial>) -> PendingAnswer {
    run_step(call, path, body, Step::Decline)
}
