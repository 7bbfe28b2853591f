//! Receives returned envelopes and decides immediately whether each paper counts. A voter's first
//! valid envelope counts, unless its replacement comes back too ([`reissue`]).

use yepiao_assembly::ballot_kind::BallotKind;
use yepiao_assembly::message::kind::Kind;
use yepiao_election::channels::line::minute;
use yepiao_election::envelope::{LaterEntry, Note};
use yepiao_election::log::leaf::{Entry, Leaf};
use yepiao_election::serial::Serial;
pub use yepiao_store::voting::envelope::EnvelopeVerdict;
use yepiao_store::voting::paper::{self, InvalidReason, PaperReturn, PaperStatus};
use yepiao_store::voting::voter::Voter;
use yepiao_store::voting::{envelope as envelopes, log as logs};

use crate::accounts::two_people::{Person, TwoPeople};
use crate::base::clock;
use crate::voting::balloting::paper::reissue::{self, Rival};
use crate::voting::balloting::paper::{check_teller, closing, find, load_voter, replacement};
use crate::voting::balloting::{casting, mandates, opening};
use crate::voting::convening::log;
use crate::voting::convening::prelude::*;
use crate::write_error;

/// Why the envelope is void; `None` if it is valid.
pub(super) const fn void_reason(verdict: EnvelopeVerdict) -> Option<InvalidReason> {
    match verdict {
        EnvelopeVerdict::Valid | EnvelopeVerdict::ByVoter | EnvelopeVerdict::ByAgent => None,
        EnvelopeVerdict::Unsigned => Some(InvalidReason::Unsigned),
        EnvelopeVerdict::NotTheVoter => Some(InvalidReason::NotTheVoter),
        EnvelopeVerdict::Torn => Some(InvalidReason::Torn),
        EnvelopeVerdict::Spoiled => Some(InvalidReason::Spoiled),
        EnvelopeVerdict::Other => Some(InvalidReason::Other),
    }
}

/// The envelope of a paper that was issued.
pub(crate) struct Envelope {
    pub(super) row: paper::Paper,
    pub(crate) serial: Serial,
    /// The voter's number.
    pub(crate) number: i64,
}

impl Envelope {
    /// Finds an envelope by the serial that a teller entered.
    pub(super) fn find(ctx: &mut Context<'_>, poll: &Poll, serial_text: &str) -> Result<Self> {
        let (row, serial) = find(ctx, poll, serial_text)?;
        let number = row.number.ok_or(Refusal::PaperNotIssued)?;
        Ok(Self { row, serial, number })
    }

    /// Like [`Self::find`], but refuses an envelope that has already come back.
    pub(super) fn find_outstanding(
        ctx: &mut Context<'_>,
        poll: &Poll,
        serial_text: &str,
    ) -> Result<Self> {
        let envelope = Self::find(ctx, poll, serial_text)?;
        if envelope.row.returned_at.is_some() {
            return Err(Refusal::PaperReturned.into());
        }
        Ok(envelope)
    }

    /// Checks that somebody else handed out the paper, or issued it if no hand-out is recorded.
    pub(super) fn check_receiver(
        &self,
        ctx: &mut Context<'_>,
        poll: &Poll,
        receiver: Person,
    ) -> Result<TwoPeople> {
        let hand_out = self.row.handed_by.as_ref().zip(self.row.handed_at);
        let issue = self.row.issued_by.as_ref().zip(self.row.issued_at);
        let (account, at) = hand_out.or(issue).ok_or(Refusal::PaperNotIssued)?;

        let giver = poll.identify_at(ctx, account, at)?;
        Ok(TwoPeople::new(giver, receiver, Refusal::PaperSameHand)?)
    }

    /// Returns the serial's digest as it appears in the record.
    pub(super) fn digest_serial(&self, ctx: &mut Context<'_>) -> Result<String> {
        Ok(casting::serial_digest(ctx, &self.row.poll_id, &self.serial.to_string())?.to_string())
    }

