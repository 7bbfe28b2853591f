//! Decides a matter, on which owners vote 同意, 反对 or 弃权.

use serde::{Deserialize, Serialize};

use super::majority::{Approval, Both, Majority, Standing};
use super::turnout::{OutcomeFault, Participation, Readings, Turnout};
use crate::rules::BlankBallots;
use crate::weight::Weight;

/// Totals of a matter.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct MatterVotes {
    /// The turnout.
    pub turnout: Turnout,
    /// 同意.
    pub favour: Weight,
    /// 反对.
    pub against: Weight,
    /// 弃权, which counts as participation.
    pub abstain: Weight,
}

impl MatterVotes {
    /// Electronic totals and those of the paper sheet together (protocol.md Part I section 13).
    pub fn with_paper(self, paper: Self) -> Result<Self, OutcomeFault> {
        let add = |a: Weight, b: Weight| a.plus(b).ok_or(OutcomeFault::TooLarge);
        Ok(Self {
            turnout: self.turnout.with_paper(paper.turnout)?,
            favour: add(self.favour, paper.favour)?,
            against: add(self.against, paper.against)?,
            abstain: add(self.abstain, paper.abstain)?,
        })
    }
}

/// The outcome of a matter.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MatterVerdict {
    /// 未达参与比例: fewer than two thirds took part; no effective decision.
    TooFewTookPart,
    /// 通过.
    Carried,
    /// 未通过: 反对 has more than half of both, so those who took part decided against it.
    Rejected,
    /// 未形成有效决定: neither side has the majority it needs.
    NoDecision,
}

/// The outcome of a matter by one reading of who took part.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct MatterReading {
    /// Those who took part.
    pub took_part: Weight,
    /// Compared with two thirds of all.
    pub participation: Both<Standing>,
    /// 同意 compared with the majority needed.
    pub approval: Approval,
    /// The outcome.
    pub verdict: MatterVerdict,
}

/// A matter with its totals and outcome.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Matter {
    /// The majority that its subject needs.
    pub majority: Majority,
    /// The totals.
    pub votes: MatterVotes,
    /// The outcome by the rule set's reading of blank and invalid ballots, and by the other.
    pub readings: Readings<MatterReading>,
}

impl Matter {
    /// Decides a matter (民法典 278).
    pub fn decide(
        majority: Majority,
        votes: MatterVotes,
        blank: BlankBallots,
    ) -> Result<Self, OutcomeFault> {
        let options = Weight::sum([votes.favour, votes.against, votes.abstain])
            .ok_or(OutcomeFault::TooLarge)?;
        if options != votes.turnout.valid {
            return Err(OutcomeFault::OptionsDiffer);
        }

        let readings =
            Readings::of(blank, |rule| Ok(read(majority, &votes, votes.turnout.took_part(rule)?)))?;
        Ok(Self { majority, votes, readings })
    }
}

pub(super) fn read(majority: Majority, votes: &MatterVotes, took_part: Weight) -> MatterReading {
    let participation = Participation::of(took_part, votes.turnout.total);
    let approval = majority.approval(votes.favour, took_part);

    let verdict = if !participation.reached {
        MatterVerdict::TooFewTookPart
    } else if approval.carried {
        MatterVerdict::Carried
    } else if Majority::Ordinary.approval(votes.against, took_part).carried {
        MatterVerdict::Rejected
    } else {
        MatterVerdict::NoDecision
    };
    MatterReading { took_part, participation: participation.standing, approval, verdict }
}
