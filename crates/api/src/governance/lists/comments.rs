//! Owners' comments on a draft document, and the staff's answers.

use yepiao_flows::governance::lists;
use yepiao_flows::governance::lists::comments::{self, AnswerInput, Comment};
use yepiao_flows::{self as flows};
use yepiao_server::prelude::*;
use yepiao_server::views::lists::ListPath;
use yepiao_server::views::take_downs::TakeDownMark;

/// A comment on a draft, without the owner's name.
#[response]
pub(super) struct ListComment {
    /// The comment's number, from 1, in order of arrival.
    number: i64,
    /// The number of the paragraph, from 1. Missing if the comment is about the whole draft.
    paragraph: Option<i64>,
    /// The staff and the author get the original text. Everybody else gets the published text.
    text: String,
    /// When the comment was made.
    at: Rfc3339,
    answer: Option<ListCommentAnswer>,
    /// Present if the published text or the answer was taken down.
    taken_down: Option<TakeDownMark>,
}

/// The public answer to a comment.
#[convert(from = comments::CommentAnswer)]
#[response]
struct ListCommentAnswer {
    /// Whether the comment was adopted (采纳).
    #[maps_to(is_adopted)]
    adopted: bool,
    reason: Option<String>,
    /// The published text of the comment.
    text: String,
    /// When the comment was answered.
    at: Rfc3339,
}

impl From<Comment> for ListComment {
    fn from(Comment { row, text, answer }: Comment) -> Self {
        Self {
            number: row.number,
            paragraph: row.paragraph,
            text,
            at: to_rfc3339(row.created_at),
            answer: answer.map(Into::into),
            taken_down: None,
        }
    }
}

/// Comments in the order of arrival.
#[response]
struct ListComments {
    /// The number of comments received, including unanswered ones.
    received: usize,
    items: Vec<ListComment>,
}

impl ListComments {
    fn new(
        ctx: &mut Context<'_>,
        list: &NamedListId,
        received: usize,
        comments: Vec<Comment>,
    ) -> flows::Result<Self> {
        let mut marks = TakeDownMark::of_parts(ctx, list)?;
        let to_item = |comment: Comment| ListComment {
            taken_down: marks.remove(&comment.row.number),
            ..ListComment::from(comment)
        };
        Ok(Self { received, items: comments.into_iter().map(to_item).collect() })
    }
}

/// The staff's answer to a comment.
#[request]
struct NewListCommentAnswer {
    /// Whether the comment was adopted (采纳).
    adopted: bool,
    /// The reason for the decision. Required unless the comment is adopted.
    #[serde(default)]
    #[schema(max_length = 1000)]
    reason: String,
    /// A summary that is published instead of the original text. Use it if the text reveals its
    /// author or names a person.
    #[serde(default)]
    #[schema(max_length = 1000)]
    summary: String,
}

/// Path parameters of a comment.
#[path_params]
struct CommentPath {
    /// The list's id.
    list: NamedListId,
    /// The comment's number.
    comment: i64,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "lists", {
        list_comments: Access::community(Permission::SeeLines),
        answer_comment: Access::community(Permission::AnswerObjections),
        list_public_comments: Public,
    });
}

/// Read all comments on a draft.
///
/// The access is recorded in the audit log.
#[route(GET, "/api/v1/communities/{community}/lists/{list}/comments")]
#[responds(200, "The comments", ListComments)]
async fn list_comments(call: StaffCall, path: PathParams<ListPath>) -> Answer {
    let reply_future = call.write_value(move |ctx, access| {
        let list = lists::load_for_staff(ctx, access, &path.list)?;
        let comments = comments::load_and_log_access(ctx, access, &list)?;
        reply::json(200, &ListComments::new(ctx, &list.row.id, comments.len(), comments)?)
    });
    Ok(reply::send(reply_future.await?))
}

/// Answer a comment, and publish the comment with its answer.
///
/// This also works after the list is closed. A second answer replaces the first.
#[route(POST, "/api/v1/communities/{community}/lists/{list}/comments/{comment}/answer")]
#[responds(200, "Answered", ListComment)]
fn answer_comment(
    call: StaffCall,
    path: PathParams<CommentPath>,
    body: Body<NewListCommentAnswer>,
) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let list = lists::lock_for_staff(ctx, access, &path.list)?;
        let NewListCommentAnswer { adopted, reason, summary } = body.read()?;
        let input = AnswerInput { is_adopted: adopted, reason, summary };
        let view =
            ListComment::from(comments::answer_comment(ctx, access, &list, path.comment, &input)?);
        reply::json(200, &view)
    })
}

/// List the answered comments on a draft.
#[route(GET, "/api/v1/public/communities/{community}/lists/{list}/comments")]
#[responds(200, "The comments", ListComments)]
fn list_public_comments(call: Call, path: PathParams<ListPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let list = lists::load_public(ctx, &path.community, &path.list)?;
        let (received_count, comments) = comments::list_published(ctx, &list)?;
        reply::json(200, &ListComments::new(ctx, &list.row.id, received_count, comments)?)
    })
}
