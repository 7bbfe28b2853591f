//! Slips (投票通知单): which serial belongs to which voter. Each voter has at most one valid slip.
//! A lost slip is voided and replaced by one with a new serial and the same credential (protocol.md
//! Part I section 11).
//!
//! A serial alone gives no access. Together with the slip's link, it proves that the slip was not
//! replaced. Serials are encrypted and looked up by a keyed digest, so that somebody who reads the
//! database cannot print slips. A slip whose serial was sent by SMS ([`super::remote`]) is never
//! printed.

use yepiao_election::serial::Serial;
pub use yepiao_store::voting::slip::VoidReason;
use yepiao_store::voting::slip::{self, Slip};
use yepiao_store::voting::voter;

use crate::voting::balloting::casting::requests::{self, Audience, RequestKind};
use crate::voting::balloting::opening::voters::{VoterFilter, credential, to_address};
use crate::voting::balloting::opening::{remote, slip_origins};
use crate::voting::convening::prelude::*;

const SERIAL_COLUMN: &str = "slips.serial";
/// Maximum number of slips for one voter. A voter who has lost this many slips must use a paper
/// ballot.
const MAX_SLIPS_PER_VOTER: usize = 20;

/// Number of slips inserted per batch when a poll's first slips are issued.
const BATCH_SIZE: usize = 500;

/// The result of looking up a serial.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SlipLookup {
    /// The voter's valid slip.
    Valid {
        /// The voter's number.
        number: i64,
        slip: SlipId,
    },
    /// A voided slip.
    Void {
        /// The voter's number.
        number: i64,
    },
}

/// How a slip reaches its voter.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum SlipChannel {
    /// The slip is printed on paper and includes the credential.
    Printed,
    /// The slip is sent by SMS. The message contains the serial, but not the credential.
    Sent,
}

/// The digest used to look up a serial within its poll.
fn digest(ctx: &Context<'_>, poll: &PollId, serial: &str) -> String {
    ctx.vault.keyed_digest("slip", &[poll, serial])
}

/// The lookup digest of a serial sent by SMS. It does not include the poll's id, because the voter
/// does not enter a poll.
fn sms_lookup_digest(ctx: &Context<'_>, serial: &str) -> String {
    ctx.vault.keyed_digest("slip_sent", &[serial])
}

/// Issues a slip to a voter who has no valid one.
pub(super) fn issue(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &PollId,
    number: i64,
    channel: SlipChannel,
) -> Result<Serial> {
    // Retry if the serial is taken. With 2^35 possible serials this is rare, but it can happen with
    // a large roll.
    let (serial, sent) = loop {
        let serial = Serial::random(ctx.rng);
        let text = serial.to_string();
        let digest = digest(ctx, poll, &text);
        let sent = (channel == SlipChannel::Sent).then(|| sms_lookup_digest(ctx, &text));
        let is_taken = match &sent {
            Some(sent) => slip::by_sms_digest(ctx.conn, sent)?.is_some(),
            None => false,
        };
        if !is_taken && slip::by_digest(ctx.conn, poll, &digest)?.is_none() {
            break (serial, sent);
        }
    };

    let row = build_row(ctx, access, poll, number, &serial, sent)?;
    slip::add(ctx.conn, &[row])?;
    Ok(serial)
}

fn build_row(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &PollId,
    number: i64,
    serial: &Serial,
    sms_digest: Option<String>,
) -> Result<Slip> {
    let id: SlipId = ctx.new_id();
    let text = serial.to_string();
    Ok(Slip {
        digest: digest(ctx, poll, &text),
        serial: ctx.vault.seal(ctx.rng, StorageLocation(SERIAL_COLUMN, &id), text.as_bytes())?,
        id,
        poll_id: poll.to_owned(),
        number,
        issued_by: access.caller().account.clone(),
        issued_at: ctx.now,
        void_by: None,
        void_at: None,
        because: None,
        sent: sms_digest,
        message: None,
    })
}

