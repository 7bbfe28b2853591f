//! Casting and voiding ballots, fetching their receipts, and handing in the receipts of lost ones.

use yepiao_assembly::short_code::ShortCode;
use yepiao_crypto::hash::Digest;
use yepiao_election::ballot::Ballot;
use yepiao_flows::base::expiry;
use yepiao_flows::voting::balloting::casting::cast::{self, IncomingBallot};
use yepiao_flows::voting::balloting::casting::void;
use yepiao_flows::voting::convening::log::lost_receipts::{self, AcceptedReceipt};
use yepiao_flows::voting::convening::polls;
use yepiao_server::http::body::LARGE_BODY_LIMIT;
use yepiao_server::http::paths::VoterPath;
use yepiao_server::prelude::*;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "voting", {
        cast_ballot: Public,
        find_receipt: Public,
        find_trackers: Public,
        void_ballot: Access::community(Permission::Conduct),
        hand_in_receipt: Public,
    });
}

/// An encrypted and signed ballot.
#[request]
struct NewBallot {
    /// The ballot's JSON. It is sent as a string because the signature covers its exact bytes.
    ballot: String,
    /// Base64-encoded hints that speed up verification. They are not signed or stored, and never
    /// affect whether a ballot is valid.
    hints: Option<String>,
}

/// The service's signed confirmation that a ballot is logged.
#[response]
struct Receipt {
    /// A signed note with the ballot's index in the log.
    receipt: String,
    /// The tracker (查票码): the ballot's SHA-256 digest, encoded in base64.
    tracker: String,
}

/// Path parameters of a ballot's tracker.
#[path_params]
struct TrackerPath {
    /// The poll's id.
    poll: PollId,
    /// The tracker, with `-` and `_` instead of `+` and `/`.
    tracker: String,
}

/// Path parameters that select ballots by a tracker prefix.
#[path_params]
struct ShortCodePath {
    /// The poll's id.
    poll: PollId,
    /// The first 60 bits of a tracker in Crockford's base 32. Case, spaces and hyphens are ignored,
    /// and full-width characters are accepted. I and L are read as 1, O as 0.
    #[param(example = "K7P4-92XD-M3TA")]
    code: String,
}

/// The ballots that match a short code.
#[response]
struct Trackers {
    /// The full trackers in base64. The list is empty if no ballot matches, and almost never has
    /// more than one entry.
    trackers: Vec<String>,
}

/// The reason for voiding a ballot.
#[request(as = Voiding)]
struct VoidBallotBody {
    /// The reason, published with the name of the person who decided. It must not contain other
    /// people's names.
    #[schema(min_length = 1, max_length = 400)]
    reason: String,
}

/// A voided ballot.
#[response(as = Voided)]
struct VoidedBallot {
    /// The index of the log entry that records the voiding.
    index: u64,
}

/// A receipt for a ballot that is missing from the log.
#[request]
struct NewLostReceipt {
    /// The signed receipt that the voter received.
    receipt: String,
}

/// A receipt that is now recorded in the log.
#[response]
struct LostReceipt {
    /// The zero-based index of the log entry that contains the receipt's digest.
    index: u64,
    /// Whether this voter has another valid ballot, online or on paper. If not, the voter has to
    /// vote again.
    has_vote: bool,
}

/// A receipt that will be recorded when the log is resumed.
#[response(as = HeldReceipt)]
struct PendingReceipt {
    /// Whether this voter has another valid ballot, online or on paper. If not, the voter has to
    /// vote again.
    has_vote: bool,
}

/// Cast a ballot.
///
/// The response is sent once the ballot is permanently logged. Sending the same ballot again
/// returns the same receipt. The bearer token is the voter's, from `…/cast-sessions/confirm`.
///
/// The voter's device encrypts the ballot. Use `yepiao vote` or the JavaScript module at
/// `/api/ballot.mjs`, or implement section 4 of the [ballot format](/api/docs/belenios-format.md).
#[route(POST, "/api/v1/public/polls/{poll}/ballots")]
#[responds(201, "Accepted and logged", Receipt)]
async fn cast_ballot(
    call: Call,
    path: PathParams<PublicPollPath>,
    body: Body<NewBallot, LARGE_BODY_LIMIT>,
) -> Answer {
    let result = async {
        let NewBallot { ballot, hints } = body.read()?;
        let claims = call.voter_claims(&path.poll).ok_or(Refusal::CastSessionEnded)?;
        let poll = call.ballot_queue()?.get_poll(path.poll.clone()).await?;
        let parsed = Ballot::parse(ballot.as_bytes()).map_err(|_| Refusal::BallotFalse)?;

        // Voters can submit only their own ballots, not one that somebody else made.
        if parsed.credential.to_string() != claims.sub {
            return Err(Refusal::BallotOfAnother.into());
        }

        let digest = Digest::of(ballot.as_bytes());
        let tracker = digest.to_base64();
        let incoming = IncomingBallot {
            session_id: claims.sid,
            credential: parsed.credential,
            digest,
            ballot,
        };
        let receipt = call.ballot_queue()?.cast(poll, incoming, parsed, hints).await?;
        reply::json(201, &Receipt { receipt, tracker })
    };

    call.to_response(result.await)
}

