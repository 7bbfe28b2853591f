//! Converts the announced items to the form that the count uses.

use super::decide::{Item, Kind};
use crate::outcome::Subject;
use crate::package::{Agenda, AgendaItem, CommitteeVote};
use crate::rules::{Formation, Ranking, Rules};

/// An agenda item from either package version, reduced to the data needed for counting.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum CountedItem {
    /// An election or a proposal.
    Plain(Item),
    /// A choice between several options.
    Choice(CountedChoice),
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct CountedChoice {
    pub(super) title: String,
    pub(super) subject: Subject,
    /// The options, followed by "none of these" and "abstain".
    pub(super) answers: Vec<String>,
    /// How options are ranked for a run-off, or `None` if this poll is itself a run-off.
    pub(super) run_off: Option<Ranking>,
}

impl CountedItem {
    /// The items to decide, in the order of the package.
    pub(crate) fn list(agenda: &Agenda, rules: &Rules, formation: Formation) -> Vec<Self> {
        let convert = |item: &AgendaItem| {
            let title = item.title().to_owned();
            match item {
                AgendaItem::Matter(matter) => {
                    Self::Plain(Item { title, kind: Kind::Matter { subject: matter.subject } })
                }
                AgendaItem::Committee(election) => {
                    let each = election.vote == CommitteeVote::Each;
                    let kind = Kind::Committee {
                        committee: election.committee(rules, formation),
                        candidates: election.labels(),
                        each,
                    };
                    Self::Plain(Item { title, kind })
                }
                AgendaItem::Choice(choice) => {
                    let run_off = agenda.follows.is_none().then_some(rules.ranking.value);
                    Self::Choice(CountedChoice {
                        title,
                        subject: choice.subject,
                        answers: choice.answers(),
                        run_off,
                    })
                }
            }
        };
        agenda.items.iter().map(convert).collect()
    }

    pub(super) fn wrap(items: &[Item]) -> Vec<Self> {
        items.iter().cloned().map(Self::Plain).collect()
    }
}
