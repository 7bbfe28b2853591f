//! Fuzzes `package.json`. Parsing must never panic, an accepted package must round-trip exactly,
//! and its questions must form a valid ballot.

#![no_main]

use std::sync::OnceLock;

use arbitrary::Arbitrary;
use libfuzzer_sys::fuzz_target;
use serde_json::Value;
use yepiao::election::jcs::to_jcs;
use yepiao::election::package::Agenda;
use yepiao::election::parameters::MAX_BALLOT;
use yepiao::election::serial::Serial;
use yepiao_fuzz::{Edit, Splice, edit, splice};

#[derive(Debug, Arbitrary)]
enum Case {
    Bytes(Vec<u8>),
    Spliced(bool, Vec<Splice>),
    Edited(bool, Vec<Edit>),
    Serial(String),
}

/// Returns the first test vector for the given package version.
fn good(is_version_2: bool) -> &'static str {
    static GOOD: OnceLock<[String; 2]> = OnceLock::new();
    let both = GOOD.get_or_init(|| {
        let first: Value =
            serde_json::from_str(include_str!("../../tests/vectors/package-v1.json")).unwrap();
        let second: Value =
            serde_json::from_str(include_str!("../../tests/vectors/package-v2.json")).unwrap();
        [&first[0], &second["valid"][0]]
            .map(|vector| vector["package"].as_str().unwrap().to_owned())
    });
    &both[usize::from(is_version_2)]
}

fuzz_target!(|case: Case| {
    let bytes = match &case {
        Case::Bytes(bytes) => bytes.clone(),
        Case::Spliced(is_version_2, splices) => {
            let mut bytes = good(*is_version_2).as_bytes().to_vec();
            splices.iter().take(4).for_each(|change| splice(&mut bytes, change));
            bytes
        }
        Case::Edited(is_version_2, edits) => {
            let donor: Value = serde_json::from_str(good(*is_version_2)).unwrap();
            let mut value = donor.clone();
            edits.iter().take(4).for_each(|change| edit(&mut value, &donor, change));
            // Serialise canonically so that the input gets past the parser.
            to_jcs(&value).unwrap_or_default()
        }
        Case::Serial(text) => {
            if let Ok(serial) = Serial::parse(text) {
                assert_eq!(serial.to_string().parse(), Ok(serial));
                assert_eq!(Serial::parse(&serial.grouped()), Ok(serial));
            }
            return;
        }
    };

    let Ok(package) = Agenda::parse(&bytes) else { return };
    assert_eq!(package.to_bytes().unwrap(), bytes);

    let questions = package.questions();
    let size: u64 = questions
        .iter()
        .map(|q| u64::try_from(q.ciphertexts()).unwrap() + q.overall_branches())
        .sum();
    assert!(!questions.is_empty() && size <= MAX_BALLOT);

    for question in &questions {
        assert!(1 <= question.min && question.min <= question.max);
        assert!(usize::try_from(question.max).unwrap() <= question.answers.len());

        let mut answers = question.answers.clone();
        answers.sort();
        answers.dedup();
        assert_eq!(answers.len(), question.answers.len(), "two answers that read the same");
    }
});
