//! Public routes for polls. They need no account, and do not reveal who is on the roll.

use yepiao_election::roll::Change;
use yepiao_flows::voting::convening::polls;
use yepiao_server::prelude::*;
use yepiao_server::views::polls::PublicPoll;
use yepiao_server::views::rolls::{
    OfficialTotals, RollChange, RollVoter, VotersFilter, VotersQuery, Weights,
};
use yepiao_server::{SearchQuery, parse_cursor_key};
use yepiao_store::base::cursor::TimeCursor;
use yepiao_store::voting::poll;

use crate::voting::polls::{PollListItem, parse_cursor, steps, to_poll_page};

/// An entry in the list of public polls across all communities.
#[convert(from = poll::PublicPoll)]
#[response(as = PublicPollInList)]
struct PublicPollListItem {
    id: String,
    title: String,
    /// The poll's state.
    state: Phase,
    #[maps_to(community)]
    community_name: String,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "public", {
        list_all_polls: Public,
        list_polls: Public,
        show_poll: Public,
        list_steps: Public,
        download_package: Public,
        list_voters: Public,
        list_corrections: Public,
    });
}

/// List the public polls of all communities.
///
/// `q` searches community names and poll titles.
#[route(GET, "/api/v1/public/polls")]
#[operation_id = "list_polls"]
#[responds(200, "A page, newest first", Page<PublicPollListItem>)]
fn list_all_polls(call: Call, query: QueryParams<SearchQuery>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let (limit, [at, id]) = query.page().parse()?;
        let at = Timestamp::from_millis(parse_cursor_key(&at, i64::MAX)?);

        let cursor = TimeCursor { at, id: &id };
        let rows = polls::list_all_public_polls(ctx, query.q.as_deref(), cursor, limit)?;
        let key =
            |row: &poll::PublicPoll| [row.created_at.as_millis().to_string(), row.id.to_string()];
        let page = Page::new(rows, limit, key, PublicPollListItem::from);
        Ok(reply::with_one_minute_cache(reply::json(200, &page)?))
    })
}

/// List a community's public polls.
#[route(GET, "/api/v1/public/communities/{community}/polls")]
#[operation_id = "list"]
#[responds(200, "A page, oldest first", Page<PollListItem>)]
fn list_polls(
    call: Call,
    path: PathParams<CommunityPath>,
    page: QueryParams<PageQuery>,
) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let limit = page.fetch_limit()?;
        let (at, id) = parse_cursor(&page)?;
        let public_polls =
            polls::public_page(ctx, &path.community, TimeCursor { at, id: &id }, limit)?;
        let page = to_poll_page(public_polls, limit, ctx.now);
        Ok(reply::with_one_minute_cache(reply::json(200, &page)?))
    })
}

/// Get a public poll.
///
/// Returns its questions, rules and state, and any legal periods that were not observed.
#[route(GET, "/api/v1/public/polls/{poll}")]
#[operation_id = "show"]
#[responds(200, "The poll", PublicPoll, headers("ETag"))]
fn show_poll(call: Call, path: PathParams<PublicPollPath>) -> PendingAnswer {
    call.look_up(move |ctx| {
        let (mut poll, community) = polls::load_public(ctx, &path.poll)?;
        if polls::hides_candidate_details(ctx, &poll)? {
            poll.strip_candidate_details()?;
        }

        let view = PublicPoll::load(ctx, &poll, community)?;
        Ok(reply::with_one_minute_cache(reply::json(200, &view)?))
    })
}

/// List the steps that a poll has taken, with the reasons given.
#[route(GET, "/api/v1/public/polls/{poll}/steps")]
#[operation_id = "steps_taken"]
#[responds(200, "A page, oldest first", Page<steps::StepView>)]
fn list_steps(
    call: Call,
    path: PathParams<PublicPollPath>,
    page: QueryParams<PageQuery>,
) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let (poll, _) = polls::load_public(ctx, &path.poll)?;
        let (limit, after) = page.parse_numbered(-1)?;
        let step_rows = polls::list_steps(ctx, &poll, after, limit)?;
        Ok(reply::with_one_minute_cache(reply::json(200, &steps::to_step_page(step_rows, limit))?))
    })
}

