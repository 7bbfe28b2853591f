//! Public routes: raise an issue or object to a list, add photos, and read the replies.

use actix_web::web::Payload;
use yepiao_flows::accounts::communities;
use yepiao_flows::base::files::Kind;
use yepiao_flows::base::statement::Statement;
use yepiao_flows::governance::issues::raise::{self, IssueInput};
use yepiao_flows::governance::issues::{self, approval, links};
use yepiao_flows::owners::raisers;
use yepiao_server::prelude::*;
use yepiao_server::state::limits::Submission;
use yepiao_server::views::own_statements::HeldReply;

use crate::governance::issues::{
    IssueCounts, IssuePath, PublicIssue, build_issue_page, parse_number,
};

/// Query parameters of the public list of issues.
#[paged]
#[query_params]
#[serde(deny_unknown_fields)]
struct PublicIssueQuery {
    /// The id of a consultation, to get the objections to it. If omitted, the community's general
    /// issues are returned.
    list: Option<NamedListId>,
}

/// A new issue. The text and the personal details are not published. Without an owner's pass,
/// `name`, `room` and `contact` are required, and are not checked against the owner roll. With a
/// pass they are taken from the roll.
#[request]
struct IssueBody {
    /// To object to a published consultation, give its id.
    list: Option<NamedListId>,
    /// The reporter's name. Stored encrypted, like `room`, `contact` and `text`.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 40)]
    name: Zeroizing<String>,
    #[serde(default)]
    #[schema(min_length = 1, max_length = 60)]
    room: Zeroizing<String>,
    /// A phone number or another way to reach the reporter.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 100)]
    contact: Zeroizing<String>,
    /// A description of the problem. The property company can read it if the issue is assigned to
    /// the company.
    #[schema(min_length = 1, max_length = 2000)]
    text: Zeroizing<String>,
    /// Which of `name`, `room` and `contact` the property company may see. By default none.
    #[serde(default)]
    shares: Vec<String>,
}

/// The number and secret of an issue that was just raised.
#[response]
struct RaisedIssue {
    /// The issue's number. Replies are published under it.
    number: i64,
    /// Send it in the `Yepiao-Secret` header to add photos, and to read replies that are not public
    /// yet. It cannot be shown again.
    secret: Zeroizing<String>,
}

/// A page of issues, with the counts for all pages.
#[response]
struct PublicIssues {
    #[serde(flatten)]
    #[schema(inline)]
    page: Page<PublicIssue>,
    count: IssueCounts,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "issues", {
        list_public_issues: Public,
        raise_issue: Public,
        show_public_issue: Public,
        add_issue_photo: Public,
    });
}

/// List a community's issues, or the objections to a consultation.
///
/// Issues that staff have not accepted yet are counted but not listed.
#[route(GET, "/api/v1/public/communities/{community}/issues")]
#[responds(200, "A page, newest first", PublicIssues)]
fn list_public_issues(
    call: Call,
    path: PathParams<CommunityPath>,
    query: QueryParams<PublicIssueQuery>,
) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let community = communities::load_public(ctx, &path.community)?.id;
        let list = query.list.as_ref();
        if let Some(list) = list {
            links::check_list_is_public(ctx, &community, list)?;
        }

        let (limit, before) = query.page().parse_numbered(i64::MAX)?;
        let rows = issues::list_public_page(ctx, &community, list, before, limit)?;

        let page = build_issue_page(ctx, rows, limit, PublicIssue::from)?;
        let view =
            PublicIssues { page, count: issues::count_issues(ctx, &community, list)?.into() };
        reply::json(200, &view)
    })
}

/// Get an issue with its public replies.
#[route(GET, "/api/v1/public/communities/{community}/issues/{issue}")]
#[optional_header("Yepiao-Secret", "The issue's secret, to read the replies that await approval")]
#[responds(200, "The issue", PublicIssue)]
fn show_public_issue(call: Call, path: PathParams<IssuePath>) -> PendingAnswer {
    let secret = call.secret();
    call.query_anonymous(move |ctx| {
        let row = issues::find_public_issue(ctx, &path.community, parse_number(&path.issue)?)?;
        let held_replies = HeldReply::list(approval::open_for_reporter(ctx, &row, &secret)?);
        reply::json(200, &PublicIssue { held_replies, ..issues::load_progress(ctx, row)?.into() })
    })
}

/// Raise an issue, or object to a consultation.
///
/// Anybody may do this, including people outside the buildings that the consultation covers. An
/// exact duplicate of an issue that is not accepted yet gets the existing number.
#[route(POST, "/api/v1/public/communities/{community}/issues")]
#[optional_header("Yepiao-Secret", "An owner's pass, to raise it as that owner")]
#[responds(201, "Number and secret", RaisedIssue)]
async fn raise_issue(call: Call, path: PathParams<CommunityPath>, body: Body<IssueBody>) -> Answer {
    call.check_attempt_limit()?;
    let submitter = call.count_submission(Submission::Issue);
    let pass = call.secret();

    call.write_anonymous(body.raw_bytes(), move |ctx| {
        let IssueBody { list, name, room, contact, text, shares } = body.read()?;
        let mut statement = Statement::new(&name, &room, &contact, text);
        raisers::sign_statement(ctx, &path.community, &pass, &mut statement)?;
        let input = IssueInput { list, statement, shares };
        let (number, secret) = raise::submit_issue(ctx, &path.community, &input, submitter)?;
        Ok(Ok(reply::json(201, &RaisedIssue { number, secret })?))
    })
    .await
}

/// Add a photo to an issue.
///
/// The body is the file: JPEG, PNG or WebP, at most 10 MiB. Up to three photos can be added while
/// the issue is not closed. Location and camera data are removed. Photos are not published.
#[route(POST, "/api/v1/public/communities/{community}/issues/{issue}/photos")]
#[header("Yepiao-Secret", "The issue's secret")]
#[accepts("The photo")]
#[responds(204, "Stored")]
async fn add_issue_photo(call: Call, path: PathParams<IssuePath>, payload: Payload) -> Answer {
    let path_copy = path.clone();
    let secret = call.secret();
    let upload = call.receive_visitor_upload(payload, Kind::Issue, move |ctx| {
        let number = parse_number(&path_copy.issue)?;
        Ok(raise::check_accepts_photo(ctx, &path_copy.community, number, &secret)?)
    });
    let upload = upload.await?;

    let secret = call.secret();
    call.write_anonymous_value(move |ctx| {
        Ok(raise::add_photo(ctx, &path.community, parse_number(&path.issue)?, &secret, &upload)?)
    })
    .await?;
    Ok(reply::send(reply::no_content()))
}
