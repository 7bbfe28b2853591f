//! A small poll with one item, in which every voter's choice is known.

use std::sync::LazyLock;

use chacha20::ChaCha20Rng;
use rand_core::{Rng as _, SeedableRng as _};
use serde_json::{Value, json};
use yepiao::crypto::hash::Digest;
use yepiao::election::certificate::Decision;
use yepiao::election::outcome::{
    Choice, ChoiceReading, Committee, CommitteeReading, CommitteeVerdict, CommitteeVotes, Majority,
    Matter, MatterReading, MatterVerdict, MatterVotes, Readings, Tie, Turnout,
};
use yepiao::election::rules::{BlankBallots, Ranking, RuleSet, Rules};
use yepiao::election::strike::{Strike, StrikeCause};
use yepiao::election::weight::Weight;
use yepiao_election::disclosure::{Disclosure, Doubt, Facts};
use yepiao_election::ruling::Ruling;

pub(super) const FAVOUR: Vote = Vote::Marks(0b01);
pub(super) const AGAINST: Vote = Vote::Marks(0b10);
const NAMES: [&str; 5] = ["赵一", "钱二", "孙三", "李四", "周五"];

static RULES: LazyLock<RuleSet> =
    LazyLock::new(|| RuleSet::parse(include_bytes!("../../vectors/rules-2026.toml")).unwrap());

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    Matter,
    Choice,
    Committee,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Vote {
    Absent,
    Invalid,
    /// Each bit stands for one answer.
    Marks(u8),
}

#[derive(Debug, Clone, Copy)]
pub(super) struct Voter {
    pub(super) area: u64,
    pub(super) vote: Vote,
    pub(super) doubt: Option<Doubt>,
}

#[derive(Debug, Clone)]
pub(super) struct Poll {
    pub(super) kind: Kind,
    pub(super) majority: Majority,
    /// The ranking and the rule for blank ballots apply to every kind of item.
    pub(super) committee: Committee,
    pub(super) struck: Vec<usize>,
    pub(super) voters: Vec<Voter>,
}

/// Everything about a result that has consequences.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    Matter(MatterVerdict),
    Choice {
        verdict: MatterVerdict,
        winner: Option<usize>,
        run_off: Vec<usize>,
    },
    Committee {
        verdict: CommitteeVerdict,
        elected: Vec<usize>,
        alternates: Vec<usize>,
        ties: Vec<Tie>,
    },
}

fn pick<T: Copy>(rng: &mut ChaCha20Rng, options: &[T]) -> T {
    options[usize::try_from(rng.next_u32()).unwrap() % options.len()]
}

impl Poll {
    /// Builds a poll from groups of voters who each own 100 m².
    pub(super) fn new(kind: Kind, groups: &[(usize, Vote, Option<Doubt>)]) -> Self {
        let voters = groups
            .iter()
            .flat_map(|&(count, vote, doubt)| vec![Voter { area: 10_000, vote, doubt }; count])
            .collect();
        let committee = Committee {
            seats: 1,
            least: 1,
            alternates: 0,
            ranking: Ranking::PeopleThenArea,
            blank: BlankBallots::Participates,
        };
        Self { kind, majority: Majority::Ordinary, committee, struck: Vec::new(), voters }
    }

