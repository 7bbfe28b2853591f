//! Reads who answered which objection from the audit log, because an objection keeps neither its
//! earlier answers nor their authors.

use yepiao_store::accounts::audit;
use yepiao_store::voting::objection::ObjectionDecision;

use crate::voting::convening::prelude::*;

pub(super) struct LoggedAnswer {
    pub(super) objection: i64,
    pub(super) is_rejection: bool,
    pub(super) by: AccountId,
    pub(super) at: Timestamp,
}

#[derive(Deserialize)]
struct Details {
    number: i64,
    decision: ObjectionDecision,
}

/// Lists every answer that was given in a poll, oldest first.
pub(super) fn list_answers(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<LoggedAnswer>> {
    let action = Action::ObjectionAnswered.as_str();
    let mut entries =
        audit::list_actions_on(ctx.conn, &poll.row.community_id, action, &poll.row.id)?;
    entries.sort_by_key(|entry| entry.seq);

    let mut answers = Vec::new();
    for entry in entries {
        let Some(by) = entry.account_id else { continue };
        let details: Details = column::from_json("audit_entries.details", &entry.details)?;
        let is_rejection = details.decision == ObjectionDecision::Rejected;
        answers.push(LoggedAnswer { objection: details.number, is_rejection, by, at: entry.at });
    }
    Ok(answers)
}
