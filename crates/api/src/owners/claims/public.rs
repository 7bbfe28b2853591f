//! Routes for claimants, without an account: submit a claim, add documents, check its state,
//! withdraw it.

use actix_web::web::Payload;
use yepiao_flows::base::fields;
use yepiao_flows::base::files::Kind;
use yepiao_flows::owners::claims::{self, ClaimCredentials, ClaimInput};
use yepiao_flows::voting::balloting::enrolments::own;
use yepiao_server::http::visitor_cookie::VisitorCookie;
use yepiao_server::prelude::*;
use yepiao_server::state::limits::Submission;
use yepiao_server::views::rolls::Unit;
use yepiao_store::owners::claim::Basis;
use yepiao_store::owners::enrolment::Way;

use crate::owners::claims::StoredFile;
use crate::owners::claims::state::ClaimState;

const ERASURE_PROOF: &str =
    "The claim's key if it has one, or else its secret or a pass for its phone";

/// Path parameters of a claim.
#[path_params]
pub(super) struct ClaimNumberPath {
    /// The claim's number.
    pub(super) number: String,
}

/// Path parameters of a claim's document.
#[path_params]
struct ClaimFilePath {
    /// The claim's number.
    number: String,
    /// The document's id.
    file: FileId,
}

/// An owner's registration.
#[request]
struct NewClaim {
    unit: Unit,
    /// The name as written on the document.
    #[schema(min_length = 1, max_length = 60, example = "王小明")]
    name: Zeroizing<String>,
    /// A mobile number, a landline, or `+` and an international number. It is stored encrypted, and
    /// added to the roll if the claim is confirmed. Only mainland mobile numbers receive SMS. It
    /// can be left out, unless `is_phone_change` is set, which needs a mobile number.
    #[schema(max_length = 20)]
    phone: Option<Zeroizing<String>>,
    /// The legal basis: `certificate` 不动产权证书, `contract` 购房合同, `judgment` 判决或裁决,
    /// `inheritance` 继承, `construction` 合法建造, `handover` 已交付、尚未登记. The default is
    /// `certificate`.
    #[schema(example = "certificate")]
    basis: Option<String>,
    /// Send this to enrol the phone for voting. With `photo`, the owner sends a photo of her ID card
    /// next. With `live`, staff check her in person or by video. With `no_slip`, two of them do, and
    /// she then needs no slip. Without it, the claim only corrects the roll.
    way: Option<Way>,
    /// Further remarks.
    #[schema(max_length = 500)]
    note: Option<Zeroizing<String>>,
    /// Whether the claimant is already on the roll and only wants to change their number to
    /// `phone`. Staff must answer within three days.
    is_phone_change: Option<bool>,
    /// The pass from `…/claims/pass`. If it is valid for `phone`, staff see the number as verified.
    phone_pass: Option<Zeroizing<String>>,
}

/// Number and secret of a new claim. They cannot be shown again.
#[response(as = ClaimMade)]
struct CreatedClaim {
    /// The claim's number: 8 characters, of which the last is a check character. It identifies the
    /// claim but grants no access.
    #[schema(example = "K7P4-92XD")]
    number: String,
    /// The secret that gives access to the claim. Send it in the `Yepiao-Secret` header.
    secret: Zeroizing<String>,
    /// Present if you sent `way`. Only this key can change the registration or open a ballot, and
    /// `secret` only shows its status. Browsers also get it as a cookie.
    key: Option<Zeroizing<String>>,
    /// Present if you sent `way`. For her photo, the owner writes 业主投票 and these six digits on a
    /// note, signs it and lays it over the portrait on her ID card.
    #[schema(example = "482915")]
    code: Option<Zeroizing<String>>,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "claims", {
        submit_claim: Public,
        show_claim_state: Public,
        attach_file: Public,
        detach_file: Public,
        withdraw_claim: Public,
    });
}

