//! Routes through which an owner requests a live identity check.

use yepiao_flows::owners::claimed_identity::ClaimedIdentity;
use yepiao_flows::owners::identity_checks::requests;
use yepiao_flows::owners::remembered;
use yepiao_flows::owners::rolls::unknown;
use yepiao_flows::voting::balloting::check_offer;
use yepiao_server::http::visitor_cookie::VisitorCookie;
use yepiao_server::prelude::*;
use yepiao_server::views::polls::PollContact;
use yepiao_server::views::rolls::Unit;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "voting", {
        show_check_offer: Public,
        request_check: Public,
        collect_check: Public,
    });
}

/// How owners can register and be checked.
#[response]
#[derive(Default)]
struct CheckOffer {
    /// False if the community has no roll, or has neither a running poll nor anybody who can check
    /// owners.
    is_available: bool,
    /// Whether a check lets the owner vote in the current poll, as well as sign in.
    opens_ballot: bool,
    /// The names of up to four tellers. Canvassers can also check owners in their own buildings.
    witnesses: Vec<String>,
    /// The names of up to four members, who can check an owner only once she has registered.
    reviewers: Vec<String>,
    contact: Option<PollContact>,
    /// The id of the running poll that is closest to voting.
    poll: Option<String>,
    /// Whether owners can register with a photo now. Photos close 24 hours before voting ends.
    takes_photos: bool,
    /// Whether two live approvals replace the slip in the current poll.
    gives_links: bool,
    /// Whether the roll has so few names that everybody should add proof of ownership.
    needs_proof: bool,
}

/// The owner who wants to be checked. Send either `key`, or `unit` and `name`.
#[request]
struct NewCheckRequest {
    /// The key of the registration that the check is to approve.
    #[schema(max_length = 300)]
    key: Option<Zeroizing<String>>,
    unit: Option<Unit>,
    /// The name as written on the roll.
    #[schema(min_length = 1, max_length = 60, example = "王小明")]
    name: Option<Zeroizing<String>>,
}

/// A request that is waiting for a witness.
#[response]
struct CheckRequest {
    /// Twelve digits to show to the witness, as text or as a QR code.
    serial: String,
    /// Needed to collect the result. Do not display it.
    secret: Zeroizing<String>,
    expires_at: Rfc3339,
}

/// The secret that was returned with a request.
#[request]
struct CheckRequestSecret {
    #[schema(max_length = 200)]
    secret: Zeroizing<String>,
}

/// Whether a witness has confirmed the owner.
#[response]
struct CheckProgress {
    /// The owner's `id` in `GET …/owner/resume`. Missing while the request is waiting.
    owner: Option<String>,
    /// A pass that counts as fresh for an hour after the check, like one obtained with an SMS code.
    /// Send it in the header `Yepiao-Secret`.
    pass: Option<Zeroizing<String>>,
}

/// Find out how owners can register, and who can check them.
#[route(GET, "/api/v1/public/communities/{community}/check-offer")]
#[responds(200, "The witnesses and their contact", CheckOffer)]
fn show_check_offer(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let general = CheckOffer {
            takes_photos: check_offer::takes_photos(ctx, &path.community)?,
            reviewers: check_offer::list_reviewers(ctx, &path.community)?,
            needs_proof: unknown::is_mostly_nameless(ctx, &path.community)?,
            ..CheckOffer::default()
        };
        let Some(offer) = check_offer::find(ctx, &path.community)? else {
            return reply::json(200, &general);
        };

        let view = CheckOffer {
            is_available: true,
            opens_ballot: offer.opens_ballot,
            witnesses: offer.witnesses,
            contact: offer.contact.as_ref().map(PollContact::from),
            poll: offer.poll.map(String::from),
            gives_links: offer.gives_links,
            ..general
        };
        reply::json(200, &view)
    })
}

/// Ask for a live check, as an owner.
///
/// The request is valid for ten minutes. The response does not reveal whether the flat or the name
/// is on the roll.
#[route(POST, "/api/v1/public/communities/{community}/owner/check-requests")]
#[responds(201, "The request", CheckRequest)]
async fn request_check(
    call: Call,
    path: PathParams<CommunityPath>,
    body: Body<NewCheckRequest>,
) -> Answer {
    call.check_attempt_limit()?;
    let response = call.write_anonymous_value(move |ctx| {
        let missing = |field| Refusal::Field { field, reason: FieldError::Empty };
        let NewCheckRequest { key, unit, name } = body.read()?;
        let request = match key {
            Some(key) => requests::create_for_registration(ctx, &path.community, &key)?,
            None => {
                let unit = unit.ok_or(missing("unit"))?.into();
                let identity = ClaimedIdentity { unit, name: name.ok_or(missing("name"))? };
                requests::create(ctx, &path.community, &identity, None)?
            }
        };

        let view = CheckRequest {
            serial: request.serial,
            secret: request.secret,
            expires_at: to_rfc3339(request.expires_at),
        };
        reply::json(201, &view)
    });
    Ok(reply::send(response.await?))
}

/// Collect the result of an in-person check.
///
/// Repeat this every few seconds. Once the witness has confirmed, the response sets the cookie
/// `yepiao_owner`. A request that expired or was declined fails with `check_request_ended`.
#[route(POST, "/api/v1/public/communities/{community}/owner/check-requests/collect")]
#[responds(200, "Waiting or confirmed", CheckProgress)]
fn collect_check(
    call: Call,
    path: PathParams<CommunityPath>,
    body: Body<CheckRequestSecret>,
) -> PendingAnswer {
    let cookie = VisitorCookie::of_owner(&call);
    call.query_anonymous(move |ctx| {
        let CheckRequestSecret { secret } = body.read()?;
        let Some(issued) = requests::collect(ctx, &path.community, &secret, &cookie.value)? else {
            return reply::json(200, &CheckProgress { owner: None, pass: None });
        };

        let owner = remembered::derive_id(ctx, &path.community, issued.owner());
        let progress = CheckProgress { owner: Some(owner), pass: Some(issued.secret.clone()) };
        let response = reply::json(200, &progress)?;
        let new_cookie = remembered::remember(ctx, &path.community, &cookie.value, &issued)?;
        Ok(cookie.set(response, &path.community, &new_cookie, ctx.now))
    })
}
