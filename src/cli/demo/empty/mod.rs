//! `yepiao demo --empty`: a community with staff but no owners or polls, for trying the API.
//!
//! It has a temporary database and its own clock, so skipping ahead cannot disturb the guided tour.

mod shortcut;

use std::sync::Arc;

use shortcut::DemoShortcut;
use yepiao_server::Keys;
use yepiao_server::signals::OnHangUp;

use super::host::address::Address;
use super::host::folder::Folder;
use super::host::{EARLY_START_MS, Host, IDLE_INTERVAL};
use super::script::staff::{self, HUGUANG, STAFF};
use crate::cli::files::cannot_write;
use crate::cli::prelude::*;
use crate::cli::service::cors;

pub(super) fn options(lang: Language) -> [Arg; 2] {
    let empty = flag("empty").conflicts_with_all(["data", "until"]).help(lang.pick(
        "立即启动一个空的小区，用来试用 API；停止后不保留数据",
        "start immediately with an empty community for trying the API; nothing is saved",
    ));
    [empty, cors::origins_arg(lang).requires("empty")]
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let allowed_origins = cors::read_origins(matches, lang)?;
    let address = Address::choose(matches, None, lang)?;
    if let Some(warning) = address.warning(lang) {
        print_error(&warning);
    }

    let directory = tempfile::Builder::new().prefix("yepiao-demo-").tempdir();
    let directory = directory.map_err(|error| cannot_write(&std::env::temp_dir(), &error, lang))?;
    let (folder, _) = Folder::take(directory.path(), lang)?;
    folder.set_clock(EARLY_START_MS)?;

    let host = Host::new(address, OnHangUp::Default, lang)?;
    let shortcut = Arc::new(DemoShortcut::new(host.address.local_url(), lang));
    let service = host
        .open(&folder, Keys::Demo)?
        .with_allowed_origins(allowed_origins)
        .with_shortcut(shortcut.clone());
    let invitation = host.start_empty(service)?;

    let password = staff::generate_password(lang)?;
    staff::set_up(&mut host.stage(lang), &invitation, &HUGUANG, &STAFF, &password)?;
    shortcut.mark_ready();

    print(&format_welcome(&host.address.origin, &password, lang), lang)?;
    while host.is_serving() {
        std::thread::sleep(IDLE_INTERVAL);
    }
    host.stop().map(|()| Exit::Good)
}

fn format_welcome(origin: &str, password: &str, lang: Language) -> String {
    let [_, chair, ..] = &STAFF;
    let login = chair.login;
    lang.select([
        format!(
            "空的演示小区已就绪。这里没有秘密，不能用于真实的表决。\n\n  \
             API={origin}/api\n\n\
             用法：docs/demo.md\n\
             接口文档：{origin}/api/docs\n\
             工作台：{origin}/desk （账号 {login}，密码 {password}）\n\n\
             按 Ctrl-C 停止，数据随即删除。\n"
        ),
        format!(
            "An empty community is ready. Nothing here is secret, so never use it for a real \
             vote.\n\n\
             \x20 API={origin}/api\n\n\
             Guide:      docs/demo.md\n\
             Reference:  {origin}/api/docs\n\
             Console:    {origin}/desk ({login}, password {password})\n\n\
             Press Ctrl-C to stop and delete the data.\n"
        ),
    ])
}