/// Issues the first printed slips to all voters of a poll. The new serials are checked for
/// duplicates in memory, not in the database. This must be fast, because a user is waiting while a
/// roll with thousands of voters is frozen.
pub(super) fn issue_initial_slips(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &PollId,
    numbers: impl Iterator<Item = i64>,
) -> Result<()> {
    let mut used = BTreeSet::new();
    let mut numbers = numbers.peekable();
    while numbers.peek().is_some() {
        let mut rows = Vec::new();
        for number in numbers.by_ref().take(BATCH_SIZE) {
            let serial = loop {
                let serial = Serial::random(ctx.rng);
                if used.insert(serial.to_string()) {
                    break serial;
                }
            };
            rows.push(build_row(ctx, access, poll, number, &serial, None)?);
        }
        slip::add(ctx.conn, &rows)?;
    }
    Ok(())
}

pub(crate) fn decrypt_serial(ctx: &Context<'_>, slip: &Slip) -> Result<Serial> {
    let text = ctx.vault.open_text(StorageLocation(SERIAL_COLUMN, &slip.id), &slip.serial)?;
    Ok(text.parse().or_internal("invalid serial of a slip")?)
}

/// The serials of all valid printed slips, by voter.
pub(super) fn serials_by_voter(
    ctx: &mut Context<'_>,
    poll: &PollId,
) -> Result<BTreeMap<i64, Serial>> {
    let slips = slip::list_valid(ctx.conn, poll)?;
    let unsent = slips.iter().filter(|slip| slip.sent.is_none());
    unsent.map(|slip| Ok((slip.number, decrypt_serial(ctx, slip)?))).collect()
}

/// The slip, valid or void, whose serial was sent by SMS. Searches all polls. Printed slips are not
/// found.
pub(crate) fn find_by_sms_serial(ctx: &mut Context<'_>, serial: &Serial) -> Result<Option<Slip>> {
    let digest = sms_lookup_digest(ctx, &serial.to_string());
    Ok(slip::by_sms_digest(ctx.conn, &digest)?)
}

/// Returns the slip with this serial, whether it is valid or void. Fails if the serial is unknown.
pub(super) fn load_by_serial(ctx: &mut Context<'_>, poll: &PollId, serial: &str) -> Result<Slip> {
    let serial = Serial::parse(serial).map_err(|_| Refusal::SlipUnknown)?;
    Ok(find_by_serial(ctx, poll, &serial)?.ok_or(Refusal::SlipUnknown)?)
}

fn find_by_serial(ctx: &mut Context<'_>, poll: &PollId, serial: &Serial) -> Result<Option<Slip>> {
    let digest = digest(ctx, poll, &serial.to_string());
    Ok(slip::by_digest(ctx.conn, poll, &digest)?)
}

/// Looks up a serial in a poll.
pub fn find(ctx: &mut Context<'_>, poll: &PollId, serial: &Serial) -> Result<Option<SlipLookup>> {
    let Some(slip) = find_by_serial(ctx, poll, serial)? else { return Ok(None) };
    let number = slip.number;
    Ok(Some(if slip.void_at.is_none() {
        SlipLookup::Valid { number, slip: slip.id }
    } else {
        SlipLookup::Void { number }
    }))
}

/// Issues a replacement slip to be printed. The previous one becomes void.
pub fn reissue_slip(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    number: i64,
    reason: VoidReason,
) -> Result<()> {
    let id = &poll.row.id;
    poll.check_uses_slips()?;
    poll.check_can_issue()?;

    voter::by_number(ctx.conn, id, number)?.ok_or(Error::NotFound)?;
    replace_slip(ctx, access, poll, number, reason, SlipChannel::Printed)?;
    let details = [("voter", number.into()), ("because", reason.as_str().into())];
    audit::record_in_community(ctx, access, Action::SlipReissued, id, &details)
}

