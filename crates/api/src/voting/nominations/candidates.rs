//! The list of candidates: proposal, order and publication.

use yepiao_assembly::nomination::order::Doubt;
use yepiao_assembly::pasted::clean_line;
use yepiao_election::strike::StrikeCause;
use yepiao_enums::enum_schemas;
use yepiao_flows::voting::convening::nominations::order::{self, CandidateDraw, ListedCandidate};
use yepiao_flows::voting::convening::nominations::{self, OrderMethod};
use yepiao_flows::voting::convening::polls;
use yepiao_server::prelude::*;
use yepiao_server::views::polls::{Poll, WarningView, poll_reply};
use yepiao_server::views::{NewLot, NewSeed};

/// Why sorting names by stroke count (姓氏笔画) does not give a definite order.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum DoubtKind {
    UnknownCharacter,
    UnknownSequence,
    SameStrokes,
    SameName,
}
enum_schemas!(DoubtKind as "OrderDoubtKind");

/// A candidate in the proposed list.
#[convert(from = ListedCandidate)]
#[response(as = ToBePublished)]
struct ProposedCandidate {
    /// The nomination's number.
    number: String,
    name: String,
    building: String,
    /// The nomination numbers of the candidates whom a manual `order` may list either before or
    /// after this one. Missing if the strokes decide every comparison.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    can_swap_with: Vec<String>,
}

/// The candidates at one position in the stroke-count order. There are several if stroke count
/// cannot decide their order.
#[response]
struct StrokeGroup {
    /// The candidates in the proposed order. Names whose stroke count is unknown come last.
    members: Vec<ProposedCandidate>,
    /// Why the order of these candidates is undecided.
    doubt: Option<DoubtKind>,
    /// The Chinese character that makes the order of these names uncertain.
    #[schema(value_type = String)]
    character: Option<char>,
}

/// A random draw that decides the order. To verify it, run
/// `printf '%s' 'yepiao/draw/v1|SEED|ENTRANT' | sha256sum` for each entrant, with seed and entrant
/// exactly as given here, and sort the hashes in ascending order.
#[response]
pub(super) struct Lot {
    /// The number of the draw, starting at 0.
    number: i64,
    /// The entrants of the draw, as one string per candidate.
    entrants: Vec<String>,
    /// The source of the seed. It is announced before anybody can know the seed.
    source: String,
    /// The earliest time at which the seed can be known.
    seed_from: Rfc3339,
    announced_at: Rfc3339,
    seed: Option<String>,
    seeded_at: Option<Rfc3339>,
    /// The entrants in the drawn order; missing until the seed is entered.
    order: Option<Vec<String>>,
}

impl From<CandidateDraw> for Lot {
    fn from(lot: CandidateDraw) -> Self {
        let entrants: Vec<String> = lot.entrants.into_iter().map(|entrant| entrant.text).collect();
        let entrant_at = |position: usize| entrants.get(position).cloned();
        Self {
            number: lot.row.seq,
            order: lot.order.map(|order| order.into_iter().filter_map(entrant_at).collect()),
            entrants,
            source: lot.row.source,
            seed_from: to_rfc3339(lot.row.seed_from),
            announced_at: to_rfc3339(lot.row.announced_at),
            seed: lot.row.seed,
            seeded_at: lot.row.seeded_at.map(to_rfc3339),
        }
    }
}

/// An accepted nomination that conflicts with the latest roll or the committee.
#[convert(from = nominations::DoubtedCandidate)]
#[response]
struct DoubtedCandidate {
    /// The nomination's id.
    nomination: String,
    /// The candidate's name.
    name: String,
    /// Whether the candidate is missing from the roll, is nominated twice or already has a seat.
    doubt: nominations::RollDoubt,
}

