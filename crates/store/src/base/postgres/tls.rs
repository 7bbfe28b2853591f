//! TLS for PostgreSQL connections. `sslmode` and `sslrootcert` have the same meaning as in the
//! client library (<https://www.postgresql.org/docs/current/libpq-ssl.html>), with two differences:
//! `verify-full` is the default for other machines, and without an `sslrootcert` file it trusts the
//! public web CAs.

use std::path::Path;
use std::sync::Arc;

use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::client::{verify_server_cert_signed_by_trust_anchor, verify_server_name};
use rustls::crypto::{
    CryptoProvider, WebPkiSupportedAlgorithms, ring, verify_tls12_signature,
    verify_tls13_signature, verify_tls13_signature_with_raw_key,
};
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::server::ParsedCertificate;
use rustls::version::{TLS12, TLS13};
use rustls::{
    CertificateError, ClientConfig, DigitallySignedStruct, Error, RootCertStore, SignatureScheme,
};
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;

use crate::base::postgres::certificate::Certificate;
use crate::base::postgres::url::{PostgresUrl, Server, SslMode};

/// Performs the TLS handshake after the server has agreed to use TLS.
pub(super) async fn connect(
    socket: TcpStream,
    url: &PostgresUrl,
    server: &Server,
) -> Result<TlsStream<TcpStream>, String> {
    let name = ServerName::try_from(server.name().to_owned())
        .map_err(|error| format!("TLS: host: {error}"))?;
    TlsConnector::from(Arc::new(config(url)?))
        .connect(name, socket)
        .await
        .map_err(|error| format!("TLS: {error}"))
}

/// The cryptography of every TLS connection that Yepiao makes.
#[expect(deprecated, reason = "the post-quantum provider is a second cryptography library in C")]
pub fn tls_provider() -> CryptoProvider {
    ring::default_provider()
}

fn config(url: &PostgresUrl) -> Result<ClientConfig, String> {
    let provider = tls_provider();
    let custom_roots =
        url.root_cert_path.as_deref().map(read_root_certificates).transpose()?.unwrap_or_default();
    let mut roots = RootCertStore::empty();
    for certificate in &custom_roots {
        roots.add(certificate.clone()).map_err(|error| format!("sslrootcert: {error}"))?;
    }
    if custom_roots.is_empty() && url.mode >= SslMode::VerifyCa {
        roots.extend(webpki_roots::TLS_SERVER_ROOTS.iter().cloned());
    }

    let algorithms = provider.signature_verification_algorithms;
    let verifier = CertVerifier {
        roots,
        custom_roots,
        verify_hostname: url.mode == SslMode::VerifyFull,
        algorithms,
    };

    let versions: Vec<_> = [&TLS12, &TLS13]
        .into_iter()
        .zip(url.tls_versions)
        .filter_map(|(version, is_on)| is_on.then_some(version))
        .collect();
    let builder =
        ClientConfig::builder_with_provider(Arc::new(provider)).with_protocol_versions(&versions);
    let builder = builder.map_err(|error| error.to_string())?;
    let mut config = builder
        .dangerous()
        .with_custom_certificate_verifier(Arc::new(verifier))
        .with_no_client_auth();
    config.enable_sni = url.sends_sni;
    Ok(config)
}

/// Reads the certificates from `sslrootcert` that are valid now. This filter is needed as rustls
/// trusts expired roots.
fn read_root_certificates(file: &Path) -> Result<Vec<CertificateDer<'static>>, String> {
    let describe =
        |error: &dyn std::fmt::Display| format!("sslrootcert: {}: {error}", file.display());
    let pem_certificates = CertificateDer::pem_file_iter(file).map_err(|error| describe(&error))?;
    let mut roots =
        pem_certificates.collect::<Result<Vec<_>, _>>().map_err(|error| describe(&error))?;
    if roots.is_empty() {
        return Err(describe(&"no certificate in it"));
    }

    roots.retain(|root| {
        Certificate::parse(root).is_some_and(|root| root.is_valid_at(UnixTime::now()))
    });
    if roots.is_empty() {
        return Err(describe(
            &"its certificates have expired, are not valid yet, or cannot be read",
        ));
    }
    Ok(roots)
}

