//! Staff routes for polls (表决): editing the questions and changing the state.

mod calls;
mod next_vote;
mod objections;
mod own_objections;
mod preview;
mod public;
mod reasons;
mod rules;
mod staff;
mod steps;
mod tie_lot;
mod timeline;

use actix_web::web::Bytes;
use yepiao_assembly::ballot_kind::BallotKind;
use yepiao_assembly::convener::Convener;
use yepiao_assembly::meaning::PollMeaning;
use yepiao_election::outcome::Subject;
use yepiao_election::package::{AgendaMatter, ChoiceItem, Scope};
use yepiao_flows::accounts::access::CommunityAccess;
use yepiao_flows::voting::convening::polls::{self, LockedPoll, Meeting};
use yepiao_server::http::body::LARGE_BODY_LIMIT;
use yepiao_server::http::paths::build_poll_link;
use yepiao_server::parse_cursor_key;
use yepiao_server::prelude::*;
use yepiao_server::state::clock::parse_time_field;
use yepiao_server::views::agenda::{Annex, NewOffer, ScopePart, convert_all};
use yepiao_server::views::meaning::ItemMeaning;
use yepiao_server::views::polls::{Poll, PollContact, poll_reply};
use yepiao_store::base::cursor::TimeCursor;

/// A poll's texts and questions.
#[request(as = PollInput)]
struct PollBody {
    /// The body that convenes the meeting and signs its notices. If omitted, an existing poll keeps
    /// its convener. A new poll gets `owners_committee` during a committee's term,
    /// `residents_committee` after it, and `preparatory_group` if there has been none. A poll
    /// created with `…/next` uses the suggested convener.
    #[serde(default)]
    convener: Option<Convener>,
    /// The poll's title, as printed on the ballot.
    #[schema(min_length = 1, max_length = 200, example = "湖光小区首次业主大会")]
    title: String,
    /// The poll's description. It can be empty.
    #[serde(default)]
    #[schema(max_length = 200_000)]
    text: String,
    /// The questions, in the order of the ballot.
    #[schema(max_items = 50)]
    items: Vec<NewItem>,
    /// The buildings and stairwells to limit the vote to. Omit this if the whole community votes.
    #[serde(default, rename = "extent")]
    scope: Vec<ScopePart>,
    /// The attachments that apply to the whole poll.
    #[serde(default)]
    annexes: Vec<Annex>,
    /// The id of the submitted petition that this poll responds to. The suggested dates then take
    /// the petition's deadline into account. If omitted, the current value is kept.
    #[serde(default)]
    petition: Option<NamedListId>,
    /// Whether this is the community's first meeting, whose notices cite additional local articles.
    /// If omitted, a poll keeps its value. A new poll is a first meeting if the community has never
    /// had a committee, and either the preparatory group convenes it or no other poll is public.
    first_meeting: Option<bool>,
    /// The number that you appended to make the title unique, as in `（第2次）`, or 1 if you did not
    /// append one. When the poll is repeated, only this number is replaced. If omitted, the current
    /// value is kept. If it was never set, any suffix of this form is replaced.
    title_number: Option<u32>,
    /// Whether owners vote only on paper. Requests for slips and voting sessions then fail with
    /// `paper_only`. This cannot be changed once the roll is published. If omitted, the current
    /// value is kept. A new poll uses only paper if its ballots are signed by default, if local law
    /// prescribes the official platform, or if the service has no public address.
    paper_only: Option<bool>,
    /// Whether paper ballots are `secret`, or `signed` (记名) on the same sheet as the marks. Signed
    /// ballots need `paper_only`, and turning that off makes them secret again. This cannot be
    /// changed once the roll is published. If omitted, the current value is kept. A new poll has
    /// signed ballots if local law asks for them, and `…/next` keeps those of the earlier poll.
    ballot: Option<BallotKind>,
}