    pub(super) fn random(seed: u64) -> Self {
        let rng = &mut ChaCha20Rng::seed_from_u64(seed);
        let mut poll = Self::new(pick(rng, &[Kind::Matter, Kind::Choice, Kind::Committee]), &[]);
        poll.majority = pick(rng, &[Majority::Ordinary, Majority::Special]);
        poll.committee = Committee {
            seats: pick(rng, &[1, 2]),
            least: 1,
            alternates: pick(rng, &[0, 1, 2]),
            ranking: pick(
                rng,
                &[Ranking::PeopleThenArea, Ranking::AreaThenPeople, Ranking::SumOfRatios],
            ),
            blank: pick(rng, &[BlankBallots::Participates, BlankBallots::DoesNotParticipate]),
        };
        if poll.kind == Kind::Committee {
            poll.struck.extend(pick(rng, &[None, None, Some(0), Some(3)]));
        }

        // Voters follow a few camps. Uniform choices would hardly ever produce a majority.
        let camps: Vec<Vote> = (0..5).map(|_| poll.draw_marks(rng)).collect();
        let areas: &[u64] = if pick(rng, &[true, false]) { &[100] } else { &[60, 99, 100, 250] };
        for _ in 0..pick(rng, &[5, 9, 12, 16, 24]) {
            let vote = match rng.next_u32() % 16 {
                0 => Vote::Absent,
                1 => Vote::Invalid,
                _ => pick(rng, &camps),
            };
            poll.voters.push(Voter { area: pick(rng, areas), vote, doubt: None });
        }

        let counted = [Doubt::Challenged, Doubt::Reverted];
        let uncounted =
            [Doubt::Voided, Doubt::Lost, Doubt::Excluded, Doubt::Rejected, Doubt::Unreturned];
        let doubted = if poll.kind == Kind::Committee { [1, 1, 2] } else { [1, 2, 3] };
        for voter in poll.voters.iter_mut().take(pick(rng, &doubted)) {
            voter.vote = pick(rng, &[voter.vote, Vote::Absent]);
            let doubts: &[Doubt] = if voter.vote == Vote::Absent { &uncounted } else { &counted };
            voter.doubt = Some(pick(rng, doubts));
        }
        poll
    }

    fn draw_marks(&self, rng: &mut ChaCha20Rng) -> Vote {
        let marks = self.list_marks();
        let more = if self.kind == Kind::Committee { pick(rng, &marks) } else { 0 };
        Vote::Marks(pick(rng, &marks) | more)
    }

    fn count_answers(&self) -> usize {
        match self.kind {
            Kind::Matter => 3,
            Kind::Committee => 4,
            Kind::Choice => 5,
        }
    }

    /// Lists every valid way to mark the ballot.
    pub(super) fn list_marks(&self) -> Vec<u8> {
        let is_valid = |marks: &u8| self.kind == Kind::Committee || marks.is_power_of_two();
        (0..1_u8 << self.count_answers()).filter(is_valid).collect()
    }

    fn weigh(&self, is_included: impl Fn(Vote) -> bool) -> Weight {
        let mut sum = Weight::ZERO;
        for voter in &self.voters {
            if is_included(voter.vote) {
                sum.people += 1;
                sum.area += voter.area;
            }
        }
        sum
    }

    fn turnout(&self) -> Turnout {
        Turnout {
            total: self.weigh(|_| true),
            valid: self.weigh(|vote| matches!(vote, Vote::Marks(_))),
            blank: Weight::ZERO,
            invalid: self.weigh(|vote| vote == Vote::Invalid),
        }
    }

    fn tally(&self) -> Vec<Weight> {
        let count = |answer: usize| {
            self.weigh(|vote| matches!(vote, Vote::Marks(marks) if marks & (1 << answer) != 0))
        };
        (0..self.count_answers()).map(count).collect()
    }

    fn decide_matter(&self) -> Readings<MatterReading> {
        let [favour, against, abstain] = self.tally().try_into().unwrap();
        let votes = MatterVotes { turnout: self.turnout(), favour, against, abstain };
        Matter::decide(self.majority, votes, self.committee.blank).unwrap().readings
    }

    fn decide_choice(&self) -> Readings<ChoiceReading> {
        let Committee { ranking, blank, .. } = self.committee;
        let choice =
            Choice::decide(self.majority, Some(ranking), self.turnout(), &self.tally(), blank);
        choice.unwrap().readings
    }

    fn decide_committee(&self) -> Readings<CommitteeReading> {
        let votes = CommitteeVotes { turnout: self.turnout(), favour: self.tally() };
        self.committee.decide_without(&votes, &self.struck).unwrap()
    }

