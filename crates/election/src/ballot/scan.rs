//! Parses a ballot's canonical text in one pass.
//!
//! Why not only [`json`](crate::json), which parses any JSON and then writes it again to compare:
//! that takes three times as long, a fifteenth of the check of a ballot in a batch. Here every byte
//! is either a fixed literal or part of a value with one text, so only canonical bytes are
//! accepted. If this parser returns nothing, `json` decides and names the fault; a property test
//! and a fuzz target check that both agree.

use yepiao_crypto::elgamal::EncodedCiphertext;
use yepiao_crypto::group::{Encoding, Scalar};
use yepiao_crypto::proof::Proof;

use super::{Answer, Ballot, Signature};

/// The ballot, or `None` unless `bytes` are its canonical text.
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
    scan.0.is_empty().then_some(Ballot {
        election_uuid,
        election_hash,
        credential,
        answers,
        signature,
    })
}

/// The rest of the text, not parsed yet.
struct Scan<'a>(&'a [u8]);

impl<'a> Scan<'a> {
    fn literal(&mut self, text: &str) -> Option<()> {
        self.0 = self.0.strip_prefix(text.as_bytes())?;
        Some(())
    }

    /// A text in quotation marks, of printable ASCII without a backslash: anything else would have
    /// to be unescaped or might have been escaped, and is left to the other parser.
    fn text(&mut self) -> Option<&'a str> {
        self.quoted()
            .filter(|text| text.bytes().all(|byte| matches!(byte, b' '..=b'~') && byte != b'\\'))
    }

    /// Whatever stands between two quotation marks. Points and scalars refuse every character but
    /// their digits.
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

    /// `[]`, or items with commas between.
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
