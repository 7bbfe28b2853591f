//! `yepiao doctor`: prints the findings of [`yepiao_server::background::checks`].

use std::io::IsTerminal as _;

use yepiao_flows::base::clock::Tolerance;
use yepiao_flows::base::secrets::Secrets;
use yepiao_flows::base::vault::Vault;
use yepiao_server::background::checks::{self, Finding, KeyedSetup, Level, Setup};
use yepiao_server::{Keys, SmsSender, check_identity};
use yepiao_store::Connection;
use yepiao_store::base::public_url;

use crate::cli::prelude::*;
use crate::cli::service::{options, sms};

pub(super) fn command(lang: Language) -> Command {
    options::with_service(Command::new("doctor"), lang)
        .about(lang.pick(
            "检查密钥、数据库、操作记录、短信等",
            "check the secrets, database, audit log, SMS and more",
        ))
        .arg(flag("online").help(lang.pick(
            "也连接公开网址检查证书，并向短信公司查询账号和模板",
            "also check the public URL's certificate, and the SMS account and templates",
        )))
        .arg(option("format", "FORMAT").value_parser(["sentences", "lines"]).help(lang.pick(
            "sentences 给人看，在终端里默认用它；lines 给脚本读，每项一行",
            "sentences for people (the default on a terminal), or stable lines for scripts",
        )))
}

/// The loaded secrets, and the SMS sender built from them and the options.
struct LoadedSecrets {
    keys: Keys,
    is_test: bool,
    vault: Vault,
    sender: Result<SmsSender, String>,
}

fn load_secrets(matches: &ArgMatches, lang: Language) -> Result<LoadedSecrets, String> {
    let text = options::read_secrets(matches, lang).map_err(|CommandError(message)| message)?;
    let secrets = Secrets::read(&text).map_err(|fault| fault.to_string())?;
    let is_test = secrets.is_test;
    let vault = Vault::new(&secrets).map_err(|fault| fault.to_string())?;
    let keys = Keys::Text(text);

    // Check the webhook settings first, so that their error messages stay the same as in earlier
    // releases.
    let sender = SmsSender::open(&options::sms(matches), &keys, options::public_url(matches))
        .map_err(|fault| fault.to_string())
        .and_then(|_| {
            sms::build_sender(matches, &keys, lang).map_err(|CommandError(message)| message)
        });
    Ok(LoadedSecrets { keys, is_test, vault, sender })
}

const fn describe_level(level: Level, lang: Language) -> &'static str {
    match level {
        Level::Good => lang.pick("正常", "good"),
        Level::Note => lang.pick("注意", "NOTE"),
        Level::Bad => lang.pick("不好", "BAD "),
    }
}

/// Formats the findings for people. Problems come last, where a terminal leaves them on screen.
fn format_sentences(findings: &[Finding], lang: Language) -> String {
    let show = |text| printable(&lang.select::<String>(text), 600);
    let colon = lang.pick("：", ": ");

    let mut text = String::new();
    for level in [Level::Good, Level::Note, Level::Bad] {
        let mark = describe_level(level, lang);
        for finding in findings.iter().filter(|finding| finding.level == level) {
            let title = show(finding.title());
            text.push_str(&format!("{mark}  {title}{colon}{}\n", show(finding.summary())));
            text.extend(finding.instructions().map(|advice| format!("      {}\n", show(advice))));
        }
    }

    if findings.iter().any(|finding| finding.level != Level::Good) {
        text.push_str(&format!("\n{}\n", lang.select(checks::describe_administration())));
    }
    text
}

/// Formats a finding for scripts.
fn format_line(finding: &Finding, lang: Language) -> String {
    let mark = describe_level(finding.level, lang);
    let [subject, state, advice] = [&finding.subject, &finding.state, &finding.advice]
        .map(|text| printable(lang.select(text.each_ref().map(String::as_str)), 600));
    format!("{mark}  {subject}: {state}{advice}\n")
}

/// Finds the URL that the service derived from `--listen`, which `doctor` does not accept. Database
/// errors are ignored here, because the checks report them.
fn find_local_url(connection: &mut Connection) -> Option<String> {
    let url = public_url::load(connection).ok().flatten()?;

    url.starts_with("http://localhost").then_some(url)
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    super::simulation::adopt_time(matches, lang)?;

    let holidays = options::read_holidays(matches, lang);
    let https_ca_file = options::https_ca_file(matches);
    let backup_folder = options::backup_folder(matches);
    let secrets_result = load_secrets(matches, lang);

    // The check must not create a database if there is none.
    let mut database =
        options::connect_with_link(matches, lang).map_err(|CommandError(message)| message);
    let local_url = match &mut database {
        Ok((connection, _)) if !options::has_public_url(matches) => find_local_url(connection),
        _ => None,
    };
    let keys = secrets_result.as_ref().ok().map(|secrets| &secrets.keys);
    let stamp_authority = super::time_stamps::read_authority(matches, keys);

    let setup = Setup {
        now: options::now(matches),
        clock_tolerance: (!matches.get_flag("test-clock"))
            .then(|| Tolerance::after_downtime(local_url.is_none())),
        is_running: false,
        is_brief: false,
        has_alert_webhook: super::alerts::read_webhook(matches).map(|webhook| webhook.is_some()),
        stamp_authority: stamp_authority.as_ref().map(Option::as_ref).map_err(Clone::clone),
        may_connect: matches.get_flag("online"),
        public_url: local_url.as_deref().unwrap_or(options::public_url(matches)),
        https_ca_file: https_ca_file.as_deref(),
        site: &options::site(matches),
        proxy_count: matches.get_one::<u8>("proxies").copied().unwrap_or(0),
        database_url: options::database(matches),
        replication: options::replication(matches),
        budgets: super::budgets::read_limits(matches),
        backup_folder: backup_folder.as_ref(),
        holidays: holidays
            .as_ref()
            .map(Option::as_ref)
            .map_err(|CommandError(message)| message.clone()),
        holiday_gaps: None,
        secrets: secrets_result.as_ref().map_err(String::clone).map(
            |LoadedSecrets { keys, is_test, vault, sender }| KeyedSetup {
                is_test: *is_test,
                vault,
                sms: sender.as_ref().map_err(String::clone),
                has_real_names: check_identity(options::non_empty(matches, "identity-url"), keys)
                    .map_err(|fault| fault.to_string()),
            },
        ),
    };

    let findings = checks::run_all(&setup, database);
    let format = matches.get_one::<String>("format");
    let text = if format.map_or(std::io::stdout().is_terminal(), |format| format == "sentences") {
        format_sentences(&findings, lang)
    } else {
        findings.iter().map(|finding| format_line(finding, lang)).collect()
    };
    print(&text, lang)?;

    let has_failed = findings.iter().any(|finding| finding.level == Level::Bad);
    Ok(if has_failed { Exit::Invalid } else { Exit::Good })
}
