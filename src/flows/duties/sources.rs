//! The events that bring duties: polls, the term, meetings, petitions, the company's contract and periods of accounts.

use jiff::civil::Date;

use crate::assembly::course::{LegalPeriod, Phase};
use crate::assembly::duties::{Duty, Event, Law, Offset, find_law, list_ended_periods};
use crate::assembly::meeting::words;
use crate::assembly::notice::draft::spoken;
use crate::assembly::term::TermDuty;
use crate::election::rules::Ruled;
use crate::flows::committee::{self, StoredTerm};
use crate::flows::duties::{OpenDuty, cite_rule};
use crate::flows::polls::{self, Poll};
use crate::flows::{Context, Result, board, communities, meetings, terms};
use crate::store::community::Community;
use crate::store::meeting::{self, MeetingState};
use crate::store::petition::{self, PetitionRow};

/// How long before their last day the duties are shown that no recent event has brought.
const RENEWAL_LEAD: Offset = Offset::Days(60);
const MEETING_LEAD: Offset = Offset::Days(21);
/// A vote takes about two months from its roll to its result.
const CONTRACT_LEAD: Offset = Offset::Days(90);

/// The duties that a poll's result brings. A poll keeps the periods of its own rules, which its other screens show too.
pub(crate) fn list_poll_duties(law: &Law, poll: &Poll) -> Result<Vec<OpenDuty>> {
    let mut open = Vec::new();
    if !matches!(poll.phase(), Phase::Counted | Phase::Published | Phase::Final) {
        return Ok(open);
    }
    let (rules, id, title) = (poll.rules.rules(), poll.row.id.as_str(), Some(poll.title_with_extent()));
    let of_rules = |duty: Duty, due: Ruled<Date>| OpenDuty { duty, subject: id.to_owned(), about: title.clone(), due };
    for dates in poll.timetable() {
        let last_day = dates.ends.ok().map(|(day, _)| day);
        if dates.period == LegalPeriod::ResultPublish && poll.phase() == Phase::Counted {
            open.extend(last_day.map(|day| of_rules(Duty::PostResult, cite_rule(&rules.result_publish_days, day, true))));
        } else if dates.period == LegalPeriod::Filing && poll.phase() != Phase::Counted {
            // The statutes' period of filing is that of an elected committee.
            let elects = poll.election().is_some();
            let decided_on = polls::local_day(poll, dates.began)?;
            let report = OpenDuty::new(law, Duty::ReportDecision, decided_on, id, title.clone()).filter(|_| !elects);
            open.extend(
                report.or_else(|| last_day.map(|day| of_rules(Duty::FileResult, cite_rule(&rules.filing_days, day, elects)))),
            );
        }
    }
    Ok(open)
}

/// The duties of an estate's committee that the facts leave open.
pub(super) fn collect(
    ctx: &mut Context<'_>,
    estate: &Community,
    (law, today): (&Law, Date),
    ticks: &[(String, String)],
) -> Result<Vec<OpenDuty>> {
    let mut open = list_petition_duties(estate, &petition::list_handed_in(ctx.conn, &estate.id)?)?;
    open.extend(find_contract_duty(ctx, &estate.id, law, today)?);
    let Some(stored) = committee::find_current(ctx, &estate.id)? else { return Ok(open) };
    open.extend(list_term_duties(ctx, &stored, law, today)?);
    open.extend(list_meeting_duties(ctx, &stored, law, today)?);
    open.extend(find_accounts_duty(ctx, &stored, (law, today), ticks)?);
    Ok(open)
}

/// A petition keeps the law of the place in which it began.
pub(super) fn list_petition_duties(estate: &Community, handed_in: &[PetitionRow]) -> Result<Vec<OpenDuty>> {
    let mut open = Vec::new();
    for row in handed_in {
        let Some((law, at)) = find_law(&row.place).zip(row.handed_in_at) else { continue };
        let day = communities::local_date(estate, at)?;
        open.extend(OpenDuty::new(law, row.kind.duty(), day, &row.id, Some(row.kind.title().to_owned())));
    }
    Ok(open)
}

/// Gives a term's duties their days. A renewal that is far off is left out.
pub(super) fn date_term_duties(stored: &StoredTerm, duties: Vec<TermDuty>, law: &Law, today: Date) -> Vec<OpenDuty> {
    let to_open = |TermDuty { duty, since, event, member }: TermDuty| {
        OpenDuty::new(law, duty, since, event.as_deref().unwrap_or(&stored.id), member)
    };
    let open = duties.into_iter().filter_map(to_open);
    open.filter(|open| open.duty != Duty::BeginRenewal || is_near(open, today, RENEWAL_LEAD)).collect()
}