/// A question.
#[derive(Deserialize, ToSchema)]
#[serde(tag = "type", rename_all = "snake_case", deny_unknown_fields)]
enum NewItem {
    /// The election of a committee. A poll has at most one.
    Committee {
        /// The question as printed on the ballot.
        #[schema(min_length = 1, max_length = 200)]
        title: String,
        /// The full text of the question. It can be empty.
        #[serde(default)]
        #[schema(max_length = 200_000)]
        text: String,
        /// Whether all seats are elected or only vacant ones.
        scope: Scope,
        /// Number of seats. Under the national rules, a whole committee has 5, 7, 9 or 11.
        #[schema(minimum = 1)]
        seats: u16,
        /// Maximum number of alternates (候补).
        #[serde(default)]
        alternates: u16,
    },
    /// A proposal. Voters can vote for it (同意), vote against it (反对) or abstain (弃权).
    Matter {
        /// The legal category under article 278 of the Civil Code (民法典), which determines the
        /// required majority.
        subject: Subject,
        /// The question as printed on the ballot.
        #[schema(min_length = 1, max_length = 200)]
        title: String,
        /// The full text of the question. It can be empty.
        #[serde(default)]
        #[schema(max_length = 200_000)]
        text: String,
        /// The proposal's total cost to the owners, in fen.
        #[schema(minimum = 1)]
        amount: Option<u64>,
        #[serde(default)]
        annexes: Vec<Annex>,
        /// If omitted, the current value is kept as long as the item's title and attachments are
        /// unchanged.
        #[serde(default)]
        meaning: ItemMeaning,
    },
    /// A choice between several options. Voters can pick one, reject them all (都不同意) or abstain
    /// (弃权).
    Choice {
        /// The legal category under article 278 of the Civil Code (民法典), which determines the
        /// required majority.
        subject: Subject,
        /// The question as printed on the ballot.
        #[schema(min_length = 1, max_length = 200)]
        title: String,
        /// The full text of the question. It can be empty.
        #[serde(default)]
        #[schema(max_length = 200_000)]
        text: String,
        /// The headings under which the options are compared, such as price, services and term.
        #[serde(default)]
        #[schema(max_items = 8)]
        columns: Vec<String>,
        /// The options. At least two are needed to announce the meeting, at which point their order
        /// on the ballot is drawn at random.
        #[schema(max_items = 9)]
        offers: Vec<NewOffer>,
        #[serde(default)]
        annexes: Vec<Annex>,
        /// If omitted, the current value is kept as long as the item's title and attachments are
        /// unchanged.
        #[serde(default)]
        meaning: ItemMeaning,
    },
}

impl NewItem {
    fn meaning(&self) -> ItemMeaning {
        match self {
            Self::Matter { meaning, .. } | Self::Choice { meaning, .. } => *meaning,
            Self::Committee { .. } => ItemMeaning::default(),
        }
    }
}

impl From<NewItem> for polls::NewItem {
    fn from(item: NewItem) -> Self {
        match item {
            NewItem::Committee { title, text, scope, seats, alternates } => {
                Self::Committee { title, text, scope, seats, alternates }
            }
            NewItem::Matter { subject, title, text, amount, annexes, .. } => {
                let annexes = convert_all(annexes);
                Self::Matter(AgendaMatter { subject, title, text, amount, annexes })
            }
            NewItem::Choice { subject, title, text, columns, offers, annexes, .. } => {
                let offers = convert_all(offers);
                let annexes = convert_all(annexes);
                Self::Choice(ChoiceItem { subject, title, text, annexes, columns, offers })
            }
        }
    }
}

impl From<PollBody> for polls::PollContent {
    fn from(body: PollBody) -> Self {
        let meaning = PollMeaning {
            is_first_meeting: body.first_meeting,
            title_number: body.title_number,
            is_paper_only: body.paper_only,
            ballot: body.ballot,
            items: convert_all(body.items.iter().map(NewItem::meaning)),
            ..PollMeaning::default()
        };

        let PollBody { convener, title, text, items, scope, annexes, petition, .. } = body;
        let items = convert_all(items);
        let scope = convert_all(scope);
        let annexes = convert_all(annexes);
        Self { convener, title, text, items, meaning, scope, annexes, petition }
    }
}

/// An entry in the list of polls.
#[response(as = PollInList)]
struct PollListItem {
    id: String,
    /// The title, followed by the poll's scope if it covers only part of the community.
    title: String,
    /// The poll's state.
    state: Phase,
    /// Whether the voting period passed without voting being opened. The state stays `announced`
    /// until the poll is cancelled.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    never_began: bool,
    /// Whether the count has left every question undecided.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    decided_nothing: bool,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "polls", {
        list_polls: Access::community(Permission::See).read_only(),
        create_poll: Access::community(Permission::Prepare),
        show_poll: Access::community(Permission::See).read_only(),
        update_poll: Access::community(Permission::Prepare),
        set_contact: Access::community(Permission::Prepare),
    });
    steps::routes(router);
    next_vote::routes(router);
    tie_lot::routes(router);
    timeline::routes(router);
    preview::routes(router);
    rules::routes(router);
    staff::routes(router);
    objections::routes(router);
    own_objections::routes(router);
    public::routes(router);
}

