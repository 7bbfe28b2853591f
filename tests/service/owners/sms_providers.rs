//! Tests of the built-in SMS providers, running the binary against a local mock.

use std::io::Write as _;
use std::process::{Command, Stdio};

use crate::builders::nominations::{form, id_number, roll};
use crate::builders::sms::show_state;
use crate::builders::sms_slips::asks;
use crate::builders::tasks::list_tasks;
use crate::builders::{advance_to_noon, agenda, find_voter_by_room, send_sms_slip};
use crate::prelude::*;
use crate::support::cluster::Database;
use crate::support::database::{alter, count_rows};
use crate::support::gateway::Gateway;
use crate::support::server::CommandOutput;
use crate::support::sms_mock::{SmsMock, add_keys};
use crate::support::wait::{Job, wait_for_round, wait_for_some};

/// The phone number of every staff account.
const PHONE: &str = "13804312345";
const OWNER_PHONE: &str = "13900000001";
/// The signature contains a space to check that the client and the mock encode it identically.
const SIGNATURE: &str = "湖光 社区";

/// A service that sends through a provider.
struct SmsService {
    server: Server,
    mock: SmsMock,
    /// The options that choose the provider.
    options: Vec<String>,
}

/// A chair who sends test notices.
struct Console<'s> {
    fixture: &'s SmsService,
    chair: Person<'s>,
    /// The path of the community's messages.
    path: String,
}

/// Runs a command with this text on its standard input.
fn run_with_input(arguments: &[&str], input: &str) -> CommandOutput {
    let mut command = Command::new(env!("CARGO_BIN_EXE_yepiao"));
    let mut child = command
        .args(arguments)
        .env_clear()
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();

    // A command with an invalid setting exits before reading its input.
    let _ = child.stdin.take().unwrap().write_all(input.as_bytes());
    let output = child.wait_with_output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    CommandOutput { code: output.status.code(), out: text(output.stdout), err: text(output.stderr) }
}

impl SmsService {
    fn new(provider: &str, database: Option<Database>) -> Self {
        let mock = SmsMock::start();
        let ids = match provider {
            "aliyun" => {
                "otp_vote=SMS_1, otp_owner=SMS_2，phone_reached=SMS_3,slip_with_link=SMS_4,slip_void="
            }
            "tencent" => "otp_vote=1,otp_owner=2,phone_reached=3,slip_with_link=4",
            _ => "code=100001",
        };
        let options = [
            ["--sms-provider", provider],
            ["--sms-endpoint", &mock.url],
            ["--sms-signature", SIGNATURE],
            ["--sms-template-ids", ids],
            ["--sms-app-id", "1400006666"],
        ];
        let server = Server::spawn(database);
        add_keys(&server.folder().join("secrets.toml"));
        let server = server.restarted_with(options.as_flattened());
        let options = options.as_flattened().iter().map(|&option| option.to_owned()).collect();
        Self { server, mock, options }
    }

    /// Runs a command with the service's settings and clock.
    fn run(&self, command: &[&str], input: &str) -> CommandOutput {
        let secrets = self.server.folder().join("secrets.toml");
        let now = self.server.now().to_string();
        let place =
            ["--database", self.server.database(), "--secrets-file", secrets.to_str().unwrap()];
        let options: Vec<&str> = self.options.iter().map(String::as_str).collect();
        run_with_input(
            &[command, &place, &["--test-clock", "--test-clock-from", &now], &options].concat(),
            input,
        )
    }

    fn send_test(&self) -> CommandOutput {
        self.run(&["--lang", "zh", "admin", "sms-test"], "138 0431 2345\n")
    }

    fn console(&self) -> Console<'_> {
        let operator = self.server.operator();
        let community = operator.create_community("湖光小区");
        Console {
            fixture: self,
            chair: operator.add_staff(&community, "chair"),
            path: format!("/api/v1/communities/{community}/messages"),
        }
    }

    /// Creates a poll in which an owner can request a code, and signs its chair in.
    fn election(&self) -> (Election<'_>, Console<'_>) {
        let roll = format!(
            "楼栋,单元,房号,业主姓名,建筑面积,证件号码,手机号\n1,1,101,王伟,90,{},{OWNER_PHONE}\n",
            id_number(1)
        );
        let election = Election::nominating_on(&self.server, &roll);
        let chair = self.server.sign_in(&election.chair.login, PASSWORD);
        let path = format!("/api/v1/communities/{}/messages", election.community);
        (election, Console { fixture: self, chair, path })
    }

    fn count(&self, rows: &str) -> i64 {
        count_rows(&self.server, rows)
    }

    fn count_requests(&self, action: &str) -> usize {
        self.mock.actions().iter().filter(|name| name.as_str().unwrap().starts_with(action)).count()
    }

    /// Stops the service and asserts that its most verbose log contains no phone number, no key and
    /// none of `secrets`.
    #[track_caller]
    fn check_log(self, secrets: &[&str]) {
        self.mock.messages();
        let log = self.server.stop_and_read_log();
        for secret in [PHONE, OWNER_PHONE, "test-key-secret", "PhoneNumber="].iter().chain(secrets)
        {
            assert!(!log.contains(secret), "the log holds {secret}");
        }
    }
}

