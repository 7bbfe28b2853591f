//! Owner sign-in for the community page, which issues a short-lived token called a pass. Until the
//! SMS code is entered, no reply reveals whether somebody is on the roll.

use yepiao_assembly::message::set::CodeUse;
use yepiao_flows::owners::claimed_identity::ClaimedIdentity;
use yepiao_flows::owners::identity_checks;
use yepiao_flows::owners::pass::{self, IssuedPass, Owner, RequestedCode};
use yepiao_flows::owners::remembered::{self, End};
use yepiao_flows::voting::balloting::casting::ballot_access;
use yepiao_server::http::visitor_cookie::VisitorCookie;
use yepiao_server::prelude::*;
use yepiao_server::views::identity_checks::AdvanceCheck;
use yepiao_server::views::rolls::Unit;
use yepiao_server::views::sms::SmsUnavailable;

/// Flat and name of an owner who requests a code.
#[request]
struct OwnerCodeRequest {
    unit: Unit,
    /// The name as written on the roll.
    #[schema(min_length = 1, max_length = 60, example = "王小明")]
    name: Zeroizing<String>,
}

/// Flat and name of an owner who requests another code.
#[request]
struct OwnerResendRequest {
    unit: Unit,
    /// The name as written on the roll.
    #[schema(min_length = 1, max_length = 60, example = "王小明")]
    name: Zeroizing<String>,
    /// The `challenge` returned with the first code.
    #[schema(max_length = 100)]
    challenge: Zeroizing<String>,
}

/// The reply to a request for a code. It does not reveal whether the roll has a phone number for
/// this person.
#[response]
struct OwnerCodeSent {
    /// Identifies this request. Send it back together with the code.
    challenge: Zeroizing<String>,
    expires_at: Rfc3339,
    /// The earliest time at which the code can be resent. It can be resent only once.
    again_at: Rfc3339,
    /// When to try again, if no code was sent because the phone number has reached its limit.
    /// Present only if the `yepiao_owner` cookie remembers this owner.
    limited_until: Option<Rfc3339>,
    sms_unavailable: Option<SmsUnavailable>,
}

impl OwnerCodeSent {
    fn new(code: RequestedCode, sms_unavailable: Option<SmsUnavailable>) -> Self {
        let RequestedCode { sent, limited_until } = code;
        Self {
            challenge: sent.challenge,
            expires_at: to_rfc3339(sent.expires_at),
            again_at: to_rfc3339(sent.resend_at),
            limited_until: limited_until.map(to_rfc3339),
            sms_unavailable,
        }
    }
}

/// An owner's flat and name, with the code that they received.
#[request]
struct OwnerProof {
    unit: Unit,
    /// The name as written on the roll.
    #[schema(min_length = 1, max_length = 60, example = "王小明")]
    name: Zeroizing<String>,
    /// The `challenge` returned when the code was requested.
    #[schema(max_length = 100)]
    challenge: Zeroizing<String>,
    /// The six-digit code from the SMS.
    #[schema(max_length = 20)]
    code: Zeroizing<String>,
    /// Whether to set a cookie that keeps the owner signed in for 180 days. It is ignored for
    /// former owners.
    remember: Option<bool>,
}

/// A short-lived token that authenticates an owner on the community page.
#[response]
struct OwnerPass {
    /// Send this value in the header `Yepiao-Secret`.
    secret: Zeroizing<String>,
    expires_at: Rfc3339,
    /// An id that distinguishes owners who share a browser.
    id: String,
    /// The name as written on the roll.
    name: String,
    /// The flat that the owner signed in with, as written on the roll.
    unit: Address,
    /// The in-person check with which the owner signed in, if they did not use a code.
    check: Option<AdvanceCheck>,
}

impl OwnerPass {
    fn new(ctx: &mut Context<'_>, community: &CommunityId, issued: &IssuedPass) -> Result<Self> {
        let owner = issued.owner();
        let mut check = identity_checks::find_for_sign_in(ctx, community, owner)?;
        ballot_access::add_to_checks(ctx, community, check.as_mut_slice())?;

        Ok(Self {
            secret: issued.secret.clone(),
            expires_at: to_rfc3339(issued.until),
            id: remembered::derive_id(ctx, community, owner),
            name: owner.name.to_string(),
            unit: owner.unit.clone().into(),
            check: check.map(Into::into),
        })
    }
}

