//! Describes both editions of a certificate in the API. Only the exact one has the optional areas.

use std::collections::BTreeMap;

use yepiao_election::certificate::public::PublicDecision;
use yepiao_election::certificate::{Candidate, Decision};
use yepiao_election::outcome::{CommitteeVerdict, Majority, MatterVerdict, Subject};
use yepiao_flows::ResultExt as _;
use yepiao_server::prelude::*;
use yepiao_server::views::agenda::ScopePart;

/// A number of people and their area in 0.01 m².
#[derive(Deserialize, Serialize, ToSchema)]
struct Votes {
    people: u64,
    area: u64,
}

/// A number of voters. Their area could reveal who they are, so it depends on the `edition`.
#[response]
#[derive(Deserialize)]
struct Tally {
    people: u64,
    /// The exact area in 0.01 m². The public edition has it only for the poll's whole turnout.
    area: Option<u64>,
    /// Takes the place of `area` in the public edition, for an answer's total (`both`) and for a
    /// turnout that leaves out blank ballots.
    area_range: Option<AreaRange>,
}

/// The least and the most area that this many of the participants can own, in 0.01 m².
#[derive(Deserialize, Serialize, ToSchema)]
struct AreaRange {
    least: u64,
    most: u64,
}

/// The content of the signed certificate, without any outcome that has no effect. An annulled item
/// lists nobody as elected, and has no `winner`, `run_off` or `sentences`.
#[derive(Deserialize, Serialize, ToSchema)]
pub(super) struct Certificate {
    /// The election's fingerprint φ.
    phi: String,
    /// The log's name.
    origin: String,
    /// SHA-256 of the rule set.
    rules: String,
    /// SHA-256 of every file in the record, by name.
    files: BTreeMap<String, String>,
    /// The checkpoint that the trustees signed. It covers the log up to the entry for the paper
    /// tally sheet.
    checkpoint: LogHead,
    /// The buildings and stairwells that the vote was limited to. Missing if it covered the whole
    /// community.
    #[serde(default, skip_serializing_if = "Vec::is_empty", rename = "extent")]
    scope: Vec<ScopePart>,
    /// The totals of all voters who are entitled to vote.
    roll: RollTotals,
    /// The turnout, split by voting channel.
    participation: Participation,
    /// The result of each question, in ballot order.
    items: Vec<ItemResult>,
}

impl Certificate {
    pub(super) fn exact(decision: &Decision) -> Result<Self, Error> {
        Self::convert(decision)
    }

    pub(super) fn public(decision: &PublicDecision) -> Result<Self, Error> {
        Self::convert(decision)
    }

    fn convert(decision: &impl Serialize) -> Result<Self, Error> {
        let view = serde_json::to_value(decision).and_then(serde_json::from_value);
        Ok(view.or_internal("a certificate that does not fit its view")?)
    }
}

/// The size and root hash of a log.
#[derive(Deserialize, Serialize, ToSchema)]
struct LogHead {
    /// Number of entries.
    size: u64,
    /// Root of the Merkle tree, hexadecimal.
    root: String,
}

/// The totals of the roll, with and without parking spaces.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = RollCounted)]
struct RollTotals {
    parking_counts: bool,
    with_parking: Votes,
    without_parking: Votes,
}

/// The turnout of a poll.
#[derive(Deserialize, Serialize, ToSchema)]
struct Participation {
    /// All entitled voters.
    entitled: Votes,
    /// All participants.
    took_part: Votes,
    /// Votes from the voters' own devices.
    electronic: Tally,
    /// Votes cast on paper ballots.
    paper: Tally,
    /// Electronic votes that voters cast with the help of another person.
    assisted: Tally,
}

/// The result of one question on the ballot.
#[derive(Deserialize, Serialize, ToSchema)]
#[serde(tag = "type", rename_all = "snake_case")]
#[schema(as = ItemDecided)]
enum ItemResult {
    Committee(CommitteeResult),
    Matter(MatterResult),
    Choice(ChoiceResult),
}

/// The ballot counts for a question: electronic, paper, and both together.
#[derive(Deserialize, Serialize, ToSchema)]
struct ItemTurnout {
    electronic: BallotCounts,
    paper: BallotCounts,
    both: BallotCounts,
}

/// The number of valid, blank and invalid ballots.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = BallotsIn)]
struct BallotCounts {
    /// The total of all voters on the roll.
    total: Votes,
    /// Ballots with a valid answer, including abstentions (弃权).
    valid: Tally,
    blank: Tally,
    invalid: Tally,
}

/// Votes for one answer, by how they were cast.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = OptionCounted)]
struct OptionVotes {
    /// Either `favour`, `against` or `abstain`, or the name of a candidate or option as printed on
    /// the ballot.
    name: String,
    electronic: Tally,
    paper: Tally,
    both: Tally,
}

/// A sentence about the result. The Chinese version is authoritative.
#[derive(Deserialize, Serialize, ToSchema)]
struct ResultSentence {
    zh: String,
    en: String,
}

/// Whether the votes are `below`, `exactly` at or `above` the required majority, by number of
/// voters and by area.
#[response(as = Standings)]
#[derive(Deserialize)]
struct MajorityComparison {
    people: String,
    /// The public edition has this only for the poll's whole turnout, because `exactly` would give
    /// a total away.
    area: Option<String>,
}

/// Whether a majority was reached.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = ApprovalReached)]
struct Approval {
    standing: MajorityComparison,
    carried: bool,
}

