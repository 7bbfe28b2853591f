//! The estate's board (公告栏), for the staff.

mod public;
mod views;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::api::print::board::{render_entry, render_stair_poster};
use crate::api::routes::board::views::{BoardAccounts, BoardEntry, BoardLine, BoardPeriod, BoardQuery, EntryPath, LastAccounts};
use crate::api::views::agenda::{Annex, convert_all};
use crate::api::{Body, Call, CommunityPath, Page, PathParams, PendingAnswer, QueryParams, Router, add_routes, reply};
use crate::assembly::board::EntryKind;
use crate::assembly::convener::Convener;
use crate::flows::board::{self, FinalSum, NewEntry};
use crate::flows::{Error, Right, access, communities, fields, shares};

/// Holds the longest text, also with every character escaped.
const MAX_ENTRY_BYTES: usize = 256 * 1024;

pub(super) fn routes(router: &mut Router) {
    add_routes!(
        router,
        list_board,
        post_entry,
        show_board_defaults,
        print_stair_poster,
        show_entry,
        print_entry,
        take_entry_down
    );
    public::routes(router);
}

/// An entry, as written.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct NewBoardEntry {
    #[schema(value_type = EntryKind)]
    kind: String,
    #[schema(min_length = 1, max_length = 200, example = "停水通知")]
    title: String,
    /// A paragraph on each line. Greeting, signature and date are added. May be empty if there are annexes or figures.
    #[serde(default)]
    #[schema(max_length = 20000)]
    text: String,
    /// Who signs it. By default the owners' committee.
    #[schema(value_type = Option<Convener>)]
    signer: Option<String>,
    /// The days that it is about. Accounts need them.
    period: Option<BoardPeriod>,
    /// Files that were uploaded as annexes. Accounts need one.
    #[serde(default)]
    annexes: Vec<Annex>,
    /// The id of an entry of the same kind that this one replaces.
    corrects: Option<String>,
    /// For the kind `accounts`. They have to continue those of the period before.
    accounts: Option<BoardAccounts>,
    /// For the kind `fund`: what a work cost that the owners voted for. The entry then has each unit's share.
    final_sum: Option<NewFinalSum>,
}

/// What a work finally cost.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct NewFinalSum {
    /// The poll that carried it. Its result must be final.
    poll: String,
    /// The position of the question, from 0.
    item: u16,
    /// In fen, at most the amount that was carried.
    amount: u64,
}

impl NewBoardEntry {
    fn parse(self) -> Result<NewEntry, Error> {
        let plain = NewEntry::new(fields::parse_enum("kind", &self.kind)?, self.title, self.text);
        Ok(NewEntry {
            signer: self.signer.map(|word| fields::parse_enum("signer", &word)).transpose()?.unwrap_or(plain.signer),
            period: self.period.as_ref().map(BoardPeriod::parse).transpose()?,
            annexes: convert_all(self.annexes),
            corrects: self.corrects,
            accounts: self.accounts.map(Into::into),
            final_sum: self.final_sum.map(|NewFinalSum { poll, item, amount }| FinalSum { poll, item, amount }),
            ..plain
        })
    }
}

/// What to take down.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct BoardTakeDown {
    /// Whether the text stays.
    only_files: bool,
}

/// What a new entry can begin from.
#[derive(Serialize, ToSchema)]
struct BoardDefaults {
    /// Who is likely to sign it.
    signer: Convener,
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    last_accounts: Option<LastAccounts>,
    /// The works whose final sum can be split over the units.
    works: Vec<CarriedWork>,
}

/// A cost that a poll with a final result has carried.
#[derive(Serialize, ToSchema)]
struct CarriedWork {
    poll: String,
    poll_title: String,
    /// The position of the question, from 0.
    item: usize,
    /// The matter's title or the offer's name.
    name: String,
    /// In fen.
    voted_sum: u64,
}

/// List what hangs on the board, with the frozen notices of the estate's polls.
#[utoipa::path(get, path = "/api/v1/communities/{community}/board",
    tag = "notices", params(CommunityPath, BoardQuery),
    responses((status = 200, description = "A page, newest first", body = inline(Page<BoardLine>))))]
fn list_board(call: Call, path: PathParams<CommunityPath>, query: QueryParams<BoardQuery>) -> PendingAnswer {
    call.query_signed_in(move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Right::See)?;
        reply::json(200, &query.load_page(ctx, access.community())?)
    })
}

