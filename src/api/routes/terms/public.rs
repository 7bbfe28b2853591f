//! The committee, as everybody sees it.

use serde::Serialize;
use utoipa::ToSchema;

use crate::api::routes::terms::views::photo_address;
use crate::api::{Call, CommunityPath, PathParams, PendingAnswer, Router, add_routes, reply};
use crate::assembly::term::{Member, Office};
use crate::flows::{committee, communities};

#[derive(Serialize, ToSchema)]
struct PublicCommittee {
    /// Missing if the estate has no committee that the service knows of.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    term: Option<PublicTerm>,
}

#[derive(Serialize, ToSchema)]
struct PublicTerm {
    #[schema(format = Date)]
    starts_on: String,
    /// The last day.
    #[schema(format = Date)]
    ends_on: String,
    has_ended: bool,
    seats: u16,
    /// Whether so few members are left that a new committee has to be elected.
    has_too_few: bool,
    /// The id of the election. Missing if the committee was elected elsewhere.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    poll: Option<String>,
    /// The director first, then the deputies.
    members: Vec<PublicMember>,
    /// By rank.
    alternates: Vec<PublicMember>,
    /// The ids of the notices of changes on the estate's board, with their days, newest first.
    changes: Vec<PublicChange>,
}

#[derive(Serialize, ToSchema)]
struct PublicMember {
    name: String,
    office: Office,
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    building: Option<String>,
    /// The address of the photo that was published for the election.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    photo: Option<String>,
}

#[derive(Serialize, ToSchema)]
struct PublicChange {
    #[schema(format = Date)]
    day: String,
    name: String,
    /// False if the member took a seat.
    left: bool,
    /// The id of the notice.
    notice: String,
}

impl From<&Member> for PublicMember {
    fn from(member: &Member) -> Self {
        let building = member.holding.as_ref().map(|holding| holding.unit.building.clone()).filter(|name| !name.is_empty());
        Self { name: member.name.clone(), office: member.office, building, photo: photo_address(member) }
    }
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, show_committee);
}

/// Get an estate's newest committee.
#[utoipa::path(get, path = "/api/v1/public/communities/{community}/terms/current",
    tag = "public", security(()), params(CommunityPath),
    responses((status = 200, description = "The committee", body = PublicCommittee)))]
fn show_committee(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let community = communities::load_public(ctx, &path.community)?;
        let (law, today) = committee::load_law_and_today(ctx, &community.id)?;
        let term = committee::find_current(ctx, &community.id)?.map(|committee::StoredTerm { term, .. }| {
            let mut members: Vec<PublicMember> = term.sitting().map(PublicMember::from).collect();
            members.sort_by_key(|member| member.office);
            let changes = term.events.iter().rev().filter_map(|event| {
                let (name, notice) = (term.find_member(&event.member)?.name.clone(), event.notice.clone()?);
                Some(PublicChange { day: event.day.to_string(), name, left: event.kind.is_departure(), notice })
            });
            PublicTerm {
                starts_on: term.starts_on.to_string(),
                ends_on: term.ends_on.to_string(),
                has_ended: term.has_ended(today),
                seats: term.seats,
                has_too_few: term.has_too_few(law),
                poll: term.poll.clone(),
                members,
                alternates: term.alternates().map(PublicMember::from).collect(),
                changes: changes.collect(),
            }
        });
        reply::json(200, &PublicCommittee { term })
    })
}
