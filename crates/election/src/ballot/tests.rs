//! Creates ballots for every kind of question and checks them with and without hints.

use chacha20::ChaCha20Rng;
use proptest::prelude::*;
use rand_core::SeedableRng as _;
use yepiao_crypto::arithmetic::detect_vectors;
use yepiao_crypto::group::{NotAPoint, Point, Scalar};
use yepiao_crypto::seed::Seed;

use super::check::{check, check_all, check_all_with};
use super::hints::{HintedBallot, Hints, HintsFault, check_batch, check_batch_with};
use super::make::{SealFault, Sealer, Selection};
use super::*;
use crate::credential::{CredentialList, PrivateCredential};
use crate::parameters::Question;

pub(super) fn question(answers: usize, blank: Option<bool>, min: u32, max: u32) -> Question {
    Question {
        answers: (0..answers).map(|i| format!("A{i}")).collect(),
        blank,
        min,
        max,
        question: "Q".into(),
    }
}

pub(super) fn election(questions: &[Question]) -> Election {
    election_with_key(questions, 4711)
}

pub(super) fn election_with_key(questions: &[Question], secret_key: u64) -> Election {
    let json = serde_json::json!(questions).to_string();
    // `serde_json::Value` sorts its keys, so serialise the structs directly to preserve field
    // order.
    let questions = String::from_utf8(json::to_canonical(&questions).unwrap()).unwrap();
    assert_eq!(json.len(), questions.len());

    let key = Point::generator_times(&Scalar::from(secret_key)).encode();
    let text = format!(
        r#"{{"version":1,"description":"d","name":"n","group":"Ed25519","public_key":"{key}","questions":{questions},"uuid":"o3JHbEwRLoXJh1"}}"#
    );
    Election::parse(text.as_bytes()).unwrap()
}

pub(super) fn cast(election: &Election, selections: &[Selection], seed: u8) -> Vec<u8> {
    let mut rng = ChaCha20Rng::from_seed([seed; 32]);
    let secret = PrivateCredential::random(&mut rng).secret(&election.parameters().uuid);
    let sealer = Sealer::new(election);
    let sealed =
        sealer.seal(&Point::generator_times(&secret), selections, Seed::new([seed; 32])).unwrap();
    json::to_canonical(&sealed.sign(&secret, &mut rng).unwrap()).unwrap()
}

fn marks(answers: usize, chosen: usize) -> Selection {
    Selection::Answers((0..answers).map(|i| i < chosen).collect())
}

#[test]
fn valid_selections_are_accepted_for_every_question_type() {
    for (answers, blank, min, max) in [
        (2, None, 0, 1),
        (1, None, 1, 1),
        (3, Some(false), 1, 1),
        (3, Some(true), 1, 2),
        (4, Some(true), 0, 4),
        (3, None, 2, 3),
        (2, None, 0, 0),
    ] {
        let election = election(&[question(answers, blank, min, max), question(1, None, 0, 1)]);
        let counted = (min..=max).map(|n| marks(answers, n as usize));
        let blank = (blank == Some(true)).then_some(Selection::Blank);
        for (selection, seed) in counted.chain(blank).zip(1..) {
            let ballot = cast(&election, &[selection, marks(1, 1)], seed);
            let checked = check(&election, &ballot).unwrap();

            let hints = Hints::of_ballot(&election, &ballot).unwrap().to_text();
            let hinted = HintedBallot { ballot: &ballot, hints: &hints };
            let verdicts = check_batch(
                &election,
                &CredentialList::default(),
                &[hinted, hinted],
                &mut ChaCha20Rng::from_seed([9; 32]),
            );
            assert_eq!(verdicts, vec![hints::Verdict { ballot: Ok(checked), hints: Ok(()) }; 2]);
        }
    }
}

#[test]
fn choices_that_are_not_permitted_cannot_be_sealed() {
    let election = election(&[question(3, None, 1, 2), question(2, Some(true), 1, 1)]);
    let sealer = Sealer::new(&election);
    let seal = |selections: &[Selection]| {
        sealer.seal(&Point::generator(), selections, Seed::new([0; 32])).unwrap_err()
    };

    assert_eq!(seal(&[]), SealFault::QuestionCount { found: 0, expected: 2 });
    assert_eq!(
        seal(&[marks(2, 1), marks(2, 1)]),
        SealFault::AnswerCount { question: 0, found: 2, expected: 3 }
    );
    assert_eq!(seal(&[Selection::Blank, marks(2, 1)]), SealFault::BlankNotAllowed { question: 0 });
    assert_eq!(
        seal(&[marks(3, 0), marks(2, 1)]),
        SealFault::OutOfRange { question: 0, min: 1, max: 2 }
    );
    assert_eq!(
        seal(&[marks(3, 3), marks(2, 1)]),
        SealFault::OutOfRange { question: 0, min: 1, max: 2 }
    );
    assert_eq!(
        seal(&[marks(3, 1), marks(2, 0)]),
        SealFault::OutOfRange { question: 1, min: 1, max: 1 }
    );
}

