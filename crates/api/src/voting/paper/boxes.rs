//! The sealing (封箱) and opening (开箱) of ballot boxes.

use yepiao_flows::voting::balloting::paper::balance::{self, BoxBalance, BoxState};
use yepiao_flows::voting::balloting::paper::box_corrections::{self, Piles};
use yepiao_flows::voting::balloting::paper::{boxes, closing, doubles, seals};
use yepiao_flows::voting::convening::documents;
use yepiao_flows::voting::convening::polls::Poll;
use yepiao_flows::voting::reports::folders;
use yepiao_server::prelude::*;
use yepiao_server::state::clock::parse_time_field;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "papers", {
        show_boxes: Access::poll(Permission::SeePapers).read_only(),
        confirm_box: Access::poll(Permission::EmptyBoxes),
        record_box_opening: Access::poll(Permission::EmptyBoxes),
    });
}

/// A record of the opening of ballot boxes. Its photos are in `…/documents/boxes`.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct BoxOpening {
    #[schema(format = DateTime)]
    opened_at: String,
    #[schema(max_length = 100)]
    place: String,
    /// A description of the boxes that were opened.
    #[schema(max_length = 200)]
    boxes: String,
    #[schema(min_items = 2, max_items = 20)]
    witnesses: Vec<String>,
    seals_intact: bool,
    /// A remark about the opening. It may be empty only if the seals were intact.
    #[schema(max_length = 1000)]
    remark: String,
}

/// The boxes of a poll.
#[response]
struct Boxes {
    openings: Vec<BoxOpening>,
    /// Whether envelopes can still be recorded after voting ends. This is no longer possible once
    /// the first box is opened.
    takes_entries: bool,
    /// Whether paper ballots were issued for boxes, which are emptied only after voting ends.
    emptied_afterwards: bool,
    /// The boxes whose envelopes are recorded after voting ends.
    seals: Vec<BoxSeal>,
    /// The number of photos of the box opening. The filing needs at least one if any envelopes were
    /// returned.
    photos: usize,
    /// Every box, including those that nobody has confirmed yet.
    #[schema(required = false)]
    boxes: Vec<BallotBox>,
    /// The number of voters with several envelopes, between which two people must still choose.
    #[schema(required = false)]
    unsettled: usize,
    /// Whether voting has ended and nothing prevents recording the opening.
    #[schema(required = false)]
    balanced: bool,
}

/// The details of a sealed box, as entered by a teller.
#[request]
struct NewBoxSeal {
    /// The box's name. Published in the record.
    #[serde(rename = "box")]
    #[schema(min_length = 1, max_length = 64, example = "北门活动室")]
    name: String,
    /// When the box was sealed. A time after the end of voting needs `no_late_ballots` or `late`.
    #[schema(format = DateTime)]
    sealed_at: String,
    /// The number of envelopes in the box. Exactly this many must be scanned from it.
    #[schema(minimum = 0, maximum = 4_294_967_295_u32)]
    envelopes: u32,
    /// Confirms that a box which was sealed less than an hour late took no ballots after voting
    /// ended. Its envelopes then count, and the result states the time and both names.
    #[serde(default)]
    no_late_ballots: bool,
    /// Excludes a box that was sealed after voting ended, even if `no_late_ballots` is set. If its
    /// envelopes could change the outcome, the result needs a ruling.
    #[serde(default)]
    late: bool,
    /// The reason for correcting a confirmed box. It is published with the result.
    #[schema(max_length = 100)]
    reason: Option<String>,
}

/// A sealed box.
#[response]
struct BoxSeal {
    #[serde(rename = "box")]
    name: String,
    sealed_at: Rfc3339,
    /// The number of envelopes in the box.
    envelopes: u32,
    /// The tellers who recorded the sealing of this box. The box is confirmed once two tellers have
    /// done so.
    tellers: Vec<String>,
    /// The number of the box's envelopes that were recorded as valid so far.
    valid: usize,
}

impl BoxSeal {
    fn new(balance: &BoxBalance) -> Option<Self> {
        let statement = balance.ballot_box.latest()?;
        Some(Self {
            name: statement.seal.name.clone(),
            sealed_at: to_rfc3339(statement.seal.sealed_at),
            envelopes: statement.seal.envelopes,
            tellers: statement.tellers.clone(),
            valid: usize::try_from(balance.valid).unwrap_or(usize::MAX),
        })
    }
}

/// A ballot box. Its `seal` is confirmed by two people, and a `proposal` is waiting for the second.
#[response]
struct BallotBox {
    #[serde(rename = "box")]
    name: String,
    state: BoxState,
    /// The envelopes scanned from the box, including rejected and previously recorded ones.
    scanned: u32,
    seal: Option<BoxStatement>,
    proposal: Option<BoxStatement>,
    /// Present if a correction has admitted or excluded the box.
    piles: Option<BoxPiles>,
}

/// How to sort a box's scanned envelopes after a correction.
#[response]
struct BoxPiles {
    /// The number of envelopes that count.
    counted: usize,
    /// The serials of the others, which must stay sealed.
    uncounted: Vec<String>,
}

