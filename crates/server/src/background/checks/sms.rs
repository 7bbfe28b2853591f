//! Checks how messages are sent, and whether they get through.

use yepiao_assembly::message::set::StaffText;
use yepiao_assembly::message::signature;
use yepiao_flows::owners::{sending, sms_health, sms_holds, sms_signature};
use yepiao_store::Connection;
use yepiao_store::accounts::second_factor;

use crate::background::checks::database::CHECK_DATABASE_ADVICE;
use crate::background::checks::finding::Subject;
use crate::background::checks::{CORRECT_SETTING, Finding, Level, Setup, Topic};
use crate::prelude::*;
use crate::{Provider, SmsFinding, SmsSender, Way};

/// A message that has been due for this long counts as stuck.
const OVERDUE: TimeDelta = TimeDelta::minutes(10);

const SUBJECT: Subject<'static> = Subject(Topic::Messages, ["短信", "messages to phones"]);
const TEMPLATES: Subject<'static> = Subject(Topic::Messages, ["短信模板", "message templates"]);
const ACCOUNT: Subject<'static> =
    Subject(Topic::Messages, ["短信账号和模板", "SMS account and templates"]);
const HOLDS: Subject<'static> = Subject(Topic::Messages, ["暂停的短信", "held messages"]);
const RECENT: Subject<'static> = Subject(Topic::Messages, ["最近的短信", "recent messages"]);
const SIGN_IN_CODES: Subject<'static> = Subject(Topic::Messages, ["登录验证码", "sign-in codes"]);
const QUEUE: Subject<'static> = Subject(Topic::Messages, ["待发短信", "messages waiting"]);

pub(super) fn check(setup: &Setup<'_>, sender: &Result<&SmsSender, String>) -> Vec<Finding> {
    let sender = match sender {
        Ok(sender) => sender,
        Err(cause) => return vec![SUBJECT.failed(cause, CORRECT_SETTING)],
    };

    let mut findings = match sender.way() {
        Way::Outbox => {
            return vec![SUBJECT.good(["测试：只留在内存里", "for tests: kept in memory"]).worded(
                [
                    "短信只是模拟的，不会发到手机上",
                    "Messages are simulated, and are not sent to phones",
                ],
            )];
        }
        Way::Nowhere => {
            let note = Subject(Topic::Messages, ["验证码", "codes to phones"]).note(
                [
                    "没有短信也能选举，由工作人员当面核验业主；联名不能用手机。",
                    "elections work without SMS, because staff check owners in person, but petitions need paper. ",
                ],
                [
                    "要发短信，请设置短信公司（YEPIAO_SMS_PROVIDER）",
                    "To send SMS, configure a provider (YEPIAO_SMS_PROVIDER)",
                ],
            );
            let wording =
                ["没有设置短信，所以不发送", "SMS is not set up, so no messages are sent"];
            return vec![
                SUBJECT.good(["不发送", "none are sent (no --sms-url)"]).worded(wording),
                note,
            ];
        }
        Way::Webhook if sender.provider() == Provider::Webhook => {
            vec![
                SUBJECT
                    .good(["发到网关", "to the gateway"])
                    .worded(["短信通过您的网关发送", "Messages are sent through your gateway"]),
            ]
        }
        Way::Webhook => check_provider(setup, sender),
    };

    findings
        .extend(sender.check_templates().into_iter().map(|finding| describe(TEMPLATES, finding)));

    // A codes-only account has no signature of its own.
    if sender.is_codes_only() {
        return findings;
    }

    let subject = Subject(Topic::Messages, ["短信签名", "message signature"]);
    let fault = signature::find_fault(sender.signature());
    findings.extend(fault.map(|fault| subject.explained(Level::Note, fault.advice())));
    findings
}

/// Checks the settings of a built-in provider, and asks it about the account if that is allowed.
fn check_provider(setup: &Setup<'_>, sender: &SmsSender) -> Vec<Finding> {
    let describe_setting = |finding: SmsFinding| match finding.level {
        Level::Bad | Level::Note => describe(SUBJECT, finding),
        Level::Good => {
            let [_, route] = &finding.words;
            let sentence = format!("Messages are sent {route}");
            describe(SUBJECT, finding).in_english(sentence)
        }
    };
    let mut findings: Vec<Finding> =
        sender.check_settings().into_iter().map(describe_setting).collect();

    if setup.may_connect {
        findings.extend(
            sender.check_account(setup.now).into_iter().map(|finding| describe(ACCOUNT, finding)),
        );
    } else {
        let advice = ["加上 --online 就会向短信公司查询", "add --online to ask the provider"];
        let wording = ["这次没有向短信公司查询", "The account was not checked"];
        findings.push(ACCOUNT.note(["没有检查；", "not checked; "], advice).worded(wording));
    }
    findings
}

fn describe(subject: Subject<'_>, SmsFinding { level, words }: SmsFinding) -> Finding {
    subject.explained(level, words)
}

/// Checks the stored results of recent messages, without using the network.
pub(super) fn check_sending(conn: &mut Connection, setup: &Setup<'_>) -> Vec<Finding> {
    list_sending_findings(conn, setup)
        .unwrap_or_else(|error| vec![QUEUE.failed(&error, CHECK_DATABASE_ADVICE)])
}

