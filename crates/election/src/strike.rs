//! Candidates who were struck off after the meeting was announced: they withdrew, may not serve, or
//! died.
//!
//! By then the ballot is fixed, and perhaps printed. So the name stays on it, votes for it are
//! counted like all others, and the count gives no seat to it: the next by rank follows.
//!
//! A strike is a document of its own, canonical JSON. The log has its SHA-256 as a `notice`, and
//! `strikes.jsonl` of the record has the documents. Only those logged before the sheet of the paper
//! ballots count: the trustees sign the log up to there, and after it somebody who knows the totals
//! could strike whoever won (protocol.md Part I, 18).

use serde::{Deserialize, Serialize};
use yepiao_crypto::hash::Digest;

use super::jcs::{from_jcs, parse_lines, to_jcs};
use super::json::JsonFault;
use super::text::check_line;

/// The value of `format`.
const FORMAT: &str = "yepiao/strike/v1";
/// Characters of a reason, at most.
pub const MAX_REASON: usize = 200;
/// Characters of who decided, at most.
const MAX_AUTHORITY: usize = 100;

/// A candidate struck off.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Strike {
    /// Who decided it: for a withdrawal the candidate.
    pub authority: String,
    /// Position in the published order, from 0.
    pub candidate: usize,
    /// Why, in short.
    pub cause: StrikeCause,
    /// `yepiao/strike/v1`.
    format: String,
    /// Position of the election among the announced items, from 0.
    pub item: usize,
    /// The name as on the ballot.
    pub name: String,
    /// Why, in words that everybody may read. Somebody who withdraws need not say why.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The poll's uuid.
    pub uuid: String,
}

/// Why a candidate was struck off.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum StrikeCause {
    /// 本人退出.
    Withdrew,
    /// 不符合任职条件, for instance because the home was sold.
    Ineligible,
    /// 去世.
    Died,
}

impl Strike {
    /// The strike of the candidate at a position of the poll's published order.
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
        let fault =
            |path: &str, reason: String| Err(JsonFault::Shape { path: path.into(), reason });
        if strike.format != FORMAT {
            return fault("format", format!("not {FORMAT}"));
        }
        let reason =
            strike.reason.as_deref().map_or(Ok(()), |reason| check_line(reason, MAX_REASON));
        for (path, checked) in
            [("reason", reason), ("authority", check_line(&strike.authority, MAX_AUTHORITY))]
        {
            if let Err(unfit) = checked {
                return fault(path, unfit.to_string());
            }
        }
        Ok(strike)
    }

    /// The bytes of the document.
    pub fn to_bytes(&self) -> Result<Vec<u8>, JsonFault> {
        to_jcs(self)
    }

    /// SHA-256 of the document, as the log has it.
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
    let mut bytes = Vec::new();
    for strike in strikes {
        bytes.extend(strike.to_bytes()?);
        bytes.push(b'\n');
    }
    Ok(bytes)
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
