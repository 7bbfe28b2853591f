//! The public view of the committee.

use yepiao_assembly::term::{Member, Office};
use yepiao_flows::accounts::{committee, communities};
use yepiao_flows::voting::results::disclosure::caveats;
use yepiao_server::prelude::*;

use crate::governance::terms::views::build_photo_url;

#[response]
struct PublicCommittee {
    /// Missing if no committee is recorded for the community.
    term: Option<PublicTerm>,
}

#[response]
struct PublicTerm {
    #[schema(format = Date)]
    starts_on: String,
    /// The last day of the term.
    #[schema(format = Date)]
    ends_on: String,
    has_ended: bool,
    /// Present and true if the term has ended because its election was annulled.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    annulled: bool,
    /// Whether the committee itself entered this term, extended it or added a member, without
    /// confirmation from a supervisor (未经街道确认).
    unconfirmed: bool,
    seats: u16,
    /// Whether the committee has too few members. Unless it is merely `below_minimum`, a whole new
    /// committee has to be elected.
    has_too_few: bool,
    /// Present and true if a tie has so far kept the committee from reaching its legal minimum
    /// size. A re-vote, a draw or a by-election can complete it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    below_minimum: bool,
    /// The id of the poll that elected the committee. Missing if it was elected outside this
    /// service.
    poll: Option<String>,
    /// A warning about the election that started the term: its result was partial, or the first
    /// assembly has not adopted its rules yet.
    election_warning: Option<BilingualText>,
    /// The current members. The committee director comes first, then the deputy directors.
    members: Vec<PublicMember>,
    /// The alternate members, in the order in which they fill vacancies.
    alternates: Vec<PublicMember>,
    /// The membership changes that were posted on the community's board, newest first.
    changes: Vec<PublicChange>,
}

#[response]
struct PublicMember {
    name: String,
    office: Office,
    building: Option<String>,
    /// The URL of the photo that was published for the election.
    photo: Option<String>,
    /// Whether the member cannot be found on the newest roll, so that their seat must be checked.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    in_doubt: bool,
}

#[response]
struct PublicChange {
    #[schema(format = Date)]
    day: String,
    name: String,
    /// True if the member left the committee, false if the member joined it.
    left: bool,
    /// The id of the board entry that announced the change.
    notice: String,
}

impl From<&Member> for PublicMember {
    fn from(member: &Member) -> Self {
        let building = member
            .holding
            .as_ref()
            .map(|holding| holding.unit.building.clone())
            .filter(|name| !name.is_empty());
        Self {
            name: member.name.clone(),
            office: member.office,
            building,
            photo: build_photo_url(member),
            in_doubt: member.is_in_doubt(),
        }
    }
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "public", {
        show_committee: Public,
    });
}

/// Get a community's newest committee.
#[route(GET, "/api/v1/public/communities/{community}/terms/current")]
#[responds(200, "The committee", PublicCommittee)]
fn show_committee(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let community = communities::load_public(ctx, &path.community)?;
        let (law, today) = committee::load_law_and_today(ctx, &community.id)?;
        let current = committee::find_current(ctx, &community.id)?;
        let caveat = match &current {
            Some(stored) => caveats::find_for_term(ctx, &stored.term)?,
            None => None,
        };

        let term = current.map(|committee::StoredTerm { term, .. }| {
            let mut members: Vec<PublicMember> = term.sitting().map(PublicMember::from).collect();
            members.sort_by_key(|member| member.office);

            let changes = term.events().iter().rev().filter_map(|event| {
                let name = term.find_member(&event.member)?.name.clone();
                let notice = event.notice.clone()?;
                let left = event.kind.is_departure();
                Some(PublicChange { day: event.day.to_string(), name, left, notice })
            });

            PublicTerm {
                starts_on: term.starts_on.to_string(),
                ends_on: term.ends_on().to_string(),
                has_ended: term.has_ended(today),
                annulled: term.is_annulled(),
                unconfirmed: term.is_unconfirmed,
                seats: term.seats(),
                has_too_few: term.lacks_members(law),
                below_minimum: term.is_below_minimum(),
                poll: term.poll.clone(),
                election_warning: caveat.map(|caveat| caveat.explain().into()),
                members,
                alternates: term.alternates().map(PublicMember::from).collect(),
                changes: changes.collect(),
            }
        });

        reply::json(200, &PublicCommittee { term })
    })
}
