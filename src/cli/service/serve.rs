//! `yepiao serve`: runs the service.

use std::io::IsTerminal as _;
use std::net::TcpListener;

use clap::parser::ValueSource;
use clap::{ArgGroup, value_parser};
use tracing_subscriber::EnvFilter;
use yepiao_api::ROUTES;
use yepiao_flows::base::cache::DEFAULT_CACHE_BYTES;
use yepiao_server::{Service, StartFault};

use super::{Explain as _, describe_start_fault, first_account, first_start, options};
use crate::cli::args::{choice_option, optional_text};
use crate::cli::prelude::*;

pub(super) fn command(lang: Language) -> Command {
    options::with_service(Command::new("serve"), lang)
        .about(lang.pick(
            "运行服务；第一次会自动建好数据库和密钥",
            "run the service, creating its database if needed",
        ))
        .arg(
            option("listen", "HOST:PORT")
                .env("YEPIAO_LISTEN")
                .default_value("127.0.0.1:8080")
                .help(lang.pick(
                    "监听的地址；端口 0 表示任选一个",
                    "the address to listen on; port 0 picks a free port",
                )),
        )
        .arg(
            // Compose and Kubernetes use YEPIAO_PORT for other things, so this has no variable.
            option("port", "N").value_parser(value_parser!(u16)).help(lang.pick(
                "端口，代替 --listen 里的端口；0 表示任选一个",
                "the port, instead of the one in --listen; 0 picks a free one",
            )),
        )
        .arg(
            option("cache-mib", "N")
                .env("YEPIAO_CACHE_MIB")
                .default_value("256")
                .value_parser(value_parser!(u64).range(1..=1_000_000))
                .help(lang.pick(
                    "缓存最多用多少内存（MiB）；缓存的临时文件最多是它的 8 倍",
                    "cache memory limit in MiB; temporary cache files can use up to 8 times as \
                     much disk space",
                )),
        )
        .arg(super::cors::origins_arg(lang).env("YEPIAO_CORS_ORIGINS"))
        .arg(option("log", "FILTER").env("YEPIAO_LOG").default_value("info").help(lang.pick(
            "日志的详细程度：error、warn、info、debug",
            "log level: error, warn, info, debug",
        )))
        .arg(
            choice_option("log-format", &["json", "text"])
                .env("YEPIAO_LOG_FORMAT")
                .default_value("text")
                .help(lang.pick("日志的格式", "log format")),
        )
        .arg(
            option("test-without", "sms,public-url")
                .requires("test-time")
                .hide(true)
                .value_delimiter(',')
                .value_parser(["sms", "public-url"])
                .help(lang.pick(
                    "测试没有短信或者没有公网网址的情况",
                    "test a service without SMS or without a public address",
                )),
        )
        .group(ArgGroup::new("test-time").args(["test-clock", "test-simulation"]).multiple(true))
        .arg(super::simulation::seed_arg(lang))
        .arg(first_account::admin_command_arg(lang))
}

/// Test secrets simulate SMS and a public address, unless `--test-without` names them.
fn apply_test_without(mut service: Service, matches: &ArgMatches) -> Service {
    let is_named = |name: &str| {
        matches.get_many::<String>("test-without").into_iter().flatten().any(|value| value == name)
    };

    if is_named("sms") {
        service = service.without_test_outbox();
    }
    if is_named("public-url") {
        service = service.without_public_address();
    }
    service
}

/// Lets a filter name a layer as a module of `yepiao`, as in `yepiao::api=debug`, although each
/// layer is a crate of its own.
///
/// A target matches by prefix, so `yepiao` covers all crates. `yepiao::api` covers both the server
/// and its routes.
fn translate_log_filter(filter: &str) -> String {
    let translate = |directive: &str| {
        let directive = directive.replace("yepiao::flows", "yepiao_flows");
        if !directive.contains("yepiao::api") {
            return directive;
        }
        ["yepiao_server", "yepiao_api"].map(|name| directive.replace("yepiao::api", name)).join(",")
    };
    filter.split(',').map(translate).collect::<Vec<_>>().join(",")
}

