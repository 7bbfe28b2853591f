//! `yepiao trustee check`: checks the whole record and shows what would be signed.

use super::material::{arguments, check_record};
use crate::cli::prelude::*;

pub(super) fn command(lang: Language) -> Command {
    Command::new("check")
        .about(lang.pick(
            "核对整套档案，显示将要签名的内容；不需要钥匙",
            "verify the record and show what you would sign (no key needed)",
        ))
        .args(arguments(lang))
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    Ok(if check_record(matches, lang)?.is_some() { Exit::Good } else { Exit::Invalid })
}
