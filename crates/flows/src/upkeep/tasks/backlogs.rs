//! Counts a staff member's pending work in a community and its polls.
//!
//! A subdistrict office may ask this for 200 communities at once, so it uses only database counts
//! and loads no roll or package.

use yepiao_assembly::course::{Actor, LegalPeriod};
use yepiao_assembly::duties::Law;
use yepiao_assembly::plan::Stage;
use yepiao_store::accounts::membership;
use yepiao_store::governance::{issue, named_list};
use yepiao_store::upkeep::erasure;
use yepiao_store::upkeep::task::{self, ClaimKinds};
use yepiao_store::voting::{paper, poll, restoration, slip_delivery};

use crate::accounts::access::{self, Caller};
use crate::accounts::roles::Permission;
use crate::accounts::{committee, warnings};
use crate::base::law;
use crate::governance::duties::{self, OpenDuty};
use crate::owners::sms_health;
use crate::upkeep::retention;
use crate::voting::balloting::casting::requests;
use crate::voting::balloting::doors::{register, visits};
use crate::voting::balloting::enrolments::queue;
use crate::voting::balloting::paper::closing;
use crate::voting::convening::prelude::*;
use crate::voting::guidance::obligations::{Obligations, try_opening};
use crate::voting::reports::notices::PostingStatus;
use crate::voting::results::ties;

/// Maximum number of polls per community.
const MAX_POLLS_PER_COMMUNITY: i64 = 200;
/// How long a failed message is shown as a task.
const FAILED_MESSAGE_TTL: TimeDelta = TimeDelta::days(7);
/// How long after a restore the chair is asked to check what was lost.
const RESTORE_TASK_TTL: TimeDelta = TimeDelta::days(7);

text_enum! {
    pub enum BacklogKind {
        /// Nobody leads the preparatory group yet.
        ChairMissing,
        /// The chair is the only member of the preparatory group, but each nomination must be
        /// reviewed by two people.
        MemberMissing,
        /// There is no roll yet.
        RollMissing,
        /// There are roll imports to complete.
        Imports,
        /// Owners' claims are waiting for a decision.
        Claims,
        /// New issues, or objections to named lists, are waiting for staff to accept them.
        IssuesNew,
        /// Issues are being handled and are not closed yet.
        IssuesOpen,
        /// Some new or open issues are past their reply deadline.
        IssuesOverdue,
        /// Issues have a reply from the property company that staff must approve or take down.
        IssueReplies,
        /// A committee member is no longer on the roll. Staff must confirm whether the member has
        /// sold their flat.
        MembersInDoubt,
        /// Changes to the committee are waiting for the caller to confirm them.
        TermProposals,
        /// Accounts have viewed many people's phone numbers in one day.
        ManyLooks,
        /// Accounts still have the role of chair or member, although their term has ended.
        AccountsOutlived,
        /// Comments on a draft are waiting for an answer.
        ListComments,
        /// Named lists are past their deadline and must be closed.
        ListsToClose,
        /// There is no poll yet.
        PollMissing,
        /// The next step of a poll has to be started.
        NextStep,
        /// Objections are waiting for an answer.
        Objections,
        /// There are nominations to review.
        Nominations,
        /// Voting will not start on time, because a preparation step is missing.
        OpeningBlocked,
        /// Some notices are due but not yet written.
        NoticesToWrite,
        /// There are draft notices to finalize.
        NoticeDrafts,
        /// Frozen notices have to be printed, posted and photographed.
        NoticesToPost,
        /// There are slips to deliver.
        Deliveries,
        /// Owners are waiting for a paper ballot or a new slip that they requested.
        VoterRequests,
        /// During home visits, owners asked for a paper ballot or for help with voting.
        HouseholdRequests = "door_wishes",
        /// Envelopes in the ballot boxes must be entered before the count.
        Envelopes,
        /// Paper ballots have to be counted.
        PaperCount,
        /// The tally sheet of the paper ballots has to be sealed.
        PaperSeal,
        /// Some messages could not be sent.
        FailedMessages,
        /// A service-wide SMS failure may prevent one-time codes from arriving.
        SmsOut,
        /// The SMS sender name is not registered with all carriers, and the community has a poll.
        SmsSignature,
        /// The database was restored from a backup, so the work done after that backup may have to
        /// be repeated.
        Restored,
        /// After a restore, the log accepts no entries until the operator has confirmed it.
        LogUnconfirmed = "log_waits",
        /// Personal data are scheduled for erasure.
        Erasures,
        /// Erasure is on hold. The hold must be lifted when the dispute ends.
        ErasureHeld,
        /// No option won a majority, so a run-off poll can be created.
        RunOff,
    }
}

