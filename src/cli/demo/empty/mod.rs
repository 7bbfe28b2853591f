//! `yepiao demo --empty`: a community with staff but no owners or polls, for trying the API.
//!
//! It has a temporary database and its own clock, so skipping ahead cannot disturb the guided tour.

mod shortcut;

use std::sync::Arc;

use clap::{Arg, ArgAction, ArgMatches};
use shortcut::DemoShortcut;
use yepiao_api::ROUTES;
use yepiao_election::language::Language;
use yepiao_flows::voting::convening::log::continuity::Replication;
use yepiao_server::Service;

use super::address::Address;
use super::folder::Folder;
use super::people::STAFF;
use super::stage::Stage;
use super::{CLOCK, timeline};
use crate::cli::client::Client;
use crate::cli::service::{cors, describe_start_fault};
use crate::cli::terminal::{print, print_error};
use crate::cli::{CommandError, Exit, files, random, unix_seconds, version};
use crate::pages::PAGES;

/// 2 March 2026, 10:00 in Beijing. Deadlines need the year's holidays, and an early date leaves
/// room for several elections.
pub(super) const START_SECONDS: i64 = 1_772_416_800;

pub(super) fn options(lang: Language) -> [Arg; 2] {
    let empty = Arg::new("empty")
        .long("empty")
        .action(ArgAction::SetTrue)
        .conflicts_with_all(["data", "until"])
        .help(lang.pick(
            "立即启动一个空的小区，用来试用 API；停止后不保留数据",
            "start immediately with an empty community for trying the API; nothing is saved",
        ));
    [empty, cors::option(lang).requires("empty")]
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let allowed_origins = cors::read_origins(matches, lang)?;
    let address = Address::choose(matches, None, lang)?;
    if let Some(warning) = address.warning(lang) {
        print_error(&warning);
    }

    let directory = tempfile::Builder::new().prefix("yepiao-demo-").tempdir().map_err(|error| {
        let what = lang.pick("不能写入", "cannot be written");
        files::fault(&std::env::temp_dir(), what, &error, lang)
    })?;
    let (folder, _) = Folder::take(directory.path(), lang)?;
    set_clock(&folder, lang)?;

    let describe = |fault| describe_start_fault(&fault, lang);
    let settings = super::settings(&folder, &address.origin);
    let shortcut = Arc::new(DemoShortcut::new(address.local_url(), lang));
    let service = Service::open(settings, Replication::Unknown, PAGES)
        .map_err(describe)?
        .with_version(version::label())
        .with_allowed_origins(allowed_origins)
        .with_shortcut(shortcut.clone());
    let invitation = service.invite_operator().map_err(describe)?;
    let running = service.start(&address.listen.to_string(), ROUTES).map_err(describe)?;

    let password = super::password(&mut random(lang)?);
    let client = Client::direct(address.local_url(), lang);
    timeline::set_up_community(&mut Stage::new(&client, lang, false), &invitation, &password)?;
    drop(client);
    shortcut.mark_ready();

    print(&format_welcome(&address.origin, &password, lang), lang)?;
    running.wait().map_err(describe)?;
    Ok(Exit::Good)
}

/// Makes the folder's clock start at [`START_SECONDS`].
pub(super) fn set_clock(folder: &Folder, lang: Language) -> Result<(), CommandError> {
    let offset_ms = START_SECONDS.saturating_sub_unsigned(unix_seconds(lang)?).saturating_mul(1000);
    folder.write(CLOCK, format!("{offset_ms}\n").as_bytes())
}

fn format_welcome(origin: &str, password: &str, lang: Language) -> String {
    let [_, chair, ..] = &STAFF;
    let login = chair.login;
    match lang {
        Language::Chinese => format!(
            "空的演示小区已就绪。这里没有秘密，不能用于真实的表决。\n\n  \
             API={origin}/api\n\n\
             用法：docs/demo.md\n\
             接口文档：{origin}/api/docs\n\
             工作台：{origin}/desk （账号 {login}，密码 {password}）\n\n\
             按 Ctrl-C 停止，数据随即删除。\n"
        ),
        Language::English => format!(
            "An empty community is ready. Nothing here is secret, so never use it for a real \
             vote.\n\n\
             \x20 API={origin}/api\n\n\
             Guide:      docs/demo.md\n\
             Reference:  {origin}/api/docs\n\
             Console:    {origin}/desk ({login}, password {password})\n\n\
             Press Ctrl-C to stop and delete the data.\n"
        ),
    }
}
