//! Voting sessions. A session starts with a proof of possession of the slip's credential, and is
//! renewed with a new proof. If the credential has just been handed out online ([`super::remote`]),
//! the second factor has already been checked.

use rand_core::Rng as _;
use yepiao_crypto::group::Encoding;
use yepiao_crypto::proof::Proof;
use yepiao_election::channels::approval::{Approvals, Link};
use yepiao_election::log::leaf::Entry;
use yepiao_election::possession::Possession;
use yepiao_election::rules::{Identification, Revote};
use yepiao_election::serial::Serial;
use yepiao_store::owners::identity_check;
use yepiao_store::voting::cast_session::{self, CastSession};
use yepiao_store::voting::voter::{self, Voter};
use yepiao_store::voting::voter_request::{self, RequestKind};
use yepiao_store::voting::{ballot, log as rows, release, slip};

use crate::base::prelude::*;
use crate::base::token;
use crate::owners::identity_checks::VALID_FOR;
use crate::voting::balloting::casting::{CastingPoll, challenge, holders, own_ballots};
use crate::voting::balloting::enrolments;
use crate::voting::balloting::opening::slips::{self, SlipLookup};
use crate::voting::balloting::opening::{slip_origins, voters};
use crate::voting::convening::log;
use crate::voting::convening::log::attestation::Attestation;
use crate::voting::convening::shares::VoterShare;

/// Time allowed for completing the second factor.
const SECOND_FACTOR_TIMEOUT: TimeDelta = TimeDelta::minutes(30);
/// How long a session can be renewed after the second factor was confirmed.
pub(super) const RENEWAL_PERIOD: TimeDelta = TimeDelta::minutes(40);

/// A proof of possession of a credential.
pub struct PossessionProofInput {
    /// The service's current origin: `https://host[:port]`.
    pub web_origin: String,
    /// The public credential.
    pub credential: Encoding,
    /// A nonce issued by the service.
    pub nonce: String,
    pub proof: Proof,
}

pub struct NewVotingSession {
    /// Secret that the page sends with later requests to identify the session.
    pub secret: Zeroizing<String>,
    /// Four digits that the page shows to a witness.
    pub pairing: String,
    /// When the session will expire if the second factor has not been completed by then.
    pub expires_at: Timestamp,
    /// The identification levels that are available to this voter.
    pub levels: Vec<Identification>,
    /// Whether the voter list has no number to which a code could be sent.
    pub lacks_phone: bool,
    /// Whether a change of the flat's owners is waiting for approval.
    pub is_owner_change_pending: bool,
    /// When staff last approved a phone for one of the owners, so that they can dispute it.
    pub approved_at: Option<Timestamp>,
    /// The voter's details, as printed on the slip.
    pub voter: Voter,
    /// The voter's other units, whose area is included in the vote.
    pub other_units: Vec<UnitAddress>,
    /// The voter's ballot that would currently be counted, if any.
    pub current_ballot: Option<CurrentBallot>,
    /// The digest of the last ballot cast with this credential, whether or not it counts. Its
    /// receipt can be fetched again.
    pub last_ballot_digest: Option<Digest>,
    /// What staff have done to earlier ballots in the voter's name.
    pub ballot_notes: Vec<Text<String>>,
    /// Whether the rule set lets a ballot be replaced.
    pub revote: Revote,
    /// Why this voter's ballot would be refused now. Shown early, so that the voter does not fill
    /// in a ballot that cannot be cast.
    pub cast_refusal: Option<Refusal>,
    /// Whether the voter has a pending request for a paper ballot and has not voted yet.
    pub paper_requested: bool,
    /// The voter's share of every cost. They are sent together, so that no request reveals which
    /// option the voter is viewing.
    pub shares: Vec<VoterShare>,
}

/// The voter's ballot that would currently be counted.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CurrentBallot {
    /// Whether it is a paper ballot.
    pub on_paper: bool,
    /// When the ballot was logged.
    pub at: Timestamp,
    /// The tracker (查票码), if the ballot is electronic.
    pub tracker: Option<String>,
}

/// Looks up in the log which ballot would currently be counted for a credential.
fn find_current_ballot(
    ctx: &mut Context<'_>,
    poll: &CastingPoll,
    credential: &str,
) -> Result<Option<CurrentBallot>> {
    let row = rows::participation(ctx.conn, poll.poll_id(), credential)?;
    let Some(idx) = row.and_then(|row| row.paper_idx.or(row.ballot_idx)) else { return Ok(None) };

    let leaf = log::leaf(ctx, poll.poll_id(), idx)?;
    let at = Timestamp::try_from(leaf.time)?;
    let tracker = match leaf.entry {
        Entry::Ballot { sha256, .. } => Some(sha256.to_base64()),
        _ => None,
    };
    Ok(Some(CurrentBallot { on_paper: tracker.is_none(), at, tracker }))
}

