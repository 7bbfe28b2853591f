//! Removes each kind of public text from its row, and says what has to stay.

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
use crate::accounts::audit::{self, Action};
use crate::base::column;
use crate::governance::board::{self, PostedEntry};
use crate::governance::issues::handle;
use crate::governance::lists::comments::{self, CommentAnswer};
use crate::governance::lists::{self, NamedList};
use crate::governance::take_downs::copies::{COPY_COLUMN, Original};
use crate::governance::take_downs::{Act, Place, list_standing};
use crate::governance::{meetings, petitions};
use crate::{Context, Error, Refusal, Result};

/// The placeholder that replaces a removed text on every page and printout.
pub(super) const GONE: &str = "（已撤下）";
const TITLE_GONE: &str = "（标题已撤下）";

/// Takes down an entry of the board, or only its files.
pub(super) fn hide_entry(
    ctx: &mut Context<'_>,
    act: &Act<'_>,
    id: &str,
    scope: Scope,
) -> Result<Vec<Annex>> {
    community::lock(ctx.conn, act.access.community())?;
    let PostedEntry { row, content, .. } = board::load_entry(ctx, act.access.community(), id)?;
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
        Origin::Term if !act.is_independent() => {
            return Err(Refusal::TakeDownNeedsSupervisor.into());
        }
        Origin::Meeting => Remainder {
            title: content.title.clone(),
            text: describe_votes(ctx, act, id)?,
            ..content.to_remainder()
        },
        Origin::Typed | Origin::Term => content.to_remainder(),
    };

    let original = Original { annexes: annexes.clone(), ..copy_entry(ctx, id, &content)? };
    act.keep_copy(ctx, &Place(Subject::Entry, id, 0), scope, original)?;
    if only_files {
        board_rows::take_files_down(ctx.conn, id, ctx.now)?;
    } else {
        board::replace_content(ctx, id, &remainder)?;
    }

    audit::record_in_community(
        ctx,
        act.access,
        Action::BoardTakenDown,
        id,
        &[("only_files", only_files.into())],
    )?;
    Ok(annexes)
}

fn copy_entry(ctx: &mut Context<'_>, id: &str, content: &Content) -> Result<Original> {
    let text = [content.text.as_str(), &content.signature, &content.date].join("\n");
    Ok(Original {
        frozen: board_rows::find_content(ctx.conn, id)?,
        ..Original::of_text(content.title.clone(), text)
    })
}

/// The attendance and the votes of the meeting whose resolutions this entry published, without any
/// name or typed word.
fn describe_votes(ctx: &mut Context<'_>, act: &Act<'_>, entry: &str) -> Result<String> {
    let rows = meeting::page(ctx.conn, act.access.community(), ("9999-12-31", ""), i64::MAX)?;
    let Some(row) = rows.into_iter().find(|row| row.notice_entry.as_deref() == Some(entry)) else {
        return Ok(String::new());
    };
    let Some(minutes) = meetings::load_meeting(ctx, act.access, &row.id)?.minutes else {
        return Ok(String::new());
    };
    let mut lines = vec![words::describe_attendance(&minutes)];
    for (number, resolution) in (1_usize..).zip(&minutes.resolutions) {
        lines.push(format!("第 {number} 项：{}", words::describe_verdict(&minutes, resolution)));
    }
    Ok(lines.join("\n"))
}

/// Takes down a list's annexes, its text with them, or its title and questions too. The totals
/// stay.
pub(super) fn hide_list(
    ctx: &mut Context<'_>,
    act: &Act<'_>,
    id: &str,
    scope: Scope,
) -> Result<Vec<Annex>> {
    let mut list = lists::lock_for_staff(ctx, act.access, id)?;
    list.row.published_at.ok_or(Error::NotFound)?;
    // Without its title, a result no longer says what was decided.
    if scope == Scope::Everything && !act.is_independent() {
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
            GONE.clone_into(text);
        }
    }
    if scope == Scope::Everything {
        hide_questions(list.row.purpose, &mut list.content);
    }
    if list.content == earlier_content && list.row.cancel_reason == earlier_reason {
        return Ok(annexes);
    }

    // A reason for cancelling can follow a take-down, and the notice must go on saying that the
    // title is gone.
    let is_title_gone =
        list_standing(ctx, id, 0)?.iter().any(|earlier| earlier.scope == Scope::Everything);
    let place = Place(Subject::List, id, 0);
    let recorded_scope = if is_title_gone { Scope::Everything } else { scope };
    act.keep_copy(ctx, &place, recorded_scope, copy_list(earlier_content, earlier_reason)?)?;

    list.save(ctx)?;
    if scope == Scope::Everything && !is_title_gone {
        rewrite_results(ctx, act, &list)?;
    }
    act.log(ctx, &place, scope)?;
    Ok(annexes)
}

