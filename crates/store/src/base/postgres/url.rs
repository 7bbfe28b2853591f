//! Parses a PostgreSQL URL as the client library does
//! (<https://www.postgresql.org/docs/current/libpq-connect.html>). Transport parameters are handled
//! here, unsupported ones are rejected by name, and the rest is passed on to the library.
//!
//! These are not standard URLs, so the `url` crate rejects some: a list of hosts with ports, or a
//! user without a host, as in `postgres://yepiao@/yepiao?host=/var/run/postgresql`.
//!
//! Errors never contain a value from the URL: if the password is not percent-encoded, any part of
//! the URL can be a piece of it.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// The parameters that this module reads, each with the environment variable that is used if the
/// URL omits it.
const PARAM_ENV_VARS: [(&str, &str); 24] = [
    ("host", "PGHOST"),
    ("hostaddr", "PGHOSTADDR"),
    ("port", "PGPORT"),
    ("user", "PGUSER"),
    ("password", "PGPASSWORD"),
    ("passfile", "PGPASSFILE"),
    ("dbname", "PGDATABASE"),
    ("service", "PGSERVICE"),
    ("connect_timeout", "PGCONNECT_TIMEOUT"),
    ("target_session_attrs", "PGTARGETSESSIONATTRS"),
    ("load_balance_hosts", "PGLOADBALANCEHOSTS"),
    ("channel_binding", "PGCHANNELBINDING"),
    ("requiressl", "PGREQUIRESSL"),
    ("sslmode", "PGSSLMODE"),
    ("sslrootcert", "PGSSLROOTCERT"),
    ("sslsni", "PGSSLSNI"),
    ("ssl_min_protocol_version", "PGSSLMINPROTOCOLVERSION"),
    ("ssl_max_protocol_version", "PGSSLMAXPROTOCOLVERSION"),
    ("sslnegotiation", "PGSSLNEGOTIATION"),
    ("sslcertmode", "PGSSLCERTMODE"),
    ("sslcert", "PGSSLCERT"),
    ("sslkey", "PGSSLKEY"),
    ("sslcrl", "PGSSLCRL"),
    ("sslcrldir", "PGSSLCRLDIR"),
];

/// TLS parameters that are rejected regardless of their value.
const UNSUPPORTED_TLS_PARAMS: [&str; 6] =
    ["sslcert", "sslkey", "sslpassword", "sslcrl", "sslcrldir", "sslkeylogfile"];
/// Parameters that are rejected if they have the value listed here.
const UNSUPPORTED_VALUES: [(&str, &str); 5] = [
    ("channel_binding", "require"),
    ("sslnegotiation", "direct"),
    ("sslcertmode", "require"),
    ("target_session_attrs", "prefer-standby"),
    ("load_balance_hosts", "random"),
];

const ENCODING_HINT: &str = "the database's URL cannot be read; in a password or a name write % as %25, @ as %40, / as %2F and & as %26";

/// The values of `sslmode`, ordered from the least secure to the most secure.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum SslMode {
    Disable,
    /// Encrypted only if the server requires it.
    Allow,
    /// Encrypted if the server supports TLS.
    Prefer,
    /// Encrypted, but the server is not verified.
    Require,
    /// The certificate must be signed by a trusted CA.
    VerifyCa,
    /// Like `VerifyCa`, and the certificate must match the host name.
    VerifyFull,
}

/// One of the servers listed in a URL.
#[derive(Clone)]
pub(super) struct Server {
    host: String,
    /// The `hostaddr` parameter. It can be empty.
    address: String,
    pub(super) port: u16,
    /// The password from the password file. The client library cannot look it up itself, as it only
    /// knows the tunnel's port.
    password: Option<String>,
}

impl Server {
    /// Whether it is a Unix socket of this machine.
    pub(super) fn is_socket(&self) -> bool {
        self.address.is_empty() && (self.host.is_empty() || self.host.starts_with(['/', '@']))
    }

    /// Whether a connection to it stays on this machine.
    fn is_local(&self) -> bool {
        self.is_socket()
            || self.address().eq_ignore_ascii_case("localhost")
            || self.address().parse::<IpAddr>().is_ok_and(|address| address.is_loopback())
    }

