//! Staff routes for drafting, editing and freezing notices (公告). [`postings`] records where they
//! are posted.

mod places;
mod postings;
mod public;
mod views;

use views::{DateRange, Notice, NoticeListItem};
use yepiao_assembly::notice::{Kind, PartText, Window};
use yepiao_crypto::hash::Digest;
use yepiao_flows::voting::convening::{notice_records, polls};
use yepiao_flows::voting::reports::notices::{self, Audience};
use yepiao_server::http::body::LARGE_BODY_LIMIT;
use yepiao_server::http::paths::build_poll_link;
use yepiao_server::outside::gateway::host;
use yepiao_server::prelude::*;
use yepiao_server::render::print::notice_data;
use yepiao_server::views::NoticePart;

/// Path parameters of a notice.
#[path_params]
struct NoticePath {
    /// The poll's id.
    poll: PollId,
    /// The notice's id.
    notice: NoticeId,
}

/// A notice to be drafted.
#[request]
struct NewNotice {
    /// `group_formed`, `roll`, `draft_rules`, `candidate_method`, `call_for_candidates`,
    /// `candidates`, `meeting`, `voting_opens`, `reminder`, `extension`, `counting`, `result`,
    /// `first_committee_meeting`, `filing` or `correction`.
    kind: Kind,
    /// The digest of the frozen notice to correct, if `kind` is `correction`. If a ruling has yet
    /// to be announced, it defaults to the result notice, and the draft states the ruling.
    /// Otherwise, leave it out to announce the password resets that no colleague has confirmed.
    #[schema(value_type = Option<String>)]
    corrects: Option<Digest>,
    /// Whether posting the notice counts as delivering ballots to the flats that it lists.
    #[serde(default)]
    delivery: bool,
}

/// The editable parts of a draft.
#[request]
struct NoticeDraft {
    /// First and last day of the period that the notice is about.
    #[schema(value_type = Option<DateRange>)]
    window: Option<Window>,
    /// The texts, in the order in which they are printed.
    #[schema(value_type = Vec<NoticePart>, max_items = 12)]
    parts: Vec<PartText>,
    /// The places where the notice has to be posted, for example `3栋2单元公告栏`.
    #[schema(max_items = 500)]
    places: Vec<String>,
}

/// Query parameters for printing a notice.
#[query_params]
struct SheetQuery {
    /// `false` prints the notice without its attachments.
    annexes: Option<bool>,
}

impl SheetQuery {
    /// Returns the audience (staff or public) for which the attachments are printed, or `None` if
    /// no attachments are wanted.
    fn annex_audience(&self, reader: Audience) -> Option<Audience> {
        (self.annexes != Some(false)).then_some(reader)
    }
}

/// Query parameters for printing the copies of all boards.
#[query_params]
struct CopiesQuery {
    /// `true` prints a copy for each of the notice's places, and ignores `annexes`. The main board
    /// gets all attachments. Every other place gets a summary and its own building's flats.
    #[serde(default)]
    boards: bool,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "notices", {
        list_notices: Access::community(Permission::See).read_only(),
        create_notice: Access::community(Permission::Prepare),
        show_notice: Access::community(Permission::See).read_only(),
        update_notice: Access::community(Permission::Prepare),
        discard_notice: Access::community(Permission::Prepare),
        freeze_notice: Access::community(Permission::Conduct),
        print_sheet: Access::community(Permission::SeeRoll),
    });
    places::routes(router);
    postings::routes(router);
    public::routes(router);
}

/// Builds a response that contains the notice and its version.
fn notice_reply(
    ctx: &mut Context<'_>,
    poll: &polls::Poll,
    status: u16,
    notice: notice_records::Notice,
) -> Result<Reply> {
    let version = notice.row.version;
    Ok(reply::with_version(reply::json(status, &Notice::new(ctx, poll, notice)?)?, version))
}

/// List a poll's notices.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/notices")]
#[operation_id = "list"]
#[responds(200, "A page, oldest first", Page<NoticeListItem>)]
fn list_notices(
    call: StaffCall,
    path: PathParams<PollPath>,
    page: QueryParams<PageQuery>,
) -> PendingAnswer {
    call.query(move |ctx, access| {
        let (limit, [after]) = page.parse()?;

        let poll = polls::load(ctx, access, &path.poll)?;
        let items = notice_records::page(ctx, &poll, &after, limit)?;
        let view =
            Page::new(items, limit, |notice| [notice.row.id.to_string()], NoticeListItem::from);
        reply::json(200, &view)
    })
}

