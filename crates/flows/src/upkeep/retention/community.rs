//! Erases a whole community that stops using the service. This is available only from the command
//! line.

use yepiao_store as store;
use yepiao_store::accounts::session::SessionEndReason;
use yepiao_store::accounts::{
    account, community, invitation, membership, office, program_token, session,
};
use yepiao_store::upkeep::{erasure, wipe};
use yepiao_store::voting::poll;

use crate::accounts::prelude::*;

/// The result of a request to erase a community.
#[derive(Debug)]
pub enum EraseOutcome {
    /// There is no such community.
    NotFound,
    /// Erasure is on hold because of a dispute.
    OnHold,
    /// A poll of the community is open for voting. `title` is its title.
    VotingInProgress { title: String },
    /// The community's name was not given as confirmation, or was wrong.
    Unconfirmed { name: String, polls: usize },
    /// The community was erased. `accounts` is the number of accounts erased with it.
    Erased { name: String, accounts: usize },
}

/// Erases a community and its rehearsal, if `confirmed_name` matches its name. Also erases the
/// name, phone number and login of its staff, except for operators, office staff and people who
/// ever had a role in another community.
pub fn erase(
    ctx: &mut Context<'_>,
    id: &CommunityId,
    confirmed_name: Option<&str>,
) -> Result<EraseOutcome> {
    community::lock(ctx.conn, id)?;
    let Some(Community { name, .. }) = community::by_id(ctx.conn, id)? else {
        return Ok(EraseOutcome::NotFound);
    };
    if erasure::find_hold(ctx.conn, id)?.is_some() {
        return Ok(EraseOutcome::OnHold);
    }
    let polls = poll::page(ctx.conn, id, false, TimeCursor::START, i64::MAX)?;
    if let Some(open_poll) = polls.iter().find(|poll| poll.state == Phase::Open) {
        return Ok(EraseOutcome::VotingInProgress { title: open_poll.title.clone() });
    }
    if confirmed_name != Some(name.as_str()) {
        return Ok(EraseOutcome::Unconfirmed { name, polls: polls.len() });
    }

    let mut staff = BTreeSet::new();
    for id in community::rehearsal(ctx.conn, id)?
        .map(|rehearsal| rehearsal.id)
        .into_iter()
        .chain([id.to_owned()])
    {
        // This also finds former staff, because the audit log records everybody who joined.
        staff.extend(store::accounts::audit::accounts(ctx.conn, &id)?);
        wipe::delete_community(ctx.conn, &id)?;
    }

    let mut accounts = 0_usize;
    for id in staff {
        let is_operator = account::by_id(ctx.conn, &id)?.is_none_or(|row| row.operator);
        let has_other_community = store::accounts::audit::chains_by_account(ctx.conn, &id)?
            .iter()
            .any(|chain| chain != audit::SERVICE_CHAIN);
        let has_role = !membership::list_by_account(ctx.conn, &id)?.is_empty()
            || !office::list_by_account(ctx.conn, &id)?.is_empty();
        if !is_operator && !has_other_community && !has_role {
            account::erase(ctx.conn, &id)?;
            invitation::withdraw_reset_links(ctx.conn, &id)?;
            program_token::revoke_all(ctx.conn, &id, ctx.now)?;
            session::end_all_except(ctx.conn, &id, None, SessionEndReason::SignedOut)?;
            accounts = accounts.saturating_add(1);
        }
    }

    audit::record_in_service(ctx, None, Action::CommunityErased, id, &[])?;
    Ok(EraseOutcome::Erased { name, accounts })
}
