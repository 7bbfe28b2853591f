//! An index for finding individual voters without decrypting the whole roll.
//!
//! A voter consists of all units with the same right holders, or all of the developer's units. Each
//! unit is therefore indexed under its holders' joint voter key, under each holder's individual key
//! and, if applicable, under a fixed developer key. Further keys find it by its holders' names and
//! by its [kind](UnitKind). Index entries belong to unit rows, which versions share, so a new
//! version only indexes the units that it changes.
//!
//! The index only selects which units to decrypt. Consultations are always counted against the
//! whole roll, which is checked against its digest.

use yepiao_assembly::roll_import::typed;
use yepiao_assembly::spelling::name;
use yepiao_assembly::term::ownership::Holder;
use yepiao_election::package::{Part, extent_covers};
use yepiao_election::roll::{DeveloperHolding, Roll, UnitUse};
use yepiao_store::accounts::community;
use yepiao_store::owners::roll;
use yepiao_store::owners::roll_lookup::{self, Lookup};
use yepiao_store::owners::roll_unit::{self, UnitRow};
use yepiao_store::upkeep::known_key::{self, LOOKUP_PREFIX};

use crate::Faults;
use crate::base::expiry;
use crate::base::prelude::*;
use crate::base::vault::Vault;
use crate::owners::rolls::content::Unit;
use crate::owners::rolls::version::{compute_holder_keys, latest, load_part};

/// A placeholder for the developer's voter key, which varies with the version and the scope.
const DEVELOPER: &str = "developer";
/// Digest length in hex digits (80 bits). A collision only costs an extra decryption, because
/// matches are verified afterwards.
const DIGEST_LEN: usize = 20;
/// Number of addresses indexed per transaction when backfilling an older roll.
const ADDRESSES_PER_BATCH: i64 = 1000;

