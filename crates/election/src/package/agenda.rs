//! A package of any version. Version 2 adds limited scopes, attachments, amounts, choices between
//! offers, recalls and run-offs. Version 3 also fixes how owners vote.

use serde::{Deserialize, Serialize};
use yepiao_crypto::hash::Digest;

use super::item::{Candidate, CommitteeItem};
use super::offer::{Annex, ChoiceItem};
use super::scope::{Part, extent_covers};
use super::{AgendaFault, MAX_BYTES, PackageProblem, candidates_digest};
use crate::jcs::{from_jcs, to_jcs};
use crate::json::JsonFault;
use crate::outcome::Subject;
use crate::roll::UnitAddress;

/// `package.json`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Agenda {
    /// The format version. It always equals [`Agenda::least_version`].
    pub version: u32,
    /// Name of the community 小区.
    pub community: String,
    /// Title of the poll; the election's `name`.
    pub title: String,
    /// The poll's description, which may be empty. It becomes the election's `description`.
    pub text: String,
    /// The agenda items, in ballot order.
    pub items: Vec<AgendaItem>,
    /// SHA-256 of `rules.toml`.
    pub rules: Digest,
    /// `SHA-256(salt ‖ canonical full roll)`, as in the opening.
    pub roll: Digest,
    /// The buildings and stairwells whose owners may vote. Empty for the whole community.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub extent: Vec<Part>,
    /// Attachments that apply to the whole poll.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub annexes: Vec<Annex>,
    /// For a run-off, the uuid of the original poll. A run-off cannot lead to another run-off.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub follows: Option<String>,
    /// Whether electronic ballots are ruled out. Version 3 has this and the next two fields.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub paper_only: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ballot: Option<Secrecy>,
    /// Whether staff can see which homes have taken part.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub participation_visible: Option<bool>,
}

/// Who can learn an owner's choice from her ballot.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Secrecy {
    Secret,
    /// The ballot has her flat and signature (记名).
    Signed,
    /// It is signed, and each flat's choice is posted.
    Posted,
}

/// One item. `type` is `committee`, `matter` or `choice`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub enum AgendaItem {
    /// The election of a committee 业主委员会, or of some of its members.
    Committee(CommitteeItem),
    /// A proposal on which owners vote for, vote against or abstain.
    Matter(AgendaMatter),
    /// A choice between several offers, "none of these" and "abstain".
    Choice(ChoiceItem),
}

/// A proposal. Its subject determines the required majority (民法典 278).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AgendaMatter {
    /// The legal subject. `Committee` means a recall (罢免).
    pub subject: Subject,
    /// The question as the ballot prints it.
    pub title: String,
    /// The full text, or empty.
    pub text: String,
    /// The cost in fen.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub amount: Option<u64>,
    /// The proposal's attachments.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub annexes: Vec<Annex>,
}

impl Agenda {
    /// Reads the exact bytes of a `package.json`, which must be canonical and valid by itself.
    /// [`Agenda::check_rules`] checks it under a rule set.
    pub fn parse(bytes: &[u8]) -> Result<Self, AgendaFault> {
        check_length(bytes)?;
        let agenda: Self = from_jcs(bytes)?;
        agenda.check()?;
        Ok(agenda)
    }

    /// Validates and serialises the package.
    pub fn to_bytes(&self) -> Result<Vec<u8>, AgendaFault> {
        self.check()?;
        let bytes = to_jcs(self)?;
        check_length(&bytes)?;
        Ok(bytes)
    }

    /// The package's SHA-256, which is printed on the meeting notice.
    pub fn digest(&self) -> Result<Digest, AgendaFault> {
        Ok(Digest::of(&self.to_bytes()?))
    }

    /// SHA-256 of the candidates as published ([`candidates_digest`]); `None` without an election.
    pub fn candidates_digest(&self) -> Result<Option<Digest>, JsonFault> {
        let elections: Vec<&[Candidate]> =
            self.elections().map(|(_, item)| item.candidates.as_slice()).collect();
        if elections.is_empty() { Ok(None) } else { candidates_digest(&elections).map(Some) }
    }