    /// The host name used for the certificate and the password file.
    pub(super) fn name(&self) -> &str {
        if self.host.is_empty() { &self.address } else { &self.host }
    }

    /// Returns the address to connect to: `hostaddr` if it is set, otherwise the host.
    pub(super) fn address(&self) -> &str {
        if self.address.is_empty() { &self.host } else { &self.address }
    }
}

/// TCP keepalive settings, for detecting a dead server.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Keepalive {
    pub(super) idle: Duration,
    pub(super) interval: Duration,
    pub(super) count: u32,
}

/// The settings from a URL and the environment. Not `Debug`, because it contains the password.
pub(super) struct PostgresUrl {
    pub(super) servers: Vec<Server>,
    pub(super) mode: SslMode,
    /// Whether `mode` is our default rather than the operator's choice.
    pub(super) has_default_mode: bool,
    /// The file named in `sslrootcert`; `None` if it is not set or the public web CAs are used.
    pub(super) root_cert_path: Option<PathBuf>,
    /// Two flags: whether TLS 1.2 is allowed, and whether TLS 1.3 is allowed.
    pub(super) tls_versions: [bool; 2],
    /// Whether the TLS handshake sends the host name (SNI).
    pub(super) sends_sni: bool,
    /// Timeout for network connections; `None` means no limit.
    pub(super) connect_timeout: Option<Duration>,
    pub(super) keepalive: Option<Keepalive>,
    /// The value of the `tcp_user_timeout` parameter.
    #[cfg_attr(not(target_os = "linux"), allow(dead_code, reason = "only Linux has the option"))]
    pub(super) tcp_user_timeout: Option<Duration>,
    /// The remaining parameters, passed on to the client library.
    extra_params: ConnectionParams,
}

/// Parameters by name.
#[derive(Clone, Default)]
struct ConnectionParams(BTreeMap<String, String>);

