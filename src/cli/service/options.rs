//! Options that several commands of the service share.

use std::time::{SystemTime, UNIX_EPOCH};

use clap::parser::ValueSource;
use clap::value_parser;
use yepiao_election::rules::{HolidayTable, RulesFault};
use yepiao_flows::base::secrets::Secrets;
use yepiao_flows::voting::convening::log::continuity::Replication;
use yepiao_server::{BackupFolder, Keys, Rates, Service, Settings, Site, Sms, Time};
use yepiao_store::{self as store, Connection, Link, TimeDelta, Timestamp};

use crate::cli::args::{choice_option, optional_path, optional_text};
use crate::cli::files;
use crate::cli::prelude::*;
use crate::cli::service::{Explain as _, first_start, simulation};
use crate::pages::PAGES;

/// Adds the option `--database`.
pub(super) fn with_database(command: Command, lang: Language) -> Command {
    command.arg(
        option("database", "URL")
            .env("YEPIAO_DATABASE")
            .hide_env_values(true)
            .default_value("sqlite:yepiao.db")
            .help(lang.pick(
                "数据库：sqlite:文件 或 postgres://…",
                "database: sqlite:FILE or postgres://…",
            )),
    )
}

/// Adds all options that configure the service. The help lists them after the command's own, and
/// `-h` shows only those that select the installation.
pub(super) fn with_service(command: Command, lang: Language) -> Command {
    let shared = define_service_options(Command::default(), lang);
    let heading =
        lang.pick("服务的设置（完整列表见 --help）", "Service settings (--help lists all)");

    command.args(shared.get_arguments().map(|arg| {
        let is_essential =
            ["database", "secrets-file", "public-url"].contains(&arg.get_id().as_str());
        // Options with the same order are sorted by name.
        let order = usize::from(!is_essential);

        arg.clone().help_heading(heading).hide_short_help(!is_essential).display_order(order)
    }))
}

