//! The election record, `record.zip`, which contains everything needed to verify an election.
//!
//! | file | contents | present |
//! |---|---|---|
//! | `README.zh.txt`, `README.en.txt` | verification instructions | always |
//! | `opening.json` | [`crate::log::opening`]: what was fixed before the voting | always |
//! | `rules.toml` | [`crate::rules`], exact bytes | always |
//! | `package.json` | [`crate::package`]: what was announced | always |
//! | `roll.json` | [`crate::roll::MaskedRoll`]; its digest is in the opening | always |
//! | `log.jsonl` | the leaves of the log, a line each, [`crate::log::leaf`] | always |
//! | `cast.jsonl` | the bytes of every ballot of the log, in its order, a line each | always |
//! | `ballots.jsonl` | the channel of each vote, [`crate::channels`] | always |
//! | `people.bel`, `area.bel` | the archives, [`crate::archive`] | always, up to their stage |
//! | `paper.json` | the sheet of the paper ballots, [`crate::paper`] | unless cancelled before the count |
//! | `strikes.jsonl` | candidates struck off after the announcement, [`crate::strike`] | only if there are any |
//! | `envelopes.jsonl` | proxies, guardians, help and later entries, [`crate::envelope`] | only if there are any |
//! | `turnout.json` | how many took part, by channel, [`crate::channels::turnout`] | always |
//! | `losses.json` | what the log lost when the service was restored from a backup, [`crate::log::loss`] | only after a loss |
//! | `lost-receipts.json` | receipts that voters handed in for lost ballots | only where there are any |
//! | `checkpoint` | the signed checkpoint of this log, [`crate::log::checkpoint`] | always |
//! | `closing.json` | what the trustees signed, [`crate::log::closing`] | from `signed` on |
//! | `strong/<owner>.json` | each trustee's strong proof, [`crate::strong`] | with the owner's shares |
//! | `rulings.jsonl` | recounts and annulments, with the tallies that they superseded | only if there are any |
//! | `certificate.jws` | the current signed tally, [`crate::certificate`] | from `counted` on |
//! | `supplement.jws` | the latest facts | in version 4, from `counted` on |
//! | `exact/` | witnesses, strong proofs and signed documents with areas | in version 4 |
//! | `manifest.json` | SHA-256 of every other file, [`Manifest`] | always, the last |
//!
//! Version 4 has two editions. The public one leaves out `area.bel` and `exact/` ([`Publisher`]).
//!
//! Election, trustees and credentials are only in the archives' Setup events, so that nothing is
//! stored twice.
//!
//! The archives contain only the ballots that count, so every ballot is also stored separately.
//! Anyone can then rebuild both archives from the log and confirm that nothing was left out. The
//! record is a single zip so that it is easy to share, file and store.
//!
//! A record may end at an earlier stage ([`RecordStage`]): the files of that stage must be there,
//! and all files are checked. [`RecordWriter`] writes, [`Record`] reads, [`audit()`] checks
//! everything ([`RecordCheck`]), [`compare()`] compares a newer record with an older one,
//! [`AuditedRecord::grown`] adds later entries of the log. All of them work on any seekable input
//! or output; the caller opens the files.

mod audit;
mod check;
mod compare;
pub mod container;
mod edition;
mod fault;
pub mod files;
mod later;
mod manifest;
mod reader;
mod readme;
mod remarks;
mod report;
mod room;
mod supplement;
mod writer;

#[cfg(feature = "service")]
pub use audit::audit_editions;
pub use audit::{AuditedRecord, PublicResult, ToDecrypt, audit};
pub use check::RecordCheck;
pub use compare::{RecordComparison, compare};
pub use edition::{
    PublicResultFiles, PublishError, Publisher, RecordFormat, read_facts, write_public_record,
};
pub use fault::{RecordFault, Side};
pub use later::{ContinuedLog, LaterFault};
pub use manifest::{FORMAT, FORMAT_2, Manifest, ManifestFault};
pub use reader::{File, NotARecord, Record, Stream};
#[cfg(feature = "service")]
pub use readme::VERSION_2_NOTES;
pub use readme::revised_readmes;
pub use readme::{EDITION_READMES, README_EN, README_ZH};
pub use remarks::{Remarks, RulesSummary, SecondTally, VoteWindow};
pub use report::{
    ArchiveReports, LogCounts, RecordCheckResult, RecordFinding, RecordReport, RecordStage,
};
pub use room::{MAX_VOTERS, NoRoom, has_room};
pub use supplement::Supplement;
pub use writer::{RecordError, RecordWriter};

pub use crate::head_counts::Edition;
