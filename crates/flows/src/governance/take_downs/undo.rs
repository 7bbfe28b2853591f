//! Undoes a take-down (恢复) by restoring the text from its encrypted copy. Owners can still see that
//! it was taken down, and who restored it.
//!
//! Restoring a text publishes it, so nobody can undo a superior's take-down, and the committee can
//! only correct a recent mistake.

use yepiao_assembly::board::Content;
use yepiao_assembly::list;
use yepiao_assembly::relay::Enterer;
use yepiao_store::accounts::community;
use yepiao_store::governance::take_down::{self, Scope, Subject, TakeDownRow};
use yepiao_store::governance::{board as board_rows, named_list};

use crate::accounts::prelude::*;
use crate::accounts::{committee, relay};
use crate::base::expiry::add_days;
use crate::base::limits::UNDO_TAKE_DOWN_DAYS;
use crate::governance::take_downs::copies::{self, COPY_COLUMN, Original};
use crate::governance::take_downs::hide::REMOVED_TEXT;
use crate::governance::take_downs::list_in_effect;
use crate::governance::{board, issues, lists};

/// The first moment at which the chair and the members can no longer undo their own take-down.
pub(super) fn find_staff_limit(row: &TakeDownRow) -> Timestamp {
    add_days(row.taken_at, UNDO_TAKE_DOWN_DAYS)
}

fn may_undo(role: Enterer, row: &TakeDownRow, now: Timestamp) -> bool {
    match role {
        // The operator may not read the copies, and so publishes only what an operator took down.
        Enterer::Operator => row.taken_by == Enterer::Operator,
        Enterer::Supervisor => row.taken_by != Enterer::Operator,
        Enterer::Chair
        | Enterer::Member
        | Enterer::Staff
        | Enterer::Director
        | Enterer::CommitteeMember => {
            matches!(
                row.taken_by,
                Enterer::Chair | Enterer::Member | Enterer::Director | Enterer::CommitteeMember
            ) && now < find_staff_limit(row)
        }
    }
}

/// Whether a take-down can be undone directly. Replaced text must be edited again instead, and a
/// result's title is restored together with its list.
fn is_reversible(row: &TakeDownRow) -> bool {
    row.scope != Scope::Replaced && (row.subject, row.scope) != (Subject::Entry, Scope::Everything)
}

/// Lists the roles that can undo a take-down now, assuming that it is the latest one in effect.
pub(super) fn list_who_may_undo(row: &TakeDownRow, now: Timestamp) -> Vec<Enterer> {
    let is_possible = row.undone_at.is_none() && row.erase_at.is_some() && is_reversible(row);
    let roles = [Enterer::Chair, Enterer::Member, Enterer::Supervisor, Enterer::Operator];
    roles.into_iter().filter(|role| is_possible && may_undo(*role, row, now)).collect()
}

/// Returns the caller's role if they can undo this take-down. The community must be locked.
fn check_undo(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    row: &TakeDownRow,
) -> Result<Enterer> {
    let role = relay::find_role(ctx, access.community(), &access.caller().account)?;
    if !may_undo(role, row, ctx.now) {
        return Err(Refusal::UndoNotAllowed.into());
    }

    if matches!(row.subject, Subject::List | Subject::Comment | Subject::Petition) {
        named_list::lock(ctx.conn, access.community(), &NamedListId::new(&row.subject_id))?;
    }
    let is_newest = list_in_effect(ctx, &row.subject_id, row.part)?
        .last()
        .is_some_and(|newest| newest.id == row.id);
    if is_newest && is_reversible(row) { Ok(role) } else { Err(Refusal::TakeDownStays.into()) }
}

/// Opens the text that undoing would publish, and records the access. Only somebody who could
/// publish it may read it here.
pub fn load_text_and_log_access(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &TakeDownId,
) -> Result<Original> {
    committee::check_not_under_recall(ctx, access)?;
    community::lock(ctx.conn, access.community())?;
    let row = take_down::by_id(ctx.conn, access.community(), id)?.ok_or(Error::NotFound)?;
    check_undo(ctx, access, &row)?;
    Ok(copies::open_and_log_access(ctx, access, &row)?.original)
}