impl ConnectionParams {
    fn parse(url: &str) -> Result<Self, String> {
        let (_, rest) = url.split_once("://").unwrap_or(("", url));
        let authority = rest.split('/').next().unwrap_or_default();
        let (login, rest) =
            authority.rfind('@').and_then(|at| rest.split_at_checked(at)).unwrap_or(("", rest));
        let rest = rest.trim_start_matches('@');
        let (location, query) = rest.split_once('?').unwrap_or((rest, ""));
        let (servers, database) = location.split_once('/').unwrap_or((location, ""));
        if database.contains('@') {
            return Err(ENCODING_HINT.into());
        }

        let (user, password) = login.split_once(':').unwrap_or((login, ""));
        let (hosts, ports): (Vec<&str>, Vec<&str>) =
            servers.split(',').map(split_host_port).unzip();
        let hosts = hosts.join(",");
        let ports = ports.join(",");

        let mut parameters = Self::default();
        for (name, value) in [
            ("user", user),
            ("password", password),
            ("host", &hosts),
            ("port", &ports),
            ("dbname", database),
        ] {
            if !value.is_empty() {
                parameters.set(name, &percent_decode(value)?);
            }
        }

        for parameter in query.split('&').filter(|parameter| !parameter.is_empty()) {
            let (name, value) = parameter.split_once('=').ok_or(ENCODING_HINT)?;
            match (percent_decode(name)?.as_str(), percent_decode(value)?.as_str()) {
                ("ssl", "true") => parameters.set("sslmode", "require"),
                (name, value)
                    if !name.is_empty()
                        && name.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'_') =>
                {
                    parameters.set(name, value);
                }
                _ => return Err(ENCODING_HINT.into()),
            }
        }
        Ok(parameters)
    }

    fn format(&self) -> String {
        let format_param = |(name, value): (&String, &String)| {
            format!("{name}='{}'", value.replace('\\', "\\\\").replace('\'', "\\'"))
        };
        self.0.iter().map(format_param).collect::<Vec<_>>().join(" ")
    }

    fn set(&mut self, name: &str, value: &str) {
        self.0.insert(name.to_owned(), value.to_owned());
    }

    fn get(&self, name: &str) -> Option<&str> {
        self.0.get(name).map(String::as_str).filter(|value| !value.is_empty())
    }

    fn take(&mut self, name: &str) -> Option<String> {
        self.0.remove(name).filter(|value| !value.is_empty())
    }

    /// Removes a parameter and parses it as a number. Negative numbers become zero.
    fn take_number(&mut self, name: &str) -> Result<Option<u32>, String> {
        let parse = |text: String| {
            text.trim().parse::<i32>().map_err(|error| format!("{name}: not a number: {error}"))
        };
        Ok(self.take(name).map(parse).transpose()?.map(|number| u32::try_from(number).unwrap_or(0)))
    }

    /// Removes a TLS version parameter and returns the version's index (0 for TLSv1).
    fn take_tls_version(&mut self, name: &str) -> Result<Option<usize>, String> {
        let known = ["TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3"];
        let find =
            |text: String| known.iter().position(|version| version.eq_ignore_ascii_case(&text));
        self.take(name)
            .map(|text| find(text).ok_or_else(|| format!("{name}: none of {}", known.join(", "))))
            .transpose()
    }

    fn take_keepalive(&mut self) -> Result<Option<Keepalive>, String> {
        let is_keepalive_on = self.take_number("keepalives")? != Some(0);
        let mut take = |name, default| {
            self.take_number(name).map(|value| value.filter(|value| *value > 0).unwrap_or(default))
        };
        let seconds = |number: u32| Duration::from_secs(number.into());

        let idle = seconds(take("keepalives_idle", 10)?);
        let interval = seconds(take("keepalives_interval", 5)?);
        let count = take("keepalives_count", 3)?;
        Ok(is_keepalive_on.then_some(Keepalive { idle, interval, count }))
    }

    fn take_ssl_mode(&mut self) -> Result<Option<SslMode>, String> {
        let requires_ssl = self.take("requiressl").is_some_and(|value| value.starts_with('1'));
        Ok(Some(match self.take("sslmode").as_deref() {
            None if requires_ssl => SslMode::Require,
            None if self.get("sslrootcert") == Some("system") => SslMode::VerifyFull,
            None => return Ok(None),
            Some("disable") => SslMode::Disable,
            Some("allow") => SslMode::Allow,
            Some("prefer") => SslMode::Prefer,
            Some("require") => SslMode::Require,
            Some("verify-ca") => SslMode::VerifyCa,
            Some("verify-full") => SslMode::VerifyFull,
            Some(_) => {
                return Err(
                    "sslmode: none of disable, allow, prefer, require, verify-ca, verify-full"
                        .into(),
                );
            }
        }))
    }

    fn take_servers(&mut self) -> Result<Vec<Server>, String> {
        let [hosts, addresses, ports] = ["host", "hostaddr", "port"].map(|name| {
            self.take(name)
                .map_or_else(Vec::new, |list| list.split(',').map(str::to_owned).collect())
        });
        let count = hosts.len().max(addresses.len()).max(1);
        if [&hosts, &addresses].iter().any(|list| ![0, count].contains(&list.len()))
            || ![0, 1, count].contains(&ports.len())
        {
            return Err("host, hostaddr, port: these lists differ in length".into());
        }

        let server = |index: usize| -> Result<Server, String> {
            let port = ports
                .get(index)
                .or(ports.first())
                .filter(|port| !port.is_empty())
                .map_or("5432", String::as_str);
            let port = port.parse().map_err(|error| format!("port: {error}; {ENCODING_HINT}"))?;
            let host = hosts.get(index).cloned().unwrap_or_default();
            let address = addresses.get(index).cloned().unwrap_or_default();
            Ok(Server { host, address, port, password: None })
        };
        (0..count).map(server).collect()
    }

    fn refuse_unsupported(&self, uses_tls: bool) -> Result<(), String> {
        let mut names = UNSUPPORTED_TLS_PARAMS.into_iter().filter(|_| uses_tls).chain(["service"]);
        let name = names.find(|name| self.get(name).is_some()).map(str::to_owned);
        let value =
            UNSUPPORTED_VALUES.into_iter().find(|(name, value)| self.get(name) == Some(*value));
        match name.or(value.map(|(name, value)| format!("{name}={value}"))) {
            Some(parameter) => Err(format!(
                "{parameter} is not supported: take it out of the database's URL, or out of the environment"
            )),
            None => Ok(()),
        }
    }
}

