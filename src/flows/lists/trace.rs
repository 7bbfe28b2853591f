//! Everything that a list leaves in the audit log and in the list of messages. The staff read both, so a petition leaves nothing.

use serde_json::Value;

use crate::assembly::list::Purpose;
use crate::assembly::message::set::Decision;
use crate::flows::audit::{self, Action};
use crate::flows::lists::NamedList;
use crate::flows::lists::voters::ListVoter;
use crate::flows::messages::{self, Coverage, NewMessage, Topic};
use crate::flows::{CommunityAccess, Context, Result, rolls, sms_holds};

/// Logs what a member of the staff did with a list, or saw of it.
pub(crate) fn record(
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

const LINE_ENTERED: Topic = Topic::Decision(Decision::LineEntered);

/// Whether the message about an entered line would go out now. Only the third set of templates has a text for it, and the provider
/// may not have approved that yet.
pub(crate) fn can_tell_owners(ctx: &mut Context<'_>) -> Result<bool> {
    Ok(ctx.sms == Coverage::Everything && !sms_holds::list(ctx.conn, ctx.now)?.iter().any(|hold| hold.covers(LINE_ENTERED)))
}

/// Tells each right holder of a voter that somebody entered a line for them, so that a forged one is noticed. Returns whether a
/// message was queued.
pub(crate) fn tell_owner(ctx: &mut Context<'_>, list: &NamedList, voter: &ListVoter) -> Result<bool> {
    if list.row.purpose == Purpose::Petition || ctx.sms != Coverage::Everything {
        return Ok(false);
    }
    let numbers = rolls::load_sms_numbers(ctx, &list.row.community_id, &voter.holders)?;
    let mut phones: Vec<&str> = numbers.values().flatten().flatten().map(|phone| phone.as_str()).collect();
    phones.sort_unstable();
    phones.dedup();
    let kind = LINE_ENTERED;
    let new: Vec<NewMessage<'_>> = phones
        .into_iter()
        .map(|phone| NewMessage { kind, phone: Some(phone), values: &[], recipient: None, not_before: 0, expires_at: None })
        .collect();
    Ok(!new.is_empty() && !messages::queue_all(ctx, &list.row.community_id, &new)?.is_empty())
}
