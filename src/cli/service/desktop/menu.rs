//! The main menu. It stays available if the service cannot start, so that the user can restore.

use yepiao_election::language::Text;
use yepiao_server::Service;

use super::home::Instance;
use super::launch::Started;
use super::{Desktop, accounts, backup, launch, recovery, replaced, restore, secrets, tour};
use crate::cli::service::Explain as _;
use crate::cli::terminal::{COLUMNS, shown};
use crate::cli::{CommandError, version};

#[derive(Clone, Copy)]
enum Action {
    Open,
    BackUp,
    Restore,
    ResetPassword,
    RemoveAuthenticator,
    InviteSupervisor,
    Tour,
    ShowRecoveryCode,
    EraseReplaced,
}

/// The staff console and the manual refer to these by number.
const ACTIONS: [(Action, Text); 9] = [
    (Action::Open, ["打开业票的网页", "Open Yepiao in the browser"]),
    (Action::BackUp, ["备份到 U 盘", "Back up to a USB stick"]),
    (Action::Restore, ["从备份恢复", "Restore a backup"]),
    (Action::ResetPassword, ["忘了密码或登录名", "Reset a forgotten password"]),
    (Action::RemoveAuthenticator, ["丢了登录用的手机验证器", "Remove a lost authenticator app"]),
    (Action::InviteSupervisor, ["邀请街道、社区的监督人", "Invite a supervisor"]),
    (Action::Tour, ["试办一次选举", "Try a practice election"]),
    (Action::ShowRecoveryCode, ["再看一次备份的恢复码", "Show the backups' recovery code"]),
    (Action::EraseReplaced, ["删掉恢复时换下来的旧数据", "Erase data that a restore replaced"]),
];

struct Menu<'d> {
    desktop: &'d Desktop,
    started: Option<Started>,
}

/// Runs until the window is closed or the input ends.
pub(super) fn run(desktop: &Desktop) -> Result<(), CommandError> {
    launch::check_version(desktop)?;
    backup::start_timer(desktop.home.clone(), desktop.lang);

    let folder = shown(desktop.home.path());
    desktop
        .dialogue
        .say([format!("数据存在：\n  {folder}"), format!("Your data is in:\n  {folder}")]);

    let mut menu = Menu { desktop, started: None };
    let mut outcome = menu.welcome();
    loop {
        if let Err(error) = outcome {
            desktop.dialogue.report(&error);
        }

        let Some(action) = menu.ask() else { return menu.stop() };
        outcome = menu.perform(action);
    }
}

