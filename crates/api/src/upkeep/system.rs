//! The state of the service as a whole, for operators.

use yepiao_flows::accounts::access::Caller;
use yepiao_flows::base::fields;
use yepiao_flows::upkeep::system;
use yepiao_server::SmsError;
use yepiao_server::background::checks::{self, Finding, Level, Report, Topic};
use yepiao_server::prelude::*;

/// The result of the checks that `yepiao doctor --online` makes.
#[response]
struct SystemReport {
    checked_at: Rfc3339,
    findings: Vec<SystemFinding>,
    /// The program's version, followed by its commit in parentheses if that is known.
    version: String,
    /// How to change settings and run commands on this installation.
    #[schema(required = false)]
    administration: BilingualText,
}

/// The result of one check.
#[response]
struct SystemFinding {
    /// The topic of the check. More topics may be added later.
    topic: Topic,
    /// The severity. `note` means that there is no problem yet, or that the check could not be run.
    level: Level,
    /// What was checked. Scripts can rely on the English text.
    subject: BilingualText,
    /// The result. Scripts can rely on the English text.
    state: BilingualText,
    /// The subject as a heading for people. Its wording may change.
    #[schema(required = false)]
    title: BilingualText,
    /// The result in sentences for people. Its wording may change.
    #[schema(required = false)]
    summary: BilingualText,
    advice: Option<BilingualText>,
}

impl From<Finding> for SystemFinding {
    fn from(finding: Finding) -> Self {
        let title = finding.title().into();
        let summary = finding.summary().into();
        let advice = finding.instructions().map(BilingualText::from);
        let Finding { topic, level, subject, state, .. } = finding;

        // The page shows the advice on its own line, so remove the punctuation that joins the state
        // to the advice.
        let state = state.map(|text| text.trim_end_matches([' ', ';', '；', ':', '：']).to_owned());
        Self { topic, level, subject: subject.into(), state: state.into(), title, summary, advice }
    }
}

/// Query parameters of the checks.
#[query_params]
#[serde(deny_unknown_fields)]
struct ChecksQuery {
    /// Whether to run the checks again now. Otherwise the result can be up to five minutes old.
    fresh: Option<bool>,
}

/// The recipient of a test message.
#[request]
struct TestMessageInput {
    /// A mobile number. It is not stored.
    #[schema(max_length = 40)]
    phone: Zeroizing<String>,
}

/// The result of sending a test message. Exactly one of `code` and `failure` is present.
#[response]
struct TestMessageResult {
    /// The code that the phone should receive. It is only a test and grants no access.
    code: Option<String>,
    failure: Option<BilingualText>,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "system", {
        show_checks: Access::operator().read_only(),
        send_test_message: Access::operator(),
    });
}

/// Check certificate, disks, clock, backups, messages and database.
///
/// This can take a few seconds, because the service connects to its public address and to the SMS
/// provider. Only operators may do this.
#[route(GET, "/api/v1/system/checks")]
#[responds(200, "The results of the checks", SystemReport)]
async fn show_checks(call: StaffCall<Caller>, query: QueryParams<ChecksQuery>) -> Answer {
    call.check_access().await?;

    let service = call.shared_service();
    let must_be_new = query.fresh == Some(true);
    let Report { checked_at, findings } =
        call.wait_for(move || checks::report(&service, must_be_new)).await?;

    let findings = findings.into_iter().map(SystemFinding::from).collect();
    let version = call.service().version().to_owned();
    let administration = checks::describe_administration().map(String::from).into();
    let checked_at = to_rfc3339(checked_at);
    let report = SystemReport { checked_at, findings, version, administration };
    call.to_response(reply::json(200, &report))
}

/// Send a test message to a phone.
///
/// The message is sent immediately, with the template for voting codes. After five messages, one
/// more is allowed every twelve minutes. Only operators may do this.
#[route(POST, "/api/v1/system/test-messages")]
#[responds(200, "The code, or why nothing was sent", TestMessageResult)]
async fn send_test_message(call: StaffCall<Caller>, body: Body<TestMessageInput>) -> Answer {
    call.check_access().await?;
    if let Some(stored_reply) = call.find_stored_reply(body.raw_bytes()).await? {
        return Ok(reply::send(stored_reply));
    }

    let input = call.read_body(&body)?;
    let phone = Zeroizing::new(
        fields::phone(&input.phone).map_err(|refusal| call.problem(refusal.into()))?,
    );
    if !call.service().limits().allow_test_message() {
        return Err(call.problem(Code::TooMany.into()));
    }

    // Write the audit entry first, so that no message is sent without being logged.
    call.write_value(|ctx, caller| Ok(system::record_test_message(ctx, caller)?)).await?;

    let service = call.shared_service();
    let spent_at = call.service().now();
    let result = match call.wait_for(move || service.send_test_sms(&phone)).await? {
        Ok(code) => TestMessageResult { code: Some(code), failure: None },
        Err(SmsError(words)) => {
            call.write_value(move |ctx, _| Ok(system::refund_test_message(ctx, spent_at)?)).await?;
            TestMessageResult { code: None, failure: Some(words.into()) }
        }
    };

    call.write(body.raw_bytes(), move |_, _| reply::json(200, &result)).await
}