/// The reason why a remembered sign-in ended: staff changed the owner's number, the newest roll no
/// longer lists them for the flat, or they were signed out. If they signed in through an in-person
/// check, see `check` for details.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum SignInEnd {
    NumberChanged,
    RollChanged,
    SignedOut,
}

/// A remembered owner who must sign in with a new code.
#[response]
struct EndedSignIn {
    id: String,
    name: String,
    unit: Address,
    reason: SignInEnd,
    /// When the number was last changed. Present only if `reason` is `number_changed`.
    changed_at: Option<Rfc3339>,
    /// The in-person check with which the owner signed in, if they did not use a code.
    check: Option<AdvanceCheck>,
}

impl EndedSignIn {
    fn new(
        ctx: &mut Context<'_>,
        community: &CommunityId,
        owner: &Owner,
        end: &End,
    ) -> Result<Self> {
        let (reason, changed_at) = match end {
            End::NumberChanged(at) => (SignInEnd::NumberChanged, Some(to_rfc3339(*at))),
            End::RollChanged => (SignInEnd::RollChanged, None),
            End::SignedOut => (SignInEnd::SignedOut, None),
        };
        let id = remembered::derive_id(ctx, community, owner);
        Ok(Self {
            id,
            name: owner.name.to_string(),
            unit: owner.unit.clone().into(),
            reason,
            changed_at,
            check: identity_checks::find_for_sign_in(ctx, community, owner)?.map(Into::into),
        })
    }
}

/// The owners stored in a browser's cookie (at most four), newest first.
#[response]
struct RememberedOwners {
    owners: Vec<OwnerPass>,
    ended: Vec<EndedSignIn>,
}

/// A request to sign out.
#[request]
struct OwnerSignOut {
    /// The `id` of the owner to sign out of this browser. If omitted, all owners are signed out of
    /// it.
    id: Option<String>,
    /// Whether to also revoke the authenticated owner's passes and cookies in every browser. This
    /// requires a pass from an SMS code or a fresh in-person check. A pass from a code also revokes
    /// access to the petitions that were started with that number.
    everywhere: Option<bool>,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "public", {
        request_owner_code: Public,
        request_owner_code_again: Public,
        create_owner_pass: Public,
        resume_owners: Public,
        sign_owner_out: Public,
    });
}

/// Request an SMS code, as an owner.
///
/// The code is sent to the owner's phone number on the roll. Former owners of the flat can also get
/// a code, so that they can see their past responses. The reply does not reveal whether there is
/// such a number. A browser that remembers the owner has a separate rate limit.
#[route(POST, "/api/v1/public/communities/{community}/owner/code")]
#[responds(202, "The code's id and limits", OwnerCodeSent)]
async fn request_owner_code(
    call: Call,
    path: PathParams<CommunityPath>,
    body: Body<OwnerCodeRequest>,
) -> Answer {
    call.check_attempt_limit()?;
    let sms_unavailable = SmsUnavailable::detect(&call, CodeUse::Community).await?;
    let cookie = VisitorCookie::of_owner(&call);

    call.write_anonymous(body.raw_bytes(), move |ctx| {
        let OwnerCodeRequest { unit, name } = body.read()?;
        let identity = ClaimedIdentity { unit: unit.into(), name };
        let sent = pass::send_code(ctx, &path.community, &identity, None, &cookie.value)?;
        Ok(Ok(reply::json(202, &OwnerCodeSent::new(sent, sms_unavailable))?))
    })
    .await
}

