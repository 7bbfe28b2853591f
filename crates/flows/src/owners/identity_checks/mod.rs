//! Identity checks (核验), which let an owner's browser sign in and vote without an SMS code.
//!
//! A check is one staff member's approval. For a live check, the owner makes a [request](requests)
//! and a witness confirms it (`voting/balloting/casting/advance_check.rs`). A reviewer can also
//! approve a registration's photo (`voting/balloting/enrolments/review.rs`).

pub mod requests;

use yepiao_election::channels::approval::Method;
use yepiao_store::owners::identity_check::{self, CheckEnd, CheckRow};
use yepiao_store::owners::{check_request, roll};

use crate::accounts::history::Histories;
use crate::accounts::prelude::*;
use crate::base::expiry;
use crate::owners::pass::Owner;
use crate::owners::rolls::{Unit, voting_names};

pub(crate) const VALID_FOR: TimeDelta = TimeDelta::days(180);
pub(crate) const RETENTION_YEARS: i64 = 3;
/// How many of an owner's checks My Home shows.
const MAX_LISTED: i64 = 10;
const CHECKED_PERSON_COLUMN: &str = "identity_checks.person";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CheckState {
    Valid,
    Expired,
    /// The newest roll does not list this owner for the flat.
    RollChanged,
    Ended(CheckEnd),
}

/// Whether a check opens the owner's ballot in one poll.
pub struct BallotAccess {
    pub poll: PollId,
    pub hindrance: Option<Refusal>,
    /// Whether another poll ends before this one opens.
    pub is_later: bool,
}

pub struct Check {
    pub row: CheckRow,
    pub owner: Owner,
    pub state: CheckState,
    pub expires_at: Timestamp,
    pub witness_name: String,
    /// The name of the person who revoked the check, or made a newer one.
    pub ended_by_name: Option<String>,
    /// Empty until `voting::balloting::casting::ballot_access` fills it in.
    pub ballots: Vec<BallotAccess>,
}

impl Check {
    /// `unit` is the owner's flat on the newest roll, unless its address has changed.
    fn new(
        ctx: &mut Context<'_>,
        row: CheckRow,
        owner: Owner,
        unit: Option<&Unit>,
        staff: &mut Histories,
    ) -> Result<Self> {
        let is_on_roll = match unit {
            Some(unit) => owner.find_key_in(ctx, &row.community_id, unit).is_some(),
            None => owner.is_on_roll(ctx, &row.community_id)?,
        };

        let expires_at = row.checked_at + VALID_FOR;
        let state = if let Some(reason) = row.ended {
            CheckState::Ended(reason)
        } else if ctx.now >= expires_at {
            CheckState::Expired
        } else if is_on_roll {
            CheckState::Valid
        } else {
            CheckState::RollChanged
        };

        let witness_name = staff.load(ctx, &row.witness_id)?.name_at(row.checked_at).to_owned();
        let ended_by_name = match &row.ended_by {
            Some(account) => Some(staff.load(ctx, account)?.account.name.clone()),
            None => None,
        };
        Ok(Self { row, owner, state, expires_at, witness_name, ended_by_name, ballots: Vec::new() })
    }

    pub(crate) fn is_valid(&self) -> bool {
        self.state == CheckState::Valid
    }
}

/// Decrypts checks and works out their states, without a query for each one.
pub(crate) fn open_all(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    rows: Vec<CheckRow>,
) -> Result<Vec<Check>> {
    let mut owners = Vec::new();
    for row in &rows {
        let location = StorageLocation(CHECKED_PERSON_COLUMN, &row.id);
        let mut owner: Owner = ctx.vault.open_json(location, &row.person)?;
        owner.check = Some(row.id.clone());
        owner.moves = row.moves;
        owners.push(owner);
    }

    let addresses: Vec<UnitAddress> = owners.iter().map(|owner| owner.unit.clone()).collect();
    let newest = roll::latest_version_number(ctx.conn, community)?;
    let units = voting_names::load_units_by_number(ctx, community, newest, &addresses)?;
    let by_address: HashMap<&UnitAddress, &Unit> =
        units.iter().map(|unit| (&unit.address, unit)).collect();

    let mut staff = Histories::default();
    let mut checks = Vec::new();
    for (row, owner) in rows.into_iter().zip(owners) {
        let unit = by_address.get(&owner.unit).copied();
        checks.push(Check::new(ctx, row, owner, unit, &mut staff)?);
    }
    Ok(checks)
}

fn find(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &IdentityCheckId,
) -> Result<Option<Check>> {
    let Some(row) = identity_check::by_id(ctx.conn, community, id)? else { return Ok(None) };
    Ok(open_all(ctx, community, vec![row])?.pop())
}

/// Finds the check with which an owner signed in, even if it is no longer valid.
pub fn find_for_sign_in(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    owner: &Owner,
) -> Result<Option<Check>> {
    let Some(id) = &owner.check else { return Ok(None) };
    find(ctx, community, id)
}

/// Lists the checks of these registrations, newest first, including those that have ended.
pub(crate) fn list_by_claims(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    claims: &[&ClaimId],
) -> Result<Vec<Check>> {
    let rows = identity_check::list_by_claims(ctx.conn, claims)?;
    open_all(ctx, community, rows)
}

pub(crate) struct NewCheck<'c> {
    pub(crate) id: IdentityCheckId,
    pub(crate) owner: &'c Owner,
    pub(crate) method: Method,
    /// The registration that it approves.
    pub(crate) claim: Option<&'c ClaimId>,
}

