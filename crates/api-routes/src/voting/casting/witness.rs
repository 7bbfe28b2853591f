//! The route through which a teller or canvasser confirms a voter's identity.

use serde::Deserialize;
use utoipa::ToSchema;
use yepiao_api::http::reply;
use yepiao_api::{Answer, Body, Call, Failure, PathParams, PollPath, Router, add_routes};
use yepiao_flows::accounts::access;
use yepiao_flows::accounts::roles::Right;
use yepiao_flows::voting::casting::factor;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, attest_voter);
}

/// The slip's serial, and the digits on the voter's page.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct Attestation {
    #[schema(max_length = 64, example = "K7P4-92XD")]
    serial: String,
    /// The four digits on the voter's page.
    #[schema(max_length = 16)]
    pairing: String,
}

/// Confirm a voter's identity.
///
/// Only tellers and canvassers may do this. They must first look at the voter's identity document.
#[utoipa::path(
    post,
    path = "/api/v1/communities/{community}/polls/{poll}/attestations",
    tag = "voting",
    operation_id = "attest",
    params(PollPath),
    request_body = Attestation,
    responses((status = 204, description = "The voter's page can go on"))
)]
async fn attest_voter(call: Call, path: PathParams<PollPath>, body: Body<Attestation>) -> Answer {
    let result = call.write_signed_in_value(move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Right::Attest)?;
        let Attestation { serial, pairing } = body.read()?;
        Ok(factor::confirm_by_witness(ctx, &access, &path.poll, (&serial, &pairing))?)
    });
    result.await?.map_err(|refusal| call.problem(Failure::from(refusal)))?;
    Ok(reply::send(reply::no_content()))
}
