//! `yepiao vote LINK`: votes on the command line, through the same API as the voting page.
//!
//! Reads the slip's link, proves the credential, passes the second factor, encrypts and signs the
//! ballot on this machine, casts it, and verifies the receipt. If the slip was used already, it
//! fetches the receipt of the last ballot, which may have been lost with the connection or the
//! machine.

mod ask;
mod cast;
pub(super) mod link;
mod report;
pub(super) mod session;

use chacha20::ChaCha20Rng;
use link::Link;
use report::{Outcome, Status, VoteError};
use serde_json::{Value, json};
use session::Voter;
use yepiao_crypto::group::{Point, Scalar};
use yepiao_crypto::seed::Seed;
use yepiao_election::ballot::hints::Hints;
use yepiao_election::ballot::make::{Sealer, Selection};
use yepiao_election::ballot::tracker;
use yepiao_election::credential::CredentialList;
use yepiao_election::json::to_canonical;
use yepiao_election::log::opening::Opening;
use yepiao_election::parameters::Election;

use super::ballot::read_choices;
use super::client::Client;
use super::files::NewFile;
use super::text::Chinese as _;
use super::{random, vault};
use crate::cli::args::optional_path;
use crate::cli::prelude::*;

pub(super) fn command(lang: Language) -> Command {
    Command::new("vote")
        .about(lang.pick("用投票通知单上的链接投票", "vote using the link on a voting slip"))
        .long_about(lang.pick(
            "用投票通知单上的链接投票：证明投票资格、确认身份、在本机加密并签名、投出，再核验回执。\n\
             链接是秘密；写 - 则从标准输入的第一行读取，不留在命令历史里。\n\
             中途断了，用同一个链接再运行一次：票已经收下的，会取回回执；没有收下的，可以重新投。",
            "Votes using the link on a voting slip. The command proves your credential, confirms \
             your identity, encrypts and signs the ballot locally, casts it and verifies the \
             receipt.\n\
             The link is secret. Pass - to read it from the first line of standard input and \
             keep it out of your shell history.\n\
             If you are interrupted, run it again with the same link. You will get your receipt \
             if the ballot was accepted, or can vote if it was not.",
        ))
        .arg(Arg::new("link").value_name("LINK").required(true).help(
            lang.pick("通知单上的链接；- 为标准输入", "the slip's link; - for standard input"),
        ))
        .arg(path_option("choices", "FILE").help(lang.pick(
            "写有选择的文件（格式同 ballot make）；默认逐题询问",
            "file with the choices, as for ballot make (default: prompt for each question)",
        )))
        .arg(
            path_option("receipt", "FILE")
                .help(lang.pick("回执写到此文件", "write the receipt here")),
        )
        .arg(flag("json").help(lang.pick(
            "把结果输出为一行 JSON；提问仍写到标准错误",
            "print the outcome as one line of JSON; prompts go to standard error",
        )))
        .arg(flag("lost-receipt").help(lang.pick(
            "不投票，只取回用这张通知单投过的选票的回执",
            "fetch the receipt for a ballot already cast with this slip, without voting",
        )))
        .arg(option("server", "URL").help(lang.pick(
            "连接到此地址，而不是链接里的网址",
            "connect here instead of to the link's address",
        )))
        .arg(path_option("key-file", "FILE").conflicts_with_all(["witness", "official"]).help(
            lang.pick(
                "用已通过的业主登记的 key 确认身份，不用短信（文件权限 600）",
                "use an approved registration's key instead of SMS (file mode 600)",
            ),
        ))
        .arg(flag("witness").help(lang.pick(
            "由工作人员看证件确认，不用短信",
            "have a staff member check your ID instead of using SMS",
        )))
        .arg(
            flag("official").conflicts_with("witness").help(
                lang.pick("用官方实名认证，不用短信", "use a real-name service instead of SMS"),
            ),
        )
        .arg(flag("compact").help(
            lang.pick("不附加速核验的提示", "do not send the hints that speed up verification"),
        ))
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let as_json = matches.get_flag("json");
    match vote(matches, lang) {
        Ok(outcome) => {
            let text = if as_json { outcome.to_json() } else { outcome.to_text(lang) };
            print(&text, lang)?;
            Ok(Exit::Good)
        }
        Err(failure) => {
            if as_json {
                print(&failure.to_json(), lang)?;
            }
            Err(CommandError(failure.message))
        }
    }
}

