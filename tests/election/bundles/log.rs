//! Faults in the log and its related files, and mismatches between the log and the archives.

use yepiao::crypto::hash::Digest;
use yepiao::election::channels::line::Line;
use yepiao::election::log::checkpoint::{Checkpoint, CheckpointFault};
use yepiao::election::log::leaf::{Entry, Leaf, State};
use yepiao::election::log::note::Note;
use yepiao::election::log::receipt::{Receipt, ReceiptFault};
use yepiao::election::log::tree::leaf_hash;
use yepiao::election::record::{RecordComparison, files};

use crate::bundles::entries::forked;
use crate::bundles::scenario::{Scenario, Until, checkpoint, join_lines};
use crate::bundles::world::{World, key};

fn assert_failed(failed_checks: &[String], check: &str) {
    assert!(failed_checks.iter().any(|name| name == check), "{check} not in {failed_checks:?}");
}

/// Inserts a log entry with the same time as the preceding one.
fn insert(scenario: &mut Scenario<'_>, at: usize, entry: Entry) {
    let time = scenario.entries[at - 1].0;
    scenario.entries.insert(at, (time, entry));
    scenario.lines = scenario.annex();
}

#[test]
fn rejects_ballot_voided_after_closing() {
    let world = World::new();
    let mut scenario = Scenario::honest(&world);
    insert(
        &mut scenario,
        11,
        Entry::Void { voided: 1, reason: "不喜欢".into(), authority: "组长".into() },
    );
    // The forger also removes the ballot from both archives.
    scenario.counted = [0, 1].map(|_| vec![1, 2, 3, 4, 6]);

    let failed_checks = scenario.build().failed_checks();
    assert_failed(&failed_checks, "log");
    assert_failed(&failed_checks, "rebuilt");
}

#[test]
fn rejects_ballot_logged_after_closing() {
    let world = World::new();
    let mut scenario = Scenario::honest(&world);
    let late = world.ballot(7, 1, 99);
    insert(
        &mut scenario,
        11,
        Entry::Ballot { credential: world.credential(7), sha256: Digest::of(&late) },
    );
    scenario.lines.retain(|line| line.index != 11);
    scenario.cast.push(late);
    scenario.counted = [0, 1].map(|_| vec![0, 1, 2, 3, 4, 6, 7]);

    let failed_checks = scenario.build().failed_checks();
    assert_failed(&failed_checks, "log");
    assert_failed(&failed_checks, "rebuilt");
}

#[test]
fn rejects_archives_that_both_omit_a_logged_ballot() {
    crate::keep::pin_record_name("log-a_ballot_left_out_of_both_archives");

    let world = World::new();
    let scenario =
        Scenario { counted: [0, 1].map(|_| vec![0, 1, 2, 3, 4]), ..Scenario::honest(&world) };
    assert_eq!(scenario.build().failed_checks(), ["rebuilt", "outcome", "certificate"]);

    // Trustees are warned before they sign.
    let closed =
        Scenario { counted: [0, 1].map(|_| vec![0, 1, 2, 3, 4]), ..Scenario::honest(&world) };
    assert_eq!(closed.until(Until::Closed).build().failed_checks(), ["rebuilt"]);
}

#[test]
fn rejects_tally_that_includes_a_voided_ballot() {
    let world = World::new();
    let scenario =
        Scenario { counted: [0, 1].map(|_| vec![0, 1, 2, 3, 4, 6, 5]), ..Scenario::honest(&world) };
    assert_eq!(scenario.build().failed_checks(), ["rebuilt"]);
}

#[test]
fn rejects_ballot_that_was_never_logged() {
    let world = World::new();
    let mut scenario = Scenario::honest(&world);
    // The ballot appears only in the two archives.
    scenario.cast.push(world.ballot(7, 0, 77));
    scenario.counted = [0, 1].map(|_| vec![0, 1, 2, 3, 4, 6, 7]);

    let mut bundle = scenario.build();
    bundle.files.insert(files::CAST.into(), join_lines(&scenario.cast[..7]));
    bundle.certify();
    assert_eq!(bundle.failed_checks(), ["rebuilt", "outcome", "certificate"]);
}

