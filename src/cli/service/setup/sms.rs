//! The questions about SMS: provider, keys, signature and templates.

use yepiao_assembly::message::set::{TemplateSet, template_title};
use yepiao_assembly::message::signature;
use yepiao_flows::base::secrets::Secrets;
use yepiao_server::background::checks::Level;
use yepiao_server::{Keys, Provider, ProviderSettings, Sms, SmsError, SmsSender};

use crate::cli::files;
use crate::cli::prelude::*;
use crate::cli::service::Explain as _;
use crate::cli::service::backup::read_system_clock;
use crate::cli::service::setup::dialogue::Dialogue;
use crate::cli::service::setup::install::SetupPlan;
use crate::cli::service::setup::settings_file::SettingsFile;
use crate::cli::service::setup::typed;

const LATER_LABEL: Text = ["以后再说", "later"];
const PROVIDER_CHOICES: [(&str, Text); 5] = [
    ("aliyun", ["阿里云短信服务（要单位的证照）", "Alibaba Cloud SMS (for organisations)"]),
    (
        "aliyun-verify",
        [
            "阿里云短信认证（个人也能开通，只能发验证码）",
            "Alibaba Cloud SMS verification (also for individuals; codes only)",
        ],
    ),
    ("tencent", ["腾讯云短信（要单位的证照）", "Tencent Cloud SMS (for organisations)"]),
    ("webhook", Provider::Webhook.labels()),
    ("later", LATER_LABEL),
];

/// The configured SMS provider, or `None` if SMS is not set up.
pub(super) fn find_provider(settings: &SettingsFile) -> Option<Provider> {
    let provider = Provider::parse(settings.get_or("YEPIAO_SMS_PROVIDER", "webhook"))?;
    (provider != Provider::Webhook || !settings.get("YEPIAO_SMS_URL").is_empty())
        .then_some(provider)
}

/// Asks the SMS questions until the settings are valid. Returns the label of the chosen option.
pub(super) fn ask(dialogue: &Dialogue<'_>, plan: &mut SetupPlan) -> Result<Text, CommandError> {
    dialogue.explain([
        "\n5/6 短信\n业主投票时要收短信验证码。还没有短信账户，就选 5。",
        "\n5/6 SMS\nOwners get a code by SMS when they vote. Choose 5 if you have no account yet.",
    ])?;
    loop {
        let previous_provider = find_provider(&plan.settings);
        let previous_answer = previous_provider.map_or("later", Provider::as_str);
        let word = dialogue.choose("sms-provider", &PROVIDER_CHOICES, previous_answer)?;
        let Some(provider) = Provider::parse(word) else {
            for variable in ["YEPIAO_SMS_PROVIDER", "YEPIAO_SMS_URL", "YEPIAO_SMS_TEMPLATE_IDS"] {
                plan.settings.set(variable, "");
            }
            dialogue.warn([
                "没有短信也能选举：业主请工作人员当面看一次身份证，就能用手机投票。联名只能在纸上签。有了短信账户，再运行 sudo yepiao setup",
                "without SMS, staff must check each owner's ID in person before the owner can \
                 vote by phone, and petitions need paper. When you have an \
                 account, run sudo yepiao setup again",
            ])?;
            return Ok(LATER_LABEL);
        };

        ask_provider_settings(dialogue, plan, provider, previous_provider)?;
        let is_good = match open_sender(dialogue, plan) {
            Ok(sender) => !plan.machine.is_real() || check_account(dialogue, &sender)?,
            Err(CommandError(why))
                if dialogue.is_interactive && dialogue.flag("sms-provider").is_none() =>
            {
                dialogue.warn([why.as_str(); 2])?;
                continue;
            }
            Err(fault) => return Err(fault),
        };

        let question =
            ["重新填写短信的设置？y 是，n 先这样", "Enter the SMS settings again? y or n"];
        if is_good || !dialogue.confirm(question, false)? {
            return Ok(provider.labels());
        }
    }
}

