//! The state that all requests share.

mod admin;
pub(crate) mod open;
pub(crate) mod restore;
mod staff_accounts;

use std::fmt;
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use chacha20::ChaCha20Rng;
use yepiao_election::rules::HolidayTable;
use yepiao_flows::accounts::password::HashCost;
use yepiao_flows::base::budgets;
use yepiao_flows::base::vault::Vault;
use yepiao_flows::upkeep::failed_jobs::FailedJobs;
use yepiao_flows::voting::convening::log::continuity::{Replication, WrittenHeads};
use yepiao_store::{Connection, Pool};

use crate::background::backups::BackupFolder;
use crate::background::checks::ReportCache;
use crate::background::on_demand::OnDemandJobs;
use crate::http::call::ReservationQueue;
use crate::http::cors::AllowedOrigins;
use crate::outside::gateway::{self, ProviderSettings, SmsError, SmsSender};
use crate::outside::identity::IdentityService;
use crate::prelude::*;
use crate::render::page_files::PageFiles;
use crate::render::site::Site;
use crate::state::caches::Caches;
use crate::state::clock::Clock;
use crate::state::guide::Guide;
use crate::state::lanes::Lanes;
use crate::state::limits::Limits;
use crate::state::metrics::Metrics;
use crate::state::shortcut::Shortcut;
use crate::state::simulation::SeededRngs;
use crate::state::token::TokenService;
use crate::state::tour::Tour;
use crate::state::uploads::Uploads;
use crate::state::workers::Workers;
use crate::{AlertWebhook, StampAuthority};

/// The scheduler's interval in the demo. See [`Service::polling_interval`].
const DEMO_POLLING_INTERVAL: Duration = Duration::from_millis(150);

/// A configured service, ready to be started.
pub struct Service {
    database_url: String,
    pool: Pool,
    lanes: Lanes,
    pub(crate) reservation_queue: ReservationQueue,
    pub(crate) replication: Replication,
    written_heads: WrittenHeads,
    clock: Clock,
    /// `None` unless a test has given the service a seed.
    pub(crate) seeded_rngs: Option<SeededRngs>,
    on_demand_jobs: Option<OnDemandJobs>,
    failed_jobs: Arc<FailedJobs>,
    pub(crate) vault: Vault,
    pub(crate) holidays: Option<HolidayTable>,
    caches: Caches,
    tokens: TokenService,
    limits: Limits,
    metrics: Metrics,
    sms: SmsSender,
    identity: IdentityService,
    pages: PageFiles,
    pub(crate) site: Site,
    /// The program's version, with its commit if that is known.
    version: &'static str,
    pub(crate) password_cost: HashCost,
    pub(crate) hash_workers: Workers,
    /// Limits how many files are received at once, because each is held in memory.
    pub(crate) uploads: Uploads,
    pub(crate) budget_limits: budgets::Limits,
    /// Runs the jobs that unpack, parse or decode. Each can need 256 MiB.
    pub(crate) memory_workers: Workers,
    backup_folder: Option<BackupFolder>,
    pub(crate) https_ca_file: Option<PathBuf>,
    /// The latest result of the system checks.
    pub(crate) reports: ReportCache,
    pub(crate) alert_webhook: Option<AlertWebhook>,
    pub(crate) stamp_authority: Option<StampAuthority>,
    pub(crate) has_test_secrets: bool,
    has_public_address: bool,
    is_desktop: bool,
    /// The folders in which a desktop keeps the data that restores have replaced.
    replaced_folders: Vec<PathBuf>,
    has_seen_operator: AtomicBool,
    /// The guided tour. It is set only in `yepiao demo`.
    tour: Option<Arc<Tour>>,
    /// Set only in `yepiao demo --empty`.
    shortcut: Option<Arc<dyn Shortcut>>,
    /// Set only in `yepiao tour`.
    guide: Option<Arc<dyn Guide>>,
    pub(crate) allowed_origins: AllowedOrigins,
    public_url: String,
    pub(crate) proxy_count: u8,
    /// The `yepiao` binary, which reads PDFs in a process of its own.
    pub program: PathBuf,
    pub workers: usize,
    pub(crate) handles_signals: bool,
}

/// The settings are left out, because many of them contain secrets.
impl fmt::Debug for Service {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Service({})", self.public_url)
    }
}

