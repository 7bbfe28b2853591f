//! Erases personal data whose retention period is over.
//!
//! An erasure is announced first and happens at least [`ERASURE_NOTICE_DAYS`] later, even if it is long overdue. This gives staff
//! the same time to object in every case, including after an upgrade, a restore or a hold. The transaction that erases the data
//! checks again that the erasure is still due. Claims and issues have their own expiry dates.

use std::collections::{BTreeMap, HashMap, HashSet};

use zeroize::Zeroizing;

use crate::assembly::list::Purpose;
use crate::flows::accounts::audit::{self, Action};
use crate::flows::accounts::idempotency;
use crate::flows::base::expiry::{
    ERASURE_NOTICE_DAYS, IMPORT_RETENTION_DAYS, LIST_RETENTION_YEARS, ROLL_RETENTION_YEARS, add_days, add_years,
};
use crate::flows::base::fields;
use crate::flows::governance::{issues, lists, petitions};
use crate::flows::owners::{claims, codes, rolls};
use crate::flows::upkeep::retention::unused_annexes;
use crate::flows::voting::{annexes, objections, polls};
use crate::flows::{CommunityAccess, Context, Error, Refusal, Result, StorageLocation};
use crate::store::accounts::community;
use crate::store::governance::{issue, named_list};
use crate::store::owners::{claim, roll, roll_import};
pub(crate) use crate::store::upkeep::erasure::Kind;
use crate::store::upkeep::erasure::{self, Erasure, LegalHold};
use crate::store::upkeep::{task, wipe};
use crate::store::voting::{poll, voter};
use crate::store::{Millis, StoreError};

const HOLD_REASON_COLUMN: &str = "erasure_holds.reason";

/// The erasure work that is due now in a community.
#[derive(Default)]
struct ErasurePlan {
    /// Erasure announcements to withdraw because they are no longer valid.
    to_withdraw: Vec<String>,
    to_announce: Vec<Erasure>,
    to_erase: Vec<(Kind, String)>,
    /// The claims whose expiry is postponed, because it would fall during a hold or too soon after it.
    claims_to_postpone: Vec<String>,
    /// The issues whose erasure is postponed for the same reason.
    issues_to_postpone: Vec<(String, Millis)>,
    /// The annex files that will no longer be referenced after `to_erase` is erased.
    unused_annexes: Vec<String>,
}

/// When a poll, named list, roll version or import expires.
struct Expiry {
    kind: Kind,
    at: Millis,
    /// The polls and lists that must be erased before this object.
    depends_on: Vec<String>,
}

/// Returns when each poll, list, replaced roll version and open import of a community expires. The map is keyed by id.
fn list_expiries(ctx: &mut Context<'_>, community: &str) -> Result<BTreeMap<String, Expiry>> {
    let mut expiry_by_id = BTreeMap::new();
    let mut polls_by_version: HashMap<String, Vec<(String, Millis)>> = HashMap::new();
    for row in poll::page(ctx.conn, community, false, (Millis::MIN, ""), i64::MAX)? {
        let poll = polls::load_as_system(ctx, &row.id)?;
        let at = polls::retention_deadlines(ctx, &poll)?.map_or(Millis::MAX, |limits| limits.erase_at);
        let frozen_roll_id = voter::find_voter_list(ctx.conn, &row.id)?.map(|list| list.roll_version_id);
        for version in row.roll_version_id.into_iter().chain(frozen_roll_id) {
            polls_by_version.entry(version).or_default().push((row.id.clone(), at));
        }
        expiry_by_id.insert(row.id, Expiry { kind: Kind::Poll, at, depends_on: Vec::new() });
    }
    // Petitions are erased separately, because announcing the erasure would reveal the petition to the staff.
    for row in named_list::list_by_community(ctx.conn, community)?.into_iter().filter(|row| row.purpose != Purpose::Petition) {
        let Some(ended_at) = row.ended_at.or(row.closes_at) else { continue };
        let at = add_years(ended_at, LIST_RETENTION_YEARS);
        if let Some(version) = row.roll_id {
            polls_by_version.entry(version).or_default().push((row.id.clone(), at));
        }
        expiry_by_id.insert(row.id, Expiry { kind: Kind::List, at, depends_on: Vec::new() });
    }
    // The versions are sorted newest first. The newest one is skipped, because it never expires.
    let versions = roll::page(ctx.conn, community, i64::MAX, i64::MAX)?;
    for (newer, version) in versions.iter().zip(versions.iter().skip(1)) {
        let (depends_on, ends): (Vec<String>, Vec<Millis>) =
            polls_by_version.remove(&version.id).unwrap_or_default().into_iter().unzip();
        let at = ends.into_iter().fold(add_years(newer.made_at, ROLL_RETENTION_YEARS), Millis::max);
        expiry_by_id.insert(version.id.clone(), Expiry { kind: Kind::Roll, at, depends_on });
    }
    for (id, started_at) in roll_import::list_open_imports(ctx.conn, community)? {
        expiry_by_id
            .insert(id, Expiry { kind: Kind::Import, at: add_days(started_at, IMPORT_RETENTION_DAYS), depends_on: Vec::new() });
    }
    Ok(expiry_by_id)
}

