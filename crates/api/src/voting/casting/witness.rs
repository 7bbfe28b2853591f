//! The routes through which a teller or canvasser confirms a voter's identity.

use yepiao_flows::voting::balloting::casting::witness;
use yepiao_server::HandlerError;
use yepiao_server::prelude::*;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "voting", {
        look_up_voter: Access::community(Permission::Attest),
        attest_voter: Access::community(Permission::Attest),
    });
}

/// The slip's serial, and the digits on the voter's page.
#[request]
struct Attestation {
    #[schema(max_length = 64, example = "K7P4-92XD")]
    serial: String,
    /// The four digits on the voter's page.
    #[schema(max_length = 16)]
    pairing: String,
}

/// The details that a witness compares with the voter's identity document.
#[response]
struct ExpectedVoter {
    /// The flat on the slip.
    unit: Address,
    /// The owners' full names. The list can be empty if the voter is the developer.
    names: Vec<String>,
    /// The person whom the owners have chosen to vote for them.
    representative: Option<String>,
    /// Whether the voter is the developer.
    is_developer: bool,
    /// A warning for the witness if the flat's owners have changed, or a change is waiting.
    owner_note: Option<BilingualText>,
}

/// Get a voter's flat and full name before confirming their identity.
///
/// The caller must be allowed to confirm this voter's identity. The access is recorded in the audit
/// log.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/attestations/look")]
#[responds(200, "The voter", ExpectedVoter)]
async fn look_up_voter(
    call: StaffCall,
    path: PathParams<PollPath>,
    body: Body<Attestation>,
) -> Answer {
    let result = call.write_as_witness(move |ctx, access| {
        let Attestation { serial, pairing } = body.read()?;
        Ok(witness::look_up(ctx, access, &path.poll, &serial, &pairing)?)
    });
    let (unit, owners) =
        result.await?.map_err(|refusal| call.problem(HandlerError::from(refusal)))?;

    let voter = ExpectedVoter {
        unit: unit.into(),
        owner_note: owners.describe_change().map(BilingualText::from),
        names: owners.names,
        representative: owners.representative,
        is_developer: owners.is_developer,
    };
    call.to_response(reply::json(200, &voter))
}

/// Confirm a voter's identity.
///
/// Only tellers and canvassers may do this. They must first look at the voter's identity document.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/attestations")]
#[operation_id = "attest"]
#[responds(204, "Confirmed, so the voter can continue")]
async fn attest_voter(
    call: StaffCall,
    path: PathParams<PollPath>,
    body: Body<Attestation>,
) -> Answer {
    let result = call.write_as_witness(move |ctx, access| {
        let Attestation { serial, pairing } = body.read()?;
        Ok(witness::confirm(ctx, access, &path.poll, &serial, &pairing)?)
    });
    result.await?.map_err(|refusal| call.problem(HandlerError::from(refusal)))?;
    Ok(reply::send(reply::no_content()))
}
