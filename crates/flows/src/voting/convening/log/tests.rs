//! Tests that the log in the database is the log that an audit replays: same bytes, same tree, same
//! rules.

use chacha20::ChaCha20Rng;
use rand_core::SeedableRng as _;
use yepiao_crypto::group::{Encoding, Point, Scalar};
use yepiao_election::channels::line::Channel;
use yepiao_election::log::checkpoint::Checkpoint;
use yepiao_election::log::leaf::State;
use yepiao_election::log::note::{KeyKind, Note, NoteKey, NoteSigner};
use yepiao_election::log::replay::{Fate, Replay};
use yepiao_election::log::rules::Schedule;
use yepiao_election::log::tree::{verify_consistency, verify_inclusion};
use yepiao_election::rules::{Conflict, Identification, Revote};
use yepiao_store::ids::PollId;
use yepiao_store::voting::restoration;
use yepiao_store::{Connection, Timestamp, migrate};

use super::*;
use crate::base::cache::Cache;
use crate::base::secrets::Secrets;
use crate::base::vault::Vault;
use crate::{Context, Error, Refusal};

const ORIGIN: &str = "vote.example.cn/oX3JHbEwRLoXJh1oX3JHbE";
const RULES: Rules = Rules {
    conflict: Conflict::Paper,
    revote: Revote::Once,
    electronic: true,
    schedule: Schedule { at: 10_000, extend_until: Some(20_000) },
};

struct Fixture {
    conn: Connection,
    rng: ChaCha20Rng,
    vault: Vault,
    cache: Cache,
    now: Timestamp,
}

impl Fixture {
    fn new() -> Self {
        let mut conn = Connection::open("sqlite::memory:").unwrap();
        migrate(&mut conn).unwrap();
        let vault = Vault::new(&Secrets::demo()).unwrap();
        let mut fixture = Self {
            conn,
            rng: ChaCha20Rng::from_seed([5; 32]),
            vault,
            cache: Cache::default(),
            now: Timestamp::from_millis(100),
        };
        let new_log = NewLog {
            poll: &poll_id(),
            origin: ORIGIN,
            phi: "phi",
            opening: Digest::of(b"opening"),
            rules: RULES,
            began_at: fixture.now,
        };
        begin(&mut fixture.context(), &new_log).unwrap();
        fixture
    }

    fn context(&mut self) -> Context<'_> {
        Context::for_test(&mut self.conn, self.now, &mut self.rng, &self.vault, &self.cache)
    }

    fn append(&mut self, entry: Entry) -> Result<u64, Error> {
        append(&mut self.context(), &poll_id(), entry).map(|appended| appended.leaf.index)
    }

    fn cast(&mut self, voter: u64, ballot: &str) -> Result<u64, Error> {
        Ok(self.cast_all(&[(voter, ballot)])?.remove(0)?)
    }

    /// Casts all the ballots in one transaction.
    fn cast_all(&mut self, ballots: &[(u64, &str)]) -> Result<Vec<Result<u64, Refusal>>, Error> {
        let cast = |&(voter, ballot)| CheckedBallot {
            credential: credential(voter),
            area: 0,
            digest: Digest::of(str::as_bytes(ballot)),
            ballot,
            channel: Channel::Electronic,
            level: Identification::Sms,
            serial_digest: Digest::of(b"serial"),
            attestation: attestation::Attestation::default(),
        };
        let casts: Vec<CheckedBallot<'_>> = ballots.iter().map(cast).collect();

        let mut ctx = self.context();
        let writer =
            Writer::lock_available(&mut ctx, &[&poll_id()])?.remove(0).ok_or(Error::NotFound)?;
        let results = Writer::cast_all(&mut ctx, &mut [(writer, casts)])?.remove(0);
        Ok(results.into_iter().map(|leaf| leaf.map(|leaf| leaf.index)).collect())
    }

    /// The stored number of voters who took part. Asserts that it equals a recount.
    #[track_caller]
    fn turnout(&mut self) -> usize {
        let (stored, _) = log::turnout(&mut self.conn, &poll_id()).unwrap().unwrap();
        let counted = log::voted_credentials(&mut self.conn, &poll_id()).unwrap().len();
        assert_eq!(usize::try_from(stored), Ok(counted));
        counted
    }

    fn hashes(&mut self) -> Vec<Digest> {
        let size = head(&mut self.context(), &poll_id()).unwrap().checkpoint.size;
        leaves(&mut self.context(), &poll_id(), 0..size)
            .unwrap()
            .iter()
            .map(|(_, text, _)| parse_hash(text).unwrap())
            .collect()
    }
}

