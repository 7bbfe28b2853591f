//! Health checks of a service's settings, machine and database. `yepiao doctor` prints them, and
//! the staff console shows them on its System page.
//!
//! Scripts parse the English output of `doctor`, so the wording of subjects and states must not
//! change. `wording.rs` turns them into sentences for people.

mod alerts;
mod audit_logs;
mod backup;
mod budgets;
mod certificate;
mod database;
mod desktop;
mod finding;
mod installation;
mod keys;
mod running;
mod slips;
mod sms;
mod time_stamps;
mod webhooks;
mod wording;

use std::path::Path;

pub use finding::{Finding, Level, Topic};
pub use installation::describe_administration;
pub use running::{Report, report};
pub(crate) use running::{ReportCache, run_brief};
use yepiao_election::language::Text;
use yepiao_election::rules::HolidayTable;
use yepiao_flows::base::budgets::Limits;
use yepiao_flows::base::clock::Tolerance;
use yepiao_flows::base::vault::Vault;
use yepiao_flows::voting::convening::log::continuity::Replication;
use yepiao_store::{Connection, Link, Timestamp};

use crate::background::checks::finding::Subject;
use crate::background::disk::{DiskSpace, FreeSpace};
use crate::outside::gateway::SmsSender;
use crate::{BackupFolder, Site, StampAuthority};

/// The advice for a setting that cannot be used.
const CORRECT_SETTING: Text = ["请改正这项设置", "correct this setting"];
const CHECK_DATABASE_RUNS: Text = ["请检查数据库是否在运行", "check that the database is running"];

/// The settings of the service that is checked. An `Err` says why a setting cannot be used.
pub struct Setup<'s> {
    pub now: Timestamp,
    /// `None` for a test clock, which is not watched.
    pub clock_tolerance: Option<Tolerance>,
    /// Whether the checks run inside the service, which is then known to be running.
    pub is_running: bool,
    /// Whether the checks may connect to the public address and to the SMS provider.
    pub may_connect: bool,
    /// Whether to skip the checks whose cost grows with the number of communities.
    pub is_brief: bool,
    pub has_alert_webhook: Result<bool, Text<String>>,
    pub stamp_authority: Result<Option<&'s StampAuthority>, Text<String>>,
    pub public_url: &'s str,
    pub https_ca_file: Option<&'s Path>,
    pub site: &'s Site,
    pub proxy_count: u8,
    pub database_url: &'s str,
    pub replication: Replication,
    pub budgets: Limits,
    pub backup_folder: Option<&'s BackupFolder>,
    pub holidays: Result<Option<&'s HolidayTable>, String>,
    /// A running service's cached result of its last scan of all polls.
    pub holiday_gaps: Option<&'s running::HolidayGaps>,
    pub secrets: Result<KeyedSetup<'s>, String>,
}

/// The settings that can only be checked with the secrets.
pub struct KeyedSetup<'s> {
    pub is_test: bool,
    pub vault: &'s Vault,
    pub sms: Result<&'s SmsSender, String>,
    pub has_real_names: Result<bool, String>,
}

/// Runs all checks. `database` is either a connection with no open transaction, or the connection
/// error.
pub fn run_all(setup: &Setup<'_>, database: Result<(Connection, Link), String>) -> Vec<Finding> {
    let mut findings = check_secrets(setup);
    let site = Subject(Topic::Site, ["网站信息", "about the site"]);
    findings
        .extend(setup.site.findings().into_iter().map(|words| site.explained(Level::Note, words)));
    findings.extend(check_proxies(setup));
    findings.push(certificate::check(setup));

    let database_disk = DiskSpace::for_database(setup.database_url);
    findings.extend(check_disk(["数据库的磁盘", "disk of the database"], database_disk));
    let temporary_disk = DiskSpace::for_temp_files();
    findings.extend(check_disk(["临时文件的磁盘", "disk of temporary files"], temporary_disk));
    let backup_disk = setup.backup_folder.and_then(|folder| DiskSpace::for_folder(folder.path()));
    findings.extend(check_disk(["备份的磁盘", "disk of backups"], backup_disk));

    findings.push(backup::check(setup));
    findings.extend(database::check(setup, database));
    findings.extend(time_stamps::check_password(setup));

    sms::drop_contradicted(&mut findings);
    // Do not report readable secrets as good if the database needs different ones.
    if findings.iter().any(|finding| finding.topic == Topic::Secrets && finding.level == Level::Bad)
    {
        findings.retain(|finding| finding.topic != Topic::Secrets || finding.level != Level::Good);
    }
    findings
}

/// Checks the secrets, and the settings that need them.
fn check_secrets(setup: &Setup<'_>) -> Vec<Finding> {
    let subject = Subject(Topic::Secrets, ["密钥", "secrets"]);
    let keyed = match &setup.secrets {
        Ok(keyed) => keyed,
        Err(cause) => return vec![subject.bad([cause, cause], ["", ""])],
    };

    let mut findings = vec![if keyed.is_test {
        subject.good(["测试用", "for tests"]).worded(["用的是测试密钥", "Test secrets are in use"])
    } else {
        subject
            .good(["正式", "for production"])
            .worded(["用的是正式密钥", "Production secrets are in use"])
    }];
    findings.extend(sms::check(setup, &keyed.sms));

    let subject = Subject(Topic::RealNames, ["实名认证", "real-name service"]);
    findings.push(match &keyed.has_real_names {
        Ok(true) => subject
            .good(["有", "there"])
            .worded(["已经接入实名认证", "A real-name service is configured"]),
        Ok(false) => subject
            .good(["不使用", "none (no --identity-url)"])
            .worded(["没有使用实名认证", "No real-name service is in use"]),
        Err(cause) => subject.failed(cause, CORRECT_SETTING),
    });
    findings
}

/// Warns if the service uses HTTPS, which requires a proxy, but `--proxies` is 0.
fn check_proxies(setup: &Setup<'_>) -> Option<Finding> {
    (setup.public_url.starts_with("https://") && setup.proxy_count == 0).then(|| {
        Subject(Topic::Proxy, ["代理", "proxy"]).note(
            ["--proxies 是 0。", "--proxies is 0. "],
            [
                "前面的代理写 X-Forwarded-For 的话，请设为 1，否则全体业主共用一个访问限额",
                "If the reverse proxy adds to X-Forwarded-For, set --proxies 1, or all owners will share one rate limit",
            ],
        ).worded(["网址是 HTTPS 的，却没有设置代理", "The service uses HTTPS, but is not configured for a reverse proxy"])
    })
}

fn check_disk(name: Text<&str>, disk: Option<DiskSpace>) -> Option<Finding> {
    let subject = Subject(Topic::Disk, name);
    let disk = disk?;
    let free_mib = disk.free_bytes >> 20;
    let folder = disk.folder.display();
    let free = if free_mib < 2048 {
        format!("还剩 {free_mib} MB")
    } else {
        format!("还剩 {} GB", free_mib >> 10)
    };

    let level = match disk.free_space_level() {
        FreeSpace::Enough => {
            let finding = subject.good([free, format!("{free_mib} MiB free")]);
            return Some(finding.in_english(format!("The disk has {free_mib} MiB free")));
        }
        FreeSpace::Low => Level::Note,
        FreeSpace::Full => Level::Bad,
    };
    let state = [format!("{free}；"), format!("{free_mib} MiB free; ")];
    let advice = [format!("请腾出空间：{folder}"), format!("free up space in {folder}")];
    let finding = subject.finding(level, state, advice);
    Some(finding.in_english(format!("The disk has only {free_mib} MiB free")))
}
