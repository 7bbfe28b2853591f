//! `yepiao receipt FILE --poll WHERE`: checks a receipt's signature and that the ballot is in the
//! public log. `FILE` can also be the link in the receipt picture's QR code, which makes `--poll`
//! optional.
//!
//! `--poll` names one of three things:
//! - the address of a poll's public page: the service is asked for the checkpoint of its log and an
//!   inclusion proof (`online.rs`);
//! - a folder with `opening.json` and `election.json`, which were published before the vote: no
//!   network is used;
//! - a whole record, which is checked as `yepiao verify` does.
//!
//! A saved checkpoint, for example from the notice board, can be used instead of the service's
//! current one. This stops the service from showing each voter a different log.
//!
//! The exit codes match those of `verify`: 0 valid, 1 invalid, 2 could not be checked.

#[cfg(feature = "service")]
mod online;

#[cfg(feature = "service")]
pub(super) use online::proof;
use serde_json::{Value, json};
use yepiao_election::audit::Status;
use yepiao_election::log::checkpoint::{Checkpoint, CheckpointFault};
use yepiao_election::log::note::NoteKey;
use yepiao_election::log::opening::Opening;
use yepiao_election::log::receipt::{Receipt, ReceiptFault};
use yepiao_election::parameters::Election;
use yepiao_election::record::files::MANIFEST;

use super::files::{as_link, as_utf8};
use super::terminal::json_line;
use super::text::Chinese;
use super::vault::read_small;
use super::verify::{
    OTHER_POLL, ReceiptAudit, audit_receipt, check, describe_matching_checkpoint, names_other_poll,
    parse_saved_note, read_note, write_conclusion,
};
use crate::cli::args::{optional_path, optional_text, path_argument, required_path};
use crate::cli::prelude::*;

/// The size limit for an opening, election or proof file.
const MAX_FILE_BYTES: u64 = 16 << 20;
/// Error messages are truncated to this many characters.
const MAX_MESSAGE_CHARS: usize = 300;
const OPENING: &str = "opening.json";
const ELECTION: &str = "election.json";

pub(super) fn command(lang: Language) -> Command {
    Command::new("receipt")
        .about(lang.pick("核对回执", "check a receipt"))
        .long_about(lang.pick(
            "核对回执：签名是不是真的，您的选票在不在公开记录里。回执只说明选票收到了，看不出选了什么。\n\
             退出码：0 通过，1 不通过，2 没有查成。",
            "Checks that a receipt's signature is valid and that your ballot is in the public \
             log. A receipt shows that a ballot was accepted, but never how you voted.\n\
             Exit codes: 0 valid, 1 invalid, 2 could not be checked.",
        ))
        .arg(path_argument("file", "FILE").required(true).help(lang.pick(
            "回执文件，或回执图片上二维码里的网址（加引号）",
            "the receipt file, or the link in the receipt picture's QR code (in quotes)",
        )))
        .arg(option("poll", "WHERE").help(lang.pick(
            "哪次表决：公开页的网址；或 record.zip；或一个文件夹，里面有 opening.json 和 election.json（不联网）。回执是网址时可以不填",
            "the poll's public URL, its record.zip, or a folder with opening.json and \
             election.json (works offline). Optional if the receipt is a link",
        )))
        .arg(path_option("checkpoint", "FILE").help(lang.pick(
            "公告栏上或别人保存的防改码：用它，而不用服务自己给的",
            "use a saved checkpoint, such as one from the notice board, instead of the service's",
        )))
        .arg(path_option("proof", "FILE").requires("checkpoint").help(lang.pick(
            "服务给的证明（log/inclusion 的回答）：不联网时与 --checkpoint 一起用",
            "a saved response from log/inclusion; use it with --checkpoint to check offline",
        )))
        .arg(flag("json").help(lang.pick("给程序读的 JSON", "print the result as JSON")))
}

/// The results of checking a receipt.
#[derive(Default)]
struct Findings {
    /// The name of each check, whether it passed, and its message.
    steps: Vec<(&'static str, bool, String)>,
    /// The receipt, if it is valid.
    receipt: Option<Receipt>,
    /// Whether the receipt was checked against the log.
    log_checked: bool,
    is_other_poll: bool,
}

impl Findings {
    fn passed(&self) -> bool {
        self.steps.iter().all(|(_, passed, _)| *passed)
    }