#[test]
fn only_the_same_seed_and_choices_reproduce_a_ballot() {
    let election = election(&[question(3, Some(true), 1, 2)]);
    let sealer = Sealer::new(&election);
    let seal = |chosen, seed| {
        sealer.seal(&Point::generator(), &[marks(3, chosen)], Seed::new([seed; 32])).unwrap()
    };
    let hash = |sealed: &make::SealedBallot| sealed.unsigned().hash().unwrap();

    assert_eq!(hash(&seal(1, 5)), hash(&seal(1, 5)));
    assert_ne!(hash(&seal(1, 5)), hash(&seal(2, 5)));
    assert_ne!(hash(&seal(1, 5)), hash(&seal(1, 6)));
    assert_eq!(format!("{:?} {:?}", Seed::new([7; 32]), marks(3, 1)), "Seed(…) Selection(…)");
}

/// A way to tamper with a ballot or its hints.
#[derive(Debug, Clone)]
enum Fault {
    None,
    /// One byte of the ballot is replaced.
    BallotByte(usize, u8),
    /// One bit of the hints is flipped.
    HintBit(usize, u8),
    /// A point of order 2 is added to a hint. Multiplying by eight removes it, so the hint stays
    /// valid.
    HintTorsion(usize),
    /// Two hints are swapped.
    HintsSwapped(usize, usize),
    /// A hint is missing.
    HintMissing,
    /// Hints of another ballot.
    HintsOfAnother,
    /// Not base64 at all.
    HintsGarbage(String),
    /// A response is raised by one and the ballot signed again.
    FalseProof(usize),
    /// An encryption of 2 is added to a choice and the ballot signed again.
    TwoVotes(usize),
    /// The alpha of a choice becomes the identity and the ballot is signed again.
    NotHidden(usize),
}

fn fault() -> impl Strategy<Value = Fault> {
    let any_index = any::<usize>();
    prop_oneof![
        Just(Fault::None),
        (any_index, any::<u8>()).prop_map(|(i, b)| Fault::BallotByte(i, b)),
        (any::<usize>(), 0..8_u8).prop_map(|(i, b)| Fault::HintBit(i, b)),
        any::<usize>().prop_map(Fault::HintTorsion),
        (any::<usize>(), any::<usize>()).prop_map(|(a, b)| Fault::HintsSwapped(a, b)),
        Just(Fault::HintMissing),
        Just(Fault::HintsOfAnother),
        "[A-Za-z0-9+/=]{0,40}".prop_map(Fault::HintsGarbage),
        any::<usize>().prop_map(Fault::FalseProof),
        any::<usize>().prop_map(Fault::TwoVotes),
        any::<usize>().prop_map(Fault::NotHidden),
    ]
}

fn sign_again(ballot: &mut Ballot, seed: u8) -> Vec<u8> {
    let mut rng = ChaCha20Rng::from_seed([seed; 32]);
    let secret = PrivateCredential::random(&mut rng).secret(&ballot.election_uuid);
    ballot.signature.hash = ballot.unsigned().hash().unwrap();
    let nonce = zeroize::Zeroizing::new(Scalar::from(rng.next_u64()));
    ballot.signature.proof = yepiao_crypto::signature::sign(
        &secret,
        &Ballot::signed_text(&ballot.signature.hash),
        &nonce,
    );
    json::to_canonical(ballot).unwrap()
}