fn ask_provider_settings(
    dialogue: &Dialogue<'_>,
    plan: &mut SetupPlan,
    provider: Provider,
    previous_provider: Option<Provider>,
) -> Result<(), CommandError> {
    let lang = dialogue.lang;
    if previous_provider != Some(provider) {
        // Carriers often block links, so the link is kept only if its template already has an ID.
        let has_link_template =
            dialogue.flag("sms-template-ids").is_some_and(|ids| ids.contains("slip_with_link"));
        let set = if has_link_template { "4" } else { "4-no-link" };
        plan.settings.set("YEPIAO_SMS_TEMPLATES", set);
    }
    if previous_provider.is_some_and(|previous_provider| previous_provider != provider) {
        for variable in [
            "YEPIAO_SMS_TEMPLATE_IDS",
            "YEPIAO_SMS_ENDPOINT",
            "YEPIAO_SMS_URL",
            "YEPIAO_SMS_CA_FILE",
        ] {
            plan.settings.set(variable, "");
        }
    }

    plan.settings.set("YEPIAO_SMS_PROVIDER", provider.as_str());
    for (flag, variable) in [
        ("sms-templates", "YEPIAO_SMS_TEMPLATES"),
        ("sms-region", "YEPIAO_SMS_REGION"),
        ("sms-endpoint", "YEPIAO_SMS_ENDPOINT"),
    ] {
        if dialogue.flag(flag).is_some() {
            let value =
                dialogue.ask(flag, [flag; 2], "", |answer| typed::parse_token(answer, lang))?;
            plan.settings.set(variable, &value);
        }
    }

    // Replaces a retired set in the saved settings.
    let set = find_template_set(dialogue, &plan.settings)?;
    plan.settings.set("YEPIAO_SMS_TEMPLATES", set.word());

    if provider != Provider::Webhook {
        // Both Alibaba products use the same keys. Never keep the keys when the company changes, so
        // that they are not sent to another company.
        let is_same_company = |other| {
            other != Provider::Webhook
                && (other == Provider::Tencent) == (provider == Provider::Tencent)
        };
        ask_keys(dialogue, plan, provider, previous_provider.is_some_and(is_same_company))?;
    }

    let address = match provider {
        Provider::Webhook => Some(("sms-url", "YEPIAO_SMS_URL", ["短信网关的地址", "Gateway URL"])),
        Provider::Tencent => {
            Some(("sms-app-id", "YEPIAO_SMS_APP_ID", ["SDKAppID（在“应用管理”里）", "SDKAppID"]))
        }
        Provider::Aliyun | Provider::AliyunVerify => None,
    };
    if let Some((flag, variable, label)) = address {
        let answer = dialogue.ask(flag, label, plan.settings.get(variable), |answer| {
            parse_required(dialogue, answer)
        })?;
        plan.settings.set(variable, &answer);
    }
    if provider == Provider::Tencent {
        dialogue.warn([
            "腾讯云默认每个号码每天只能收 2 条短信，不够业主投票用。请在控制台“应用管理 → 基础配置”的发送频率限制里调到 10 条以上",
            "by default Tencent allows only 2 messages per number per day, which is too few for \
             voting. Raise that to 10 or more in the console, under 应用管理 → 基础配置",
        ])?;
    }

    ask_signature(dialogue, plan, provider)?;
    if plan.machine.is_real() && dialogue.is_interactive && dialogue.flag("sms-keys-file").is_none()
    {
        ask_keys_until_accepted(dialogue, plan, provider)?;
    }

    let ids = match dialogue.flag("sms-template-ids") {
        Some(ids) => typed::parse_token(&typed::remove_spaces(ids), lang)?,
        None if dialogue.is_interactive => ask_template_ids(dialogue, plan, provider)?,
        None => return Ok(()),
    };
    plan.settings.set("YEPIAO_SMS_TEMPLATE_IDS", &ids);
    Ok(())
}

