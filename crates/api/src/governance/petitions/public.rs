//! Public routes with which owners open a petition, sign it and withdraw their signatures.

use yepiao_assembly::list::Way;
use yepiao_assembly::message::set::CodeUse;
use yepiao_assembly::petition::PetitionKind;
use yepiao_election::weight::Weight;
use yepiao_flows::Result;
use yepiao_flows::accounts::communities;
use yepiao_flows::base::{fields, law};
use yepiao_flows::governance::lists::receipts;
use yepiao_flows::governance::petitions::opening::{self, NewPetition, OpeningProof};
use yepiao_flows::governance::petitions::proof::Claimant;
use yepiao_flows::governance::petitions::signing::{self, Signer};
use yepiao_flows::governance::petitions::{self, Petition, remembered, signatures};
use yepiao_flows::owners::claimed_identity::ClaimedIdentity;
use yepiao_flows::owners::rolls;
use yepiao_server::http::visitor_cookie::VisitorCookie;
use yepiao_server::prelude::*;
use yepiao_server::render::print::petitions::render_form;
use yepiao_server::state::limits::Submission;
use yepiao_server::views::agenda::convert_all;
use yepiao_server::views::receipts::ListReceipt;
use yepiao_server::views::rolls::Unit;
use yepiao_server::views::sms::SmsUnavailable;
use yepiao_store::TextEnum as _;

use crate::governance::petitions::PetitionPath;
use crate::governance::petitions::views::{
    PetitionChallenge, PetitionPass, PetitionThreshold, PetitionView, ViewerRole,
};

/// The identity that a person claims. It is not verified yet.
#[request]
struct Petitioner {
    unit: Unit,
    /// The name as written on the roll.
    #[schema(min_length = 1, max_length = 60, example = "王小明")]
    name: Zeroizing<String>,
    /// Only if the community has no roll: the mobile number that receives the code. Otherwise it is
    /// ignored.
    phone: Option<Zeroizing<String>>,
    /// Only if the community has no roll: the area that the person owns, in 0.01 m².
    area: Option<i64>,
}

impl From<Petitioner> for Claimant {
    fn from(Petitioner { unit, name, phone, area }: Petitioner) -> Self {
        Self { identity: ClaimedIdentity { unit: unit.into(), name }, phone, area }
    }
}

/// An owner's claimed identity, with the SMS code that they received.
#[request]
struct PetitionerProof {
    owner: Petitioner,
    #[schema(max_length = 100)]
    challenge: Zeroizing<String>,
    /// The six-digit code from the SMS.
    #[schema(max_length = 20)]
    code: Zeroizing<String>,
}

/// The number and total area of all owners, as declared by the initiator. Only for a community
/// without a roll.
#[request(as = StatedOwners)]
struct DeclaredOwnerTotals {
    people: u64,
    /// The area in 0.01 m².
    area: u64,
}

/// A new petition and its initiator.
#[request(as = NewPetition)]
struct PetitionRequest {
    /// `meeting` asks for an extraordinary assembly (临时会议), `recall` for a recall (罢免), and
    /// `first_meeting` for the first assembly (首次业主大会).
    #[schema(example = "meeting")]
    kind: String,
    /// The proposal for the assembly, with its reasons. May be empty only for `first_meeting`.
    #[serde(default)]
    #[schema(max_length = 1000)]
    text: String,
    entitled: Option<DeclaredOwnerTotals>,
    owner: Petitioner,
    /// Omit this and `code` if you send the pass from a fresh in-person check.
    #[serde(default)]
    #[schema(max_length = 100)]
    challenge: Zeroizing<String>,
    /// The six-digit code from the SMS.
    #[serde(default)]
    #[schema(max_length = 20)]
    code: Zeroizing<String>,
}

/// A petition that was just opened.
#[response]
struct OpenedPetition {
    id: String,
    /// The initiator's pass.
    pass: PetitionPass,
}

/// The current threshold for one kind of petition in this community.
#[response(as = PetitionTerms)]
struct PetitionRequirement {
    kind: PetitionKind,
    threshold: PetitionThreshold,
}