/// What one or two people stated about a box.
#[response]
struct BoxStatement {
    sealed_at: Rfc3339,
    envelopes: u32,
    /// Whether the box is excluded because it was sealed after voting ended.
    late: bool,
    /// Whether the box was sealed late, but counts because it took no ballots after voting ended.
    #[schema(required = false)]
    no_late_ballots: bool,
    tellers: Vec<String>,
    /// The reason, if this is a correction.
    reason: Option<String>,
    /// Whether the caller stated this first.
    mine: bool,
}

impl BallotBox {
    fn new(balance: &BoxBalance, poll: &Poll, account: &AccountId, piles: Option<Piles>) -> Self {
        let to_view = |statement: &seals::Statement| BoxStatement {
            sealed_at: to_rfc3339(statement.seal.sealed_at),
            envelopes: statement.seal.envelopes,
            late: statement.seal.is_excluded(poll),
            no_late_ballots: statement.seal.no_late_ballots,
            tellers: statement.tellers.clone(),
            reason: statement.seal.reason.clone(),
            mine: statement.account == *account,
        };

        Self {
            name: balance.ballot_box.name.clone(),
            state: balance.state(),
            scanned: balance.scanned,
            seal: balance.ballot_box.confirmed.last().map(to_view),
            proposal: balance.ballot_box.proposal.as_ref().map(to_view),
            piles: piles.map(|Piles { counted, uncounted }| BoxPiles { counted, uncounted }),
        }
    }
}

/// List the openings of the ballot boxes, with their times and witnesses.
///
/// Canvassers have no access.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/papers/boxes")]
#[responds(200, "The openings", Boxes)]
fn show_boxes(call: StaffCall) -> PendingAnswer {
    call.query_with_poll(move |ctx, access, poll| {
        let openings = boxes::list(ctx, &poll)?.into_iter().map(|opening| {
            let boxes::BoxOpening { opened_at, place, boxes, witnesses, seals_intact, remark } =
                opening.content;
            BoxOpening {
                opened_at: to_rfc3339(opened_at).to_string(),
                place,
                boxes,
                witnesses,
                seals_intact,
                remark,
            }
        });

        let account = &access.caller().account;
        let balances = balance::list(ctx, &poll)?;
        let takes_entries = closing::envelope_deadline(ctx, &poll)?.is_some();
        let balanced = if takes_entries {
            balance::find_obstacle(ctx, &poll, &balances)?.is_none()
        } else {
            poll.phase() >= Phase::Closed
        };

        let mut views = Vec::new();
        for one in &balances {
            let piles = box_corrections::find_piles(ctx, &poll, &one.ballot_box)?;
            views.push(BallotBox::new(one, &poll, account, piles));
        }

        let boxes = Boxes {
            openings: openings.collect(),
            takes_entries,
            emptied_afterwards: seals::uses_ballot_boxes(ctx, &poll)?,
            seals: balances.iter().filter_map(BoxSeal::new).collect(),
            boxes: views,
            unsettled: doubles::count_unsettled(ctx, &poll)?,
            balanced,
            photos: folders::list(ctx, &poll, documents::BALLOT_BOX_FOLDER)?.len(),
        };
        reply::json(200, &boxes)
    })
}

/// Confirm when a box was sealed.
///
/// The poll's tellers and the chair may do this after voting ends, while the count is waiting for
/// envelopes. Once two people have entered the same details, the box's envelopes can be recorded
/// with `…/papers/return`. Until then, entering different details replaces the earlier ones. To
/// correct a confirmed box, two people send the same new details with the same `reason`. To
/// reject a proposed correction, or an envelope that was scanned by mistake and is `pending`, they
/// send the confirmed details again with a `reason`.
///
/// If a correction admits a late box, its scanned envelopes are judged again. If it excludes a box,
/// the envelopes that are already logged stay in the count, and need a ruling if they are decisive.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/papers/boxes/seals")]
#[responds(204, "Recorded")]
fn confirm_box(call: StaffCall, body: Body<NewBoxSeal>) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let NewBoxSeal { name, sealed_at, envelopes, no_late_ballots, late, reason } =
            body.read()?;
        let sealed_at = parse_time_field("sealed_at", &sealed_at)?;
        let seal = seals::BoxSeal { name, sealed_at, envelopes, no_late_ballots, reason };
        seals::confirm(ctx, access, &poll, &seal, late)?;
        Ok(reply::no_content())
    })
}

/// Record the opening of ballot boxes.
///
/// The poll's tellers and the chair may do this after voting ends. It cannot be changed, and no
/// envelope can be recorded afterwards. It therefore fails while a box does not balance, or while
/// a correction, a scanned envelope, a reported fault or a choice between envelopes is pending.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/papers/boxes")]
#[responds(204, "Recorded")]
fn record_box_opening(call: StaffCall, body: Body<BoxOpening>) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let BoxOpening { opened_at, place, boxes, witnesses, seals_intact, remark } =
            body.read()?;
        let opened_at = parse_time_field("opened_at", &opened_at)?;
        let opening =
            boxes::BoxOpening { opened_at, place, boxes, witnesses, seals_intact, remark };
        boxes::record(ctx, access, &poll, &opening)?;
        Ok(reply::no_content())
    })
}
