//! `yepiao trustee decrypt`: makes this trustee's decryption shares, once enough trustees have
//! signed the same statement.

use super::key::Key;
use super::material::{arguments, check_record};
use super::{backup_warning, key_argument, signatures};
use crate::cli::args::{output_option, required_path};
use crate::cli::files::NewFile;
use crate::cli::prelude::*;
use crate::cli::terminal::wrap_prose;
use crate::cli::{passphrase, vault};

pub(super) fn command(lang: Language) -> Command {
    Command::new("decrypt")
        .about(lang.pick(
            "够人数签名以后，做自己的一份开票数据",
            "create your partial decryption once enough trustees have signed",
        ))
        .args(arguments(lang))
        .arg(path_option("signature", "FILE").action(ArgAction::Append).help(lang.pick(
            "保管人的签名；可写多次；档案里有的不用写",
            "a trustee's signature (repeatable)",
        )))
        .arg(key_argument(lang))
        .arg(output_option(lang.pick("开票数据写到此文件", "write the partial decryption here")))
        .arg(passphrase::argument(lang))
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let key_path = required_path(matches, "key")?;
    let out = required_path(matches, "out")?;
    vault::ensure_absent(out, lang)?;
    let Some(request) = &check_record(matches, lang)? else { return Ok(Exit::Invalid) };

    let mismatch = lang.pick(
        "签的是另一份声明，不能开票；请马上告诉其他保管人和监督人",
        "this signature is for a different statement, so nothing was decrypted. Tell the other trustees and the supervisor immediately",
    );
    let closing = signatures::collect(matches, request, mismatch, lang)?;
    let heading = lang.pick("签名还不够，不能开票", "not enough signatures to decrypt");
    signatures::check_enough(&closing, request, heading, lang)?;

    print_error(backup_warning(lang));
    let part = Key::open(key_path, matches, lang)?.locked(request)?.decrypt(request, &closing)?;
    NewFile::with_content(out, &part, lang)?.finish()?;

    let out = shown(out);
    let text = lang.select([
        format!(
            "开票数据做好了：{out}，请交给主持人。\n丢了可以再运行一次，得到的是同样的内容。\n"
        ),
        format!(
            "Your partial decryption is ready. Give {out} to the organiser.\n\
             If you lose it, run this again to get an identical file.\n"
        ),
    ]);
    print(&wrap_prose(&text), lang)?;
    Ok(Exit::Good)
}