impl Console<'_> {
    /// Queues a notice to the chair's phone and returns its id.
    fn queue(&self) -> Value {
        self.chair.request("POST", &format!("{}/trial", self.path)).send().ok(202)["id"].clone()
    }

    /// Queues a notice and waits for the end of its first attempt.
    fn try_once(&self) -> Value {
        let before = self.fixture.count_requests("Send");
        let id = self.queue();
        wait_for("an attempt", || self.fixture.count_requests("Send") > before);
        wait_for_some("its end", || {
            Some(self.find(&id)).filter(|message| message["state"] != "sending")
        })
    }

    fn find(&self, id: &Value) -> Value {
        let page = self.chair.get(&self.path).ok(200);
        page["items"]
            .as_array()
            .unwrap()
            .iter()
            .find(|message| message["id"] == *id)
            .unwrap()
            .clone()
    }

    #[track_caller]
    fn wait_for_state(&self, id: &Value, state: &str) -> Value {
        wait_for_some(state, || Some(self.find(id)).filter(|message| message["state"] == state))
    }

    /// Advances the clock and signs in again, because access tokens expire after 15 minutes.
    fn wait(&mut self, seconds: u32) {
        self.fixture.server.wait(seconds);
        self.chair = self.fixture.server.sign_in(&self.chair.login, PASSWORD);
    }

    /// Returns the number of seconds until a waiting message is retried.
    fn retry_delay(&self, message: &Value) -> i64 {
        message["at"].as_str().unwrap().parse::<jiff::Timestamp>().unwrap().as_second()
            - self.fixture.server.now().as_second()
    }
}

/// Returns whether this is an account query, which the service makes on its own schedule.
fn is_about_account(action: &str) -> bool {
    action.starts_with("GetSms") || action.starts_with("Describe")
}

fn owner() -> Value {
    json!({ "unit": { "building": "1", "stair": "1", "room": "101" }, "name": "王伟" })
}

/// Checks that a code is resent without a lookup when the first response is lost. `variables`
/// returns the expected template variables.
fn send_a_code(provider: &str, template: &str, variables: fn(&str) -> Value) {
    let fixture = SmsService::new(provider, None);
    let (election, _) = fixture.election();

    fixture.mock.script(&json!({ "send": ["hang-up"] }));
    let asked = fixture.server.post(&election.public("nominations/code"), &owner()).ok(202);
    wait_for("the failure", || fixture.count("messages WHERE failures = 1") == 1);
    fixture.server.wait(30);
    let sent = wait_for_some("the second attempt", || {
        Some(fixture.mock.messages()).filter(|sent| sent.len() == 2)
    });

    let values = &sent[0]["values"];
    let code = values["code"].as_str().or(values[0].as_str()).unwrap();
    for message in &sent {
        let fields = ["provider", "phone", "signature", "template", "values", "id"]
            .map(|name| &message[name]);
        assert_eq!(
            json!(fields),
            json!([provider, OWNER_PHONE, SIGNATURE, template, variables(code), sent[0]["id"]])
        );
    }

    let actions = fixture.mock.actions();
    let about_messages = actions
        .iter()
        .map(|action| action.as_str().unwrap())
        .filter(|action| !is_about_account(action));
    assert!(about_messages.take(2).all(|action| action.starts_with("Send")), "{actions:?}");

    let mut entry = owner();
    entry["challenge"] = asked["challenge"].clone();
    entry["code"] = json!(code);
    entry["form"] = form();
    fixture.server.post(&election.public("nominations"), &entry).ok(201);
    wait_for("the acceptance", || fixture.count("messages WHERE state = 'accepted'") == 1);
    assert_eq!(
        fixture.count("sms_reports"),
        i64::from(provider != "aliyun-verify"),
        "no number is kept where no report comes"
    );

    let printed = fixture.send_test().ok();
    let test_code = printed.trim().strip_prefix("短信公司已接受。手机应当收到验证码 ").unwrap();
    let test = &fixture.mock.messages()[2];
    assert_eq!((&test["phone"], &test["values"]), (&json!(PHONE), &variables(test_code)));

    let secrets = fixture.server.folder().join("secrets.toml");
    std::fs::write(
        &secrets,
        std::fs::read_to_string(&secrets).unwrap().replace("test-key-secret", "other"),
    )
    .unwrap();
    let refusal = fixture.send_test().expect_error();
    assert!(refusal.contains("短信公司不认这对密钥") && !refusal.contains(PHONE), "{refusal}");

    drop(election);
    fixture.check_log(&[&format!("%22{code}"), &format!("\"{code}")]);
}

#[test]
#[ignore = "needs the SMS providers' SDKs"]
fn an_owner_gets_a_code_through_aliyun() {
    send_a_code("aliyun", "SMS_2", |code| json!({ "code": code }));
}

#[test]
#[ignore = "needs the SMS providers' SDKs"]
fn an_owner_gets_a_code_through_aliyun_verify() {
    send_a_code("aliyun-verify", "100001", |code| json!({ "code": code, "min": "10" }));
}

#[test]
#[ignore = "needs the SMS providers' SDKs"]
fn an_owner_gets_a_code_through_tencent() {
    send_a_code("tencent", "2", |code| json!([code]));
}