fn define_service_options(command: Command, lang: Language) -> Command {
    let number = |name, default: &'static str| {
        option(name, "N")
            .default_value(default)
            .value_parser(value_parser!(u32).range(1..=1_000_000))
    };

    super::sms::with_provider(super::budgets::with_limits(with_database(command, lang), lang), lang)
        .arg(path_option("secrets-file", "FILE").env("YEPIAO_SECRETS_FILE").help(lang.pick(
            "密钥文件；不写就用 YEPIAO_SECRETS 的内容，或者数据库旁边的 secrets.toml",
            "the secrets file (default: the contents of YEPIAO_SECRETS, or secrets.toml \
             next to the database)",
        )))
        .arg(
            option("public-url", "URL")
                .env("YEPIAO_PUBLIC_URL")
                .default_value("http://localhost:8080")
                .help(lang.pick(
                    "大家在浏览器里输入的网址；不写就随服务实际的地址",
                    "the base URL for links (default: the running service's address)",
                )),
        )
        .arg(option("sms-url", "URL").env("YEPIAO_SMS_URL").hide_env_values(true).help(lang.pick(
            "短信网关的地址；没有就不发短信",
            "the SMS gateway's URL; no messages are sent without a gateway",
        )))
        .arg(
            option("sms-signature", "TEXT")
                .env("YEPIAO_SMS_SIGNATURE")
                .default_value("业主大会")
                .help(lang.pick(
                    "在运营商登记的短信签名，【】里的字",
                    "the registered SMS signature (the sender name inside 【】)",
                )),
        )
        .arg(option("identity-url", "URL").env("YEPIAO_IDENTITY_URL").hide_env_values(true).help(
            lang.pick(
                "实名认证服务的地址，里面写一处 {reference}；没有就不用这种方式确认身份",
                "the URL of an optional real-name service that verifies voters' identity; \
                 must contain {reference}",
            ),
        ))
        .arg(option("operator", "TEXT").env("YEPIAO_OPERATOR").help(lang.pick(
            "运营单位的名称，写在个人信息处理规则里",
            "who runs the service, for the privacy notice",
        )))
        .arg(option("operator-contact", "TEXT").env("YEPIAO_OPERATOR_CONTACT").help(lang.pick(
            "运营单位的电话、地址或邮箱，写在个人信息处理规则里",
            "the operator's phone, address or e-mail, for the privacy notice",
        )))
        .arg(option("icp", "TEXT").env("YEPIAO_ICP").help(
            lang.pick("ICP 备案号，写在每一页的底部", "the ICP number, shown in the page footer"),
        ))
        .arg(option("police-number", "TEXT").env("YEPIAO_POLICE_NUMBER").help(lang.pick(
            "公安备案号，写在每一页的底部",
            "the police filing number, shown in the page footer",
        )))
        .arg(option("holidays", "FILE").env("YEPIAO_HOLIDAYS").help(lang.pick(
            "国务院新公布的放假安排，写法同规则里的 [calendar]；用于还没有公示名册的表决",
            "public holidays announced since this release, in a rule set's [calendar] \
             format; applies to polls whose roll is not yet published",
        )))
        .arg(
            choice_option("replication", &["unknown", "synchronous"])
                .env("YEPIAO_REPLICATION")
                .default_value("unknown")
                .help(lang.pick(
                    "synchronous：您保证 PostgreSQL 只会切换到同步备库，切换后表决自动继续",
                    "set to synchronous if PostgreSQL only ever promotes a synchronous standby; \
                     polls then resume automatically after a failover",
                )),
        )
        .arg(backup_dir_arg(lang))
        .arg(super::alerts::url_arg(lang))
        .arg(super::time_stamps::url_arg(lang))
        .arg(option("https-ca-file", "FILE").env("YEPIAO_HTTPS_CA_FILE").help(lang.pick(
            "检查公开网址的证书时，另外信任这个文件（PEM）里的签发机构",
            "extra CA certificates (PEM) to trust when checking the public URL",
        )))
        .arg(
            number("connections", "10")
                .env("YEPIAO_CONNECTIONS")
                .help(lang.pick("数据库连接数上限", "maximum number of database connections")),
        )
        .arg(
            number("rate-address", "1200").env("YEPIAO_RATE_ADDRESS").help(
                lang.pick("每个网络地址每分钟的请求数", "requests per minute per IP address"),
            ),
        )
        .arg(number("rate-attempts", "30").env("YEPIAO_RATE_ATTEMPTS").help(lang.pick(
            "每个网络地址每分钟试密码或链接的次数",
            "password or link attempts per minute per IP address",
        )))
        .arg(
            number("rate-account", "600")
                .env("YEPIAO_RATE_ACCOUNT")
                .help(lang.pick("每个账号每分钟的请求数", "requests per minute per account")),
        )
        .arg(
            option("proxies", "N")
                .env("YEPIAO_PROXIES")
                .default_value("0")
                .value_parser(value_parser!(u8))
                .help(lang.pick(
                    "前面有几层反向代理写 X-Forwarded-For",
                    "number of reverse proxies that append to X-Forwarded-For",
                )),
        )
        .arg(flag("test-clock").env("YEPIAO_TEST_CLOCK").help(lang.pick(
            "时间可以往前拨；只用于测试，须配合测试密钥",
            "allow moving the clock forward; requires test secrets",
        )))
        .arg(
            option("test-clock-from", "TIME")
                .requires("test-clock")
                .value_parser(|text: &str| {
                    text.parse::<jiff::Timestamp>().map_err(|error| error.to_string())
                })
                .help(lang.pick(
                    "测试时钟从什么时候开始走（RFC 3339）",
                    "the test clock's start time (RFC 3339)",
                )),
        )
        .arg(simulation::clock_arg(lang).conflicts_with("test-clock"))
}

/// The option `--backup-dir`.
pub(super) fn backup_dir_arg(lang: Language) -> Arg {
    option("backup-dir", "FOLDER").env("YEPIAO_BACKUP_DIR").help(lang.pick(
        "备份文件夹：存放 yepiao backup --rotate 的备份，以及各个表决最新的检查点",
        "the folder for yepiao backup --rotate and for each poll's latest checkpoint",
    ))
}

/// The backup folder, if one is configured.
pub(super) fn backup_folder(matches: &ArgMatches) -> Option<BackupFolder> {
    non_empty(matches, "backup-dir").map(BackupFolder::new)
}

/// The file with extra certificate authorities for checking the HTTPS certificate, if one is
/// configured.
pub(super) fn https_ca_file(matches: &ArgMatches) -> Option<PathBuf> {
    non_empty(matches, "https-ca-file").map(PathBuf::from)
}

