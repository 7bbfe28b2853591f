//! Staff routes for polls (表决): editing the questions and changing the state.

mod contact;
mod next_vote;
mod objections;
mod preview;
mod public;
mod reasons;
mod restart;
mod revote;
mod rules;
mod staff;
mod steps;
mod tie_lot;
mod timeline;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::api::body::{Body, LARGE_BODY_LIMIT};
use crate::api::views::polls::{ElectionScope, Poll, poll_reply};
use crate::api::{
    Call, Code, CommunityPath, Page, PageQuery, PathParams, PendingAnswer, PollPath, QueryParams, Result, Router, add_routes,
    parse_cursor_key, reply,
};
use crate::assembly::convener::Convener;
use crate::assembly::course::Phase;
use crate::election::outcome::Subject;
use crate::flows::access::{Caller, CommunityAccess};
use crate::flows::{Context, Right, access, polls};

/// A poll's texts and questions.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = AboutPoll)]
struct PollBody {
    /// Who convenes the meeting and signs its notices. If omitted, a poll keeps its convener, a new one gets `preparatory_group`,
    /// and `…/next` uses the one that it proposes.
    #[serde(default)]
    #[schema(nullable = false)]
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
        scope: ElectionScope,
        /// Number of seats, within the rule set's limits.
        #[schema(minimum = 1)]
        seats: u16,
        /// Maximum number of alternates (候补).
        #[serde(default)]
        alternates: u16,
    },
    /// A question on any other matter. The possible answers are 同意, 反对 and 弃权.
    Matter {
        /// The subject according to 民法典 278. It determines the majority. One of `rules_of_procedure`, `management_rules`,
        /// `property_company`, `use_of_fund`, `raising_of_fund`, `rebuilding`, `common_parts` or `other_major`.
        #[schema(value_type = String, example = "property_company")]
        subject: Subject,
        /// The question as printed on the ballot.
        #[schema(min_length = 1, max_length = 200)]
        title: String,
        /// The full text of the question. It can be empty.
        #[serde(default)]
        #[schema(max_length = 200_000)]
        text: String,
    },
}

impl From<PollBody> for polls::PollContent {
    fn from(body: PollBody) -> Self {
        let item = |item| match item {
            NewItem::Committee { title, text, scope, seats, alternates } => {
                polls::NewItem::Committee { title, text, scope: scope.into(), seats, alternates }
            }
            NewItem::Matter { subject, title, text } => polls::NewItem::Matter { subject, title, text },
        };
        Self { convener: body.convener, title: body.title, text: body.text, items: body.items.into_iter().map(item).collect() }
    }
}

/// An entry in the list of polls.
#[derive(Serialize, ToSchema)]
#[schema(as = PollInList)]
struct PollListItem {
    id: String,
    title: String,
    /// The poll's state.
    state: Phase,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, list_polls, create_poll, show_poll, update_poll);
    steps::routes(router);
    revote::routes(router);
    restart::routes(router);
    next_vote::routes(router);
    tie_lot::routes(router);
    timeline::routes(router);
    preview::routes(router);
    rules::routes(router);
    contact::routes(router);
    staff::routes(router);
    objections::routes(router);
    public::routes(router);
}

/// Checks the caller's permission and locks the poll for an update. Fails if the request's version is out of date.
fn lock_for_update(
    ctx: &mut Context<'_>,
    caller: &Caller,
    path: &PollPath,
    right: Right,
    version: Result<i64, Code>,
) -> Result<(CommunityAccess, polls::Poll)> {
    let access = access::authorize(ctx, caller, &path.community, right)?;
    polls::load(ctx, &access, &path.poll)?;
    let poll = polls::lock_at_version(ctx, &access, &path.poll, version?)?;
    Ok((access, poll))
}

/// Parses the pagination cursor: the creation time and id of the last poll on the previous page.
fn parse_cursor(page: &PageQuery) -> Result<(i64, String), Code> {
    let [at, id] = page.after_key()?;
    let at = parse_cursor_key(&at, 0)?;
    Ok((at, id))
}

fn to_poll_page(items: Vec<polls::Poll>, limit: i64) -> Page<PollListItem> {
    let key = |poll: &polls::Poll| [poll.row.created_at.to_string(), poll.row.id.clone()];
    Page::new(items, limit, key, |poll| PollListItem { id: poll.row.id, title: poll.row.title, state: poll.row.state })
}

/// List a community's polls.
#[utoipa::path(get, path = "/api/v1/communities/{community}/polls",
    tag = "polls", operation_id = "list", params(CommunityPath, PageQuery),
    responses((status = 200, description = "A page, oldest first", body = inline(Page<PollListItem>))))]
fn list_polls(call: Call, path: PathParams<CommunityPath>, page: QueryParams<PageQuery>) -> PendingAnswer {
    call.query_signed_in(move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Right::See)?;
        let (limit, (at, id)) = (page.fetch_limit()?, parse_cursor(&page)?);
        reply::json(200, &to_poll_page(polls::page(ctx, &access, (at, &id), limit)?, limit))
    })
}

/// Create a poll under the community's rule set, with the rules that the estate has saved.
///
/// Only the chair and members may do this.
#[utoipa::path(post, path = "/api/v1/communities/{community}/polls",
    tag = "polls", operation_id = "begin", params(CommunityPath), request_body = PollBody,
    responses((status = 201, description = "A draft", body = Poll, headers(("Location" = String), ("ETag" = String)))))]
fn create_poll(call: Call, path: PathParams<CommunityPath>, body: Body<PollBody, LARGE_BODY_LIMIT>) -> PendingAnswer {
    call.write_signed_in(body.raw_bytes(), move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Right::Prepare)?;
        let poll = polls::create(ctx, &access, body.read()?.into(), None)?;
        let location = format!("/api/v1/communities/{}/polls/{}", path.community, poll.row.id);
        Ok(reply::with_header(poll_reply(201, &poll)?, "Location", location))
    })
}

/// Get a poll.
#[utoipa::path(get, path = "/api/v1/communities/{community}/polls/{poll}",
    tag = "polls", operation_id = "show", params(PollPath),
    responses((status = 200, description = "The poll", body = Poll, headers(("ETag" = String)))))]
fn show_poll(call: Call, path: PathParams<PollPath>) -> PendingAnswer {
    call.query_signed_in(move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Right::See)?;
        poll_reply(200, &polls::load(ctx, &access, &path.poll)?)
    })
}

/// Change a poll's texts and questions.
///
/// This is possible until the meeting is announced. Only the chair and members may do this.
#[utoipa::path(put, path = "/api/v1/communities/{community}/polls/{poll}",
    tag = "polls", operation_id = "change", params(PollPath, ("If-Match" = String, Header, description = "The ETag read last")),
    request_body = PollBody,
    responses((status = 200, description = "Changed", body = Poll, headers(("ETag" = String)))))]
fn update_poll(call: Call, path: PathParams<PollPath>, body: Body<PollBody, LARGE_BODY_LIMIT>) -> PendingAnswer {
    let version = call.if_match_version();
    call.write_signed_in(body.raw_bytes(), move |ctx, caller| {
        let (access, mut poll) = lock_for_update(ctx, caller, &path, Right::Prepare, version)?;
        polls::update(ctx, &access, &mut poll, body.read()?.into())?;
        poll_reply(200, &poll)
    })
}