/// The criteria for finding voters.
#[derive(Clone, Copy)]
pub enum VoterCriteria<'w> {
    /// The voters to whom this right holder belongs.
    Holder(&'w OwnerId),
    /// The voter with this key.
    Voter(&'w str),
    /// The voters who have these units.
    Units(&'w [UnitAddress]),
    /// The voters who have any of these units or right holders.
    UnitsOrHolders(&'w [UnitAddress], &'w [&'w OwnerId]),
}

/// All that matters about a unit, besides its right holders, when voters are counted.
#[derive(Clone, Copy)]
pub(super) struct UnitKind {
    is_parking: bool,
    developer: Option<DeveloperHolding>,
}

impl UnitKind {
    pub(super) fn list_all() -> impl Iterator<Item = Self> {
        [None, Some(DeveloperHolding::Unsold), Some(DeveloperHolding::Undelivered)]
            .into_iter()
            .flat_map(|developer| [false, true].map(|is_parking| Self { is_parking, developer }))
    }

    /// The key of this voter's units of this kind.
    pub(super) fn derive_key(self, voter_key: &str) -> String {
        let holding = match self.developer {
            None => "owned",
            Some(DeveloperHolding::Unsold) => "unsold",
            Some(DeveloperHolding::Undelivered) => "undelivered",
        };
        format!("{voter_key} {holding} {}", self.is_parking)
    }
}

/// The key of the parking spaces, or of the other units, that are marked as the developer's.
pub(super) fn derive_developer_key(is_parking: bool) -> String {
    format!("{DEVELOPER} {is_parking}")
}

fn list_name_keys(name: &str) -> impl Iterator<Item = String> + use<> {
    name::list_keys(name).into_iter().map(|key| format!("name {key}"))
}

/// The key of the voter with these right holders. Unlike a voter's number, it is the same in every
/// version of the roll.
pub(crate) fn derive_voter_key(vault: &Vault, holders: &[&OwnerId]) -> String {
    let mut holders: Vec<&str> = holders.iter().map(|holder| holder.as_str()).collect();
    holders.sort_unstable();
    vault.keyed_digest("list_voter", &holders)
}

/// Hashes a voter key for the index. Consultation responses store the plain key, so using it here
/// would let anyone with database access link responses to flats.
fn digest_key(vault: &Vault, community: &CommunityId, voter_key: &str) -> String {
    let mut digest = vault.keyed_digest("roll_lookup", &[community, voter_key]);
    digest.truncate(DIGEST_LEN);
    digest
}

impl Unit {
    pub(crate) fn list_holder_keys(&self, vault: &Vault, community: &CommunityId) -> Vec<OwnerId> {
        self.content.owners.iter().map(|owner| owner.key(vault, community, &self.address)).collect()
    }

    /// Derives the joint voter key of this unit's right holders. It does not apply if the developer
    /// votes for the unit.
    pub(crate) fn derive_voter_key(&self, vault: &Vault, community: &CommunityId) -> String {
        derive_voter_key(vault, &self.list_holder_keys(vault, community).iter().collect::<Vec<_>>())
    }

    pub(crate) fn is_unsold(&self) -> bool {
        self.content.developer == Some(DeveloperHolding::Unsold)
    }

    /// The index entries for this unit's row.
    pub(super) fn list_lookups(&self, vault: &Vault, row: &UnitRow) -> Vec<Lookup> {
        let holders = self.list_holder_keys(vault, &row.community_id);
        let holders: Vec<&OwnerId> = holders.iter().collect();
        let mut keys: BTreeSet<String> =
            holders.iter().map(|holder| derive_voter_key(vault, &[*holder])).collect();
        let owners = &self.content.owners;
        keys.extend(owners.iter().flat_map(|owner| list_name_keys(&owner.name)));

        let is_parking = self.content.purpose == UnitUse::Parking;
        let developer = self.content.developer;
        if developer.is_some() {
            keys.extend([DEVELOPER.to_owned(), derive_developer_key(is_parking)]);
        }

        // A right holder without an ID number has no other unit that this one could stand for.
        let voter_key = derive_voter_key(vault, &holders);
        if owners.iter().all(|owner| owner.identity().is_some()) {
            keys.insert(UnitKind { is_parking, developer }.derive_key(&voter_key));
        }
        keys.insert(voter_key);

        let digests = keys.iter().map(|key| digest_key(vault, &row.community_id, key));
        digests.map(|digest| Lookup { unit_id: row.id.clone(), digest }).collect()
    }
}

/// Collects all units of the requested voters within one roll version and scope.
pub(super) struct Search<'s> {
    community: &'s CommunityId,
    number: i64,
    scope: &'s [Part],
    queried_keys: BTreeSet<String>,
    /// The units found so far, keyed by row id.
    pub(super) units: BTreeMap<UnitId, Unit>,
}

impl<'s> Search<'s> {
    pub(super) const fn new(community: &'s CommunityId, number: i64, scope: &'s [Part]) -> Self {
        Self { community, number, scope, queried_keys: BTreeSet::new(), units: BTreeMap::new() }
    }

    pub(super) fn add_rows(&mut self, vault: &Vault, rows: Vec<UnitRow>) -> Result<()> {
        for row in rows {
            if row.community_id == *self.community
                && row.is_in_version(self.number)
                && !self.units.contains_key(&row.id)
            {
                let unit = Unit::open(vault, &row)?;
                if extent_covers(self.scope, &unit.address) {
                    self.units.insert(row.id, unit);
                }
            }
        }
        Ok(())
    }

    /// Adds the units indexed under these keys, skipping keys that were already queried.
    fn add_keys(&mut self, ctx: &mut Context<'_>, mut keys: Vec<String>) -> Result<()> {
        keys.retain(|key| self.queried_keys.insert(key.clone()));
        let digests: Vec<String> =
            keys.iter().map(|key| digest_key(ctx.vault, self.community, key)).collect();
        let rows = roll_lookup::list_units(ctx.conn, &digests)?;
        self.add_rows(ctx.vault, rows)
    }

    /// Adds one of the units indexed under this key, but not the one with this sort key. Returns
    /// whether there is one.
    pub(super) fn add_one(
        &mut self,
        ctx: &mut Context<'_>,
        key: &str,
        sort_key: &str,
    ) -> Result<bool> {
        let digest = digest_key(ctx.vault, self.community, key);
        let Some(row) = roll_lookup::find_other_unit(ctx.conn, &digest, self.number, sort_key)?
        else {
            return Ok(false);
        };

        self.add_rows(ctx.vault, vec![row])?;
        Ok(true)
    }

    /// Adds all of the developer's units, including those that are not marked as developer-held.
    pub(super) fn add_developer(&mut self, ctx: &mut Context<'_>) -> Result<()> {
        self.add_keys(ctx, vec![DEVELOPER.to_owned()])?;
        let keys = self.list_voter_keys(ctx.vault, Unit::is_unsold);
        self.add_keys(ctx, keys)
    }

    fn list_voter_keys(&self, vault: &Vault, is_wanted: fn(&Unit) -> bool) -> Vec<String> {
        let wanted = self.units.values().filter(|unit| is_wanted(unit));
        wanted.map(|unit| unit.derive_voter_key(vault, self.community)).collect()
    }

    fn add_voters(&mut self, ctx: &mut Context<'_>, wanted: VoterCriteria<'_>) -> Result<()> {
        let vault = ctx.vault;
        let mut may_be_developer = false;
        match wanted {
            VoterCriteria::Holder(holder) => {
                self.add_keys(ctx, vec![derive_voter_key(vault, &[holder])])?;
            }
            VoterCriteria::Voter(key) => {
                self.add_keys(ctx, vec![key.to_owned()])?;
                may_be_developer =
                    !self.list_voter_keys(vault, |_| true).iter().any(|found| found == key);
            }
            VoterCriteria::UnitsOrHolders(addresses, holders) => {
                let keys = holders.iter().map(|holder| derive_voter_key(vault, &[*holder]));
                self.add_keys(ctx, keys.collect())?;
                return self.add_voters(ctx, VoterCriteria::Units(addresses));
            }
            VoterCriteria::Units(addresses) => {
                let sort_keys: Vec<String> = addresses.iter().map(UnitAddress::sort_key).collect();
                let rows = roll_unit::list_by_places(ctx.conn, self.community, &sort_keys)?;
                self.add_rows(vault, rows)?;
                let keys = self.list_voter_keys(vault, |_| true);
                self.add_keys(ctx, keys)?;
            }
        }

        if may_be_developer || self.units.values().any(|unit| unit.content.developer.is_some()) {
            self.add_developer(ctx)?;
        }
        Ok(())
    }
}

/// Builds a partial roll with the requested voters, and returns it with its holders' lookup keys.
///
/// It may include other voters. Each voter has all of their units within the scope and the correct
/// area, but voter numbers and totals are meaningless.
pub(crate) fn load_voters(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    version: &RollId,
    scope: &[Part],
    wanted: VoterCriteria<'_>,
) -> Result<(Roll, Vec<OwnerId>)> {
    let roll = if is_indexed(ctx, community)? {
        let version = roll::by_id(ctx.conn, community, version)?.ok_or(Error::NotFound)?;
        expiry::check_not_erased(ctx, &version.id)?;
        let mut search = Search::new(community, version.number, scope);
        search.add_voters(ctx, wanted)?;
        let units: Vec<Unit> = search.units.into_values().collect();
        Unit::build_roll(&units, version.counting())
            .map_err(Faults)
            .or_corrupt("roll_units.content")?
    } else {
        load_part(ctx, community, version, scope)?
    };

    let holder_keys = compute_holder_keys(ctx, community, &roll);
    Ok((roll, holder_keys))
}

/// The units of a right holder on the newest roll, in no order.
pub(crate) fn list_held_units(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    holder: &OwnerId,
) -> Result<Vec<Unit>> {
    let Some(version) = latest(ctx, community)? else { return Ok(Vec::new()) };
    let vault = ctx.vault;
    let keys = vec![derive_voter_key(vault, &[holder])];
    let units = list_candidates(ctx, community, version.number, keys)?.into_iter();

    let is_held = |unit: &Unit| unit.list_holder_keys(vault, community).contains(holder);
    Ok(units.map(|(_, unit)| unit).filter(is_held).collect())
}

/// Lists a version's units that have a holder with the name or ID number of one of `wanted`, in no
/// order. It may list other units too.
pub(super) fn list_similar_units(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    number: i64,
    wanted: &[Holder],
) -> Result<Vec<(UnitId, Unit)>> {
    let identities = wanted.iter().filter_map(|holder| holder.identity.as_ref());
    let keys = identities
        .map(|identity| derive_voter_key(ctx.vault, &[&OwnerId::new(identity)]))
        .chain(wanted.iter().flat_map(|holder| list_name_keys(&holder.name)))
        .collect();
    list_candidates(ctx, community, number, keys)
}

/// Lists a version's units that are indexed under these keys, or all of them if there is no index.
fn list_candidates(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    number: i64,
    keys: Vec<String>,
) -> Result<Vec<(UnitId, Unit)>> {
    if !is_indexed(ctx, community)? {
        return Unit::list_by_version(ctx, community, number);
    }

    let mut search = Search::new(community, number, &[]);
    search.add_keys(ctx, keys)?;
    Ok(search.units.into_iter().collect())
}

/// Returns the units at these addresses from every retained version.
pub(crate) fn list_history(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    addresses: &[UnitAddress],
) -> Result<Vec<Unit>> {
    let sort_keys: Vec<String> = addresses.iter().map(UnitAddress::sort_key).collect();
    let rows = roll_unit::list_by_places(ctx.conn, community, &sort_keys)?;
    rows.iter().map(|row| Unit::open(ctx.vault, row)).collect()
}

/// Whether a holder of these units with one of these names held unsold units in any retained
/// version, even under an ID number that was later corrected. Returns true if the roll is not
/// indexed yet.
pub(crate) fn may_have_been_developer(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    addresses: &[UnitAddress],
    names: &[String],
) -> Result<bool> {
    if !is_indexed(ctx, community)? {
        return Ok(true);
    }

    let vault = ctx.vault;
    let is_named = |other: &str| names.iter().any(|name| typed::name(name) == typed::name(other));
    let mut holders = BTreeSet::new();
    for Unit { address, content } in list_history(ctx, community, addresses)? {
        let named = content.owners.iter().filter(|owner| is_named(&owner.name));
        holders.extend(named.map(|owner| owner.key(vault, community, &address)));
    }

    let to_digest =
        |holder: &OwnerId| digest_key(vault, community, &derive_voter_key(vault, &[holder]));
    let digests: Vec<String> = holders.iter().map(to_digest).collect();
    for row in roll_lookup::list_units(ctx.conn, &digests)? {
        if Unit::open(vault, &row)?.is_unsold() {
            return Ok(true);
        }
    }
    Ok(false)
}

pub(super) fn is_indexed(ctx: &mut Context<'_>, community: &CommunityId) -> Result<bool> {
    Ok(roll_lookup::find_unindexed_place(ctx.conn, community)?.is_none()
        && has_correct_lookup_key(ctx)?)
}

/// Whether the service is running with the correct lookup key. It can start with a wrong one, and
/// owners indexed with that key could not be found once the correct key is restored.
fn has_correct_lookup_key(ctx: &mut Context<'_>) -> Result<bool> {
    let mut keys =
        known_key::list(ctx.conn)?.into_iter().filter(|key| key.id.starts_with(LOOKUP_PREFIX));
    Ok(keys.all(|key| {
        key.fingerprint.is_some() && key.fingerprint.as_deref() == ctx.vault.fingerprint(&key.id)
    }))
}

/// Marks a new version as indexed. If the lookup key is wrong, the version is left to be indexed
/// later.
pub(super) fn mark_indexed(ctx: &mut Context<'_>, version: &RollId) -> Result<()> {
    if has_correct_lookup_key(ctx)? {
        roll_lookup::mark_indexed(ctx.conn, version)?;
    }
    Ok(())
}

/// Finds the first community with an id greater than `after` whose roll is not indexed yet.
pub fn find_unindexed_community(ctx: &mut Context<'_>, after: &str) -> Result<Option<CommunityId>> {
    let Some(community) = roll_lookup::find_unindexed_community(ctx.conn, after)? else {
        return Ok(None);
    };
    Ok(has_correct_lookup_key(ctx)?.then_some(community))
}

/// Indexes the next batch of units of an older roll. Until indexing finishes, requests decrypt the
/// whole roll.
pub fn index_next_units(ctx: &mut Context<'_>, community: &CommunityId) -> Result<()> {
    community::lock(ctx.conn, community)?;
    let Some(after) = roll_lookup::find_unindexed_place(ctx.conn, community)? else {
        return Ok(());
    };

    let sort_keys = roll_unit::page_places(ctx.conn, community, &after, ADDRESSES_PER_BATCH)?;
    let rows = roll_unit::list_by_places(ctx.conn, community, &sort_keys)?;
    let mut lookups = Vec::new();
    for row in &rows {
        lookups.extend(Unit::open(ctx.vault, row)?.list_lookups(ctx.vault, row));
    }

    roll_lookup::delete(ctx.conn, &rows.iter().map(|row| &row.id).collect::<Vec<_>>())?;
    roll_lookup::add(ctx.conn, &lookups)?;

    let last_place =
        sort_keys.last().filter(|_| i64::try_from(sort_keys.len()) == Ok(ADDRESSES_PER_BATCH));
    if last_place.is_none() {
        let number = roll::latest_version_number(ctx.conn, community)?;
        let counts = roll_unit::buildings(ctx.conn, community)?;
        roll_unit::save_building_counts(ctx.conn, community, number, &counts)?;
    }
    Ok(roll_lookup::save_unindexed_place(ctx.conn, community, last_place.map(String::as_str))?)
}
