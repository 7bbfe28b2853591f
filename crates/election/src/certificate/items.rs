//! Converts the announced items to the form that the count uses.

use crate::outcome::{Committee, Subject};
use crate::package::{Agenda, AgendaItem, CommitteeVote};
use crate::rules::{Formation, Ranking, Rules};

/// An agenda item, reduced to the data needed for counting.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CountedItem {
    /// The title from the package.
    pub title: String,
    /// The question, and the rules that decide it.
    pub kind: Kind,
}

/// What an item asks.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Kind {
    /// The election of a committee.
    Committee {
        /// Seats and rules.
        committee: Committee,
        /// The names shown on the ballot, in the published order.
        candidates: Vec<String>,
        /// If true, each candidate has a separate for/against/abstain question. Otherwise there is
        /// one question, in which voters choose up to one candidate per seat.
        each: bool,
    },
    /// A proposal, with a single for/against/abstain question.
    Matter {
        /// One of the nine subjects in Article 278 of the Civil Code.
        subject: Subject,
    },
    /// A choice between several options.
    Choice {
        subject: Subject,
        /// The options, followed by "none of these" and "abstain".
        answers: Vec<String>,
        /// How options are ranked for a run-off, or `None` if this poll is itself a run-off.
        run_off: Option<Ranking>,
    },
}

impl CountedItem {
    /// The items to decide, in the order of the package.
    pub(crate) fn list(agenda: &Agenda, rules: &Rules, formation: Formation) -> Vec<Self> {
        let convert = |item: &AgendaItem| {
            let kind = match item {
                AgendaItem::Matter(matter) => Kind::Matter { subject: matter.subject },
                AgendaItem::Committee(election) => Kind::Committee {
                    committee: election.committee(rules, formation),
                    candidates: election.labels(),
                    each: election.vote == CommitteeVote::Each,
                },
                AgendaItem::Choice(choice) => Kind::Choice {
                    subject: choice.subject,
                    answers: choice.answers(),
                    run_off: agenda.follows.is_none().then_some(rules.ranking.value),
                },
            };
            Self { title: item.title().to_owned(), kind }
        };
        agenda.items.iter().map(convert).collect()
    }
}