/// The pending items of one kind.
#[derive(Debug)]
pub struct Backlog {
    pub kind: BacklogKind,
    /// Number of pending items.
    pub count: i64,
    /// The time since which the oldest item has been waiting.
    pub oldest_at: Option<Timestamp>,
    /// The task's deadline: when the first erasure is due, or until when envelopes can be entered.
    pub due: Option<Timestamp>,
}

pub struct PollBacklogs {
    pub poll: Poll,
    /// When the current legal period or the nomination period ends.
    pub until: Option<Timestamp>,
    /// What keeps voting from starting on time. Empty if the whole community's work is counted.
    pub opening_blockers: Vec<Refusal>,
    pub tasks: Vec<Backlog>,
    /// The caller's roles in this poll.
    pub(super) access: CommunityAccess,
    /// Only the notices, unless the whole community's work is counted.
    pub(super) obligations: Obligations,
    pub(super) duties: Vec<OpenDuty>,
}

pub struct CommunityBacklogs {
    pub community: Community,
    /// The preparatory group's deadline for holding the first assembly.
    pub group_deadline: Option<Date>,
    /// The proposed schedule of the first poll; empty once a poll exists.
    pub plan: Vec<Stage>,
    /// The caller's roles in this community.
    pub roles: Vec<Role>,
    /// Whether the caller supervises this community as a staff member of an office.
    pub is_office_staff: bool,
    /// The display titles for the caller and their roles.
    pub titles: committee::Titles,
    /// The open tasks that belong to no poll.
    pub tasks: Vec<Backlog>,
    /// The open legal duties, earliest deadline first.
    pub duties: Vec<OpenDuty>,
    /// The active polls, oldest first.
    pub polls: Vec<PollBacklogs>,
}

/// Collects tasks, and skips those with a count of zero.
#[derive(Default)]
struct Collector(Vec<Backlog>);

impl Collector {
    fn add(&mut self, kind: BacklogKind, backlog: task::Backlog) {
        let (count, oldest) = backlog;
        if count > 0 {
            self.0.push(Backlog { kind, count, oldest_at: oldest, due: None });
        }
    }

    /// Adds a backlog whose age is unknown. A condition counts as one task if it holds.
    fn add_count(&mut self, kind: BacklogKind, count: impl TryInto<i64>) {
        self.add(kind, (count.try_into().unwrap_or(i64::MAX), None));
    }

    /// Adds a backlog with one task for each of these times.
    fn add_times(&mut self, kind: BacklogKind, times: &[Timestamp]) {
        self.add(kind, (times.len().try_into().unwrap_or(i64::MAX), times.iter().min().copied()));
    }
}

/// Whose work is counted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum WorkScope {
    /// Only what the caller may do.
    Own,
    /// Also the work of the chair and the members.
    Community,
}

impl WorkScope {
    fn covers(self, access: &CommunityAccess, permission: Permission) -> bool {
        self == Self::Community || access.has_permission(permission)
    }
}

