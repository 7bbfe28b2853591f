//! Records candidates who withdrew, became ineligible or died after the meeting was announced.
//!
//! By then the ballot is final and may have been printed. The name stays on it and its votes are
//! counted as usual, but any seat goes to the next-ranked candidate.
//!
//! Each strike is a canonical JSON document. Its SHA-256 is logged as a `notice`, and the document
//! is stored in the record's `strikes.jsonl`. Only strikes logged before the paper tally sheet take
//! effect. The trustees sign the log up to that point, and afterwards someone who knew the totals
//! could strike off the winner (protocol.md Part I, 18).

use serde::{Deserialize, Serialize};
use yepiao_crypto::hash::Digest;

use super::jcs::{from_jcs, parse_lines, to_jcs, write_lines};
use super::json::JsonFault;
use super::language::Language::{self, Chinese, English};
use super::text::check_line;

/// The value of `format`.
const FORMAT: &str = "yepiao/strike/v1";
/// The maximum length of `reason`, in characters.
pub const MAX_REASON: usize = 200;
/// The maximum length of `authority`, in characters.
const MAX_AUTHORITY: usize = 100;

/// The removal of a candidate from an election.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Strike {
    /// The person or body that made the decision. For a withdrawal, this is the candidate.
    pub authority: String,
    /// Position in the published order, from 0.
    pub candidate: usize,
    /// The category of the reason.
    pub cause: StrikeCause,
    /// `yepiao/strike/v1`.
    format: String,
    /// Position of the election among the announced items, from 0.
    pub item: usize,
    /// The name as on the ballot.
    pub name: String,
    /// A public explanation, which is optional for a withdrawal.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The poll's uuid.
    pub uuid: String,
}

/// Why a candidate was struck off.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum StrikeCause {
    /// The candidate withdrew.
    Withdrew,
    /// The candidate is no longer eligible, for example after selling their home.
    Ineligible,
    /// The candidate died.
    Died,
}

impl StrikeCause {
    /// The cause in a few words. Certificates contain them, so they must not change.
    pub const fn describe(self, language: Language) -> &'static str {
        match (language, self) {
            (Chinese, Self::Withdrew) => "本人已退出",
            (Chinese, Self::Ineligible) => "不符合任职条件",
            (Chinese, Self::Died) => "已去世",
            (English, Self::Withdrew) => "withdrew",
            (English, Self::Ineligible) => "may not serve",
            (English, Self::Died) => "has died",
        }
    }
}

impl Strike {
    /// Creates a strike for the candidate at a given position in the published order.
    pub fn new(
        uuid: &str,
        (item, candidate): (usize, usize),
        name: &str,
        (cause, reason): (StrikeCause, Option<String>),
        authority: String,
    ) -> Self {
        let format = FORMAT.to_owned();
        let name = name.to_owned();
        let uuid = uuid.to_owned();
        Self { authority, candidate, cause, format, item, name, reason, uuid }
    }

    /// Reads the document.
    pub fn parse(bytes: &[u8]) -> Result<Self, JsonFault> {
        let strike: Self = from_jcs(bytes)?;
        if strike.format != FORMAT {
            return Err(JsonFault::at("format", format!("not {FORMAT}")));
        }
        if let Some(reason) = &strike.reason {
            check_line(reason, MAX_REASON).map_err(|fault| JsonFault::at("reason", fault))?;
        }
        check_line(&strike.authority, MAX_AUTHORITY)
            .map_err(|fault| JsonFault::at("authority", fault))?;
        Ok(strike)
    }

    /// The bytes of the document.
    pub fn to_bytes(&self) -> Result<Vec<u8>, JsonFault> {
        to_jcs(self)
    }

    /// The document's SHA-256, as recorded in the log.
    pub fn digest(&self) -> Result<Digest, JsonFault> {
        Ok(Digest::of(&self.to_bytes()?))
    }
}

/// Reads `strikes.jsonl`: a line for each strike, each ended by a line feed. Stops at the first
/// fault.
pub fn parse(bytes: &[u8]) -> Result<Vec<Strike>, JsonFault> {
    parse_lines(bytes, Strike::parse)
}

/// The bytes of `strikes.jsonl`.
pub fn to_bytes(strikes: &[Strike]) -> Result<Vec<u8>, JsonFault> {
    write_lines(strikes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn strikes_round_trip_and_malformed_strikes_are_rejected() {
        let why = (StrikeCause::Withdrew, Some("本人书面退出".to_owned()));
        let strike = Strike::new("oX3JHbEwRLoXJh1oX3JHbE", (0, 2), "张三", why, "张三".into());
        let bytes = to_bytes(&[strike.clone(), strike.clone()]).unwrap();
        assert_eq!(parse(&bytes).unwrap(), [strike.clone(), strike.clone()]);

        let text = String::from_utf8(strike.to_bytes().unwrap()).unwrap();
        for (from, to, place) in [
            ("strike/v1", "strike/v2", "line 1.format"),
            ("本人书面退出", "", "line 1.reason"),
            ("本人书面退出", "退出\\n", "line 1.reason"),
            ("\"authority\":\"张三\"", "\"authority\":\" \"", "line 1.authority"),
            ("withdrew", "lost", "line 1.cause"),
            ("{", "{ ", "line 1"),
        ] {
            let fault = parse(format!("{}\n", text.replacen(from, to, 1)).as_bytes())
                .unwrap_err()
                .to_string();
            assert!(fault.starts_with(&format!("{place}: ")), "{fault}");
        }
        assert!(parse(text.as_bytes()).is_err(), "no line feed");
    }
}
