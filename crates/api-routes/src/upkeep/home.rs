//! 我家: an owner's own page.

use serde::Serialize;
use utoipa::ToSchema;
use yepiao_api::http::reply;
use yepiao_api::views::agenda::convert_all;
use yepiao_api::views::claims::OwnClaim;
use yepiao_api::views::identity_checks::AdvanceCheck;
use yepiao_api::views::nominations::OwnNominationRow;
use yepiao_api::views::own_statements::{OwnIssueView, OwnObjectionView};
use yepiao_api::views::requests::OwnRequest;
use yepiao_api::views::rolls::Address;
use yepiao_api::{
    Answer, Call, CommunityPath, PathParams, PendingAnswer, Router, add_routes, to_rfc3339,
};
use yepiao_assembly::list::Purpose;
use yepiao_election::roll::UnitUse;
use yepiao_flows::accounts::communities;
use yepiao_flows::owners::phone_changes::removal;
use yepiao_flows::owners::{pass, rolls};
use yepiao_flows::upkeep::home::{self, Home};

/// What concerns one owner. It is the same whether or not they have cast a secret ballot, or signed
/// or opened a petition.
#[derive(Serialize, ToSchema)]
struct OwnerHome {
    /// The owner's masked number. Missing if the roll has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    phone: Option<String>,
    /// When the number was last changed, or given after the estate's first roll.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, format = DateTime)]
    phone_changed_at: Option<String>,
    /// The owner's units on the newest roll. Without an ID number on the roll, or with a co-owner's
    /// phone, only the one that was named at the sign-in.
    units: Vec<HomeUnit>,
    /// The ids of the polls that cover one of these units, from the publication of the roll until
    /// the voting ends.
    polls: Vec<String>,
    /// The lists that ask the owner now, and those with a response for their flats. Of the ended
    /// lists, the newest 20 are searched.
    lists: Vec<HomeList>,
    issues: Vec<OwnIssueView>,
    objections: Vec<OwnObjectionView>,
    /// Requests for a slip or a paper ballot for the owner's flats.
    requests: Vec<OwnRequest>,
    /// The last ten in-person checks in the owner's name, newest first.
    checks: Vec<AdvanceCheck>,
    claims: Vec<OwnClaim>,
    nominations: Vec<OwnNominationRow>,
}

impl From<Home> for OwnerHome {
    fn from(home: Home) -> Self {
        Self {
            phone: home.phone,
            phone_changed_at: home.phone_changed_at.map(to_rfc3339),
            units: convert_all(home.units),
            polls: home.polls,
            lists: convert_all(home.lists),
            issues: convert_all(home.issues),
            objections: convert_all(home.objections),
            requests: convert_all(home.requests),
            checks: convert_all(home.checks),
            claims: convert_all(home.claims),
            nominations: convert_all(home.nominations),
        }
    }
}

/// One of an owner's units.
#[derive(Serialize, ToSchema)]
struct HomeUnit {
    address: Address,
    purpose: UnitUse,
    /// The area in 0.01 m².
    area: u64,
    /// The masked names of the other right holders.
    co_owners: Vec<String>,
}

impl From<home::HomeUnit> for HomeUnit {
    fn from(home::HomeUnit { address, purpose, area, co_owners }: home::HomeUnit) -> Self {
        Self { address: address.into(), purpose, area, co_owners }
    }
}

/// A list, as it concerns one owner.
#[derive(Serialize, ToSchema)]
struct HomeList {
    id: String,
    title: String,
    purpose: Purpose,
    /// Whether an owner can answer now.
    takes_lines: bool,
    /// Whether the flats have co-owners, who may have given the response.
    shared: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    response: Option<HomeResponse>,
}

impl From<home::HomeList> for HomeList {
    fn from(home::HomeList { list, takes_lines, is_shared, response }: home::HomeList) -> Self {
        let id = list.row.id;
        let title = list.content.title;
        let purpose = list.row.purpose;
        Self {
            id,
            title,
            purpose,
            takes_lines,
            shared: is_shared,
            response: response.map(HomeResponse::from),
        }
    }
}

/// The latest response for an owner's flats, in brief.
#[derive(Serialize, ToSchema)]
struct HomeResponse {
    #[schema(format = DateTime)]
    at: String,
    /// Whether the staff entered it.
    entered: bool,
    withdrawn: bool,
    /// Whether the owner was taken off the list's roll, so that it does not count.
    left_out: bool,
    /// Whether the list's route `own` gives a receipt for it.
    has_receipt: bool,
    /// The options that were chosen in a survey. Always empty for a signed vote.
    chosen: Vec<String>,
    /// The number of comments on a draft.
    comments: usize,
    /// How many of these comments have an answer.
    answered: usize,
}

impl From<home::HomeResponse> for HomeResponse {
    fn from(response: home::HomeResponse) -> Self {
        Self {
            at: to_rfc3339(response.at),
            entered: response.is_entered,
            withdrawn: response.is_withdrawn,
            left_out: response.is_left_out,
            has_receipt: response.has_receipt,
            chosen: response.chosen,
            comments: response.comments,
            answered: response.answered_comments,
        }
    }
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, show_owner_home, remove_owner_phone);
}

/// Get your flats, what waits for you and what you did, as an owner.
///
/// A remembered pass is enough. A former owner of the flat is refused.
#[utoipa::path(
    get,
    path = "/api/v1/public/communities/{community}/owner/home",
    tag = "public",
    security(()),
    params(CommunityPath, ("Yepiao-Secret" = String, Header, description = "The owner's pass")),
    responses((status = 200, description = "The owner's page", body = OwnerHome))
)]
fn show_owner_home(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    let secret = call.secret();
    call.query_anonymous(move |ctx| {
        communities::load_public(ctx, &path.community)?;
        let owner = pass::authenticate_remembered(ctx, &path.community, &secret)?;
        reply::json(200, &OwnerHome::from(home::load(ctx, &path.community, &owner)?))
    })
}

/// Remove your mobile numbers from the roll, as an owner.
///
/// It needs a pass from a code, and ends all of the owner's passes. Polls and petitions keep the
/// numbers that they have frozen, and a roll file that lists the number brings it back. Nothing
/// happens if the roll has no number of this owner.
#[utoipa::path(
    delete,
    path = "/api/v1/public/communities/{community}/owner/phone",
    tag = "public",
    security(()),
    params(CommunityPath, ("Yepiao-Secret" = String, Header, description = "The owner's pass")),
    responses((status = 204, description = "The roll has no mobile number of this owner"))
)]
async fn remove_owner_phone(call: Call, path: PathParams<CommunityPath>) -> Answer {
    let secret = call.secret();
    let removed = call.write_anonymous_value(move |ctx| {
        communities::load_public(ctx, &path.community)?;
        // A stranger must not take the lock, and the number may change until it is taken.
        pass::authenticate(ctx, &path.community, &secret)?;
        rolls::lock_latest_version(ctx, &path.community)?;
        let owner = pass::authenticate(ctx, &path.community, &secret)?;
        removal::remove_own_number(ctx, &path.community, &owner)?;
        Ok(reply::no_content())
    });
    Ok(reply::send(removed.await?))
}