/// An option's value. An empty one counts as unset, because unused environment variables are often
/// set to an empty string.
pub(super) fn non_empty<'m>(matches: &'m ArgMatches, name: &str) -> Option<&'m str> {
    optional_text(matches, name).filter(|text| !text.is_empty())
}

/// The database URL.
pub(super) fn database(matches: &ArgMatches) -> &str {
    matches.get_one::<String>("database").map_or("", String::as_str)
}

fn get_number(matches: &ArgMatches, name: &str) -> u32 {
    matches.get_one::<u32>(name).copied().unwrap_or(1)
}

/// Reads the secrets from the configured file, the environment, or the file beside the database, in
/// that order. Fails if other users can access the file.
pub(super) fn read_secrets(
    matches: &ArgMatches,
    lang: Language,
) -> Result<Zeroizing<String>, CommandError> {
    if let Some(path) = optional_path(matches, "secrets-file") {
        files::check_private(path, lang)?;
        return files::read_text(path, lang);
    }
    if let Ok(text) = std::env::var("YEPIAO_SECRETS") {
        return Ok(Zeroizing::new(text));
    }
    let Some(path) = first_start::default_secrets_file(matches).filter(|path| path.exists()) else {
        return Err(describe_missing_secrets(matches, lang));
    };

    files::check_private(&path, lang)?;
    let text = files::read_text(&path, lang)?;

    // Test secrets make verification codes public, so a leftover file must not be used by accident.
    if Secrets::read(&text).is_ok_and(|secrets| secrets.is_test) {
        let advice = lang.pick(
            "这是测试用的密钥。正式使用请换一个空文件夹；只是测试，请用 --secrets-file 指定它",
            "these are test secrets. Start in an empty folder, or pass them with --secrets-file",
        );
        return Err(CommandError::at(&path, advice));
    }

    Ok(text)
}

fn describe_missing_secrets(matches: &ArgMatches, lang: Language) -> CommandError {
    let Some(database) = first_start::database_file(matches) else {
        let advice = lang.pick(
            "没有密钥：请用 --secrets-file 指定。如果是新的数据库，先运行 yepiao secrets --out secrets.toml",
            "no secrets: pass them with --secrets-file. For a new database, create them with yepiao secrets --out secrets.toml",
        );
        return CommandError::new(advice);
    };

    let advice = if database.exists() {
        lang.pick(
            "找不到这个数据库的密钥。请把原来的 secrets.toml 放回它旁边，或者用 --secrets-file 指定。新生成的密钥打不开已有的数据",
            "no secrets were found for this database. Put its secrets.toml back beside it, or use --secrets-file. New secrets cannot read existing data",
        )
    } else {
        lang.pick(
            "这里没有数据库，也没有密钥。请到运行 yepiao serve 的文件夹里执行；用安装包装的，请把 yepiao 换成 sudo yepiaoctl",
            "there is no database here, and no secrets. Run this in the same folder as yepiao serve, or use sudo yepiaoctl if you installed the package",
        )
    };
    CommandError::at(&database, advice)
}

/// Reads the holiday file, if one is configured.
pub(super) fn read_holidays(
    matches: &ArgMatches,
    lang: Language,
) -> Result<Option<HolidayTable>, CommandError> {
    let Some(path) = non_empty(matches, "holidays").map(Path::new) else { return Ok(None) };

    let bytes = files::as_utf8(files::read(path, lang)?);
    HolidayTable::parse(&bytes).map(Some).map_err(|fault| {
        let what = lang.pick("不是放假安排", "is no table of holidays");
        let why = describe_holiday_fault(&String::from_utf8_lossy(&bytes), &fault, lang);
        CommandError(format!("{}: {what}: {}", shown(path), printable(&why, 400)))
    })
}