/// On a terminal, a line for each request would scroll the first account's link out of sight. Those
/// lines are therefore left out, unless the user has configured the log.
fn choose_log_filter(matches: &ArgMatches, is_terminal: bool) -> &str {
    let is_default = |name: &str| matches.value_source(name) == Some(ValueSource::DefaultValue);

    if is_terminal && is_default("log") && is_default("log-format") {
        return "info,yepiao_server::http::middleware=warn";
    }
    matches.get_one::<String>("log").map_or("info", String::as_str)
}

/// Sets up logging to standard error, with one line per event.
fn init_logging(matches: &ArgMatches, lang: Language) -> Result<(), CommandError> {
    let filter = choose_log_filter(matches, std::io::stderr().is_terminal());
    let filter = EnvFilter::builder()
        .parse(translate_log_filter(filter))
        .map_err(|_| CommandError::new(lang.pick("--log: 写法不对", "--log: invalid filter")))?;

    let builder = tracing_subscriber::fmt()
        .with_env_filter(filter)
        .with_writer(std::io::stderr)
        .with_ansi(false);
    let init_result = match optional_text(matches, "log-format") {
        Some("json") => builder.json().flatten_event(true).try_init(),
        _ => builder.try_init(),
    };
    init_result.map_err(|error| CommandError(error.to_string()))
}

/// Prints a message for the operator. A JSON log gets it as an event, so that it can be parsed.
pub(super) fn tell_operator(message: &str, matches: &ArgMatches) {
    if matches.get_one::<String>("log-format").is_some_and(|format| format == "json") {
        tracing::warn!("{}", message.replace('\n', " "));
    } else {
        print_error(message);
    }
}

/// Combines the host of `--listen` with `--port`, if that is given.
fn choose_listen_address(matches: &ArgMatches) -> String {
    let listen = matches.get_one::<String>("listen").map_or("", String::as_str);
    let Some(port) = matches.get_one::<u16>("port") else { return listen.to_owned() };

    let with_port = listen.rsplit_once(':').filter(|(_, own)| own.parse::<u16>().is_ok());
    format!("{}:{port}", with_port.map_or(listen, |(host, _)| host))
}

