//! Public holidays that an operator enters for years missing from both the built-in table and the
//! holiday file.
//!
//! They are read from the database each time, so that all instances agree. They are added to a
//! poll's rules only until its roll is published.

use jiff::civil::Weekday;
use yepiao_assembly::english::english_date;
use yepiao_election::rules::{Calendar, Holiday, HolidayTable, RuleSet};
use yepiao_store::Connection;
use yepiao_store::accounts::holiday_year;

use crate::accounts::access::{self, Caller};
use crate::accounts::community_rules::region::add_holiday_file;
use crate::accounts::community_rules::{holiday_table_error, load_region_rules, parse_rules};
use crate::accounts::prelude::*;

const DAYS_COLUMN: &str = "holiday_years.days";
/// The suffix of the holiday table's source in a rule set. It distinguishes years that an operator
/// entered from a calendar that a chair chose.
const ENTERED_MARK: &str = "（系统管理员录入）";
/// A year's holidays are announced the previous November, so a year beyond this limit is a typo.
const MAX_YEARS_AHEAD: i16 = 2;
const MAX_HOLIDAYS: usize = 12;
const MAX_WORKING_WEEKENDS: usize = 20;
/// No holiday has ever been this long, so a longer one is a typo.
const MAX_HOLIDAY_DAYS: i32 = 14;
const MAX_NAME_LEN: usize = 20;
/// The holidays whose dates are fixed by law (全国年节及纪念日放假办法). Every year must include them.
const FIXED_DAYS: [(i8, i8, [&str; 2]); 3] = [
    (1, 1, ["元旦", "New Year’s Day"]),
    (5, 1, ["劳动节", "Labour Day"]),
    (10, 1, ["国庆节", "National Day"]),
];

/// One year's holidays and make-up working days. Dates have the form `2028-01-01`.
#[derive(Serialize, Deserialize)]
pub struct YearDays {
    pub holidays: Vec<DaysOff>,
    pub working_weekends: Vec<String>,
}

#[derive(Serialize, Deserialize)]
pub struct DaysOff {
    pub name: String,
    pub from: String,
    pub to: String,
}

/// The entered years and their holidays, earliest first.
type EnteredYears = Vec<(i16, YearDays)>;

/// Describes which years the service has holiday data for.
pub struct KnownYears {
    /// The first year without holiday data, counting from the current year.
    pub missing: i16,
    /// Whether the State Council is about to announce that year, or has done so.
    pub is_due: bool,
    /// The current and future years that an operator has entered.
    pub entered: EnteredYears,
}

/// Returns the date in Beijing time, which the State Council's announcements use.
fn to_beijing_date(now: Timestamp) -> Option<Date> {
    Some(now.to_beijing()?.date())
}

/// Whether `now` is in or after the given month of the year before `year`.
fn is_near(year: i16, month: i8, now: Timestamp) -> bool {
    to_beijing_date(now)
        .is_some_and(|today| (today.year(), today.month()) >= (year.saturating_sub(1), month))
}

/// Whether to remind the operator about a missing year. Reminders start the previous December.
pub fn is_urgent(year: i16, now: Timestamp) -> bool {
    is_near(year, 12, now)
}

fn read_calendar(rules: &str) -> Result<Calendar> {
    Ok(parse_rules(rules)?.rules().calendar.value.clone())
}

/// Returns the entered years that neither the built-in data nor the holiday file covers, and the
/// combined calendar of those two sources.
fn load_entered(
    conn: &mut Connection,
    file: Option<&HolidayTable>,
) -> Result<Option<(EnteredYears, Calendar)>> {
    let rows = holiday_year::list(conn)?;
    if rows.is_empty() {
        return Ok(None);
    }

    let base = read_calendar(&add_holiday_file(file, "national")?)?;
    let mut years = Vec::new();
    for (year, days) in rows {
        let year = i16::try_from(year)?;
        if !base.years.contains(&year) {
            years.push((year, column::from_json(DAYS_COLUMN, &days)?));
        }
    }
    Ok(Some((years, base)))
}

