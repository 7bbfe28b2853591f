//! `yepiao admin second-factor`, `sign-in-code`, `set-phone` and `remove-authenticator`: turn
//! sign-in codes on or off, and help staff who cannot get a code.

use yepiao_assembly::message::set::StaffText;
use yepiao_flows::accounts::second_factor::Readiness;
use yepiao_flows::owners::codes::staff::OPERATOR_CODE_MINUTES;
use yepiao_server::{Service, SmsError};
use yepiao_store::ids::AccountId;

use super::{Explain as _, options, sms};
use crate::cli::prelude::*;

pub(super) fn commands(lang: Language) -> [Command; 4] {
    let command = |name: &'static str| options::with_service(Command::new(name), lang);
    let state = Arg::new("state")
        .value_name("on|off")
        .value_parser(["on", "off"])
        .hide_possible_values(true);

    [
        command("second-factor")
            .about(
                lang.pick("开启或关闭工作人员的登录验证码", "turn staff sign-in codes on or off"),
            )
            .arg(state.help(lang.pick(
                "on 开启，off 关闭；不写就只看现在的状态",
                "omit to show the current setting",
            ))),
        command("sign-in-code")
            .about(lang.pick(
                "给收不到短信的工作人员一个临时验证码",
                "print a sign-in code for someone who cannot receive SMS",
            ))
            .arg(login_argument(lang)),
        command("set-phone")
            .about(lang.pick(
                "给丢了手机的工作人员换手机号；手机号从标准输入读",
                "change an account's phone number (read from standard input)",
            ))
            .arg(login_argument(lang)),
        command("remove-authenticator")
            .about(lang.pick(
                "给手机和备用码都丢了的工作人员停用验证器",
                "remove an account's lost authenticator app",
            ))
            .arg(login_argument(lang)),
    ]
}

pub(super) fn login_argument(lang: Language) -> Arg {
    let help = lang.pick("登录名", "the account's login name");
    Arg::new("login").required(true).value_name("LOGIN").help(help)
}

/// Notifies the account's owner by SMS that a reset link was issued. The link is valid even if the
/// SMS cannot be sent.
pub(super) fn notify_of_reset_link(service: Service, matches: &ArgMatches, lang: Language) {
    if let Ok(service) = sms::connect_provider(service, matches, lang)
        && let Ok(account) = find_account(&service, matches, lang)
    {
        service.notify_of_reset_link(&account);
    }
}

fn find_account(
    service: &Service,
    matches: &ArgMatches,
    lang: Language,
) -> Result<AccountId, CommandError> {
    let login = matches.get_one::<String>("login").map_or("", String::as_str);
    service.find_account(login).explain(lang)?.ok_or_else(|| {
        let fault = lang.pick(
            "没有这个登录名。登录名在工作台的“人员与设置”里",
            "there is no such login. Logins are listed under Staff and settings in the staff console",
        );
        CommandError(format!("{}: {fault}", printable(login, 100)))
    })
}

pub(super) fn switch(
    service: Service,
    matches: &ArgMatches,
    lang: Language,
) -> Result<String, CommandError> {
    let turns_on = matches.get_one::<String>("state").map(|state| state == "on");
    // Disabling sign-in codes must work even if the SMS settings are broken.
    let service = if turns_on == Some(false) {
        service
    } else {
        sms::connect_provider(service, matches, lang)?
    };
    let send_check = service.sms().check_can_send(StaffText::Code);
    let obstacle = send_check.err().map(|SmsError(words)| lang.select(words));
    if let (Some(true), Some(obstacle)) = (turns_on, &obstacle) {
        let refusal = lang.pick("没有开启登录验证码：", "Sign-in codes were not turned on: ");
        return Err(CommandError(format!("{refusal}{obstacle}")));
    }

    let readiness = service.switch_second_factor(turns_on).explain(lang)?;
    Ok(describe_state(&readiness, obstacle, lang))
}

