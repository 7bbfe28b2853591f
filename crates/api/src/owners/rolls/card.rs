//! Everything about one flat and its owner.

use yepiao_election::log::opening::Maker;
use yepiao_flows::accounts::roles::Permission;
use yepiao_flows::voting::balloting::card::{self, FlatPollStatus};
use yepiao_server::prelude::*;
use yepiao_server::views::rolls::RollVoter;
use yepiao_server::views::voters::{Claim, PaperListItem, SlipListItem};

use crate::owners::rolls::units::RollUnit;

/// Selects a flat by its address.
#[query_params]
#[serde(deny_unknown_fields)]
struct AddressQuery {
    /// The address in any format, such as `3-2-501` or `3栋2单元501`.
    #[param(max_length = 100, example = "3-2-501")]
    unit: String,
}

/// A flat, its voting weight, and its owner's status in ongoing polls.
#[convert(from = card::FlatOverview)]
#[response(as = FlatCard)]
struct FlatDetails {
    unit: RollUnit,
    /// The voter who owns the flat, with all their units, according to the newest roll. Missing if
    /// the flat has no vote or the caller is a canvasser.
    voter: Option<RollVoter>,
    /// Ownership claims for the flat, oldest first. Missing for callers who may not see claims.
    claims: Option<Vec<Claim>>,
    /// The polls that have a frozen voter list and are not counted yet.
    polls: Vec<VoterInPoll>,
}

/// The status of a flat's owner in a poll.
#[convert(from = FlatPollStatus)]
#[response]
struct VoterInPoll {
    /// The poll's id.
    #[maps_to(poll.row.id)]
    poll: String,
    #[maps_to(poll.title_with_scope())]
    title: String,
    /// The poll's state.
    #[maps_to(poll.phase())]
    state: Phase,
    /// Who generates the credentials and prints the slips.
    #[maps_to(credential_source)]
    made_by: Maker,
    /// Whether the poll is on paper only, so that its slips are never printed.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[maps_to(poll.is_paper_only())]
    paper_only: bool,
    /// The voter's slip. Missing if the flat had no vote when the roll was frozen, or if the caller
    /// is a canvasser who is not assigned to the slip's building.
    slip: Option<SlipListItem>,
    /// The voter's paper ballots, oldest first. Missing unless the caller is a teller of the poll.
    papers: Option<Vec<PaperListItem>>,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "units", {
        show_card: Access::community(Permission::SeeUnits),
    });
}

/// Get an overview of one flat and its owner.
///
/// Names are masked; `…/units/{unit}/look` returns the full names. Canvassers see only their
/// buildings. Auditors have no access.
#[route(GET, "/api/v1/communities/{community}/roll/card")]
#[operation_id = "card"]
#[responds(200, "The flat", FlatDetails)]
fn show_card(call: StaffCall, query: QueryParams<AddressQuery>) -> PendingAnswer {
    call.query(move |ctx, access| {
        reply::json(200, &FlatDetails::from(card::load_overview(ctx, access, &query.unit)?))
    })
}
