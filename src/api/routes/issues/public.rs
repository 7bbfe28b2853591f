//! Routes for visitors: raise an issue or object to a list, add photos, and read what became of it.

use actix_web::web::Payload;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use zeroize::Zeroizing;

use crate::api::limits::Submission;
use crate::api::routes::issues::{IssueFigures, IssuePath, PublicIssue, parse_number, to_page};
use crate::api::uploads::Uploader;
use crate::api::{
    Answer, Body, Call, CommunityPath, Page, PageQuery, PathParams, PendingAnswer, QueryParams, Router, add_routes,
    parse_cursor_key, reply,
};
use crate::flows::communities;
use crate::flows::files::Kind;
use crate::flows::issues::raise::{self, IssueInput};
use crate::flows::issues::{self, links};
use crate::flows::statement::Statement;

/// Query parameters of the public list of issues.
#[derive(Debug, Deserialize, utoipa::IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
struct PublicIssueQuery {
    /// A named list's id, for the objections to it. Without it, the estate's own issues are listed.
    list: Option<String>,
    /// The `next` value from the previous page. Omit it for the first page.
    #[param(max_length = 4000)]
    cursor: Option<String>,
    /// Maximum number of items on the page: 1 to 200, by default 50.
    #[param(value_type = Option<i64>, minimum = 1, maximum = 200)]
    limit: Option<String>,
}

/// An issue to be raised. The raiser is not looked up on the roll, and nothing of this is published.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct IssueBody {
    /// The id of a published named list, to object to it.
    list: Option<String>,
    /// The raiser's name. Stored encrypted, like room, contact and text.
    #[schema(value_type = String, min_length = 1, max_length = 40)]
    name: Zeroizing<String>,
    #[schema(value_type = String, min_length = 1, max_length = 60)]
    room: Zeroizing<String>,
    /// Phone number or another way to reach the raiser.
    #[schema(value_type = String, min_length = 1, max_length = 100)]
    contact: Zeroizing<String>,
    /// What it is about. The property company reads it if the issue is assigned to it.
    #[schema(value_type = String, min_length = 1, max_length = 2000)]
    text: Zeroizing<String>,
    /// Which of `name`, `room` and `contact` the property company may see. By default none.
    #[serde(default)]
    shares: Vec<String>,
}

/// A new issue.
#[derive(Serialize, ToSchema)]
struct RaisedIssue {
    /// Progress and answer are published under this number.
    number: i64,
    /// Send it in the `Yepiao-Secret` header to add photos. It cannot be shown again.
    #[schema(value_type = String)]
    secret: Zeroizing<String>,
}

/// A page of issues, with their total numbers.
#[derive(Serialize, ToSchema)]
struct PublicIssues {
    #[serde(flatten)]
    #[schema(inline)]
    page: Page<PublicIssue>,
    count: IssueFigures,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, list_public_issues, raise_issue, show_public_issue, add_issue_photo);
}

/// List an estate's issues, or the objections to a named list.
///
/// Those that the staff have not taken up yet are only counted.
#[utoipa::path(get, path = "/api/v1/public/communities/{community}/issues",
    tag = "issues", security(()), params(CommunityPath, PublicIssueQuery),
    responses((status = 200, description = "A page, newest first", body = PublicIssues)))]
fn list_public_issues(call: Call, path: PathParams<CommunityPath>, query: QueryParams<PublicIssueQuery>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let (community, list) = (communities::load_public(ctx, &path.community)?.id, query.list.as_deref());
        if let Some(list) = list {
            links::check_objectable(ctx, &community, list)?;
        }
        let page = PageQuery::new(query.cursor.clone(), query.limit.clone());
        let (limit, [before]) = (page.fetch_limit()?, page.after_key()?);
        let rows = issues::page(ctx, &community, list, parse_cursor_key(&before, i64::MAX)?, limit)?;
        let page = to_page(ctx, rows, limit, PublicIssue::from)?;
        reply::json(200, &PublicIssues { page, count: issues::count(ctx, &community, list)?.into() })
    })
}

/// Get an issue's progress and answer.
#[utoipa::path(get, path = "/api/v1/public/communities/{community}/issues/{issue}",
    tag = "issues", security(()), params(IssuePath), responses((status = 200, description = "The issue", body = PublicIssue)))]
fn show_public_issue(call: Call, path: PathParams<IssuePath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let row = issues::find_public(ctx, &path.community, parse_number(&path.issue)?)?;
        reply::json(200, &PublicIssue::from(issues::load_progress(ctx, row)?))
    })
}

/// Raise an issue, or object to a named list.
///
/// Anybody may, also from outside the list's extent. Repeating an issue that is not taken up yet returns its existing number.
#[utoipa::path(post, path = "/api/v1/public/communities/{community}/issues",
    tag = "issues", security(()), params(CommunityPath), request_body = IssueBody,
    responses((status = 201, description = "Number and secret", body = RaisedIssue)))]
async fn raise_issue(call: Call, path: PathParams<CommunityPath>, body: Body<IssueBody>) -> Answer {
    call.check_attempt_limit()?;
    let submitter = call.count_submission(Submission::Issue);
    call.write_anonymous(body.raw_bytes(), move |ctx| {
        let IssueBody { list, name, room, contact, text, shares } = body.read()?;
        let input = IssueInput { list, statement: Statement::new(&name, &room, &contact, text), shares };
        let (number, secret) = raise::submit(ctx, &path.community, &input, submitter)?;
        Ok(Ok(reply::json(201, &RaisedIssue { number, secret })?))
    })
    .await
}

/// Add a photo to an issue.
///
/// The body is the file: JPEG, PNG or WebP, at most 10 MiB. An issue takes three until it is closed. Location and camera data are
/// removed. Photos are not published.
#[utoipa::path(post, path = "/api/v1/public/communities/{community}/issues/{issue}/photos",
    tag = "issues", security(()), params(IssuePath, ("Yepiao-Secret" = String, Header, description = "The issue's secret")),
    request_body(content = Vec<u8>, content_type = "application/octet-stream", description = "The photo"),
    responses((status = 204, description = "Stored")))]
async fn add_issue_photo(call: Call, path: PathParams<IssuePath>, payload: Payload) -> Answer {
    call.check_attempt_limit()?;
    let (path, secret) = (path.into_inner(), call.secret());
    let (path_copy, secret_copy) = (path.clone(), secret.clone());
    let number = call
        .query_anonymous_value(move |ctx| {
            Ok(raise::find_for_photo(ctx, &path_copy.community, parse_number(&path_copy.issue)?, &secret_copy)?.number)
        })
        .await?;
    let upload = call.receive_upload(payload, Kind::Issue, Uploader::Visitor).await?;
    call.write_anonymous_value(move |ctx| Ok(raise::add_photo(ctx, &path.community, number, &secret, &upload)?)).await?;
    Ok(reply::send(reply::no_content()))
}
