//! Parses the parts of a result certificate that the flows need, from either edition.

use std::cmp::Reverse;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde::de::DeserializeOwned;
use yepiao_election::area_bounds::AreaRange;
pub use yepiao_election::certificate::Verdict;
use yepiao_election::channels::turnout::Participation;
use yepiao_election::outcome::Majority;
use yepiao_election::package::Part;

use crate::base::prelude::*;

/// A certificate with the turnout `P`. The default accepts only the exact certificate.
#[derive(Debug, Deserialize)]
pub struct SignedResult<P = Participation> {
    pub participation: P,
    /// The buildings and stairwells that voted. Empty if the whole community did.
    #[serde(default, rename = "extent")]
    scope: Vec<Part>,
    /// The totals for each item, in ballot order.
    pub items: Vec<ItemTotals>,
    /// The positions of the items that a ruling annulled.
    #[serde(default)]
    pub annulled: Vec<usize>,
    /// The digest of the certificate that this one replaces.
    pub supersedes: Option<Digest>,
}

impl SignedResult {
    /// Parses the exact certificate without checking its signature.
    pub(crate) fn parse(certificate: &str) -> Result<Self> {
        Self::parse_any(certificate)
    }

    /// The committee election. A poll has at most one.
    pub(crate) fn into_election(self) -> Option<ItemTotals> {
        self.items.into_iter().find(|item| item.kind == ItemKind::Committee)
    }

    /// Finds the tie that leaves seats unfilled, as opposed to one that affects only alternates.
    pub(crate) fn find_seat_tie(&self) -> Option<Tie> {
        let mut ties = self.items.iter().flat_map(|item| &item.readings.by_rule.ties);
        ties.find(|tie| tie.seats > 0).cloned()
    }
}

impl<P: DeserializeOwned> SignedResult<P> {
    /// Parses a certificate of any edition that fits `P`, without checking its signature.
    pub(crate) fn parse_any(certificate: &str) -> Result<Self> {
        let mut result: Self = parse_payload(certificate)?;
        for (position, item) in result.items.iter_mut().enumerate() {
            item.has_scope = !result.scope.is_empty();
            if result.annulled.contains(&position) {
                item.readings.by_rule.annul();
            }
        }
        Ok(result)
    }
}