/// Get the receipt of a ballot.
///
/// Use this if a ballot was cast but the response was lost.
#[route(GET, "/api/v1/public/polls/{poll}/receipts/{tracker}")]
#[responds(200, "The receipt", Receipt)]
async fn find_receipt(call: Call, path: PathParams<TrackerPath>) -> Answer {
    let poll = call.casting_poll(&path.poll).await?;
    let tracker = path.tracker.replace('-', "+").replace('_', "/");
    call.look_up(move |ctx| {
        let digest = Digest::from_base64(&tracker).ok_or(Code::NotFound)?;
        expiry::check_not_erased(ctx, poll.poll_id())?;
        yepiao_flows::voting::convening::log::check_may_sign(ctx, poll.poll_id())?;

        let leaf = cast::find_leaf(ctx, poll.poll_id(), &digest)?.ok_or(Error::NotFound)?;
        let receipt = cast::sign_receipt(&poll, leaf)?.to_string();
        reply::json(200, &Receipt { receipt, tracker: tracker.clone() })
            .map(reply::with_immutable_cache)
    })
    .await
}

/// Find a ballot by its short code.
///
/// A match does not prove that the ballot is logged. To verify that, fetch the receipt with the
/// full tracker.
#[route(GET, "/api/v1/public/polls/{poll}/trackers/{code}")]
#[responds(200, "The matching tracking codes", Trackers)]
async fn find_trackers(call: Call, path: PathParams<ShortCodePath>) -> Answer {
    let poll = call.casting_poll(&path.poll).await?;
    call.query_anonymous(move |ctx| {
        let code = ShortCode::parse(&path.code)
            .ok_or(Refusal::Field { field: "code", reason: FieldError::Characters })?;
        expiry::check_not_erased(ctx, poll.poll_id())?;

        let trackers = cast::find_by_short_code(ctx, poll.poll_id(), code)?
            .into_iter()
            .map(Digest::to_base64)
            .collect();
        reply::json(200, &Trackers { trackers })
    })
    .await
}

/// Void (作废) a ballot that somebody else cast in the voter's name.
///
/// The decision is recorded in the public log. The voter can vote again until voting ends. Only the
/// chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/voters/{number}/void-ballot")]
#[operation_id = "take_out"]
#[responds(200, "Voided", VoidedBallot)]
fn void_ballot(
    call: StaffCall,
    path: PathParams<VoterPath>,
    body: Body<VoidBallotBody>,
) -> PendingAnswer {
    call.write_with_poll(body.raw_bytes(), move |ctx, access, poll| {
        let index = void::void(ctx, access, &poll, path.number, &body.read()?.reason)?;
        reply::json(200, &VoidedBallot { index })
    })
}

/// Submit the receipt of a lost ballot.
///
/// Accepts any receipt that the service signed but that does not match the log. The log and the
/// record then show that this voter had voted; the choices cannot be recovered. Sending the same
/// receipt again returns the same entry.
#[route(POST, "/api/v1/public/polls/{poll}/lost-receipts")]
#[responds(201, "Logged", LostReceipt)]
#[responds(202, "Stored until the log is resumed after a restore", PendingReceipt)]
async fn hand_in_receipt(
    call: Call,
    path: PathParams<PublicPollPath>,
    body: Body<NewLostReceipt>,
) -> Answer {
    let NewLostReceipt { receipt } = call.read_body(&body)?;
    let job = move |ctx: &mut Context<'_>| {
        let (poll, _) = polls::load_public(ctx, &path.poll)?;
        Ok(lost_receipts::submit(ctx, &poll.row.id, &receipt)?)
    };
    let AcceptedReceipt { index, has_vote } = call.write_anonymous_value(job).await?;

    tracing::warn!("an owner has handed in a receipt that the log contradicts: votes were lost");
    call.to_response(match index {
        Some(index) => reply::json(201, &LostReceipt { index, has_vote }),
        None => reply::json(202, &PendingReceipt { has_vote }),
    })
}
