//! Warns supervisors about accounts that viewed many people's data in one day, or that still have a
//! role after their term ended. Neither is blocked, because both can be legitimate and the
//! community may have no other staff.

use yepiao_store::accounts::{account, community, look, membership};

use crate::accounts::committee;
use crate::accounts::prelude::*;

/// The number of logged accesses within 24 hours that triggers a warning.
const ACCESS_WARNING_THRESHOLD: usize = 30;
/// How long a warning is shown.
const LOOKBACK: TimeDelta = TimeDelta::days(7);
/// Maximum number of an account's most recent logged accesses to read.
const MAX_ACCESSES_READ: i64 = 2000;
/// The logged accesses that reveal one person's phone number.
const PHONE_ACCESS_ACTIONS: [Action; 4] =
    [Action::LookedAtUnit, Action::LookedAtRow, Action::LookedAtClaim, Action::LookedAtContact];

/// An account that viewed many people's data.
pub struct ManyLooks {
    pub name: String,
    /// The number of logged accesses in the last seven days.
    pub count: i64,
    /// The start of the 24-hour period that triggered the warning.
    pub began_at: Timestamp,
}

pub struct Warnings {
    pub many_looks: Vec<ManyLooks>,
    /// The names of chairs and members whose term has ended.
    pub outlived: Vec<String>,
}

pub fn load(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<Warnings> {
    if !access.roles().contains(&Role::Supervisor) {
        return Err(Refusal::Forbidden.into());
    }
    Ok(Warnings {
        many_looks: list_frequent_viewers(ctx, access)?,
        outlived: list_staff_past_term(ctx, access.community())?,
    })
}

fn list_frequent_viewers(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
) -> Result<Vec<ManyLooks>> {
    let actions = PHONE_ACCESS_ACTIONS.map(Action::as_str);
    let since = ctx.now - LOOKBACK;
    let mut found = Vec::new();

    for (id, count) in look::count_by_account(ctx.conn, access.community(), &actions, since)? {
        let Some(id) = id.filter(|id| *id != access.caller().account) else { continue };
        if usize::try_from(count)? < ACCESS_WARNING_THRESHOLD {
            continue;
        }

        let newest_first = look::list_times(
            ctx.conn,
            access.community(),
            &id,
            &actions,
            since,
            MAX_ACCESSES_READ,
        )?;
        let began_at = newest_first.windows(ACCESS_WARNING_THRESHOLD).rev().find_map(|looks| {
            let (last, first) = looks.first().zip(looks.last())?;
            (*last - *first < TimeDelta::days(1)).then_some(*first)
        });
        if let Some(began_at) = began_at {
            let name = account::by_id(ctx.conn, &id)?.map_or_default(|account| account.name);
            found.push(ManyLooks { name, count, began_at });
        }
    }

    Ok(found)
}

/// Lists the staff whose roles have outlived their term. After a term ends, these are the people
/// who had a role at the time and those they have invited since. During a term, they are the
/// members of the previous committee who no longer have a seat. Caretakers are never included.
fn list_staff_past_term(ctx: &mut Context<'_>, community_id: &CommunityId) -> Result<Vec<String>> {
    let mut terms = committee::list_terms(ctx, community_id, i64::MAX, 2)?
        .into_iter()
        .map(|stored| stored.term);
    let Some(current) = terms.next() else { return Ok(Vec::new()) };

    let community = community::by_id(ctx.conn, community_id)?.ok_or(Error::NotFound)?;
    let mut staff = membership::page(ctx.conn, community_id, StaffCursor::START, i64::MAX)?;
    staff.retain(|row| matches!(row.membership.role, Role::Chair | Role::Member));
    staff.retain(|row| !current.is_caretaker(&row.membership.account_id));

    let mut outlived = BTreeSet::new();
    // An annulled committee has no roles left, and those who ran its election have to repeat it.
    if !current.is_annulled() && current.has_ended(communities::local_date(&community, ctx.now)?) {
        staff.sort_by_key(|row| row.membership.granted_at);
        for held in staff.iter().map(|row| &row.membership) {
            let is_from_term =
                !current.has_ended(communities::local_date(&community, held.granted_at)?);
            if is_from_term || held.granted_by.as_ref().is_some_and(|by| outlived.contains(by)) {
                outlived.insert(held.account_id.clone());
            }
        }
    } else if let Some(previous) = terms.next() {
        let accounts =
            previous.members.into_iter().filter_map(|member| member.account.map(AccountId::new));
        outlived.extend(accounts.filter(|account| current.find_seat(account).is_none()));
    }

    // Removing each account from the set lists it only once, even if it has both roles.
    Ok(staff
        .into_iter()
        .filter(|row| outlived.remove(&row.membership.account_id))
        .map(|row| row.name)
        .collect())
}
