//! Brings terms up to date with results that an earlier version did not fully apply.

use yepiao_store::governance::term;
use yepiao_store::upkeep::overview;

use crate::accounts::committee::{StoredTerm, lock_current, suspension};
use crate::base::prelude::*;
use crate::governance::terms::apply_final_polls;

/// Lists the communities that need [`catch_up`].
pub fn list_communities_behind(ctx: &mut Context<'_>) -> Result<Vec<CommunityId>> {
    let unapplied = term::list_unapplied_polls(ctx.conn, None)?;
    let mut communities: BTreeSet<CommunityId> =
        unapplied.into_iter().map(|(community, _)| community).collect();

    let corrected = term::list_communities_with_corrections(ctx.conn)?;
    for row in overview::newest_terms(ctx.conn, &corrected.iter().collect::<Vec<_>>())? {
        let stored_term = StoredTerm::open(ctx, row)?;
        if stored_term.term.awaits_suspension() {
            communities.insert(stored_term.community);
        }
    }
    Ok(communities.into_iter().collect())
}

/// Applies a community's final polls, and suspends the roles of an annulled committee.
pub fn catch_up(ctx: &mut Context<'_>, community: &CommunityId) -> Result<()> {
    apply_final_polls(ctx, community)?;

    if let Some(mut stored_term) = lock_current(ctx, community)?
        && stored_term.term.awaits_suspension()
    {
        suspension::suspend_roles(
            ctx,
            &mut stored_term,
            None,
            suspension::Annulment::BeforeUpgrade,
        )?;
        stored_term.save(ctx)?;
    }
    Ok(())
}