fn vote(matches: &ArgMatches, lang: Language) -> Result<Outcome, VoteError> {
    let given = matches.get_one::<String>("link").map_or("", String::as_str);
    let text = if given == "-" { ask::line(lang)? } else { Zeroizing::new(given.to_owned()) };
    let link = Link::parse(&text).ok_or_else(|| {
        let what = lang.pick(
            "不是通知单上的链接：https://网址/v/表决#资格码.编号",
            "not a voting link; expected https://host/v/poll#credential.serial",
        );
        CommandError::new(what)
    })?;

    let key_file = matches.get_one::<PathBuf>("key-file");
    let registration_key = key_file.map(|path| vault::read_secret(path, lang)).transpose()?;

    let server = matches.get_one::<String>("server").map_or(link.origin.as_str(), String::as_str);
    let polls_url = format!("{}/api/v1/public/polls", server.trim_end_matches('/'));
    let client = Client::new(format!("{polls_url}/{}", link.poll), lang);
    let poll = Poll::fetch(&client, &link, lang)?;

    let voter = Voter::new(&client, &poll.election, &link);
    if poll.people.find(&voter.credential).is_none() {
        let what = lang.pick(
            "通知单上的资格码不在本次表决的名单上",
            "the slip's credential is not on this poll's list",
        );
        return Err(VoteError::new(what));
    }

    let path = optional_path(matches, "receipt");
    if let Some(path) = path {
        // Fail now if the receipt cannot be saved, before the ballot is cast.
        drop(NewFile::create(path, lang)?);
    }

    let mut rng = random(lang)?;
    let session = voter.begin(&mut rng)?;
    let lost = matches.get_flag("lost-receipt");
    match &session.tracker {
        Some(tracker) if lost || session.is_blocked => {
            let missing = lang.pick("公开记录里没有这张选票", "the log has no such ballot");
            let answer = cast::find_receipt(&client, tracker)?;
            let answer = answer.ok_or_else(|| VoteError::new(missing))?;
            let outcome =
                cast::save_and_verify_receipt(&client, &poll, &answer, tracker, path, lang)?;
            return Ok(Outcome { status: Status::AlreadyCast, ..outcome });
        }
        None if lost => {
            return Err(VoteError::new(
                lang.pick("还没有用这张通知单投过票", "no ballot was cast with this slip"),
            ));
        }
        _ => {}
    }

    let questions = &poll.election.parameters().questions;
    let polls = Client::new(polls_url, lang);
    warn_about_struck_candidates(&polls.get(&link.poll)?, lang);
    let selections: Vec<Selection> = match matches.get_one::<PathBuf>("choices") {
        None => ask::choices(questions, lang)?,
        Some(path) => read_choices(path, questions, lang)?,
    };

    let token = if let Some(key) = &registration_key {
        let body = json!({ "session": session.secret.as_str(), "passes": [key.trim()] });
        session::exchange(&client, "check", &body)?
    } else {
        let chosen = ["witness", "official"].into_iter().find(|level| matches.get_flag(level));
        session::verify_identity(&voter, &session, chosen, &mut rng, lang)?
    };

    let sealer = Sealer::new(&poll.election);
    let ballot = make_ballot(&sealer, &voter.secret, &selections, &mut rng, lang)?;
    let hints = (!matches.get_flag("compact"))
        .then(|| Hints::of_ballot(&poll.election, &ballot))
        .transpose();
    let hints = hints.map_err(|fault| CommandError(fault.say(lang)))?.map(|hints| hints.to_text());
    let body = json!({ "ballot": String::from_utf8_lossy(&ballot), "hints": hints });
    let tracker = tracker(&ballot);

    let answer = cast::cast(&client, &token, &body, &tracker, lang)?;
    Ok(cast::save_and_verify_receipt(&client, &poll, &answer, &tracker, path, lang)?)
}

/// Encrypts the choices, and signs the ballot with the credential's secret.
pub(super) fn make_ballot(
    sealer: &Sealer<'_>,
    secret: &Scalar,
    selections: &[Selection],
    rng: &mut ChaCha20Rng,
    lang: Language,
) -> Result<Vec<u8>, CommandError> {
    let credential = Point::generator_times(secret);
    let sealed = sealer.seal(&credential, selections, Seed::random(rng));
    let sealed = sealed.map_err(|fault| CommandError(fault.say(lang)))?;

    let ballot = sealed.sign(secret, rng).and_then(|ballot| to_canonical(&ballot));
    ballot.map_err(|fault| CommandError(fault.say(lang)))
}

/// Warns about candidates who can no longer be elected, because their names are still on the
/// ballot.
fn warn_about_struck_candidates(poll: &str, lang: Language) {
    let shown: Value = serde_json::from_str(poll).unwrap_or_default();
    let struck = shown.get("struck").and_then(Value::as_array).into_iter().flatten();
    for name in struck.filter_map(|one| one.get("name")?.as_str()) {
        let what = lang
            .pick("不能当选：已经退出或被除名", "cannot be elected: withdrew or was disqualified");
        print_error(&format!("{}: {what}", printable(name, 200)));
    }
}

/// The poll's public parameters, verified against its opening.
struct Poll {
    election: Election,
    opening: Opening,
    people: CredentialList,
}

impl Poll {
    fn fetch(client: &Client, link: &Link, lang: Language) -> Result<Self, VoteError> {
        let inconsistent = || {
            CommandError::new(lang.pick(
                "服务给出的表决资料前后不符",
                "the service returned inconsistent data for this poll",
            ))
        };
        let opening = client.get("opening/opening.json")?;
        let election = client.get("opening/election.json")?;
        let people = client.get("opening/people.json")?;
        let people_digest = Digest::of(people.as_bytes());

        let opening = Opening::parse(opening.as_bytes()).map_err(|_| inconsistent())?;
        let election = Election::parse(election.as_bytes()).map_err(|_| inconsistent())?;
        let (people, faults) = CredentialList::parse(people.as_bytes());

        let parameters = election.parameters();
        let bound = opening.authority().ok() == parameters.credential_authority;
        let is_same_poll = parameters.uuid == link.poll
            && opening.uuid == link.poll
            && opening.credentials.people == people_digest;
        if bound && is_same_poll && faults.is_empty() {
            Ok(Self { election, opening, people })
        } else {
            Err(inconsistent().into())
        }
    }
}