    pub(super) fn describe(
        &self,
        ctx: &mut Context<'_>,
        poll: &Poll,
        verdict: Verdict,
    ) -> Result<ReceivedPaper> {
        let voter = load_voter(ctx, poll, self.number)?;
        let owners = casting::holders::load_expected_owners(ctx, &poll.row.community_id, &voter)?;
        Ok(ReceivedPaper {
            number: self.number,
            unit: opening::to_address(&voter),
            verdict,
            ballot: poll.ballot(),
            is_voting_open: poll.phase() == Phase::Open && !is_late(poll, ctx.now),
            owner_note: owners.describe_change(),
            scanned: None,
        })
    }
}

/// A statement by two tellers about an envelope that was not recorded when it arrived.
pub(super) struct DelayedRecord {
    pub(super) entry: LaterEntry,
    /// The name of the sealed box that contained the envelope, if any.
    pub(super) ballot_box: Option<String>,
}

impl DelayedRecord {
    /// The latest time at which the envelope could have arrived.
    pub(super) fn latest_arrival(&self) -> Timestamp {
        Timestamp::from_millis(
            self.entry.received.cast_signed().saturating_sub(self.ballot_box.is_some().into()),
        )
    }
}

/// The result of receiving a returned envelope.
#[derive(Debug, PartialEq, Eq)]
pub struct ReceivedPaper {
    /// The voter's number.
    pub number: i64,
    pub unit: UnitAddress,
    /// Whether the paper counts.
    pub verdict: Verdict,
    pub ballot: BallotKind,
    /// Whether there is still time to vote with a replacement.
    pub is_voting_open: bool,
    /// A warning that the flat's owner has changed.
    pub owner_note: Option<Text<String>>,
    /// How many envelopes have been scanned from this one's box, if it came from a box.
    pub scanned: Option<u32>,
}

/// Whether a returned paper counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Verdict {
    /// The paper counts, and may replace an electronic ballot.
    Valid { replaces_ballot: bool },
    /// The paper counts although a replacement was handed out for it.
    Original { replaces_ballot: bool },
    /// The paper counts instead of an envelope that the voter had lost or has disowned.
    Replacement,
    /// The paper is void or a duplicate.
    Invalid(InvalidReason),
    /// The envelope was found in a box, and keeps the verdict that it got during voting.
    RecordedBefore(Option<InvalidReason>),
    /// The paper counts, but one person has found a fault in its envelope.
    Questioned,
    /// The paper counts, but two people have found a fault in its envelope.
    Disputed,
}

impl Verdict {
    /// Whether the paper counts instead of an electronic ballot.
    pub const fn replaces_ballot(self) -> bool {
        matches!(
            self,
            Self::Valid { replaces_ballot: true } | Self::Original { replaces_ballot: true }
        )
    }

    /// Why the paper does not count.
    pub const fn reason(self) -> Option<InvalidReason> {
        match self {
            Self::Valid { .. }
            | Self::Original { .. }
            | Self::Replacement
            | Self::Questioned
            | Self::Disputed => None,
            Self::Invalid(reason) => Some(reason),
            Self::RecordedBefore(reason) => reason,
        }
    }
}

/// Receives an envelope. If it is valid, returned in time and allowed by the rule set, it is
/// logged.
///
/// The person who handed out the paper must not also receive it. A paper whose hand-out nobody
/// recorded still counts, and the result discloses this. The voter is notified by SMS that a paper
/// ballot was accepted in their name.
pub fn receive(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    serial_text: &str,
    envelope: EnvelopeVerdict,
) -> Result<ReceivedPaper> {
    let caller = check_teller(ctx, access, poll)?;
    poll.check_phase(Phase::Open..=Phase::Closed)?;
    if paper::find_count(ctx.conn, &poll.row.id)?.is_some() {
        return Err(Refusal::PapersCounted.into());
    }

    // A wrong clock must not make a punctual envelope look late.
    clock::check(ctx)?;

    let paper = Envelope::find_outstanding(ctx, poll, serial_text)?;
    // The envelope may come from a box that was sealed in time, so it must not be voided here.
    let is_closing = poll.phase() == Phase::Open
        && is_late(poll, ctx.now)
        && closing::must_delay_close(ctx, poll)?;
    if is_closing || poll.awaits_envelopes(ctx)? {
        return Err(Refusal::EnterByTwo.into());
    }

    let people = paper.check_receiver(ctx, poll, caller)?;
    record_return(ctx, access, poll, &people, &paper, envelope, None)
}

