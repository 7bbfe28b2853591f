//! Finds the registration that says most about each home.

use yepiao_store::owners::claim::{self, RejectionReason};
use yepiao_store::owners::enrolment::Way;
use yepiao_store::owners::{enrolment, identity_check};

use crate::owners::claims;
use crate::owners::identity_checks::{self, Check, VALID_FOR};
use crate::voting::balloting::casting::ballot_access;
use crate::voting::balloting::doors::homes::Home;
use crate::voting::balloting::enrolments::standing::{self, Stage, Standing};
use crate::voting::convening::prelude::*;

/// If a home has several registrations, the earliest stage in this list is shown. An owner who was
/// rejected and then approved needs no call.
const SHOWN_STAGES: [Stage; 4] =
    [Stage::InReview, Stage::Enrolled, Stage::NeedsLiveCheck, Stage::Rejected];

#[derive(Clone)]
pub struct Registration {
    /// The claim's number. A check that was made without a registration has none.
    pub number: Option<String>,
    pub stage: Stage,
    pub since: Timestamp,
    pub has_no_slip: bool,
    pub rejection: Option<RejectionReason>,
    /// Why its approvals do not open this poll's ballot.
    pub hindrance: Option<Refusal>,
}

impl Registration {
    fn of_standing(poll: &Poll, standing: &Standing) -> Self {
        let Standing { claim, enrolment, checks } = standing;
        Self {
            number: Some(claim.number.clone()),
            stage: standing.stage(),
            since: claim.decided_at.or(enrolment.sent_at).unwrap_or(claim.created_at),
            has_no_slip: enrolment.way == Some(Way::NoSlip),
            rejection: standing.rejection(),
            hindrance: find_hindrance(poll, checks),
        }
    }

    fn of_check(poll: &Poll, check: &Check) -> Self {
        Self {
            number: None,
            stage: Stage::Enrolled,
            since: check.row.checked_at,
            has_no_slip: false,
            rejection: None,
            hindrance: find_hindrance(poll, std::slice::from_ref(check)),
        }
    }

    fn rank(&self) -> Option<(usize, bool)> {
        let position = SHOWN_STAGES.iter().position(|stage| *stage == self.stage)?;
        Some((position, self.hindrance.is_some()))
    }
}

/// Returns a hindrance only if each valid check has one.
fn find_hindrance(poll: &Poll, checks: &[Check]) -> Option<Refusal> {
    let ballots = checks.iter().flat_map(|check| &check.ballots);
    let in_poll = ballots.filter(|ballot| ballot.poll == poll.row.id);
    in_poll.map(|ballot| ballot.hindrance).reduce(Option::and).flatten()
}

/// Fills in [`Home::registration`] for the homes that have not taken part.
pub(super) fn add_to_homes(ctx: &mut Context<'_>, poll: &Poll, homes: &mut [Home]) -> Result<()> {
    let community = &poll.row.community_id;
    let open_homes = || homes.iter().filter(|home| !home.has_voted);
    let units: Vec<UnitAddress> = open_homes().flat_map(Home::list_flats).cloned().collect();
    let holders: Vec<OwnerId> = open_homes().flat_map(|home| home.holders.clone()).collect();

    // An owner registers once, under any of her flats, so approvals are also found by owner.
    let rows = identity_check::list_current(ctx.conn, community, &holders)?;
    let mut ids = BTreeSet::from_iter(rows.iter().filter_map(|row| row.claim_id.clone()));
    ids.extend(claim::list_recent_in_units(ctx.conn, community, &units, ctx.now - VALID_FOR)?);

    let mut by_unit: HashMap<UnitAddress, Vec<Registration>> = HashMap::new();
    let mut by_holder: HashMap<OwnerId, Vec<Registration>> = HashMap::new();
    let ids: Vec<&ClaimId> = ids.iter().collect();
    let enrolments = enrolment::list_with_way(ctx.conn, &ids)?;
    for standing in standing::load_with_claims(ctx, community, enrolments)? {
        let registration = Registration::of_standing(poll, &standing);
        if let Some(check) = standing.checks.iter().find(|check| check.is_valid()) {
            by_holder.entry(check.row.holder.clone()).or_default().push(registration.clone());
        }
        by_unit.entry(claims::address(&standing.claim)).or_default().push(registration);
    }

    let rows = rows.into_iter().filter(|row| row.claim_id.is_none()).collect();
    let mut checks = identity_checks::open_all(ctx, community, rows)?;
    ballot_access::add_to_checks(ctx, community, &mut checks)?;
    for check in checks.iter().filter(|check| check.is_valid()) {
        let registration = Registration::of_check(poll, check);
        by_holder.entry(check.row.holder.clone()).or_default().push(registration);
    }

    for home in homes.iter_mut().filter(|home| !home.has_voted) {
        let of_flats = home.list_flats().filter_map(|unit| by_unit.get(unit));
        let of_owners = home.holders.iter().filter_map(|holder| by_holder.get(holder));
        let shown = of_flats.chain(of_owners).flatten().filter(|one| one.rank().is_some());
        home.registration = shown.min_by_key(|one| one.rank()).cloned();
    }
    Ok(())
}
