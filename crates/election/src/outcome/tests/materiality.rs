//! Tests the materiality bound against every possible ruling on the disputed ballots in small
//! communities.

use proptest::prelude::*;

use super::*;
use crate::outcome::material::{RankingBounds, can_carry, can_fail, measures};

fn disputed(removed: Weight, added: Weight) -> Disputed {
    Disputed { removed, added }
}

/// Whether the disputed ballots could change whether a matter is carried. Fails if the disputed
/// amounts are impossibly large.
fn material_to_matter(matter: &Matter, disputed: Disputed) -> Result<bool, OutcomeFault> {
    let reading = &matter.readings.by_rule;
    let [people, area] =
        measures(matter.votes.favour, reading.took_part, matter.votes.turnout.total, disputed)?;
    Ok(match reading.verdict {
        MatterVerdict::Carried => {
            can_fail(matter.majority, people) || can_fail(matter.majority, area)
        }
        _ => can_carry(matter.majority, people) && can_carry(matter.majority, area),
    })
}

/// Whether the disputed ballots could change whether a candidate is certain of a seat. Fails if the
/// disputed amounts are impossibly large or the candidate does not exist.
fn material_to_candidate(
    committee: &Committee,
    votes: &CommitteeVotes,
    reading: &CommitteeReading,
    candidate: usize,
    disputed: Disputed,
) -> Result<bool, OutcomeFault> {
    let own = *votes.favour.get(candidate).ok_or(OutcomeFault::OtherItem)?;
    let took_part = reading.took_part;
    let total = votes.turnout.total;
    let [people, area] = measures(own, took_part, total, disputed)?;
    let others = votes
        .favour
        .iter()
        .enumerate()
        .filter(|(other, _)| *other != candidate)
        .map(|(_, favour)| *favour);
    let bounds = RankingBounds { ranking: committee.ranking, took_part, disputed };

    if reading.elected.contains(&candidate) {
        let fails = can_fail(Majority::Ordinary, people) || can_fail(Majority::Ordinary, area);
        // Count the rivals who could tie with or overtake this candidate. The seat is certain only
        // if there are fewer rivals than seats.
        let mut rivals = 0_usize;
        for other in others {
            let [people, area] = measures(other, took_part, total, disputed)?;
            let passes =
                can_carry(Majority::Ordinary, people) && can_carry(Majority::Ordinary, area);
            rivals = rivals.saturating_add(usize::from(passes && bounds.can_reach(other, own)));
        }

        // Other candidates' losses could shrink the committee below its minimum size, but that does
        // not affect this candidate's votes.
        Ok(fails || rivals >= committee.seats)
    } else {
        let carries = can_carry(Majority::Ordinary, people) && can_carry(Majority::Ordinary, area);
        // Count the candidates who are certain to pass and to stay ahead of this one.
        let mut ahead = 0_usize;
        for other in others {
            let [people, area] = measures(other, took_part, total, disputed)?;
            let certain =
                !can_fail(Majority::Ordinary, people) && !can_fail(Majority::Ordinary, area);
            ahead = ahead.saturating_add(usize::from(certain && !bounds.can_reach(own, other)));
        }

        Ok(carries && ahead < committee.seats)
    }
}

#[test]
fn the_bound_is_exact_where_a_single_vote_matters() {
    // 520 of 780 took part, 271 approved, 249 did not.
    let both = |people| w(people, people * 100);
    let matter = |favour, against| {
        Matter::decide(
            Majority::Ordinary,
            votes(both(780), both(favour), both(against), Weight::ZERO),
            TAKES_PART,
        )
        .unwrap()
    };
    let material = |matter: &Matter, removed, added| {
        material_to_matter(matter, disputed(both(removed), both(added))).unwrap()
    };

    // Removing one ballot loses the quorum.
    assert!(material(&matter(271, 249), 1, 0));

    // 560 took part, 291 approved: 21 fewer in favour (270 of 539) still pass, 22 fewer (269
    // of 538) do not.
    let safe = matter(291, 269);
    assert!(!material(&safe, 21, 0) && material(&safe, 22, 0));
    // 21 more against (291 of 581) still pass, 22 more (291 of 582) do not.
    assert!(!material(&safe, 0, 21) && material(&safe, 0, 22));
    assert!(!material(&safe, 10, 11) && material(&safe, 11, 11));

    // With 280 of 560, one more vote in favour is enough. With 270 of 560, it takes 10 fewer
    // against and 11 more in favour.
    assert!(!material(&matter(280, 280), 0, 0) && material(&matter(280, 280), 0, 1));
    assert!(!material(&matter(270, 290), 10, 10) && material(&matter(270, 290), 10, 11));
    // Removing votes against does not help if the quorum is then lost.
    assert!(!material(&matter(260, 261), 2, 0));

    let too_much = disputed(both(561), Weight::ZERO);
    assert_eq!(material_to_matter(&safe, too_much), Err(OutcomeFault::MoreThanRoll));
}