fn poll_id() -> PollId {
    PollId::new("oX3JHbEwRLoXJh1oX3JHbE")
}

fn credential(voter: u64) -> Encoding {
    Point::generator_times(&Scalar::from(voter + 2)).encode()
}

#[track_caller]
fn assert_refused<T: std::fmt::Debug>(result: Result<T, Error>, expected: Refusal) {
    match result {
        Err(Error::Refused(refusal)) => assert_eq!(refusal, expected),
        other => panic!("{other:?}"),
    }
}

fn void(ballot: u64) -> Entry {
    Entry::Void { voided: ballot, reason: "重复".into(), authority: "监票组".into() }
}

#[test]
fn the_stored_log_replays_without_faults() {
    let mut fixture = Fixture::new();
    fixture.now = Timestamp::from_millis(200);
    assert_eq!(fixture.cast(0, "a").unwrap(), 1);
    assert_eq!(fixture.cast(0, "a").unwrap(), 1, "the very same ballot, sent again");
    assert_eq!(fixture.cast(0, "b").unwrap(), 2);
    assert_refused(fixture.cast(0, "c"), Refusal::VotedAlready);

    fixture.now = Timestamp::from_millis(150);
    assert_eq!(fixture.append(void(2)).unwrap(), 3, "a clock that was set back stops nothing");
    assert_refused(fixture.append(void(2)), Refusal::NothingToVoid);
    assert_refused(fixture.append(void(0)), Refusal::NothingToVoid);

    fixture.now = Timestamp::from_millis(300);
    assert_eq!(fixture.cast(0, "c").unwrap(), 4);
    assert_eq!(fixture.cast(1, "d").unwrap(), 5);
    assert_eq!(fixture.append(Entry::Paper { credential: credential(1) }).unwrap(), 6);
    assert_refused(fixture.cast(1, "e"), Refusal::VotedOnPaper);
    assert_refused(
        fixture.append(Entry::Paper { credential: credential(1) }),
        Refusal::VotedOnPaper,
    );

    assert_refused(fixture.append(Entry::Extend { until: 30_000 }), Refusal::CannotExtend);
    assert_eq!(fixture.append(Entry::Extend { until: 20_000 }).unwrap(), 7);
    assert_refused(fixture.append(Entry::Extend { until: 20_000 }), Refusal::CannotExtend);

    fixture.now = Timestamp::from_millis(19_999);
    assert_refused(fixture.append(Entry::Close), Refusal::NotEndedYet);
    assert_refused(fixture.append(Entry::Sheet { sha256: Digest::of(b"s") }), Refusal::LogOrder);
    assert_eq!(fixture.cast(2, "f").unwrap(), 8);
    assert!(
        leaves(&mut fixture.context(), &poll_id(), 0..9)
            .unwrap()
            .iter()
            .all(|(_, _, leaf)| leaf.is_none()),
        "hashes only"
    );

    fixture.now = Timestamp::from_millis(20_000);
    assert_refused(fixture.cast(3, "g"), Refusal::VotingEnded);
    fixture.append(Entry::Close).unwrap();
    assert_refused(fixture.append(void(8)), Refusal::VotingEnded);
    fixture.append(Entry::Sheet { sha256: Digest::of(b"s") }).unwrap();
    assert_refused(fixture.append(Entry::Sheet { sha256: Digest::of(b"s") }), Refusal::LogOrder);
    fixture.append(Entry::State { state: State::Counted, reason: None }).unwrap();
    assert_refused(
        fixture.append(Entry::State { state: State::Cancelled, reason: Some("x".into()) }),
        Refusal::LogOrder,
    );

    let head = head(&mut fixture.context(), &poll_id()).unwrap();
    let mut replay = Replay::new(RULES);
    for (index, hash, leaf) in
        leaves(&mut fixture.context(), &poll_id(), 0..head.checkpoint.size).unwrap()
    {
        replay.read(leaf.unwrap().as_bytes());
        assert_eq!(
            yepiao_election::log::tree::leaf_hash(replay_bytes(&mut fixture, index).as_bytes())
                .to_string(),
            hash
        );
    }
    assert_eq!(replay.tree().root(), head.checkpoint.root);
    let history = replay.finish();
    assert_eq!(history.faults, []);
    let fates: Vec<(u64, Fate)> =
        history.ballots.iter().map(|ballot| (ballot.index, ballot.fate)).collect();
    let counts = Fate::Counts;
    let paper = Fate::Paper(6);
    assert_eq!(
        fates,
        [(1, Fate::Replaced(4)), (2, Fate::Void(3)), (4, counts), (5, paper), (8, counts)]
    );
}

