//! Derives a committee's duties from its term, meetings and financial accounts.

use yepiao_assembly::board::EntryKind;
use yepiao_assembly::duties::{Duty, Event, Offset, list_ended_periods};
use yepiao_assembly::meeting::words;
use yepiao_assembly::notice::Window;
use yepiao_assembly::notice::draft::spoken;
use yepiao_assembly::term::TermDuty;
use yepiao_election::rules::Ruled;
use yepiao_store::governance::meeting::MeetingState;

use crate::accounts::committee::{PollPurpose, StoredTerm};
use crate::base::prelude::*;
use crate::governance::duties::facts::Facts;
use crate::governance::duties::{CommunityDay, OpenDuty, Ticks};
use crate::governance::meetings;

/// How long before its deadline the duty to elect the next committee is shown.
const RENEWAL_LEAD_TIME: Offset = Offset::Days(60);
const MEETING_LEAD_TIME: Offset = Offset::Days(21);

/// Whether a public, running election fulfils the duty.
fn is_covered_by_running_election(facts: &Facts, duty: Duty) -> bool {
    let mut running_polls = facts.polls.iter().filter(|poll| poll.is_running() && poll.is_public);
    running_polls.any(|poll| {
        PollPurpose::of_election(&poll.items).is_some_and(|purpose| purpose.fulfils(duty))
    })
}

/// Lists the term's own outstanding duties, however distant their deadlines are.
pub(super) fn list_outstanding(
    day: &CommunityDay<'_>,
    facts: &Facts,
    stored_term: &StoredTerm,
    ticks: &Ticks,
) -> Result<Vec<TermDuty>> {
    let term = &stored_term.term;
    let mut duties = term.list_duties(day.law, day.today);
    duties.retain(|open_duty| !is_covered_by_running_election(facts, open_duty.duty));

    let election = term.poll.as_deref().and_then(|id| facts.find_poll(&PollId::new(id)));
    let has_minutes = facts
        .meetings
        .iter()
        .any(|row| matches!(row.state, MeetingState::Held | MeetingState::Posted));
    let met_before_term = ticks.iter().any(|(duty, subject)| {
        duty == Duty::FirstMeeting.as_str() && term.poll.as_ref() == Some(subject)
    });
    if let Some(first_meeting) =
        duties.iter_mut().find(|duty| duty.duty == Duty::FirstMeeting && !term.has_lost_director())
    {
        if has_minutes || met_before_term || election.is_some_and(|poll| poll.has_member_list) {
            first_meeting.duty = Duty::EnterOffices;
            first_meeting.since = term.known_since();
        } else if let Some(result) = election.and_then(|poll| poll.result.as_ref()) {
            // The law counts from the election, and the term begins only when its result is final.
            first_meeting.since = day.date_at(result.elected_at)?;
        }
    }
    Ok(duties)
}

/// Lists the term's outstanding duties with their deadlines. The duty to elect the next committee
/// is omitted until its deadline is near.
pub(super) fn list_term_duties(
    day: &CommunityDay<'_>,
    facts: &Facts,
    stored_term: &StoredTerm,
    ticks: &Ticks,
) -> Result<Vec<OpenDuty>> {
    let to_open = |TermDuty { duty, since, event, member }: TermDuty| {
        OpenDuty::new(day.law, duty, since, event.as_deref().unwrap_or(&stored_term.id), member)
    };
    let mut open_duties: Vec<OpenDuty> =
        list_outstanding(day, facts, stored_term, ticks)?.into_iter().filter_map(to_open).collect();
    open_duties.retain(|duty| {
        duty.duty != Duty::BeginRenewal || duty.is_due_within(day.today, RENEWAL_LEAD_TIME)
    });
    Ok(open_duties)
}

pub(super) fn list_meeting_duties(
    day: &CommunityDay<'_>,
    facts: &Facts,
    stored_term: &StoredTerm,
) -> Result<Vec<OpenDuty>> {
    let CommunityDay { law, today, .. } = *day;
    let mut open_duties = Vec::new();
    let mut latest_day = stored_term.term.starts_on;
    for row in &facts.meetings {
        let meets_on = Date::from(row.day);
        let is_open = |duty: &Duty| match (duty, row.state) {
            (Duty::PostAgenda, MeetingState::Draft)
            | (Duty::TellResidents, MeetingState::Called) => today <= meets_on,
            (Duty::PostResolutions, MeetingState::Draft) => meets_on < today,
            (Duty::PostResolutions, MeetingState::Called | MeetingState::Held) => meets_on <= today,
            _ => false,
        };

        let to_duty = |duty: Duty, since: Date| {
            OpenDuty::new(law, duty, since, &row.id, Some(words::title(meets_on)))
        };
        let duties = law.duties_of(Event::Meeting).map(|(duty, _)| duty).filter(is_open);
        open_duties.extend(duties.filter_map(|duty| to_duty(duty, meets_on)));
        if matches!(row.state, MeetingState::Draft | MeetingState::Called)
            && let Some(since) = meetings::parse_stored_plan(&row.plan)?.demanded_on
        {
            open_duties.extend(to_duty(Duty::DemandedMeeting, since));
        }

        if row.state != MeetingState::Cancelled {
            latest_day = latest_day.max(meets_on);
        }
    }

    let regular = OpenDuty::new(law, Duty::RegularMeeting, latest_day, &stored_term.id, None);
    let is_in_term = |duty: &OpenDuty| !stored_term.term.has_ended(today.max(duty.due.value));
    open_duties.extend(
        regular.filter(|duty| is_in_term(duty) && duty.is_due_within(today, MEETING_LEAD_TIME)),
    );
    Ok(open_duties)
}

/// Returns the next financial reporting period and the duty to post its report.
///
/// The period starts where the previous one ended. If no report was ever posted, only the term's
/// latest period is required, because earlier reports may have been posted on paper.
pub(super) fn find_accounts_duty(
    day: &CommunityDay<'_>,
    facts: &Facts,
    stored_term: &StoredTerm,
    ticks: &Ticks,
) -> Option<(Window, OpenDuty)> {
    let posted = facts
        .list_current_entries(EntryKind::Accounts)
        .filter(|(_, figures)| figures.accounts.is_some());
    let posted_until =
        posted.filter_map(|(_, figures)| figures.period).map(|period| period.until).max();
    let first_day =
        posted_until.and_then(|until| until.tomorrow().ok()).unwrap_or(stored_term.term.starts_on);

    let months = &day.law.accounts_months;
    let to_duty = |(from, until): (Date, Date)| {
        let about = format!("{}至{}", spoken(from), spoken(until));
        let duty =
            OpenDuty::new(day.law, Duty::PostAccounts, until, &until.to_string(), Some(about))?;
        let due = cite_accounts_deadline(months, duty.due.clone());
        Some((Window { from, until }, OpenDuty { due, ..duty }))
            .filter(|(_, duty)| !duty.is_ticked(ticks))
    };

    let mut periods = list_ended_periods(first_day, months.value, day.today);
    if posted_until.is_some() {
        periods.into_iter().find_map(to_duty)
    } else {
        periods.pop().and_then(to_duty)
    }
}

/// Cites two sources, because statutes say how often accounts must be posted, but not how soon
/// after a period ends.
fn cite_accounts_deadline(period: &Ruled<u8>, due: Ruled<Date>) -> Ruled<Date> {
    if period.basis == due.basis {
        return due;
    }
    Ruled {
        source: format!(
            "{}（每 {} 个月至少公布一次）；具体日期是{}",
            period.source, period.value, due.source
        ),
        ..due
    }
}