/// Restores the content that a take-down removed. Repeating this has no effect.
pub fn undo(ctx: &mut Context<'_>, access: &CommunityAccess, id: &TakeDownId) -> Result<()> {
    committee::check_not_under_recall(ctx, access)?;
    let community = access.community();
    // This lock guards entries, replies and the copies.
    community::lock(ctx.conn, community)?;
    let row = take_down::by_id(ctx.conn, community, id)?.ok_or(Error::NotFound)?;
    if row.undone_at.is_some() {
        return Ok(());
    }

    let role = check_undo(ctx, access, &row)?;
    restore_content(ctx, access, role, &row)?;

    // Petitions are not logged, because the chair can read the audit log.
    if row.subject == Subject::Petition {
        return Ok(());
    }
    let details = [
        ("subject", row.subject.as_str().into()),
        ("number", row.part.into()),
        ("scope", row.scope.as_str().into()),
    ];
    audit::record_in_community(ctx, access, Action::TakeDownUndone, &row.subject_id, &details)
}

fn restore_content(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    role: Enterer,
    row: &TakeDownRow,
) -> Result<()> {
    let Original { text, frozen, fields, .. } = copies::open(ctx, &row.id)?.original;
    take_down::mark_undone(ctx.conn, &row.id, ctx.now, role)?;

    let id = row.subject_id.as_str();
    match row.subject {
        Subject::Entry => {
            restore_entry(ctx, &BoardEntryId::new(id), &frozen.ok_or(Refusal::TakeDownStays)?)
        }
        Subject::List => {
            let fields = fields.ok_or(Refusal::TakeDownStays)?;
            restore_list(ctx, access, role, &NamedListId::new(id), &fields)
        }
        Subject::Comment => {
            let comment = named_list::find_comment(ctx.conn, &NamedListId::new(id), row.part)?
                .ok_or(Error::NotFound)?;
            let answer = fields.ok_or(Refusal::TakeDownStays)?;
            Ok(named_list::set_answer(ctx.conn, &comment.id, &answer)?)
        }
        Subject::Petition => {
            let mut list = lists::load_unchecked(ctx, access.community(), &NamedListId::new(id))?;
            if list.content.text != REMOVED_TEXT {
                return Err(Refusal::TakeDownStays.into());
            }
            list.content.text = text;
            list.save(ctx)
        }
        Subject::Issue => {
            issues::restore_reply_text(ctx, access.community(), &IssueId::new(id), row.part, text)
        }
    }
}

fn restore_entry(ctx: &mut Context<'_>, id: &BoardEntryId, frozen: &str) -> Result<()> {
    let content: Content = column::from_json(COPY_COLUMN, frozen)?;
    // The only take-down that can still be in effect is an earlier one of the entry's files.
    let files_taken_down_at = list_in_effect(ctx, id, 0)?.last().map(|earlier| earlier.taken_at);
    Ok(board_rows::put_back(ctx.conn, id, &content.title, frozen, files_taken_down_at)?)
}

fn restore_list(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    role: Enterer,
    id: &NamedListId,
    fields: &str,
) -> Result<()> {
    let mut list = lists::load_unchecked(ctx, access.community(), id)?;
    let (content, cancel_reason): (list::Content, Option<String>) =
        column::from_json(COPY_COLUMN, fields)?;
    let restores_title = content.title != list.content.title;

    list.content = content;
    // The list may have been cancelled since.
    list.row.cancel_reason = cancel_reason.or_else(|| list.row.cancel_reason.take());
    list.save(ctx)?;
    if restores_title { restore_results(ctx, access, role, id) } else { Ok(()) }
}

/// Restores the board entries that were regenerated without the list's title.
fn restore_results(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    role: Enterer,
    list: &NamedListId,
) -> Result<()> {
    let community = access.community();
    let link = format!("lists/{list}");
    let mut rows =
        take_down::page(ctx.conn, community, &[Subject::Entry], copies::AFTER_ALL_IDS, i64::MAX)?;
    rows.retain(|row| row.scope == Scope::Everything && row.undone_at.is_none());

    for row in rows {
        let figures =
            board::load_entry(ctx, community, &BoardEntryId::new(&row.subject_id))?.figures()?;
        if figures.is_some_and(|figures| figures.link.as_ref() == Some(&link)) {
            restore_content(ctx, access, role, &row)?;
        }
    }
    Ok(())
}
