//! Runs the REST service inside another program.

use yepiao_api::ROUTES;
pub use yepiao_api::{election_openapi, openapi};
use yepiao_flows::voting::convening::log::continuity::Replication;
pub use yepiao_server::{
    Keys, Rates, Running, Settings, Sms, StartFault, Time, Way, check_identity,
};
use yepiao_store::ids::CommunityId;
use zeroize::Zeroizing;

use crate::pages::PAGES;

/// The service with its routes and web pages, ready to be started.
#[derive(Debug)]
pub struct Service(yepiao_server::Service);

impl Service {
    /// Reads the keys, opens the database and applies missing migrations.
    pub fn open(settings: Settings) -> Result<Self, StartFault> {
        yepiao_server::Service::open(settings, Replication::Unknown, PAGES).map(Self)
    }

    /// Starts the service on its own threads. `listen_address` is `HOST:PORT`; port 0 selects a
    /// free port.
    pub fn start(self, listen_address: &str) -> Result<Running, StartFault> {
        self.0.start(listen_address, ROUTES)
    }

    /// Sets the path of the `yepiao` binary, which the service runs to read uploaded PDFs.
    #[must_use]
    pub fn with_program(mut self, program: std::path::PathBuf) -> Self {
        self.0.program = program;
        self
    }

    /// Sets the memory limit for the caches, in bytes. Their temporary files may use eight times as
    /// much disk space. The default is 256 MiB.
    #[must_use]
    pub fn with_cache_bytes(self, max_bytes: u64) -> Self {
        Self(self.0.with_cache_bytes(max_bytes))
    }

    /// Creates a one-time link that grants the operator role.
    pub fn invite_operator(&self) -> Result<Zeroizing<String>, StartFault> {
        self.0.invite_operator()
    }

    /// Creates a one-time link that grants a role in a community. `role` is the role's name, such
    /// as `chair`.
    pub fn invite_into(
        &self,
        community: &str,
        role: &str,
    ) -> Result<Zeroizing<String>, StartFault> {
        self.0.invite_into(&CommunityId::new(community), role)
    }

    /// Creates a one-time link to reset a password.
    pub fn reset_password(&self, login: &str) -> Result<Zeroizing<String>, StartFault> {
        self.0.reset_password(login)
    }

    /// Re-encrypts all personal data that was encrypted with older keys. Returns the number of
    /// values changed.
    pub fn reseal(&self) -> Result<u64, StartFault> {
        self.0.reseal()
    }

    /// Verifies a restored database against the latest signed checkpoints that people saved.
    /// Returns the number of logs that still need a checkpoint. When that is 0, the service resumes
    /// signing.
    pub fn resume(&self, checkpoints: &[Vec<u8>]) -> Result<usize, StartFault> {
        self.0.resume(checkpoints)
    }
}