/// A voter whose identity was confirmed. The session token is built from this data.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct IdentifiedVoter {
    pub session: CastSessionId,
    /// The public credential.
    pub credential: String,
    pub slip: SlipId,
    pub level: Identification,
    /// The deadline for renewing the session.
    pub renew_until: Timestamp,
}

/// Verifies a proof of possession. The nonce is consumed only if the proof is valid.
fn verify_possession(
    ctx: &mut Context<'_>,
    poll: &CastingPoll,
    input: &PossessionProofInput,
) -> Result<()> {
    check_possession(ctx, poll, input)?;
    challenge::consume_nonce(ctx, &input.nonce)
}

/// Checks a proof of possession. Writes nothing.
pub fn check_possession(
    ctx: &mut Context<'_>,
    poll: &CastingPoll,
    input: &PossessionProofInput,
) -> Result<()> {
    if poll.is_paper_only {
        return Err(Refusal::PaperOnly.into());
    }

    challenge::check_nonce(ctx, poll.poll_id(), &input.nonce)?;
    let (_, entry) = poll.area_credentials.find(&input.credential).ok_or(Refusal::NotProven)?;
    let is_valid_for = |weborigin: &str| {
        let possession = Possession {
            weborigin,
            phi: poll.election.phi(),
            credential: &input.credential,
            nonce: &input.nonce,
        };
        possession.holds(&entry.point, &input.proof)
    };

    // The public URL may have changed since the slips were printed.
    let is_proven = is_valid_for(&input.web_origin)
        || slip_origins::list(ctx.conn, poll.poll_id())?
            .iter()
            .any(|origin| *origin != input.web_origin && is_valid_for(origin));
    if is_proven { Ok(()) } else { Err(Refusal::NotProven.into()) }
}

/// Starts a session. If the slip was replaced, the error says so. This is safe, because a caller
/// with the credential is either the voter or somebody who found the slip. An invalid `release` is
/// ignored, and the second factor is then required as usual.
pub fn begin(
    ctx: &mut Context<'_>,
    poll: &CastingPoll,
    claim: &PossessionProofInput,
    serial: &str,
    release: Option<&str>,
) -> Result<NewVotingSession> {
    verify_possession(ctx, poll, claim)?;

    let serial = Serial::parse(serial).map_err(|_| Refusal::SlipUnknown)?;
    let credential = claim.credential.to_string();
    let (found, link) = match slips::find(ctx, poll.poll_id(), &serial)? {
        Some(found) => (Some(found), Link::Slip),
        None => (enrolments::link::find_slip(ctx, poll.poll_id(), &serial)?, Link::Service),
    };
    let (number, valid_slip) = match found.ok_or(Refusal::SlipUnknown)? {
        SlipLookup::Valid { number, slip } => (number, Some(slip)),
        SlipLookup::Void { number } => (number, None),
    };
    let voter = voter::get(ctx.conn, poll.poll_id(), number)?;
    if voter.point.as_deref() != Some(&credential) {
        return Err(Refusal::SlipUnknown.into());
    }
    let slip_id = valid_slip.ok_or(Refusal::SlipVoid)?;

    let current_ballot = find_current_ballot(ctx, poll, &credential)?;
    let last_ballot = ballot::last_digest(ctx.conn, poll.poll_id(), &credential)?;
    let last_ballot = last_ballot.map(|digest| digest.parse::<Digest>()).transpose();
    let last_ballot = last_ballot.or_internal("invalid ballot digest")?;

    // Checks whether this voter may cast a ballot at all. There is no ballot yet, so a dummy digest
    // is used.
    let dry_run =
        log::dry_run(ctx, &[(poll.poll_id(), vec![(claim.credential, Digest([0; 32]))])])?;
    let log_refusal = dry_run.into_iter().flatten().find_map(Result::err);

    // An heir should learn that she has to register before voting begins.
    let owners = holders::load_expected_owners(ctx, &poll.community, &voter)?;
    let cast_refusal = match log_refusal {
        None | Some(Refusal::NotOpenYet) => owners.check_may_vote().err().or(log_refusal),
        Some(_) => log_refusal,
    };

    let is_identified = match release {
        Some(secret) if !owners.has_changed() => {
            release::consume(ctx.conn, &token::sha256_hex(secret), &slip_id, ctx.now)?
        }
        _ => false,
    };

    let secret = token::generate(ctx.rng);
    let id = derive_session_id(&secret);
    let mut random = [0; 8];
    ctx.rng.fill_bytes(&mut random);
    let pairing = format!("{:04}", u64::from_be_bytes(random).rem_euclid(10_000));

    let needs_two_approvals = link == Link::Service && !is_identified;
    let link = if is_identified { Link::Service } else { link };
    let attestation =
        Attestation { names: Vec::new(), approvals: Approvals { methods: Vec::new(), link } };
    let row = CastSession {
        pairing: pairing_digest(ctx, &id, &pairing),
        id,
        poll_id: poll.poll_id().to_owned(),
        number,
        credential,
        slip_id,
        serial_digest: poll.serial_digest(&serial.to_string()).to_string(),
        begun_at: ctx.now,
        expires_at: ctx.now + if is_identified { RENEWAL_PERIOD } else { SECOND_FACTOR_TIMEOUT },
        attempts: 0,
        level: is_identified.then_some(Identification::Sms),
        attested_by: attestation.to_json()?,
        confirmed_at: is_identified.then_some(ctx.now),
        reference: None,
        another_at: None,
        check_id: None,
    };
    cast_session::add(ctx.conn, &row)?;

    let rules = poll.rules.rules();
    let mut levels = owners.usable_levels(&rules.identity_level.value);
    levels.retain(|level| *level != Identification::Sms || ctx.sms.is_available());
    if needs_two_approvals {
        levels.clear();
    }

    // A number that cannot be decrypted must not keep the voter from using another method.
    let lacks_phone = matches!(voters::phone(ctx, &voter), Ok(None));
    let revote = rules.revote.value;
    let other_units = column::from_json("poll_voters.other_units", &voter.other_units)?;
    let paper_requested = current_ballot.is_none()
        && voter_request::find_open_request(ctx.conn, poll.poll_id(), number, RequestKind::Paper)?
            .is_some();

    // Most sessions are a voter's first, so spare them the queries.
    let ballot_notes = if current_ballot.is_some() || last_ballot.is_some() {
        own_ballots::list_for_voter(ctx, &rules.calendar.value, &voter)?
    } else {
        Vec::new()
    };

    let holder_keys = holders::parse_holder_keys(&voter)?;
    let checks = identity_check::list_current(ctx.conn, &poll.community, &holder_keys)?;
    let approved_at = checks.iter().map(|check| check.checked_at).max();

    Ok(NewVotingSession {
        approved_at: approved_at.filter(|at| ctx.now < *at + VALID_FOR),
        secret,
        pairing,
        expires_at: row.expires_at,
        levels,
        lacks_phone,
        is_owner_change_pending: owners.is_change_pending(),
        voter,
        other_units,
        current_ballot,
        last_ballot_digest: last_ballot,
        ballot_notes,
        revote,
        cast_refusal,
        paper_requested,
        shares: poll.shares.as_ref().map_or_default(|table| table.list_by_voter(number)),
    })
}

