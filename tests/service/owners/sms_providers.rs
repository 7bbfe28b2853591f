//! The built-in SMS providers, through the running program and against the mock on loopback.

use std::io::Write as _;
use std::process::{Command, Stdio};

use diesel::{Connection as _, PgConnection, RunQueryDsl as _};
use serde_json::{Value, json};

use crate::owners::sms_outages::{list_tasks, show_state};
use crate::support::cluster::Database;
use crate::support::election::{Election, form, id_number, roll};
use crate::support::gateway::Gateway;
use crate::support::server::{PASSWORD, Person, Said, Server, program};
use crate::support::sms_mock::{SmsMock, add_keys};
use crate::support::sqlite::connect_sqlite;
use crate::support::wait::{Job, wait_for, wait_for_round, wait_for_some};
use crate::voting::casting::organiser::of_room;
use crate::voting::casting::remote::{asks, by_day, sends};
use crate::voting::casting::world::{Open, alter};
use crate::voting::opening::{Announced, DAY, later};

/// The phone of every member of the staff.
const PHONE: &str = "13804312345";
const OWNER_PHONE: &str = "13900000001";
/// The space shows whether both sides encode it alike.
const SIGNATURE: &str = "湖光 社区";

/// A service that sends through a provider.
struct Stage {
    server: Server,
    mock: SmsMock,
    /// The options that choose the provider.
    options: Vec<String>,
}

/// A chair who sends test notices.
struct Desk<'s> {
    stage: &'s Stage,
    chair: Person<'s>,
    /// The path of the community's messages.
    path: String,
}

/// Runs a command with this text on its standard input.
fn run_with_input(arguments: &[&str], input: &str) -> Said {
    let mut command = Command::new(env!("CARGO_BIN_EXE_yepiao"));
    let mut child = command
        .args(arguments)
        .env_clear()
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    // A command with a wrong setting ends before it reads.
    let _ = child.stdin.take().unwrap().write_all(input.as_bytes());
    let output = child.wait_with_output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    Said { code: output.status.code(), out: text(output.stdout), err: text(output.stderr) }
}

/// Counts the rows of `TABLE WHERE …`.
pub(super) fn count_rows(server: &Server, rows: &str) -> i64 {
    #[derive(diesel::QueryableByName)]
    struct Counted {
        #[diesel(sql_type = diesel::sql_types::BigInt)]
        count: i64,
    }
    let query = diesel::sql_query(format!("SELECT count(*) AS count FROM {rows}"));
    let url = server.database();
    let counted: Counted = match url.strip_prefix("sqlite:") {
        Some(path) => query.get_result(&mut connect_sqlite(path)).unwrap(),
        None => query.get_result(&mut PgConnection::establish(url).unwrap()).unwrap(),
    };
    counted.count
}

impl Stage {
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
            ["--sms-templates", "3"],
            ["--sms-template-ids", ids],
            ["--sms-app-id", "1400006666"],
        ];
        let server = Server::of_the_program(database);
        add_keys(&server.folder().join("secrets.toml"));
        let server = server.started_again_with(options.as_flattened());
        let options = options.as_flattened().iter().map(|&option| option.to_owned()).collect();
        Self { server, mock, options }
    }

    /// Runs a command with the service's settings and clock.
    fn run(&self, command: &[&str], input: &str) -> Said {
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

    fn send_test(&self) -> Said {
        self.run(&["--lang", "zh", "admin", "sms-test"], "138 0431 2345\n")
    }

    fn desk(&self) -> Desk<'_> {
        let operator = self.server.operator();
        let community = operator.founds("湖光小区");
        Desk {
            stage: self,
            chair: operator.brings(&community, "chair"),
            path: format!("/api/v1/communities/{community}/messages"),
        }
    }

    /// A poll in which an owner can ask for a code, and its chair's desk.
    fn election(&self) -> (Election<'_>, Desk<'_>) {
        let roll = format!(
            "楼栋,单元,房号,业主姓名,建筑面积,证件号码,手机号\n1,1,101,王伟,90,{},{OWNER_PHONE}\n",
            id_number(1)
        );
        let election = Election::nominating_on(&self.server, &roll);
        let chair = self.server.signs_in(&election.chair.login, PASSWORD);
        let path = format!("/api/v1/communities/{}/messages", election.community);
        (election, Desk { stage: self, chair, path })
    }

    fn count(&self, rows: &str) -> i64 {
        count_rows(&self.server, rows)
    }

    fn count_requests(&self, action: &str) -> usize {
        self.mock.actions().iter().filter(|name| name.as_str().unwrap().starts_with(action)).count()
    }

    /// Stops the service. Its log, at the finest level, has neither a phone nor a key nor one of
    /// these texts.
    #[track_caller]
    fn check_log(self, secrets: &[&str]) {
        self.mock.messages();
        let log = self.server.stopped();
        for secret in [PHONE, OWNER_PHONE, "test-key-secret", "PhoneNumber="].iter().chain(secrets)
        {
            assert!(!log.contains(secret), "the log holds {secret}");
        }
    }
}