impl PostgresUrl {
    pub(super) fn parse(url: &str) -> Result<Self, String> {
        Self::parse_with_env(url, |name| std::env::var(name).ok().filter(|value| !value.is_empty()))
    }

    fn parse_with_env(url: &str, get_env: impl Fn(&str) -> Option<String>) -> Result<Self, String> {
        let mut params = ConnectionParams::parse(url)?;
        for (name, variable) in PARAM_ENV_VARS {
            if let Some(value) = get_env(variable).filter(|_| !params.0.contains_key(name)) {
                params.set(name, &value);
            }
        }

        let mut servers = params.take_servers()?;
        let chosen_mode = params.take_ssl_mode()?;
        // With libpq's default, `prefer`, anyone on the network could pose as the database.
        let is_local = servers.iter().all(Server::is_local);
        let mode =
            chosen_mode.unwrap_or(if is_local { SslMode::Prefer } else { SslMode::VerifyFull });
        let uses_tls = mode != SslMode::Disable && servers.iter().any(|server| !server.is_socket());
        params.refuse_unsupported(uses_tls)?;

        let path_in_home = |file: &str| Some(Path::new(&get_env("HOME")?).join(file));
        let root_cert_path = match params.take("sslrootcert").as_deref() {
            Some("system") if mode < SslMode::VerifyFull => {
                return Err("sslrootcert=system needs sslmode=verify-full".into());
            }
            Some("system") => None,
            Some(file) => {
                Some(PathBuf::from(file)).filter(|file| mode >= SslMode::Require || file.exists())
            }
            None => path_in_home(".postgresql/root.crt").filter(|file| file.exists()),
        };
        // `verify-ca` is useless with public web CAs, because anybody can get a certificate from
        // them for their own host name.
        if uses_tls && mode == SslMode::VerifyCa && root_cert_path.is_none() {
            return Err(
                "sslmode=verify-ca needs the file of sslrootcert; or use sslmode=verify-full"
                    .into(),
            );
        }

        let passfile =
            params.get("passfile").map(PathBuf::from).or_else(|| path_in_home(".pgpass"));
        if let Some(text) = passfile
            .filter(|_| params.get("password").is_none())
            .and_then(|path| read_password_file(&path))
        {
            let user = params
                .get("user")
                .map(str::to_owned)
                .or_else(|| get_env("USER"))
                .unwrap_or_default();
            let database = params.get("dbname").unwrap_or(&user);
            for server in servers.iter_mut().filter(|server| !server.is_socket()) {
                server.password = find_password(
                    &text,
                    &[server.name(), &server.port.to_string(), database, &user],
                );
            }
        }

        let min_tls_version = params.take_tls_version("ssl_min_protocol_version")?.unwrap_or(0);
        let max_tls_version =
            params.take_tls_version("ssl_max_protocol_version")?.unwrap_or(usize::MAX);
        let versions = [2, 3].map(|version| (min_tls_version..=max_tls_version).contains(&version));
        if uses_tls && versions == [false; 2] {
            return Err(
                "ssl_min_protocol_version, ssl_max_protocol_version: only TLSv1.2 and TLSv1.3 are supported".into()
            );
        }

        let timeout = params.clone().take_number("connect_timeout")?.unwrap_or(5);
        let none_if_zero = |number: u32| Some(u64::from(number)).filter(|number| *number > 0);
        Ok(Self {
            servers,
            mode,
            has_default_mode: chosen_mode.is_none(),
            root_cert_path,
            tls_versions: versions,
            sends_sni: params.take_number("sslsni")? != Some(0),
            connect_timeout: none_if_zero(timeout).map(Duration::from_secs),
            keepalive: params.take_keepalive()?,
            tcp_user_timeout: params
                .take_number("tcp_user_timeout")?
                .and_then(none_if_zero)
                .map(Duration::from_millis),
            extra_params: params,
        })
    }

