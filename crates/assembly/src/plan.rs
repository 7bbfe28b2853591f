//! The proposed calendar of a poll, from the day its preparatory group is formed until the result
//! is filed.
//!
//! The plan is computed from the poll's history and today's date, so it moves when a step is
//! delayed. It allows time for posting each notice, because a legal period starts only when every
//! location has it. If a year's holidays are unknown, only weekends count as non-working days and
//! the dates are provisional.

use std::collections::BTreeMap;

use jiff::Span;
use jiff::civil::{Date, Weekday};
use yepiao_election::rules::{Calendar, CalendarFault, DayUnit, Holiday, Period, Rules};
use yepiao_election::time::{DAY_MS, HOUR_MS};

use crate::course::Phase;

/// The days allowed for posting a step's notice at every location.
pub const POSTING_DAYS: i64 = 2;
/// Up to this many voters, one person can reach every board and every door in a day.
pub const SMALL_COMMUNITY_VOTERS: u64 = 100;
/// A preparatory group with a shorter time limit gets the faster schedule.
const AMPLE_GROUP_DAYS: u16 = 90;
/// A voting period that covers three weekends, from a Saturday to a Sunday.
const VOTING_DAYS: i64 = 16;
/// The shortest proposed voting period. Reaching two-thirds turnout takes two rounds of canvassing.
pub const MIN_VOTING_DAYS: i64 = 10;
/// Many owners are away during a holiday of at least this many days.
const LONG_HOLIDAY_DAYS: i64 = 5;
/// Voting is planned around holidays of this length: the Spring Festival and National Day.
const GOLDEN_WEEK_DAYS: i64 = 7;
/// Voting opens and closes during office hours. Both times are offsets from midnight.
const OPENS_AT: i64 = 9 * HOUR_MS;
const CLOSES_AT: i64 = 17 * HOUR_MS;

/// The days allowed for steps that have no legal period.
struct Pace {
    /// From the forming of the group to the publication of the roll.
    roll: i64,
    /// The nomination period, including the days for posting.
    nomination: u16,
    /// For reviewing the last nominations.
    review: i64,
}

/// What has happened in a poll. All days are local.
#[derive(Debug, Clone, Default)]
pub struct History {
    pub today: Date,
    /// When the preparatory group was formed.
    pub formed: Option<Date>,
    /// Whether the community already has a roll, so that no time is needed to prepare one.
    pub has_roll: bool,
    /// The latest start of voting that meets the petition's deadline.
    pub petition_limit: Option<Date>,
    /// Whether a committee is elected.
    pub elects: bool,
    /// The number of voters on the roll, if it is known.
    pub voters: Option<u64>,
    /// The date on which each state was reached.
    pub reached: BTreeMap<Phase, Date>,
    /// When the current phase's notice was posted at its last location.
    pub posted: Option<Date>,
    /// The last day for nominations, once it is fixed.
    pub nomination_until: Option<Date>,
    /// The announced beginning and the end of the voting, UTC milliseconds.
    pub voting: Option<(i64, i64)>,
}

impl History {
    /// The history of a poll that is still a draft.
    pub fn new(today: Date, formed: Option<Date>, elects: bool) -> Self {
        Self { today, formed, elects, ..Self::default() }
    }

    fn is_small_election(&self) -> bool {
        self.elects && self.voters.is_some_and(|voters| voters <= SMALL_COMMUNITY_VOTERS)
    }

    /// How many days after reaching this state its notices should be posted everywhere.
    pub fn posting_days(&self, phase: Phase) -> i64 {
        match phase {
            _ if !self.is_small_election() => POSTING_DAYS,
            // A late meeting notice blocks voting, whereas other late notices only delay the plan.
            Phase::Announced => 1,
            _ => 0,
        }
    }
}

/// A poll state with its actual or planned dates.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Stage {
    pub phase: Phase,
    /// The day on which it was reached, or is planned to be.
    pub from: Date,
    /// The last day for putting up its notice.
    pub post_by: Option<Date>,
    /// The last day of the stage, or the deadline for filing. `None` for completed stages.
    pub until: Option<Date>,
    /// Whether any date falls in a year whose holidays are unknown.
    pub is_provisional: bool,
}

/// A voting period.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Voting {
    /// The opening time, in UTC milliseconds.
    pub opens: i64,
    /// The exclusive closing time, in UTC milliseconds.
    pub closes: i64,
}

/// Computes dates under a rule set, even for years whose holidays are unknown.
pub struct Planner<'r> {
    rules: &'r Rules,
}