/// Post an entry on the board.
///
/// It is public at once and never changed. To change it, post another that `corrects` it.
#[utoipa::path(post, path = "/api/v1/communities/{community}/board",
    tag = "notices", params(CommunityPath), request_body = NewBoardEntry,
    responses((status = 201, description = "Posted", body = BoardEntry, headers(("Location" = String)))))]
fn post_entry(call: Call, path: PathParams<CommunityPath>, body: Body<NewBoardEntry, MAX_ENTRY_BYTES>) -> PendingAnswer {
    call.write_signed_in(body.raw_bytes(), move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Right::Prepare)?;
        let entry = board::post_by_staff(ctx, &access, body.read()?.parse()?)?;
        let location = format!("/api/v1/communities/{}/board/{}", path.community, entry.row.id);
        Ok(reply::with_header(reply::json(201, &BoardEntry::new(ctx, entry)?)?, "Location", location))
    })
}

/// Get the last accounts, and the works that can be settled.
#[utoipa::path(get, path = "/api/v1/communities/{community}/board/defaults",
    tag = "notices", params(CommunityPath),
    responses((status = 200, description = "What a new entry can begin from", body = BoardDefaults)))]
fn show_board_defaults(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    call.query_signed_in(move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Right::Prepare)?;
        let works = shares::list_carried_costs(ctx, access.community())?.into_iter().map(|(poll, poll_title, cost)| {
            CarriedWork { poll, poll_title, item: cost.item, name: cost.name, voted_sum: cost.amount }
        });
        let works = works.collect();
        let signer = board::propose_signer(ctx, access.community())?;
        reply::json(200, &BoardDefaults { signer, last_accounts: LastAccounts::find(ctx, access.community())?, works })
    })
}

/// Get the poster for the stairs, with the QR code of the estate's page.
#[utoipa::path(get, path = "/api/v1/communities/{community}/board/poster",
    tag = "notices", params(CommunityPath),
    responses((status = 200, description = "HTML, one A4 page", body = String, content_type = "text/html")))]
fn print_stair_poster(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    let service = call.shared_service();
    call.query_signed_in(move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Right::See)?;
        Ok(reply::page(&render_stair_poster(&service, &communities::get(ctx, &access)?).to_html()))
    })
}

/// Get an entry of the board.
#[utoipa::path(get, path = "/api/v1/communities/{community}/board/{entry}",
    tag = "notices", params(EntryPath),
    responses((status = 200, description = "The entry", body = BoardEntry)))]
fn show_entry(call: Call, path: PathParams<EntryPath>) -> PendingAnswer {
    call.query_signed_in(move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Right::See)?;
        let entry = board::load(ctx, access.community(), &path.entry)?;
        reply::json(200, &BoardEntry::new(ctx, entry)?)
    })
}

/// Get an entry as A4 pages to print.
#[utoipa::path(get, path = "/api/v1/communities/{community}/board/{entry}/print",
    tag = "notices", params(EntryPath),
    responses((status = 200, description = "HTML", body = String, content_type = "text/html")))]
fn print_entry(call: Call, path: PathParams<EntryPath>) -> PendingAnswer {
    let service = call.shared_service();
    call.query_signed_in(move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Right::See)?;
        let (community, entry) = (communities::get(ctx, &access)?, board::load(ctx, access.community(), &path.entry)?);
        Ok(reply::page(&render_entry(ctx, &service, &community, &entry)?.to_html()))
    })
}

/// Take down an entry, or its files, because of personal data.
///
/// This cannot be undone. The board goes on showing the entry's number, kind and day, and that it was taken down. A file that
/// nothing else names is deleted within 7 days.
#[utoipa::path(post, path = "/api/v1/communities/{community}/board/{entry}/take-down",
    tag = "notices", params(EntryPath), request_body = BoardTakeDown,
    responses((status = 200, description = "What is left of the entry", body = BoardEntry)))]
fn take_entry_down(call: Call, path: PathParams<EntryPath>, body: Body<BoardTakeDown>) -> PendingAnswer {
    call.write_signed_in(body.raw_bytes(), move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Right::Prepare)?;
        let entry = board::take_down(ctx, &access, &path.entry, body.read()?.only_files)?;
        reply::json(200, &BoardEntry::new(ctx, entry)?)
    })
}