pub(super) fn is_late(poll: &Poll, at: Timestamp) -> bool {
    poll.ends_at().is_none_or(|ends| at >= ends)
}

/// Decides and records whether an envelope counts. A `delayed_record` is a statement by two tellers
/// about when it arrived. The second of the `people` is the one who accepts or rejects it.
pub(super) fn record_return(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    people: &TwoPeople,
    returned: &Envelope,
    envelope: EnvelopeVerdict,
    delayed_record: Option<DelayedRecord>,
) -> Result<ReceivedPaper> {
    let id = &poll.row.id;
    let row = &returned.row;
    let number = returned.number;
    let voter = load_voter(ctx, poll, number)?;

    let arrived_at = delayed_record.as_ref().map_or(ctx.now, DelayedRecord::latest_arrival);
    let late = is_late(poll, arrived_at) || delayed_record.is_none() && poll.phase() != Phase::Open;
    let fault = void_reason(envelope).or(late.then_some(InvalidReason::Late));

    let mut log_idx = None;
    let verdict = if let Some(reason) = fault {
        Verdict::Invalid(reason)
    } else {
        let mandate = check_acceptable(ctx, poll, row, &voter, envelope, delayed_record.as_ref())?;
        let entity = Entity::part(&poll.row.id, "voter", voter.number);
        let credential_text = voter.point.clone().or_inconsistent(entity, "has no credential")?;
        let credential = credential_text.parse().or_internal("a credential that is no point")?;

        // Lock the log first, so that a concurrent electronic ballot is logged entirely before or
        // entirely after this paper.
        let mut writer = log::Writer::lock(ctx, id)?;
        let previous = logs::participation(ctx.conn, id, &credential_text)?;
        match writer.append(ctx, Entry::Paper { credential }) {
            Ok(appended) => {
                if mandate.is_some() || delayed_record.is_some() {
                    let mut note = Note { index: appended.leaf.index, ..Note::default() };
                    if let Some(DelayedRecord { entry, ballot_box }) = delayed_record {
                        note.afterwards = Some(entry);
                        note.ballot_box = ballot_box;
                    }
                    if let Some(mandate) = mandate {
                        mandate.apply_to_note(ctx, poll, &mut note)?;
                    }
                    check_envelope_note(ctx, poll, &note, &appended.leaf)?;
                    let sha256 = save_note(ctx, id, &note)?;
                    writer.append(ctx, Entry::Notice { sha256 })?;
                }
                writer.finish(ctx)?;

                log_idx = Some(i64::try_from(appended.leaf.index)?);
                let replaces_ballot = previous.is_some_and(|previous| previous.ballots > 0);
                judge_first_envelope(ctx, returned, replaces_ballot)?
            }
            Err(Error::Refused(Refusal::VotedElectronically)) => {
                Verdict::Invalid(InvalidReason::VotedElectronically)
            }
            Err(Error::Refused(Refusal::VotedOnPaper)) => {
                // Only the voter can bring a replacement, so that a second teller sees who it is.
                let is_in_person = delayed_record.is_none() && row.returned_at.is_none();
                if is_in_person && row.handed_at.is_some() && envelope != EnvelopeVerdict::ByAgent {
                    log_idx = replacement::set_aside_disowned(ctx, access, poll, number)?;
                }
                match reissue::classify(ctx, poll, returned)? {
                    _ if log_idx.is_some() => Verdict::Replacement,
                    // The existing leaf cannot gain the note that a mandate needs.
                    Rival::Replacement(logged) if mandate.is_none() => {
                        paper::set_aside(ctx.conn, &logged.id, InvalidReason::Replaced)?;
                        log_idx = logged.log_idx;
                        Verdict::Replacement
                    }
                    Rival::Original => Verdict::Invalid(InvalidReason::Replaced),
                    Rival::Replacement(_) | Rival::Duplicate => {
                        Verdict::Invalid(InvalidReason::VotedOnPaper)
                    }
                }
            }
            Err(error) => return Err(error),
        }
    };

    let reason = verdict.reason();
    let serial_digest = log_idx.map(|_| returned.digest_serial(ctx)).transpose()?;
    let change = PaperReturn {
        returned_by: people.second().account().to_owned(),
        returned_at: arrived_at,
        because: reason,
        attested_by: log_idx.map(|_| people.second().name().to_owned()),
        log_idx,
        serial_digest,
    };
    paper::mark_returned(ctx.conn, &row.id, &change)?;
    envelopes::remove_entries(ctx.conn, &row.id)?;

    if reason.is_none() {
        casting::notify_voters(ctx, access.community(), &[&voter], Kind::PaperReceived)?;
    }

    let status = PaperStatus::from_reason(reason).as_str();
    let reason_code = reason.map_or("", InvalidReason::as_str);
    let details =
        [("voter", number.into()), ("fate", status.into()), ("because", reason_code.into())];
    audit::record_in_community(ctx, access, Action::PaperReturned, id, &details)?;

    returned.describe(ctx, poll, verdict)
}