fn list_sending_findings(conn: &mut Connection, setup: &Setup<'_>) -> Result<Vec<Finding>, Error> {
    let sender = setup.secrets.as_ref().ok().and_then(|keyed| keyed.sms.as_ref().ok());
    let console = sender.and_then(|sender| sender.provider().console());
    let explain = |subject: Subject<'_>, level, [mut zh, mut en]: Text<String>| {
        if let Some(console) = console {
            zh.push_str(&format!("。短信公司的网站是 {console}"));
            en.push_str(&format!(". The website is {console}"));
        }
        subject.explained(level, [&zh, &en])
    };

    let health = sms_health::read(conn, setup.now)?;
    let mut findings: Vec<Finding> = health
        .holds
        .iter()
        .map(|hold| explain(HOLDS, Level::Bad, sms_holds::describe(hold)))
        .collect();
    for trouble in health.list_problems() {
        let level = if trouble.is_outage { Level::Bad } else { Level::Note };
        findings.push(explain(RECENT, level, trouble.describe()));
    }

    if let Some(accepted_at) = health.last_accepted_at().filter(|_| findings.is_empty()) {
        let minutes = (setup.now - accepted_at).max(TimeDelta::ZERO).as_minutes();
        findings.push(RECENT.good(match (minutes, minutes.div_euclid(60)) {
            (0, _) => ["刚刚发出了一条".to_owned(), "one has just been sent".to_owned()],
            (_, 0) => {
                [format!("{minutes} 分钟前发出过"), format!("one was sent {minutes} min ago")]
            }
            (_, hours) => [format!("{hours} 小时前发出过"), format!("one was sent {hours} h ago")],
        }));
    }

    let has_cause = health.is_failing() || !health.holds.is_empty();
    let (waiting, overdue) = sending::backlog(conn, setup.now)?;
    findings.push(describe_queue(waiting, overdue, has_cause));

    if let Some(crate::SmsError([zh, en])) =
        sender.and_then(|sender| sender.check_can_send(StaffText::Code).err())
        && second_factor::is_on(conn)?
    {
        let zh = format!(
            "已开启却发不出，工作人员在新的电脑或手机上登录不了：{zh}；或者先运行 yepiao admin second-factor off"
        );
        let en = format!(
            "they are on and cannot be sent, so staff cannot sign in on a new browser: {en}; or run yepiao admin second-factor off"
        );
        findings.push(SIGN_IN_CODES.explained(Level::Bad, [&zh, &en]));
    }

    // Use the stored result only when offline. Otherwise, `check_provider` has just queried the
    // provider.
    if !setup.may_connect {
        let faults = sms_signature::list_faults(conn)?;
        findings
            .extend(SmsFinding::about_carriers(&faults).map(|finding| describe(ACCOUNT, finding)));
    }
    Ok(findings)
}

/// Hides the passing settings checks while messages are failing, because they would be misleading.
pub(super) fn drop_contradicted(findings: &mut Vec<Finding>) {
    let is_among = |finding: &Finding, level: Level, subjects: [Subject<'_>; 2]| {
        finding.level == level && subjects.iter().any(|Subject(_, name)| finding.subject == *name)
    };
    if findings.iter().any(|finding| is_among(finding, Level::Bad, [HOLDS, RECENT])) {
        findings.retain(|finding| !is_among(finding, Level::Good, [SUBJECT, ACCOUNT]));
    }
}

/// Describes the message backlog. `has_cause` is true if another finding explains why messages are
/// not being sent.
fn describe_queue(waiting: i64, overdue: TimeDelta, has_cause: bool) -> Finding {
    let minutes = overdue.as_minutes();
    let state = [
        format!("{waiting} 条，已经 {minutes} 分钟没有发出；"),
        format!("{waiting}, {minutes} minutes overdue; "),
    ];
    let see_cause = [
        "请先处理短信的其他问题，它们就会接着发",
        "fix the other SMS problems and these messages will be sent",
    ];

    let finding = match (overdue >= OVERDUE, has_cause) {
        (true, true) => QUEUE.bad(state, see_cause),
        (true, false) => QUEUE.bad(
            state,
            [
                "请检查服务是否在运行，再发一条测试短信",
                "check that the service and its SMS gateway are running",
            ],
        ),
        (false, true) if waiting > 0 => {
            QUEUE.note([format!("{waiting} 条在等；"), format!("{waiting}; ")], see_cause)
        }
        (false, _) => QUEUE.good([format!("{waiting} 条"), waiting.to_string()]),
    };

    let [mut zh, mut en] = match waiting {
        0 => ["没有等待发送的短信", "No messages are waiting"].map(String::from),
        1 => ["有 1 条短信等待发送", "One message is waiting"].map(String::from),
        _ => [format!("有 {waiting} 条短信等待发送"), format!("{waiting} messages are waiting")],
    };
    if overdue >= OVERDUE {
        zh.push_str(&format!("，已经 {minutes} 分钟没有发出"));
        en.push_str(&format!(", and sending is {minutes} minutes behind"));
    }
    finding.worded([zh, en])
}
