//! Finds out which nominees and recommenders are staff members. They are matched by phone number, as nominees have no account.

use crate::assembly::role::Role as Office;
use crate::flows::accounts::join::PHONE_COLUMN;
use crate::flows::accounts::roles::{Role, roles_barring_candidacy};
use crate::flows::voting::nominations::{StoredNomination, load_all};
use crate::flows::voting::polls::Poll;
use crate::flows::{Context, Result, StorageLocation};
use crate::store::accounts::{account, membership};
use crate::store::voting::nomination::NominationStatus;

/// Maximum number of memberships to read. No community has this many.
const MAX_STAFF: i64 = 1000;

/// A staff member, with the positions that they must give up before they can be a candidate.
pub(super) struct StaffMember {
    pub(super) account: String,
    /// The offices that this person must resign from to become a candidate.
    pub(super) offices: Vec<Office>,
}

fn account_phone(ctx: &mut Context<'_>, account: &str) -> Result<Option<zeroize::Zeroizing<String>>> {
    let sealed_phone = account::by_id(ctx.conn, account)?.and_then(|account| account.phone);
    Ok(sealed_phone.map(|sealed| ctx.vault.open_text(StorageLocation(PHONE_COLUMN, account), &sealed)).transpose()?)
}

/// The community's staff members who have one of these phone numbers.
pub(super) fn staff_by_phones(ctx: &mut Context<'_>, community: &str, phones: &[&str]) -> Result<Vec<StaffMember>> {
    let mut matching_staff: Vec<StaffMember> = Vec::new();
    for member in membership::page(ctx.conn, community, ("", ""), MAX_STAFF)? {
        let account = member.membership.account_id;
        let offices = roles_barring_candidacy(&[member.membership.role]);
        let offices = offices.into_iter().map(Role::office);
        if let Some(member) = matching_staff.iter_mut().find(|member| member.account == account) {
            member.offices.extend(offices);
        } else if account_phone(ctx, &account)?.is_some_and(|phone| phones.contains(&phone.as_str())) {
            matching_staff.push(StaffMember { account, offices: offices.collect() });
        }
    }
    Ok(matching_staff)
}

fn is_active(stored: &StoredNomination) -> bool {
    matches!(stored.row.standing, NominationStatus::AwaitsConsent | NominationStatus::InReview | NominationStatus::Accepted)
}

pub(super) fn nominee_accounts(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<String>> {
    Ok(load_all(ctx, poll)?.into_iter().filter(is_active).filter_map(|stored| stored.row.account_id).collect())
}

/// Whether this account belongs to a nominee whose nomination is neither withdrawn nor rejected. This is checked before somebody
/// is made a teller or canvasser of the poll.
pub(crate) fn is_nominee(ctx: &mut Context<'_>, poll: &Poll, account: &str) -> Result<bool> {
    let phone = account_phone(ctx, account)?;
    let is_same_person = |stored: &StoredNomination| {
        let nominee_phone = stored.content.as_ref().and_then(|content| content.phone.as_ref());
        stored.row.account_id.as_deref() == Some(account) || (nominee_phone.is_some() && nominee_phone == phone.as_ref())
    };
    Ok(load_all(ctx, poll)?.iter().any(|stored| is_active(stored) && is_same_person(stored)))
}
