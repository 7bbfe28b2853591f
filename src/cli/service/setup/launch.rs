//! Starts the configured services, checks them, and prints the next steps.

use std::time::{Duration, Instant};

use crate::cli::prelude::*;
use crate::cli::service::setup::caddy::HttpsMode;
use crate::cli::service::setup::dialogue::{Dialogue, parse_yes_or_no};
use crate::cli::service::setup::install::SetupPlan;
use crate::cli::service::setup::machine::{self, ProgramOutput};
use crate::cli::service::setup::questions::ALERT_VARIABLE;
use crate::cli::service::setup::sms;
use crate::cli::{client, qr};

/// How long to wait for the service to respond, or for Caddy to get a certificate.
const START_TIMEOUT: Duration = Duration::from_secs(45);
const REQUEST_TIMEOUT: Duration = Duration::from_secs(5);
const POLLING_INTERVAL: Duration = Duration::from_millis(500);

pub(super) fn start_all(
    dialogue: &Dialogue<'_>,
    plan: &SetupPlan,
    has_caddy_changed: bool,
) -> Result<(), CommandError> {
    let machine = &plan.machine;
    let yepiao = |arguments: &[&str]| machine.run_yepiao(&plan.settings, arguments, "");
    if machine.has_systemd() {
        start_service(dialogue, plan)?;
        if has_caddy_changed {
            start_caddy(dialogue, plan)?;
        }
    } else {
        let fault = ["数据库不能用", "the database cannot be used"];
        require_success(dialogue, yepiao(&["migrate"]), fault)?;
        dialogue.warn([
            "这里没有运行 systemd，所以什么都没有启动。请自己启动 yepiaoctl serve 和 Caddy，并每天运行 yepiaoctl backup --rotate",
            "systemd is not running, so nothing was started. Start yepiaoctl serve and Caddy, \
             and run yepiaoctl backup --rotate daily",
        ])?;
    }

    make_first_backup(dialogue, plan)?;

    dialogue.say([
        "\n检查结果（以后在工作台的“系统”里看）：",
        "\nHealth checks (also on the staff console's System page):",
    ])?;
    let doctor_outcome = yepiao(if machine.has_systemd() {
        &["doctor", "--format=sentences", "--online"]
    } else {
        &["doctor", "--format=sentences"]
    });
    print(&format!("{}{}", doctor_outcome.output, doctor_outcome.errors), dialogue.lang)?;
    if dialogue.is_interactive && !plan.settings.get(ALERT_VARIABLE).is_empty() {
        report(dialogue, &yepiao(&["admin", "alert-test"]))?;
    }

    let invite_outcome = yepiao(&["admin", "invite", "--role", "operator", "--first"]);
    let is_new = invite_outcome.is_success && !invite_outcome.output.trim().is_empty();
    let was_sent = dialogue.is_interactive
        && sms::find_provider(&plan.settings).is_some()
        && offer_test_message(dialogue, plan)?;
    // Only enable sign-in codes on a new installation. On an existing one, API clients need tokens
    // first, so the operator decides when.
    let turns_on = is_new && was_sent && confirm_arrival(dialogue)?;
    let arguments: &[&str] =
        if turns_on { &["admin", "second-factor", "on"] } else { &["admin", "second-factor"] };
    report(dialogue, &yepiao(arguments))?;

    let secrets = plan.secrets_file();
    dialogue.say([
        &format!(
            "\n请把密钥文件存进 U 盘，锁起来，不要和备份放在一起。没有它，备份打不开。\n\
             执行下面的命令，把显示的全部内容复制到自己电脑的记事本里，再存进 U 盘：\n  sudo cat {secrets}"
        ),
        &format!(
            "\nCopy the secrets file to a safe place, separate from the backups, which cannot be \
             read without it.\n\
             To display it, run:\n  sudo cat {secrets}"
        ),
    ])?;

    let fault = ["不能生成邀请链接", "cannot create an invitation"];
    let link = require_success(dialogue, invite_outcome, fault)?;
    if link.trim().is_empty() {
        let desk = format!("https://{}/desk", plan.domain);
        return dialogue.say([
            &format!("\n请用原来的账号登录：\n  {desk}"),
            &format!("\nSign in with your account:\n  {desk}"),
        ]);
    }

    dialogue.say([
        "\n最后一步：用手机扫码，或者在浏览器里打开下面的链接，设登录名和密码，您就是系统管理员。链接 7 天内有效，只能用一次，不要给别人。",
        "\nLast step: scan the code or open the link, and choose the operator's login and password. It works once, within 7 days; \
         keep it to yourself.",
    ])?;
    print(&format!("{}{link}", qr::draw(link.trim())), dialogue.lang)
}