/// Counts the caller's pending work in each of these communities.
pub fn list(
    ctx: &mut Context<'_>,
    caller: &Caller,
    communities: Vec<Community>,
) -> Result<Vec<CommunityBacklogs>> {
    let mut result = Vec::new();
    let outage = sms_health::read_outage(ctx, sms_health::Audience::Staff)?;
    for community in communities {
        let access = access::authorize(ctx, caller, &community.id, Permission::See)?;
        result.push(load_community_backlogs(ctx, &access, community, &outage, WorkScope::Own)?);
    }
    Ok(result)
}

pub(super) fn load_community_backlogs(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    community: Community,
    outage: &sms_health::Outage,
    scope: WorkScope,
) -> Result<CommunityBacklogs> {
    let roles = access.roles().to_vec();
    let ids = task::active_poll_ids(ctx.conn, &community.id, MAX_POLLS_PER_COMMUNITY)?;
    let all_polls =
        poll::page(ctx.conn, &community.id, false, TimeCursor::START, MAX_POLLS_PER_COMMUNITY)?;

    // After a community has filed a poll, starting another one is optional.
    let has_filed = all_polls.iter().any(|row| row.state == Phase::Filed);
    let mut tasks = count_community_backlogs(ctx, access, scope, ids.is_empty() && !has_filed)?;
    // Supervisors get this task too, because only they can repeat some take-downs.
    if access.has_permission(Permission::Conduct) || roles.contains(&Role::Supervisor) {
        tasks.extend(find_restore_task(ctx, &community)?);
    }
    if access.has_permission(Permission::Conduct) {
        // These tasks have no timestamp, because it would reveal when somebody asked for a code.
        let sms_tasks = [
            (BacklogKind::SmsOut, outage.stops_any_code()),
            (BacklogKind::SmsSignature, outage.is_signature_unfiled && !ids.is_empty()),
        ];
        let open_kinds =
            sms_tasks.into_iter().filter_map(|(kind, is_open)| is_open.then_some(kind));
        tasks.splice(
            ..0,
            open_kinds.map(|kind| Backlog { kind, count: 1, oldest_at: None, due: None }),
        );
    }

    // An operator does not see the polls of a community in which they have no role.
    let ids = if roles.is_empty() { Vec::new() } else { ids };
    let law = law::of_community(&community)?;
    let polls: Vec<PollBacklogs> =
        ids.iter().map(|id| load_poll(ctx, access, law, scope, id)).collect::<Result<_, _>>()?;
    let poll_duties = polls.iter().flat_map(|poll| poll.duties.clone()).collect();
    let duties = duties::list_open_duties(ctx, access, &community, poll_duties)?;

    let group_deadline = communities::group_deadline(&community)?;
    let plan = if all_polls.is_empty() {
        polls::plan_first_assembly(ctx, &community)?
    } else {
        Vec::new()
    };
    let is_office_staff = access.is_office_staff();
    let titles = committee::load_titles(ctx, access)?;
    Ok(CommunityBacklogs {
        community,
        group_deadline,
        plan,
        roles,
        is_office_staff,
        titles,
        tasks,
        duties,
        polls,
    })
}

