//! Routes for nominees, who need no account. Responses do not reveal whether a person is on the
//! roll until the nominee has entered a code that was sent to the phone number on the roll.

use actix_web::web::Payload;
use yepiao_assembly::message::set::CodeUse;
use yepiao_assembly::nomination::review::Reason;
use yepiao_flows::base::files::Kind;
use yepiao_flows::owners::claimed_identity::ClaimedIdentity;
use yepiao_flows::owners::codes::SentCode;
use yepiao_flows::voting::convening::nominations::{self, StoredNomination};
use yepiao_flows::voting::convening::polls::Poll;
use yepiao_server::prelude::*;
use yepiao_server::views::rolls::Unit;
use yepiao_server::views::sms::SmsUnavailable;
use yepiao_store::voting::nomination::NominationStatus;

use crate::voting::nominations::CreatedNomination;
use crate::voting::nominations::form::{NominationForm, SubmittedForm, rejection_reasons};
use crate::voting::nominations::unchecked::NewUncheckedForm;

/// Path parameter with a nomination's number.
#[path_params]
struct NumberPath {
    /// The nomination's number.
    number: String,
}

/// Name and unit of somebody who wants to nominate themselves.
#[request(as = NominationCodeRequest)]
struct CodeRequest {
    unit: Unit,
    /// The name as written on the roll.
    #[schema(min_length = 1, max_length = 60, example = "王小明")]
    name: Zeroizing<String>,
}

/// The response to a request for a code. It does not reveal whether the roll has a phone number for
/// this person.
#[response]
struct CodeSent {
    /// Identifies this request. Send it back together with the code.
    challenge: Zeroizing<String>,
    expires_at: Rfc3339,
    sms_unavailable: Option<SmsUnavailable>,
}

impl CodeSent {
    fn new(sent: SentCode, sms_unavailable: Option<SmsUnavailable>) -> Self {
        Self { challenge: sent.challenge, expires_at: to_rfc3339(sent.expires_at), sms_unavailable }
    }
}

/// A self-nomination (自荐).
#[request]
struct SelfNomination {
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
    form: NominationForm,
}

/// A nominee's acceptance of a recommendation.
#[request]
struct Consent {
    /// The `challenge` returned when the code was requested.
    #[schema(max_length = 100)]
    challenge: Zeroizing<String>,
    /// The six-digit code from the SMS.
    #[schema(max_length = 20)]
    code: Zeroizing<String>,
    form: NominationForm,
}

/// A nomination as shown to the nominee.
#[response]
struct OwnNomination {
    number: String,
    /// The poll's id.
    poll: String,
    standing: NominationStatus,
    /// The submitted form. Missing after the personal data has been erased.
    form: Option<SubmittedForm>,
    /// Reasons for a rejection.
    reasons: Vec<Reason>,
    /// Why the chair removed the nominee. Missing unless they were removed.
    removal: Option<nominations::RemovalCause>,
    /// The reviewer's reason for dismissing the form. Missing unless it was dismissed.
    dismissal: Option<String>,
    /// Whether this is an online form whose sender has not yet shown ID to a reviewer.
    is_unchecked_form: bool,
    /// The phone number that the sender gave. Missing unless the form is unchecked.
    phone: Option<String>,
    /// The number of staff members who still have to check the nominee's ID in person.
    id_checks_needed: usize,
    /// When the form was received.
    created_at: Rfc3339,
    /// Whether the nominee withdrew after the announcement. The name then stays on the ballot; the
    /// notice board explains this.
    stays_on_ballot: bool,
    /// The current version. Put it in quotation marks when you send it in `If-Match`.
    version: i64,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "nominations", {
        request_code: Public,
        nominate_oneself: Public,
        submit_own_nomination: Public,
        show_own_nomination: Public,
        show_nomination: Public,
        update_nomination: Public,
        correct_form: Public,
        upload_photo: Public,
        withdraw_nomination: Public,
        request_consent_code: Public,
        give_consent: Public,
    });
}

