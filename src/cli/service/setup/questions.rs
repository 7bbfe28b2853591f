//! The six setup questions. The answers change only the [`SetupPlan`], not the machine.

use std::net::ToSocketAddrs as _;
use std::os::unix::fs::MetadataExt as _;
use std::path::Component;

use yepiao_server::{AlertWebhook, Site};

use crate::cli::prelude::*;
use crate::cli::service::setup::caddy::{self, HttpsMode};
use crate::cli::service::setup::dialogue::Dialogue;
use crate::cli::service::setup::install::SetupPlan;
use crate::cli::service::setup::machine::{Machine, USER};
use crate::cli::service::setup::typed::{self, Domain};
use crate::cli::service::setup::{certificate, sms};
use crate::cli::terminal::pad;

/// The variable that stores the HTTPS choice for the next setup run. The service does not read it.
const HTTPS_VARIABLE: &str = "YEPIAO_SETUP_HTTPS";
pub(super) const ALERT_VARIABLE: &str = "YEPIAO_ALERT_URL";
const HTTPS_CHOICES: [(&str, Text); 3] = [
    ("auto", ["自动申请：免费，自动续期", "automatic: free, with automatic renewal"]),
    ("files", ["用自己的证书文件", "my own certificate files"]),
    (
        "proxy",
        ["我自己配置反向代理（已经有 Nginx、宝塔等）", "my own reverse proxy, such as Nginx"],
    ),
];
const ALERT_URL_IS_SET: Text = ["已设置", "set"];
const DEFAULT_BACKUP_FOLDER: &str = "/var/backups/yepiao";
/// Folders that must not hold backups: they are hidden by the systemd sandbox, are temporary, or
/// contain the keys.
const FORBIDDEN_BACKUP_FOLDERS: [&str; 9] = [
    "/home",
    "/root",
    "/tmp",
    "/var/tmp",
    "/run",
    "/dev",
    "/proc",
    "/sys",
    "/var/lib/yepiao/secrets",
];

pub(super) fn ask_all(dialogue: &Dialogue<'_>, plan: &mut SetupPlan) -> Result<(), CommandError> {
    dialogue.explain([
        "设置业票，一共六个问题。直接按回车，就用 [ ] 里的答案；输入 - 是清空。\n\
         最后保存以前不会改动任何东西，随时可以按 Ctrl-C 退出。\n(English: yepiao setup --lang en)",
        "Setup has six questions. Press Enter to accept the answer in [ ], or type - to clear \
         it.\n\
         Nothing changes until you save at the end. Press Ctrl-C to quit at any time.",
    ])?;

    plan.settings.set("YEPIAO_LANG", dialogue.lang.pick("zh", "en"));
    let was_behind_proxy = plan.settings.get("YEPIAO_PUBLIC_URL").starts_with("https://");
    ask_domain(dialogue, plan)?;
    ask_https(dialogue, plan, was_behind_proxy)?;
    ask_operator(dialogue, plan)?;
    ask_filing_numbers(dialogue, plan)?;
    let provider = sms::ask(dialogue, plan)?;

    dialogue.explain([
        "\n6/6 备份和提醒\n每天凌晨 3:30 自动备份。最好放在另一块硬盘上，并定期复制到这台服务器以外。",
        "\n6/6 Backups and alerts\n\
         Backups run every night at 3:30 Beijing time. Use a separate disk if you can, and copy \
         them off this server regularly.",
    ])?;
    let previous_answer = plan.settings.get_or("YEPIAO_BACKUP_DIR", DEFAULT_BACKUP_FOLDER);
    let parse = |answer: &str| parse_backup_folder(answer, &plan.machine, dialogue.lang);
    let folder =
        dialogue.ask("backup-dir", ["备份文件夹", "Backup folder"], previous_answer, parse)?;
    plan.settings.set("YEPIAO_BACKUP_DIR", &folder);
    ask_alert_url(dialogue, plan)?;

    print_summary(dialogue, plan, provider)?;
    if dialogue.confirm(["保存并启动？y 是，n 否", "Save and start? y or n"], true)? {
        Ok(())
    } else {
        Err(dialogue.cancellation_error())
    }
}

