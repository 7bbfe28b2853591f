//! Checks the public URL's certificate as a browser would. It performs a TLS handshake but sends no
//! request.

use std::io;
use std::net::{IpAddr, TcpStream, ToSocketAddrs as _};
use std::ops::RangeInclusive;
use std::path::Path;
use std::time::Duration;

use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::time_provider::TimeProvider;
use rustls::{CertificateError, ClientConfig, ClientConnection, RootCertStore};
use yepiao_store as store;

use crate::background::checks::finding::Subject;
use crate::background::checks::{CORRECT_SETTING, Finding, Level, Setup, Topic};
use crate::prelude::*;

const SUBJECT: Subject<'static> = Subject(Topic::Certificate, ["HTTPS 证书", "certificate"]);
const TIMEOUT: Duration = Duration::from_secs(5);
/// How many of a host's addresses are tried.
const MAX_ADDRESSES: usize = 3;
const DAY_SECS: u64 = TimeDelta::days(1).as_seconds().unsigned_abs();

const RENEW: Text = [
    "自动申请的证书：请检查域名解析到本机、80 和 443 端口开着。自己的证书：请换上新的",
    "If the proxy manages the certificate, check that the domain points to this server and that ports 80 and 443 are open. If you manage it yourself, install a new one",
];

pub(super) fn check(setup: &Setup<'_>) -> Finding {
    let url = setup.public_url;
    let Some((host, port)) = url.strip_prefix("https://").map(split_host_port) else {
        return SUBJECT.note(
            [
                format!("没有：公开网址是 {url}，只有这台电脑能打开，表决只能用纸质选票。"),
                format!("none: the public address is {url}, which only this computer can open, so polls use paper only. "),
            ],
            [
                "要让业主用手机，请在有域名的服务器上运行业票",
                "To let owners use their phones, run Yepiao on a server with a domain name",
            ],
        ).worded([format!("只有这台电脑能打开 {url}，表决只能用纸质选票"), format!("Only this computer can open {url}, so polls use paper ballots only")]);
    };
    if !setup.may_connect {
        let advice =
            ["加上 --online 就会连接公开网址", "add --online to connect to the public address"];
        let wording = ["这次没有检查证书", "The certificate was not checked"];
        return SUBJECT.note(["没有检查；", "not checked; "], advice).worded(wording);
    }

    // Tests and trials may be configured with somebody else's address.
    let is_loopback =
        host == "localhost" || host.parse::<IpAddr>().is_ok_and(|address| address.is_loopback());
    if !is_loopback && !setup.secrets.as_ref().is_ok_and(|keyed| !keyed.is_test) {
        let state = [
            "没有检查：没有正式的密钥时，不连接别的机器；",
            "not checked: no other machine is asked without secrets for production; ",
        ];
        let advice = ["正式使用请换成正式的密钥", "use production secrets for a real vote"];
        let wording = "The certificate is checked only when production secrets are in use";
        return SUBJECT.note(state, advice).in_english(wording);
    }

    let roots = match load_roots(setup.https_ca_file) {
        Ok(roots) => roots,
        Err(cause) => return SUBJECT.failed(&format!("--https-ca-file: {cause}"), CORRECT_SETTING),
    };

    let now = u64::try_from(setup.now.as_seconds()).unwrap_or(0);
    match fetch_validity(host, port, roots, now) {
        Ok(validity) => describe_validity(&validity, now, setup.https_ca_file.is_some()),
        Err(error) => describe_failure(url, &error),
    }
}

/// Splits `host[:port]`. An IPv6 address is written in brackets.
fn split_host_port(authority: &str) -> (&str, u16) {
    let with_port =
        authority.rsplit_once(':').and_then(|(host, port)| Some((host, port.parse().ok()?)));
    let (host, port) = with_port.unwrap_or((authority, 443));
    (host.trim_matches(['[', ']']), port)
}

/// Loads the public root certificates, plus those in `file`.
fn load_roots(file: Option<&Path>) -> Result<RootCertStore, Box<dyn std::error::Error>> {
    let mut roots = RootCertStore { roots: webpki_roots::TLS_SERVER_ROOTS.to_vec() };
    if let Some(file) = file {
        for certificate in CertificateDer::pem_file_iter(file).map_err(|error| error.to_string())? {
            roots.add(certificate.map_err(|error| error.to_string())?)?;
        }
    }
    Ok(roots)
}

/// The service's time, in seconds since 1970.
#[derive(Debug)]
struct FixedTime(u64);

impl TimeProvider for FixedTime {
    fn current_time(&self) -> Option<UnixTime> {
        Some(UnixTime::since_unix_epoch(Duration::from_secs(self.0)))
    }
}

