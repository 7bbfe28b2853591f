//! The budget from which each queued message is paid.

use crate::base::prelude::*;
use crate::base::schema::message_payers::{self, dsl};
use crate::owners::message::MessageStatus;
use crate::owners::sms_count::Share;
use crate::{BATCH_SIZE, Connection, Millis, Result};

/// Sets the estate and the share that pay for these messages.
pub fn set(conn: &mut Connection, ids: &[&str], (estate, share): (&str, Share)) -> Result<()> {
    for ids in ids.chunks(BATCH_SIZE) {
        let rows = message_payers::table.filter(dsl::id.eq_any(ids.iter().copied()));
        diesel::update(rows).set((dsl::payer_id.eq(estate), dsl::share.eq(share))).execute(conn)?;
    }
    Ok(())
}

/// The estate and the share that pay for a message.
pub fn find(conn: &mut Connection, id: &str) -> Result<(String, Share)> {
    Ok(message_payers::table.find(id).select((dsl::payer_id, dsl::share)).first(conn)?)
}

/// Counts the unexpired messages of a share that are in these states, for one estate or for all.
/// Notices that wait are left out, because codes go before them.
pub fn count_unsent(
    conn: &mut Connection,
    (estate, share): (Option<&str>, Share),
    states: &[MessageStatus],
    now: Millis,
) -> Result<i64> {
    let mut total = 0_i64;
    for &state in states {
        let urgencies: &[bool] =
            if state == MessageStatus::Waiting { &[true] } else { &[true, false] };
        let rows = message_payers::table
            .filter(dsl::state.eq(state))
            .filter(dsl::urgent.eq_any(urgencies));
        let rows = rows.filter(dsl::share.eq(share)).filter(dsl::expires_at.gt(now));
        let count: i64 = match estate {
            Some(estate) => rows.filter(dsl::payer_id.eq(estate)).count().get_result(conn)?,
            None => rows.count().get_result(conn)?,
        };
        total = total.saturating_add(count);
    }
    Ok(total)
}