impl NewCheck<'_> {
    /// A check signs out the owner's other phones, but a photo never outweighs a live check.
    fn replaces(&self, earlier: &CheckRow, witness: &AccountId) -> bool {
        let is_same_phone = self.claim.is_some() && earlier.claim_id.as_ref() == self.claim;
        let is_second_opinion = is_same_phone && earlier.witness_id != *witness;
        !is_second_opinion && (self.method.is_live() || !earlier.method.is_live())
    }
}

/// Stores a check by the caller. The community must be locked.
pub(crate) fn add(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    new: &NewCheck<'_>,
) -> Result<()> {
    let community = access.community();
    let witness = &access.caller().account;
    let NewCheck { id, owner, .. } = new;
    for row in list_current(ctx, community, owner)? {
        if new.replaces(&row, witness) {
            identity_check::end(ctx.conn, &row.id, CheckEnd::Replaced, Some(witness), ctx.now)?;
        }
    }

    let previous = identity_check::page(ctx.conn, community, i64::MAX, 1)?.pop();
    let location = StorageLocation(CHECKED_PERSON_COLUMN, id);
    let row = CheckRow {
        id: id.clone(),
        community_id: community.to_owned(),
        number: previous.as_ref().map_or(1, |row| row.number.saturating_add(1)),
        holder: owner.holder.clone(),
        person: ctx.vault.seal_json(ctx.rng, location, owner)?,
        witness_id: witness.to_owned(),
        reset_by: None,
        // Counting relies on times and numbers having the same order, even if clocks differ.
        checked_at: previous.map_or(ctx.now, |row| row.checked_at.max(ctx.now)),
        ended: None,
        ended_by: None,
        ended_at: None,
        claim_id: new.claim.cloned(),
        method: new.method,
        moves: 0,
    };
    Ok(identity_check::add(ctx.conn, &row)?)
}

/// Lists an owner's latest checks, including those made before the roll had their ID number.
fn list_rows(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    owner: &Owner,
) -> Result<Vec<CheckRow>> {
    let mut rows = identity_check::list_by_holder(ctx.conn, community, &owner.holder, MAX_LISTED)?;

    let name_key = owner.derive_name_key(ctx, community);
    if name_key != owner.holder {
        let room_left = MAX_LISTED.saturating_sub(i64::try_from(rows.len())?);
        rows.extend(identity_check::list_by_holder(ctx.conn, community, &name_key, room_left)?);
    }
    Ok(rows)
}

/// Lists an owner's checks that nobody has ended.
pub(crate) fn list_current(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    owner: &Owner,
) -> Result<Vec<CheckRow>> {
    let holders = [owner.holder.clone(), owner.derive_name_key(ctx, community)];
    Ok(identity_check::list_current(ctx.conn, community, &holders)?)
}

/// Ends all of an owner's checks, because they are signing out everywhere.
pub(super) fn sign_out(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    owner: &Owner,
) -> Result<()> {
    for row in list_current(ctx, community, owner)? {
        identity_check::end(ctx.conn, &row.id, CheckEnd::SignedOut, None, ctx.now)?;
    }
    Ok(())
}

/// Ends a registration's checks. `account` is `None` if the owner does it.
pub(crate) fn end_by_claim(
    ctx: &mut Context<'_>,
    claim: &ClaimId,
    account: Option<&AccountId>,
) -> Result<()> {
    let reason = if account.is_some() { CheckEnd::Revoked } else { CheckEnd::SignedOut };
    for row in identity_check::list_by_claims(ctx.conn, &[claim])? {
        identity_check::end(ctx.conn, &row.id, reason, account, ctx.now)?;
    }
    Ok(check_request::delete_by_claim(ctx.conn, claim)?)
}

/// Lists the latest checks made in an owner's name, on any phone.
pub(crate) fn list_own(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    owner: &Owner,
) -> Result<Vec<Check>> {
    let rows = list_rows(ctx, community, owner)?;
    open_all(ctx, community, rows)
}

/// Lists the community's checks with a number below `before`, newest first.
pub fn page(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    before: i64,
    limit: i64,
) -> Result<Vec<Check>> {
    let rows = identity_check::page(ctx.conn, access.community(), before, limit)?;
    open_all(ctx, access.community(), rows)
}

/// Which checks to revoke.
#[derive(Clone, Copy)]
pub enum RevocationScope {
    ThisCheck,
    SameWitness,
}

/// Revokes a check, or all checks by its witness, and returns how many were ended. Ballots that
/// have been cast stay counted.
pub(crate) fn revoke(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &IdentityCheckId,
    scope: RevocationScope,
) -> Result<usize> {
    let row = identity_check::by_id(ctx.conn, access.community(), id)?.ok_or(Error::NotFound)?;

    let targets = match scope {
        RevocationScope::ThisCheck => vec![row.id],
        RevocationScope::SameWitness => {
            let since = ctx.now - VALID_FOR;
            identity_check::list_ids_by_witness(
                ctx.conn,
                access.community(),
                &row.witness_id,
                since,
            )?
        }
    };
    let caller = Some(&access.caller().account);
    let mut count = 0_usize;
    for target in &targets {
        if identity_check::end(ctx.conn, target, CheckEnd::Revoked, caller, ctx.now)? {
            count = count.saturating_add(1);
        }
    }

    let details = [("account", row.witness_id.as_str().into()), ("count", count.into())];
    audit::record_in_community(ctx, access, Action::ChecksRevoked, id, &details)?;
    Ok(count)
}

pub(crate) fn delete_expired(ctx: &mut Context<'_>) -> Result<()> {
    check_request::delete_expired(ctx.conn, ctx.now)?;

    let cutoff = expiry::add_years(ctx.now, RETENTION_YEARS.saturating_neg());
    Ok(identity_check::delete_older(ctx.conn, cutoff)?)
}