fn hide_questions(purpose: Purpose, content: &mut list::Content) {
    TITLE_GONE.clone_into(&mut content.title);
    for (number, question) in (1_usize..).zip(&mut content.questions) {
        if purpose == Purpose::SignedVote {
            // Its question is the title, and its options are the service's.
            TITLE_GONE.clone_into(&mut question.text);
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

/// A result on the board quotes its list's title and questions. Writes it again without them, from
/// the same totals.
fn rewrite_results(ctx: &mut Context<'_>, act: &Act<'_>, list: &NamedList) -> Result<()> {
    let community = act.access.community();
    let link = format!("lists/{}", list.row.id);
    for (id, content) in board::list_results(ctx, community)? {
        if content.link.as_ref() == Some(&link) {
            let original = copy_entry(ctx, &id, &content)?;
            act.keep_copy(ctx, &Place(Subject::Entry, &id, 0), Scope::Everything, original)?;
            let (title, text) = lists::ending::write_entry(ctx, list)?;
            board::replace_content(ctx, &id, &Remainder { title, text, ..content.to_remainder() })?;
        }
    }
    Ok(())
}

/// Takes down a published comment and the reason of its answer. Whether it was adopted stays.
pub(super) fn hide_comment(
    ctx: &mut Context<'_>,
    act: &Act<'_>,
    list: &str,
    number: i64,
) -> Result<()> {
    let list = lists::lock_for_staff(ctx, act.access, list)?;
    let (_, published) = comments::list_published(ctx, &list)?;
    let comment = published
        .into_iter()
        .find(|comment| comment.row.number == number)
        .ok_or(Error::NotFound)?;
    let mut answer = comment.answer.ok_or(Error::NotFound)?;
    if answer.text == GONE && answer.reason.is_none() {
        return Ok(());
    }

    let place = Place(Subject::Comment, &list.row.id, number);
    let fields = Some(column::to_json(COPY_COLUMN, &answer)?);
    act.keep_copy(ctx, &place, Scope::Text, Original { fields, ..copy_answer(number, &answer) })?;

    (answer.text, answer.reason) = (GONE.to_owned(), None);
    named_list::set_answer(
        ctx.conn,
        &comment.row.id,
        &column::to_json("list_comments.answer", &answer)?,
    )?;
    act.log(ctx, &place, Scope::Text)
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
pub(super) fn hide_petition(ctx: &mut Context<'_>, act: &Act<'_>, id: &str) -> Result<()> {
    // Check this before loading the petition, so that the committee cannot test whether an id
    // exists.
    if !act.is_independent() {
        return Err(Refusal::TakeDownNeedsSupervisor.into());
    }

    petitions::load_petition(ctx, act.access.community(), id)?;
    let mut list = lists::lock_unchecked(ctx, act.access.community(), id)?;
    if list.content.text.is_empty() || list.content.text == GONE {
        return Ok(());
    }

    let original = Original::of_text(
        list.content.title.clone(),
        mem::replace(&mut list.content.text, GONE.to_owned()),
    );
    act.keep_copy(ctx, &Place(Subject::Petition, id, 0), Scope::Text, original)?;
    list.save(ctx)
}

/// Takes down a reply to an issue. Its day, its party and whether it closed the issue stay.
pub(super) fn hide_reply(
    ctx: &mut Context<'_>,
    act: &Act<'_>,
    issue: &str,
    position: i64,
) -> Result<()> {
    let access = IssueAccess::from(act.access);
    let number = issue.parse().ok().ok_or(Error::NotFound)?;
    let row = handle::lock_issue(ctx, &access, number)?;
    let id = row.id.clone();
    let Some(text) = handle::remove_reply_text(ctx, &access, row, position)? else { return Ok(()) };
    let original = Original::of_text(format!("议事厅第 {number} 号的第 {position} 条答复"), text);
    act.keep_copy(ctx, &Place(Subject::Issue, &id, position), Scope::Text, original)
}
