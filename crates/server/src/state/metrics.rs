//! Prometheus metrics. Labels are routes and statuses, never ids, addresses or names.

use std::time::Duration;

use prometheus::{
    Encoder as _, HistogramOpts, HistogramVec, IntCounter, IntCounterVec, IntGauge, IntGaugeVec,
    Opts, Registry, TextEncoder,
};
use yepiao_store::{Pool, TimeDelta};

use crate::state::caches::Caches;
use crate::state::lanes::{Lane, Lanes};

#[derive(Debug)]
pub struct Metrics {
    registry: Registry,
    requests_total: IntCounterVec,
    request_duration: HistogramVec,
    refusals_total: IntCounterVec,
    connections: IntGauge,
    idle_connections: IntGauge,
    waiting_transactions: IntGaugeVec,
    messages_total: IntCounterVec,
    waiting_messages: IntGauge,
    overdue_seconds: IntGauge,
    statements_total: IntCounter,
    retries_total: IntCounter,
    cache_bytes: IntGaugeVec,
    cache_loads_total: IntCounterVec,
    checked_ballots_total: IntCounter,
    ballot_commits_total: IntCounter,
    scheduler_rounds_total: IntCounter,
    counting_rounds_total: IntCounter,
    sms_rounds_total: IntCounter,
    build_info: IntGaugeVec,
    /// This is a vector without labels, so that the metric can be omitted if there is no backup
    /// folder.
    backup_age_seconds: IntGaugeVec,
    disk_free_bytes: IntGaugeVec,
    sms_holds: IntGauge,
    sms_failing: IntGauge,
    restore_waiting: IntGauge,
}

impl Metrics {
    /// Creates the metrics. Fails only if two have the same name.
    pub fn new() -> Result<Self, prometheus::Error> {
        let registry = Registry::new();

        let requests_total = IntCounterVec::new(
            Opts::new("yepiao_requests_total", "Total number of HTTP requests handled."),
            &["method", "route", "status"],
        )?;
        let buckets = vec![0.001, 0.005, 0.02, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 10.0];
        let request_duration = HistogramVec::new(
            HistogramOpts::new("yepiao_request_seconds", "Response time in seconds.")
                .buckets(buckets),
            &["method", "route"],
        )?;
        let refusals_total = IntCounterVec::new(
            Opts::new("yepiao_refusals_total", "Total number of error responses, by code."),
            &["code"],
        )?;

        let connections =
            IntGauge::new("yepiao_database_connections", "Number of open database connections.")?;
        let idle_connections = IntGauge::new(
            "yepiao_database_connections_idle",
            "Number of idle database connections.",
        )?;
        let waiting_transactions = IntGaugeVec::new(
            Opts::new(
                "yepiao_transactions_waiting",
                "Number of transactions waiting for a connection or for SQLite's writer.",
            ),
            &["lane"],
        )?;

        let messages_total = IntCounterVec::new(
            Opts::new("yepiao_messages_total", "Total number of SMS send attempts."),
            &["template", "outcome"],
        )?;
        let waiting_messages =
            IntGauge::new("yepiao_messages_waiting", "Number of SMS messages waiting to be sent.")?;
        let overdue_seconds = IntGauge::new(
            "yepiao_messages_overdue_seconds",
            "Seconds since the most overdue SMS message became due.",
        )?;

        let statements_total = IntCounter::new(
            "yepiao_database_statements_total",
            "Total number of SQL statements sent to the database.",
        )?;
        let retries_total = IntCounter::new(
            "yepiao_database_retries_total",
            "Total number of transaction retries after a conflict or deadlock.",
        )?;

        let cache_bytes =
            IntGaugeVec::new(Opts::new("yepiao_cache_bytes", "Cache usage in bytes."), &["place"])?;
        let cache_loads_total = IntCounterVec::new(
            Opts::new("yepiao_cache_loads_total", "Total number of cache misses."),
            &["kind"],
        )?;

        let checked_ballots_total = IntCounter::new(
            "yepiao_ballots_checked_total",
            "Total number of ballots with valid proofs.",
        )?;
        let ballot_commits_total = IntCounter::new(
            "yepiao_ballot_commits_total",
            "Total number of transactions that stored ballots.",
        )?;

        let scheduler_rounds_total = IntCounter::new(
            "yepiao_scheduler_rounds_total",
            "Total number of completed scheduler runs.",
        )?;
        let counting_rounds_total = IntCounter::new(
            "yepiao_counting_rounds_total",
            "Total number of completed checks for pending counting steps.",
        )?;
        let sms_rounds_total = IntCounter::new(
            "yepiao_sms_rounds_total",
            "Total number of completed checks of the SMS queue.",
        )?;

        let build_info = IntGaugeVec::new(
            Opts::new("yepiao_build_info", "Always 1, labelled with the running version."),
            &["version"],
        )?;
        let backup_age_seconds = IntGaugeVec::new(
            Opts::new("yepiao_backup_age_seconds", "Seconds since the last successful backup."),
            &[],
        )?;
        let disk_free_bytes = IntGaugeVec::new(
            Opts::new("yepiao_disk_free_bytes", "Free disk space in bytes."),
            &["disk"],
        )?;
        let sms_holds = IntGauge::new(
            "yepiao_sms_holds",
            "Number of SMS holds caused by the provider rejecting the account or a template.",
        )?;
        let sms_failing = IntGauge::new(
            "yepiao_sms_failing",
            "1 if most of the recent SMS messages failed, otherwise 0.",
        )?;
        let restore_waiting = IntGauge::new(
            "yepiao_restore_waiting",
            "1 if `yepiao admin resume` must be run after a restore, otherwise 0.",
        )?;

        for gauges in [&build_info, &backup_age_seconds, &disk_free_bytes] {
            registry.register(Box::new(gauges.clone()))?;
        }
        for gauge in [&sms_holds, &sms_failing, &restore_waiting] {
            registry.register(Box::new(gauge.clone()))?;
        }
        registry.register(Box::new(statements_total.clone()))?;
        registry.register(Box::new(retries_total.clone()))?;
        registry.register(Box::new(cache_bytes.clone()))?;
        registry.register(Box::new(cache_loads_total.clone()))?;
        registry.register(Box::new(checked_ballots_total.clone()))?;
        registry.register(Box::new(ballot_commits_total.clone()))?;
        registry.register(Box::new(scheduler_rounds_total.clone()))?;
        registry.register(Box::new(counting_rounds_total.clone()))?;
        registry.register(Box::new(sms_rounds_total.clone()))?;
        registry.register(Box::new(messages_total.clone()))?;
        registry.register(Box::new(waiting_messages.clone()))?;
        registry.register(Box::new(overdue_seconds.clone()))?;
        registry.register(Box::new(requests_total.clone()))?;
        registry.register(Box::new(request_duration.clone()))?;
        registry.register(Box::new(refusals_total.clone()))?;
        registry.register(Box::new(connections.clone()))?;
        registry.register(Box::new(idle_connections.clone()))?;
        registry.register(Box::new(waiting_transactions.clone()))?;

        Ok(Self {
            registry,
            requests_total,
            request_duration,
            refusals_total,
            connections,
            idle_connections,
            waiting_transactions,
            messages_total,
            waiting_messages,
            overdue_seconds,
            statements_total,
            retries_total,
            cache_bytes,
            cache_loads_total,
            checked_ballots_total,
            ballot_commits_total,
            scheduler_rounds_total,
            counting_rounds_total,
            sms_rounds_total,
            build_info,
            backup_age_seconds,
            disk_free_bytes,
            sms_holds,
            sms_failing,
            restore_waiting,
        })
    }