/// The public view of a community's petitions.
#[response]
struct PublicPetitions {
    /// The petitions that were submitted, newest first. Petitions without a roll are not listed.
    items: Vec<PetitionView>,
    kinds: Vec<PetitionRequirement>,
    /// Whether the community has a roll. If not, the initiator declares the community's totals, and
    /// each signer declares a phone number and an area.
    has_roll: bool,
    /// The number of days during which a petition can be signed and submitted.
    open_days: u16,
}

/// The status of one owner's signature on a petition.
#[response(as = OwnSignature)]
struct SignatureStatus {
    signed: bool,
    /// True if there is no roll and this phone number has already signed for the other flat shown
    /// in `line`. Each number can sign only once.
    signed_for_other_flat: Option<bool>,
    /// The owner's latest signature or withdrawal.
    line: Option<LatestSignatureAction>,
    /// The receipt for `line`. Missing if the petition was abandoned, or was submitted before
    /// version 0.4.0.
    receipt: Option<ListReceipt>,
}

/// An owner's latest signature or withdrawal.
#[response(as = OwnSignatureLine)]
struct LatestSignatureAction {
    units: Vec<Address>,
    /// The area in 0.01 m².
    area: u64,
    /// How it was collected. `phone` means that the owner sent it; otherwise the initiator entered
    /// it.
    way: Way,
    /// When the owner signed or withdrew.
    at: Rfc3339,
}

impl SignatureStatus {
    fn load(ctx: &mut Context<'_>, petition: &Petition, signer: &Signer) -> Result<Self> {
        let last_line = signing::find_own_response(ctx, petition, signer)?;
        let is_other_flat =
            last_line.as_ref().is_some_and(|line| signer.has_signed_for_other_flat(line));
        let has_signed = !is_other_flat && last_line.as_ref().is_some_and(signatures::is_signature);

        let receipt =
            receipts::issue_receipts(ctx, &petition.list, last_line.as_slice(), &|_| true)?
                .pop()
                .map(ListReceipt::from);
        let line = last_line.map(|line| LatestSignatureAction {
            units: convert_all(line.content.units),
            area: line.content.area,
            way: line.content.way,
            at: to_rfc3339(line.row.signed_at),
        });

        Ok(Self {
            signed: has_signed,
            signed_for_other_flat: is_other_flat.then_some(true),
            line,
            receipt,
        })
    }
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "petitions", {
        list_public_petitions: Public,
        request_opening_code: Public,
        open_petition: Public,
        show_petition: Public,
        print_petition_form: Public,
        request_signer_code: Public,
        create_signer_pass: Public,
        show_own_signature: Public,
        sign_petition: Public,
        withdraw_signature: Public,
    });
}

/// List the petitions that were submitted, and the thresholds for new petitions.
#[route(GET, "/api/v1/public/communities/{community}/petitions")]
#[responds(200, "Petitions and thresholds", PublicPetitions)]
fn list_public_petitions(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let law = law::of_community(&communities::load_public(ctx, &path.community)?)?;
        let entitled_totals = rolls::latest_complete(ctx, &path.community)?
            .map(|version| rolls::read_total(&version))
            .transpose()?;

        let to_requirement = |&kind: &PetitionKind| PetitionRequirement {
            kind,
            threshold: PetitionThreshold::new(kind.threshold(law), entitled_totals),
        };
        let kinds = PetitionKind::ALL.iter().map(to_requirement).collect();

        let public_petitions = petitions::list_public(ctx, &path.community)?;
        let items = PetitionView::list(ctx, &public_petitions, ViewerRole::Anybody)?;
        let view = PublicPetitions {
            items,
            kinds,
            has_roll: entitled_totals.is_some(),
            open_days: opening::OPEN_DAYS,
        };
        reply::json(200, &view)
    })
}

/// Request an SMS code to open a petition.
///
/// The reply does not reveal whether a code was sent, and staff do not see the message.
#[route(POST, "/api/v1/public/communities/{community}/petition-code")]
#[responds(202, "The code's challenge", PetitionChallenge)]
async fn request_opening_code(
    call: Call,
    path: PathParams<CommunityPath>,
    body: Body<Petitioner>,
) -> Answer {
    call.check_attempt_limit()?;
    let sms_unavailable = SmsUnavailable::detect(&call, CodeUse::Community).await?;
    let address = call.client_network();
    call.write_anonymous(body.raw_bytes(), move |ctx| {
        let challenge = opening::send_code(ctx, &path.community, &body.read()?.into(), address)?;
        Ok(Ok(reply::json(202, &PetitionChallenge { challenge, sms_unavailable })?))
    })
    .await
}