/// Adds calendar days to a date.
pub fn add_days(day: Date, days: i64) -> Result<Date, CalendarFault> {
    let sum = Span::new().try_days(days).and_then(|span| day.checked_add(span));
    sum.ok().ok_or(CalendarFault::OutOfRange)
}

/// Finds a holiday of at least `days` days that overlaps the period from `first` to `last`.
fn find_holiday(calendar: &Calendar, first: Date, last: Date, days: i64) -> Option<&Holiday> {
    let is_long_enough = |holiday: &&Holiday| {
        add_days(holiday.from, days.saturating_sub(1)).is_ok_and(|day| day <= holiday.to)
    };
    let mut holidays = calendar.holidays.iter().filter(is_long_enough);
    holidays.find(|holiday| holiday.from <= last && first <= holiday.to)
}

/// Finds a holiday that would keep many owners away during part of this period.
pub fn find_long_holiday(calendar: &Calendar, first: Date, last: Date) -> Option<&Holiday> {
    find_holiday(calendar, first, last, LONG_HOLIDAY_DAYS)
}

/// Adds a week to a voting period that overlaps a holiday of five days or more, when many owners
/// are away. Adds a second week if the period would still lie entirely within the holiday.
pub(crate) fn lengthen_for_holidays(
    calendar: &Calendar,
    first: Date,
    days: i64,
) -> Result<i64, CalendarFault> {
    let last = add_days(first, days.saturating_sub(1))?;
    let Some(holiday) = find_long_holiday(calendar, first, last) else { return Ok(days) };

    let stays_within = holiday.from <= first && add_days(last, 7)? <= holiday.to;
    Ok(days.saturating_add(if stays_within { 14 } else { 7 }))
}

impl<'r> Planner<'r> {
    pub const fn new(rules: &'r Rules) -> Self {
        Self { rules }
    }

    const fn calendar(&self) -> &Calendar {
        &self.rules.calendar.value
    }

    fn pace(&self, history: &History) -> Pace {
        if history.is_small_election() || self.rules.prep_limit_days.value.count < AMPLE_GROUP_DAYS
        {
            Pace { roll: 0, nomination: 7, review: 0 }
        } else {
            Pace { roll: 3, nomination: 10, review: 2 }
        }
    }

    /// The last day of a period that begins on `start`.
    pub fn last_day(&self, start: Date, period: Period) -> Result<Date, CalendarFault> {
        self.calendar().provisional_last_day(start, period)
    }

    /// The deadline for holding the assembly, given when the preparatory group was formed.
    pub fn group_limit(&self, formed: Date) -> Result<Date, CalendarFault> {
        self.last_day(formed, self.rules.prep_limit_days.value)
    }

    /// The last day for nominations if the call for candidates is published on this day.
    pub fn nomination_until(&self, called: Date, history: &History) -> Result<Date, CalendarFault> {
        self.last_day(called, Period { count: self.pace(history).nomination, unit: DayUnit::Days })
    }

    /// The deadline for posting the meeting notice if voting starts at `opens`. It may be in the
    /// past.
    pub fn post_meeting_by(&self, opens: i64) -> Result<Date, CalendarFault> {
        self.find_last_start(self.calendar().date_at(opens)?, self.rules.notice_days.value)
    }

    /// The last day on which a period can begin if it is to be over before `next`.
    fn find_last_start(&self, next: Date, period: Period) -> Result<Date, CalendarFault> {
        let mut day = add_days(next, i64::from(period.count).saturating_neg())?;
        while self.last_day(day, period)? >= next {
            day = add_days(day, -1)?;
        }
        Ok(day)
    }

    /// The first day on which voting can open if the notice is posted on this day.
    pub fn find_earliest_voting(&self, posted: Date) -> Result<Date, CalendarFault> {
        add_days(self.last_day(posted, self.rules.notice_days.value)?, 1)
    }

    /// The holiday that lengthens the notice period of a meeting that is announced on this day.
    pub fn find_notice_holiday(&self, announced: Date) -> Option<&Holiday> {
        self.calendar().find_delaying_holiday(
            add_days(announced, POSTING_DAYS).ok()?,
            self.rules.notice_days.value,
        )
    }

