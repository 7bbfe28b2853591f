//! Routes for the hand-over (交接): print the form to sign, transfer the roles, and list a former
//! member's past hand-overs.

use yepiao_assembly::convener::Convener;
use yepiao_flows::accounts::access::Caller;
use yepiao_flows::accounts::{committee, communities};
use yepiao_flows::governance::terms;
use yepiao_server::prelude::*;
use yepiao_server::render::print::frame::Frame;
use yepiao_server::render::print::hand_over::render_hand_over;

use crate::governance::terms::TermPath;

/// The hand-overs that ended the caller's roles.
#[response]
struct OwnHandOvers {
    hand_overs: Vec<OwnHandOver>,
    /// The caller's former communities whose committee has lost its roles, because its election was
    /// annulled. Missing if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    annulments: Vec<OwnAnnulment>,
}

#[response]
struct OwnAnnulment {
    /// The community's id.
    community: String,
    community_name: String,
}

#[response]
struct OwnHandOver {
    /// The community's id.
    community: String,
    community_name: String,
    #[schema(format = Date)]
    day: String,
    /// The name of the chair who took over.
    taken_by: String,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "terms", {
        print_hand_over: Access::community(Permission::SeeTerm),
        hand_over: Access::community(Permission::KeepTerm),
        list_own_hand_overs: Access::account().read_only(),
    });
}

/// Get the hand-over sheet (交接单) as a printable page.
///
/// It names both sides and lists what changes hands. It can be printed before and after the
/// hand-over.
#[route(GET, "/api/v1/communities/{community}/terms/{term}/hand-over/print")]
#[responds(200, "HTML", "text/html")]
fn print_hand_over(call: StaffCall, path: PathParams<TermPath>) -> PendingAnswer {
    let service = call.shared_service();
    call.query(move |ctx, access| {
        let stored_term = committee::load_term(ctx, access.community(), &path.term)?;
        let parties = terms::load_hand_over_parties(ctx, &stored_term)?;
        let community = communities::get(ctx, access)?;
        let frame = Frame::for_community(&service, &community, Convener::OwnersCommittee, ctx.now);
        Ok(reply::page(&render_hand_over(&frame, &parties).to_html()))
    })
}

/// Hand over (交接) to the new committee or the caretaker.
///
/// Removes the roles `chair` and `member` from everybody who is not on the committee. If the term
/// has ended, only the caretaker keeps a role. The request is refused unless a chair would remain.
#[route(POST, "/api/v1/communities/{community}/terms/{term}/hand-over")]
#[responds(204, "Handed over")]
fn hand_over(call: StaffCall, path: PathParams<TermPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        let mut stored_term = committee::lock_term(ctx, access, &path.term)?;
        committee::hand_over(ctx, access, &mut stored_term)?;
        Ok(reply::no_content())
    })
}

/// List the hand-overs that ended the caller's roles.
///
/// There is at most one for each community in which the caller no longer has a role.
#[route(GET, "/api/v1/me/hand-overs")]
#[responds(200, "The hand-overs", OwnHandOvers)]
fn list_own_hand_overs(call: StaffCall<Caller>) -> PendingAnswer {
    call.query(|ctx, caller| {
        let former = terms::list_former_communities(ctx, caller)?;
        let hand_overs =
            terms::list_own_hand_overs(ctx, caller, &former)?.into_iter().map(|own| OwnHandOver {
                community: own.community.id.into(),
                community_name: own.community.name,
                day: own.day.to_string(),
                taken_by: own.taker,
            });
        let annulments = terms::list_annulled(ctx, &former)?
            .into_iter()
            .map(|row| OwnAnnulment { community: row.id.into(), community_name: row.name })
            .collect();
        reply::json(200, &OwnHandOvers { hand_overs: hand_overs.collect(), annulments })
    })
}
