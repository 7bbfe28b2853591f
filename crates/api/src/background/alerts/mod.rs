//! Runs the health checks periodically, and alerts the operator to failures.
//!
//! This runs separately from the scheduler, so that a slow provider or backup folder cannot delay
//! the opening of a poll.

mod push;
mod start;

use std::time::Duration;

use actix_web::web;
pub(crate) use start::check_before_serving;
use yepiao_election::time::HOUR_MS;
use yepiao_flows::Error;
use yepiao_flows::owners::sms_health;
use yepiao_store::Millis;
use yepiao_store::voting::restoration;

use crate::background::alerts::push::Pusher;
use crate::background::checks::{self, Level};
use crate::state::service::Service;
use crate::state::transaction;

/// Pause between two readings of the service's clock.
const TICK: Duration = Duration::from_secs(1);
const GAUGE_INTERVAL_MS: Millis = 5000;
/// The first check also waits this long, which gives `yepiao setup` the time for its first backup.
const BRIEF_INTERVAL_MS: Millis = 60_000;
const FULL_INTERVAL_MS: Millis = HOUR_MS;

/// When each kind of work was last done.
struct Watch {
    gauges_at: Millis,
    brief_check_at: Millis,
    full_check_at: Millis,
    pusher: Pusher,
}

/// Checks and alerts until the service stops. The intervals count from this call, before which no
/// request can set the clock.
pub(crate) fn watch(service: web::Data<Service>) -> impl Future<Output = ()> {
    let now = service.now();
    let mut watch =
        Watch { gauges_at: 0, brief_check_at: now, full_check_at: now, pusher: Pusher::default() };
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

/// Whether the interval has passed, or the clock was set back. If so, the next one begins.
fn begin_next_interval(began_at: &mut Millis, interval: Millis, now: Millis) -> bool {
    let is_over = !(0..interval).contains(&now.saturating_sub(*began_at));
    if is_over {
        *began_at = now;
    }
    is_over
}

impl Watch {
    fn run_due(&mut self, service: &Service) {
        let now = service.now();
        if begin_next_interval(&mut self.gauges_at, GAUGE_INTERVAL_MS, now) {
            // The scheduler logs it if the database is unreachable.
            drop(update_gauges(service));
            self.pusher.refresh_phones(service);
        }
        if !begin_next_interval(&mut self.brief_check_at, BRIEF_INTERVAL_MS, now)
            || !self.pusher.has_channel(service)
        {
            return;
        }
        let mut findings = if begin_next_interval(&mut self.full_check_at, FULL_INTERVAL_MS, now) {
            checks::report(service, true).findings
        } else {
            checks::run_brief(service)
        };
        findings.retain(|finding| finding.level == Level::Bad);
        self.pusher.push_all_clear(service);
        self.pusher.push(service, &findings);
    }
}

/// Reads the metrics that come from the database. A scrape does not, so that it is answered while
/// the database is down.
fn update_gauges(service: &Service) -> Result<(), Error> {
    let (sms, restored_at) = transaction::read(service, |ctx| {
        Ok::<_, Error>((
            sms_health::read(ctx.conn, ctx.now)?,
            restoration::oldest_pending_time(ctx.conn)?,
        ))
    })?;
    service.metrics().set_troubles(sms.holds.len(), sms.is_failing(), restored_at.is_some());
    Ok(())
}