#[test]
fn rejects_electronic_ballot_counted_for_a_paper_voter() {
    let world = World::new();
    let mut scenario = Scenario::honest(&world);
    scenario.cast.push(world.ballot(6, 1, 66));
    scenario.counted = [0, 1].map(|_| vec![0, 1, 2, 3, 4, 6, 7]);

    let mut bundle = scenario.build();
    bundle.files.insert(files::CAST.into(), join_lines(&scenario.cast[..7]));
    bundle.certify();
    assert_eq!(bundle.failed_checks(), ["rebuilt", "paper", "outcome", "certificate"]);

    // Logging the ballot after the paper vote does not make it valid.
    let entry =
        Entry::Ballot { credential: world.credential(6), sha256: Digest::of(&scenario.cast[7]) };
    insert(&mut scenario, 10, entry);
    assert_failed(&scenario.build().failed_checks(), "log");
}

#[test]
fn rejects_cast_ballots_file_that_differs_from_the_log() {
    let world = World::new();
    let scenario = Scenario::honest(&world);
    for (gone, checks) in [(0, &["cast", "rebuilt"][..]), (5, &["cast"])] {
        let mut cast = scenario.cast.clone();
        cast.remove(gone);
        let bundle = scenario.build().with(files::CAST, |bytes| *bytes = join_lines(&cast));
        assert_eq!(bundle.failed_checks(), checks, "ballot {gone}");
    }

    // Try swapped ballots, an extra ballot and a missing final newline.
    let mut cast = scenario.cast.clone();
    cast.swap(0, 1);
    assert_failed(
        &scenario.build().with(files::CAST, |bytes| *bytes = join_lines(&cast)).failed_checks(),
        "cast",
    );

    let more = scenario.build().with(files::CAST, |bytes| {
        bytes.extend_from_slice(&join_lines(&[scenario.world.ballot(7, 0, 7)]));
    });
    assert_eq!(more.failed_checks(), ["cast"]);
    assert_failed(
        &scenario
            .build()
            .with(files::CAST, |bytes| bytes.truncate(bytes.len() - 1))
            .failed_checks(),
        "cast",
    );
}

#[test]
fn rejects_voided_ballot_logged_under_another_credential() {
    let world = World::new();
    let mut scenario = Scenario::honest(&world);
    // Attribute entry 6, which is voter 5's voided ballot, to voter 7.
    let (_, Entry::Ballot { credential, .. }) = &mut scenario.entries[6] else { panic!() };
    *credential = world.credential(7);
    scenario.lines = scenario.annex();
    assert_eq!(scenario.build().failed_checks(), ["cast"]);
}

#[test]
fn rejects_paper_vote_from_an_ineligible_voter() {
    let world = World::new();
    let mut scenario = Scenario::honest(&world);
    let stranger = yepiao::crypto::group::Point::generator().encode();
    insert(&mut scenario, 9, Entry::Paper { credential: stranger });
    let failed_checks = scenario.build().failed_checks();
    assert_failed(&failed_checks, "log");
    assert_failed(&failed_checks, "turnout");
}

#[test]
fn rejects_log_without_exactly_one_tally_sheet() {
    let world = World::new();
    let mut scenario = Scenario::honest(&world);
    scenario.entries.retain(|(_, entry)| !matches!(entry, Entry::Sheet { .. }));
    assert_failed(&scenario.build().failed_checks(), "log");

    let mut scenario = Scenario::honest(&world);
    insert(&mut scenario, 13, Entry::Sheet { sha256: Digest::of(b"") });
    assert_failed(&scenario.build().failed_checks(), "log");
}

#[test]
fn rejects_log_from_another_poll() {
    let world = World::new();
    let mut scenario = Scenario::honest(&world);
    let (_, Entry::Open { phi, .. }) = &mut scenario.entries[0] else { panic!() };
    *phi = Digest::of(b"another election").to_base64();
    assert_eq!(scenario.build().failed_checks(), ["log"]);
}

