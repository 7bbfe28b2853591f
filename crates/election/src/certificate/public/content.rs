//! The fields of a public certificate. They have the names of those in [`crate::certificate`], but
//! no place for the area of an answer or a channel.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use yepiao_crypto::hash::Digest;

use crate::area_bounds::AreaRange;
use crate::certificate::{Candidate, Head, Sentence};
use crate::channels::public_turnout::PublicParticipation;
use crate::head_counts::HeadCount;
use crate::outcome::{CommitteeVerdict, Majority, MatterVerdict, Readings, Standing, Subject, Tie};
use crate::package::Part;
use crate::roll;
use crate::weight::Weight;

/// The payload of `certificate.jws` in a record of version 4.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PublicCertificate {
    #[serde(flatten)]
    pub decision: PublicDecision,
    /// The digest of the exact certificate.
    pub exact: Digest,
    /// `None` for the original certificate.
    #[serde(flatten)]
    pub correction: Option<Supersession>,
}

/// How a ruling led to a certificate.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Supersession {
    pub supersedes: Digest,
    pub ruling: Digest,
    pub annulled: BTreeSet<usize>,
}

/// The public edition of a [`crate::certificate::Decision`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PublicDecision {
    pub phi: String,
    pub uuid: String,
    pub origin: String,
    pub files: BTreeMap<String, Digest>,
    pub rules: Digest,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub extent: Vec<Part>,
    pub roll: roll::Totals,
    pub participation: PublicParticipation,
    pub items: Vec<PublicItem>,
    pub checkpoint: Head,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub enum PublicItem {
    Committee(PublicCommittee),
    Matter(PublicMatter),
    Choice(PublicChoice),
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PublicCommittee {
    pub title: String,
    pub seats: usize,
    pub least: usize,
    pub alternate_places: usize,
    pub each: bool,
    pub turnout: PublicTurnoutByChannel,
    pub options: Vec<PublicOption>,
    pub readings: Readings<PublicCommitteeReading>,
    pub elected: Vec<Candidate>,
    pub alternates: Vec<Candidate>,
    pub sentences: Vec<Sentence>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PublicMatter {
    pub title: String,
    pub subject: Subject,
    pub majority: Majority,
    pub turnout: PublicTurnoutByChannel,
    pub options: [PublicOption; 3],
    pub readings: Readings<PublicMatterReading>,
    pub sentences: Vec<Sentence>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PublicChoice {
    pub title: String,
    pub subject: Subject,
    pub majority: Majority,
    pub turnout: PublicTurnoutByChannel,
    pub options: Vec<PublicOption>,
    pub readings: Readings<PublicChoiceReading>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub winner: Option<Candidate>,
    pub run_off: Vec<Candidate>,
    pub sentences: Vec<Sentence>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct PublicTurnoutByChannel {
    pub electronic: PublicBallots,
    pub paper: PublicBallots,
    pub both: PublicBallots,
}

/// The public edition of a [`crate::outcome::Turnout`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct PublicBallots {
    /// All voters of the roll.
    pub total: Weight,
    pub valid: HeadCount,
    pub blank: HeadCount,
    pub invalid: HeadCount,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PublicOption {
    pub name: String,
    pub electronic: HeadCount,
    pub paper: HeadCount,
    pub both: Votes,
}

/// A head count, and the areas that so many participants can own.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Votes {
    pub people: u64,
    pub area_range: AreaRange,
}

/// Those who took part in an item under one reading.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum TookPart {
    /// The poll's whole turnout, whose area is public.
    All(Weight),
    /// The turnout without its blank and invalid ballots.
    Valid(Votes),
}

/// The turnout compared with the quorum.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct PublicQuorum {
    pub people: Standing,
    /// Only for [`TookPart::All`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub area: Option<Standing>,
}

/// Votes compared with a majority. An area of exactly half would give a total away, so there is
/// only the verdict.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct PublicApproval {
    pub standing: HeadStanding,
    pub carried: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct HeadStanding {
    pub people: Standing,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct PublicMatterReading {
    pub took_part: TookPart,
    pub participation: PublicQuorum,
    pub approval: PublicApproval,
    pub verdict: MatterVerdict,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PublicCommitteeReading {
    pub took_part: TookPart,
    pub participation: PublicQuorum,
    pub approvals: Vec<PublicApproval>,
    pub elected: Vec<usize>,
    pub alternates: Vec<usize>,
    pub ties: Vec<Tie>,
    pub verdict: CommitteeVerdict,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PublicChoiceReading {
    pub took_part: TookPart,
    pub participation: PublicQuorum,
    pub approvals: Vec<PublicApproval>,
    pub verdict: MatterVerdict,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub winner: Option<usize>,
    pub run_off: Vec<usize>,
}

impl PublicItem {
    pub fn title(&self) -> &str {
        match self {
            Self::Committee(item) => &item.title,
            Self::Matter(item) => &item.title,
            Self::Choice(item) => &item.title,
        }
    }

    pub const fn turnout(&self) -> PublicTurnoutByChannel {
        match self {
            Self::Committee(item) => item.turnout,
            Self::Matter(item) => item.turnout,
            Self::Choice(item) => item.turnout,
        }
    }

    pub fn options(&self) -> &[PublicOption] {
        match self {
            Self::Committee(item) => &item.options,
            Self::Matter(item) => &item.options,
            Self::Choice(item) => &item.options,
        }
    }

    pub fn sentences(&self) -> &[Sentence] {
        match self {
            Self::Committee(item) => &item.sentences,
            Self::Matter(item) => &item.sentences,
            Self::Choice(item) => &item.sentences,
        }
    }
}

impl Votes {
    /// These voters with the smallest possible area.
    pub const fn least(self) -> Weight {
        Weight { people: self.people, area: self.area_range.least }
    }

    /// These voters with the largest possible area.
    pub const fn most(self) -> Weight {
        Weight { people: self.people, area: self.area_range.most }
    }
}

impl From<TookPart> for Votes {
    fn from(took_part: TookPart) -> Self {
        match took_part {
            TookPart::All(Weight { people, area }) => {
                Self { people, area_range: AreaRange { least: area, most: area } }
            }
            TookPart::Valid(votes) => votes,
        }
    }
}