#[test]
#[ignore = "needs the SMS providers' SDKs"]
fn codes_stay_queued_until_a_retired_aliyun_verify_signature_is_replaced() {
    let fixture = SmsService::new("aliyun-verify", None);
    let (election, _) = fixture.election();
    fixture.mock.script(&json!({ "send": ["isv.INVALID_PARAMETERS|非法参数"] }));
    assert!(!fixture.send_test().expect_error().contains("签名"));

    fixture.mock.script(&json!({ "refuse": "isv.INVALID_PARAMETERS|签名或者模版无效" }));
    fixture.server.post(&election.public("nominations/code"), &owner()).ok(202);
    wait_for("the refusal", || {
        fixture.count("sms_holds") + fixture.count("messages WHERE state = 'failed'") > 0
    });

    assert_eq!(fixture.count("sms_holds WHERE template = ''"), 1);
    let report = fixture.run(&["--lang", "en", "doctor"], "").out;
    assert!(report.contains("Pick a current signature"), "{report}");

    fixture.mock.script(&json!({ "refuse": null }));
    fixture.server.wait(30);
    wait_for("the held code", || fixture.count("messages WHERE state = 'accepted'") == 1);
}

#[test]
#[ignore = "needs the SMS providers' SDKs"]
fn aliyun_verify_sends_staff_codes_with_its_shared_template() {
    let fixture = SmsService::new("aliyun-verify", None);
    let operator = fixture.server.operator();
    fixture.run(&["admin", "second-factor", "on"], "").ok();

    let body = json!({ "login": operator.login, "password": PASSWORD });
    fixture.server.post("/api/v1/sessions/codes", &body).ok(201);

    let sent = &fixture.mock.messages()[0];
    assert_eq!(sent["template"], "100001");
    assert_eq!(sent["values"]["code"].as_str().unwrap().len(), 6);
}

/// The expected effect of a provider error on a notice.
enum Effect {
    Refused,
    /// The notice is retried. The fields are the approximate delay in seconds and the number of
    /// failed attempts.
    Waits(i64, i64),
    /// The notice is retried at 08:00 the next day.
    WaitsForTomorrow,
    /// Sending is paused. The fields are the reason and the affected template (empty for all
    /// templates).
    Held(&'static str, &'static str),
}

fn check_errors(provider: &str, errors: &[(&str, Effect)]) {
    let fixture = SmsService::new(provider, None);
    let console = fixture.console();
    for (code, effect) in errors {
        fixture.mock.script(&json!({ "send": [code] }));
        let message = console.try_once();
        let state = json!([message["state"], message["failures"], message["because"]]);
        let pause = console.retry_delay(&message);
        match effect {
            Effect::Refused => assert_eq!(state, json!(["failed", 0, "refused"]), "{code}"),
            Effect::Waits(seconds, failures) => {
                assert_eq!(state, json!(["waiting", failures, null]), "{code}");
                assert!((seconds - 25..=*seconds).contains(&pause), "{code}: {pause}");
            }
            Effect::WaitsForTomorrow => {
                assert_eq!(
                    (state, &message["at"].as_str().unwrap()[..16]),
                    (json!(["waiting", 0, null]), "2026-03-03T00:00"),
                    "{code}"
                );
            }
            Effect::Held(reason, template) => {
                assert_eq!(state, json!(["waiting", 0, null]), "{code}");
                let hold = format!(
                    "sms_holds WHERE reason = '{reason}' AND template = '{template}' AND code = '{code}'"
                );
                assert_eq!(fixture.count(&hold), 1, "{code}");
            }
        }
        assert_eq!(
            fixture.count("sms_holds"),
            i64::from(matches!(effect, Effect::Held(..))),
            "{code}"
        );
        alter(
            &fixture.server,
            "DELETE FROM messages; DELETE FROM sms_holds; DELETE FROM code_limits",
        );
    }

    assert!(fixture.mock.messages().is_empty());
    drop(console);
    fixture.check_log(&[]);
}

#[test]
#[ignore = "needs the SMS providers' SDKs"]
fn the_aliyun_error_code_decides_whether_an_sms_fails_is_retried_or_is_held() {
    let errors = [
        ("isv.MOBILE_NUMBER_ILLEGAL", Effect::Refused),
        ("isv.BUSINESS_LIMIT_CONTROL|触发分钟级流控Permits:1", Effect::Waits(60, 0)),
        ("isv.BUSINESS_LIMIT_CONTROL|触发小时级流控Permits:5", Effect::Waits(3600, 0)),
        ("isv.BUSINESS_LIMIT_CONTROL|触发天级流控Permits:10", Effect::WaitsForTomorrow),
        ("isv.AMOUNT_NOT_ENOUGH", Effect::Held("balance", "")),
        ("isv.SMS_SIGNATURE_ILLEGAL", Effect::Held("signature", "")),
        ("isp.RAM_PERMISSION_DENY", Effect::Held("permission", "")),
        ("isv.SMS_TEMPLATE_ILLEGAL", Effect::Held("template", "phone_reached")),
        ("isv.SIGN_STATE_ILLEGAL", Effect::Held("signature", "")),
        ("isv.SMS_TEST_NUMBER_LIMIT", Effect::Held("test_signature", "")),
        ("isv.SMS_CONTENT_ILLEGAL", Effect::Held("template", "phone_reached")),
        ("isv.PARAM_LENGTH_LIMIT", Effect::Held("template", "phone_reached")),
        ("isv.SECURITY_FROZEN_ACCOUNT", Effect::Held("account", "")),
        ("isp.SYSTEM_ERROR", Effect::Waits(30, 1)),
        ("InternalError", Effect::Waits(120, 1)),
    ];
    check_errors("aliyun", &errors);
}

