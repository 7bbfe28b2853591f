//! Checks every sequence of up to five events against an independent implementation of the grammar.

use crate::tampered::tape::{self, Event};
use crate::tampered::world::World;
use crate::tampered::{failed, run};
use rayon::prelude::*;
use yepiao::election::audit::Check;

/// Whether the sequence matches `S B* (E (T (P* R?)?)?)?`.
fn matches_grammar(text: &str) -> bool {
    let Some(rest) = text.strip_prefix('S') else { return false };
    let rest = rest.trim_start_matches('B');
    let Some(rest) = rest.strip_prefix('E') else { return rest.is_empty() };
    let Some(rest) = rest.strip_prefix('T') else { return rest.is_empty() };
    matches!(rest.trim_start_matches('P'), "" | "R")
}

#[test]
fn accepts_exactly_the_event_sequences_in_the_grammar() {
    let mut world = World::smallest();
    world.write_setup();
    world.cast();
    let all = world.finish();
    let kinds: Vec<(char, Event)> = "SBETPR".chars().zip(all).collect();

    let mut sequences: Vec<Vec<usize>> = vec![Vec::new()];
    let mut from = 0;
    for _ in 0..5 {
        let until = sequences.len();
        for at in from..until {
            for kind in 0..kinds.len() {
                sequences.push([sequences[at].as_slice(), &[kind]].concat());
            }
        }
        from = until;
    }

    let wrong: Vec<String> = sequences
        .par_iter()
        .skip(1)
        .filter_map(|sequence| {
            let text: String = sequence.iter().map(|at| kinds[*at].0).collect();
            let events: Vec<Event> = sequence.iter().map(|at| kinds[*at].1.clone()).collect();
            let report = run(&tape::bytes(&tape::members(&events)));
            let passed = !failed(&report).contains(&Check::Grammar);
            // A grammatical sequence can still be invalid because of missing shares or duplicates.
            let fine = passed == matches_grammar(&text) && (passed || !report.is_valid());
            (!fine).then(|| format!("{text}: {passed}"))
        })
        .collect();

    assert_eq!(sequences.len(), 1 + 6 + 36 + 216 + 1296 + 7776);
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
