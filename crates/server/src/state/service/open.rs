//! Builds a service from its settings.

use std::sync::atomic::AtomicBool;
use std::time::Duration;

use yepiao_election::rules::HolidayTable;
use yepiao_flows as flows;
use yepiao_flows::accounts::password::HashCost;
use yepiao_flows::base::budgets;
use yepiao_flows::base::cache::DEFAULT_CACHE_BYTES;
use yepiao_flows::base::vault::Vault;
use yepiao_flows::upkeep::clock_check;
use yepiao_flows::voting::convening::log::continuity::{Replication, WrittenHeads};
use yepiao_store::{self as store, Connection, Pool};

use crate::background::checks::ReportCache;
use crate::background::on_demand::OnDemandJobs;
use crate::background::schedule;
use crate::http::call::ReservationQueue;
use crate::http::cors::AllowedOrigins;
use crate::outside::gateway::{Sms, SmsSender};
use crate::outside::identity::IdentityService;
use crate::prelude::*;
use crate::render::page_files::{BuiltPages, PageFiles};
use crate::render::site::Site;
use crate::state::caches::Caches;
use crate::state::clock::{Clock, Time};
use crate::state::keys::Keys;
use crate::state::lanes::Lanes;
use crate::state::limits::{Limits, Rates, Uptime};
use crate::state::metrics::Metrics;
use crate::state::simulation::{SeededRngs, Simulation, StandingClock};
use crate::state::start_fault::StartFault;
use crate::state::token::TokenService;
use crate::state::uploads::Uploads;
use crate::state::urls;
use crate::state::workers::Workers;

/// How long a request waits for the database. After that, the request is refused, and the client
/// can retry. Voters [wait longer](Lanes::patience).
const DB_TIMEOUT: Duration = Duration::from_secs(1);

/// The database timeout with a movable clock. It is longer because tests and the demo share their
/// machine with compilers and browsers.
const TEST_DB_TIMEOUT: Duration = Duration::from_secs(10);

/// The settings of a service.
#[derive(Debug)]
pub struct Settings {
    /// The database: `sqlite:PATH` or `postgres://…`.
    pub database: String,
    /// Maximum number of database connections.
    pub connections: u32,
    /// The public URL without a trailing slash: `https://vote.example.cn`.
    pub public_url: String,
    /// The keys.
    pub keys: Keys,
    /// The clock that the service uses.
    pub time: Time,
    /// Holidays for years that are not built into the program.
    pub holidays: Option<HolidayTable>,
    /// Number of proxies in front of the service that append to `X-Forwarded-For`.
    pub proxies: u8,
    /// Rate limits.
    pub rates: Rates,
    /// How SMS are sent.
    pub sms: Sms,
    /// The URL of a real-name service's page, with the placeholder `{reference}`. `None` disables
    /// real-name identification.
    pub identity_url: Option<String>,
    /// Number of threads that serve requests.
    pub workers: usize,
    /// Whether SIGTERM and SIGINT stop the service. Set this to true except in tests.
    pub signals: bool,
}

impl Service {
    /// Reads the keys, opens the database and applies missing migrations.
    /// The replication setting must be known before the first database connection.
    pub fn open(
        settings: Settings,
        replication: Replication,
        pages: BuiltPages,
    ) -> Result<Self, StartFault> {
        Self::open_simulated(settings, &Simulation::default(), replication, pages)
    }