/// Returns a program's output if it succeeded. Otherwise returns an error that starts with `fault`.
fn require_success(
    dialogue: &Dialogue<'_>,
    outcome: ProgramOutput,
    fault: Text<&str>,
) -> Result<String, CommandError> {
    if outcome.is_success {
        Ok(outcome.output)
    } else {
        Err(CommandError(format!("{}: {}", dialogue.pick(fault), outcome.last_error_line())))
    }
}

/// Prints a command's output, or a warning if it failed.
fn report(dialogue: &Dialogue<'_>, outcome: &ProgramOutput) -> Result<(), CommandError> {
    if outcome.is_success {
        dialogue.say([outcome.output.trim_end(); 2])
    } else {
        dialogue.warn([outcome.last_error_line().as_str(); 2])
    }
}

/// Asks whether the test message arrived. It requires an explicit yes, because enabling sign-in
/// codes without working SMS would lock the operator out.
fn confirm_arrival(dialogue: &Dialogue<'_>) -> Result<bool, CommandError> {
    dialogue.say([
        "手机收到以后，业票就开启登录验证码：工作人员在新的电脑或手机上登录，除了密码，还要输入短信里的验证码。",
        "If the test message arrives, Yepiao turns sign-in codes on: on a new computer or phone, \
         staff then need a code as well as their password.",
    ])?;
    let prompt = dialogue
        .lang
        .pick("收到了请输入 y，没收到就按回车：", "Type y if it arrived, or press Enter if not: ");
    Ok(dialogue.read_line(prompt)?.is_some_and(|answer| parse_yes_or_no(&answer) == Some(true)))
}

fn systemctl(arguments: &[&str]) -> ProgramOutput {
    machine::run("systemctl", arguments)
}

/// Polls `url` until it responds successfully. Returns false after [`START_TIMEOUT`].
fn wait_until_reachable(url: &str) -> bool {
    let started_at = Instant::now();
    while started_at.elapsed() < START_TIMEOUT {
        if client::is_answering(url, REQUEST_TIMEOUT) {
            return true;
        }
        std::thread::sleep(POLLING_INTERVAL);
    }
    false
}

fn start_service(dialogue: &Dialogue<'_>, plan: &SetupPlan) -> Result<(), CommandError> {
    dialogue.say(["正在启动……", "Starting…"])?;
    let fault = ["systemd 不接受服务", "systemd rejected the service"];
    require_success(dialogue, systemctl(&["daemon-reload"]), fault)?;
    let enable_outcome = systemctl(&["enable", "yepiao.service", "yepiao-backup.timer"]);
    require_success(dialogue, enable_outcome, fault)?;
    require_success(dialogue, systemctl(&["start", "yepiao-backup.timer"]), fault)?;

    // Reset the failure count, because systemd refuses to start a unit after several failed starts.
    systemctl(&["reset-failed", "yepiao.service"]);
    if systemctl(&["restart", "yepiao.service"]).is_success
        && wait_until_reachable(&format!("http://{}/health/live", plan.local_address()))
    {
        return Ok(());
    }

    let arguments = ["--unit", "yepiao.service", "--lines", "10", "--output", "cat", "--no-pager"];
    let log = machine::run("journalctl", &arguments);
    let fault = dialogue.lang.pick(
        "业票没有启动起来，原因见上面的日志。处理好以后，再运行 sudo yepiao setup；刚才的回答都还在",
        "Yepiao did not start; see the log above. Fix the problem and run sudo yepiao setup \
         again. Your answers have been saved",
    );
    Err(CommandError(format!("{}{fault}", log.output)))
}

