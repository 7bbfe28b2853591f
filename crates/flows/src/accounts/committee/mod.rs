//! A community's committee: its stored terms, and the roles that its members get. The rules are in
//! [`yepiao_assembly::term`]; the flows that change a term are in
//! [`terms`](crate::governance::terms).
//!
//! Only the newest term changes, and only under the community's lock. A community without a term is
//! not affected by anything here.

pub(crate) mod guards;
mod recalls;
pub(crate) mod roles;
mod running_polls;
pub(crate) mod sides;
pub(crate) mod suspension;
mod titles;

pub(crate) use guards::{
    check_may_change_staff, check_may_convene, check_may_convene_election, check_not_under_recall,
    is_community_wide,
};
pub(crate) use recalls::list_recalls;
pub(crate) use roles::{Inviter, find_inviter, is_successor, link_account};
pub use roles::{hand_over, invite_member, list_leaving_staff, needs_caretaker};
pub(crate) use running_polls::note_recall_drafts;
pub use running_polls::{PollPurpose, RunningPoll, list_running_polls};
use serde_json::Value;
pub(crate) use titles::{Titles, is_link_to_committee, load_titles};
use yepiao_assembly::duties::Law;
use yepiao_assembly::term::Term;
use yepiao_store::accounts::community;
use yepiao_store::governance::term::{self, TermRow};

use crate::accounts::prelude::*;
use crate::base::law;

const CONTENT_COLUMN: &str = "terms.content";

/// A term with its content decrypted.
#[derive(Clone)]
pub struct StoredTerm {
    pub id: TermId,
    pub community: CommunityId,
    /// The term's number among those recorded in this service. The community may have had earlier,
    /// unrecorded terms.
    pub number: i64,
    pub version: i64,
    pub term: Term,
}

impl StoredTerm {
    pub fn open(ctx: &Context<'_>, row: TermRow) -> Result<Self> {
        let term = ctx.vault.open_json(StorageLocation(CONTENT_COLUMN, &row.id), &row.content)?;
        Ok(Self {
            id: row.id,
            community: row.community_id,
            number: row.number,
            version: row.version,
            term,
        })
    }

    pub(crate) fn save(&mut self, ctx: &mut Context<'_>) -> Result<()> {
        let content =
            ctx.vault.seal_json(ctx.rng, StorageLocation(CONTENT_COLUMN, &self.id), &self.term)?;
        term::update(ctx.conn, &self.id, &content)?;
        self.version = self.version.saturating_add(1);
        Ok(())
    }

    /// Adds an entry about this term to its community's audit log.
    pub(crate) fn log(
        &self,
        ctx: &mut Context<'_>,
        actor: Option<&AccountId>,
        action: Action,
        details: &[(&str, Value)],
    ) -> Result<()> {
        audit::record(ctx, &self.community, actor, action, &self.id, details)
    }
}

/// The community's law, and the local date at the time `at`.
pub(crate) fn load_law_and_day(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    at: Timestamp,
) -> Result<(&'static Law, Date)> {
    let community = community::by_id(ctx.conn, community)?.ok_or(Error::NotFound)?;
    Ok((law::of_community(&community)?, communities::local_date(&community, at)?))
}

/// The community's law and today's date.
pub fn load_law_and_today(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<(&'static Law, Date)> {
    let now = ctx.now;
    load_law_and_day(ctx, community, now)
}

/// The terms whose number is less than `before`, newest first.
pub fn list_terms(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    before: i64,
    limit: i64,
) -> Result<Vec<StoredTerm>> {
    term::page(ctx.conn, community, before, limit)?
        .into_iter()
        .map(|row| StoredTerm::open(ctx, row))
        .collect()
}

/// The newest term, even if it has ended.
pub fn find_current(ctx: &mut Context<'_>, community: &CommunityId) -> Result<Option<StoredTerm>> {
    Ok(list_terms(ctx, community, i64::MAX, 1)?.pop())
}

/// Returns the current term. Refused if there is none or it has ended.
pub(crate) fn require_current(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<StoredTerm> {
    let stored_term = find_current(ctx, community)?.ok_or(Refusal::NoTerm)?;
    let (_, today) = load_law_and_today(ctx, community)?;
    if stored_term.term.has_ended(today) { Err(Refusal::TermEnded.into()) } else { Ok(stored_term) }
}

pub fn load_term(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &TermId,
) -> Result<StoredTerm> {
    let row = term::by_id(ctx.conn, community, id)?.ok_or(Error::NotFound)?;
    StoredTerm::open(ctx, row)
}

/// Like [`find_current`], but nobody else can change or add a term until the transaction ends.
pub(crate) fn lock_current(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<Option<StoredTerm>> {
    community::lock(ctx.conn, community)?;
    find_current(ctx, community)
}

/// Locks a term that the caller wants to change. Refused if a later one exists, or if the caller's
/// recall is being voted on.
pub fn lock_term(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &TermId,
) -> Result<StoredTerm> {
    load_term(ctx, access.community(), id)?;
    let stored_term = lock_current(ctx, access.community())?
        .filter(|current| current.id == *id)
        .ok_or(Refusal::TermReplaced)?;
    guards::check_no_own_recall(ctx, access, &stored_term)?;
    Ok(stored_term)
}

/// Stores a new term after `previous`. Removes the previous term's pending proposals and its
/// members' flats and invitations, which are no longer needed.
pub(crate) fn insert_term(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    previous: Option<StoredTerm>,
    mut term: Term,
) -> Result<StoredTerm> {
    term.recorded_on = Some(load_law_and_today(ctx, community)?.1);
    let number = previous.as_ref().map_or(1, |previous| previous.number.saturating_add(1));

    if let Some(mut previous) = previous {
        for member in &mut previous.term.members {
            member.holding = None;
            roles::withdraw_invitation(ctx, community, member)?;
        }
        previous.term.proposals.clear();

        term.caretakers.clone_from(&previous.term.caretakers);
        term.caretakers.extend(
            previous.term.caretaker.as_ref().and_then(|caretaker| caretaker.account.clone()),
        );
        // A caretaker who became the committee director no longer counts as a caretaker.
        term.caretakers.retain(|account| previous.term.is_caretaker(account));
        term.caretakers.dedup();
        previous.save(ctx)?;
    }

    let id: TermId = ctx.new_id();
    let content = ctx.vault.seal_json(ctx.rng, StorageLocation(CONTENT_COLUMN, &id), &term)?;
    let row = TermRow {
        id,
        community_id: community.to_owned(),
        number,
        version: 1,
        content,
        created_at: ctx.now,
    };
    term::add(ctx.conn, &row)?;
    Ok(StoredTerm { id: row.id, community: row.community_id, number, version: 1, term })
}
