//! Derives duties from the owners' decisions about the property company, the maintenance fund and
//! the community's rules. A decision fulfils the duty to hold the vote and creates follow-up
//! duties.

use yepiao_assembly::board::EntryKind;
use yepiao_assembly::duties::{CompanyDecision, Duty, Offset};
use yepiao_assembly::fund::list_costs;
use yepiao_assembly::notice::Window;
use yepiao_assembly::notice::draft::spoken;
use yepiao_election::outcome::{MatterVerdict, Subject};
use yepiao_election::package::AgendaItem;

use crate::base::prelude::*;
use crate::governance::duties::facts::{Facts, PollFacts};
use crate::governance::duties::{CommunityDay, OpenDuty, Ticks};

/// Long enough for a vote, which takes about two months from publishing the roll to the result.
const CONTRACT_LEAD_TIME: Offset = Offset::Days(90);

/// A proposal that the owners have passed and whose result is final.
struct Decision<'f> {
    /// The id of the poll or the recorded vote.
    source: &'f str,
    subject: Subject,
    /// The name of the chosen option, or the proposal's title if there was no choice of options.
    about: &'f str,
    /// The decision about the property company, or `None` for other subjects.
    company: Option<CompanyDecision>,
    /// The position of the item, if its cost is split among the owners.
    cost_item: Option<usize>,
    /// When the votes were counted.
    at: Timestamp,
}

impl Decision<'_> {
    fn to_duty(&self, day: &CommunityDay<'_>, duty: Duty) -> Result<Option<OpenDuty>> {
        let decided_on = day.date_at(self.at)?;
        Ok(OpenDuty::new(day.law, duty, decided_on, self.source, Some(self.about.to_owned())))
    }
}

/// Lists the decisions from polls and recorded votes, oldest first.
fn list_decisions(facts: &Facts) -> Vec<Decision<'_>> {
    let mut decisions = Vec::new();
    for poll in facts.polls.iter().filter(|poll| !poll.is_running()) {
        let Some(result) = &poll.result else { continue };
        let costs = list_costs(&poll.items, &poll.meaning);
        for (position, item, offer) in poll.list_passed_items() {
            let about = match item {
                AgendaItem::Matter(matter) => &matter.title,
                AgendaItem::Choice(choice) => offer
                    .and_then(|offer| choice.offers.get(offer))
                    .map_or(&choice.title, |offer| &offer.name),
                AgendaItem::Committee(_) => continue,
            };
            let cost_item = costs
                .iter()
                .any(|cost| cost.item == position && cost.offer == offer)
                .then_some(position);
            let subject = item.subject();
            let company = poll.meaning.of_item(position).resolve(item).company_decision;
            let at = result.counted_at;
            decisions.push(Decision { source: &poll.id, subject, about, company, cost_item, at });
        }
    }

    for list in &facts.signed_votes {
        let is_carried = list
            .figures
            .totals
            .as_ref()
            .is_some_and(|totals| totals.verdict == Some(MatterVerdict::Carried));
        if let Some((subject, at)) =
            list.content.subject.zip(list.row.ended_at).filter(|_| is_carried)
        {
            let about = &list.content.title;
            let company = list
                .content
                .company_decision
                .unwrap_or_else(|| CompanyDecision::of_question(about));
            decisions.push(Decision {
                source: &list.row.id,
                subject,
                about,
                company: (subject == Subject::PropertyCompany).then_some(company),
                cost_item: None,
                at,
            });
        }
    }

    decisions.sort_by_key(|decision| decision.at);
    decisions
}

pub(super) fn list_decision_duties(
    day: &CommunityDay<'_>,
    facts: &Facts,
    ticks: &Ticks,
) -> Result<Vec<OpenDuty>> {
    // Decisions made in a rehearsal are not binding.
    let decisions =
        if day.community.rehearsal_of.is_some() { Vec::new() } else { list_decisions(facts) };
    let mut open_duties = list_company_duties(day, facts, &decisions, ticks)?;

    let is_about_rules = |decision: &&Decision<'_>| {
        matches!(decision.subject, Subject::RulesOfProcedure | Subject::ManagementRules)
    };
    let unposted_rules = decisions
        .iter()
        .rfind(is_about_rules)
        .filter(|rules| facts.rules_posted_at < Some(rules.at));
    if let Some(rules) = unposted_rules {
        // One poll can adopt both sets of rules.
        open_duties.extend(
            rules.to_duty(day, Duty::PostRules)?.map(|duty| OpenDuty { about: None, ..duty }),
        );
    }

    for decision in decisions.iter().filter(|decision| decision.subject == Subject::UseOfFund) {
        let Some(item) = decision.cost_item else { continue };
        let mut settlements = facts
            .list_current_entries(EntryKind::Fund)
            .filter_map(|(_, figures)| figures.settlement.as_ref());
        if !settlements.any(|settlement| {
            settlement.poll == decision.source && usize::from(settlement.item) == item
        }) {
            let subject = format!("{}.{item}", decision.source);
            let duty = decision.to_duty(day, Duty::PostSettlement)?;
            open_duties.extend(duty.map(|duty| OpenDuty { subject, ..duty }));
        }
    }

    Ok(open_duties)
}

