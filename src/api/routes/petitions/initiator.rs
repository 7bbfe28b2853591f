//! The initiator of a petition comes back to it, enters signatures, and hands it in.

use actix_web::web::Bytes;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use zeroize::Zeroizing;

use crate::api::print::petitions::render_table;
use crate::api::routes::petitions::PetitionPath;
use crate::api::routes::petitions::views::{PetitionChallenge, PetitionDetails, PetitionPass, PetitionView, Reader};
use crate::api::views::rolls::Unit;
use crate::api::{Answer, Body, Call, CommunityPath, PathParams, PendingAnswer, Router, add_routes, reply};
use crate::flows::claimed_identity::ClaimedIdentity;
use crate::flows::petitions::proof::Claimant;
use crate::flows::petitions::{Petition, initiator};
use crate::flows::{Context, Result};

/// Path parameters of a signature.
#[derive(Debug, Clone, Deserialize, utoipa::IntoParams)]
struct SignaturePath {
    /// The community's id.
    community: String,
    /// The petition's id.
    petition: String,
    /// The signature's id.
    signature: String,
}

/// The phone with which a petition was opened.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct InitiatorPhone {
    #[schema(value_type = String, max_length = 20)]
    phone: Zeroizing<String>,
}

/// That phone, with the code that it received.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct InitiatorProof {
    #[schema(value_type = String, max_length = 20)]
    phone: Zeroizing<String>,
    #[schema(value_type = String, max_length = 100)]
    challenge: Zeroizing<String>,
    /// The six-digit code from the SMS.
    #[schema(value_type = String, max_length = 20)]
    code: Zeroizing<String>,
}

/// An initiator's petitions.
#[derive(Serialize, ToSchema)]
struct OwnPetitions {
    /// Newest first.
    items: Vec<PetitionView>,
}

/// A signature that the initiator has collected.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct CollectedSignature {
    unit: Unit,
    /// The name as written on the roll.
    #[schema(value_type = String, min_length = 1, max_length = 60, example = "王小明")]
    name: Zeroizing<String>,
    /// Where there is no roll: the area that the person owns, in 0.01 m².
    area: Option<i64>,
    /// As drawn on the screen: an SVG path of `M` and `L` in a 600 × 300 box. Absent for a signature on paper.
    #[schema(max_length = 16000)]
    signature: Option<String>,
}

/// What became of a collected signature.
#[derive(Serialize, ToSchema)]
struct EnteredSignature {
    /// False if the owner had signed already.
    is_new: bool,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(
        router,
        request_initiator_code,
        create_initiator_pass,
        list_own_petitions,
        show_own_petition,
        print_own_petition,
        enter_signature,
        strike_signature,
        hand_in_petition,
        abandon_petition
    );
}

/// Request an SMS code, to come back to one's petitions.
///
/// A code is sent only to a phone that has opened a petition here. The reply does not reveal whether this one has.
#[utoipa::path(post, path = "/api/v1/public/communities/{community}/initiator/code",
    tag = "petitions", security(()), params(CommunityPath), request_body = InitiatorPhone,
    responses((status = 202, description = "The code's challenge", body = PetitionChallenge)))]
async fn request_initiator_code(call: Call, path: PathParams<CommunityPath>, body: Body<InitiatorPhone>) -> Answer {
    call.check_attempt_limit()?;
    call.write_anonymous(body.raw_bytes(), move |ctx| {
        let challenge = initiator::send_code(ctx, &path.community, &body.read()?.phone)?;
        Ok(Ok(reply::json(202, &PetitionChallenge { challenge })?))
    })
    .await
}

/// Exchange the SMS code for an initiator's pass.
///
/// The pass is valid for twelve hours.
#[utoipa::path(post, path = "/api/v1/public/communities/{community}/initiator/pass",
    tag = "petitions", security(()), params(CommunityPath), request_body = InitiatorProof,
    responses((status = 201, description = "The pass", body = PetitionPass)))]
async fn create_initiator_pass(call: Call, path: PathParams<CommunityPath>, body: Body<InitiatorProof>) -> Answer {
    call.check_attempt_limit()?;
    call.write_anonymous(body.raw_bytes(), move |ctx| {
        let InitiatorProof { phone, challenge, code } = body.read()?;
        match initiator::prove(ctx, &path.community, &phone, (&challenge, &code))? {
            Ok(proven) => Ok(Ok(reply::json(201, &PetitionPass::from(proven.write_pass(ctx, &path.community)?))?)),
            Err(refusal) => Ok(Err(refusal)),
        }
    })
    .await
}

/// List the petitions that one has opened.
#[utoipa::path(get, path = "/api/v1/public/communities/{community}/initiator/petitions",
    tag = "petitions", security(()), params(CommunityPath, ("Yepiao-Secret" = String, Header, description = "The initiator's pass")),
    responses((status = 200, description = "The petitions", body = OwnPetitions)))]
fn list_own_petitions(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    let pass = call.secret();
    call.query_anonymous(move |ctx| {
        let petitions = initiator::list(ctx, &path.community, &pass)?;
        reply::json(200, &OwnPetitions { items: PetitionView::list(ctx, &petitions, Reader::Initiator)? })
    })
}

