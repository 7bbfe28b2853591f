//! The option `--alert-url`, and `yepiao admin alert-test`.

use yepiao_server::AlertWebhook;

use crate::cli::prelude::*;
use crate::cli::service::options;

pub(super) fn url_arg(lang: Language) -> Arg {
    option("alert-url", "URL").env("YEPIAO_ALERT_URL").hide_env_values(true).help(lang.pick(
        "出了问题通知到哪里：企业微信“消息推送”的网址，或者钉钉、飞书群机器人的网址",
        "where to send alerts: a WeCom, DingTalk or Feishu chat webhook, or your own webhook",
    ))
}

/// The webhook for alerts, if one is configured. An empty value counts as unset.
pub(super) fn read_webhook(matches: &ArgMatches) -> Result<Option<AlertWebhook>, Text<String>> {
    let url = matches.get_one::<String>("alert-url").filter(|url| !url.trim().is_empty());
    url.map(|url| AlertWebhook::new(url)).transpose()
}

pub(super) fn test_command(lang: Language) -> Command {
    options::with_service(Command::new("alert-test"), lang)
        .about(lang.pick("给群机器人发一条测试消息", "send a test message to the alert webhook"))
}

pub(super) fn run_test(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let to_error = |words| CommandError(lang.select(words));
    let Some(webhook) = read_webhook(matches).map_err(to_error)? else {
        let advice = lang.pick(
            "还没有设置群机器人。请运行 sudo yepiao setup（或者设置 --alert-url）",
            "no alert webhook is configured. Run sudo yepiao setup (or set --alert-url)",
        );
        return Err(CommandError::new(advice));
    };

    let text =
        format!("这是一条测试消息。以后 {} 出了问题，会发到这里。", options::public_url(matches));
    webhook.post(&text).map_err(to_error)?;

    print(lang.pick("已经发出，请到群里看看\n", "message sent; check the group chat\n"), lang)?;
    Ok(Exit::Good)
}