impl Service {
    /// Sets the SMS provider and its templates.
    pub fn with_sms_provider(mut self, settings: &ProviderSettings) -> Result<Self, SmsError> {
        self.sms.set_provider(settings)?;
        Ok(self)
    }

    /// Limits the memory that the caches take, in bytes. Their temporary files may take eight times
    /// as much. The default is 256 MiB.
    #[must_use]
    pub fn with_cache_bytes(self, max_bytes: u64) -> Self {
        Self { caches: Caches::new(max_bytes), ..self }
    }

    /// Makes a test service behave like a real one without an SMS provider.
    #[must_use]
    pub fn without_test_outbox(mut self) -> Self {
        self.sms.remove_outbox();
        self
    }

    /// Makes a test service behave like a real one on localhost.
    #[must_use]
    pub fn without_public_address(self) -> Self {
        Self { has_public_address: false, ..self }
    }

    /// Sets who runs the website, and its filing numbers.
    pub fn with_site(mut self, site: Site) -> Self {
        self.pages.fill_in(&site, self.version);
        Self { site, ..self }
    }

    /// Sets the version shown in the staff console and on the auditor's page. The default is the
    /// library's version, without a commit.
    pub fn with_version(mut self, version: &'static str) -> Self {
        self.pages.fill_in(&self.site, version);
        Self { version, ..self }
    }

    /// Sets the folder to which checkpoints are saved, and in which backups are expected.
    pub fn with_backup_folder(self, backup_folder: Option<BackupFolder>) -> Self {
        Self { backup_folder, ..self }
    }

    /// Marks the service as run by `yepiao desktop`, so that advice refers to its menu.
    pub fn for_desktop(self, replaced_folders: Vec<PathBuf>) -> Self {
        Self {
            is_desktop: true,
            replaced_folders,
            ..self.without_test_outbox().without_public_address()
        }
    }

    pub const fn is_desktop(&self) -> bool {
        self.is_desktop
    }

    /// Sets a file of additional root certificates for the HTTPS certificate check.
    pub fn with_https_ca_file(self, https_ca_file: Option<PathBuf>) -> Self {
        Self { https_ca_file, ..self }
    }

    /// Sets the limits on SMS and files.
    pub fn with_budget_limits(self, budget_limits: budgets::Limits) -> Self {
        Self { budget_limits, ..self }
    }

    /// Sets the timestamp authority.
    pub fn with_stamp_authority(self, stamp_authority: Option<StampAuthority>) -> Self {
        Self { stamp_authority, ..self }
    }

    /// Sets the webhook that receives failed health checks.
    pub fn with_alert_webhook(self, alert_webhook: Option<AlertWebhook>) -> Self {
        Self { alert_webhook, ..self }
    }

    /// Sets the origins that get CORS headers.
    pub fn with_allowed_origins(self, allowed_origins: AllowedOrigins) -> Self {
        Self { allowed_origins, ..self }
    }

    /// Enables the shortcut of the empty demo.
    pub fn with_shortcut(self, shortcut: Arc<dyn Shortcut>) -> Self {
        Self { shortcut: Some(shortcut), ..self }
    }

    /// The shortcut. `None` outside the empty demo.
    pub fn shortcut(&self) -> Option<Arc<dyn Shortcut>> {
        self.shortcut.clone()
    }

    /// Turns the service into that of `yepiao tour`.
    pub fn with_guide(self, guide: Arc<dyn Guide>) -> Self {
        Self { guide: Some(guide), ..self }
    }

    /// The guide. `None` outside `yepiao tour`.
    pub const fn guide(&self) -> Option<&Arc<dyn Guide>> {
        self.guide.as_ref()
    }

    /// Enables the shortcuts of `yepiao demo`. For `yepiao tour`, see [`Self::with_guide`].
    pub fn with_tour(self, tour: Arc<Tour>) -> Self {
        Self { tour: Some(tour), ..self }
    }

    /// The interval between two checks for due work. It is shorter in the demo, where days pass in
    /// seconds.
    pub(crate) fn polling_interval(&self, default: Duration) -> Duration {
        if self.clock().is_demo() { default.min(DEMO_POLLING_INTERVAL) } else { default }
    }

    /// The state of the demo's guided tour. `None` outside the demo.
    pub const fn tour(&self) -> Option<&Arc<Tour>> {
        self.tour.as_ref()
    }

