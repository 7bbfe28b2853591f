//! The overview of an office's communities: the status of each community, and which communities
//! need help.
//!
//! Each batch of communities is loaded with a fixed number of SQL queries, plus a few for each open
//! petition. The overview therefore has only a part of each community's [`tasks`]: all legal
//! duties, but no notices and none of the steps before the announcement.

use std::hash::Hash;

use yepiao_assembly::duties::{Duty, Law};
use yepiao_assembly::term::Term;
use yepiao_assembly::term::proposal::{Proposal, Side};
use yepiao_store::accounts::community::{self, Filter};
use yepiao_store::accounts::office;
use yepiao_store::upkeep::overview::{self, Preparations};
use yepiao_store::voting::log::TurnoutRow;

use crate::accounts::access::OfficeAccess;
use crate::accounts::committee::StoredTerm;
use crate::accounts::community_search;
use crate::base::law;
use crate::governance::duties::{self, CommunityOverviewData};
use crate::upkeep::tasks::{self, Area, CommunityFacts, Task, Urgency};
use crate::voting::balloting::casting::turnout::Turnout;
use crate::voting::convening::notice_records;
use crate::voting::convening::prelude::*;
use crate::voting::reports::filing::{self, FilingWait};

/// Number of communities whose polls are in memory at once.
const BATCH_SIZE: usize = 201;
/// How long after its announced start a poll that has not opened counts as overdue. Opening many
/// polls at once takes some time.
const OPENING_GRACE: TimeDelta = TimeDelta::minutes(15);

/// The event or duty that a deadline belongs to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DeadlineKind {
    Duty(Duty),
    VotingBegins,
    VotingEnds,
    /// The earliest possible end of a publication period. The period ends later if its notice was
    /// posted late.
    PublicationEnds,
    /// The last day on which the office can confirm a change to the committee.
    TermProposal,
}

#[derive(Debug)]
pub struct Deadline {
    pub kind: DeadlineKind,
    pub day: Date,
    pub is_overdue: bool,
    /// The id of the related poll, if any.
    pub poll: Option<PollId>,
}

pub struct PollOverview {
    pub id: PollId,
    pub title: String,
    pub phase: Phase,
    /// The number of stages that the poll has reached, and its total number of stages.
    pub stages: (usize, usize),
    pub has_decided_nothing: bool,
    /// `None` until voting starts.
    pub turnout: Option<Turnout>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ChairState {
    /// There is no chair and no valid invitation for one.
    Missing,
    Invited,
    Joined,
}

text_enum! {
    /// Why a community's committee cannot work normally.
    pub enum CommitteeProblem {
        /// Its term has ended, or its election was annulled.
        OutOfOffice,
        TooFewMembers,
    }
}

pub struct CommunityOverview {
    pub id: CommunityId,
    pub name: String,
    /// The name of the community's subdistrict office.
    pub street: String,
    /// The number of owners on the newest roll.
    pub owners: Option<u64>,
    pub chair: ChairState,
    /// The account of the chair who was appointed last.
    pub chair_account: Option<AccountId>,
    /// The poll that is open for voting, or else the newest active poll.
    pub poll: Option<PollOverview>,
    /// The other active polls: open polls first, then newest first.
    pub other_polls: Vec<PollOverview>,
    pub has_unanswered_filing: bool,
    pub objection_count: i64,
    /// The id of a poll with unanswered objections.
    pub poll_with_objections: Option<PollId>,
    /// All deadlines, earliest first.
    pub deadlines: Vec<Deadline>,
    pub term_ends_on: Option<Date>,
    pub committee_problem: Option<CommitteeProblem>,
    /// Today's date in the community's time zone.
    pub today: Date,
    /// Most urgent first.
    pub tasks: Vec<Task>,
}

/// Statistics for the active polls in a batch of communities.
pub(crate) struct PollCounts {
    turnouts: Vec<TurnoutRow>,
    /// The number of unanswered objections, by poll.
    pub(crate) objections: HashMap<PollId, i64>,
    /// The preparation status of the announced polls.
    pub(crate) preparations: Preparations,
    /// The polls whose filing has been submitted but not yet answered.
    pub(crate) unanswered_filings: HashSet<PollId>,
}

impl CommunityOverview {
    pub fn count_polls(&self) -> usize {
        self.poll.iter().chain(&self.other_polls).count()
    }

    pub fn overdue_deadlines(&self) -> impl Iterator<Item = &Deadline> {
        self.deadlines.iter().filter(|deadline| deadline.is_overdue)
    }

    /// Counts the overdue deadlines or the overdue tasks, whichever is greater. Preparations for
    /// voting are tasks but not deadlines.
    pub fn count_overdue(&self) -> usize {
        self.overdue_deadlines().count().max(self.overdue_tasks().count())
    }

