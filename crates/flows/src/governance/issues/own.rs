//! Lets an owner read their own issues, add to them, and withdraw an objection to a list.

use std::cmp::Reverse;

use yepiao_store::accounts::community;
use yepiao_store::governance::issue::{self, IssueState};
use yepiao_store::owners::raiser::StatementKind;

use crate::accounts::prelude::*;
use crate::base::expiry;
use crate::base::statement::Statement;
use crate::governance::issues::{
    HandlingRecord, IssueProgress, approval, decrypt_statement, find_public_issue, load_progress,
    storage_locations,
};
use crate::owners::pass::Owner;
use crate::owners::raisers::{self, Addition};

/// An issue together with the reporter's original statement.
pub struct OwnIssue {
    pub progress: IssueProgress,
    pub statement: Statement,
    pub held_replies: approval::HeldReplies,
}

/// The owner's issues and objections to lists, newest first.
pub fn list_own(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    owner: &Owner,
) -> Result<Vec<OwnIssue>> {
    let ids = raisers::list_own_ids(ctx, community, owner, StatementKind::Issue)?;
    let ids: Vec<IssueId> = ids.into_iter().map(IssueId::new).collect();
    let mut rows = issue::list_by_ids(ctx.conn, &ids.iter().collect::<Vec<_>>())?;
    rows.sort_by_key(|row| Reverse(row.number));

    let open = |row| {
        let statement = decrypt_statement(ctx, &row)?;
        let held_replies = approval::open_held(ctx, &row)?;
        Ok(OwnIssue { progress: load_progress(ctx, row)?, statement, held_replies })
    };
    rows.into_iter().map(open).collect()
}

/// Adds a follow-up to the owner's open issue. Withdrawing an objection closes it permanently.
pub fn add_to_issue(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    owner: &Owner,
    number: i64,
    addition: &Addition,
) -> Result<()> {
    community::lock(ctx.conn, community)?;
    let mut row = find_public_issue(ctx, community, number)?;
    raisers::check_is_own(ctx, community, owner, &row.id)?;
    if addition.withdraws && row.list_id.is_none() {
        return Err(Refusal::Field { field: "withdraws", reason: FieldError::Unknown }.into());
    }
    if row.state == IssueState::Closed {
        return Err(Refusal::StatementClosed.into());
    }

    let mut statement = decrypt_statement(ctx, &row)?;
    addition.append_to(ctx, community, owner, &mut statement)?;
    let [_, text] = statement.seal(ctx, storage_locations(&row.id))?;
    row.text = text;
    row.erase_at = Some(expiry::issue_erasure_time(ctx.now));

    let mut handling_record = HandlingRecord::parse(&row)?;
    let action = if addition.withdraws {
        row.state = IssueState::Closed;
        handling_record.withdrawn_at = Some(ctx.now);
        Action::IssueWithdrawn
    } else {
        handling_record.added_at = Some(ctx.now);
        Action::IssueAddedTo
    };
    row.handling = handling_record.to_json()?;

    issue::save_addition(ctx.conn, &row)?;
    audit::record(ctx, community, None, action, &row.id, &[("number", number.into())])
}
