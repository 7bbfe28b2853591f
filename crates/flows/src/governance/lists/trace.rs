//! Writes all audit entries and SMS about lists. The staff can read both, so nothing is written
//! here for a petition.

use serde_json::Value;
use yepiao_assembly::list::Purpose;
use yepiao_assembly::message::set::Decision;

use crate::accounts::prelude::*;
use crate::governance::lists::NamedList;
use crate::owners::messages::{self, NewMessage, Topic};
use crate::owners::{rolls, sms_holds};

/// Writes an audit entry for a staff member's action on a list, unless the list is a petition.
pub(crate) fn log_action(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    list: &NamedList,
    action: Action,
    details: &[(&str, Value)],
) -> Result<()> {
    if list.row.purpose == Purpose::Petition {
        return Ok(());
    }
    audit::record_in_community(ctx, access, action, &list.row.id, details)
}

/// Says that somebody entered a response for an owner, so that they can notice a forgery.
pub(super) const LINE_ENTERED: Topic = Topic::Decision(Decision::LineEntered);

/// Whether the SMS about an entered response can be sent now. The SMS provider may not have
/// approved its template yet.
pub fn can_notify_owners(ctx: &mut Context<'_>) -> Result<bool> {
    Ok(ctx.sms.includes(LINE_ENTERED)
        && !sms_holds::list(ctx.conn, ctx.now)?.iter().any(|hold| hold.covers(LINE_ENTERED)))
}

/// Sends an SMS to each of these right holders. Returns whether any was queued.
pub(super) fn notify_holders(
    ctx: &mut Context<'_>,
    list: &NamedList,
    holders: &[OwnerId],
    kind: Topic,
) -> Result<bool> {
    if list.row.purpose == Purpose::Petition || !ctx.sms.includes(kind) {
        return Ok(false);
    }

    let numbers = rolls::load_sms_numbers(ctx, &list.row.community_id, holders)?;
    let mut phones: Vec<&str> =
        numbers.values().flatten().flatten().map(|phone| phone.as_str()).collect();
    phones.sort_unstable();
    phones.dedup();

    let new_messages: Vec<NewMessage<'_>> =
        phones.into_iter().map(|phone| NewMessage::about(kind, Some(phone))).collect();
    Ok(!new_messages.is_empty()
        && !messages::queue_all(ctx, &list.row.community_id, &new_messages)?.is_empty())
}
