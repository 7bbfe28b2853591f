//! Runs one service at a time, and stops it on Ctrl-C, even while it is being replaced.

pub(super) mod address;
pub(super) mod folder;

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use address::Address;
use folder::{CLOCK, DATABASE, Folder};
use yepiao_api::ROUTES;
use yepiao_election::language::Language;
use yepiao_flows::voting::convening::log::continuity::Replication;
use yepiao_server::signals::{OnHangUp, on_stop_signal};
use yepiao_server::{Keys, Rates, Running, Service, Settings, Sms, Time};

use super::script::stage::Stage;
use crate::cli::service::Explain as _;
use crate::cli::terminal::wrap_prose;
use crate::cli::{CommandError, version};
use crate::pages::PAGES;

/// How often a command checks whether it has work to do or must stop.
pub(super) const IDLE_INTERVAL: Duration = Duration::from_millis(50);
/// 2 March 2026, 10:00 in Beijing, when the tour and the empty demo begin. Deadlines need the
/// year's holidays, and an early date leaves room for several elections.
pub(super) const EARLY_START_MS: i64 = 1_772_416_800_000;
/// The script sends requests much faster than real users.
const RELAXED_RATES: Rates = Rates { address: 1_000_000, attempts: 1_000_000, account: 1_000_000 };

#[derive(Default)]
enum Slot {
    #[default]
    Empty,
    Serving(Running),
    /// The user has asked the program to stop, so no service may start any more.
    Interrupted,
}

#[derive(Clone)]
pub(super) struct Host {
    slot: Arc<Mutex<Slot>>,
    pub(super) address: Address,
    /// The terminal's language.
    pub(super) lang: Language,
}

impl Host {
    pub(super) fn new(
        address: Address,
        on_hang_up: OnHangUp,
        lang: Language,
    ) -> Result<Self, CommandError> {
        let host = Self { slot: Arc::default(), address, lang };

        let signalled = host.clone();
        on_stop_signal(on_hang_up, move || signalled.interrupt())
            .map_err(|error| CommandError(format!("signals: {error}")))?;

        Ok(host)
    }

    fn lock(&self) -> MutexGuard<'_, Slot> {
        self.slot.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Stops the service for good. Any job that is using it then fails at its next request.
    pub(super) fn interrupt(&self) {
        let mut slot = self.lock();
        if let Slot::Serving(running) = std::mem::replace(&mut *slot, Slot::Interrupted) {
            // The program is about to exit, so an error would change nothing.
            drop(running.stop());
        }
    }

    pub(super) fn is_interrupted(&self) -> bool {
        matches!(*self.lock(), Slot::Interrupted)
    }

    pub(super) fn is_serving(&self) -> bool {
        matches!(&*self.lock(), Slot::Serving(running) if !running.has_stopped())
    }

    /// Opens a service on the folder's database and clock.
    pub(super) fn open(&self, folder: &Folder, keys: Keys) -> Result<Service, CommandError> {
        let settings = Settings {
            database: format!("sqlite:{}", folder.file(DATABASE).display()),
            connections: 10,
            public_url: self.address.origin.clone(),
            keys,
            time: Time::Demo(folder.file(CLOCK)),
            holidays: None,
            proxies: 0,
            rates: RELAXED_RATES,
            sms: Sms { url: None, signature: "业票演示".into() },
            identity_url: None,
            workers: std::thread::available_parallelism().map_or(1, std::num::NonZero::get),
            signals: false,
        };

        let service = Service::open(settings, Replication::Unknown, PAGES).explain(self.lang)?;
        Ok(service.with_version(version::label()))
    }

    /// Starts a service that has no accounts yet, and returns the operator's invitation link.
    pub(super) fn start_empty(&self, service: Service) -> Result<String, CommandError> {
        let invitation = service.invite_operator().explain(self.lang)?;

        self.start(service)?;
        Ok(invitation.to_string())
    }

    pub(super) fn start(&self, service: Service) -> Result<(), CommandError> {
        let mut slot = self.lock();
        if matches!(*slot, Slot::Interrupted) {
            return Err(CommandError::new(self.lang.pick("已经停止", "stopped")));
        }

        let running = service.start(&self.address.listen.to_string(), ROUTES);
        *slot = Slot::Serving(running.explain(self.lang)?);
        Ok(())
    }

    /// Stops the service, and waits until it has closed its database.
    pub(super) fn stop(&self) -> Result<(), CommandError> {
        let mut slot = self.lock();

        match std::mem::take(&mut *slot) {
            Slot::Serving(running) => running.stop().explain(self.lang),
            idle => {
                *slot = idle;
                Ok(())
            }
        }
    }

    /// Creates a stage for this service. Drop it when the work is done, to close its connections.
    pub(super) fn stage(&self, lang: Language) -> Stage {
        Stage::new(self.address.local_url(), lang)
    }

    /// Returns advice if the binary was built without the web app, or an empty string otherwise.
    pub(super) fn describe_missing_pages(&self) -> String {
        if self.stage(self.lang).client.get("verify").is_ok() {
            return String::new();
        }

        wrap_prose(self.lang.pick(
            "这个程序编译时没有带上网页：去掉 YEPIAO_PAGES=none，再编译一次。\n\n",
            "This binary was built without the web app. Rebuild it without YEPIAO_PAGES=none.\n\n",
        ))
    }
}
