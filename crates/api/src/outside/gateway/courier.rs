//! Sends queued messages. One thread works in turns: in one transaction it records the calls that
//! have ended and claims as many messages as there is room for. Each call then runs on a thread of
//! its own, which holds no database connection. Notices get only a part of the room, so a one-time
//! code never waits for them. Another thread asks the provider for delivery reports and about the
//! signature.

use std::sync::{Arc, Condvar, Mutex, PoisonError};
use std::thread::{JoinHandle, Scope, ScopedJoinHandle};
use std::time::{Duration, Instant};

use actix_web::web;
use yepiao_flows::Error;
use yepiao_flows::owners::sending::{self, OutgoingMessage, Room, SendOutcome, SendResult};
use yepiao_store as store;
use yepiao_store::TextEnum;

use crate::outside::gateway::{Gateway, Way, outcome_label, reports};
use crate::state::service::Service;
use crate::state::transaction;

/// Pause between two checks for due messages, and between two updates of the backlog.
const CHECK_INTERVAL: Duration = Duration::from_millis(500);
/// Pause between two turns while there is work. It lets results gather, and leaves the database
/// time for ballots.
const TURN_DELAY: Duration = Duration::from_millis(25);
/// Only one in this many concurrent calls may carry a notice.
const CALLS_PER_NOTICE: usize = 4;
/// This makes about a hundred notices a second at most. Few carriers accept more.
const NOTICES_PER_TURN: usize = 3;
/// Pause between two requests for a delivery report. Tencent allows twenty a second.
const REPORT_DELAY: Duration = Duration::from_millis(100);
/// Pause between two checks for due reports where no provider is set, and old ones are only
/// deleted.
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
pub(crate) struct SenderThreads {
    stop_signal: Arc<StopSignal>,
    threads: Vec<JoinHandle<()>>,
}

impl SenderThreads {
    pub(crate) fn start(service: &web::Data<Service>) -> std::io::Result<Self> {
        let mut senders = Self { stop_signal: Arc::default(), threads: Vec::new() };
        let jobs: [fn(&Service, &StopSignal); 2] = [run_sender, run_report_puller];
        for job in jobs {
            let service = service.clone();
            let stop = senders.stop_signal.clone();
            let thread = std::thread::Builder::new()
                .name("courier".into())
                .spawn(move || job(&service, &stop));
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

    /// Stops the threads once the running calls have ended and are recorded.
    pub(crate) fn stop(self) {
        self.stop_signal.stop();
        for thread in self.threads {
            if thread.join().is_err() {
                tracing::error!("an SMS sender thread failed");
            }
        }
    }
}

/// A call that has ended.
type FinishedCall = (OutgoingMessage, SendResult);

struct RunningCall<'s> {
    is_urgent: bool,
    thread: ScopedJoinHandle<'s, FinishedCall>,
}

/// What the sending thread keeps between its turns.
struct Courier<'s> {
    service: &'s Service,
    running: Vec<RunningCall<'s>>,
    /// The calls whose results are not recorded yet.
    finished: Vec<FinishedCall>,
    /// When the backlog was last updated.
    checked_at: Option<Instant>,
}

impl<'s> Courier<'s> {
    fn collect_finished(&mut self) {
        for call in self.running.extract_if(.., |call| call.thread.is_finished()) {
            match call.thread.join() {
                Ok(finished) => self.finished.push(finished),
                Err(_) => tracing::error!("an SMS sender thread failed"),
            }
        }
    }

    fn room(&self) -> Room {
        let sms = self.service.sms();
        let calls = if sms.gateway.is_some() { sms.calls } else { 0 };
        let notices = self.running.iter().filter(|call| !call.is_urgent).count();
        Room {
            total: calls.saturating_sub(self.running.len()),
            notices: calls.div_ceil(CALLS_PER_NOTICE).saturating_sub(notices).min(NOTICES_PER_TURN),
        }
    }

    /// Updates the backlog, expires old messages and recovers abandoned ones, unless that was just
    /// done.
    fn tidy_up(&mut self) -> Result<(), Error> {
        let service = self.service;
        if self.checked_at.is_some_and(|at| at.elapsed() < service.polling_interval(CHECK_INTERVAL))
        {
            return Ok(());
        }
        self.checked_at = Some(Instant::now());
        let (needs_cleanup, backlog) = service.pool().with_connection(|conn| {
            store::read(conn, |conn| {
                let now = service.now();
                Ok::<_, Error>((sending::needs_cleanup(conn, now)?, sending::backlog(conn, now)?))
            })
        })?;
        service.metrics().set_backlog(backlog);
        // Old records are deleted only while there is work, so that an idle service causes no
        // writes.
        if needs_cleanup || !self.finished.is_empty() {
            transaction::write(service, sending::clean_up_queue)
        } else {
            Ok(())
        }
    }