#[test]
fn a_seat_is_disputed_only_if_somebody_could_take_it() {
    let votes = election(w(100, 10_000), &[(90, 9000), (80, 8000), (70, 7000), (40, 4000)]);
    let two = Committee { seats: 2, least: 1, alternates: 1, ..FIVE };
    let reading = two.decide(&votes).unwrap().by_rule;
    let material = |candidate, people| {
        material_to_candidate(
            &two,
            &votes,
            &reading,
            candidate,
            disputed(w(people, people * 100), Weight::ZERO),
        )
        .unwrap()
    };
    assert_eq!([material(0, 9), material(1, 9), material(2, 9), material(3, 9)], [false; 4]);
    // With ten disputed ballots, the second and third candidates could tie.
    assert_eq!(
        [material(0, 10), material(1, 10), material(2, 10), material(3, 10)],
        [false, true, true, false]
    );
    assert_eq!(
        material_to_candidate(&two, &votes, &reading, 4, Disputed::default()),
        Err(OutcomeFault::OtherItem)
    );
}

/// One voter's ballot. `choice` is either an option or a bit mask of candidates.
#[derive(Debug, Clone, Copy)]
struct Ballot {
    area: u64,
    choice: usize,
    state: State,
}

#[derive(Debug, Clone, Copy, PartialEq)]
enum State {
    NotCast,
    Counts,
    /// Counted, but may have to be removed.
    MayBeRemoved,
    /// Not counted, but may have to be added.
    MayBeAdded,
}

fn any_ballots() -> impl Strategy<Value = Vec<Ballot>> {
    let state = prop_oneof![
        Just(State::NotCast),
        Just(State::Counts),
        Just(State::Counts),
        Just(State::MayBeRemoved),
        Just(State::MayBeAdded)
    ];
    let ballot = (1_u64..6, 0_usize..8, state).prop_map(|(area, choice, state)| Ballot {
        area,
        choice,
        state,
    });
    proptest::collection::vec(ballot, 1..9)
}

fn sum(ballots: &[Ballot], which: impl Fn(usize, &Ballot) -> bool) -> Weight {
    let chosen = ballots.iter().enumerate().filter(|(index, ballot)| which(*index, ballot));
    chosen.fold(Weight::ZERO, |sum, (_, ballot)| sum.plus(w(1, ballot.area)).unwrap())
}

/// Lists every possible ruling as a mask of the ballots that count, starting with the current
/// count.
fn decisions(ballots: &[Ballot]) -> Vec<Vec<bool>> {
    let current: Vec<bool> =
        ballots.iter().map(|b| matches!(b.state, State::Counts | State::MayBeRemoved)).collect();
    let open: Vec<usize> = (0..ballots.len())
        .filter(|i| matches!(ballots[*i].state, State::MayBeRemoved | State::MayBeAdded))
        .collect();
    let apply_ruling = |mask: usize| {
        let mut counts = current.clone();
        for (_, index) in open.iter().enumerate().filter(|(bit, _)| mask >> bit & 1 == 1) {
            counts[*index] = !counts[*index];
        }
        counts
    };
    (0..1_usize << open.len()).map(apply_ruling).collect()
}

