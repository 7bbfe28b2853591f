//! Checks that alerts can reach the operator.

use yepiao_assembly::message::set::StaffText;
use yepiao_election::language::Text;
use yepiao_flows::upkeep::alerts::{self, AlertChannel};
use yepiao_store::Connection;

use crate::SmsError;
use crate::background::checks::finding::Subject;
use crate::background::checks::{Finding, KeyedSetup, Level, Setup, Topic};

const BY_SMS: Subject<'static> = Subject(Topic::Alerts, ["故障提醒（短信）", "alerts by SMS"]);
const BY_WEBHOOK: Subject<'static> =
    Subject(Topic::Alerts, ["故障提醒（群机器人）", "alerts by webhook"]);

const ADD_WEBHOOK_ADVICE: Text = [
    "请在企业微信、钉钉或飞书的群里添加机器人，再把它的网址填进设置（YEPIAO_ALERT_URL）",
    "Add a bot to a WeCom, DingTalk or Feishu group, then set YEPIAO_ALERT_URL to its URL",
];

pub(super) fn check(conn: &mut Connection, setup: &Setup<'_>) -> Vec<Finding> {
    let Ok(keyed) = &setup.secrets else { return Vec::new() };
    let sms_problem = find_sms_problem(conn, keyed);

    let by_webhook = match &setup.has_alert_webhook {
        Err([zh, en]) => BY_WEBHOOK.explained(Level::Bad, [zh, en]),
        Ok(true) => describe_failure(conn, setup, AlertChannel::Webhook, BY_WEBHOOK)
            .unwrap_or_else(|| {
                BY_WEBHOOK.good([
                    "不好的项目会发到群里，每项每天一次",
                    "each bad finding is posted once a day",
                ]).in_english("Each failed check is posted to the group once a day")
            }),
        Ok(false) if sms_problem.is_none() => BY_WEBHOOK.note(
            [
                "没有设置。短信欠费或者发不出去的时候，提醒短信也发不出去，没有人会通知您。",
                "not set up: when the SMS account is empty or fails, so does its alert, and nobody tells you. ",
            ],
            ADD_WEBHOOK_ADVICE,
        ).in_english("Chat alerts are not set up, so you will not be told if SMS stops working"),
        Ok(false) => BY_WEBHOOK.note(
            [
                "没有设置，提醒短信也发不了：出了问题没有人会通知您，只能自己每天来看。",
                "not set up, and no SMS can be sent either: nobody tells you of trouble, so look every day. ",
            ],
            ADD_WEBHOOK_ADVICE,
        ).in_english("No alerts can reach you, so look at these checks every day"),
    };

    let by_sms = match sms_problem {
        Some([zh, en]) => {
            let [_, cause] = BY_SMS.explained(Level::Note, [&zh, &en]).state;
            let cause = cause.replace("service_trouble", "alert template (service_trouble)");
            BY_SMS
                .explained(Level::Note, [&format!("发不了：{zh}"), &format!("none are sent: {en}")])
                .in_english(format!("Alerts cannot be sent by SMS, because {cause}"))
        }
        None => describe_failure(conn, setup, AlertChannel::Sms, BY_SMS).unwrap_or_else(|| {
            BY_SMS
                .good([
                    "有不好的项目，会发短信给系统管理员，每项每天一次",
                    "the operators get an SMS once a day for each bad finding",
                ])
                .in_english("Operators get one SMS a day while a check is failing")
        }),
    };

    vec![by_sms, by_webhook]
}

/// If no operator can receive SMS alerts, returns the reason and how to fix it.
fn find_sms_problem(conn: &mut Connection, keyed: &KeyedSetup<'_>) -> Option<Text<String>> {
    let message = match keyed.sms.as_ref().map(|sender| sender.check_can_send(StaffText::Trouble)) {
        Ok(Err(SmsError(message))) => return Some(message),
        Err(_) => ["短信的设置不对。请先改正", "the SMS settings are wrong. Correct them first"],
        Ok(Ok(()))
            if alerts::list_operator_phones(conn, keyed.vault)
                .is_ok_and(|phones| phones.is_empty()) =>
        {
            [
                "没有一位系统管理员的手机号可以用。请在工作台的“我的账号”里填上",
                "no operator has a mobile number that can be used. Add one under “My account” in the staff console",
            ]
        }
        Ok(Ok(())) => return None,
    };
    Some(message.map(String::from))
}

fn describe_failure(
    conn: &mut Connection,
    setup: &Setup<'_>,
    channel: AlertChannel,
    subject: Subject<'_>,
) -> Option<Finding> {
    // A database that cannot be read is reported by other checks.
    let [zh, en] = alerts::find_failure(conn, channel, setup.now).ok()??;
    let text = [format!("上一条没有发出去：{zh}"), format!("the last one did not go out: {en}")];
    Some(subject.explained(Level::Note, text))
}
