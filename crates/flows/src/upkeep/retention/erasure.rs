//! Erases personal data whose retention period is over.
//!
//! An erasure is announced first and happens at least [`ERASURE_NOTICE_DAYS`] later, even if it is
//! long overdue. This gives staff the same time to object in every case, including after an
//! upgrade, a restore or a hold. The transaction that erases the data checks again that the erasure
//! is still due. Claims and issues have their own expiry dates.
//!
//! A petition's erasure is announced like that of any list, but only to supervisors, and it is not
//! logged.

use yepiao_assembly::list::Purpose;
use yepiao_store::StoreError;
use yepiao_store::accounts::{community, known_browser, staff_code};
use yepiao_store::governance::{issue, named_list};
use yepiao_store::owners::{claim, code, roll, roll_import};
pub use yepiao_store::upkeep::erasure::Kind;
use yepiao_store::upkeep::erasure::{self, Erasure};
use yepiao_store::upkeep::{task, wipe};
use yepiao_store::voting::{poll, voter};

use crate::accounts::prelude::*;
use crate::accounts::{community_rules, idempotency, sign_in_log};
use crate::base::expiry::{
    ERASURE_NOTICE_DAYS, IMPORT_RETENTION_DAYS, LIST_RETENTION_YEARS, ROLL_RETENTION_YEARS,
    add_days, add_years,
};
use crate::governance::petitions::supervision::may_read_names;
use crate::governance::{issues, lists, petitions, take_downs};
use crate::owners::{claims, codes, identity_checks, rolls};
use crate::upkeep::retention::{id_photos, unused_annexes};
use crate::voting::convening::{annexes, polls};
use crate::voting::results::{disclosure, objections};

/// The erasure work that is due now in a community.
#[derive(Default, PartialEq, Eq)]
struct ErasurePlan {
    /// Erasure announcements to withdraw because they are no longer valid.
    to_withdraw: Vec<String>,
    to_announce: Vec<Erasure>,
    to_erase: Vec<(Kind, String)>,
    petitions_to_erase: Vec<NamedListId>,
    /// The claims whose expiry is postponed, because it would fall during a hold or too soon after
    /// it.
    claims_to_postpone: Vec<ClaimId>,
    /// The issues whose erasure is postponed for the same reason.
    issues_to_postpone: Vec<(IssueId, Timestamp)>,
    /// The attachment files that will no longer be referenced after `to_erase` is erased.
    unused_annexes: Vec<FileId>,
    /// The registrations whose photos are due.
    id_photos: Vec<ClaimId>,
}

/// When a poll, named list, roll version or import expires.
struct Expiry {
    kind: Kind,
    at: Timestamp,
    /// The polls and lists that must be erased before this object.
    depends_on: Vec<String>,
}