#[test]
#[ignore = "needs the SMS providers' SDKs"]
fn the_tencent_error_code_decides_whether_an_sms_fails_is_retried_or_is_held() {
    let errors = [
        ("InvalidParameterValue.IncorrectPhoneNumber", Effect::Refused),
        ("LimitExceeded.PhoneNumberThirtySecondLimit", Effect::Waits(60, 0)),
        ("LimitExceeded.PhoneNumberOneHourLimit", Effect::Waits(3600, 0)),
        ("LimitExceeded.PhoneNumberDailyLimit", Effect::WaitsForTomorrow),
        ("FailedOperation.InsufficientBalanceInSmsPackage", Effect::Held("balance", "")),
        ("InvalidParameterValue.SdkAppIdNotExist", Effect::Held("account", "")),
        ("LimitExceeded.AppDailyLimit", Effect::Held("daily_limit", "")),
        ("AuthFailure.SignatureExpire", Effect::Held("clock", "")),
        (
            "FailedOperation.TemplateIncorrectOrUnapproved",
            Effect::Held("template", "phone_reached"),
        ),
        ("FailedOperation.ContainSensitiveWord", Effect::Held("template", "phone_reached")),
        (
            "UnauthorizedOperation.IndividualUserMarketingSmsPermissionDeny",
            Effect::Held("template", "phone_reached"),
        ),
        ("UnsupportedOperation.UnsupportedRegion", Effect::Refused),
        ("RequestLimitExceeded", Effect::Waits(30, 1)),
        ("InternalError.Timeout", Effect::Waits(120, 1)),
    ];
    check_errors("tencent", &errors);
}

/// Runs each test with both providers that send notices, one on each database engine.
macro_rules! provider_tests {
    ($($name:ident),+ $(,)?) => {$(
        mod $name {
            use super::{Database, SmsService};

            #[test]
            #[ignore = "needs the SMS providers' SDKs"]
            fn aliyun_on_sqlite() {
                let fixture = SmsService::new("aliyun", None);
                super::$name(&fixture);
                fixture.check_log(&[]);
            }

            #[test]
            #[ignore = "needs PostgreSQL; needs the SMS providers' SDKs"]
            fn tencent_on_postgres() {
                let fixture = SmsService::new("tencent", Some(Database::new()));
                super::$name(&fixture);
                fixture.check_log(&[]);
            }
        }
    )+};
}

/// Returns the value for the provider under test.
fn pick<'w>(fixture: &SmsService, aliyun: &'w str, tencent: &'w str) -> &'w str {
    if fixture.options[1] == "aliyun" { aliyun } else { tencent }
}

fn an_unacknowledged_notice_is_looked_up_before_it_is_resent(fixture: &SmsService) {
    let mut console = fixture.console();
    // An earlier message to the same phone must not be mistaken for a later one.
    assert_eq!(console.try_once()["state"], "accepted");
    for (answer, taken) in [("lost", 2), ("timeout", 3)] {
        fixture.mock.script(&json!({ "send": [answer] }));
        let message = console.try_once();
        assert_eq!(
            (&message["state"], &message["failures"]),
            (&json!("waiting"), &json!(1)),
            "{answer}"
        );
        console.wait(120);
        console.wait_for_state(&message["id"], "accepted");
        console.wait(60);
        console.wait_for_state(&message["id"], "delivered");
        let sent = fixture.mock.messages();
        assert_eq!((sent.len(), &sent[taken - 1]["id"]), (taken, &message["id"]), "{answer}");
    }
    assert_eq!(fixture.count_requests("Send"), 4, "only the lost one was repeated");
}

fn the_phone_number_is_erased_once_its_delivery_report_is_fetched(fixture: &SmsService) {
    let mut console = fixture.console();
    let query = pick(fixture, "QuerySendDetails", "PullSmsSendStatus");
    fixture.mock.script(&json!({ "report": "none" }));
    let id = console.try_once()["id"].clone();
    console.wait(60);
    wait_for("the first question", || fixture.count_requests(query) == 1);
    assert_eq!(
        (&console.find(&id)["state"], fixture.count("sms_reports WHERE phone IS NOT NULL")),
        (&json!("accepted"), 1)
    );
    assert_eq!(fixture.count(&format!("sms_reports WHERE phone LIKE '%{PHONE}%'")), 0);

    fixture.mock.script(&json!({ "report": "failed" }));
    console.wait(120);
    assert_eq!(console.wait_for_state(&id, "failed")["because"], "undeliverable");
    assert_eq!(fixture.count("sms_reports WHERE phone IS NOT NULL"), 0);

    fixture.mock.script(&json!({ "report": "none" }));
    let id = console.try_once()["id"].clone();
    assert_eq!(fixture.count("sms_reports"), 2);
    console.wait(24 * 3600);
    wait_for("the end of both rows", || fixture.count("sms_reports") == 0);
    assert_eq!(console.find(&id)["state"], "accepted");
}

