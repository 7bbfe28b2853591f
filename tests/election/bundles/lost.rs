//! Receipts of ballots that were lost with a restored backup.

use yepiao::crypto::hash::Digest;
use yepiao::election::jcs::to_jcs;
use yepiao::election::log::leaf::{Entry, Leaf, Nonce};
use yepiao::election::log::loss::{Loss, LostVotes};
use yepiao::election::log::note::NoteSigner;
use yepiao::election::log::receipt::Receipt;
use yepiao::election::record::files;
use yepiao::election::weight::Weight;

use crate::bundles::scenario::{Bundle, Scenario};
use crate::bundles::workspace::compare_with_vector;
use crate::bundles::world::{AREAS, END, World};

fn sign(world: &World, leaf: Leaf, signer: &NoteSigner) -> String {
    Receipt { origin: world.opening.origin.clone(), phi: world.election.phi().into(), leaf }
        .sign(signer)
        .unwrap()
        .to_string()
}

fn make_lost_leaf(world: &World, voter: usize, index: u64) -> Leaf {
    let entry = Entry::Ballot { credential: world.credential(voter), sha256: Digest::of(b"lost") };
    Leaf { index, nonce: Nonce([7; 16]), time: END - 90_000, entry }
}

/// Builds a record with a declared loss. The log refers to the `logged` receipts, and
/// `lost-receipts.json` contains the `listed` ones.
fn make_record(world: &World, logged: &[String], listed: &[String]) -> Bundle {
    let mut scenario = Scenario::honest(world);
    let loss = Loss { index: 10, kept: 10, root: Digest::of(b"root"), size: 12 };
    let digests =
        [loss.digest()].into_iter().chain(logged.iter().map(|text| Digest::of(text.as_bytes())));
    scenario.entries.splice(10..10, digests.map(|sha256| (END - 50_000, Entry::Notice { sha256 })));

    let mut bundle = scenario.build();
    bundle.files.insert(files::LOSSES.into(), Loss::to_bytes(&[loss]).unwrap());
    bundle.files.insert(files::LOST_RECEIPTS.into(), to_jcs(&listed).unwrap());
    bundle.certify();
    bundle
}

#[test]
fn lost_votes_count_each_voter_once_unless_they_voted_again() {
    let world = World::new();
    // Voters 0 and 6 have other votes that count. Voter 7 has two lost ballots and no other vote.
    let receipts = [(0, 10), (6, 11), (7, 12), (7, 99)].map(|(voter, index)| {
        sign(&world, make_lost_leaf(&world, voter, index), &world.receipt_signer())
    });
    let bundle = make_record(&world, &receipts, &receipts);
    assert_eq!(
        bundle.audit().lost_votes,
        Some(LostVotes { receipts: 4, uncounted: Weight { people: 1, area: AREAS[7] } })
    );
    compare_with_vector("record-lost", &bundle.zip());

    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, bundle.zip()).unwrap();
    let mut program = std::process::Command::new(env!("CARGO_BIN_EXE_yepiao"));
    let output =
        program.args(["--lang", "en", "trustee", "check"]).arg(file.path()).output().unwrap();
    assert!(
        String::from_utf8_lossy(&output.stdout).contains("Receipts handed in for lost ballots: 4."),
        "{output:?}"
    );
}

#[test]
fn lost_ballot_receipts_must_be_genuine_logged_and_unique() {
    let world = World::new();
    let lost = [sign(&world, make_lost_leaf(&world, 7, 10), &world.receipt_signer())];
    let wrongly_signed = [sign(&world, make_lost_leaf(&world, 7, 10), &world.log_signer())];
    let not_lost = [sign(
        &world,
        Leaf::parse(&Scenario::honest(&world).leaves()[1]).unwrap(),
        &world.receipt_signer(),
    )];
    let twice = [lost[0].clone(), lost[0].clone()];

    for (logged, listed) in [
        (&[][..], &lost[..]),
        (&wrongly_signed, &wrongly_signed),
        (&not_lost, &not_lost),
        (&twice, &twice),
    ] {
        assert_eq!(make_record(&world, logged, listed).failed_checks(), ["log"]);
    }
}

#[test]
fn a_declared_loss_does_not_cover_receipts_issued_after_voting_resumed() {
    let world = World::new();
    let mut record = Scenario::honest(&world).build().audit();
    let index = record.ballots[0].index;
    let logged_at = record.ballots[0].time;
    record.losses = vec![Loss { index, kept: index, root: Digest::of(b"root"), size: 12 }];

    let is_explained = |time: u64| {
        let leaf = Leaf { time, ..make_lost_leaf(&world, 7, index) };
        let origin = world.opening.origin.clone();
        record.find_loss(&Receipt { origin, phi: world.election.phi().into(), leaf }).is_some()
    };
    assert!(is_explained(logged_at - 1));
    assert!(!is_explained(logged_at));
}
