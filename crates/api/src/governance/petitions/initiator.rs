//! Routes for a petition's initiator: sign in again, enter collected signatures, and submit the
//! petition.

use actix_web::web::Bytes;
use yepiao_assembly::message::set::CodeUse;
use yepiao_flows::Result;
use yepiao_flows::governance::petitions::proof::Claimant;
use yepiao_flows::governance::petitions::{Petition, evidence, initiator, remembered};
use yepiao_flows::owners::claimed_identity::ClaimedIdentity;
use yepiao_server::http::visitor_cookie::VisitorCookie;
use yepiao_server::prelude::*;
use yepiao_server::render::print::petitions::render_table;
use yepiao_server::views::rolls::Unit;
use yepiao_server::views::sms::SmsUnavailable;

use crate::governance::petitions::PetitionPath;
use crate::governance::petitions::views::{
    PetitionChallenge, PetitionDetails, PetitionPass, PetitionView, ViewerRole,
};

/// Path parameters of a signature.
#[path_params]
struct SignaturePath {
    /// The community's id.
    community: CommunityId,
    /// The petition's id.
    petition: NamedListId,
    /// The signature's id.
    signature: ListLineId,
}

/// The phone number that was used to open a petition.
#[request]
struct InitiatorPhone {
    #[schema(max_length = 20)]
    phone: Zeroizing<String>,
}

/// The initiator's phone number, with the SMS code that it received.
#[request]
struct InitiatorProof {
    #[schema(max_length = 20)]
    phone: Zeroizing<String>,
    #[schema(max_length = 100)]
    challenge: Zeroizing<String>,
    /// The six-digit code from the SMS.
    #[schema(max_length = 20)]
    code: Zeroizing<String>,
    /// Revokes all earlier passes and cookies for this number, for example after losing a phone.
    sign_out_others: Option<bool>,
}

/// The result of signing in with an initiator's cookie.
#[response]
struct RememberedInitiator {
    /// The initiator's pass. Missing if no petition was opened in this browser.
    pass: Option<PetitionPass>,
}

/// An initiator's petitions.
#[response]
struct OwnPetitions {
    /// Newest first.
    items: Vec<PetitionView>,
}

/// A signature that the initiator has collected.
#[request]
struct CollectedSignature {
    unit: Unit,
    /// The name as written on the roll.
    #[schema(min_length = 1, max_length = 60, example = "王小明")]
    name: Zeroizing<String>,
    /// Only if the community has no roll: the area that the person owns, in 0.01 m².
    area: Option<i64>,
    /// The signature drawn on the screen, as an SVG path of `M` and `L` commands in a 600 × 300
    /// box. Omit it for a signature on paper.
    #[schema(max_length = 16000)]
    signature: Option<String>,
}

/// The result of entering a collected signature.
#[response(as = EnteredSignature)]
struct SignatureEntryResult {
    /// False if the owner had signed already.
    is_new: bool,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "petitions", {
        request_initiator_code: Public,
        create_initiator_pass: Public,
        resume_initiator: Public,
        forget_initiator: Public,
        list_own_petitions: Public,
        show_own_petition: Public,
        print_own_petition: Public,
        download_own_evidence: Public,
        enter_signature: Public,
        strike_signature: Public,
        hand_in_petition: Public,
        abandon_petition: Public,
    });
}

/// Request an SMS code to sign in again as an initiator.
///
/// A code is sent only if this phone number has opened a petition in the community. The reply does
/// not reveal whether it has.
#[route(POST, "/api/v1/public/communities/{community}/initiator/code")]
#[responds(202, "The code's challenge", PetitionChallenge)]
async fn request_initiator_code(
    call: Call,
    path: PathParams<CommunityPath>,
    body: Body<InitiatorPhone>,
) -> Answer {
    call.check_attempt_limit()?;
    let sms_unavailable = SmsUnavailable::detect(&call, CodeUse::Community).await?;
    call.write_anonymous(body.raw_bytes(), move |ctx| {
        let challenge = initiator::send_code(ctx, &path.community, &body.read()?.phone)?;
        Ok(Ok(reply::json(202, &PetitionChallenge { challenge, sms_unavailable })?))
    })
    .await
}

