//! Command-line options for the SMS and file quotas.

use clap::value_parser;
use yepiao_flows::base::budgets::{Limits, MAX_LIMIT};

use crate::cli::prelude::*;

/// Adds the quota options to a command.
pub(super) fn with_limits(command: Command, lang: Language) -> Command {
    let Limits { sms_per_day, sms_per_estate, sms_per_address, estate_mib, .. } = Limits::DEFAULT;
    let limit = |name, env: &'static str, default: Option<i64>, help: Text| {
        let suffix = default
            .map_or_default(|default| format!(" [{}: {default}]", lang.pick("默认", "default")));
        option(name, "N")
            .env(env)
            .value_parser(value_parser!(i64).range(1..=MAX_LIMIT))
            .help(format!("{}{suffix}", lang.select(help)))
    };
    command.args([
        limit(
            "sms-per-day",
            "YEPIAO_SMS_PER_DAY",
            Some(sms_per_day),
            ["整个系统每天最多发几条短信", "daily SMS limit for the whole service"],
        ),
        limit(
            "sms-per-estate",
            "YEPIAO_SMS_PER_ESTATE",
            Some(sms_per_estate),
            ["每个小区每天最多发几条短信", "daily SMS limit per community"],
        ),
        limit(
            "sms-per-address",
            "YEPIAO_SMS_PER_ADDRESS",
            Some(sms_per_address),
            [
                "每个网络地址每小时最多给自填的手机号发几条验证码",
                "hourly limit per IP address on codes sent to user-entered phone numbers",
            ],
        ),
        limit(
            "estate-mib",
            "YEPIAO_ESTATE_MIB",
            Some(estate_mib),
            ["每个小区最多存多少文件（MiB）", "file storage limit per community, in MiB"],
        ),
        limit(
            "database-mib",
            "YEPIAO_DATABASE_MIB",
            None,
            [
                "数据库的容量（MiB）；PostgreSQL 在别的机器上、量不到它的磁盘时使用",
                "maximum database size in MiB; use it when PostgreSQL's disk is on another machine",
            ],
        ),
    ])
}

/// Reads the quotas from the options.
pub(super) fn read_limits(matches: &ArgMatches) -> Limits {
    let read = |name: &str| matches.get_one::<i64>(name).copied();
    let default = Limits::DEFAULT;
    Limits {
        sms_per_day: read("sms-per-day").unwrap_or(default.sms_per_day),
        sms_per_estate: read("sms-per-estate").unwrap_or(default.sms_per_estate),
        sms_per_address: read("sms-per-address").unwrap_or(default.sms_per_address),
        estate_mib: read("estate-mib").unwrap_or(default.estate_mib),
        database_mib: read("database-mib"),
    }
}
