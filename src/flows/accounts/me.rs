//! The caller's own account.

use std::collections::BTreeSet;

use zeroize::Zeroizing;

use crate::flows::accounts::access::Caller;
use crate::flows::accounts::audit::{self, Action};
use crate::flows::accounts::join::PHONE_COLUMN;
use crate::flows::accounts::staff;
use crate::flows::base::fields::{self, MAX_NAME_LEN, accept_all};
use crate::flows::{Context, Refusal, Result, StorageLocation};
use crate::store;
use crate::store::accounts::membership::Role;
use crate::store::accounts::{account, company_staff, membership, office};

/// What people may change about their own account, apart from the password.
pub(crate) struct Profile {
    pub(crate) name: String,
    pub(crate) phone: Option<Zeroizing<String>>,
}

/// Returns the caller's profile and its version.
pub(crate) fn get_profile(ctx: &mut Context<'_>, caller: &Caller) -> Result<(Profile, i64)> {
    let row = account::by_id(ctx.conn, &caller.account)?.ok_or(Refusal::SessionEnded)?;
    let phone =
        row.phone.map(|sealed| ctx.vault.open_text(StorageLocation(PHONE_COLUMN, &caller.account), &sealed)).transpose()?;
    Ok((Profile { name: row.name, phone }, row.version))
}

/// Replaces the caller's profile. Lists show the current name, so every community in which the caller works logs the change.
pub(crate) fn update_profile(ctx: &mut Context<'_>, caller: &Caller, version: i64, input: &Profile) -> Result<()> {
    let name = fields::line("name", &input.name, MAX_NAME_LEN);
    let phone = input.phone.as_ref().map(|phone| fields::phone(phone).map(Zeroizing::new)).transpose();
    accept_all!(name, phone);
    let (before, _) = get_profile(ctx, caller)?;
    let location = StorageLocation(PHONE_COLUMN, &caller.account);
    let sealed = phone.as_ref().map(|phone| ctx.vault.seal(ctx.rng, location, phone.as_bytes())).transpose()?;
    if !account::set_profile(ctx.conn, &caller.account, version, &name, sealed.as_deref())? {
        return Err(Refusal::Stale.into());
    }
    let memberships = membership::list_by_account(ctx.conn, &caller.account)?;
    let companies = company_staff::list_communities(ctx.conn, &caller.account)?;
    // An office has many estates. Only those in whose log the account stands show its name.
    let is_office_staff = !office::list_by_account(ctx.conn, &caller.account)?.is_empty();
    let visited =
        if is_office_staff { store::accounts::audit::chains_by_account(ctx.conn, &caller.account)? } else { Vec::new() };
    let mut communities: BTreeSet<&str> =
        memberships.iter().map(|row| &row.community_id).chain(&companies).chain(&visited).map(String::as_str).collect();
    communities.remove(audit::SERVICE_CHAIN);
    let changes = [(Action::NameChanged, name != before.name), (Action::PhoneChanged, phone != before.phone)];
    for chain in communities.into_iter().chain([audit::SERVICE_CHAIN]) {
        for (action, _) in changes.into_iter().filter(|(_, is_changed)| *is_changed) {
            audit::record(ctx, chain, Some(&caller.account), action, &caller.account, &[])?;
        }
    }
    Ok(())
}

/// A role of the caller in a community.
pub(crate) struct CommunityRole {
    pub(crate) community: String,
    pub(crate) role: Role,
    /// The buildings assigned to a canvasser.
    pub(crate) buildings: Vec<String>,
}

pub(crate) fn roles(ctx: &mut Context<'_>, caller: &Caller) -> Result<Vec<CommunityRole>> {
    let memberships = membership::list_by_account(ctx.conn, &caller.account)?;
    memberships
        .into_iter()
        .map(|row| {
            let buildings = staff::parse_buildings(&row.buildings)?;
            Ok(CommunityRole { community: row.community_id, role: row.role, buildings })
        })
        .collect()
}
