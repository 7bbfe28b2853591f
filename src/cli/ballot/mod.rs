//! `yepiao ballot`: makes and checks single ballots, offline.

mod check;
mod make;

#[cfg(feature = "service")]
pub(super) use make::read_choices;
use yepiao_election::archive::{Payload, Reader};
use yepiao_election::credential::CredentialList;
use yepiao_election::parameters::Election;

use super::files;
use super::text::Chinese as _;
use super::verify::{FileError, Input};
use crate::cli::args::{group, optional_path};
use crate::cli::prelude::*;

pub(super) fn command(lang: Language) -> Command {
    group("ballot")
        .about(lang.pick("制作或检查一张选票", "make or check a single ballot"))
        .subcommand(make::command(lang))
        .subcommand(check::command(lang))
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    match matches.subcommand() {
        Some(("make", matches)) => make::run(matches, lang),
        Some(("check", matches)) => check::run(matches, lang),
        _ => Ok(Exit::Good),
    }
}

/// `--election`: a `.bel` archive or an `election.json`.
fn election_argument(lang: Language) -> Arg {
    path_option("election", "FILE")
        .required(true)
        .help(lang.pick("选举文件 .bel 或 election.json", "a .bel archive or election.json"))
}

/// The size limit for `election.json`.
const MAX_ELECTION_BYTES: usize = 16 << 20;

/// Reads the election, and the published credentials if the file is an archive. Only the archive's
/// Setup event is read.
fn election(
    matches: &ArgMatches,
    lang: Language,
) -> Result<(Election, Option<CredentialList>), CommandError> {
    let path = optional_path(matches, "election").unwrap_or(Path::new("-"));
    let unusable = |fault: &str| CommandError::at(path, fault);
    let parse = |bytes: &[u8]| Election::parse(bytes).map_err(|fault| unusable(&fault.say(lang)));
    if path.as_os_str() == "-" {
        return Ok((parse(&files::read(path, lang)?)?, None));
    }

    let obstacle = |obstacle: FileError| CommandError(obstacle.line(path, lang));
    let mut input = Input::open(path).map_err(obstacle)?;
    if !input.is_archive {
        return Ok((parse(&input.beginning(MAX_ELECTION_BYTES).map_err(obstacle)?)?, None));
    }

    let setup = Reader::new(input.read().map_err(obstacle)?).next();
    let fault = setup.as_ref().and_then(|entry| entry.faults.first()).cloned();
    match (fault, setup.and_then(|entry| entry.content).map(|content| content.payload)) {
        (
            None,
            Some(Payload::Setup {
                election: Some(election), credentials: Some(credentials), ..
            }),
        ) => {
            let (credentials, faults) = CredentialList::parse(&credentials);
            match faults.first() {
                Some(fault) => Err(unusable(&fault.say(lang))),
                None => Ok((parse(&election)?, Some(credentials))),
            }
        }
        (Some(fault), _) => Err(unusable(&fault.say(lang))),
        (None, _) => Err(unusable(
            lang.pick("文件开头没有选举设定", "the archive does not begin with a Setup"),
        )),
    }
}
