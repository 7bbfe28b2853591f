//! `yepiao trustee import`: imports a `belenios-tool` key and encrypts it with a passphrase.

use yepiao_election::participants::custody::Custody;

use super::{key, key_argument, name_argument};
use crate::cli::args::{optional_path, required_path};
use crate::cli::prelude::*;
use crate::cli::terminal::wrap_prose;
use crate::cli::text::Chinese as _;
use crate::cli::{passphrase, vault};

/// The size limit for a `belenios-tool` private file. A share takes about a kilobyte.
const MAX_KEY_BYTES: u64 = 1 << 16;
/// The size limit for the list of trustees.
const MAX_TRUSTEES_BYTES: u64 = 16 << 20;

pub(super) fn command(lang: Language) -> Command {
    let joint_options = ["member-key", "dkey", "trustees"];
    Command::new("import")
        .about(lang.pick(
            "收下 belenios-tool 做的钥匙，才能签名开票",
            "import a key created by belenios-tool",
        ))
        .arg(key_argument(lang))
        .arg(
            path_option("privkey", "FILE")
                .conflicts_with_all(joint_options)
                .help(lang.pick("一人一把的私钥 .privkey", "an individual private key (.privkey)")),
        )
        .arg(
            path_option("member-key", "FILE")
                .required_unless_present("privkey")
                .requires_all(["dkey", "trustees"])
                .help(lang.pick("共管钥匙成员的 .key", "your .key file for a joint key")),
        )
        .arg(
            path_option("dkey", "FILE")
                .requires("member-key")
                .help(lang.pick("同一成员的 .dkey", "the matching .dkey file")),
        )
        .arg(path_option("trustees", "FILE").requires("member-key").help(
            lang.pick("保管人名单，共管钥匙在其中", "the list of trustees with the joint key"),
        ))
        .arg(name_argument(lang).conflicts_with_all(joint_options))
        .arg(passphrase::argument(lang))
        .arg(vault::work_argument(lang))
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let private = required_path(matches, "key")?;
    vault::ensure_absent(private, lang)?;

    let secret = |name: &str| {
        vault::read_small(required_path(matches, name)?, MAX_KEY_BYTES, lang).map(Zeroizing::new)
    };
    let (imported, file) = if let Some(file) = optional_path(matches, "privkey") {
        let name = matches.get_one::<String>("name").map_or("", String::as_str);
        (Custody::of_private_key(name, &secret("privkey")?), file)
    } else {
        let trustees =
            vault::read_small(required_path(matches, "trustees")?, MAX_TRUSTEES_BYTES, lang)?;
        let imported = Custody::of_member(&secret("member-key")?, &secret("dkey")?, &trustees);
        (imported, required_path(matches, "member-key")?)
    };
    let custody = imported.map_err(|fault| fault.in_file(file, lang))?;
    let public = custody.public_key().map_err(|fault| CommandError(fault.say(lang)))?;
    key::create(private, &custody, matches, lang)?.finish()?;

    let private = shown(private);
    let text = lang.select([
        format!("收下了，已读回核对：{private}\n公钥（请与保管人名单核对）：\n  {public}\n\
             以后只用 {private} 签名、开票。belenios-tool 的那几个文件没有“只签一份”的锁：请删掉，绝不要再用它们解密。\n"),
        format!("Imported and verified: {private}\n\
             Public key (compare with the list of trustees):\n\
             \x20 {public}\n\
             From now on sign and decrypt with {private} only. The belenios-tool files cannot be \
             locked to one statement, so delete them and never decrypt with them.\n"),
    ]);
    print(&wrap_prose(&text), lang)?;
    Ok(Exit::Good)
}
