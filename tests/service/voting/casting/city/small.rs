//! Measures idle work, a subdistrict office's overview and simultaneous openings with 1,000 small
//! communities.

use std::time::{Duration, Instant};

use super::settings::{Row, scale};
use crate::prelude::*;
use crate::support::server::secret;
use crate::voting::casting::city::gauges::{Gauges, IdleSecond};
use crate::voting::casting::city::report::{Report, Target, hundredths};
use crate::voting::casting::city::seed::{City, Wave, map_parallel};

const FLATS: usize = 40;
/// The states in which a poll waits for days, in the order in which [`measure`] passes them.
const STATES: [&str; 3] = ["announced", "open", "closed"];
/// The overview's first page, a sort order that must read every community, and the summary that the
/// staff console requests.
const OVERVIEW_PATHS: [&str; 3] =
    ["overview?limit=20", "overview?limit=20&order=urgency&count=true", "summary"];
const OVERVIEW_REQUESTS: usize = 15;

/// A subdistrict office with one member of staff.
struct Office {
    id: String,
    login: String,
    communities: usize,
}

impl Office {
    fn new(city: &City<'_>) -> Self {
        let operator = city.operator();
        let office = operator
            .post("/api/v1/offices", &json!({ "name": "南湖街道", "kind": "street" }))
            .ok(201);
        let id = office["id"].as_str().unwrap().to_owned();
        let invitation =
            operator.post(&format!("/api/v1/offices/{id}/invitations"), &json!({})).ok(201);
        let login =
            city.server().accept_invitation(&secret(invitation["link"].as_str().unwrap())).login;
        Self { id, login, communities: 0 }
    }

    fn add_communities(&mut self, city: &City<'_>, waves: &[Wave<'_>]) {
        let operator = city.operator();
        let body = json!({ "office": self.id });
        for wave in waves {
            let path = |community: &str| format!("/api/v1/communities/{community}/office");
            map_parallel(&wave.polls, |poll| {
                operator.request("PUT", &path(&poll.community)).json(&body).send().ok(204)
            });
            self.communities += wave.polls.len();
        }
    }

    /// The median time until each of [`OVERVIEW_PATHS`] is answered.
    fn time_overview(&self, city: &City<'_>) -> [Duration; 3] {
        let person = city.server().sign_in(&self.login, PASSWORD);
        let page =
            person.get(&format!("/api/v1/offices/{}/{}", self.id, OVERVIEW_PATHS[0])).ok(200);
        assert_eq!(page["items"].as_array().unwrap().len(), self.communities.min(20));

        OVERVIEW_PATHS.map(|path| {
            let time_request = |_| {
                let begun = Instant::now();
                assert_eq!(
                    person.get(&format!("/api/v1/offices/{}/{path}", self.id)).status,
                    200,
                    "{path}"
                );
                begun.elapsed()
            };
            let mut times: Vec<Duration> = (0..OVERVIEW_REQUESTS).map(time_request).collect();
            times.sort_unstable();
            times[OVERVIEW_REQUESTS / 2]
        })
    }
}

/// Takes 10 polls from their announcement to their close, then 10 more, and then 990.
pub(super) fn measure(city: &City<'_>, gauges: &Gauges<'_>, report: &mut Report) {
    let idle_second = || Row::Idle.is_chosen().then(|| gauges.measure_idle_second());
    let first = city.announce_waves(&[scale(10)], FLATS);
    let mut idle_with_few = vec![idle_second()];
    city.open_wave(&first[0], gauges);
    idle_with_few.push(idle_second());
    city.close_waves(&first, gauges);
    idle_with_few.push(idle_second());

    let office = Row::Overview.is_chosen().then(|| {
        let second = city.announce_waves(&[scale(10)], FLATS);
        city.open_wave(&second[0], gauges);
        city.close_waves(&second, gauges);
        let mut office = Office::new(city);
        office.add_communities(city, &first);
        office.add_communities(city, &second);
        let times = office.time_overview(city);
        (office, times)
    });

    let counts = [scale(90), scale(900)];
    let bytes_before = gauges.database_bytes();
    let count = counts[0] + counts[1];
    let waves = city.announce_waves(&counts, FLATS);
    report.note(&format!("{count} more estates of {FLATS} flats are set up"));

    let polls = [gauges.count("polls"), scale(10)];
    let compare_idle = |report: &mut Report, state: usize| {
        if let (Some(many), Some(few)) = (idle_second(), idle_with_few[state]) {
            report_idle(report, STATES[state], polls, many, few);
        }
    };
    compare_idle(report, 0);

    let [few, many] = [0, 1].map(|wave| city.open_wave(&waves[wave], gauges));
    if Row::Opening.is_chosen() {
        let each = |time: Duration, wave: usize| time / u32::try_from(counts[wave]).unwrap();
        let what = format!(
            "time for each poll when {} open at once, to that when {} do",
            counts[1], counts[0]
        );
        let figures =
            format!("{:.2?} and {:.2?}; all {many:.2?} and {few:.2?}", each(many, 1), each(few, 0));
        report.ratio(
            &what,
            each(many, 1).as_nanos(),
            each(few, 0).as_nanos(),
            Target::AtMost(150),
            &figures,
        );
    }
    compare_idle(report, 1);

    report.note(&format!(
        "{count} polls without ballots closed and summed up in {:.1?}",
        city.close_waves(&waves, gauges)
    ));
    compare_idle(report, 2);

    let bytes = (gauges.database_bytes() - bytes_before) / count;
    report.note(&format!(
        "database for an estate of {FLATS} flats with a closed poll, without ballots: {bytes} bytes"
    ));

    if let Some((mut office, few)) = office {
        let communities_before = office.communities;
        office.add_communities(city, &waves);
        let many = office.time_overview(city);
        let what = format!(
            "first page of the overview with {} estates, to that with {communities_before}",
            office.communities
        );
        let figures = |path: usize| format!("{:.2?} and {:.2?}", many[path], few[path]);
        report.ratio(
            &what,
            many[0].as_nanos(),
            few[0].as_nanos(),
            Target::AtMost(300),
            &figures(0),
        );
        for (index, path) in OVERVIEW_PATHS.iter().enumerate().skip(1) {
            report.note(&format!("the same for {path}: {}", figures(index)));
        }
    }
}

fn report_idle(
    report: &mut Report,
    state: &str,
    polls: [usize; 2],
    many: IdleSecond,
    few: IdleSecond,
) {
    let what = format!(
        "statements in an idle second with {} polls, to those with {} ({state})",
        polls[0], polls[1]
    );
    let figures = format!(
        "{} and {}; processor {} and {}",
        hundredths(many.statements),
        hundredths(few.statements),
        many.cost,
        few.cost
    );
    report.ratio(&what, many.statements, few.statements, Target::AtMost(200), &figures);
}
