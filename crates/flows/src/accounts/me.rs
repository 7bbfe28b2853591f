//! The caller's own account.

use yepiao_store as store;
use yepiao_store::accounts::account::Account;
use yepiao_store::accounts::membership::Role;
use yepiao_store::accounts::{account, company_staff, membership, office};

use crate::accounts::access::Caller;
use crate::accounts::join::PHONE_COLUMN;
use crate::accounts::prelude::*;
use crate::accounts::{committee, history, second_factor, staff};
use crate::base::fields::{MAX_NAME_LEN, accept_all};

/// The account details that users can edit, apart from the password.
pub struct Profile {
    pub name: String,
    pub phone: Option<Zeroizing<String>>,
}

/// The codes that confirm a new phone number. They are ignored while the second factor is off.
pub struct PhoneCodes {
    /// The code sent to the account's current number.
    pub old: Option<Zeroizing<String>>,
    /// The code sent to the new number.
    pub new: Option<Zeroizing<String>>,
}

/// Returns the caller's profile and its version.
pub fn get_profile(ctx: &mut Context<'_>, caller: &Caller) -> Result<(Profile, i64)> {
    load_profile(ctx, &caller.account)
}

pub(super) fn load_profile(ctx: &mut Context<'_>, id: &AccountId) -> Result<(Profile, i64)> {
    let row = account::by_id(ctx.conn, id)?.ok_or(Refusal::SessionEnded)?;
    let phone = open_phone(ctx, &row)?;
    Ok((Profile { name: row.name, phone }, row.version))
}

/// Decrypts the account's phone number, if it has one.
pub(crate) fn open_phone(ctx: &Context<'_>, row: &Account) -> Result<Option<Zeroizing<String>>> {
    let Some(sealed) = &row.phone else { return Ok(None) };
    Ok(Some(ctx.vault.open_text(StorageLocation(PHONE_COLUMN, &row.id), sealed)?))
}

/// Replaces the caller's profile. A refused code is returned inside `Ok`, so that the attempt is
/// counted.
pub fn update_profile(
    ctx: &mut Context<'_>,
    caller: &Caller,
    version: i64,
    input: &Profile,
    codes: &PhoneCodes,
) -> Result<Result<(), Refusal>> {
    let name = fields::line("name", &input.name, MAX_NAME_LEN);
    let phone =
        input.phone.as_ref().map(|phone| fields::phone(phone).map(Zeroizing::new)).transpose();
    accept_all!(name, phone);

    if get_profile(ctx, caller)?.0.name != name {
        committee::guards::record_former_name(ctx, &caller.account)?;
    }

    // Lock the account before its codes, in the same order as sign-in does.
    account::lock(ctx.conn, &caller.account)?;
    let (before, current_version) = get_profile(ctx, caller)?;
    if version != current_version {
        return Err(Refusal::Stale.into());
    }

    if phone != before.phone
        && second_factor::is_on(ctx)?
        && let Err(refusal) = second_factor::check_phone_change(
            ctx,
            &caller.account,
            phone.as_deref().map(String::as_str),
            codes,
        )?
    {
        return Ok(Err(refusal));
    }

    save_profile(ctx, &caller.account, Some(&caller.account), &Profile { name, phone }).map(Ok)
}

/// Saves a verified phone number. The caller must hold the account's row lock. `by` is `None` on
/// the command line.
pub(super) fn set_phone(
    ctx: &mut Context<'_>,
    id: &AccountId,
    by: Option<&AccountId>,
    phone: Zeroizing<String>,
) -> Result<()> {
    let (before, _) = load_profile(ctx, id)?;
    save_profile(ctx, id, by, &Profile { name: before.name, phone: Some(phone) })
}

/// Saves a profile. The caller must hold the account's row lock. Lists show the current name, so
/// the change is logged in every community where the account works.
fn save_profile(
    ctx: &mut Context<'_>,
    id: &AccountId,
    by: Option<&AccountId>,
    Profile { name, phone }: &Profile,
) -> Result<()> {
    let (before, version) = load_profile(ctx, id)?;
    let location = StorageLocation(PHONE_COLUMN, id);
    let sealed = phone
        .as_ref()
        .map(|phone| ctx.vault.seal(ctx.rng, location, phone.as_bytes()))
        .transpose()?;
    if !account::set_profile(ctx.conn, id, version, name, sealed.as_deref())? {
        return Err(Refusal::Stale.into());
    }
    if *name != before.name {
        history::record_rename(ctx, id, &before.name)?;
    }

    let memberships = membership::list_by_account(ctx.conn, id)?;
    let companies = company_staff::list_communities(ctx.conn, id)?;
    // An office has many communities, but only those whose audit log mentions the account show its
    // name.
    let is_office_staff = !office::list_by_account(ctx.conn, id)?.is_empty();
    let visited = if is_office_staff {
        store::accounts::audit::chains_by_account(ctx.conn, id)?
    } else {
        Vec::new()
    };
    let mut communities: BTreeSet<CommunityId> = memberships
        .into_iter()
        .map(|row| row.community_id)
        .chain(companies)
        .chain(visited.into_iter().map(CommunityId::new))
        .collect();
    communities.remove(audit::SERVICE_CHAIN);

    let phone_action = if by.is_some() { Action::PhoneChanged } else { Action::PhoneReplaced };
    let changes =
        [(Action::NameChanged, *name != before.name), (phone_action, *phone != before.phone)];
    for community in communities.iter().map(Some).chain([None]) {
        for (action, _) in changes.into_iter().filter(|(_, is_changed)| *is_changed) {
            audit::append(ctx, community, by, action, id, &[])?;
        }
    }
    Ok(())
}

/// A role of the caller in a community.
pub struct CommunityRole {
    pub community: CommunityId,
    pub role: Role,
    /// The buildings assigned to a canvasser.
    pub buildings: Vec<String>,
}

pub fn roles(ctx: &mut Context<'_>, caller: &Caller) -> Result<Vec<CommunityRole>> {
    let memberships = membership::list_by_account(ctx.conn, &caller.account)?;
    memberships
        .into_iter()
        .map(|row| {
            let buildings = staff::parse_buildings(&row.buildings)?;
            Ok(CommunityRole { community: row.community_id, role: row.role, buildings })
        })
        .collect()
}