fn start_caddy(dialogue: &Dialogue<'_>, plan: &SetupPlan) -> Result<(), CommandError> {
    if matches!(plan.https, HttpsMode::OwnProxy) {
        systemctl(&["try-restart", "caddy.service"]);
        return Ok(());
    }

    if !(systemctl(&["enable", "caddy.service"]).is_success
        && systemctl(&["restart", "caddy.service"]).is_success)
    {
        return dialogue.warn([
            "Caddy 没有启动起来，网站还打不开。多半是 Nginx、Apache 或宝塔占着 80、443 \
             端口：请停掉它，再运行 sudo yepiao setup。详细原因：sudo journalctl -u caddy",
            "Caddy did not start, so the site cannot be reached. Usually Nginx or Apache is \
             using port 80 or 443: stop it and run sudo yepiao setup again. For details, run: \
             sudo journalctl -u caddy",
        ]);
    }

    if matches!(plan.https, HttpsMode::Automatic) && !plan.domain.is_local() {
        dialogue.say([
            "正在申请证书，最多等一分钟……",
            "Requesting the TLS certificate. This can take up to a minute…",
        ])?;
        if !wait_until_reachable(&format!("https://{}/api/v1/public/service", plan.domain)) {
            dialogue.warn([
                "从这台服务器还打不开网站。请核对：域名指向本服务器的公网 IP；\
                 安全组和防火墙放开了 80 和 443 端口；ICP 备案已经通过。办好以后 Caddy 会自己再试",
                "this server cannot reach the site yet. Check that the domain points here, that \
                 ports 80 and 443 are open, and that the ICP filing is approved. Caddy will keep \
                 retrying",
            ])?;
        }
    }
    Ok(())
}

/// Makes a backup, but only if the folder has none. Otherwise, on a server that has lost its
/// database, the newest backup would be empty.
fn make_first_backup(dialogue: &Dialogue<'_>, plan: &SetupPlan) -> Result<(), CommandError> {
    let machine = &plan.machine;
    let folder = plan.settings.get("YEPIAO_BACKUP_DIR");
    let backups = yepiao_server::BackupFolder::new(machine.path(folder));
    if [backups.list_backups(), backups.list_unused()].iter().flatten().any(|list| !list.is_empty())
    {
        return Ok(());
    }

    // Use the systemd unit if possible. This also tests that its sandbox can write to the folder.
    let backup_outcome = if machine.has_systemd() {
        systemctl(&["start", "yepiao-backup.service"])
    } else {
        machine.run_yepiao(&plan.settings, &["backup", "--rotate"], "")
    };
    if backup_outcome.is_success {
        return dialogue.say([
            &format!("第一份备份已经存进 {folder}"),
            &format!("The first backup is in {folder}"),
        ]);
    }

    let reason = backup_outcome.last_error_line();
    dialogue.warn([
        &format!("备份没有做成。请再运行 sudo yepiao setup，换一个备份文件夹（{reason}）"),
        &format!(
            "the backup failed. Run sudo yepiao setup again and choose another folder ({reason})"
        ),
    ])
}

/// Offers to send a test SMS. Returns whether the provider accepted one.
fn offer_test_message(dialogue: &Dialogue<'_>, plan: &SetupPlan) -> Result<bool, CommandError> {
    let prompt = dialogue.lang.pick(
        "\n发一条测试短信。您的手机号（不发就按回车）：",
        "\nYour mobile number for a test message (Enter to skip): ",
    );
    while let Some(phone) = dialogue.read_line(prompt)?.filter(|phone| !phone.is_empty()) {
        let send_outcome = plan.machine.run_yepiao(&plan.settings, &["admin", "sms-test"], &phone);
        if send_outcome.is_success {
            return print(&send_outcome.output, dialogue.lang).map(|()| true);
        }
        dialogue.warn([send_outcome.last_error_line().as_str(); 2])?;
        dialogue.say([
            "可以再试一次。要改短信的设置，请先按回车做完这次设置，再运行 sudo yepiao setup。",
            "You can try again. To change the SMS settings, press Enter to finish, then run sudo yepiao setup again.",
        ])?;
    }
    Ok(false)
}
