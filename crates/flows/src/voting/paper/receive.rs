//! Receives returned envelopes and decides immediately whether each paper counts. The decision is
//! final, unless the voter disowns the envelope ([`replacement`]).

use yepiao_assembly::course::Phase;
use yepiao_assembly::message::kind::Kind;
use yepiao_crypto::hash::Digest;
use yepiao_election::envelope::{LaterEntry, Note};
use yepiao_election::log::leaf::Entry;
use yepiao_election::roll::UnitAddress;
use yepiao_election::serial::Serial;
use yepiao_store::Millis;
pub use yepiao_store::voting::envelope::EnvelopeVerdict;
use yepiao_store::voting::paper::{self, InvalidReason, PaperReturn, PaperStatus};
use yepiao_store::voting::{envelope as envelopes, log as logs, voter};

use crate::accounts::audit::{self, Action};
use crate::base::column;
use crate::voting::paper::{
    Appointee, check_teller, find, offline, replacement, wrong_phase_error,
};
use crate::voting::polls::Poll;
use crate::voting::{casting, log, mandates, opening};
use crate::{CommunityAccess, Context, Error, Fault, Refusal, Result, ResultExt as _};

/// Why the envelope is void; `None` if it is valid.
const fn void_reason(verdict: EnvelopeVerdict) -> Option<InvalidReason> {
    match verdict {
        EnvelopeVerdict::Valid | EnvelopeVerdict::ByVoter | EnvelopeVerdict::ByAgent => None,
        EnvelopeVerdict::Unsigned => Some(InvalidReason::Unsigned),
        EnvelopeVerdict::NotTheVoter => Some(InvalidReason::NotTheVoter),
        EnvelopeVerdict::Torn => Some(InvalidReason::Torn),
        EnvelopeVerdict::Spoiled => Some(InvalidReason::Spoiled),
        EnvelopeVerdict::Other => Some(InvalidReason::Other),
    }
}

/// A paper that was issued and has not come back.
pub(super) struct OutstandingPaper {
    pub(super) row: paper::Paper,
    serial: Serial,
    /// The voter's number.
    pub(super) number: i64,
}

