//! What the law asks of an estate now, each duty with its last day and its article.
//!
//! Nothing is stored but ticks. A duty follows from an event and the table of the estate's place, and is gone once the fact that
//! fulfils it is there. The list is part of [`tasks`](crate::flows::tasks), so it takes a fixed number of statements.

mod sources;

use jiff::civil::Date;
pub(crate) use sources::list_poll_duties;

use crate::assembly::duties::{Duty, Law};
use crate::election::rules::{Basis, Ruled};
use crate::flows::audit::{self, Action};
use crate::flows::committee::{PollPurpose, StoredTerm};
use crate::flows::polls::Poll;
use crate::flows::roles::Role;
use crate::flows::{CommunityAccess, Context, Error, Refusal, Result, Right, communities, law, polls};
use crate::store::community::{self, Community};
use crate::store::duty_tick::{self, Party, Tick};
use crate::store::overview::TickRow;
use crate::store::petition::PetitionRow;
use crate::store::{TextEnum as _, task};

/// A duty that is not done.
#[derive(Debug, Clone)]
pub(crate) struct OpenDuty {
    pub(crate) duty: Duty,
    /// The id of its poll, term, event, meeting or petition, or the last day of its period or contract.
    pub(crate) subject: String,
    /// What people know it by: a title, a name or a day.
    pub(crate) about: Option<String>,
    /// The last day.
    pub(crate) due: Ruled<Date>,
}

impl OpenDuty {
    /// `None` if the place has no such duty.
    fn new(law: &Law, duty: Duty, since: Date, subject: &str, about: Option<String>) -> Option<Self> {
        let row = law.duty(duty)?;
        let due = Ruled { value: law.due(duty, since)?, basis: row.basis, source: row.source.clone() };
        Some(Self { duty, subject: subject.to_owned(), about, due })
    }

    /// Whether it is done outside the program, or can be, so that somebody has to say so.
    pub(crate) const fn takes_tick(&self) -> bool {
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
        )
    }

    fn concerns(&self, party: Party) -> bool {
        match self.duty {
            Duty::FormGroup | Duty::AnswerPetition | Duty::HandOver | Duty::ElectAnew | Duty::BeginRenewal => true,
            _ => party == Party::Committee,
        }
    }

    fn is_ticked(&self, ticks: &[(String, String)]) -> bool {
        ticks.iter().any(|(duty, subject)| duty == self.duty.as_str() && *subject == self.subject)
    }
}

/// A period of a poll's own rules. One that was not read in a statute is called a default.
fn cite_rule<T>(rule: &Ruled<T>, due: Date, applies: bool) -> Ruled<Date> {
    if applies && rule.basis == Basis::L {
        Ruled { value: due, basis: Basis::L, source: rule.source.clone() }
    } else {
        Ruled { value: due, basis: Basis::A, source: "本次表决的规则所定的期限，不是法律规定".to_owned() }
    }
}

fn find_party(access: &CommunityAccess) -> Option<Party> {
    if access.has_right(Right::Prepare) {
        Some(Party::Committee)
    } else {
        access.roles().contains(&Role::Supervisor).then_some(Party::Supervisor)
    }
}

/// The caller's open duties in an estate, the earliest first. `of_polls` are those of its active polls, which the caller
/// has loaded anyway.
pub(crate) fn list(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    estate: &Community,
    of_polls: Vec<OpenDuty>,
) -> Result<Vec<OpenDuty>> {
    let Some(party) = find_party(access) else { return Ok(Vec::new()) };
    let (law, today) = (law::of_community(estate)?, communities::local_date(estate, ctx.now)?);
    let ticks = duty_tick::list(ctx.conn, &estate.id, party)?;
    let mut open = of_polls;
    open.extend(sources::collect(ctx, estate, (law, today), &ticks)?);
    open.retain(|duty| duty.concerns(party) && !duty.is_ticked(&ticks));
    open.sort_by_key(|duty| (duty.due.value, duty.duty));
    Ok(open)
}

