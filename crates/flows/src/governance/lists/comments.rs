//! Owners' comments on a draft document. A comment is published only after it is answered, and
//! without the owner's name.

use yepiao_assembly::list::Purpose;
use yepiao_assembly::message::set::Decision;
use yepiao_assembly::spelling::mention::Person;
use yepiao_store::governance::named_list::{self, CommentRow};

use crate::accounts::prelude::*;
use crate::base::statement;
use crate::governance::lists::lines::RankedLine;
use crate::governance::lists::{NamedList, lines, trace};
use crate::governance::take_downs;
use crate::owners::messages::Topic;

const ANSWER_COLUMN: &str = "list_comments.answer";
const MAX_ANSWER_LEN: usize = 1_000;

/// The public answer to a comment.
#[derive(Serialize, Deserialize)]
pub struct CommentAnswer {
    /// Whether the comment was adopted (采纳).
    pub is_adopted: bool,
    pub reason: Option<String>,
    /// The published text of the comment: the original, or a summary if the original names a
    /// person.
    pub text: String,
    pub at: Timestamp,
}

pub struct Comment {
    pub row: CommentRow,
    /// The original text, or the published text if the caller may not read the original.
    pub text: String,
    pub answer: Option<CommentAnswer>,
}

impl Comment {
    /// The comment with its published text. That text is empty until the comment is answered.
    fn from_row(row: CommentRow) -> Result<Self> {
        let answer: Option<CommentAnswer> =
            row.answer.as_deref().map(|text| column::from_json(ANSWER_COLUMN, text)).transpose()?;
        Ok(Self { row, text: answer.as_ref().map_or_default(|answer| answer.text.clone()), answer })
    }
}

fn parse_comments(rows: Vec<CommentRow>) -> Result<Vec<Comment>> {
    rows.into_iter().map(Comment::from_row).collect()
}

/// The comments in these responses, with their original text.
pub(super) fn load_for_responses(
    ctx: &mut Context<'_>,
    list: &NamedList,
    lines: &[RankedLine],
) -> Result<Vec<Comment>> {
    let mut comments = Vec::new();
    for line in lines.iter().filter(|_| list.row.purpose == Purpose::Comments) {
        if let Some(remark) = &line.content.statement.comment
            && let Some(row) = named_list::find_comment(ctx.conn, &list.row.id, line.row.number)?
        {
            comments.push(Comment { text: remark.text.clone(), ..Comment::from_row(row)? });
        }
    }
    Ok(comments)
}

/// Loads all comments with their original text. After erasure, only the published text remains.
fn load_originals(ctx: &mut Context<'_>, list: &NamedList) -> Result<Vec<Comment>> {
    let mut comments = parse_comments(named_list::list_comments_in_order(ctx.conn, &list.row.id)?)?;
    if comments.is_empty() {
        return Ok(comments);
    }

    let rows: HashMap<i64, _> = named_list::list_responses_in_order(ctx.conn, &list.row.id)?
        .into_iter()
        .map(|row| (row.number, row))
        .collect();
    for comment in &mut comments {
        if let Some(row) = rows.get(&comment.row.number)
            && let Some(remark) = lines::decrypt_content(ctx, row)?.statement.comment
        {
            comment.text = remark.text;
        }
    }
    Ok(comments)
}

/// Returns the original comments for staff, and records the access in the audit log.
pub fn load_and_log_access(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    list: &NamedList,
) -> Result<Vec<Comment>> {
    let comments = load_originals(ctx, list)?;
    if !comments.is_empty() {
        let details = [("what", "comments".into())];
        trace::log_action(ctx, access, list, Action::LookedAtLines, &details)?;
    }
    Ok(comments)
}

/// Returns the number of comments received, and the comments that have an answer.
pub fn list_published(ctx: &mut Context<'_>, list: &NamedList) -> Result<(usize, Vec<Comment>)> {
    let answered = parse_comments(named_list::list_answered_comments(ctx.conn, &list.row.id)?)?;
    // Every response is a comment, but after erasure only the answered comments remain.
    let line_count = if list.row.purpose == Purpose::Comments {
        named_list::count_lines(ctx.conn, &list.row.id)?
    } else {
        0
    };
    Ok((usize::try_from(line_count)?.max(answered.len()), answered))
}

/// The staff's answer to a comment, before validation.
pub struct AnswerInput {
    pub is_adopted: bool,
    pub reason: String,
    pub summary: String,
}

/// Answers a comment on a locked list. An answer can be replaced, for example to remove a name that
/// was published by mistake.
pub fn answer_comment(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    list: &NamedList,
    number: i64,
    input: &AnswerInput,
) -> Result<Comment> {
    list.check_not_erased(ctx)?;
    let mut comment = Comment::from_row(
        named_list::find_comment(ctx.conn, &list.row.id, number)?.ok_or(Error::NotFound)?,
    )?;

    let mut author = Person::default();
    let mut author_keys = Vec::new();
    if let Some(row) = named_list::find_line(ctx.conn, &list.row.id, &comment.row.id)? {
        let content = lines::decrypt_content(ctx, &row)?;
        author_keys = content.signers().0.to_vec();
        for name in &content.names {
            author.add_name(name);
        }
        for unit in &content.units {
            author.add_flat(unit);
        }
        if let Some(remark) = content.statement.comment {
            author.add_numbers(&remark.text);
            comment.text = remark.text;
        }
    }

    let validate = |field, text: &str, is_needed: bool| -> Result<Option<String>, Refusal> {
        (is_needed || !fields::is_blank(text))
            .then(|| fields::text(field, text, MAX_ANSWER_LEN))
            .transpose()
    };
    let reason = validate("reason", &input.reason, !input.is_adopted);
    let summary = validate("summary", &input.summary, false);
    fields::accept_all!(reason, summary);

    let answer = CommentAnswer {
        is_adopted: input.is_adopted,
        reason,
        text: summary.unwrap_or_else(|| comment.text.clone()),
        at: ctx.now,
    };
    statement::check_summary(&author, "summary", &answer.text)?;
    statement::check_answer(&author, "reason", answer.reason.as_deref().unwrap_or_default())?;

    if let Some(earlier) = &comment.answer {
        take_downs::keep_replaced_answer(ctx, access, list, number, earlier, &answer)?;
    } else {
        trace::notify_holders(ctx, list, &author_keys, Topic::Decision(Decision::IssueAnswered))?;
    }

    named_list::set_answer(ctx.conn, &comment.row.id, &column::to_json(ANSWER_COLUMN, &answer)?)?;
    trace::log_action(ctx, access, list, Action::CommentAnswered, &[("number", number.into())])?;
    Ok(Comment { answer: Some(answer), ..comment })
}