/// Parses the payload of `certificate.jws` without checking its signature.
pub fn parse_payload<T: DeserializeOwned>(certificate: &str) -> Result<T> {
    let payload = certificate.split('.').nth(1).ok_or_else(|| InternalError::Corrupt {
        column: "results.certificate",
        cause: "no payload".into(),
    })?;
    let payload =
        URL_SAFE_NO_PAD.decode(payload).or_internal("a certificate that is not base64url")?;
    Ok(serde_json::from_slice(&payload).or_corrupt("results.certificate")?)
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ItemKind {
    Committee,
    Matter,
    Choice,
}

/// The totals of one ballot item: a committee election, a matter or a choice.
#[derive(Debug, Deserialize)]
pub struct ItemTotals {
    #[serde(rename = "type")]
    pub kind: ItemKind,
    pub title: String,
    /// The required majority. `None` for an election.
    pub majority: Option<Majority>,
    pub turnout: CombinedTotal<BallotCounts>,
    pub options: Vec<OptionVotes>,
    pub readings: OutcomeVariants,
    /// The number of seats, if the item is an election.
    #[serde(default)]
    pub(super) seats: usize,
    /// The signed result sentences. [`Self::sort_sentences`] groups them by purpose.
    pub(super) sentences: Vec<ResultSentence>,
    /// Whether only part of the community voted.
    #[serde(skip)]
    pub(super) has_scope: bool,
}

impl ItemTotals {
    pub fn is_annulled(&self) -> bool {
        self.readings.by_rule.verdict == Verdict::Annulled
    }

    /// The share of the turnout that an answer or a candidate needs.
    pub fn required_majority(&self) -> Majority {
        self.majority.unwrap_or(Majority::Ordinary)
    }

    /// Whether the area behind the answer or candidate at `position` has the required majority.
    /// `None` unless its head count has, because the public certificate says no more.
    pub fn has_area_majority(&self, position: usize) -> Option<bool> {
        let outcome = &self.readings.by_rule;
        let approval = outcome.approval.iter().chain(&outcome.approvals).nth(position)?;

        let [votes, took_part] = [self.options.get(position)?.votes.both, outcome.took_part]
            .map(|Total { people, .. }| Weight { people, area: people });
        self.required_majority().approval(votes, took_part).carried.then_some(approval.carried)
    }

    /// Returns the candidates with their positions: the winners, the alternates, and then the others
    /// by their votes.
    pub fn rank_candidates(&self) -> Vec<(usize, &OptionVotes)> {
        let ItemOutcome { elected, alternates, .. } = &self.readings.by_rule;
        let mut ranked: Vec<_> = self.options.iter().enumerate().collect();
        ranked.sort_by_key(|(position, candidate)| {
            let rank = elected.iter().chain(alternates).position(|placed| placed == position);
            let votes = candidate.votes.both;
            (rank.unwrap_or(usize::MAX), Reverse((votes.people, votes.area)))
        });
        ranked
    }
}

/// A number of voters, with as much of their area as the certificate's edition shows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
pub struct Total {
    pub people: u64,
    /// In 0.01 m². The public edition has it only for the whole turnout.
    pub area: Option<u64>,
    /// The areas that so many participants can own. Only the public edition has it.
    pub area_range: Option<AreaRange>,
}

impl Total {
    /// Returns `None` if the area is withheld.
    fn to_weight(self) -> Option<Weight> {
        self.area.map(|area| Weight { people: self.people, area })
    }

    /// Adds the head counts, and the areas if both are known. Returns `None` on overflow.
    pub fn plus(self, other: Self) -> Option<Self> {
        match self.to_weight().zip(other.to_weight()) {
            Some((first, second)) => first.plus(second).map(Self::from),
            None => Some(Self {
                people: self.people.checked_add(other.people)?,
                area: None,
                area_range: None,
            }),
        }
    }
}

impl From<Weight> for Total {
    fn from(Weight { people, area }: Weight) -> Self {
        Self { people, area: Some(area), area_range: None }
    }
}

/// The sum of electronic and paper ballots. The filed tables never show the two separately.
#[derive(Debug, Deserialize)]
pub struct CombinedTotal<T> {
    pub both: T,
}

/// An item's blank and invalid ballots.
#[derive(Debug, Deserialize)]
pub struct BallotCounts {
    pub blank: Total,
    pub invalid: Total,
}

/// The votes for a candidate, for an answer of a choice, or for `favour`, `against` or `abstain`.
#[derive(Debug, Deserialize)]
pub struct OptionVotes {
    pub name: String,
    #[serde(flatten)]
    pub votes: CombinedTotal<Total>,
}

#[derive(Debug, Deserialize)]
pub struct OutcomeVariants {
    pub by_rule: ItemOutcome,
}

/// The outcome of an item. Candidates are identified by their position in the published order.
#[derive(Debug, Deserialize)]
pub struct ItemOutcome {
    pub took_part: Total,
    pub verdict: Verdict,
    /// How a proposal's votes in favour fared.
    approval: Option<Approval>,
    /// How each candidate or offer fared.
    #[serde(default)]
    approvals: Vec<Approval>,
    #[serde(default)]
    pub elected: Vec<usize>,
    #[serde(default)]
    pub alternates: Vec<usize>,
    /// The ties, ordered by rank.
    #[serde(default)]
    pub ties: Vec<Tie>,
    /// The option that was chosen, if the item is a choice.
    pub winner: Option<usize>,
    /// The options that may go into a run-off.
    #[serde(default)]
    pub run_off: Vec<usize>,
}

impl ItemOutcome {
    /// Removes the winners, so that no flow can act on an annulled item by accident.
    fn annul(&mut self) {
        *self = Self {
            took_part: self.took_part,
            verdict: Verdict::Annulled,
            approval: None,
            approvals: Vec::new(),
            elected: Vec::new(),
            alternates: Vec::new(),
            ties: Vec::new(),
            winner: None,
            run_off: Vec::new(),
        };
    }
}

#[derive(Debug, Deserialize)]
struct Approval {
    carried: bool,
}

#[derive(Debug, Deserialize)]
pub(super) struct ResultSentence {
    pub(super) zh: String,
}

/// A tie between candidates.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
pub struct Tie {
    /// Indices of the tied candidates in the published list, ascending.
    pub candidates: Vec<usize>,
    /// Number of seats that are unfilled because of the tie.
    pub seats: u16,
    /// Number of alternate positions that are unfilled because of the tie.
    pub alternates: u16,
}