/// Checks that a sound and timely envelope may be accepted, and returns the mandate that it uses.
pub(super) fn check_acceptable(
    ctx: &mut Context<'_>,
    poll: &Poll,
    row: &paper::Paper,
    voter: &Voter,
    envelope: EnvelopeVerdict,
    delayed_record: Option<&DelayedRecord>,
) -> Result<Option<mandates::Mandate>> {
    // Compare whole minutes, because tellers record times without seconds.
    let issued_at = minute(row.issued_at.unwrap_or_default().as_millis().unsigned_abs());
    if delayed_record.is_some_and(|record| issued_at > record.entry.received) {
        return Err(Refusal::PaperAfterSeal.into());
    }
    casting::holders::load_expected_owners(ctx, &poll.row.community_id, voter)?.check_may_vote()?;

    let arrived_at = delayed_record.map_or(ctx.now, DelayedRecord::latest_arrival);
    mandates::find_for_envelope(ctx, poll, voter.number, envelope, arrived_at)
}

fn judge_first_envelope(
    ctx: &mut Context<'_>,
    returned: &Envelope,
    replaces_ballot: bool,
) -> Result<Verdict> {
    let papers = paper::list_by_voter(ctx.conn, &returned.row.poll_id, returned.number)?;
    Ok(if reissue::was_replaced(ctx, &returned.row, &papers)? {
        Verdict::Original { replaces_ballot }
    } else {
        Verdict::Valid { replaces_ballot }
    })
}

/// Stores a note that will be included in the poll's record. Returns the note's digest, which is
/// added to the log.
fn save_note(ctx: &mut Context<'_>, poll: &PollId, note: &Note) -> Result<Digest> {
    let text = column::to_jcs("envelope_notes.document", note)?;
    envelopes::add_note(ctx.conn, poll, note.index.cast_signed(), &text)?;
    Ok(Digest::of(text.as_bytes()))
}

/// Counts the unreturned papers that the caller gave out, and therefore cannot receive.
pub fn count_own_outstanding(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<i64> {
    Ok(paper::count_outstanding_from(ctx.conn, &poll.row.id, &access.caller().account)?)
}

/// Checks a note about the envelope that was just logged as `paper`.
fn check_envelope_note(
    ctx: &mut Context<'_>,
    poll: &Poll,
    note: &Note,
    paper: &Leaf,
) -> Result<()> {
    let opened_at = log::leaf(ctx, &poll.row.id, 0)?.time;
    let ends_at = poll.ends_at().or_inconsistent(poll, "has no end of voting")?;
    let voting = opened_at..u64::try_from(ends_at)?;

    match note.find_fault(paper.time, poll.items.len(), voting) {
        Some(fault) => Err(write_error(format!("invalid envelope note: {fault}"))),
        None => Ok(()),
    }
}