fn describe_state(readiness: &Readiness, obstacle: Option<String>, lang: Language) -> String {
    if !readiness.is_on {
        return String::from(lang.pick(
            "登录验证码没有开启：工作人员只凭密码就能登录。要开启，请到工作台的“系统 → 登录安全”里办。",
            "Sign-in codes are off: staff only need a password. You can turn codes on in the \
             staff console, under System → Sign-ins.",
        ));
    }

    let mut lines = vec![String::from(lang.pick(
        "登录验证码已开启：工作人员在新的电脑或手机上登录，除了密码，还要输入短信里的验证码。\n\
         有人收不到短信：yepiao admin sign-in-code 登录名\n\
         大家都收不到，先关掉：yepiao admin second-factor off\n\
         用 Debian 安装包装的，请把 yepiao 换成 sudo yepiaoctl。",
        "Sign-in codes are on: on a new computer or phone, staff need an SMS code as well as \
         their password.\n\
         If someone cannot receive SMS: yepiao admin sign-in-code LOGIN\n\
         If nobody can: yepiao admin second-factor off\n\
         With the Debian package, replace yepiao with sudo yepiaoctl.",
    ))];
    if let Some(obstacle) = obstacle {
        let warning = lang
            .pick("注意：现在发不出登录验证码。", "NOTE: sign-in codes cannot be sent right now: ");
        lines.push(format!("{warning}{obstacle}"));
    }
    if !readiness.programs.is_empty() {
        let note = lang.pick(
            "注意：有程序用这些账号的密码登录，请在“我的账号”里给它生成程序令牌：",
            "NOTE: API clients sign in to these accounts with a password, and need a token from \
             My account: ",
        );
        lines.push(format!("{note}{}", printable(&readiness.programs.join(", "), 2200)));
    }
    lines.join("\n")
}

pub(super) fn make_code(
    service: &Service,
    matches: &ArgMatches,
    lang: Language,
) -> Result<String, CommandError> {
    service.check_keys().explain(lang)?;
    let account = find_account(service, matches, lang)?;
    let code = service.make_sign_in_code(&account).explain(lang)?;

    let advice = lang.select([
        format!("请先确认是本人，再把上面的验证码告诉对方。{OPERATOR_CODE_MINUTES} 分钟内有效，只能用一次，填在短信验证码的位置。"),
        format!("Confirm the person's identity, then give them this code. They can use it once, \
             within {OPERATOR_CODE_MINUTES} minutes, instead of the SMS code."),
    ]);
    Ok(format!("{}\n{advice}", code.as_str()))
}

pub(super) fn set_phone(
    service: &Service,
    matches: &ArgMatches,
    lang: Language,
) -> Result<String, CommandError> {
    service.check_keys().explain(lang)?;
    let account = find_account(service, matches, lang)?;
    let phone = sms::read_phone(lang)?;
    if !service.replace_lost_phone(&account, phone.trim()).explain(lang)? {
        let fault = lang.pick(
            "没有改：请输入 11 位的中国大陆手机号",
            "Nothing was changed: enter an 11-digit mainland China mobile number",
        );
        return Err(CommandError::new(fault));
    }

    Ok(String::from(lang.pick(
        "手机号已更换。这个账号在所有电脑和手机上都已退出，请本人重新登录。",
        "The phone number has been changed. The account is signed out everywhere, and its owner \
         can sign in again.",
    )))
}

pub(super) fn remove_authenticator(
    service: &Service,
    matches: &ArgMatches,
    lang: Language,
) -> Result<String, CommandError> {
    let account = find_account(service, matches, lang)?;
    let was_removed = service.remove_lost_authenticator(&account).explain(lang)?;
    if !was_removed {
        let fault = lang.pick("这个账号没有启用验证器", "This account has no authenticator app");
        return Err(CommandError::new(fault));
    }

    Ok(String::from(lang.pick(
        "验证器已停用，这个账号在所有电脑和手机上都已退出。请本人登录后，在“我的账号”里重新启用。",
        "The authenticator app has been removed, and the account is signed out everywhere. Its \
         owner can sign in and add a new app under My account.",
    )))
}