fn an_empty_account_holds_all_messages_until_it_is_topped_up(fixture: &SmsService) {
    let mut console = fixture.console();
    let empty =
        pick(fixture, "isv.AMOUNT_NOT_ENOUGH", "FailedOperation.InsufficientBalanceInSmsPackage");
    fixture.mock.script(&json!({ "refuse": empty }));
    let first = console.try_once()["id"].clone();

    // Retry more often than the normal attempt limit allows.
    for attempts in 2..=7 {
        fixture.server.wait(60);
        wait_for("another try", || fixture.count_requests("Send") >= attempts);
        console.wait_for_state(&first, "waiting");
    }

    let second = console.queue();
    let doctor = fixture.run(&["--lang", "zh", "doctor"], "");
    assert!(
        doctor.code == Some(1) && doctor.out.contains("所有短信暂停发送：短信账户的余额不足"),
        "{doctor:?}"
    );

    let page = fixture.server.operator().get("/api/v1/system/checks").ok(200).to_string();
    assert!(
        page.contains("所有短信暂停发送：短信账户的余额不足") && page.contains("可以马上解除暂停"),
        "{page}"
    );
    assert!(
        page.contains(pick(fixture, "dysms.console.aliyun.com", "console.cloud.tencent.com")),
        "{page}"
    );

    assert_eq!(show_state(&fixture.server)["voting_codes_out"], true);
    assert!(list_tasks(&console.chair).contains(&"sms_out".to_owned()));
    assert!(fixture.send_test().expect_error().contains(empty));
    assert_eq!((fixture.count("sms_holds"), fixture.count("messages WHERE failures = 0")), (1, 2));

    // A successful test message ends the hold immediately.
    fixture.mock.script(&json!({ "refuse": null }));
    fixture.send_test().ok();
    assert_eq!(
        (fixture.count("sms_holds"), &show_state(&fixture.server)["voting_codes_out"]),
        (0, &json!(false))
    );
    console.wait_for_state(&second, "accepted");
    console.wait(60);
    wait_for_some("the first message", || {
        fixture.mock.messages().into_iter().find(|message| message["id"] == first)
    });

    // Otherwise the hold ends automatically, but held notices are not sent at night.
    fixture.mock.script(&json!({ "send": [empty] }));
    let held = console.try_once()["id"].clone();
    console.wait(13 * 3600);
    wait_for("the wait for the morning", || console.retry_delay(&console.find(&held)) > 3600);
    console.wait(11 * 3600);
    console.wait_for_state(&held, "accepted");
    assert_eq!(fixture.count("sms_holds"), 0);
}

/// Alibaba takes variables by name and Tencent by position. Only the right serial gets a code.
fn the_serial_in_a_voting_slip_sms_can_be_used_to_request_a_code(fixture: &SmsService) {
    let open = Open::new(&fixture.server, 4);
    let number = find_voter_by_room(&open, "1-1-101").number;
    send_sms_slip(&advance_to_noon(&fixture.server, &open.poll.chair), &open.poll.path, number)
        .ok(202);
    let sent_with = |template: &str| {
        wait_for_some(template, || {
            fixture.mock.messages().into_iter().find(|sent| sent["template"] == template)
        })
    };

    let slip = sent_with(pick(fixture, "SMS_4", "4"));
    let half = |name: &str, position: usize| {
        slip["values"][name].as_str().or(slip["values"][position].as_str()).unwrap()
    };
    asks(&fixture.server, &format!("{}-{}", half("first", 0), half("second", 1))).ok(201);
    assert_eq!(sent_with(pick(fixture, "SMS_1", "1"))["phone"], slip["phone"]);
}

fn doctor_reports_failed_messages_with_the_provider_error_code(fixture: &SmsService) {
    let server = &fixture.server;
    let find_line = || {
        let doctor = fixture.run(&["--lang", "en", "doctor", "--online"], "").out;
        doctor
            .lines()
            .find(|line| line.contains("recent messages:"))
            .unwrap_or_else(|| panic!("{doctor}"))
            .to_owned()
    };

    // The fixture has a template id for nomination codes, but none for petition codes.
    let owners: String =
        (1..=8).map(|n| format!("1,1,10{n},王伟,90,{},1390000010{n}\n", id_number(n))).collect();
    let election = Election::nominating_on(
        server,
        &format!("楼栋,单元,房号,业主姓名,建筑面积,证件号码,手机号\n{owners}"),
    );
    let ask_all =
        || (1..=8).for_each(|n| drop(election.request_code(&format!("10{n}"), "王伟").ok(202)));
    let state = show_state(server);
    assert_eq!(
        (&state["nomination_codes_out"], &state["estate_codes_out"]),
        (&json!(false), &json!(true))
    );

    fixture.mock.script(&json!({ "refuse": "isv.NEW_RULE" }));
    ask_all();
    wait_for("the refusals", || fixture.count("messages WHERE state = 'failed'") == 8);
    let line = find_line();
    assert!(
        line.starts_with("BAD") && line.contains("refused 8 of the last 8 messages (isv.NEW_RULE)"),
        "{line}"
    );
    assert!(list_tasks(&election.chair).contains(&"sms_out".to_owned()));
    assert_eq!(show_state(server)["nomination_codes_out"], false, "the codes were private");

    fixture.mock.script(&json!({ "refuse": null, "report": "failed", "reason": "MK:0012" }));
    fixture.send_test().ok();
    assert!(!list_tasks(&election.chair).contains(&"sms_out".to_owned()));
    assert_eq!(election.request_code("102", "无此人").ok(202).get("sms_unavailable"), None);
    server.wait(120);
    ask_all();
    wait_for("the codes", || fixture.count("messages WHERE state = 'accepted'") == 8);
    server.wait(60);
    wait_for("the reports", || fixture.count("messages WHERE because = 'undeliverable'") == 8);
    let line = find_line();
    assert!(line.starts_with("BAD") && line.contains("were not delivered (MK:0012)"), "{line}");
    assert!(list_tasks(&election.chair).contains(&"sms_out".to_owned()));
    assert_eq!(show_state(server)["nomination_codes_out"], false, "the codes were private");
}

