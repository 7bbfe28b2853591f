//! `yepiao trustee ceremony`: generates a joint key among several trustees.
//!
//! Each trustee runs the same command repeatedly. The files in the folder determine the next step.

use clap::value_parser;
use yepiao_election::participants::ceremony::Shape;
use yepiao_election::participants::custody::{Custody, Progress, SeatFault, Step, Table};

use super::key::Key;
use super::key_argument;
use crate::cli::args::required_path;
use crate::cli::files::NewFile;
use crate::cli::prelude::*;
use crate::cli::terminal::wrap_prose;
use crate::cli::text::Chinese as _;
use crate::cli::{passphrase, random, vault};

/// The size limit for a message. A polynomial for 255 members takes 400 kB.
const MAX_MESSAGE_BYTES: u64 = 1 << 20;
/// The size limit for a joint key. The certificates, polynomials and keys of 255 members take less
/// than 3 MB.
const MAX_JOINT_KEY_BYTES: u64 = 16 << 20;

pub(super) fn command(lang: Language) -> Command {
    let number = |name| option(name, "N").value_parser(value_parser!(u32).range(1..=255));
    let about = lang.pick(
        "几个人共管一把钥匙：每个人反复运行同一条命令，直到做好",
        "create a joint key; each member reruns this until it is done",
    );
    let long = lang.pick(
        "几个人共管一把钥匙，超过半数的人到场才能开票。\n\
         每人第一次运行时写明自己的号数、总人数和开票所需人数，例如：\n\
         \x20 yepiao trustee ceremony --key 钥匙 --folder 文件夹 \\\n\
         \x20   --member 2 --members 3 --threshold 2\n\
         程序在文件夹里放一个文件；请发给其他成员，把收到的文件也放进去，再运行：\n\
         \x20 yepiao trustee ceremony --key 钥匙 --folder 文件夹\n\
         一共三轮。每收到一份都先核对；谁的不对，程序会说是第几号成员。",
        "Several people share one key. More than half of them are needed to decrypt\n\
         the totals. On the first run, give your member number, the number of members\n\
         and the threshold:\n\
         \x20 yepiao trustee ceremony --key my.key --folder shared \\\n\
         \x20   --member 2 --members 3 --threshold 2\n\
         This writes a file to the folder. Send it to the other members, add their\n\
         files to the folder, and run:\n\
         \x20 yepiao trustee ceremony --key my.key --folder shared\n\
         There are three rounds. Every message is checked before it is used. If one is\n\
         invalid, the error names its sender.",
    );
    Command::new("ceremony")
        .about(about)
        .long_about(long)
        .arg(key_argument(lang))
        .arg(
            path_option("folder", "DIR").required(true).help(
                lang.pick("大家的文件放在这个文件夹里", "the folder with all members' messages"),
            ),
        )
        .arg(
            number("member")
                .requires_all(["members", "threshold"])
                .help(lang.pick("第一次：自己是第几号成员", "first run: your member number")),
        )
        .arg(
            number("members")
                .requires("member")
                .help(lang.pick("第一次：一共几个成员", "first run: the number of members")),
        )
        .arg(number("threshold").requires("member").help(lang.pick(
            "第一次：开票要几个人，须超过一半",
            "first run: members needed (more than half)",
        )))
        .arg(passphrase::argument(lang))
        .arg(vault::work_argument(lang))
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let key_path = required_path(matches, "key")?;
    let folder = required_path(matches, "folder")?;
    let new_member = matches.get_one::<u32>("member");
    if new_member.is_none() && !key_path.exists() {
        let text = lang.pick(
            "没有这个钥匙文件；第一次运行要写 --member、--members 和 --threshold",
            "there is no such key file; on the first run, pass --member, --members and --threshold",
        );
        return Err(CommandError::at(key_path, text));
    }
    if !folder.is_dir() {
        let text =
            lang.pick("没有这个文件夹；请先建好", "there is no such folder; create it first");
        return Err(CommandError::at(folder, text));
    }

    let seat = new_member.map(|member| read_seat(matches, *member, lang)).transpose()?;
    let mut key = match seat {
        Some(seat) if !key_path.exists() => begin(matches, key_path, seat, lang)?,
        _ => Key::open(key_path, matches, lang)?,
    };
    let Some((index, shape)) = key.custody.seat() else {
        let text = lang
            .pick("这是一人一把的钥匙，不是共管钥匙", "this is an individual key, not a joint key");
        return Err(CommandError::at(key_path, text));
    };

    // A key can sign only one poll, so a first run must never pick up one that is spent.
    if seat.is_some() && key.custody.locked_to().is_some() {
        let text = lang.pick(
            "这把钥匙已经用于一次表决；新的表决请另起一个文件名，并换一个文件夹",
            "this key was used for a poll; for a new one, choose another name and folder",
        );
        return Err(CommandError::at(key_path, text));
    }
    if seat.is_some_and(|seat| seat != (index, shape)) {
        let text = lang.pick(
            "这把钥匙第一次运行时的 --member、--members 或 --threshold 与这次不同；请去掉它们，或者另起一个文件名",
            "this key was made with another --member, --members or --threshold; omit them, or choose \
             another name",
        );
        return Err(CommandError::at(key_path, text));
    }

    let table = read_message_table(folder, shape.members(), lang)?;
    let advanced = key.custody.advance(&table, &mut random(lang)?);
    let Some(advanced) = advanced else { return Ok(Exit::Good) };
    let progress = advanced.map_err(|fault| member_error(folder, &fault, lang))?;

    // Save the new secrets before publishing anything, so that an interrupted member can resume.
    if progress.changed {
        key.save()?;
    }
    for (step, message) in &progress.publish {
        NewFile::with_content(&folder.join(file_name(*step, index)), message.as_bytes(), lang)?
            .finish()?;
    }
    if let Some(joint) = &progress.joint {
        publish_joint(&folder.join(JOINT), joint, lang)?;
    }

    print(&wrap_prose(&describe_progress(&progress, index, shape, folder, lang)), lang)?;
    Ok(Exit::Good)
}

