//! Waits for events, so that no test depends on the machine's speed.

use std::time::{Duration, Instant};

use crate::support::server::{Answer, Server};

/// Ends a test that hangs. It is far longer than any step takes, even on a busy machine.
pub(crate) const HANG_LIMIT: Duration = Duration::from_secs(300);

const FIRST_PAUSE: Duration = Duration::from_millis(10);
const LONGEST_PAUSE: Duration = Duration::from_millis(160);

/// Repeats `attempt` until it succeeds. If it never does, the test fails with the last error.
#[track_caller]
pub(crate) fn retry<T>(mut attempt: impl FnMut() -> Result<T, String>) -> T {
    let started_at = Instant::now();
    let mut pause = FIRST_PAUSE;

    loop {
        match attempt() {
            Ok(value) => return value,
            Err(error) => assert!(started_at.elapsed() < HANG_LIMIT, "gave up waiting: {error}"),
        }

        std::thread::sleep(pause);
        pause = LONGEST_PAUSE.min(pause * 2);
    }
}

/// Waits until `find` returns a value.
#[track_caller]
pub(crate) fn wait_for_some<T>(what: &str, mut find: impl FnMut() -> Option<T>) -> T {
    retry(|| find().ok_or_else(|| what.to_owned()))
}

/// Waits until a condition holds.
#[track_caller]
pub(crate) fn wait_for(what: &str, mut holds: impl FnMut() -> bool) {
    wait_for_some(what, || holds().then_some(()));
}

/// The value of a counter or gauge, or 0 if the service has not reported it yet.
pub(crate) fn read_metric(server: &Server, name: &str) -> u64 {
    let text = server.get("/metrics").text;
    let value = text.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' '));

    value.map_or(0, |value| value.parse().unwrap())
}

/// Waits until a metric has reached `least`.
#[track_caller]
pub(crate) fn wait_for_metric(server: &Server, name: &str, least: u64) {
    wait_for(&format!("{name} reaches {least}"), || read_metric(server, name) >= least);
}

/// A background job of the service.
#[derive(Clone, Copy)]
pub(crate) enum Job {
    /// Opens and closes polls, and runs the other timed steps.
    Scheduler,
    /// Adds up the ballots and decrypts the result.
    Counting,
    /// Sends text messages.
    Sms,
}

impl Job {
    const fn rounds_metric(self) -> &'static str {
        match self {
            Self::Scheduler => "yepiao_scheduler_rounds_total",
            Self::Counting => "yepiao_counting_rounds_total",
            Self::Sms => "yepiao_sms_rounds_total",
        }
    }
}

/// Waits until each job has run a whole round on each server. Call this before asserting that a job
/// did nothing.
#[track_caller]
pub(crate) fn wait_for_round(servers: &[&Server], jobs: &[Job]) {
    let mut targets = Vec::new();
    for server in servers {
        for job in jobs {
            let metric = job.rounds_metric();
            // The next round to end may have begun before this call.
            targets.push((server, metric, read_metric(server, metric) + 2));
        }
    }

    for (server, metric, target) in targets {
        wait_for_metric(server, metric, target);
    }
}

/// Retries while the service is busy, as the web app does.
pub(crate) fn retry_while_busy(ask: impl Fn() -> Answer) -> Answer {
    wait_for_some("the service is no longer busy", || {
        Some(ask()).filter(|answer| !answer.text.contains(r#""code":"busy""#))
    })
}