/// All entered years as one table. `None` if there are none.
pub(super) fn load_entered_table(
    conn: &mut Connection,
    file: Option<&HolidayTable>,
) -> Result<Option<HolidayTable>> {
    let Some((entered, base)) =
        load_entered(conn, file)?.filter(|(entered, _)| !entered.is_empty())
    else {
        return Ok(None);
    };

    let years: Vec<i16> = entered.iter().map(|(year, _)| *year).collect();
    let mut holidays = Vec::new();
    let mut working_weekends = Vec::new();
    let parse = |text: &str| {
        text.parse::<Date>().ok().or_inconsistent(Entity::new("holiday", text), "is not a date")
    };
    for (_, days) in entered {
        for DaysOff { name, from, to } in days.holidays {
            holidays.push(Holiday { name, from: parse(&from)?, to: parse(&to)? });
        }
        for day in days.working_weekends {
            working_weekends.push(parse(&day)?);
        }
    }

    // A make-up working day for New Year can fall in December of a year that has not been entered.
    working_weekends.retain(|day| years.contains(&day.year()) || base.years.contains(&day.year()));

    let names: Vec<String> = years.iter().map(ToString::to_string).collect();
    let source =
        format!("国务院办公厅关于{}年部分节假日安排的通知{ENTERED_MARK}", names.join("、"));
    Ok(Some(HolidayTable::announced(
        Calendar { years, holidays, working_weekends, ..base },
        source,
    )))
}

/// Adds the entered years to a rule set that is not frozen yet, and updates any that were added
/// earlier.
pub(crate) fn add_entered_years(ctx: &mut Context<'_>, rules: String) -> Result<String> {
    let Some(table) = load_entered_table(ctx.conn, ctx.holidays)? else { return Ok(rules) };
    let has_entered_years = parse_rules(&rules)?.rules().calendar.source.contains(ENTERED_MARK);
    let text = if has_entered_years { table.joined(&rules) } else { table.completed(&rules) };
    text.map_err(holiday_table_error)
}

pub fn load_known_years(ctx: &mut Context<'_>) -> Result<KnownYears> {
    let this_year = to_beijing_date(ctx.now).map_or(0, Date::year);
    let known = read_calendar(&load_region_rules(ctx.conn, ctx.holidays, "national")?)?.years;
    let missing = (this_year..i16::MAX).find(|year| !known.contains(year)).unwrap_or(i16::MAX);

    let mut entered = load_entered(ctx.conn, ctx.holidays)?.map_or_default(|(years, _)| years);
    entered.retain(|(year, _)| *year >= this_year);
    Ok(KnownYears { missing, is_due: is_near(missing, 11, ctx.now), entered })
}

/// Saves or corrects a year's holidays.
pub fn enter_year(
    ctx: &mut Context<'_>,
    caller: &Caller,
    year: i16,
    input: &YearDays,
) -> Result<()> {
    access::require_operator(caller)?;

    let this_year = to_beijing_date(ctx.now).map_or(0, Date::year);
    let last_year = this_year.saturating_add(MAX_YEARS_AHEAD).min(2100);
    if !(this_year..=last_year).contains(&year) {
        let messages = [
            format!("只能录入 {this_year} 年到 {last_year} 年的"),
            format!("Enter a year from {this_year} to {last_year}"),
        ];
        return Err(Error::field("/year", "out_of_range", messages));
    }

    if read_calendar(&add_holiday_file(ctx.holidays, "national")?)?.years.contains(&year) {
        let messages = [
            format!("系统里已经有 {year} 年的，不用录入"),
            format!("The holidays for {year} are already included"),
        ];
        return Err(Error::field("/year", "known", messages));
    }

    let days = column::to_json(DAYS_COLUMN, &check_days(year, input)?)?;
    // The entry locks the service's log, so that two operators do not write at once.
    audit::record_for_caller(ctx, caller, Action::HolidaysEntered, &year.to_string(), &[])?;
    holiday_year::set(ctx.conn, year.into(), &days)?;

    // Around New Year, the days can contradict those of the neighbouring year. The error undoes the
    // change.
    if RuleSet::parse(load_region_rules(ctx.conn, ctx.holidays, "national")?.as_bytes()).is_err() {
        let messages = [
            "元旦前后有一天既放假又上班，请对照前后两年的安排",
            "A day around New Year is listed as both a holiday and a working day. Check the dates for both years",
        ];
        return Err(fields::invalid_field("working_weekends", "contradicts", messages));
    }
    Ok(())
}

