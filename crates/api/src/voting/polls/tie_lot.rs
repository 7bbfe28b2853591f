//! The random draw that breaks a tie (抽签).

use yepiao_flows::voting::results::ties::{self, TieDrawState, TieResult};
use yepiao_server::prelude::*;
use yepiao_server::views::{NewLot, NewSeed};

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "polls", {
        announce_lot: Access::community(Permission::Conduct),
        enter_seed: Access::community(Permission::Conduct),
        show_lot: Public,
    });
}

/// The result of the draw for one tie. Names are ordered by rank.
#[convert(from = TieResult)]
#[response(as = TieSettled)]
struct TieOutcome {
    /// Candidates who get seats.
    seats: Vec<String>,
    /// Candidates who become alternates (候补), in order.
    alternates: Vec<String>,
    /// Candidates who become neither members nor alternates.
    #[maps_to(unelected)]
    nothing: Vec<String>,
}

/// A random draw between tied candidates. To verify it, run
/// `printf '%s' 'yepiao/draw/v1|SEED|ENTRANT' | sha256sum` for each entrant, with seed and entrant
/// exactly as given here, and sort the hashes in ascending order.
#[response]
struct TieLot {
    /// The candidates who take part in the draw, one string for each.
    entrants: Vec<String>,
    /// Where the seed comes from. This was announced before the seed could be known.
    source: String,
    /// The earliest time at which the seed can be known.
    seed_from: Rfc3339,
    announced_at: Rfc3339,
    /// The exact text of the announcement. Its SHA-256 is in the poll's log.
    announcement: String,
    /// The index of the `notice` log entry that contains the SHA-256 of `announcement`.
    announced_index: i64,
    seed: Option<String>,
    seeded_at: Option<Rfc3339>,
    /// The index of the `notice` log entry that records the seed. That entry holds the SHA-256 of
    /// the canonical JSON (RFC 8785) of `{"announcement":…,"seed":…}`.
    seeded_index: Option<i64>,
    /// The entrants in the drawn order; missing until the seed is entered.
    order: Option<Vec<String>>,
    /// The result of each tie, in order of rank. Missing until the seed is entered.
    settled: Option<Vec<TieOutcome>>,
}

impl From<TieDrawState> for TieLot {
    fn from(lot: TieDrawState) -> Self {
        let (order, outcomes) = lot.outcome.unzip();
        Self {
            entrants: lot.announcement.entrants,
            source: lot.announcement.source,
            seed_from: to_rfc3339(lot.row.seed_from),
            announced_at: to_rfc3339(lot.row.announced_at),
            announcement: lot.row.announcement,
            announced_index: lot.row.announced_index,
            seed: lot.row.seed,
            seeded_at: lot.row.seeded_at.map(to_rfc3339),
            seeded_index: lot.row.seeded_index,
            order,
            settled: outcomes.map(|results| results.into_iter().map(TieOutcome::from).collect()),
        }
    }
}

/// Announce the random draw between tied candidates.
///
/// This is possible after the count, if the rule set breaks ties by a draw. A tie that affects only
/// alternates is drawn under every rule set. The announcement is published at once and recorded in
/// the log. A poll has only one such draw, unless a recount changes who is tied. Only the chair may
/// do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/tie-lot")]
#[responds(201, "Announced", TieLot)]
fn announce_lot(call: StaffCall, body: Body<NewLot>) -> PendingAnswer {
    call.write_with_poll(body.raw_bytes(), move |ctx, access, poll| {
        let (source, seed_from) = body.read()?.parse()?;
        let view = TieLot::from(ties::announce_lot(ctx, access, &poll.row.id, &source, seed_from)?);
        reply::json(201, &view)
    })
}

/// Enter the seed of the draw between tied candidates.
///
/// The seed can be entered only once, and not before it can be known. Only the chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/tie-lot/seed")]
#[responds(200, "Drawn", TieLot)]
fn enter_seed(call: StaffCall, body: Body<NewSeed>) -> PendingAnswer {
    call.write_with_poll(body.raw_bytes(), move |ctx, access, poll| {
        let NewSeed { seed } = body.read()?;
        reply::json(200, &TieLot::from(ties::set_tie_draw_seed(ctx, access, &poll.row.id, &seed)?))
    })
}

/// Get the random draw between tied candidates.
#[route(GET, "/api/v1/public/polls/{poll}/tie-lot")]
#[tag = "public"]
#[operation_id = "public_lot"]
#[responds(200, "The draw", TieLot)]
fn show_lot(call: Call, path: PathParams<PublicPollPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let view = TieLot::from(ties::get_tie_draw(ctx, &path.poll)?);
        Ok(reply::with_one_minute_cache(reply::json(200, &view)?))
    })
}
