//! Remembers envelopes that were scanned after their box had reached its number, so that the count
//! cannot begin without them.
//!
//! An envelope stops being pending when it is scanned again, after its box was corrected or from
//! another box. If it was scanned by mistake, two people confirm the box's details again.

use yepiao_store::voting::envelope::{self, Entry};
use yepiao_store::voting::paper;

use crate::accounts::two_people::Person;
use crate::voting::balloting::opening;
use crate::voting::balloting::paper::receive::{Envelope, EnvelopeVerdict};
use crate::voting::balloting::paper::rejections::Standing;
use crate::voting::balloting::paper::{decrypt_serial, load_voter};
use crate::voting::convening::prelude::*;

pub(super) fn add(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    scanner: &Person,
    scanned: &Envelope,
    condition: EnvelopeVerdict,
    box_name: String,
) -> Result<()> {
    let entry = Entry {
        paper_id: scanned.row.id.clone(),
        account_id: scanner.account().to_owned(),
        poll_id: scanned.row.poll_id.clone(),
        name: scanner.name().to_owned(),
        envelope: condition,
        received_at: ctx.now,
        box_name: Some(box_name),
    };
    envelope::save_entry(ctx.conn, &entry)?;

    let details = [("voter", scanned.number.into())];
    audit::record_in_community(ctx, access, Action::EnvelopePending, &entry.poll_id, &details)
}

/// Lists the pending envelopes.
pub fn list(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Standing>> {
    let mut entries = envelope::entries(ctx.conn, &poll.row.id)?;
    entries.dedup_by(|one, other| one.paper_id == other.paper_id);

    let mut pending = Vec::new();
    for Entry { paper_id, .. } in entries {
        let row =
            paper::by_id(ctx.conn, &paper_id)?.or_inconsistent(&paper_id, "does not exist")?;
        let number = row.number.or_inconsistent(&paper_id, "is pending but was never issued")?;
        let serial = decrypt_serial(ctx, &row)?.grouped();
        let unit = opening::to_address(&load_voter(ctx, poll, number)?);
        pending.push(Standing { serial, unit, status: None });
    }
    Ok(pending)
}

/// Lists the entries of the envelopes that may have come from this box.
pub(super) fn list_for_box(ctx: &mut Context<'_>, poll: &Poll, name: &str) -> Result<Vec<Entry>> {
    let mut entries = envelope::entries(ctx.conn, &poll.row.id)?;
    entries.retain(|entry| entry.box_name.as_deref().is_none_or(|full_box| full_box == name));
    Ok(entries)
}

/// Forgets the envelopes that two people say were not in this box.
pub(super) fn discard(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    name: &str,
) -> Result<()> {
    let id = &poll.row.id;
    for Entry { paper_id, .. } in list_for_box(ctx, poll, name)? {
        envelope::remove_entries(ctx.conn, &paper_id)?;

        let voter = paper::by_id(ctx.conn, &paper_id)?.and_then(|row| row.number);
        let details = [("voter", voter.into())];
        audit::record_in_community(ctx, access, Action::EnvelopeEntryDiscarded, id, &details)?;
    }
    Ok(())
}