#[test]
fn the_stored_turnout_matches_a_recount_after_every_entry() {
    let mut fixture = Fixture::new();
    fixture.now = Timestamp::from_millis(200);
    assert_eq!(fixture.turnout(), 0);

    let first = fixture.cast(0, "a").unwrap();
    let second = fixture.cast(0, "b").unwrap();
    assert_eq!(fixture.turnout(), 1);
    fixture.append(void(second)).unwrap();
    assert_eq!(fixture.turnout(), 1);
    fixture.append(void(first)).unwrap();
    assert_eq!(fixture.turnout(), 0);

    let ballot = fixture.cast(1, "c").unwrap();
    fixture.append(Entry::Paper { credential: credential(1) }).unwrap();
    fixture.append(Entry::Paper { credential: credential(2) }).unwrap();
    assert_eq!(fixture.turnout(), 2);
    fixture.append(void(ballot)).unwrap();
    assert_eq!(fixture.turnout(), 2, "the paper is still there");

    fixture.cast_all(&[(0, "d"), (3, "e"), (3, "f"), (2, "g"), (4, "h")]).unwrap();
    assert_eq!(fixture.turnout(), 5);
    assert_refused(fixture.append(void(ballot)), Refusal::NothingToVoid);
    assert_eq!(fixture.turnout(), 5);
}

#[test]
fn ballots_in_a_batch_are_checked_in_order() {
    let mut fixture = Fixture::new();
    fixture.now = Timestamp::from_millis(200);
    assert_eq!(fixture.cast(0, "a").unwrap(), 1);
    fixture.append(Entry::Paper { credential: credential(9) }).unwrap();

    let batch = [(0, "a"), (0, "b"), (0, "c"), (1, "d"), (9, "e"), (1, "d"), (1, "f"), (2, "g")];
    let voted = Err(Refusal::VotedAlready);
    let paper = Err(Refusal::VotedOnPaper);
    let twice = Err(Refusal::BallotLogged);
    assert_eq!(
        fixture.cast_all(&batch).unwrap(),
        [Ok(1), Ok(3), voted, Ok(4), paper, twice, Ok(5), Ok(6)]
    );

    // Cross a tile boundary, where the root of the tile's leaves is stored.
    let names: Vec<String> = (0..600).map(|n| format!("ballot {n}")).collect();
    let batch: Vec<(u64, &str)> = (10..).zip(names.iter().map(String::as_str)).collect();
    assert!(fixture.cast_all(&batch).unwrap().into_iter().eq((7..607).map(Ok)));
    let all = fixture.hashes();
    let checkpoint = head(&mut fixture.context(), &poll_id()).unwrap().checkpoint;
    assert_eq!((checkpoint.size, checkpoint.root), (607, yepiao_election::log::tree::root(&all)));
    let (leaf, proof) = prove_inclusion(&mut fixture.context(), &poll_id(), 300, 607).unwrap();
    verify_inclusion(leaf, 300, 607, &proof, checkpoint.root).unwrap();

    let participation = |fixture: &mut Fixture, voter| {
        let row = log::participation(&mut fixture.conn, &poll_id(), &credential(voter).to_string())
            .unwrap()
            .unwrap();
        (row.ballots, row.ballot_idx, row.paper_idx)
    };
    assert_eq!(participation(&mut fixture, 0), (2, Some(3), None));
    assert_eq!(participation(&mut fixture, 1), (2, Some(5), None));
    assert_eq!(participation(&mut fixture, 9), (0, None, Some(2)));
}

