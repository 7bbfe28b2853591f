//! Fuzzes verification hints. The batch check must accept the same ballots as the compact check,
//! regardless of the hints or the other ballots in the batch.

#![no_main]

use arbitrary::Arbitrary;
use chacha20::ChaCha20Rng;
use libfuzzer_sys::fuzz_target;
use rand_core::SeedableRng as _;
use sha2::{Digest as _, Sha256};
use yepiao::crypto::group::{Encoding, Point, Scalar};
use yepiao::election::ballot::check::check;
use yepiao::election::ballot::hints::{HintedBallot, Hints, check_batch};
use yepiao::election::credential::CredentialList;
use yepiao_fuzz::{Spoiled, parts};

#[derive(Debug, Arbitrary)]
struct Case {
    first: Submission,
    second: Option<Submission>,
}

#[derive(Debug, Arbitrary)]
struct Submission {
    ballot: BallotInput,
    hints: HintInput,
}

#[derive(Debug, Arbitrary)]
enum BallotInput {
    First,
    Second,
    Spoiled(Spoiled),
}

#[derive(Debug, Arbitrary)]
enum HintInput {
    Text(String),
    /// Mutates the correct hints for a reference ballot or for the ballot under test.
    Changed {
        source: HintSource,
        changes: Vec<Change>,
    },
}

#[derive(Debug, Arbitrary)]
enum HintSource {
    First,
    Second,
    Itself,
}

#[derive(Debug, Arbitrary)]
enum Change {
    Bit(u16, u8),
    Bytes(u16, [u8; 32]),
    /// Adds a multiple of the generator to a hint.
    Shift(u16, u8),
    /// Adds a multiple of the generator to one hint and subtracts it from another.
    Balanced(u16, u16, u8),
    Swap(u16, u16),
    Remove(u16),
    Double(u16),
    Character(u16, char),
}

impl HintInput {
    fn text(&self, ballot: &[u8]) -> String {
        let (source, changes) = match self {
            Self::Text(text) => return text.clone(),
            Self::Changed { source, changes } => (source, changes),
        };

        let honest = match source {
            HintSource::First => Hints::of_ballot(&parts().election, &parts().ballots[0]),
            HintSource::Second => Hints::of_ballot(&parts().election, &parts().ballots[1]),
            HintSource::Itself => Hints::of_ballot(&parts().election, ballot),
        };
        let Ok(honest) = honest else { return String::new() };

        let mut points = decode(&honest.to_text());
        let mut characters = Vec::new();
        for change in changes.iter().take(6) {
            let count = points.len();
            if count == 0 {
                break;
            }

            let at = |index: &u16| usize::from(*index) % count;
            match change {
                Change::Bit(index, bit) => {
                    points[at(index)][usize::from(*bit) / 8] ^= 1 << (bit % 8)
                }
                Change::Bytes(index, bytes) => points[at(index)] = *bytes,
                Change::Shift(index, times) => {
                    shift(&mut points[at(index)], Scalar::from(u64::from(*times)))
                }
                Change::Balanced(a, b, times) => {
                    shift(&mut points[at(a)], Scalar::from(u64::from(*times)));
                    shift(&mut points[at(b)], -Scalar::from(u64::from(*times)));
                }
                Change::Swap(a, b) => points.swap(at(a), at(b)),
                Change::Remove(index) => drop(points.remove(at(index))),
                Change::Double(index) => points.insert(at(index), points[at(index)]),
                Change::Character(index, character) => characters.push((*index, *character)),
            }
        }

        let mut text: Vec<char> = encode(&points).chars().collect();
        for (index, character) in characters {
            let count = text.len();
            if let Some(place) = text.get_mut(usize::from(index) % count.max(1)) {
                *place = character;
            }
        }
        text.into_iter().collect()
    }
}

fn shift(hint: &mut [u8; 32], by: Scalar) {
    if let Ok(point) = Encoding::from_bytes(*hint).decode() {
        *hint = *(point + Point::generator_times(&by)).encode().as_bytes();
    }
}

const ALPHABET: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

/// Encodes Base64 independently of the library, so that a bug in its encoder cannot go unnoticed.
fn encode(points: &[[u8; 32]]) -> String {
    let bytes = points.concat();
    let mut text = String::new();
    for chunk in bytes.chunks(3) {
        let number =
            (0..3).fold(0_u32, |n, i| n << 8 | u32::from(chunk.get(i).copied().unwrap_or(0)));
        for i in 0..4_usize {
            let digit = usize::try_from(number >> (18 - 6 * i) & 63).unwrap();
            text.push(if i <= chunk.len() { char::from(ALPHABET[digit]) } else { '=' });
        }
    }
    text
}

fn decode(text: &str) -> Vec<[u8; 32]> {
    let digits: Vec<u32> = text
        .bytes()
        .filter_map(|b| ALPHABET.iter().position(|a| *a == b))
        .map(|d| u32::try_from(d).unwrap())
        .collect();

    let mut bytes = Vec::new();
    for chunk in digits.chunks(4) {
        let number = (0..4).fold(0_u32, |n, i| n << 6 | chunk.get(i).copied().unwrap_or(0));
        bytes.extend((0..chunk.len() - 1).map(|i| (number >> (16 - 8 * i) & 255) as u8));
    }
    bytes.chunks_exact(32).map(|hint| hint.try_into().unwrap()).collect()
}

fuzz_target!(|case: Case| {
    let submissions: Vec<(Vec<u8>, String)> = std::iter::once(&case.first)
        .chain(&case.second)
        .map(|submission| {
            let ballot = match &submission.ballot {
                BallotInput::First => parts().ballots[0].clone(),
                BallotInput::Second => parts().ballots[1].clone(),
                BallotInput::Spoiled(spoiled) => spoiled.bytes(),
            };
            let hints = submission.hints.text(&ballot);
            (ballot, hints)
        })
        .collect();
    let batch: Vec<HintedBallot<'_>> =
        submissions.iter().map(|(ballot, hints)| HintedBallot { ballot, hints }).collect();

    // Derive the batch weights from the whole input. As in production, the hints cannot be chosen
    // to suit the weights.
    let mut hasher = Sha256::new();
    submissions
        .iter()
        .for_each(|(ballot, hints)| hasher.update([ballot, hints.as_bytes()].concat()));
    let mut rng = ChaCha20Rng::from_seed(hasher.finalize().into());

    for (hinted, verdict) in batch.iter().zip(check_batch(
        &parts().election,
        &CredentialList::default(),
        &batch,
        &mut rng,
    )) {
        match (verdict.ballot, check(&parts().election, hinted.ballot)) {
            (Ok(hinted), Ok(compact)) => assert_eq!(hinted, compact),
            (Err(_), Err(_)) => {}
            (hinted, compact) => panic!("hinted {hinted:?}, compact {compact:?}"),
        }
    }
});
