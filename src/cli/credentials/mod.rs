//! `yepiao credentials`: lets the registrar generate voter credentials outside the service.

use std::fs;

use yepiao_election::participants::registrar::{PrivateList, Voters};
use yepiao_platform::files::{TEMP_PREFIX, folder_of, sync_folder};
use yepiao_platform::private::{portable_temp_file_in, portable_temp_folder_in, temp_file_in};

use super::confirm::confirm_value;
use super::files::{as_argument, as_utf8, cannot_write};
use super::terminal::wrap_prose;
use super::text::Chinese as _;
use super::vault::{self, NewVault, Vault};
use super::{passphrase, random};
use crate::cli::args::{group, optional_text, output_option, required_path};
use crate::cli::prelude::*;

/// The size limit for `voters.json`, enough for 200,000 voters.
const MAX_VOTERS_BYTES: u64 = 64 << 20;

const POINTS: &str = "points.json";
const PRIVATE: &str = "credentials.age";

pub(super) fn command(lang: Language) -> Command {
    // These values must come from the posted notice, because a forged voter list could point the
    // slips at any site.
    let notice_arguments = [
        option("weborigin", "URL").help(
            lang.pick("公告上印的网址；不写则在终端询问", "URL on the notice (prompts if omitted)"),
        ),
        option("uuid", "ID").help(lang.pick(
            "公开页网址中 /p/ 后的编号；不写则询问",
            "ID after /p/ in the URL (prompts if omitted)",
        )),
    ];

    group("credentials")
        .about(lang.pick(
            "制作投票资格码；在业主自己的电脑上用，不在服务器上用",
            "generate voters' credentials outside the service",
        ))
        .subcommand(
            Command::new("generate")
                .about(lang.pick(
                    "为名单上每一位制作资格码",
                    "generate a credential for each voter on the list",
                ))
                .arg(path_option("voters", "FILE").required(true).help(lang.pick(
                    "系统给出的名单 voters.json",
                    "voters.json, downloaded from the service",
                )))
                .arg(
                    path_option("out", "DIR")
                        .required(true)
                        .help(lang.pick("新文件夹，放制作结果", "a new folder for the output")),
                )
                .args(&notice_arguments)
                .arg(passphrase::argument(lang))
                .arg(vault::work_argument(lang)),
        )
        .subcommand(
            Command::new("slips")
                .about(lang.pick(
                    "取出要印的通知单（CSV 表格，含秘密，印完请删除）",
                    "export slips for printing (secret CSV; delete it afterwards)",
                ))
                .arg(path_option("private", "FILE").required(true).help(lang.pick(
                    "制作时留下的 credentials.age",
                    "the credentials.age file you generated",
                )))
                .arg(output_option(lang.pick("表格写到此文件", "write the CSV file here")))
                .args(&notice_arguments)
                .arg(passphrase::argument(lang)),
        )
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    match matches.subcommand() {
        Some(("generate", matches)) => generate(matches, lang),
        Some(("slips", matches)) => export_slips(matches, lang),
        _ => Ok(Exit::Good),
    }
}

/// Shows the site that the slips will link to and checks it against the posted notice. A slip that
/// links to an attacker's site would leak its credential.
fn confirm_against_notice(
    weborigin: &str,
    uuid: &str,
    matches: &ArgMatches,
    lang: Language,
) -> Result<bool, CommandError> {
    let weborigin = &printable(weborigin, 200);
    let uuid = &printable(uuid, 200);
    let text = lang.select([
        format!("通知单上的网址：\n  {weborigin}\n表决编号：\n  {uuid}\n请与张贴的公告和它的公开页逐字核对。\n"),
        format!("The slips link to:\n  {weborigin}\n\
             Poll ID:\n  {uuid}\n\
             Compare both with the posted notice and its public page.\n"),
    ]);
    print(&wrap_prose(&text), lang)?;

    let uuid_prompt = lang.pick(
        "表决编号（公开页网址中 /p/ 后面）: ",
        "Poll ID (after /p/ in the public page's URL): ",
    );
    let asked = [
        ("weborigin", weborigin, lang.pick("公告上的网址: ", "URL on the notice: ")),
        ("uuid", uuid, uuid_prompt),
    ];
    for (name, expected, prompt) in asked {
        let describe_mismatch = |entered: &str| {
            let normalised = entered.trim().trim_end_matches('/');
            // A notice may omit the scheme, which is always HTTPS.
            let same =
                normalised == expected || expected.strip_prefix("https://") == Some(normalised);
            (!same).then(|| {
                let entered = printable(entered, 200);
                lang.select([
                    format!(
                        "公告上是“{entered}”，名单里却是“{expected}”：请勿制作资格码，先问清楚"
                    ),
                    format!(
                        "the notice says {entered}, but the list says {expected}. Find out why \
                         before you make any slips"
                    ),
                ])
            })
        };
        let advice = lang.pick("请照公告写明", "copy the value from the notice and pass it with");
        let missing = format!("{advice} --{name}");
        if !confirm_value(optional_text(matches, name), prompt, &missing, describe_mismatch, lang)?
        {
            return Ok(false);
        }
    }
    Ok(true)
}

