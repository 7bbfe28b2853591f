//! RFC 3161 timestamps, in which an authority attests that a digest existed at a given time.
//!
//! Only the digest and time are extracted. The signature is not verified here, because that needs a
//! root certificate that the user must obtain from the authority. [`Stamp::openssl_command`]
//! returns a command that verifies it.

use jiff::civil::DateTime;
use jiff::tz::Offset;
use yepiao_crypto::hash::Digest;

use crate::der::Element;

/// The maximum reply size. A reply with a certificate chain is about 6,000 bytes.
pub const MAX_STAMP_BYTES: usize = 64 << 10;
/// Two bytes can encode any DER length within `MAX_STAMP_BYTES`.
const MAX_LENGTH_BYTES: u8 = 2;

const INTEGER: u8 = 0x02;
const OCTET_STRING: u8 = 0x04;
const OBJECT_IDENTIFIER: u8 = 0x06;
const GENERALIZED_TIME: u8 = 0x18;
const SEQUENCE: u8 = 0x30;
const SET: u8 = 0x31;
const EXPLICIT_0: u8 = 0xa0;

/// 1.2.840.113549.1.7.2
const SIGNED_DATA: &[u8] = b"\x2a\x86\x48\x86\xf7\x0d\x01\x07\x02";
/// 1.2.840.113549.1.9.16.1.4
const TST_INFO: &[u8] = b"\x2a\x86\x48\x86\xf7\x0d\x01\x09\x10\x01\x04";
/// 2.16.840.1.101.3.4.2.1
const SHA_256: &[u8] = b"\x60\x86\x48\x01\x65\x03\x04\x02\x01";

/// The contents of a timestamp whose signature has not been verified.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Stamp {
    pub digest: Digest,
    /// The authority's time in Unix milliseconds, truncated to the second.
    pub time: i64,
}

/// Why a timestamp reply was rejected.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum StampError {
    #[error("not a DER-encoded RFC 3161 timestamp")]
    Form,
    #[error("the authority did not grant the timestamp")]
    NotGranted,
    #[error("the timestamp is for another digest")]
    OtherDigest,
}

/// Builds the `TimeStampReq` for a digest (section 2.4.1).
///
/// It requests the authority's certificate so that the reply is self-contained. No nonce is needed,
/// because a replayed, older timestamp for the same digest would only be stronger evidence.
#[cfg(feature = "service")]
pub fn build_request(digest: Digest) -> Vec<u8> {
    let parts: [&[u8]; 5] = [
        b"\x30\x39\x02\x01\x01\x30\x31\x30\x0d\x06\x09",
        SHA_256,
        b"\x05\x00\x04\x20",
        &digest.0,
        b"\x01\x01\xff",
    ];
    parts.concat()
}

impl Stamp {
    /// Parses a `TimeStampResp` (section 2.4.2). A hash algorithm other than SHA-256 is reported as
    /// a digest mismatch.
    pub fn parse(reply: &[u8]) -> Result<Self, StampError> {
        let mut whole = Fields(reply);
        let mut response = whole.take(SEQUENCE)?;
        if reply.len() > MAX_STAMP_BYTES || !whole.0.is_empty() {
            return Err(StampError::Form);
        }

        // The status must be `granted` or `grantedWithMods`.
        if !matches!(response.take(SEQUENCE)?.take(INTEGER)?.0, [0 | 1]) {
            return Err(StampError::NotGranted);
        }

        let mut signed_data = response.take(SEQUENCE)?.into_content(SIGNED_DATA)?.take(SEQUENCE)?;
        signed_data.take(INTEGER)?;
        signed_data.take(SET)?;
        let mut content = signed_data.take(SEQUENCE)?.into_content(TST_INFO)?;
        let mut info = content.take(OCTET_STRING)?.take(SEQUENCE)?;

        // Skip the version and the authority's policy.
        info.take(INTEGER)?;
        info.take(OBJECT_IDENTIFIER)?;
        let mut imprint = info.take(SEQUENCE)?;
        let algorithm = imprint.take(SEQUENCE)?.take(OBJECT_IDENTIFIER)?.0;
        let digest = <[u8; 32]>::try_from(imprint.take(OCTET_STRING)?.0)
            .ok()
            .filter(|_| algorithm == SHA_256);

        // Skip the serial number.
        info.take(INTEGER)?;
        let time = parse_time(info.take(GENERALIZED_TIME)?.0).ok_or(StampError::Form)?;
        Ok(Self { digest: Digest(digest.ok_or(StampError::OtherDigest)?), time })
    }