/// Locks the poll at the version in `If-Match`, changes it, and responds with the changed poll.
fn change_poll(
    call: StaffCall,
    body: Bytes,
    change: impl Fn(&mut Context<'_>, &CommunityAccess, &mut LockedPoll) -> Result<()> + Send + 'static,
) -> PendingAnswer {
    let version = call.if_match_version();
    call.write_with_poll(body, move |ctx, access, poll| {
        let mut poll = polls::lock_at_version(ctx, access, &poll.row.id, version?)?;
        change(ctx, access, &mut poll)?;
        poll_reply(200, &poll)
    })
}

fn draft_reply(draft: &polls::Poll) -> Result<Reply> {
    Ok(reply::with_header(poll_reply(201, draft)?, "Location", build_poll_link(draft)))
}

fn parse_meeting(opens: &str, closes: &str) -> Result<Meeting, Refusal> {
    Ok(Meeting {
        opens: parse_time_field("opens", opens)?,
        closes: parse_time_field("closes", closes)?,
    })
}

/// Parses the pagination cursor: the creation time and id of the last poll on the previous page.
fn parse_cursor(page: &PageQuery) -> Result<(Timestamp, String), Code> {
    let [at, id] = page.after_key()?;
    let at = Timestamp::from_millis(parse_cursor_key(&at, 0)?);
    Ok((at, id))
}

fn to_poll_page(items: Vec<polls::Poll>, limit: i64, now: Timestamp) -> Page<PollListItem> {
    let key =
        |poll: &polls::Poll| [poll.row.created_at.as_millis().to_string(), poll.row.id.to_string()];
    Page::new(items, limit, key, |poll| PollListItem {
        title: poll.title_with_scope(),
        never_began: poll.has_lapsed(now),
        decided_nothing: poll.has_decided_nothing(),
        id: poll.row.id.into(),
        state: poll.row.state,
    })
}

/// List a community's polls.
#[route(GET, "/api/v1/communities/{community}/polls")]
#[operation_id = "list"]
#[responds(200, "A page, oldest first", Page<PollListItem>)]
fn list_polls(call: StaffCall, page: QueryParams<PageQuery>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let limit = page.fetch_limit()?;
        let (at, id) = parse_cursor(&page)?;
        let items = polls::page(ctx, access, TimeCursor { at, id: &id }, limit)?;
        reply::json(200, &to_poll_page(items, limit, ctx.now))
    })
}

/// Create a poll.
///
/// The poll uses the community's rule set and saved overrides. Only the chair and members may do
/// this.
#[route(POST, "/api/v1/communities/{community}/polls")]
#[operation_id = "begin"]
#[responds(201, "A draft", Poll, headers("Location", "ETag"))]
fn create_poll(call: StaffCall, body: Body<PollBody, LARGE_BODY_LIMIT>) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let poll = polls::create(ctx, access, body.read()?.into(), None)?;
        draft_reply(&poll)
    })
}

/// Get a poll.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}")]
#[operation_id = "show"]
#[responds(200, "The poll", Poll, headers("ETag"))]
fn show_poll(call: StaffCall) -> PendingAnswer {
    call.query_with_poll(|_, _, poll| poll_reply(200, &poll))
}

/// Change a poll's texts and questions.
///
/// This is possible until the meeting is announced. Only the chair and members may do this.
#[route(PUT, "/api/v1/communities/{community}/polls/{poll}")]
#[operation_id = "change"]
#[header("If-Match", "The last ETag you received")]
#[responds(200, "Changed", Poll, headers("ETag"))]
fn update_poll(call: StaffCall, body: Body<PollBody, LARGE_BODY_LIMIT>) -> PendingAnswer {
    change_poll(call, body.raw_bytes(), move |ctx, access, poll| {
        Ok(polls::update(ctx, access, poll, body.read()?.into())?)
    })
}

/// Set the contact person whom owners can ask for help.
///
/// Web pages show the change at once, but slips only if they are printed afterwards. Only the chair
/// and members may do this.
#[route(PUT, "/api/v1/communities/{community}/polls/{poll}/contact")]
#[operation_id = "set"]
#[header("If-Match", "The last ETag you received")]
#[responds(200, "Changed", Poll, headers("ETag"))]
fn set_contact(call: StaffCall, body: Body<PollContact>) -> PendingAnswer {
    change_poll(call, body.raw_bytes(), move |ctx, access, poll| {
        Ok(polls::set_contact(ctx, access, poll, body.read()?.into())?)
    })
}
