//! Staff routes for drafting, publishing and closing consultations (签名册). These routes treat
//! petitions as not found.

mod comments;
mod evidence;
mod lines;
mod public;
mod shares;
mod sheets;
mod table;

use yepiao_assembly::convener::Convener;
use yepiao_assembly::duties::CompanyDecision;
use yepiao_assembly::list::{Content, Purpose};
use yepiao_election::outcome::Subject;
use yepiao_flows::governance::lists::{self, NamedList, draft, ending, steps};
use yepiao_server::http::body::LARGE_BODY_LIMIT;
use yepiao_server::prelude::*;
use yepiao_server::views::agenda::{Annex, ScopePart, convert_all};
use yepiao_server::views::lists::{ListPath, ListQuestion, ListView, TotalsView};

const DEFAULT_DAYS: u16 = 7;

/// The content of a new or changed consultation.
#[request]
struct NewNamedList {
    /// The kind of list. `petition` is not allowed, because only owners can open one.
    purpose: Purpose,
    #[schema(min_length = 1, max_length = 100, example = "3栋1单元加装电梯")]
    title: String,
    /// The draft to comment on, or the proposal of a recorded vote. May be empty only for an
    /// opinion survey.
    #[serde(default)]
    #[schema(max_length = 30000)]
    text: String,
    /// The buildings and stairwells whose owners are asked. Empty for the whole community.
    #[serde(default, rename = "extent")]
    scope: Vec<ScopePart>,
    #[serde(default)]
    annexes: Vec<Annex>,
    /// The questions of an opinion survey. A recorded vote automatically gets one question, with
    /// the options 同意 (for), 反对 (against) and 弃权 (abstain).
    #[serde(default)]
    #[schema(max_items = 10)]
    questions: Vec<ListQuestion>,
    /// The legal category of a recorded vote's proposal. The default is `rebuilding`, which covers
    /// adding a lift.
    subject: Option<Subject>,
    /// For `property_company`: what is decided if the proposal passes. The default is guessed from
    /// the title. If omitted, a draft keeps its value as long as its title stays the same.
    company_decision: Option<CompanyDecision>,
    /// The body that asks the owners. The default is `owners_committee` while a committee is in
    /// office, and otherwise `preparatory_group`. If omitted, a draft keeps its value.
    convener: Option<Convener>,
    /// The number of full days during which owners can respond. The default is 7.
    #[schema(minimum = 1, maximum = 90)]
    days: Option<u16>,
}

impl NewNamedList {
    fn into_parts(self, default_convener: Convener) -> (Purpose, Content) {
        let content = Content {
            title: self.title,
            text: self.text,
            scope: convert_all(self.scope),
            annexes: convert_all(self.annexes),
            questions: convert_all(self.questions),
            subject: self.subject,
            company_decision: self.company_decision,
            convener: self.convener.unwrap_or(default_convener),
            days: self.days.unwrap_or(DEFAULT_DAYS),
        };
        (self.purpose, content)
    }
}

/// The newest 200 lists, newest first.
#[response]
struct NamedLists {
    items: Vec<ListView>,
}

/// A request to cancel a list.
#[request]
struct ListCancellation {
    /// The reason for the cancellation. It is published.
    #[schema(min_length = 1, max_length = 500)]
    reason: String,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "lists", {
        list_lists: Access::community(Permission::See).read_only(),
        create_list: Access::community(Permission::Prepare),
        show_list: Access::community(Permission::See).read_only(),
        update_list: Access::community(Permission::Prepare),
        delete_list: Access::community(Permission::Prepare),
        publish_list: Access::community(Permission::Prepare),
        close_list: Access::community(Permission::Prepare),
        cancel_list: Access::community(Permission::Prepare),
        show_progress: Access::community(Permission::SeeLines).read_only(),
    });
    lines::routes(router);
    table::routes(router);
    evidence::routes(router);
    shares::routes(router);
    sheets::routes(router);
    comments::routes(router);
    public::routes(router);
}

/// Closes the community's expired lists, so that readers do not have to wait for the scheduler.
/// Errors are ignored here, because the scheduler retries and logs them.
async fn close_due_lists(call: &Call, community: &CommunityId) {
    let due =
        call.query_anonymous_value(|ctx| Ok(ending::list_due(ctx)?)).await.unwrap_or_default();
    for (community_id, id) in due.into_iter().filter(|(community_id, _)| community_id == community)
    {
        if call
            .write_anonymous_value(move |ctx| Ok(ending::close_due_list(ctx, &community_id, &id)?))
            .await
            .is_err()
        {
            return;
        }
    }
}

fn respond_with_list(ctx: &mut Context<'_>, status: u16, list: &NamedList) -> Result<Reply> {
    Ok(reply::with_version(reply::json(status, &ListView::new(ctx, list)?)?, list.row.version))
}

fn respond_with_lists(ctx: &mut Context<'_>, lists: &[NamedList]) -> Result<Reply> {
    let items = lists.iter().map(|list| ListView::new(ctx, list)).collect::<Result<_, _>>()?;
    reply::json(200, &NamedLists { items })
}

