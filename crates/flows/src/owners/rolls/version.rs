//! Lists and loads versions of the roll.

use std::sync::Arc;

use yepiao_assembly::roll_import::typed;
use yepiao_assembly::spelling::name;
use yepiao_election::jcs::to_jcs;
use yepiao_election::package::{Part, extent_covers};
use yepiao_election::roll::{Change, HolderRow, MaskedRoll, Roll, SALT_BYTES};
use yepiao_store::StoreError;
use yepiao_store::accounts::community;
pub use yepiao_store::owners::roll::Version;
use yepiao_store::owners::{roll, roll_unit};

use crate::base::expiry;
use crate::base::prelude::*;
use crate::owners::masked_lists::{self, MaskedList};
use crate::owners::rolls::checksum::Checksum;
use crate::owners::rolls::content::{Owner, Unit};
use crate::owners::rolls::create::VersionTotals;
use crate::owners::rolls::voting_names::load_differing;
use crate::owners::rolls::{token_limits, unknown};
use crate::{CommunityAccess, Faults};

pub(super) const SALT_COLUMN: &str = "rolls.salt";
/// Column in which the reason of an amendment is encrypted.
pub(super) const REASON_COLUMN: &str = "rolls.reason";

pub fn read_totals(version: &Version) -> Result<VersionTotals> {
    Ok(column::from_json("rolls.totals", &version.totals)?)
}

/// Returns the total number of voters and their total area.
pub fn read_total(version: &Version) -> Result<Weight> {
    let totals = read_totals(version)?;
    Ok(if version.parking_as_area { totals.with_parking } else { totals.without_parking })
}

/// Returns the newest version of a community's roll. A version has no undecided rows, because an
/// import becomes a version only after all of its rows are decided.
pub fn latest(ctx: &mut Context<'_>, community: &CommunityId) -> Result<Option<Version>> {
    Ok(roll::page(ctx.conn, community, i64::MAX, 1)?.into_iter().next())
}

