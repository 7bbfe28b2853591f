//! The supplement: what the log has disclosed since the count (protocol.md Part I, 20).
//!
//! The certificate fixes `log.jsonl`, and released verifiers reject unknown files. The supplement is
//! therefore a signed line in the English README, which the certificate does not cover.

use serde::{Deserialize, Serialize};
use yepiao_crypto::ed25519::{SigningKey, VerifyingKey};
use yepiao_crypto::hash::Digest;

use crate::disclosure::Facts;
use crate::json::JsonFault;
use crate::jws::{self, Format, JwsFault};
use crate::language::Text;
use crate::log::leaf::{Entry, State};

const TAG: &str = "yepiao/supplement/v1 ";
const FORMAT: Format = Format { typ: "yepiao-supplement-v1+jws", max_bytes: 256 << 10 };

/// Never edit these notes, because that would change the digests of existing records.
const NOTES: Text = [
    "计票以后，这个结果又有了新的说明，签名后附在 README.en.txt 的最后一行。\n\
     请用 0.7.0 或更新的业票核对，旧版不会显示这些说明。\n\n",
    "More was disclosed about this result after the count. The last line of this file is the signed statement.\n\
     Verify the record with Yepiao 0.7.0 or later, because older versions do not show it.\n\n",
];

/// The latest facts about a result.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Supplement {
    /// The facts, including their addenda.
    pub facts: Facts,
    /// The number of log entries that the facts take into account.
    pub size: u64,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Payload {
    /// Ties the facts to one result, so that nobody can attach them to a later correction.
    certificate: Digest,
    reasons: Vec<String>,
    size: u64,
}

impl Supplement {
    /// Signs the supplement for a certificate, and adds it to the Chinese and English READMEs.
    pub fn attach(
        &self,
        [zh, en]: Text<String>,
        certificate: Digest,
        key: &SigningKey,
    ) -> Result<Text<String>, JsonFault> {
        let payload = Payload { certificate, reasons: self.facts.to_reasons()?, size: self.size };
        let signed = jws::sign(FORMAT, key, &payload)?;

        let [zh_note, en_note] = NOTES;
        Ok([format!("{zh_note}{zh}"), format!("{en_note}{en}\n{TAG}{signed}\n")])
    }

    /// Verifies and returns the supplement in the English README, if there is one.
    pub(super) fn read(
        readme: &[u8],
        certificate: Digest,
        key: &VerifyingKey,
    ) -> Result<Option<Self>, JwsFault> {
        let mut lines = readme.rsplit(|byte| *byte == b'\n');
        let Some(signed) = lines.find_map(|line| line.strip_prefix(TAG.as_bytes())) else {
            return Ok(None);
        };

        let payload: Payload = jws::open(FORMAT, key, signed)?;
        if payload.certificate != certificate {
            return Err(JsonFault::at("certificate", "not the record's certificate").into());
        }

        let mut facts = None;
        for reason in payload.reasons {
            let entry = Entry::State { state: State::Counted, reason: Some(reason) };
            Facts::update(&mut facts, &entry)?;
        }
        let facts = facts.ok_or_else(|| JsonFault::at("reasons", "no statement of facts"))?;
        Ok(Some(Self { facts, size: payload.size }))
    }
}
