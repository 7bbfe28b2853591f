//! `yepiao ballot check`: checks whether a ballot would be accepted.

use yepiao_election::ballot::check::check;
use yepiao_election::ballot::hints::{HintedBallot, check_batch};
use yepiao_election::ballot::tracker;
use yepiao_election::credential::CredentialList;

use super::{election, election_argument};
use crate::cli::args::{optional_path, path_argument};
use crate::cli::files;
use crate::cli::prelude::*;
use crate::cli::text::Chinese as _;

pub(super) fn command(lang: Language) -> Command {
    Command::new("check")
        .about(lang.pick(
            "检查一张选票：格式、证明、签名、是否在名单上",
            "check a ballot's format, proofs, signature and credential",
        ))
        .arg(election_argument(lang))
        .arg(path_option("hints", "FILE").help(lang.pick(
            "同时检查这些提示是否可用",
            "also check that the verification hints in this file are usable",
        )))
        .arg(
            path_argument("ballot", "BALLOT")
                .required(true)
                .help(lang.pick("选票文件；- 为标准输入", "the ballot file; - for standard input")),
        )
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let (election, credentials) = election(matches, lang)?;
    let ballot_path = optional_path(matches, "ballot").unwrap_or(Path::new("-"));
    let ballot = files::read(ballot_path, lang)?;

    let mut hinted_verdict = None;
    if let Some(path) = optional_path(matches, "hints") {
        let hints = files::read_text(path, lang)?;
        let batch = [HintedBallot { ballot: &ballot, hints: &hints }];
        let mut rng = crate::cli::random(lang)?;
        hinted_verdict = check_batch(&election, &CredentialList::default(), &batch, &mut rng).pop();

        if let Some(Err(fault)) = hinted_verdict.as_ref().map(|verdict| &verdict.hints) {
            let what = lang.pick("提示不可用", "the hints cannot be used");
            print_error(&format!("{}: {what}: {}", shown(path), fault.say(lang)));
        }
    }
    let verdict = hinted_verdict.map_or_else(|| check(&election, &ballot), |hinted| hinted.ballot);

    let fault = match verdict {
        Err(fault) => Some(fault.say(lang)),
        Ok(checked) => credentials
            .is_some_and(|list| list.find(&checked.credential).is_none())
            .then(|| lang.pick("资格码不在名单上", "the credential is not listed").to_owned()),
    };
    if let Some(fault) = fault {
        let what = lang.pick("选票无效", "the ballot is not valid");
        print_error(&format!("{}: {what}: {fault}", shown(ballot_path)));
        return Ok(Exit::Invalid);
    }

    let valid = lang.pick("选票有效，查票码", "the ballot is valid, tracker");
    print(&format!("{valid}: {}\n", tracker(&ballot)), lang)?;
    Ok(Exit::Good)
}