/// How many owners and buildings the newest roll has. `None` without a complete roll.
pub fn count_owners_and_buildings(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<Option<(u64, usize)>> {
    let Some(version) = super::latest_complete(ctx, community)? else { return Ok(None) };
    Ok(Some((read_total(&version)?.people, roll_unit::buildings(ctx.conn, community)?.len())))
}

/// Returns the newest version and locks the community's roll, so nobody else can add one until the
/// transaction ends.
///
/// Call this before you read any data for a new version, or if you need the newest version to stay
/// the newest. On PostgreSQL, each statement sees the latest commits. Without the lock, two
/// concurrent versions could get the same number, or one could undo the other. Fails with
/// [`StoreError::Busy`] while a large version is being written in batches, and refuses a limited
/// API token during a poll.
pub fn lock_latest_version(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<Option<Version>> {
    if !community::lock(ctx.conn, community)? {
        return Err(Error::NotFound);
    }
    if roll::is_being_written(ctx.conn, community)? {
        return Err(StoreError::Busy.into());
    }

    token_limits::check_no_poll_is_running(ctx, community)?;
    latest(ctx, community)
}

/// Returns a page of the versions whose number is less than `before_number`, newest first.
pub fn page(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    before_number: i64,
    limit: i64,
) -> Result<Vec<Version>> {
    Ok(roll::page(ctx.conn, access.community(), before_number, limit)?)
}

/// The reason for an amendment.
pub fn reason(ctx: &Context<'_>, version: &Version) -> Result<Option<String>> {
    let Some(sealed) = &version.reason else { return Ok(None) };
    Ok(Some(ctx.vault.open_text(StorageLocation(REASON_COLUMN, &version.id), sealed)?.to_string()))
}

/// Compares a version with an older one, by default the previous version. Only the units that
/// differ are decrypted, because a client may ask after every change.
pub fn changes(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    version: &RollId,
    since: Option<&RollId>,
) -> Result<Vec<Change>> {
    let community = access.community();
    let newer = roll::by_id(ctx.conn, community, version)?.ok_or(Error::NotFound)?;
    let older = match since {
        Some(since) => Some(since.clone()),
        None => roll::by_number(ctx.conn, community, newer.number.saturating_sub(1))?
            .map(|previous| previous.id),
    };

    let build = |units: Vec<Unit>| {
        Unit::build_roll(&units, newer.counting()).map_err(Faults).or_corrupt("roll_units.content")
    };
    let (before, after) = match older {
        Some(older) => (
            build(load_differing(ctx, community, &older, version)?)?,
            build(load_differing(ctx, community, version, &older)?)?,
        ),
        None => (build(Vec::new())?, load_roll(ctx, community, version)?.1),
    };
    Ok(unknown::list_labelled_changes(&before, &after))
}

/// A version with its decrypted content.
pub struct StoredRoll {
    /// The database row.
    pub version: Version,
    /// The roll, with keyed digests instead of ID numbers.
    pub roll: Roll,
    /// SHA-256 of salt and roll (protocol.md Part I section 4).
    pub digest: Digest,
    /// The masked roll, which is the form of the roll that is published.
    pub masked: MaskedRoll,
    /// SHA-256 of the masked roll.
    pub masked_digest: Digest,
    /// The lookup keys of the roll's right holders, in the same order as the holders.
    holder_keys: Vec<OwnerId>,
}

impl StoredRoll {
    /// Returns the lookup key of the right holder at this position of [`Roll::holders`]. It is the
    /// keyed digest of the ID number, or of the unit and name if the holder has no ID number. It is
    /// the same in every version.
    pub(crate) fn holder_key(&self, position: usize) -> Option<&OwnerId> {
        self.holder_keys.get(position)
    }
}

/// Finds the unit with this address in a version, without loading the other units. Decryption
/// detects any change to the unit's content, but only [`open`] checks the unit against the version's
/// digest or checksum.
pub(crate) fn find_unit(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    version: &RollId,
    address: &UnitAddress,
) -> Result<Option<Unit>> {
    let version = roll::by_id(ctx.conn, community, version)?.ok_or(Error::NotFound)?;
    expiry::check_not_erased(ctx, &version.id)?;
    let row = roll_unit::find_in_version(ctx.conn, community, version.number, &address.sort_key())?;
    row.map(|row| Unit::open(ctx.vault, &row)).transpose()
}

/// Like [`find_unit`], for a unit that must exist in the version.
pub(crate) fn get_unit(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    version: &RollId,
    address: &UnitAddress,
) -> Result<Unit> {
    let unit = find_unit(ctx, community, version, address)?;
    unit.or_inconsistent(version, "lacks a unit that it lists")
}

/// Loads the masked roll of a version. It is cached, because staff often open many list pages or
/// flats in a short time.
pub(crate) fn load_masked_roll(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    version: &RollId,
) -> Result<Arc<MaskedList>> {
    // Use the same cache key as for the published roll, so that the cache holds only one copy.
    let digest = roll::by_id(ctx.conn, community, version)?.ok_or(Error::NotFound)?.masked_digest;
    expiry::check_not_erased(ctx, version)?;
    masked_lists::get_list(ctx, digest.as_deref().unwrap_or(version.as_str()), |ctx| {
        let stored = open(ctx, community, version)?;
        Ok(unknown::label_voters(&stored.roll, stored.masked))
    })
}

/// Like [`load_masked_roll`], for the units of a scope.
pub(crate) fn load_masked_part(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    version: &RollId,
    scope: &[Part],
) -> Result<Arc<MaskedList>> {
    if scope.is_empty() {
        return load_masked_roll(ctx, community, version);
    }
    expiry::check_not_erased(ctx, version)?;
    masked_lists::get_list(ctx, &format!("{version} {scope:?}"), |ctx| {
        let roll = load_part(ctx, community, version, scope)?;
        Ok(unknown::label_voters(&roll, roll.masked()))
    })
}

const DIGEST_MISMATCH: &str = "does not match its stored digest";

fn differs(stored: Option<&str>, computed: Digest) -> bool {
    stored.is_some_and(|stored| stored != computed.to_string())
}

pub(super) fn open_salt(
    ctx: &Context<'_>,
    version: &Version,
) -> Result<Zeroizing<[u8; SALT_BYTES]>> {
    let plain = ctx.vault.open(StorageLocation(SALT_COLUMN, &version.id), &version.salt)?;
    Ok(Zeroizing::new(<[u8; SALT_BYTES]>::try_from(plain.as_slice()).or_corrupt(SALT_COLUMN)?))
}

/// Computes a version's digests if it has none. `roll` must be its whole content.
pub fn with_digests(ctx: &Context<'_>, version: Version, roll: &Roll) -> Result<Version> {
    if version.digest.is_some() {
        return Ok(version);
    }

    let salt = open_salt(ctx, &version)?;
    let digest = roll.digest(&salt).or_corrupt("rolls.digest")?.to_string();
    let masked_digest = roll.masked().digest().or_corrupt("rolls.masked_digest")?.to_string();
    Ok(Version { digest: Some(digest), masked_digest: Some(masked_digest), ..version })
}

/// Decrypts a version and builds its masked roll. Fails unless it matches the digests, or else the
/// checksum, stored when it was created.
pub fn open(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    version: &RollId,
) -> Result<StoredRoll> {
    open_part(ctx, community, version, &[])
}

/// Like [`open`], but restricts the roll to a scope. An empty scope means the whole community.
///
/// Units are filtered before their owners are merged, so a voter's weight includes only units
/// within the scope. The result is deterministic and is not stored, so it can never be mistaken for
/// the community's newest roll.
pub(crate) fn open_part(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    version: &RollId,
    scope: &[Part],
) -> Result<StoredRoll> {
    let (version, roll, digest) = load_with_digest(ctx, community, version, scope)?;
    let masked = roll.masked();
    let masked_digest = masked.digest().or_corrupt("rolls.masked_digest")?;
    if scope.is_empty() && differs(version.masked_digest.as_deref(), masked_digest) {
        return Err(inconsistent(&version.id, DIGEST_MISMATCH));
    }

    let holder_keys = compute_holder_keys(ctx, community, &roll);
    Ok(StoredRoll { version, roll, digest, masked, masked_digest, holder_keys })
}

/// Decrypts a version and checks its digest. This is faster than [`open`], which also builds the
/// masked roll.
pub fn load_roll(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    version: &RollId,
) -> Result<(Version, Roll)> {
    load_with_digest(ctx, community, version, &[]).map(|(version, roll, _)| (version, roll))
}

/// Like [`load_roll`], for the units of a scope.
pub(crate) fn load_part(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    version: &RollId,
    scope: &[Part],
) -> Result<Roll> {
    load_with_digest(ctx, community, version, scope).map(|(_, roll, _)| roll)
}

/// Checks the whole version against its stored digest or checksum, and returns the roll of the
/// scope with its own digest.
fn load_with_digest(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    version: &RollId,
    scope: &[Part],
) -> Result<(Version, Roll, Digest)> {
    let version = roll::by_id(ctx.conn, community, version)?.ok_or(Error::NotFound)?;
    expiry::check_not_erased(ctx, &version.id)?;

    let build = |rows: &[HolderRow]| {
        Roll::build(rows, version.counting()).map_err(Faults).or_corrupt("roll_units.content")
    };
    // Drop the rows before computing the digest; otherwise a large roll needs twice the memory.
    let (whole, part) = {
        let mut rows = load_rows(ctx, &version)?;
        let whole = build(&rows)?;
        rows.retain(|row| extent_covers(scope, &row.address));
        (whole, if scope.is_empty() { None } else { Some(build(&rows)?) })
    };

    let salt = open_salt(ctx, &version)?;
    let digest = whole.digest(&salt).or_corrupt("rolls.digest")?;
    if differs(version.digest.as_deref(), digest) {
        return Err(inconsistent(&version.id, DIGEST_MISMATCH));
    }

    let Some(part) = part else { return Ok((version, whole, digest)) };
    // Derive a separate salt, so that disclosing a poll's roll and salt to a court does not allow
    // guesses about the rest of the community.
    let parts = to_jcs(&scope).or_internal("an extent without JSON")?;
    let part_salt =
        Zeroizing::new(Digest::of_parts(&[b"yepiao/part-salt/v1|", salt.as_slice(), &parts]).0);
    let digest = part.digest(&part_salt).or_corrupt("rolls.digest")?;
    Ok((version, part, digest))
}

/// Returns the rows of a version's right holders. A version without a digest must match its
/// checksum.
fn load_rows(ctx: &mut Context<'_>, version: &Version) -> Result<Vec<HolderRow>> {
    let mut checksum =
        version.digest.is_none().then(|| Checksum::open(ctx, version)).transpose()?;
    let mut rows = Vec::new();
    let mut addresses = HashSet::new();
    Unit::for_each_in_version(ctx, &version.community_id, version.number, |id, unit| {
        rows.extend(unit.rows());

        // An amendment overlooks a row whose sort key was altered, and adds its address again.
        // Skipping the second row makes the checksum fail.
        if let Some(checksum) = &mut checksum
            && addresses.insert(unit.address.clone())
        {
            checksum.toggle(&id, &unit.address);
        }
    })?;

    if checksum.is_some_and(|checksum| !checksum.cancels_out(version.counting())) {
        return Err(inconsistent(&version.id, "does not match its stored checksum"));
    }
    Ok(rows)
}

/// Computes each right holder's lookup key from the ID number. If a holder has no ID number, the
/// unit and name are used.
pub(super) fn compute_holder_keys(
    ctx: &Context<'_>,
    community: &CommunityId,
    roll: &Roll,
) -> Vec<OwnerId> {
    let mut unit_by_holder: BTreeMap<usize, &UnitAddress> = BTreeMap::new();
    for unit in roll.units() {
        unit_by_holder.extend(unit.holders.iter().map(|(holder, _)| (*holder, &unit.address)));
    }

    let holders = roll.holders().iter().enumerate();
    let keys =
        holders.map(|(index, holder)| match (&holder.identity, unit_by_holder.get(&index)) {
            (Some(identity), _) => OwnerId::new(&identity.number),
            (None, Some(UnitAddress { building, stair, room })) => {
                ctx.vault.holder_key_by_name(community, [building, stair, room], &holder.name)
            }
            // This cannot happen, because every right holder has a unit.
            (None, None) => OwnerId::new(""),
        });
    keys.collect()
}

/// Finds a unit of the newest version by an address in any spelling.
pub(crate) fn find_typed_unit(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    unit: &UnitAddress,
) -> Result<Option<Unit>> {
    let unit = super::normalize_address(ctx, community, unit)?;
    roll_unit::by_sort_key(ctx.conn, community, &unit.sort_key())?
        .map(|row| Unit::open(ctx.vault, &row))
        .transpose()
}

/// Returns a unit's earlier states from all retained versions, newest first.
pub(crate) fn list_former_units(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    unit: &UnitAddress,
) -> Result<Vec<Unit>> {
    let Some(newest) = latest(ctx, community)? else { return Ok(Vec::new()) };
    let key = super::normalize_address(ctx, community, unit)?.sort_key();
    let rows = roll_unit::list_ended(ctx.conn, community, newest.number, &[key])?;
    rows.iter().rev().map(|row| Unit::open(ctx.vault, row)).collect()
}

/// A right holder's lookup key and their name as it appears on the roll.
pub struct NamedHolder {
    pub key: OwnerId,
    pub name: String,
}

/// Finds a right holder in the newest version by the entered unit, name and optional ID number.
/// Returns `None` if the unit or the holder does not exist, or if several holders match. Public
/// routes must not reveal which case applies.
pub(crate) fn find_holder(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    unit: &UnitAddress,
    typed_name: &str,
    number: Option<&str>,
) -> Result<Option<NamedHolder>> {
    let Some(stored) = find_typed_unit(ctx, community, unit)? else { return Ok(None) };

    let number = number.map(|number| {
        typed::number(number)
            .map(|identity| ctx.vault.digest_id_number(community, &identity.number))
    });
    let has_number = |owner: &&Owner| match (&number, owner.identity()) {
        (None, _) => true,
        (Some(Some(number)), Some(identity)) => number.digest == identity.number,
        (Some(_), _) => false,
    };
    let known_owners = stored.content.owners.iter().filter(|owner| !owner.is_unknown());
    let owners: Vec<&Owner> = known_owners.filter(has_number).collect();

    let names: Vec<String> = owners.iter().map(|owner| typed::name(&owner.name)).collect();
    let owner =
        name::find(&typed::name(typed_name), &names).and_then(|position| owners.get(position));
    Ok(owner.map(|owner| NamedHolder {
        key: owner.key(ctx.vault, community, &stored.address),
        name: owner.name.clone(),
    }))
}