fn parse_required(dialogue: &Dialogue<'_>, answer: &str) -> Result<String, CommandError> {
    let missing_answer_error =
        || CommandError::new(dialogue.lang.pick("这一项要填", "this is required"));
    Some(typed::parse_token(answer, dialogue.lang)?)
        .filter(|token| !token.is_empty())
        .ok_or_else(missing_answer_error)
}

fn ask_keys(
    dialogue: &Dialogue<'_>,
    plan: &mut SetupPlan,
    provider: Provider,
    may_keep_saved_keys: bool,
) -> Result<(), CommandError> {
    let lang = dialogue.lang;
    let may_keep_saved_keys = may_keep_saved_keys
        && Secrets::read(&plan.secrets).is_ok_and(|secrets| secrets.sms.is_some());
    let [id, secret] = if let Some(path) = dialogue.flag("sms-keys-file") {
        let text = files::read_text(Path::new(path), lang)?;
        let keys =
            text.split_whitespace().map(|key| parse_required(dialogue, key).map(Zeroizing::new));
        let keys =
            keys.collect::<Result<Vec<_>, _>>().ok().and_then(|keys| <[_; 2]>::try_from(keys).ok());
        let fault = lang.pick(
            "要有两行：第一行 ID，第二行 Secret",
            "the file needs two lines: the key ID, then the secret",
        );
        keys.ok_or_else(|| CommandError(format!("--sms-keys-file: {fault}")))?
    } else if may_keep_saved_keys
        && dialogue.confirm(
            ["继续用已经保存的短信密钥？y 是，n 换一对", "Keep the provider's saved keys? y or n"],
            true,
        )?
    {
        return Ok(());
    } else if dialogue.is_interactive {
        let [id, secret] = if provider == Provider::Tencent {
            ["SecretId", "SecretKey"]
        } else {
            ["AccessKey ID", "AccessKey Secret"]
        };
        [read_key(dialogue, id)?, read_key(dialogue, secret)?]
    } else {
        let fault = lang.pick("少了短信公司的密钥", "the provider's keys are missing");
        return Err(CommandError(format!("--sms-keys-file: {fault}")));
    };

    plan.secrets = replace_keys(&plan.secrets, &id, &secret);
    Ok(())
}

/// Asks for the keys again while the provider rejects them, so that a mistyped key is found before
/// the operator enters all the templates.
fn ask_keys_until_accepted(
    dialogue: &Dialogue<'_>,
    plan: &mut SetupPlan,
    provider: Provider,
) -> Result<(), CommandError> {
    let question = ["重新填写密钥？y 是，n 先这样", "Enter the keys again? y or n"];
    let now = read_system_clock(dialogue.lang)?;
    // Other errors in the settings are reported later, when all answers are in.
    while open_sender(dialogue, plan).is_ok_and(|sender| sender.has_refused_keys(now)) {
        dialogue.warn([
            "短信公司不认这对密钥。请核对有没有少复制、多复制，两项有没有填反",
            "the provider rejected these keys. Check that you copied both in full, and that they \
             are not swapped",
        ])?;
        if !dialogue.confirm(question, true)? {
            break;
        }
        ask_keys(dialogue, plan, provider, false)?;
    }
    Ok(())
}

fn read_key(dialogue: &Dialogue<'_>, label: &str) -> Result<Zeroizing<String>, CommandError> {
    loop {
        match parse_required(dialogue, &dialogue.read_hidden(label)?).map(Zeroizing::new) {
            Ok(key) => {
                // The input is hidden, so the length is the only sign that the key was pasted, and
                // pasted only once.
                let length = key.len();
                dialogue.say([
                    &format!("  收到 {length} 个字符"),
                    &format!("  {length} characters received"),
                ])?;
                return Ok(key);
            }
            Err(CommandError(why)) => dialogue.warn([why.as_str(); 2])?,
        }
    }
}

