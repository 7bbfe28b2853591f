//! Corrections to individual units made after a poll's roll was published. They take effect
//! immediately: the public list shows them, the corrected owners can be candidates, and the
//! announcement freezes them with the rest of the roll.

use std::sync::Arc;

use yepiao_election::package::Part;
use yepiao_election::roll::{Change, Facet};
use yepiao_store::owners::roll;
use yepiao_store::voting::memo::MemoKind;
use yepiao_store::voting::published;

use crate::accounts::prelude::*;
use crate::owners::masked_lists::{self, MaskedList};
use crate::owners::rolls::version::Version;
use crate::owners::rolls::{self, unknown};
use crate::voting::convening::memos::{self, MemoContent};
use crate::voting::convening::polls::{Context, Poll, Refusal, load_public};

/// A memo which records that the announcement applied corrections but left out later imports. The
/// published version then cannot be found by going back from the frozen one.
#[derive(Serialize, Deserialize)]
pub(super) struct SkippedImports {
    pub(super) published: RollId,
}

impl MemoContent for SkippedImports {
    const KIND: MemoKind = MemoKind::SkippedImports;
    const ACTION: Action = Action::RollKept;
}

/// The published version of a roll and a later version that differs only by corrections.
pub(super) struct Corrections {
    pub(super) published: Version,
    /// The version with all corrections.
    pub(super) corrected: Version,
}

impl Corrections {
    /// Loads the version that a poll refers to, and follows the corrections made to it since. If
    /// there are none, both versions are the same.
    pub(super) fn load_unfrozen(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Self>> {
        let community = &poll.row.community_id;
        let Some(published) = load_version(ctx, poll)? else { return Ok(None) };
        let newest = rolls::latest(ctx, community)?.map_or(0, |latest| latest.number);
        let count = newest.saturating_sub(published.number).max(0);
        let newer_versions = roll::page(ctx.conn, community, newest.saturating_add(1), count)?;

        // A version imported from a new file is not a correction and must be published separately.
        let last = newer_versions.into_iter().rev().take_while(Version::is_amendment).last();
        Ok(Some(Self { corrected: last.unwrap_or_else(|| published.clone()), published }))
    }

    /// Finds the corrections to a poll's roll. `None` if there is no roll or no correction.
    pub(super) fn find(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Self>> {
        if poll.phase() < Phase::Announced {
            let found = Self::load_unfrozen(ctx, poll)?;
            return Ok(found.filter(|found| found.corrected.id != found.published.id));
        }

        let community = &poll.row.community_id;
        let Some(current) = load_version(ctx, poll)? else { return Ok(None) };
        // After the announcement, the poll refers to the corrected version instead of the published
        // one.
        if let Some(skipped) = memos::read::<SkippedImports>(ctx, poll)?.pop() {
            let published = roll::by_id(ctx.conn, community, &skipped.published)?;
            return Ok(published.map(|published| Self { published, corrected: current }));
        }

        let Some((since, _)) = published::roll_publication_period(ctx.conn, &poll.row.id)? else {
            return Ok(None);
        };
        let is_correction = |version: &Version| version.is_amendment() && version.made_at >= since;
        if !is_correction(&current) {
            return Ok(None);
        }

        let older_versions = roll::page(ctx.conn, community, current.number, current.number)?;
        let published = older_versions.into_iter().find(|version| !is_correction(version));
        Ok(published.map(|published| Self { published, corrected: current }))
    }

    /// The corrected list, with its differences from the published one.
    pub(super) fn list(&self, ctx: &mut Context<'_>, scope: &[Part]) -> Result<Arc<MaskedList>> {
        let Self { published, corrected } = self;
        let key = format!("{}..{} {scope:?}", published.id, corrected.id);
        masked_lists::get_corrected_list(ctx, &key, |ctx| {
            let old = rolls::load_part(ctx, &published.community_id, &published.id, scope)?;
            let new = rolls::load_part(ctx, &corrected.community_id, &corrected.id, scope)?;
            let masked = new.masked();
            let digest = masked.digest().or_corrupt("rolls.masked_digest")?;
            let changes = unknown::list_labelled_changes(&old, &new);
            let changes = changes.into_iter().filter_map(public_part).collect();
            Ok((unknown::label_voters(&new, masked), changes, Some(digest)))
        })
    }
}

fn load_version(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Version>> {
    let Some(id) = &poll.row.roll_version_id else { return Ok(None) };
    let version = roll::by_id(ctx.conn, &poll.row.community_id, id)?;
    Ok(Some(version.or_inconsistent(id, "does not exist")?))
}

/// Removes the parts of a change that are not public, such as a new guardian. `None` if nothing
/// remains.
fn public_part(mut change: Change) -> Option<Change> {
    change.facets.retain(|facet| {
        matches!(facet, Facet::Use | Facet::Area | Facet::Holders | Facet::Developer)
    });
    (change.before != change.after || !change.facets.is_empty()).then_some(change)
}

/// The id of the poll's current roll version, including any corrections.
pub(crate) fn current_version_id(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<RollId>> {
    Ok(Corrections::find(ctx, poll)?
        .map(|corrections| corrections.corrected.id)
        .or_else(|| poll.row.roll_version_id.clone()))
}

/// Whether the roll has public corrections. They stay public until voting ends, because many
/// corrections are made after the roll's publication period has ended.
pub fn has_public_corrections(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    if poll.phase() > Phase::Open {
        return Ok(false);
    }
    let Some(corrections) = Corrections::find(ctx, poll)? else { return Ok(false) };
    Ok(poll.scope.is_empty() || !corrections.list(ctx, &poll.scope)?.corrections().is_empty())
}

/// Returns the corrected list of a public poll, or `None` if there are no corrections. Fails after
/// voting has ended.
pub fn load_public_corrections(
    ctx: &mut Context<'_>,
    id: &PollId,
) -> Result<Option<Arc<MaskedList>>> {
    let (poll, _) = load_public(ctx, id)?;
    if poll.phase() > Phase::Open {
        return Err(Refusal::RollTakenDown.into());
    }
    Corrections::find(ctx, &poll)?.map(|corrections| corrections.list(ctx, &poll.scope)).transpose()
}
