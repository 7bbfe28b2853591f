//! Prepares the audit log for display by adding the actor's name and the related flat to each
//! entry.

use yepiao_assembly::roll_import::typed;
use yepiao_election::roll::masked_name;
use yepiao_store::accounts::account;
use yepiao_store::accounts::audit::{self, Entry};
use yepiao_store::owners::{claim, roll_unit};
use yepiao_store::voting::nomination;

use crate::base::prelude::*;
use crate::voting::convening::nominations;
use crate::{CommunityAccess, Permission};

/// An audit entry with its ids resolved to names and addresses.
pub struct AuditRecord {
    /// The entry as it was logged.
    pub entry: Entry,
    /// The current name of the account that performed the action.
    pub account_name: Option<String>,
    /// The flat, if the entry is about viewing owners, a claim or a nomination. `None` if the
    /// caller may not see that data.
    pub unit: Option<UnitAddress>,
    /// The nominee's masked name. Showing the full name would require logging every read of the
    /// audit log.
    pub nominee_name: Option<String>,
}

/// Returns the audit log entries of the caller's community, starting at entry number `from`.
pub fn page(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    from: i64,
    limit: i64,
) -> Result<Vec<AuditRecord>> {
    let entries = audit::page(ctx.conn, access.community(), from, limit)?;
    let account_ids: Vec<&AccountId> =
        entries.iter().filter_map(|entry| entry.account_id.as_ref()).collect();
    let names_by_account: HashMap<AccountId, String> =
        account::names(ctx.conn, &account_ids)?.into_iter().collect();

    let mut units = HashMap::new();
    if access.has_permission(Permission::SeeUnits) {
        let flats = list_object_ids(&entries, "roll_unit");
        let claims = list_object_ids(&entries, "claim");
        let unit_addresses =
            roll_unit::addresses(ctx.conn, access.community(), &Vec::from_iter(&flats))?;
        let claim_addresses =
            claim::addresses(ctx.conn, access.community(), &Vec::from_iter(&claims))?;
        for (id, building, stair, room) in unit_addresses {
            units.insert(String::from(id), UnitAddress { building, stair, room });
        }
        for (id, building, stair, room) in claim_addresses {
            units.insert(String::from(id), UnitAddress { building, stair, room });
        }
    }

    let mut nominee_names = HashMap::new();
    if access.has_permission(Permission::SeeNominations) {
        let ids = list_object_ids(&entries, "nomination");
        for row in nomination::by_ids(ctx.conn, &Vec::from_iter(&ids))? {
            if let Some((name, unit)) = nominations::nominee(ctx, &row)? {
                nominee_names.insert(row.id.to_string(), masked_name(&name, None));
                // Normalise the address: a form may have `3栋` where the roll has `3`.
                units.insert(String::from(row.id), typed::full_address(&unit));
            }
        }
    }

    let to_record = |entry: Entry| AuditRecord {
        account_name: entry.account_id.as_ref().and_then(|id| names_by_account.get(id).cloned()),
        unit: units.get(&entry.object).cloned(),
        nominee_name: nominee_names.get(&entry.object).cloned(),
        entry,
    };
    Ok(entries.into_iter().map(to_record).collect())
}

fn list_object_ids<T: Id>(entries: &[Entry], action_part: &str) -> Vec<T> {
    entries
        .iter()
        .filter(|entry| entry.action.contains(action_part))
        .map(|entry| T::from_text(entry.object.clone()))
        .collect()
}

/// How many entries the log of the caller's community has.
pub fn count(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<i64> {
    Ok(audit::count_entries(ctx.conn, access.community())?)
}