fn tamper(
    election: &Election,
    good: &[u8],
    other_hints: &Hints,
    seed: u8,
    fault: &Fault,
) -> (Vec<u8>, String) {
    let mut ballot = good.to_vec();
    let mut hints = Hints::of_ballot(election, good).unwrap();
    let count = hints.0.len();

    match fault {
        Fault::None => {}
        Fault::BallotByte(at, byte) => {
            let at = at % ballot.len();
            ballot[at] = *byte;
        }
        Fault::HintBit(at, bit) => {
            let mut bytes = *hints.0[at % count].as_bytes();
            bytes[at / count % 32] ^= 1 << bit;
            hints.0[at % count] = Encoding::from_bytes(bytes);
        }
        Fault::HintTorsion(at) => {
            // (x, y) + (0, −1) = (−x, −y): negate y mod p and flip the sign.
            let mut bytes = *hints.0[at % count].as_bytes();
            bytes[31] ^= 0x80;
            let sign = bytes[31] & 0x80;
            bytes[31] &= 0x7f;
            let mut borrow = 0_i32;
            for (i, byte) in bytes.iter_mut().enumerate() {
                let p = if i == 0 {
                    0xed
                } else if i == 31 {
                    0x7f
                } else {
                    0xff
                };
                let difference = p - i32::from(*byte) - borrow;
                borrow = i32::from(difference < 0);
                *byte = (difference & 0xff) as u8;
            }
            bytes[31] |= sign;
            hints.0[at % count] = Encoding::from_bytes(bytes);
        }
        Fault::HintsSwapped(a, b) => hints.0.swap(a % count, b % count),
        Fault::HintMissing => drop(hints.0.pop()),
        Fault::HintsOfAnother => hints = other_hints.clone(),
        Fault::HintsGarbage(text) => return (ballot, text.clone()),
        Fault::FalseProof(at) => {
            let mut parsed = Ballot::parse(good).unwrap();
            let proofs = &mut parsed.answers[0].individual_proofs;
            let count = proofs.len();
            proofs[at % count][at / count % 2].response =
                proofs[at % count][at / count % 2].response + Scalar::ONE;
            ballot = sign_again(&mut parsed, seed);
            hints = Hints::of_ballot(election, &ballot).unwrap();
        }
        Fault::NotHidden(at) => {
            let mut parsed = Ballot::parse(good).unwrap();
            let choices = &mut parsed.answers[0].choices;
            let count = choices.len();
            choices[at % count].alpha = Point::identity().encode();
            ballot = sign_again(&mut parsed, seed);
            hints = Hints::of_ballot(election, &ballot).unwrap();
        }
        Fault::TwoVotes(at) => {
            let mut parsed = Ballot::parse(good).unwrap();
            let choices = &mut parsed.answers[0].choices;
            let count = choices.len();
            let choice = &mut choices[at % count];
            let point = choice.beta.decode().unwrap() + Point::generator() + Point::generator();
            choice.beta = point.encode();
            ballot = sign_again(&mut parsed, seed);
            hints = Hints::of_ballot(election, &ballot).unwrap();
        }
    }

    (ballot, hints.to_text())
}

/// Generates questions with and without blank votes, with wide ranges and with single answers.
fn shapes() -> impl Strategy<Value = Vec<Question>> {
    prop_oneof![
        Just(vec![question(2, Some(true), 1, 1), question(1, None, 0, 1)]),
        Just(vec![question(3, None, 0, 3)]),
        Just(vec![question(2, None, 1, 1), question(4, Some(true), 2, 4)]),
        Just(vec![question(1, Some(true), 0, 1)]),
    ]
}