impl Desk<'_> {
    /// Queues a notice to the chair's phone; its id.
    fn queue(&self) -> Value {
        self.chair.request("POST", &format!("{}/trial", self.path)).send().ok(202)["id"].clone()
    }

    /// Queues a notice and waits for the end of its first attempt.
    fn try_once(&self) -> Value {
        let before = self.stage.count_requests("Send");
        let id = self.queue();
        wait_for("an attempt", || self.stage.count_requests("Send") > before);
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

    /// Lets time pass. A session's token lives a quarter of an hour.
    fn wait(&mut self, seconds: u32) {
        self.stage.server.wait(seconds);
        self.chair = self.stage.server.signs_in(&self.chair.login, PASSWORD);
    }

    /// In how many seconds a waiting message is tried again.
    fn pause_of(&self, message: &Value) -> i64 {
        message["at"].as_str().unwrap().parse::<jiff::Timestamp>().unwrap().as_second()
            - self.stage.server.now().as_second()
    }
}

/// The service asks these questions by itself, at its own times.
fn is_about_account(action: &str) -> bool {
    action.starts_with("GetSms") || action.starts_with("Describe")
}

fn owner() -> Value {
    json!({ "unit": { "building": "1", "stair": "1", "room": "101" }, "name": "王伟" })
}