fn plan_erasure(ctx: &mut Context<'_>, community: &str) -> Result<ErasurePlan> {
    let (mut plan, earliest_due) = (ErasurePlan::default(), add_days(ctx.now, ERASURE_NOTICE_DAYS));
    let (completed_erasures, announced_erasures): (Vec<_>, Vec<_>) =
        erasure::list(ctx.conn, community)?.into_iter().partition(|row| row.done_at.is_some());
    if erasure::find_hold(ctx.conn, community)?.is_some() {
        plan.to_withdraw = announced_erasures.into_iter().map(|row| row.subject).collect();
        plan.claims_to_postpone = claim::ids_due_for_erasure(ctx.conn, community, earliest_due)?;
        plan.issues_to_postpone = issue::list_expiring(ctx.conn, community, earliest_due)?;
        return Ok(plan);
    }
    let mut erased_ids: HashSet<String> = completed_erasures.into_iter().map(|row| row.subject).collect();
    let mut expiry_by_id = list_expiries(ctx, community)?;
    expiry_by_id.retain(|id, expiry| expiry.at <= earliest_due && !erased_ids.contains(id));
    let mut due_erasures = Vec::new();
    for row in announced_erasures {
        match expiry_by_id.remove(&row.subject) {
            Some(expiry) if expiry.at.max(row.due_at) <= ctx.now => due_erasures.push((row.subject, expiry)),
            Some(_) => {}
            None => plan.to_withdraw.push(row.subject),
        }
    }
    due_erasures.sort_by_key(|(_, expiry)| expiry.kind);
    for (id, expiry) in due_erasures {
        if expiry.depends_on.iter().all(|poll| erased_ids.contains(poll)) {
            erased_ids.insert(id.clone());
            plan.to_erase.push((expiry.kind, id));
        }
    }
    plan.unused_annexes = unused_annexes::list(ctx, community, &erased_ids)?;
    for (subject, expiry) in expiry_by_id {
        let (community_id, kind) = (community.to_owned(), expiry.kind);
        plan.to_announce.push(Erasure { subject, community_id, kind, due_at: earliest_due, done_at: None });
    }
    plan.to_erase.extend(claim::ids_due_for_erasure(ctx.conn, community, ctx.now)?.into_iter().map(|id| (Kind::Claim, id)));
    plan.to_erase.extend(issue::list_expiring(ctx.conn, community, ctx.now)?.into_iter().map(|(id, _)| (Kind::Issue, id)));
    Ok(plan)
}

/// The ids of all communities except rehearsals, which expire separately.
pub(crate) fn list_communities(ctx: &mut Context<'_>) -> Result<Vec<String>> {
    let filter = community::Filter { without_rehearsals: true, ..community::Filter::default() };
    Ok(community::page(ctx.conn, &filter, "", i64::MAX)?.into_iter().map(|row| row.id).collect())
}

