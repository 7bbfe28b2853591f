//! What lists, notices and the result say about changes of owners.

use yepiao_election::disclosure::{Incident, IncidentKind};
use yepiao_election::roll::Roll;
use yepiao_store::voting::late_owner::{self, LateOwner, LateOwnerState};

use crate::accounts::history;
use crate::owners::rolls::{unknown, voting_names};
use crate::voting::balloting::casting::holders::Household;
use crate::voting::balloting::late_owners::OwnerChange;
use crate::voting::convening::prelude::*;

fn list_approved(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<LateOwner>> {
    Ok(late_owner::list(ctx.conn, &poll.row.id, LateOwnerState::Approved, i64::MAX)?)
}

/// Returns display names, by voter number, for the voters whose name on the frozen `roll` would
/// mislead because an owner is unknown, has died or has changed.
pub(crate) fn list_shown_names(
    ctx: &mut Context<'_>,
    poll: &Poll,
    roll: &Roll,
) -> Result<HashMap<u32, String>> {
    let mut shown = HashMap::new();
    let Some(version) = &poll.row.roll_version_id else { return Ok(shown) };
    let mut affected: HashSet<UnitAddress> =
        list_approved(ctx, poll)?.iter().map(LateOwner::address).collect();
    affected.extend(voting_names::list_bereaved_units(ctx, &poll.row.community_id, version)?);

    for voter in roll.voters() {
        let mut units = voter.units.iter().filter_map(|index| roll.units().get(*index));
        if units.any(|unit| affected.contains(&unit.address)) {
            let owners =
                Household::on_roll(poll, version, roll, voter).load_expected_owners(ctx)?;
            if owners.differs_from_roll() {
                shown.insert(voter.number, owners.shown_name());
            }
        } else if unknown::find_unit(roll, voter).is_some() {
            shown.insert(voter.number, unknown::LABEL.to_owned());
        }
    }
    Ok(shown)
}

/// The public details of an approval. They do not include the owner's name.
pub struct Disclosure {
    pub unit: UnitAddress,
    /// The names of the two staff members.
    pub checked_by: Vec<String>,
    pub approved_at: Timestamp,
    /// Whether an old or new owner's name is also listed for another flat.
    pub involves_other_flats: bool,
}

/// Lists a poll's approvals for the public.
pub fn list_disclosures(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Disclosure>> {
    let mut disclosures = Vec::new();
    for row in list_approved(ctx, poll)? {
        let OwnerChange { row, content } = OwnerChange::open(ctx, row)?;
        let approved_at = row.reviewed_at.unwrap_or_default();

        // Version 0.5.0 stored only the accounts.
        let mut checked_by = content.checked_by;
        if checked_by.is_empty() {
            for account in std::iter::once(&row.confirmed_by).chain(&row.reviewed_by) {
                checked_by.push(history::load_name_at(ctx, account, approved_at)?);
            }
        }

        disclosures.push(Disclosure {
            unit: row.address(),
            checked_by,
            approved_at,
            involves_other_flats: content.involves_other_flats,
        });
    }
    Ok(disclosures)
}

pub(crate) fn list_incidents(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Incident>> {
    let mut changed = HashSet::new();
    let mut with_other_flats = HashSet::new();
    for approval in list_disclosures(ctx, poll)? {
        if approval.involves_other_flats {
            with_other_flats.insert(approval.unit.clone());
        }
        changed.insert(approval.unit);
    }

    let incidents = [
        Incident::counted(IncidentKind::OwnersChanged, changed.len()),
        Incident::counted(IncidentKind::WeightsKept, with_other_flats.len()),
    ];
    Ok(incidents.into_iter().flatten().collect())
}
