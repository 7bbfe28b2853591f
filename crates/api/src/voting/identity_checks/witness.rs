//! The routes through which a witness checks an owner in advance.

use yepiao_election::channels::approval::Method;
use yepiao_flows::accounts::access;
use yepiao_flows::voting::balloting::casting::advance_check::{self, Applicant, Step};
use yepiao_flows::voting::balloting::casting::ballot_access;
use yepiao_flows::voting::balloting::check_offer;
use yepiao_server::prelude::*;
use yepiao_server::views::identity_checks::LiveMethod;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "voting", {
        look_up_owner: Access::community(Permission::CheckOwners),
        confirm_owner: Access::community(Permission::CheckOwners),
        decline_owner: Access::community(Permission::CheckOwners),
    });
}

/// Identifies an owner's request to be checked.
#[request]
struct CheckSerial {
    /// The twelve digits on the owner's screen.
    #[schema(max_length = 64, example = "5820 4719 3366")]
    serial: String,
    /// How you checked the owner. The default is `in_person`. For `call`, you must have dialled the
    /// claim's `number_to_call` yourself.
    method: Option<LiveMethod>,
}

/// The flat and full name, as written on the newest roll.
#[response]
struct OwnerToCheck {
    unit: Address,
    name: String,
    /// The id of the registration that these digits belong to. Missing for a sign-in to My Home.
    claim: Option<String>,
    /// Why the owner cannot vote in a running poll yet, even after this check.
    owner_note: Option<BilingualText>,
}

/// Applies the rules of a running poll that accepts checks, if there is one.
fn run_step(
    call: StaffCall,
    body: Body<CheckSerial>,
    to_step: fn(Method) -> Step,
) -> PendingAnswer {
    call.write_or_refuse(body.raw_bytes(), move |ctx, access| {
        let CheckSerial { serial, method } = body.read()?;
        let step = to_step(method.map_or(Method::InPerson, Method::from));

        let poll = check_offer::find_governing_poll(ctx, access)?;
        let mut poll_access = None;
        if let Some(running) = &poll
            && !access.has_permission(Permission::ReviewClaims)
        {
            let caller = access.caller();
            let community = access.community();
            poll_access =
                Some(access::authorize_poll(ctx, caller, community, running, Permission::Attest)?);
        }
        let access = poll_access.as_ref().unwrap_or(access);

        let Applicant { owner, claim } =
            match advance_check::handle_request(ctx, access, poll.as_ref(), &serial, step)? {
                Ok(applicant) => applicant,
                Err(refusal) => return Ok(Err(refusal)),
            };

        let hindrance = ballot_access::find_owners_hindrance(ctx, access.community(), &owner)?;
        let view = OwnerToCheck {
            claim: claim.map(String::from),
            name: owner.name.to_string(),
            unit: owner.unit.into(),
            owner_note: hindrance.map(|refusal| refusal.describe().text.into()),
        };
        Ok(Ok(reply::json(200, &view)?))
    })
}

/// See which owner is asking to be checked.
///
/// Between polls, any teller, canvasser or supervisor may check owners. While a poll accepts checks,
/// that poll's tellers and canvassers may. The chair, members and supervisors may always check an
/// owner who has registered. The access is recorded in the audit log.
#[route(POST, "/api/v1/communities/{community}/check-requests/look")]
#[responds(200, "The owner on the roll", OwnerToCheck)]
fn look_up_owner(call: StaffCall, body: Body<CheckSerial>) -> PendingAnswer {
    run_step(call, body, |_| Step::LookUp)
}

/// Confirm an owner's identity in advance.
///
/// Compare the owner's identity document with the roll first. For the next 180 days, the owner can
/// use the same browser to sign in and to vote with their slip. This signs out their other phones.
/// If a colleague confirms the same registration too, the owner needs no slip.
#[route(POST, "/api/v1/communities/{community}/check-requests/confirm")]
#[responds(200, "The owner on the roll", OwnerToCheck)]
fn confirm_owner(call: StaffCall, body: Body<CheckSerial>) -> PendingAnswer {
    run_step(call, body, Step::Confirm)
}

/// Decline a request because the person is not the owner.
#[route(POST, "/api/v1/communities/{community}/check-requests/decline")]
#[responds(200, "The owner on the roll", OwnerToCheck)]
fn decline_owner(call: StaffCall, body: Body<CheckSerial>) -> PendingAnswer {
    run_step(call, body, |_| Step::Decline)
}
