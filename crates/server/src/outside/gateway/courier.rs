//! Sends queued messages.
//!
//! In each round, the sender thread uses one transaction to record finished calls and claim as many
//! messages as it has capacity for. Each call then runs on its own thread, without a database
//! connection. Notices may use only part of the capacity, so they never delay a one-time code. A
//! second thread polls the provider for delivery reports and the SMS signature's status.

use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::thread::{JoinHandle, Scope, ScopedJoinHandle};
use std::time::{Duration, Instant};

use actix_web::web;
use yepiao_flows::owners::sending::{self, OutgoingMessage, SendCapacity, SendOutcome, SendResult};
use yepiao_store as store;
use yepiao_store::TextEnum;

use crate::background::failures::{self, Subject};
use crate::outside::gateway::{Gateway, Way, outcome_label, reports};
use crate::prelude::*;
use crate::state::lanes::Lane;
use crate::state::transaction;

/// Pause between two checks for due messages, and between two updates of the backlog.
const CHECK_INTERVAL: Duration = Duration::from_millis(500);
/// The delay between rounds while there is work. It lets results accumulate and leaves the database
/// free for ballots.
const ROUND_DELAY: Duration = Duration::from_millis(25);
/// Only one in this many concurrent calls may carry a notice.
const CALLS_PER_NOTICE: usize = 4;
/// Limits the rate to about a hundred notices a second. Few carriers accept more.
const NOTICES_PER_ROUND: usize = 3;
/// Pause between two requests for a delivery report. Tencent allows twenty a second.
const REPORT_DELAY: Duration = Duration::from_millis(100);
/// The polling interval when no provider is configured, in which case old reports only have to be
/// deleted.
const REPORT_CLEANUP_INTERVAL: Duration = Duration::from_secs(60);
/// Delay before the next attempt after an error.
const RETRY_DELAY: Duration = Duration::from_secs(10);

/// Tells a thread to stop, when its sender is dropped.
struct StopSignal(Receiver<()>);

impl StopSignal {
    /// Waits for `timeout` or until the service stops. Returns `true` if the service is stopping.
    fn wait(&self, timeout: Duration) -> bool {
        self.0.recv_timeout(timeout) == Err(RecvTimeoutError::Disconnected)
    }
}

/// The threads that send messages.
pub(crate) struct SenderThreads {
    stop_senders: Vec<Sender<()>>,
    threads: Vec<JoinHandle<()>>,
}

impl SenderThreads {
    pub(crate) fn start(service: &web::Data<Service>) -> std::io::Result<Self> {
        let mut senders = Self { stop_senders: Vec::new(), threads: Vec::new() };
        let jobs: [fn(&Service, &StopSignal); 2] = [run_sender, run_report_puller];
        for job in jobs {
            let service = service.clone();
            let (stop_sender, stop) = mpsc::channel();
            senders.stop_senders.push(stop_sender);

            let builder = std::thread::Builder::new().name("courier".into());
            match builder.spawn(move || job(&service, &StopSignal(stop))) {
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
        drop(self.stop_senders);
        for thread in self.threads {
            if thread.join().is_err() {
                tracing::error!("an SMS sender thread failed");
            }
        }
    }
}

/// A message and the result of sending it.
type FinishedCall = (OutgoingMessage, SendResult);

struct RunningCall<'s> {
    is_urgent: bool,
    thread: ScopedJoinHandle<'s, FinishedCall>,
}

/// The state of the sender thread.
struct Dispatcher<'s> {
    service: &'s Service,
    running: Vec<RunningCall<'s>>,
    /// The calls whose results are not recorded yet.
    finished: Vec<FinishedCall>,
    /// When the backlog was last updated.
    checked_at: Option<Instant>,
}

impl<'s> Dispatcher<'s> {
    const fn new(service: &'s Service) -> Self {
        Self { service, running: Vec::new(), finished: Vec::new(), checked_at: None }
    }

    fn collect_finished(&mut self) {
        for call in self.running.extract_if(.., |call| call.thread.is_finished()) {
            match call.thread.join() {
                Ok(finished) => self.finished.push(finished),
                Err(_) => tracing::error!("an SMS sender thread failed"),
            }
        }
    }

    fn free_capacity(&self) -> SendCapacity {
        let sms = self.service.sms();
        let calls = if sms.gateway.is_some() { sms.calls } else { 0 };
        let notices = self.running.iter().filter(|call| !call.is_urgent).count();
        SendCapacity {
            total: calls.saturating_sub(self.running.len()),
            notices: calls
                .div_ceil(CALLS_PER_NOTICE)
                .saturating_sub(notices)
                .min(NOTICES_PER_ROUND),
        }
    }