provider_tests!(
    the_serial_in_a_voting_slip_sms_can_be_used_to_request_a_code,
    an_unacknowledged_notice_is_looked_up_before_it_is_resent,
    the_phone_number_is_erased_once_its_delivery_report_is_fetched,
    an_empty_account_holds_all_messages_until_it_is_topped_up,
    doctor_reports_failed_messages_with_the_provider_error_code,
);

#[test]
#[ignore = "needs the SMS providers' SDKs"]
fn an_account_hold_blocks_codes_but_a_notice_template_hold_does_not() {
    let fixture = SmsService::new("aliyun", None);
    let (election, console) = fixture.election();
    fixture.mock.script(&json!({ "send": ["isv.SMS_TEMPLATE_ILLEGAL"] }));
    console.try_once();
    // Extend the hold so that it lasts for the whole test.
    alter(&fixture.server, "UPDATE sms_holds SET retry_at = retry_at + 3600000");

    let notice = console.queue();
    fixture.server.post(&election.public("nominations/code"), &owner()).ok(202);
    wait_for("the code", || fixture.count("messages WHERE state = 'accepted'") == 1);
    assert_eq!(
        (&fixture.mock.messages()[0]["template"], fixture.count("sms_holds")),
        (&json!("SMS_2"), 1)
    );

    alter(&fixture.server, "UPDATE sms_holds SET template = '', topic = NULL, reason = 'balance'");
    fixture.server.wait(120);
    fixture.server.post(&election.public("nominations/code"), &owner()).ok(202);
    // The senders publish the backlog each time that they look for work.
    wait_for("a look at the queue", || {
        fixture.server.get("/metrics").text.contains("yepiao_messages_waiting 3")
    });
    wait_for_round(&[&fixture.server], &[Job::Sms]);
    assert_eq!(
        (fixture.count_requests("Send"), &console.find(&notice)["state"]),
        (2, &json!("waiting"))
    );
}

#[test]
#[ignore = "needs the SMS providers' SDKs"]
fn doctor_contacts_the_provider_only_with_the_online_flag() {
    for (provider, id) in [("aliyun", "SMS_3"), ("tencent", "3")] {
        let fixture = SmsService::new(provider, None);
        fixture.mock.script(&json!({ "templates": { id: "pending" } }));
        let offline = fixture.run(&["--lang", "en", "doctor"], "").out;
        assert!(offline.contains("has no id yet") && offline.contains("slip_void"), "{offline}");
        let chinese = fixture.run(&["--lang", "zh", "doctor"], "").out;
        assert!(
            chinese.contains("不好  短信模板: 有模板还没有填编号（")
                && chinese.contains("通知单作废"),
            "{chinese}"
        );
        assert!(!chinese.contains("slip_void"), "{chinese}");
        assert_eq!(fixture.count_requests(pick(&fixture, "GetSmsTemplate", "Describe")), 0);
        let online = fixture.run(&["--lang", "en", "doctor", "--online"], "").out;
        assert!(
            online.contains("3 templates are approved")
                && online.contains("are wrong (phone_reached)"),
            "{online}"
        );
        assert!(fixture.mock.messages().is_empty());

        // A new account has no ids yet. Only Alibaba can be asked about a signature.
        let options = fixture.options.iter().map(|option| {
            if option.starts_with("otp_vote=") { "otp_vote=" } else { option.as_str() }
        });
        let options = options.map(str::to_owned).collect();
        let fixture = SmsService { options, ..fixture };
        let online = fixture.run(&["--lang", "en", "doctor", "--online"], "").out;
        assert!(
            online.contains(pick(
                &fixture,
                "the signature is approved",
                "the provider was not asked"
            )),
            "{online}"
        );
    }
}

#[test]
#[ignore = "needs the SMS providers' SDKs"]
fn keys_without_query_permission_do_not_mark_templates_as_unapproved() {
    let fixture = SmsService::new("tencent", None);
    for (code, start) in [
        (
            "FailedOperation.ProhibitSubAccountUse",
            "NOTE  SMS account and templates: these keys lack the permission",
        ),
        (
            "FailedOperation.NotEnterpriseCertification",
            "NOTE  SMS account and templates: these keys lack the permission",
        ),
        ("FailedOperation.OtherError", "BAD   SMS account and templates: the provider refused"),
    ] {
        fixture.mock.script(&json!({ "query": code }));
        let doctor = fixture.run(&["--lang", "en", "doctor", "--online"], "").out;
        assert!(
            doctor.contains(start) && doctor.contains(code) && !doctor.contains("not approved"),
            "{doctor}"
        );
    }
}

