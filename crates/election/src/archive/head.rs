//! The archive's first member, `BELENIOS`, which holds the format version and the timestamp shared
//! by all members.

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use super::fault::ArchiveFault;
use crate::count::Count;
use crate::json::from_canonical;

/// The only format version used by stable Belenios releases.
const VERSION: u32 = 1;

/// Time of an archive: seconds since 1970 UTC, at most 8¹¹ − 1 (year 2242), because a member's
/// header has 11 octal digits.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub struct Timestamp(u64);

impl Timestamp {
    /// The greatest time a header can carry.
    const MAX: u64 = (1 << 33) - 1;

    /// `None` if `seconds` does not fit a header.
    pub fn new(seconds: u64) -> Option<Self> {
        (seconds <= Self::MAX).then_some(Self(seconds))
    }

    /// Seconds since 1970 UTC.
    pub fn seconds(self) -> u64 {
        self.0
    }
}

impl Serialize for Timestamp {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(&self.0)
    }
}

impl<'de> Deserialize<'de> for Timestamp {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = std::borrow::Cow::<'de, str>::deserialize(deserializer)?;
        let Count(seconds) = text.parse().map_err(de::Error::custom)?;
        Self::new(seconds).ok_or_else(|| {
            de::Error::custom("the time does not fit in the header's 11 octal digits")
        })
    }
}

/// The body of the first member: `{"version":1,"timestamp":"1795375819"}`. Unlike the independent
/// tool, we reject a numeric timestamp, which would give an archive two encodings.
#[derive(Serialize, Deserialize)]
pub(super) struct Head {
    version: u32,
    timestamp: Timestamp,
}

impl Head {
    pub(super) fn new(timestamp: Timestamp) -> Self {
        Self { version: VERSION, timestamp }
    }

    /// Parses the timestamp from `body`, which starts at `offset` in the file.
    pub(super) fn read(body: &[u8], offset: u64) -> Result<Timestamp, ArchiveFault> {
        match from_canonical::<Self>(body) {
            Ok(head) if head.version == VERSION => Ok(head.timestamp),
            Ok(head) => Err(ArchiveFault::Version { offset, found: head.version }),
            Err(fault) => Err(ArchiveFault::Head { offset, fault }),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::json::to_canonical;

    #[test]
    fn archive_head_parses_only_in_canonical_form() {
        let text = br#"{"version":1,"timestamp":"1795375819"}"#;
        let time = Timestamp::new(1_795_375_819).unwrap();
        assert_eq!(Head::read(text, 0), Ok(time));
        assert_eq!(to_canonical(&Head::new(time)).unwrap(), text);

        for wrong in [
            r#"{"version":1,"timestamp":1795375819}"#,
            r#"{"version":1,"timestamp":"01795375819"}"#,
            r#"{"version":1,"timestamp":"8589934592"}"#,
            r#"{"version":1,"timestamp":"1795375819" }"#,
            r#"{"version":2,"timestamp":"1795375819"}"#,
            r#"{"timestamp":"1795375819","version":1}"#,
            r#"{"version":1,"timestamp":"1795375819","name":"a"}"#,
            "",
        ] {
            assert!(Head::read(wrong.as_bytes(), 0).is_err(), "{wrong}");
        }
    }
}
