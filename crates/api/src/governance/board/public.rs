//! Public routes for a community's page and notice board. Every community has a public page, except
//! rehearsal communities.

use yepiao_flows::accounts::communities;
use yepiao_flows::governance::{board, lost_periods};
use yepiao_flows::owners::{claims, rolls};
use yepiao_flows::voting::convening::polls;
use yepiao_server::SearchQuery;
use yepiao_server::http::download::send_annex;
use yepiao_server::prelude::*;
use yepiao_server::render::print::board::render_entry;
use yepiao_server::views::rolls::{VotersFilter, VotersQuery};
use yepiao_server::views::shares::Shares;
use yepiao_store::accounts::community::Community;
use yepiao_store::base::cursor::TimeCursor;

use crate::governance::board::views::{
    BoardEntry, BoardFeedItem, BoardQuery, EntryPath, LastAccounts,
};

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "public", {
        list_communities: Public,
        show_community: Public,
        list_public_board: Public,
        show_public_entry: Public,
        download_frozen_entry: Public,
        print_public_entry: Public,
        list_final_shares: Public,
        download_entry_annex: Public,
    });
}

/// Path parameters of an entry's attachment.
#[path_params]
struct EntryAnnexPath {
    /// The community's id.
    community: CommunityId,
    /// The entry's id.
    entry: BoardEntryId,
    /// SHA-256 of the file, as in the entry.
    sha256: String,
}

/// A community in the public list of communities.
#[convert(from = Community)]
#[response]
struct CommunityInList {
    id: String,
    name: String,
    address: String,
}

/// The overview at the top of a community's public page.
#[response(as = PublicEstate)]
struct PublicCommunity {
    id: String,
    name: String,
    address: String,
    /// The number of owners on the newest roll. Missing if there is no roll.
    owners: Option<u64>,
    /// The number of buildings on the newest roll. Missing if there is no roll.
    buildings: Option<usize>,
    /// The community's public polls, newest first.
    polls: Vec<CommunityPoll>,
    last_accounts: Option<LastAccounts>,
    /// The periods lost to backup restores in the last year, oldest first. Missing if there were
    /// none.
    lost_periods: Option<Vec<LostPeriod>>,
    /// The deadline for staff to answer a phone number change that is requested now.
    #[schema(format = Date)]
    phone_change_due: Option<String>,
}

/// The period between a backup and its restore. List responses, signatures, withdrawals, issues and
/// board entries from this period may be lost.
#[convert(from = lost_periods::LostPeriod)]
#[response]
struct LostPeriod {
    from: Rfc3339,
    until: Rfc3339,
    /// Whether it ended within the last 30 days.
    #[maps_to(is_recent)]
    recent: bool,
}

/// A public poll of a community.
#[response(as = EstatePoll)]
struct CommunityPoll {
    id: String,
    /// The poll's title. If only some buildings or stairwells vote, their names follow.
    title: String,
    state: Phase,
    /// When voting begins. Missing until the date is announced.
    opens: Option<Rfc3339>,
    /// When voting ends. Missing until the date is announced.
    closes: Option<Rfc3339>,
    /// Whether the voting period passed without the poll being opened. The state stays `announced`
    /// until the poll is cancelled.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    never_began: bool,
    /// Whether voting did not begin at the announced time, or will not begin automatically because
    /// the notice was posted late.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    start_delayed: bool,
    /// The day after the notice period ends, when the chair can open voting. Present only if the
    /// notice was posted late.
    #[schema(format = Date)]
    expected_start: Option<String>,
    /// Whether the count has left every question undecided. Such a poll still becomes final, but
    /// there is no result to file.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    decided_nothing: bool,
}

/// List the communities of this service.
///
/// Owners can find their community here even if its committee has published nothing. `q` searches
/// names and addresses.
#[route(GET, "/api/v1/public/communities")]
#[operation_id = "list_estates"]
#[responds(200, "A page, oldest first", Page<CommunityInList>)]
fn list_communities(call: Call, query: QueryParams<SearchQuery>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let (limit, [after]) = query.page().parse()?;

        let rows = communities::public_page(ctx, query.q.as_deref(), &after, limit)?;
        let page = Page::new(rows, limit, |row| [row.id.to_string()], CommunityInList::from);
        Ok(reply::with_one_minute_cache(reply::json(200, &page)?))
    })
}