    /// Whether a committee, or some of its members, are elected.
    pub fn has_election(&self) -> bool {
        self.elections().next().is_some()
    }

    /// The lowest format version that can represent this package.
    pub fn least_version(&self) -> u32 {
        if self.list_version_3_fields().iter().any(|(_, is_present)| *is_present) {
            3
        } else if self.find_newer_field().is_some() {
            2
        } else {
            1
        }
    }

    pub(super) const fn list_version_3_fields(&self) -> [(&'static str, bool); 3] {
        [
            ("ballot", self.ballot.is_some()),
            ("paper_only", self.paper_only.is_some()),
            ("participation_visible", self.participation_visible.is_some()),
        ]
    }

    /// Whether this unit is within the poll's scope.
    pub fn covers(&self, unit: &UnitAddress) -> bool {
        extent_covers(&self.extent, unit)
    }

    /// Lists the attachments of the poll, then those of each item and its offers. A file may appear
    /// more than once.
    pub fn all_annexes(&self) -> impl Iterator<Item = &Annex> {
        self.annexes.iter().chain(self.items.iter().flat_map(AgendaItem::annexes))
    }

    /// The elections with their positions among the items.
    pub(super) fn elections(&self) -> impl Iterator<Item = (usize, &CommitteeItem)> {
        self.items.iter().enumerate().filter_map(|(index, item)| match item {
            AgendaItem::Committee(election) => Some((index, election)),
            AgendaItem::Matter(_) | AgendaItem::Choice(_) => None,
        })
    }

    /// The path of the first field that version 1 does not have.
    pub(super) fn find_newer_field(&self) -> Option<String> {
        let own = [
            ("extent", !self.extent.is_empty()),
            ("annexes", !self.annexes.is_empty()),
            ("follows", self.follows.is_some()),
        ];
        let find_in_item = |(index, item): (usize, &AgendaItem)| {
            Some(format!("items[{index}].{}", item.find_newer_field()?))
        };
        find_used(own)
            .map(str::to_owned)
            .or_else(|| self.items.iter().enumerate().find_map(find_in_item))
    }
}

impl AgendaItem {
    /// The question as the ballot prints it.
    pub fn title(&self) -> &str {
        match self {
            Self::Committee(item) => &item.title,
            Self::Matter(item) => &item.title,
            Self::Choice(item) => &item.title,
        }
    }

    /// The full text, or empty.
    pub fn text(&self) -> &str {
        match self {
            Self::Committee(item) => &item.text,
            Self::Matter(item) => &item.text,
            Self::Choice(item) => &item.text,
        }
    }

    /// The item's legal subject.
    pub const fn subject(&self) -> Subject {
        match self {
            Self::Committee(_) => Subject::Committee,
            Self::Matter(item) => item.subject,
            Self::Choice(item) => item.subject,
        }
    }

    /// The item's attachments, followed by those of its offers.
    pub fn annexes(&self) -> Vec<&Annex> {
        match self {
            Self::Committee(_) => Vec::new(),
            Self::Matter(item) => item.annexes.iter().collect(),
            Self::Choice(item) => item
                .annexes
                .iter()
                .chain(item.offers.iter().flat_map(|offer| &offer.annexes))
                .collect(),
        }
    }

    fn find_newer_field(&self) -> Option<&'static str> {
        match self {
            Self::Committee(_) => None,
            Self::Matter(AgendaMatter { subject, amount, annexes, .. }) => find_used([
                ("amount", amount.is_some()),
                ("annexes", !annexes.is_empty()),
                ("subject", *subject == Subject::Committee),
            ]),
            Self::Choice(_) => Some("type"),
        }
    }
}

fn find_used(fields: [(&'static str, bool); 3]) -> Option<&'static str> {
    fields.into_iter().find_map(|(name, is_used)| is_used.then_some(name))
}

fn check_length(bytes: &[u8]) -> Result<(), AgendaFault> {
    if bytes.len() > MAX_BYTES {
        Err(AgendaFault::at(".", PackageProblem::TooLong(MAX_BYTES)))
    } else {
        Ok(())
    }
}