fn list_company_duties(
    day: &CommunityDay<'_>,
    facts: &Facts,
    decisions: &[Decision<'_>],
    ticks: &Ticks,
) -> Result<Vec<OpenDuty>> {
    let find_last = |predicate: fn(CompanyDecision) -> bool| {
        decisions.iter().rfind(|decision| decision.company.is_some_and(predicate))
    };
    let named = find_last(CompanyDecision::names_company);
    let unnamed = find_last(CompanyDecision::leaves_choice);

    let mut open_duties = Vec::new();
    if let Some(dismissal) = find_last(|meaning| meaning == CompanyDecision::Dismissal) {
        open_duties.extend(dismissal.to_duty(day, Duty::NotifyCompany)?);
    }

    let is_signed = named.is_none_or(|named| has_contract_since(facts, named.at));
    // Ignore contracts that were posted before the owners last chose a company.
    let contract =
        find_contract(facts, named.map_or(Timestamp::MIN, |named| named.at)).filter(|_| is_signed);
    if let Some(named) = named.filter(|_| !is_signed) {
        open_duties.extend(named.to_duty(day, Duty::SignContract)?);
    }

    if let Some(hire) = find_last(|meaning| meaning == CompanyDecision::Hire)
        && facts.company_admitted_at.is_some_and(|at| at < hire.at)
        && let Some(mut duty) = hire.to_duty(day, Duty::ChangeCompanyAccount)?
    {
        // The outgoing company keeps answering owners' issues until the new contract begins.
        let first_day = contract
            .filter(|_| named.is_some_and(|named| named.at == hire.at))
            .map(|period| period.from);
        duty.due.value = duty.due.value.max(first_day.unwrap_or(Date::MIN));
        open_duties.push(duty);
    }

    // Until staff act on an unclassified decision, do not ask for a vote: that decision may already
    // have been the vote.
    let is_newest = |unknown: &&Decision<'_>| {
        named.into_iter().chain(unnamed).all(|known| known.at <= unknown.at)
    };
    if let Some(unknown) = find_last(|meaning| meaning == CompanyDecision::Other).filter(is_newest)
        && !has_contract_since(facts, unknown.at)
        && let Some(duty) =
            unknown.to_duty(day, Duty::FollowDecision)?.filter(|duty| !duty.is_ticked(ticks))
    {
        open_duties.push(duty);
        return Ok(open_duties);
    }

    let undecided = unnamed.filter(|unnamed| {
        named.is_none_or(|named| named.at < unnamed.at) && !has_contract_since(facts, unnamed.at)
    });
    let choice =
        undecided.map(|decision| decision.to_duty(day, Duty::ChooseCompany)).transpose()?.flatten();
    open_duties.extend(find_vote_duty(day, facts, contract, choice));
    Ok(open_duties)
}

/// Returns the duty to hold a vote on the property company. This is `choice` if given, or else the
/// vote that is due before the contract ends.
fn find_vote_duty(
    day: &CommunityDay<'_>,
    facts: &Facts,
    contract: Option<Window>,
    choice: Option<OpenDuty>,
) -> Option<OpenDuty> {
    let is_about_company = |poll: &PollFacts| {
        poll.is_running()
            && poll.is_public
            && poll.items.iter().any(|item| item.subject() == Subject::PropertyCompany)
    };
    let is_list_open = facts.signed_votes.iter().any(|list| {
        list.content.subject == Some(Subject::PropertyCompany) && list.row.ended_at.is_none()
    });
    if is_list_open || facts.polls.iter().any(is_about_company) {
        return None;
    }

    let vote = contract.and_then(|Window { until, .. }| {
        let about = Some(format!("合同{}到期", spoken(until)));
        OpenDuty::new(day.law, Duty::VoteOnContract, until, &until.to_string(), about)
    });

    match (choice, vote) {
        (Some(choice), Some(vote)) if vote.due.value < choice.due.value => {
            Some(OpenDuty { due: vote.due, ..choice })
        }
        (Some(choice), _) => Some(choice),
        (None, vote) => vote.filter(|vote| vote.is_due_within(day.today, CONTRACT_LEAD_TIME)),
    }
}

/// Whether a new contract was posted at or after `since`. Corrections do not count as new.
fn has_contract_since(facts: &Facts, since: Timestamp) -> bool {
    facts
        .list_entries(EntryKind::ServiceContract)
        .any(|(row, _)| row.corrects.is_none() && row.posted_at >= since)
}

/// Returns the latest-ending period among the contracts posted at or after `since`.
fn find_contract(facts: &Facts, since: Timestamp) -> Option<Window> {
    let contracts = facts
        .list_current_entries(EntryKind::ServiceContract)
        .filter(|(row, _)| row.posted_at >= since);
    contracts.filter_map(|(_, figures)| figures.period).max_by_key(|period| period.until)
}