fn nominee_reply(status: u16, stored: StoredNomination, poll: &Poll) -> Result<Reply> {
    let nomination = stored.content.as_ref().map(|content| &content.nomination);
    let rejected_nomination =
        nomination.filter(|_| stored.row.standing == NominationStatus::Rejected);
    // Later, the number may come from the roll, which the secret's holder must not read.
    let unchecked_form = stored.content.as_ref().filter(|_| stored.is_unchecked_form());

    let view = OwnNomination {
        poll: poll.row.id.to_string(),
        form: nomination.map(|nomination| nomination.form().into()),
        reasons: rejected_nomination.map_or_default(rejection_reasons),
        removal: stored.content.as_ref().and_then(|content| content.removal),
        dismissal: stored.content.as_ref().and_then(|content| content.dismissal.clone()),
        is_unchecked_form: stored.is_unchecked_form(),
        phone: unchecked_form.and_then(|content| content.phone.as_deref().cloned()),
        id_checks_needed: stored
            .content
            .as_ref()
            .map_or(0, |content| content.identified.missing_checks()),
        created_at: to_rfc3339(stored.row.created_at),
        stays_on_ballot: nomination
            .and_then(yepiao_assembly::nomination::Nomination::withdrawn)
            .is_some_and(|withdrawal| withdrawal.stays_on_ballot),
        version: stored.row.version,
        number: stored.row.number,
        standing: stored.row.standing,
    };
    Ok(reply::with_version(reply::json(status, &view)?, stored.row.version))
}

/// Request an SMS code for a self-nomination.
///
/// The code is sent to the person's phone number on the roll. The response does not reveal whether
/// there is such a number.
#[route(POST, "/api/v1/public/polls/{poll}/nominations/code")]
#[operation_id = "ask"]
#[responds(202, "The challenge and its time limits", CodeSent)]
async fn request_code(
    call: Call,
    path: PathParams<PublicPollPath>,
    body: Body<CodeRequest>,
) -> Answer {
    call.check_attempt_limit()?;
    let sms_unavailable = SmsUnavailable::detect(&call, CodeUse::Nomination).await?;
    call.write_anonymous(body.raw_bytes(), move |ctx| {
        let CodeRequest { unit, name } = body.read()?;
        let sent =
            nominations::send_code(ctx, &path.poll, &ClaimedIdentity { unit: unit.into(), name })?;
        Ok(Ok(reply::json(202, &CodeSent::new(sent, sms_unavailable))?))
    })
    .await
}

/// Submit a self-nomination (自荐).
///
/// Only owners on the roll may do this. An incomplete form is refused before the SMS code is
/// checked.
#[route(POST, "/api/v1/public/polls/{poll}/nominations")]
#[operation_id = "nominate"]
#[responds(201, "Number and secret", CreatedNomination)]
async fn nominate_oneself(
    call: Call,
    path: PathParams<PublicPollPath>,
    body: Body<SelfNomination>,
) -> Answer {
    call.check_attempt_limit()?;
    // Store the response for retries. It holds the only copy of the nomination's secret, so it must
    // not get lost.
    call.write_anonymous(body.raw_bytes(), move |ctx| {
        let SelfNomination { unit, name, challenge, code, form } = body.read()?;
        let identity = ClaimedIdentity { unit: unit.into(), name };
        let form = form.into();

        let result =
            nominations::self_nominate(ctx, &path.poll, &identity, &challenge, &code, &form)?;
        reply::json_or_refusal(201, result.map(CreatedNomination::from))
    })
    .await
}

