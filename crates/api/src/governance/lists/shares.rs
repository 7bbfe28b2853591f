//! Routes for splitting the cost of a recorded vote's project between flats.

use yepiao_assembly::agreed_shares::{FloorShare, Payer};
use yepiao_assembly::spelling::sum::find_only_sum;
use yepiao_flows::governance::lists;
use yepiao_flows::governance::lists::shares::{self, FlatShare, ShareSummary};
use yepiao_server::http::body::LARGE_BODY_LIMIT;
use yepiao_server::prelude::*;
use yepiao_server::views::agenda::convert_all;
use yepiao_server::views::lists::ListPath;
use yepiao_server::views::rolls::Unit;

/// A total cost, and the flats that share it.
#[request]
struct NewListShares {
    /// The total cost in fen (0.01 yuan).
    #[schema(minimum = 1)]
    amount: u64,
    #[schema(min_items = 1)]
    payers: Vec<ListPayer>,
}

/// A flat that pays a share of the cost.
#[convert(into = Payer)]
#[request]
struct ListPayer {
    /// The flat's address, spelled exactly as on the roll.
    unit: Unit,
    /// The flat's relative weight in the split. 100 means one share.
    #[schema(minimum = 1, maximum = 1_000_000)]
    weight: u64,
}

/// The published cost shares. They are given per floor, because a list of paying flats would reveal
/// who voted in favour.
#[convert(from = ShareSummary)]
#[response]
struct PublicListShares {
    /// The total cost in fen (0.01 yuan).
    amount: u64,
    /// Whether the shares were saved after the vote had passed. Otherwise they are an estimate.
    #[maps_to(is_agreed)]
    agreed: bool,
    /// The floors with at least one paying flat, lowest first.
    floors: Vec<ListFloorShare>,
    saved_at: Rfc3339,
}

/// The lowest and the highest amount that a paying flat on one floor pays, in fen (0.01 yuan).
#[convert(from = FloorShare)]
#[response]
struct ListFloorShare {
    /// Missing for flats whose room number does not show a floor.
    floor: Option<u16>,
    least: u64,
    most: u64,
}

/// The data for the form in which staff enter cost shares.
#[response(as = ListSharePlan)]
struct CostShareForm {
    published: Option<PublicListShares>,
    /// The cost mentioned in the list's text, in fen (0.01 yuan). Missing if there is none or it is
    /// ambiguous.
    suggested_amount: Option<u64>,
    /// All flats that the list covers, ordered by address. Empty unless the list is a recorded vote
    /// that is running or has passed.
    flats: Vec<ListFlat>,
}

/// A flat with its saved weight. If none is saved, the suggested weight is 100 for each floor above
/// the ground floor.
#[convert(from = FlatShare)]
#[response]
struct ListFlat {
    unit: Address,
    /// The floor, derived from the room number: 5 for `501`, `5A` or `10501`. Only homes and shops
    /// have one.
    floor: Option<u16>,
    /// The flat's relative weight in the split. 100 means one share.
    weight: u64,
    pays: bool,
    /// Whether the owner voted in favour (同意). Present once the vote is closed.
    #[maps_to(is_in_favour)]
    in_favour: Option<bool>,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "lists", {
        show_list_shares: Access::community(Permission::SeeLines),
        save_list_shares: Access::community(Permission::Prepare),
        show_public_list_shares: Public,
    });
}

/// Get the flats of a recorded vote, with their weights for sharing the cost.
///
/// The access is recorded in the audit log.
#[route(GET, "/api/v1/communities/{community}/lists/{list}/shares")]
#[responds(200, "The flats", CostShareForm)]
async fn show_list_shares(call: StaffCall, path: PathParams<ListPath>) -> Answer {
    let form_future = call.write_value(move |ctx, access| {
        let list = lists::load_for_staff(ctx, access, &path.list)?;
        let published_shares = shares::find_summary(ctx, &list)?.map(PublicListShares::from);
        Ok(CostShareForm {
            published: published_shares,
            suggested_amount: find_only_sum(&list.content.text),
            flats: convert_all(shares::load_flats_and_log_access(ctx, access, &list)?),
        })
    });
    let form = form_future.await?;
    call.to_response(reply::json(200, &form))
}

/// Split the cost of a recorded vote by weights.
///
/// This replaces any earlier shares. Each share is rounded down to a whole fen; the remaining fen
/// go to the shares with the largest remainders.
#[route(POST, "/api/v1/communities/{community}/lists/{list}/shares")]
#[responds(200, "The published shares", PublicListShares)]
fn save_list_shares(
    call: StaffCall,
    path: PathParams<ListPath>,
    body: Body<NewListShares, LARGE_BODY_LIMIT>,
) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let list = lists::lock_for_staff(ctx, access, &path.list)?;
        let NewListShares { amount, payers } = body.read()?;
        let saved = shares::save_shares(ctx, access, &list, amount, convert_all(payers))?;
        reply::json(200, &PublicListShares::from(saved))
    })
}

/// Get the amount that a flat on each floor pays.
///
/// The status is `404` if no shares are saved, or if the vote failed or was cancelled.
#[route(GET, "/api/v1/public/communities/{community}/lists/{list}/shares")]
#[responds(200, "The shares", PublicListShares)]
fn show_public_list_shares(call: Call, path: PathParams<ListPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let list = lists::load_public(ctx, &path.community, &path.list)?;
        let view =
            PublicListShares::from(shares::find_summary(ctx, &list)?.ok_or(Error::NotFound)?);
        reply::json(200, &view)
    })
}
