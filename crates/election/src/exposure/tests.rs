use proptest::prelude::*;
use serde::Deserialize;

use super::*;

/// The total of the voters whose bit is set in `group`.
fn total_of(areas: &[u64], group: u32) -> Weight {
    let members = areas.iter().enumerate().filter(|(voter, _)| group >> voter & 1 == 1);
    Weight::sum(members.map(|(_, area)| Weight { people: 1, area: *area })).unwrap()
}

fn list_groups(areas: &[u64], total: Weight) -> Vec<u32> {
    (0..1 << areas.len()).filter(|group| total_of(areas, *group) == total).collect()
}

/// Counts exposed voters by enumerating every subset.
fn count_by_brute_force(channel: &ChannelTotals) -> u64 {
    let everybody = (1_u32 << channel.areas.len()) - 1;
    let mut exposed = 0_u32;
    for question in &channel.questions {
        let groups: Vec<Vec<u32>> =
            question.totals().map(|total| list_groups(&channel.areas, total)).collect();
        let sometimes: Vec<u32> =
            groups.iter().map(|groups| groups.iter().fold(0, |any, group| any | group)).collect();
        exposed |= groups
            .iter()
            .fold(0, |any, groups| any | groups.iter().fold(everybody, |all, group| all & group));

        for voter in 0..channel.areas.len() {
            let may_be_in =
                |totals: &[u32]| totals.iter().filter(|group| *group >> voter & 1 == 1).count();
            let options = &sometimes[..question.options.len()];
            let is_known = if question.is_multi_select {
                may_be_in(options) < options.len()
            } else {
                may_be_in(&sometimes) == 1
            };
            exposed |= u32::from(is_known) << voter;
        }
    }
    exposed.count_ones().into()
}

/// Generates areas with many duplicates, with small gaps, or with gaps that span several table
/// words.
fn areas() -> impl Strategy<Value = Vec<u64>> {
    let spread = prop_oneof![
        Just((3_u64, 1_u64)),
        Just((4, 64)),
        Just((6, 37)),
        Just((12, 1)),
        Just((300, 1))
    ];
    spread.prop_flat_map(|(kinds, step)| {
        prop::collection::vec((0..kinds).prop_map(move |kind| 5000 + kind * step), 0..=10)
    })
}

/// Generates a single question, so that another cannot mask a missed voter. Votes 0 to 5 mark up to
/// two candidates or pick one of three answers. Vote 6 is blank and 7 is invalid.
fn channel() -> impl Strategy<Value = ChannelTotals> {
    (areas(), prop::collection::vec(0..8_u8, 10), any::<bool>()).prop_map(
        |(areas, votes, is_multi_select)| {
            let total = |chosen: &[u8]| {
                let voters = votes.iter().enumerate().filter(|(_, vote)| chosen.contains(vote));
                total_of(&areas, voters.fold(0, |group, (voter, _)| group | 1 << voter))
            };
            let options: &[&[u8]] = if is_multi_select {
                &[&[0, 1, 2, 3], &[2, 3, 4, 5]]
            } else {
                &[&[0, 1, 2], &[3, 4], &[5]]
            };
            let options = options.iter().map(|chosen| total(chosen)).collect();
            let questions =
                vec![Answers { is_multi_select, options, empty: [total(&[6]), total(&[7])] }];
            ChannelTotals { areas, questions }
        },
    )
}

proptest! {
    #[test]
    fn exposure_count_matches_brute_force_and_a_low_budget_never_overcounts(
        channel in channel(),
        budget in 0..600_u64
    ) {
        let expected = count_by_brute_force(&channel);
        prop_assert_eq!(channel.count_exposed(), expected);
        prop_assert!(channel.count_exposed_within(budget) <= expected);
    }

    #[test]
    fn total_is_impossible_only_if_no_subset_of_voters_adds_up_to_it(
        areas in areas(),
        group in 0..1024_u32,
        area_error in 0..3_u64
    ) {
        let total = total_of(&areas, group);
        let total = Weight { area: total.area + area_error, ..total };
        let is_possible = !list_groups(&areas, total).is_empty();
        prop_assert_eq!(find_impossible(&areas, &[total]).is_empty(), is_possible);
        prop_assert!(!is_possible || Voters::new(&areas).find_impossible(&[total], 0).is_empty());
    }
}

#[test]
fn exposure_counts_match_the_shared_vectors() {
    #[derive(Deserialize)]
    struct Vector {
        name: String,
        areas: Vec<u64>,
        questions: Vec<(bool, Vec<(u64, u64)>)>,
        exposed: u64,
    }

    let vectors: Vec<Vector> =
        serde_json::from_str(include_str!("../../../../tests/vectors/exposure-v1.json")).unwrap();
    assert!(vectors.len() > 10);

    for Vector { name, areas, questions, exposed } in vectors {
        let questions = questions.into_iter().map(|(is_multi_select, totals)| {
            let mut options: Vec<Weight> =
                totals.into_iter().map(|(people, area)| Weight { people, area }).collect();
            let empty = options.split_off(options.len() - 2).try_into().unwrap();
            Answers { is_multi_select, options, empty }
        });
        assert_eq!(
            ChannelTotals { areas, questions: questions.collect() }.count_exposed(),
            exposed,
            "{name}"
        );
    }
}

#[test]
fn detects_small_channels_and_unique_areas() {
    assert_eq!([0, 1, 199, 200].map(is_small), [false, true, true, false]);
    assert_eq!(count_unique([1, 2, 2, 3, 3, 3]), 1);
}
