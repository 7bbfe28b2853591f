//! An owner's personal page, My Home (我家).

use yepiao_assembly::list::Purpose;
use yepiao_election::roll::UnitUse;
use yepiao_flows::accounts::communities;
use yepiao_flows::owners::phone_changes::removal;
use yepiao_flows::owners::{pass, rolls};
use yepiao_flows::upkeep::home::{self, Home};
use yepiao_flows::voting::balloting::casting::own_ballots::BallotNote;
use yepiao_server::prelude::*;
use yepiao_server::views::claims::OwnClaim;
use yepiao_server::views::identity_checks::AdvanceCheck;
use yepiao_server::views::nominations::OwnNominationRow;
use yepiao_server::views::own_statements::{OwnIssueView, OwnObjectionView};
use yepiao_server::views::requests::OwnRequest;

/// An owner's personal overview. It does not reveal whether they have a secret ballot that counts,
/// or have signed or opened a petition.
#[convert(from = Home)]
#[response]
struct OwnerHome {
    /// The owner's masked number. Missing if the roll has none.
    phone: Option<String>,
    /// When the phone number was last changed or added after the community's first roll.
    phone_changed_at: Option<Rfc3339>,
    /// The owner's units on the newest roll. If the roll has no ID number for the owner, or they
    /// used a co-owner's phone, only the unit that they signed in with is listed.
    units: Vec<HomeUnit>,
    /// The ids of the polls that cover one of these units, from the publication of the roll until
    /// voting ends.
    polls: Vec<String>,
    /// The ballots in the owner's name that staff voided or replaced, until the result is final.
    /// Missing if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    ballot_notes: Vec<HomeBallotNote>,
    /// The lists that the owner can respond to now, and those with a response for their flats. Only
    /// the 20 newest ended lists are searched.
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

/// Tells an owner that staff voided or replaced a ballot in their name.
#[response]
struct HomeBallotNote {
    /// The poll's id.
    poll: String,
    /// The poll's title.
    title: String,
    zh: String,
    en: String,
}

impl From<BallotNote> for HomeBallotNote {
    fn from(BallotNote { poll, title, text: [zh, en] }: BallotNote) -> Self {
        Self { poll: poll.into(), title, zh, en }
    }
}

/// One of an owner's units.
#[convert(from = home::HomeUnit)]
#[response]
struct HomeUnit {
    address: Address,
    purpose: UnitUse,
    /// The area in 0.01 m².
    area: u64,
    /// The masked names of the other right holders.
    co_owners: Vec<String>,
}

/// A list and the owner's response to it.
#[convert(from = home::HomeList)]
#[response]
struct HomeList {
    #[maps_to(list.row.id)]
    id: String,
    #[maps_to(list.content.title)]
    title: String,
    #[maps_to(list.row.purpose)]
    purpose: Purpose,
    /// Whether the list is open for responses.
    takes_lines: bool,
    /// Whether the flats have co-owners, who may have given the response.
    #[maps_to(is_shared)]
    shared: bool,
    response: Option<HomeResponse>,
}

/// A summary of the latest response for an owner's flats.
#[convert(from = home::HomeResponse)]
#[response]
struct HomeResponse {
    at: Rfc3339,
    /// Whether staff entered it.
    #[maps_to(is_entered)]
    entered: bool,
    #[maps_to(is_withdrawn)]
    withdrawn: bool,
    /// Whether the response does not count because the owner was removed from the list's roll.
    #[maps_to(is_left_out)]
    left_out: bool,
    /// Whether a receipt is available from the list's `…/own` endpoint.
    has_receipt: bool,
    /// The options that were chosen in a survey. Always empty for a recorded vote.
    chosen: Vec<String>,
    /// The number of comments on a draft.
    comments: usize,
    /// How many of these comments have an answer.
    #[maps_to(answered_comments)]
    answered: usize,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "public", {
        show_owner_home: Public,
        remove_owner_phone: Public,
    });
}

/// Get your flats, pending actions and past activity, as an owner.
///
/// A pass from a remembered sign-in is sufficient. Former owners of the flat are refused.
#[route(GET, "/api/v1/public/communities/{community}/owner/home")]
#[header("Yepiao-Secret", "The owner's pass")]
#[responds(200, "The owner's page", OwnerHome)]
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
/// This requires a pass from an SMS code or a fresh in-person check, and ends every sign-in that
/// was made with the number. Polls and
/// petitions keep their frozen copies of the numbers, and importing a roll file that lists a number
/// restores it. Nothing happens if the roll has no number for this owner.
#[route(DELETE, "/api/v1/public/communities/{community}/owner/phone")]
#[header("Yepiao-Secret", "The owner's pass")]
#[responds(204, "The roll has no mobile number of this owner")]
async fn remove_owner_phone(call: Call, path: PathParams<CommunityPath>) -> Answer {
    let secret = call.secret();
    let removed = call.write_anonymous_value(move |ctx| {
        communities::load_public(ctx, &path.community)?;

        // Authenticate before locking, so that strangers cannot take the lock. Check again
        // afterwards, because the number may have changed in between.
        pass::authenticate(ctx, &path.community, &secret)?;
        rolls::lock_latest_version(ctx, &path.community)?;
        let owner = pass::authenticate(ctx, &path.community, &secret)?;

        removal::remove_own_number(ctx, &path.community, &owner)?;
        Ok(reply::no_content())
    });
    Ok(reply::send(removed.await?))
}
