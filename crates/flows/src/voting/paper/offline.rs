//! Envelopes received during a network outage (补录) are listed on a printed form. Two tellers
//! later enter each line.
//!
//! The outage can last until after voting ends, but no paper can be logged after the log's `close`
//! entry. So if the form was requested, or boxes could hold envelopes ([`seals`]), `close` is
//! delayed until the opening of the boxes is recorded. Without boxes, the delay is at most
//! [`GRACE_PERIOD`]. Electronic voting still ends on time. The log's entries stay hidden until
//! `close`, because they show who has not voted.

use serde::{Deserialize, Serialize};
use yepiao_assembly::course::Phase;
use yepiao_election::channels::line::minute;
use yepiao_election::envelope::LaterEntry;
use yepiao_election::log::leaf::Entry;
use yepiao_store::voting::memo::MemoKind;
use yepiao_store::voting::{envelope, log as logs, paper};
use yepiao_store::{TimeDelta, Timestamp};

use crate::accounts::audit::{self, Action};
use crate::accounts::two_people::{Span, TwoPeople};
use crate::base::fields;
use crate::base::limits::ENVELOPE_GRACE_HOURS;
use crate::voting::memos::{self, MemoContent};
use crate::voting::paper::receive::{
    DelayedRecord, Envelope, EnvelopeVerdict, ReceivedPaper, record_return,
};
use crate::voting::paper::{
    balance, check_can_issue_papers, check_teller, decrypt_serial, find, seals,
};
use crate::voting::polls::{LockedPoll, Poll};
use crate::voting::{documents, log};
use crate::{CommunityAccess, Context, OptionExt, Refusal, Result};

/// How soon after voting envelopes should be entered. A poll with boxes waits longer, and discloses
/// the delay.
pub(crate) const GRACE_PERIOD: TimeDelta = TimeDelta::hours(ENVELOPE_GRACE_HOURS);

/// A memo which records that the tellers requested the offline form.
#[derive(Serialize, Deserialize)]
struct FormRequested {}

impl MemoContent for FormRequested {
    const KIND: MemoKind = MemoKind::Offline;
    const ACTION: Action = Action::OfflinePrepared;
}

/// Records that the tellers requested the offline form. Allowed only before voting ends.
pub fn record_form_request(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
) -> Result<()> {
    check_teller(ctx, access, poll)?;
    if is_form_requested(ctx, poll)? {
        return Ok(());
    }
    check_can_issue_papers(poll)?;
    memos::add(ctx, access, poll, &FormRequested {})
}

/// Whether the tellers have requested the offline form.
pub fn is_form_requested(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    Ok(!memos::list::<FormRequested>(ctx, poll)?.is_empty())
}

/// Whether the log's `close` entry must wait for envelopes after voting ends.
pub(crate) fn must_delay_close(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    Ok(is_form_requested(ctx, poll)? || balance::has_unfinished_papers(ctx, poll)?)
}

