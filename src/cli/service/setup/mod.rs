//! `yepiao setup`: configures a new server, starts the service and prints the first invitation.
//!
//! There are three phases. [`questions`] collects the answers and changes nothing on the machine.
//! [`install`] writes each file atomically. [`launch`] starts the services and checks them. A later
//! run repeats all three, with the previous answers as defaults.

mod caddy;
mod certificate;
mod dialogue;
mod install;
mod launch;
mod machine;
mod questions;
mod settings_file;
mod sms;
mod typed;

use std::io::IsTerminal as _;

use dialogue::Dialogue;
use machine::Machine;

use crate::cli::args::optional_path;
use crate::cli::prelude::*;

pub(super) fn command(lang: Language) -> Command {
    Command::new("setup")
        .about(lang.pick(
            "回答几个问题，把这台服务器设置好",
            "set up this server by answering a few questions",
        ))
        .arg(flag("yes").help(lang.pick(
            "不提问：用下面的选项，没有给的照旧",
            "do not prompt; apply the options below and keep all other settings",
        )))
        .args([
            option("domain", "NAME[:PORT]").help(
                lang.pick("域名，例如 vote.example.cn", "the domain, such as vote.example.cn"),
            ),
            option("https", "auto|files|proxy").help(lang.pick(
                "证书：自动申请、用证书文件、自己配置反向代理",
                "how to get the TLS certificate: automatically, from files, or through your own \
                 proxy",
            )),
            option("certificate", "FILE").help(
                lang.pick("证书文件（PEM，含中间证书）", "the full TLS certificate chain (PEM)"),
            ),
            option("certificate-key", "FILE")
                .help(lang.pick("证书的私钥文件（PEM）", "the certificate's private key (PEM)")),
            option("operator", "TEXT").help(lang.pick("运营单位", "who runs the service")),
            option("operator-contact", "TEXT").help(
                lang.pick("运营单位的联系方式", "the operator's contact details, shown to owners"),
            ),
            option("icp", "TEXT").help(lang.pick("ICP 备案号", "the ICP number")),
            option("police-number", "TEXT")
                .help(lang.pick("公安备案号", "the police filing number")),
            option("sms-provider", "NAME").help(lang.pick(
                "aliyun、aliyun-verify、tencent、webhook，或 later（以后再说）",
                "aliyun, aliyun-verify, tencent, webhook, or later",
            )),
            option("sms-keys-file", "FILE").help(lang.pick(
                "短信公司的密钥：第一行 ID，第二行 Secret；- 为标准输入",
                "a file with the provider's key ID on line 1 and secret on line 2; - for \
                 standard input",
            )),
            option("sms-signature", "TEXT")
                .help(lang.pick("短信签名", "the SMS signature (sender name)")),
            option("sms-templates", "4|4-no-link").help(lang.pick(
                "用第几套短信模板；新设置的是 4-no-link",
                "the SMS template set (4-no-link for new installations)",
            )),
            option("sms-template-ids", "NAME=ID,…")
                .help(lang.pick("短信公司给每个模板的编号", "the provider's ID for each template")),
            option("sms-app-id", "ID")
                .help(lang.pick("腾讯云短信的 SDKAppID", "Tencent's SDKAppID")),
            option("sms-region", "REGION").help(lang.pick("腾讯云的地域", "Tencent's region")),
            option("sms-url", "URL")
                .help(lang.pick("自己的短信网关的地址", "the URL of your own SMS gateway")),
            option("sms-endpoint", "URL").help(
                lang.pick(
                    "不用短信公司默认的地址，改用这个",
                    "override the provider's API endpoint",
                ),
            ),
            option("backup-dir", "FOLDER").help(lang.pick("备份文件夹", "the backup folder")),
            option("alert-url", "URL").help(
                lang.pick(
                    "出了问题通知到哪个群：群机器人的网址",
                    "the chat webhook URL for alerts",
                ),
            ),
            path_option("root", "FOLDER").help(lang.pick(
                "试一试：把文件都写在这个文件夹下面，不启动服务，不查域名和短信账户",
                "dry run: write all files under this folder, start nothing, and skip the domain \
                 and SMS checks",
            )),
        ])
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let machine = Machine::new(optional_path(matches, "root"), lang)?;
    let dialogue = Dialogue { matches, is_interactive: !matches.get_flag("yes"), lang };
    if dialogue.is_interactive && !std::io::stdin().is_terminal() {
        return Err(CommandError::new(lang.pick(
            "这里不能回答问题。请在终端里运行；脚本请加 --yes，见 yepiao setup --help",
            "cannot prompt for answers. Run this in a terminal, or add --yes in scripts (see \
             yepiao setup --help)",
        )));
    }

    let mut plan = install::SetupPlan::read(machine, lang)?;
    questions::ask_all(&dialogue, &mut plan)?;
    let has_caddy_changed = install::write_files(&dialogue, &plan)?;
    launch::start_all(&dialogue, &plan, has_caddy_changed)?;
    Ok(Exit::Good)
}