/// The list of candidates as it would be published now.
#[response]
struct CandidateProposal {
    /// The accepted candidates, sorted by the stroke count of their names. Names without Chinese
    /// characters come last, in alphabetical order.
    groups: Vec<StrokeGroup>,
    /// Number of undecided nominations. Nothing can be published while there are any.
    undecided: u32,
    /// Whether this list differs from the published one. If so, the list has to be published again.
    differs: bool,
    /// The candidates whom the chair must remove or match to the roll before the list can be
    /// published or announced.
    doubts: Vec<DoubtedCandidate>,
    /// Warnings that staff should review before printing anything.
    warnings: Vec<WarningView>,
    /// All random draws, oldest first.
    lots: Vec<Lot>,
}

/// Options for publishing the list of candidates.
#[request]
struct CandidatePublication {
    /// How to order the candidates: by the stroke count of their names (`strokes`, 姓氏笔画) or by
    /// the latest `draw`.
    rule: OrderRule,
    /// All nomination numbers in a manually chosen order. Use this if `rule` is `strokes` and
    /// cannot order some candidates. Any two names that it can compare must stay in stroke order.
    #[schema(max_items = 1000)]
    order: Option<Vec<String>>,
    /// The reason for the manually chosen `order`. It is published.
    #[schema(max_length = 200)]
    reason: Option<String>,
}

/// A rule for the order of candidates.
#[derive(Clone, Copy, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum OrderRule {
    Strokes,
    Draw,
}

/// Path parameters of a published candidate.
#[path_params]
struct CandidatePath {
    /// The candidate's position in the published order, starting at 0.
    candidate: usize,
}

/// A request to remove a candidate from the election.
#[request(as = CandidateStrike)]
struct CandidateDisqualification {
    /// The candidate's name as on the ballot. It is required so that the wrong person is not
    /// removed by mistake.
    #[schema(max_length = 200)]
    name: String,
    /// Why the candidate is removed: `withdrew` (本人退出), `ineligible` (不符合任职条件) or `died`
    /// (去世).
    cause: StrikeCause,
    /// The explanation, which is published and becomes part of the record. Required unless the
    /// candidate withdrew.
    #[schema(max_length = 200)]
    reason: Option<String>,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "nominations", {
        propose_candidates: Access::community(Permission::SeeNominations).read_only(),
        announce_lot: Access::community(Permission::Conduct),
        enter_seed: Access::community(Permission::Conduct),
        publish_candidates: Access::community(Permission::Conduct),
        strike_candidate: Access::community(Permission::Conduct),
    });
}

fn split_doubt(doubt: Doubt) -> (DoubtKind, Option<char>) {
    match doubt {
        Doubt::UnknownCharacter(character) => (DoubtKind::UnknownCharacter, Some(character)),
        Doubt::UnknownSequence(character) => (DoubtKind::UnknownSequence, Some(character)),
        Doubt::SameStrokes(character) => (DoubtKind::SameStrokes, Some(character)),
        Doubt::SameName => (DoubtKind::SameName, None),
    }
}

/// Get the list of candidates as it would be published now.
///
/// The list is sorted by the names' stroke count and includes warnings. Only the preparatory group
/// and supervisors may get it.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/candidates")]
#[operation_id = "propose"]
#[responds(200, "The list", CandidateProposal)]
fn propose_candidates(call: StaffCall, path: PathParams<PollPath>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let proposal = order::preview_candidate_list(ctx, access, &path.poll)?;

        let to_group = |(members, doubt): (Vec<ListedCandidate>, Option<Doubt>)| {
            let doubt = doubt.map(split_doubt);
            let members = members.into_iter().map(ProposedCandidate::from).collect();
            StrokeGroup {
                members,
                doubt: doubt.map(|(code, _)| code),
                character: doubt.and_then(|(_, character)| character),
            }
        };

        let view = CandidateProposal {
            groups: proposal.groups.into_iter().map(to_group).collect(),
            undecided: proposal.undecided_count,
            differs: proposal.has_changes,
            doubts: proposal.doubts.into_iter().map(DoubtedCandidate::from).collect(),
            warnings: proposal.warnings.into_iter().map(WarningView::from).collect(),
            lots: proposal.draws.into_iter().map(Lot::from).collect(),
        };
        reply::json(200, &view)
    })
}