fn replay_bytes(fixture: &mut Fixture, index: u64) -> String {
    log::leaf(&mut fixture.conn, &poll_id(), index as i64).unwrap().unwrap().leaf
}

#[test]
fn proofs_verify_across_log_sizes_and_tile_boundaries() {
    let mut fixture = Fixture::new();
    let mut ctx = fixture.context();
    let mut writer = Writer::lock(&mut ctx, &poll_id()).unwrap();
    for index in 1..1100_u64 {
        writer
            .append(&mut ctx, Entry::Notice { sha256: Digest::of(&index.to_be_bytes()) })
            .unwrap();
    }
    writer.finish(&mut ctx).unwrap();

    let hashes = fixture.hashes();
    assert_eq!(
        head(&mut fixture.context(), &poll_id()).unwrap().checkpoint.root,
        yepiao_election::log::tree::root(&hashes)
    );

    for size in [1, 2, 255, 256, 257, 511, 512, 513, 700, 1024, 1025, 1100_u64] {
        let root = yepiao_election::log::tree::root(&hashes[..size as usize]);
        for index in [0, 1, 254, 255, 256, 300, 512, 600, 1023, 1024, 1099]
            .into_iter()
            .filter(|index| *index < size)
        {
            let (leaf, proof) =
                prove_inclusion(&mut fixture.context(), &poll_id(), index, size).unwrap();
            assert_eq!(leaf, hashes[index as usize]);
            verify_inclusion(leaf, index, size, &proof, root).unwrap();
            let old = index + 1;
            let old_root = yepiao_election::log::tree::root(&hashes[..old as usize]);
            let proof = prove_consistency(&mut fixture.context(), &poll_id(), old, size).unwrap();
            verify_consistency((old, old_root), (size, root), &proof).unwrap();
        }
    }

    assert_refused(prove_inclusion(&mut fixture.context(), &poll_id(), 0, 1101), Refusal::NotInLog);
    assert_refused(prove_inclusion(&mut fixture.context(), &poll_id(), 5, 5), Refusal::NotInLog);
    assert_refused(prove_consistency(&mut fixture.context(), &poll_id(), 0, 5), Refusal::NotInLog);
    assert_refused(prove_consistency(&mut fixture.context(), &poll_id(), 6, 5), Refusal::NotInLog);
    assert!(matches!(head(&mut fixture.context(), &PollId::new("another")), Err(Error::NotFound)));
}

/// A restored log and its checkpoint signing key.
struct Restored {
    fixture: Fixture,
    signer: NoteSigner,
    /// A key for another purpose.
    other_key: NoteKey,
}

impl Restored {
    /// Creates a log with two ballots and restores a backup of its first `kept` entries. Also
    /// returns the checkpoint that covers both ballots.
    fn new(kept: usize) -> (Self, Note) {
        let mut original = Fixture::new();
        let keys = generate_keys(&mut original.context(), &poll_id()).unwrap();
        let other_key = NoteKey::new(ORIGIN, KeyKind::Note, keys.receipt).unwrap();
        let signer =
            note_signer(&mut original.context(), &poll_id(), ORIGIN, Purpose::Log).unwrap();
        original.cast(0, "a").unwrap();
        original.cast(1, "b").unwrap();
        let latest = head(&mut original.context(), &poll_id())
            .unwrap()
            .sign(&mut original.context(), &signer)
            .unwrap();

        // The same random seed produces the same entries.
        let mut fixture = Fixture::new();
        generate_keys(&mut fixture.context(), &poll_id()).unwrap();
        for (voter, ballot) in [(0, "a"), (1, "b")].into_iter().take(kept - 1) {
            fixture.cast(voter, ballot).unwrap();
        }
        restoration::mark_restored(&mut fixture.conn, "r", Timestamp::from_millis(1), "digest")
            .unwrap();
        (Self { fixture, signer, other_key }, latest)
    }

    fn present(&mut self, note: &Note, accept_loss: bool) -> Result<RestoreVerdict, Error> {
        let key = self.signer.key().clone();
        confirm_restore(&mut self.fixture.context(), note, accept_loss, |_, _| Ok(key.clone())).map(
            |(poll, verdict)| {
                assert_eq!(poll, poll_id());
                verdict
            },
        )
    }
}