/// Selects `min` answers (at least one) per question, or votes blank if requested and allowed.
fn vote(questions: &[Question], blank: bool) -> Vec<Selection> {
    let select = |q: &Question| {
        if blank && q.allows_blank() {
            Selection::Blank
        } else {
            marks(q.answers.len(), q.min.max(1) as usize)
        }
    };
    questions.iter().map(select).collect()
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(96))]
    #[test]
    fn batch_check_agrees_with_the_compact_check(
        questions in shapes(),
        faults in prop::collection::vec((fault(), any::<bool>()), 1..6),
        weights: [u8; 32],
        listed: bool,
    ) {
        let election = election(&questions);
        let other = cast(&election, &vote(&questions, true), 200);
        let other_hints = Hints::of_ballot(&election, &other).unwrap();
        let tampered: Vec<_> = faults.iter().zip(1..).map(|((fault, blank), seed)| {
            let good = cast(&election, &vote(&questions, *blank), seed);
            tamper(&election, &good, &other_hints, seed, fault)
        }).collect();
        let batch: Vec<_> = tampered.iter().map(
            |(ballot, hints)| HintedBallot { ballot, hints }
        ).collect();

        let entries = if listed {
            vec![(Ballot::parse(&other).unwrap().credential, 1)]
        } else { Vec::new() };
        let (credentials, _) = CredentialList::parse(&CredentialList::to_json(&entries).unwrap());

        let verdicts = check_batch(
            &election,
            &credentials,
            &batch,
            &mut ChaCha20Rng::from_seed(weights)
        );
        let ballots: Vec<_> = batch.iter().map(|hinted| hinted.ballot).collect();
        let together = check_all(&election, &credentials, &ballots);

        #[cfg(feature = "service")]
        {
            let parse = |(hinted, verdict): (&HintedBallot<'_>, &hints::Verdict)| {
                Some((
                    Ballot::parse(hinted.ballot).ok()?,
                    (verdict.ballot.clone().map(drop), verdict.hints)
                ))
            };
            let (parsed, expected): (Vec<_>, Vec<_>) = batch.iter().zip(&verdicts).filter_map(parse).unzip();
            let readable = batch.iter().filter(|hinted| Ballot::parse(hinted.ballot).is_ok());
            let readable: Vec<_> = readable.copied().zip(&parsed).map(|(hinted, parsed)| {
                hints::Submission { election: &election, credentials: &credentials, hinted, parsed }
            }).collect();
            prop_assert_eq!(
                hints::admit_batch(&readable, &mut ChaCha20Rng::from_seed(weights)),
                expected
            );
        }

        if let Some(vectors) = detect_vectors() {
            prop_assert_eq!(
                &check_batch_with(
                    vectors,
                    &election,
                    &credentials,
                    &batch,
                    &mut ChaCha20Rng::from_seed(weights)
                ),
                &verdicts
            );
            prop_assert_eq!(&check_all_with(vectors, &election, &credentials, &ballots), &together);
        }

        prop_assert!(together.iter().eq(verdicts.iter().map(|verdict| &verdict.ballot)));
        for ((hinted, verdict), (fault, _)) in batch.iter().zip(verdicts).zip(&faults) {
            prop_assert_eq!(
                &verdict.ballot,
                &check(&election, hinted.ballot),
                "the verdict, and the fault it names"
            );
            match fault {
                Fault::None | Fault::HintTorsion(_) => {
                    prop_assert!(verdict.ballot.is_ok());
                    prop_assert_eq!(verdict.hints, Ok(()));
                }
                Fault::HintBit(..) | Fault::HintMissing | Fault::HintsOfAnother | Fault::HintsGarbage(_) => {
                    prop_assert!(verdict.ballot.is_ok(), "bad hints decided about a ballot");
                    prop_assert!(verdict.hints.is_err());
                }
                Fault::FalseProof(_) | Fault::TwoVotes(_) => prop_assert!(verdict.ballot.is_err()),
                Fault::NotHidden(_) => {
                    let is_named = matches!(
                        verdict.ballot,
                        Err(BallotFault::NotHidden { question: 0, .. })
                    );
                    prop_assert!(is_named && verdict.hints.is_ok());
                }
                Fault::BallotByte(..) | Fault::HintsSwapped(..) => {}
            }
        }
    }
}

/// Uses 400 points, which is enough to trigger the batched subgroup check.
#[test]
fn batch_identifies_a_point_outside_the_subgroup() {
    let election = election(&[question(20, None, 0, 1)]);
    let mut ballots: Vec<_> = (0..10).map(|seed| cast(&election, &[marks(20, 1)], seed)).collect();
    let verify = |ballots: &[Vec<u8>]| {
        check_all(
            &election,
            &CredentialList::default(),
            &ballots.iter().map(Vec::as_slice).collect::<Vec<_>>(),
        )
    };
    let mut expected: Vec<_> =
        ballots.iter().map(|ballot| Ok(check(&election, ballot).unwrap())).collect();
    assert_eq!(verify(&ballots), expected);

    let mut tampered = Ballot::parse(&ballots[6]).unwrap();
    // The point with y = 0 has order 4.
    tampered.answers[0].choices[13].beta = Encoding::from_bytes([0; 32]);
    ballots[6] = sign_again(&mut tampered, 6);
    expected[6] =
        Err(BallotFault::Ciphertext { question: 0, choice: 13, fault: NotAPoint::NotPrimeOrder });
    assert_eq!(verify(&ballots), expected);
}

