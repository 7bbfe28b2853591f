//! `yepiao ballot make`: makes a ballot from a voter's credential and choices.

use std::io::Write as _;

use yepiao_crypto::group::Point;
use yepiao_crypto::seed::Seed;
use yepiao_election::ballot::hints::Hints;
use yepiao_election::ballot::make::{Sealer, Selection};
use yepiao_election::ballot::tracker;
use yepiao_election::credential::PrivateCredential;
use yepiao_election::json;
use yepiao_election::parameters::Question;

use super::{election, election_argument};
use crate::cli::args::optional_path;
use crate::cli::files;
use crate::cli::prelude::*;
use crate::cli::text::Chinese as _;

pub(super) fn command(lang: Language) -> Command {
    Command::new("make")
        .about(lang.pick(
            "用投票资格码和选择制作一张加密并签名的选票",
            "make an encrypted, signed ballot from a credential and choices",
        ))
        .long_about(lang.pick(
            "用投票资格码和选择制作一张加密并签名的选票。\n\
             选择是 JSON：每个问题一个数组，每个答案 0 或 1；可投空白票的问题，第一个数表示“空白”。例如 [[0,1,0],[1,0,0]]。\n\
             资格码和选择是秘密，只从文件或标准输入（-）读取，不写在命令行上。查票码写到标准错误。",
            "Makes an encrypted, signed ballot from a private credential and choices.\n\
             The choices are JSON: one array per question, with 0 or 1 for each answer. If a \
             blank vote is allowed, the first number means “blank”. For example \
             [[0,1,0],[1,0,0]].\n\
             The credential and choices are secret, so they are read from files or standard \
             input (-), never from the command line. The tracker goes to standard error.",
        ))
        .arg(election_argument(lang))
        .arg(path_option("credential", "FILE").required(true).help(lang.pick(
            "写有投票资格码的文件；- 为标准输入",
            "file with the private credential; - for standard input",
        )))
        .arg(path_option("choices", "FILE").required(true).help(
            lang.pick(
                "写有选择的文件；- 为标准输入",
                "file with the choices; - for standard input",
            ),
        ))
        .arg(path_option("out", "FILE").help(lang.pick(
            "选票写到此文件；默认写到标准输出",
            "write the ballot here (default: standard output)",
        )))
        .arg(path_option("hints", "FILE").help(lang.pick(
            "另把加速核验的提示写到此文件",
            "also write hints to this file, to speed up verification",
        )))
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let (election, credentials) = election(matches, lang)?;
    let credential_path = optional_path(matches, "credential").unwrap_or(Path::new("-"));
    let choices_path = optional_path(matches, "choices").unwrap_or(Path::new("-"));

    let credential = files::read_text(credential_path, lang)?;
    let credential = PrivateCredential::parse(&credential).map_err(|_| {
        let what = lang.pick(
            "不是投票资格码：应为 5、6、5、6 位字母或数字，中间用 - 连接",
            "not a credential: expected groups of 5, 6, 5 and 6 letters or digits, separated by dashes",
        );
        CommandError::at(credential_path, what)
    })?;
    let secret = credential.secret(&election.parameters().uuid);
    let point = Point::generator_times(&secret);
    if credentials.is_some_and(|list| list.find(&point.encode()).is_none()) {
        let what = lang.pick(
            "这个资格码不在本次表决的名单上",
            "the credential is not on this election's list",
        );
        return Err(CommandError::at(credential_path, what));
    }

    let selections = read_choices(choices_path, &election.parameters().questions, lang)?;

    let mut rng = crate::cli::random(lang)?;
    let sealed = Sealer::new(&election)
        .seal(&point, &selections, Seed::random(&mut rng))
        .map_err(|fault| fault.in_file(choices_path, lang))?;
    let ballot = sealed.sign(&secret, &mut rng).and_then(|ballot| json::to_canonical(&ballot));
    let ballot = ballot.map_err(|fault| CommandError(fault.say(lang)))?;

    // Write all files before moving any into place, so that a write error leaves no partial output.
    let mut files = Vec::new();
    if let Some(path) = optional_path(matches, "hints") {
        let hints =
            Hints::of_ballot(&election, &ballot).map_err(|fault| CommandError(fault.say(lang)))?;
        files.push(files::NewFile::with_content(path, hints.to_text().as_bytes(), lang)?);
    }
    match optional_path(matches, "out") {
        Some(path) => files.push(files::NewFile::with_content(path, &ballot, lang)?),
        // No trailing newline, because any extra byte would make it a different ballot.
        None => std::io::stdout()
            .lock()
            .write_all(&ballot)
            .map_err(|error| CommandError(error.to_string()))?,
    }
    files.into_iter().try_for_each(files::NewFile::finish)?;

    print_error(&format!("{}: {}", lang.pick("查票码", "tracker"), tracker(&ballot)));
    Ok(Exit::Good)
}

pub(in crate::cli) fn read_choices(
    path: &Path,
    questions: &[Question],
    lang: Language,
) -> Result<Vec<Selection>, CommandError> {
    let format = lang.pick(
        "不是每个问题一个 0/1 数组的 JSON。可以弃权的问题，数组开头多一位表示弃权；这一位是 1，其余都要是 0",
        "expected JSON with an array of 0s and 1s for each question. If a question allows a blank vote, \
         an extra first entry stands for that, and excludes the others",
    );
    parse_choices(&files::read_text(path, lang)?, questions)
        .ok_or_else(|| CommandError::at(path, format))
}

/// Parses one row of zeros and ones per question. If the question allows blank votes, the first
/// value is the blank flag.
fn parse_choices(text: &str, questions: &[Question]) -> Option<Vec<Selection>> {
    let rows: Zeroizing<Vec<Vec<u8>>> = Zeroizing::new(serde_json::from_str(text).ok()?);
    if rows.len() != questions.len() || rows.iter().flatten().any(|mark| *mark > 1) {
        return None;
    }

    let selection = |(row, question): (&Vec<u8>, &Question)| {
        let (blank, marks) =
            if question.allows_blank() { row.split_first()? } else { (&0, row.as_slice()) };
        let marks: Vec<bool> = marks.iter().map(|mark| *mark == 1).collect();
        match (blank, marks.iter().any(|mark| *mark)) {
            (1, true) => None,
            (1, false) => Some(Selection::Blank),
            _ => Some(Selection::Answers(marks)),
        }
    };
    rows.iter().zip(questions).map(selection).collect()
}