fn derive_session_id(secret: &str) -> CastSessionId {
    CastSessionId::new(token::sha256_hex(secret))
}

pub(super) fn pairing_digest(ctx: &Context<'_>, session: &CastSessionId, pairing: &str) -> String {
    ctx.vault.keyed_digest("pairing", &[session, pairing])
}

/// The session with this secret, if it has not ended and its slip is not void.
pub fn load_active_session(
    ctx: &mut Context<'_>,
    poll: &CastingPoll,
    secret: &str,
) -> Result<CastSession> {
    let row = cast_session::by_id(ctx.conn, &derive_session_id(secret))?;
    let row = row.filter(|row| row.poll_id == *poll.poll_id() && row.expires_at > ctx.now);
    let session = row.ok_or(Refusal::CastSessionEnded)?;
    if slip::voided_ids(ctx.conn, &[&session.slip_id])?.is_empty() {
        Ok(session)
    } else {
        Err(Refusal::SlipVoid.into())
    }
}

/// Renews a session in which the voter was identified. Requires a fresh proof of possession and
/// returns the data for a new token.
pub fn renew(
    ctx: &mut Context<'_>,
    poll: &CastingPoll,
    claim: &PossessionProofInput,
    secret: &str,
) -> Result<IdentifiedVoter> {
    verify_possession(ctx, poll, claim)?;
    let session = load_active_session(ctx, poll, secret)?;
    if session.credential != claim.credential.to_string() {
        return Err(Refusal::CastSessionEnded.into());
    }
    require_identified(session)
}

pub(super) fn require_identified(session: CastSession) -> Result<IdentifiedVoter> {
    let refusal =
        if session.another_at.is_some() { Refusal::AnotherPerson } else { Refusal::NotRecognised };
    let level = Attestation::parse(&session.attested_by)?.to_level(session.level.ok_or(refusal)?);
    Ok(IdentifiedVoter {
        session: session.id,
        credential: session.credential,
        slip: session.slip_id,
        level,
        renew_until: session.expires_at,
    })
}