fn list_term_duties(ctx: &mut Context<'_>, stored: &StoredTerm, law: &Law, today: Date) -> Result<Vec<OpenDuty>> {
    let select = |duties: Vec<TermDuty>| date_term_duties(stored, duties, law, today);
    let open = select(stored.term.list_duties(law, today));
    // The polls are read only where an election that is under way would take a duty off the list.
    let needs_election = open.iter().any(|open| matches!(open.duty, Duty::BeginRenewal | Duty::ElectAnew | Duty::FillSeat));
    Ok(if needs_election { select(terms::list_duties(ctx, stored)?) } else { open })
}

fn is_near(duty: &OpenDuty, today: Date, lead: Offset) -> bool {
    lead.add_to(today).is_none_or(|horizon| duty.due.value <= horizon)
}

fn list_meeting_duties(ctx: &mut Context<'_>, stored: &StoredTerm, law: &Law, today: Date) -> Result<Vec<OpenDuty>> {
    let (mut open, mut latest) = (Vec::new(), stored.term.starts_on);
    for (id, state, day, plan) in meeting::list_plans(ctx.conn, &stored.community, &stored.id)? {
        let day = meetings::parse_stored_day(&day)?;
        let is_open = |duty: &Duty| match (duty, state) {
            (Duty::PostAgenda, MeetingState::Draft) | (Duty::TellResidents, MeetingState::Called) => today <= day,
            (Duty::PostResolutions, MeetingState::Draft) => day < today,
            (Duty::PostResolutions, MeetingState::Called | MeetingState::Held) => day <= today,
            _ => false,
        };
        let duties = law.duties_of(Event::Meeting).map(|(duty, _)| duty).filter(is_open);
        open.extend(duties.filter_map(|duty| OpenDuty::new(law, duty, day, &id, Some(words::title(day)))));
        if matches!(state, MeetingState::Draft | MeetingState::Called)
            && let Some(since) = meetings::parse_stored_plan(&plan)?.demanded_on
        {
            open.extend(OpenDuty::new(law, Duty::DemandedMeeting, since, &id, Some(words::title(day))));
        }
        if state != MeetingState::Cancelled {
            latest = latest.max(day);
        }
    }
    let regular = OpenDuty::new(law, Duty::RegularMeeting, latest, &stored.id, None);
    let is_in_term = |duty: &OpenDuty| !stored.term.has_ended(today.max(duty.due.value));
    open.extend(regular.filter(|duty| is_in_term(duty) && is_near(duty, today, MEETING_LEAD)));
    Ok(open)
}

fn find_contract_duty(ctx: &mut Context<'_>, community: &str, law: &Law, today: Date) -> Result<Option<OpenDuty>> {
    let Some(end) = board::find_contract_end(ctx, community)? else { return Ok(None) };
    let duty = OpenDuty::new(law, Duty::VoteOnContract, end, &end.to_string(), Some(format!("合同{}到期", spoken(end))));
    Ok(duty.filter(|duty| is_near(duty, today, CONTRACT_LEAD)))
}

/// Accounts go on where the last ones end. Without any, only the latest period of the term is asked for, because the earlier
/// ones may have been posted on paper.
fn find_accounts_duty(
    ctx: &mut Context<'_>,
    stored: &StoredTerm,
    (law, today): (&Law, Date),
    ticks: &[(String, String)],
) -> Result<Option<OpenDuty>> {
    let posted_until = board::find_last_accounts(ctx, &stored.community)?.map(|(_, (period, _))| period.until);
    let first_day = posted_until.and_then(|day| day.tomorrow().ok()).unwrap_or(stored.term.starts_on);
    let to_duty = |(from, until): (Date, Date)| {
        OpenDuty::new(law, Duty::PostAccounts, until, &until.to_string(), Some(format!("{}至{}", spoken(from), spoken(until))))
    };
    let mut periods = list_ended_periods(first_day, law.accounts_months.value, today);
    let found = if posted_until.is_some() {
        periods.into_iter().filter_map(to_duty).find(|duty| !duty.is_ticked(ticks))
    } else {
        periods.pop().and_then(to_duty)
    };
    let period = &law.accounts_months;
    Ok(found.map(|duty| OpenDuty { due: cite_accounts(period, duty.due), ..duty }))
}

/// Statutes say how often accounts are posted, and not how soon after a period.
fn cite_accounts(period: &Ruled<u8>, due: Ruled<Date>) -> Ruled<Date> {
    if period.basis == due.basis {
        return due;
    }
    Ruled {
        source: format!("{}（每 {} 个月至少公布一次）；具体日期是{}", period.source, period.value, due.source), ..due
    }
}