/// List the named lists of a community.
#[route(GET, "/api/v1/communities/{community}/lists")]
#[responds(200, "The lists", NamedLists)]
async fn list_lists(call: StaffCall, path: PathParams<CommunityPath>) -> Answer {
    close_due_lists(&call, &path.community).await;
    call.query(move |ctx, access| {
        let lists = lists::list_for_staff(ctx, access)?;
        respond_with_lists(ctx, &lists)
    })
    .await
}

/// Create the draft of a consultation.
///
/// A consultation is independent of any poll. A community can have at most 30 consultations that
/// are drafts or running.
#[route(POST, "/api/v1/communities/{community}/lists")]
#[responds(201, "The draft", ListView, headers("ETag"))]
fn create_list(call: StaffCall, body: Body<NewNamedList, LARGE_BODY_LIMIT>) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let convener = draft::find_default_convener(ctx, access.community())?;
        let (purpose, content) = body.read()?.into_parts(convener);
        let list = draft::create_draft(ctx, access, purpose, content)?;
        respond_with_list(ctx, 201, &list)
    })
}

/// Get a consultation.
#[route(GET, "/api/v1/communities/{community}/lists/{list}")]
#[responds(200, "The list", ListView, headers("ETag"))]
async fn show_list(call: StaffCall, path: PathParams<ListPath>) -> Answer {
    close_due_lists(&call, &path.community).await;
    call.query(move |ctx, access| {
        let list = lists::load_for_staff(ctx, access, &path.list)?;
        respond_with_list(ctx, 200, &list)
    })
    .await
}

/// Change the draft of a consultation.
#[route(PUT, "/api/v1/communities/{community}/lists/{list}")]
#[header("If-Match", "The list's version, in quotation marks")]
#[responds(200, "Changed", ListView, headers("ETag"))]
fn update_list(
    call: StaffCall,
    path: PathParams<ListPath>,
    body: Body<NewNamedList, LARGE_BODY_LIMIT>,
) -> PendingAnswer {
    let version = call.if_match_version();
    call.write(body.raw_bytes(), move |ctx, access| {
        let mut list = lists::lock_for_staff(ctx, access, &path.list)?;
        if version? != list.row.version {
            return Err(Refusal::Stale.into());
        }

        let (purpose, content) = body.read()?.into_parts(list.content.convener);
        draft::update_draft(ctx, access, &mut list, purpose, content)?;
        respond_with_list(ctx, 200, &list)
    })
}

/// Delete the draft of a consultation.
#[route(DELETE, "/api/v1/communities/{community}/lists/{list}")]
#[responds(204, "Deleted")]
fn delete_list(call: StaffCall, path: PathParams<ListPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        let list = lists::lock_for_staff(ctx, access, &path.list)?;
        draft::delete_draft(ctx, access, &list)?;
        Ok(reply::no_content())
    })
}

/// Publish a consultation.
///
/// After this, the content cannot be changed. A recorded vote opens automatically after the notice
/// period in the community's rules. Other consultations open immediately.
#[route(POST, "/api/v1/communities/{community}/lists/{list}/publish")]
#[responds(200, "Published", ListView, headers("ETag"))]
fn publish_list(call: StaffCall, path: PathParams<ListPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        let mut list = lists::lock_for_staff(ctx, access, &path.list)?;
        steps::publish_list(ctx, access, &mut list)?;
        respond_with_list(ctx, 200, &list)
    })
}

/// Close a named list and publish its totals.
///
/// The responses are checked against the roll as it was at `closes_at`, and the totals and the
/// table become final. A list can be closed before `closes_at` only if it is an opinion survey or
/// if every voter has responded. Removing non-responding owners from the roll does not satisfy this
/// condition. A list closes automatically at `entry_ends_at`, after which this request simply
/// returns it with its totals.
#[route(POST, "/api/v1/communities/{community}/lists/{list}/close")]
#[responds(200, "Closed", ListView, headers("ETag"))]
fn close_list(call: StaffCall, path: PathParams<ListPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        let mut list = lists::lock_for_ending(ctx, access, &path.list)?;
        ending::close_list(ctx, access, &mut list)?;
        respond_with_list(ctx, 200, &list)
    })
}

/// Cancel a published list.
///
/// The list stays public with the reason, and gets no `totals`. A recorded vote in which owners
/// have voted publishes its `head_count`, also on the board. It cannot be cancelled after
/// `closes_at`.
#[route(POST, "/api/v1/communities/{community}/lists/{list}/cancel")]
#[responds(200, "Cancelled", ListView, headers("ETag"))]
fn cancel_list(
    call: StaffCall,
    path: PathParams<ListPath>,
    body: Body<ListCancellation>,
) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let mut list = lists::lock_for_ending(ctx, access, &path.list)?;
        ending::cancel_list(ctx, access, &mut list, &body.read()?.reason)?;
        respond_with_list(ctx, 200, &list)
    })
}

/// Get the current totals of a list.
///
/// The totals include no verdict. Only the chair, members and supervisors may use this endpoint.
#[route(GET, "/api/v1/communities/{community}/lists/{list}/progress")]
#[responds(200, "The totals", TotalsView)]
fn show_progress(call: StaffCall, path: PathParams<ListPath>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let list = lists::load_for_staff(ctx, access, &path.list)?;
        reply::json(200, &TotalsView::new(&list, lists::lines::load_current_totals(ctx, &list)?))
    })
}