/// Describes an error in a holiday file: where it is, its cause, and how to fix it.
fn describe_holiday_fault(text: &str, fault: &RulesFault, lang: Language) -> String {
    let Some(number) = HolidayTable::unreadable_line(text) else {
        let remedy = match fault.key.as_str() {
            "calendar.value.years" => "years 里要写上年份，例如 [2028]",
            "calendar.value.holidays" => "years 里的每一年都要有假期，每个假期都要在这些年份里",
            "calendar.value.working_weekends" => "调休上班的日子要在 years 的年份里",
            "calendar.value.utc_offset_minutes" => "请写 480",
            "calendar.source" => "请写上放假通知的名称",
            "calendar.basis" => "国务院公布的写 \"S\"，自己估计的写 \"A\"",
            _ => "请核对日期：假期的结束不能早于开始，调休上班的日子要是周六或周日",
        };
        return if lang == Language::Chinese {
            format!("{remedy}（{fault}）")
        } else {
            fault.to_string()
        };
    };

    let line = text.lines().nth(number.saturating_sub(1)).unwrap_or_default().trim();
    // Look only outside quoted strings, because Chinese punctuation is valid inside them.
    let mut outside = line.split('"').step_by(2).flat_map(str::chars);
    match (outside.find(|sign| "“”‘’，：＝【】［］｛｝－\u{3000}".contains(*sign)), lang)
    {
        (Some(sign), Language::Chinese) => {
            format!("第 {number} 行有中文标点 {sign} ，请改成英文的，引号写成 \"：{line}")
        }
        (Some(sign), Language::English) => {
            format!(
                "line {number} has the Chinese sign {sign}; write the plain one, and quotes as \": {line}"
            )
        }
        (None, Language::Chinese) => {
            format!(
                "第 {number} 行或这一段写法不对，请照 docs/operate/configuration.md#holidays 的例子核对名称、引号、逗号和日期：{line}"
            )
        }
        (None, Language::English) => {
            let cause = fault.reason.lines().last().unwrap_or_default();
            format!(
                "line {number}: {cause}; compare it with the example in docs/operate/configuration.md#holidays: {line}"
            )
        }
    }
}

/// How far the test clock is ahead of the system clock at startup, in milliseconds.
fn test_clock_offset_ms(matches: &ArgMatches) -> i64 {
    let from = matches.get_one::<jiff::Timestamp>("test-clock-from").copied();
    let now = SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |time| time.as_millis());
    from.map_or(0, |from| {
        from.as_millisecond().saturating_sub(i64::try_from(now).unwrap_or(i64::MAX))
    })
}

/// The current time on the service's clock.
pub(super) fn now(matches: &ArgMatches) -> Timestamp {
    if let Some(now) = simulation::command_time() {
        return now;
    }

    let now = SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |time| time.as_millis());
    let ahead = if matches.get_flag("test-clock") { test_clock_offset_ms(matches) } else { 0 };
    Timestamp::from_millis(i64::try_from(now).unwrap_or(i64::MAX)) + TimeDelta::millis(ahead)
}

/// Builds the service's settings from the options.
pub(super) fn settings(
    matches: &ArgMatches,
    public_url: &str,
    lang: Language,
) -> Result<Settings, CommandError> {
    check_sqlite_url(database(matches), false, lang)?;
    Ok(Settings {
        database: database(matches).to_owned(),
        connections: get_number(matches, "connections"),
        public_url: public_url.to_owned(),
        keys: Keys::Text(read_secrets(matches, lang)?),
        time: if matches.get_flag("test-clock") {
            Time::Movable(test_clock_offset_ms(matches))
        } else {
            Time::Machine
        },
        sms: sms(matches),
        identity_url: non_empty(matches, "identity-url").map(str::to_owned),
        holidays: read_holidays(matches, lang)?,
        proxies: matches.get_one::<u8>("proxies").copied().unwrap_or(0),
        rates: Rates {
            address: get_number(matches, "rate-address"),
            attempts: get_number(matches, "rate-attempts"),
            account: get_number(matches, "rate-account"),
        },
        workers: std::thread::available_parallelism().map_or(1, std::num::NonZero::get),
        signals: true,
    })
}

/// The replication mode that the operator has declared with `--replication`.
pub(super) fn replication(matches: &ArgMatches) -> Replication {
    match optional_text(matches, "replication") {
        Some("synchronous") => Replication::Synchronous,
        _ => Replication::Unknown,
    }
}

/// Opens the service for an `admin` command.
pub(super) fn service(matches: &ArgMatches, lang: Language) -> Result<Service, CommandError> {
    let new_database = first_start::database_file(matches).filter(|path| !path.exists());
    let service = open_service(matches, settings(matches, public_url(matches), lang)?, lang)?;

    if let Some(path) = new_database {
        let heading =
            lang.pick("注意，新建了一个空的数据库：", "Warning: created a new, empty database: ");
        let advice = lang.pick(
            "这条命令对已有的服务不起作用。要管理已有的服务，请到它的文件夹里执行，或者加上 --database。",
            "To manage an existing service instead, run this in its folder or add --database.",
        );
        print_error(&format!("{heading}{}\n{advice}", shown(&path)));
    }

    if has_public_url(matches) {
        return Ok(service);
    }
    service.with_saved_public_url().explain(lang)
}

