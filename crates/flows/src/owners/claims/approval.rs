//! Finds out who approved an owner's registration.

use yepiao_store::accounts::{account, audit};
use yepiao_store::owners::claim;

use crate::accounts::prelude::*;

/// How many of an owner's newest claims are searched.
const MAX_CLAIMS: i64 = 50;

/// The approval of a claim.
pub struct Approval {
    /// The staff member's name.
    pub by: String,
    pub at: Timestamp,
}

/// Returns the approval, if one of this right holder's claims was confirmed at exactly this time.
pub(crate) fn find_approval_at(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    holder: &OwnerId,
    at: Timestamp,
) -> Result<Option<Approval>> {
    let filed = claim::list_by_holder(ctx.conn, community, holder, MAX_CLAIMS)?;
    let ids: Vec<&ClaimId> = filed.iter().map(|(id, _)| id).collect();
    let claims = claim::by_ids(ctx.conn, &ids)?;
    let Some(decided) = claims.iter().find(|claim| claim.decided_at == Some(at)) else {
        return Ok(None);
    };

    let action = Action::ClaimConfirmed.as_str();
    let entries = audit::list_actions_on(ctx.conn, community, action, &decided.id)?;
    let Some(approver) = entries.into_iter().find_map(|entry| entry.account_id) else {
        return Ok(None);
    };

    Ok(account::by_id(ctx.conn, &approver)?.map(|account| Approval { by: account.name, at }))
}
