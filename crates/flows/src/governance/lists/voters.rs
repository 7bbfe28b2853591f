//! The eligible voters of a list: the owners in its buildings and stairwells, according to one
//! version of the roll.

use yepiao_assembly::list::Purpose;
use yepiao_assembly::roll_import::typed;
use yepiao_election::evidence::signers::{People, VoterIndex};
use yepiao_election::package::{Part, extent_covers};
use yepiao_election::roll::{Roll, masked_name};
use yepiao_store::owners::roll;

use crate::governance::lists::NamedList;
use crate::owners::pass::Owner;
use crate::owners::rolls::lookup::{self, VoterCriteria};
use crate::voting::convening::prelude::*;

/// A voter of a list.
#[derive(Default)]
pub struct ListVoter {
    /// A keyed digest of the right holders. Unlike a voter's number, it is the same in every
    /// version of the roll.
    pub key: String,
    /// The voter's units in the buildings and stairwells that the list covers.
    pub units: Vec<UnitAddress>,
    /// The names of the right holders, sorted.
    pub names: Vec<String>,
    /// The first right holder's name, masked as in `王**`.
    pub masked_name: String,
    /// Whether the roll has only a placeholder for the owner.
    pub is_owner_unknown: bool,
    /// The keys under which the right holders are found on the roll.
    pub holders: Vec<OwnerId>,
    pub area: u64,
}

impl ListVoter {
    /// Whether one of these people is a right holder.
    fn includes_any(&self, holders: &[OwnerId], names: &[String]) -> bool {
        let to_text = |keys: &[OwnerId]| keys.iter().map(OwnerId::to_string).collect::<Vec<_>>();

        People { holders: &to_text(&self.holders), names: &self.names }
            .includes_any(People { holders: &to_text(holders), names }, typed::name)
    }
}

/// Adds up voters, given the area of each.
pub(crate) fn sum_voters(areas: impl IntoIterator<Item = u64>) -> Result<Weight> {
    let sum =
        areas.into_iter().try_fold(Weight::ZERO, |sum, area| sum.plus(Weight { people: 1, area }));
    Ok(sum.ok_or(InternalError::Bug("a consultation's voters exceed the maximum weight"))?)
}

/// The roll version that applies to a consultation now. An open consultation uses the newest roll,
/// so that a buyer can respond and a seller's response stops counting. From its deadline on, it
/// keeps the roll of that moment. A petition keeps its original roll, because staff can change the
/// newest one.
fn find_current_version(ctx: &mut Context<'_>, list: &NamedList) -> Result<RollId> {
    list.check_not_erased(ctx)?;
    let row = &list.row;
    let version = if row.purpose == Purpose::Petition || row.ended_at.is_some() {
        row.roll_id.clone()
    } else {
        let closes_at = row.closes_at.unwrap_or(Timestamp::MAX);
        roll::find_latest_before(ctx.conn, &row.community_id, closes_at)?.map(|version| version.id)
    };
    Ok(version.ok_or(Refusal::NoRoll)?)
}

/// A list's voters, ordered by their first unit. After a lookup, it holds only a subset of them.
pub struct Electorate {
    /// The id of the roll version. `None` for a petition without a roll.
    pub roll_id: Option<RollId>,
    pub voters: Vec<ListVoter>,
    pub total: Weight,
    index: VoterIndex,
}

impl Electorate {
    pub fn new(roll_id: Option<RollId>, voters: Vec<ListVoter>, total: Weight) -> Self {
        let index = VoterIndex::new(
            roll_id.is_some(),
            voters.iter().map(|voter| (voter.key.as_str(), voter.units.as_slice())),
        );
        Self { roll_id, voters, total, index }
    }

    pub fn load(
        ctx: &mut Context<'_>,
        community: &CommunityId,
        version: &RollId,
        scope: &[Part],
    ) -> Result<Self> {
        let stored_roll = rolls::open_part(ctx, community, version, scope)?;
        Self::from_roll(
            ctx,
            version,
            &stored_roll.roll,
            &|holder| stored_roll.holder_key(holder),
            &[],
        )
    }

