//! `yepiao simulate`: runs a whole election through the real code, for experiments, tests and
//! benchmarks.
//!
//! One process holds the keys of all trustees and voters, so this must never be used for a real
//! vote. The votes are also counted in plaintext and compared with the decrypted totals.
//!
//! It does not use the demo's script, which drives a running service. The standalone verifier has
//! no service, and the same seed must give the same files.

mod community;
mod election;
mod error;
pub(super) mod paper;
mod schedule;
mod source;
mod trustees;

use chacha20::ChaCha20Rng;
use clap::value_parser;
use election::{Outputs, check_record_size, hold};
use rand_core::{Rng as _, SeedableRng as _};
use yepiao_election::archive::Timestamp;
use yepiao_election::participants::ceremony::Shape;
use yepiao_election::trustees::Item;

use super::files;
use super::files::{NewFile, cannot_write, create_folder};
use super::text::Chinese as _;
use crate::cli::prelude::*;

/// The parameters of a simulation.
#[derive(Default)]
struct Plan {
    /// The number of voters on the roll.
    voters: u32,
    candidates: u32,
    seats: u32,
    matters: u32,
    trustees: u32,
    /// The number of trustees needed to decrypt. If all are needed, each gets an individual key.
    threshold: u32,
    /// The number of voters who vote on paper.
    papers: u32,
    /// The number of ballots to void.
    voids: u32,
    /// The number of voters who vote again, excluding those whose ballot was voided.
    revotes: u32,
    /// The public keys of external trustees. If set, the simulation stops when voting closes and
    /// leaves decryption to them.
    trustee_list: Option<Vec<Item>>,
}

/// The timestamp of seeded archives (2026-01-01T00:00:00Z), fixed so that they are reproducible.
const SEEDED_TIME: u64 = 1_767_225_600;

const DEFAULT_SEATS: u32 = 5;

pub(super) fn command(lang: Language) -> Command {
    let number = |name, range: std::ops::RangeInclusive<i64>| {
        option(name, "N").value_parser(value_parser!(u32).range(range))
    };
    Command::new("simulate")
        .about(
            lang.pick("用真实代码模拟一次完整的表决", "simulate an election and write its record"),
        )
        .arg(
            number("voters", 1..=50_000)
                .default_value("200")
                .help(lang.pick("表决权人数", "voters on the roll")),
        )
        .arg(
            number("candidates", 0..=99).default_value("9").help(
                lang.pick("候选人数；0 表示没有选举", "number of candidates; 0 for no election"),
            ),
        )
        .arg(number("seats", 0..=11).help(lang.pick(
            "应选人数，也是最多可选人数；默认 5，不超过候选人数",
            "seats, and the maximum choices per voter (default: up to 5)",
        )))
        .arg(
            number("matters", 0..=50)
                .default_value("3")
                .help(lang.pick("同意/反对/弃权的事项数", "number of yes/no/abstain proposals")),
        )
        .arg(
            option("trustees", "T-of-N").default_value("3-of-5").value_parser(parse_trustees).help(
                lang.pick(
                    "钥匙保管人：N 人中需 T 人，T 要超过一半",
                    "require T of N trustees; T must be more than half",
                ),
            ),
        )
        .arg(path_option("trustee-list", "FILE").conflicts_with("trustees").help(lang.pick(
            "别人的公钥名单；档案只到封票，由他们开票",
            "external trustees' public keys; stops before decryption",
        )))
        .arg(number("paper", 0..=50_000).help(lang.pick(
            "用纸质选票的人数；默认二十分之一",
            "voters who use paper ballots (default: 5%)",
        )))
        .arg(
            number("voids", 0..=50_000)
                .help(lang.pick("作废的选票数；默认五十分之一", "ballots to void (default: 2%)")),
        )
        .arg(
            number("revotes", 0..=50_000)
                .help(lang.pick("改投的人数；默认没有", "voters who vote again (default: none)")),
        )
        .arg(path_option("out", "DIR").default_value("simulation").help(lang.pick(
            "存放 record.zip、people.bel、area.bel 和 expected.json 的文件夹",
            "folder for record.zip, people.bel, area.bel and expected.json",
        )))
        .arg(
            option("seed", "TEXT")
                .help(lang.pick("相同的种子得到相同的文件", "the same seed gives the same files")),
        )
}

/// Parses `3-of-5` as `(3, 5)`. The error message is not localised.
fn parse_trustees(text: &str) -> Result<(u32, u32), String> {
    let numbers =
        text.split_once("-of-").and_then(|(t, n)| Some((t.parse().ok()?, n.parse().ok()?)));
    match numbers {
        Some((threshold, size)) if 0 < threshold && threshold <= size && size <= 99 => {
            Ok((threshold, size))
        }
        _ => Err("T-of-N, 1 <= T <= N <= 99".into()),
    }
}