/// The answer to the first attempt is lost, and the same code is sent again without a lookup.
/// `variables` are those expected.
fn send_a_code(provider: &str, template: &str, variables: fn(&str) -> Value) {
    let stage = Stage::new(provider, None);
    let (election, _) = stage.election();
    stage.mock.script(&json!({ "send": ["hang-up"] }));
    let asked = stage.server.post(&election.public("nominations/code"), &owner()).ok(202);
    wait_for("the failure", || stage.count("messages WHERE failures = 1") == 1);
    stage.server.wait(30);
    let sent = wait_for_some("the second attempt", || {
        Some(stage.mock.messages()).filter(|sent| sent.len() == 2)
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
    let actions = stage.mock.actions();
    let about_messages = actions
        .iter()
        .map(|action| action.as_str().unwrap())
        .filter(|action| !is_about_account(action));
    assert!(about_messages.take(2).all(|action| action.starts_with("Send")), "{actions:?}");
    let mut entry = owner();
    (entry["challenge"], entry["code"], entry["form"]) =
        (asked["challenge"].clone(), json!(code), form());
    stage.server.post(&election.public("nominations"), &entry).ok(201);
    wait_for("the acceptance", || stage.count("messages WHERE state = 'accepted'") == 1);
    assert_eq!(
        stage.count("sms_reports"),
        i64::from(provider != "aliyun-verify"),
        "no number is kept where no report comes"
    );

    let said = stage.send_test().ok();
    let test_code = said.trim().strip_prefix("短信公司已接受。手机应当收到验证码 ").unwrap();
    let test = &stage.mock.messages()[2];
    assert_eq!((&test["phone"], &test["values"]), (&json!(PHONE), &variables(test_code)));
    let secrets = stage.server.folder().join("secrets.toml");
    std::fs::write(
        &secrets,
        std::fs::read_to_string(&secrets).unwrap().replace("test-key-secret", "other"),
    )
    .unwrap();
    let refusal = stage.send_test().impossible();
    assert!(refusal.contains("短信公司不认这对密钥") && !refusal.contains(PHONE), "{refusal}");
    drop(election);
    stage.check_log(&[&format!("%22{code}"), &format!("\"{code}")]);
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
fn a_retired_signature_of_aliyun_verify_holds_codes_until_it_is_replaced() {
    let stage = Stage::new("aliyun-verify", None);
    let (election, _) = stage.election();
    stage.mock.script(&json!({ "send": ["isv.INVALID_PARAMETERS|非法参数"] }));
    assert!(!stage.send_test().impossible().contains("签名"));

    stage.mock.script(&json!({ "refuse": "isv.INVALID_PARAMETERS|签名或者模版无效" }));
    stage.server.post(&election.public("nominations/code"), &owner()).ok(202);
    wait_for("the refusal", || {
        stage.count("sms_holds") + stage.count("messages WHERE state = 'failed'") > 0
    });

    assert_eq!(stage.count("sms_holds WHERE template = ''"), 1);
    let report = stage.run(&["--lang", "en", "doctor"], "").out;
    assert!(report.contains("Pick a current signature"), "{report}");

    stage.mock.script(&json!({ "refuse": null }));
    stage.server.wait(30);
    wait_for("the held code", || stage.count("messages WHERE state = 'accepted'") == 1);
}

#[test]
#[ignore = "needs the SMS providers' SDKs"]
fn aliyun_verify_sends_staff_codes_without_the_fourth_set() {
    let stage = Stage::new("aliyun-verify", None);
    let operator = stage.server.operator();
    stage.run(&["admin", "second-factor", "on"], "").ok();

    let body = json!({ "login": operator.login, "password": PASSWORD });
    stage.server.post("/api/v1/sessions/codes", &body).ok(201);

    let sent = &stage.mock.messages()[0];
    assert_eq!(sent["template"], "100001");
    assert_eq!(sent["values"]["code"].as_str().unwrap().len(), 6);
}

/// What an error does to a notice.
enum Effect {
    Refused,
    /// It is tried again after about so many seconds, and has used up so many attempts.
    Waits(i64, i64),
    /// It waits for the phone's next day, which begins at eight.
    WaitsForTomorrow,
    /// There is a hold with this reason on this template, or on all.
    Held(&'static str, &'static str),
}

fn check_errors(provider: &str, errors: &[(&str, Effect)]) {
    let stage = Stage::new(provider, None);
    let desk = stage.desk();
    for (code, effect) in errors {
        stage.mock.script(&json!({ "send": [code] }));
        let message = desk.try_once();
        let state = json!([message["state"], message["failures"], message["because"]]);
        let pause = desk.pause_of(&message);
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
                assert_eq!(stage.count(&hold), 1, "{code}");
            }
        }
        assert_eq!(
            stage.count("sms_holds"),
            i64::from(matches!(effect, Effect::Held(..))),
            "{code}"
        );
        alter(
            &stage.server,
            "DELETE FROM messages; DELETE FROM sms_holds; DELETE FROM code_limits",
        );
    }
    assert!(stage.mock.messages().is_empty());
    drop(desk);
    stage.check_log(&[]);
}

#[test]
#[ignore = "needs the SMS providers' SDKs"]
fn each_class_of_aliyuns_errors_has_its_effect() {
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
fn each_class_of_tencents_errors_has_its_effect() {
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

/// Runs a story with each provider that sends notices, and so on each engine.
macro_rules! provider_stories {
    ($($name:ident),+ $(,)?) => {$(
        mod $name {
            use super::{Database, Stage};

            #[test]
            #[ignore = "needs the SMS providers' SDKs"]
            fn aliyun_on_sqlite() {
                let stage = Stage::new("aliyun", None);
                super::$name(&stage);
                stage.check_log(&[]);
            }

            #[test]
            #[ignore = "needs PostgreSQL; needs the SMS providers' SDKs"]
            fn tencent_on_postgres() {
                let stage = Stage::new("tencent", Some(Database::new()));
                super::$name(&stage);
                stage.check_log(&[]);
            }
        }
    )+};
}

/// Chooses between Alibaba's and Tencent's word.
fn pick<'w>(stage: &Stage, aliyun: &'w str, tencent: &'w str) -> &'w str {
    if stage.options[1] == "aliyun" { aliyun } else { tencent }
}

fn a_notice_without_an_answer_is_looked_up_before_it_is_repeated(stage: &Stage) {
    let mut desk = stage.desk();
    // An earlier message to the same phone must not be taken for a later one.
    assert_eq!(desk.try_once()["state"], "accepted");
    for (answer, taken) in [("lost", 2), ("timeout", 3)] {
        stage.mock.script(&json!({ "send": [answer] }));
        let message = desk.try_once();
        assert_eq!(
            (&message["state"], &message["failures"]),
            (&json!("waiting"), &json!(1)),
            "{answer}"
        );
        desk.wait(120);
        desk.wait_for_state(&message["id"], "accepted");
        desk.wait(60);
        desk.wait_for_state(&message["id"], "delivered");
        let sent = stage.mock.messages();
        assert_eq!((sent.len(), &sent[taken - 1]["id"]), (taken, &message["id"]), "{answer}");
    }
    assert_eq!(stage.count_requests("Send"), 4, "only the lost one was repeated");
}

fn reports_are_pulled_and_the_number_is_kept_no_longer(stage: &Stage) {
    let mut desk = stage.desk();
    let query = pick(stage, "QuerySendDetails", "PullSmsSendStatus");
    stage.mock.script(&json!({ "report": "none" }));
    let id = desk.try_once()["id"].clone();
    desk.wait(60);
    wait_for("the first question", || stage.count_requests(query) == 1);
    assert_eq!(
        (&desk.find(&id)["state"], stage.count("sms_reports WHERE phone IS NOT NULL")),
        (&json!("accepted"), 1)
    );
    assert_eq!(stage.count(&format!("sms_reports WHERE phone LIKE '%{PHONE}%'")), 0);
    stage.mock.script(&json!({ "report": "failed" }));
    desk.wait(120);
    assert_eq!(desk.wait_for_state(&id, "failed")["because"], "undeliverable");
    assert_eq!(stage.count("sms_reports WHERE phone IS NOT NULL"), 0);

    stage.mock.script(&json!({ "report": "none" }));
    let id = desk.try_once()["id"].clone();
    assert_eq!(stage.count("sms_reports"), 2);
    desk.wait(24 * 3600);
    wait_for("the end of both rows", || stage.count("sms_reports") == 0);
    assert_eq!(desk.find(&id)["state"], "accepted");
}

fn an_empty_account_holds_all_messages_until_it_is_topped_up(stage: &Stage) {
    let mut desk = stage.desk();
    let empty =
        pick(stage, "isv.AMOUNT_NOT_ENOUGH", "FailedOperation.InsufficientBalanceInSmsPackage");
    stage.mock.script(&json!({ "refuse": empty }));
    let first = desk.try_once()["id"].clone();
    // More often than a message has attempts.
    for attempts in 2..=7 {
        stage.server.wait(60);
        wait_for("another try", || stage.count_requests("Send") >= attempts);
        desk.wait_for_state(&first, "waiting");
    }
    let second = desk.queue();
    let doctor = stage.run(&["--lang", "zh", "doctor"], "");
    assert!(
        doctor.code == Some(1) && doctor.out.contains("所有短信暂停发送：短信账户的余额不足"),
        "{doctor:?}"
    );
    let page = stage.server.operator().get("/api/v1/system/checks").ok(200).to_string();
    assert!(
        page.contains("所有短信暂停发送：短信账户的余额不足") && page.contains("可以马上解除暂停"),
        "{page}"
    );
    assert!(
        page.contains(pick(stage, "dysms.console.aliyun.com", "console.cloud.tencent.com")),
        "{page}"
    );
    assert_eq!(show_state(&stage.server)["voting_codes_out"], true);
    assert!(list_tasks(&desk.chair).contains(&"sms_out".to_owned()));
    assert!(stage.send_test().impossible().contains(empty));
    assert_eq!((stage.count("sms_holds"), stage.count("messages WHERE failures = 0")), (1, 2));

    // A good test message ends the hold at once.
    stage.mock.script(&json!({ "refuse": null }));
    stage.send_test().ok();
    assert_eq!(
        (stage.count("sms_holds"), &show_state(&stage.server)["voting_codes_out"]),
        (0, &json!(false))
    );
    desk.wait_for_state(&second, "accepted");
    desk.wait(60);
    wait_for_some("the first message", || {
        stage.mock.messages().into_iter().find(|message| message["id"] == first)
    });

    // Otherwise it ends by itself, but wakes nobody.
    stage.mock.script(&json!({ "send": [empty] }));
    let held = desk.try_once()["id"].clone();
    desk.wait(13 * 3600);
    wait_for("the wait for the morning", || desk.pause_of(&desk.find(&held)) > 3600);
    desk.wait(11 * 3600);
    desk.wait_for_state(&held, "accepted");
    assert_eq!(stage.count("sms_holds"), 0);
}

/// Alibaba takes variables by name and Tencent by position. Only the right serial gets a code.
fn the_serial_in_a_slips_message_is_one_that_the_owner_can_enter(stage: &Stage) {
    let open = Open::new(&stage.server, 4);
    let number = of_room(&open, "1-1-101").number;
    sends(&by_day(&stage.server, &open.poll.chair), &open.poll.path, number).ok(202);
    let sent_with = |template: &str| {
        wait_for_some(template, || {
            stage.mock.messages().into_iter().find(|sent| sent["template"] == template)
        })
    };
    let slip = sent_with(pick(stage, "SMS_4", "4"));
    let half = |name: &str, position: usize| {
        slip["values"][name].as_str().or(slip["values"][position].as_str()).unwrap()
    };
    asks(&stage.server, &format!("{}-{}", half("first", 0), half("second", 1))).ok(201);
    assert_eq!(sent_with(pick(stage, "SMS_1", "1"))["phone"], slip["phone"]);
}

fn failing_codes_become_a_finding_with_the_providers_code(stage: &Stage) {
    let server = &stage.server;
    let find_line = || {
        let doctor = stage.run(&["--lang", "en", "doctor", "--online"], "").out;
        doctor
            .lines()
            .find(|line| line.contains("recent messages:"))
            .unwrap_or_else(|| panic!("{doctor}"))
            .to_owned()
    };
    // The stage has an id only for the codes of nominations, not for those of petitions.
    let owners: String =
        (1..=8).map(|n| format!("1,1,10{n},王伟,90,{},1390000010{n}\n", id_number(n))).collect();
    let election = Election::nominating_on(
        server,
        &format!("楼栋,单元,房号,业主姓名,建筑面积,证件号码,手机号\n{owners}"),
    );
    let ask_all =
        || (1..=8).for_each(|n| drop(election.asks_for_code(&format!("10{n}"), "王伟").ok(202)));
    let state = show_state(server);
    assert_eq!(
        (&state["nomination_codes_out"], &state["estate_codes_out"]),
        (&json!(false), &json!(true))
    );

    stage.mock.script(&json!({ "refuse": "isv.NEW_RULE" }));
    ask_all();
    wait_for("the refusals", || stage.count("messages WHERE state = 'failed'") == 8);
    let line = find_line();
    assert!(
        line.starts_with("BAD") && line.contains("refused 8 of the last 8 messages (isv.NEW_RULE)"),
        "{line}"
    );
    assert_eq!(show_state(server)["nomination_codes_out"], true);

    stage.mock.script(&json!({ "refuse": null, "report": "failed", "reason": "MK:0012" }));
    stage.send_test().ok();
    assert_eq!(show_state(server)["nomination_codes_out"], false);
    server.wait(120);
    ask_all();
    wait_for("the codes", || stage.count("messages WHERE state = 'accepted'") == 8);
    server.wait(60);
    wait_for("the reports", || stage.count("messages WHERE because = 'undeliverable'") == 8);
    let line = find_line();
    assert!(line.starts_with("BAD") && line.contains("were not delivered (MK:0012)"), "{line}");
    assert_eq!(show_state(server)["nomination_codes_out"], true);
}

provider_stories!(
    the_serial_in_a_slips_message_is_one_that_the_owner_can_enter,
    a_notice_without_an_answer_is_looked_up_before_it_is_repeated,
    reports_are_pulled_and_the_number_is_kept_no_longer,
    an_empty_account_holds_all_messages_until_it_is_topped_up,
    failing_codes_become_a_finding_with_the_providers_code,
);

#[test]
#[ignore = "needs the SMS providers' SDKs"]
fn a_hold_on_the_account_stops_codes_and_one_on_a_notices_template_does_not() {
    let stage = Stage::new("aliyun", None);
    let (election, desk) = stage.election();
    stage.mock.script(&json!({ "send": ["isv.SMS_TEMPLATE_ILLEGAL"] }));
    desk.try_once();
    // Both holds last as long as the story needs them.
    alter(&stage.server, "UPDATE sms_holds SET retry_at = retry_at + 3600000");
    let notice = desk.queue();
    stage.server.post(&election.public("nominations/code"), &owner()).ok(202);
    wait_for("the code", || stage.count("messages WHERE state = 'accepted'") == 1);
    assert_eq!(
        (&stage.mock.messages()[0]["template"], stage.count("sms_holds")),
        (&json!("SMS_2"), 1)
    );

    alter(&stage.server, "UPDATE sms_holds SET template = '', topic = NULL, reason = 'balance'");
    stage.server.wait(120);
    stage.server.post(&election.public("nominations/code"), &owner()).ok(202);
    // The senders publish the backlog each time that they look for work.
    wait_for("a look at the queue", || {
        stage.server.get("/metrics").text.contains("yepiao_messages_waiting 3")
    });
    wait_for_round(&[&stage.server], &[Job::Sms]);
    assert_eq!(
        (stage.count_requests("Send"), &desk.find(&notice)["state"]),
        (2, &json!("waiting"))
    );
}

#[test]
#[ignore = "needs the SMS providers' SDKs"]
fn doctor_asks_the_provider_only_when_it_is_told_to() {
    for (provider, id) in [("aliyun", "SMS_3"), ("tencent", "3")] {
        let stage = Stage::new(provider, None);
        stage.mock.script(&json!({ "templates": { id: "pending" } }));
        let offline = stage.run(&["--lang", "en", "doctor"], "").out;
        assert!(offline.contains("has no id yet") && offline.contains("slip_void"), "{offline}");
        let chinese = stage.run(&["--lang", "zh", "doctor"], "").out;
        assert!(
            chinese.contains("不好  短信模板: 有模板还没有填编号（")
                && chinese.contains("通知单作废"),
            "{chinese}"
        );
        assert!(!chinese.contains("slip_void"), "{chinese}");
        assert_eq!(stage.count_requests(pick(&stage, "GetSmsTemplate", "Describe")), 0);
        let online = stage.run(&["--lang", "en", "doctor", "--online"], "").out;
        assert!(
            online.contains("3 templates are approved")
                && online.contains("are wrong (phone_reached)"),
            "{online}"
        );
        assert!(stage.mock.messages().is_empty());

        // A new account has no ids yet. Only Alibaba can be asked about a signature.
        let options = stage.options.iter().map(|option| {
            if option.starts_with("otp_vote=") { "otp_vote=" } else { option.as_str() }
        });
        let options = options.map(str::to_owned).collect();
        let stage = Stage { options, ..stage };
        let online = stage.run(&["--lang", "en", "doctor", "--online"], "").out;
        assert!(
            online.contains(pick(
                &stage,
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
    let stage = Stage::new("tencent", None);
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
        stage.mock.script(&json!({ "query": code }));
        let doctor = stage.run(&["--lang", "en", "doctor", "--online"], "").out;
        assert!(
            doctor.contains(start) && doctor.contains(code) && !doctor.contains("not approved"),
            "{doctor}"
        );
    }
}

#[test]
#[ignore = "needs the SMS providers' SDKs"]
fn a_signature_that_has_lapsed_with_a_carrier_is_found_when_a_poll_is_announced() {
    let stage = Stage::new("aliyun", None);
    let server = &stage.server;
    let operator = stage.server.operator();
    let community = operator.founds("湖光小区");
    let chair = operator.brings(&community, "chair");
    let version = chair.takes(&community, roll().as_bytes())["id"].clone();
    let polls = format!("/api/v1/communities/{community}/polls");
    let items =
        json!([{ "type": "matter", "subject": "property_company", "title": "是否选聘绿园物业" }]);
    let create = |chair: &Person<'_>, title: &str| {
        chair.post(&polls, &json!({ "title": title, "items": items })).ok(201)["id"]
            .as_str()
            .unwrap()
            .to_owned()
    };
    let id = create(&chair, "业主大会");
    let mut poll =
        Announced { chair, community, path: format!("{polls}/{id}"), poll: id, waited: 0 };
    poll.step("publish-roll", &json!({ "roll_version": version }));
    poll.wait(server, 13 * DAY);
    let is_checked = format!("sms_signatures WHERE due_at > {}", server.now().as_millisecond());
    wait_for("the daily check", || stage.count(&is_checked) == 1);

    stage.mock.script(&json!({ "carriers": { "unicom": 2, "telecom": 1 } }));
    assert!(!list_tasks(&poll.chair).contains(&"sms_signature".to_owned()));
    poll.step(
        "announce",
        &json!({ "opens": later(poll.waited, 21), "closes": later(poll.waited, 31) }),
    );
    wait_for("the chair's task", || list_tasks(&poll.chair).contains(&"sms_signature".to_owned()));
    let next_road =
        poll.chair.get(&format!("{polls}/{}/road", create(&poll.chair, "第二次业主大会"))).ok(200);
    assert!(
        next_road["warnings"]
            .as_array()
            .unwrap()
            .iter()
            .any(|warning| warning["code"] == "sms_signature"),
        "{next_road}"
    );
    for command in [&["--lang", "zh", "doctor"][..], &["--lang", "zh", "doctor", "--online"]] {
        let doctor = stage.run(command, "").out;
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

    stage.mock.script(&json!({ "carriers": {} }));
    stage.send_test().ok();
    wait_for("the end of the task", || {
        !list_tasks(&poll.chair).contains(&"sms_signature".to_owned())
    });
}

#[test]
#[ignore = "needs the SMS providers' SDKs"]
fn the_registered_sets_of_templates_go_through_a_provider_too() {
    for (set, ids) in [("1", "code=SMS_7"), ("2", "code_vote=SMS_7")] {
        let stage = Stage::new("aliyun", None);
        let replace = |option: &String| match option.as_str() {
            "3" => set.to_owned(),
            old if old.starts_with("otp_vote=") => ids.to_owned(),
            other => other.to_owned(),
        };
        let stage = Stage { options: stage.options.iter().map(replace).collect(), ..stage };
        let said = stage.send_test().ok();
        let sent = stage.mock.messages();
        assert_eq!(sent[0]["template"], "SMS_7");
        assert!(said.trim().ends_with(sent[0]["values"]["code"].as_str().unwrap()), "{said}");
    }
}

#[test]
#[ignore = "needs the SMS providers' SDKs"]
fn a_change_of_the_vaults_key_keeps_the_providers_keys_and_the_numbers_that_wait_for_a_report() {
    let stage = Stage::new("aliyun", None);
    stage.mock.script(&json!({ "report": "none" }));
    stage.desk().try_once();
    let secrets = stage.server.folder().join("secrets.toml");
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
    stage.run(&["admin", "reseal"], "").ok();
    write_keys(new_key);
    let stage = Stage { server: stage.server.started_again(), ..stage };
    stage.mock.script(&json!({ "report": "delivered" }));
    stage.server.wait(600);
    wait_for("the report", || stage.count("messages WHERE state = 'delivered'") == 1);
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
            "没有 cod，只有：code",
            "no template cod, only: code",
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
        (&real, mock("aliyun", ""), "11 位", "11 digits"),
    ] {
        for (lang, expected) in [("zh", zh), ("en", en)] {
            let said = run(lang, &["admin", "sms-test"], secrets, &options).impossible();
            assert!(said.contains(expected), "{options}: {said}");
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
        assert!(invite(url).impossible().contains("要以 https:// 开头"), "{url}");
    }
}

#[test]
fn the_test_message_also_goes_to_a_gateway_of_ones_own() {
    let gateway = Gateway::new();
    let server = Server::of_the_program(None);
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
    assert!(run_with_input(&command, PHONE).impossible().contains("SMS is not set up"));
    let said =
        run_with_input(&[command.as_slice(), &["--sms-url", &gateway.url]].concat(), PHONE).ok();
    let message = gateway.next().json();
    assert!(
        message["phone"] == PHONE && said.contains(message["values"]["code"].as_str().unwrap()),
        "{said}"
    );
}

#[test]
#[ignore = "needs the SMS providers' SDKs; needs openssl"]
fn a_gateway_behind_a_private_authority_is_reached_once_that_is_named() {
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
    let stage = Stage {
        server: Server::of_the_program_with(None, &["--sms-url", &url]),
        mock,
        options: Vec::new(),
    };
    stage.desk().queue();
    wait_for("the failure", || stage.count("messages WHERE failures > 0") == 1);
    let log = stage.server.stopped();
    assert!(log.contains(r#""kind":"TLS""#), "{log}");

    let server =
        Server::of_the_program_with(None, &["--sms-url", &url, "--sms-ca-file", &authority]);
    let stage = Stage { server, mock: stage.mock, options: Vec::new() };
    let desk = stage.desk();
    desk.wait_for_state(&desk.queue(), "accepted");
}
