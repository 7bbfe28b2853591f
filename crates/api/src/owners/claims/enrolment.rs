//! The routes through which an owner enrols her phone, and moves to another one.

use actix_web::web::Payload;
use yepiao_flows::base::files::Kind;
use yepiao_flows::owners::claims::{self, Proof, keys};
use yepiao_flows::owners::remembered;
use yepiao_flows::voting::balloting::enrolments::own;
use yepiao_server::http::visitor_cookie::VisitorCookie;
use yepiao_server::prelude::*;
use yepiao_store::owners::enrolment::Way;

use crate::owners::claims::StoredFile;
use crate::owners::claims::public::ClaimNumberPath;
use crate::owners::claims::state::ClaimState;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "claims", {
        send_photo: Public,
        change_way: Public,
        move_registration: Public,
        forget_registration: Public,
        list_registrations: Public,
        create_registered_pass: Public,
    });
}

#[query_params]
#[serde(deny_unknown_fields)]
struct PhotoConsent {
    /// Must be true. An ID photo is sensitive personal information, so the owner has to agree to
    /// its use separately (PIPL 29).
    #[serde(default)]
    #[param(required = true)]
    consent: bool,
}

/// How the owner wants to be checked from now on.
#[request]
struct NewWay {
    way: Way,
}

/// The proof that the caller made the registration.
#[request]
struct HandwrittenCode {
    /// The six digits on the note in the photo.
    #[schema(max_length = 20, example = "482915")]
    code: Zeroizing<String>,
}

/// A registration that this phone holds.
#[response]
struct HeldRegistration {
    key: Zeroizing<String>,
    claim: ClaimState,
}

/// The registrations in a browser's cookies (at most four), newest first.
#[response]
struct HeldRegistrations {
    items: Vec<HeldRegistration>,
}

/// A registered owner's sign-in.
#[response]
struct RegisteredPass {
    /// The owner's `id` in `GET …/owner/resume`.
    owner: String,
    /// A pass like the ones from `GET …/owner/resume`. It never counts as fresh.
    pass: Zeroizing<String>,
}

/// Send or retake a registration's photo.
///
/// The body is a JPEG, PNG or WebP of at most 10 MiB. It shows the ID card, with the signed note
/// over the portrait. This puts the registration in the queue, also after a rejection.
#[route(PUT, "/api/v1/public/claims/{number}/photo")]
#[header("Yepiao-Secret", "The registration's key")]
#[accepts("The photo")]
#[responds(200, "The stored photo", StoredFile)]
async fn send_photo(
    call: Call,
    path: PathParams<ClaimNumberPath>,
    query: QueryParams<PhotoConsent>,
    payload: Payload,
) -> Answer {
    let number = path.number.clone();
    let key = call.secret();
    let has_consent = query.consent;
    let upload = call.receive_visitor_upload(payload, Kind::IdPhoto, move |ctx| {
        let claim = keys::find_by_number(ctx, &number, &key)?;
        if !has_consent {
            let messages = [
                "请先同意用这张照片核对身份；不同意的，可以当面或视频核对",
                "The owner must agree to the use of this photo. Send `consent=true` once she has, or choose a live check",
            ];
            return Err(Error::field("/consent", "empty", messages).into());
        }
        Ok(own::check_accepts_photo(ctx, &claim)?)
    });
    let upload = upload.await?;

    let key = call.secret();
    let stored = call.write_anonymous_value(move |ctx| {
        let claim = keys::find_by_number(ctx, &path.number, &key)?;
        reply::json(200, &StoredFile::from(own::send_photo(ctx, &claim, &upload)?))
    });
    Ok(reply::send(stored.await?))
}

/// Choose another way to be checked.
///
/// Use `no_slip` if the owner cannot get her slip. This reopens a rejected registration, and erases
/// its photo.
#[route(PUT, "/api/v1/public/claims/{number}/way")]
#[header("Yepiao-Secret", "The registration's key")]
#[responds(200, "The claim's state", ClaimState)]
async fn change_way(call: Call, path: PathParams<ClaimNumberPath>, body: Body<NewWay>) -> Answer {
    call.check_attempt_limit()?;
    let key = call.secret();
    let state = call.write_anonymous_value(move |ctx| {
        let NewWay { way } = body.read()?;
        let claim = keys::find_by_number(ctx, &path.number, &key)?;
        own::change_way(ctx, &claim, way)?;

        let changed = keys::find_by_number(ctx, &path.number, &key)?;
        reply::json(200, &ClaimState::load(ctx, changed, Proof::Key)?)
    });
    Ok(reply::send(state.await?))
}