/// Returns the validity period of the host's certificate, if it is trusted now.
fn fetch_validity(
    host: &str,
    port: u16,
    roots: RootCertStore,
    now: u64,
) -> io::Result<RangeInclusive<u64>> {
    let provider = Arc::new(yepiao_store::tls_provider());
    let builder = ClientConfig::builder_with_details(provider, Arc::new(FixedTime(now)));
    let builder = builder.with_safe_default_protocol_versions().map_err(io::Error::other)?;
    let config = builder.with_root_certificates(roots).with_no_client_auth();
    let name = ServerName::try_from(host.to_owned()).map_err(io::Error::other)?;
    let mut connection = ClientConnection::new(Arc::new(config), name).map_err(io::Error::other)?;

    let mut socket = Err(io::Error::other("the host has no address"));
    for address in (host, port).to_socket_addrs()?.take(MAX_ADDRESSES) {
        socket = socket.or_else(|_| TcpStream::connect_timeout(&address, TIMEOUT));
    }
    let mut socket = socket?;
    socket.set_read_timeout(Some(TIMEOUT))?;
    socket.set_write_timeout(Some(TIMEOUT))?;

    connection.complete_io(&mut socket)?;
    let leaf = connection.peer_certificates().and_then(<[_]>::first);
    leaf.and_then(|leaf| store::read_validity(leaf))
        .ok_or_else(|| io::Error::other("the certificate cannot be read"))
}

fn describe_validity(validity: &RangeInclusive<u64>, now: u64, has_private_roots: bool) -> Finding {
    let lifetime = validity.end().saturating_sub(*validity.start());
    let left = validity.end().saturating_sub(now);
    let days = left.div_euclid(DAY_SECS);

    // A proxy renews when a third of the lifetime is left, and some certificates live for only a
    // few days.
    let level = if days < 7 && left < lifetime.div_euclid(12) {
        Level::Bad
    } else if days < 21 && left < lifetime.div_euclid(4) {
        Level::Note
    } else {
        let [zh, en, warning] = if has_private_roots {
            [
                "。这次也信任了另外指定的证书机构，业主的手机未必信任它",
                ". Phones may not know the authorities of --https-ca-file",
                ". Phones may not trust the authorities in --https-ca-file",
            ]
        } else {
            ["", "", ""]
        };
        let state =
            [format!("可信，还有 {days} 天到期{zh}"), format!("trusted, {days} days left{en}")];
        let wording = format!("The certificate is trusted, and expires in {days} days{warning}");
        return SUBJECT.good(state).in_english(wording);
    };

    let state = [
        format!("只剩 {days} 天就到期，到期后业主打不开投票页。"),
        format!("only {days} days left, after which owners cannot open the pages. "),
    ];
    SUBJECT.finding(level, state, RENEW).in_english(format!(
        "The certificate expires in {days} days. After that, owners cannot open the site"
    ))
}

fn describe_failure(url: &str, error: &io::Error) -> Finding {
    let Some(tls_error) = error.get_ref().and_then(|inner| inner.downcast_ref::<rustls::Error>())
    else {
        // Some networks do not let a server reach its own public address.
        return SUBJECT.note(
            [
                format!("没能检查：服务器连不上 {url}（{error}）。"),
                format!("not checked: this server cannot reach {url} ({error}). "),
            ],
            [
                "请用手机打开这个网址。打不开的话，检查域名解析，以及安全组里的 80 和 443 端口",
                "Open it on a phone. If that fails too, check the domain's DNS entry and ports 80 and 443 in the firewall",
            ],
        ).in_english(format!("The certificate was not checked, because this server cannot reach {url} ({error})"));
    };

    match tls_error {
        rustls::Error::InvalidCertificate(
            CertificateError::Expired | CertificateError::ExpiredContext { .. },
        ) => SUBJECT.bad(
            ["已经过期，业主打不开投票页。", "it has expired, and owners cannot open the pages. "],
            RENEW,
        ).in_english("The certificate has expired, so owners cannot open the site"),
        rustls::Error::InvalidCertificate(
            CertificateError::NotValidYet | CertificateError::NotValidYetContext { .. },
        ) => SUBJECT.bad(
            ["还没有生效；", "it is not valid yet; "],
            ["请核对服务器的时间", "check the clock of this server"],
        ).in_english("The certificate is not valid yet"),
        rustls::Error::InvalidCertificate(
            CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. },
        ) => SUBJECT.bad(
            [
                format!("不是 {url} 的，浏览器会拦住业主；"),
                format!("it is not for {url}, so browsers stop the owners; "),
            ],
            [
                "请核对域名解析，或者换上这个域名的证书",
                "check the domain's DNS entry, or install a certificate for this name",
            ],
        ).in_english(format!("The certificate does not cover {url}, so browsers block the site")),
        rustls::Error::InvalidCertificate(_) => SUBJECT.bad(
            ["不受信任，浏览器会拦住业主；", "it is not trusted, so browsers stop the owners; "],
            [
                "请用公认的机构签发的证书，证书文件里要带上中间证书",
                "use a certificate from a public authority, and include its intermediate certificates in the file",
            ],
        ).in_english("The certificate is not trusted, so browsers block the site"),
        _ => SUBJECT.bad(
            [format!("{url} 没有出示证书（{error}）。"), format!("{url} shows none ({error}). ")],
            RENEW,
        ).in_english(format!("{url} did not present a certificate ({error})")),
    }
}