/// Whether [`process_erasures`] has anything to do. Does not change any data.
pub(crate) fn has_pending_work(ctx: &mut Context<'_>, community: &str) -> Result<bool> {
    if !petitions::erasure::list_expired(ctx, community)?.is_empty() {
        return Ok(true);
    }
    let ErasurePlan {
        to_withdraw: withdraw,
        to_announce: announce,
        to_erase: erase,
        claims_to_postpone: postpone,
        issues_to_postpone,
        unused_annexes,
    } = plan_erasure(ctx, community)?;
    let postpones_nothing = postpone.is_empty() && issues_to_postpone.is_empty();
    Ok(!(withdraw.is_empty() && announce.is_empty() && erase.is_empty() && postpones_nothing && unused_annexes.is_empty()))
}

/// Announces upcoming erasures in a community and carries out those that are due.
pub(crate) fn process_erasures(ctx: &mut Context<'_>, community: &str) -> Result<()> {
    community::lock(ctx.conn, community)?;
    petitions::erasure::erase_expired(ctx, community)?;
    let plan = plan_erasure(ctx, community)?;
    for subject in &plan.to_withdraw {
        erasure::cancel(ctx.conn, subject)?;
    }
    for row in &plan.to_announce {
        erasure::add(ctx.conn, row)?;
    }
    for id in &plan.claims_to_postpone {
        claims::postpone_erasure(ctx, id, add_days(ctx.now, ERASURE_NOTICE_DAYS.saturating_add(1)))?;
    }
    for (id, _) in &plan.issues_to_postpone {
        issue::postpone_erasure(ctx.conn, id, add_days(ctx.now, ERASURE_NOTICE_DAYS.saturating_add(1)))?;
    }
    for (kind, id) in &plan.to_erase {
        match kind {
            Kind::Poll => erase_poll(ctx, id)?,
            Kind::List => lists::erase_personal_data(ctx, community, id)?,
            Kind::Roll => roll::erase_reason(ctx.conn, id)?,
            Kind::Import => roll_import::discard(ctx.conn, id, ctx.now)?,
            Kind::Claim => claims::erase(ctx, id)?,
            Kind::Issue => issues::erase_personal_data(ctx, id)?,
        }
        erasure::finish(ctx.conn, id, ctx.now)?;
    }
    for id in &plan.unused_annexes {
        annexes::erase(ctx, community, id)?;
    }
    if plan.to_erase.iter().any(|(kind, _)| *kind == Kind::Roll) {
        // While a version is being written, its units and phone numbers belong to no complete version and would look unused.
        if roll::is_being_written(ctx.conn, community)? {
            return Err(StoreError::Busy.into());
        }
        rolls::erase_unused_units(ctx, community)?;
    }
    for (kind, id) in &plan.to_erase {
        audit::record(ctx, community, None, Action::DataErased, id, &[("kind", kind.as_str().into())])?;
    }
    Ok(())
}

fn erase_poll(ctx: &mut Context<'_>, id: &str) -> Result<()> {
    let mut poll = polls::lock_as_system(ctx, id)?;
    wipe::delete_personal_data(ctx.conn, &poll.row.community_id, id)?;
    objections::erase_objectors(ctx, &poll)?;
    poll.strip_candidate_details()?;
    if let Some(names) = &poll.row.candidates {
        wipe::replace_candidates(ctx.conn, id, names)?;
    }
    Ok(())
}

/// Deletes expired codes and stored replies. Without this call, they would be deleted only when new ones are added.
pub(crate) fn delete_expired(ctx: &mut Context<'_>) -> Result<()> {
    codes::delete_expired(ctx)?;
    idempotency::delete_expired(ctx)
}

/// A group of announced erasures. Each poll is its own group; other objects are grouped by kind.
pub(crate) struct ScheduledErasure {
    pub(crate) kind: Kind,
    /// The poll's id and title.
    pub(crate) poll: Option<(String, String)>,
    pub(crate) count: i64,
    /// The earliest erasure date in this group.
    pub(crate) due_at: Millis,
}