/// Returns when each poll, list, replaced roll version and open import of a community expires. The
/// map is keyed by id.
fn list_expiries(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    unerased_petitions: &[NamedListId],
) -> Result<BTreeMap<String, Expiry>> {
    let mut expiry_by_id = BTreeMap::new();
    let mut polls_by_version: HashMap<RollId, Vec<(String, Timestamp)>> = HashMap::new();
    for row in poll::page(ctx.conn, community, false, TimeCursor::START, i64::MAX)? {
        let poll = polls::load_as_system(ctx, &row.id)?;
        let at = polls::retention_deadlines(ctx, &poll)?
            .map_or(Timestamp::MAX, |limits| limits.erase_at);
        let frozen_roll_id =
            voter::find_voter_list(ctx.conn, &row.id)?.map(|list| list.roll_version_id);
        for version in row.roll_version_id.into_iter().chain(frozen_roll_id) {
            polls_by_version.entry(version).or_default().push((row.id.to_string(), at));
        }
        expiry_by_id.insert(row.id.into(), Expiry { kind: Kind::Poll, at, depends_on: Vec::new() });
    }

    let place = community::get(ctx.conn, community)?.rules;
    let vote_years = community_rules::find_retention_years(&place)?.max(LIST_RETENTION_YEARS);
    for row in named_list::list_by_community(ctx.conn, community)? {
        // An unsubmitted petition expires years before its roll version, so the version's expiry
        // date does not reveal that the petition exists.
        let at = match (row.purpose, row.ended_at.or(row.closes_at)) {
            (Purpose::Petition, _) if unerased_petitions.contains(&row.id) => {
                petitions::erasure::find_expiry(&row)
            }
            (Purpose::Petition, _) | (_, None) => continue,
            (Purpose::SignedVote, Some(ended_at)) => add_years(ended_at, vote_years),
            (_, Some(ended_at)) => add_years(ended_at, LIST_RETENTION_YEARS),
        };
        if let Some(version) = row.roll_id {
            polls_by_version.entry(version).or_default().push((row.id.to_string(), at));
        }
        expiry_by_id.insert(row.id.into(), Expiry { kind: Kind::List, at, depends_on: Vec::new() });
    }

    // The versions are sorted newest first. The newest one is skipped, because it never expires.
    let versions = roll::page(ctx.conn, community, i64::MAX, i64::MAX)?;
    for (newer, version) in versions.iter().zip(versions.iter().skip(1)) {
        let (depends_on, ends): (Vec<String>, Vec<Timestamp>) =
            polls_by_version.remove(&version.id).unwrap_or_default().into_iter().unzip();
        let at =
            ends.into_iter().fold(add_years(newer.made_at, ROLL_RETENTION_YEARS), Timestamp::max);
        expiry_by_id.insert(version.id.to_string(), Expiry { kind: Kind::Roll, at, depends_on });
    }

    for (id, started_at) in roll_import::list_open_imports(ctx.conn, community)? {
        let at = add_days(started_at, IMPORT_RETENTION_DAYS);
        expiry_by_id.insert(id.into(), Expiry { kind: Kind::Import, at, depends_on: Vec::new() });
    }

    Ok(expiry_by_id)
}

fn plan_erasure(ctx: &mut Context<'_>, community: &CommunityId) -> Result<ErasurePlan> {
    let mut plan = ErasurePlan::default();
    let earliest_due = add_days(ctx.now, ERASURE_NOTICE_DAYS);
    let (completed_erasures, announced_erasures): (Vec<_>, Vec<_>) =
        erasure::list(ctx.conn, community)?.into_iter().partition(|row| row.done_at.is_some());

    if erasure::find_hold(ctx.conn, community)?.is_some() {
        plan.to_withdraw = announced_erasures.into_iter().map(|row| row.subject).collect();
        plan.claims_to_postpone = claim::ids_due_for_erasure(ctx.conn, community, earliest_due)?;
        plan.issues_to_postpone = issue::list_expiring(ctx.conn, community, earliest_due)?;
        return Ok(plan);
    }

    let mut erased_ids: HashSet<String> =
        completed_erasures.into_iter().map(|row| row.subject).collect();
    let unerased_petitions = petitions::erasure::list_unerased(ctx, community)?;
    let mut expiry_by_id = list_expiries(ctx, community, &unerased_petitions)?;
    expiry_by_id.retain(|id, expiry| expiry.at <= earliest_due && !erased_ids.contains(id));

    let mut due_erasures = Vec::new();
    for row in announced_erasures {
        match expiry_by_id.remove(&row.subject) {
            Some(expiry) if expiry.at.max(row.due_at) <= ctx.now => {
                due_erasures.push((row.subject, expiry));
            }
            Some(_) => {}
            None => plan.to_withdraw.push(row.subject),
        }
    }

    due_erasures.sort_by_key(|(_, expiry)| expiry.kind);
    for (id, expiry) in due_erasures {
        if expiry.depends_on.iter().all(|poll| erased_ids.contains(poll)) {
            erased_ids.insert(id.clone());
            if let Some(petition) =
                unerased_petitions.iter().find(|petition| petition.as_str() == id)
            {
                plan.petitions_to_erase.push(petition.clone());
            } else {
                plan.to_erase.push((expiry.kind, id));
            }
        }
    }

    plan.id_photos = id_photos::list_due(ctx, community)?;
    plan.unused_annexes = unused_annexes::list(ctx, community, &erased_ids)?;
    for (subject, expiry) in expiry_by_id {
        let community_id = community.to_owned();
        let kind = expiry.kind;
        plan.to_announce.push(Erasure {
            subject,
            community_id,
            kind,
            due_at: earliest_due,
            done_at: None,
        });
    }

    let claims = claim::ids_due_for_erasure(ctx.conn, community, ctx.now)?;
    plan.to_erase.extend(claims.into_iter().map(|id| (Kind::Claim, id.into())));
    let issues = issue::list_expiring(ctx.conn, community, ctx.now)?;
    plan.to_erase.extend(issues.into_iter().map(|(id, _)| (Kind::Issue, id.into())));
    Ok(plan)
}

