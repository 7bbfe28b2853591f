//! Comments on a draft. Each is answered, and only then published, without the owner's name.

use std::collections::HashMap;

use serde::{Deserialize, Serialize};

use crate::flows::audit::Action;
use crate::flows::lists::{NamedList, lines, trace};
use crate::flows::{CommunityAccess, Context, Error, Refusal, Result, column, fields};
use crate::store::Millis;
use crate::store::named_list::{self, CommentRow};

const ANSWER_COLUMN: &str = "list_comments.answer";
const MAX_ANSWER_LEN: usize = 1_000;

/// The public answer to a comment.
#[derive(Serialize, Deserialize)]
pub(crate) struct Answer {
    /// 采纳.
    pub(crate) is_adopted: bool,
    pub(crate) reason: Option<String>,
    /// The comment as it is published: the owner's words, or a summary if they name somebody.
    pub(crate) text: String,
    pub(crate) at: Millis,
}

pub(crate) struct Comment {
    pub(crate) row: CommentRow,
    /// The owner's words, or the published text for those who may not read them.
    pub(crate) text: String,
    pub(crate) answer: Option<Answer>,
}

/// All comments with their published texts, which are empty until they are answered.
fn load(ctx: &mut Context<'_>, list: &NamedList) -> Result<Vec<Comment>> {
    let mut comments = Vec::new();
    for row in named_list::comments(ctx.conn, &list.row.id)? {
        let answer: Option<Answer> = row.answer.as_deref().map(|text| column::from_json(ANSWER_COLUMN, text)).transpose()?;
        comments.push(Comment { row, text: answer.as_ref().map(|answer| answer.text.clone()).unwrap_or_default(), answer });
    }
    Ok(comments)
}

/// All comments with the owners' words, unless those are erased.
pub(super) fn load_originals(ctx: &mut Context<'_>, list: &NamedList) -> Result<Vec<Comment>> {
    let mut comments = load(ctx, list)?;
    if comments.is_empty() {
        return Ok(comments);
    }
    let rows: HashMap<i64, _> = named_list::lines(ctx.conn, &list.row.id)?.into_iter().map(|row| (row.number, row)).collect();
    for comment in &mut comments {
        if let Some(row) = rows.get(&comment.row.number)
            && let Some(remark) = lines::open_content(ctx, row)?.statement.comment
        {
            comment.text = remark.text;
        }
    }
    Ok(comments)
}

/// Returns the comments for the staff, and logs who read them.
pub(crate) fn read(ctx: &mut Context<'_>, access: &CommunityAccess, list: &NamedList) -> Result<Vec<Comment>> {
    let comments = load_originals(ctx, list)?;
    if !comments.is_empty() {
        trace::record(ctx, access, list, Action::LookedAtLines, &[("what", "comments".into())])?;
    }
    Ok(comments)
}

/// Returns how many comments were received, and the answered ones.
pub(crate) fn list_published(ctx: &mut Context<'_>, list: &NamedList) -> Result<(usize, Vec<Comment>)> {
    let comments = load(ctx, list)?;
    Ok((comments.len(), comments.into_iter().filter(|comment| comment.answer.is_some()).collect()))
}

/// An answer, as entered.
pub(crate) struct AnswerInput {
    pub(crate) is_adopted: bool,
    pub(crate) reason: String,
    pub(crate) summary: String,
}

/// Answers a comment of a locked list. An answer can be corrected, so that a name that was published by mistake can be taken out.
pub(crate) fn answer(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    list: &NamedList,
    number: i64,
    input: &AnswerInput,
) -> Result<Comment> {
    list.check_not_erased(ctx)?;
    let comment = load_originals(ctx, list)?.into_iter().find(|comment| comment.row.number == number).ok_or(Error::NotFound)?;
    let validate = |field, text: &str, is_needed: bool| -> Result<Option<String>, Refusal> {
        (is_needed || !fields::is_blank(text)).then(|| fields::text(field, text, MAX_ANSWER_LEN)).transpose()
    };
    let (reason, summary) = (validate("reason", &input.reason, !input.is_adopted), validate("summary", &input.summary, false));
    fields::accept_all!(reason, summary);
    let answer =
        Answer { is_adopted: input.is_adopted, reason, text: summary.unwrap_or_else(|| comment.text.clone()), at: ctx.now };
    named_list::set_answer(ctx.conn, &comment.row.id, &column::to_json(ANSWER_COLUMN, &answer)?)?;
    trace::record(ctx, access, list, Action::CommentAnswered, &[("number", number.into())])?;
    Ok(Comment { answer: Some(answer), ..comment })
}