    /// Parses a reply and checks that it covers this digest.
    pub fn open(reply: &[u8], digest: Digest) -> Result<Self, StampError> {
        let stamp = Self::parse(reply)?;
        if stamp.digest == digest { Ok(stamp) } else { Err(StampError::OtherDigest) }
    }

    /// Returns a command that verifies the authority's signature on `file`. It verifies as of the
    /// timestamp's time, because certificates expire.
    pub fn openssl_command(&self, file: &str) -> String {
        // The file name is untrusted, and the user will paste the command into a shell.
        let is_plain = !file.starts_with('-')
            && file.chars().all(|c| c.is_ascii_alphanumeric() || "._-/".contains(c));
        let file = if is_plain { file } else { "STAMP.tsr" };

        let seconds = self.time.div_euclid(1000);
        format!(
            "openssl ts -verify -in {file} -digest {} -attime {seconds} -CAfile ROOT.pem",
            self.digest
        )
    }
}

/// The unread fields of a structure in a reply.
struct Fields<'a>(&'a [u8]);

impl Fields<'_> {
    /// Takes the next value, which must have this tag, and returns what it contains.
    fn take(&mut self, tag: u8) -> Result<Self, StampError> {
        let element = Element::read(self.0, MAX_LENGTH_BYTES)
            .filter(|element| element.tag == tag)
            .ok_or(StampError::Form)?;

        self.0 = element.rest;
        Ok(Self(element.content))
    }

    /// The content of a `ContentInfo` (RFC 5652), which must be of this type.
    fn into_content(mut self, content_type: &[u8]) -> Result<Self, StampError> {
        if self.take(OBJECT_IDENTIFIER)?.0 == content_type {
            self.take(EXPLICIT_0)
        } else {
            Err(StampError::Form)
        }
    }
}

/// Parses `YYYYMMDDhhmmss[.s…]Z`, rejecting times before 1970.
fn parse_time(text: &[u8]) -> Option<i64> {
    let (digits, fraction) = text.strip_suffix(b"Z")?.split_at_checked(14)?;
    let are_digits = |part: &[u8]| !part.is_empty() && part.iter().all(u8::is_ascii_digit);
    if !are_digits(digits)
        || !(fraction.is_empty() || fraction.strip_prefix(b".").is_some_and(are_digits))
    {
        return None;
    }

    let digits = std::str::from_utf8(digits).ok()?;
    let [month, day, hour, minute, second] = [4..6, 6..8, 8..10, 10..12, 12..14]
        .map(|range| digits.get(range).and_then(|part| part.parse::<i8>().ok()));
    let time =
        DateTime::new(digits.get(..4)?.parse().ok()?, month?, day?, hour?, minute?, second?, 0)
            .ok()?;
    Some(Offset::UTC.to_timestamp(time).ok()?.as_millisecond()).filter(|time| *time >= 0)
}

#[cfg(test)]
mod tests {
    use base64::Engine as _;
    use base64::engine::general_purpose::STANDARD;
    use serde_json::Value;

    use super::*;

    fn load_vectors() -> (Value, Digest) {
        let vectors: Value =
            serde_json::from_str(include_str!("../../../tests/vectors/stamp-v1.json")).unwrap();
        let digest = vectors["digest"].as_str().unwrap().parse().unwrap();
        (vectors, digest)
    }

    fn decode(text: &Value) -> Vec<u8> {
        STANDARD.decode(text.as_str().unwrap()).unwrap()
    }

    #[test]
    fn parses_openssl_replies_and_reports_specific_faults() {
        let (vectors, digest) = load_vectors();
        assert_eq!(
            Stamp::open(&decode(&vectors["reply"]), digest),
            Ok(Stamp { digest, time: vectors["time"].as_i64().unwrap() })
        );

        for case in vectors["refused"].as_array().unwrap() {
            let fault = match Stamp::open(&decode(&case["reply"]), digest).unwrap_err() {
                StampError::Form => "form",
                StampError::NotGranted => "not_granted",
                StampError::OtherDigest => "other_digest",
            };
            assert_eq!(case["fault"], fault, "{}", case["name"]);
        }
    }

    #[test]
    fn openssl_command_replaces_unsafe_file_names() {
        let stamp = Stamp { digest: Digest([0; 32]), time: 5000 };
        assert!(stamp.openssl_command("stamps/end.tsr").contains(" -in stamps/end.tsr "));
        for name in ["a b.tsr", "a;b", "$(a)", "-help"] {
            assert!(stamp.openssl_command(name).contains(" -in STAMP.tsr "), "{name}");
        }
    }
}