    /// The last day to reach a state and post its notice while still meeting the petition's
    /// deadline. Returns `None` without a petition, or for voting and later states.
    pub fn find_petition_day(
        &self,
        phase: Phase,
        history: &History,
    ) -> Result<Option<Date>, CalendarFault> {
        let Some(limit) = history.petition_limit else { return Ok(None) };
        let roll_period = self.rules.roll_publish_days.value;
        let announced = self.find_last_start(limit, self.rules.notice_days.value)?;
        if !history.elects && phase == Phase::RollPublished {
            return self.find_last_start(announced, roll_period).map(Some);
        }

        let pace = self.pace(history);
        let candidates =
            self.find_last_start(announced, self.rules.candidate_publish_days.value)?;
        let reviews = add_days(candidates, pace.review.saturating_neg())?;

        Ok(match phase {
            Phase::Announced => Some(announced),
            Phase::CandidatesPublished => Some(candidates),
            Phase::Nominating => Some(reviews),
            Phase::RollPublished => {
                let nomination = Period { count: pace.nomination, unit: DayUnit::Days };
                let call = self.find_last_start(reviews, nomination)?;
                Some(call.min(self.find_last_start(reviews, roll_period)?))
            }
            _ => None,
        })
    }

    /// The posting deadline for a state reached on `from`. Spare days are dropped only to meet a
    /// petition's deadline.
    pub fn post_notice_by(
        &self,
        phase: Phase,
        from: Date,
        history: &History,
    ) -> Result<Date, CalendarFault> {
        let usual = add_days(from, history.posting_days(phase))?;
        Ok(self
            .find_petition_day(phase, history)?
            .filter(|day| from <= *day)
            .map_or(usual, |day| day.min(usual)))
    }

    /// Proposes a voting period for a meeting announced on this day. To meet a petition's deadline,
    /// it drops the Saturday start and then the spare posting days. It is shortened if that meets
    /// the preparatory group's deadline. If both deadlines allow, it starts after a week-long
    /// holiday that it would otherwise overlap.
    pub fn propose_voting(
        &self,
        announced: Date,
        history: &History,
    ) -> Result<Voting, CalendarFault> {
        let posted = add_days(announced, history.posting_days(Phase::Announced))?;
        let earliest = self.find_earliest_voting(posted)?;
        let saturday = add_days(earliest, earliest.weekday().until(Weekday::Saturday).into())?;
        let (preferred, days) = if history.is_small_election() {
            (earliest, MIN_VOTING_DAYS)
        } else {
            (saturday, VOTING_DAYS)
        };

        let last_of_notice = self.last_day(announced, self.rules.notice_days.value)?;
        let first = history.petition_limit.map_or(preferred, |limit| {
            if limit > last_of_notice { limit.min(preferred) } else { earliest }
        });
        if let Some(voting) = self.postpone_past_holiday(first, days, history)? {
            return Ok(voting);
        }
        let usual = self.voting(first, lengthen_for_holidays(self.calendar(), first, days)?)?;

        let Some(formed) = history.formed else { return Ok(usual) };
        let limit = self.calendar().end_of(self.group_limit(formed)?)?;
        let shorter = (MIN_VOTING_DAYS..=days)
            .rev()
            .filter_map(|days| self.voting(earliest.min(first), days).ok());
        let mut choices = [usual].into_iter().chain(shorter);
        Ok(choices.find(|voting| voting.closes <= limit).unwrap_or(usual))
    }

    /// Moves a voting period to the day after the week-long holiday that it overlaps. Returns `None`
    /// if there is no such holiday, or if the later period would miss a deadline.
    fn postpone_past_holiday(
        &self,
        first: Date,
        days: i64,
        history: &History,
    ) -> Result<Option<Voting>, CalendarFault> {
        let last = add_days(first, days.saturating_sub(1))?;
        let Some(holiday) = find_holiday(self.calendar(), first, last, GOLDEN_WEEK_DAYS) else {
            return Ok(None);
        };

        let first = add_days(holiday.to, 1)?;
        if history.petition_limit.is_some_and(|limit| first > limit) {
            return Ok(None);
        }

        let voting = self.voting(first, days)?;
        let Some(formed) = history.formed else { return Ok(Some(voting)) };
        let limit = self.calendar().end_of(self.group_limit(formed)?)?;
        Ok((voting.closes <= limit).then_some(voting))
    }

    /// A voting period as close to `days` calendar days as the rules allow.
    fn voting(&self, first: Date, days: i64) -> Result<Voting, CalendarFault> {
        let window = self.rules.vote_window_days.value;
        let [min, max] =
            [window.min, window.max].map(|days| i64::from(days).saturating_mul(DAY_MS));
        let whole_days = days.saturating_sub(1).saturating_mul(DAY_MS).max(min);
        let duration = whole_days.saturating_add(CLOSES_AT - OPENS_AT).min(max);
        let opens = self.calendar().end_of(first)?.saturating_sub(DAY_MS - OPENS_AT);
        Ok(Voting { opens, closes: opens.saturating_add(duration) })
    }