/// Exchange the SMS code for an initiator's pass.
///
/// The pass is valid for twelve hours.
#[route(POST, "/api/v1/public/communities/{community}/initiator/pass")]
#[responds(201, "The pass", PetitionPass)]
async fn create_initiator_pass(
    call: Call,
    path: PathParams<CommunityPath>,
    body: Body<InitiatorProof>,
) -> Answer {
    call.check_attempt_limit()?;
    call.write_anonymous(body.raw_bytes(), move |ctx| {
        let InitiatorProof { phone, challenge, code, sign_out_others } = body.read()?;
        let proven = match initiator::verify_phone(ctx, &path.community, &phone, &challenge, &code)?
        {
            Ok(proven) => proven,
            Err(refusal) => return Ok(Err(refusal)),
        };

        if sign_out_others == Some(true) {
            proven.sign_out_everywhere(ctx, &path.community)?;
        }

        let (secret, until) = proven.write_pass(ctx, &path.community)?;
        let pass = PetitionPass::new(secret, until);
        Ok(Ok(reply::json(201, &pass)?))
    })
    .await
}

/// Exchange the cookies `yepiao_initiator_…` for an initiator's pass.
///
/// The pass is valid for twelve hours, and only for the petitions that this browser has opened.
/// An initiator who was checked in person and has signed out can send the pass from a new check
/// in the same browser instead.
#[route(GET, "/api/v1/public/communities/{community}/initiator/resume")]
#[optional_header("Yepiao-Secret", "The owner's pass from a fresh in-person check")]
#[responds(200, "The pass, if there is one", RememberedInitiator)]
fn resume_initiator(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    let cookie = VisitorCookie::of_initiator(&call);
    let owner_pass = call.secret();

    call.query_anonymous(move |ctx| {
        let issued = match initiator::Initiator::from_check(ctx, &path.community, &owner_pass) {
            Ok((proven, _)) => Some(proven.write_pass(ctx, &path.community)?),
            Err(Error::Refused(_)) => remembered::resume(ctx, &path.community, &cookie.value)?,
            Err(error) => return Err(error.into()),
        };

        let pass = issued.map(|(secret, until)| PetitionPass::new(secret, until));
        reply::json(200, &RememberedInitiator { pass })
    })
}

/// Make this browser forget the petitions that it has opened.
#[route(DELETE, "/api/v1/public/communities/{community}/initiator/resume")]
#[responds(204, "The cookies are removed")]
fn forget_initiator(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    let cookie = VisitorCookie::of_initiator(&call);
    call.query_anonymous(move |ctx| {
        let expired = remembered::forget(ctx, &path.community, &cookie.value)?;
        Ok(expired.iter().fold(reply::no_content(), |response, expired| {
            cookie.set(response, &path.community, expired, ctx.now)
        }))
    })
}

/// List the petitions that you have opened.
#[route(GET, "/api/v1/public/communities/{community}/initiator/petitions")]
#[header("Yepiao-Secret", "The initiator's pass")]
#[responds(200, "The petitions", OwnPetitions)]
fn list_own_petitions(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    let pass = call.secret();
    call.query_anonymous(move |ctx| {
        let petitions = initiator::list_own_petitions(ctx, &path.community, &pass)?;
        let view =
            OwnPetitions { items: PetitionView::list(ctx, &petitions, ViewerRole::Initiator)? };
        reply::json(200, &view)
    })
}

/// Get your own petition with the signers' names.
///
/// While `area_is_withheld` is true, a signature has only the flat and the name that were entered
/// for it.
#[route(GET, "/api/v1/public/communities/{community}/initiator/petitions/{petition}")]
#[header("Yepiao-Secret", "The initiator's pass")]
#[responds(200, "The petition", PetitionDetails)]
fn show_own_petition(call: Call, path: PathParams<PetitionPath>) -> PendingAnswer {
    let pass = call.secret();
    call.query_anonymous(move |ctx| {
        let petition = initiator::load_own_petition(ctx, &path.community, &path.petition, &pass)?;
        reply::json(200, &PetitionDetails::new(ctx, &petition, ViewerRole::Initiator)?)
    })
}

/// Get the signatures of your own petition as a printable page.
#[route(GET, "/api/v1/public/communities/{community}/initiator/petitions/{petition}/table")]
#[header("Yepiao-Secret", "The initiator's pass")]
#[responds(200, "HTML", "text/html")]
fn print_own_petition(call: Call, path: PathParams<PetitionPath>) -> PendingAnswer {
    let pass = call.secret();
    let service = call.shared_service();
    call.query_anonymous(move |ctx| {
        let petition = initiator::load_own_petition(ctx, &path.community, &path.petition, &pass)?;
        Ok(reply::page(&render_table(ctx, &service, &petition, false)?.to_html()))
    })
}