/// Returns the member's number and the size of the group.
fn read_seat(
    matches: &ArgMatches,
    member: u32,
    lang: Language,
) -> Result<(usize, Shape), CommandError> {
    let number = |name: &str| matches.get_one::<u32>(name).copied().unwrap_or_default();
    let count = |number: u32| usize::try_from(number).unwrap_or_default();
    let shape = Shape::new(count(number("members")), number("threshold"))
        .map_err(|fault| CommandError(format!("--members, --threshold: {}", fault.say(lang))))?;
    Ok((count(member), shape))
}

/// Creates the member's key file on the first run.
fn begin<'p>(
    matches: &ArgMatches,
    key_path: &'p Path,
    (member, shape): (usize, Shape),
    lang: Language,
) -> Result<Key<'p>, CommandError> {
    vault::ensure_absent(key_path, lang)?;
    let custody = Custody::member("", shape, member, &mut random(lang)?);
    let custody =
        custody.map_err(|fault| CommandError(format!("--member: {}", fault.say(lang))))?;
    Key::begin(key_path, &custody, matches, lang)
}

const JOINT: &str = "joint-key.json";

fn file_name(step: Step, member: usize) -> String {
    let word = match step {
        Step::Certificate => "certificate",
        Step::Polynomial => "polynomial",
        Step::Key => "key",
    };
    format!("{}-{word}-{member}.json", step.number())
}

/// Reads the messages in the folder, ignoring any trailing newline added by an editor or mail
/// client.
fn read_message_table(
    folder: &Path,
    members: usize,
    lang: Language,
) -> Result<Table, CommandError> {
    let mut table = Table::default();
    for step in Step::ALL {
        for member in 1..=members {
            let path: PathBuf = folder.join(file_name(step, member));
            if path.exists() {
                let message =
                    crate::cli::files::as_utf8(vault::read_small(&path, MAX_MESSAGE_BYTES, lang)?);
                table.put(step, member, message.trim_ascii_end().to_vec());
            }
        }
    }
    Ok(table)
}

/// Writes the joint key. All members compute the same key, so an existing file that differs is
/// reported and never overwritten.
fn publish_joint(path: &Path, joint: &[u8], lang: Language) -> Result<(), CommandError> {
    if !path.exists() {
        return NewFile::with_content(path, joint, lang)?.finish();
    }
    if vault::read_small(path, MAX_JOINT_KEY_BYTES, lang)?.trim_ascii_end() == joint {
        return Ok(());
    }
    let text = lang.pick(
        "与大家做出的共管钥匙不同；请移走它，再运行一次",
        "does not match the joint key from this ceremony; move it elsewhere and try again",
    );
    Err(CommandError::at(path, text))
}

fn member_error(folder: &Path, fault: &SeatFault, lang: Language) -> CommandError {
    let advice = lang.pick(
        "请当面或打电话问那位成员，换一份新的文件；问清楚以前不要再做下去",
        "ask that member in person or by telephone for a new file, and do not continue until you \
         know what went wrong",
    );
    CommandError(format!("{}: {}; {advice}", shown(folder), fault.say(lang)))
}

/// Describes the progress of the ceremony and what the member should do next.
fn describe_progress(
    progress: &Progress,
    index: usize,
    shape: Shape,
    folder: &Path,
    lang: Language,
) -> String {
    let members = shape.members();
    let threshold = shape.threshold();
    let place = shown(folder);
    let mut text = lang.select([
        format!("您是第 {index} 号成员，共 {members} 人，开票要 {threshold} 人。\n"),
        format!(
            "You are member {index} of {members}; {threshold} are needed to decrypt the \
             totals.\n"
        ),
    ]);

    for (step, _) in &progress.publish {
        let name = file_name(*step, index);
        text.push_str(&lang.select([
            format!("第 {} 轮：写好了 {name}，请发给其他每一位成员。\n", step.number()),
            format!("Round {}: {name} is ready; send it to every other member.\n", step.number()),
        ]));
    }

    if let Some(certificates) = &progress.certificates {
        let code = certificates.spoken();
        text.push_str(&lang.select([
            format!("与其他成员通电话，核对这些数字，人人都应相同：\n  {code}\n"),
            format!(
                "Read these digits to the other members by phone. They must match:\n  {code}\n"
            ),
        ]));
    }

    if let Some((step, missing)) = &progress.missing {
        let names = missing.iter().map(|member| file_name(*step, *member)).collect::<Vec<_>>();
        text.push_str(&lang.select([
            format!("{place} 里还缺：{}。\n收齐以后，再运行同一条命令。\n", names.join("、")),
            format!(
                "Still missing from {place}: {}.\n\
                 Once you have them, run the same command again.\n",
                names.join(", ")
            ),
        ]));
    }

    if progress.joint.is_some() {
        text.push_str(&lang.select([
            format!(
                "共管钥匙做好了：{JOINT}，请交给主持人，它是公开的。\n\
                 等其他成员的程序也说做好了，才算完成。自己的钥匙文件和口令保管好，开票时要用。\n"
            ),
            format!(
                "The joint key is ready: {JOINT}. Give it to the organiser; it is public.\n\
                 The ceremony is complete once every member sees this message. Keep your key \
                 file and passphrase for decryption.\n"
            ),
        ]));
    }
    text
}
