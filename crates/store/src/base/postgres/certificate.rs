//! Parses the parts of an X.509 certificate (RFC 5280, 4.1) that PostgreSQL's client library
//! supports but rustls does not: the validity dates of a root, the common name, and version 1
//! certificates.

use std::net::IpAddr;
use std::ops::RangeInclusive;

use rustls::pki_types::{SignatureVerificationAlgorithm, UnixTime};
use yepiao_election::der::Element;

/// TLS limits a certificate to 16 MiB.
const MAX_LENGTH_BYTES: u8 = 3;

/// The encoded object identifiers 2.5.4.3 and 2.5.29.17.
const OID_COMMON_NAME: &[u8] = &[6, 3, 85, 4, 3];
const OID_ALTERNATIVE_NAMES: &[u8] = &[6, 3, 85, 29, 17];
/// Tags of a certificate's fields, and of alternative names.
const TAG_VERSION: u8 = 0xa0;
const TAG_EXTENSIONS: u8 = 0xa3;
const TAG_DNS_NAME: u8 = 0x82;
const TAG_IP_ADDRESS: u8 = 0x87;

/// A certificate. Each slice is a whole DER element.
pub(super) struct Certificate<'c> {
    pub(super) is_v1: bool,
    /// The public key with its algorithm (the SubjectPublicKeyInfo field).
    pub(super) public_key_info: &'c [u8],
    signed_data: &'c [u8],
    algorithm: &'c [u8],
    signature: &'c [u8],
    issuer: &'c [u8],
    subject: &'c [u8],
    /// The validity period, as Unix timestamps in seconds.
    validity: RangeInclusive<u64>,
    extensions: Option<&'c [u8]>,
}

fn element_content(element: &[u8]) -> Option<&[u8]> {
    Some(Element::read(element, MAX_LENGTH_BYTES)?.content)
}

fn child_elements(element: &[u8]) -> Option<Vec<&[u8]>> {
    let mut remaining = element_content(element)?;
    let mut elements = Vec::new();
    while !remaining.is_empty() {
        let rest = Element::read(remaining, MAX_LENGTH_BYTES)?.rest;
        elements.push(remaining.strip_suffix(rest)?);
        remaining = rest;
    }
    Some(elements)
}

/// Returns the bytes of a bit string, or `None` if it has unused bits.
fn bit_string_bytes(element: &[u8]) -> Option<&[u8]> {
    element_content(element)?.strip_prefix(&[0])
}

/// Parses a time as seconds since 1970. A two-digit year means 1950 to 2049.
fn parse_time(element: &[u8]) -> Option<u64> {
    let text = std::str::from_utf8(element_content(element)?).ok()?.strip_suffix('Z')?;
    let century = match text.len() {
        12 if text < "50" => "20",
        12 => "19",
        _ => "",
    };

    let text = format!("{century}{text}");
    let (day, time) = text.split_at_checked(8)?;
    let time: jiff::civil::DateTime = format!("{day}T{time}").parse().ok()?;
    Some(
        u64::try_from(time.duration_since(jiff::civil::date(1970, 1, 1).into()).as_secs())
            .unwrap_or(0),
    )
}

/// Returns the validity period of a certificate in DER, as Unix timestamps in seconds.
pub fn read_validity(certificate: &[u8]) -> Option<RangeInclusive<u64>> {
    Some(Certificate::parse(certificate)?.validity)
}

impl<'c> Certificate<'c> {
    pub(super) fn parse(bytes: &'c [u8]) -> Option<Self> {
        let [signed, algorithm, signature] = *child_elements(bytes)?.as_slice() else {
            return None;
        };

        let fields = child_elements(signed)?;
        let is_v1 = !fields.first()?.starts_with(&[TAG_VERSION]);
        let fields = fields.get(usize::from(!is_v1)..)?;
        let [_serial, _algorithm, issuer, validity, subject, key_info, ref rest @ ..] = *fields
        else {
            return None;
        };

        let [from, until] = *child_elements(validity)?.as_slice() else { return None };
        let validity = parse_time(from)?..=parse_time(until)?;
        let extensions = rest.iter().copied().find(|field| field.starts_with(&[TAG_EXTENSIONS]));
        Some(Self {
            is_v1,
            public_key_info: key_info,
            signed_data: signed,
            algorithm,
            signature,
            issuer,
            subject,
            validity,
            extensions,
        })
    }

