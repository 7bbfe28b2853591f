//! The HTTP client for gateways and providers.

use std::time::{Duration, SystemTime};

use ureq::config::Config;
use ureq::http::uri::Builder as UriBuilder;
use ureq::http::{HeaderMap, Request, Response, Uri, header};
use ureq::middleware::MiddlewareNext;
use ureq::tls::{Certificate, PemItem, RootCerts, TlsConfig, parse_pem};
use ureq::unversioned::resolver::{DefaultResolver, ResolvedSocketAddrs, Resolver};
use ureq::unversioned::transport::{DefaultConnector, NextTimeout};
use ureq::{Agent, Body, SendBody};

use crate::outside::gateway::{MAX_CALLS, SmsError};
use crate::prelude::*;
use crate::state::urls;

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
    build_agent_with(authorities, DefaultResolver::default())
}

fn build_agent_with(authorities: RootCerts, resolver: impl Resolver) -> Agent {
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
        .middleware(encode_url)
        .build();

    Agent::with_parts(config, DefaultConnector::default(), HostLookup(resolver))
}

/// ureq sends a URL as the operator typed it, and strict servers reject one with Chinese in it.
fn encode_url(
    mut request: Request<SendBody<'_>>,
    next: MiddlewareNext<'_>,
) -> Result<Response<Body>, ureq::Error> {
    if let Some(typed) = request.uri().path_and_query() {
        let encoded = urls::encode_path_and_query(typed.as_str());
        let uri = UriBuilder::from(request.uri().clone()).path_and_query(encoded).build()?;
        *request.uri_mut() = uri;
    }

    next.handle(request)
}

/// Reports every failed lookup as `HostNotFound`. ureq's own resolver returns an I/O error or a
/// timeout, which could also have happened after the request was sent.
#[derive(Debug)]
struct HostLookup<R>(R);

impl<R: Resolver> Resolver for HostLookup<R> {
    fn resolve(
        &self,
        uri: &Uri,
        config: &Config,
        timeout: NextTimeout,
    ) -> Result<ResolvedSocketAddrs, ureq::Error> {
        self.0.resolve(uri, config, timeout).map_err(|error| match error {
            ureq::Error::Io(_) | ureq::Error::Timeout(_) => ureq::Error::HostNotFound,
            other => other,
        })
    }
}

/// Reads the pause in `Retry-After`, which is a number of seconds or a date (RFC 9110 section
/// 10.2.3). It is zero if the header is missing, invalid or in the past.
pub(super) fn read_retry_after(headers: &HeaderMap, now: SystemTime) -> TimeDelta {
    let value = headers.get(header::RETRY_AFTER).and_then(|value| value.to_str().ok());
    let text = value.unwrap_or_default().trim();
    let seconds = text.parse::<u32>().ok().or_else(|| {
        let pause = httpdate::parse_http_date(text).ok()?.duration_since(now).ok()?;
        u32::try_from(pause.as_millis().div_ceil(1000)).ok()
    });

    TimeDelta::seconds(seconds.unwrap_or(0).into())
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

#[cfg(test)]
mod tests {
    use std::io::{self, BufRead as _, BufReader, Write as _};
    use std::net::TcpListener;
    use std::time::UNIX_EPOCH;

    use super::*;

    #[derive(Debug)]
    struct FailingResolver(fn() -> ureq::Error);

    impl Resolver for FailingResolver {
        fn resolve(
            &self,
            _: &Uri,
            _: &Config,
            _: NextTimeout,
        ) -> Result<ResolvedSocketAddrs, ureq::Error> {
            Err(self.0())
        }
    }

    #[test]
    fn a_failed_lookup_means_that_the_host_was_not_found_and_nothing_was_sent() {
        for resolver in [
            FailingResolver(|| io::Error::other("lookup failed").into()),
            FailingResolver(|| ureq::Error::Timeout(ureq::Timeout::Global)),
        ] {
            // The same error at a later stage leaves the outcome open.
            assert!(!is_unsent(&resolver.0()));

            let agent = build_agent_with(RootCerts::WebPki, resolver);
            let error = agent.post("https://sms.invalid/send").send_empty().unwrap_err();
            assert_eq!(error_kind(&error), "no such host");
            assert!(is_unsent(&error));
        }
    }

    #[test]
    fn a_url_is_percent_encoded_when_it_is_sent() {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let origin = format!("http://{}", listener.local_addr().unwrap());
        let receive = || {
            let (mut stream, _) = listener.accept().unwrap();
            let lines = BufReader::new(&stream).lines().map(Result::unwrap);
            let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
            stream.write_all(b"HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n").unwrap();
            head
        };

        for (typed, sent) in [
            ("/园?estate=听松园", "/%E5%9B%AD?estate=%E5%90%AC%E6%9D%BE%E5%9B%AD"),
            ("?key=a%2Fb", "/?key=a%2Fb"),
            ("", "/"),
        ] {
            let url = format!("{origin}{typed}");
            let sender = std::thread::spawn(|| build_agent(RootCerts::WebPki).post(url).send(""));

            assert_eq!(receive()[0], format!("POST {sent} HTTP/1.1"));
            assert_eq!(sender.join().unwrap().unwrap().status(), 204);
        }
    }

    /// The dates are the examples in RFC 9110 section 5.6.7.
    #[test]
    fn retry_after_is_a_number_of_seconds_or_a_date_in_any_of_three_forms() {
        let two_minutes_before = UNIX_EPOCH + Duration::from_secs(784_111_657);
        for (value, seconds) in [
            ("90", 90),
            ("Sun, 06 Nov 1994 08:49:37 GMT", 120),
            ("Sunday, 06-Nov-94 08:49:37 GMT", 120),
            ("Sun Nov  6 08:49:37 1994", 120),
            ("Sat, 05 Nov 1994 08:49:37 GMT", 0),
            ("soon", 0),
        ] {
            let headers = HeaderMap::from_iter([(header::RETRY_AFTER, value.parse().unwrap())]);
            let pause = read_retry_after(&headers, two_minutes_before);
            assert_eq!(pause, TimeDelta::seconds(seconds), "{value}");
        }
    }
}
