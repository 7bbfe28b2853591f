//! Voting sessions: the steps from presenting a slip to receiving the token for casting a ballot.

use yepiao_assembly::message::set::CodeUse;
use yepiao_crypto::hash::Digest;
use yepiao_crypto::proof::Proof;
use yepiao_election::rules::{Identification, Revote};
use yepiao_flows::owners::codes::SentCode;
use yepiao_flows::voting::balloting::casting::session::{
    self, IdentifiedVoter, PossessionProofInput,
};
use yepiao_flows::voting::balloting::casting::{self, CastingPoll, advance_check, factor};
use yepiao_server::HandlerError;
use yepiao_server::http::problem::{Code, refusal_code};
use yepiao_server::prelude::*;
use yepiao_server::views::shares::OwnShare;
use yepiao_server::views::sms::SmsUnavailable;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "voting", {
        create_challenge: Public,
        begin_session: Public,
        send_code: Public,
        confirm_code: Public,
        use_check: Public,
        renew_token: Public,
    });
}

/// A nonce for one proof of possession.
#[convert(from = casting::Challenge)]
#[response]
struct Challenge {
    /// 32 bytes in hexadecimal.
    nonce: String,
    /// When the nonce expires.
    expires_at: Rfc3339,
}

/// A Schnorr proof of possession. Both numbers are decimal strings.
#[request(as = Possession)]
struct PossessionProof {
    /// `Hq("yepiao/session/v1|" ‖ weborigin ‖ "|" ‖ φ ‖ "|" ‖ credential ‖ "|" ‖ nonce ‖ "|" ‖ A)`.
    ///
    /// `weborigin` is the start of the slip's link, such as `https://vote.example.org`. It is not
    /// the `origin` in `opening.json`, which names the poll's log. `φ` is the fingerprint of
    /// `election.json`, and `A` is `w·G` for a random `w`.
    #[schema(max_length = 78)]
    challenge: String,
    /// The proof's response: `w − x·challenge`.
    #[schema(max_length = 78)]
    response: String,
}

/// A slip's serial, with proof that the caller holds the slip's credential.
#[request]
struct NewSession {
    /// The public credential.
    #[schema(max_length = 64)]
    credential: String,
    /// The printed serial. Spaces, hyphens and lower case are accepted.
    #[schema(max_length = 64, example = "K7P4-92XD")]
    serial: String,
    #[schema(max_length = 64)]
    nonce: String,
    proof: PossessionProof,
    /// The `release` value that was returned with the credential of a slip sent by SMS. With it,
    /// the voter counts as identified and can get a token immediately.
    #[schema(max_length = 64)]
    release: Option<Zeroizing<String>>,
}

/// A voting session that is waiting for the second factor.
#[response(as = CastSession)]
struct VotingSession {
    /// Secret that identifies the session from now on.
    session: String,
    /// Four digits that the voter tells a witness.
    pairing: String,
    /// The methods by which the voter can be identified.
    levels: Vec<Identification>,
    /// True if the poll's roll has no mobile number for the voter, otherwise missing. Requesting
    /// a code then fails with `voter_has_no_phone`, even if `levels` includes `sms`.
    lacks_phone: Option<bool>,
    /// Whether a change of the flat's owners is waiting for a second staff member's approval.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    is_owner_change_pending: bool,
    /// When staff last approved a phone for one of this flat's owners. Show it, so that an owner who
    /// did not register can object.
    approved_at: Option<Rfc3339>,
    /// When the session expires if no second factor is confirmed.
    expires_at: Rfc3339,
    voter: SlipVoter,
    /// The voter's currently valid ballot. Missing if there is none.
    counts: Option<CurrentBallot>,
    /// The tracker (查票码) of the last ballot cast with this slip's credential, even if that
    /// ballot does not count. Missing if there is none. Its receipt is at `receipts/{tracker}`,
    /// with `-` and `_` instead of `+` and `/`.
    tracker: Option<String>,
    /// A sentence for each ballot in the voter's name that staff voided or replaced. Missing if
    /// there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    ballot_notes: Vec<BilingualText>,
    /// Whether a ballot can be replaced.
    revote: Revote,
    /// Whether the voter has not voted and has a pending request for a paper ballot.
    paper_requested: bool,
    /// The error code that casting a ballot would return now. Missing if a ballot would be
    /// accepted.
    #[schema(example = "voted_already")]
    hindrance: Option<&'static str>,
    /// The voter's estimated share of each cost. Missing if the poll has no shared costs.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    shares: Vec<OwnShare>,
}

