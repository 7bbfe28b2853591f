//! Weighs the voters whom an addendum concerns, without weighing anybody twice.

use std::collections::{BTreeSet, HashMap};

use yepiao_election::disclosure::Doubt;
use yepiao_election::weight::{Weight, sum_parts};

#[derive(Default)]
pub(crate) struct Scales {
    voters: HashMap<i64, Entry>,
}

struct Entry {
    area: u64,
    standing: Standing,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Standing {
    Counted,
    /// The vote counts, and a doubt or an earlier addendum already includes its weight.
    Weighed,
    Rejected,
    /// A paper was issued, whether or not anybody recorded its hand-out, and nothing came back.
    Unreturned,
}

pub(crate) struct Weighed {
    pub(crate) count: u32,
    /// The weight of the voters who had not been weighed before.
    pub(crate) weight: Weight,
    /// The weight of all the voters.
    pub(crate) total: Weight,
}

impl Scales {
    /// Adds a voter who took part or was issued a paper.
    pub(crate) fn add_voter(
        &mut self,
        number: i64,
        area: u64,
        took_part: bool,
        doubt: Option<Doubt>,
    ) {
        let standing = match doubt {
            Some(Doubt::Rejected) => Standing::Rejected,
            None | Some(Doubt::Unreturned) if !took_part => Standing::Unreturned,
            _ if !took_part => return,
            None | Some(Doubt::Replaced) => Standing::Counted,
            Some(_) => Standing::Weighed,
        };
        self.voters.insert(number, Entry { area, standing });
    }

    /// Weighs those of the voters who have a counted vote.
    pub(crate) fn weigh_counted(&mut self, voters: impl IntoIterator<Item = i64>) -> Weighed {
        let numbers = BTreeSet::from_iter(voters);
        let weight = self.sum(&numbers, Standing::Counted);

        for number in &numbers {
            if let Some(entry) = self.voters.get_mut(number)
                && entry.standing == Standing::Counted
            {
                entry.standing = Standing::Weighed;
            }
        }

        let total = self.sum(&numbers, Standing::Weighed);
        Weighed { count: u32::try_from(total.people).unwrap_or(u32::MAX), weight, total }
    }

    pub(crate) fn weigh_unreturned(&self) -> Weight {
        self.sum(&self.voters.keys().copied().collect(), Standing::Unreturned)
    }

    /// Weighs those of the voters who fall under [`Doubt::Rejected`].
    pub(crate) fn weigh_rejected(&self, voters: impl IntoIterator<Item = i64>) -> Weight {
        self.sum(&BTreeSet::from_iter(voters), Standing::Rejected)
    }

    fn sum(&self, numbers: &BTreeSet<i64>, standing: Standing) -> Weight {
        let entries = numbers.iter().filter_map(|number| self.voters.get(number));
        entries.filter(|entry| entry.standing == standing).fold(Weight::ZERO, |sum, entry| Weight {
            people: sum.people.saturating_add(1),
            area: sum_parts([sum.area, entry.area]),
        })
    }
}