#[test]
fn a_restored_log_signs_nothing_until_it_is_proved_complete() {
    let (mut restored, latest) = Restored::new(3);
    assert_refused(restored.fixture.cast(2, "c"), Refusal::Restored);
    assert_refused(restored.fixture.append(Entry::Close), Refusal::Restored);
    let early = head(&mut restored.fixture.context(), &poll_id()).unwrap();
    assert_refused(
        early.sign(&mut restored.fixture.context(), &restored.signer),
        Refusal::Restored,
    );

    let checkpoint = early.checkpoint;
    let forked =
        Checkpoint { root: Digest::of(b"another"), ..checkpoint }.sign(&restored.signer).unwrap();
    assert_refused(restored.present(&forked, true), Refusal::CopyForked);
    let key = restored.other_key.clone();
    assert_refused(
        confirm_restore(&mut restored.fixture.context(), &latest, true, |_, _| Ok(key.clone())),
        Refusal::CheckpointFalse,
    );

    assert_eq!(waiting_polls(&mut restored.fixture.context()).unwrap(), [poll_id()]);
    assert_eq!(restored.present(&latest, false).unwrap(), RestoreVerdict::Complete);
    assert!(waiting_polls(&mut restored.fixture.context()).unwrap().is_empty());
    assert_eq!(restored.fixture.cast(2, "c").unwrap(), 3);
    assert_eq!(losses(&mut restored.fixture.context(), &poll_id()).unwrap(), []);
}

#[test]
fn a_log_that_lost_entries_records_the_loss_and_continues() {
    let (mut restored, latest) = Restored::new(2);
    let lost = |accepted| RestoreVerdict::Lost {
        entry_count: 1,
        last_entry_at: Some(Timestamp::from_millis(100)),
        accepted,
    };
    assert_eq!(restored.present(&latest, false).unwrap(), lost(false));
    assert_refused(restored.fixture.cast(1, "b"), Refusal::Restored);
    assert_eq!(restored.present(&latest, true).unwrap(), lost(true));
    assert_eq!(restored.present(&latest, false).unwrap(), lost(true), "asked again");

    // The voter whose ballot was lost votes again.
    assert_eq!(restored.fixture.cast(1, "b").unwrap(), 3);
    let [(loss, since)] = losses(&mut restored.fixture.context(), &poll_id()).unwrap()[..] else {
        panic!()
    };
    assert_eq!(
        (loss.index, loss.kept, loss.size, since),
        (2, 2, 3, Some(Timestamp::from_millis(100)))
    );
    let notice = leaf(&mut restored.fixture.context(), &poll_id(), 2).unwrap();
    assert_eq!(notice.entry, Entry::Notice { sha256: loss.digest() });
}

#[test]
fn a_log_can_resume_without_a_checkpoint_and_a_late_checkpoint_reveals_the_loss() {
    let (mut restored, latest) = Restored::new(1);
    resume_without_checkpoint(&mut restored.fixture.context(), &poll_id(), false).unwrap();
    assert!(matches!(
        resume_without_checkpoint(&mut restored.fixture.context(), &poll_id(), false),
        Err(Error::NotFound)
    ));
    restored.fixture.cast(5, "x").unwrap();

    // A checkpoint turns up late.
    let lost = |accepted| RestoreVerdict::Lost {
        entry_count: 2,
        last_entry_at: Some(Timestamp::from_millis(100)),
        accepted,
    };
    assert_eq!(restored.present(&latest, false).unwrap(), lost(false));
    assert_eq!(restored.present(&latest, true).unwrap(), lost(true));
    assert_eq!(losses(&mut restored.fixture.context(), &poll_id()).unwrap().len(), 1);
}

#[test]
fn a_late_report_does_not_overwrite_a_newer_checkpoint() {
    let mut fixture = Fixture::new();
    let heads = continuity::WrittenHeads::default();
    let [first, second] = [0, 1].map(|voter| {
        fixture.cast(voter, &voter.to_string()).unwrap();
        continuity::WrittenHead {
            poll: poll_id(),
            checkpoint: head(&mut fixture.context(), &poll_id()).unwrap().checkpoint,
            at: Timestamp::EPOCH,
        }
    });

    heads.remember(second.clone(), 1);
    heads.remember(first, 0);
    assert_eq!(heads.list(Timestamp::EPOCH), [second]);
}