/// The voter's details, as printed on the slip.
#[response]
struct SlipVoter {
    building: String,
    stair: String,
    room: String,
    /// Masked name.
    name: String,
    /// Area of all units together, in 0.01 m².
    area: i64,
    /// The voter's other units that count towards `area`, written like `3-2-501`. Missing if there
    /// are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    other_units: Vec<String>,
    /// The same units as `other_units`, as structured addresses.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    other_addresses: Vec<Address>,
}

/// A voter's currently valid ballot.
#[convert(from = session::CurrentBallot)]
#[response]
struct CurrentBallot {
    on_paper: bool,
    at: Rfc3339,
    /// The tracker (查票码) of an electronic ballot. Missing for a paper ballot.
    tracker: Option<String>,
}

/// Identifies a voting session.
#[request(as = CastSessionId)]
pub(super) struct SessionBody {
    #[schema(max_length = 64)]
    pub(super) session: Zeroizing<String>,
}

/// The details of a one-time code that was sent by SMS.
#[response(as = CastCodeSent)]
pub(super) struct CodeSent {
    /// Identifies the sent code. Send it back together with the code.
    challenge: String,
    /// The masked phone number.
    #[schema(example = "138****5678")]
    phone: String,
    expires_at: Rfc3339,
    /// Seconds until the code is sent. This is more than 0 if the phone has just received another
    /// code, for example for a family member, because carriers deliver only one code per minute.
    wait_seconds: i64,
    /// When the code will be sent.
    sends_at: Rfc3339,
    sms_unavailable: Option<SmsUnavailable>,
}

impl CodeSent {
    pub(super) fn new(
        sent: SentCode,
        phone: String,
        sms_unavailable: Option<SmsUnavailable>,
    ) -> Self {
        Self {
            challenge: sent.challenge.to_string(),
            phone,
            expires_at: to_rfc3339(sent.expires_at),
            wait_seconds: (sent.delay + TimeDelta::millis(999)).as_seconds(),
            sends_at: to_rfc3339(sent.sent_at),
            sms_unavailable,
        }
    }
}

/// The second factor.
#[request]
struct SecondFactor {
    #[schema(max_length = 64)]
    session: Zeroizing<String>,
    /// The kind of second factor: `sms` for a code that was sent, `digits` for the last four
    /// characters of the ID number.
    level: Level,
    /// The `challenge` that was returned when the code was sent (`sms` only). If omitted, any valid
    /// code of this voter works.
    #[serde(default)]
    #[schema(max_length = 64)]
    challenge: String,
    /// The code or characters that the voter typed.
    #[schema(max_length = 64)]
    typed: Zeroizing<String>,
}

/// A voting session, with the proofs that staff have approved this phone.
#[request]
struct CheckedPasses {
    #[schema(max_length = 64)]
    session: Zeroizing<String>,
    /// The keys of registrations, or secrets from `GET …/owner/resume`. At most eight are read.
    #[schema(value_type = Vec<String>, max_items = 4)]
    passes: Vec<Zeroizing<String>>,
}

/// A second factor that the voter types.
#[derive(Clone, Copy, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum Level {
    Sms,
    Digits,
}

/// A new proof of possession for a session whose voter was identified.
#[request]
struct Renewal {
    #[schema(max_length = 64)]
    session: Zeroizing<String>,
    #[schema(max_length = 64)]
    credential: String,
    #[schema(max_length = 64)]
    nonce: String,
    proof: PossessionProof,
}

/// A token for casting a ballot.
#[response]
struct CastToken {
    /// The token to send in the header `Authorization: Bearer …`.
    access_token: String,
    /// When the token expires.
    expires_at: Rfc3339,
    /// How the voter was identified.
    level: Identification,
    /// The time until which the token can be renewed with a new proof of possession.
    renewable_until: Rfc3339,
}

fn parse_possession_proof(
    call: &Call,
    credential: &str,
    nonce: String,
    proof: &PossessionProof,
) -> Result<PossessionProofInput> {
    let point = [
        "应为 Ed25519 上的点，写成 64 位十六进制数",
        "Expected an Ed25519 point as 64 hexadecimal digits",
    ];
    let scalar = ["应为小于群的阶的十进制数", "Expected a decimal number below the group's order"];

    let credential =
        credential.parse().map_err(|_| HandlerError::malformed("/credential", point))?;
    let challenge =
        proof.challenge.parse().map_err(|_| HandlerError::malformed("/proof/challenge", scalar))?;
    let response =
        proof.response.parse().map_err(|_| HandlerError::malformed("/proof/response", scalar))?;
    let web_origin = call.service().web_origin().to_owned();
    Ok(PossessionProofInput { web_origin, credential, nonce, proof: Proof { challenge, response } })
}

