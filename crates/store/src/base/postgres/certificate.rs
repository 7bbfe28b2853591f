//! Checks the parts of an X.509 certificate that PostgreSQL's client library supports but rustls
//! does not: the validity dates of a root, the common name, and version 1 certificates.

use std::net::IpAddr;
use std::ops::RangeInclusive;

use rustls::pki_types::{SignatureVerificationAlgorithm, UnixTime};
use x509_cert::der::asn1::Any;
use x509_cert::der::{Decode as _, Encode as _};
use x509_cert::ext::pkix::SubjectAltName;
use x509_cert::ext::pkix::name::GeneralName;
use x509_cert::spki::AlgorithmIdentifierOwned;
use x509_cert::{TbsCertificate, Version};

pub(super) struct Certificate(x509_cert::Certificate);

/// Returns the validity period of a certificate in DER, as Unix timestamps in seconds.
pub fn read_validity(certificate: &[u8]) -> Option<RangeInclusive<u64>> {
    Some(Certificate::parse(certificate)?.validity())
}

impl Certificate {
    pub(super) fn parse(bytes: &[u8]) -> Option<Self> {
        x509_cert::Certificate::from_der(bytes).ok().map(Self)
    }

    fn fields(&self) -> &TbsCertificate {
        self.0.tbs_certificate()
    }

    pub(super) fn is_v1(&self) -> bool {
        self.fields().version() == Version::V1
    }

    /// The public key with its algorithm, in DER.
    pub(super) fn public_key_info(&self) -> Vec<u8> {
        self.fields().subject_public_key_info().to_der().unwrap_or_default()
    }

    fn validity(&self) -> RangeInclusive<u64> {
        let period = self.fields().validity();

        period.not_before.to_unix_duration().as_secs()
            ..=period.not_after.to_unix_duration().as_secs()
    }

    pub(super) fn is_valid_at(&self, now: UnixTime) -> bool {
        self.validity().contains(&now.as_secs())
    }

    /// Whether `signature` was made with this certificate's key.
    pub(super) fn is_valid_signature(
        &self,
        algorithm: &dyn SignatureVerificationAlgorithm,
        message: &[u8],
        signature: &[u8],
    ) -> bool {
        let info = self.fields().subject_public_key_info();
        let Some(key) = info.subject_public_key.as_bytes() else { return false };

        is_algorithm(&info.algorithm, &algorithm.public_key_alg_id())
            && algorithm.verify_signature(key, message, signature).is_ok()
    }

    /// Whether this certificate is the issuer of `other`.
    pub(super) fn is_issuer_of(
        &self,
        other: &Self,
        algorithms: &[&dyn SignatureVerificationAlgorithm],
    ) -> bool {
        let Ok(signed_data) = other.fields().to_der() else { return false };
        let Some(signature) = other.0.signature().as_bytes() else { return false };

        other.fields().issuer() == self.fields().subject()
            && algorithms.iter().any(|algorithm| {
                is_algorithm(other.0.signature_algorithm(), &algorithm.signature_alg_id())
                    && self.is_valid_signature(*algorithm, &signed_data, signature)
            })
    }

    /// Whether the common name matches `host`. Returns false if the certificate has an alternative
    /// name of the same type as `host` (DNS name or IP address), because the common name is then
    /// ignored.
    pub(super) fn common_name_matches(&self, host: &str) -> bool {
        let Ok(extension) = self.fields().get_extension::<SubjectAltName>() else { return false };
        let Ok(Some(common_name)) = self.fields().subject().common_name() else { return false };

        let is_address = host.parse::<IpAddr>().is_ok();
        let has_same_type = |name: &GeneralName| match name {
            GeneralName::IpAddress(_) => is_address,
            GeneralName::DnsName(_) => !is_address,
            _ => false,
        };

        !extension.is_some_and(|(_, names)| names.0.iter().any(has_same_type))
            && matches_host(&common_name.value(), host)
    }
}

/// rustls names an algorithm by the content of its encoded identifier.
fn is_algorithm(identifier: &AlgorithmIdentifierOwned, expected: &[u8]) -> bool {
    Any::encode_from(identifier).is_ok_and(|encoded| encoded.value() == expected)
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