    /// Like [`Self::open`], but lets a test control the time and the random numbers.
    pub fn open_simulated(
        settings: Settings,
        simulation: &Simulation,
        replication: Replication,
        pages: BuiltPages,
    ) -> Result<Self, StartFault> {
        let secrets = settings.keys.parse()?;
        let is_test = settings.time != Time::Machine || *simulation != Simulation::default();
        if is_test && !secrets.is_test {
            return Err(StartFault::TestClock);
        }
        if !urls::is_origin(&settings.public_url, secrets.is_test) {
            return Err(StartFault::PublicUrl);
        }

        let tokens = TokenService::new(&secrets)
            .ok_or_else(|| StartFault::Secrets("tokens: not a key".into()))?;
        let vault = Vault::new(&secrets)?;
        let sms = SmsSender::new(&settings.sms, &secrets, &settings.public_url)?;
        let identity = IdentityService::new(settings.identity_url.as_deref(), &secrets)?;

        let site = Site::default();
        let version = env!("CARGO_PKG_VERSION");
        let pages = PageFiles::load(pages, &site, version);
        if !pages.has_all_pages() {
            tracing::warn!(
                "this program has no pages, nobody can vote on a phone: compile again without YEPIAO_PAGES=none"
            );
        }
        if settings.proxies == 0 && settings.public_url.starts_with("https://") {
            tracing::warn!(
                "TLS is a proxy's work, and --proxies is 0: if the proxy adds to X-Forwarded-For, say --proxies 1, or all owners share one rate limit"
            );
        }

        migrate(&settings.database)?;

        let clock = match &simulation.clock_file {
            Some(file) => StandingClock::open(file).map(|clock| Clock::Standing(clock.into())),
            None => Clock::new(settings.time.clone()),
        };
        let clock = clock.map_err(|error| StartFault::Machine(format!("clock: {error}")))?;
        let is_simulated = clock.standing().is_some();

        let timeout = database_timeout(&clock);
        // The demo simulates weeks in seconds. With full durability, it would spend a fifth of its
        // time waiting for the disk.
        let durability = match &settings.time {
            Time::Demo(_) => store::Durability::Relaxed,
            _ if is_simulated => store::Durability::Relaxed,
            _ => store::Durability::Full,
        };
        let pool = Pool::open(&settings.database, settings.connections, timeout, durability)?;
        let lanes = Lanes::new(&pool, store::sqlite_path(&settings.database).is_some())
            .map_err(|error| StartFault::Machine(error.to_string()))?;

        // Only tests get cheap hashing. `serve` uses `Keys::Text` and the demo uses `Time::Demo`,
        // so both hash at full cost outside a simulation.
        let password_cost = match (&settings.keys, &settings.time) {
            (Keys::Demo, Time::Movable(_)) => HashCost::ForTests,
            _ if is_simulated => HashCost::ForTests,
            _ => HashCost::Full,
        };

        let service = Self {
            database_url: settings.database,
            pool,
            lanes,
            reservation_queue: ReservationQueue::default(),
            replication,
            written_heads: WrittenHeads::default(),
            limits: Limits::new(settings.rates, &Uptime::of(&clock)),
            clock,
            seeded_rngs: simulation.seed.map(SeededRngs::new),
            on_demand_jobs: is_simulated.then(OnDemandJobs::default),
            failed_jobs: Arc::default(),
            vault,
            holidays: settings.holidays,
            caches: Caches::new(DEFAULT_CACHE_BYTES),
            tokens,
            metrics: Metrics::new().map_err(|error| StartFault::Machine(error.to_string()))?,
            sms,
            identity,
            pages,
            site,
            version,
            password_cost,
            hash_workers: Workers::new(2),
            uploads: Uploads::default(),
            budget_limits: budgets::Limits::DEFAULT,
            memory_workers: Workers::new(2),
            backup_folder: None,
            https_ca_file: None,
            reports: ReportCache::default(),
            alert_webhook: None,
            stamp_authority: None,
            has_test_secrets: secrets.is_test,
            // With real secrets, only localhost may use plain HTTP.
            has_public_address: secrets.is_test || settings.public_url.starts_with("https://"),
            is_desktop: false,
            replaced_folders: Vec::new(),
            has_seen_operator: AtomicBool::new(false),
            tour: None,
            shortcut: None,
            guide: None,
            program: std::env::current_exe().unwrap_or_else(|_| "yepiao".into()),
            allowed_origins: AllowedOrigins::default(),
            public_url: settings.public_url,
            proxy_count: settings.proxies,
            workers: settings.workers,
            handles_signals: settings.signals,
        };

        service.check_clock(false)?;
        service.run_flow(|ctx| {
            Ok(store::governance::board_mark::set_missing_times(ctx.conn, ctx.now)?)
        })?;
        Ok(service)
    }

    /// Compares the machine's clock with the last stored time. `is_starting` is true when the
    /// service starts. A movable clock is not checked.
    pub(crate) fn check_clock(&self, is_starting: bool) -> Result<(), StartFault> {
        if self.clock.is_movable() {
            return self.run_flow(flows::base::clock::disable);
        }

        let simulates_laptop = self.clock.standing().is_some() && !self.has_public_address;
        let is_laptop = self.is_desktop || simulates_laptop;
        let jump = if is_starting {
            self.run_flow(|ctx| clock_check::start(ctx, is_laptop))?
        } else {
            self.run_flow(clock_check::resume)?
        };

        if let Some(jump) = jump {
            schedule::log_clock_jump(jump);
        }
        Ok(())
    }
}

/// Applies missing migrations, on a separate connection without a timeout.
fn migrate(database: &str) -> Result<(), StartFault> {
    let (mut connection, transport) = Connection::open_with_timeout(database, None)?;
    if transport.is_unencrypted() {
        tracing::warn!(
            "the database is reached without TLS: unless the network is private, add sslmode=verify-full to its URL"
        );
    }

    let migrations = store::migrate(&mut connection)?;
    if let Some(&latest) = migrations.last() {
        tracing::info!(count = migrations.len(), latest, "migrations applied");
    }

    match flows::upkeep::moving::find_startup_blocker(&mut connection)? {
        Some([chinese, english]) => Err(StartFault::Database(format!("{chinese} ({english})"))),
        None => Ok(()),
    }
}

/// How long a request waits for the database.
const fn database_timeout(clock: &Clock) -> Duration {
    if clock.is_artificial() { TEST_DB_TIMEOUT } else { DB_TIMEOUT }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_database_timeout_is_one_second_in_production_and_ten_in_tests() {
        assert_eq!(database_timeout(&Clock::System), Duration::from_secs(1));
        assert_eq!(
            database_timeout(&Clock::new(Time::Movable(0)).unwrap()),
            Duration::from_secs(10)
        );
    }
}