/// The ids of all communities except rehearsals, which expire separately.
pub fn list_communities(ctx: &mut Context<'_>) -> Result<Vec<CommunityId>> {
    let filter = community::Filter { without_rehearsals: true, ..community::Filter::default() };
    Ok(community::page(ctx.conn, &filter, "", i64::MAX)?.into_iter().map(|row| row.id).collect())
}

/// Whether [`process_erasures`] has anything to do. Does not change any data.
pub fn has_pending_work(ctx: &mut Context<'_>, community: &CommunityId) -> Result<bool> {
    if take_downs::copies::has_pending_work(ctx, community)? {
        return Ok(true);
    }

    Ok(plan_erasure(ctx, community)? != ErasurePlan::default())
}

/// Announces upcoming erasures in a community and carries out those that are due.
pub fn process_erasures(ctx: &mut Context<'_>, community: &CommunityId) -> Result<()> {
    community::lock(ctx.conn, community)?;
    take_downs::copies::erase_or_postpone(ctx, community)?;
    let plan = plan_erasure(ctx, community)?;

    for subject in &plan.to_withdraw {
        erasure::cancel(ctx.conn, subject)?;
    }
    for row in &plan.to_announce {
        erasure::add(ctx.conn, row)?;
    }

    let postponed_until = add_days(ctx.now, ERASURE_NOTICE_DAYS.saturating_add(1));
    for id in &plan.claims_to_postpone {
        claims::postpone_erasure(ctx, id, postponed_until)?;
    }
    for (id, _) in &plan.issues_to_postpone {
        issue::postpone_erasure(ctx.conn, id, postponed_until)?;
    }

    for id in &plan.petitions_to_erase {
        petitions::erasure::erase_petition(ctx, community, id)?;
        // Remove the erasure record. A submitted petition records its erasure in its own row, and
        // an unsubmitted one must leave no trace.
        erasure::cancel(ctx.conn, id)?;
    }
    for (kind, id) in &plan.to_erase {
        match kind {
            Kind::Poll => erase_poll(ctx, &PollId::new(id))?,
            Kind::List => lists::erase_personal_data(ctx, community, &NamedListId::new(id))?,
            Kind::Roll => roll::erase_reason(ctx.conn, &RollId::new(id))?,
            Kind::Import => roll_import::discard(ctx.conn, &ImportId::new(id), ctx.now)?,
            Kind::Claim => claims::erase(ctx, &ClaimId::new(id))?,
            Kind::Issue => issues::erase_personal_data(ctx, &IssueId::new(id))?,
        }
        erasure::finish(ctx.conn, id, ctx.now)?;
    }

    for id in &plan.id_photos {
        claims::photo::erase(ctx, id)?;
    }
    for id in &plan.unused_annexes {
        annexes::erase(ctx, community, id)?;
    }
    if plan.to_erase.iter().any(|(kind, _)| *kind == Kind::Roll) {
        // While a version is being written, its units and phone numbers belong to no complete
        // version and would look unused.
        if roll::is_being_written(ctx.conn, community)? {
            return Err(StoreError::Busy.into());
        }
        rolls::erase_unused_units(ctx, community)?;
    }

    for (kind, id) in &plan.to_erase {
        let details = [("kind", kind.as_str().into())];
        audit::record(ctx, community, None, Action::DataErased, id, &details)?;
    }
    Ok(())
}