fn count_community_backlogs(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    scope: WorkScope,
    needs_poll: bool,
) -> Result<Vec<Backlog>> {
    let community = access.community();
    let mut tasks = Collector::default();

    if access.caller().is_operator || access.is_office_staff() {
        let chair_count = membership::count(ctx.conn, community, Role::Chair)?;
        tasks.add_count(BacklogKind::ChairMissing, chair_count == 0);
    }
    if scope.covers(access, Permission::ImportRoll) {
        let imports = task::import_backlog(ctx.conn, community)?;
        let roll = rolls::latest(ctx, community)?;
        tasks.add_count(BacklogKind::RollMissing, imports.0 == 0 && roll.is_none());
        tasks.add(BacklogKind::Imports, imports);
    }
    if scope.covers(access, Permission::DecideClaims) {
        tasks.add(BacklogKind::Claims, queue::count_backlog(ctx, community, ClaimKinds::All)?);
    } else if access.roles().contains(&Role::Supervisor) {
        let backlog = queue::count_backlog(ctx, community, ClaimKinds::Registrations)?;
        tasks.add(BacklogKind::Claims, backlog);
    }

    // A member facing a public recall may not do any of these tasks.
    let is_about_roll = |task: &Backlog| {
        matches!(task.kind, BacklogKind::RollMissing | BacklogKind::Imports | BacklogKind::Claims)
    };
    if tasks.0.iter().any(is_about_roll)
        && committee::guards::is_under_recall(ctx, community, &access.caller().account)?
    {
        tasks.0.retain(|task| !is_about_roll(task));
    }

    if access.has_permission(Permission::HandleIssues) {
        let [new_issues, open_issues, overdue_issues] =
            crate::governance::issues::load_backlogs(ctx, community)?;
        tasks.add(BacklogKind::IssuesOverdue, overdue_issues);
        tasks.add(BacklogKind::IssuesNew, new_issues);
        tasks.add(BacklogKind::IssuesOpen, open_issues);
        let held_count = issue::count_with_held_replies(ctx.conn, community)?;
        tasks.add_count(BacklogKind::IssueReplies, held_count);
    }

    let may_edit_term = access.has_permission(Permission::KeepTerm);
    let current_term = if may_edit_term || access.caller().is_operator {
        committee::find_current(ctx, community)?
    } else {
        None
    };
    if let Some(stored_term) = &current_term {
        let proposals = crate::governance::terms::list_open_proposals(ctx, access, stored_term)?;
        let own_count = proposals.iter().filter(|open| open.may_confirm).count();
        tasks.add_count(BacklogKind::TermProposals, own_count);
        let doubt_count = stored_term
            .term
            .members
            .iter()
            .filter(|member| may_edit_term && member.is_in_doubt())
            .count();
        tasks.add_count(BacklogKind::MembersInDoubt, doubt_count);
    }

    if access.roles().contains(&Role::Supervisor) {
        let warnings::Warnings { many_looks, outlived } = warnings::load(ctx, access)?;
        let times: Vec<Timestamp> = many_looks.iter().map(|looks| looks.began_at).collect();
        tasks.add_times(BacklogKind::ManyLooks, &times);
        tasks.add_count(BacklogKind::AccountsOutlived, outlived.len());
    }

    if scope.covers(access, Permission::Prepare) {
        tasks
            .add(BacklogKind::ListComments, named_list::load_comment_backlog(ctx.conn, community)?);
        tasks.add(
            BacklogKind::ListsToClose,
            named_list::load_overdue_backlog(ctx.conn, community, ctx.now)?,
        );
    }
    if scope.covers(access, Permission::Conduct) {
        let needs_member = current_term.is_none() && is_chair_alone(ctx, community)?;
        tasks.add_count(BacklogKind::MemberMissing, needs_member);
        tasks.add_count(BacklogKind::PollMissing, needs_poll && current_term.is_none());
    }

    if access.has_permission(Permission::SeeMessages)
        && access.has_permission(Permission::TryMessages)
    {
        let cutoff = ctx.now - FAILED_MESSAGE_TTL;
        tasks.add(
            BacklogKind::FailedMessages,
            task::failed_message_backlog(ctx.conn, community, cutoff)?,
        );
    }

    if access.has_permission(Permission::SeeErasures) {
        let upcoming_erasures = retention::erasure::list_upcoming_erasures(ctx, access)?;
        let count = upcoming_erasures.iter().map(|entry| entry.count).fold(0, i64::saturating_add);
        tasks.0.extend(upcoming_erasures.first().map(|next_erasure| Backlog {
            kind: BacklogKind::Erasures,
            count,
            oldest_at: None,
            due: Some(next_erasure.due_at),
        }));
        let held_since = erasure::find_hold(ctx.conn, community)?.map(|hold| hold.placed_at);
        tasks.add_times(BacklogKind::ErasureHeld, held_since.as_slice());
    }

    Ok(tasks.0)
}