/// Announce a random draw for the order of candidates.
///
/// Only the chair may do this, and only before anybody can know the seed. The announcement is
/// public at once and never changes. Another draw is possible only if there are new candidates.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/candidates/lots")]
#[operation_id = "announce"]
#[responds(201, "Announced", Lot)]
fn announce_lot(call: StaffCall, body: Body<NewLot>) -> PendingAnswer {
    call.write_with_poll(body.raw_bytes(), move |ctx, access, poll| {
        let (source, seed_from) = body.read()?.parse()?;
        let lot = order::announce_draw(ctx, access, &poll.row.id, &source, seed_from)?;
        reply::json(201, &Lot::from(lot))
    })
}

/// Enter the seed of the latest draw.
///
/// The seed can be entered only once, and not before the draw's `seed_from` time. Only the chair
/// may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/candidates/lots/seed")]
#[responds(200, "Drawn", Lot)]
fn enter_seed(call: StaffCall, body: Body<NewSeed>) -> PendingAnswer {
    call.write_with_poll(body.raw_bytes(), move |ctx, access, poll| {
        let NewSeed { seed } = body.read()?;
        reply::json(200, &Lot::from(order::enter_seed(ctx, access, &poll.row.id, &seed)?))
    })
}

/// Publish the list of candidates (候选人公示).
///
/// If this replaces an earlier list, the full publication period starts again. Only the chair may
/// do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/publish-candidates")]
#[operation_id = "publish"]
#[header("If-Match", "The last poll version you read, in quotation marks")]
#[responds(200, "The poll", Poll, headers("ETag"))]
fn publish_candidates(
    call: StaffCall,
    path: PathParams<PollPath>,
    body: Body<CandidatePublication>,
) -> PendingAnswer {
    let version = call.if_match_version();
    call.write(body.raw_bytes(), move |ctx, access| {
        polls::load(ctx, access, &path.poll)?;
        let version = version?;
        let CandidatePublication { rule, order, reason } = body.read()?;
        let mut poll = polls::lock_at_version(ctx, access, &path.poll, version)?;

        let no_reason_error = Refusal::Field { field: "reason", reason: FieldError::Empty };
        let order_method = match (rule, &order) {
            (OrderRule::Draw, _) => OrderMethod::Draw,
            (OrderRule::Strokes, None) => OrderMethod::Strokes(None),
            (OrderRule::Strokes, Some(order)) => OrderMethod::Strokes(Some((
                order.as_slice(),
                reason.as_deref().ok_or(no_reason_error)?,
            ))),
        };

        nominations::publish(ctx, access, &mut poll, &order_method)?;
        poll_reply(200, &poll)
    })
}

/// Remove a candidate from the election after the announcement.
///
/// Use this if a candidate withdrew in writing, is no longer eligible, or died. The name stays on
/// the ballot and its votes are counted, but the seat goes to the next candidate by rank. The
/// removal is public at once and cannot be undone. Only the chair may do this, and only until
/// voting ends. Before the announcement, use `…/nominations/{nomination}/remove`.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/candidates/{candidate}/strike")]
#[operation_id = "strike"]
#[responds(200, "The poll", Poll, headers("ETag"))]
fn strike_candidate(
    call: StaffCall,
    path: PathParams<CandidatePath>,
    body: Body<CandidateDisqualification>,
) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let CandidateDisqualification { name, cause, reason } = body.read()?;
        let labels = poll.election().ok_or(Refusal::NothingToElect)?.labels();
        if clean_line(labels.get(path.candidate).ok_or(Error::NotFound)?) != clean_line(&name) {
            return Err(Refusal::Field { field: "name", reason: FieldError::Unknown }.into());
        }

        let reason = reason.as_deref();
        polls::remove_candidate_by_chair(ctx, access, &poll, path.candidate, cause, reason)?;
        poll_reply(200, &polls::load(ctx, access, &poll.row.id)?)
    })
}