/// Returns the secrets file's text with its `[sms]` section replaced. All other lines are kept.
fn replace_keys(secrets: &str, id: &str, secret: &str) -> Zeroizing<String> {
    let mut kept_lines = Vec::new();
    let mut is_in_section = false;
    for line in secrets.lines() {
        if line.trim_start().starts_with('[') {
            is_in_section = line.trim_start().starts_with("[sms]");
        }
        if !is_in_section {
            kept_lines.push(line);
        }
    }

    let kept_lines = Zeroizing::new(kept_lines.join("\n"));
    Zeroizing::new(
        [
            kept_lines.trim_end(),
            "\n\n[sms]\nkey_id = \"",
            id,
            "\"\nkey_secret = \"",
            secret,
            "\"\n",
        ]
        .concat(),
    )
}

fn ask_signature(
    dialogue: &Dialogue<'_>,
    plan: &mut SetupPlan,
    provider: Provider,
) -> Result<(), CommandError> {
    dialogue.explain(if provider.is_codes_only() {
        [
            "签名请从阿里云“短信认证”控制台现在列出的赠送签名里选一个。网上教程里的可能已经停用。",
            "Choose an SMS signature (sender name) currently listed in Alibaba's console. Older \
             ones may be retired.",
        ]
    } else {
        [
            "签名是短信开头【】里的字，要和在短信公司申请的一样。它还要在运营商报备，要 5 到 10 个工作日；6 个月没有发过短信，就要重新报备。",
            "The signature is the sender name inside 【】, exactly as registered with the \
             provider. Carrier registration takes 5 to 10 working days, and lapses after six \
             months without messages.",
        ]
    })?;

    let previous_answer = plan.settings.get("YEPIAO_SMS_SIGNATURE");
    let label = ["短信签名", "Signature"];
    let name = dialogue.ask("sms-signature", label, previous_answer, |answer| {
        let answer = typed::remove_spaces(answer);
        let name = typed::parse_text(answer.trim_matches(['【', '】', '[', ']']), dialogue.lang)?;
        if (2..=12).contains(&name.chars().count()) {
            return Ok(name);
        }
        Err(CommandError(dialogue.pick(signature::SignatureFault::Length.advice()).into()))
    })?;

    // This is only a warning, because a signature that was approved under older rules still works.
    if let Some(fault) = signature::find_fault(&name).filter(|_| !provider.is_codes_only()) {
        dialogue.warn(fault.advice())?;
    }
    plan.settings.set("YEPIAO_SMS_SIGNATURE", &name);
    Ok(())
}

fn find_template_set(
    dialogue: &Dialogue<'_>,
    settings: &SettingsFile,
) -> Result<TemplateSet, CommandError> {
    TemplateSet::parse(settings.get("YEPIAO_SMS_TEMPLATES")).ok_or_else(|| {
        let advice = dialogue.lang.pick("请选其中一个：", "choose one of: ");
        CommandError(format!("--sms-templates: {advice}4, 4-no-link"))
    })
}