    /// All stages from the publication of the roll to the filing.
    pub fn plan(&self, history: &History) -> Result<Vec<Stage>, CalendarFault> {
        let rules = self.rules;
        let calendar = self.calendar();
        let formed = history.formed.filter(|_| !history.has_roll);
        let earliest =
            formed.map_or(Ok(history.today), |formed| add_days(formed, self.pace(history).roll))?;
        let mut plan = Draft { planner: self, history, stages: Vec::new(), earliest };

        plan.add_publication(Phase::RollPublished, rules.roll_publish_days.value)?;
        if history.elects {
            plan.add_nominations()?;
            plan.add_publication(Phase::CandidatesPublished, rules.candidate_publish_days.value)?;
        }

        let announced = plan.begin(Phase::Announced);
        let Voting { opens, closes } = match history.voting {
            Some((opens, closes)) => Voting { opens, closes },
            None => self.propose_voting(announced, history)?,
        };
        let announce_by = self.post_meeting_by(opens)?.max(announced);
        plan.add(Phase::Announced, announced, Some(announce_by), None);

        let last = calendar.date_at(closes.saturating_sub(1))?;
        plan.earliest = calendar.date_at(opens)?;
        plan.add(Phase::Open, plan.begin(Phase::Open), None, Some(last));

        // Counting happens when voting ends, and the filing period starts that day.
        plan.earliest = calendar.date_at(closes)?;
        let counted = plan.begin(Phase::Counted);
        plan.add(Phase::Counted, counted, None, None);
        plan.earliest = counted;
        plan.add_publication(Phase::Published, rules.result_comment_days.value)?;

        let in_force = plan.begin(Phase::Final);
        plan.add(Phase::Final, in_force, None, None);
        plan.earliest = in_force;
        let file_by = self.last_day(counted, rules.filing_days.value)?;
        plan.add(Phase::Filed, plan.begin(Phase::Filed), None, Some(file_by));

        Ok(plan.stages)
    }
}

/// A plan that is being made.
struct Draft<'p> {
    planner: &'p Planner<'p>,
    history: &'p History,
    stages: Vec<Stage>,
    /// The first day on which the next stage can begin.
    earliest: Date,
}

impl Draft<'_> {
    fn begin(&self, phase: Phase) -> Date {
        let reached = self.history.reached.get(&phase).copied();
        reached.unwrap_or_else(|| self.earliest.max(self.history.today))
    }

    fn is_over(&self, phase: Phase) -> bool {
        self.history.reached.keys().any(|reached| *reached > phase)
    }

    fn add(&mut self, phase: Phase, from: Date, post_by: Option<Date>, until: Option<Date>) {
        let (post_by, until) = if self.is_over(phase) { (None, None) } else { (post_by, until) };
        let planned = (!self.history.reached.contains_key(&phase)).then_some(from);
        let years = &self.planner.calendar().years;
        let is_provisional =
            [planned, post_by, until].into_iter().flatten().any(|day| !years.contains(&day.year()));
        self.stages.push(Stage { phase, from, post_by, until, is_provisional });
    }

    /// Adds the stage that follows the roll. Owners can already stand while the roll is on display,
    /// so the deadline for nominations may be before the stage begins.
    fn add_nominations(&mut self) -> Result<(), CalendarFault> {
        let history = self.history;
        let from = self.begin(Phase::Nominating);
        let called = self.stages.last().map_or(from, |roll| roll.from).max(history.today);
        let until = match history.nomination_until {
            Some(until) => until,
            // An owner added on the roll's last day must still be able to stand.
            None => self.planner.nomination_until(called, history)?.max(add_days(from, -1)?),
        };
        self.add(Phase::Nominating, from, None, Some(until));

        // Once the nominations are closed, the list can be published on any day.
        let review = if history.today > until { 0 } else { self.planner.pace(history).review };
        self.earliest = add_days(until, review.saturating_add(1))?.max(from);
        Ok(())
    }

    /// Adds a stage in which something is on display for a legal period.
    fn add_publication(&mut self, phase: Phase, period: Period) -> Result<(), CalendarFault> {
        let from = self.begin(phase);
        let post_by = self.planner.post_notice_by(phase, from, self.history)?;
        let posted = self.history.posted.filter(|_| self.history.reached.contains_key(&phase));
        let begins =
            posted.map_or_else(|| post_by.max(self.history.today), |posted| posted.max(from));
        let until = self.planner.last_day(begins, period)?;

        self.add(phase, from, posted.is_none().then_some(post_by), Some(until));
        self.earliest = if self.is_over(phase) { self.history.today } else { add_days(until, 1)? };
        Ok(())
    }
}
