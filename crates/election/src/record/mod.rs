//! The record `record.zip`: the one file that proves an election.
//!
//! | file | what | there |
//! |---|---|---|
//! | `README.zh.txt`, `README.en.txt` | how to check it, for a stranger | always |
//! | `opening.json` | [`crate::log::opening`]: what was fixed before the voting | always |
//! | `rules.toml` | [`crate::rules`], exact bytes | always |
//! | `package.json` | [`crate::package`]: what was announced | always |
//! | `roll.json` | [`crate::roll::MaskedRoll`]; its digest stands in the opening | always |
//! | `log.jsonl` | the leaves of the log, a line each, [`crate::log::leaf`] | always |
//! | `cast.jsonl` | the bytes of every ballot of the log, in its order, a line each | always |
//! | `ballots.jsonl` | the channel of each vote, [`crate::channels`] | always |
//! | `people.bel`, `area.bel` | the archives, [`crate::archive`] | always, up to their stage |
//! | `paper.json` | the sheet of the paper ballots, [`crate::paper`] | always, but if cancelled before the count |
//! | `strikes.jsonl` | candidates struck off after the announcement, [`crate::strike`] | only if there are any |
//! | `envelopes.jsonl` | proxies, guardians, help and later entries, [`crate::envelope`] | only if there are any |
//! | `turnout.json` | how many took part, by channel, [`crate::channels::turnout`] | always |
//! | `losses.json` | what the log lost when the service was restored from a backup, [`crate::log::loss`] | only where it did |
//! | `lost-receipts.json` | receipts that voters handed in for lost ballots | only where there are any |
//! | `checkpoint` | the signed head of this very log, [`crate::log::checkpoint`] | always |
//! | `closing.json` | what the trustees signed, [`crate::log::closing`] | from `signed` on |
//! | `strong/<owner>.json` | each trustee's strong proof, [`crate::strong`] | with the owner's shares |
//! | `certificate.jws` | the signed tally, [`crate::certificate`] | from `counted` on |
//! | `manifest.json` | SHA-256 of every other file, [`Manifest`] | always, the last |
//!
//! Election, trustees and credentials are only in the archives' Setup events, so that nothing is
//! stored twice.
//!
//! Why every ballot is there again beside the archives: those hold only ballots that count. From
//! the log and the ballots anybody can rebuild both archives, and so see that nothing was left out
//! of them. Why one zip: it is passed on, filed and kept as one thing.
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
mod fault;
pub mod files;
mod items;
mod later;
mod manifest;
mod reader;
mod readme;
mod remarks;
mod report;
mod room;
mod writer;

pub use audit::{AuditedRecord, ToDecrypt, audit};
pub use check::RecordCheck;
pub use compare::{RecordComparison, compare};
pub use fault::{RecordFault, Side};
pub use items::counted_items;
pub use later::{ContinuedLog, LaterFault};
pub use manifest::{FORMAT, FORMAT_2, Manifest, ManifestFault};
pub use reader::{File, NotARecord, Record, Stream};
#[cfg(feature = "service")]
#[doc(hidden)]
pub use readme::VERSION_2_NOTES;
#[doc(hidden)]
pub use readme::revised_readmes;
pub use readme::{README_EN, README_ZH};
pub use remarks::{
    ChosenBy, ExposedChoice, Remarks, RulesSummary, SecondTally, TallyPart, VoteWindow,
};
pub use report::{LogCounts, RecordCheckResult, RecordFinding, RecordReport, RecordStage};
pub use room::{MAX_VOTERS, NoRoom, has_room};
pub use writer::{RecordError, RecordWriter};
// Released under these names.
#[doc(hidden)]
pub use {
    later::ContinuedLog as Grown,
    remarks::{ExposedChoice as Exposed, RulesSummary as RulesShown, TallyPart as Apart},
    report::RecordCheckResult as RecordRan,
};
