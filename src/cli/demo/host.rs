//! Runs one service at a time, and stops it on Ctrl-C, even while it is being replaced.

use std::net::SocketAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use yepiao_api::ROUTES;
use yepiao_election::language::Language;
use yepiao_server::signals::{OnHangUp, on_stop_signal};
use yepiao_server::{Running, Service};

use crate::cli::CommandError;
use crate::cli::service::describe_start_fault;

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
    lang: Language,
}

impl Host {
    pub(super) fn new(on_hang_up: OnHangUp, lang: Language) -> Result<Self, CommandError> {
        let host = Self { slot: Arc::default(), lang };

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

    pub(super) fn start(&self, service: Service, listen: SocketAddr) -> Result<(), CommandError> {
        let mut slot = self.lock();
        if matches!(*slot, Slot::Interrupted) {
            return Err(CommandError(self.lang.pick("已经停止", "stopped").into()));
        }

        let running = service.start(&listen.to_string(), ROUTES);
        *slot = Slot::Serving(running.map_err(|fault| describe_start_fault(&fault, self.lang))?);
        Ok(())
    }

    /// Stops the service, and waits until it has closed its database.
    pub(super) fn stop(&self) -> Result<(), CommandError> {
        let mut slot = self.lock();

        match std::mem::take(&mut *slot) {
            Slot::Serving(running) => {
                running.stop().map_err(|fault| describe_start_fault(&fault, self.lang))
            }
            idle => {
                *slot = idle;
                Ok(())
            }
        }
    }
}