    /// Records a check with the message from `words` or from its error. Returns the value if the
    /// check passed.
    fn step<T>(
        &mut self,
        name: &'static str,
        outcome: Result<T, impl Chinese>,
        words: impl FnOnce(&T) -> String,
        lang: Language,
    ) -> Option<T> {
        let (passed, message) = match &outcome {
            Ok(value) => (true, words(value)),
            Err(fault) => (false, printable(&fault.say(lang), MAX_MESSAGE_CHARS)),
        };
        self.steps.push((name, passed, message));
        outcome.ok()
    }
}

fn is_unpacked_record(folder: &Path) -> bool {
    folder.join(MANIFEST).exists() && !folder.join(ELECTION).exists()
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let path = |name: &str| optional_path(matches, name);
    let file = required_path(matches, "file")?;
    let poll = optional_text(matches, "poll").or_else(|| as_link(file));
    let Some(poll) = poll else {
        let advice = lang.pick(
            "请用 --poll 说明是哪次表决：公开页的网址，或 record.zip",
            "specify the poll with --poll: the URL of its public page, or record.zip",
        );
        return Err(CommandError::new(advice));
    };

    let inputs = Inputs { file, checkpoint: path("checkpoint"), proof: path("proof"), lang };
    let place = Path::new(poll);
    let findings = if as_link(place).is_some() {
        inputs.check_online(poll)?
    } else if place.is_dir() && !is_unpacked_record(place) {
        inputs.check_with_folder(place)?
    } else {
        inputs.check_with_record(place)?
    };

    let message =
        if matches.get_flag("json") { to_json(&findings) } else { to_text(&findings, lang) };
    print(&message, lang)?;
    Ok(if findings.passed() { Exit::Good } else { Exit::Invalid })
}

/// The keys and election fingerprint that verify a receipt. They are fixed before voting starts.
struct Anchor {
    receipts: NoteKey,
    log: NoteKey,
    phi: String,
}

impl Anchor {
    /// Returns `None` if either file is invalid or the two belong to different polls.
    fn of(opening: &[u8], election: &[u8]) -> Option<Self> {
        let opening = Opening::parse(opening).ok()?;
        let election = Election::parse(election).ok()?;

        let parameters = election.parameters();
        let bound = opening.authority().ok()? == *parameters.credential_authority.as_ref()?
            && opening.uuid == parameters.uuid;
        let receipts = opening.receipt_key().ok()?;
        let log = opening.log_key().ok()?;
        bound.then(|| Self { receipts, log, phi: election.phi().to_owned() })
    }
}

/// Parses the hashes of an inclusion proof from the service's response.
fn hashes(text: &[u8]) -> Option<Vec<Digest>> {
    let proof: Value = serde_json::from_slice(text).ok()?;
    proof.get("proof")?.as_array()?.iter().map(|hash| hash.as_str()?.parse().ok()).collect()
}

/// The command-line arguments.
struct Inputs<'p> {
    file: &'p Path,
    checkpoint: Option<&'p Path>,
    proof: Option<&'p Path>,
    lang: Language,
}

