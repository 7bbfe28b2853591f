//! Runs the health checks periodically, and alerts the operator to failures.
//!
//! This runs separately from the scheduler, so that a slow provider or backup folder cannot delay
//! the opening of a poll.

mod push;
mod start;

use std::time::Duration;

use actix_web::web;
pub(crate) use start::check_before_serving;
use yepiao_flows::owners::sms_health;
use yepiao_store::voting::restoration;

use crate::background::alerts::push::AlertSender;
use crate::background::checks::{self, Level};
use crate::prelude::*;
use crate::state::transaction;

/// How often to poll the service's clock.
const TICK: Duration = Duration::from_secs(1);
const GAUGE_INTERVAL: TimeDelta = TimeDelta::seconds(5);
/// The first check is delayed by this interval too, so that `yepiao setup` can finish its first
/// backup.
const BRIEF_INTERVAL: TimeDelta = TimeDelta::minutes(1);
const FULL_INTERVAL: TimeDelta = TimeDelta::hours(1);

/// Tracks when each periodic job last ran.
struct HealthMonitor {
    gauges_at: Timestamp,
    brief_check_at: Timestamp,
    full_check_at: Timestamp,
    sender: AlertSender,
}

/// Runs health checks and sends alerts until the service stops. The start time is read immediately,
/// before a request can advance the test clock.
pub(crate) fn watch(service: web::Data<Service>) -> impl Future<Output = ()> {
    let now = service.now();
    let mut watch = HealthMonitor {
        gauges_at: Timestamp::EPOCH,
        brief_check_at: now,
        full_check_at: now,
        sender: AlertSender::default(),
    };

    async move {
        loop {
            let service = service.clone();
            let run_round = move || {
                watch.run_due(&service);
                watch
            };
            let Ok(next) = web::block(run_round).await else { return };
            watch = next;
            actix_web::rt::time::sleep(TICK).await;
        }
    }
}

/// Starts a new interval and returns true if the current one has elapsed or the clock was set back.
fn begin_next_interval(began_at: &mut Timestamp, interval: TimeDelta, now: Timestamp) -> bool {
    let is_over = !(TimeDelta::ZERO..interval).contains(&(now - *began_at));
    if is_over {
        *began_at = now;
    }
    is_over
}

impl HealthMonitor {
    fn run_due(&mut self, service: &Service) {
        let now = service.now();
        if begin_next_interval(&mut self.gauges_at, GAUGE_INTERVAL, now) {
            // Errors are ignored, because the scheduler already logs an unreachable database.
            drop(update_gauges(service));
            self.sender.refresh_phones(service);
        }

        if !begin_next_interval(&mut self.brief_check_at, BRIEF_INTERVAL, now)
            || !self.sender.has_channel(service)
        {
            return;
        }

        let mut findings = if begin_next_interval(&mut self.full_check_at, FULL_INTERVAL, now) {
            checks::report(service, true).findings
        } else {
            checks::run_brief(service)
        };
        findings.retain(|finding| finding.level == Level::Bad);

        self.sender.push_all_clear(service);
        self.sender.push(service, &findings);
    }
}

/// Updates the metrics that come from the database. Doing this in the background keeps `/metrics`
/// available while the database is down.
fn update_gauges(service: &Service) -> Result<(), Error> {
    let (sms, restored_at) = transaction::read(service, |ctx| {
        let sms = sms_health::read(ctx.conn, ctx.now)?;
        Ok::<_, Error>((sms, restoration::oldest_pending_time(ctx.conn)?))
    })?;
    service.metrics().set_health(sms.holds.len(), sms.is_failing(), restored_at.is_some());
    Ok(())
}
