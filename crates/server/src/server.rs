//! Starts the HTTP server of a [`Service`] with its background threads, and stops it.

use std::fmt;
use std::net::{SocketAddr, TcpListener};
use std::sync::mpsc;
use std::thread::JoinHandle;
use std::time::Duration;

use actix_web::dev::{ServerHandle, Service as _, ServiceRequest};
use actix_web::{App, HttpServer, web};

use crate::background::ballot_queue::BallotQueue;
use crate::background::{alerts, backups, counting, schedule, time_stamps, webhooks};
use crate::http::middleware;
use crate::outside::gateway::SenderThreads;
use crate::state::clock::Clock;
use crate::state::open_files;
use crate::state::service::Service;
use crate::state::start_fault::StartFault;

/// How long an idle connection stays open. It is longer than the idle timeout of proxies (Caddy:
/// two minutes, nginx: one), because a request is lost if the proxy sends it while the server is
/// closing the connection.
const KEEP_ALIVE: Duration = Duration::from_secs(150);

/// The handlers that the server runs. They are passed in because their crate depends on this one.
#[derive(Debug, Clone, Copy)]
pub struct Routes {
    /// Adds all routes to the server.
    pub mount: fn(&mut web::ServiceConfig, &Service),
    /// Adjusts a request before it is matched against the routes.
    pub rewrite: fn(ServiceRequest) -> ServiceRequest,
}

impl Service {
    /// Starts the service on its own threads. `listen_address` is `HOST:PORT`; port 0 selects a
    /// free port.
    pub fn start(self, listen_address: &str, routes: Routes) -> Result<Running, StartFault> {
        alerts::check_before_serving(&self)?;
        let listener = TcpListener::bind(listen_address).map_err(StartFault::Listen)?;
        self.spawn(listener, routes)
    }

    /// Like [`Self::start`], for a caller that had to know the port beforehand.
    pub fn start_on(self, listener: TcpListener, routes: Routes) -> Result<Running, StartFault> {
        alerts::check_before_serving(&self)?;
        self.spawn(listener, routes)
    }

    fn spawn(self, listener: TcpListener, routes: Routes) -> Result<Running, StartFault> {
        let address = listener.local_addr().map_err(StartFault::Listen)?;
        self.check_clock(true)?;

        let workers = self.workers;
        let handle_signals = self.handles_signals;
        let connections = open_files::connections_per_worker(workers, self.pool().max_size());
        // Keep the grace period short in the demo and on a desktop: someone is waiting for the
        // restart, and their browser keeps connections open.
        let grace_secs = match self.clock() {
            // A simulation stops only between requests.
            Clock::Standing(_) => 0,
            clock if clock.is_demo() || self.is_desktop() => 1,
            _ => 30,
        };

        let service = web::Data::new(self);
        let shared_service = service.clone();
        let ballot_queue = BallotQueue::start(service.clone())
            .map_err(|error| StartFault::Machine(error.to_string()))?;
        let ballot_queue = web::Data::new(ballot_queue);

        let (handle_tx, handle_rx) = mpsc::channel();
        let thread = std::thread::Builder::new().name("serve".into()).spawn(move || {
            let system = actix_web::rt::System::new();
            system.block_on(async move {
                let has_timers = service.on_demand_jobs().is_none();
                let sms_workers = has_timers.then(|| start_jobs(&service)).transpose()?;

                let builder = HttpServer::new(move || {
                    App::new()
                        .app_data(service.clone())
                        .app_data(ballot_queue.clone())
                        .wrap_fn(move |request, next| next.call((routes.rewrite)(request)))
                        .wrap(actix_web::middleware::from_fn(middleware::middleware))
                        .configure(|config| (routes.mount)(config, &service))
                });
                let builder = builder
                    .workers(workers)
                    .shutdown_timeout(grace_secs)
                    .client_request_timeout(Duration::from_secs(15))
                    .keep_alive(KEEP_ALIVE)
                    .max_connections(connections);
                let builder = if handle_signals { builder } else { builder.disable_signals() };

                let result = match builder.listen(listener) {
                    Ok(builder) => {
                        let server = builder.run();
                        let handle = server.handle();
                        // The server catches signals only once it has been polled, so a task
                        // reports the start. The receiver may already have been dropped.
                        actix_web::rt::spawn(async move { drop(handle_tx.send(handle)) });
                        server.await
                    }
                    Err(error) => Err(error),
                };

                if let Some(workers) = sms_workers {
                    workers.stop();
                }
                result
            })
        });
        let thread = thread.map_err(|error| StartFault::Machine(error.to_string()))?;

        match handle_rx.recv() {
            Ok(handle) => Ok(Running { address, service: shared_service, handle, thread }),
            Err(_) => Err(match thread.join() {
                Ok(Err(error)) => StartFault::Listen(error),
                _ => StartFault::Machine("the server's thread ended".into()),
            }),
        }
    }
}

/// Starts the background jobs. All but the returned threads end with the server.
fn start_jobs(service: &web::Data<Service>) -> std::io::Result<SenderThreads> {
    drop(actix_web::rt::spawn(schedule::run_scheduler(service.clone())));
    drop(actix_web::rt::spawn(counting::watch(service.clone())));
    drop(actix_web::rt::spawn(backups::save_checkpoints(service.clone())));
    drop(actix_web::rt::spawn(alerts::watch(service.clone())));
    drop(actix_web::rt::spawn(time_stamps::fetch_due_stamps(service.clone())));
    drop(actix_web::rt::spawn(webhooks::deliver_events(service.clone())));

    SenderThreads::start(service)
}

/// A running service.
pub struct Running {
    address: SocketAddr,
    service: web::Data<Service>,
    handle: ServerHandle,
    thread: JoinHandle<std::io::Result<()>>,
}

impl fmt::Debug for Running {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Running({})", self.address)
    }
}

impl Running {
    /// The address on which the service listens.
    pub const fn address(&self) -> SocketAddr {
        self.address
    }

    /// The service that is running.
    pub fn service(&self) -> &Service {
        self.service.get_ref()
    }

    /// Whether a signal has stopped the service.
    pub fn has_stopped(&self) -> bool {
        self.thread.is_finished()
    }

    /// Waits until a signal stops the service. Requests in progress get at most 30 s to finish.
    pub fn wait(self) -> Result<(), StartFault> {
        match self.thread.join() {
            Ok(result) => result.map_err(StartFault::Listen),
            Err(_) => Err(StartFault::Machine("the server's thread failed".into())),
        }
    }

    /// Stops the service in the same way as a signal does, and waits until it has stopped.
    pub fn stop(self) -> Result<(), StartFault> {
        // The returned future is not needed: `stop` sends the command at once, and `wait` blocks
        // until the thread has ended.
        drop(self.handle.stop(true));
        self.wait()
    }
}
