//! The demo's listening address and the origin used in its links. Both default to loopback.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, TcpListener, UdpSocket};

use clap::value_parser;

use crate::cli::prelude::*;
use crate::cli::terminal::wrap_prose;

const DEFAULT_PORT: u16 = 8080;

pub(crate) fn port_argument(lang: Language) -> Arg {
    option("port", "N").value_parser(value_parser!(u16)).help(
        lang.pick("端口，默认 8080；0 表示任选一个", "the port (default 8080); 0 picks a free one"),
    )
}

pub(crate) fn listen_argument(lang: Language) -> Arg {
    option("listen", "IP:PORT").value_parser(value_parser!(SocketAddr)).conflicts_with("port").help(
        lang.pick(
            "让手机也能打开：填这台电脑在局域网里的地址，如 192.168.1.20:8080。同一网络里的任何人都能操纵演示",
            "let phones join at this computer's network address, such as 192.168.1.20:8080; anyone on that network can then control the demo",
        ),
    )
}

pub(crate) fn public_url_argument(lang: Language) -> Arg {
    option("public-url", "URL")
        .value_parser(move |text: &str| parse_origin(text).ok_or_else(|| describe_origin(lang)))
        .help(lang.pick(
            "链接和二维码里的网址，默认和监听的地址相同",
            "the address in links and QR codes (default: the listening address)",
        ))
}

/// Normalises an origin as browsers do, because voters sign the origin of their page.
fn parse_origin(text: &str) -> Option<String> {
    let text = text.trim_end_matches('/').to_ascii_lowercase();
    let (scheme, authority) = text.split_once("://")?;
    let default_port: u16 = match scheme {
        "http" => 80,
        "https" => 443,
        _ => return None,
    };
    let (host, port) = match authority.split_once(':') {
        Some((host, port)) => (host, port.parse().ok()?),
        None => (authority, default_port),
    };

    // The public log is named after the host, and its name cannot hold an IPv6 address.
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'-');
    if host.is_empty() || host == "0.0.0.0" || port == 0 || !host.bytes().all(is_allowed) {
        return None;
    }

    let suffix = if port == default_port { String::new() } else { format!(":{port}") };
    Some(format!("{scheme}://{host}{suffix}"))
}

const fn describe_origin(lang: Language) -> &'static str {
    lang.pick(
        "请用 --public-url 写明手机能打开的网址（主机名或 IPv4 地址，不带路径），如 http://192.168.1.20:8080",
        "set --public-url to an address that phones can open, with a host name or IPv4 address and no path, such as http://192.168.1.20:8080",
    )
}

/// The addresses of one run. They are not saved, so the next run is private again.
#[derive(Clone)]
pub(crate) struct Address {
    pub(crate) listen: SocketAddr,
    /// The origin that visitors open, such as `http://127.0.0.1:8080`.
    pub(crate) origin: String,
    /// Whether other devices may be able to reach the demo.
    pub(crate) is_shared: bool,
}

impl Address {
    /// `saved_port` is that of the demo which is being resumed.
    pub(crate) fn choose(
        matches: &ArgMatches,
        saved_port: Option<u16>,
        lang: Language,
    ) -> Result<Self, CommandError> {
        let port = || choose_port(matches.get_one::<u16>("port").copied(), saved_port, lang);
        let listen = match matches.get_one::<SocketAddr>("listen") {
            Some(wanted) => check_free(*wanted, lang)?,
            // The tour accepts `--listen` without a value.
            None if matches.contains_id("listen") => {
                check_free(SocketAddr::new(find_network_address(lang)?, port()?), lang)?
            }
            None => SocketAddr::from((Ipv4Addr::LOCALHOST, port()?)),
        };

        let public_url = matches.get_one::<String>("public-url").cloned();
        Self::new(listen, public_url)
            .ok_or_else(|| CommandError(format!("{listen}: {}", describe_origin(lang))))
    }

    /// Returns `None` if there is no address that can be used in links.
    fn new(listen: SocketAddr, public_url: Option<String>) -> Option<Self> {
        let is_shared = public_url.is_some() || !listen.ip().is_loopback();
        let origin = public_url.or_else(|| parse_origin(&format!("http://{listen}")))?;

        Some(Self { listen, origin, is_shared })
    }

    /// The URL for simulated users. The public URL may be unreachable from this machine.
    pub(crate) fn local_url(&self) -> String {
        let mut local = self.listen;
        if local.ip().is_unspecified() {
            local.set_ip(match local {
                SocketAddr::V4(_) => Ipv4Addr::LOCALHOST.into(),
                SocketAddr::V6(_) => Ipv6Addr::LOCALHOST.into(),
            });
        }

        format!("http://{local}")
    }

