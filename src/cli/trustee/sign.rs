//! `yepiao trustee sign`: signs the statement that identifies the tally to decrypt.
//!
//! The trustee first enters the statement's digits as another trustee reads them out over the
//! phone. This stops an attacker from getting two tallies decrypted by showing the trustees
//! different records. The key is then locked to the statement before it signs.

use yepiao_election::record::ToDecrypt;

use super::key::Key;
use super::material::{arguments, check_record};
use super::{backup_warning, key_argument};
use crate::cli::args::{optional_text, output_option, required_path};
use crate::cli::confirm::{confirm_value, find_digit_mismatch};
use crate::cli::files::NewFile;
use crate::cli::prelude::*;
use crate::cli::terminal::wrap_prose;
use crate::cli::{passphrase, vault};

pub(super) fn command(lang: Language) -> Command {
    Command::new("sign")
        .about(lang.pick(
            "核对档案，锁定钥匙，然后签名；这把钥匙不签第二份",
            "verify the record, lock your key to it, and sign it",
        ))
        .args(arguments(lang))
        .arg(option("heard", "DIGITS").help(
            lang.pick(
                "另一位保管人在电话里念的数字",
                "digits another trustee read out by telephone",
            ),
        ))
        .arg(flag("not-compared").conflicts_with("heard").help(
            lang.pick(
                "没有与任何人核对就签名（危险）",
                "sign without comparing digits (dangerous)",
            ),
        ))
        .arg(key_argument(lang))
        .arg(output_option(lang.pick("签名写到此文件", "write the signature here")))
        .arg(passphrase::argument(lang))
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let key_path = required_path(matches, "key")?;
    let out = required_path(matches, "out")?;
    vault::ensure_absent(out, lang)?;
    let Some(request) = &check_record(matches, lang)? else { return Ok(Exit::Invalid) };
    if !compare_digits(request, matches, lang)? {
        return Ok(Exit::Invalid);
    }

    let key = Key::open(key_path, matches, lang)?;
    print_error(backup_warning(lang));
    let signature = key.locked(request)?.sign(request)?;
    NewFile::with_content(out, &signature, lang)?.finish()?;

    let out = shown(out);
    let text = lang.select([
        format!("已签名：{out}，请交给主持人。\n够人数签了以后，再运行 yepiao trustee decrypt。\n"),
        format!(
            "Signed: give {out} to the organiser.\n\
             When enough trustees have signed, run yepiao trustee decrypt.\n"
        ),
    ]);
    print(&wrap_prose(&text), lang)?;
    Ok(Exit::Good)
}

/// Compares the digits with those that another trustee read out. Returns true to allow signing if
/// they match, there is no other trustee, or `--not-compared` was passed.
fn compare_digits(
    request: &ToDecrypt,
    matches: &ArgMatches,
    lang: Language,
) -> Result<bool, CommandError> {
    // A single trustee has nobody to compare with.
    if request.trustees.owners().len() <= 1 {
        return Ok(true);
    }
    if matches.get_flag("not-compared") {
        print_error(lang.pick(
            "警告：没有与其他保管人核对数字。如果有人给您看的是另一份档案，这个签名会帮他拆看选票。",
            "warning: the digits were not compared with another trustee. If you were given a \
             different record from theirs, your signature could help someone decrypt individual \
             ballots.",
        ));
        return Ok(true);
    }

    let describe_mismatch = |heard: &str| {
        let group = find_digit_mismatch(request.statement.digest(), heard)?;
        Some(match group {
            0 => lang.select([
                "应是 13 组、每组三位数字；请照对方念的从头输入".to_owned(),
                "enter all 13 groups of three digits, as the other trustee reads them out"
                    .to_owned(),
            ]),
            group => lang.select([
                format!(
                    "第 {group} 组不同。请对方再念一遍；如果真的不同，你们看到的不是同一份档案：不要签名，马上告诉其他保管人和监督人"
                ),
                format!(
                    "group {group} differs. Ask to hear it again. If it still differs, you have \
                     different records: do not sign, and tell the other trustees and the supervisor \
                     at once"
                ),
            ]),
        })
    };

    let prompt = lang.pick(
        "请输入另一位保管人在电话里念的数字: ",
        "Enter the digits that another trustee reads out: ",
    );
    let missing = lang.pick(
        "还没有签名：请打电话请另一位保管人念数字，再用 --heard \"数字\" 运行",
        "nothing is signed yet: ask another trustee to read out the digits over the \
         phone, and run this again with --heard \"DIGITS\"",
    );
    confirm_value(optional_text(matches, "heard"), prompt, missing, describe_mismatch, lang)
}