    /// Records the finished calls and claims messages. Returns `None` if there was nothing to do.
    fn exchange(&mut self, room: Room) -> Result<Option<Vec<OutgoingMessage>>, Error> {
        let service = self.service;
        let has_due = |conn: &mut store::Connection| {
            sending::has_due(conn, service.now(), room).map_err(Error::from)
        };
        if self.finished.is_empty()
            && !service.pool().with_connection(|conn| store::read(conn, has_due))?
        {
            return Ok(None);
        }
        let claimed = transaction::write(service, |ctx| {
            for (message, result) in &self.finished {
                sending::record_result(ctx, message, result)?;
            }
            sending::claim_due(ctx, room, service.sms().provider_gateway.is_some())
        })?;
        self.finished.clear();
        Ok(Some(claimed))
    }

    fn start_call(&mut self, scope: &'s Scope<'s, '_>, message: OutgoingMessage) {
        let service = self.service;
        let is_urgent = message.urgent;
        let Some(gateway) = service.sms().gateway.as_deref() else { return };
        // The list in memory takes no time, and is read in the order in which it is written.
        if service.sms().way() == Way::Outbox {
            self.finished.push(call(service, gateway, message));
            return;
        }
        match std::thread::Builder::new()
            .name("courier".into())
            .spawn_scoped(scope, move || call(service, gateway, message))
        {
            Ok(thread) => self.running.push(RunningCall { is_urgent, thread }),
            // The attempt counts as abandoned after a minute.
            Err(error) => tracing::error!(%error, "no thread is available to send a message"),
        }
    }

    /// Returns whether there is work under way.
    fn take_turn(&mut self, scope: &'s Scope<'s, '_>) -> Result<bool, Error> {
        self.collect_finished();
        self.tidy_up()?;

        let claimed = self.exchange(self.room())?;
        self.service.metrics().record_sms_round();

        let Some(claimed) = claimed else { return Ok(!self.running.is_empty()) };
        for message in claimed {
            self.start_call(scope, message);
        }
        Ok(true)
    }

    /// Records the finished calls and claims nothing. A result that cannot be recorded is dropped,
    /// and its message is sent again.
    fn record_only(&mut self) {
        self.collect_finished();
        if !self.finished.is_empty()
            && let Err(fault) = self.exchange(Room::default())
        {
            tracing::error!(%fault, "the results of sent messages cannot be recorded");
            self.finished.clear();
        }
    }
}

fn call(service: &Service, gateway: &dyn Gateway, message: OutgoingMessage) -> FinishedCall {
    let result = match reports::look_up(service, &message) {
        Ok(found) => found.unwrap_or_else(|| service.sms().send(gateway, &message, service.now())),
        Err(fault) => {
            tracing::error!(%fault, "a message cannot be looked up");
            SendOutcome::Unreachable { pause: 0 }.into()
        }
    };
    service.metrics().record_message(message.kind.as_str(), outcome_label(&result.outcome));
    (message, result)
}

fn run_sender(service: &Service, stop: &StopSignal) {
    std::thread::scope(|scope| {
        let mut courier =
            Courier { service, running: Vec::new(), finished: Vec::new(), checked_at: None };
        let mut pause = service.polling_interval(CHECK_INTERVAL);
        while !stop.wait(pause) {
            pause = match courier.take_turn(scope) {
                Ok(true) => TURN_DELAY,
                Ok(false) => service.polling_interval(CHECK_INTERVAL),
                Err(fault) => {
                    tracing::error!(%fault, "messages cannot be delivered");
                    stop.wait(RETRY_DELAY);
                    courier.record_only();
                    Duration::ZERO
                }
            };
        }
        while courier.running.iter().any(|call| !call.thread.is_finished()) {
            std::thread::sleep(TURN_DELAY);
        }
        courier.record_only();
    });
}

fn run_report_puller(service: &Service, stop: &StopSignal) {
    let interval = if service.sms().provider_gateway.is_some() {
        CHECK_INTERVAL
    } else {
        REPORT_CLEANUP_INTERVAL
    };
    let mut pause = interval;
    while !stop.wait(pause) {
        pause = match reports::check_signature(service).and_then(|()| reports::pull_next(service)) {
            Ok(true) => REPORT_DELAY,
            Ok(false) => interval,
            Err(fault) => {
                tracing::error!(%fault, "delivery reports cannot be fetched");
                RETRY_DELAY
            }
        };
    }
}
