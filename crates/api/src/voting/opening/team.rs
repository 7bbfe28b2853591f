//! The three people who run a poll.

use yepiao_flows::accounts::invite::InvitationLink;
use yepiao_flows::voting::balloting::team::{
    self, Colleague, KeyHolders, Member, MemberState, Person, TeamInput,
};
use yepiao_server::prelude::*;
use yepiao_store::voting::team::Side;

use super::trustees::{TrusteeLink, to_trustee_link};

/// The team to appoint. The caller is its first member.
#[request]
struct NewTeam {
    chair_side: Side,
    #[schema(value_type = Vec<NewTeamMember>, min_items = 2, max_items = 2)]
    colleagues: [NewTeamMember; 2],
    key_holders: KeyHolders,
    /// Whether existing trustee keys may be discarded if the trustees change.
    #[serde(default)]
    anew: bool,
}

/// One of the chair's two colleagues. Give either `account` or `name`.
#[request]
struct NewTeamMember {
    /// The account of a member, teller or canvasser of the community.
    #[schema(max_length = 64)]
    account: Option<AccountId>,
    /// The name of somebody to invite.
    #[schema(max_length = 40)]
    name: Option<String>,
    side: Side,
}

impl NewTeamMember {
    fn into_colleague(self) -> yepiao_flows::Result<Colleague> {
        let person = match (self.account, self.name) {
            (Some(account), None) => Person::Account(account),
            (None, Some(name)) => Person::Newcomer(name),
            _ => {
                let messages = [
                    "每位同事请填账号或姓名，只填一项",
                    "Provide either an account or a name for each colleague",
                ];
                return Err(Error::field("/colleagues", "unknown", messages));
            }
        };
        Ok(Colleague { person, side: self.side })
    }
}

/// A poll's team.
#[response]
struct Team {
    /// The chair and the two colleagues, or an empty list if no team has been appointed.
    members: Vec<TeamMember>,
}

/// A member of a poll's team.
#[convert(from = Member)]
#[response]
struct TeamMember {
    /// The member's number. The chair has number 1.
    #[maps_to(row.place)]
    place: i64,
    #[maps_to(row.name)]
    name: String,
    #[maps_to(row.side)]
    side: Side,
    state: MemberState,
    /// Missing until the invitation is accepted.
    #[maps_to(row.account_id)]
    account: Option<String>,
    #[maps_to(row.is_trustee)]
    is_trustee: bool,
}

/// The invitations of the colleagues who are new to the team and have no account.
#[response]
struct TeamInvitations {
    invitations: Vec<TeamInvitation>,
}

/// A one-time link that gives a colleague all their roles. It is shown only once.
#[response]
struct TeamInvitation {
    place: i64,
    link: String,
    expires_at: Rfc3339,
}

/// Path parameters of a team member.
#[path_params]
struct TeamMemberPath {
    /// The member's number: 2 or 3.
    place: i64,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "polls", {
        name_team: Access::community(Permission::Conduct),
        show_team: Access::community(Permission::SeeStaff),
        renew_team_invitation: Access::community(Permission::Conduct),
        create_own_link: Access::community(Permission::Prepare),
    });
}

fn to_invitation(service: &Service, place: i64, link: &InvitationLink) -> TeamInvitation {
    TeamInvitation {
        place,
        link: service.invitation_link(&link.secret).to_string(),
        expires_at: to_rfc3339(link.expires_at),
    }
}

/// Appoint or change the three-person team.
///
/// The two colleagues become members of the community's staff and tellers of this poll. A `side` is
/// `office` for the subdistrict office or residents' committee, or `owners`.
///
/// `key_holders` selects the trustees: `team` for any two of the three, `chair` for the chair alone
/// in a paper-only poll, or `others` if you appoint them separately or leave the key of a paper-only
/// poll to the service. Only the chair may do this, until the opening is prepared or, if the
/// service holds the key, until voting opens.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/team")]
#[responds(201, "The new invitations", TeamInvitations)]
fn name_team(call: StaffCall, body: Body<NewTeam>) -> PendingAnswer {
    let service = call.shared_service();
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let NewTeam { chair_side, colleagues: [first, second], key_holders, anew } = body.read()?;
        let colleagues = [first.into_colleague()?, second.into_colleague()?];
        let input = TeamInput { chair_side, colleagues, key_holders, restart: anew };
        let links = team::appoint(ctx, access, &poll, &input)?;

        let invitations =
            links.iter().map(|(place, link)| to_invitation(&service, *place, link)).collect();
        reply::json(201, &TeamInvitations { invitations })
    })
}

/// Get a poll's team.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/team")]
#[responds(200, "The team", Team)]
fn show_team(call: StaffCall) -> PendingAnswer {
    call.query_with_poll(move |ctx, _, poll| {
        let members = team::list(ctx, &poll)?.into_iter().map(TeamMember::from).collect();
        reply::json(200, &Team { members })
    })
}

/// Create a new invitation for a colleague who has not joined yet.
///
/// The previous invitation stops working. Only the chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/team/{place}/invitation")]
#[responds(201, "The invitation", TeamInvitation)]
fn renew_team_invitation(call: StaffCall, path: PathParams<TeamMemberPath>) -> PendingAnswer {
    let service = call.shared_service();
    call.write_with_lock(NO_BODY, move |ctx, access, poll| {
        let link = team::renew_invitation(ctx, access, &poll, path.place)?;
        reply::json(201, &to_invitation(&service, path.place, &link))
    })
}

/// Create your own trustee link.
///
/// Your previous link stops working. The response is 404 unless you are on the team and hold a key.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/team/trustee-link")]
#[tag = "trustees"]
#[responds(201, "The link", TrusteeLink)]
fn create_own_link(call: StaffCall) -> PendingAnswer {
    let service = call.shared_service();
    call.write_with_lock(NO_BODY, move |ctx, access, poll| {
        let link = team::create_own_trustee_link(ctx, access, &poll)?;
        reply::json(201, &to_trustee_link(&service, link))
    })
}