    pub fn overdue_tasks(&self) -> impl Iterator<Item = &Task> {
        self.tasks.iter().filter(|task| task.due.is_some_and(|due| due < self.today))
    }

    pub fn is_overdue(&self) -> bool {
        self.count_overdue() > 0
    }

    pub fn next_deadline(&self) -> Option<&Deadline> {
        self.deadlines.iter().find(|deadline| !deadline.is_overdue)
    }

    /// Whether there is a submitted petition that the office has not marked as handled.
    pub fn has_unhandled_petition(&self) -> bool {
        self.deadlines.iter().any(|deadline| {
            matches!(deadline.kind, DeadlineKind::Duty(duty) if duty.is_about_petition())
        })
    }

    /// Whether a committee change is awaiting the office's approval.
    pub fn has_term_proposal(&self) -> bool {
        self.deadlines.iter().any(|deadline| deadline.kind == DeadlineKind::TermProposal)
    }

    pub fn needs_office_action(&self) -> bool {
        self.chair == ChairState::Missing
            || self.has_unhandled_petition()
            || self.has_term_proposal()
            || self.has_unanswered_filing
    }

    pub fn needs_attention(&self) -> bool {
        let is_set_up = self.chair == ChairState::Joined && self.owners.is_some();
        let is_stalled =
            self.tasks.iter().any(|task| task.rate_urgency(self.today) == Urgency::Blocking);
        self.is_overdue()
            || self.needs_office_action()
            || self.objection_count > 0
            || self.committee_problem.is_some()
            || is_stalled
            || !is_set_up
    }

