//! Checks "could not change the outcome" by trying every way in which the doubts could be settled.

use std::collections::BTreeMap;

use yepiao_election::disclosure::{Disclosure, Doubt, Facts, Incident, IncidentKind};

use super::poll::{Kind, Outcome, Poll, Vote, Voter};
use crate::disclosure_samples::short_notice;

const POLLS: u64 = 4_000;

/// Whether the voters at these positions could vote, or stay away, so that the outcome differs.
fn can_differ(poll: &mut Poll, positions: &[usize], outcome: &Outcome) -> bool {
    let Some((&first, rest)) = positions.split_first() else { return poll.outcome() != *outcome };

    let valid = poll.list_marks().into_iter().map(Vote::Marks);
    valid.chain([Vote::Absent, Vote::Invalid]).any(|vote| {
        poll.voters[first].vote = vote;
        can_differ(poll, rest, outcome)
    })
}

fn can_change(poll: &Poll, is_free: impl Fn(&Voter) -> bool) -> bool {
    let positions: Vec<usize> =
        (0..poll.voters.len()).filter(|position| is_free(&poll.voters[*position])).collect();
    can_differ(&mut poll.clone(), &positions, &poll.outcome())
}

#[test]
fn brute_force_never_changes_an_outcome_that_is_called_certain() {
    let mut unchangeable: BTreeMap<Kind, usize> = BTreeMap::new();
    let mut called_certain: BTreeMap<Kind, usize> = BTreeMap::new();

    for seed in 0..POLLS {
        let poll = Poll::random(seed);
        // The broken seal puts the unreturned ballots in doubt too.
        let incidents = vec![Incident::new(IncidentKind::SealBroken)];
        let facts = Facts { periods: vec![short_notice()], incidents, ..poll.facts() };
        let item = poll.disclose_with(facts, &[]).items[0];

        if can_change(&poll, |voter| voter.doubt.is_some()) {
            assert!(item.could_change, "seed {seed}: {poll:?}");
            let is_blocking = |voter: &Voter| voter.doubt.is_some_and(Doubt::is_blocking);
            assert!(item.contested || !can_change(&poll, is_blocking), "seed {seed}: {poll:?}");
        } else {
            *unchangeable.entry(poll.kind).or_default() += 1;
            *called_certain.entry(poll.kind).or_default() += usize::from(!item.could_change);
        }

        let is_absent = |voter: &Voter| voter.vote == Vote::Absent;
        let non_voters = poll.voters.iter().filter(|voter| is_absent(voter)).count();
        if !item.non_voters_could_change && non_voters <= 2 {
            assert!(!can_change(&poll, is_absent), "seed {seed}: {poll:?}");
        }
    }

    // Always answering "could change" would be safe too, but would let staff annul any result.
    // The bound is not exact, because it treats people, area and each candidate separately.
    for kind in [Kind::Matter, Kind::Choice, Kind::Committee] {
        let (certain, all) = (called_certain[&kind], unchangeable[&kind]);
        assert!(all >= 200 && certain * 3 >= all * 2, "{called_certain:?} of {unchangeable:?}");
    }
}

#[test]
fn head_counts_show_only_effects_that_the_exact_figures_have() {
    let list_effects = |disclosure: &Disclosure| {
        let item = disclosure.items[0];
        [item.could_change, item.contested, item.non_voters_could_change]
    };

    let mut shown: BTreeMap<Kind, usize> = BTreeMap::new();
    for seed in 0..POLLS {
        let poll = Poll::random(seed);
        let facts = Facts { periods: vec![short_notice()], ..poll.facts() };
        let mut exact = poll.disclose_with(facts, &[]);
        assert_eq!(list_effects(&poll.to_public(&exact)), list_effects(&exact), "seed {seed}");

        exact.items[0].could_change = false;
        *shown.entry(poll.kind).or_default() +=
            usize::from(poll.to_public(&exact).items[0].could_change);
    }
    assert!(shown.values().all(|count| *count >= 100), "{shown:?}");
}
