//! Staff routes for the community's notice board (公告栏).

mod log;
mod public;
mod views;

use yepiao_assembly::board::EntryKind;
use yepiao_assembly::convener::Convener;
use yepiao_assembly::relay::Enterer;
use yepiao_assembly::spelling::mention::Person;
use yepiao_flows::accounts::{communities, relay};
use yepiao_flows::base::fields;
use yepiao_flows::governance::board::{self, FinalCost, NewEntry, PollChange, PollNews};
use yepiao_flows::governance::duties;
use yepiao_flows::voting::results::approved_costs;
use yepiao_server::prelude::*;
use yepiao_server::render::print::board::{render_entry, render_stair_poster};
use yepiao_server::views::agenda::{Annex, convert_all};
use yepiao_store::TextEnum as _;

use crate::governance::board::views::{
    BoardAccounts, BoardEntry, BoardFeedItem, BoardPeriod, BoardQuery, EntryPath, LastAccounts,
};

/// The size limit of a request body. The longest allowed text fits even if every character is
/// escaped.
const MAX_ENTRY_BYTES: usize = 256 * 1024;
const MAX_NUMBERS_SHOWN: usize = 10;

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "notices", {
        list_board: Access::community(Permission::See).read_only(),
        post_entry: Access::community(Permission::Prepare),
        preview_entry: Access::community(Permission::Prepare).changing_nothing(),
        show_board_defaults: Access::community(Permission::Prepare).read_only(),
        print_stair_poster: Access::community(Permission::See),
        show_entry: Access::community(Permission::See).read_only(),
        print_entry: Access::community(Permission::See),
    });
    // Register these routes first, because `checkpoint` and `log` would also match as entry ids.
    log::routes(router);
    public::routes(router);
}

/// A new entry for the notice board.
#[request]
struct NewBoardEntry {
    #[schema(value_type = EntryKind)]
    kind: String,
    #[schema(min_length = 1, max_length = 200, example = "停水通知")]
    title: String,
    /// The text, with one paragraph per line. The service adds greeting, signature and date. May be
    /// empty if the entry has `annexes`, `accounts` or `final_sum`.
    #[serde(default)]
    #[schema(max_length = 20000)]
    text: String,
    /// The body that signs the entry. The default is the owners' committee. If the caller does not
    /// represent that body, the entry is marked as entered on its behalf (代录).
    #[schema(value_type = Option<Convener>)]
    signer: Option<String>,
    /// The period that the entry covers. Required for the kind `accounts`.
    period: Option<BoardPeriod>,
    /// Files that were uploaded as attachments. The kind `accounts` needs at least one.
    #[serde(default)]
    annexes: Vec<Annex>,
    /// The id of an entry of the same kind that this one replaces. The result of a consultation
    /// cannot be replaced.
    corrects: Option<BoardEntryId>,
    /// Only for the kind `accounts`. The opening balance must match the closing balance of the
    /// previous period.
    accounts: Option<BoardAccounts>,
    /// Only for the kind `fund`: the final cost of a project that the owners approved. The entry
    /// then shows each unit's share.
    final_sum: Option<NewFinalCost>,
    /// The cancellations and delays that the entry announces. Posting it completes the
    /// corresponding tasks to notify the owners. The default is the polls whose titles the entry
    /// quotes in 《》, if it also contains 取消 (cancelled) or 推迟 (delayed).
    #[schema(max_items = 20)]
    poll_news: Option<Vec<NewPollNews>>,
}

/// A change to a poll that a board entry announces.
#[convert(into = PollNews)]
#[request]
struct NewPollNews {
    /// The poll's id.
    poll: PollId,
    /// What has happened to the poll.
    change: PollChange,
}