fn ask_domain(dialogue: &Dialogue<'_>, plan: &mut SetupPlan) -> Result<(), CommandError> {
    dialogue.explain([
        "\n1/6 域名\n业主用它打开网站，例如 vote.example.cn。它会印在通知单上，以后不要换。",
        "\n1/6 Domain\n\
         This is the address owners will visit, such as vote.example.cn. It is printed on the \
         voting slips, so avoid changing it later.",
    ])?;

    let previous_answer =
        plan.settings.get("YEPIAO_PUBLIC_URL").strip_prefix("https://").unwrap_or_default();
    let domain = dialogue.ask("domain", ["域名", "Domain"], previous_answer, |answer| {
        Domain::parse(answer, dialogue.lang)
    })?;
    if !previous_answer.is_empty() && previous_answer != domain.to_string() {
        dialogue.warn([
            "换了域名，已经发出的通知单和链接就打不开了；带网址的短信模板也要重新申请",
            "if you change the domain, existing slips and links will stop working, and the SMS \
             template with the link must be approved again",
        ])?;
    }

    if plan.machine.is_real() && !domain.is_local() {
        // A cloud server does not know its public IP address, so print the DNS result for the
        // operator to check.
        let socket_addresses = (domain.name.as_str(), 0).to_socket_addrs().into_iter().flatten();
        let addresses =
            socket_addresses.map(|address| address.ip().to_string()).collect::<Vec<_>>().join(", ");
        if addresses.is_empty() {
            dialogue.warn([
                "查不到这个域名。请核对拼写，并在域名的管理页面添加 A 记录，指向这台服务器的公网 IP。可以先往下填",
                "this domain was not found. Check its spelling, and add an A record with this \
                 server's public address. You can continue for now",
            ])?;
        } else {
            dialogue.say([
                &format!("域名指向 {addresses}，这应当是本服务器的公网 IP。"),
                &format!(
                    "The domain points to {addresses}. Make sure that this is the server's \
                     public IP address."
                ),
            ])?;
        }
    }

    plan.settings.set("YEPIAO_PUBLIC_URL", &format!("https://{domain}"));
    plan.domain = domain;
    Ok(())
}

fn ask_https(
    dialogue: &Dialogue<'_>,
    plan: &mut SetupPlan,
    was_behind_proxy: bool,
) -> Result<(), CommandError> {
    dialogue.explain([
        "\n2/6 HTTPS 证书\n一般选 1，并在云服务器的安全组里放开 80 和 443 端口。7.1.1 以前的安卓手机不认自动申请的证书：这些业主可以换一部手机，\
         或者用纸质选票。要照顾他们，请买一张卖方写明支持旧安卓的证书，选 2。",
        "\n2/6 Certificate for HTTPS\n\
         In most cases, choose 1 and open ports 80 and 443 in your cloud firewall. Android \
         before 7.1.1 does not trust the automatic certificate, so owners who use it need \
         another phone or a paper ballot. To support them, buy a certificate that works on old \
         Android versions, and choose 2.",
    ])?;

    let previous_answer =
        plan.settings.get_or(HTTPS_VARIABLE, if was_behind_proxy { "proxy" } else { "auto" });
    let previous_answer =
        if dialogue.flag("certificate").is_some() { "files" } else { previous_answer };
    let choice = dialogue.choose("https", &HTTPS_CHOICES, previous_answer)?;
    plan.https = match choice {
        "files" => HttpsMode::Files(ask_certificate(dialogue, &plan.machine, &plan.domain)?),
        "proxy" => HttpsMode::OwnProxy,
        _ => HttpsMode::Automatic,
    };

    plan.settings.set(HTTPS_VARIABLE, choice);
    if plan.settings.get_or("YEPIAO_PROXIES", "0") == "0" {
        plan.settings.set("YEPIAO_PROXIES", "1");
    }
    Ok(())
}

fn ask_certificate(
    dialogue: &Dialogue<'_>,
    machine: &Machine,
    domain: &Domain,
) -> Result<Zeroizing<String>, CommandError> {
    dialogue.explain([
        "请下载 Nginx 格式的证书，把两个文件传到服务器上。证书到期以前，用新的文件再运行一次 sudo yepiao setup。",
        "Download the TLS certificate for Nginx and copy both files to the server. Before it \
         expires, run sudo yepiao setup with new ones.",
    ])?;

    let lang = dialogue.lang;
    let copy = machine.path(caddy::CERTIFICATE);
    let previous_answer =
        if copy.exists() { copy.to_string_lossy().into_owned() } else { String::new() };
    let label = ["证书文件（.pem 或 .crt）", "Certificate file (.pem or .crt)"];
    let chain = dialogue.ask("certificate", label, &previous_answer, |path| {
        certificate::read_chain(path, domain, lang)
    })?;
    let key = if chain.has_key() {
        Zeroizing::default()
    } else {
        let label = ["私钥文件（.key）", "Key file (.key)"];
        dialogue
            .ask("certificate-key", label, "", |path| certificate::read_key(path, &chain, lang))?
    };

    if !chain.is_trusted {
        dialogue.warn([
            "手机多半不认这张证书：文件里缺中间证书，或者签发机构不是公认的。请用带完整证书链的文件（fullchain 或 bundle）",
            "most phones will not trust this certificate: intermediate certificates are missing, \
             or the issuer is private. Use the full chain",
        ])?;
    }
    Ok(Zeroizing::new(format!("{}\n{}\n", chain.pem.trim_end(), key.trim_end())))
}

