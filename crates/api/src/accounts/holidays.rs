//! Public holidays that were announced after this version was released.

use yepiao_flows::accounts::access::Caller;
use yepiao_flows::accounts::community_rules::holidays::{self, DaysOff, KnownYears, YearDays};
use yepiao_server::prelude::*;
use yepiao_server::views::agenda::convert_all;

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "system", {
        show_holidays: Access::operator().read_only(),
        enter_holidays: Access::operator(),
    });
}

/// The years for which the service has holiday data.
#[response]
struct ServiceHolidays {
    /// The first current or future year without holiday data.
    missing_year: i16,
    /// Whether `missing_year` should be entered now. This is true from November of the previous
    /// year.
    is_due: bool,
    /// The current and future years that an operator has entered, earliest first.
    entered: Vec<HolidayYear>,
}

/// The days off of one year, as the State Council announced them.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct HolidayYear {
    /// The current year or one of the next two. It must not already be built in or listed in the
    /// `--holidays` file.
    #[schema(minimum = 2000, maximum = 2100)]
    year: i16,
    /// The holiday periods. They must include 1 January, 1 May and 1 October.
    #[schema(max_items = 12)]
    holidays: Vec<HolidayDays>,
    /// The Saturdays and Sundays on which people work (调休上班), such as `2028-01-22`.
    #[schema(max_items = 20)]
    working_weekends: Vec<String>,
}

/// A holiday of up to 14 consecutive days. The New Year holiday may begin in December.
#[convert(into = DaysOff)]
#[convert(from = DaysOff)]
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct HolidayDays {
    /// The holiday's name, as a single line of at most 20 characters.
    name: String,
    #[schema(format = Date)]
    from: String,
    /// The last day.
    #[schema(format = Date)]
    to: String,
}

/// Get the manually entered holidays and the next year that has none.
///
/// Only operators may do this.
#[route(GET, "/api/v1/system/holidays")]
#[responds(200, "The years", ServiceHolidays)]
fn show_holidays(call: StaffCall<Caller>) -> PendingAnswer {
    call.query(move |ctx, _| {
        let KnownYears { missing, is_due, entered } = holidays::load_known_years(ctx)?;

        let to_view = |(year, YearDays { holidays, working_weekends }): (i16, YearDays)| {
            HolidayYear { year, holidays: convert_all(holidays), working_weekends }
        };

        let view = ServiceHolidays {
            missing_year: missing,
            is_due,
            entered: entered.into_iter().map(to_view).collect(),
        };
        reply::json(200, &view)
    })
}

/// Enter or correct the holidays of a year.
///
/// They apply immediately on all instances, to every poll whose roll is not published yet. A poll
/// whose roll is published keeps its rules and its deadlines. Only operators may do this.
#[route(POST, "/api/v1/system/holidays")]
#[responds(204, "Entered")]
fn enter_holidays(call: StaffCall<Caller>, body: Body<HolidayYear>) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, caller| {
        let HolidayYear { year, holidays, working_weekends } = body.read()?;
        let days = YearDays { holidays: convert_all(holidays), working_weekends };

        holidays::enter_year(ctx, caller, year, &days)?;
        Ok(reply::no_content())
    })
}
