//! The names and size limits of a record's files.

/// The digests of all other files. Canonical JSON (RFC 8785).
pub const MANIFEST: &str = "manifest.json";
/// How to check the record, in Chinese.
pub const README_ZH: &str = "README.zh.txt";
/// How to check the record, in English.
pub const README_EN: &str = "README.en.txt";
/// [`crate::log::opening`].
pub const OPENING: &str = "opening.json";
/// The rule set, [`crate::rules`].
pub const RULES: &str = "rules.toml";
/// The announced items, [`crate::package`].
pub const PACKAGE: &str = "package.json";
/// The masked roll, [`crate::roll::MaskedRoll`].
pub const ROLL: &str = "roll.json";
/// The leaves of the log, each ended by a line feed, [`crate::log::leaf`].
pub const LOG: &str = "log.jsonl";
/// Every logged ballot, one per line and in log order, including those that do not count.
pub const CAST: &str = "cast.jsonl";
/// The channel of each vote, [`crate::channels`].
pub const CHANNELS: &str = "ballots.jsonl";
/// The archive in which every voter has weight 1.
pub const PEOPLE: &str = "people.bel";
/// The archive in which voters are weighted by area.
pub const AREA: &str = "area.bel";
/// The paper tally sheet. See [`crate::paper`].
pub const PAPER: &str = "paper.json";
/// The candidates struck off, [`crate::strike`]; only if there are any.
pub const STRIKES: &str = "strikes.jsonl";
/// Notes on envelopes that needed special handling, if there were any. See [`crate::envelope`].
pub const ENVELOPES: &str = "envelopes.jsonl";
/// Who took part, [`crate::channels::turnout`].
pub const TURNOUT: &str = "turnout.json";
/// The closing statement with the trustees' signatures, [`crate::log::closing`].
pub const CLOSING: &str = "closing.json";
/// The signed tally, [`crate::certificate`].
pub const CERTIFICATE: &str = "certificate.jws";
/// The rulings that corrected the result, if there were any, with the superseded certificates.
pub const RULINGS: &str = "rulings.jsonl";
/// The log entries lost in a restore from backup, if there were any. See [`crate::log::loss`].
pub const LOSSES: &str = "losses.json";
/// Receipts that voters submitted for lost ballots, if there were any.
pub const LOST_RECEIPTS: &str = "lost-receipts.json";
/// Head of the log, signed by the service and cosigned, [`crate::log::checkpoint`].
pub const CHECKPOINT: &str = "checkpoint";
/// The latest facts, in a counted record of version 4.
pub const SUPPLEMENT: &str = "supplement.jws";
/// The witnesses of each vote, in every full record of version 4.
pub const APPROVALS: &str = "exact/approvals.jws";
/// The signed copies of the public documents, with their areas.
pub const DOCUMENTS: &str = "exact/documents.jsonl";

const EXACT_FOLDER: &str = "exact/";

/// The files of every record, in the order in which they are written; [`PAPER`] is missing if the
/// poll was cancelled before the count.
pub const ALWAYS: [&str; 14] = [
    README_ZH, README_EN, OPENING, RULES, PACKAGE, ROLL, LOG, CAST, CHANNELS, PEOPLE, AREA, PAPER,
    TURNOUT, CHECKPOINT,
];

/// The file of a trustee's strong proof, [`crate::strong`].
pub fn strong(owner: usize) -> String {
    format!("strong/{owner}.json")
}

/// The file of a trustee's strong proof for both tallies, in a record of version 4.
pub fn exact_strong(owner: usize) -> String {
    format!("{EXACT_FOLDER}{}", strong(owner))
}

pub(super) fn exact_strong_owner(name: &str) -> Option<usize> {
    strong_owner(name.strip_prefix(EXACT_FOLDER)?)
}

/// Whether a public record leaves this file out.
pub fn is_exact(name: &str) -> bool {
    matches!(name, AREA | APPROVALS | DOCUMENTS) || exact_strong_owner(name).is_some()
}

/// Extracts the trustee number from the file name of a strong proof.
pub fn strong_owner(name: &str) -> Option<usize> {
    let number = name.strip_prefix("strong/")?.strip_suffix(".json")?;
    let owner: usize = number.parse().ok().filter(|owner| (1..=999).contains(owner))?;
    (strong(owner) == name).then_some(owner)
}

/// Returns a file's size limit in bytes, or `None` if the name is not allowed in a record.
///
/// The log, ballots and archives are streamed. Other files are read into memory, so their limits
/// are lower. `roll.json` and `ballots.jsonl` allow for [`super::MAX_VOTERS`] voters who each own
/// three or four units and vote twice.
pub fn limit(name: &str) -> Option<u64> {
    const KIB: u64 = 1 << 10;
    const MIB: u64 = 1 << 20;
    const GIB: u64 = 1 << 30;
    Some(match name {
        MANIFEST | README_ZH | README_EN | CHECKPOINT | LOSSES | SUPPLEMENT => 256 * KIB,
        OPENING | CLOSING | RULES | STRIKES => MIB,
        PAPER | CERTIFICATE | TURNOUT => 8 * MIB,
        PACKAGE => 4 * MIB,
        ROLL | CHANNELS | LOST_RECEIPTS | ENVELOPES | RULINGS | APPROVALS => 32 * MIB,
        DOCUMENTS => 64 * MIB,
        LOG => 128 * MIB,
        CAST | PEOPLE | AREA => 4 * GIB,
        _ => strong_owner(name).or_else(|| exact_strong_owner(name)).map(|_| 4 * KIB)?,
    })
}

/// Whether the certificate includes this file's digest. It covers every file except itself, the
/// manifest, the READMEs and the files that can change after the count.
pub fn is_certified(name: &str) -> bool {
    !matches!(
        name,
        MANIFEST | CERTIFICATE | README_ZH | README_EN | RULINGS | SUPPLEMENT | DOCUMENTS
    )
}

/// Whether a file is streamed instead of being read into memory.
pub(super) fn is_long(name: &str) -> bool {
    matches!(name, LOG | CAST | PEOPLE | AREA)
}