/// Open a petition, as an owner.
///
/// No approval is needed, and the initiator becomes the first signer. The petition keeps the
/// current roll, phone numbers and threshold, even if they change later. The reply sets a cookie
/// that lets the initiator return to this petition.
#[route(POST, "/api/v1/public/communities/{community}/petitions")]
#[optional_header("Yepiao-Secret", "The owner's pass from a fresh in-person check")]
#[responds(201, "The petition's id and the initiator's pass", OpenedPetition)]
async fn open_petition(
    call: Call,
    path: PathParams<CommunityPath>,
    body: Body<PetitionRequest>,
) -> Answer {
    call.check_attempt_limit()?;
    let submitter = call.count_submission(Submission::Petition);
    let cookie = VisitorCookie::of_initiator(&call);
    let owner_pass = call.secret();

    // The reply contains a pass, so only the same owner may replay it with an `Idempotency-Key`.
    let request = [body.raw_bytes().as_ref(), owner_pass.as_bytes()].concat();
    call.write_anonymous(request.into(), move |ctx| {
        let PetitionRequest { kind, text, entitled: entitled_totals, owner, challenge, code } =
            body.read()?;
        let entitled_totals =
            entitled_totals.map(|DeclaredOwnerTotals { people, area }| Weight { people, area });
        let new_petition = NewPetition {
            kind: fields::parse_enum("kind", &kind)?,
            text,
            entitled: entitled_totals,
        };

        let proof = if challenge.is_empty() && !owner_pass.is_empty() {
            OpeningProof::Check { pass: &owner_pass }
        } else {
            OpeningProof::Code { challenge: &challenge, code: &code }
        };

        let owner = owner.into();
        match opening::open_petition(ctx, &path.community, &owner, submitter, proof, &new_petition)?
        {
            Ok((petition, initiator)) => {
                let (secret, until) = initiator.write_long_lived_pass(ctx, &path.community)?;
                let pass = PetitionPass::new(secret, until);
                let new_cookie = remembered::remember(ctx, &path.community, &petition.row.id)?;
                let response =
                    reply::json(201, &OpenedPetition { id: petition.row.id.into(), pass })?;
                Ok(Ok(cookie.set(response, &path.community, &new_cookie, ctx.now)))
            }
            Err(refusal) => Ok(Err(refusal)),
        }
    })
    .await
}

/// Get a petition.
///
/// A petition is not publicly listed until it is submitted. Before that, visitors need its link.
#[route(GET, "/api/v1/public/communities/{community}/petitions/{petition}")]
#[responds(200, "The petition", PetitionView)]
fn show_petition(call: Call, path: PathParams<PetitionPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let petition = petitions::load_petition(ctx, &path.community, &path.petition)?;
        reply::json(200, &PetitionView::new(ctx, &petition, ViewerRole::Anybody)?)
    })
}

/// Get a petition as a printable page, with its QR code and empty lines to sign on.
#[route(GET, "/api/v1/public/communities/{community}/petitions/{petition}/sheet")]
#[responds(200, "HTML", "text/html")]
fn print_petition_form(call: Call, path: PathParams<PetitionPath>) -> PendingAnswer {
    let service = call.shared_service();
    call.query_anonymous(move |ctx| {
        let petition = petitions::load_petition(ctx, &path.community, &path.petition)?;
        Ok(reply::public_page(&render_form(ctx, &service, &petition)?))
    })
}