/// Get a community with its public polls and its latest accounts.
#[route(GET, "/api/v1/public/communities/{community}")]
#[operation_id = "show_estate"]
#[responds(200, "The community", PublicCommunity)]
fn show_community(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let Community { id, name, address, created_at, .. } =
            communities::load_public(ctx, &path.community)?;
        let (owners, buildings) = rolls::count_owners_and_buildings(ctx, &id)?.unzip();

        let now = ctx.now;
        let to_view = |poll: &polls::Poll| CommunityPoll {
            id: poll.row.id.to_string(),
            title: poll.title_with_scope(),
            state: poll.phase(),
            opens: poll.announcement().map(|announcement| to_rfc3339(announcement.opens)),
            closes: poll.ends_at().map(to_rfc3339),
            never_began: poll.has_lapsed(now),
            start_delayed: poll.is_start_delayed(now),
            expected_start: poll.find_expected_start(now).map(|day| day.to_string()),
            decided_nothing: poll.has_decided_nothing(),
        };
        let polls = polls::public_page(ctx, &id, TimeCursor::START, i64::MAX)?
            .iter()
            .rev()
            .map(to_view)
            .collect();

        let last_accounts = LastAccounts::find(ctx, &id)?;
        let periods: Vec<LostPeriod> =
            lost_periods::list(ctx, created_at)?.into_iter().map(LostPeriod::from).collect();
        let lost_periods = Some(periods).filter(|periods| !periods.is_empty());
        let phone_change_due = claims::to_due_day(now).map(|day| day.to_string());

        let community = PublicCommunity {
            id: id.into(),
            name,
            address,
            owners,
            buildings,
            polls,
            last_accounts,
            lost_periods,
            phone_change_due,
        };
        reply::json(200, &community)
    })
}

/// List the entries of a community's notice board, including the notices of its polls.
#[route(GET, "/api/v1/public/communities/{community}/board")]
#[responds(200, "A page, newest first", Page<BoardFeedItem>)]
fn list_public_board(
    call: Call,
    path: PathParams<CommunityPath>,
    query: QueryParams<BoardQuery>,
) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let community = communities::load_public(ctx, &path.community)?;
        reply::json(200, &query.load_page(ctx, &community.id)?)
    })
}

/// Get an entry of a community's board.
#[route(GET, "/api/v1/public/communities/{community}/board/{entry}")]
#[responds(200, "The entry", BoardEntry)]
fn show_public_entry(call: Call, path: PathParams<EntryPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let community = communities::load_public(ctx, &path.community)?;
        let entry = board::load_entry(ctx, &community.id, &path.entry)?;
        reply::json(200, &BoardEntry::new(ctx, entry)?)
    })
}

/// Download the exact bytes of an entry.
///
/// The entry's `digest` is the SHA-256 of these bytes.
#[route(GET, "/api/v1/public/communities/{community}/board/{entry}/frozen")]
#[responds(200, "Canonical JSON (RFC 8785)", "application/json")]
fn download_frozen_entry(call: Call, path: PathParams<EntryPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let community = communities::load_public(ctx, &path.community)?;
        Ok(reply::raw(board::load_entry_json(ctx, &community.id, &path.entry)?))
    })
}

/// Get an entry as printable A4 pages, including each unit's share if it reports a final cost.
#[route(GET, "/api/v1/public/communities/{community}/board/{entry}/print")]
#[responds(200, "An HTML page with a print button", "text/html")]
fn print_public_entry(call: Call, path: PathParams<EntryPath>) -> PendingAnswer {
    let service = call.shared_service();
    call.query_anonymous(move |ctx| {
        let community = communities::load_public(ctx, &path.community)?;
        let entry = board::load_entry(ctx, &community.id, &path.entry)?;
        Ok(reply::public_page(&render_entry(ctx, &service, &community, &entry)?))
    })
}

/// List each unit's share of the final cost that an entry reports.
///
/// The list contains no names. After the poll's data are erased, the status is `410`.
#[route(GET, "/api/v1/public/communities/{community}/board/{entry}/shares")]
#[responds(200, "A page, ordered by building, stairwell and room", Shares)]
fn list_final_shares(
    call: Call,
    path: PathParams<EntryPath>,
    query: QueryParams<VotersQuery>,
) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let VotersFilter { limit, after_number, unit } = query.parse()?;
        let community = communities::load_public(ctx, &path.community)?;
        let figures = board::load_entry(ctx, &community.id, &path.entry)?.figures()?;
        let settlement = figures.and_then(|figures| figures.settlement).ok_or(Error::NotFound)?;
        let (_, table) = board::load_shares(ctx, &settlement)?;

        let unit =
            unit.map(|unit| rolls::normalize_address(ctx, &community.id, &unit)).transpose()?;
        let after = usize::try_from(after_number).unwrap_or(usize::MAX);
        let view = Shares::new(&table, unit.as_ref(), after, limit);
        Ok(reply::without_indexing(reply::json(200, &view)?))
    })
}

/// Download an attachment of an entry.
#[route(GET, "/api/v1/public/communities/{community}/board/{entry}/annexes/{sha256}")]
#[optional_header("Range", "A single range of bytes")]
#[responds(200, "The file", "image/jpeg", "application/pdf", headers("ETag"))]
async fn download_entry_annex(call: Call, path: PathParams<EntryAnnexPath>) -> Answer {
    let annex_future = call.query_anonymous_value(move |ctx| {
        let community = communities::load_public(ctx, &path.community)?;
        Ok(board::find_annex(ctx, &community.id, &path.entry, &path.sha256)?)
    });
    let (title, file) = annex_future.await?;
    send_annex(&call, &title, file).await
}
