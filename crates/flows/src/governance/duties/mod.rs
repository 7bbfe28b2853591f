//! A community's open legal duties, each with its deadline and legal source.
//!
//! Duties are computed, not stored; only ticks (marks that a duty is done) are stored. A duty is
//! derived from an event and the local law, and disappears once the data show that it is fulfilled.
//! [`tasks`](crate::upkeep::tasks) includes this list, so it must use a fixed number of SQL
//! statements.

mod decisions;
mod facts;
mod first_meeting;
mod rules;
mod sources;
mod term;

pub(crate) use first_meeting::{defer_first_meeting, reopen_first_meeting};
pub(crate) use rules::find_term_years;
pub use rules::find_unposted_rules;
pub(crate) use sources::list_poll_duties;
use yepiao_assembly::duties::{Duty, Law, Offset};
use yepiao_assembly::notice::Window;
use yepiao_assembly::term::TermDuty;
use yepiao_election::rules::Ruled;
use yepiao_store::TextEnum as _;
use yepiao_store::accounts::community;
use yepiao_store::governance::duty;
use yepiao_store::governance::duty_tick::{self, DutyHolder, DutyTick};
use yepiao_store::governance::petition::{self, PetitionRow};
use yepiao_store::upkeep::task;

use crate::Permission;
use crate::accounts::committee::{self, StoredTerm};
use crate::base::law;
use crate::governance::duties::facts::Facts;
use crate::voting::convening::prelude::*;

/// The duties that one party has marked as done, as pairs of duty and subject.
type Ticks = [(String, String)];

/// A duty that is not done.
#[derive(Debug, Clone)]
pub struct OpenDuty {
    pub duty: Duty,
    /// Identifies the duty's cause: the id of a poll, term, event, meeting, recorded vote or
    /// petition, the end date of a period or contract, or `POLL.ITEM`.
    pub subject: String,
    /// A label for display: a title, a name or a date.
    pub about: Option<String>,
    /// The deadline.
    pub due: Ruled<Date>,
    /// Whether the duty falls on a committee that is elected but whose term has not begun. It has
    /// nowhere to enter a meeting yet, so it marks the duty as done instead.
    pub precedes_term: bool,
}

impl OpenDuty {
    /// Returns `None` if the local law has no such duty.
    fn new(
        law: &Law,
        duty: Duty,
        since: Date,
        subject: &str,
        about: Option<String>,
    ) -> Option<Self> {
        let due = law.duty(duty)?.with_value(law.due(duty, since)?);
        Some(Self { duty, subject: subject.to_owned(), about, due, precedes_term: false })
    }

    /// Whether the duty can be fulfilled outside this service, so that a person has to mark it as
    /// done.
    pub const fn can_be_ticked(&self) -> bool {
        if self.precedes_term {
            return true;
        }

        matches!(
            self.duty,
            Duty::ReportDecision
                | Duty::ReturnPapers
                | Duty::FileChange
                | Duty::TellResidents
                | Duty::VoteOnContract
                | Duty::FormGroup
                | Duty::AnswerPetition
                | Duty::PostAccounts
                | Duty::SignContract
                | Duty::ChangeCompanyAccount
                | Duty::NotifyCompany
                | Duty::ChooseCompany
                | Duty::PostRules
                | Duty::PostSettlement
                | Duty::FollowDecision
        )
    }

    fn applies_to(&self, party: DutyHolder) -> bool {
        match self.duty {
            Duty::FormGroup
            | Duty::AnswerPetition
            | Duty::HandOver
            | Duty::ElectAnew
            | Duty::BeginRenewal => true,
            _ => party == DutyHolder::Committee,
        }
    }

    fn is_due_within(&self, today: Date, lead: Offset) -> bool {
        lead.add_to(today).is_none_or(|horizon| self.due.value <= horizon)
    }

    fn is_ticked(&self, ticks: &Ticks) -> bool {
        ticks.iter().any(|(duty, subject)| duty == self.duty.as_str() && *subject == self.subject)
    }
}

/// A community with its applicable law and current local date.
#[derive(Clone, Copy)]
struct CommunityDay<'e> {
    community: &'e Community,
    law: &'static Law,
    today: Date,
}

impl<'e> CommunityDay<'e> {
    fn new(community: &'e Community, now: Timestamp) -> Result<Self> {
        Ok(Self {
            community,
            law: law::of_community(community)?,
            today: communities::local_date(community, now)?,
        })
    }

    fn date_at(&self, at: Timestamp) -> Result<Date> {
        communities::local_date(self.community, at)
    }
}

fn load_community_facts(
    ctx: &mut Context<'_>,
    community: &Community,
    stored_term: Option<&StoredTerm>,
) -> Result<Facts> {
    Ok(facts::load_facts(ctx, &[(community, stored_term)])?.pop().unwrap_or_default())
}

