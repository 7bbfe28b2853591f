//! Parses a ballot's canonical text in one pass.
//!
//! The general [`json`](crate::json) parser re-serialises its input to check that it is canonical.
//! That takes three times as long, or a fifteenth of the time to verify a ballot in a batch. Here
//! every byte is either a fixed literal or part of a value with a unique encoding, so only
//! canonical input is accepted. If this parser fails, the caller falls back to `json`, which
//! reports any fault. A property test and a fuzz target check that the two agree.

use yepiao_crypto::elgamal::EncodedCiphertext;
use yepiao_crypto::group::{Encoding, Scalar};
use yepiao_crypto::proof::Proof;

use super::{Answer, Ballot, Signature};

/// Parses a ballot. Returns `None` if `bytes` are not canonical.
pub(super) fn ballot(bytes: &[u8]) -> Option<Ballot> {
    let mut scan = Scan(bytes);
    scan.literal(r#"{"election_uuid":"#)?;
    let election_uuid = scan.text()?.to_owned();
    scan.literal(r#","election_hash":"#)?;
    let election_hash = scan.text()?.to_owned();
    scan.literal(r#","credential":"#)?;
    let credential = scan.point()?;
    scan.literal(r#","answers":"#)?;
    let answers = scan.list(Scan::answer)?;

    scan.literal(r#","signature":{"hash":"#)?;
    let hash = scan.text()?.to_owned();
    scan.literal(r#","proof":"#)?;
    let signature = Signature { hash, proof: scan.proof()? };
    scan.literal("}}")?;

    let ballot = Ballot { election_uuid, election_hash, credential, answers, signature };
    scan.0.is_empty().then_some(ballot)
}

/// The rest of the text, not parsed yet.
struct Scan<'a>(&'a [u8]);

impl<'a> Scan<'a> {
    fn literal(&mut self, text: &str) -> Option<()> {
        self.0 = self.0.strip_prefix(text.as_bytes())?;
        Some(())
    }

    /// Reads a quoted string of printable ASCII without backslashes. Any other string may involve
    /// escaping, so it is left to the general parser.
    fn text(&mut self) -> Option<&'a str> {
        self.quoted()
            .filter(|text| text.bytes().all(|byte| matches!(byte, b' '..=b'~') && byte != b'\\'))
    }

    /// Reads the raw text between two quotation marks. The point and scalar parsers reject any
    /// character that is not a digit.
    fn quoted(&mut self) -> Option<&'a str> {
        self.literal("\"")?;
        let (text, rest) = self.0.split_at_checked(memchr::memchr(b'"', self.0)?)?;
        self.0 = rest;
        self.literal("\"")?;
        std::str::from_utf8(text).ok()
    }

    fn point(&mut self) -> Option<Encoding> {
        self.quoted()?.parse().ok()
    }

    fn scalar(&mut self) -> Option<Scalar> {
        self.quoted()?.parse().ok()
    }

    /// Reads a JSON array, which may be empty.
    fn list<T>(&mut self, mut item: impl FnMut(&mut Self) -> Option<T>) -> Option<Vec<T>> {
        let mut items = Vec::new();
        self.literal("[")?;
        if self.literal("]").is_some() {
            return Some(items);
        }

        loop {
            items.push(item(self)?);
            if self.literal(",").is_none() {
                self.literal("]")?;
                return Some(items);
            }
        }
    }

    fn proof(&mut self) -> Option<Proof> {
        self.literal(r#"{"challenge":"#)?;
        let challenge = self.scalar()?;
        self.literal(r#","response":"#)?;
        let response = self.scalar()?;
        self.literal("}")?;
        Some(Proof { challenge, response })
    }

    fn ciphertext(&mut self) -> Option<EncodedCiphertext> {
        self.literal(r#"{"alpha":"#)?;
        let alpha = self.point()?;
        self.literal(r#","beta":"#)?;
        let beta = self.point()?;
        self.literal("}")?;
        Some(EncodedCiphertext { alpha, beta })
    }

    fn answer(&mut self) -> Option<Answer> {
        self.literal(r#"{"choices":"#)?;
        let choices = self.list(Self::ciphertext)?;
        self.literal(r#","individual_proofs":"#)?;
        let individual_proofs = self.list(|scan| scan.list(Self::proof))?;
        self.literal(r#","overall_proof":"#)?;
        let overall_proof = self.list(Self::proof)?;

        let blank = self.literal(r#","blank_proof":"#).is_some();
        let blank_proof = if blank { Some(self.list(Self::proof)?) } else { None };
        self.literal("}")?;
        Some(Answer { choices, individual_proofs, overall_proof, blank_proof })
    }
}