/// Download the `evidence.zip` of your own petition, once it is submitted.
///
/// The file contains roll data about everybody who signed or withdrew. You therefore cannot
/// download it while `area_is_withheld` is true, or if you removed more than ten signers.
/// Supervisors can still download it.
#[route(GET, "/api/v1/public/communities/{community}/initiator/petitions/{petition}/evidence.zip")]
#[header("Yepiao-Secret", "The initiator's pass")]
#[responds(200, "A ZIP archive", "application/zip")]
async fn download_own_evidence(call: Call, path: PathParams<PetitionPath>) -> Answer {
    let pass = call.secret();
    let file_future = call.query_anonymous_value(move |ctx| {
        let petition = initiator::load_own_petition(ctx, &path.community, &path.petition, &pass)?;
        Ok(evidence::pack_for_initiator(ctx, &petition)?)
    });
    Ok(reply::file("application/zip", "evidence.zip", &file_future.await?))
}

/// Enter a signature collected on paper or at the door, as the initiator.
///
/// The initiator keeps the signed sheets and gives them to the subdistrict office (街道). The request
/// is rejected if the owner has withdrawn by phone, unless staff changed that phone number in the
/// 90 days before the petition.
#[route(POST, "/api/v1/public/communities/{community}/initiator/petitions/{petition}/signatures")]
#[header("Yepiao-Secret", "The initiator's pass")]
#[responds(200, "Whether the signature is new", SignatureEntryResult)]
async fn enter_signature(
    call: Call,
    path: PathParams<PetitionPath>,
    body: Body<CollectedSignature>,
) -> Answer {
    // Limit the attempts, because each response reveals whether a name is on the roll.
    call.check_attempt_limit()?;
    let pass = call.secret();

    call.write_anonymous(body.raw_bytes(), move |ctx| {
        let CollectedSignature { unit, name, area, signature } = body.read()?;
        let mut petition =
            initiator::load_own_petition(ctx, &path.community, &path.petition, &pass)?;

        let claimant =
            Claimant { identity: ClaimedIdentity { unit: unit.into(), name }, phone: None, area };
        let entered = initiator::enter_signature(ctx, &mut petition, &claimant, signature)?;
        reply::json_or_refusal(200, entered.map(|is_new| SignatureEntryResult { is_new }))
    })
    .await
}

/// Remove a signature, as the initiator.
///
/// If the petition has a roll, a signature made by phone can be withdrawn only by the owner who
/// made it.
#[route(
    DELETE,
    "/api/v1/public/communities/{community}/initiator/petitions/{petition}/signatures/{signature}"
)]
#[header("Yepiao-Secret", "The initiator's pass")]
#[responds(204, "The signature no longer counts")]
async fn strike_signature(call: Call, path: PathParams<SignaturePath>) -> Answer {
    let pass = call.secret();
    call.write_anonymous_value(move |ctx| {
        let mut petition =
            initiator::load_own_petition(ctx, &path.community, &path.petition, &pass)?;
        Ok(initiator::remove_signature(ctx, &mut petition, &path.signature)?)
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
        let mut petition =
            initiator::load_own_petition(ctx, &path.community, &path.petition, &pass)?;
        end(ctx, &mut petition)?;
        Ok(Ok(reply::no_content()))
    })
    .await
}

/// Submit a petition, as the initiator.
///
/// The petition must have reached its threshold, if a statute sets that (`citation.basis` is `L`).
/// Afterwards nobody can sign or withdraw, the committee and the public can see the text and the
/// totals, and the period for the official answer begins.
#[route(POST, "/api/v1/public/communities/{community}/initiator/petitions/{petition}/hand-in")]
#[header("Yepiao-Secret", "The initiator's pass")]
#[responds(204, "Submitted")]
async fn hand_in_petition(call: Call, path: PathParams<PetitionPath>) -> Answer {
    end_petition(call, path, initiator::hand_in_petition).await
}

/// Abandon a petition, as the initiator.
#[route(POST, "/api/v1/public/communities/{community}/initiator/petitions/{petition}/abandon")]
#[header("Yepiao-Secret", "The initiator's pass")]
#[responds(204, "Abandoned")]
async fn abandon_petition(call: Call, path: PathParams<PetitionPath>) -> Answer {
    end_petition(call, path, initiator::abandon_petition).await
}
