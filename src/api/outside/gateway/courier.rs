//! Sends queued messages on threads of their own. Each thread claims one message, hands it to the gateway without holding a
//! database connection, records the result and claims the next. A one-time code therefore waits for at most one other message,
//! however many notices are due. Another thread fetches delivery reports.

use std::sync::{Arc, Condvar, Mutex, PoisonError};
use std::thread::JoinHandle;
use std::time::Duration;

use actix_web::web;

use crate::api::outside::gateway::{Gateway, outcome_label, reports};
use crate::api::state::service::Service;
use crate::api::state::transaction;
use crate::flows::Error;
use crate::flows::owners::messages::{self, OutgoingMessage, SendOutcome};
use crate::store;
use crate::store::TextEnum;

/// Number of threads. While one waits for a slow gateway, the other continues.
const THREAD_COUNT: usize = 2;
/// Pause between two checks for due messages.
const CHECK_INTERVAL: Duration = Duration::from_millis(500);
/// Number of messages sent before the backlog is updated. An update also expires old messages and recovers abandoned ones.
const BATCH_SIZE: usize = 32;
/// Pause after a message that is not urgent. It leaves the database time for ballots while many people vote. Few carriers accept
/// more than a hundred messages a second anyway. An urgent code is delayed by at most this pause.
const THROTTLE_DELAY: Duration = Duration::from_millis(20);
/// Pause between two questions for a delivery report. Tencent allows twenty a second.
const REPORT_DELAY: Duration = Duration::from_millis(100);
/// Pause between two checks for due reports where no provider is set, and old ones are only deleted.
const REPORT_CLEANUP_INTERVAL: Duration = Duration::from_secs(60);
/// Delay before the next attempt after an error.
const RETRY_DELAY: Duration = Duration::from_secs(10);

/// Tells the threads to stop.
#[derive(Default)]
struct StopSignal {
    is_stopped: Mutex<bool>,
    condvar: Condvar,
}

impl StopSignal {
    /// Waits for `timeout` or until the service stops. Returns `true` if the service is stopping.
    fn wait(&self, timeout: Duration) -> bool {
        let stopped = self.is_stopped.lock().unwrap_or_else(PoisonError::into_inner);
        let result = self.condvar.wait_timeout_while(stopped, timeout, |stopped| !*stopped);
        *result.unwrap_or_else(PoisonError::into_inner).0
    }

    fn stop(&self) {
        *self.is_stopped.lock().unwrap_or_else(PoisonError::into_inner) = true;
        self.condvar.notify_all();
    }
}

/// The threads that send messages.
pub(in crate::api) struct SenderThreads {
    stop_signal: Arc<StopSignal>,
    threads: Vec<JoinHandle<()>>,
}

impl SenderThreads {
    pub(in crate::api) fn start(service: &web::Data<Service>) -> std::io::Result<Self> {
        let mut senders = Self { stop_signal: Arc::default(), threads: Vec::new() };
        let jobs: [fn(&Service, &StopSignal); 2] = [run_sender, run_report_puller];
        for job in jobs.into_iter().zip([THREAD_COUNT, 1]).flat_map(|(job, count)| std::iter::repeat_n(job, count)) {
            let (service, stop) = (service.clone(), senders.stop_signal.clone());
            let thread = std::thread::Builder::new().name("courier".into()).spawn(move || job(&service, &stop));
            match thread {
                Ok(thread) => senders.threads.push(thread),
                Err(error) => {
                    senders.stop();
                    return Err(error);
                }
            }
        }
        Ok(senders)
    }

    /// Stops the threads once they have sent their current message.
    pub(in crate::api) fn stop(self) {
        self.stop_signal.stop();
        for thread in self.threads {
            if thread.join().is_err() {
                tracing::error!("a courier's thread failed");
            }
        }
    }
}

fn run_sender(service: &Service, stop: &StopSignal) {
    let mut pause = service.polling_interval(CHECK_INTERVAL);
    while !stop.wait(pause) {
        pause = match send_due_messages(service, stop) {
            Ok(()) => service.polling_interval(CHECK_INTERVAL),
            Err(fault) => {
                tracing::error!(%fault, "messages cannot be delivered");
                RETRY_DELAY
            }
        };
    }
}

fn run_report_puller(service: &Service, stop: &StopSignal) {
    let interval = if service.sms().provider_gateway.is_some() { CHECK_INTERVAL } else { REPORT_CLEANUP_INTERVAL };
    let mut pause = interval;
    while !stop.wait(pause) {
        pause = match reports::pull_next(service) {
            Ok(true) => REPORT_DELAY,
            Ok(false) => interval,
            Err(fault) => {
                tracing::error!(%fault, "delivery reports cannot be fetched");
                RETRY_DELAY
            }
        };
    }
}

fn send_due_messages(service: &Service, stop: &StopSignal) -> Result<(), Error> {
    while !stop.wait(Duration::ZERO) {
        let (pending, backlog) = service.pool().with_connection(|conn| {
            store::read(conn, |conn| {
                let now = service.now();
                Ok::<_, Error>((messages::has_pending(conn, now)?, messages::backlog(conn, now)?))
            })
        })?;
        service.metrics().set_backlog(backlog);
        if !pending {
            return Ok(());
        }
        transaction::write(service, messages::clean_up_queue)?;
        let Some(gateway) = service.sms().gateway.as_deref() else { return Ok(()) };
        if !send_batch(service, gateway, stop)? {
            return Ok(());
        }
    }
    Ok(())
}

/// Sends a batch of messages, one after another. Returns whether more may be waiting. One transaction both records a result and
/// claims the next message, so that the database has more time for ballots.
fn send_batch(service: &Service, gateway: &dyn Gateway, stop: &StopSignal) -> Result<bool, Error> {
    let mut previous: Option<(OutgoingMessage, SendOutcome)> = None;
    let claim_next = if service.sms().provider_gateway.is_some() { messages::claim_next_by_day } else { messages::claim_next };
    for index in 0..=BATCH_SIZE {
        let delay = if previous.as_ref().is_some_and(|(message, _)| !message.urgent) { THROTTLE_DELAY } else { Duration::ZERO };
        let is_last = stop.wait(delay) || index == BATCH_SIZE;
        let next = transaction::write(service, |ctx| {
            if let Some((message, outcome)) = &previous {
                messages::record_outcome(ctx, &message.id, &message.attempt, outcome)?;
            }
            if is_last { Ok(None) } else { claim_next(ctx) }
        })?;
        let Some(message) = next else { return Ok(is_last) };
        let outcome =
            reports::look_up(service, &message)?.unwrap_or_else(|| service.sms().send(gateway, &message, service.now()));
        service.metrics().record_message(message.kind.as_str(), outcome_label(&outcome));
        previous = Some((message, outcome));
    }
    Ok(true)
}