/// Derives a community's outstanding duties, except those from petitions. `ticks` lists the duties
/// that the committee has marked as done.
fn derive_duties(
    day: &CommunityDay<'_>,
    facts: &Facts,
    stored_term: Option<&StoredTerm>,
    poll_duties: Vec<OpenDuty>,
    ticks: &Ticks,
) -> Result<Vec<OpenDuty>> {
    let mut open_duties = poll_duties;
    open_duties.retain(|open_duty| sources::is_outstanding(open_duty, facts));
    first_meeting::adjust_deadlines(day, facts, &mut open_duties)?;
    open_duties.extend(decisions::list_decision_duties(day, facts, ticks)?);

    if let Some(stored_term) = stored_term {
        // A committee no longer needs a chair once its successors are elected.
        let has_successor =
            facts.polls.iter().any(|poll| poll.is_running() && poll.has_elected_committee());
        let is_needed = |open_duty: &OpenDuty| {
            !(has_successor && matches!(open_duty.duty, Duty::FirstMeeting | Duty::EnterOffices))
        };
        open_duties.extend(
            term::list_term_duties(day, facts, stored_term, ticks)?.into_iter().filter(is_needed),
        );
        open_duties.extend(term::list_meeting_duties(day, facts, stored_term)?);
        open_duties
            .extend(term::find_accounts_duty(day, facts, stored_term, ticks).map(|(_, duty)| duty));
    }
    Ok(open_duties)
}

fn find_duty_holder(access: &CommunityAccess) -> Option<DutyHolder> {
    if access.has_permission(Permission::Prepare) {
        Some(DutyHolder::Committee)
    } else {
        access.roles().contains(&Role::Supervisor).then_some(DutyHolder::Supervisor)
    }
}

/// The caller's open duties in a community, earliest deadline first. The caller passes in the
/// duties of the active polls (`poll_duties`), because it has already loaded those polls.
pub(crate) fn list_open_duties(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    community: &Community,
    poll_duties: Vec<OpenDuty>,
) -> Result<Vec<OpenDuty>> {
    find_duty_holder(access)
        .map_or_else(|| Ok(Vec::new()), |party| list_duties_of(ctx, party, community, poll_duties))
}

/// Lists a party's open duties, regardless of who the caller is.
pub(crate) fn list_duties_of(
    ctx: &mut Context<'_>,
    party: DutyHolder,
    community: &Community,
    poll_duties: Vec<OpenDuty>,
) -> Result<Vec<OpenDuty>> {
    let day = CommunityDay::new(community, ctx.now)?;
    let ticks = duty_tick::list(ctx.conn, &community.id, party)?;
    let stored_term = committee::find_current(ctx, &community.id)?;
    let facts = load_community_facts(ctx, community, stored_term.as_ref())?;
    let mut open_duties = derive_duties(&day, &facts, stored_term.as_ref(), poll_duties, &ticks)?;

    let mut petitions = petition::list_handed_in(ctx.conn, &community.id)?;
    // Only a supervisor can decide whether the committee's poll is the one that the owners asked
    // for.
    if party == DutyHolder::Committee && !petitions.is_empty() {
        let answered = duty::list_answered_petitions(ctx.conn, &community.id)?;
        petitions.retain(|row| !answered.iter().flatten().any(|id| *id == row.id));
    }
    open_duties.extend(sources::list_petition_duties(community, &petitions)?);

    open_duties.retain(|duty| duty.applies_to(party) && !duty.is_ticked(&ticks));
    open_duties.sort_by_key(|duty| (duty.due.value, duty.duty));
    Ok(open_duties)
}

/// Lists a term's own open duties, regardless of their deadlines.
pub fn list_term_duties(ctx: &mut Context<'_>, stored_term: &StoredTerm) -> Result<Vec<TermDuty>> {
    let community = community::by_id(ctx.conn, &stored_term.community)?.ok_or(Error::NotFound)?;
    let facts = load_community_facts(ctx, &community, Some(stored_term))?;
    let ticks = duty_tick::list(ctx.conn, &community.id, DutyHolder::Committee)?;
    let day = CommunityDay::new(&community, ctx.now)?;

    let mut duties = term::list_outstanding(&day, &facts, stored_term, &ticks)?;
    duties.retain(|open_duty| {
        !ticks.iter().any(|(duty, subject)| {
            duty == open_duty.duty.as_str() && open_duty.event.as_ref() == Some(subject)
        })
    });
    Ok(duties)
}

/// The period whose accounts the committee has to post next.
pub fn find_due_accounts(ctx: &mut Context<'_>, community: &Community) -> Result<Option<Window>> {
    let Some(stored_term) = committee::find_current(ctx, &community.id)? else { return Ok(None) };
    let facts = load_community_facts(ctx, community, Some(&stored_term))?;
    let ticks = duty_tick::list(ctx.conn, &community.id, DutyHolder::Committee)?;
    let day = CommunityDay::new(community, ctx.now)?;
    Ok(term::find_accounts_duty(&day, &facts, &stored_term, &ticks).map(|(period, _)| period))
}