/// What an office's overview has read about one estate.
pub(crate) struct EstateFacts {
    /// The active polls.
    pub(crate) polls: Vec<Poll>,
    pub(crate) term: Option<StoredTerm>,
    /// Those that are handed in.
    pub(crate) petitions: Vec<PetitionRow>,
    pub(crate) ticks: Vec<TickRow>,
}

/// The open duties from an estate's polls, term and petitions. A petition stays until the supervisors tick it; the rest is the
/// committee's to do.
pub(crate) fn list_for_overview(estate: &Community, facts: &EstateFacts, today: Date) -> Result<Vec<OpenDuty>> {
    let law = law::of_community(estate)?;
    let mut open = sources::list_petition_duties(estate, &facts.petitions)?;
    for poll in &facts.polls {
        open.extend(list_poll_duties(law, poll)?);
    }
    if let Some(stored) = &facts.term {
        let running = facts.polls.iter().filter(|poll| poll.row.public_since.is_some() && !poll.has_ended());
        let elections: Vec<PollPurpose> = running.filter_map(|poll| PollPurpose::of_election(&poll.items)).collect();
        let mut duties = stored.term.list_duties(law, today);
        duties.retain(|open| !elections.iter().any(|purpose| purpose.fulfils(open.duty)));
        open.extend(sources::date_term_duties(stored, duties, law, today));
    }
    open.retain(|open| {
        let party =
            if matches!(open.duty, Duty::FormGroup | Duty::AnswerPetition) { Party::Supervisor } else { Party::Committee };
        !facts.ticks.iter().any(|tick| tick.party == party && tick.duty == open.duty.as_str() && tick.subject == open.subject)
    });
    Ok(open)
}

/// Takes a duty off the list of the caller's party.
pub(crate) fn tick(ctx: &mut Context<'_>, access: &CommunityAccess, duty: &str, subject: &str) -> Result<()> {
    let party = find_party(access).ok_or(Refusal::Forbidden)?;
    community::lock(ctx.conn, access.community())?;
    if duty_tick::list(ctx.conn, access.community(), party)?.iter().any(|tick| tick.0 == duty && tick.1 == subject) {
        return Ok(());
    }
    let estate = communities::get(ctx, access)?;
    let is_active_poll = task::active_poll_ids(ctx.conn, &estate.id, i64::MAX)?.iter().any(|id| id == subject);
    let of_poll = if is_active_poll {
        list_poll_duties(law::of_community(&estate)?, &polls::load(ctx, access, subject)?)?
    } else {
        Vec::new()
    };
    let open = list(ctx, access, &estate, of_poll)?;
    let found = open.iter().find(|open| open.duty.as_str() == duty && open.subject == subject).ok_or(Error::NotFound)?;
    if !found.takes_tick() {
        return Err(Refusal::DutyTakesNoTick.into());
    }
    let (ticked_by, ticked_at) = (access.caller().account.clone(), ctx.now);
    let tick = Tick { community_id: estate.id, party, duty: duty.to_owned(), subject: subject.to_owned(), ticked_by, ticked_at };
    duty_tick::add(ctx.conn, &tick)?;
    log_tick(ctx, access, Action::DutyTicked, found.duty, subject)
}

/// Puts a duty back that was ticked by mistake.
pub(crate) fn untick(ctx: &mut Context<'_>, access: &CommunityAccess, duty: &str, subject: &str) -> Result<()> {
    let (party, duty) = (find_party(access).ok_or(Refusal::Forbidden)?, Duty::parse(duty).ok_or(Error::NotFound)?);
    if !duty_tick::remove(ctx.conn, access.community(), party, duty.as_str(), subject)? {
        return Err(Error::NotFound);
    }
    log_tick(ctx, access, Action::DutyUnticked, duty, subject)
}

fn log_tick(ctx: &mut Context<'_>, access: &CommunityAccess, action: Action, duty: Duty, subject: &str) -> Result<()> {
    // A petition leaves nothing in the audit log.
    if matches!(duty, Duty::FormGroup | Duty::AnswerPetition) {
        return Ok(());
    }
    audit::record_in_community(ctx, access, action, subject, &[("duty", duty.as_str().into())])
}
