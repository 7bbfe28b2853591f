//! Keeps an uploaded roll on this computer.
//!
//! The tour has no passwords, so it tells this computer from other devices by the socket's peer
//! address. It also checks `Host` and `Origin`, because any website that is open in the visitor's
//! browser sends its requests from this computer too.

use std::net::IpAddr;

use yepiao_server::state::guide::Source;

use crate::cli::demo::host::address::{Address, find_source_address};

#[derive(Debug, Clone)]
pub(super) struct Access {
    /// The address that this computer's connections come from. It is `None` with `--public-url`,
    /// because a proxy makes every request look local.
    own_ip: Option<IpAddr>,
    /// The values of `Host` under which this computer opens the tour.
    own_hosts: Vec<String>,
    /// Whether other devices may be able to reach the tour.
    pub(super) is_shared: bool,
}

impl Access {
    pub(super) fn new(address: &Address, has_public_url: bool) -> Self {
        let host = address.origin.trim_start_matches("http://");
        let mut own_hosts = vec![host.to_owned()];
        if address.listen.ip().is_loopback() {
            own_hosts.push(format!("localhost:{}", address.listen.port()));
        }

        let own_ip = find_source_address(address.listen).filter(|_| !has_public_url);
        Self { own_ip, own_hosts, is_shared: address.is_shared }
    }

    pub(super) fn is_this_computer(&self, Source { peer, host, origin }: &Source) -> bool {
        let Some(host) = host.as_ref().filter(|host| self.own_hosts.contains(host)) else {
            return false;
        };
        let is_own_page = origin.as_ref().is_none_or(|origin| *origin == format!("http://{host}"));

        self.own_ip.is_some() && *peer == self.own_ip && is_own_page
    }
}

pub(super) fn is_roll_import(method: &str, path: &str) -> bool {
    method == "POST" && (path.ends_with("/roll/imports") || path.ends_with("/roll/import-rows"))
}

/// Whether a phone needs this request to vote. Only the QR code reveals the id of the `poll`.
pub(super) fn is_needed_to_vote(method: &str, path: &str, poll: Option<&str>) -> bool {
    let segments: Vec<&str> = path.split('/').skip(1).collect();
    let is_own_poll = |id: &str| poll == Some(id);

    match (method, segments.as_slice()) {
        ("GET", ["assets", _] | ["favicon.ico"] | ["api", "v1", "public", "service"]) => true,
        ("GET", ["v", id]) => is_own_poll(id),
        (_, ["api", "v1", "public", "polls", id, route @ ..]) => {
            is_own_poll(id) && is_casting_route(method, route)
        }
        _ => false,
    }
}

fn is_casting_route(method: &str, route: &[&str]) -> bool {
    match method {
        "GET" => matches!(
            route,
            [] | ["opening", "election.json" | "opening.json"]
                | ["candidates", "photos", _]
                | ["receipts", _]
                | ["log", "checkpoint" | "inclusion"]
        ),
        "POST" => matches!(
            route,
            ["challenges" | "cast-sessions" | "ballots"]
                | ["cast-sessions", "code" | "confirm" | "token"]
        ),
        _ => false,
    }
}