    /// Builds the client library's connection string for `server`. It connects directly, or through
    /// the tunnel's local port.
    pub(super) fn connection_string(&self, server: &Server, tunnel_port: Option<u16>) -> String {
        self.connection_params(server, tunnel_port).format()
    }

    /// Like [`Self::connection_string`], but returns the password separately, so that the string is
    /// safe to pass on a command line.
    pub(super) fn connection_string_and_password(
        &self,
        server: &Server,
        tunnel_port: Option<u16>,
    ) -> (String, Option<String>) {
        let mut params = self.connection_params(server, tunnel_port);
        let password = params.take("password");
        params.take("sslpassword");
        (params.format(), password)
    }

    fn connection_params(&self, server: &Server, tunnel_port: Option<u16>) -> ConnectionParams {
        let mut params = self.extra_params.clone();
        params.set("host", &server.host);
        params.set("hostaddr", if tunnel_port.is_some() { "127.0.0.1" } else { "" });
        params.set("port", &tunnel_port.unwrap_or(server.port).to_string());
        if let Some(limit) = self.connect_timeout.filter(|_| tunnel_port.is_some()) {
            params.set("connect_timeout", &limit.as_secs().to_string());
        }
        params.set(
            "fallback_application_name",
            self.extra_params.get("fallback_application_name").unwrap_or("yepiao"),
        );

        // Set both TLS parameters explicitly. Otherwise the client library would read them from
        // environment variables.
        params.set("sslmode", "disable");
        params.set("sslrootcert", "");
        if let Some(password) = &server.password {
            params.set("password", password);
        }
        params
    }
}

/// Splits a server into host and port. An IPv6 address is written in brackets.
fn split_host_port(server: &str) -> (&str, &str) {
    match server.strip_prefix('[').and_then(|rest| rest.split_once(']')) {
        Some((host, port)) => (host, port.trim_start_matches(':')),
        None => server.split_once(':').unwrap_or((server, "")),
    }
}

fn percent_decode(text: &str) -> Result<String, &'static str> {
    let decoded = percent_encoding::percent_decode_str(text).decode_utf8().ok();

    decoded.filter(|text| !text.contains('\0')).map(String::from).ok_or(ENCODING_HINT)
}

/// Reads a password file (<https://www.postgresql.org/docs/current/libpq-pgpass.html>), unless
/// other users can read it.
fn read_password_file(path: &Path) -> Option<String> {
    if yepiao_platform::private::others_have_access(path).ok()? {
        return None;
    }
    std::fs::read_to_string(path).ok()
}