/// The ballots span two batches, and one is rejected before its proofs are checked.
#[test]
fn batch_attributes_an_invalid_proof_to_the_right_ballot() {
    let election = election(&[question(3, Some(true), 1, 2)]);
    let mut ballots: Vec<_> = (0..12).map(|seed| cast(&election, &[marks(3, 1)], seed)).collect();
    let hints = Hints::of_ballot(&election, &ballots[0]).unwrap();
    for (at, fault) in
        [(2, Fault::NotHidden(0)), (5, Fault::FalseProof(1)), (10, Fault::FalseProof(3))]
    {
        ballots[usize::from(at)] =
            tamper(&election, &ballots[usize::from(at)], &hints, at, &fault).0;
    }

    let ballots: Vec<_> = ballots.iter().map(Vec::as_slice).collect();
    let expected: Vec<_> = ballots.iter().map(|ballot| check(&election, ballot)).collect();
    assert_eq!((0..12).filter(|at| expected[*at].is_err()).collect::<Vec<_>>(), [2, 5, 10]);
    assert_eq!(check_all(&election, &CredentialList::default(), &ballots), expected);
    if let Some(vectors) = detect_vectors() {
        assert_eq!(
            check_all_with(vectors, &election, &CredentialList::default(), &ballots),
            expected
        );
    }
}

/// Regression test: when eight times a hint was the identity, it was mistaken for the ballot's
/// alpha, and a valid ballot was rejected.
#[test]
fn small_order_hints_do_not_invalidate_a_ballot() {
    let election = election(&[question(1, Some(true), 0, 1)]);
    let ballot = cast(&election, &[marks(1, 1)], 1);
    let good = Hints::of_ballot(&election, &ballot).unwrap();

    // The small-order points with y = 0, 1 and −1, and one of order 8, each with both signs.
    let order_8 = "7a03ac9277fdc74ec6cc392cfa53202a0f67100d760b3cba4fd84d3d706a17c7";
    let small_order_points =
        ["00", "01", "7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffec", order_8];
    for small in small_order_points.map(|text| format!("{text:0>64}")) {
        for sign in [0, 0x80] {
            let mut bytes = *small.parse::<Encoding>().unwrap().as_bytes();
            bytes[31] ^= sign;
            assert!(Encoding::from_bytes(bytes).decode_times_eight().unwrap().is_identity());
            for position in 0..good.0.len() {
                let mut hints = good.clone();
                hints.0[position] = Encoding::from_bytes(bytes);
                let hinted = HintedBallot { ballot: &ballot, hints: &hints.to_text() };
                let verdict = &check_batch(
                    &election,
                    &CredentialList::default(),
                    &[hinted],
                    &mut ChaCha20Rng::from_seed([9; 32]),
                )[0];
                assert!(
                    verdict.ballot.is_ok() && verdict.hints.is_err(),
                    "{small} at {position}: {verdict:?}"
                );
            }
        }
    }
}

proptest! {
    #[test]
    fn fast_parser_accepts_exactly_the_canonical_ballots(
        questions in shapes(),
        edits in prop::collection::vec((any::<usize>(), any::<u8>(), 0..3_u8), 0..3)
    ) {
        let election = election(&questions);
        let mut bytes = cast(&election, &vote(&questions, false), 1);
        for (at, byte, kind) in edits {
            let at = at % bytes.len();
            match kind {
                0 => bytes[at] = byte,
                1 => bytes.insert(at, b" 0\\,\"[]{}"[usize::from(byte) % 9]),
                _ => drop(bytes.remove(at)),
            }
        }

        let slow: Option<Ballot> = json::from_canonical(&bytes).ok();
        // The fast parser skips ballots with unusual characters in these three fields, which must
        // match known values anyway.
        let plain = |b: &Ballot| [&b.election_uuid, &b.election_hash, &b.signature.hash].iter().all(
            |t| t.bytes().all(|b| matches!(b, b' '..=b'~') && b != b'"' && b != b'\\')
        );
        prop_assert_eq!(scan::ballot(&bytes), slow.filter(plain));
    }
}

#[test]
fn reports_a_wrong_number_of_hints() {
    let election = election(&[question(1, None, 0, 1)]);
    let ballot = cast(&election, &[marks(1, 1)], 1);
    let verdicts = check_batch(
        &election,
        &CredentialList::default(),
        &[HintedBallot { ballot: &ballot, hints: "" }],
        &mut ChaCha20Rng::from_seed([9; 32]),
    );
    assert_eq!(verdicts[0].hints, Err(HintsFault::Count { found: 0, expected: 10 }));
    assert!(verdicts[0].ballot.is_ok());
}
