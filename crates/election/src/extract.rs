//! An extract is a proof of participation (参加证明), in which the service attests that a voter's
//! ballot was counted.
//!
//! ```text
//! yepiao/extract/v1
//! <origin>
//! <SHA-256 of certificate.jws>
//! <the voter's number in roll.json>
//! <the voter's flats, a JSON array of strings>
//! 这一户有一张表决票计入了结果。A ballot of this household was counted.
//! ```
//!
//! This text is a [`Note`] signed with the poll's receipt key. It does not identify a log entry,
//! because that would reveal the channel, and a small channel's totals can reveal a choice. A
//! record can therefore confirm who signed an extract, but not that it is true.

use yepiao_crypto::hash::Digest;

use crate::count::Count;
use crate::jcs::from_jcs;
use crate::log::note::{KeyKind, Note, NoteFault, NoteKey};
use crate::log::opening::Opening;

const FIRST_LINE: &str = "yepiao/extract/v1";
const STATEMENT: &str = "这一户有一张表决票计入了结果。A ballot of this household was counted.";

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Extract {
    /// The poll's log: `<host>/<uuid>`.
    pub origin: String,
    /// The digest of the certificate of the result in which the ballot was counted.
    pub certificate: Digest,
    pub voter: u64,
    /// The voter's eligible units, such as `3栋-2单元-501室`.
    pub flats: Vec<String>,
}

/// Why a note is not an extract of a record.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ExtractError {
    #[error("not a proof of participation: expected six lines")]
    Form,
    #[error("belongs to another poll")]
    OtherPoll,
    #[error("{0}")]
    Note(#[from] NoteFault),
    #[error("the proof of participation refers to a certificate that is not in the record")]
    OtherCertificate,
}

impl Extract {
    /// Whether a note claims to be an extract.
    pub fn is_claimed_by(note: &Note) -> bool {
        note.text().lines().next() == Some(FIRST_LINE)
    }

    #[cfg(feature = "service")]
    pub fn sign(&self, signer: &crate::log::note::NoteSigner) -> Result<Note, ExtractError> {
        let Self { origin, certificate, voter, flats } = self;
        let flats = crate::jcs::to_jcs(flats).ok().and_then(|json| String::from_utf8(json).ok());
        let flats = flats.ok_or(ExtractError::Form)?;

        let mut note = Note::new(format!(
            "{FIRST_LINE}\n{origin}\n{certificate}\n{voter}\n{flats}\n{STATEMENT}\n"
        ))?;
        note.sign(signer, 0);
        Ok(note)
    }

    /// Parses an extract and verifies it against a record's opening statement and `certificate.jws`
    /// digest.
    pub fn open(
        note: &Note,
        opening: &Opening,
        certificate: Option<Digest>,
    ) -> Result<Self, ExtractError> {
        let extract = Self::parse(note.text()).ok_or(ExtractError::Form)?;
        let key = NoteKey::new(&opening.origin, KeyKind::Note, opening.keys.receipt).ok();
        note.verify_by(
            &key.filter(|key| key.name() == extract.origin).ok_or(ExtractError::OtherPoll)?,
        )?;

        if certificate == Some(extract.certificate) {
            Ok(extract)
        } else {
            Err(ExtractError::OtherCertificate)
        }
    }

    fn parse(text: &str) -> Option<Self> {
        let lines: Vec<&str> = text.split('\n').collect();
        let [FIRST_LINE, origin, certificate, voter, flats, STATEMENT, ""] = lines[..] else {
            return None;
        };

        let Count(voter) = voter.parse().ok()?;
        Some(Self {
            origin: origin.to_owned(),
            certificate: certificate.parse().ok()?,
            voter,
            flats: from_jcs(flats.as_bytes()).ok()?,
        })
    }
}