/// Voids the voter's slip, if there is a valid one, and issues another.
pub(super) fn replace_slip(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    number: i64,
    reason: VoidReason,
    channel: SlipChannel,
) -> Result<Serial> {
    let id = &poll.row.id;

    // If the voter's slip is already void, there is nothing to void.
    if let Some(voided) =
        slip::void(ctx.conn, id, number, &access.caller().account, reason, ctx.now)?
    {
        remote::notify_slip_voided(ctx, access, &voided, Some(channel))?;
    }
    if slip::list_by_voter(ctx.conn, id, number)?.len() > MAX_SLIPS_PER_VOTER {
        return Err(Refusal::TooManySlips.into());
    }

    let audience =
        if channel == SlipChannel::Sent { Audience::Nobody } else { Audience::Requester };
    requests::end(ctx, access, poll, number, RequestKind::Slip, audience)?;
    issue(ctx, access, id, number, channel)
}

/// Voids a voter's slip without replacing it, for example when somebody else has it or the voter
/// prefers paper. This is possible only during voting. Before voting, the slip must be replaced
/// instead. Also ends the slip's voting sessions.
pub fn void(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    number: i64,
    reason: VoidReason,
) -> Result<()> {
    let id = &poll.row.id;
    poll.check_is_in(Phase::Open)?;
    voter::by_number(ctx.conn, id, number)?.ok_or(Error::NotFound)?;

    let voided = slip::void(ctx.conn, id, number, &access.caller().account, reason, ctx.now)?;
    remote::notify_slip_voided(ctx, access, &voided.ok_or(Refusal::SlipVoid)?, None)?;
    let details = [("voter", number.into()), ("because", reason.as_str().into())];
    audit::record_in_community(ctx, access, Action::SlipVoided, id, &details)
}

pub struct PrintedSlip {
    /// The voter's number.
    pub number: i64,
    /// The delivery address.
    pub unit: UnitAddress,
    /// The masked name: `王**`.
    pub name: String,
    /// Area in 0.01 m².
    pub area: i64,
    /// The serial: `ABCD-EFGH`.
    pub serial: String,
    /// The part of the link after `#`. `None` if an authority generates the credentials.
    pub fragment: Option<Zeroizing<String>>,
}

/// Returns slips for printing, in the order of the roll. The call is recorded in the audit log. If
/// the service generates the credentials, it is recorded as an access to them. `origin` is the
/// address in the slips' links.
pub fn load_for_printing(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    filter: &VoterFilter,
    origin: &str,
) -> Result<Vec<PrintedSlip>> {
    poll.check_uses_slips()?;
    poll.check_can_issue()?;
    let id = &poll.row.id;
    voter::find_voter_list(ctx.conn, id)?.ok_or(Refusal::VotersNotFrozen)?;

    let serials = serials_by_voter(ctx, id)?;
    let mut printed = Vec::new();
    let mut voters = voter::all(ctx.conn, id)?;
    voters.retain(|row| filter.matches(row));
    if voters.is_empty() {
        return Err(filter.no_match_refusal().into());
    }

    for row in voters {
        // Skip voters whose slip was voided without a replacement or was sent by SMS.
        let Some(serial) = serials.get(&row.number) else { continue };
        let fragment = credential(ctx, &row)?
            .map(|credential| Zeroizing::new(format!("{}.{serial}", *credential)));
        printed.push(PrintedSlip {
            number: row.number,
            unit: to_address(&row),
            name: row.masked_name,
            area: row.area,
            serial: serial.grouped(),
            fragment,
        });
    }

    if printed.is_empty() {
        let slips = filter
            .number
            .map(|number| slip::list_by_voter(ctx.conn, id, number))
            .transpose()?
            .unwrap_or_default();
        let was_sent = slips.iter().any(|slip| slip.void_at.is_none() && slip.sent.is_some());
        return Err(if was_sent { Refusal::SlipSent } else { Refusal::NoSlips }.into());
    }

    let has_credentials = printed.iter().any(|slip| slip.fragment.is_some());
    if has_credentials {
        slip_origins::record(ctx, id, origin)?;
    }
    let caller_id = &access.caller().account;
    if has_credentials && !slip::has_exported_credentials(ctx.conn, id, caller_id)? {
        slip::record_credential_export(ctx.conn, id, caller_id)?;
    }

    let action = if has_credentials { Action::LookedAtCredentials } else { Action::SlipsPrinted };
    audit::record_in_community(ctx, access, action, id, &[("slips", printed.len().into())])?;
    Ok(printed)
}