/// Verifies the server's certificate according to `sslmode`.
#[derive(Debug)]
struct CertVerifier {
    /// The trusted issuers. If empty, the certificate is not verified and the connection is only
    /// encrypted.
    roots: RootCertStore,
    /// The certificates of `sslrootcert`. They can include the server's own certificate, which is
    /// often self-signed.
    custom_roots: Vec<CertificateDer<'static>>,
    /// Whether the certificate must match the host name.
    verify_hostname: bool,
    algorithms: WebPkiSupportedAlgorithms,
}

/// Parses an X.509 version 1 certificate, which rustls cannot read. Before OpenSSL 3.2,
/// `openssl x509 -req` created these.
fn parse_v1_certificate(certificate: &CertificateDer<'_>) -> Option<Certificate> {
    Certificate::parse(certificate).filter(Certificate::is_v1)
}

impl CertVerifier {
    fn verify_chain(
        &self,
        leaf: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        now: UnixTime,
    ) -> Result<(), Error> {
        if self.roots.is_empty() || self.custom_roots.iter().any(|root| root == leaf) {
            return Ok(());
        }

        let Some(leaf) = parse_v1_certificate(leaf) else {
            let leaf = ParsedCertificate::try_from(leaf)?;
            return verify_server_cert_signed_by_trust_anchor(
                &leaf,
                &self.roots,
                intermediates,
                now,
                self.algorithms.all,
            );
        };

        if !leaf.is_valid_at(now) {
            return Err(CertificateError::Expired.into());
        }
        let mut issuers = self.custom_roots.iter().filter_map(|root| Certificate::parse(root));
        if issuers.any(|issuer| issuer.is_issuer_of(&leaf, self.algorithms.all)) {
            return Ok(());
        }
        Err(Error::General(
            "UnknownIssuer: a certificate of X.509 version 1 needs its own issuer in sslrootcert"
                .into(),
        ))
    }

    fn verify_host_matches(
        &self,
        leaf: &CertificateDer<'_>,
        name: &ServerName<'_>,
    ) -> Result<(), Error> {
        // Accept a match on the common name only if custom root certificates are set. Public web
        // CAs do not validate that name.
        if !self.custom_roots.is_empty()
            && Certificate::parse(leaf).is_some_and(|leaf| leaf.common_name_matches(&name.to_str()))
        {
            return Ok(());
        }

        if parse_v1_certificate(leaf).is_some() {
            return Err(Error::General(format!(
                "certificate not valid for name {}",
                name.to_str()
            )));
        }
        verify_server_name(&ParsedCertificate::try_from(leaf)?, name)
    }
}

impl ServerCertVerifier for CertVerifier {
    fn verify_server_cert(
        &self,
        end_entity: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        server_name: &ServerName<'_>,
        _ocsp_response: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        self.verify_chain(end_entity, intermediates, now)?;
        if self.verify_hostname {
            self.verify_host_matches(end_entity, server_name)?;
        }
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        let Some(v1) = parse_v1_certificate(certificate) else {
            return verify_tls12_signature(message, certificate, signed, &self.algorithms);
        };

        let schemes = self.algorithms.mapping.iter().filter(|(scheme, _)| *scheme == signed.scheme);
        let mut algorithms = schemes.flat_map(|(_, algorithms)| algorithms.iter());
        let is_valid = algorithms
            .any(|algorithm| v1.is_valid_signature(*algorithm, message, signed.signature()));
        if is_valid {
            Ok(HandshakeSignatureValid::assertion())
        } else {
            Err(CertificateError::BadSignature.into())
        }
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        match parse_v1_certificate(certificate) {
            Some(v1) => verify_tls13_signature_with_raw_key(
                message,
                &v1.public_key_info().into(),
                signed,
                &self.algorithms,
            ),
            None => verify_tls13_signature(message, certificate, signed, &self.algorithms),
        }
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }
}
