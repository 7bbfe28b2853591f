//! The commands that hold a practice election: `yepiao demo`, `yepiao demo --empty` and
//! `yepiao tour`.
//!
//! Each runs the real service on a [`host`], and lets the [`script`] play its staff, trustees and
//! owners over HTTP. They can therefore only show what the service really does. The differences are
//! that the clock skips the waiting periods, and that one process holds every key and credential.
//!
//! | Command | Where the script stops for the user |
//! |---|---|
//! | [`full`] | In the middle of voting, in a large community |
//! | [`empty`] | Wherever an API client asks it to |
//! | [`tour`] | Before each step that the visitor takes herself |

mod empty;
mod full;
mod host;
mod script;
pub(super) mod tour;

use host::address;

use crate::cli::args::choice_option;
use crate::cli::prelude::*;

pub(super) fn command(lang: Language) -> Command {
    let data = path_option("data", "DIR").default_value("demo").help(lang.pick(
        "演示的文件夹：新的、空的，或上次的演示",
        "a new or empty folder, or an existing demo folder",
    ));
    let until = choice_option("until", &["open", "counted"]).default_value("open").help(lang.pick(
        "open：投票开始后一直运行；counted：直到开票，写出 record.zip 就结束",
        "open: keeps running with voting open; counted: counts the votes, writes record.zip \
         and exits",
    ));

    Command::new("demo")
        .about(lang.pick(
            "演示：一个正在投票的大小区，随便看",
            "explore a large sample community in the middle of a vote",
        ))
        .long_about(lang.pick(
            "演示：一个小区的首次业主大会，从名册到结果，几百张加密选票。真实的服务，拨快的时钟；\n\
             所有密钥和投票资格码都由这一个程序生成，没有秘密，不能用于真实的表决。",
            "Runs a demo of a community's first election, from the roll to the result, with \
             hundreds of encrypted ballots. It runs the real service and skips the waiting \
             periods.\n\
             One program makes all keys and credentials, so nothing is secret: never use it for \
             a real vote.",
        ))
        .arg(data)
        .arg(address::port_argument(lang))
        .arg(address::listen_argument(lang))
        .arg(address::public_url_argument(lang))
        .args(empty::options(lang))
        .arg(until)
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    if matches.get_flag("empty") { empty::run(matches, lang) } else { full::run(matches, lang) }
}