/// Runs a write for a caller who claims to have a slip's credential.
async fn write_with_proof<T: Send + 'static>(
    call: &Call,
    poll: &PollId,
    claim: PossessionProofInput,
    job: impl Fn(&mut Context<'_>, &CastingPoll, &PossessionProofInput) -> Result<T> + Send + 'static,
) -> Result<T, Problem> {
    let poll = call.casting_poll(poll).await?;
    let claim = Arc::new(claim);

    let poll_copy = poll.clone();
    let claim_copy = claim.clone();
    let identify = move |ctx: &mut Context<'_>| {
        session::check_possession(ctx, &poll_copy, &claim_copy)?;
        Ok(claim_copy.credential.to_string())
    };
    call.write_for_voter(identify, move |ctx| job(ctx, &poll, &claim)).await
}

/// Runs a write for a caller who has sent a voting session's secret.
pub(super) async fn write_in_session<T: Send + 'static>(
    call: &Call,
    poll: &PollId,
    secret: Zeroizing<String>,
    job: impl Fn(&mut Context<'_>, &CastingPoll, &str) -> Result<T> + Send + 'static,
) -> Result<T, Problem> {
    let poll = call.casting_poll(poll).await?;

    let poll_copy = poll.clone();
    let secret_copy = secret.clone();
    let identify = move |ctx: &mut Context<'_>| {
        Ok(session::load_active_session(ctx, &poll_copy, &secret_copy)?.credential)
    };
    call.write_for_voter(identify, move |ctx| job(ctx, &poll, &secret)).await
}

fn token_response(call: &Call, poll: &PollId, voter: IdentifiedVoter) -> Answer {
    let now = call.service().now();
    let level = voter.level;
    let until = voter.renew_until;
    let issued = call.service().tokens().issue_cast_token(poll, voter, now);
    let (access_token, expires_at) = issued.ok_or_else(|| call.problem(Code::Internal.into()))?;

    let body = CastToken {
        access_token,
        expires_at: to_rfc3339(expires_at),
        level,
        renewable_until: to_rfc3339(until),
    };
    call.to_response(reply::json(200, &body))
}

/// Get a nonce for a proof of possession.
///
/// It can be used once, within two minutes.
#[route(POST, "/api/v1/public/polls/{poll}/challenges")]
#[operation_id = "ask_challenge"]
#[responds(201, "A nonce", Challenge)]
async fn create_challenge(call: Call, path: PathParams<PublicPollPath>) -> Answer {
    let poll = call.casting_poll(&path.poll).await?;
    call.look_up(move |ctx| {
        reply::json(201, &Challenge::from(casting::create_challenge(ctx, poll.poll_id())))
    })
    .await
}

/// Begin a voting session.
///
/// Requires the slip's serial and a proof of possession of its credential, as defined in section 11
/// of the [protocol](/api/docs/protocol.md).
#[route(POST, "/api/v1/public/polls/{poll}/cast-sessions")]
#[operation_id = "begin"]
#[responds(201, "Started", VotingSession)]
async fn begin_session(
    call: Call,
    path: PathParams<PublicPollPath>,
    body: Body<NewSession>,
) -> Answer {
    let NewSession { credential, serial, nonce, proof, release } = call.read_body(&body)?;
    let claim = parse_possession_proof(&call, &credential, nonce, &proof)
        .map_err(|failure| call.problem(failure))?;

    let started = write_with_proof(&call, &path.poll, claim, move |ctx, poll, claim| {
        let release = release.as_ref().map(|release| release.as_str());
        Ok(session::begin(ctx, poll, claim, &serial, release)?)
    });
    let started = started.await?;

    // Offer `official` only if a real-name service is configured.
    let is_available = |level: &&Identification| {
        **level != Identification::Official || call.service().identity_service().is_configured()
    };
    let levels = started.levels.iter().filter(is_available).copied();

    let body = VotingSession {
        session: started.secret.to_string(),
        pairing: started.pairing,
        levels: levels.collect(),
        lacks_phone: started.lacks_phone.then_some(true),
        is_owner_change_pending: started.is_owner_change_pending,
        approved_at: started.approved_at.map(to_rfc3339),
        expires_at: to_rfc3339(started.expires_at),
        voter: SlipVoter {
            building: started.voter.building,
            stair: started.voter.stair,
            room: started.voter.room,
            name: started.voter.masked_name,
            area: started.voter.area,
            other_units: started.other_units.iter().map(ToString::to_string).collect(),
            other_addresses: started.other_units.into_iter().map(Address::from).collect(),
        },
        counts: started.current_ballot.map(CurrentBallot::from),
        paper_requested: started.paper_requested,
        tracker: started.last_ballot_digest.map(Digest::to_base64),
        ballot_notes: started.ballot_notes.into_iter().map(BilingualText::from).collect(),
        revote: started.revote,
        hindrance: started.cast_refusal.map(refusal_code),
        shares: started.shares.into_iter().map(OwnShare::from).collect(),
    };
    call.to_response(reply::json(201, &body))
}

