//! Audits a `.bel` archive by running every check that needs no other file.
//!
//! [`audit`] reads the archive once, from front to back, and runs every [`Check`]; a failed one
//! does not stop the others. The reader's memory does not grow with the number of ballots. The
//! audit holds one chunk of them, 64 bytes for each ciphertext that counts at the moment (1.2 kB
//! for a voter with 19), and some 50 bytes a ballot to recognise copies.
//!
//! An archive alone cannot show whether ballots were omitted (that takes an older copy, the public
//! log or receipts), whether the weights match the owner roll, or who held the credentials. Version
//! 1 of the protocol also does not bind a decryption to its ciphertext, which takes the record's
//! strong proof. The caller states these limits in every report.

mod report;
mod run;

pub(crate) use report::CheckFindings;
pub use report::{CheckResult, Fault, Finding, Report, Stage, Status, Totals};
pub(crate) use run::{AuditedArchive, audit_alone, audit_pair};
pub use run::{Progress, audit};

/// An audit check. The variants are in report order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Check {
    /// Headers, padding, timestamps and the end of the file are exactly as the format requires.
    /// Otherwise two different files could claim to be the same election.
    ///
    /// Stricter than the independent tool: the time is a text of digits (not a number), no member
    /// exceeds 64 MiB, and nothing follows the last event, not even the blocks of zeros that end an
    /// ordinary tar.
    Bytes,
    /// Every payload has the SHA-256 that names it, and every payload belongs to an event.
    ///
    /// Stricter than the independent tool 3.3: a Setup with `credentials_certificate` is refused,
    /// because what it certifies is not checked here.
    Digests,
    /// Every event refers to its predecessor by SHA-256 and has the next height, so nothing can be
    /// replaced, removed or inserted without rebuilding all later events.
    Chain,
    /// The events follow `Setup Ballot* (EndBallots (EncryptedTally (PartialDecryption*
    /// Result?)?)?)?`. The independent tool does not check this, and counts only some of the
    /// ballots if the order differs.
    Grammar,
    /// The election is of version 1, group Ed25519, with homomorphic questions that can be answered
    /// and a proper public key.
    ///
    /// Stricter than the independent tool: the JSON must be canonical, although φ would bind any
    /// text. A ballot may need at most 16,384 ciphertexts and branches, so that a tiny file cannot
    /// demand gigabytes of memory.
    Election,
    /// Every trustee has proved knowledge of their secret key. Joint keys follow the protocol and
    /// are signed by their members.
    Trustees,
    /// The election's public key is the sum of the trustees' keys: nobody else can decrypt.
    ElectionKey,
    /// The credentials are distinct points of prime order with plain decimal weights.
    ///
    /// As the format specifies, an entry without a weight counts as 1, even if other entries have
    /// weights. Entries may be in any order. Both are the author's choice and are fixed by the
    /// chain. Only the owner roll can show whether the weights are correct, so their sum is printed
    /// for comparison. A weight of 0 is valid.
    ///
    /// Stricter than the independent tool: weights are plain decimal, and their sum is at most 2^63
    /// − 1.
    Credentials,
    /// Every ballot is canonical, belongs to this election and is signed by its credential. Its
    /// proofs show that each choice is 0 or 1 and that the number of selections is allowed. The
    /// independent tool enforces all of this in `verify-ballot`, but not in `verify`.
    ///
    /// A ciphertext with randomness 0 (alpha is the identity) is rejected. It is well-formed, but
    /// anyone can read it.
    Ballots,
    /// Every ballot's credential is listed.
    BallotCredentials,
    /// No ballot appears twice. A replayed ballot would undo the same voter's later vote.
    BallotCopies,
    /// The encrypted tally is the sum of the last ballot of every voter, each times its weight,
    /// recomputed here.
    EncryptedTally,
    /// The number of voters and the total weight that the archive states are those of the ballots
    /// counted. The independent tool does not compare them.
    TallySize,
    /// Every partial decryption is by a trustee, with proofs made with that trustee's key.
    ///
    /// Surplus shares are accepted if all are valid and those of a joint key fit one polynomial
    /// (the independent tool 3.3 ignores invalid ones). A second share from the same trustee is
    /// rejected as ambiguous.
    ///
    /// Version 1 proofs do not bind the ciphertext (weak Fiat–Shamir), so a trustee colluding with
    /// the last voter can forge them. Unless a surplus share contradicts the forgery, this check
    /// passes and only the record's strong proof fails.
    Shares,
    /// All single trustees took part, and each joint key reached its threshold.
    Quorum,
    /// The published numbers match the decrypted totals. Each is checked with one multiplication.
    Result,
}

impl Check {
    /// All checks in the order of the report.
    pub const ALL: [Self; 16] = [
        Self::Bytes,
        Self::Digests,
        Self::Chain,
        Self::Grammar,
        Self::Election,
        Self::Trustees,
        Self::ElectionKey,
        Self::Credentials,
        Self::Ballots,
        Self::BallotCredentials,
        Self::BallotCopies,
        Self::EncryptedTally,
        Self::TallySize,
        Self::Shares,
        Self::Quorum,
        Self::Result,
    ];

    /// A stable, machine-readable name.
    pub const fn code(self) -> &'static str {
        match self {
            Self::Bytes => "bytes",
            Self::Digests => "digests",
            Self::Chain => "chain",
            Self::Grammar => "grammar",
            Self::Election => "election",
            Self::Trustees => "trustees",
            Self::ElectionKey => "election_key",
            Self::Credentials => "credentials",
            Self::Ballots => "ballots",
            Self::BallotCredentials => "ballot_credentials",
            Self::BallotCopies => "ballot_copies",
            Self::EncryptedTally => "encrypted_tally",
            Self::TallySize => "tally_size",
            Self::Shares => "shares",
            Self::Quorum => "quorum",
            Self::Result => "result",
        }
    }
}