/// Draft a notice from the poll's data.
///
/// Blanks that have to be filled in by hand are marked 【请填写】. Only the preparatory group may
/// do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/notices")]
#[operation_id = "begin"]
#[responds(201, "A draft", Notice, headers("Location", "ETag"))]
fn create_notice(call: StaffCall, body: Body<NewNotice>) -> PendingAnswer {
    let service = call.shared_service();
    call.write_with_poll(body.raw_bytes(), move |ctx, access, poll| {
        let NewNotice { kind, corrects, delivery } = body.read()?;
        let request = notices::DraftRequest { kind, corrects, is_delivery: delivery };
        let notice = notices::create(ctx, access, &poll, request, host(service.public_url()))?;

        let location = format!("{}/notices/{}", build_poll_link(&poll), notice.row.id);
        Ok(reply::with_header(notice_reply(ctx, &poll, 201, notice)?, "Location", location))
    })
}

/// Get a notice.
///
/// For a draft, the response lists what is still missing. For a frozen notice, it lists where the
/// notice was posted.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/notices/{notice}")]
#[operation_id = "show"]
#[responds(200, "The notice", Notice, headers("ETag"))]
fn show_notice(call: StaffCall, path: PathParams<NoticePath>) -> PendingAnswer {
    call.query_with_poll(move |ctx, _, poll| {
        let notice = notice_records::load(ctx, &poll, &path.notice)?;
        notice_reply(ctx, &poll, 200, notice)
    })
}

/// Get a notice as A4 pages to print, with its attachments.
///
/// A draft is marked as a draft. Unlike the public page, this includes the published roll even
/// after its publication period has ended. Canvassers have no access.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/notices/{notice}/sheet")]
#[operation_id = "sheet"]
#[responds(200, "HTML", "text/html")]
fn print_sheet(
    call: StaffCall,
    path: PathParams<NoticePath>,
    query: QueryParams<SheetQuery>,
    copies: QueryParams<CopiesQuery>,
) -> PendingAnswer {
    let service = call.shared_service();
    call.query_with_poll(move |ctx, _, poll| {
        let notice = notice_records::load(ctx, &poll, &path.notice)?;

        let document = if copies.boards {
            notice_data::render_notice_for_boards(ctx, &service, &poll, &notice)?
        } else {
            let reader = query.annex_audience(Audience::Staff);
            notice_data::render_notice(ctx, &service, &poll, &notice, reader)?
        };
        Ok(reply::page_with_photos(document.to_html()))
    })
}

/// Change a draft's texts, dates or places.
///
/// Only the preparatory group may do this.
#[route(PUT, "/api/v1/communities/{community}/polls/{poll}/notices/{notice}")]
#[operation_id = "change"]
#[header("If-Match", "The last ETag you received")]
#[responds(200, "Changed", Notice, headers("ETag"))]
fn update_notice(
    call: StaffCall,
    path: PathParams<NoticePath>,
    body: Body<NoticeDraft, LARGE_BODY_LIMIT>,
) -> PendingAnswer {
    let version = call.if_match_version();
    call.write_with_poll(body.raw_bytes(), move |ctx, access, poll| {
        let notice = notice_records::load(ctx, &poll, &path.notice)?;

        let version = version?;
        let NoticeDraft { window, parts, places } = body.read()?;
        let update = notices::DraftUpdate { window, parts, places };
        let notice = notices::update(ctx, access, notice, version, update)?;
        notice_reply(ctx, &poll, 200, notice)
    })
}

/// Discard a draft.
///
/// Only the preparatory group may do this.
#[route(DELETE, "/api/v1/communities/{community}/polls/{poll}/notices/{notice}")]
#[operation_id = "discard"]
#[header("If-Match", "The last ETag you received")]
#[responds(204, "Deleted")]
fn discard_notice(call: StaffCall, path: PathParams<NoticePath>) -> PendingAnswer {
    let version = call.if_match_version();
    call.write_with_poll(NO_BODY, move |ctx, access, poll| {
        let notice = notice_records::load(ctx, &poll, &path.notice)?;
        notices::discard(ctx, access, &notice, version?)?;
        Ok(reply::no_content())
    })
}

/// Freeze a draft.
///
/// The notice becomes public and never changes again. Mistakes are corrected by another notice.
/// Only the chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/notices/{notice}/freeze")]
#[operation_id = "freeze"]
#[header("If-Match", "The last ETag you received")]
#[responds(200, "Frozen", Notice, headers("ETag"))]
fn freeze_notice(call: StaffCall, path: PathParams<NoticePath>) -> PendingAnswer {
    let version = call.if_match_version();
    call.write_with_lock(NO_BODY, move |ctx, access, poll| {
        let notice = notice_records::load(ctx, &poll, &path.notice)?;
        let notice = notices::freeze(ctx, access, &poll, notice, version?)?;
        notice_reply(ctx, &poll, 200, notice)
    })
}