/// Stand as a candidate, using an owner token.
///
/// If the owner has already been recommended, this counts as their consent. The token must have
/// been obtained with a code sent to the owner's own phone.
#[route(POST, "/api/v1/public/polls/{poll}/nominations/own")]
#[header("Yepiao-Secret", "The owner token")]
#[responds(201, "The nomination", OwnNomination, headers("ETag"))]
async fn submit_own_nomination(
    call: Call,
    path: PathParams<PublicPollPath>,
    body: Body<NominationForm>,
) -> Answer {
    call.check_attempt_limit()?;
    let secret = call.secret();
    let response = call.write_anonymous_value(move |ctx| {
        let (stored, poll) =
            nominations::submit_own(ctx, &path.poll, &secret, &body.read()?.into())?;
        nominee_reply(201, stored, &poll)
    });
    call.to_response(Ok(response.await?))
}

/// Get your latest nomination in a poll, using an owner token.
#[route(GET, "/api/v1/public/polls/{poll}/nominations/own")]
#[header("Yepiao-Secret", "The owner token, which may come from a remembered sign-in")]
#[responds(200, "The nomination", OwnNomination, headers("ETag"))]
async fn show_own_nomination(call: Call, path: PathParams<PublicPollPath>) -> Answer {
    call.check_attempt_limit()?;
    let secret = call.secret();
    let response = call.query_anonymous_value(move |ctx| {
        let (stored, poll) = nominations::find_own(ctx, &path.poll, &secret)?;
        nominee_reply(200, stored, &poll)
    });
    call.to_response(Ok(response.await?))
}

/// Get the state of a nomination, as the nominee.
#[route(GET, "/api/v1/public/nominations/{number}")]
#[operation_id = "show"]
#[header("Yepiao-Secret", "The nomination's secret, or the nominee's owner token")]
#[responds(200, "The nomination", OwnNomination, headers("ETag"))]
async fn show_nomination(call: Call, path: PathParams<NumberPath>) -> Answer {
    call.check_attempt_limit()?;
    let secret = call.secret();
    let response = call.query_anonymous_value(move |ctx| {
        let (stored, poll) = nominations::find_by_secret(ctx, &path.number, &secret)?;
        nominee_reply(200, stored, &poll)
    });
    call.to_response(Ok(response.await?))
}

/// Change the nomination form, as the nominee.
///
/// This is possible until the meeting is announced. The review then starts again. If the nomination
/// was already published, it has to be published again for a full publication period.
#[route(PUT, "/api/v1/public/nominations/{number}")]
#[operation_id = "amend"]
#[header("Yepiao-Secret", "The nomination's secret, or the nominee's owner token")]
#[header("If-Match", "The last version you read, in quotation marks")]
#[responds(200, "Changed", OwnNomination, headers("ETag"))]
async fn update_nomination(
    call: Call,
    path: PathParams<NumberPath>,
    body: Body<NominationForm>,
) -> Answer {
    call.check_attempt_limit()?;
    let secret = call.secret();
    let version = call.if_match_version();

    let response = call.write_anonymous_value(move |ctx| {
        nominations::find_by_secret(ctx, &path.number, &secret)?;
        let version = version?;
        let form = body.read()?.into();
        let (stored, poll) = nominations::update_form(ctx, &path.number, &secret, version, &form)?;
        nominee_reply(200, stored, &poll)
    });
    call.to_response(Ok(response.await?))
}

/// Correct the name, flat or phone number on a form that was sent without a code.
///
/// This replaces the whole form, which keeps its number, secret and photo. A dismissed form waits
/// for review again. It is possible while nominations are open, until the sender's first ID check.
#[route(PUT, "/api/v1/public/nominations/{number}/form")]
#[header("Yepiao-Secret", "The form's secret")]
#[header("If-Match", "The last version you read, in quotation marks")]
#[responds(200, "Changed", OwnNomination, headers("ETag"))]
async fn correct_form(
    call: Call,
    path: PathParams<NumberPath>,
    body: Body<NewUncheckedForm>,
) -> Answer {
    call.check_attempt_limit()?;
    let secret = call.secret();
    let version = call.if_match_version();

    let response = call.write_anonymous_value(move |ctx| {
        nominations::find_by_secret(ctx, &path.number, &secret)?;
        let version = version?;
        let sent = body.read()?.into();
        let (stored, poll) = nominations::correct_form(ctx, &path.number, &secret, version, &sent)?;
        nominee_reply(200, stored, &poll)
    });
    call.to_response(Ok(response.await?))
}