/// Register as an owner.
///
/// Owners use this to vote by phone, or if they are missing from the roll, are listed incorrectly or
/// have a new phone number. The reply does not reveal who is on the roll. If you send an owner's pass in the
/// `Yepiao-Secret` header, the claim appears on that owner's My Home page.
#[route(POST, "/api/v1/public/communities/{community}/claims")]
#[operation_id = "submit"]
#[responds(201, "Number and secret", CreatedClaim)]
async fn submit_claim(call: Call, path: PathParams<CommunityPath>, body: Body<NewClaim>) -> Answer {
    call.check_attempt_limit()?;
    let submitter = call.count_submission(Submission::Claim);
    let owner_pass = call.secret();
    let cookie = VisitorCookie::of_registrations(&call);

    call.write_anonymous(body.raw_bytes(), move |ctx| {
        let NewClaim { unit, name, phone, basis, way, note, is_phone_change, phone_pass } =
            body.read()?;
        way.map(|way| own::check_way(ctx, &path.community, way)).transpose()?;

        let basis = basis.map(|basis| fields::parse_enum("basis", &basis)).transpose()?;
        let input = ClaimInput {
            unit: unit.into(),
            name,
            phone,
            basis: basis.unwrap_or(Basis::Certificate),
            way,
            note,
            is_phone_change: is_phone_change.unwrap_or_default(),
            phone_pass,
            owner_pass: owner_pass.clone(),
        };

        let ClaimCredentials { number, secret, key, code } =
            claims::submit(ctx, &path.community, input, submitter)?;
        let key_secret = key.as_ref().map(|key| key.secret.clone());
        let created = CreatedClaim { number: number.grouped(), secret, key: key_secret, code };

        let response = reply::json(201, &created)?;
        Ok(Ok(match key {
            Some(key) => cookie.set(response, &path.community, &key.to_cookie(), ctx.now),
            None => response,
        }))
    })
    .await
}

/// Get the state of a claim.
#[route(GET, "/api/v1/public/claims/{number}")]
#[operation_id = "state"]
#[header("Yepiao-Secret", "The claim's key or secret, a pass for its phone, or its owner's pass")]
#[responds(200, "The claim's state", ClaimState)]
async fn show_claim_state(call: Call, path: PathParams<ClaimNumberPath>) -> Answer {
    call.check_attempt_limit()?;
    let secret = call.secret();

    let state = call.query_anonymous_value(move |ctx| {
        let (claim, proof) = claims::find_by_secret(ctx, &path.number, &secret)?;
        reply::json(200, &ClaimState::load(ctx, claim, proof)?)
    });
    Ok(reply::send(state.await?))
}

/// Add a photo or document to a claim.
///
/// The body is the file: JPEG, PNG, WebP or PDF, at most 10 MiB. Up to six files can be added while
/// the claim is undecided. Location and camera data are removed from photos.
#[route(POST, "/api/v1/public/claims/{number}/files")]
#[operation_id = "attach"]
#[header("Yepiao-Secret", "The claim's key or secret, a pass for its phone, or its owner's pass")]
#[accepts("The file")]
#[responds(201, "The stored file", StoredFile)]
async fn attach_file(call: Call, path: PathParams<ClaimNumberPath>, payload: Payload) -> Answer {
    let number = path.number.clone();
    let secret = call.secret();
    let upload = call.receive_visitor_upload(payload, Kind::Claim, move |ctx| {
        let (claim, _) = claims::find_to_change(ctx, &number, &secret)?;
        Ok(claims::check_accepts_document(ctx, &claim)?)
    });
    let upload = upload.await?;

    let secret = call.secret();
    let stored = call.write_anonymous_value(move |ctx| {
        let (claim, _) = claims::find_to_change(ctx, &path.number, &secret)?;
        reply::json(201, &StoredFile::from(claims::add_document(ctx, &claim, &upload)?))
    });
    Ok(reply::send(stored.await?))
}

/// Remove a photo or document from an undecided claim.
#[route(DELETE, "/api/v1/public/claims/{number}/files/{file}")]
#[operation_id = "detach"]
#[header("Yepiao-Secret", ERASURE_PROOF)]
#[responds(204, "Deleted")]
async fn detach_file(call: Call, path: PathParams<ClaimFilePath>) -> Answer {
    call.check_attempt_limit()?;
    let secret = call.secret();
    call.write_anonymous_value(move |ctx| {
        let claim = claims::find_to_erase(ctx, &path.number, &secret)?;
        Ok(claims::remove_document(ctx, &claim, &path.file)?)
    })
    .await?;
    Ok(reply::send(reply::no_content()))
}

/// Withdraw a claim.
///
/// Its personal data are erased immediately. One that enrols a phone can also be withdrawn after
/// its approval, but it is kept as evidence if it has opened a ballot or changed the roll.
#[route(DELETE, "/api/v1/public/claims/{number}")]
#[operation_id = "withdraw"]
#[header("Yepiao-Secret", ERASURE_PROOF)]
#[responds(204, "Withdrawn")]
async fn withdraw_claim(call: Call, path: PathParams<ClaimNumberPath>) -> Answer {
    call.check_attempt_limit()?;
    let secret = call.secret();
    call.write_anonymous_value(move |ctx| {
        let claim = claims::find_to_erase(ctx, &path.number, &secret)?;
        Ok(claims::withdraw(ctx, &claim)?)
    })
    .await?;
    Ok(reply::send(reply::no_content()))
}
