//! All faults of a record.

use super::container::{ContainerFault, EntryFault};
use super::manifest::ManifestFault;
use crate::certificate::CertificateFault;
use crate::channels::check::ChannelsFault;
use crate::channels::line::LineFault;
use crate::channels::turnout::TurnoutFault;
use crate::json::JsonFault;
use crate::jws::JwsFault;
use crate::log::checkpoint::CheckpointFault;
use crate::log::closing::ClosingFault;
use crate::log::note::NoteKeyFault;
use crate::log::opening::OpeningFault;
use crate::log::replay::LogFault;
use crate::package::AgendaFault;
use crate::paper::check::PaperFault;
use crate::rules::RulesFault;
use crate::shape::ShapeFault;
use crate::strong::StrongFault;

/// One of the two archives.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Side {
    /// `people.bel`.
    People,
    /// `area.bel`.
    Area,
}

impl Side {
    /// The archive's file.
    pub const fn file(self) -> &'static str {
        match self {
            Self::People => super::files::PEOPLE,
            Self::Area => super::files::AREA,
        }
    }
}

/// A fault of a record. [`super::RecordFinding`] adds the file that it was found in.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum RecordFault {
    /// The zip structure is invalid.
    #[error("{0}")]
    Container(#[from] ContainerFault),
    /// A file in the zip is corrupt.
    #[error("{0}")]
    Entry(#[from] EntryFault),
    /// A file that is required at this stage is missing.
    #[error("missing")]
    Missing,
    /// A file that a record of this stage cannot have.
    #[error("must not be present at this stage")]
    Extra,
    /// The manifest is invalid, or a file does not match it.
    #[error("{0}")]
    Manifest(#[from] ManifestFault),
    /// The rule set is invalid.
    #[error("{0}")]
    Rules(#[from] RulesFault),
    /// A JSON file is malformed or not canonical.
    #[error("{0}")]
    Json(#[from] JsonFault),
    /// The masked roll's totals are not the sums of its voters.
    #[error("totals: do not match the sums over all voters")]
    RollTotals,
    /// The masked roll's voters are not numbered from 1, or an area is not the sum of the units
    /// that count.
    #[error("voters[{0}]: the number or area does not match the listed units")]
    RollVoter(usize),
    /// A voter has no eligible unit, or a unit's eligibility contradicts the rules.
    #[error(
        "voters[{0}]: the voter has no counted unit, or a unit is not counted according to the rules"
    )]
    RollEntitled(usize),
    /// The same unit is in the roll twice.
    #[error("voters[{0}]: a unit appears on the roll more than once")]
    RollUnitTwice(usize),
    /// The package is invalid.
    #[error("{0}")]
    Package(#[from] AgendaFault),
    /// The opening is invalid.
    #[error("{0}")]
    Opening(#[from] OpeningFault),
    /// The opening contains an invalid key name.
    #[error("{0}")]
    Key(#[from] NoteKeyFault),
    /// A joint key has an invalid size or threshold.
    #[error("trustees[{item}]: {fault}")]
    Threshold {
        /// Position in the list of trustees, from 1.
        item: usize,
        /// The fault.
        fault: ShapeFault,
    },
    /// Two trustees have the same key.
    #[error("trustee {second} has the same key as trustee {first}")]
    RepeatedKey {
        /// The first trustee's number.
        first: usize,
        /// The second trustee's number.
        second: usize,
    },
    /// The total area is too large to decrypt.
    #[error("the total area is {0} units of 0.01 m², which is too large to count")]
    Uncountable(u64),
    /// A log entry is invalid.
    #[error("{0}")]
    Log(#[from] LogFault),
    /// A line is too long or has no line feed.
    #[error("line {0}: too long, or not ended by a line feed")]
    Line(u64),
    /// The log belongs to another poll.
    #[error("does not begin with this opening and election")]
    OtherOpening,
    /// The log contains an unlisted credential.
    #[error("entry {0}: the credential is not listed")]
    NotListed(u64),
    /// The log has no `close`.
    #[error("voting was not closed")]
    NotClosed,
    /// The log has no sheet.
    #[error("the paper tally sheet is missing")]
    NoSheet,
    /// Something was decrypted although the poll was cancelled.
    #[error("entry {0}: the poll was cancelled, but there is a result or a signature for one")]
    Cancelled(u64),
    /// The checkpoint is invalid.
    #[error("{0}")]
    Checkpoint(#[from] CheckpointFault),
    /// The checkpoint does not cover the whole log.
    #[error("covers {size} entries, but the log has {length}")]
    CheckpointBehind {
        /// The number of entries that the checkpoint covers.
        size: u64,
        /// Entries in the log.
        length: u64,
    },
    /// A logged ballot is missing.
    #[error("entry {0}: its ballot is missing")]
    BallotMissing(u64),
    /// A ballot does not match the logged digest.
    #[error("entry {0}: the ballot does not match the log")]
    BallotOther(u64),
    /// A ballot does not match the logged credential.
    #[error("entry {0}: the ballot was cast with a different credential")]
    BallotCredential(u64),
    /// More ballots than the log has.
    #[error("line {0}: the log has no more ballots")]
    BallotExtra(u64),
    /// The archives have different elections, trustees, credentials or times.
    #[error("the two archives do not have the same {0}")]
    PairDiffers(&'static str),
    /// The archives have different ballots.
    #[error("ballot {0} differs between the two archives")]
    PairBallot(u64),
    /// An archive differs from the one rebuilt from the log.
    #[error("differs at byte {0} from the archive rebuilt from the opening, log and ballots")]
    Rebuilt(u64),
    /// An archive without its encrypted tally.
    #[error("ends before the encrypted tally")]
    NotTallied,
    /// An archive cannot be rebuilt because its setup or timestamp is invalid.
    #[error("cannot be rebuilt: {0}")]
    NotRebuilt(String),
    /// A line of `ballots.jsonl` is malformed.
    #[error("{0}")]
    AnnexLine(#[from] LineFault),
    /// A line of `ballots.jsonl` contradicts the log.
    #[error("{0}")]
    Annex(#[from] ChannelsFault),
    /// A signed document is invalid.
    #[error("{0}")]
    Jws(#[from] JwsFault),
    /// The paper tally sheet is invalid.
    #[error("{0}")]
    Paper(#[from] PaperFault),
    /// A paper voter also has a counted electronic ballot.
    #[error("entry {0}: the paper voter also has a ballot in the archives")]
    CountedOnPaper(u64),
    /// Participation cannot be computed.
    #[error("{0}")]
    Turnout(#[from] TurnoutFault),
    /// The stated turnout is wrong.
    #[error("does not match the figures computed from the log and its annex")]
    TurnoutDiffers,
    /// The closing statement or its signatures are invalid.
    #[error("{0}")]
    Closing(#[from] ClosingFault),
    /// A strong proof is invalid.
    #[error("trustee {owner}: {fault}")]
    Strong {
        /// The trustee's number.
        owner: usize,
        /// The fault.
        fault: StrongFault,
    },
    /// A trustee with a share in one archive only.
    #[error("trustee {0}: has no partial decryption that is valid in both archives")]
    OneShare(usize),
    /// A trustee has a strong proof but no shares.
    #[error("trustee {0}: has no partial decryption in the archives")]
    NoShare(usize),
    /// The certificate is invalid.
    #[error("{0}")]
    Certificate(#[from] CertificateFault),
    /// A log entry states facts as another format does.
    #[error("entry {0}: not allowed in a record of this format")]
    OtherFormat(u64),
    /// A record of version 3 or earlier has a package that promises more than it can show.
    #[error("version: 3 is not allowed in a record of this format")]
    PackageVersion,
    /// The trustees did not sign one statement of the facts.
    #[error("the facts must be stated exactly once before the paper tally sheet")]
    NoFacts,
    /// A `facts` entry has the digest of another turnout.
    #[error("does not match the digest in entry {0} of the log")]
    OtherTurnout(u64),
    /// The package rules out electronic ballots.
    #[error("entry {0}: an electronic ballot in a paper-only poll")]
    PaperOnly(u64),
    /// `exact/documents.jsonl` is malformed.
    #[error("expected sorted lines without repeats")]
    Documents,
    /// A public document names an exact one that the full record lacks.
    #[error("exact: the document is missing")]
    NoExactDocument,
    /// An exact document that no public one names.
    #[error("has a document that the record does not name")]
    UnnamedDocument,
    /// A public document has other head counts than its exact one.
    #[error("does not match its exact document")]
    EditionsDiffer,
    /// An approval is empty, out of order or for no vote.
    #[error("the approval of entry {0} does not belong to the next line of ballots.jsonl")]
    Approval(u64),
    /// The supplement belongs to another result, or misstates what its facts mean.
    #[error("{0}: does not match the record")]
    Supplement(&'static str),
    /// The input could not be read.
    #[error("cannot be read: {0}")]
    Read(String),
}