    /// Collects the voters in `roll` who have a unit in `scope`. Areas are taken from `roll`
    /// unfiltered, so use [`Self::load`] for counting. `holder_key` maps a holder's position in the
    /// roll to their lookup key.
    pub(super) fn from_roll<'k>(
        ctx: &Context<'_>,
        version: &RollId,
        roll: &Roll,
        holder_key: &dyn Fn(usize) -> Option<&'k OwnerId>,
        scope: &[Part],
    ) -> Result<Self> {
        let mut voters = Vec::new();
        for voter in roll.voters() {
            let addresses =
                voter.units.iter().filter_map(|unit| Some(&roll.units().get(*unit)?.address));
            let units: Vec<UnitAddress> =
                addresses.filter(|address| extent_covers(scope, address)).cloned().collect();
            if units.is_empty() {
                continue;
            }

            let mut keys: Vec<&OwnerId> =
                voter.holders.iter().filter_map(|holder| holder_key(*holder)).collect();
            keys.sort_unstable();
            let people: Vec<_> =
                voter.holders.iter().filter_map(|holder| roll.holders().get(*holder)).collect();
            let mut names: Vec<String> = people.iter().map(|holder| holder.name.clone()).collect();
            names.sort_unstable();

            voters.push(ListVoter {
                key: lookup::derive_voter_key(ctx.vault, &keys),
                units,
                names,
                is_owner_unknown: rolls::unknown::find_unit(roll, voter).is_some(),
                masked_name: people
                    .first()
                    .map_or_default(|holder| masked_name(&holder.name, holder.kind())),
                holders: keys.into_iter().cloned().collect(),
                area: voter.area,
            });
        }

        let total = sum_voters(voters.iter().map(|voter| voter.area))?;
        Ok(Self::new(Some(version.to_owned()), voters, total))
    }

    /// Loads all voters that currently apply to a list.
    pub fn for_list(ctx: &mut Context<'_>, list: &NamedList) -> Result<Self> {
        let version = find_current_version(ctx, list)?;
        Self::load(ctx, &list.row.community_id, &version, &list.content.scope)
    }

    /// Loads the electorate at the time of publication, or `None` if the roll version is unchanged.
    pub(super) fn load_published(
        &self,
        ctx: &mut Context<'_>,
        list: &NamedList,
    ) -> Result<Option<Self>> {
        let version =
            list.published_roll_id().filter(|version| Some(*version) != self.roll_id.as_ref());
        version
            .map(|version| Self::load(ctx, &list.row.community_id, version, &list.content.scope))
            .transpose()
    }

    /// Looks up a subset of [`Self::for_list`] without decrypting the whole roll. The result must
    /// not be used for counting.
    pub fn look_up(
        ctx: &mut Context<'_>,
        list: &NamedList,
        wanted: VoterCriteria<'_>,
    ) -> Result<Self> {
        let version = find_current_version(ctx, list)?;
        Self::look_up_in(ctx, list, &version, wanted)
    }

    /// Looks up some of the voters that [`Self::load_published`] gives.
    pub(super) fn look_up_published(
        &self,
        ctx: &mut Context<'_>,
        list: &NamedList,
        wanted: VoterCriteria<'_>,
    ) -> Result<Option<Self>> {
        let version =
            list.published_roll_id().filter(|version| Some(*version) != self.roll_id.as_ref());
        version.map(|version| Self::look_up_in(ctx, list, version, wanted)).transpose()
    }

    pub(crate) fn look_up_in(
        ctx: &mut Context<'_>,
        list: &NamedList,
        version: &RollId,
        wanted: VoterCriteria<'_>,
    ) -> Result<Self> {
        let (roll, holder_keys) =
            lookup::load_voters(ctx, &list.row.community_id, version, &list.content.scope, wanted)?;
        Self::from_roll(ctx, version, &roll, &|holder| holder_keys.get(holder), &[])
    }

    /// Whether there are fewer voters than in `earlier`, or one of its flats is missing.
    pub(super) fn is_smaller_than(&self, earlier: &Self) -> bool {
        self.total.people < earlier.total.people
            || earlier
                .voters
                .iter()
                .flat_map(|voter| &voter.units)
                .any(|unit| self.index.find_by_unit(unit).is_none())
    }

    /// Sums the voters who do not appear in `other` with the same flats and area, and counts those
    /// who appear there under different names.
    pub(super) fn find_missing_in(&self, other: &Self) -> Result<(Weight, usize)> {
        let mut missing = Vec::new();
        let mut renamed = 0_usize;
        for voter in &self.voters {
            let position = voter.units.first().and_then(|unit| other.index.find_by_unit(unit));
            let is_same = |same: &&ListVoter| {
                same.units == voter.units
                    && same.area == voter.area
                    && (same.key == voter.key || same.includes_any(&voter.holders, &voter.names))
            };
            match position.and_then(|position| other.voters.get(position)).filter(is_same) {
                None => missing.push(voter.area),
                Some(same) if same.names != voter.names => renamed = renamed.saturating_add(1),
                Some(_) => {}
            }
        }
        Ok((sum_voters(missing)?, renamed))
    }

    /// Finds the voter that an owner responds for, with its index.
    ///
    /// The flat that they signed in with selects the voter if they belong to several (by owning one
    /// flat alone and another jointly), or if they used a co-owner's phone.
    pub(crate) fn find_owner(&self, owner: &Owner) -> Option<(usize, &ListVoter)> {
        let own_voters: Vec<_> = self
            .voters
            .iter()
            .enumerate()
            .filter(|(_, voter)| voter.holders.contains(&owner.holder))
            .collect();
        match own_voters.as_slice() {
            [only] if owner.phone_lender.is_none() => Some(*only),
            several => several.iter().copied().find(|(_, voter)| voter.units.contains(&owner.unit)),
        }
    }

    /// The voter with this key, and its index.
    pub(crate) fn find_by_key(&self, key: &str) -> Option<(usize, &ListVoter)> {
        let position = self.index.find_by_key(key)?;
        Some((position, self.voters.get(position)?))
    }

    /// Finds the indexes of the voters for whom a response counts.
    pub(super) fn find_signers(
        &self,
        key: &str,
        units: &[UnitAddress],
        holders: &[OwnerId],
        names: &[String],
    ) -> BTreeSet<usize> {
        let has_signer = |position: usize| {
            self.voters.get(position).is_some_and(|voter| voter.includes_any(holders, names))
        };
        self.index.find_signers(key, units, has_signer)
    }
}
