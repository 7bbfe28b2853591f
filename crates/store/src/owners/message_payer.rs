//! The budget from which each queued message is paid.

use self::message_payers::dsl;
use crate::BATCH_SIZE;
use crate::base::prelude::*;
use crate::owners::message::MessageStatus;
use crate::owners::sms_count::Share;

// A second definition of `messages`. Diesel allows only 16 columns per table, unless a feature that
// slows compilation is enabled.
diesel::table! {
    #[sql_name = "messages"]
    message_payers (id) {
        id -> Text,
        urgent -> Bool,
        state -> Text,
        at -> BigInt,
        expires_at -> BigInt,
        share -> Text,
        payer_id -> Text,
    }
}

/// Sets the community and the share that pay for these messages.
pub fn set(
    conn: &mut Connection,
    ids: &[&MessageId],
    community: &CommunityId,
    share: Share,
) -> Result<()> {
    for ids in ids.chunks(BATCH_SIZE) {
        let rows = message_payers::table.filter(dsl::id.eq_any(ids.iter().copied()));
        diesel::update(rows).set((dsl::payer_id.eq(community), dsl::share.eq(share))).run(conn)?;
    }
    Ok(())
}

/// The community and the share that pay for a message.
pub fn find(conn: &mut Connection, id: &MessageId) -> Result<(CommunityId, Share)> {
    message_payers::table.find(id).select((dsl::payer_id, dsl::share)).first(conn)
}

/// Whether one of these shares has a message that is being sent, or is due by `due_by`.
pub fn has_due(conn: &mut Connection, shares: &[Share], due_by: Timestamp) -> Result<bool> {
    let rows = message_payers::table
        .filter(dsl::state.eq_any([MessageStatus::Waiting, MessageStatus::Sending]))
        .filter(dsl::urgent.eq_any([true, false]))
        .filter(dsl::at.le(due_by))
        .filter(dsl::share.eq_any(shares.iter().copied()));
    Ok(rows.select(dsl::id).first_optional::<MessageId>(conn)?.is_some())
}

/// Counts a share's unexpired messages in the given states, for one community or for all. Queued
/// notices are excluded, because codes are sent first.
pub fn count_unsent(
    conn: &mut Connection,
    community: Option<&CommunityId>,
    share: Share,
    states: &[MessageStatus],
    now: Timestamp,
) -> Result<i64> {
    let mut total = 0_i64;
    for &state in states {
        let urgencies: &[bool] =
            if state == MessageStatus::Waiting { &[true] } else { &[true, false] };
        let rows = message_payers::table
            .filter(dsl::state.eq(state))
            .filter(dsl::urgent.eq_any(urgencies));
        let rows = rows.filter(dsl::share.eq(share)).filter(dsl::expires_at.gt(now));
        let count: i64 = match community {
            Some(community) => rows.filter(dsl::payer_id.eq(community)).count().get_result(conn)?,
            None => rows.count().get_result(conn)?,
        };
        total = total.saturating_add(count);
    }
    Ok(total)
}
