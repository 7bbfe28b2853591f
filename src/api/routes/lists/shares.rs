//! How the cost of a signed vote is shared.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::api::body::LARGE_BODY_LIMIT;
use crate::api::views::agenda::convert_all;
use crate::api::views::lists::ListPath;
use crate::api::views::rolls::{Address, Unit};
use crate::api::{Answer, Body, Call, PathParams, PendingAnswer, Router, add_routes, reply, to_rfc3339};
use crate::assembly::agreed_shares::{FloorShare, Payer, find_floor};
use crate::flows::lists::shares::{self, Flat, Summary};
use crate::flows::{Error, Right, access, lists};

/// An amount, and the flats that pay it.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct NewListShares {
    /// In fen.
    #[schema(minimum = 1)]
    amount: u64,
    #[schema(min_items = 1)]
    payers: Vec<ListPayer>,
}

/// A flat that pays.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct ListPayer {
    /// Spelled as on the roll.
    unit: Unit,
    /// In hundredths of a part.
    #[schema(minimum = 1, maximum = 1_000_000)]
    weight: u64,
}

impl From<ListPayer> for Payer {
    fn from(ListPayer { unit, weight }: ListPayer) -> Self {
        Self { unit: unit.into(), weight }
    }
}

/// The shares as they are published. They name no flat, because a list of those who pay would show who agreed.
#[derive(Serialize, ToSchema)]
struct PublicListShares {
    /// In fen.
    amount: u64,
    /// Whether the shares were saved after the vote had passed. Otherwise they are an estimate.
    agreed: bool,
    /// The floors on which somebody pays, from the lowest.
    floors: Vec<ListFloorShare>,
    #[schema(format = DateTime)]
    saved_at: String,
}

/// What a paying flat on one floor pays, in fen.
#[derive(Serialize, ToSchema)]
struct ListFloorShare {
    /// Left out for the flats whose numbers name no floor.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    floor: Option<u16>,
    least: u64,
    most: u64,
}

impl From<Summary> for PublicListShares {
    fn from(Summary { amount, is_agreed, floors, saved_at }: Summary) -> Self {
        let floors = floors.into_iter().map(|FloorShare { floor, least, most }| ListFloorShare { floor, least, most }).collect();
        Self { amount, agreed: is_agreed, floors, saved_at: to_rfc3339(saved_at) }
    }
}

/// What the staff need to enter the shares.
#[derive(Serialize, ToSchema)]
struct ListSharePlan {
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    published: Option<PublicListShares>,
    /// All flats of the extent, by address. Empty unless the list is a signed vote that runs or has passed.
    flats: Vec<ListFlat>,
}

/// A flat with what was saved for it. Until then its weight is 100 for each floor above the ground floor.
#[derive(Serialize, ToSchema)]
struct ListFlat {
    unit: Address,
    /// Read from the room number: 5 for `501`.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    floor: Option<u16>,
    /// In hundredths of a part.
    weight: u64,
    pays: bool,
    /// Whether the owner chose 同意. Present once the vote is closed.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    in_favour: Option<bool>,
}

impl From<Flat> for ListFlat {
    fn from(Flat { unit, weight, pays, is_in_favour }: Flat) -> Self {
        Self { floor: find_floor(&unit.room), unit: unit.into(), weight, pays, in_favour: is_in_favour }
    }
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, show_list_shares, save_list_shares, show_public_list_shares);
}

/// Get the flats of a signed vote with their weights.
///
/// It is recorded in the audit log.
#[utoipa::path(get, path = "/api/v1/communities/{community}/lists/{list}/shares",
    tag = "lists", params(ListPath), responses((status = 200, description = "The flats", body = ListSharePlan)))]
async fn show_list_shares(call: Call, path: PathParams<ListPath>) -> Answer {
    let pending = call.write_signed_in_value(move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Right::SeeLines)?;
        let list = lists::load(ctx, &access, &path.list)?;
        let published = shares::find_summary(ctx, &list)?.map(PublicListShares::from);
        Ok(ListSharePlan { published, flats: convert_all(shares::read_flats(ctx, &access, &list)?) })
    });
    let plan = pending.await?;
    call.to_response(reply::json(200, &plan))
}

/// Split the cost of a signed vote by weights.
///
/// This replaces earlier shares. Each is rounded down to the fen, and the fen left over go to the largest remainders.
#[utoipa::path(post, path = "/api/v1/communities/{community}/lists/{list}/shares",
    tag = "lists", params(ListPath), request_body = NewListShares,
    responses((status = 200, description = "What is published", body = PublicListShares)))]
fn save_list_shares(call: Call, path: PathParams<ListPath>, body: Body<NewListShares, LARGE_BODY_LIMIT>) -> PendingAnswer {
    call.write_signed_in(body.raw_bytes(), move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Right::Prepare)?;
        let list = lists::lock(ctx, &access, &path.list)?;
        let NewListShares { amount, payers } = body.read()?;
        reply::json(200, &PublicListShares::from(shares::save(ctx, &access, &list, amount, convert_all(payers))?))
    })
}

/// Get what a flat on each floor pays.
///
/// Not found if no shares are saved, or the vote has failed.
#[utoipa::path(get, path = "/api/v1/public/communities/{community}/lists/{list}/shares",
    tag = "lists", security(()), params(ListPath), responses((status = 200, description = "The shares", body = PublicListShares)))]
fn show_public_list_shares(call: Call, path: PathParams<ListPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let list = lists::load_public(ctx, &path.community, &path.list)?;
        reply::json(200, &PublicListShares::from(shares::find_summary(ctx, &list)?.ok_or(Error::NotFound)?))
    })
}