/// Download the exact bytes of `package.json`.
///
/// It contains the questions and the candidates in ballot order. Its SHA-256 is printed on the
/// notice.
#[route(GET, "/api/v1/public/polls/{poll}/package.json")]
#[operation_id = "package"]
#[responds(200, "Canonical JSON", "application/json", headers("ETag"))]
fn download_package(call: Call, path: PathParams<PublicPollPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let (poll, _) = polls::load_public(ctx, &path.poll)?;
        polls::check_candidates_public(ctx, &poll)?;
        Ok(reply::with_one_minute_cache(reply::raw(
            polls::load_announced_package(ctx, &poll)?.package,
        )))
    })
}

/// The published roll (名册公示).
#[response(as = RollHanging)]
struct PublicRoll {
    published_at: Rfc3339,
    /// When the publication ends. Missing if the rule set has no holiday calendar for that year.
    until: Option<Rfc3339>,
    /// SHA-256 of the whole list, including corrections. Until the meeting is announced, the poll
    /// object still has the digest of the list as it was first published.
    masked_digest: String,
    /// Whether the area of parking spaces is counted. Totals are given both with and without them.
    /// Areas are in 0.01 m².
    parking_counts: bool,
    with_parking: Weights,
    without_parking: Weights,
    /// What the whole community's roll had to match. Present if it began with registrations, unless
    /// the figures were replaced by ones that this poll's roll does not match.
    official_totals: Option<OfficialTotals>,
    /// The voters, in the order of the roll.
    voters: Page<RollVoter>,
}

/// List the voters on the published roll with address, area and masked name.
///
/// Corrections of individual units appear immediately and are marked. Returns `410` after the
/// publication period.
#[route(GET, "/api/v1/public/polls/{poll}/roll")]
#[operation_id = "roll"]
#[responds(200, "A page", PublicRoll, headers("ETag"))]
fn list_voters(
    call: Call,
    path: PathParams<PublicPollPath>,
    query: QueryParams<VotersQuery>,
) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let VotersFilter { limit, after_number: after, unit } = query.parse()?;
        let (poll, _, roll) = polls::load_public_roll(ctx, &path.poll)?;
        if let Some(unit) = &unit {
            polls::check_in_scope(ctx, &poll, unit)?;
        }

        let published_at = to_rfc3339(roll.published_at);
        let until = roll.until.map(to_rfc3339);
        let totals = roll.list.totals();
        let records = roll.list.page(unit.as_ref(), after, usize::try_from(limit).unwrap_or(0));
        let view = PublicRoll {
            published_at,
            until,
            masked_digest: roll.digest,
            parking_counts: totals.parking_counts,
            with_parking: totals.with_parking.into(),
            without_parking: totals.without_parking.into(),
            official_totals: polls::find_official_totals(ctx, &poll)?.map(Into::into),
            voters: Page::new(
                records,
                limit,
                |voter| [voter.number.to_string()],
                |voter| RollVoter::with_corrections(voter, roll.list.corrections()),
            ),
        };

        Ok(reply::with_one_minute_cache(reply::without_indexing(reply::json(200, &view)?)))
    })
}

/// The corrections of a published roll.
#[response]
struct RollCorrections {
    /// The total people and area after the corrections. Missing if there are no corrections.
    total: Option<Weights>,
    #[serde(flatten)]
    page: Page<RollChange>,
}

/// List the units that were added, corrected or removed since the roll was published.
///
/// This list stays public after the roll's publication period. Returns `410` once voting has ended.
#[route(GET, "/api/v1/public/polls/{poll}/roll/corrections")]
#[operation_id = "roll_corrections"]
#[responds(200, "A page, by building, stairwell and room", RollCorrections, headers("ETag"))]
fn list_corrections(
    call: Call,
    path: PathParams<PublicPollPath>,
    page: QueryParams<PageQuery>,
) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let (limit, offset) = page.parse_numbered::<usize>(0)?;

        let list = polls::load_public_corrections(ctx, &path.poll)?;
        let total = list.as_ref().map(|list| Weights::from(list.entitled()));
        let corrections = list.iter().flat_map(|list| list.corrections()).enumerate();
        let rows = corrections.skip(offset).take(usize::try_from(limit).unwrap_or(0)).collect();
        let key = |(position, _): &(usize, &Change)| [position.saturating_add(1).to_string()];
        let page = Page::new(rows, limit, key, |(_, change)| RollChange::from(change.clone()));

        let view = RollCorrections { total, page };
        Ok(reply::with_one_minute_cache(reply::without_indexing(reply::json(200, &view)?)))
    })
}
