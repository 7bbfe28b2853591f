//! `yepiao trustee decrypt`: makes this trustee's decryption shares, once enough trustees have
//! signed the same statement.

use std::path::Path;

use yepiao_election::json;
use yepiao_election::log::closing::{Closing, ClosingSignature};
use yepiao_election::participants::custody::SignedStatement;
use yepiao_election::record::ToDecrypt;

use super::key::Key;
use super::material::{arguments, with_checked_record};
use super::{backup_warning, key_argument};
use crate::cli::args::{list_paths, path_option, required_path};
use crate::cli::files::NewFile;
use crate::cli::prelude::*;
use crate::cli::terminal::wrap_prose;
use crate::cli::text::Chinese as _;
use crate::cli::{passphrase, vault};

/// The size limit for a signature file.
const MAX_SIGNATURE_BYTES: u64 = 4096;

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
        .arg(
            path_option("out", "FILE")
                .required(true)
                .help(lang.pick("开票数据写到此文件", "write the partial decryption here")),
        )
        .arg(passphrase::argument(lang))
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let key_path = required_path(matches, "key")?;
    let out = required_path(matches, "out")?;
    vault::ensure_absent(out, lang)?;
    with_checked_record(matches, lang, |request| decrypt(request, key_path, out, matches, lang))
}

/// Writes the decryption shares to `out`, if the signatures suffice.
fn decrypt(
    request: &ToDecrypt,
    key_path: &Path,
    out: &Path,
    matches: &ArgMatches,
    lang: Language,
) -> Result<Exit, CommandError> {
    let closing = closing(matches, request, lang)?;
    let faults = closing.faults(&request.trustees, &request.statement);
    if !faults.is_empty() {
        let why = faults
            .iter()
            .map(|fault| fault.say(lang))
            .collect::<Vec<_>>()
            .join(lang.pick("；", "; "));
        let text = lang.pick("签名还不够，不能开票", "not enough signatures to decrypt");
        return Err(CommandError(format!("{text}: {why}")));
    }

    print_error(backup_warning(lang));
    let part = Key::open(key_path, matches, lang)?.locked(request)?.decrypt(request, &closing)?;
    NewFile::with_content(out, &part, lang)?.finish()?;

    let text = match lang {
        Language::Chinese => {
            format!(
                "开票数据做好了：{}，请交给主持人。\n丢了可以再运行一次，得到的是同样的内容。\n",
                shown(out)
            )
        }
        Language::English => {
            format!(
                "Your partial decryption is ready. Give {} to the organiser.\n\
                 If you lose it, run this again to get an identical file.\n",
                shown(out)
            )
        }
    };
    print(&wrap_prose(&text), lang)?;
    Ok(Exit::Good)
}

/// Collects the signatures from the record and from files, one for each trustee.
fn closing(
    matches: &ArgMatches,
    request: &ToDecrypt,
    lang: Language,
) -> Result<Closing, CommandError> {
    let mut signatures: Vec<ClosingSignature> =
        request.closing.iter().flat_map(|closing| closing.signatures.clone()).collect();
    for path in list_paths(matches, "signature") {
        let refused = |why: &str| CommandError::at(path, why);
        let bytes = crate::cli::files::as_utf8(vault::read_small(path, MAX_SIGNATURE_BYTES, lang)?);
        let signed: SignedStatement = json::from_canonical(bytes.trim_ascii_end())
            .map_err(|fault| refused(&fault.say(lang)))?;

        if signed.statement != request.statement.to_string() {
            return Err(refused(lang.pick(
                "签的是另一份声明，不能开票；请马上告诉其他保管人和监督人",
                "this signature is for a different statement, so nothing was decrypted. Tell the other trustees and the supervisor immediately",
            )));
        }
        request
            .statement
            .verify(&request.trustees, &signed.signature)
            .map_err(|fault| refused(&fault.say(lang)))?;

        if signatures.iter().all(|known| known.owner != signed.signature.owner) {
            signatures.push(signed.signature);
        }
    }

    Ok(Closing::new(&request.statement, signatures))
}