/// Prints each template in the format of the provider's console, and asks for its id. Returns the
/// ids as `name=id,name=id`.
fn ask_template_ids(
    dialogue: &Dialogue<'_>,
    plan: &SetupPlan,
    provider: Provider,
) -> Result<String, CommandError> {
    let lang = dialogue.lang;
    let previous_answer = typed::remove_spaces(plan.settings.get("YEPIAO_SMS_TEMPLATE_IDS"));
    let ask_id = |name: &str| {
        let previous_answer = previous_answer
            .split(',')
            .find_map(|entry| entry.strip_prefix(name)?.strip_prefix('='))
            .unwrap_or_default();
        let label = ["模板编号", "Template ID"];
        let id = dialogue.ask("sms-template-ids", label, previous_answer, |answer| {
            let id = typed::remove_spaces(answer).to_uppercase();
            let (prefix, example) = if provider == Provider::Aliyun {
                ("SMS_", "SMS_123456789")
            } else {
                ("", "100001")
            };
            let digits = id.strip_prefix(prefix).unwrap_or(&id);
            let advice = lang.pick("模板编号应当像 ", "the ID should look like ");
            match digits.bytes().all(|byte| byte.is_ascii_digit()) {
                true if digits.is_empty() => Ok(String::new()),
                true => Ok(format!("{prefix}{digits}")),
                false => Err(CommandError(format!("{advice}{example}"))),
            }
        })?;
        Ok::<_, CommandError>((!id.is_empty()).then(|| format!("{name}={id}")))
    };

    if provider.is_codes_only() {
        dialogue.say([
            "模板请从阿里云赠送的里面选一个，例如登录/注册模板 100001。",
            "Choose one of Alibaba's built-in templates, such as 100001.",
        ])?;
        return Ok(ask_id("code")?.unwrap_or_default());
    }

    dialogue.say([
        "下面是每个短信模板的全文。请照抄到短信公司的网站上申请，批下来会有一个模板编号（模板 \
         CODE、模板 ID）。还没有的直接按回车，以后再运行 sudo yepiao setup 补上。\
         第一个最要紧：没有它，业主收不到投票的验证码。",
        "Register each of the following templates with the provider, and enter the ID you \
         receive. If you have no ID yet, press Enter and run sudo yepiao setup again later. The \
         first template matters most, because owners cannot get a voting code without it.",
    ])?;

    let template_set = find_template_set(dialogue, &plan.settings)?;
    let templates = template_set
        .registrations(plan.settings.get("YEPIAO_SMS_SIGNATURE"), &plan.domain.to_string());
    let mut ids = Vec::new();
    for (number, template) in (1..=templates.len()).zip(&templates) {
        let rule = dialogue.pick(template.rule);
        // The text is not wrapped, so that it can be copied.
        let text = provider.format_template(&template.words);
        let title = dialogue.pick([template_title(template.name), template.name]);
        print(&format!("\n({number}/{}) {title}  {rule}\n  {text}\n", templates.len()), lang)?;
        if let Some(advice) = provider.advise_on_variables(template) {
            print(&format!("  {}\n", dialogue.pick(advice)), lang)?;
        }
        if provider != Provider::Webhook {
            ids.extend(ask_id(template.name)?);
        }
    }
    Ok(ids.join(","))
}

/// Builds an SMS sender, which validates the settings in the same way as the service does at
/// startup.
fn open_sender(dialogue: &Dialogue<'_>, plan: &SetupPlan) -> Result<SmsSender, CommandError> {
    let value = |variable| plan.settings.get(variable).to_owned();
    let sms = Sms {
        url: Some(value("YEPIAO_SMS_URL")).filter(|url| !url.is_empty()),
        signature: value("YEPIAO_SMS_SIGNATURE"),
    };
    let keys = Keys::Text(plan.secrets.clone());
    let sender = SmsSender::open(&sms, &keys, plan.settings.get("YEPIAO_PUBLIC_URL"));
    let mut sender = sender.explain(dialogue.lang)?;

    let settings = ProviderSettings {
        provider: value("YEPIAO_SMS_PROVIDER"),
        endpoint: value("YEPIAO_SMS_ENDPOINT"),
        ca_file: value("YEPIAO_SMS_CA_FILE"),
        templates: value("YEPIAO_SMS_TEMPLATES"),
        template_ids: value("YEPIAO_SMS_TEMPLATE_IDS"),
        app_id: value("YEPIAO_SMS_APP_ID"),
        region: value("YEPIAO_SMS_REGION"),
        calls: value("YEPIAO_SMS_CALLS"),
    };
    sender
        .set_provider(&settings)
        .map_err(|SmsError(words)| CommandError(printable(&dialogue.pick(words), 600)))?;
    Ok(sender)
}

/// Checks the keys, signature and templates with the provider, and prints the findings. Returns
/// false if any check failed.
fn check_account(dialogue: &Dialogue<'_>, sender: &SmsSender) -> Result<bool, CommandError> {
    let findings = sender.check_account(read_system_clock(dialogue.lang)?);
    for finding in &findings {
        let words = finding.words.each_ref().map(String::as_str);
        if finding.level == Level::Good { dialogue.say(words) } else { dialogue.warn(words) }?;
    }
    Ok(findings.iter().all(|finding| finding.level != Level::Bad))
}
