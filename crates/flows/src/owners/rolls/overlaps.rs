//! Voters who share some right holders, but not all. For example, A owns one unit alone and another
//! together with B.
//!
//! Units belong to one voter only if they have exactly the same right holders, so such voters stay
//! separate. Staff must check each case, and either record why this is correct or correct the roll.

use std::sync::Arc;

use yepiao_election::roll::{Finding, MaskedVoter, masked_name};
use yepiao_store::owners::roll;
use yepiao_store::owners::roll_overlap::{self, OverlapDecisionRow};

use crate::accounts::prelude::*;
use crate::base::cache::{Cache, Cached};
use crate::base::expiry;
use crate::owners::masked_lists::ROLL_LOADS;
use crate::owners::rolls::version::{self, StoredRoll};

const REASON_COLUMN: &str = "roll_overlaps.reason";

/// Two voters who share right holders.
#[derive(Clone)]
pub struct Overlap {
    /// Digest of both sets of right holders. It is the same in every roll version that contains
    /// them.
    pub pair: String,
    /// The two voters as they appear on the masked roll, ordered by voter number.
    pub voters: Vec<MaskedVoter>,
    /// Masked names of the shared right holders.
    pub shared: Vec<String>,
    /// The latest decision.
    pub decision: Option<OverlapDecision>,
}

/// The decision that the two voters stay separate.
#[derive(Clone)]
pub struct OverlapDecision {
    /// The reason why the voters stay separate.
    pub reason: String,
    pub decided_by: AccountId,
    pub decided_at: Timestamp,
}

/// The overlaps of a version, without decisions. A version never changes, so they are kept in
/// memory.
pub(crate) struct FoundOverlaps(pub(crate) Vec<Overlap>);

impl Cached for FoundOverlaps {
    fn size_in_bytes(&self) -> usize {
        // A digest and two voters with a few units each.
        self.0.len().saturating_add(1).saturating_mul(1024)
    }
}

/// Up to `limit` overlaps of a version, from the position `offset`.
pub fn page(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &RollId,
    offset: usize,
    limit: usize,
) -> Result<Vec<Overlap>> {
    let found = load_cached_overlaps(ctx, access.community(), id)?;
    add_decisions(ctx, access, found.0.iter().skip(offset).take(limit).cloned().collect())
}

/// Selects the undecided overlaps, which block the roll's publication and the announcement.
pub(crate) fn select_undecided(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    found: &[Overlap],
) -> Result<Vec<Overlap>> {
    let decided: BTreeSet<String> =
        roll_overlap::all(ctx.conn, community)?.into_iter().map(|row| row.pair).collect();
    Ok(found.iter().filter(|overlap| !decided.contains(&overlap.pair)).cloned().collect())
}

fn load_cached_overlaps(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &RollId,
) -> Result<Arc<FoundOverlaps>> {
    roll::by_id(ctx.conn, community, id)?.ok_or(Error::NotFound)?;
    expiry::check_not_erased(ctx, id)?;

    let cache: &Cache = ctx.cache;
    cache.get_or_load(id, || {
        let _slot = ROLL_LOADS.wait();
        find_overlaps(&version::open_part(ctx, community, id, &[])?).map(FoundOverlaps)
    })
}

fn add_decisions(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    overlaps: Vec<Overlap>,
) -> Result<Vec<Overlap>> {
    let pairs: BTreeSet<&String> = overlaps.iter().map(|overlap| &overlap.pair).collect();
    let mut decisions: BTreeMap<String, OverlapDecision> = BTreeMap::new();
    let rows = roll_overlap::all(ctx.conn, access.community())?;
    for row in rows.into_iter().filter(|row| pairs.contains(&row.pair)) {
        let reason =
            ctx.vault.open_text(StorageLocation(REASON_COLUMN, &row.id), &row.reason)?.to_string();
        let OverlapDecisionRow { pair, decided_by, decided_at, .. } = row;
        decisions.insert(pair, OverlapDecision { reason, decided_by, decided_at });
    }

    Ok(overlaps
        .into_iter()
        .map(|overlap| Overlap { decision: decisions.get(&overlap.pair).cloned(), ..overlap })
        .collect())
}

pub(crate) fn find_overlaps(stored: &StoredRoll) -> Result<Vec<Overlap>> {
    let mut overlaps = Vec::new();
    for finding in stored.roll.findings() {
        let Finding::PartialOverlap { voters, shared } = finding else { continue };
        let pair = pair_digest(stored, *voters)?;
        let masked = voters.iter().filter_map(|number| find_voter(&stored.masked.voters, *number));
        let shared = shared.iter().map(|name| masked_name(name, None)).collect();
        overlaps.push(Overlap { decision: None, pair, voters: masked.cloned().collect(), shared });
    }
    Ok(overlaps)
}

/// Returns the voter with this number. Voter numbers follow the order of the roll and start at 1.
fn find_voter<V>(voters: &[V], number: u32) -> Option<&V> {
    voters.get(usize::try_from(number).ok()?.checked_sub(1)?)
}

/// Hashes both sets of right holders. The inputs are already keyed digests, so the result does not
/// identify anybody.
fn pair_digest(stored: &StoredRoll, voters: [u32; 2]) -> Result<String> {
    let holders_of_voter = |number: u32| -> BTreeSet<&OwnerId> {
        let voter = find_voter(stored.roll.voters(), number);
        let holders = voter.into_iter().flat_map(|voter| &voter.holders);
        holders.filter_map(|holder| stored.holder_key(*holder)).collect()
    };
    let holder_sets: BTreeSet<BTreeSet<&OwnerId>> =
        voters.into_iter().map(holders_of_voter).collect();
    let text = serde_json::to_vec(&holder_sets).or_internal("texts without JSON")?;
    Ok(Digest::of_parts(&[b"yepiao/overlap/v1|", &text]).to_string())
}

/// Records the reason why two overlapping voters stay separate.
pub fn decide(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored: &StoredRoll,
    pair: &str,
    reason: &str,
) -> Result<Overlap> {
    let reason = fields::line("reason", reason, 500)?;
    let overlaps = add_decisions(ctx, access, find_overlaps(stored)?)?;
    let mut overlap =
        overlaps.into_iter().find(|overlap| overlap.pair == pair).ok_or(Error::NotFound)?;

    let id = ctx.new_uuid();
    let row = OverlapDecisionRow {
        community_id: access.community().to_owned(),
        pair: pair.to_owned(),
        reason: ctx.vault.seal(ctx.rng, StorageLocation(REASON_COLUMN, &id), reason.as_bytes())?,
        decided_by: access.caller().account.clone(),
        decided_at: ctx.now,
        id,
    };
    roll_overlap::add(ctx.conn, &row)?;
    let details = [("pair", pair.into())];
    audit::record_in_community(ctx, access, Action::OverlapDecided, &stored.version.id, &details)?;

    overlap.decision =
        Some(OverlapDecision { reason, decided_by: row.decided_by, decided_at: row.decided_at });
    Ok(overlap)
}