impl OutstandingPaper {
    pub(super) fn was_handed_out_by(&self, appointee: &Appointee) -> bool {
        self.row.handed_by.as_ref().or(self.row.issued_by.as_ref()) == Some(&appointee.account)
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
    fn latest_arrival(&self) -> Millis {
        self.entry.received.cast_signed().saturating_sub(self.ballot_box.is_some().into())
    }
}

/// Finds an issued, unreturned paper by the serial that a teller entered.
pub(super) fn find_outstanding_paper(
    ctx: &mut Context<'_>,
    poll: &Poll,
    serial_text: &str,
) -> Result<OutstandingPaper> {
    let (row, serial) = find(ctx, poll, serial_text)?;
    let number = row.number.ok_or(Refusal::PaperNotIssued)?;
    if row.returned_at.is_some() {
        Err(Refusal::PaperReturned.into())
    } else {
        Ok(OutstandingPaper { row, serial, number })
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
    /// Whether there is still time to vote with a replacement.
    pub is_voting_open: bool,
}

/// Whether a returned paper counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Verdict {
    /// The paper counts, and may replace an electronic ballot.
    Valid { replaces_ballot: bool },
    /// The paper counts instead of an envelope that the voter has disowned.
    Replacement,
    /// The paper is void or a duplicate.
    Invalid(InvalidReason),
}

impl Verdict {
    /// Why the paper does not count.
    pub const fn reason(self) -> Option<InvalidReason> {
        match self {
            Self::Valid { .. } | Self::Replacement => None,
            Self::Invalid(reason) => Some(reason),
        }
    }
}

/// Receives an envelope. If it is valid, returned in time and allowed by the rule set, it is
/// logged.
///
/// The person who handed out the paper must not also receive it, and a paper that was never handed
/// out does not count. Otherwise one person could vote for absent owners using envelopes that never
/// left the office. The voter is notified by SMS that a paper ballot was accepted in their name.
pub fn receive(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    serial_text: &str,
    envelope: EnvelopeVerdict,
) -> Result<ReceivedPaper> {
    let caller = check_teller(ctx, access, poll)?;
    if !matches!(poll.phase(), Phase::Open | Phase::Closed) {
        return Err(wrong_phase_error(poll));
    }
    if paper::find_count(ctx.conn, &poll.row.id)?.is_some() {
        return Err(Refusal::PapersCounted.into());
    }

    let paper = find_outstanding_paper(ctx, poll, serial_text)?;
    // The envelope may have arrived in time and be scanned late because of a network outage, so it
    // must not be voided here.
    let is_closing = poll.phase() == Phase::Open
        && is_late(poll, ctx.now)
        && offline::must_delay_close(ctx, poll)?;
    if is_closing || offline::envelope_deadline(ctx, poll)?.is_some() {
        return Err(Refusal::EnterByTwo.into());
    }
    if paper.was_handed_out_by(&caller) {
        return Err(Refusal::PaperSameHand.into());
    }

    record_return(ctx, access, poll, caller, paper, envelope, None)
}

fn is_late(poll: &Poll, at: Millis) -> bool {
    poll.course.ends().is_none_or(|ends| at >= ends)
}

/// Decides and records whether an envelope counts. A `delayed_record` is a statement by two tellers
/// about when it arrived. During voting, that statement also counts as proof that the paper was
/// handed over. After voting it does not, because the tellers then know the turnout and could raise
/// it with papers that never left the office.
pub(super) fn record_return(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    caller: Appointee,
    OutstandingPaper { row, serial, number }: OutstandingPaper,
    envelope: EnvelopeVerdict,
    delayed_record: Option<DelayedRecord>,
) -> Result<ReceivedPaper> {
    let id = poll.row.id.as_str();
    let voter =
        voter::by_number(ctx.conn, id, number)?.ok_or(Fault::Impossible("a paper of nobody"))?;

    let arrived_at = delayed_record.as_ref().map_or(ctx.now, DelayedRecord::latest_arrival);
    let late = is_late(poll, arrived_at) || delayed_record.is_none() && poll.phase() != Phase::Open;
    let is_newest =
        paper::list_by_voter(ctx.conn, id, number)?.last().is_some_and(|last| last.id == row.id);
    let fault = void_reason(envelope)
        .or(late.then_some(InvalidReason::Late))
        .or((!is_newest).then_some(InvalidReason::Replaced));

    let mut log_idx = None;
    let verdict = if let Some(reason) = fault {
        Verdict::Invalid(reason)
    } else {
        if row.handed_at.is_none() && (delayed_record.is_none() || is_late(poll, ctx.now)) {
            return Err(Refusal::PaperNotHandedOver.into());
        }
        // Earlier releases issued papers to flats whose owner is unknown.
        casting::holders::check_owner_known(ctx, access.community(), &voter)?;

        let mandate = mandates::find_for_envelope(ctx, poll, number, envelope, arrived_at)?;
        let credential_text = voter
            .point
            .clone()
            .ok_or(Fault::Impossible("an open poll with a voter without a credential"))?;
        let credential = credential_text.parse().or_fault("a credential that is no point")?;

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
                    let sha256 = save_note(ctx, id, &note)?;
                    writer.append(ctx, Entry::Notice { sha256 })?;
                }
                writer.finish(ctx)?;

                log_idx = Some(i64::try_from(appended.leaf.index)?);
                Verdict::Valid {
                    replaces_ballot: previous.is_some_and(|previous| previous.ballots > 0),
                }
            }
            Err(Error::Refused(Refusal::VotedElectronically)) => {
                Verdict::Invalid(InvalidReason::VotedElectronically)
            }
            Err(Error::Refused(Refusal::VotedOnPaper)) => {
                // Only the voter can bring a replacement, so that a second teller sees who it is.
                if delayed_record.is_none() && envelope != EnvelopeVerdict::ByAgent {
                    log_idx = replacement::set_aside_disowned(ctx, access, poll, number)?;
                }
                if log_idx.is_some() {
                    Verdict::Replacement
                } else {
                    Verdict::Invalid(InvalidReason::VotedOnPaper)
                }
            }
            Err(error) => return Err(error),
        }
    };

    let reason = verdict.reason();
    let serial_digest = match log_idx {
        Some(_) => Some(casting::serial_digest(ctx, id, &serial.to_string())?.to_string()),
        None => None,
    };
    let change = PaperReturn {
        returned_by: caller.account,
        returned_at: arrived_at,
        because: reason,
        attested_by: log_idx.is_some().then_some(caller.name),
        log_idx,
        serial_digest,
    };
    if !paper::mark_returned(ctx.conn, &row.id, &change)? {
        return Err(Refusal::PaperReturned.into());
    }
    envelopes::remove_entries(ctx.conn, &row.id)?;

    if reason.is_none() {
        casting::notify_voters(ctx, access.community(), &[&voter], Kind::PaperReceived)?;
    }

    let status = PaperStatus::from_reason(reason).as_str();
    let reason_code = reason.map_or("", InvalidReason::as_str);
    let details =
        [("voter", number.into()), ("fate", status.into()), ("because", reason_code.into())];
    audit::record_in_community(ctx, access, Action::PaperReturned, id, &details)?;

    let is_voting_open = poll.phase() == Phase::Open && !is_late(poll, ctx.now);
    Ok(ReceivedPaper { number, unit: opening::to_address(&voter), verdict, is_voting_open })
}

/// Stores a note that will be included in the poll's record. Returns the note's digest, which is
/// added to the log.
fn save_note(ctx: &mut Context<'_>, poll: &str, note: &Note) -> Result<Digest> {
    let text = column::to_jcs("envelope_notes.document", note)?;
    envelopes::add_note(ctx.conn, poll, note.index.cast_signed(), &text)?;
    Ok(Digest::of(text.as_bytes()))
}