/// Returns the password from the first line that matches the host, port, database and user.
fn find_password(text: &str, target: &[&str; 4]) -> Option<String> {
    text.lines().filter(|line| !line.starts_with('#')).find_map(|line| {
        let mut fields = vec![(String::new(), false)];
        let mut characters = line.chars();
        while let Some(character) = characters.next() {
            let is_last_field = fields.len() == 5;
            let (field, escaped) = fields.last_mut()?;
            match character {
                '\\' => {
                    field.extend(characters.next());
                    *escaped = true;
                }
                ':' if !is_last_field => fields.push((String::new(), false)),
                _ => field.push(character),
            }
        }

        let (password, _) = fields.pop().filter(|_| fields.len() == 4)?;
        let is_match = |((field, escaped), expected): (&(String, bool), &&str)| {
            (field == "*" && !escaped) || field == *expected
        };
        fields.iter().zip(target).all(is_match).then_some(password)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(url: &str) -> Result<PostgresUrl, String> {
        PostgresUrl::parse_with_env(url, |_| None)
    }

    #[test]
    fn servers_and_parameters_are_parsed_as_in_libpq() {
        let url =
            parse(
                "postgres://me:a%40'b?@db:6432,[2001:db8::1],%2Fvar%2Frun/polls?keepalives_idle=30&ssl=true"
            ).unwrap();
        let servers: Vec<_> = url
            .servers
            .iter()
            .map(|server| (server.name(), server.port, server.is_socket()))
            .collect();
        assert_eq!(
            servers,
            [("db", 6432, false), ("2001:db8::1", 5432, false), ("/var/run", 5432, true)]
        );
        assert_eq!((url.mode, url.keepalive.unwrap().idle.as_secs()), (SslMode::Require, 30));
        assert_eq!(
            url.connection_string(&url.servers[0], Some(4000)),
            "connect_timeout='5' dbname='polls' fallback_application_name='yepiao' host='db' \
             hostaddr='127.0.0.1' password='a@\\'b?' port='4000' sslmode='disable' sslrootcert='' \
             user='me'"
        );

        let url =
            parse(
                "postgres:///x?host=db&hostaddr=192.0.2.1&keepalives=0&ssl_min_protocol_version=TLSv1.3"
            ).unwrap();
        assert_eq!((url.servers[0].name(), url.servers[0].address()), ("db", "192.0.2.1"));
        assert_eq!(
            (url.mode, url.keepalive, url.tls_versions),
            (SslMode::VerifyFull, None, [false, true])
        );

        let variable = |name: &str| {
            [("PGSSLMODE", "require"), ("PGHOST", "far")]
                .iter()
                .find(|v| v.0 == name)
                .map(|v| v.1.into())
        };
        let url = PostgresUrl::parse_with_env("postgres:///x", variable).unwrap();
        assert_eq!((url.mode, url.servers[0].name()), (SslMode::Require, "far"));
        let url = PostgresUrl::parse_with_env("postgres://near/x?sslmode=allow", variable).unwrap();
        assert_eq!((url.mode, url.servers[0].name()), (SslMode::Allow, "near"));
    }

    #[test]
    fn only_servers_on_this_machine_go_unverified_by_default() {
        for (url, mode) in [
            ("yepiao@/yepiao?host=/var/run/postgresql", SslMode::Prefer),
            ("yepiao@localhost/yepiao", SslMode::Prefer),
            ("127.0.0.1,[::1]:6432/x", SslMode::Prefer),
            ("db/x?hostaddr=127.0.0.1", SslMode::Prefer),
            ("localhost/x?hostaddr=192.0.2.1", SslMode::VerifyFull),
            ("localhost,db/x", SslMode::VerifyFull),
            ("10.0.0.2/x", SslMode::VerifyFull),
            ("yepiao@database:5432/yepiao?sslmode=disable", SslMode::Disable),
        ] {
            assert_eq!(parse(&format!("postgres://{url}")).unwrap().mode, mode, "{url}");
        }
    }

    #[test]
    fn an_unsupported_parameter_is_named_in_the_error() {
        for parameter in [
            "channel_binding=require",
            "sslcert=a.pem",
            "sslcrl=a.pem",
            "service=a",
            "sslmode=verify-ca",
            "sslmode=verify",
            "sslrootcert=system&sslmode=require",
            "ssl_max_protocol_version=TLSv1.1",
            "keepalives_idle=soon",
        ] {
            let error = parse(&format!("postgres://me@db/x?{parameter}")).err().unwrap();
            assert!(error.contains(parameter.split('=').next().unwrap()), "{error}");
        }
    }

    #[test]
    fn errors_never_reveal_an_unencoded_password() {
        for url in [
            "me:Secret%ffword@db/x",
            "me:Secret/word@db/x",
            "me:a@Secret/word@db/x",
            "db/x?password=a&Secret",
            "me:Secret/x",
        ] {
            let error = parse(&format!("postgres://{url}")).err().unwrap();
            assert!(error.contains("%25") && !error.contains("Secret"), "{error}");
        }
    }

    #[test]
    fn the_password_file_is_parsed_as_in_libpq() {
        let text = "# *:*:*:*:no\nother:5432:polls:me:no\ndb:5432:polls:me:a\\:b\\\\c:d\n*:*:*:you:yours\n";
        let lookup = |host, user| find_password(text, &[host, "5432", "polls", user]);
        assert_eq!(lookup("db", "me").as_deref(), Some("a:b\\c:d"));
        assert_eq!(lookup("anywhere", "you").as_deref(), Some("yours"));
        assert_eq!(lookup("anywhere", "me"), None);
    }
}