/// Request an SMS code to sign a petition or to check your signature.
///
/// The code goes to the phone that the roll had when the petition began. The reply does not reveal
/// whether a code was sent, and staff do not see the message.
#[route(POST, "/api/v1/public/communities/{community}/petitions/{petition}/code")]
#[responds(202, "The code's challenge", PetitionChallenge)]
async fn request_signer_code(
    call: Call,
    path: PathParams<PetitionPath>,
    body: Body<Petitioner>,
) -> Answer {
    call.check_attempt_limit()?;
    let sms_unavailable = SmsUnavailable::detect(&call, CodeUse::Community).await?;
    let address = call.client_network();
    call.write_anonymous(body.raw_bytes(), move |ctx| {
        let claimant = Claimant::from(body.read()?);
        let petition = petitions::load_petition(ctx, &path.community, &path.petition)?;
        let challenge = signing::send_code(ctx, &petition, &claimant, address)?;
        Ok(Ok(reply::json(202, &PetitionChallenge { challenge, sms_unavailable })?))
    })
    .await
}

/// Exchange the SMS code for a signer's pass.
///
/// The pass is valid for one hour, and only for this petition.
#[route(POST, "/api/v1/public/communities/{community}/petitions/{petition}/pass")]
#[responds(201, "The pass", PetitionPass)]
async fn create_signer_pass(
    call: Call,
    path: PathParams<PetitionPath>,
    body: Body<PetitionerProof>,
) -> Answer {
    call.check_attempt_limit()?;
    call.write_anonymous(body.raw_bytes(), move |ctx| {
        let PetitionerProof { owner, challenge, code } = body.read()?;
        let petition = petitions::load_petition(ctx, &path.community, &path.petition)?;
        let issued = signing::issue_pass(ctx, &petition, &owner.into(), &challenge, &code)?;
        reply::json_or_refusal(201, issued.map(|(secret, until)| PetitionPass::new(secret, until)))
    })
    .await
}

fn load_for_signer(
    ctx: &mut Context<'_>,
    path: &PetitionPath,
    pass: &str,
) -> Result<(Petition, Signer)> {
    let petition = petitions::load_petition(ctx, &path.community, &path.petition)?;
    let signer = signing::authenticate_signer(ctx, &petition, pass)?;
    Ok((petition, signer))
}

/// Get the status of your own signature.
#[route(GET, "/api/v1/public/communities/{community}/petitions/{petition}/signature")]
#[header("Yepiao-Secret", "The signer's pass")]
#[responds(200, "The status of the owner's signature", SignatureStatus)]
fn show_own_signature(call: Call, path: PathParams<PetitionPath>) -> PendingAnswer {
    let pass = call.secret();
    call.query_anonymous(move |ctx| {
        let (petition, signer) = load_for_signer(ctx, &path, &pass)?;
        reply::json(200, &SignatureStatus::load(ctx, &petition, &signer)?)
    })
}

/// Sign a petition.
///
/// The initiator and the supervisors can see the signer's flat and name. Signing again changes
/// nothing. Without a roll, a phone that has signed for another flat is refused.
#[route(PUT, "/api/v1/public/communities/{community}/petitions/{petition}/signature")]
#[header("Yepiao-Secret", "The signer's pass")]
#[responds(200, "The status of the owner's signature", SignatureStatus)]
async fn sign_petition(call: Call, path: PathParams<PetitionPath>) -> Answer {
    let pass = call.secret();
    let signing_future = call.write_anonymous_value(move |ctx| {
        let (mut petition, signer) = load_for_signer(ctx, &path, &pass)?;
        signing::sign_petition(ctx, &mut petition, &signer)?;
        reply::json(200, &SignatureStatus::load(ctx, &petition, &signer)?)
    });
    Ok(reply::send(signing_future.await?))
}

/// Withdraw your signature.
///
/// This is possible until the petition is submitted, even if the initiator entered the signature. A
/// phone number that staff changed in the 90 days before the petition cannot withdraw a signature
/// that the initiator has entered again.
#[route(DELETE, "/api/v1/public/communities/{community}/petitions/{petition}/signature")]
#[header("Yepiao-Secret", "The signer's pass")]
#[responds(200, "The status of the owner's signature", SignatureStatus)]
async fn withdraw_signature(call: Call, path: PathParams<PetitionPath>) -> Answer {
    let pass = call.secret();
    let withdrawn = call.write_anonymous_value(move |ctx| {
        let (mut petition, signer) = load_for_signer(ctx, &path, &pass)?;
        signing::withdraw_signature(ctx, &mut petition, &signer)?;
        reply::json(200, &SignatureStatus::load(ctx, &petition, &signer)?)
    });
    Ok(reply::send(withdrawn.await?))
}