fn erase_poll(ctx: &mut Context<'_>, id: &PollId) -> Result<()> {
    let mut poll = polls::lock_as_system(ctx, id)?;
    // Releases up to 0.5.0 logged no doubts, and they cannot be worked out without the voters.
    disclosure::log_now(ctx, id, None)?;

    wipe::delete_personal_data(ctx.conn, &poll.row.community_id, id)?;
    objections::erase_objectors(ctx, &poll)?;
    poll.strip_candidate_details()?;
    if let Some(names) = &poll.row.candidates {
        wipe::replace_candidates(ctx.conn, id, names)?;
    }
    Ok(())
}

/// Deletes expired codes, known browsers, logged sign-ins and stored replies.
pub fn delete_expired(ctx: &mut Context<'_>) -> Result<()> {
    codes::delete_expired(ctx)?;
    code::restart_future_periods(ctx.conn, ctx.now)?;
    staff_code::delete_expired(ctx.conn, ctx.now)?;
    identity_checks::delete_expired(ctx)?;
    claims::discard_abandoned(ctx)?;
    known_browser::delete_expired(ctx.conn, ctx.now)?;
    sign_in_log::delete_expired(ctx)?;
    idempotency::delete_expired(ctx)
}

/// A group of announced erasures. Each poll is its own group; other objects are grouped by kind.
pub struct ScheduledErasure {
    pub kind: Kind,
    /// The poll's id and title.
    pub poll: Option<(PollId, String)>,
    /// Whether the lists in this group are petitions.
    pub of_petitions: bool,
    pub count: i64,
    /// The earliest erasure date in this group.
    pub due_at: Timestamp,
}

impl ScheduledErasure {
    const fn new(kind: Kind, count: i64, due_at: Timestamp) -> Self {
        Self { kind, poll: None, of_petitions: false, count, due_at }
    }
}

/// The announced erasures of the caller's community, the earliest first.
pub fn list_upcoming_erasures(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
) -> Result<Vec<ScheduledErasure>> {
    let mut upcoming_erasures: Vec<ScheduledErasure> = Vec::new();
    if erasure::find_hold(ctx.conn, access.community())?.is_some() {
        return Ok(upcoming_erasures);
    }

    let mut announced_rows = erasure::list(ctx.conn, access.community())?;
    announced_rows.retain(|row| row.done_at.is_none());
    let has_lists = announced_rows.iter().any(|row| row.kind == Kind::List);
    let petition_ids = if has_lists {
        petitions::erasure::list_unerased(ctx, access.community())?
    } else {
        Vec::new()
    };

    for row in announced_rows {
        let kind = row.kind;
        let of_petitions = petition_ids.iter().any(|id| id.as_str() == row.subject);
        if of_petitions && !may_read_names(access) {
            continue;
        }

        let mut groups = upcoming_erasures.iter_mut().filter(|entry| entry.kind != Kind::Poll);
        if let Some(existing_entry) =
            groups.find(|entry| entry.kind == kind && entry.of_petitions == of_petitions)
        {
            existing_entry.count = existing_entry.count.saturating_add(1);
        } else {
            let poll =
                poll::by_id(ctx.conn, &PollId::new(row.subject))?.map(|poll| (poll.id, poll.title));
            let erasure = ScheduledErasure::new(kind, 1, row.due_at);
            upcoming_erasures.push(ScheduledErasure { poll, of_petitions, ..erasure });
        }
    }

    let horizon = add_days(ctx.now, ERASURE_NOTICE_DAYS);
    if let (count, Some(due_at)) =
        task::expiring_claim_backlog(ctx.conn, access.community(), horizon)?
    {
        upcoming_erasures.push(ScheduledErasure::new(Kind::Claim, count, due_at));
    }

    let expiring_issues = issue::list_expiring(ctx.conn, access.community(), horizon)?;
    if let Some(&(_, due_at)) = expiring_issues.first() {
        let count = i64::try_from(expiring_issues.len())?;
        upcoming_erasures.push(ScheduledErasure::new(Kind::Issue, count, due_at));
    }

    upcoming_erasures.sort_by_key(|entry| entry.due_at);
    Ok(upcoming_erasures)
}
