//! The checks that an audit runs on a record, in addition to those on each archive
//! ([`crate::audit::Check`]).

/// One check on a record. The variants are in report order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RecordCheck {
    /// The zip contains only its files, and each file matches its header ([`super::container`]).
    /// Duplicate names, unsafe paths, zip bombs and stray bytes are rejected. Otherwise, two
    /// programs could read different records from the same file.
    Container,
    /// The record has exactly the files that its stage requires (see [`super::files`]).
    Files,
    /// The manifest names every other file by its SHA-256.
    Manifest,
    /// `rules.toml` is a valid rule set and has the digest that the opening names.
    Rules,
    /// The masked roll matches the digest in the opening and has one voter per credential. Its
    /// areas match the list of areas, in any order, and its totals add up.
    Roll,
    /// The announced package matches the digest in the opening, its items match the ballot's
    /// questions, and the rule set allows them in this community.
    Package,
    /// The opening is consistent with itself and the record, and the election refers to it. Through
    /// φ, every ballot and decryption therefore commits to both credential lists, their weights and
    /// the service's keys (protocol.md Part I, 4). Any extension that it provides for is allowed by
    /// the rule set.
    Opening,
    /// Every joint key requires more than half of its members, so two different tallies can be
    /// decrypted only if a member signs twice (protocol.md Part I, 7). No two trustees share a key:
    /// a copied key could sign in its owner's name, and its strong proof could never be made. This
    /// check does not apply to a standalone archive.
    Threshold,
    /// The log starts with this opening and election, follows the rules, lists only eligible
    /// voters, is closed and has exactly one paper tally sheet (protocol.md Part I, 5). Before that
    /// sheet, it has the digest of every candidate strike (`strikes.jsonl`). It also has the digest
    /// of every envelope note (`envelopes.jsonl`), and the notes comply with the rule set.
    ///
    /// A cancelled poll has no result. Its record contains the setup, the whole log including who
    /// cancelled it and why, the encrypted ballots and the turnout. A trustee signature, share or
    /// certificate alongside `state{cancelled}` is rejected.
    ///
    /// If the poll was cancelled during voting, the log has no `close` or sheet, and the record has
    /// no `paper.json`. The archives carry the cancellation time and end with the ballots that
    /// would have counted. They have no encrypted tally, since it would never be decrypted. If it
    /// was cancelled after the close, they include the encrypted tallies as usual.
    Log,
    /// The checkpoint is signed with the log's key and covers this entire log.
    Checkpoint,
    /// The record contains every logged ballot.
    ///
    /// For a ballot that does not count (void, replaced, or superseded by paper), only the digest
    /// and credential are compared with the log. Its proofs cannot affect the result, so they are
    /// not checked again.
    Cast,
    /// Both archives have the same election, trustees, credentials, ballots in the same order, and
    /// time.
    Pair,
    /// Both archives can be rebuilt byte for byte from the opening, log and ballots, up to the
    /// encrypted tallies. This shows that no ballot was left out or added. See [`Self::Log`] for
    /// cancelled polls.
    Rebuilt,
    /// `ballots.jsonl`, which has the channel of each vote, has one line for every ballot and paper
    /// of the log, in its order, and does not contradict the log.
    Annex,
    /// The paper tally sheet is signed and logged, and the paper voters could have produced its
    /// totals (protocol.md Part I, 13).
    Paper,
    /// `turnout.json` matches the turnout computed from the log, `ballots.jsonl` and the areas.
    Turnout,
    /// The trustees signed what is decrypted: this log and these two encrypted tallies (protocol.md
    /// Part I, 7).
    Closing,
    /// Each trustee who published shares proved that they all came from one key and these two
    /// encrypted tallies. Unlike the proofs in the archives, this proof binds every ciphertext
    /// (protocol.md Part I, 8).
    Strong,
    /// The certificate's items, turnout and roll match the outcome recomputed from the decrypted
    /// totals, the paper tally sheet and the rule set (民法典 278).
    Outcome,
    /// The certificate is signed with the key of the opening, and names this poll, this log and
    /// every file by its digest.
    Certificate,
}

impl RecordCheck {
    /// All checks, in report order.
    pub const ALL: [Self; 20] = [
        Self::Container,
        Self::Files,
        Self::Manifest,
        Self::Rules,
        Self::Roll,
        Self::Package,
        Self::Opening,
        Self::Threshold,
        Self::Log,
        Self::Checkpoint,
        Self::Cast,
        Self::Pair,
        Self::Rebuilt,
        Self::Annex,
        Self::Paper,
        Self::Turnout,
        Self::Closing,
        Self::Strong,
        Self::Outcome,
        Self::Certificate,
    ];

    /// A stable, machine-readable name.
    pub const fn code(self) -> &'static str {
        match self {
            Self::Container => "container",
            Self::Files => "files",
            Self::Manifest => "manifest",
            Self::Rules => "rules",
            Self::Roll => "roll",
            Self::Package => "package",
            Self::Opening => "opening",
            Self::Threshold => "threshold",
            Self::Log => "log",
            Self::Checkpoint => "checkpoint",
            Self::Cast => "cast",
            Self::Pair => "pair",
            Self::Rebuilt => "rebuilt",
            Self::Annex => "annex",
            Self::Paper => "paper",
            Self::Turnout => "turnout",
            Self::Closing => "closing",
            Self::Strong => "strong",
            Self::Outcome => "outcome",
            Self::Certificate => "certificate",
        }
    }
}