    /// Updates the backlog, expires old messages and recovers abandoned ones, unless that was just
    /// done.
    fn maintain_queue(&mut self) -> Result<(), Error> {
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
        let (waiting_count, overdue) = backlog;
        service.metrics().set_backlog(waiting_count, overdue);

        // Old records are deleted only while there is work, so that an idle service causes no
        // writes.
        if needs_cleanup || !self.finished.is_empty() {
            transaction::write(service, sending::clean_up_queue)
        } else {
            Ok(())
        }
    }

    /// Records the finished calls and claims messages. Returns `None` if there was nothing to do.
    fn record_and_claim(
        &mut self,
        capacity: SendCapacity,
    ) -> Result<Option<Vec<OutgoingMessage>>, Error> {
        let service = self.service;
        let has_due = |conn: &mut store::Connection| {
            sending::has_due(conn, service.now(), capacity).map_err(Error::from)
        };
        if self.finished.is_empty()
            && !service.pool().with_connection(|conn| store::read(conn, has_due))?
        {
            return Ok(None);
        }

        // Voters wait for their codes. There is only one such transaction at a time.
        let claimed = transaction::write_in(Lane::Voting, service, |ctx| {
            for (message, result) in &self.finished {
                sending::record_result(ctx, message, result)?;
            }
            sending::claim_due(ctx, capacity, service.sms().provider_gateway.is_some())
        })?;
        self.finished.clear();
        Ok(Some(claimed))
    }

    fn start_call(&mut self, scope: &'s Scope<'s, '_>, message: OutgoingMessage) {
        let service = self.service;
        let is_urgent = message.urgent;
        let Some(gateway) = service.sms().gateway.as_deref() else { return };

        // Write to the in-memory outbox on this thread. It is fast, and its readers rely on the
        // order of messages.
        if service.sms().way() == Way::Outbox {
            self.finished.push(send_message(service, gateway, message));
            return;
        }

        match std::thread::Builder::new()
            .name("courier".into())
            .spawn_scoped(scope, move || send_message(service, gateway, message))
        {
            Ok(thread) => self.running.push(RunningCall { is_urgent, thread }),
            // The attempt counts as abandoned after a minute.
            Err(error) => tracing::error!(%error, "no thread is available to send a message"),
        }
    }

    /// Runs one round. Returns whether there is still work in progress.
    fn run_round(&mut self, scope: &'s Scope<'s, '_>) -> Result<bool, Error> {
        self.collect_finished();
        self.maintain_queue()?;

        let claimed = self.record_and_claim(self.free_capacity())?;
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
            && let Err(fault) = self.record_and_claim(SendCapacity::default())
        {
            tracing::error!(%fault, "the results of sent messages cannot be recorded");
            self.finished.clear();
        }
    }
}

fn send_message(
    service: &Service,
    gateway: &dyn Gateway,
    message: OutgoingMessage,
) -> FinishedCall {
    let result = match reports::look_up(service, &message) {
        Ok(found) => found.unwrap_or_else(|| service.sms().send(gateway, &message, service.now())),
        Err(fault) => {
            tracing::error!(%fault, "a message cannot be looked up");
            SendOutcome::Unreachable { pause: TimeDelta::ZERO }.into()
        }
    };

    service.metrics().record_message(message.kind.as_str(), outcome_label(&result.outcome));
    (message, result)
}

fn report_failure(service: &Service, fault: &Error) {
    failures::report(service, Subject::Service, "messages cannot be delivered", fault);
}

/// Sends messages until none is due.
pub(crate) fn send_due_messages(service: &Service) {
    std::thread::scope(|scope| {
        let mut courier = Dispatcher::new(service);
        loop {
            match courier.run_round(scope) {
                Ok(true) if courier.running.is_empty() => {}
                Ok(true) => std::thread::sleep(ROUND_DELAY),
                Ok(false) => return,
                Err(fault) => return report_failure(service, &fault),
            }
        }
    });
}

fn run_sender(service: &Service, stop: &StopSignal) {
    std::thread::scope(|scope| {
        let mut courier = Dispatcher::new(service);
        let mut pause = service.polling_interval(CHECK_INTERVAL);
        while !stop.wait(pause) {
            pause = match courier.run_round(scope) {
                Ok(true) => ROUND_DELAY,
                Ok(false) => service.polling_interval(CHECK_INTERVAL),
                Err(fault) => {
                    report_failure(service, &fault);
                    stop.wait(RETRY_DELAY);
                    courier.record_only();
                    Duration::ZERO
                }
            };
        }

        while courier.running.iter().any(|call| !call.thread.is_finished()) {
            std::thread::sleep(ROUND_DELAY);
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