/// Send a code to the phone number on the roll.
#[route(POST, "/api/v1/public/polls/{poll}/cast-sessions/code")]
#[responds(201, "Sent", CodeSent)]
async fn send_code(
    call: Call,
    path: PathParams<PublicPollPath>,
    body: Body<SessionBody>,
) -> Answer {
    let SessionBody { session } = call.read_body(&body)?;
    let sms_unavailable = SmsUnavailable::detect(&call, CodeUse::Voting).await?;
    let sent = write_in_session(&call, &path.poll, session, |ctx, poll, session| {
        Ok(factor::send_code(ctx, poll, session)?)
    });
    let (sent_code, phone) = sent.await?;
    call.to_response(reply::json(201, &CodeSent::new(sent_code, phone, sms_unavailable)))
}

/// Confirm the voter's identity with the second factor.
///
/// The factor is the code that was sent or, if the rule set allows it, the last four characters of
/// the ID number. Returns a token.
#[route(POST, "/api/v1/public/polls/{poll}/cast-sessions/confirm")]
#[operation_id = "confirm"]
#[responds(200, "Identity confirmed", CastToken)]
async fn confirm_code(
    call: Call,
    path: PathParams<PublicPollPath>,
    body: Body<SecondFactor>,
) -> Answer {
    let SecondFactor { session, level, challenge, typed: input } = call.read_body(&body)?;

    let voter = write_in_session(&call, &path.poll, session, move |ctx, poll, session| {
        Ok(match level {
            Level::Sms => factor::confirm_code(ctx, poll, session, &challenge, &input)?,
            Level::Digits => factor::confirm_id_digits(ctx, poll, session, &input)?,
        })
    });
    let voter = voter.await?.map_err(|refusal| call.problem(refusal.into()))?;
    token_response(&call, &path.poll, voter)
}

/// Confirm the voter's identity with an approved registration or an earlier check.
///
/// Returns a voting token with the level `witness`, `photo` or `two_witnesses`. Owner tokens from
/// an SMS sign-in are never accepted.
#[route(POST, "/api/v1/public/polls/{poll}/cast-sessions/check")]
#[responds(200, "Identity confirmed", CastToken)]
async fn use_check(
    call: Call,
    path: PathParams<PublicPollPath>,
    body: Body<CheckedPasses>,
) -> Answer {
    let CheckedPasses { session, passes } = call.read_body(&body)?;
    let voter = write_in_session(&call, &path.poll, session, move |ctx, poll, session| {
        Ok(advance_check::identify_voter(ctx, poll, session, &passes)?)
    });
    token_response(&call, &path.poll, voter.await?)
}

/// Get or renew a voting token.
///
/// Requires a new proof of possession. After a witness has confirmed the session, use this to get
/// the first token.
#[route(POST, "/api/v1/public/polls/{poll}/cast-sessions/token")]
#[operation_id = "renew"]
#[responds(200, "Renewed", CastToken)]
async fn renew_token(call: Call, path: PathParams<PublicPollPath>, body: Body<Renewal>) -> Answer {
    let Renewal { session, credential, nonce, proof } = call.read_body(&body)?;
    let claim = parse_possession_proof(&call, &credential, nonce, &proof)
        .map_err(|failure| call.problem(failure))?;

    let voter = write_with_proof(&call, &path.poll, claim, move |ctx, poll, claim| {
        Ok(session::renew(ctx, poll, claim, &session)?)
    });
    token_response(&call, &path.poll, voter.await?)
}
