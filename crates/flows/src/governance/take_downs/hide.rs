//! Removes each kind of public text from its row, preserving the parts that must stay public.
//!
//! A board entry keeps its number, category, dates, digest and financial figures, and any meeting's
//! title, attendance and votes. The remaining figures can no longer be verified against the digest.

use std::mem;

use yepiao_assembly::board::{Content, Origin, Remainder};
use yepiao_assembly::list::{self, Purpose};
use yepiao_assembly::meeting::words;
use yepiao_election::package::Annex;
use yepiao_store::accounts::community;
use yepiao_store::governance::board::{self as board_rows, EntryState};
use yepiao_store::governance::take_down::{Scope, Subject};
use yepiao_store::governance::{meeting, named_list};

use crate::accounts::access::IssueAccess;
use crate::accounts::prelude::*;
use crate::governance::board::{self, PostedEntry};
use crate::governance::issues::handle;
use crate::governance::lists::comments::{self, CommentAnswer};
use crate::governance::lists::{self, NamedList};
use crate::governance::take_downs::copies::{COPY_COLUMN, Original};
use crate::governance::take_downs::{Moderator, TextLocation, list_in_effect};
use crate::governance::{meetings, petitions};

/// The placeholder that replaces a removed text on every page and printout.
pub(super) const REMOVED_TEXT: &str = "（已撤下）";
const REMOVED_TITLE: &str = "（标题已撤下）";

/// Takes down an entry of the board, or only its files.
pub(super) fn hide_entry(
    ctx: &mut Context<'_>,
    moderator: &Moderator<'_>,
    id: &BoardEntryId,
    scope: Scope,
) -> Result<Vec<Annex>> {
    community::lock(ctx.conn, moderator.access.community())?;
    let PostedEntry { row, content, .. } =
        board::load_entry(ctx, moderator.access.community(), id)?;
    let Some(content) = content else { return Ok(Vec::new()) };
    let annexes =
        if row.state == EntryState::Posted { content.annexes.clone() } else { Vec::new() };
    let only_files = scope == Scope::Files;
    if only_files && annexes.is_empty() {
        return Ok(annexes);
    }

    let remainder = match row.origin {
        Origin::Result | Origin::Setting => return Err(Refusal::ResultStays.into()),
        // This entry says who is on the committee, so the committee cannot take it down on its own.
        Origin::Term if !moderator.is_independent() => {
            return Err(Refusal::TakeDownNeedsSupervisor.into());
        }
        Origin::Meeting => Remainder {
            title: content.title.clone(),
            text: describe_votes(ctx, moderator, id)?,
            ..content.to_remainder()
        },
        Origin::Typed | Origin::Term => content.to_remainder(),
    };

    let original = Original { annexes: annexes.clone(), ..copy_entry(ctx, id, &content)? };
    moderator.save_copy(ctx, &TextLocation(Subject::Entry, id, 0), scope, original)?;
    if only_files {
        board_rows::take_files_down(ctx.conn, id, ctx.now)?;
    } else {
        board::replace_content(ctx, id, &remainder)?;
    }

    let details = [("only_files", only_files.into())];
    audit::record_in_community(ctx, moderator.access, Action::BoardTakenDown, id, &details)?;
    Ok(annexes)
}

fn copy_entry(ctx: &mut Context<'_>, id: &BoardEntryId, content: &Content) -> Result<Original> {
    let text = [content.text.as_str(), &content.signature, &content.date].join("\n");
    Ok(Original {
        frozen: board_rows::find_content(ctx.conn, id)?,
        ..Original::of_text(content.title.clone(), text)
    })
}