    pub fn is_voting(&self) -> bool {
        self.poll.as_ref().is_some_and(|poll| poll.phase == Phase::Open)
    }
}

/// Returns up to `limit` communities of an office, starting after the id `after`. With `search`,
/// returns only communities whose name or address matches.
pub fn page(
    ctx: &mut Context<'_>,
    access: &OfficeAccess,
    search: Option<&str>,
    after: &str,
    limit: i64,
) -> Result<Vec<CommunityOverview>> {
    access.require_staff()?;

    let streets: HashMap<OfficeId, String> = office::list_streets(ctx.conn, &access.office().id)?
        .into_iter()
        .map(|street| (street.id, street.name))
        .collect();
    let filter = Filter { offices: Some(streets.keys().cloned().collect()), ..Filter::default() };
    let filter = community_search::narrow_filter(ctx, filter, search)?;

    let mut rows = Vec::new();
    for batch in community::page(ctx.conn, &filter, after, limit)?.chunks(BATCH_SIZE) {
        rows.extend(load_batch(ctx, batch, &streets)?);
    }
    Ok(rows)
}

fn group_by<K: Clone + Eq + Hash, T>(rows: Vec<T>, key: impl Fn(&T) -> &K) -> HashMap<K, Vec<T>> {
    let mut groups: HashMap<K, Vec<T>> = HashMap::new();
    for row in rows {
        groups.entry(key(&row).clone()).or_default().push(row);
    }
    groups
}

/// Loads the active polls of these communities, including each poll's scope, origin, decisions
/// and meeting notice.
fn load_polls(ctx: &mut Context<'_>, communities: &[&CommunityId]) -> Result<Vec<Poll>> {
    let mut rows = overview::active_polls(ctx.conn, communities)?;
    rows.sort_by(|one, other| (one.created_at, &one.id).cmp(&(other.created_at, &other.id)));
    let ids: Vec<&PollId> = rows.iter().map(|row| &row.id).collect();
    let mut agendas = group_by(overview::list_agendas(ctx.conn, &ids)?, |agenda| &agenda.poll_id);

    let mut polls = Vec::new();
    for row in rows {
        let mut poll = Poll::from_row(row)?;
        if let Some(agenda) = agendas.remove(&poll.row.id).into_iter().flatten().next() {
            poll.scope = column::from_json("poll_agendas.extent", &agenda.extent)?;
        }
        polls.push(poll);
    }

    polls::load_origins(ctx, &mut polls)?;
    polls::load_decisions(ctx, &mut polls)?;
    notice_records::load_meeting_notices(ctx, &mut polls)?;
    Ok(polls)
}

fn load_poll_counts(ctx: &mut Context<'_>, polls: &[Poll]) -> Result<PollCounts> {
    let ids: Vec<&PollId> = polls.iter().map(|poll| &poll.row.id).collect();
    let announced: Vec<&PollId> = polls
        .iter()
        .filter(|poll| poll.phase() == Phase::Announced)
        .map(|poll| &poll.row.id)
        .collect();

    let unfiled =
        polls.iter().filter(|poll| matches!(poll.phase(), Phase::Published | Phase::Final));
    let mut filings =
        filing::load_histories(ctx, &unfiled.map(|poll| &poll.row.id).collect::<Vec<_>>())?;
    filings.retain(|_, history| matches!(history.wait, Some(FilingWait::Answer)));

    Ok(PollCounts {
        unanswered_filings: filings.into_keys().collect(),
        turnouts: overview::poll_turnouts(ctx.conn, &ids)?,
        objections: overview::count_unanswered_objections(ctx.conn, &ids)?.into_iter().collect(),
        preparations: overview::load_preparations(ctx.conn, &announced)?,
    })
}

/// Loads the data from which each community's duties are derived.
fn load_community_data(
    ctx: &mut Context<'_>,
    ids: &[&CommunityId],
    polls: Vec<Poll>,
) -> Result<Vec<CommunityOverviewData>> {
    let mut polls = group_by(polls, |poll| &poll.row.community_id);
    let mut terms = group_by(overview::newest_terms(ctx.conn, ids)?, |row| &row.community_id);
    let mut petitions =
        group_by(overview::handed_in_petitions(ctx.conn, ids)?, |row| &row.community_id);
    let mut ticks = group_by(overview::list_duty_ticks(ctx.conn, ids)?, |row| &row.community_id);

    let mut all_data = Vec::new();
    for id in ids.iter().copied() {
        let term = terms.remove(id).into_iter().flatten().next();
        all_data.push(CommunityOverviewData {
            polls: polls.remove(id).unwrap_or_default(),
            term: term.map(|row| StoredTerm::open(ctx, row)).transpose()?,
            petitions: petitions.remove(id).unwrap_or_default(),
            ticks: ticks.remove(id).unwrap_or_default(),
        });
    }
    Ok(all_data)
}

fn load_batch(
    ctx: &mut Context<'_>,
    communities: &[Community],
    streets: &HashMap<OfficeId, String>,
) -> Result<Vec<CommunityOverview>> {
    let ids: Vec<&CommunityId> = communities.iter().map(|community| &community.id).collect();
    let all_polls = load_polls(ctx, &ids)?;
    let counts = load_poll_counts(ctx, &all_polls)?;
    let all_data = load_community_data(ctx, &ids, all_polls)?;
    let with_data: Vec<(&Community, &CommunityOverviewData)> =
        communities.iter().zip(&all_data).collect();
    let all_duties = duties::list_for_overview(ctx, &with_data)?;

    let mut all_issues = group_by(overview::count_issues(ctx.conn, &ids)?, |row| &row.community_id);
    let rolls = overview::newest_rolls(ctx.conn, &ids)?;
    let chairs = overview::list_chairs(ctx.conn, &ids)?;
    let with_invited_chair =
        overview::list_communities_inviting(ctx.conn, &ids, Role::Chair, ctx.now)?;

    let mut rows = Vec::new();
    for ((community, data), open_duties) in with_data.into_iter().zip(&all_duties) {
        let id = &community.id;
        let today = communities::local_date(community, ctx.now)?;
        let law = law::of_community(community)?;

        let mut sorted_polls: Vec<&Poll> = data.polls.iter().collect();
        sorted_polls.sort_by_key(|poll| poll.phase() == Phase::Open);
        let main_poll = sorted_polls.pop();

        let own_chairs = chairs.iter().filter(|(community_id, _)| community_id == id);
        let own_chairs: Vec<&AccountId> = own_chairs.map(|(_, account)| account).collect();
        let chair_account = own_chairs.first().copied().cloned();
        let chair = if chair_account.is_some() {
            ChairState::Joined
        } else if with_invited_chair
            .iter()
            .flatten()
            .any(|invited_community| invited_community == id)
        {
            ChairState::Invited
        } else {
            ChairState::Missing
        };

        let roll_total = rolls
            .iter()
            .find(|roll| roll.community_id == *id)
            .map(rolls::read_total)
            .transpose()?;
        let issues = all_issues.remove(id).unwrap_or_default();
        let proposals =
            data.term.iter().flat_map(|stored_term| stored_term.term.open_proposals(today));
        let proposals: Vec<&Proposal> =
            proposals.filter(|proposal| proposal.waits_for == Side::Street).collect();

        let facts = CommunityFacts {
            now: ctx.now,
            today,
            chair,
            chairs: own_chairs,
            has_roll: roll_total.is_some(),
            polls: &data.polls,
            counts: &counts,
            term: data.term.as_ref(),
            proposal_count: proposals.len(),
            duties: open_duties,
            issues: &issues,
        };
        let tasks = tasks::summarize_tasks(ctx, community, &facts)?;

        let poll_ids = data.polls.iter().map(|poll| &poll.row.id);
        let describe = |poll: &Poll| to_poll_overview(poll, &counts.turnouts);
        rows.push(CommunityOverview {
            id: id.clone(),
            name: community.name.clone(),
            street: community
                .office_id
                .as_ref()
                .and_then(|office| streets.get(office))
                .cloned()
                .unwrap_or_default(),
            owners: roll_total.map(|total| total.people),
            chair,
            chair_account,
            poll: main_poll.map(describe).transpose()?,
            other_polls: sorted_polls.into_iter().rev().map(describe).collect::<Result<_>>()?,
            has_unanswered_filing: poll_ids
                .clone()
                .any(|poll| counts.unanswered_filings.contains(poll)),
            objection_count: poll_ids.clone().filter_map(|poll| counts.objections.get(poll)).sum(),
            poll_with_objections: poll_ids
                .filter(|poll| counts.objections.contains_key(*poll))
                .min()
                .cloned(),
            deadlines: list_deadlines(&facts, &tasks, &proposals, ctx.now)?,
            term_ends_on: data.term.as_ref().map(|stored_term| stored_term.term.ends_on()),
            committee_problem: data
                .term
                .as_ref()
                .and_then(|stored_term| find_committee_problem(&stored_term.term, law, today)),
            today,
            tasks,
        });
    }

    Ok(rows)
}

fn find_committee_problem(term: &Term, law: &Law, today: Date) -> Option<CommitteeProblem> {
    if term.has_ended(today) {
        Some(CommitteeProblem::OutOfOffice)
    } else {
        term.lacks_members(law).then_some(CommitteeProblem::TooFewMembers)
    }
}

fn to_poll_overview(poll: &Poll, turnouts: &[TurnoutRow]) -> Result<PollOverview> {
    let row = turnouts.iter().find(|row| row.poll_id == poll.row.id && poll.phase() >= Phase::Open);
    let turnout = row.map(Turnout::from_row).transpose()?;

    Ok(PollOverview {
        id: poll.row.id.clone(),
        title: poll.title_with_scope(),
        phase: poll.phase(),
        stages: tasks::count_stages(poll),
        has_decided_nothing: poll.has_decided_nothing(),
        turnout,
    })
}

fn list_deadlines(
    facts: &CommunityFacts<'_>,
    tasks: &[Task],
    proposals: &[&Proposal],
    now: Timestamp,
) -> Result<Vec<Deadline>> {
    let open_duties = facts.duties.iter().map(|open_duty| {
        let poll = facts.polls.iter().find(|poll| poll.row.id.as_str() == open_duty.subject);
        (open_duty.duty, open_duty.due.value, poll.map(|poll| poll.row.id.clone()))
    });
    let issue_day =
        tasks.iter().filter(|task| task.area == Area::Issue).filter_map(|task| task.due).min();
    let mut deadlines: Vec<Deadline> = open_duties
        .chain(issue_day.map(|day| (Duty::AnswerIssue, day, None)))
        .map(|(duty, day, poll)| Deadline {
            kind: DeadlineKind::Duty(duty),
            day,
            is_overdue: day < facts.today,
            poll,
        })
        .collect();

    for poll in facts.polls {
        deadlines.extend(find_next_poll_deadline(poll, now)?);
    }

    let last_day = proposals.iter().copied().filter_map(Proposal::last_day).min();
    deadlines.extend(last_day.map(|day| Deadline {
        kind: DeadlineKind::TermProposal,
        day,
        is_overdue: false,
        poll: None,
    }));

    deadlines.sort_by_key(|deadline| deadline.day);
    Ok(deadlines)
}

/// The poll's next scheduled date: the start or end of voting, or the end of a publication period.
/// Other deadlines after the count are listed as duties.
fn find_next_poll_deadline(poll: &Poll, now: Timestamp) -> Result<Option<Deadline>> {
    // The end of a period is exclusive, and usually midnight.
    let last_moment = tasks::backlogs::current_period_end(poll, now).map(Timestamp::just_before);
    let to_deadline =
        |kind, day, is_overdue| Deadline { kind, day, is_overdue, poll: Some(poll.row.id.clone()) };
    if let Some(day) = poll.find_expected_start(now) {
        return Ok(Some(to_deadline(DeadlineKind::VotingBegins, day, false)));
    }

    let (kind, at) = match poll.phase() {
        Phase::Announced => {
            (DeadlineKind::VotingBegins, poll.announcement().map(|announcement| announcement.opens))
        }
        Phase::Open => (DeadlineKind::VotingEnds, last_moment),
        Phase::RollPublished | Phase::CandidatesPublished | Phase::Published => {
            (DeadlineKind::PublicationEnds, last_moment)
        }
        _ => return Ok(None),
    };

    let Some(at) = at else { return Ok(None) };
    let is_overdue = at + OPENING_GRACE < now;
    Ok(Some(to_deadline(kind, polls::local_day(poll, at)?, is_overdue)))
}