#[test]
fn rejects_checkpoint_from_another_log() {
    let world = World::new();
    let scenario = Scenario::honest(&world);
    let hashes = scenario.history().leaf_hashes;

    // This checkpoint leaves the record's last leaf unsigned.
    let behind = scenario
        .build()
        .with(files::CHECKPOINT, |bytes| *bytes = checkpoint(&world, &hashes[..hashes.len() - 1]));
    assert_eq!(behind.failed_checks(), ["checkpoint"]);

    let mut more = hashes.clone();
    more.push(Digest::of(b"one more"));
    let ahead =
        scenario.build().with(files::CHECKPOINT, |bytes| *bytes = checkpoint(&world, &more));
    assert_eq!(ahead.failed_checks(), ["checkpoint"]);

    let forged = scenario.build().with(files::CHECKPOINT, |bytes| {
        let head = Note::parse(bytes).unwrap();
        let mut by_receipt_key = Note::new(head.text().to_owned()).unwrap();
        by_receipt_key.sign(&world.receipt_signer(), 0);
        *bytes = by_receipt_key.to_string().into_bytes();
    });
    assert_eq!(forged.failed_checks(), ["checkpoint"]);
}

#[test]
fn forked_log_is_only_detected_with_a_saved_checkpoint_receipt_or_record() {
    crate::keep::pin_record_name("log-a_forked_log_shows_only_beside_what_somebody_kept");

    let world = World::new();
    let honest = Scenario::honest(&world);
    let forked = forked(&world);
    // On its own, the forged record verifies.
    assert_eq!(forked.failed_checks(), Vec::<String>::new());
    let audited = forked.audit();

    // A checkpoint signed during voting.
    let hashes = honest.history().leaf_hashes;
    let note = Note::parse(&checkpoint(&world, &hashes[..8])).unwrap();
    let (kept, _) = Checkpoint::open(&note, &world.opening.log_key().unwrap(), &[]).unwrap();
    assert_eq!(kept.agrees_with(&audited.leaf_hashes), Err(CheckpointFault::Forked { size: 8 }));

    // The receipt of the voter whose ballot is gone.
    let leaf = Leaf::parse(&honest.leaves()[5]).unwrap();
    let receipt =
        Receipt { origin: world.opening.origin.clone(), phi: world.election.phi().into(), leaf };
    let note = receipt.sign(&world.receipt_signer()).unwrap();
    let receipt =
        Receipt::open(&note, &world.opening.receipt_key().unwrap(), world.election.phi()).unwrap();
    assert_eq!(receipt.agrees_with(&audited.leaf_hashes), Err(ReceiptFault::Broken { index: 5 }));

    // An older record.
    let older = std::io::Cursor::new(honest.build().zip());
    let older = yepiao::election::record::Record::open(older).unwrap();
    let newer = yepiao::election::record::Record::open(std::io::Cursor::new(forked.zip())).unwrap();
    let compared = yepiao::election::record::compare(&older, &newer, &audited.leaf_hashes).unwrap();
    assert_eq!(compared, RecordComparison::Differs { index: 5 });
}

#[test]
fn saved_checkpoint_reveals_a_truncated_log() {
    let world = World::new();
    let honest = Scenario::honest(&world);
    let mut shorter = Scenario::honest(&world);
    shorter.entries.pop();
    let audited = shorter.build().audit();
    assert!(audited.report.is_valid());

    let hashes: Vec<Digest> = honest.leaves().iter().map(|leaf| leaf_hash(leaf)).collect();
    let note = Note::parse(&checkpoint(&world, &hashes)).unwrap();
    let (kept, _) = Checkpoint::open(&note, &world.opening.log_key().unwrap(), &[]).unwrap();
    assert_eq!(
        kept.agrees_with(&audited.leaf_hashes),
        Err(CheckpointFault::Shortened { size: 14, length: 13 })
    );
}