/// The result of a proposal.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = MatterDecided)]
struct MatterResult {
    title: String,
    /// The proposal's legal category, as stated in `package.json`.
    subject: Subject,
    /// The required majority: `ordinary` (more than half) or `special` (at least three quarters).
    majority: Majority,
    turnout: ItemTurnout,
    /// Votes in favour (同意), against (反对) and abstaining (弃权).
    options: Vec<OptionVotes>,
    readings: MatterOutcomes,
    /// Sentences that describe the turnout and the outcome.
    sentences: Vec<ResultSentence>,
}

/// The outcome under the poll's rule for blank and invalid ballots, and under the alternative rule.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = MatterReadings)]
struct MatterOutcomes {
    by_rule: MatterOutcome,
    otherwise: MatterOutcome,
}

/// The outcome of a proposal under one rule for blank and invalid ballots.
#[derive(Deserialize, Serialize, ToSchema)]
struct MatterOutcome {
    took_part: Tally,
    /// How the turnout compares with the required two thirds.
    participation: MajorityComparison,
    approval: Approval,
    verdict: MatterVerdict,
}

/// The result of a choice between several options.
#[response(as = ChoiceDecided)]
#[derive(Deserialize)]
struct ChoiceResult {
    title: String,
    /// The legal category, as stated in `package.json`.
    subject: Subject,
    /// The majority that an option needs: `ordinary` (more than half) or `special` (at least three
    /// quarters).
    majority: Majority,
    turnout: ItemTurnout,
    /// The votes for each option in the announced order, followed by "none of these" (都不同意) and
    /// abstentions (弃权).
    options: Vec<OptionVotes>,
    readings: ChoiceOutcomes,
    /// The winning option. Missing if no option has the required majority.
    winner: Option<NamedOffer>,
    /// The options that go into a run-off, in the announced order. Empty unless a first round ended
    /// with `no_decision`.
    run_off: Vec<NamedOffer>,
    /// Sentences that describe the turnout, the outcome, and each option.
    sentences: Vec<ResultSentence>,
}

/// The outcome under the poll's rule for blank and invalid ballots, and under the alternative rule.
#[derive(Deserialize, Serialize, ToSchema)]
struct ChoiceOutcomes {
    by_rule: ChoiceOutcome,
    otherwise: ChoiceOutcome,
}

/// The outcome of a choice under one rule for blank and invalid ballots. Options are identified by
/// their zero-based position in the announced order.
#[response]
#[derive(Deserialize)]
struct ChoiceOutcome {
    took_part: Tally,
    /// How the turnout compares with the required two thirds.
    participation: MajorityComparison,
    /// Whether each option has the required majority.
    approvals: Vec<Approval>,
    /// `carried` if an option has the required majority, or `rejected` if the owners turned them
    /// all down.
    verdict: MatterVerdict,
    winner: Option<u64>,
    run_off: Vec<u64>,
}

/// One of the options in a choice.
#[derive(Deserialize, Serialize, ToSchema)]
struct NamedOffer {
    /// The option's position in the announced order, starting at 0.
    position: u64,
    name: String,
}

/// The result of a committee election.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = CommitteeDecided)]
struct CommitteeResult {
    title: String,
    seats: u64,
    /// The minimum number of members that a valid committee needs.
    least: u64,
    /// Number of alternates to be elected.
    alternate_places: u64,
    /// Whether each candidate was voted on separately (for, against or abstain).
    each: bool,
    turnout: ItemTurnout,
    /// Votes in favour of each candidate, in the published order.
    options: Vec<OptionVotes>,
    readings: CommitteeOutcomes,
    /// Candidates with enough votes no matter how ties are resolved, ordered by rank. Empty if
    /// the item was annulled or no committee was formed. `winners` in the result's `items` also has
    /// those who won a seat by lot.
    elected: Vec<RankedCandidate>,
    /// Candidates who become alternates no matter how ties are resolved, ordered by rank.
    alternates: Vec<RankedCandidate>,
    /// Sentences that describe the turnout, the outcome, and each candidate in the published order.
    sentences: Vec<ResultSentence>,
}

/// The outcome under the poll's rule for blank and invalid ballots, and under the alternative rule.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = CommitteeReadings)]
struct CommitteeOutcomes {
    by_rule: CommitteeOutcome,
    otherwise: CommitteeOutcome,
}

/// An election's outcome under one rule for blank and invalid ballots. Candidates are identified by
/// their zero-based position in the published order.
#[derive(Deserialize, Serialize, ToSchema)]
struct CommitteeOutcome {
    took_part: Tally,
    /// How the turnout compares with the required two thirds.
    participation: MajorityComparison,
    approvals: Vec<Approval>,
    elected: Vec<u64>,
    alternates: Vec<u64>,
    ties: Vec<CandidateTie>,
    verdict: CommitteeVerdict,
}

/// Candidates who are tied, when there are not enough seats or alternate positions for all of them.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = CandidatesTied)]
struct CandidateTie {
    candidates: Vec<u64>,
    /// The number of seats that stay unfilled because of the tie.
    seats: u64,
    /// The number of alternate positions that stay unfilled because of the tie.
    alternates: u64,
}

/// A candidate.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = CandidateRanked)]
pub(super) struct RankedCandidate {
    /// The candidate's position in the published order, starting at 0.
    position: u64,
    name: String,
}

impl From<&Candidate> for RankedCandidate {
    fn from(candidate: &Candidate) -> Self {
        let position = u64::try_from(candidate.position).unwrap_or(u64::MAX);
        Self { position, name: candidate.name.clone() }
    }
}