/// Summarizes the attendance and votes of the meeting behind this entry, without names or free
/// text.
fn describe_votes(
    ctx: &mut Context<'_>,
    moderator: &Moderator<'_>,
    entry: &BoardEntryId,
) -> Result<String> {
    let rows = meeting::page(ctx.conn, moderator.access.community(), "9999-12-31", "", i64::MAX)?;
    let Some(row) = rows.into_iter().find(|row| row.notice_entry.as_ref() == Some(entry)) else {
        return Ok(String::new());
    };
    let Some(minutes) = meetings::load_meeting(ctx, moderator.access, &row.id)?.minutes else {
        return Ok(String::new());
    };

    let mut lines = vec![words::describe_attendance(&minutes)];
    for (number, resolution) in (1_usize..).zip(&minutes.resolutions) {
        lines.push(format!("第 {number} 项：{}", words::describe_verdict(&minutes, resolution)));
    }
    Ok(lines.join("\n"))
}

/// Takes down a list's attachments and, depending on `scope`, its text, title and questions. The
/// totals stay public.
pub(super) fn hide_list(
    ctx: &mut Context<'_>,
    moderator: &Moderator<'_>,
    id: &NamedListId,
    scope: Scope,
) -> Result<Vec<Annex>> {
    let mut list = lists::lock_for_staff(ctx, moderator.access, id)?;
    list.row.published_at.ok_or(Error::NotFound)?;
    // Without its title, a result no longer says what was decided.
    if scope == Scope::Everything && !moderator.is_independent() {
        return Err(Refusal::TakeDownNeedsSupervisor.into());
    }

    let earlier_content = list.content.clone();
    let earlier_reason = list.row.cancel_reason.clone();
    let annexes = mem::take(&mut list.content.annexes);
    if scope != Scope::Files {
        for text in [&mut list.content.text]
            .into_iter()
            .chain(&mut list.row.cancel_reason)
            .filter(|text| !text.is_empty())
        {
            REMOVED_TEXT.clone_into(text);
        }
    }
    if scope == Scope::Everything {
        hide_questions(list.row.purpose, &mut list.content);
    }
    if list.content == earlier_content && list.row.cancel_reason == earlier_reason {
        return Ok(annexes);
    }

    // A cancellation reason can be added and taken down later. The notice must then still say that
    // the title was removed.
    let is_title_removed =
        list_in_effect(ctx, id, 0)?.iter().any(|earlier| earlier.scope == Scope::Everything);
    let location = TextLocation(Subject::List, id, 0);
    let recorded_scope = if is_title_removed { Scope::Everything } else { scope };
    let original = copy_list(earlier_content, earlier_reason)?;
    moderator.save_copy(ctx, &location, recorded_scope, original)?;

    list.save(ctx)?;
    if scope == Scope::Everything && !is_title_removed {
        rewrite_results(ctx, moderator, &list)?;
    }
    moderator.log(ctx, &location, scope)?;
    Ok(annexes)
}

fn hide_questions(purpose: Purpose, content: &mut list::Content) {
    REMOVED_TITLE.clone_into(&mut content.title);
    for (number, question) in (1_usize..).zip(&mut content.questions) {
        if purpose == Purpose::SignedVote {
            // A recorded vote's question repeats the title, and its options are fixed.
            REMOVED_TITLE.clone_into(&mut question.text);
        } else {
            question.text = format!("问题 {number}");
            question.options =
                (1..=question.options.len()).map(|option| format!("选项 {option}")).collect();
        }
    }
}

fn copy_list(content: list::Content, cancel_reason: Option<String>) -> Result<Original> {
    let fields = Some(column::to_json(COPY_COLUMN, &(&content, &cancel_reason))?);
    let mut lines = vec![content.text];
    lines.extend(
        content
            .questions
            .iter()
            .map(|question| format!("{}：{}", question.text, question.options.join("；"))),
    );
    lines.extend(cancel_reason.map(|reason| format!("取消的原因：{reason}")));
    Ok(Original {
        annexes: content.annexes,
        fields,
        ..Original::of_text(content.title, lines.join("\n"))
    })
}