/// Get one's own petition with its names.
#[utoipa::path(get, path = "/api/v1/public/communities/{community}/initiator/petitions/{petition}",
    tag = "petitions", security(()), params(PetitionPath, ("Yepiao-Secret" = String, Header, description = "The initiator's pass")),
    responses((status = 200, description = "The petition", body = PetitionDetails)))]
fn show_own_petition(call: Call, path: PathParams<PetitionPath>) -> PendingAnswer {
    let pass = call.secret();
    call.query_anonymous(move |ctx| {
        let petition = initiator::load(ctx, &path.community, &path.petition, &pass)?;
        reply::json(200, &PetitionDetails::new(ctx, &petition, Reader::Initiator)?)
    })
}

/// Get the signatures of one's own petition as a printable page.
#[utoipa::path(get, path = "/api/v1/public/communities/{community}/initiator/petitions/{petition}/table",
    tag = "petitions", security(()), params(PetitionPath, ("Yepiao-Secret" = String, Header, description = "The initiator's pass")),
    responses((status = 200, description = "HTML", body = String, content_type = "text/html")))]
fn print_own_petition(call: Call, path: PathParams<PetitionPath>) -> PendingAnswer {
    let pass = call.secret();
    call.query_anonymous(move |ctx| {
        let petition = initiator::load(ctx, &path.community, &path.petition, &pass)?;
        Ok(reply::page(&render_table(ctx, &petition, false)?.to_html()))
    })
}

/// Enter a signature from paper or from the door, as the initiator.
///
/// The initiator keeps the signed sheets, and hands them to the 街道.
#[utoipa::path(post, path = "/api/v1/public/communities/{community}/initiator/petitions/{petition}/signatures",
    tag = "petitions", security(()), params(PetitionPath, ("Yepiao-Secret" = String, Header, description = "The initiator's pass")),
    request_body = CollectedSignature, responses((status = 200, description = "Whether it is new", body = EnteredSignature)))]
async fn enter_signature(call: Call, path: PathParams<PetitionPath>, body: Body<CollectedSignature>) -> Answer {
    // Each request tells whether a name is on the roll.
    call.check_attempt_limit()?;
    let pass = call.secret();
    call.write_anonymous(body.raw_bytes(), move |ctx| {
        let CollectedSignature { unit, name, area, signature } = body.read()?;
        let mut petition = initiator::load(ctx, &path.community, &path.petition, &pass)?;
        let claimant = Claimant { identity: ClaimedIdentity { unit: unit.into(), name }, phone: None, area };
        Ok(Ok(reply::json(200, &EnteredSignature { is_new: initiator::enter(ctx, &mut petition, &claimant, signature)? })?))
    })
    .await
}

/// Take a signature out, as the initiator.
///
/// If the petition has a roll, only the owner can take back what they signed by phone.
#[utoipa::path(delete, path = "/api/v1/public/communities/{community}/initiator/petitions/{petition}/signatures/{signature}",
    tag = "petitions", security(()), params(SignaturePath, ("Yepiao-Secret" = String, Header, description = "The initiator's pass")),
    responses((status = 204, description = "It no longer counts")))]
async fn strike_signature(call: Call, path: PathParams<SignaturePath>) -> Answer {
    let pass = call.secret();
    call.write_anonymous_value(move |ctx| {
        let mut petition = initiator::load(ctx, &path.community, &path.petition, &pass)?;
        Ok(initiator::strike(ctx, &mut petition, &path.signature)?)
    })
    .await?;
    Ok(reply::send(reply::no_content()))
}

async fn end_petition(
    call: Call,
    path: PathParams<PetitionPath>,
    end: fn(&mut Context<'_>, &mut Petition) -> Result<()>,
) -> Answer {
    let pass = call.secret();
    call.write_anonymous(Bytes::new(), move |ctx| {
        let mut petition = initiator::load(ctx, &path.community, &path.petition, &pass)?;
        end(ctx, &mut petition)?;
        Ok(Ok(reply::no_content()))
    })
    .await
}

/// Hand a petition in, as the initiator.
///
/// It must have reached its threshold. Then nobody can sign or withdraw, the committee and the public see its text and totals, and
/// the period for the answer begins.
#[utoipa::path(post, path = "/api/v1/public/communities/{community}/initiator/petitions/{petition}/hand-in",
    tag = "petitions", security(()), params(PetitionPath, ("Yepiao-Secret" = String, Header, description = "The initiator's pass")),
    responses((status = 204, description = "Handed in")))]
async fn hand_in_petition(call: Call, path: PathParams<PetitionPath>) -> Answer {
    end_petition(call, path, initiator::hand_in).await
}

/// Give a petition up, as the initiator.
#[utoipa::path(post, path = "/api/v1/public/communities/{community}/initiator/petitions/{petition}/abandon",
    tag = "petitions", security(()), params(PetitionPath, ("Yepiao-Secret" = String, Header, description = "The initiator's pass")),
    responses((status = 204, description = "Given up")))]
async fn abandon_petition(call: Call, path: PathParams<PetitionPath>) -> Answer {
    end_petition(call, path, initiator::abandon).await
}
