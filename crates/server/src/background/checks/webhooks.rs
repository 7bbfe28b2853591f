//! Checks whether the receivers of webhooks accept their events.

use yepiao_store::accounts::webhook::{self, Webhook};
use yepiao_store::{self as store, Connection, TimeDelta, Timestamp};

use crate::background::checks::database::CHECK_DATABASE_ADVICE;
use crate::background::checks::finding::Subject;
use crate::background::checks::{Finding, Level, Topic};

const SUBJECT: Subject<'static> = Subject(Topic::Alerts, ["事件推送", "event webhooks"]);

/// Only failed checks alert the operator, and a receiver's short outage needs no action.
const TOLERATED_OUTAGE: TimeDelta = TimeDelta::days(1);

/// Returns `None` if there is no webhook.
pub(super) fn check(conn: &mut Connection, now: Timestamp) -> Option<Finding> {
    describe(conn, now).unwrap_or_else(|error| Some(SUBJECT.failed(&error, CHECK_DATABASE_ADVICE)))
}

fn describe(conn: &mut Connection, now: Timestamp) -> store::Result<Option<Finding>> {
    let total = webhook::count(conn)?;
    if total == 0 {
        return Ok(None);
    }

    let failing = webhook::list_failing(conn)?;
    let count = failing.len();
    let Some(Webhook { id, community_id, origin, failure, failing_since, .. }) = failing.first()
    else {
        let state = [format!("{total} 个接收地址都没有出错"), format!("0 of {total} failing")];
        return Ok(Some(SUBJECT.good(state).in_english("No webhook is failing")));
    };

    let failure = failure.as_deref().unwrap_or_default();
    let is_lasting = failing_since.is_some_and(|since| now - since >= TOLERATED_OUTAGE);
    let path = format!("/api/v1/communities/{community_id}/webhooks/{id}");

    Ok(Some(SUBJECT.finding(
        if is_lasting { Level::Bad } else { Level::Note },
        [
            format!("{total} 个接收地址里有 {count} 个收不到，最久的是 {origin}（{failure}）。"),
            format!("{count} of {total} failing, the longest at {origin} ({failure}). "),
        ],
        [
            format!(
                "表决不受影响，事件也不会丢。请联系接收方，修好后调用 POST {path}/retry；不再需要的，请删除"
            ),
            format!(
                "Voting is not affected, and no event is lost. Have the receiver repaired and call \
                 POST {path}/retry, or delete the webhook"
            ),
        ],
    )))
}
