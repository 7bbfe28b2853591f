//! Archives that must be accepted.

use crate::tampered::forge;
use crate::tampered::tape::{self, Event};
use crate::tampered::world::{KINDS, Kind, World};
use crate::tampered::{Tamper, accepted, findings, run, run_cases};
use yepiao::crypto::hash::Digest;
use yepiao::election::audit::{Stage, Status, Totals};

#[test]
fn untampered_elections_are_valid_and_have_the_right_totals() {
    for kind in KINDS {
        let mut world = World::plan(kind);
        world.write_setup();
        world.cast();
        let events = world.finish();

        let report = run(&tape::bytes(&tape::members(&events)));
        assert!(
            report.checks.iter().all(|ran| ran.status == Status::Passed),
            "{kind:?}: {:#?}",
            findings(&report)
        );
        assert_eq!(report.totals, Some(Totals::Published(world.plaintext_totals())), "{kind:?}");
        assert_eq!(report.stage, Stage::Result);

        // Every earlier stage is valid too, and the audit computes totals once a quorum has
        // decrypted.
        for length in 1..events.len() {
            let archive = tape::bytes(&tape::members(&events[..length]));
            // To avoid redundant vectors, save every stage for one kind, and only the last for the
            // others.
            if kind == Kind::Mixed || length + 1 == events.len() {
                crate::keep::keep(&format!("ok_{kind:?}_{length}"), "bel", &archive);
            }

            let report = run(&archive);
            assert!(report.is_valid(), "{kind:?} {length}: {:#?}", findings(&report));
            let opened =
                (length + 1 == events.len()).then(|| Totals::Opened(world.plaintext_totals()));
            assert_eq!(report.totals, opened, "{kind:?} {length}");
        }
    }
}

fn signed_again(world: &mut World) {
    // A new signature changes the ballot's bytes, so it is not treated as a copy.
    let mut ballot = serde_json::from_slice(&world.ballots[3]).unwrap();
    world.as_voter(0, |voting, _, rng| voting.sign_again(&mut ballot, rng));
    world.ballots.push(forge::bytes(&ballot));
}

fn replace(text: &mut Vec<u8>, from: &str, to: &str) {
    let before = String::from_utf8(text.clone()).unwrap();
    assert!(before.contains(from), "{from} in {before}");
    *text = before.replacen(from, to, 1).into_bytes();
}

#[test]
fn accepts_unusual_but_valid_archives() {
    run_cases(&[
        accepted("ok_signed_again", Kind::Plain, Tamper::Ballots(signed_again)),
        accepted(
            "ok_other_order_of_voters",
            Kind::Plain,
            Tamper::Ballots(|w| w.ballots.swap(1, 2)),
        ),
        accepted(
            "ok_re_vote_many_times",
            Kind::Blank,
            Tamper::Plan(|w| (0..20).for_each(|_| w.votes.push(w.votes[1].clone()))),
        ),
        accepted("ok_zero_ballots", Kind::Mixed, Tamper::Plan(|w| w.votes.clear())),
        accepted(
            "ok_only_weight_0_votes",
            Kind::Heavy,
            Tamper::Plan(|w| {
                w.votes = vec![(3, vec![vec![1, 0, 0], vec![1, 0, 0]])];
            }),
        ),
        accepted(
            "ok_all_members_share",
            Kind::Mixed,
            Tamper::Plan(|w| w.decryptors = vec![4, 3, 1, 2]),
        ),
        accepted("ok_other_two_members", Kind::Joint, Tamper::Plan(|w| w.decryptors = vec![3, 2])),
        accepted(
            "ok_blank_false",
            Kind::Plain,
            Tamper::Plan(|w| w.params.questions[1].blank = Some(false)),
        ),
        accepted(
            "ok_language",
            Kind::Plain,
            Tamper::Plan(|w| w.params.language = Some(("zh".into(), "ltr".into()))),
        ),
        accepted(
            "ok_max_above_answers",
            Kind::Plain,
            Tamper::Plan(|w| w.params.questions[0].max = 9),
        ),
        accepted(
            "ok_min_equals_max_equals_answers",
            Kind::Plain,
            Tamper::Plan(|w| {
                w.params.questions[0].min = 3;
                w.params.questions[0].max = 3;
                w.votes.iter_mut().for_each(|(_, plain)| plain[0] = vec![1, 1, 1]);
            }),
        ),
        accepted(
            "ok_blank_with_min_0",
            Kind::Blank,
            Tamper::Plan(|w| {
                w.params.questions[0].min = 0;
                w.votes.push((3, vec![vec![0, 0, 0, 0], vec![1, 0, 0]]));
            }),
        ),
        accepted(
            "ok_no_question",
            Kind::Plain,
            Tamper::Plan(|w| {
                w.params.questions.clear();
                w.votes.iter_mut().for_each(|(_, plain)| plain.clear());
            }),
        ),
        accepted(
            "ok_weight_1_written",
            Kind::Plain,
            Tamper::Setup(|w| {
                let point = format!("{}\"", w.voters[2].point);
                replace(&mut w.credentials, &point, &point.replace('"', ",1\""));
            }),
        ),
        accepted(
            "ok_same_trustee_twice",
            Kind::Plain,
            Tamper::Plan(|w| {
                w.items.push(w.items[0].clone());
                w.keys.push(w.keys[0]);
                w.decryptors.push(2);
                w.rekey(w.x + w.x);
            }),
        ),
        accepted(
            "ok_result_without_shares_needed_first",
            Kind::Joint,
            Tamper::Events(|_, events: &mut Vec<Event>| {
                events.swap(7, 8);
            }),
        ),
    ]);
}

#[test]
fn same_seed_reproduces_the_same_archive() {
    let make = || {
        let mut world = World::plan(Kind::Mixed);
        world.write_setup();
        world.cast();
        Digest::of(&tape::bytes(&tape::members(&world.finish())))
    };
    assert_eq!(make(), make());
}
