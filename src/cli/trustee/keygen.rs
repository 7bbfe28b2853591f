//! `yepiao trustee keygen`: makes a single trustee's key.

use yepiao_election::json;
use yepiao_election::participants::custody::Custody;
use yepiao_election::trustees::Item;

use super::{key, key_argument, name_argument};
use crate::cli::args::{output_option, required_path};
use crate::cli::files::NewFile;
use crate::cli::prelude::*;
use crate::cli::terminal::wrap_prose;
use crate::cli::text::Chinese as _;
use crate::cli::{passphrase, random, vault};

pub(super) fn command(lang: Language) -> Command {
    Command::new("keygen")
        .about(lang.pick(
            "做一把自己的钥匙；开票时缺了它不行",
            "generate a decryption key for a single trustee",
        ))
        .arg(key_argument(lang))
        .arg(output_option(lang.pick("公开的一半写到此文件", "write the public key here")))
        .arg(name_argument(lang))
        .arg(passphrase::argument(lang))
        .arg(vault::work_argument(lang))
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let private = required_path(matches, "key")?;
    let public = required_path(matches, "out")?;
    vault::ensure_absent(private, lang)?;
    vault::ensure_absent(public, lang)?;
    let name = matches.get_one::<String>("name").map_or("", String::as_str);

    let mut rng = random(lang)?;
    let custody = Custody::single(name, &mut rng);
    let Some(item @ Item::Single(key)) = &custody.single_item(&mut rng) else {
        return Ok(Exit::Good);
    };
    let shown_key = printable(&key.public_key.to_string(), 64);
    let item = json::to_canonical(item).map_err(|fault| CommandError(fault.say(lang)))?;

    // Write both files before renaming either. The private key goes first, because votes encrypted
    // to a public key without it could never be decrypted.
    let vault = key::create(private, &custody, matches, lang)?;
    let file = NewFile::with_content(public, &item, lang)?;
    vault.finish()?;
    file.finish()?;

    let private = shown(private);
    let public = shown(public);
    let text = lang.select([
        format!("钥匙做好了，已读回核对。\n\
             公钥：{shown_key}\n\n\
             请做三件事：\n\
             1. 把 {public} 交给主持人。它是公开的。\n\
             2. {private} 自己保管，不交给任何人；口令另外记好。两样缺了任何一样，票就开不出来，没有人能补。\n\
             3. 可以把 {private} 抄一份到另一个 U 盘，锁好。注意：备份不知道您后来签过什么，签名以后不要再用备份。\n"),
        format!("Your key has been generated and verified.\n\
             Public key: {shown_key}\n\n\
             Please do three things:\n\
             1. Give {public} to the organiser. It is public.\n\
             2. Keep {private}, give it to nobody, and remember the passphrase. If you lose \
             either, nobody can decrypt the totals.\n\
             3. You may keep a copy of {private} on another disk, locked away. A copy does not \
             record what you sign, so never use it after signing.\n"),
    ]);
    print(&wrap_prose(&text), lang)?;
    Ok(Exit::Good)
}
