//! Routes for handling issues. The chair, members and supervisors handle all issues; the property
//! company only those assigned to it.

use yepiao_flows::accounts::access::IssueAccess;
use yepiao_flows::base::fields;
use yepiao_flows::governance::issues::handle::{self, Assignment, ReplyInput};
use yepiao_flows::governance::issues::links::{self, Link};
use yepiao_flows::governance::issues::{self, IssueProgress, ReporterDetail};
use yepiao_server::prelude::*;
use yepiao_server::views::law::DueDay;
use yepiao_server::views::own_statements::HeldReply;
use yepiao_store::governance::issue::Issue;

use crate::governance::issues::{
    IssueCounts, IssuePath, PublicIssue, build_issue_page, parse_number,
};

/// Path parameters of an issue's photo.
#[path_params]
struct IssuePhotoPath {
    /// The issue's number.
    #[param(value_type = i64, minimum = 1)]
    issue: String,
    /// The photo's id.
    picture: FileId,
}

/// Query parameters of the list of issues.
#[paged]
#[query_params]
#[serde(deny_unknown_fields)]
struct IssueQuery {
    /// The id of a consultation. If given, only the objections to that consultation are returned.
    list: Option<NamedListId>,
    /// `true` lists only closed issues. `false` lists the others, and for staff also those with a
    /// reply that awaits approval.
    closed: Option<bool>,
}

/// An issue as the staff and the property company see it.
#[response(as = HandledIssue)]
struct StaffIssue {
    #[serde(flatten)]
    public: PublicIssue,
    /// The reporter's masked name, for example `王**`. The property company does not get it.
    name: Option<String>,
    /// When the reporter last added to the text, if they did.
    added_at: Option<Rfc3339>,
    /// The current version. Put it in quotation marks when you send it in `If-Match`.
    version: i64,
}

/// A page of issues, with the counts for all pages.
#[response(as = HandledIssues)]
struct StaffIssuePage {
    #[serde(flatten)]
    #[schema(inline)]
    page: Page<StaffIssue>,
    count: IssueCounts,
}

/// The reporter's details and text. The property company gets empty strings for details that the
/// reporter did not share.
#[response]
struct IssueDetails {
    name: String,
    room: String,
    contact: String,
    /// The issue's text, including anything that the reporter added later.
    text: String,
    /// Whether the reporter was signed in as an owner. If not, `name`, `room` and `contact` are
    /// unverified.
    signed_in: bool,
    /// The details that the reporter agreed to share with the property company.
    shares: Vec<ReporterDetail>,
    /// The ids of the photos.
    photos: Vec<String>,
    /// The replies that await approval.
    held_replies: Vec<HeldReply>,
    /// The deadline that applies if the issue disputes information which the property company has
    /// disclosed. Missing unless local law sets such a deadline.
    disclosure_due: Option<DueDay>,
}

/// The summary, responsible party and deadline of an issue. All three are published.
#[request]
struct IssueAssignment {
    /// A summary without names.
    #[schema(min_length = 1, max_length = 200, example = "8 栋屋顶漏水")]
    summary: String,
    /// The responsible party: `party_branch` (党支部), `residents_committee` (居委会),
    /// `owners_committee` (业委会) or `property_company` (物业). An objection to a list cannot be
    /// assigned to the property company.
    #[schema(example = "property_company")]
    party: String,
    /// The deadline for the answer. Omit it to keep the current deadline, which is initially
    /// calculated from the local rules. That first deadline stays public.
    #[schema(format = Date)]
    due: Option<String>,
}

/// A progress report or the final answer.
#[request]
struct NewIssueReply {
    #[schema(min_length = 1, max_length = 2000)]
    text: String,
    /// The party that gives the reply. The default is the responsible party. The property company
    /// can reply only in its own name. If staff enter a reply on behalf of another party, it is
    /// marked as relayed (代录).
    party: Option<String>,
    /// Whether this reply closes the issue. For an objection to a list, closed means answered.
    #[serde(default)]
    closes: bool,
}

/// A meeting, consultation or poll of the same community that resulted from an issue.
#[request]
struct NewIssueLink {
    /// `meeting`, `list` or `poll`.
    #[schema(example = "list")]
    kind: String,
    id: String,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "issues", {
        list_issues: Access::issues().read_only(),
        show_issue: Access::issues().read_only(),
        look_at_issue: Access::issues(),
        download_issue_photo: Access::issues(),
        assign_issue: Access::community(Permission::HandleIssues),
        reply_to_issue: Access::issues(),
        link_issue: Access::community(Permission::HandleIssues),
    });
}

fn to_staff_issue(access: &IssueAccess, issue: IssueProgress) -> StaffIssue {
    let name = (!access.is_company()).then(|| issue.row.masked_name.clone());
    let version = issue.row.version;
    let added_at = issue.added_at.map(to_rfc3339);
    StaffIssue { public: issue.into(), name, added_at, version }
}

fn respond_with_issue(ctx: &mut Context<'_>, access: &IssueAccess, row: Issue) -> Result<Reply> {
    let view = to_staff_issue(access, issues::load_progress(ctx, row)?);
    Ok(reply::with_version(reply::json(200, &view)?, view.version))
}