#[test]
#[ignore = "needs the SMS providers' SDKs"]
fn an_expired_sms_signature_is_detected_when_a_poll_is_announced() {
    let fixture = SmsService::new("aliyun", None);
    let server = &fixture.server;
    let (community, chair) = create_community(&fixture.server);
    let version = chair.import_roll(&community, roll().as_bytes())["id"].clone();

    let polls = format!("/api/v1/communities/{community}/polls");
    let items = agenda();
    let create = |chair: &Person<'_>, title: &str| {
        chair.post(&polls, &json!({ "title": title, "items": items })).created()
    };
    let id = create(&chair, "业主大会");
    let mut poll =
        Announced { chair, community, path: format!("{polls}/{id}"), poll: id, waited: 0 };

    poll.step("publish-roll", &json!({ "roll_version": version }));
    poll.wait(server, 13 * DAY);
    let is_checked = format!("sms_signatures WHERE due_at > {}", server.now().as_millisecond());
    wait_for("the daily check", || fixture.count(&is_checked) == 1);

    fixture.mock.script(&json!({ "carriers": { "unicom": 2, "telecom": 1 } }));
    assert!(!list_tasks(&poll.chair).contains(&"sms_signature".to_owned()));
    poll.announce();
    wait_for("the chair's task", || list_tasks(&poll.chair).contains(&"sms_signature".to_owned()));

    let next_timeline =
        poll.chair.get(&format!("{polls}/{}/road", create(&poll.chair, "第二次业主大会"))).ok(200);
    assert!(
        next_timeline["warnings"]
            .as_array()
            .unwrap()
            .iter()
            .any(|warning| warning["code"] == "sms_signature"),
        "{next_timeline}"
    );

    for command in [&["--lang", "zh", "doctor"][..], &["--lang", "zh", "doctor", "--online"]] {
        let doctor = fixture.run(command, "").out;
        assert_eq!(
            doctor
                .matches("不好  短信账号和模板: 短信签名在运营商的报备有问题（中国联通报备失效）")
                .count(),
            1,
            "{doctor}"
        );
    }

    let state = show_state(server);
    assert_eq!(
        (&state["signature_unfiled"], &state["voting_codes_out"]),
        (&json!(true), &json!(false))
    );

    fixture.mock.script(&json!({ "carriers": {} }));
    fixture.send_test().ok();
    wait_for("the end of the task", || {
        !list_tasks(&poll.chair).contains(&"sms_signature".to_owned())
    });
}

#[test]
#[ignore = "needs the SMS providers' SDKs"]
fn vault_key_rotation_preserves_provider_keys_and_pending_delivery_reports() {
    let fixture = SmsService::new("aliyun", None);
    fixture.mock.script(&json!({ "report": "none" }));
    fixture.console().try_once();

    let secrets = fixture.server.folder().join("secrets.toml");
    let text = std::fs::read_to_string(&secrets).unwrap();
    let (head, rest) = text.split_once("[vault]\n").unwrap();
    let (old_key, rest) = rest.split_once("[vault.keys]\n").unwrap().1.split_once('\n').unwrap();
    let new_key = "new = \"AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=\"";
    let write_keys = |keys: &str| {
        std::fs::write(
            &secrets,
            format!("{head}[vault]\ncurrent = \"new\"\n[vault.keys]\n{keys}\n{rest}"),
        )
        .unwrap();
    };

    write_keys(&format!("{old_key}\n{new_key}"));
    fixture.run(&["admin", "reseal"], "").ok();
    write_keys(new_key);

    let fixture = SmsService { server: fixture.server.restarted(), ..fixture };
    fixture.mock.script(&json!({ "report": "delivered" }));
    fixture.server.wait(600);
    wait_for("the report", || fixture.count("messages WHERE state = 'delivered'") == 1);
}