fn ask_operator(dialogue: &Dialogue<'_>, plan: &mut SetupPlan) -> Result<(), CommandError> {
    dialogue.explain([
        "\n3/6 运营单位\n法律要求公开是谁在处理业主的个人信息。例如“湖光社区居民委员会”，和它的电话或地址。",
        "\n3/6 Who runs the service\n\
         By law, owners must be told who processes their data. Enter a name, and a phone number \
         or address.",
    ])?;
    for (flag, variable, label) in [
        ("operator", "YEPIAO_OPERATOR", ["运营单位", "Name"]),
        ("operator-contact", "YEPIAO_OPERATOR_CONTACT", ["联系方式", "Contact"]),
    ] {
        let answer = dialogue.ask(flag, label, plan.settings.get(variable), |answer| {
            let text = typed::parse_text(answer, dialogue.lang)?;
            let missing_answer_error = || {
                CommandError::new(
                    dialogue
                        .lang
                        .pick("这一项要填，业主会看到", "this is required; owners will see it"),
                )
            };
            Some(text).filter(|text| !text.is_empty()).ok_or_else(missing_answer_error)
        })?;
        plan.settings.set(variable, &answer);
    }
    Ok(())
}

fn ask_filing_numbers(dialogue: &Dialogue<'_>, plan: &mut SetupPlan) -> Result<(), CommandError> {
    dialogue.explain([
        "\n4/6 备案号\n显示在每一页的最下面，例如 吉ICP备2026000001号-1。还没有的直接按回车，以后再填。",
        "\n4/6 Filing numbers\n\
         These appear in the page footer, for example 吉ICP备2026000001号-1. Press Enter to skip \
         any you do not have yet.",
    ])?;
    for (flag, variable, label) in [
        ("icp", "YEPIAO_ICP", ["ICP 备案号", "ICP number"]),
        ("police-number", "YEPIAO_POLICE_NUMBER", ["公安备案号", "Police filing number"]),
    ] {
        let number = dialogue.ask(flag, label, plan.settings.get(variable), |answer| {
            typed::parse_filing_number(answer, dialogue.lang)
        })?;
        plan.settings.set(variable, &number);
    }

    let value =
        |variable| Some(plan.settings.get(variable).to_owned()).filter(|value| !value.is_empty());
    let site = Site {
        operator: value("YEPIAO_OPERATOR"),
        contact: value("YEPIAO_OPERATOR_CONTACT"),
        icp: value("YEPIAO_ICP"),
        police_number: value("YEPIAO_POLICE_NUMBER"),
    };
    if site.icp.is_none() {
        return dialogue.warn([
            "在中国大陆，网站要有 ICP 备案才能开。批下来以后，再运行 sudo yepiao setup 填上",
            "a website in mainland China needs an ICP number. When you have it, run sudo yepiao setup again",
        ]);
    }
    site.findings().into_iter().try_for_each(|words| dialogue.warn(words))
}

