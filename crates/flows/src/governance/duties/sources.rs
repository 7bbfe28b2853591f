//! Derives duties from the results of polls and from petitions.

use yepiao_assembly::course::LegalPeriod;
use yepiao_assembly::duties::{Duty, Law};
use yepiao_assembly::petition::PetitionRules;
use yepiao_assembly::plan::Planner;
use yepiao_election::package::Scope;
use yepiao_election::rules::{Basis, Period, Ruled};
use yepiao_store::governance::petition::PetitionRow;

use crate::governance::duties::OpenDuty;
use crate::governance::duties::facts::Facts;
use crate::voting::convening::prelude::*;

/// Lists the duties that can arise in a poll's current phase.
///
/// [`list_duties_of`](super::list_duties_of) filters out the completed ones. Deadlines come from
/// the poll's own rules, so that they match the poll's other screens.
pub(crate) fn list_poll_duties(law: &Law, poll: &Poll) -> Result<Vec<OpenDuty>> {
    let is_counted = matches!(poll.phase(), Phase::Counted | Phase::Published | Phase::Final);
    let filing = poll.timetable().into_iter().find(|dates| dates.period == LegalPeriod::Filing);
    let Some(filing) = filing.filter(|_| is_counted) else { return Ok(Vec::new()) };

    let rules = poll.rules.rules();
    let id = &poll.row.id;
    let title = Some(poll.title_with_scope());
    let counted_on = polls::local_day(poll, Timestamp::from_millis(filing.began))?;
    let by_rule = |duty: Duty, rule: &Ruled<Period>, is_statutory: bool| {
        // If the year's holidays are unknown, this is the earliest day on which the period can end.
        let last_day = Planner::new(rules).last_day(counted_on, rule.value).ok()?;
        let due = cite_poll_rule(rule, last_day, is_statutory);
        Some(OpenDuty {
            duty,
            subject: id.to_string(),
            about: title.clone(),
            due,
            precedes_term: false,
        })
    };

    if poll.phase() == Phase::Counted {
        return Ok(Vec::from_iter(by_rule(Duty::PostResult, &rules.result_publish_days, true)));
    }
    if poll.has_decided_nothing() {
        return Ok(Vec::new());
    }

    // The statutory filing period applies only where a committee is elected.
    let election = poll.election().filter(|_| !poll.has_elected_nobody());
    let report = OpenDuty::new(law, Duty::ReportDecision, counted_on, id, title.clone())
        .filter(|_| election.is_none());
    let filing =
        report.or_else(|| by_rule(Duty::FileResult, &rules.filing_days, election.is_some()));

    // Once the result is final, the new term has this duty.
    let awaits_term = poll.phase() == Phase::Published
        && election.is_some_and(|election| election.scope == Scope::Whole);
    let first_meeting = OpenDuty::new(law, Duty::FirstMeeting, counted_on, id, None)
        .filter(|_| awaits_term)
        .map(|duty| OpenDuty { precedes_term: true, ..duty });
    Ok(filing.into_iter().chain(first_meeting).collect())
}

/// Whether a duty from [`list_poll_duties`] applies to the poll's result and is still outstanding.
pub(super) fn is_outstanding(open_duty: &OpenDuty, facts: &Facts) -> bool {
    let Some(poll) = facts.find_poll(&PollId::new(&open_duty.subject)) else { return false };
    match open_duty.duty {
        Duty::FileResult | Duty::ReportDecision => !poll.is_handed_in,
        Duty::FirstMeeting => poll.has_elected_committee() && !poll.has_member_list,
        _ => true,
    }
}

/// Attaches a source to a deadline from a poll's own rules. Unless a statute sets the period, the
/// source says that it is not a legal requirement.
fn cite_poll_rule<T>(rule: &Ruled<T>, due: Date, applies: bool) -> Ruled<Date> {
    if applies && rule.basis == Basis::L {
        Ruled { value: due, basis: Basis::L, source: rule.source.clone() }
    } else {
        Ruled {
            value: due,
            basis: Basis::A,
            source: "本次表决的规则所定的期限，不是法律规定".to_owned(),
        }
    }
}

/// The duties to answer petitions. Each petition uses the local law that applied when it began.
pub(super) fn list_petition_duties(
    community: &Community,
    handed_in: &[PetitionRow],
) -> Result<Vec<OpenDuty>> {
    let mut open_duties = Vec::new();
    for row in handed_in {
        let Some(at) = row.handed_in_at else { continue };
        let rules: PetitionRules = column::from_json("petitions.rules", &row.rules)?;
        let Some(due) = rules.due(communities::local_date(community, at)?) else { continue };
        let about = Some(row.kind.title().to_owned());
        open_duties.push(OpenDuty {
            duty: row.kind.duty(),
            subject: row.id.to_string(),
            about,
            due,
            precedes_term: false,
        });
    }
    Ok(open_duties)
}