/// `admin invite` checks the gateway's address and `admin sms-test` the provider. Without a phone
/// number neither sends anything.
#[test]
fn a_wrong_setting_is_explained_in_both_languages() {
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name).to_str().unwrap().to_owned();
    let test = path("test");
    let real = path("real");
    let keyless = path("keyless");
    let database = format!("sqlite:{}", path("db"));

    program(&["secrets", "--test", "--out", &test]).ok();
    for file in [&real, &keyless] {
        program(&["secrets", "--out", file]).ok();
    }
    for file in [&test, &real] {
        add_keys(file.as_ref());
    }

    let run = |lang: &str, command: &[&str], secrets: &str, options: &str| {
        let options: Vec<&str> = options.split_whitespace().collect();
        run_with_input(
            &[
                &["--lang", lang],
                command,
                &["--database", &database, "--secrets-file", secrets],
                &options,
            ]
            .concat(),
            "",
        )
    };
    let mock = |provider: &str, more: &str| {
        format!("--sms-provider {provider} --sms-endpoint http://127.0.0.1:9 {more}")
    };

    for (secrets, options, zh, en) in [
        (
            &test,
            "--sms-provider aliyun".to_owned(),
            "不会连接真的短信公司",
            "no real provider is called",
        ),
        (
            &test,
            "--sms-provider aliyun-verify".to_owned(),
            "不会连接真的短信公司",
            "no real provider is called",
        ),
        (
            &test,
            "--sms-provider tencent --sms-app-id 1".to_owned(),
            "不会连接真的短信公司",
            "no real provider is called",
        ),
        (&real, mock("huawei", ""), "没有“huawei”", "there is no \"huawei\""),
        (&keyless, mock("aliyun", ""), "要有 [sms]", "needs [sms]"),
        (&real, mock("tencent", ""), "要有 --sms-app-id", "needs --sms-app-id"),
        (
            &real,
            mock("tencent", "--sms-app-id 1 --sms-region 广州"),
            "像 ap-guangzhou",
            "like ap-guangzhou",
        ),
        (
            &real,
            mock("tencent", "--sms-app-id 1 --sms-template-ids code=SMS_1"),
            "应当像 100001",
            "looks like 100001",
        ),
        (&real, mock("aliyun", "--sms-template-ids SMS_1"), "模板名=编号", "as name=id"),
        (
            &real,
            mock("aliyun", "--sms-template-ids cod=SMS_1"),
            "没有 cod，只有：otp_vote",
            "no template cod, only: otp_vote",
        ),
        (
            &real,
            mock("aliyun", "--sms-template-ids code=SMS_1,code=SMS_2"),
            "写了两次",
            "given twice",
        ),
        (
            &real,
            "--sms-provider aliyun --sms-endpoint http://127.0.0.1:9/send".to_owned(),
            "不带路径",
            "without a path",
        ),
        (
            &real,
            mock("aliyun", &format!("--sms-ca-file {keyless}")),
            "里没有证书",
            "has no certificate",
        ),
        (
            &real,
            mock("aliyun", &format!("--sms-ca-file {}", path("none"))),
            "不能读取",
            "cannot be read",
        ),
        (&real, mock("aliyun", "--sms-calls 0"), "1 到 256", "from 1 to 256"),
        (&real, mock("aliyun", ""), "11 位", "11-digit"),
    ] {
        for (lang, expected) in [("zh", zh), ("en", en)] {
            let printed = run(lang, &["admin", "sms-test"], secrets, &options).expect_error();
            assert!(printed.contains(expected), "{options}: {printed}");
        }
    }

    let invite = |url: &str| {
        run("zh", &["admin", "invite", "--role", "operator"], &real, &format!("--sms-url {url}"))
    };
    invite("http://gateway:9000/send").ok();
    for url in [
        "http://gateway.example.cn/send",
        "http://2130706433/send",
        "http://gateway:9000@example.cn/",
    ] {
        assert!(invite(url).expect_error().contains("要以 https:// 开头"), "{url}");
    }
}

#[test]
fn sms_test_command_works_with_a_custom_gateway() {
    let gateway = Gateway::new();
    let server = Server::spawn(None);
    let secrets = server.folder().join("secrets.toml");
    let command = [
        "--lang",
        "en",
        "admin",
        "sms-test",
        "--database",
        server.database(),
        "--secrets-file",
        secrets.to_str().unwrap(),
    ];

    assert!(run_with_input(&command, PHONE).expect_error().contains("SMS is not set up"));
    let printed =
        run_with_input(&[command.as_slice(), &["--sms-url", &gateway.url]].concat(), PHONE).ok();
    let message = gateway.next().json();
    assert!(
        message["phone"] == PHONE && printed.contains(message["values"]["code"].as_str().unwrap()),
        "{printed}"
    );
}

#[test]
#[ignore = "needs the SMS providers' SDKs; needs openssl"]
fn a_gateway_with_a_private_ca_is_reachable_only_with_the_ca_file() {
    let folder = tempfile::tempdir().unwrap();
    let script = "key='-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes'
        openssl req -x509 $key -days 2 -subj /CN=authority -keyout ca.key -out ca.crt
        openssl req $key -subj /CN=gateway -keyout server.key -out server.csr
        echo subjectAltName=IP:127.0.0.1 > names
        openssl x509 -req -days 2 -in server.csr -CA ca.crt -CAkey ca.key -CAcreateserial -extfile names -out server.crt";
    let made =
        Command::new("sh").args(["-ec", script]).current_dir(folder.path()).output().unwrap();
    assert!(made.status.success(), "{made:?}");

    let [authority, certificate, key] = ["ca.crt", "server.crt", "server.key"]
        .map(|name| folder.path().join(name).display().to_string());
    let mock = SmsMock::start_with(&["--certificate", &certificate, "--key", &key]);
    let url = format!("{}/send", mock.url);
    let fixture = SmsService {
        server: Server::spawn_with(None, &["--sms-url", &url]),
        mock,
        options: Vec::new(),
    };

    fixture.console().queue();
    wait_for("the failure", || fixture.count("messages WHERE failures > 0") == 1);
    let log = fixture.server.stop_and_read_log();
    assert!(log.contains(r#""kind":"TLS""#), "{log}");

    let server = Server::spawn_with(None, &["--sms-url", &url, "--sms-ca-file", &authority]);
    let fixture = SmsService { server, mock: fixture.mock, options: Vec::new() };
    let console = fixture.console();
    console.wait_for_state(&console.queue(), "accepted");
}