/// Regenerates a list's results on the board with the same totals, but without the removed title
/// and questions.
fn rewrite_results(
    ctx: &mut Context<'_>,
    moderator: &Moderator<'_>,
    list: &NamedList,
) -> Result<()> {
    let community = moderator.access.community();
    let link = format!("lists/{}", list.row.id);
    for (id, content) in board::list_results(ctx, community)? {
        if content.link.as_ref() == Some(&link) {
            let original = copy_entry(ctx, &id, &content)?;
            let entry_location = TextLocation(Subject::Entry, &id, 0);
            moderator.save_copy(ctx, &entry_location, Scope::Everything, original)?;
            let (title, text) = lists::ending::write_entry(ctx, list)?;
            board::replace_content(ctx, &id, &Remainder { title, text, ..content.to_remainder() })?;
        }
    }
    Ok(())
}

/// Takes down a published comment and the reason given in its answer. The decision stays public.
pub(super) fn hide_comment(
    ctx: &mut Context<'_>,
    moderator: &Moderator<'_>,
    list: &NamedListId,
    number: i64,
) -> Result<()> {
    let list = lists::lock_for_staff(ctx, moderator.access, list)?;
    let (_, published) = comments::list_published(ctx, &list)?;
    let comment = published
        .into_iter()
        .find(|comment| comment.row.number == number)
        .ok_or(Error::NotFound)?;
    let mut answer = comment.answer.ok_or(Error::NotFound)?;
    if answer.text == REMOVED_TEXT && answer.reason.is_none() {
        return Ok(());
    }

    let location = TextLocation(Subject::Comment, &list.row.id, number);
    let fields = Some(column::to_json(COPY_COLUMN, &answer)?);
    let original = Original { fields, ..copy_answer(number, &answer) };
    moderator.save_copy(ctx, &location, Scope::Text, original)?;

    REMOVED_TEXT.clone_into(&mut answer.text);
    answer.reason = None;
    let json = column::to_json("list_comments.answer", &answer)?;
    named_list::set_answer(ctx.conn, &comment.row.id, &json)?;
    moderator.log(ctx, &location, Scope::Text)
}

pub(super) fn copy_answer(number: i64, answer: &CommentAnswer) -> Original {
    let decision = if answer.is_adopted { "采纳" } else { "不采纳" };
    let text = format!(
        "{}\n答复：{decision}。{}",
        answer.text,
        answer.reason.as_deref().unwrap_or_default()
    );
    Original::of_text(format!("第 {number} 条意见"), text)
}

/// Takes down the text that a petition's initiator wrote. Its kind and its signatures stay. There
/// is no audit entry, because the chair reads the audit log.
pub(super) fn hide_petition(
    ctx: &mut Context<'_>,
    moderator: &Moderator<'_>,
    id: &NamedListId,
) -> Result<()> {
    // Check this before loading the petition, so that the committee cannot test whether an id
    // exists.
    if !moderator.is_independent() {
        return Err(Refusal::TakeDownNeedsSupervisor.into());
    }

    petitions::load_petition(ctx, moderator.access.community(), id)?;
    let mut list = lists::lock_unchecked(ctx, moderator.access.community(), id)?;
    if list.content.text.is_empty() || list.content.text == REMOVED_TEXT {
        return Ok(());
    }

    let original = Original::of_text(
        list.content.title.clone(),
        mem::replace(&mut list.content.text, REMOVED_TEXT.to_owned()),
    );
    moderator.save_copy(ctx, &TextLocation(Subject::Petition, id, 0), Scope::Text, original)?;
    list.save(ctx)
}

/// Takes down a reply's text. Its date, its author and whether it closed the issue stay public.
pub(super) fn hide_reply(
    ctx: &mut Context<'_>,
    moderator: &Moderator<'_>,
    issue: &str,
    position: i64,
) -> Result<()> {
    let access = IssueAccess::from(moderator.access);
    let number = issue.parse().ok().ok_or(Error::NotFound)?;
    let row = handle::lock_issue(ctx, &access, number)?;
    let id = row.id.clone();
    let Some(text) = handle::remove_reply_text(ctx, &access, row, position)? else { return Ok(()) };

    let original = Original::of_text(format!("议事厅第 {number} 号的第 {position} 条答复"), text);
    moderator.save_copy(ctx, &TextLocation(Subject::Issue, &id, position), Scope::Text, original)
}