impl Menu<'_> {
    /// On a new computer, offers the backup on a stick before the browser covers the window.
    fn welcome(&mut self) -> Result<(), CommandError> {
        let desktop = self.desktop;
        let is_new = !self.service()?.has_operator().explain(desktop.lang)?;

        if is_new && !desktop.drives.data_folders().is_empty() {
            desktop.dialogue.say([
                "这台电脑上还没有数据，U 盘里有业票的备份。",
                "This computer has no data yet, but the stick has a Yepiao backup.",
            ]);
            return self.restore();
        }

        self.open_browser()?;
        restore::show_current_data(desktop)
    }

    fn ask(&self) -> Option<Action> {
        let Desktop { dialogue, lang, .. } = self.desktop;
        let (status, default) = if self.started.is_some() {
            let status = [
                "业票开着。用的时候请留着这个窗口，可以最小化。\n每天用完，先选 2 备份，再点右上角的 × 关掉；保存过的内容不会丢。",
                "Yepiao is running. Keep this window open while you work.\nWhen you finish for \
                 the day, choose 2 and then close it. Saved work is kept.",
            ];
            (status, 1)
        } else {
            let status = [
                "业票没有启动，原因在上面。选 1 再试一次；数据坏了、丢了，请插上 U 盘，选 3。",
                "Yepiao is not running, for the reason above. Choose 1 to try again. If your data \
                 is lost or damaged, plug in your stick and choose 3.",
            ];
            (status, 3)
        };

        loop {
            dialogue.write(&format!("\n{}", "-".repeat(COLUMNS)));
            dialogue.say(status);
            dialogue.list(&ACTIONS.map(|(_, label)| lang.select(label)));
            if let Some(started) = &self.started {
                replaced::remind(self.desktop, started.running.service());
            }

            let index = dialogue.ask_number(ACTIONS.len(), default)?.checked_sub(1);
            if let Some((action, _)) = index.and_then(|index| ACTIONS.get(index)) {
                return Some(*action);
            }
        }
    }

    fn perform(&mut self, action: Action) -> Result<(), CommandError> {
        let desktop = self.desktop;

        match action {
            Action::Open => self.open_browser(),
            Action::BackUp => self.back_up(),
            Action::Restore => self.restore(),
            Action::ResetPassword => accounts::reset_password(desktop, self.service()?),
            Action::RemoveAuthenticator => accounts::remove_authenticator(desktop, self.service()?),
            Action::InviteSupervisor => accounts::invite_supervisor(desktop, self.service()?),
            Action::Tour => tour::run(desktop),
            Action::ShowRecoveryCode => recovery::show_code(desktop),
            Action::EraseReplaced => replaced::erase(desktop, self.service()?),
        }
    }

    /// Returns the service, starting it if necessary.
    fn service(&mut self) -> Result<&Service, CommandError> {
        Ok(self.start()?.running.service())
    }

    fn start(&mut self) -> Result<&Started, CommandError> {
        let started = match self.started.take() {
            Some(started) if !started.running.has_stopped() => started,
            _ => launch::start(self.desktop)?,
        };

        Ok(self.started.insert(started))
    }

    fn stop(&mut self) -> Result<(), CommandError> {
        self.desktop.home.forget_instance();
        let stop_result = self.started.take().map_or(Ok(()), |started| started.running.stop());
        stop_result.explain(self.desktop.lang)
    }

    /// Opens the staff console, or a fresh invitation if there is no account yet.
    fn open_browser(&mut self) -> Result<(), CommandError> {
        let Desktop { home, dialogue, lang, .. } = self.desktop;
        let service = self.service()?;
        let instance = Instance {
            version: version::label().to_owned(),
            console_url: format!("{}/desk", service.public_url()),
            invitation: service.invite_first_operator().explain(*lang)?,
        };

        // A second start should find this one even while the browser is still opening.
        let saved = home.save_instance(&instance);

        if let Some(link) = &instance.invitation {
            dialogue.say([
                "第一次用，请在网页里建立您的账号。以前在别的电脑上用过的，不用再建：请插上备份 U 盘，选 3。",
                "Create your account in the browser. If you have used Yepiao on another computer, \
                 plug in your backup stick and choose 3 instead.",
            ]);
            dialogue.open_link(link);
        } else {
            dialogue.open_link(&instance.console_url);
        }

        saved
    }

    fn back_up(&mut self) -> Result<(), CommandError> {
        let desktop = self.desktop;
        let started = self.start()?;

        // A stick can hold better secrets than those with which the service started.
        if secrets::has_better_copy(desktop, &started.secrets_text)? {
            self.stop()?;
            self.open_browser()?;
        } else {
            // The service may hold the only copy, so do not wait until a stick has been chosen.
            secrets::recover(desktop, Some(&started.secrets_text))?;
        }

        backup::run(desktop, self.start()?)
    }

    fn restore(&mut self) -> Result<(), CommandError> {
        let desktop = self.desktop;
        let running_secrets = self.started.as_ref().map(|started| &started.secrets_text);
        if secrets::recover(desktop, running_secrets)? {
            // The service may be running with the damaged keys.
            self.stop()?;
            return self.open_browser();
        }

        let service = self.started.as_ref().map(|started| started.running.service());
        let Some(draft) = restore::choose(desktop, service)? else { return Ok(()) };

        self.stop()?;
        let data = desktop.home.adopt(draft)?;
        self.service()?;

        desktop.dialogue.say([
            "【恢复好了】请用备份时的登录名和密码登录，照“今天”里的提醒，把备份以后办的事重办一遍。\
             换了电脑的，以后只用这一台，不要两台都用。",
            "The backup has been restored. Sign in with the password that you had then, and \
             follow the checklist under “Today”. If you have changed computers, use only this one \
             from now on.",
        ]);
        replaced::announce(desktop)?;
        accounts::show_first_login(desktop, &data)?;
        self.open_browser()
    }
}
