//! The options of the built-in SMS providers, and `yepiao admin sms-test`.

use std::io::{BufRead as _, IsTerminal as _, Read as _};

use yepiao_assembly::message::set::TemplateSet;
use yepiao_server::{
    Keys, Provider, ProviderSettings, Service, SmsError, SmsSender, StartFault, Way,
};

use super::{Explain as _, describe_start_fault, options};
use crate::cli::prelude::*;

/// The longest line that is read as a phone number, in bytes.
const MAX_LINE_BYTES: u64 = 200;

/// Adds the SMS provider options. They are validated on use rather than by clap, so that errors are
/// in the user's language.
pub(super) fn with_provider(command: Command, lang: Language) -> Command {
    command.args([
        option("sms-provider", "NAME").env("YEPIAO_SMS_PROVIDER").help(lang.pick(
            "短信公司：aliyun、aliyun-verify（只发验证码）、tencent；不写就是 webhook，即 --sms-url",
            "the SMS provider: aliyun, aliyun-verify (codes only), tencent, or webhook (the \
             default, which uses --sms-url)",
        )),
        option("sms-templates", "4|4-no-link").env("YEPIAO_SMS_TEMPLATES").help(lang.pick(
            "短信模板，见 yepiao admin sms-templates；不写就是 4，运营商不让带链接就用 4-no-link",
            "the SMS templates (see yepiao admin sms-templates): 4, the default, or 4-no-link if \
             the carriers block links",
        )),
        option("sms-template-ids", "NAME=ID,…")
            .env("YEPIAO_SMS_TEMPLATE_IDS")
            .help(lang.pick("短信公司给每个模板的编号", "the provider's ID for each template")),
        option("sms-app-id", "ID")
            .env("YEPIAO_SMS_APP_ID")
            .help(lang.pick("腾讯云短信的 SDKAppID", "Tencent's SDKAppID")),
        option("sms-region", "REGION").env("YEPIAO_SMS_REGION").help(lang.pick(
            "腾讯云的地域，不写就是 ap-guangzhou",
            "the Tencent Cloud region (default: ap-guangzhou)",
        )),
        option("sms-calls", "N").env("YEPIAO_SMS_CALLS").help(lang.pick(
            "最多同时向短信公司或网关发几个请求，1 到 256；不写就是 64",
            "how many calls to the provider or gateway may run at once, 1 to 256; the default is 64",
        )),
        option("sms-endpoint", "URL").env("YEPIAO_SMS_ENDPOINT").help(
            lang.pick("不用短信公司默认的地址，改用这个", "override the provider's API endpoint"),
        ),
        option("sms-ca-file", "FILE").env("YEPIAO_SMS_CA_FILE").help(lang.pick(
            "发短信时只信任这个文件（PEM）里的证书机构",
            "when sending SMS, trust only the CA certificates in this PEM file",
        )),
    ])
}

pub(super) fn provider_settings(matches: &ArgMatches) -> ProviderSettings {
    let text = |name| matches.get_one::<String>(name).map_or("", |text| text.trim()).to_owned();
    ProviderSettings {
        provider: text("sms-provider"),
        endpoint: text("sms-endpoint"),
        ca_file: text("sms-ca-file"),
        templates: text("sms-templates"),
        template_ids: text("sms-template-ids"),
        app_id: text("sms-app-id"),
        region: text("sms-region"),
        calls: text("sms-calls"),
    }
}

fn describe_sms_fault(error: &SmsError, lang: Language) -> String {
    printable(lang.select(error.0.each_ref().map(String::as_str)), 600)
}

fn to_settings_error(error: &SmsError, lang: Language) -> CommandError {
    describe_start_fault(&StartFault::Sms(describe_sms_fault(error, lang)), lang)
}

/// Parses `--sms-provider` and `--sms-templates`.
pub(super) fn parse_provider_and_set(
    matches: &ArgMatches,
    lang: Language,
) -> Result<(Provider, TemplateSet), CommandError> {
    let settings = provider_settings(matches);
    let describe = |fault: SmsError| to_settings_error(&fault, lang);
    let provider = settings.parse_provider().map_err(describe)?;
    let set = settings.parse_templates().map_err(describe)?;
    Ok((provider, set))
}

/// Tells the operator which templates are missing. They do not stop the service, because an
/// election goes on without their messages.
pub(super) fn warn_of_missing_templates(sender: &SmsSender, lang: Language) {
    for finding in sender.check_templates() {
        tracing::warn!("{}", lang.select(finding.words.each_ref().map(String::as_str)));
    }
}

/// Configures the service's SMS provider from the options.
pub(super) fn connect_provider(
    service: Service,
    matches: &ArgMatches,
    lang: Language,
) -> Result<Service, CommandError> {
    service
        .with_sms_provider(&provider_settings(matches))
        .map_err(|fault| to_settings_error(&fault, lang))
}

/// Builds a sender from the options, without a database.
pub(super) fn build_sender(
    matches: &ArgMatches,
    keys: &Keys,
    lang: Language,
) -> Result<SmsSender, CommandError> {
    let mut sender = SmsSender::open(&options::sms(matches), keys, options::public_url(matches))
        .explain(lang)?;
    sender
        .set_provider(&provider_settings(matches))
        .map_err(|fault| to_settings_error(&fault, lang))?;
    Ok(sender)
}

pub(super) fn test_command(lang: Language) -> Command {
    options::with_service(Command::new("sms-test"), lang).about(lang.pick(
        "马上发一条测试短信；手机号从标准输入读",
        "send a test message now, to the phone number on standard input",
    ))
}

/// Reads the number from standard input, because other users of the machine can see a command's
/// arguments.
pub(super) fn read_phone(lang: Language) -> Result<Zeroizing<String>, CommandError> {
    let input = std::io::stdin();
    if input.is_terminal() {
        print_error(lang.pick("请输入手机号，再按回车：", "Type a mobile number and press Enter:"));
    }

    let mut line = Zeroizing::new(String::new());
    let read_result = input.lock().take(MAX_LINE_BYTES).read_line(&mut line);
    let fault = lang.pick("读不到手机号", "the phone number cannot be read");
    read_result.map_err(|error| CommandError(format!("{fault}: {error}")))?;
    Ok(line)
}

pub(super) fn run_test(
    service: Service,
    matches: &ArgMatches,
    lang: Language,
) -> Result<Exit, CommandError> {
    let service = connect_provider(service, matches, lang)?;
    let not_sent =
        |why: &str| CommandError(format!("{}{why}", lang.pick("没有发出：", "not sent: ")));
    if service.sms().way() == Way::Outbox {
        return Err(not_sent(lang.pick(
            "这是测试用的密钥文件，也没有设置短信（--sms-provider 或 --sms-url）",
            "these are test secrets, and SMS is not set up (--sms-provider or --sms-url)",
        )));
    }

    let code = service
        .send_test_sms(&read_phone(lang)?)
        .map_err(|fault| not_sent(&describe_sms_fault(&fault, lang)))?;
    let success_message = lang.pick(
        "短信公司已接受。手机应当收到验证码",
        "The provider accepted the message. The phone should receive the code",
    );
    print(&format!("{success_message} {code}\n"), lang)?;
    Ok(Exit::Good)
}
