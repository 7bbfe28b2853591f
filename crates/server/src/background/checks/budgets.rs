//! Checks whether an SMS or disk quota is nearly used up. The check fails before any request is
//! refused, so that the operator finds out before an owner does.

use yepiao_election::language::Text;
use yepiao_flows::base::files::room;
use yepiao_flows::owners::sms_budget::Share;
use yepiao_flows::upkeep::usage::{self, QuotaOwner, Shortage};
use yepiao_store::base::budget_limit::SERVICE_SCOPE;
use yepiao_store::{Connection, StoreError};

use crate::background::checks::finding::Subject;
use crate::background::checks::{CHECK_DATABASE_RUNS, Finding, Setup, Topic};

/// Maximum number of shortages that one finding names.
const MAX_LISTED_SHORTAGES: usize = 5;
/// The disk counts as nearly full if a file of this size no longer fits.
const WARNING_BYTES: u64 = 20 << 20;
const SMS: Subject<'static> = Subject(Topic::Messages, ["短信额度", "SMS budget"]);
/// Voting has its own subject, so that its alert is sent even if another quota has already caused
/// one that day.
const VOTING_CODES: Subject<'static> =
    Subject(Topic::Messages, ["投票验证码的额度", "budget of voting codes"]);
const QUOTAS: Subject<'static> =
    Subject(Topic::Disk, ["小区的文件额度", "estates' quotas of files"]);
const FILE_SPACE: Subject<'static> = Subject(Topic::Disk, ["存放文件的空间", "room for files"]);
const RAISE_SMS_LIMIT_ADVICE: Text = [
    "用完以后验证码发不出去，通知要等到第二天。用量正常的话，请在“系统”页的“用量和额度”里调高每天的短信额度",
    "once the limit is reached, codes are not sent and notices wait for the next day. If the usage is genuine, raise the daily limit under System, Usage and limits",
];

pub(super) fn check(conn: &mut Connection, setup: &Setup<'_>) -> Vec<Finding> {
    list_findings(conn, setup).unwrap_or_else(|error| vec![SMS.failed(&error, CHECK_DATABASE_RUNS)])
}

fn list_findings(conn: &mut Connection, setup: &Setup<'_>) -> Result<Vec<Finding>, StoreError> {
    let mut voting = Vec::new();
    let mut others = Vec::new();
    for (share, shortage) in usage::list_sms_shortages(conn, setup.budgets, setup.now)? {
        let lines = if share == Share::VotingCodes { &mut voting } else { &mut others };
        lines.push(describe_sms(share, &shortage));
    }

    let quotas: Vec<_> =
        usage::list_storage_shortages(conn, setup.budgets)?.iter().map(describe_storage).collect();
    let raise_quota = [
        "用完以后这个小区不能再上传文件。请在“系统”页的“用量和额度”里调高它的文件额度",
        "once the limit is reached, the community cannot upload files. Raise its quota under System, Usage and limits",
    ];

    let findings = [
        summarize(VOTING_CODES, &voting, RAISE_SMS_LIMIT_ADVICE),
        summarize(SMS, &others, RAISE_SMS_LIMIT_ADVICE),
        summarize(QUOTAS, &quotas, raise_quota),
        check_file_space(conn, setup)?,
    ];
    Ok(findings.into_iter().flatten().collect())
}

fn summarize(subject: Subject<'_>, lines: &[Text<String>], advice: Text<&str>) -> Option<Finding> {
    let mut chinese = String::new();
    let mut english = String::new();
    for [zh, en] in lines.iter().take(MAX_LISTED_SHORTAGES) {
        chinese.extend([zh.as_str(), "；"]);
        english.extend([en.as_str(), "; "]);
    }

    let rest = lines.len().saturating_sub(MAX_LISTED_SHORTAGES);
    if rest > 0 {
        chinese = format!("{chinese}另外还有 {rest} 项；");
        english = format!("{english}and {rest} more; ");
    }

    (!lines.is_empty()).then(|| subject.bad([chinese, english], advice))
}

fn quota_owner_name(spender: &QuotaOwner) -> Text<&str> {
    match spender {
        QuotaOwner::Service => ["整个系统", "the service"],
        QuotaOwner::Community { name } => [name.as_str(); 2],
        QuotaOwner::SomeCommunity => ["有一个小区", "an estate"],
    }
}

fn describe_sms(share: Share, Shortage { spender, used, limit }: &Shortage) -> Text<String> {
    let [zh, en] = match share {
        Share::VotingCodes => ["投票验证码", "voting codes"],
        Share::Warnings => ["收到选票等告知", "receipts and warnings"],
        Share::Notices => ["通知单、提醒和其他通知", "slips, reminders and other notices"],
        Share::OwnerCodes => ["业主的其他验证码", "owners' other codes"],
        Share::Petitions => ["联名的短信", "messages of petitions"],
        Share::TypedCodes => ["发给自填手机号的验证码", "codes to typed numbers"],
        Share::SignIn => ["工作人员的验证码", "codes for staff"],
        Share::Operator => ["报警和测试", "alerts and tests"],
    };

    let [zh_spender, en_spender] = quota_owner_name(spender);
    [
        format!("{zh_spender}今天的{zh}已发 {used} 条，最多 {limit} 条"),
        format!("{en_spender} has sent {used} of {limit} {en} today"),
    ]
}

fn describe_storage(Shortage { spender, used, limit }: &Shortage) -> Text<String> {
    let [zh, en] = quota_owner_name(spender);
    let used_mib = used >> 20;
    let limit_mib = limit >> 20;
    [
        format!("{zh}已存 {used_mib} MB，最多 {limit_mib} MB"),
        format!("{en} stores {used_mib} of {limit_mib} MiB"),
    ]
}

fn check_file_space(
    conn: &mut Connection,
    setup: &Setup<'_>,
) -> Result<Option<Finding>, StoreError> {
    let database_mib = setup.budgets.load_for(conn, SERVICE_SCOPE)?.database_mib;
    let room = room::measure(conn, database_mib)?;
    let Some(free_bytes) = room.free_bytes else {
        return Ok(Some(FILE_SPACE.note(
            [
                "量不到数据库的磁盘，没法给投票留出空间；",
                "the database's disk cannot be measured, so no room is kept for voting; ",
            ],
            [
                "请在“系统”页的“用量和额度”里填上数据库的容量",
                "enter the database's size under System, Usage and limits, or with --database-mib",
            ],
        ).in_english("No space is reserved for ballots, because the database's disk cannot be measured")));
    };

    let free_mib = free_bytes >> 20;
    let reserved_mib = room.reserved_bytes >> 20;
    let advice = if database_mib.is_some() {
        [
            "请加大数据库的磁盘，再在“系统”页的“用量和额度”里调高数据库的容量",
            "enlarge the database's disk, then raise the database's size under System, Usage and limits",
        ]
    } else {
        ["请腾出空间，或者加大数据库的磁盘", "free up space on the database's disk, or enlarge it"]
    };
    let state = [
        format!(
            "还剩 {free_mib} MB，其中 {reserved_mib} MB 要留给投票，文件快要或者已经不能上传；"
        ),
        format!(
            "{free_mib} MiB are left, of which voting needs {reserved_mib}, so uploads are or will soon be refused; "
        ),
    ];

    Ok((!room.fits(WARNING_BYTES.max(room.reserved_bytes >> 3)))
        .then(|| FILE_SPACE.bad(state, advice)))
}
