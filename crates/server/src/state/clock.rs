//! The service's clock. Production uses the system time; an adjustable clock allows testing of
//! legal waiting periods.

use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicI64, Ordering};
use std::sync::{Mutex, PoisonError};
use std::time::{SystemTime, UNIX_EPOCH};
use std::{fmt, io};

use serde::Serializer;
use utoipa::openapi::{KnownFormat, ObjectBuilder, SchemaFormat, Type};
use yepiao_enums::impl_schema;

use crate::prelude::*;
use crate::state::simulation::StandingClock;

/// The time source of a service.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Time {
    /// The system time. Used in production.
    Machine,
    /// The system time plus this offset in milliseconds, which may be negative. Any caller can move
    /// this clock forward, so it is allowed only with test keys.
    Movable(i64),
    /// An adjustable clock for the demo. It starts weeks in the past, so that the demo's poll is
    /// open today. The file stores the offset from the system time in milliseconds, as a decimal
    /// number, so that the offset survives a restart.
    Demo(PathBuf),
}

/// The source of the current time.
#[derive(Debug)]
pub enum Clock {
    /// The system time.
    System,
    /// The system time plus an offset. Never used in production.
    Movable {
        offset_ms: AtomicI64,
        /// The file that stores the offset; locked during updates.
        file: Option<Mutex<PathBuf>>,
    },
    /// The clock of a simulation. It is watched like the system time.
    Standing(Arc<StandingClock>),
}

impl Clock {
    pub fn new(time: Time) -> io::Result<Self> {
        Ok(match time {
            Time::Machine => Self::System,
            Time::Movable(offset_ms) => {
                Self::Movable { offset_ms: AtomicI64::new(offset_ms), file: None }
            }
            Time::Demo(path) => {
                let offset_ms = read_millis(&path)?;
                Self::Movable { offset_ms: AtomicI64::new(offset_ms), file: Some(Mutex::new(path)) }
            }
        })
    }

    pub fn now(&self) -> Timestamp {
        let system_ms =
            SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |time| time.as_millis());
        let system_time = Timestamp::from_millis(i64::try_from(system_ms).unwrap_or(i64::MAX));
        match self {
            Self::System => system_time,
            Self::Standing(clock) => clock.now(),
            Self::Movable { offset_ms, .. } => {
                system_time + TimeDelta::millis(offset_ms.load(Ordering::SeqCst))
            }
        }
    }

    /// Whether a test or the demo controls the time.
    pub const fn is_artificial(&self) -> bool {
        !matches!(self, Self::System)
    }

    pub const fn standing(&self) -> Option<&Arc<StandingClock>> {
        match self {
            Self::Standing(clock) => Some(clock),
            Self::System | Self::Movable { .. } => None,
        }
    }

    /// Whether the clock is meant to be set forward, and is therefore not watched.
    pub const fn is_movable(&self) -> bool {
        matches!(self, Self::Movable { .. })
    }

    pub const fn is_demo(&self) -> bool {
        matches!(self, Self::Movable { file: Some(_), .. })
    }

    /// Moves the clock forward. It cannot go back, because existing signatures would then have
    /// future timestamps.
    pub fn advance(&self, millis: u32) -> io::Result<()> {
        let Self::Movable { offset_ms, file } = self else { return Ok(()) };
        let Some(file) = file else {
            offset_ms.fetch_add(millis.into(), Ordering::SeqCst);
            return Ok(());
        };

        let path = file.lock().unwrap_or_else(PoisonError::into_inner);
        let new_offset = offset_ms.load(Ordering::SeqCst).saturating_add(millis.into());
        // Write the file first: after a crash the clock may be ahead of its last value, but never
        // behind.
        std::fs::write(&*path, format!("{new_offset}\n"))?;
        offset_ms.store(new_offset, Ordering::SeqCst);
        Ok(())
    }
}

/// Reads the decimal number in a clock's file.
pub(super) fn read_millis(file: &Path) -> io::Result<i64> {
    let text = std::fs::read_to_string(file)?;

    text.trim().parse().map_err(|_| io::Error::other("the file of the clock holds no number"))
}

/// Parses an RFC 3339 time with any offset.
pub fn parse_rfc3339(text: &str) -> Option<Timestamp> {
    text.parse().ok().map(jiff::Timestamp::as_millisecond).map(Timestamp::from_millis)
}

/// Parses the time in a body field or query parameter.
pub fn parse_time_field(field: &'static str, text: &str) -> Result<Timestamp, Refusal> {
    parse_rfc3339(text).ok_or(Refusal::Field { field, reason: FieldError::NotATimestamp })
}

/// A time in a response, which is written as RFC 3339 in UTC.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Rfc3339(Timestamp);

pub const fn to_rfc3339(time: Timestamp) -> Rfc3339 {
    Rfc3339(time)
}

impl From<Timestamp> for Rfc3339 {
    fn from(time: Timestamp) -> Self {
        Self(time)
    }
}

impl fmt::Display for Rfc3339 {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.to_jiff().map_or(Ok(()), |time| time.fmt(formatter))
    }
}

impl Serialize for Rfc3339 {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl_schema!(
    Rfc3339,
    "DateTime",
    ObjectBuilder::new()
        .schema_type(Type::String)
        .format(Some(SchemaFormat::KnownFormat(KnownFormat::DateTime)))
        .build()
);

/// Formats a time for the operator. The Chinese text uses Beijing time, and the English text uses
/// RFC 3339 so that scripts can parse it.
pub fn describe_time(time: Timestamp) -> Text<String> {
    let local = time.to_beijing();
    [
        local.map_or_else(String::new, |time| {
            time.strftime("北京时间 %Y年%-m月%-d日 %H:%M").to_string()
        }),
        to_rfc3339(time).to_string(),
    ]
}
