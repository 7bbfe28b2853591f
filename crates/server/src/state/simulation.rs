//! The state that makes a test service repeatable: a clock that stands still, and seeded random
//! numbers. [`crate::background::on_demand`] runs its jobs.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicI64, AtomicU64, Ordering};
use std::time::Duration;

use chacha20::ChaCha20Rng;
use rand_core::SeedableRng as _;
use yepiao_store::Timestamp;

/// The settings of a simulation. Each of them needs test secrets.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Simulation {
    /// The file of a [`StandingClock`], which replaces the configured clock and stops all timers.
    pub clock_file: Option<PathBuf>,
    /// Each start on the same database needs a different seed, or ids would repeat.
    pub seed: Option<u64>,
}

/// A clock that moves only when it is set. Its file holds the time in milliseconds since 1970, so
/// that commands and later starts share it.
#[derive(Debug)]
pub struct StandingClock {
    file: PathBuf,
    now: AtomicI64,
    /// The sum of all forward moves, in milliseconds.
    uptime_ms: AtomicU64,
}

impl StandingClock {
    pub fn open(file: &Path) -> io::Result<Self> {
        let now = super::clock::read_millis(file)?;

        Ok(Self { file: file.to_owned(), now: now.into(), uptime_ms: 0.into() })
    }

    pub fn now(&self) -> Timestamp {
        Timestamp::from_millis(self.now.load(Ordering::SeqCst))
    }

    pub(crate) fn uptime(&self) -> Duration {
        Duration::from_millis(self.uptime_ms.load(Ordering::SeqCst))
    }

    pub(crate) fn set(&self, now: Timestamp) -> io::Result<()> {
        let now = now.as_millis();
        std::fs::write(&self.file, format!("{now}\n"))?;

        let before = self.now.swap(now, Ordering::SeqCst);
        let forward_ms = u64::try_from(now.saturating_sub(before)).unwrap_or(0);
        self.uptime_ms.fetch_add(forward_ms, Ordering::SeqCst);
        Ok(())
    }
}

/// A repeatable series of independent random generators.
#[derive(Debug)]
pub(crate) struct SeededRngs {
    seed: u64,
    calls: AtomicU64,
}

impl SeededRngs {
    pub(crate) const fn new(seed: u64) -> Self {
        Self { seed, calls: AtomicU64::new(0) }
    }

    pub(crate) fn next_rng(&self) -> ChaCha20Rng {
        let mut rng = ChaCha20Rng::seed_from_u64(self.seed);
        rng.set_stream(self.calls.fetch_add(1, Ordering::SeqCst));
        rng
    }
}