    pub(super) fn is_valid_at(&self, now: UnixTime) -> bool {
        self.validity.contains(&now.as_secs())
    }

    /// Whether `signature` was made with this certificate's key.
    pub(super) fn is_valid_signature(
        &self,
        algorithm: &dyn SignatureVerificationAlgorithm,
        message: &[u8],
        signature: &[u8],
    ) -> bool {
        let parts = child_elements(self.public_key_info).unwrap_or_default();
        let [kind, key] = *parts.as_slice() else { return false };
        element_content(kind) == Some(algorithm.public_key_alg_id().as_ref())
            && bit_string_bytes(key)
                .is_some_and(|key| algorithm.verify_signature(key, message, signature).is_ok())
    }

    /// Whether this certificate is the issuer of `other`.
    pub(super) fn is_issuer_of(
        &self,
        other: &Certificate<'_>,
        algorithms: &[&dyn SignatureVerificationAlgorithm],
    ) -> bool {
        let Some(signature) =
            bit_string_bytes(other.signature).filter(|_| other.issuer == self.subject)
        else {
            return false;
        };
        let mut matching = algorithms.iter().filter(|known| {
            element_content(other.algorithm) == Some(known.signature_alg_id().as_ref())
        });
        matching.any(|algorithm| self.is_valid_signature(*algorithm, other.signed_data, signature))
    }

    /// Whether the common name matches `host`. Returns false if the certificate has an alternative
    /// name of the same type as `host` (DNS name or IP address), because the common name is then
    /// ignored.
    pub(super) fn common_name_matches(&self, host: &str) -> bool {
        let kind = if host.parse::<IpAddr>().is_ok() { TAG_IP_ADDRESS } else { TAG_DNS_NAME };
        let applies = self
            .alternative_names()
            .is_some_and(|names| !names.iter().any(|name| name.starts_with(&[kind])));
        applies && self.common_name().is_some_and(|name| matches_host(name, host))
    }

    fn common_name(&self) -> Option<&'c str> {
        let attributes =
            child_elements(self.subject)?.into_iter().filter_map(child_elements).flatten();
        let attribute = attributes
            .filter_map(child_elements)
            .find(|parts| parts.first() == Some(&OID_COMMON_NAME))?;
        std::str::from_utf8(element_content(attribute.last()?)?).ok()
    }

    /// The subject alternative names; `None` if they cannot be parsed.
    fn alternative_names(&self) -> Option<Vec<&'c [u8]>> {
        let Some(extensions) = self.extensions else { return Some(Vec::new()) };
        for extension in child_elements(element_content(extensions)?)? {
            let parts = child_elements(extension)?;
            if parts.first() == Some(&OID_ALTERNATIVE_NAMES) {
                return child_elements(element_content(parts.last()?)?);
            }
        }
        Some(Vec::new())
    }
}

/// Whether a name from a certificate matches `host`. A leading `*` matches one DNS label.
fn matches_host(name: &str, host: &str) -> bool {
    match (name.strip_prefix("*."), host.split_once('.')) {
        (Some(domain), Some((_, host_domain))) => domain.eq_ignore_ascii_case(host_domain),
        _ => name.eq_ignore_ascii_case(host),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wildcard_matches_exactly_one_label() {
        assert!(matches_host("*.Example.cn", "db.example.cn") && matches_host("DB", "db"));
        assert!(
            !matches_host("*.example.cn", "a.db.example.cn")
                && !matches_host("*.example.cn", "example.cn")
        );
    }
}