/// The final cost of a project that the owners approved.
#[convert(into = FinalCost)]
#[request(as = NewFinalSum)]
struct NewFinalCost {
    /// The id of the poll that approved the project. Its result must be final.
    poll: PollId,
    /// The index of the item on the poll's agenda, from 0.
    item: u16,
    /// The final cost in fen (0.01 yuan). It can exceed the approved amount only with `above_vote`.
    amount: u64,
    /// Set to true to post a cost above the approved amount. The entry and its cost shares then
    /// show the excess.
    #[serde(default)]
    #[maps_to(may_exceed_vote)]
    above_vote: bool,
}

impl NewBoardEntry {
    fn parse(self) -> Result<NewEntry, Error> {
        let defaults =
            NewEntry::new(fields::parse_enum("kind", &self.kind)?, self.title, self.text);
        Ok(NewEntry {
            signer: self
                .signer
                .map(|word| fields::parse_enum("signer", &word))
                .transpose()?
                .unwrap_or(defaults.signer),
            period: self.period.as_ref().map(BoardPeriod::parse).transpose()?,
            annexes: convert_all(self.annexes),
            corrects: self.corrects,
            accounts: self.accounts.map(Into::into),
            final_sum: self.final_sum.map(Into::into),
            poll_news: self.poll_news.map(convert_all),
            ..defaults
        })
    }
}

/// A draft entry to check before posting.
#[request]
struct BoardWords {
    /// The entry's title and text.
    text: String,
}

/// Details that the author should review before posting an entry.
#[response]
struct BoardPreview {
    /// The first 10 phone, ID and bank card numbers in the text, as they are written there.
    numbers: Vec<String>,
}

/// Default values for a new entry.
#[response]
struct BoardDefaults {
    /// The suggested signer.
    signer: Convener,
    last_accounts: Option<LastAccounts>,
    /// The period whose accounts are due. Missing if none are.
    due_accounts: Option<BoardPeriod>,
    /// The approved projects whose final cost can be split between the units.
    works: Vec<ApprovedProject>,
    /// The signers that the caller does not represent.
    relayed: Vec<RelayedSigner>,
    /// The subdistrict office's name as it appears in a signature.
    street_signature: String,
    adopted_rules: Option<AdoptedRules>,
}

/// A draft entry with all rules that polls have adopted since the rules were last posted.
#[response]
struct AdoptedRules {
    title: String,
    text: String,
}

/// A signer on whose behalf the caller would post (代录), and the caller's role as shown on the
/// entry.
#[response]
struct RelayedSigner {
    signer: Convener,
    by: Enterer,
}

/// A project whose cost was approved in a poll with a final result.
#[response(as = CarriedWork)]
struct ApprovedProject {
    poll: String,
    poll_title: String,
    /// The index of the item on the poll's agenda, from 0.
    item: usize,
    /// The title of the agenda item, or the name of the winning bid.
    name: String,
    /// The approved amount in fen (0.01 yuan).
    voted_sum: u64,
}

/// List the entries of the notice board, including the notices of the community's polls.
#[route(GET, "/api/v1/communities/{community}/board")]
#[responds(200, "A page, newest first", Page<BoardFeedItem>)]
fn list_board(call: StaffCall, query: QueryParams<BoardQuery>) -> PendingAnswer {
    call.query(move |ctx, access| reply::json(200, &query.load_page(ctx, access.community())?))
}

/// Post an entry on the board.
///
/// The entry is public immediately and cannot be edited. To correct it, post a new entry with
/// `corrects`.
#[route(POST, "/api/v1/communities/{community}/board")]
#[responds(201, "Posted", BoardEntry, headers("Location"))]
fn post_entry(call: StaffCall, body: Body<NewBoardEntry, MAX_ENTRY_BYTES>) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let entry = board::post_staff_entry(ctx, access, body.read()?.parse()?)?;
        let location = format!("/api/v1/communities/{}/board/{}", access.community(), entry.row.id);
        let view = BoardEntry::new(ctx, entry)?;
        Ok(reply::with_header(reply::json(201, &view)?, "Location", location))
    })
}