impl Inputs<'_> {
    /// Reads a signed note and returns its original bytes.
    fn note(&self, path: &Path) -> Result<Vec<u8>, CommandError> {
        Ok(read_note(path, self.lang)?.to_string().into_bytes())
    }

    fn unusable(&self, what: &str, zh: &'static str, en: &'static str) -> CommandError {
        CommandError(format!("{what}: {}", self.lang.pick(zh, en)))
    }

    fn anchor(&self, what: &str, opening: &[u8], election: &[u8]) -> Result<Anchor, CommandError> {
        Anchor::of(opening, election).ok_or_else(|| {
            self.unusable(
                what,
                "opening.json 与 election.json 对不上，不能用来核对",
                "opening.json and election.json do not match, so the receipt cannot be checked",
            )
        })
    }

    /// Checks the receipt's format and signature.
    fn check_signature(&self, anchor: &Anchor) -> Result<Findings, CommandError> {
        let mut findings = Findings::default();
        let note = read_note(self.file, self.lang)?;
        findings.is_other_poll = names_other_poll(&note, anchor.receipts.name());
        let outcome = if findings.is_other_poll {
            Err(ReceiptFault::OtherElection)
        } else {
            Receipt::open(&note, &anchor.receipts, &anchor.phi)
        };

        let lang = self.lang;
        let words = |_: &Receipt| {
            lang.pick(
                "是本次表决的系统签的，没有改过",
                "signed by this poll's service and unchanged",
            )
            .to_owned()
        };
        findings.receipt = findings.step(lang.pick("回执签名", "Signature"), outcome, words, lang);
        Ok(findings)
    }

    /// Checks that a checkpoint was signed with the log's key.
    fn check_checkpoint(
        &self,
        findings: &mut Findings,
        anchor: &Anchor,
        bytes: &[u8],
    ) -> Option<Checkpoint> {
        let outcome = parse_saved_note(bytes).map_err(CheckpointFault::from);
        let outcome = outcome.and_then(|note| Ok(Checkpoint::open(&note, &anchor.log, &[])?.0));
        let lang = self.lang;
        let words = |checkpoint: &Checkpoint| {
            lang.select([
                format!("公开记录 {} 条，签名是真的", checkpoint.size),
                format!("valid signature, covering {} entries", checkpoint.size),
            ])
        };
        findings.step(lang.pick("防改码", "Head"), outcome, words, lang)
    }

    /// Checks that the receipt's ballot is included in the log.
    fn check_inclusion(&self, findings: &mut Findings, checkpoint: &Checkpoint, proof: &[Digest]) {
        let Some(receipt) = &findings.receipt else { return };
        let index = receipt.leaf.index;
        let lang = self.lang;
        let outcome = receipt.verify_in(checkpoint, proof);
        let words = |(): &()| {
            lang.select([
                format!("第 {index} 条就是这张选票"),
                format!("entry {index} is this ballot"),
            ])
        };
        findings.log_checked = true;
        findings.step(lang.pick("公开记录", "Log"), outcome, words, lang);
    }

    /// Rejects a checkpoint that predates the ballot, since it cannot prove inclusion.
    fn require_recent_checkpoint(
        &self,
        receipt: &Receipt,
        checkpoint: &Checkpoint,
    ) -> Result<(), CommandError> {
        let index = receipt.leaf.index;
        if checkpoint.size > index {
            return Ok(());
        }
        let fault = ReceiptFault::TooEarly { index, size: checkpoint.size }.say(self.lang);
        Err(self.unusable(&fault, "请换一份更新的防改码", "use a newer checkpoint"))
    }

    fn read_proof(&self, path: &Path) -> Result<Vec<Digest>, CommandError> {
        hashes(&as_utf8(read_small(path, MAX_FILE_BYTES, self.lang)?)).ok_or_else(|| {
            self.unusable(
                &shown(path),
                "不是证明（log/inclusion 的回答）",
                "not a valid proof; expected a response from log/inclusion",
            )
        })
    }

    /// Always fails, because network access requires the `service` feature.
    #[cfg(not(feature = "service"))]
    fn check_online(&self, _page: &str) -> Result<Findings, CommandError> {
        let what = self.lang.pick("--poll 网址", "--poll with a URL");
        Err(super::absent::full_binary_required(what, self.lang))
    }

    /// Checks the receipt offline, against the files in a folder.
    fn check_with_folder(&self, folder: &Path) -> Result<Findings, CommandError> {
        let read = |name| read_small(&folder.join(name), MAX_FILE_BYTES, self.lang);
        let anchor = self.anchor(&shown(folder), &read(OPENING)?, &read(ELECTION)?)?;
        let mut findings = self.check_signature(&anchor)?;

        let (Some(path), Some(receipt)) = (self.checkpoint, findings.receipt.clone()) else {
            return Ok(findings);
        };
        let Some(checkpoint) = self.check_checkpoint(&mut findings, &anchor, &self.note(path)?)
        else {
            return Ok(findings);
        };
        self.require_recent_checkpoint(&receipt, &checkpoint)?;

        if let Some(path) = self.proof {
            let hashes = self.read_proof(path)?;
            self.check_inclusion(&mut findings, &checkpoint, &hashes);
        }
        Ok(findings)
    }

    /// Verifies the whole record, then checks the receipt against it.
    fn check_with_record(&self, record: &Path) -> Result<Findings, CommandError> {
        let mut findings = Findings::default();
        let lang = self.lang;
        if let Some(path) = self.proof {
            return Err(self.unusable(
                &shown(path),
                "档案里就有全部记录，不用 --proof",
                "a record contains the whole log, so omit --proof",
            ));
        }

        let ReceiptAudit { is_record_valid, checkpoint, receipt, is_other_poll } =
            audit_receipt(record, self.file, self.checkpoint, lang)?;
        if let Some(Err(CheckpointFault::Shortened { .. })) = checkpoint {
            return Err(self.unusable(
                &self.checkpoint.map_or_default(shown),
                "这份防改码比档案新，还不能比对；请用 yepiao verify --later 加上其后的记录",
                "this checkpoint is newer than the record; to compare them, pass the later log \
                 entries to yepiao verify --later",
            ));
        }

        let words = if is_record_valid {
            lang.pick("各项检查都通过", "all checks passed")
        } else {
            lang.pick("没有通过检查，请看 yepiao verify", "invalid; run yepiao verify for details")
        };
        findings.steps.push((lang.pick("选举档案", "Record"), is_record_valid, words.to_owned()));

        if let Some(outcome) = checkpoint {
            let words = |checkpoint: &Checkpoint| describe_matching_checkpoint(checkpoint, lang);
            findings.step(lang.pick("防改码", "Head"), outcome, words, lang);
        }

        findings.log_checked = true;
        findings.is_other_poll = is_other_poll;
        let name = lang.pick("回执", "Receipt");
        let verified = findings.step(name, receipt, |(_, description)| description.clone(), lang);
        findings.receipt = verified.map(|(receipt, _)| receipt);
        Ok(findings)
    }
}

