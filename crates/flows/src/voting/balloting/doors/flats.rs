//! Lists a poll's voters by flat, so that an owner of several flats appears in each stairwell.

use yepiao_store::voting::voter::{self, VoterAddresses};

use crate::voting::convening::prelude::*;

/// A building, and a stairwell in it.
pub type Stairwell = (String, String);

pub struct Flat {
    pub unit: UnitAddress,
    /// The voter's number.
    pub number: i64,
    /// The masked name.
    pub name: String,
    /// Whether the voter's slip and ballot are delivered to this flat.
    pub is_main: bool,
    /// The voter's other flats, with the main one first.
    pub others: Vec<UnitAddress>,
}

impl Flat {
    pub fn is_beside(&self, unit: &UnitAddress) -> bool {
        self.unit.building == unit.building && self.unit.stair == unit.stair
    }
}

/// A developer can own hundreds of flats, and listing them all beside each one would be quadratic.
const MAX_OTHERS: usize = 5;

/// Lists every flat in the order of the addresses.
pub(super) fn list(ctx: &mut Context<'_>, poll: &PollId) -> Result<Vec<Flat>> {
    to_flats(voter::list_addresses(ctx.conn, poll)?)
}

fn to_flats(voters: Vec<VoterAddresses>) -> Result<Vec<Flat>> {
    let mut flats = Vec::new();
    for voter in voters {
        let VoterAddresses { number, building, stair, room, masked_name, other_units } = voter;
        let mut units: Vec<UnitAddress> =
            column::from_json("poll_voters.other_units", &other_units)?;
        units.insert(0, UnitAddress { building, stair, room });

        for (position, unit) in units.iter().enumerate() {
            let others = units.iter().filter(|other| *other != unit).take(MAX_OTHERS);
            flats.push(Flat {
                unit: unit.clone(),
                number,
                name: masked_name.clone(),
                is_main: position == 0,
                others: others.cloned().collect(),
            });
        }
    }

    flats.sort_by_cached_key(|flat| (flat.unit.sort_key(), flat.number));
    Ok(flats)
}

/// Lists the flats in the caller's buildings.
pub fn list_visible(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Vec<Flat>> {
    voter::find_voter_list(ctx.conn, &poll.row.id)?.ok_or(Refusal::VotersNotFrozen)?;

    let mut flats = list(ctx, &poll.row.id)?;
    flats.retain(|flat| access.may_work_in(&flat.unit.building));
    Ok(flats)
}

/// Lists those flats in the caller's buildings whose voter has several.
pub fn list_shared(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Vec<Flat>> {
    let mut flats = to_flats(voter::list_shared_addresses(ctx.conn, &poll.row.id)?)?;
    flats.retain(|flat| access.may_work_in(&flat.unit.building));
    Ok(flats)
}

pub fn group_by_stairwell(flats: &[Flat]) -> impl Iterator<Item = &[Flat]> {
    flats.chunk_by(|one, next| one.is_beside(&next.unit))
}

/// What a list by voter needs in order to name every flat of those who own several.
#[derive(Default)]
pub struct FurtherFlats {
    by_voter: HashMap<i64, Vec<UnitAddress>>,
    by_stairwell: HashMap<Stairwell, Vec<Flat>>,
}

impl FurtherFlats {
    pub fn load(ctx: &mut Context<'_>, poll: &PollId) -> Result<Self> {
        let mut further = Self::default();
        for flat in to_flats(voter::list_shared_addresses(ctx.conn, poll)?)? {
            if flat.is_main {
                further.by_voter.insert(flat.number, flat.others);
            } else {
                let stairwell = (flat.unit.building.clone(), flat.unit.stair.clone());
                further.by_stairwell.entry(stairwell).or_default().push(flat);
            }
        }
        Ok(further)
    }

    /// Returns a voter's flats apart from the main one.
    pub fn of_voter(&self, number: i64) -> &[UnitAddress] {
        self.by_voter.get(&number).map_or(&[], Vec::as_slice)
    }

    /// Returns the flats in this unit's stairwell whose ballot is delivered to another flat.
    pub fn beside(&self, unit: &UnitAddress) -> &[Flat] {
        let stairwell = (unit.building.clone(), unit.stair.clone());
        self.by_stairwell.get(&stairwell).map_or(&[], Vec::as_slice)
    }
}