/// Upload the nominee's photo.
///
/// The body is the file: JPEG, PNG or WebP, at most 10 MiB. Location and camera data are removed.
/// Like any change to the form, a new photo restarts the review, and a published list must then be
/// published again.
#[route(POST, "/api/v1/public/nominations/{number}/photo")]
#[operation_id = "photo"]
#[header("Yepiao-Secret", "The nomination's secret, or the nominee's owner token")]
#[accepts("The photo")]
#[responds(200, "Changed", OwnNomination, headers("ETag"))]
async fn upload_photo(call: Call, path: PathParams<NumberPath>, payload: Payload) -> Answer {
    let number = path.number.clone();
    let secret = call.secret();
    let upload = call.receive_visitor_upload(payload, Kind::Nomination, move |ctx| {
        Ok(nominations::check_accepts_photo(ctx, &number, &secret)?)
    });
    let upload = upload.await?;

    let secret = call.secret();
    let response = call.write_anonymous_value(move |ctx| {
        let (stored, poll) = nominations::upload_photo(ctx, &path.number, &secret, &upload)?;
        nominee_reply(200, stored, &poll)
    });
    call.to_response(Ok(response.await?))
}

/// Withdraw a nomination, as the nominee.
///
/// If it was never published, its personal data are erased at once. After the announcement the name
/// stays on the ballot.
#[route(POST, "/api/v1/public/nominations/{number}/withdraw")]
#[operation_id = "withdraw"]
#[header("Yepiao-Secret", "The nomination's secret, or the nominee's owner token")]
#[responds(204, "Withdrawn")]
async fn withdraw_nomination(call: Call, path: PathParams<NumberPath>) -> Answer {
    call.check_attempt_limit()?;
    let secret = call.secret();
    call.write_anonymous_value(move |ctx| Ok(nominations::withdraw(ctx, &path.number, &secret)?))
        .await?;
    Ok(reply::send(reply::no_content()))
}

/// Request the code that is needed to accept a recommendation.
///
/// The code is sent to the phone number that the roll lists for the nominee.
#[route(POST, "/api/v1/public/nominations/{number}/consent/code")]
#[operation_id = "ask_consent"]
#[header("Yepiao-Secret", "The secret that came with the recommendation")]
#[responds(202, "The challenge and its time limits", CodeSent)]
async fn request_consent_code(call: Call, path: PathParams<NumberPath>) -> Answer {
    call.check_attempt_limit()?;
    let sms_unavailable = SmsUnavailable::detect(&call, CodeUse::Nomination).await?;
    let secret = call.secret();
    let sent = call
        .write_anonymous_value(move |ctx| {
            Ok(nominations::send_consent_code(ctx, &path.number, &secret)?)
        })
        .await?;
    call.to_response(reply::json(202, &CodeSent::new(sent, sms_unavailable)))
}

/// Accept a recommendation and complete the form.
///
/// Returns a new secret that the recommenders do not know. The old secret stops working.
#[route(POST, "/api/v1/public/nominations/{number}/consent")]
#[operation_id = "agree"]
#[header("Yepiao-Secret", "The secret that came with the recommendation")]
#[responds(200, "Number and secret", CreatedNomination)]
async fn give_consent(call: Call, path: PathParams<NumberPath>, body: Body<Consent>) -> Answer {
    call.check_attempt_limit()?;
    let secret = call.secret();
    call.write_anonymous(body.raw_bytes(), move |ctx| {
        nominations::find_by_secret(ctx, &path.number, &secret)?;

        let Consent { challenge, code, form } = body.read()?;
        let result = nominations::accept_recommendation(
            ctx,
            &path.number,
            &secret,
            &challenge,
            &code,
            &form.into(),
        )?;
        reply::json_or_refusal(200, result.map(CreatedNomination::from))
    })
    .await
}