/// Find the phone, ID and bank card numbers in a text before it is posted.
///
/// Nothing is stored. Only an ID card number prevents posting, because a notice may legitimately
/// include an office's phone number or bank account.
#[route(POST, "/api/v1/communities/{community}/board/preview")]
#[responds(200, "What was found", BoardPreview)]
fn preview_entry(call: StaffCall, body: Body<BoardWords, MAX_ENTRY_BYTES>) -> PendingAnswer {
    call.query(move |_, _| {
        let BoardWords { text } = body.read()?;
        let found =
            Person::default().find_in(&text).into_iter().filter_map(|(_, bytes)| text.get(bytes));
        let view =
            BoardPreview { numbers: found.take(MAX_NUMBERS_SHOWN).map(str::to_owned).collect() };
        reply::json(200, &view)
    })
}

/// Get default values for a new entry: the signer, the latest accounts and the approved projects.
#[route(GET, "/api/v1/communities/{community}/board/defaults")]
#[responds(200, "Default values for a new entry", BoardDefaults)]
fn show_board_defaults(call: StaffCall) -> PendingAnswer {
    call.query(move |ctx, access| {
        let costs = approved_costs::list_approved_costs(ctx, access.community())?;
        let works = costs.into_iter().map(|(poll, poll_title, cost)| ApprovedProject {
            poll: poll.into(),
            poll_title,
            item: cost.item,
            name: cost.name,
            voted_sum: cost.amount,
        });
        let works = works.collect();

        let mut relayed = Vec::new();
        for &signer in Convener::ALL {
            let mark =
                relay::find(ctx, access.community(), &access.caller().account, signer.into())?;
            relayed.extend(mark.map(|by| RelayedSigner { signer, by }));
        }

        let signer = board::suggest_signer(ctx, access.community())?;
        let community = communities::get(ctx, access)?;
        let last_accounts = LastAccounts::find(ctx, access.community())?;
        let street_signature = relay::resolve_signer_name(ctx, &community, Convener::StreetOffice)?;
        let due_accounts = duties::find_due_accounts(ctx, &community)?.map(BoardPeriod::from);
        let adopted_rules = duties::find_unposted_rules(ctx, &community.id)?
            .map(|(title, text)| AdoptedRules { title, text });

        let view = BoardDefaults {
            signer,
            last_accounts,
            due_accounts,
            works,
            relayed,
            street_signature,
            adopted_rules,
        };
        reply::json(200, &view)
    })
}

/// Get a poster for the stairwells, with the QR code of the community's page and the fingerprint of
/// its key.
#[route(GET, "/api/v1/communities/{community}/board/poster")]
#[responds(200, "HTML, one A4 page", "text/html")]
fn print_stair_poster(call: StaffCall) -> PendingAnswer {
    let service = call.shared_service();
    call.query(move |ctx, access| {
        let community = communities::get(ctx, access)?;
        Ok(reply::page(&render_stair_poster(ctx, &service, &community)?.to_html()))
    })
}

/// Get an entry of the board.
#[route(GET, "/api/v1/communities/{community}/board/{entry}")]
#[responds(200, "The entry", BoardEntry)]
fn show_entry(call: StaffCall, path: PathParams<EntryPath>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let entry = board::load_entry(ctx, access.community(), &path.entry)?;
        reply::json(200, &BoardEntry::new(ctx, entry)?)
    })
}

/// Get an entry as A4 pages to print.
#[route(GET, "/api/v1/communities/{community}/board/{entry}/print")]
#[responds(200, "HTML", "text/html")]
fn print_entry(call: StaffCall, path: PathParams<EntryPath>) -> PendingAnswer {
    let service = call.shared_service();
    call.query(move |ctx, access| {
        let community = communities::get(ctx, access)?;
        let entry = board::load_entry(ctx, access.community(), &path.entry)?;
        Ok(reply::page(&render_entry(ctx, &service, &community, &entry)?.to_html()))
    })
}