/// List issues and objections to named lists.
///
/// The chair, members and supervisors get all issues. The property company gets only those assigned
/// to it.
#[route(GET, "/api/v1/communities/{community}/issues")]
#[responds(200, "A page, newest first", StaffIssuePage)]
fn list_issues(call: StaffCall<IssueAccess>, query: QueryParams<IssueQuery>) -> PendingAnswer {
    call.query(move |ctx, access| {
        if let Some(list) = query.list.as_ref().filter(|_| !access.is_company()) {
            links::check_list_exists(ctx, access.community(), list)?;
        }

        let (limit, before) = query.page().parse_numbered(i64::MAX)?;
        let (rows, count) =
            issues::list_staff_page(ctx, access, query.list.as_ref(), query.closed, before, limit)?;

        let page = build_issue_page(ctx, rows, limit, |issue| to_staff_issue(access, issue))?;
        reply::json(200, &StaffIssuePage { page, count: count.into() })
    })
}

/// Get an issue, without the reporter's text and personal details.
#[route(GET, "/api/v1/communities/{community}/issues/{issue}")]
#[responds(200, "The issue", StaffIssue, headers("ETag"))]
fn show_issue(call: StaffCall<IssueAccess>, path: PathParams<IssuePath>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let row = issues::find_issue(ctx, access, parse_number(&path.issue)?)?;
        respond_with_issue(ctx, access, row)
    })
}

/// Get an issue's text and the reporter's personal details.
///
/// The access is recorded in the audit log. The property company may do this until the issue is
/// closed.
#[route(POST, "/api/v1/communities/{community}/issues/{issue}/look")]
#[responds(200, "The reporter's details and text", IssueDetails)]
fn look_at_issue(call: StaffCall<IssueAccess>, path: PathParams<IssuePath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        let handle::IssueDetails { statement, shares, photos, held_replies, disclosure_due } =
            handle::load_details_and_log_access(ctx, access, parse_number(&path.issue)?)?;

        let details = IssueDetails {
            name: statement.person.name.clone(),
            room: statement.person.room.clone(),
            contact: statement.person.contact.clone(),
            text: statement.text.to_string(),
            signed_in: statement.person.sign_in.is_some(),
            shares,
            photos: photos.into_iter().map(|photo| photo.id.into()).collect(),
            held_replies: HeldReply::list(held_replies),
            disclosure_due: disclosure_due.map(|due| DueDay::new(due.value, &due)),
        };
        reply::json(200, &details)
    })
}

/// Download an issue's photo.
///
/// The access is recorded in the audit log.
#[route(GET, "/api/v1/communities/{community}/issues/{issue}/photos/{picture}")]
#[responds(200, "The photo", "application/octet-stream", headers("Content-Disposition"))]
async fn download_issue_photo(
    call: StaffCall<IssueAccess>,
    path: PathParams<IssuePhotoPath>,
) -> Answer {
    let (row, bytes) = call
        .write_value(move |ctx, access| {
            let number = parse_number(&path.issue)?;
            Ok(handle::load_photo_and_log_access(ctx, access, number, &path.picture)?)
        })
        .await?;
    Ok(reply::file(row.media.as_str(), &row.id, &bytes))
}

/// Accept an issue, or change its summary, responsible party or deadline.
///
/// Only the chair, members and supervisors may do this.
#[route(PUT, "/api/v1/communities/{community}/issues/{issue}/assignment")]
#[header("If-Match", "The issue's version, in quotation marks")]
#[responds(200, "Assigned", StaffIssue, headers("ETag"))]
fn assign_issue(
    call: StaffCall,
    path: PathParams<IssuePath>,
    body: Body<IssueAssignment>,
) -> PendingAnswer {
    let version = call.if_match_version();
    call.write(body.raw_bytes(), move |ctx, staff| {
        let access = IssueAccess::from(staff);
        let row = handle::lock_issue(ctx, &access, parse_number(&path.issue)?)?;
        let version = version?;

        let IssueAssignment { summary, party, due } = body.read()?;
        let row =
            handle::assign_issue(ctx, staff, row, version, &Assignment { summary, party, due })?;
        respond_with_issue(ctx, &access, row)
    })
}

/// Publish a progress report or the answer to an issue.
///
/// A reply from the property company awaits approval, unless the reporter shared all of `name`,
/// `room` and `contact`. The reporter can read it at once.
///
/// If staff reply to a closed issue without `closes`, the issue is reopened, unless it was
/// withdrawn. The reporter is notified by SMS if a suitable template is registered.
#[route(POST, "/api/v1/communities/{community}/issues/{issue}/replies")]
#[responds(200, "Stored", StaffIssue, headers("ETag"))]
fn reply_to_issue(
    call: StaffCall<IssueAccess>,
    path: PathParams<IssuePath>,
    body: Body<NewIssueReply>,
) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let row = handle::lock_issue(ctx, access, parse_number(&path.issue)?)?;
        let NewIssueReply { text, party, closes } = body.read()?;
        let row = handle::add_reply(ctx, access, row, &ReplyInput { text, party, closes })?;
        respond_with_issue(ctx, access, row)
    })
}

/// Link an issue to a meeting, consultation or poll that resulted from it.
///
/// Only the chair, members and supervisors may do this.
#[route(POST, "/api/v1/communities/{community}/issues/{issue}/links")]
#[responds(200, "Linked", StaffIssue, headers("ETag"))]
fn link_issue(
    call: StaffCall,
    path: PathParams<IssuePath>,
    body: Body<NewIssueLink>,
) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, staff| {
        let access = IssueAccess::from(staff);
        let row = handle::lock_issue(ctx, &access, parse_number(&path.issue)?)?;

        let NewIssueLink { kind, id } = body.read()?;
        let link = Link { kind: fields::parse_enum("kind", &kind)?, id };
        let row = links::add_link(ctx, staff, row, link)?;
        respond_with_issue(ctx, &access, row)
    })
}