pub(super) fn open_service(
    matches: &ArgMatches,
    settings: Settings,
    lang: Language,
) -> Result<Service, CommandError> {
    let open_result =
        Service::open_simulated(settings, &simulation::read(matches), replication(matches), PAGES);
    Ok(open_result
        .explain(lang)?
        .with_version(crate::cli::version::label())
        .with_budget_limits(super::budgets::read_limits(matches)))
}

/// The SMS gateway's URL and the sender's signature.
pub(super) fn sms(matches: &ArgMatches) -> Sms {
    let text = |name| non_empty(matches, name).map(str::to_owned);
    Sms { url: text("sms-url"), signature: text("sms-signature").unwrap_or_default() }
}

/// The website's operator and filing numbers. An empty value counts as unset.
pub(super) fn site(matches: &ArgMatches) -> Site {
    let text = |name| {
        let value = matches.get_one::<String>(name);
        value.map(|text| text.trim().to_owned()).filter(|text| !text.is_empty())
    };
    Site {
        operator: text("operator"),
        contact: text("operator-contact"),
        icp: text("icp"),
        police_number: text("police-number"),
    }
}

/// The public URL of the service.
pub(super) fn public_url(matches: &ArgMatches) -> &str {
    matches.get_one::<String>("public-url").map_or("", |url| url.trim().trim_end_matches('/'))
}

/// Whether the operator has set the public URL.
pub(super) fn has_public_url(matches: &ArgMatches) -> bool {
    matches.value_source("public-url") != Some(ValueSource::DefaultValue)
}

/// Checks the SQLite files before they are opened. Fails if a journal has no database, or if
/// `must_exist` is set and the database is missing.
pub(super) fn check_sqlite_url(
    url: &str,
    must_exist: bool,
    lang: Language,
) -> Result<(), CommandError> {
    let Some(path) = store::sqlite_path(url) else { return Ok(()) };
    let file = printable(path, 4096);
    if let Some(journal) = store::find_orphaned_journal(path) {
        let journal = shown(&journal);
        return Err(CommandError(lang.select([
            format!(
                "{file} 不在，它最新的记录还在 {journal} 里：别删。把 {file} 放回原处；或者把 \
                 {journal} 移到它旁边，两个文件一起用 yepiao restore 恢复"
            ),
            format!(
                "{file} is not there, and its newest entries are in {journal}: keep that. Put \
                 {file} back, or move {journal} beside it and take both with yepiao restore"
            ),
        ])));
    }

    if must_exist && store::is_sqlite_file_missing(path) {
        let what = lang.pick(
            "没有这个数据库；地址用 --database 指定",
            "there is no such database; --database says where it is",
        );
        return Err(CommandError(format!("{file}: {what}")));
    }
    Ok(())
}

/// Connects to an existing database, for commands that do not open the whole service.
pub(super) fn connect(matches: &ArgMatches, lang: Language) -> Result<Connection, CommandError> {
    Ok(connect_with_link(matches, lang)?.0)
}

/// Like [`connect`], but also returns the [`Link`] to the database server.
pub(super) fn connect_with_link(
    matches: &ArgMatches,
    lang: Language,
) -> Result<(Connection, Link), CommandError> {
    check_sqlite_url(database(matches), true, lang)?;
    Connection::open_with_timeout(database(matches), None).explain(lang)
}

/// Runs `yepiao migrate`.
pub(super) fn migrate(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    check_sqlite_url(database(matches), false, lang)?;
    let (mut connection, _) =
        Connection::open_with_timeout(database(matches), None).explain(lang)?;
    let applied_migrations = store::migrate(&mut connection).explain(lang)?;

    let text = if applied_migrations.is_empty() {
        lang.pick("已经是最新版本\n", "nothing to do\n").to_owned()
    } else {
        format!("{}: {}\n", lang.pick("已更新", "applied"), applied_migrations.join(", "))
    };
    print(&text, lang)?;
    Ok(Exit::Good)
}