    /// Builds the context in which a flow runs inside a transaction.
    pub(crate) fn context<'w>(
        &'w self,
        conn: &'w mut Connection,
        now: Timestamp,
        rng: &'w mut ChaCha20Rng,
    ) -> Context<'w> {
        Context {
            conn,
            now,
            rng,
            vault: &self.vault,
            holidays: self.holidays.as_ref(),
            cache: &self.caches.memory,
            sms: self.sms.coverage(),
            has_public_address: self.has_public_address,
            // A test service without an address stands in for a laptop.
            is_laptop: self.is_desktop || (self.has_test_secrets && !self.has_public_address),
            budgets: self.budget_limits,
            checked_permissions: Vec::new(),
            api_token: None,
            touched: yepiao_flows::base::touched::Touched::default(),
        }
    }

    /// Whether [`Self::remember_operator`] was called.
    pub fn has_seen_operator(&self) -> bool {
        self.has_seen_operator.load(Ordering::Relaxed)
    }

    /// Remembers that an operator has an account, so that page loads need not ask the database.
    pub fn remember_operator(&self) {
        self.has_seen_operator.store(true, Ordering::Relaxed);
    }

    /// Builds an invitation link. The secret comes after `#`, so that it never appears in server or
    /// proxy logs.
    pub fn invitation_link(&self, secret: &str) -> Zeroizing<String> {
        Zeroizing::new(format!("{}/invite#{secret}", self.public_url))
    }

    /// A trustee's link with its secret after `#`.
    pub fn trustee_link(&self, secret: &str) -> Zeroizing<String> {
        Zeroizing::new(format!("{}/trustee#{secret}", self.public_url))
    }

    /// The origin of all links: `https://host[:port]`.
    pub fn web_origin(&self) -> &str {
        &self.public_url
    }

    /// Returns `host[:port]` in lower case. It is part of each log's name.
    pub fn host(&self) -> String {
        gateway::host(&self.public_url).to_ascii_lowercase()
    }

    pub fn now(&self) -> Timestamp {
        self.clock.now()
    }

    pub const fn clock(&self) -> &Clock {
        &self.clock
    }

    /// `None` unless the clock stands still.
    pub(crate) const fn on_demand_jobs(&self) -> Option<&OnDemandJobs> {
        self.on_demand_jobs.as_ref()
    }

    /// The background jobs whose last attempt on this instance failed.
    pub const fn failed_jobs(&self) -> &Arc<FailedJobs> {
        &self.failed_jobs
    }

    /// The URL of the database. It can contain a password.
    pub fn database_url(&self) -> &str {
        &self.database_url
    }

    pub const fn pool(&self) -> &Pool {
        &self.pool
    }

    pub(crate) const fn written_heads(&self) -> &WrittenHeads {
        &self.written_heads
    }

    pub const fn lanes(&self) -> &Lanes {
        &self.lanes
    }

    pub const fn tokens(&self) -> &TokenService {
        &self.tokens
    }

    pub const fn limits(&self) -> &Limits {
        &self.limits
    }

    pub const fn metrics(&self) -> &Metrics {
        &self.metrics
    }

    /// The public URL, without a slash at the end.
    pub fn public_url(&self) -> &str {
        &self.public_url
    }

    pub const fn sms(&self) -> &SmsSender {
        &self.sms
    }

    /// The configured real-name service.
    pub const fn identity_service(&self) -> &IdentityService {
        &self.identity
    }

    /// Returns a title for printing. The demo adds a "demo, not valid" prefix, so that nobody
    /// mistakes the printout for a real one.
    pub(crate) fn title_for_print(&self, title: &str) -> String {
        if self.clock.is_demo() {
            format!("【演示，不算数】{title}")
        } else {
            title.to_owned()
        }
    }

    pub const fn pages(&self) -> &PageFiles {
        &self.pages
    }

    pub const fn version(&self) -> &'static str {
        self.version
    }

    pub const fn caches(&self) -> &Caches {
        &self.caches
    }

    pub const fn backup_folder(&self) -> Option<&BackupFolder> {
        self.backup_folder.as_ref()
    }

    /// Whether owners' phones can reach the service. With test secrets, any address counts.
    pub const fn has_public_address(&self) -> bool {
        self.has_public_address
    }

    pub(crate) fn is_https(&self) -> bool {
        self.public_url.starts_with("https://")
    }
}