    pub(crate) fn warning(&self, lang: Language) -> Option<String> {
        let listen = self.listen;
        let warning = lang.select([
            format!("注意：演示在 {listen} 监听。能连上它的任何人都能操纵演示，不用密码，也能看到您填的一切。请不要填真实的个人信息。"),
            format!("Warning: listening on {listen}. Anyone on the network who can reach the demo \
                 controls it without a password, and can read everything you enter."),
        ]);

        self.is_shared.then(|| wrap_prose(&warning))
    }
}

/// Chooses the port. An existing demo keeps its port, because its links point there.
fn choose_port(
    given: Option<u16>,
    saved: Option<u16>,
    lang: Language,
) -> Result<u16, CommandError> {
    let port = match (given, saved) {
        (Some(given), Some(saved)) if given != saved => {
            let what = lang.pick(
                "这个演示的投票通知单指向另一个端口；请去掉 --port，或用 --data 另选文件夹。端口",
                "this demo's slips link to another port; omit --port, or choose another folder \
                 with --data. Original port",
            );
            return Err(CommandError(format!("{what}: {saved}")));
        }
        (given, saved) => saved.or(given).unwrap_or(DEFAULT_PORT),
    };

    // Check that the port is free before setup starts. The service binds it again later.
    let listener = TcpListener::bind(("127.0.0.1", port));
    let address = listener.and_then(|listener| listener.local_addr()).map_err(|error| {
        let what = lang.pick(
            "端口不能用，请用 --port 另选一个",
            "the port cannot be used; choose another with --port",
        );
        CommandError(format!("{port}: {what} ({error})"))
    })?;
    Ok(address.port())
}

/// Fails before the slow set-up if the address cannot be used, and turns port 0 into a free port.
fn check_free(wanted: SocketAddr, lang: Language) -> Result<SocketAddr, CommandError> {
    TcpListener::bind(wanted).and_then(|listener| listener.local_addr()).map_err(|error| {
        let advice = lang.pick(
            "不能在这个地址监听；--listen 要填这台电脑自己的地址和一个空闲的端口",
            "cannot listen here; --listen needs one of this computer's addresses and a free port",
        );
        CommandError(format!("{wanted}: {advice} ({error})"))
    })
}

/// The address from which this computer would connect to `target`. No packet is sent.
pub(crate) fn find_source_address(target: SocketAddr) -> Option<IpAddr> {
    let socket = UdpSocket::bind((Ipv4Addr::UNSPECIFIED, 0)).ok()?;
    socket.connect(target).ok()?;

    socket.local_addr().ok().map(|address| address.ip())
}

/// Finds this computer's address on the local network. It looks up the routes to the usual home
/// routers, because the default route may lead through a VPN.
fn find_network_address(lang: Language) -> Result<IpAddr, CommandError> {
    let routers = [[192, 168, 1, 1], [192, 168, 0, 1], [192, 168, 31, 1], [10, 0, 0, 1]];
    let is_private = |ip: &IpAddr| matches!(ip, IpAddr::V4(ip) if ip.is_private());
    // Proxy programs use this reserved range for their virtual interfaces.
    let is_tunnel =
        |ip: &IpAddr| matches!(ip, IpAddr::V4(ip) if matches!(ip.octets(), [198, 18 | 19, ..]));

    // Some networks, such as those of universities, hand out public addresses.
    let sources = routers.into_iter().filter_map(|ip| find_source_address((ip, 80).into()));
    sources.filter(|ip| !is_tunnel(ip)).min_by_key(|ip| !is_private(ip)).ok_or_else(|| {
        let advice = lang.pick(
            "没找到这台电脑在 Wi-Fi 里的地址。请先连上 Wi-Fi，或者写明地址，如 --listen 192.168.1.20:8080",
            "cannot find this computer's address on the Wi-Fi; connect to one, or give the address, as in --listen 192.168.1.20:8080",
        );
        CommandError::new(advice)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_on_the_network_gets_a_warning() {
        let warning = |listen: &str| {
            Address::new(listen.parse().unwrap(), None).unwrap().warning(Language::English)
        };

        assert!(warning("192.0.2.1:8080").is_some());
        assert!(warning("127.0.0.1:8080").is_none());
    }

    #[test]
    fn listening_on_all_interfaces_needs_a_public_url() {
        let listen = "0.0.0.0:8080".parse().unwrap();
        assert!(Address::new(listen, None).is_none());

        let address = Address::new(listen, Some("http://demo.test".into())).unwrap();
        assert_eq!(address.local_url(), "http://127.0.0.1:8080");
    }
}