fn all_disputed(ballots: &[Ballot]) -> Disputed {
    disputed(
        sum(ballots, |_, b| b.state == State::MayBeRemoved),
        sum(ballots, |_, b| b.state == State::MayBeAdded),
    )
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(2000))]

    #[test]
    fn immaterial_disputes_cannot_change_a_verdict(
        ballots in any_ballots(),
        special in any::<bool>()
    ) {
        let majority = if special { Majority::Special } else { Majority::Ordinary };
        let decide = |counts: &[bool]| {
            let of = |options: &[usize]| sum(
                &ballots,
                |i, b| counts[i] && options.contains(&b.choice)
            );
            let case = votes(
                sum(&ballots, |_, _| true),
                of(&[0, 1, 2, 3, 4]),
                of(&[5, 6]),
                of(&[7])
            );
            Matter::decide(majority, case, TAKES_PART).unwrap()
        };

        let decisions = decisions(&ballots);
        let current = decide(&decisions[0]);
        if !material_to_matter(&current, all_disputed(&ballots)).unwrap() {
            let carried = |matter: &Matter| matter.readings.by_rule.verdict == MatterVerdict::Carried;
            for other in &decisions {
                prop_assert_eq!(carried(&decide(other)), carried(&current));
            }
        }
    }

    #[test]
    fn immaterial_disputes_cannot_change_a_seat(
        ballots in any_ballots(),
        ranking in 0_usize..3,
        seats in 1_usize..3
    ) {
        let ranking = [
            Ranking::PeopleThenArea,
            Ranking::AreaThenPeople,
            Ranking::SumOfRatios
        ][ranking];
        let committee = Committee { seats, least: 1, alternates: 1, ranking, ..FIVE };
        let case = |counts: &[bool]| {
            let favour = (0..3).map(
                |bit| sum(&ballots, |i, b| counts[i] && b.choice >> bit & 1 == 1)
            ).collect();
            CommitteeVotes {
                turnout: turnout(sum(&ballots, |_, _| true), sum(&ballots, |i, _| counts[i])),
                favour
            }
        };
        let decide = |votes: &CommitteeVotes| committee.decide(votes).unwrap().by_rule;

        let decisions = decisions(&ballots);
        let votes = case(&decisions[0]);
        let current = decide(&votes);
        for candidate in 0..3 {
            if !material_to_candidate(
                &committee,
                &votes,
                &current,
                candidate,
                all_disputed(&ballots)
            ).unwrap() {
                for other in &decisions {
                    let elected = decide(&case(other)).elected.contains(&candidate);
                    prop_assert_eq!(elected, current.elected.contains(&candidate));
                }
            }
        }
    }

    #[test]
    fn an_empty_dispute_is_never_material(ballots in any_ballots()) {
        let of = |options: &[usize]| sum(
            &ballots,
            |_, b| b.state == State::Counts && options.contains(&b.choice)
        );
        let case = votes(sum(&ballots, |_, _| true), of(&[0, 1, 2, 3]), of(&[4, 5, 6]), of(&[7]));
        let matter = Matter::decide(Majority::Ordinary, case, TAKES_PART).unwrap();
        prop_assert_eq!(material_to_matter(&matter, Disputed::default()), Ok(false));
    }

    /// When all voters have the same area, the bound must match a brute-force search exactly.
    #[test]
    fn with_equal_areas_the_bound_is_exact(
        favour in 0_u64..8,
        rest in 0_u64..8,
        absent in 0_u64..8,
        removed in 0_u64..16,
        added in 0_u64..8,
        special in any::<bool>()
    ) {
        let majority = if special { Majority::Special } else { Majority::Ordinary };
        let both = |people| w(people, people * 7);
        let total = both(favour + rest + absent);
        let removed = removed.min(favour + rest);
        let added = added.min(absent);
        let case = |favour, rest| Matter::decide(
            majority,
            votes(total, both(favour), both(rest), Weight::ZERO),
            TAKES_PART
        ).unwrap();
        let carried = |matter: &Matter| matter.readings.by_rule.verdict == MatterVerdict::Carried;

        let current = case(favour, rest);
        let mut changes = false;
        for removed_yes in 0..=removed.min(favour) {
            for removed_no in 0..=(removed - removed_yes).min(rest) {
                for added_yes in 0..=added {
                    for added_no in 0..=(added - added_yes) {
                        let other = case(favour - removed_yes + added_yes, rest - removed_no + added_no);
                        changes |= carried(&other) != carried(&current);
                    }
                }
            }
        }
        prop_assert_eq!(material_to_matter(&current, disputed(both(removed), both(added))), Ok(changes));
    }
}