/// When the envelopes are due, if the log's `close` entry is still waiting for them.
pub fn envelope_deadline(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Timestamp>> {
    let is_waiting = poll.phase() == Phase::Closed
        && logs::by_poll(ctx.conn, &poll.row.id)?.is_some_and(|log| log.closed_at.is_none());
    Ok(poll.ends_at().filter(|_| is_waiting).map(|ends| ends + GRACE_PERIOD))
}

/// Whether voting has ended and envelopes can still be entered.
pub(super) fn awaits_envelopes(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    let Some(due) = envelope_deadline(ctx, poll)? else { return Ok(false) };
    Ok(ctx.now < due || seals::uses_ballot_boxes(ctx, poll)?)
}

/// Whether envelopes can be entered, during voting or after it.
pub(super) fn accepts_envelopes(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    Ok(poll.phase() == Phase::Open || awaits_envelopes(ctx, poll)?)
}

pub(super) fn check_accepts_envelopes(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    if accepts_envelopes(ctx, poll)? { Ok(()) } else { Err(Refusal::EntriesEnded.into()) }
}

/// Logs the delayed `close` entry if the wait has expired. Returns false if the log is still
/// waiting for envelopes.
pub(crate) fn close_if_due(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    if awaits_envelopes(ctx, poll)? {
        return Ok(false);
    }

    if envelope_deadline(ctx, poll)?.is_some() {
        log::append(ctx, &poll.row.id, Entry::Close)?;
    }
    Ok(true)
}

/// The result of a teller's entry.
pub enum EntryOutcome {
    /// Nobody else has entered this envelope.
    Waiting,
    /// Another teller entered a different time or condition for this envelope.
    Differing,
    /// Two tellers entered the same data, so the envelope is recorded.
    Decided(ReceivedPaper),
}

/// Enters one line of the offline form. When two tellers agree, the envelope counts as received at
/// `received_at`.
pub fn enter_form_line(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    serial_text: &str,
    condition: EnvelopeVerdict,
    received_at: Timestamp,
) -> Result<EntryOutcome> {
    let caller = check_teller(ctx, access, poll)?;
    let id = &poll.row.id;
    check_accepts_envelopes(ctx, poll)?;
    if documents::list(ctx, poll, documents::OFFLINE_FORMS_FOLDER)?.is_empty() {
        return Err(Refusal::OfflineFormMissing.into());
    }

    let paper = Envelope::find_outstanding(ctx, poll, serial_text)?;
    let earliest = minute(
        log::leaf(ctx, id, 0)?
            .time
            .max(paper.row.issued_at.unwrap_or_default().as_millis().unsigned_abs()),
    );
    let Some(time) =
        u64::try_from(received_at).ok().filter(|time| *time >= earliest && received_at <= ctx.now)
    else {
        let messages = [
            "收到的时间应在投票开始、发出这张票以后，现在以前",
            "This must be after voting began and the ballot was issued, and not in the future",
        ];
        return Err(fields::invalid_field("received_at", "unknown", messages));
    };

    let mut other_entries = envelope::entries(ctx.conn, id)?;
    other_entries
        .retain(|other| other.paper_id == paper.row.id && other.account_id != *caller.account());
    audit::record_in_community(
        ctx,
        access,
        Action::EnvelopeEntered,
        id,
        &[("voter", paper.number.into()), ("received", received_at.as_millis().into())],
    )?;

    if let Some(other) = other_entries
        .iter()
        .find(|other| other.envelope == condition && other.received_at == received_at)
    {
        // An entry has no time of its own, but it was made after the envelope arrived.
        let span = Span { from: received_at.min(ctx.now), until: ctx.now };
        let first = poll.identify_during(ctx, &other.account_id, span)?;
        let people = TwoPeople::new(first, caller, Refusal::SamePerson)?;
        let entry = LaterEntry { received: time, tellers: people.names().to_vec() };
        let record = DelayedRecord { entry, ballot_box: None };
        return record_return(ctx, access, poll, &people, &paper, condition, Some(record))
            .map(EntryOutcome::Decided);
    }

    let entry = envelope::Entry {
        paper_id: paper.row.id,
        account_id: caller.account().to_owned(),
        poll_id: id.to_owned(),
        name: caller.name().to_owned(),
        envelope: condition,
        received_at,
    };
    envelope::save_entry(ctx.conn, &entry)?;
    Ok(if other_entries.is_empty() { EntryOutcome::Waiting } else { EntryOutcome::Differing })
}

/// Discards an envelope's entries if no two tellers agree on them, for example because the serial
/// was mistyped.
pub fn discard(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    serial_text: &str,
) -> Result<()> {
    check_teller(ctx, access, poll)?;
    let (row, _) = find(ctx, poll, serial_text)?;
    if envelope::remove_entries(ctx.conn, &row.id)? {
        audit::record_in_community(
            ctx,
            access,
            Action::EnvelopeEntryDiscarded,
            &poll.row.id,
            &[("voter", row.number.into())],
        )?;
    }
    Ok(())
}

/// Lists the serials that still need a second teller's entry, each with the tellers who have
/// entered it. The entered values are not returned, so that each teller reads the form
/// independently.
pub fn list_pending_serials(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Vec<(String, Vec<String>)>> {
    check_teller(ctx, access, poll)?;

    let mut waiting = Vec::new();
    for entries in
        envelope::entries(ctx.conn, &poll.row.id)?.chunk_by(|a, b| a.paper_id == b.paper_id)
    {
        let Some(first) = entries.first() else { continue };
        let row = paper::by_id(ctx.conn, &first.paper_id)?
            .or_inconsistent(&first.paper_id, "does not exist")?;
        waiting.push((
            decrypt_serial(ctx, &row)?.grouped(),
            entries.iter().map(|entry| entry.name.clone()).collect(),
        ));
    }
    Ok(waiting)
}