/// Parses a date in the year, or in the last days before it, when the New Year holiday can begin.
fn parse_day(year: i16, text: &str, pointer: String) -> Result<Date> {
    let is_in_year = |day: &Date| {
        day.year() == year
            || (day.year().saturating_add(1) == year && day.month() == 12 && day.day() >= 24)
    };
    text.parse().ok().filter(is_in_year).ok_or_else(|| {
        let messages = [
            format!("请填 {year} 年的日期，例如 {year}-05-01"),
            format!("Enter a date in {year}, such as {year}-05-01"),
        ];
        Error::field(pointer, "outside_year", messages)
    })
}

fn check_holiday(year: i16, index: usize, input: &DaysOff) -> Result<Holiday> {
    let pointer = |field: &str| format!("/holidays/{index}/{field}");
    let Ok(name) = fields::line("name", &input.name, MAX_NAME_LEN) else {
        let messages = [
            format!("请写节日的名称，最多 {MAX_NAME_LEN} 个字"),
            format!("Enter a name of up to {MAX_NAME_LEN} characters"),
        ];
        return Err(Error::field(pointer("name"), "unknown", messages));
    };

    let from = parse_day(year, &input.from, pointer("from"))?;
    let to = parse_day(year, &input.to, pointer("to"))?;
    if to.year() != year
        || !from.until(to).is_ok_and(|span| (0..MAX_HOLIDAY_DAYS).contains(&span.get_days()))
    {
        let messages = [
            format!(
                "{name}的最后一天要在 {year} 年，不能早于第一天，假期最多 {MAX_HOLIDAY_DAYS} 天"
            ),
            format!(
                "{name} must end in {year}, on or after its first day, and last no more than {MAX_HOLIDAY_DAYS} days"
            ),
        ];
        return Err(Error::field(pointer("to"), "period_order", messages));
    }

    Ok(Holiday { name, from, to })
}

fn check_days(year: i16, input: &YearDays) -> Result<YearDays> {
    if input.holidays.len() > MAX_HOLIDAYS || input.working_weekends.len() > MAX_WORKING_WEEKENDS {
        let messages = [
            format!("一年最多 {MAX_HOLIDAYS} 个假期、{MAX_WORKING_WEEKENDS} 个上班的周末"),
            format!(
                "A year can have at most {MAX_HOLIDAYS} holidays and {MAX_WORKING_WEEKENDS} working weekend days"
            ),
        ];
        return Err(Error::field("/holidays", "too_long", messages));
    }

    let holidays =
        input.holidays.iter().enumerate().map(|(index, days)| check_holiday(year, index, days));
    let holidays: Vec<Holiday> = holidays.collect::<Result<_>>()?;

    let is_off =
        |day: Date| holidays.iter().any(|holiday| (holiday.from..=holiday.to).contains(&day));
    for (month, day, [chinese, english]) in FIXED_DAYS {
        if !Date::new(year, month, day).is_ok_and(is_off) {
            let messages = [
                format!("{chinese}的假期要包括 {month} 月 {day} 日，请核对"),
                format!("The holidays must include {english}"),
            ];
            return Err(Error::field("/holidays", "incomplete", messages));
        }
    }

    let mut working_weekends = Vec::new();
    for (index, text) in input.working_weekends.iter().enumerate() {
        let pointer = format!("/working_weekends/{index}");
        let day = parse_day(year, text, pointer.clone())?;
        if !matches!(day.weekday(), Weekday::Saturday | Weekday::Sunday) || is_off(day) {
            let messages = [
                format!("{} 月 {} 日不是假期以外的星期六或星期日，请核对", day.month(), day.day()),
                format!(
                    "{day} must be a Saturday or Sunday that is not a holiday",
                    day = english_date(day)
                ),
            ];
            return Err(Error::field(pointer, "no_weekend", messages));
        }
        working_weekends.push(day.to_string());
    }

    let to_days_off = |Holiday { name, from, to }: Holiday| DaysOff {
        name,
        from: from.to_string(),
        to: to.to_string(),
    };
    Ok(YearDays { holidays: holidays.into_iter().map(to_days_off).collect(), working_weekends })
}
