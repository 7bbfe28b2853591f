//! Decides who may propose and confirm a ruling.

use yepiao_store::accounts::{account, audit as audit_rows, membership};
use yepiao_store::voting::poll_staff;

use crate::accounts::offices;
use crate::accounts::two_people::{Person, TwoPeople};
use crate::voting::balloting::casting::independence::is_impartial;
use crate::voting::balloting::findings;
use crate::voting::convening::nominations::NomineeNames;
use crate::voting::convening::prelude::*;
use crate::voting::results::rulings::answers::list_answers;
use crate::voting::results::rulings::{Ruling, RulingKind, RulingState, oversight};

/// How long a proposed recount waits for a supervisor.
const SUPERVISOR_WAIT: TimeDelta = TimeDelta::days(7);

/// Which people a ruling needs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Requirement {
    /// Two of the staff, including a supervisor if there is one.
    Staff,
    /// Any two of the staff, because no supervisor has answered in time.
    Unsupervised,
    /// Two of the staff who did not raise the doubt themselves.
    Uninvolved,
    /// Somebody who can vouch for an order: a supervisor or, if there is none, the operator.
    Authority,
}

impl Requirement {
    pub(super) fn of(kind: RulingKind, revokes: Option<i64>, rulings: &[Ruling]) -> Self {
        let revokes_order = rulings.iter().any(|ruling| {
            Some(ruling.number) == revokes && ruling.proposal.kind == RulingKind::Order
        });
        match kind {
            RulingKind::Annul => Self::Uninvolved,
            RulingKind::Order => Self::Authority,
            RulingKind::Revoke if revokes_order => Self::Authority,
            _ => Self::Staff,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Capacity {
    Chair,
    Colleague,
    Supervisor,
    Operator,
}

struct Member {
    person: Person,
    capacities: Vec<Capacity>,
    has_conflict: bool,
    has_raised_doubt: bool,
}

impl Member {
    fn is(&self, capacity: Capacity) -> bool {
        self.capacities.contains(&capacity)
    }

    fn check(&self, requirement: Requirement) -> Result<(), Refusal> {
        if self.capacities == [Capacity::Operator] && requirement != Requirement::Authority {
            return Err(Refusal::Forbidden);
        }
        if self.has_conflict {
            return Err(Refusal::RulingConflict);
        }
        if self.has_raised_doubt && requirement == Requirement::Uninvolved {
            return Err(Refusal::OwnDoubt);
        }
        Ok(())
    }
}

/// Everybody who has a say in a poll's rulings.
pub(super) struct Panel {
    members: Vec<Member>,
    /// The supervisors whom the chair removed, or whose password she reset, after publication.
    locked_out: BTreeSet<AccountId>,
}

impl Panel {
    pub(super) fn load(ctx: &mut Context<'_>, poll: &Poll) -> Result<Self> {
        let doubters = list_doubters(ctx, poll)?;
        let mut members = Vec::new();
        for (account, capacities) in list_capacities(ctx, poll)? {
            let person = poll.identify(ctx, &account)?;
            members.push(Member {
                has_conflict: has_conflict(ctx, poll, &person)?,
                has_raised_doubt: doubters.iter().any(|doubter| doubter.is_linked_to(&person)),
                person,
                capacities,
            });
        }
        Ok(Self { members, locked_out: oversight::list_locked_out_supervisors(ctx, poll)? })
    }

    /// Returns whom an open proposal needs at this time.
    pub(super) fn requirement_at(
        &self,
        ruling: &Ruling,
        rulings: &[Ruling],
        now: Timestamp,
    ) -> Requirement {
        if self.find_end_of_wait(ruling, rulings).is_some_and(|end| end <= now) {
            return Requirement::Unsupervised;
        }
        Requirement::of(ruling.proposal.kind, ruling.proposal.revokes, rulings)
    }

    /// Returns when a proposal stops waiting for a supervisor. Only a recount does, because it
    /// leaves the decision to the ballots. A supervisor says no by proposing something else.
    pub(super) fn find_end_of_wait(
        &self,
        ruling: &Ruling,
        rulings: &[Ruling],
    ) -> Option<Timestamp> {
        let supervisors = self.list_overseers(Requirement::Staff);
        let could_answer = self.locked_out.iter().all(|account| supervisors.contains(&account));
        let has_answered = rulings.iter().any(|other| {
            other.state == RulingState::Proposed
                && other.number > ruling.number
                && supervisors.contains(&other.proposed_by.account())
        });

        let can_end = ruling.proposal.kind == RulingKind::Recount && could_answer && !has_answered;
        can_end.then_some(ruling.proposed_at + SUPERVISOR_WAIT)
    }

    /// Returns the person behind an account, if they may take part in such a ruling.
    pub(super) fn admit(
        &self,
        account: &AccountId,
        requirement: Requirement,
    ) -> Result<&Person, Refusal> {
        let member = self.members.iter().find(|member| member.person.account() == account);
        let member = member.ok_or(Refusal::NotServing)?;
        member.check(requirement)?;
        Ok(&member.person)
    }

    /// Whether somebody who acted earlier could still take part in such a ruling.
    pub(super) fn qualifies(&self, person: &Person, requirement: Requirement) -> bool {
        self.admit(person.account(), requirement).is_ok()
    }

    /// Checks that `account` may confirm what `proposer` proposed. Both must qualify now.
    pub(super) fn pair(
        &self,
        proposer: &Person,
        account: &AccountId,
        requirement: Requirement,
    ) -> Result<TwoPeople, Refusal> {
        if !self.qualifies(proposer, requirement) {
            return Err(Refusal::RulingNotPossible);
        }

        let people =
            TwoPeople::for_ruling(proposer.clone(), self.admit(account, requirement)?.clone())?;

        if self.needs_overseer(proposer, requirement)
            && !self.list_overseers(requirement).contains(&account)
        {
            return Err(Refusal::SupervisorMustRule);
        }
        Ok(people)
    }

    /// Whether only an overseer can confirm what `proposer` proposed.
    pub(super) fn needs_overseer(&self, proposer: &Person, requirement: Requirement) -> bool {
        let overseers = self.list_overseers(requirement);
        let is_overseen = match requirement {
            Requirement::Unsupervised => false,
            Requirement::Staff | Requirement::Uninvolved => {
                !overseers.is_empty() || !self.locked_out.is_empty()
            }
            Requirement::Authority => true,
        };
        is_overseen && !overseers.contains(&proposer.account())
    }

    /// Whether any two people could make such a ruling.
    pub(super) fn has_pair(&self, requirement: Requirement) -> bool {
        let mut proposers = self.members.iter().filter(|member| member.check(requirement).is_ok());
        proposers.any(|member| !self.list_confirmers(&member.person, requirement).is_empty())
    }

    /// Lists the names of the people who can confirm what `proposer` proposed.
    pub(super) fn list_confirmers(
        &self,
        proposer: &Person,
        requirement: Requirement,
    ) -> Vec<String> {
        let people = self.members.iter().map(|member| &member.person);
        let eligible =
            people.filter(|person| self.pair(proposer, person.account(), requirement).is_ok());
        eligible.map(|person| person.name().to_owned()).collect()
    }

    /// Lists the accounts of which one has to take part in the ruling.
    pub(super) fn list_overseers(&self, requirement: Requirement) -> Vec<&AccountId> {
        let eligible = || self.members.iter().filter(|member| member.check(requirement).is_ok());
        // A chair must not gain a veto through a supervisor's account that she could be using.
        let may_be_chair = |member: &Member| {
            let mut chairs = self.members.iter().filter(|other| other.is(Capacity::Chair));
            chairs.any(|chair| chair.person.is_linked_to(&member.person))
        };

        let mut overseers: Vec<&Member> = eligible()
            .filter(|member| member.is(Capacity::Supervisor) && !may_be_chair(member))
            .collect();
        if overseers.is_empty()
            && self.locked_out.is_empty()
            && requirement == Requirement::Authority
        {
            overseers.extend(eligible().filter(|member| member.is(Capacity::Operator)));
        }
        overseers.into_iter().map(|member| member.person.account()).collect()
    }
}

fn list_capacities(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<BTreeMap<AccountId, Vec<Capacity>>> {
    let community = &poll.row.community_id;
    let tellers = poll_staff::list_accounts(ctx.conn, &poll.row.id, Role::Teller)?;

    let mut accounts: BTreeMap<AccountId, Vec<Capacity>> = BTreeMap::new();
    for row in membership::page(ctx.conn, community, StaffCursor::START, i64::MAX)? {
        let capacity = match row.membership.role {
            Role::Chair => Capacity::Chair,
            Role::Supervisor => Capacity::Supervisor,
            Role::Member => Capacity::Colleague,
            Role::Teller if tellers.contains(&row.membership.account_id) => Capacity::Colleague,
            Role::Teller | Role::Canvasser | Role::Auditor => continue,
        };
        accounts.entry(row.membership.account_id).or_default().push(capacity);
    }
    for account in offices::list_supervising_staff(ctx, community)? {
        accounts.entry(account).or_default().push(Capacity::Supervisor);
    }
    for operator in account::operators(ctx.conn)? {
        accounts.entry(operator.id).or_default().push(Capacity::Operator);
    }
    Ok(accounts)
}

/// Whether anybody who could be using the account has an interest in the outcome.
fn has_conflict(ctx: &mut Context<'_>, poll: &Poll, person: &Person) -> Result<bool> {
    let person = person.with_all_links();
    Ok(!is_impartial(ctx, poll, &person)?
        || NomineeNames::load(ctx, poll)?.may_include(ctx, poll, &person)?)
}

/// Lists who voided a ballot or upheld an objection that casts doubt on the result.
///
/// Excluding a late box does not count. That already took two people, and barring both would leave
/// a team of three unable to annul the result.
fn list_doubters(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Person>> {
    let mut doubters = Vec::new();
    let action = Action::BallotVoided.as_str();
    for entry in
        audit_rows::list_actions_on(ctx.conn, &poll.row.community_id, action, &poll.row.id)?
    {
        if let Some(account) = &entry.account_id {
            doubters.push(poll.identify_at(ctx, account, entry.at)?);
        }
    }

    let mut upheld = findings::list_upheld(ctx, poll)?;
    upheld.retain(|objection| objection.miscount || !objection.voters.is_empty());
    for answer in list_answers(ctx, poll)? {
        if !answer.is_rejection && upheld.iter().any(|one| one.number == answer.objection) {
            doubters.push(poll.identify_at(ctx, &answer.by, answer.at)?);
        }
    }
    Ok(doubters)
}

/// Checks that an account may count in a recount. Anybody who may rule can, because a team of three
/// has no third teller.
pub(crate) fn check_may_recount(
    ctx: &mut Context<'_>,
    poll: &Poll,
    account: &AccountId,
) -> Result<Person> {
    Ok(Panel::load(ctx, poll)?.admit(account, Requirement::Staff)?.clone())
}

/// Lists the staff who have no interest in the outcome, and so can vouch for a colleague.
pub(crate) fn list_impartial(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Person>> {
    let mut people = Vec::new();
    for (account, capacities) in list_capacities(ctx, poll)? {
        let person = poll.identify(ctx, &account)?;
        if capacities != [Capacity::Operator] && !has_conflict(ctx, poll, &person)? {
            people.push(person);
        }
    }
    Ok(people)
}

pub(crate) fn is_on_panel(ctx: &mut Context<'_>, poll: &Poll, account: &AccountId) -> Result<bool> {
    Ok(list_capacities(ctx, poll)?.contains_key(account))
}
