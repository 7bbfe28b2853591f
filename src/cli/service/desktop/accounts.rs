//! The account changes that nobody can make in the staff console. They are logged in the same way
//! as the matching `admin` commands.

use yepiao_server::Service;
use yepiao_store::accounts::account::{self, Account};
use yepiao_store::accounts::authenticator;
use yepiao_store::accounts::community::Community;

use super::Desktop;
use super::data_folder::DataFolder;
use super::dialogue::OnEnter;
use crate::cli::prelude::*;
use crate::cli::service::Explain as _;

/// After a restore, the browser may still suggest an account of the replaced data.
pub(super) fn show_first_login(desktop: &Desktop, data: &DataFolder) -> Result<(), CommandError> {
    let operators = account::operators(&mut data.connect(desktop.lang)?).explain(desktop.lang)?;

    if let Some(account) = operators.first() {
        let login = printable(&account.login, 64);
        desktop.dialogue.say([
            format!("第一个账号的登录名是 {login}。忘了密码请选 4。"),
            format!("The first account's login is {login}. To reset its password, choose 4."),
        ]);
    }
    Ok(())
}

/// Lets an operator back in. Everybody else gets a reset link from the staff console.
pub(super) fn reset_password(desktop: &Desktop, service: &Service) -> Result<(), CommandError> {
    let Desktop { home, dialogue, lang, .. } = desktop;
    let mut connection = home.current()?.connect(*lang)?;
    let operators = account::operators(&mut connection).explain(*lang)?;
    if operators.is_empty() {
        dialogue.say(["还没有账号。请选 1 建立。", "There are no accounts yet. Choose 1."]);
        return Ok(());
    }

    dialogue.say([
        "这里只给系统管理员（第一个账号）重设密码，会留下记录。同事忘了密码，请登录以后在“人员与设置”里办。",
        "This resets the password of the operator (the first account), and is logged. For a \
         colleague, sign in and go to “Staff and settings”.",
    ]);
    let describe = |account: &Account| {
        let name = printable(&account.name, 40);
        let login = printable(&account.login, 64);
        lang.select([
            format!("给{name}重设密码（登录名：{login}）"),
            format!("Reset the password of {name} (login: {login})"),
        ])
    };
    let Some(account) = dialogue.choose(operators, describe, OnEnter::ChooseFirst) else {
        return Ok(());
    };

    dialogue.open_link(&service.reset_password(&account.login).explain(*lang)?);
    dialogue.say([
        "设好以后，请选 2 再备份一次，U 盘才能用新密码打开。",
        "Afterwards, choose 2 and back up, so that the new password opens your stick.",
    ]);
    Ok(())
}

pub(super) fn remove_authenticator(
    desktop: &Desktop,
    service: &Service,
) -> Result<(), CommandError> {
    let Desktop { home, dialogue, lang, .. } = desktop;
    let mut connection = home.current()?.connect(*lang)?;
    let mut accounts: Vec<Account> = Vec::new();
    for id in authenticator::list_account_ids(&mut connection).explain(*lang)? {
        accounts.extend(account::by_id(&mut connection, &id).explain(*lang)?);
    }

    if accounts.is_empty() {
        dialogue.say(["没有账号启用过验证器。", "No account uses an authenticator app."]);
        return Ok(());
    }

    dialogue.say([
        "谁的手机和备用码都丢了？停用验证器会留下记录。",
        "Who has lost both their phone and their recovery codes? The removal is logged.",
    ]);
    let describe =
        |account: &Account| printable(&format!("{} ({})", account.name, account.login), 100);
    let Some(account) = dialogue.choose(accounts, describe, OnEnter::GoBack) else {
        return Ok(());
    };

    service.remove_lost_authenticator(&account.id).explain(*lang)?;
    dialogue.say([
        "验证器已经停用，现在只用密码就能登录。",
        "The authenticator app has been removed. The password is now enough to sign in.",
    ]);
    Ok(())
}

/// Provides a second person when all of a community's accounts are linked to each other.
pub(super) fn invite_supervisor(desktop: &Desktop, service: &Service) -> Result<(), CommandError> {
    let Desktop { home, dialogue, lang, .. } = desktop;
    let communities = home.current()?.communities(*lang)?;
    if communities.is_empty() {
        dialogue.say(["还没有小区。请先选 1。", "There is no community yet. Choose 1."]);
        return Ok(());
    }

    dialogue.say([
        "请街道或社区的人到这台电脑前，自己填姓名、设密码，不能代办。邀请会留下记录。监督哪个小区？",
        "Someone from the subdistrict office must come to this computer and choose their own \
         password. The invitation is logged. Which community will they supervise?",
    ]);
    let describe = |community: &Community| printable(&community.name, 60);
    let Some(community) = dialogue.choose(communities, describe, OnEnter::GoBack) else {
        return Ok(());
    };

    dialogue.open_link(&service.invite_into(&community.id, "supervisor").explain(*lang)?);
    Ok(())
}