/// The announced erasures of the caller's community, the earliest first.
pub(crate) fn list_upcoming_erasures(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<Vec<ScheduledErasure>> {
    let mut upcoming_erasures: Vec<ScheduledErasure> = Vec::new();
    if erasure::find_hold(ctx.conn, access.community())?.is_some() {
        return Ok(upcoming_erasures);
    }
    for row in erasure::list(ctx.conn, access.community())?.into_iter().filter(|row| row.done_at.is_none()) {
        let kind = row.kind;
        if let Some(existing_entry) = upcoming_erasures.iter_mut().find(|entry| entry.kind == kind && kind != Kind::Poll) {
            existing_entry.count = existing_entry.count.saturating_add(1);
        } else {
            let poll = poll::by_id(ctx.conn, &row.subject)?.map(|poll| (poll.id, poll.title));
            upcoming_erasures.push(ScheduledErasure { kind, poll, count: 1, due_at: row.due_at });
        }
    }
    if let (count, Some(due_at)) =
        task::expiring_claim_backlog(ctx.conn, access.community(), add_days(ctx.now, ERASURE_NOTICE_DAYS))?
    {
        upcoming_erasures.push(ScheduledErasure { kind: Kind::Claim, poll: None, count, due_at });
    }
    let expiring_issues = issue::list_expiring(ctx.conn, access.community(), add_days(ctx.now, ERASURE_NOTICE_DAYS))?;
    if let Some(&(_, due_at)) = expiring_issues.first() {
        upcoming_erasures.push(ScheduledErasure {
            kind: Kind::Issue,
            poll: None,
            count: i64::try_from(expiring_issues.len())?,
            due_at,
        });
    }
    upcoming_erasures.sort_by_key(|entry| entry.due_at);
    Ok(upcoming_erasures)
}

/// The reason and start time of the community's hold on erasure, if there is one.
pub(crate) fn read_hold(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<Option<(Zeroizing<String>, Millis)>> {
    let Some(hold) = erasure::find_hold(ctx.conn, access.community())? else { return Ok(None) };
    Ok(Some((ctx.vault.open_text(StorageLocation(HOLD_REASON_COLUMN, &hold.id), &hold.reason)?, hold.placed_at)))
}

/// Puts all erasure in the community on hold, or updates the reason of an existing hold.
pub(crate) fn place_hold(ctx: &mut Context<'_>, access: &CommunityAccess, reason: &str) -> Result<()> {
    let (id, reason) = (access.community(), Zeroizing::new(fields::text("reason", reason, 500)?));
    community::lock(ctx.conn, id)?;
    if community::by_id(ctx.conn, id)?.is_some_and(|row| row.rehearsal_of.is_some()) {
        return Err(Refusal::RehearsalNotHeld.into());
    }
    let placed_at = erasure::find_hold(ctx.conn, id)?.map_or(ctx.now, |earlier_hold| earlier_hold.placed_at);
    erasure::remove_hold(ctx.conn, id)?;
    let reason = ctx.vault.seal(ctx.rng, StorageLocation(HOLD_REASON_COLUMN, id), reason.as_bytes())?;
    erasure::add_hold(ctx.conn, &LegalHold { id: id.to_owned(), reason, placed_at })?;
    process_erasures(ctx, id)?;
    audit::record_in_community(ctx, access, Action::HoldPlaced, id, &[])
}

/// Ends the hold on erasure. Overdue erasures are announced again.
pub(crate) fn lift_hold(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<()> {
    let id = access.community();
    community::lock(ctx.conn, id)?;
    erasure::find_hold(ctx.conn, id)?.ok_or(Error::NotFound)?;
    // Process erasures once more before lifting the hold, so that no claim expires without advance notice.
    process_erasures(ctx, id)?;
    erasure::remove_hold(ctx.conn, id)?;
    process_erasures(ctx, id)?;
    audit::record_in_community(ctx, access, Action::HoldLifted, id, &[])
}