/// Returns the task that is shown after a restore from a backup. Changes made after its `oldest_at`
/// may have been lost.
fn find_restore_task(ctx: &mut Context<'_>, community: &Community) -> Result<Option<Backlog>> {
    let latest_restoration = restoration::latest(ctx.conn)?;
    let recent_restoration = latest_restoration
        .filter(|row| row.cleared_at.is_none_or(|at| ctx.now - at < RESTORE_TASK_TTL));
    let since = recent_restoration
        .and_then(|row| row.kept_until)
        .filter(|since| community.created_at <= *since);
    Ok(since.map(|since| Backlog {
        kind: BacklogKind::Restored,
        count: 1,
        oldest_at: Some(since),
        due: None,
    }))
}

fn load_poll(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    law: &Law,
    scope: WorkScope,
    id: &PollId,
) -> Result<PollBacklogs> {
    let poll_access = access.restrict_to_poll(ctx, id)?;
    let access = &poll_access;
    let roles = access.roles();
    let poll = polls::load(ctx, access, id)?;

    let mut tasks = Collector::default();
    if scope.covers(access, Permission::Conduct) {
        tasks.add_count(BacklogKind::NextStep, 1);
        tasks.add_count(BacklogKind::RunOff, ties::awaits_run_off(ctx, &poll)?);
        tasks.add_count(BacklogKind::LogUnconfirmed, restoration::awaits_checkpoint(ctx.conn, id)?);
    }

    let mut obligations = Obligations::default();
    let mut opening_blockers = Vec::new();
    if scope == WorkScope::Community {
        obligations = Obligations::load(ctx, &poll)?;
    } else if poll.phase() == Phase::Announced {
        opening_blockers = try_opening(ctx, &poll, Actor::Schedule)?.list_blockers();
    }
    if access.has_permission(Permission::Conduct) {
        tasks.add_count(BacklogKind::OpeningBlocked, opening_blockers.len());
    }

    if scope.covers(access, Permission::AnswerObjections) {
        tasks.add(BacklogKind::Objections, task::objection_backlog(ctx.conn, id)?);
    }
    // A review can be reopened after the list is published.
    let takes_reviews = matches!(poll.phase(), Phase::Nominating | Phase::CandidatesPublished);
    if scope.covers(access, Permission::ReviewNominations) && takes_reviews {
        tasks.add(BacklogKind::Nominations, task::nomination_backlog(ctx.conn, id)?);
    }

    if access.has_permission(Permission::PostNotices) {
        obligations.add_notices(ctx, &poll)?;
    }
    let count = |predicate: fn(&PostingStatus) -> bool| {
        let notices = obligations.list_valid_notices().filter(|notice| predicate(&notice.status));
        i64::try_from(notices.count()).unwrap_or(i64::MAX)
    };
    if access.has_permission(Permission::Prepare) {
        let unwritten_count = count(|status| *status == PostingStatus::Unwritten);
        tasks.add_count(BacklogKind::NoticesToWrite, unwritten_count);
        tasks.add(BacklogKind::NoticeDrafts, task::draft_notice_backlog(ctx.conn, id)?);
    }
    if access.has_permission(Permission::PostNotices) {
        let (unposted_count, oldest) = task::unposted_notice_backlog(ctx.conn, id)?;
        let partly_posted_count =
            count(|status| matches!(status, PostingStatus::Unposted { has_photos: true, .. }));
        tasks.add(
            BacklogKind::NoticesToPost,
            (unposted_count.saturating_add(partly_posted_count), oldest),
        );
    }

    let is_delivering = matches!(poll.phase(), Phase::Announced | Phase::Open);
    if roles.contains(&Role::Canvasser) && is_delivering {
        tasks.add_count(BacklogKind::Deliveries, count_undelivered_slips(ctx, access, &poll)?);
    }
    if access.has_permission(Permission::DeliverSlips) {
        let times = requests::list_open_times(ctx, access, &poll)?;
        tasks.add_times(BacklogKind::VoterRequests, &times);
    }
    if access.has_permission(Permission::DeliverSlips) && is_delivering {
        let request_times = visits::pending_request_times(ctx, access, id)?;
        tasks.add_times(BacklogKind::HouseholdRequests, &request_times);
    }

    if roles.contains(&Role::Teller) && poll.phase() == Phase::Closed {
        tasks.0.extend(next_teller_task(ctx, access, &poll)?);
    }

    let nomination_end = match poll.phase() {
        Phase::Nominating => polls::find_nomination_end(ctx, &poll)?.filter(|end| *end > ctx.now),
        _ => None,
    };
    let until = current_period_end(&poll, ctx.now).or(nomination_end);

    let mut duties = duties::list_poll_duties(law, &poll)?;
    duties::defer_first_meeting(ctx, &poll, &mut duties)?;

    Ok(PollBacklogs {
        poll,
        until,
        opening_blockers,
        tasks: tasks.0,
        access: poll_access,
        obligations,
        duties,
    })
}

