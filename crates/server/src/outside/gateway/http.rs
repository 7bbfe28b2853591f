//! The HTTP client for gateways and providers.

use std::sync::Arc;
use std::time::Duration;

use ureq::Agent;
use ureq::tls::{Certificate, PemItem, RootCerts, TlsConfig, parse_pem};

use crate::outside::gateway::{MAX_CALLS, SmsError};

/// The request timeout. A send attempt, including any lookups before it, must finish within
/// `LEASE` in [`yepiao_flows::owners::sending`].
const TIMEOUT: Duration = Duration::from_secs(10);

/// Every agent needs this, because ureq is built without cryptography of its own.
pub fn configure_tls(authorities: RootCerts) -> TlsConfig {
    let provider = Arc::new(yepiao_store::tls_provider());
    TlsConfig::builder()
        .root_certs(authorities)
        .unversioned_rustls_crypto_provider(provider)
        .build()
}

/// Builds a client that trusts these authorities.
pub(super) fn build_agent(authorities: RootCerts) -> Agent {
    let config = Agent::config_builder()
        .timeout_global(Some(TIMEOUT))
        .http_status_as_error(false)
        // A message signed for one URL must not be posted to another.
        .max_redirects(0)
        .max_redirects_will_error(false)
        .proxy(None)
        // Keep connections open, or most calls would need a new TLS handshake.
        .max_idle_connections(MAX_CALLS)
        .max_idle_connections_per_host(MAX_CALLS)
        .tls_config(configure_tls(authorities))
        .user_agent(concat!("yepiao/", env!("CARGO_PKG_VERSION")))
        .max_response_header_size(16 * 1024)
        .build();
    config.into()
}

/// Reads the certificates of a PEM file. Without a path, the web's public authorities are trusted.
pub(super) fn read_authorities(path: &str) -> Result<RootCerts, SmsError> {
    if path.is_empty() {
        return Ok(RootCerts::WebPki);
    }

    let pem = std::fs::read(path).map_err(|error| {
        SmsError::new(
            format!("--sms-ca-file：不能读取 {path}（{error}）"),
            format!("--sms-ca-file: {path} cannot be read ({error})"),
        )
    })?;

    let as_certificate = |item| {
        if let Ok(PemItem::Certificate(certificate)) = item { Some(certificate) } else { None }
    };
    let certificates: Vec<Certificate<'static>> =
        parse_pem(&pem).take_while(Result::is_ok).filter_map(as_certificate).collect();
    if certificates.is_empty() {
        return Err(SmsError::new(
            format!(
                "--sms-ca-file：{path} 里没有证书。要用 PEM 格式的文件，里面有 BEGIN CERTIFICATE"
            ),
            format!(
                "--sms-ca-file: {path} has no certificate. It has to be a PEM file with BEGIN CERTIFICATE in it"
            ),
        ));
    }

    Ok(RootCerts::new_with_certs(&certificates))
}

/// Names the kind of an error. The error itself must not be logged: it can quote the URL, with a
/// phone number, a code or a secret.
pub(super) fn error_kind(error: &ureq::Error) -> &'static str {
    match error {
        _ if is_tls_failure(error) => "TLS",
        ureq::Error::Timeout(_) => "no answer in time",
        ureq::Error::HostNotFound => "no such host",
        ureq::Error::ConnectionFailed => "no connection",
        ureq::Error::Io(_) => "the connection failed",
        _ => "no HTTP",
    }
}

/// A failed handshake arrives as an I/O error that wraps the rustls error.
fn is_tls_failure(error: &ureq::Error) -> bool {
    match error {
        ureq::Error::Tls(_) | ureq::Error::Rustls(_) => true,
        ureq::Error::Io(error) => {
            error.get_ref().is_some_and(|cause| cause.downcast_ref::<rustls::Error>().is_some())
        }
        _ => false,
    }
}

/// Whether the request certainly did not reach the other side.
pub(super) fn is_unsent(error: &ureq::Error) -> bool {
    match error {
        ureq::Error::HostNotFound | ureq::Error::ConnectionFailed => true,
        ureq::Error::Io(error) if error.kind() == std::io::ErrorKind::ConnectionRefused => true,
        _ => is_tls_failure(error),
    }
}
