//! Slips for owners who live elsewhere. The slip's serial is sent by SMS to the phone number on the
//! frozen voter list. The next steps are in [`crate::voting::balloting::casting::remote`].
//!
//! If a credential authority generates the credentials, the service does not have them, so the
//! authority sends these slips itself. As with one-time codes, a phone number that was corrected
//! after the list was frozen is not used. Otherwise staff who can correct numbers could vote in
//! place of owners who do not vote.
//!
//! [`notify_slip_voided`] tells the voter by SMS that such a slip is void. Nobody delivers a
//! replacement to these voters. Without the SMS, they would find out only when the page rejects the
//! serial, perhaps just before voting ends.

use yepiao_assembly::message::kind::Kind;
use yepiao_election::log::opening::Maker;
use yepiao_election::rules::Identification;
use yepiao_store::owners::message::{self, Message};
use yepiao_store::voting::slip::{self, Slip};
use yepiao_store::voting::voter;

use crate::owners::messages::{self, NewMessage};
use crate::voting::balloting::casting::{factor, holders, id_digits};
use crate::voting::balloting::opening::slips::{self, SlipChannel, VoidReason};
use crate::voting::balloting::opening::voters;
use crate::voting::convening::prelude::*;

/// Replaces a voter's slip with a new one and sends its serial by SMS. Returns the message, so that
/// its delivery can be tracked.
pub fn send(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    number: i64,
) -> Result<Message> {
    let id = &poll.row.id;
    poll.check_uses_slips()?;
    poll.check_can_issue()?;
    ctx.sms.check_sends_notices()?;
    let list = voter::find_voter_list(ctx.conn, id)?.ok_or(Refusal::VotersNotFrozen)?;
    if list.made_by != Maker::Service {
        return Err(Refusal::SentByAuthority.into());
    }
    factor::check_level_allowed(&poll.rules, Identification::Sms)?;

    let row = voter::by_number(ctx.conn, id, number)?.ok_or(Error::NotFound)?;
    holders::check_level_usable(ctx, access.community(), &row, Identification::Sms)?;
    let phone = voters::phone(ctx, &row)?.ok_or(Refusal::SlipNeedsPhone)?;
    let holder_keys = holders::parse_holder_keys(&row)?;
    if rolls::is_claimed_number(ctx, access.community(), &holder_keys, &phone)? {
        return Err(Refusal::SlipNeedsRollPhone.into());
    }
    if !id_digits::has_last_four(ctx, access.community(), &row)? {
        return Err(Refusal::SlipNeedsIdNumber.into());
    }

    // Fail if the message would arrive after voting ends: it would be useless, and the voter's
    // current slip would be voided.
    let community = communities::get(ctx, access)?;
    let ends = poll.ends_at();
    if ends
        .is_some_and(|ends| messages::earliest_send_time(ctx, &community, Kind::SlipSent) >= ends)
    {
        return Err(Refusal::SlipTooLate.into());
    }

    let serial =
        slips::replace_slip(ctx, access, poll, number, VoidReason::Other, SlipChannel::Sent)?;
    let serial = serial.grouped();
    let new = NewMessage {
        values: &[("serial", &serial)],
        expires_at: ends,
        ..NewMessage::without_values(Kind::SlipSent, Some(&phone))
    };
    let message_id = messages::queue(ctx, access.community(), &new)?;
    slip::set_message_id(ctx.conn, id, number, &message_id)?;

    let details = [("voter", number.into()), ("message", message_id.as_str().into())];
    audit::record_in_community(ctx, access, Action::SlipSent, id, &details)?;
    message::by_id(ctx.conn, &message_id)?.or_inconsistent(&message_id, "does not exist")
}

/// Notifies a voter that a slip sent by SMS is void, and cancels any queued messages. Nothing is
/// sent if the replacement is also sent by SMS, because that message already says so. The
/// notification contains the last serial that may have been delivered, because that is the one the
/// voter has.
pub(super) fn notify_slip_voided(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    slip: &Slip,
    new_channel: Option<SlipChannel>,
) -> Result<()> {
    if slip.sent.is_none() {
        return Ok(());
    }

    let poll = &slip.poll_id;
    let number = slip.number;
    let mut last = None;
    for sent_slip in
        slip::list_by_voter(ctx.conn, poll, number)?.into_iter().filter(|slip| slip.sent.is_some())
    {
        let cancelled = match &sent_slip.message {
            Some(message) => messages::cancel(ctx, message)?,
            None => false,
        };
        if !cancelled {
            last = Some(sent_slip);
        }
    }
    let Some(last) = last.filter(|_| new_channel != Some(SlipChannel::Sent)) else { return Ok(()) };

    let row = voter::get(ctx.conn, poll, number)?;
    // A failure here must not prevent voiding the slip.
    let phone = voters::phone(ctx, &row).unwrap_or_else(|error| {
        tracing::error!(%error, "a voter's phone number cannot be read");
        None
    });

    let serial = slips::decrypt_serial(ctx, &last)?.grouped();
    let phone = phone.as_ref().map(|phone| phone.as_str());
    let new = NewMessage {
        values: &[("serial", &serial)],
        ..NewMessage::without_values(Kind::SlipVoided, phone)
    };
    messages::queue_all(ctx, access.community(), &[new])?;
    Ok(())
}