    pub(crate) fn record_request(&self, method: &str, route: &str, status: u16, elapsed: Duration) {
        self.requests_total.with_label_values(&[method, route, &status.to_string()]).inc();
        self.request_duration.with_label_values(&[method, route]).observe(elapsed.as_secs_f64());
    }

    pub(crate) fn record_refusal(&self, code: &str) {
        self.refusals_total.with_label_values(&[code]).inc();
    }

    /// Records an attempt to send a message.
    pub(crate) fn record_message(&self, template: &str, outcome: &str) {
        self.messages_total.with_label_values(&[template, outcome]).inc();
    }

    /// Sets the number of waiting messages, and the time by which the oldest one is overdue.
    pub(crate) fn set_backlog(&self, waiting_count: i64, overdue: TimeDelta) {
        self.waiting_messages.set(waiting_count);
        self.overdue_seconds.set(overdue.as_seconds());
    }

    pub(crate) fn set_health(
        &self,
        hold_count: usize,
        is_sms_failing: bool,
        is_restore_waiting: bool,
    ) {
        self.sms_holds.set(i64::try_from(hold_count).unwrap_or(i64::MAX));
        self.sms_failing.set(is_sms_failing.into());
        self.restore_waiting.set(is_restore_waiting.into());
    }

    pub fn set_version(&self, version: &str) {
        self.build_info.with_label_values(&[version]).set(1);
    }

    pub fn set_backup_age(&self, age: TimeDelta) {
        let no_labels: [&str; 0] = [];
        self.backup_age_seconds.with_label_values(&no_labels).set(age.as_seconds().max(0));
    }

    pub fn set_free_bytes(&self, disk: &str, free_bytes: u64) {
        self.disk_free_bytes
            .with_label_values(&[disk])
            .set(i64::try_from(free_bytes).unwrap_or(i64::MAX));
    }

    /// Records a cache miss.
    pub(crate) fn record_load(&self, kind: &str) {
        self.cache_loads_total.with_label_values(&[kind]).inc();
    }

    pub(crate) fn record_retry(&self) {
        self.retries_total.inc();
    }

    pub(crate) fn record_checked_ballot(&self) {
        self.checked_ballots_total.inc();
    }

    pub(crate) fn record_ballot_commit(&self) {
        self.ballot_commits_total.inc();
    }

    pub(crate) fn record_scheduler_round(&self) {
        self.scheduler_rounds_total.inc();
    }

    pub(crate) fn record_counting_round(&self) {
        self.counting_rounds_total.inc();
    }

    pub(crate) fn record_sms_round(&self) {
        self.sms_rounds_total.inc();
    }

    /// The metrics in Prometheus's text format.
    pub fn render(&self, pool: &Pool, lanes: &Lanes, caches: &Caches) -> String {
        self.statements_total.inc_by(pool.take_statement_count());
        for (place, cache) in [("memory", &caches.memory), ("files", &caches.files)] {
            self.cache_bytes
                .with_label_values(&[place])
                .set(i64::try_from(cache.used_bytes()).unwrap_or(i64::MAX));
        }

        let (connections, idle) = pool.connection_counts();
        self.connections.set(connections.into());
        self.idle_connections.set(idle.into());
        for (label, lane) in [("voting", Lane::Voting), ("other", Lane::Other)] {
            let count = i64::try_from(lanes.count_waiting(lane)).unwrap_or(i64::MAX);
            self.waiting_transactions.with_label_values(&[label]).set(count);
        }

        let mut text = Vec::new();
        let result = TextEncoder::new().encode(&self.registry.gather(), &mut text);
        if result.is_err() {
            return String::new();
        }
        String::from_utf8(text).unwrap_or_default()
    }
}