/// The data about one community that the overview of a supervising office has already loaded.
pub struct CommunityOverviewData {
    /// The active polls.
    pub polls: Vec<Poll>,
    pub term: Option<StoredTerm>,
    /// The petitions that were submitted.
    pub petitions: Vec<PetitionRow>,
    pub(crate) ticks: Vec<DutyTick>,
}

impl CommunityOverviewData {
    fn list_ticks(&self, party: DutyHolder) -> Vec<(String, String)> {
        self.ticks
            .iter()
            .filter(|tick| tick.party == party)
            .map(|tick| (tick.duty.clone(), tick.subject.clone()))
            .collect()
    }
}

/// The open duties of each community, in the same order. A petition's duty stays open until a
/// supervisor ticks it. For all other duties, the committee's ticks count.
pub(crate) fn list_for_overview(
    ctx: &mut Context<'_>,
    communities: &[(&Community, &CommunityOverviewData)],
) -> Result<Vec<Vec<OpenDuty>>> {
    let with_terms: Vec<_> =
        communities.iter().map(|(community, data)| (*community, data.term.as_ref())).collect();
    let mut lists = Vec::new();
    for ((community, data), facts) in communities.iter().zip(facts::load_facts(ctx, &with_terms)?) {
        let day = CommunityDay::new(community, ctx.now)?;
        let committee_ticks = data.list_ticks(DutyHolder::Committee);
        let supervisor_ticks = data.list_ticks(DutyHolder::Supervisor);

        let poll_duties = data
            .polls
            .iter()
            .map(|poll| list_poll_duties(day.law, poll))
            .collect::<Result<Vec<_>>>()?
            .concat();
        let mut open_duties =
            derive_duties(&day, &facts, data.term.as_ref(), poll_duties, &committee_ticks)?;
        open_duties.retain(|duty| !duty.is_ticked(&committee_ticks));

        let petition_duties = sources::list_petition_duties(community, &data.petitions)?;
        open_duties
            .extend(petition_duties.into_iter().filter(|duty| !duty.is_ticked(&supervisor_ticks)));

        open_duties.sort_by_key(|duty| (duty.due.value, duty.duty));
        lists.push(open_duties);
    }
    Ok(lists)
}

/// Marks a duty as done for the caller's party (committee or supervisor).
pub fn tick_duty(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    duty: &str,
    subject: &str,
) -> Result<()> {
    let party = find_duty_holder(access).ok_or(Refusal::Forbidden)?;
    community::lock(ctx.conn, access.community())?;
    if duty_tick::list(ctx.conn, access.community(), party)?
        .iter()
        .any(|tick| tick.0 == duty && tick.1 == subject)
    {
        return Ok(());
    }

    let community = communities::get(ctx, access)?;
    let is_active_poll = task::active_poll_ids(ctx.conn, &community.id, i64::MAX)?
        .iter()
        .any(|id| id.as_str() == subject);
    let poll_duties = if is_active_poll {
        list_poll_duties(
            law::of_community(&community)?,
            &polls::load(ctx, access, &PollId::new(subject))?,
        )?
    } else {
        Vec::new()
    };

    let open_duties = list_open_duties(ctx, access, &community, poll_duties)?;
    let matching_duty = open_duties
        .iter()
        .find(|open_duty| open_duty.duty.as_str() == duty && open_duty.subject == subject)
        .ok_or(Error::NotFound)?;
    if !matching_duty.can_be_ticked() {
        return Err(Refusal::DutyTakesNoTick.into());
    }

    let ticked_by = access.caller().account.clone();
    let ticked_at = ctx.now;
    let tick = DutyTick {
        community_id: community.id,
        party,
        duty: duty.to_owned(),
        subject: subject.to_owned(),
        ticked_by,
        ticked_at,
    };
    duty_tick::add(ctx.conn, &tick)?;
    log_tick(ctx, access, Action::DutyTicked, matching_duty.duty, subject)
}

/// Reopens a duty that was marked as done by mistake.
pub fn untick_duty(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    duty: &str,
    subject: &str,
) -> Result<()> {
    let party = find_duty_holder(access).ok_or(Refusal::Forbidden)?;
    let duty = Duty::parse(duty).ok_or(Error::NotFound)?;
    if !duty_tick::remove(ctx.conn, access.community(), party, duty.as_str(), subject)? {
        return Err(Error::NotFound);
    }
    log_tick(ctx, access, Action::DutyUnticked, duty, subject)
}

fn log_tick(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    action: Action,
    duty: Duty,
    subject: &str,
) -> Result<()> {
    // Petitions never appear in the audit log.
    if duty.is_about_petition() {
        return Ok(());
    }
    audit::record_in_community(ctx, access, action, subject, &[("duty", duty.as_str().into())])
}