fn parse_backup_folder(
    answer: &str,
    machine: &Machine,
    lang: Language,
) -> Result<String, CommandError> {
    let text = typed::unquote(answer);
    let path: PathBuf = Path::new(&text).components().collect();
    let has_only_safe_chars =
        text.chars().all(|sign| sign.is_alphanumeric() || "/._-".contains(sign));
    if !path.is_absolute()
        || !has_only_safe_chars
        || path.components().any(|part| part == Component::ParentDir)
    {
        let fault = lang.pick(
            "请写以 / 开头的完整路径，不带空格和特殊符号，例如 /var/backups/yepiao",
            "enter a full path that begins with /, without spaces or special characters, such as \
             /var/backups/yepiao",
        );
        return Err(CommandError::new(fault));
    }

    let on_disk = machine.path(&text);
    let nearest = on_disk.ancestors().find(|folder| folder.exists()).unwrap_or(&on_disk);
    let resolved_path =
        nearest.canonicalize().ok().filter(|_| machine.is_real()).unwrap_or_default();
    if FORBIDDEN_BACKUP_FOLDERS
        .into_iter()
        .any(|folder| path.starts_with(folder) || resolved_path.starts_with(folder))
    {
        let fault = lang.pick(
            "备份不能放在个人目录、临时目录或密钥旁边。请换一个，例如 /var/backups/yepiao",
            "backups cannot be stored in a home folder, in a temporary folder or next to the \
             secrets. Choose another, such as /var/backups/yepiao",
        );
        return Err(CommandError::new(fault));
    }
    tempfile::tempfile_in(nearest)
        .map_err(|error| machine.describe_write_error(nearest, &error))?;

    // An existing folder such as /mnt/data may be shared with other programs, so use a subfolder of
    // it.
    let is_owned_by_service = on_disk.metadata().is_ok_and(|folder| {
        machine.find_user(USER).is_some_and(|owner| owner.user == folder.uid())
    });
    let is_shared = nearest == on_disk && !is_owned_by_service && !path.ends_with(USER);
    Ok(if is_shared { path.join(USER) } else { path }.to_string_lossy().into_owned())
}

/// Asks for the chat webhook. A saved URL is never shown, because it lets anyone post to the group.
fn ask_alert_url(dialogue: &Dialogue<'_>, plan: &mut SetupPlan) -> Result<(), CommandError> {
    dialogue.explain([
        "出了问题通知到哪个群？短信欠费时，提醒短信也发不出去，所以最好再填一个。\
         在企业微信的群里添加“消息推送”，或者在钉钉、飞书的群里添加机器人（安全设置选自定义关键词，填：业票），\
         把它的网址粘贴在这里；不用就按回车。",
        "Which group chat should get alerts? SMS alerts stop if your SMS credit runs out. Add a \
         webhook to a WeCom (消息推送), DingTalk or Feishu group (keyword: 业票) and paste its URL, or \
         press Enter to skip.",
    ])?;

    let saved_url = plan.settings.get(ALERT_VARIABLE);
    let stand_in = dialogue.pick(ALERT_URL_IS_SET);
    let parse = |answer: &str| match answer.trim() {
        "" => Ok(String::new()),
        answer if answer == stand_in => Ok(saved_url.to_owned()),
        url => {
            // The settings file cannot hold a quotation mark.
            let url = url.replace('\'', "%27");
            AlertWebhook::new(&url).map_err(|words| CommandError(dialogue.pick(words)))?;
            Ok(url)
        }
    };

    let previous_answer = if saved_url.is_empty() { "" } else { stand_in };
    let label = ["群机器人的网址", "Chat webhook URL"];
    let url = dialogue.ask("alert-url", label, previous_answer, parse)?;
    plan.settings.set(ALERT_VARIABLE, &url);
    Ok(())
}

fn print_summary(
    dialogue: &Dialogue<'_>,
    plan: &SetupPlan,
    provider: Text<&str>,
) -> Result<(), CommandError> {
    let setting =
        |variable| plan.settings.get_or(variable, dialogue.lang.pick("（没有）", "(none)"));
    let https = HTTPS_CHOICES.into_iter().find(|(word, _)| *word == setting(HTTPS_VARIABLE));
    let has_alert_url = !plan.settings.get(ALERT_VARIABLE).is_empty();
    let webhook =
        if has_alert_url { dialogue.pick(ALERT_URL_IS_SET) } else { setting(ALERT_VARIABLE) };
    let rows = [
        (["网址", "address"], setting("YEPIAO_PUBLIC_URL")),
        (["证书", "certificate"], https.map_or("", |(_, words)| dialogue.pick(words))),
        (["运营单位", "operator"], setting("YEPIAO_OPERATOR")),
        (["联系方式", "contact"], setting("YEPIAO_OPERATOR_CONTACT")),
        (["ICP 备案号", "ICP number"], setting("YEPIAO_ICP")),
        (["公安备案号", "police number"], setting("YEPIAO_POLICE_NUMBER")),
        (["短信", "SMS"], dialogue.pick(provider)),
        (["备份文件夹", "backups"], setting("YEPIAO_BACKUP_DIR")),
        (["群机器人", "chat webhook"], webhook),
    ];

    let lines = rows.map(|(label, value)| {
        format!("  {}{}\n", pad(dialogue.pick(label), 15), printable(value, 200))
    });
    print(&format!("\n{}", lines.concat()), dialogue.lang)
}