fn generate(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let list = required_path(matches, "voters")?;
    let folder = required_path(matches, "out")?;
    let bytes = as_utf8(vault::read_small(list, MAX_VOTERS_BYTES, lang)?);
    let voters = Voters::parse(bytes.trim_ascii()).map_err(|fault| fault.in_file(list, lang))?;
    vault::ensure_absent(folder, lang)?;
    if !confirm_against_notice(&voters.weborigin, &voters.uuid, matches, lang)? {
        return Ok(Exit::Invalid);
    }

    let private = folder.join(PRIVATE);
    let points = folder.join(POINTS);
    let passphrase = passphrase::choose(matches, &private, lang)?;
    let credentials = PrivateList::make(&voters, &mut random(lang)?);
    let text = credentials.to_json().map_err(|fault| CommandError(fault.say(lang)))?;

    // Derive the public credentials from the serialised list, so that they match what will be read
    // from the file later.
    let reloaded = PrivateList::parse(&text).map_err(|fault| CommandError(fault.say(lang)))?;
    let derived = reloaded.points().map_err(|fault| CommandError(fault.to_string()))?;
    let public = derived.to_bytes().map_err(|fault| CommandError(fault.say(lang)))?;

    // Write both files to a temporary folder and rename it, so that they appear atomically.
    let parent = folder_of(folder);
    let write_error = |error: std::io::Error| cannot_write(folder, &error, lang);
    let hidden = portable_temp_folder_in(parent, TEMP_PREFIX).map_err(write_error)?;
    let work = vault::work(matches, lang);
    NewVault::create(&hidden.path().join(PRIVATE), &text, &passphrase, work, lang)?.finish()?;
    // This file must open wherever the vault beside it does.
    vault::write_new(&hidden.path().join(POINTS), &public, portable_temp_file_in, lang)?;
    vault::ensure_absent(folder, lang)?;
    fs::rename(hidden.path(), folder).map_err(write_error)?;
    // The folder has been renamed, so there is nothing to clean up.
    let _ = hidden.keep();
    sync_folder(parent).map_err(write_error)?;

    let count = credentials.len();
    let argument = as_argument(&private);
    let private = shown(&private);
    let points = shown(&points);
    let text = lang.select([
        format!(
            "做好了 {count} 个投票资格码，已读回核对。\n\
             {points}：请交回系统，不要给别人：它说明哪张选票是谁的（打不开选票）。\n\
             {private}：全部资格码，用口令加密，自己保管。谁打得开它，谁就能替所有人投票。\n\
             要印通知单时运行：yepiao credentials slips --private {argument} --out 通知单.csv\n"
        ),
        format!(
            "Generated and verified {count} credentials.\n\
             {points}: upload this to the service, and share it with nobody else. It links \
             ballots to voters, but cannot decrypt them.\n\
             {private}: keep this safe. It contains every credential, encrypted with your \
             passphrase. Anyone who can open it can vote as any owner.\n\
             To print the slips, run: yepiao credentials slips --private {argument} --out \
             slips.csv\n"
        ),
    ]);
    print(&wrap_prose(&text), lang)?;
    Ok(Exit::Good)
}

fn export_slips(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let private = required_path(matches, "private")?;
    let out = required_path(matches, "out")?;
    vault::ensure_absent(out, lang)?;

    let passphrase = passphrase::ask(matches, private, lang)?;
    let (_vault, plaintext) = Vault::open(private, passphrase, lang)?;
    let list = PrivateList::parse(&plaintext).map_err(|fault| fault.in_file(private, lang))?;

    if !confirm_against_notice(list.weborigin(), list.uuid(), matches, lang)? {
        return Ok(Exit::Invalid);
    }
    vault::write_new(out, list.slips().as_bytes(), temp_file_in, lang)?;

    let count = list.len();
    let out = shown(out);
    let text = lang.select([
        format!("{out}：{count} 张通知单，没有加密。印完请立即删除，不要用微信或邮件发送。\n"),
        format!(
            "{out}: {count} slips, not encrypted. Delete the file as soon as they are \
             printed, and never send it by chat or email.\n"
        ),
    ]);
    print(&wrap_prose(&text), lang)?;
    Ok(Exit::Good)
}