/// Resend an owner's SMS code.
///
/// This is possible only once, and at least a minute after the first request.
#[route(POST, "/api/v1/public/communities/{community}/owner/code/again")]
#[responds(202, "The code's id and limits", OwnerCodeSent)]
async fn request_owner_code_again(
    call: Call,
    path: PathParams<CommunityPath>,
    body: Body<OwnerResendRequest>,
) -> Answer {
    call.check_attempt_limit()?;
    let sms_unavailable = SmsUnavailable::detect(&call, CodeUse::Community).await?;
    let cookie = VisitorCookie::of_owner(&call);

    call.write_anonymous(body.raw_bytes(), move |ctx| {
        let OwnerResendRequest { unit, name, challenge } = body.read()?;
        let identity = ClaimedIdentity { unit: unit.into(), name };
        let challenge = Some(challenge.as_str());
        let sent = pass::send_code(ctx, &path.community, &identity, challenge, &cookie.value)?;
        Ok(Ok(reply::json(202, &OwnerCodeSent::new(sent, sms_unavailable))?))
    })
    .await
}

/// Exchange the SMS code for an owner's pass.
///
/// The pass is valid for one hour, and only in this community. It is revoked if staff change the
/// owner's phone number. If `remember` is true, the reply also sets the `yepiao_owner` cookie.
#[route(POST, "/api/v1/public/communities/{community}/owner/pass")]
#[responds(201, "The pass", OwnerPass)]
async fn create_owner_pass(
    call: Call,
    path: PathParams<CommunityPath>,
    body: Body<OwnerProof>,
) -> Answer {
    call.check_attempt_limit()?;
    let cookie = VisitorCookie::of_owner(&call);

    call.write_anonymous(body.raw_bytes(), move |ctx| {
        let OwnerProof { unit, name, challenge, code, remember } = body.read()?;
        let identity = ClaimedIdentity { unit: unit.into(), name };
        let issued = match pass::issue_pass(ctx, &path.community, &identity, &challenge, &code)? {
            Ok(issued) => issued,
            Err(refusal) => return Ok(Err(refusal)),
        };

        let response = reply::json(201, &OwnerPass::new(ctx, &path.community, &issued)?)?;
        if remember != Some(true) {
            return Ok(Ok(response));
        }

        let new_cookie = remembered::remember(ctx, &path.community, &cookie.value, &issued)?;
        Ok(Ok(cookie.set(response, &path.community, &new_cookie, ctx.now)))
    })
    .await
}

/// Get a pass for each owner remembered in the `yepiao_owner` cookie.
///
/// Such a pass is valid for an hour. Routes that need a fresh code refuse it with
/// `owner_code_needed`. Without a cookie, both lists are empty.
#[route(GET, "/api/v1/public/communities/{community}/owner/resume")]
#[responds(200, "The passes", RememberedOwners)]
fn resume_owners(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    let cookie = VisitorCookie::of_owner(&call);
    call.query_anonymous(move |ctx| {
        let resumed = remembered::resume(ctx, &path.community, &cookie.value)?;

        let owners = resumed
            .passes
            .iter()
            .map(|issued| OwnerPass::new(ctx, &path.community, issued))
            .collect::<Result<_>>()?;
        let ended = resumed
            .ended
            .iter()
            .map(|(owner, end)| EndedSignIn::new(ctx, &path.community, owner, end))
            .collect::<Result<_>>()?;
        reply::json(200, &RememberedOwners { owners, ended })
    })
}

/// Sign an owner out of this browser or out of all browsers.
#[route(POST, "/api/v1/public/communities/{community}/owner/leave")]
#[optional_header("Yepiao-Secret", "The owner's pass, for `everywhere`")]
#[responds(204, "Signed out")]
async fn sign_owner_out(
    call: Call,
    path: PathParams<CommunityPath>,
    body: Body<OwnerSignOut>,
) -> Answer {
    let cookie = VisitorCookie::of_owner(&call);
    let secret = call.secret();

    // The reply contains the cookie of the owners who stay signed in, so only the same browser may
    // replay it with an `Idempotency-Key`.
    let request = [body.raw_bytes().as_ref(), cookie.value.as_bytes()].concat();
    call.write_anonymous(request.into(), move |ctx| {
        let OwnerSignOut { id, everywhere } = body.read()?;
        let new_cookie = remembered::forget(ctx, &path.community, &cookie.value, id.as_deref())?;
        if everywhere == Some(true) {
            remembered::sign_out_everywhere(ctx, &path.community, &secret)?;
        }
        Ok(Ok(cookie.set(reply::no_content(), &path.community, &new_cookie, ctx.now)))
    })
    .await
}