/// Move a registration to this phone.
///
/// This takes the receipt's secret and the handwritten code, and five wrong codes lock it. The old
/// phone is signed out. To vote without a slip, the new one needs two live approvals of its own.
#[route(POST, "/api/v1/public/claims/{number}/move")]
#[header("Yepiao-Secret", "The secret on the receipt")]
#[responds(200, "The new key", HeldRegistration)]
async fn move_registration(
    call: Call,
    path: PathParams<ClaimNumberPath>,
    body: Body<HandwrittenCode>,
) -> Answer {
    call.check_attempt_limit()?;
    let secret = call.secret();
    let cookie = VisitorCookie::of_registrations(&call);

    call.write_anonymous(body.raw_bytes(), move |ctx| {
        // Staff can obtain an owner's pass, and reviewers have seen the code.
        let (claim, proof) = claims::find_by_secret(ctx, &path.number, &secret)?;
        if proof != Proof::Receipt {
            return Err(Refusal::ClaimUnknown.into());
        }
        let key = match keys::move_here(ctx, &claim, &body.read()?.code)? {
            Ok(key) => key,
            Err(refusal) => return Ok(Err(refusal)),
        };

        let community = claim.community_id.clone();
        let state = ClaimState::load(ctx, claim, Proof::Key)?;
        let response =
            reply::json(200, &HeldRegistration { key: key.secret.clone(), claim: state })?;
        Ok(Ok(cookie.set(response, &community, &key.to_cookie(), ctx.now)))
    })
    .await
}

/// Remove a registration from this browser.
///
/// The registration stays valid, and its owner can move it to another phone.
#[route(POST, "/api/v1/public/claims/{number}/leave")]
#[header("Yepiao-Secret", "The registration's key")]
#[responds(204, "The cookie is removed")]
fn forget_registration(call: Call, path: PathParams<ClaimNumberPath>) -> PendingAnswer {
    let key = call.secret();
    let cookie = VisitorCookie::of_registrations(&call);
    call.query_anonymous(move |ctx| {
        let (claim, _) = claims::find_by_secret(ctx, &path.number, &key)?;
        let expired = keys::expire_cookie(&claim.id);
        Ok(cookie.set(reply::no_content(), &claim.community_id, &expired, ctx.now))
    })
}

/// List the registrations that this browser holds.
///
/// They come from the `yepiao_registrations` cookies. Without any, the list is empty.
#[route(GET, "/api/v1/public/communities/{community}/registrations")]
#[responds(200, "The registrations", HeldRegistrations)]
fn list_registrations(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    let cookie = VisitorCookie::of_registrations(&call);
    call.query_anonymous(move |ctx| {
        let mut items = Vec::new();
        for held in keys::list_in_cookies(ctx, &path.community, &cookie.value)? {
            let claim = ClaimState::load(ctx, held.claim, held.proof)?;
            items.push(HeldRegistration { key: held.key, claim });
        }
        reply::json(200, &HeldRegistrations { items })
    })
}

/// Sign in to My Home with an approved registration.
///
/// This sets the cookie `yepiao_owner`. A photo is enough only once the phone has opened a ballot
/// with the flat's slip.
#[route(POST, "/api/v1/public/communities/{community}/owner/registered-pass")]
#[header("Yepiao-Secret", "The registration's key")]
#[responds(200, "The pass", RegisteredPass)]
fn create_registered_pass(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    let key = call.secret();
    let cookie = VisitorCookie::of_owner(&call);
    call.query_anonymous(move |ctx| {
        let claim = keys::find_claim(ctx, &path.community, &key)?;
        let issued = own::issue_pass(ctx, &claim)?;

        let owner = remembered::derive_id(ctx, &path.community, issued.owner());
        let response = reply::json(200, &RegisteredPass { owner, pass: issued.secret.clone() })?;
        let new_cookie = remembered::remember(ctx, &path.community, &cookie.value, &issued)?;
        Ok(cookie.set(response, &path.community, &new_cookie, ctx.now))
    })
}