/// When the current state's legal period ends. `None` if it has ended, or if the rule set has no
/// holidays for that year.
pub(crate) fn current_period_end(poll: &Poll, now: Timestamp) -> Option<Timestamp> {
    // Periods overlap: the filing period begins with the count, and ends after the result's
    // publication period.
    let period = match poll.phase() {
        Phase::RollPublished => LegalPeriod::Roll,
        Phase::CandidatesPublished => LegalPeriod::Candidates,
        Phase::Announced => LegalPeriod::Notice,
        Phase::Open => LegalPeriod::VoteWindow,
        Phase::Counted => LegalPeriod::ResultPublish,
        Phase::Published => LegalPeriod::ResultComment,
        Phase::Final if poll.has_decided_nothing() => return None,
        Phase::Final => LegalPeriod::Filing,
        Phase::Draft | Phase::Nominating | Phase::Closed | Phase::Filed | Phase::Cancelled => {
            return None;
        }
    };

    let dates = poll
        .timetable()
        .into_iter()
        .find(|dates| dates.period == period && dates.began <= now.as_millis())?;
    dates.ends.ok().map(|(_, end)| Timestamp::from_millis(end)).filter(|end| *end > now)
}

/// Number of homes in the caller's buildings that still need their slip.
pub(super) fn count_undelivered_slips(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<i64> {
    if !slip_delivery::has_slips(ctx.conn, &poll.row.id)? {
        return Ok(0);
    }
    Ok(i64::try_from(register::count_due_deliveries(ctx, access, poll)?)?)
}

/// A teller's next task after voting: enter the envelopes from the boxes, then count, then seal
/// the sheet.
fn next_teller_task(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Option<Backlog>> {
    let id = &poll.row.id;
    let account = &access.caller().account;
    if !access.is_appointed(ctx, id, &[Role::Teller])? {
        return Ok(None);
    }

    let envelope_deadline = closing::envelope_deadline(ctx, poll)?;
    let (kind, is_pending) = match paper::find_count(ctx.conn, id)? {
        _ if envelope_deadline.is_some() => (BacklogKind::Envelopes, true),
        Some(count) if count.agreed => (BacklogKind::PaperSeal, count.sealed_at.is_none()),
        count => {
            let tallies = paper::tallies(ctx.conn, id, count.map_or(1, |count| count.round))?;
            (
                BacklogKind::PaperCount,
                paper::count(ctx.conn, id)? > 0
                    && tallies.iter().all(|tally| tally.account_id != *account),
            )
        }
    };
    Ok(is_pending.then_some(Backlog { kind, count: 1, oldest_at: None, due: envelope_deadline }))
}

/// Whether the chair has no colleague for the actions that need two people.
pub(super) fn is_chair_alone(ctx: &mut Context<'_>, community: &CommunityId) -> Result<bool> {
    Ok(membership::count(ctx.conn, community, Role::Chair)? < 2
        && membership::count(ctx.conn, community, Role::Member)? == 0)
}