/// Returns the configured public URL, or else one for this machine. For port 0, it also returns the
/// listener that it had to bind to learn the port.
fn choose_public_url(
    listen_address: &str,
    matches: &ArgMatches,
    lang: Language,
) -> std::io::Result<(String, Option<TcpListener>)> {
    if options::has_public_url(matches) {
        return Ok((options::public_url(matches).to_owned(), None));
    }

    let (host, port) = listen_address.rsplit_once(':').unwrap_or_default();
    let (port, listener) = match port.parse::<u16>() {
        Ok(port @ 1..) => (port, None),
        // Binding also reports an invalid address.
        _ => {
            let listener = TcpListener::bind(listen_address)?;
            (listener.local_addr()?.port(), Some(listener))
        }
    };

    if !["127.0.0.1", "[::1]", "localhost"].contains(&host) {
        let warning = lang.pick(
            "链接和二维码写的是 localhost，别的电脑和手机打不开。请用 --public-url 指定 https 网址。",
            "Links and QR codes point to localhost. For other devices, set an HTTPS --public-url.",
        );
        tell_operator(warning, matches);
    }

    let url = match port {
        // Browsers leave the default port out of an origin.
        80 => "http://localhost".to_owned(),
        port => format!("http://localhost:{port}"),
    };
    Ok((url, listener))
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    // mimalloc keeps freed memory for a second, which under load adds 250 MiB to the service.
    #[cfg(not(all(windows, target_env = "gnu")))]
    mimalloc::option_set(mimalloc::sys::mi_option_purge_delay, 0);

    init_logging(matches, lang)?;
    if matches.get_flag("test-clock") || matches.contains_id("test-simulation") {
        print_error(lang.pick(
            "测试时钟：这不是正式的服务",
            "the test clock is on; do not use this service for real votes",
        ));
    }

    let listen_address = choose_listen_address(matches);
    let (public_url, listener) = choose_public_url(&listen_address, matches, lang)
        .map_err(|error| describe_start_fault(&StartFault::Listen(error), lang))?;

    let folder_lock = first_start::prepare(matches, lang)?;
    let settings = options::settings(matches, &public_url, lang)?;
    let authority = super::time_stamps::read_authority(matches, Some(&settings.keys));
    let opened = options::open_service(matches, settings, lang);
    let service = super::restore::check_startup(opened, options::database(matches), lang)?;
    drop(folder_lock);

    let service = apply_test_without(service, matches).with_site(options::site(matches));
    let service = super::sms::connect_provider(service, matches, lang)?;
    super::sms::warn_of_missing_templates(service.sms(), lang);
    let service = service
        .with_backup_folder(options::backup_folder(matches))
        .with_https_ca_file(options::https_ca_file(matches));

    let to_error = |words| CommandError(lang.select(words));
    let alert_webhook = super::alerts::read_webhook(matches).map_err(to_error)?;
    let authority = authority.map_err(to_error)?;
    let service = service.with_alert_webhook(alert_webhook).with_stamp_authority(authority);

    let cache_bytes = matches
        .get_one::<u64>("cache-mib")
        .map_or(DEFAULT_CACHE_BYTES, |mib| mib.saturating_mul(1 << 20));
    let service = service.with_cache_bytes(cache_bytes);
    let service = service.with_allowed_origins(super::cors::read_origins(matches, lang)?);

    let started = match listener {
        Some(listener) => service.start_on(listener, ROUTES),
        None => service.start(&listen_address, ROUTES),
    };
    let running_service = started.explain(lang)?;
    let service = running_service.service();

    // Requests are already being served, so neither failure below is a reason to stop.
    if let Err(fault) = service.save_public_url() {
        tracing::error!(%fault, "the public URL could not be saved for admin commands");
    }
    let listening = lang.pick("正在监听", "listening on");
    print_error(&format!("{listening} http://{}", running_service.address()));
    if let Err(fault) = first_account::announce(service, matches, lang) {
        tracing::error!(%fault, "the check for a first account failed");
    }

    running_service.wait().explain(lang)?;
    Ok(Exit::Good)
}

#[cfg(test)]
mod tests {
    use tracing::Level;

    use super::*;

    /// Returns whether the filter lets through debug events of the API, its routes and the flows.
    fn enabled_layers(filter: &str) -> [bool; 3] {
        let subscriber =
            tracing_subscriber::fmt().with_env_filter(translate_log_filter(filter)).finish();
        tracing::subscriber::with_default(subscriber, || {
            [
                tracing::enabled!(target: "yepiao_server::http::middleware", Level::DEBUG),
                tracing::enabled!(target: "yepiao_api::voting", Level::DEBUG),
                tracing::enabled!(target: "yepiao_flows::voting", Level::DEBUG),
            ]
        })
    }

    #[test]
    fn requests_are_logged_except_on_a_terminal_with_the_default_log() {
        let logs_requests = |arguments: &[&str], is_terminal| {
            let matches = command(Language::English).get_matches_from(arguments);
            let filter = choose_log_filter(&matches, is_terminal);
            let subscriber = tracing_subscriber::fmt().with_env_filter(filter).finish();
            tracing::subscriber::with_default(
                subscriber,
                || tracing::enabled!(target: "yepiao_server::http::middleware", Level::INFO),
            )
        };

        assert!(!logs_requests(&["serve"], true));
        assert!(logs_requests(&["serve"], false));
        assert!(logs_requests(&["serve", "--log", "info"], true));
        assert!(logs_requests(&["serve", "--log-format", "json"], true));
    }

    #[test]
    fn log_filters_of_earlier_releases_select_the_same_layers() {
        for (filter, expected) in [
            ("yepiao=debug", [true, true, true]),
            ("warn,yepiao::api=debug", [true, true, false]),
            ("yepiao::api::http=debug", [true, false, false]),
            ("yepiao::api::voting=debug", [false, true, false]),
            ("yepiao::flows::voting=debug", [false, false, true]),
        ] {
            assert_eq!(enabled_layers(filter), expected, "{filter}");
        }
    }
}
