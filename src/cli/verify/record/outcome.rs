//! A record's result as the reports for people show it, with the figures of either edition.

use std::collections::BTreeSet;

use yepiao_election::certificate::public::{AreaCheck, PublicItem, Votes};
use yepiao_election::certificate::{Candidate, DecisionItem, Sentence};
use yepiao_election::outcome::{CommitteeVerdict, Majority, MatterVerdict, Tie};
use yepiao_election::package::Part;
use yepiao_election::record::{AuditedRecord, Edition};
use yepiao_election::weight::Weight;

use crate::cli::prelude::*;
use crate::cli::verify::figures::Figure;
use crate::cli::verify::human::TEXT;

pub(super) struct ShownResult<'r> {
    pub(super) extent: &'r [Part],
    pub(super) entitled: Weight,
    pub(super) took_part: Weight,
    pub(super) items: Vec<ShownItem<'r>>,
    pub(super) annulled: BTreeSet<usize>,
    /// The items in force whose outcome this record cannot prove.
    pub(super) attested: BTreeSet<usize>,
}

pub(super) struct ShownItem<'r> {
    pub(super) title: &'r str,
    /// The channels are combined, because the smaller one's totals could reveal choices.
    pub(super) options: Vec<(&'r str, Figure)>,
    pub(super) blank: Figure,
    pub(super) invalid: Figure,
    /// The denominator for percentages. Its area applies only to exact figures.
    pub(super) took_part: Weight,
    pub(super) outcome: Outcome<'r>,
    pub(super) sentences: &'r [Sentence],
}

/// The outcome under the rule set's own reading.
#[derive(Clone, Copy)]
pub(super) enum Outcome<'r> {
    Election {
        verdict: CommitteeVerdict,
        elected: &'r [Candidate],
        alternates: &'r [usize],
        ties: &'r [Tie],
    },
    Proposal {
        verdict: MatterVerdict,
        majority: Majority,
    },
    Choice {
        verdict: MatterVerdict,
        majority: Majority,
        winner: Option<usize>,
        offers: usize,
    },
}

impl<'r> ShownResult<'r> {
    /// Returns `None` if the record has no result with these figures.
    pub(super) fn of(record: &'r AuditedRecord, figures: Edition) -> Option<Self> {
        let annulled = record.annulled();
        if figures == Edition::Full {
            let decision = record.decision.as_ref()?;
            return Some(Self {
                extent: &decision.extent,
                entitled: decision.participation.entitled,
                took_part: decision.participation.took_part,
                items: decision.items.iter().map(ShownItem::from_exact).collect(),
                annulled,
                attested: BTreeSet::new(),
            });
        }

        let public = record.public.as_ref()?;
        let is_attested = |(position, check): &(usize, &AreaCheck)| {
            record.report.edition == Edition::Public
                && **check == AreaCheck::Attested
                && !annulled.contains(position)
        };
        let attested = public.area_checks.iter().enumerate().filter(is_attested);
        let attested = attested.map(|(position, _)| position).collect();

        let decision = &public.decision;
        Some(Self {
            extent: &decision.extent,
            entitled: decision.participation.entitled,
            took_part: decision.participation.took_part,
            items: decision.items.iter().map(ShownItem::from_public).collect(),
            annulled,
            attested,
        })
    }
}

impl<'r> ShownItem<'r> {
    fn from_exact(item: &'r DecisionItem) -> Self {
        let (took_part, outcome) = match item {
            DecisionItem::Committee(item) => {
                let reading = &item.readings.by_rule;
                let outcome = Outcome::Election {
                    verdict: reading.verdict,
                    elected: &item.elected,
                    alternates: &reading.alternates,
                    ties: &reading.ties,
                };
                (reading.took_part, outcome)
            }
            DecisionItem::Matter(item) => {
                let reading = &item.readings.by_rule;
                let verdict = reading.verdict;
                (reading.took_part, Outcome::Proposal { verdict, majority: item.majority })
            }
            DecisionItem::Choice(item) => {
                let reading = &item.readings.by_rule;
                let outcome = Outcome::Choice {
                    verdict: reading.verdict,
                    majority: item.majority,
                    winner: reading.winner,
                    offers: reading.approvals.len(),
                };
                (reading.took_part, outcome)
            }
        };

        let ballots = item.turnout().both;
        let options =
            item.options().iter().map(|one| (one.name.as_str(), one.both.into())).collect();
        Self {
            title: item.title(),
            options,
            blank: ballots.blank.into(),
            invalid: ballots.invalid.into(),
            took_part,
            outcome,
            sentences: item.sentences(),
        }
    }

    fn from_public(item: &'r PublicItem) -> Self {
        let (took_part, outcome) = match item {
            PublicItem::Committee(item) => {
                let reading = &item.readings.by_rule;
                let outcome = Outcome::Election {
                    verdict: reading.verdict,
                    elected: &item.elected,
                    alternates: &reading.alternates,
                    ties: &reading.ties,
                };
                (reading.took_part, outcome)
            }
            PublicItem::Matter(item) => {
                let reading = &item.readings.by_rule;
                let verdict = reading.verdict;
                (reading.took_part, Outcome::Proposal { verdict, majority: item.majority })
            }
            PublicItem::Choice(item) => {
                let reading = &item.readings.by_rule;
                let outcome = Outcome::Choice {
                    verdict: reading.verdict,
                    majority: item.majority,
                    winner: reading.winner,
                    offers: reading.approvals.len(),
                };
                (reading.took_part, outcome)
            }
        };

        let ballots = item.turnout().both;
        let options =
            item.options().iter().map(|one| (one.name.as_str(), one.both.into())).collect();
        Self {
            title: item.title(),
            options,
            blank: ballots.blank.into(),
            invalid: ballots.invalid.into(),
            took_part: Votes::from(took_part).most(),
            outcome,
            sentences: item.sentences(),
        }
    }

    /// The display name of an answer. A proposal's answers are stored as codes.
    pub(super) fn name_answer(&self, name: &str, lang: Language) -> String {
        let is_choice = matches!(self.outcome, Outcome::Choice { .. });
        match name {
            "都不同意" if is_choice => lang.pick("都不同意", "none of them").to_owned(),
            "弃权" if is_choice => lang.pick("弃权", "abstain").to_owned(),
            name if is_choice => printable(name, TEXT),
            "favour" => lang.pick("同意", "in favour").to_owned(),
            "against" => lang.pick("反对", "against").to_owned(),
            "abstain" => lang.pick("弃权", "abstain").to_owned(),
            name => printable(name, TEXT),
        }
    }
}
