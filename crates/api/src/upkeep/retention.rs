//! Retention of personal data: how long it is kept, upcoming erasures, and holds during a dispute.

use yepiao_flows::accounts::roles::Permission;
use yepiao_flows::upkeep::retention::erasure::{self, ScheduledErasure};
use yepiao_flows::upkeep::retention::hold::{self, Hold};
use yepiao_flows::upkeep::retention::table::{DATA_KINDS, DataKind};
use yepiao_server::prelude::*;
use yepiao_store::upkeep::erasure::Kind as ErasureKind;

/// How long a community's personal data is kept, and what will be erased next.
#[response]
struct DataRetention {
    /// All kinds of personal data that the service keeps.
    kinds: Vec<PersonalDataKind>,
    /// The erasures that are due within 30 days, earliest first.
    upcoming: Vec<UpcomingErasure>,
    hold: Option<ErasureHold>,
    /// Whether the caller is a supervisor who is not on the committee. If so, only a supervisor can
    /// lift a hold that the caller places.
    acts_as_supervisor: bool,
}

/// A kind of personal data: why it is kept, who sees it, and until when.
#[convert(from = &DataKind)]
#[response]
struct PersonalDataKind {
    #[maps_to(description)]
    what: BilingualText,
    #[maps_to(purpose)]
    why: BilingualText,
    #[maps_to(audience)]
    who: BilingualText,
    #[maps_to(until.descriptions())]
    until: BilingualText,
}

/// A scheduled erasure, either of one poll's personal data or of several items that have the same
/// `kind`.
#[response]
struct UpcomingErasure {
    /// The kind of data to erase. `roll` means the older versions of the roll.
    kind: ErasureKind,
    /// The poll's id.
    poll: Option<String>,
    /// The poll's title.
    title: Option<String>,
    /// Present, and true, if the lists are petitions. Only supervisors who are not on the committee
    /// get such an entry.
    of_petitions: Option<bool>,
    count: i64,
    /// When the first item will be erased.
    due: Rfc3339,
}

impl From<ScheduledErasure> for UpcomingErasure {
    fn from(scheduled_erasure: ScheduledErasure) -> Self {
        let (poll, title) = scheduled_erasure.poll.unzip();
        Self {
            kind: scheduled_erasure.kind,
            poll: poll.map(String::from),
            title,
            of_petitions: scheduled_erasure.of_petitions.then_some(true),
            count: scheduled_erasure.count,
            due: to_rfc3339(scheduled_erasure.due_at),
        }
    }
}

/// A legal hold: nothing is erased while a dispute is open.
#[convert(from = Hold)]
#[response]
struct ErasureHold {
    reason: Zeroizing<String>,
    #[maps_to(placed_at)]
    since: Rfc3339,
    /// Whether a supervisor placed the hold or took it over. Only a supervisor can then change or
    /// lift it.
    by_supervisor: bool,
}

/// The reason for putting erasure on hold.
#[request]
struct NewErasureHold {
    /// A description of the lawsuit or complaint. Only staff can see it.
    #[schema(min_length = 1, max_length = 500)]
    reason: Zeroizing<String>,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "communities", {
        show_retention: Access::community(Permission::SeeErasures).read_only(),
        place_hold: Access::community(Permission::HoldErasure),
        lift_hold: Access::community(Permission::HoldErasure),
    });
}

/// Get the retention periods of personal data and the upcoming erasures.
///
/// Only the preparatory group and supervisors may do this.
#[route(GET, "/api/v1/communities/{community}/retention")]
#[responds(200, "The retention periods, upcoming erasures and any hold", DataRetention)]
fn show_retention(call: StaffCall) -> PendingAnswer {
    call.query(move |ctx, access| {
        let upcoming_erasures = erasure::list_upcoming_erasures(ctx, access)?
            .into_iter()
            .map(UpcomingErasure::from)
            .collect();
        let retention = DataRetention {
            kinds: DATA_KINDS.iter().map(PersonalDataKind::from).collect(),
            upcoming: upcoming_erasures,
            hold: hold::read_hold(ctx, access)?.map(ErasureHold::from),
            acts_as_supervisor: hold::acts_as_supervisor(access),
        };
        reply::json(200, &retention)
    })
}

/// Put erasure on hold because of a dispute.
///
/// The community's polls, named lists, petitions, roll versions, decided claims and issues are kept
/// during the hold. Only the chair and supervisors may do this. A supervisor takes over a hold that
/// exists; the chair cannot replace a supervisor's hold.
#[route(POST, "/api/v1/communities/{community}/retention/hold")]
#[responds(204, "Erasure is on hold")]
fn place_hold(call: StaffCall, body: Body<NewErasureHold>) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        hold::place_hold(ctx, access, &body.read()?.reason)?;
        Ok(reply::no_content())
    })
}

/// Remove the hold that blocks erasure.
///
/// Overdue erasures are announced again and carried out 30 days later. Only the chair and
/// supervisors may do this, and only a supervisor lifts a supervisor's hold.
#[route(DELETE, "/api/v1/communities/{community}/retention/hold")]
#[responds(204, "The hold was removed")]
fn lift_hold(call: StaffCall) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        hold::lift_hold(ctx, access)?;
        Ok(reply::no_content())
    })
}