fn tracker(receipt: &Receipt) -> String {
    match &receipt.leaf.entry {
        yepiao_election::log::leaf::Entry::Ballot { sha256, .. } => sha256.to_base64(),
        // Receipts for other kinds of entry were already rejected during verification.
        _ => String::new(),
    }
}

fn to_text(findings: &Findings, lang: Language) -> String {
    let mut text = String::new();
    for (name, passed, words) in &findings.steps {
        let status = if *passed { Status::Passed } else { Status::Failed };
        text.push_str(&check(lang, status, name, words));
    }

    let sentence = match &findings.receipt {
        Some(receipt) if findings.passed() => {
            let [zh, en] = if findings.log_checked {
                ["，并且在公开记录里", ", and its ballot stands in the log"]
            } else {
                [
                    "；公开记录没有查（要给 --checkpoint 和 --proof）",
                    "; the log was not checked (pass --checkpoint and --proof)",
                ]
            };
            let tracker = tracker(receipt);
            [
                format!("这份回执是真的{zh}。查票码 {tracker}。"),
                format!("The receipt is genuine{en}. Tracker: {tracker}"),
            ]
        }
        _ if findings.is_other_poll => OTHER_POLL.map(String::from),
        _ => [
            "没有通过核对。请保留回执和这段文字，提出异议。".to_owned(),
            "Verification failed. Keep the receipt and this output, and file an objection."
                .to_owned(),
        ],
    };

    text + &write_conclusion(&lang.select(sentence), findings.passed(), lang)
}

fn to_json(findings: &Findings) -> String {
    let steps = findings
        .steps
        .iter()
        .map(|(name, passed, words)| json!({ "name": name, "holds": passed, "says": words }));
    json_line(&json!({
        "holds": findings.passed(),
        "log": findings.log_checked,
        "index": findings.receipt.as_ref().map(|receipt| receipt.leaf.index),
        "time": findings.receipt.as_ref().map(|receipt| receipt.leaf.time),
        "tracker": findings.receipt.as_ref().map(tracker),
        "steps": steps.collect::<Vec<_>>(),
    }))
}
