//! Decides a matter: a proposal on which owners vote for, vote against or abstain.

use serde::{Deserialize, Serialize};

use super::majority::{Approval, Both, Majority, Standing, participates, participation};
use super::turnout::{OutcomeFault, Readings, Turnout};
use crate::rules::BlankBallots;
use crate::weight::Weight;

/// Totals of a matter.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct MatterVotes {
    /// The turnout.
    pub turnout: Turnout,
    /// Votes in favour (同意).
    pub favour: Weight,
    /// Votes against (反对).
    pub against: Weight,
    /// Abstentions (弃权), which count towards turnout.
    pub abstain: Weight,
}

/// The outcome of a matter.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MatterVerdict {
    /// 未达参与比例: fewer than two thirds took part; no effective decision.
    TooFewTookPart,
    /// The proposal passed (通过).
    Carried,
    /// The proposal was rejected (未通过) by a majority of both people and area.
    Rejected,
    /// 未形成有效决定: neither side has the majority it needs.
    NoDecision,
}

/// The outcome of a matter under one definition of turnout.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct MatterReading {
    /// Those who took part.
    pub took_part: Weight,
    /// The turnout compared with the two-thirds quorum.
    pub participation: Both<Standing>,
    /// The votes in favour compared with the required majority.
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
    /// The outcome with and without blank and invalid ballots in the turnout.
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
    let participation = participation(took_part, votes.turnout.total);
    let approval = majority.approval(votes.favour, took_part);

    let verdict = if !participates(took_part, votes.turnout.total) {
        MatterVerdict::TooFewTookPart
    } else if approval.carried {
        MatterVerdict::Carried
    } else if Majority::Ordinary.approval(votes.against, took_part).carried {
        MatterVerdict::Rejected
    } else {
        MatterVerdict::NoDecision
    };
    MatterReading { took_part, participation, approval, verdict }
}