/// Reads `--trustee-list`. Any whitespace is accepted, because people assemble the file by hand.
fn read_trustees(path: &Path, lang: Language) -> Result<Vec<Item>, CommandError> {
    serde_json::from_slice(&files::as_utf8(files::read(path, lang)?)).map_err(|error| {
        let what = lang.pick(
            "不是保管人公钥的列表：[第一个文件的内容,第二个文件的内容]",
            "not a list of trustees' public keys; expected a JSON array of the key files' contents",
        );
        CommandError(format!("{}: {what} ({}:{})", shown(path), error.line(), error.column()))
    })
}

fn plan(matches: &ArgMatches, lang: Language) -> Result<Plan, CommandError> {
    let refuse = |zh, en| Err(CommandError::new(lang.pick(zh, en)));
    let number = |name| matches.get_one::<u32>(name).copied();
    let voters = number("voters").unwrap_or_default();
    let candidates = number("candidates").unwrap_or_default();
    let (threshold, trustees) = match matches.get_one::<(u32, u32)>("trustees") {
        Some(shape) if !matches.contains_id("trustee-list") => *shape,
        _ => (1, 1),
    };
    let trustee_file = matches.get_one::<PathBuf>("trustee-list");
    let plan = Plan {
        voters,
        candidates,
        seats: number("seats").unwrap_or(candidates.min(DEFAULT_SEATS)),
        matters: number("matters").unwrap_or_default(),
        trustees,
        threshold,
        papers: number("paper").unwrap_or(voters.div_euclid(20)),
        voids: number("voids").unwrap_or(voters.div_euclid(50)),
        revotes: number("revotes").unwrap_or_default(),
        trustee_list: trustee_file.map(|path| read_trustees(path, lang)).transpose()?,
    };

    if threshold < trustees
        && Shape::new(usize::try_from(trustees).unwrap_or(usize::MAX), threshold).is_err()
    {
        return refuse(
            "--trustees: T 要超过 N 的一半，否则两组人可以各自解密；例如 3-of-5",
            "--trustees: T must be more than half of N (for example 3-of-5), or two groups could \
             decrypt independently",
        );
    }
    if plan.candidates == 0 && plan.matters == 0 {
        return refuse(
            "没有候选人也没有事项，无可表决",
            "there are no candidates or proposals, so there is nothing to vote on",
        );
    }
    if plan.candidates > 0 && !(1..=plan.candidates).contains(&plan.seats) {
        return refuse(
            "--seats: 至少 1，不超过候选人数",
            "--seats: must be between 1 and the number of candidates",
        );
    }
    let busy = [plan.papers, plan.voids, plan.revotes].into_iter().fold(0, u32::saturating_add);
    if busy > voters {
        return refuse(
            "--paper、--voids、--revotes: 合计超过了人数",
            "--paper, --voids, --revotes: their sum exceeds the number of voters",
        );
    }

    Ok(plan)
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let plan = plan(matches, lang)?;
    let (mut rng, time) = match matches.get_one::<String>("seed") {
        Some(seed) => (
            ChaCha20Rng::from_seed(Digest::of(format!("yepiao/simulate/v1|{seed}").as_bytes()).0),
            SEEDED_TIME,
        ),
        None => (super::random(lang)?, super::unix_seconds(lang)?),
    };
    let time = Timestamp::new(time).ok_or_else(|| super::clock_error(lang))?;

    let folder = matches.get_one::<PathBuf>("out").map_or(Path::new("."), |path| path.as_path());
    let failed = |fault: error::SimulationError| fault.in_file(folder, lang);
    check_record_size(&plan).map_err(failed)?;
    create_folder(folder, lang)?;

    let paths =
        ["people.bel", "area.bel", "expected.json", "record.zip"].map(|name| folder.join(name));
    let [people_path, area_path, expected_path, record_path] = &paths;
    let mut people = NewFile::create(people_path, lang)?;
    let mut area = NewFile::create(area_path, lang)?;
    let mut expected = NewFile::create(expected_path, lang)?;
    let mut record = NewFile::create(record_path, lang)?;
    // This anonymous file is deleted automatically.
    let mut cast =
        tempfile::tempfile_in(folder).map_err(|error| cannot_write(folder, &error, lang))?;

    let mut seed = [0; 32];
    rng.fill_bytes(&mut seed);
    let outputs = Outputs {
        people: people.file(),
        area: area.file(),
        cast: &mut cast,
        record: record.file(),
    };
    let outcome = hold(&plan, seed, time, outputs, lang).map_err(failed)?;

    let json = serde_json::json!({ "people": outcome.people, "area": outcome.area });
    std::io::Write::write_all(expected.file(), format!("{json}\n").as_bytes())
        .map_err(|error| cannot_write(expected_path, &error, lang))?;
    for file in [people, area, expected, record] {
        file.finish()?;
    }

    for path in [people_path, area_path, record_path] {
        print(&format!("{}\n", shown(path)), lang)?;
    }
    Ok(Exit::Good)
}