    pub(super) fn outcome(&self) -> Outcome {
        match self.kind {
            Kind::Matter => Outcome::Matter(self.decide_matter().by_rule.verdict),
            Kind::Choice => {
                let ChoiceReading { verdict, winner, run_off, .. } = self.decide_choice().by_rule;
                Outcome::Choice { verdict, winner, run_off }
            }
            Kind::Committee => {
                let CommitteeReading { verdict, mut elected, alternates, ties, .. } =
                    self.decide_committee().by_rule;
                elected.sort_unstable();
                Outcome::Committee { verdict, elected, alternates, ties }
            }
        }
    }

    /// Builds a certificate's payload, with placeholders for the fields that a disclosure ignores.
    pub(super) fn decision(&self) -> Decision {
        let (kind, readings) = match self.kind {
            Kind::Matter => ("matter", json!(self.decide_matter())),
            Kind::Choice => ("choice", json!(self.decide_choice())),
            Kind::Committee => ("committee", json!(self.decide_committee())),
        };
        let zero = Weight::ZERO;
        let turnout = self.turnout();
        let nobody = Turnout { valid: zero, invalid: zero, ..turnout };
        let to_option = |(name, votes): (&str, Weight)| json!({ "name": name, "electronic": zero, "paper": votes, "both": votes });
        let options: Vec<Value> = NAMES.into_iter().zip(self.tally()).map(to_option).collect();
        let item = json!({
            "type": kind, "title": "事项", "subject": "other_major", "majority": self.majority,
            "seats": self.committee.seats, "least": self.committee.least, "each": true,
            "alternate_places": self.committee.alternates,
            "turnout": { "electronic": nobody, "paper": turnout, "both": turnout },
            "options": options, "readings": readings,
            "elected": [], "alternates": [], "run_off": [], "sentences": [],
        });

        let digest = Digest::of(b"");
        let total = turnout.total;
        let took_part = self.weigh(|vote| vote != Vote::Absent);
        let decision = json!({
            "phi": "", "uuid": "", "origin": "", "files": {}, "rules": digest,
            "roll": { "parking_counts": false, "with_parking": total, "without_parking": total },
            "participation": {
                "entitled": total, "took_part": took_part,
                "electronic": zero, "paper": took_part, "assisted": zero,
            },
            "items": [item],
            "checkpoint": { "size": 0, "root": digest },
        });
        serde_json::from_str(&decision.to_string()).unwrap()
    }

    pub(super) fn facts(&self) -> Facts {
        let mut facts = Facts::default();
        for voter in &self.voters {
            if let Some(doubt) = voter.doubt {
                facts.add(doubt, Weight { people: 1, area: voter.area });
            }
        }
        facts
    }

    pub(super) fn disclose(&self) -> Disclosure {
        self.disclose_with(self.facts(), &[])
    }

    pub(super) fn disclose_with(&self, facts: Facts, rulings: &[Ruling]) -> Disclosure {
        let (rules, strikes) = self.list_rules_and_strikes();
        Disclosure::of(&self.decision(), &rules, &strikes, facts, rulings)
    }

    pub(super) fn to_public(&self, exact: &Disclosure) -> Disclosure {
        let (rules, strikes) = self.list_rules_and_strikes();
        exact.in_head_counts(&self.decision(), &rules, &strikes, &[]).unwrap()
    }

    fn list_rules_and_strikes(&self) -> (Rules, Vec<Strike>) {
        let mut rules = RULES.rules().clone();
        rules.ranking.value = self.committee.ranking;

        let strike = |&candidate: &usize| {
            let name = NAMES[candidate];
            Strike::new("", (0, candidate), name, (StrikeCause::Withdrew, None), name.into())
        };
        (rules, self.struck.iter().map(strike).collect())
    }
}

pub(super) fn weight(people: u64) -> Weight {
    Weight { people, area: people * 10_000 }
}
