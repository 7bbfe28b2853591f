//! `yepiao trustee`: commands that trustees run on their own machines, exchanging only files.
//!
//! This module uses only the `election` and `crypto` crates, so a trustee can review all the code
//! that handles the key.

mod ceremony;
mod check;
mod decrypt;
mod import;
mod key;
mod keygen;
mod material;
mod sign;
pub(super) mod signatures;

pub(super) use material::record_argument;

use crate::cli::args::group;
use crate::cli::prelude::*;

pub(super) fn command(lang: Language) -> Command {
    let about = lang.pick(
        "保管人：做钥匙、核对、签名、开票",
        "generate a key, then check, sign and decrypt the tally",
    );
    let order = lang.pick(
        "先后次序：\n  1. 表决开始以前：keygen（一人一把钥匙），或 ceremony（几个人共管一把钥匙）；\n     钥匙是用 belenios-tool 做的，用 import 收进来\n  2. 投票截止以后：check 核对档案，与其他保管人通电话核对数字\n  3. sign 签名（要输入别人念的数字）；够人数签了以后，decrypt 开票\n每次表决都要做新的钥匙。钥匙文件和口令自己保管，不交给任何人。",
        "In this order:\n\
         \x20 1. before the vote: keygen (an individual key) or ceremony (several people\n\
         \x20    share one key); or import a key from belenios-tool\n\
         \x20 2. after the vote: check the record, and compare the digits with the other\n\
         \x20    trustees by telephone\n\
         \x20 3. sign, entering the digits that another trustee reads out\n\
         \x20 4. decrypt, once enough trustees have signed\n\
         Generate a new key for each poll. Never share your key file or passphrase.",
    );
    group("trustee")
        .about(about)
        .after_help(order)
        .subcommand(keygen::command(lang))
        .subcommand(ceremony::command(lang))
        .subcommand(import::command(lang))
        .subcommand(check::command(lang))
        .subcommand(sign::command(lang))
        .subcommand(decrypt::command(lang))
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    match matches.subcommand() {
        Some(("keygen", matches)) => keygen::run(matches, lang),
        Some(("ceremony", matches)) => ceremony::run(matches, lang),
        Some(("import", matches)) => import::run(matches, lang),
        Some(("check", matches)) => check::run(matches, lang),
        Some(("sign", matches)) => sign::run(matches, lang),
        Some(("decrypt", matches)) => decrypt::run(matches, lang),
        _ => Ok(Exit::Good),
    }
}

/// The `--key` option.
fn key_argument(lang: Language) -> Arg {
    path_option("key", "FILE")
        .required(true)
        .help(lang.pick("自己的钥匙文件（用口令加密）", "your passphrase-protected key file"))
}

/// `--name`, which appears in the public list of trustees.
fn name_argument(lang: Language) -> Arg {
    option("name", "TEXT")
        .default_value("")
        .hide_default_value(true)
        .help(lang.pick("姓名，会公布", "the trustee's name, to be published"))
}

/// The warning shown before a key is locked.
const fn backup_warning(lang: Language) -> &'static str {
    lang.pick(
        "先把钥匙锁定到这份声明，再往下做。备份里没有这道锁：从现在起，请不要再用这把钥匙的任何备份。",
        "Locking the key so that it can only decrypt this tally. Backups are not locked, so do \
         not use any copy of this key from now on.",
    )
}