#[test]
fn rejects_missing_or_moved_annex_file_entry() {
    let world = World::new();
    let with = |change: fn(&mut Vec<Line>)| {
        let mut scenario = Scenario::honest(&world);
        change(&mut scenario.lines);
        scenario.build()
    };

    // Removing a voided ballot's line does not affect turnout.
    assert_eq!(with(|lines| drop(lines.remove(5))).failed_checks(), ["annex"]);

    // Without the line of a counted ballot, participation cannot be computed.
    assert_failed(
        &Scenario {
            lines: Scenario::honest(&world).lines[1..].to_vec(),
            ..Scenario::honest(&world)
        }
        .build()
        .failed_checks(),
        "annex",
    );

    // Move the line for entry 1 to entry 11, which is not a vote.
    let moved = with(|lines| {
        let line = lines.remove(0);
        lines.insert(7, Line { index: 11, ..line });
    });
    assert_failed(&moved.failed_checks(), "annex");
    assert_eq!(with(|lines| lines[2].time += 60_000).failed_checks(), ["annex"]);

    let swapped = Scenario::honest(&world).build().with(files::CHANNELS, |bytes| {
        let mut lines: Vec<Vec<u8>> =
            bytes.split(|byte| *byte == b'\n').map(<[u8]>::to_vec).collect();
        lines.pop();
        lines.swap(0, 1);
        *bytes = join_lines(&lines);
    });
    assert_failed(&swapped.failed_checks(), "annex");
}

#[test]
fn rejects_inflated_turnout() {
    let world = World::new();
    let bundle = Scenario::honest(&world).build().with(files::TURNOUT, |bytes| {
        let mut turnout = yepiao::election::channels::turnout::Participation::parse(bytes).unwrap();
        turnout.took_part.people += 1;
        turnout.electronic.people += 1;
        *bytes = turnout.to_bytes().unwrap();
    });
    assert_eq!(bundle.failed_checks(), ["turnout"]);
}

#[test]
fn rejects_tally_sheet_that_exceeds_the_paper_voters_weight() {
    let world = World::new();
    let with_sheet = |change: fn(&mut yepiao::election::paper::Sheet)| {
        let mut scenario = Scenario::honest(&world);
        change(&mut scenario.sheet);
        scenario.build().failed_checks()
    };

    // One paper vote cannot count as two people, or as more than the flat's area.
    assert_failed(
        &with_sheet(|sheet| {
            sheet.questions[0].options[0].people = 2;
            sheet.questions[0].valid.people = 2;
        }),
        "paper",
    );
    assert_failed(
        &with_sheet(|sheet| {
            sheet.questions[0].options[0].area += 10_000;
            sheet.questions[0].valid.area += 10_000;
        }),
        "paper",
    );
    assert_eq!(with_sheet(|sheet| sheet.serials.printed += 1), ["paper"]);
}

#[test]
fn rejects_unlogged_or_wrongly_signed_tally_sheet() {
    let world = World::new();
    let mut sheet = Scenario::honest(&world).sheet;
    sheet.questions[0].options.swap(0, 1);
    let other = Scenario::honest(&world)
        .build()
        .with(files::PAPER, |bytes| *bytes = sheet.sign(&key(4)).unwrap());
    assert_eq!(other.failed_checks(), ["paper", "outcome"]);

    let by_another_key = Scenario::honest(&world)
        .build()
        .with(files::PAPER, |bytes| *bytes = sheet.sign(&key(3)).unwrap());
    assert_failed(&by_another_key.failed_checks(), "paper");
}

/// This prevents cancelling an unwelcome result or backdating an entry.
#[test]
fn rejects_out_of_order_states_and_timestamps() {
    let world = World::new();
    let mut scenario = Scenario { until: Until::Closed, ..Scenario::honest(&world) };
    let time = scenario.entries.last().unwrap().0;
    scenario
        .entries
        .push((time, Entry::State { state: State::Cancelled, reason: Some("不喜欢".into()) }));
    assert_failed(&scenario.build().failed_checks(), "log");

    let mut scenario = Scenario::honest(&world);
    let last = scenario.entries.len() - 1;
    scenario.entries[last].0 = scenario.entries[last - 1].0 - 1;
    assert_failed(&scenario.build().failed_checks(), "log");
}
