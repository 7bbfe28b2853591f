//! Prometheus metrics. Labels are routes and statuses, never ids, addresses or names.

use std::time::Duration;

use prometheus::core::Collector;
use prometheus::{
    HistogramOpts, HistogramVec, IntCounter, IntCounterVec, IntGauge, IntGaugeVec, Opts, Registry,
    TextEncoder,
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

fn register<M: Collector + Clone + 'static>(
    registry: &Registry,
    metric: M,
) -> prometheus::Result<M> {
    registry.register(Box::new(metric.clone()))?;
    Ok(metric)
}

impl Metrics {
    /// Creates the metrics. Fails only if two have the same name.
    pub fn new() -> Result<Self, prometheus::Error> {
        let registry = Registry::new();
        let counter = |name: &str, help: &str| register(&registry, IntCounter::new(name, help)?);
        let gauge = |name: &str, help: &str| register(&registry, IntGauge::new(name, help)?);
        let counters = |name: &str, help: &str, labels: &[&str]| {
            register(&registry, IntCounterVec::new(Opts::new(name, help), labels)?)
        };
        let gauges = |name: &str, help: &str, labels: &[&str]| {
            register(&registry, IntGaugeVec::new(Opts::new(name, help), labels)?)
        };

        let buckets = vec![0.001, 0.005, 0.02, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 10.0];
        let options = HistogramOpts::new("yepiao_request_seconds", "Response time in seconds.");
        let request_duration = HistogramVec::new(options.buckets(buckets), &["method", "route"])?;

        Ok(Self {
            requests_total: counters(
                "yepiao_requests_total",
                "Total number of HTTP requests handled.",
                &["method", "route", "status"],
            )?,
            request_duration: register(&registry, request_duration)?,
            refusals_total: counters(
                "yepiao_refusals_total",
                "Total number of error responses, by code.",
                &["code"],
            )?,
            connections: gauge(
                "yepiao_database_connections",
                "Number of open database connections.",
            )?,
            idle_connections: gauge(
                "yepiao_database_connections_idle",
                "Number of idle database connections.",
            )?,
            waiting_transactions: gauges(
                "yepiao_transactions_waiting",
                "Number of transactions waiting for a connection or for SQLite's writer.",
                &["lane"],
            )?,
            messages_total: counters(
                "yepiao_messages_total",
                "Total number of SMS send attempts.",
                &["template", "outcome"],
            )?,
            waiting_messages: gauge(
                "yepiao_messages_waiting",
                "Number of SMS messages waiting to be sent.",
            )?,
            overdue_seconds: gauge(
                "yepiao_messages_overdue_seconds",
                "Seconds since the most overdue SMS message became due.",
            )?,
            statements_total: counter(
                "yepiao_database_statements_total",
                "Total number of SQL statements sent to the database.",
            )?,
            retries_total: counter(
                "yepiao_database_retries_total",
                "Total number of transaction retries after a conflict or deadlock.",
            )?,
            cache_bytes: gauges("yepiao_cache_bytes", "Cache usage in bytes.", &["place"])?,
            cache_loads_total: counters(
                "yepiao_cache_loads_total",
                "Total number of cache misses.",
                &["kind"],
            )?,
            checked_ballots_total: counter(
                "yepiao_ballots_checked_total",
                "Total number of ballots with valid proofs.",
            )?,
            ballot_commits_total: counter(
                "yepiao_ballot_commits_total",
                "Total number of transactions that stored ballots.",
            )?,
            scheduler_rounds_total: counter(
                "yepiao_scheduler_rounds_total",
                "Total number of completed scheduler runs.",
            )?,
            counting_rounds_total: counter(
                "yepiao_counting_rounds_total",
                "Total number of completed checks for pending counting steps.",
            )?,
            sms_rounds_total: counter(
                "yepiao_sms_rounds_total",
                "Total number of completed checks of the SMS queue.",
            )?,
            build_info: gauges(
                "yepiao_build_info",
                "Always 1, labelled with the running version.",
                &["version"],
            )?,
            backup_age_seconds: gauges(
                "yepiao_backup_age_seconds",
                "Seconds since the last successful backup.",
                &[],
            )?,
            disk_free_bytes: gauges(
                "yepiao_disk_free_bytes",
                "Free disk space in bytes.",
                &["disk"],
            )?,
            sms_holds: gauge(
                "yepiao_sms_holds",
                "Number of SMS holds caused by the provider rejecting the account or a template.",
            )?,
            sms_failing: gauge(
                "yepiao_sms_failing",
                "1 if most of the recent SMS messages failed, otherwise 0.",
            )?,
            restore_waiting: gauge(
                "yepiao_restore_waiting",
                "1 if `yepiao admin resume` must be run after a restore, otherwise 0.",
            )?,
            registry,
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

        TextEncoder::new().encode_to_string(&self.registry.gather()).unwrap_or_default()
    }
}
