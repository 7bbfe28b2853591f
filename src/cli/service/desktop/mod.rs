//! `yepiao desktop`: runs the service for someone who never types commands. A double-click on
//! Windows selects it.
//!
//! Whatever an operator would do on the command line is offered by a numbered menu in the program's
//! own window. None of it is available over HTTP.

mod accounts;
mod backup;
mod data_folder;
mod dialogue;
mod drives;
mod history;
mod home;
mod launch;
mod menu;
mod recovery;
mod replaced;
mod restore;
mod secrets;
mod tour;

use std::panic::{AssertUnwindSafe, catch_unwind};

use clap::value_parser;
use yepiao_platform as platform;

use self::data_folder::DataFolder;
use self::dialogue::Dialogue;
use self::drives::Drives;
use self::home::{Home, Instance};
use crate::cli::prelude::*;
use crate::cli::version;

pub(super) fn command(lang: Language) -> Command {
    Command::new("desktop")
        .about(lang.pick(
            "只在这台电脑上用，带备份菜单；和在 Windows 上双击一样",
            "run on this computer only, with a menu for backups",
        ))
        .arg(path_option("folder", "FOLDER").help(lang.pick(
            "数据放在哪里；不写就放在当前用户自己的文件夹里",
            "where to keep the data (default: your application data folder)",
        )))
        .arg(
            option("port", "N")
                .default_value("18278")
                .value_parser(value_parser!(u16))
                .help(lang.pick("端口；被占用就另选一个", "the port to use if it is free")),
        )
        .arg(path_option("drives", "FOLDER").help(lang.pick(
            "把这里的每个子文件夹当作一个 U 盘，例如 /Volumes；Windows 上不用写",
            "the folder in which USB sticks appear, such as /Volumes; not needed on Windows",
        )))
        .arg(
            flag("no-browser")
                .help(lang.pick("只显示网址，不打开浏览器", "print links without opening them")),
        )
}

/// What all of the menu's actions share.
struct Desktop {
    home: Home,
    drives: Drives,
    dialogue: Dialogue,
    port: u16,
    lang: Language,
}

impl Desktop {
    /// Lists the data folders on this computer and on every stick.
    fn all_data_folders(&self) -> Result<Vec<DataFolder>, CommandError> {
        Ok([self.home.data_folders()?, self.drives.data_folders()].concat())
    }
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let dialogue = Dialogue { lang, opens_browser: !matches.get_flag("no-browser") };

    match catch_unwind(AssertUnwindSafe(|| open_window(matches, dialogue, lang))) {
        Ok(Ok(())) => return Ok(Exit::Good),
        Ok(Err(error)) => dialogue.report(&error),
        // The panic has already printed its message.
        Err(_) => {}
    }

    // Windows closes the window as soon as the program ends.
    dialogue.say([
        "不知道怎么办的话，请用手机拍下这个窗口，发给帮您装业票的人。",
        "If you need help, send a photo of this window to whoever set up Yepiao for you.",
    ]);
    dialogue.wait_before_closing();
    Err(CommandError::new(lang.pick("业票已经退出", "Yepiao has stopped")))
}

fn open_window(
    matches: &ArgMatches,
    dialogue: Dialogue,
    lang: Language,
) -> Result<(), CommandError> {
    let folder = matches.get_one::<PathBuf>("folder").cloned();
    let Some(folder) = folder.or_else(platform::desktop::data_folder) else {
        let message = lang.pick("找不到当前用户的文件夹", "your home folder cannot be found");
        return Err(CommandError::new(message));
    };

    let desktop = Desktop {
        home: Home::open(&folder, lang)?,
        drives: Drives { mount_folder: matches.get_one::<PathBuf>("drives").cloned() },
        dialogue,
        port: matches.get_one::<u16>("port").copied().unwrap_or(0),
        lang,
    };
    let Some(_lock) = desktop.home.try_lock()? else {
        return show_running_instance(&desktop);
    };

    let version = version::label();
    dialogue
        .say([format!("业票 {version} 正在启动，请稍等……"), format!("Starting Yepiao {version}…")]);
    desktop.home.start_log();
    menu::run(&desktop)
}

fn show_running_instance(desktop: &Desktop) -> Result<(), CommandError> {
    let Desktop { home, dialogue, lang, .. } = desktop;

    dialogue.say([
        "业票已经在另一个黑色窗口里开着了。要备份或者恢复，请在屏幕最下面的任务栏里找到那个窗口。",
        "Yepiao is already open in another window. To back up or restore, find that window in the \
         taskbar.",
    ]);

    match home.read_instance() {
        Some(instance) if instance.version != version::label() => dialogue.say([
            "开着的是另一个版本。要换成这个版本，请把两个黑色窗口都关掉，再双击一次。",
            "That is a different version. To switch to this one, close both windows and start it \
             again.",
        ]),
        Some(Instance { invitation: Some(link), .. })
            if !home.current()?.has_operator(*lang)? =>
        {
            dialogue.open_link(&link);
        }
        Some(instance) => dialogue.open_link(&instance.console_url),
        // The other window is still starting, or it is showing an error.
        None => {}
    }

    dialogue.wait_before_closing();
    Ok(())
}
