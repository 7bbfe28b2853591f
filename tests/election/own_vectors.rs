//! Generates our own vectors, `tests/vectors/ballot-seed-v1.json` and `hints-v1.json`, compares
//! them with the files, and checks them against the ballots. `tests/vectors/README.md` describes
//! their fields.
//!
//! `YEPIAO_VECTORS=write cargo test --test election own_vectors::` regenerates the files. If they
//! change, ballots from older clients can no longer be checked against their seed. Such a change
//! requires a new version in the domain tag.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use chacha20::ChaCha20Rng;
use rand_core::SeedableRng as _;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use yepiao::crypto::elgamal::Ciphertext;
use yepiao::crypto::group::{Encoding, Point, Scalar};
use yepiao::crypto::hash::Digest;
use yepiao::crypto::proof::{Proof, commitments};
use yepiao::crypto::seed::Seed;
use yepiao::crypto::signature;
use yepiao::election::ballot::check::check;
use yepiao::election::ballot::hints::{HintedBallot, Hints, check_batch};
use yepiao::election::ballot::make::{Sealer, Selection};
use yepiao::election::ballot::{Answer, Ballot, tracker};
use yepiao::election::credential::CredentialList;
use yepiao::election::credential::PrivateCredential;
use yepiao::election::json::to_canonical;
use yepiao::election::parameters::{Election, Parameters, Question};
use zeroize::Zeroizing;

#[derive(Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Seeds {
    scalars: Vec<Derived>,
    ballots: Vec<Sealed>,
}

/// A scalar derived directly from a seed.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Derived {
    seed: String,
    info: String,
    scalar: String,
}

#[derive(Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Sealed {
    name: String,
    election: String,
    phi: String,
    election_private_key: String,
    private_credential: String,
    credential_secret: String,
    credential: String,
    seed: String,
    /// One entry per question, which is null for a blank vote or has a 0 or 1 for each answer.
    selections: Vec<Option<Vec<u8>>>,
    /// Every scalar used to make the ballot. Omitted for the large ballot.
    #[serde(skip_serializing_if = "Option::is_none")]
    randomness: Option<Vec<UsedScalar>>,
    /// Omitted for the large ballot, where the hash is enough.
    #[serde(skip_serializing_if = "Option::is_none")]
    unsigned: Option<String>,
    hash: String,
    signature_w: String,
    signature: ProofText,
    tracker: String,
}

#[derive(Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct UsedScalar {
    info: String,
    scalar: String,
}

#[derive(Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct ProofText {
    challenge: String,
    response: String,
}

#[derive(Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct HintVectors {
    election: String,
    ballot: String,
    /// 1/8 mod q.
    eighth: String,
    /// The points in the order of their hints.
    points: Vec<String>,
    count: usize,
    hints: String,
    right: Vec<ValidHints>,
    wrong: Vec<InvalidHints>,
}

#[derive(Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct ValidHints {
    name: String,
    hints: String,
}

#[derive(Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct InvalidHints {
    name: String,
    hints: String,
    fault: String,
}

fn question(text: &str, answers: &[&str], blank: Option<bool>, min: u32, max: u32) -> Question {
    Question {
        answers: answers.iter().map(|a| (*a).to_owned()).collect(),
        blank,
        min,
        max,
        question: text.to_owned(),
    }
}

const PRIVATE_KEY: u64 = 4711;

fn election(questions: Vec<Question>) -> (String, Election) {
    let parameters = Parameters {
        version: 1,
        // Every character that JSON can write in two ways.
        description: "湖光小区 \"首届\"\\业委会/选举\n\r\t\u{8}\u{c}\u{1}\u{7f}\u{a0}\u{2028}🏠"
            .into(),
        name: "业主大会".into(),
        group: "Ed25519".into(),
        public_key: Point::generator_times(&Scalar::from(PRIVATE_KEY)).encode(),
        questions,
        uuid: "2u7ms3ENMoqM4QLuhWD1Ac".into(),
        administrator: Some("筹备组".into()),
        credential_authority: Some(format!("yepiao/opening/v1:{}", Digest::of(b"opening"))),
        language: None,
    };
    let text = String::from_utf8(to_canonical(&parameters).unwrap()).unwrap();
    let election = Election::parse(text.as_bytes()).unwrap();
    (text, election)
}

fn seed(number: u8) -> [u8; 32] {
    Digest::of(format!("yepiao test vector {number}").as_bytes()).0
}

fn seal(
    name: &str,
    number: u8,
    questions: Vec<Question>,
    selections: &[Option<Vec<u8>>],
    whole: bool,
) -> (Sealed, String) {
    let (text, election) = election(questions);
    let private = PrivateCredential::random(&mut ChaCha20Rng::from_seed(seed(100 + number)));
    let secret = private.secret(&election.parameters().uuid);
    let point = Point::generator_times(&secret);

    let chosen = |selection: &Option<Vec<u8>>| {
        selection.as_ref().map_or(Selection::Blank, |marks| {
            Selection::Answers(marks.iter().map(|mark| *mark == 1).collect())
        })
    };
    let chosen: Vec<Selection> = selections.iter().map(chosen).collect();
    let sealed = Sealer::new(&election).seal(&point, &chosen, Seed::new(seed(number))).unwrap();
    let unsigned = String::from_utf8(to_canonical(&sealed.unsigned()).unwrap()).unwrap();
    let hash = sealed.unsigned().hash().unwrap();

    // Production code always draws a fresh nonce w. The vector needs a fixed one.
    let w = Zeroizing::new(Scalar::from_wide_bytes(&mut [number; 64]));
    let proof = signature::sign(&secret, &format!("sig|{hash}|"), &w);
    let signed = format!(
        r#"{{"hash":"{hash}","proof":{}}}"#,
        String::from_utf8(to_canonical(&proof).unwrap()).unwrap()
    );
    let ballot = format!(r#"{},"signature":{signed}}}"#, unsigned.strip_suffix('}').unwrap());
    check(&election, ballot.as_bytes()).unwrap();

    let scope = format!("yepiao/ballot/v1|{}|{}", election.phi(), point.encode());
    let randomness =
        whole.then(|| randomness(&scope, &Seed::new(seed(number)), &election, selections));
    let sealed = Sealed {
        name: name.into(),
        phi: election.phi().into(),
        election: text,
        election_private_key: PRIVATE_KEY.to_string(),
        private_credential: private.expose().into(),
        credential_secret: secret.to_string(),
        credential: point.encode().to_string(),
        seed: hex::encode(seed(number)),
        selections: selections.to_vec(),
        randomness,
        unsigned: whole.then_some(unsigned),
        hash,
        signature_w: w.to_string(),
        signature: ProofText {
            challenge: proof.challenge.to_string(),
            response: proof.response.to_string(),
        },
        tracker: tracker(ballot.as_bytes()),
    };
    (sealed, ballot)
}

fn to_usize(number: u32) -> usize {
    usize::try_from(number).unwrap()
}

/// A proof's kind, answer index, number of branches and true branch.
type Shape = (&'static str, usize, usize, usize);

fn shapes(asked: &Question, selection: Option<&Vec<u8>>) -> Vec<Shape> {
    let blank = usize::from(asked.allows_blank());
    let mut plain = vec![usize::from(selection.is_none()); blank];
    plain.extend(selection.map_or(vec![0; asked.answers.len()], |marks| {
        marks.iter().map(|m| usize::from(*m)).collect()
    }));

    let mut shapes: Vec<Shape> =
        plain.iter().enumerate().map(|(i, m)| ("individual", i, 2, *m)).collect();
    let chosen: usize = plain.iter().skip(blank).sum();
    let true_branch = if selection.is_none() { 0 } else { chosen - to_usize(asked.min) + blank };
    shapes.push(("overall", 0, to_usize(asked.max - asked.min) + 1 + blank, true_branch));
    if asked.allows_blank() {
        shapes.push(("blank", 0, 2, usize::from(selection.is_none())));
    }
    shapes
}

/// Lists a ballot's random scalars: r for each ciphertext, w for each true branch, and c and t for
/// the other branches.
fn randomness(
    scope: &str,
    seed: &Seed,
    election: &Election,
    selections: &[Option<Vec<u8>>],
) -> Vec<UsedScalar> {
    let mut infos = Vec::new();
    for (q, (asked, selection)) in
        election.parameters().questions.iter().zip(selections).enumerate()
    {
        infos.extend((0..asked.ciphertexts()).map(|i| format!("{scope}|{q}|{i}|r|0")));
        for (kind, answer, branches, true_branch) in shapes(asked, selection.as_ref()) {
            for branch in 0..branches {
                let roles: &[_] = if branch == true_branch { &["w"] } else { &["c", "t"] };
                infos.extend(
                    roles.iter().map(|role| format!("{scope}|{q}|{answer}|{kind}-{role}|{branch}")),
                );
            }
        }
    }
    infos
        .into_iter()
        .map(|info| UsedScalar { scalar: seed.scalar(&info).to_string(), info })
        .collect()
}

fn ballots() -> Vec<(Sealed, String)> {
    let committee =
        || question("选举业主委员会委员（最多两人）", &["甲", "乙", "丙"], Some(true), 1, 2);
    let optional = || question("Q", &["A", "B"], None, 0, 1);
    let matter = || question("是否续聘物业公司", &["同意", "反对", "弃权"], None, 1, 1);
    let reference = || {
        let names = ["1", "2", "3", "4", "5", "6", "7", "8", "9"];
        let matter = || question("Q", &["同意", "反对", "弃权"], None, 1, 1);
        vec![question("Q", &names, Some(true), 1, 5), matter(), matter(), matter()]
    };
    let one_of_three = || Some(vec![0, 1, 0]);

    vec![
        seal("blank allowed, blank chosen", 1, vec![committee()], &[None], true),
        seal(
            "blank allowed, two of three chosen",
            2,
            vec![committee()],
            &[Some(vec![1, 0, 1])],
            true,
        ),
        seal("no blank, min 0, none chosen", 3, vec![optional()], &[Some(vec![0, 0])], true),
        seal("no blank, min 0, one chosen", 4, vec![optional()], &[Some(vec![0, 1])], true),
        seal("no blank, min 1, the second chosen", 5, vec![matter()], &[one_of_three()], true),
        seal(
            "two questions",
            6,
            vec![matter(), committee()],
            &[Some(vec![1, 0, 0]), Some(vec![0, 0, 1])],
            true,
        ),
        seal(
            "the reference ballot, 19 ciphertexts",
            7,
            reference(),
            &[
                Some(vec![1, 1, 0, 0, 1, 0, 0, 0, 1]),
                one_of_three(),
                Some(vec![1, 0, 0]),
                Some(vec![0, 0, 1]),
            ],
            false,
        ),
    ]
}

fn seeds() -> Seeds {
    let derive = |bytes: [u8; 32], info: &str| {
        let scalar = Seed::new(bytes).scalar(info).to_string();
        Derived { seed: hex::encode(bytes), info: info.into(), scalar }
    };
    let scalars = vec![
        derive([0; 32], ""),
        derive([0xff; 32], "yepiao/ballot/v1"),
        derive(seed(0), "yepiao/ballot/v1|业票|0|0|r|0"),
        derive(seed(0), "yepiao/ballot/v1|业票|0|0|r|1"),
    ];
    Seeds { scalars, ballots: ballots().into_iter().map(|(sealed, _)| sealed).collect() }
}

/// Compares the value with the vector file, first rewriting the file if `YEPIAO_VECTORS=write`.
fn check_or_write<T: Serialize + DeserializeOwned + PartialEq>(name: &str, made: &T) {
    let path = format!("{}/tests/vectors/{name}", env!("CARGO_MANIFEST_DIR"));
    let text = serde_json::to_string_pretty(made).unwrap() + "\n";
    if std::env::var_os("YEPIAO_VECTORS").is_some_and(|value| value == "write") {
        std::fs::write(&path, &text).unwrap();
    }

    let file = std::fs::read_to_string(&path).unwrap();
    // Report only the line number, because the values are too long to print.
    let differs = file.lines().zip(text.lines()).zip(1..).find(|((file, made), _)| file != made);
    assert!(differs.is_none(), "{name}: line {} is not what is made", differs.unwrap().1);
    assert!(file == text, "{name}: one ends before the other");
    assert!(serde_json::from_str::<T>(&file).unwrap() == *made, "{name}: is not read back");
}

#[test]
fn seeds_reproduce_the_ballot_vectors() {
    check_or_write("ballot-seed-v1.json", &seeds());
}

/// Without this check, two implementations could agree on the same mistake.
#[test]
fn each_named_scalar_is_used_in_its_documented_position() {
    let mut roles = std::collections::BTreeSet::new();
    for (sealed, ballot) in ballots() {
        let Some(used) = sealed.randomness else { continue };
        let ballot = Ballot::parse(ballot.as_bytes()).unwrap();
        let election = Election::parse(sealed.election.as_bytes()).unwrap();
        let mut responses = 0;
        for UsedScalar { info, scalar } in used {
            let scalar: Scalar = scalar.parse().unwrap();
            let parts: Vec<&str> = info.split('|').collect();
            let [_, _, _, question, answer, role, branch] = parts.as_slice() else {
                panic!("{info}")
            };
            let [question, answer, branch] =
                [question, answer, branch].map(|number| number.parse::<usize>().unwrap());
            let given = &ballot.answers[question];
            roles.insert((*role).to_owned());

            if *role == "r" {
                assert_eq!(
                    given.choices[answer].alpha,
                    Point::generator_times(&scalar).encode(),
                    "{info}"
                );
                continue;
            }

            let (kind, role) = role.split_once('-').unwrap();
            let asked = &election.parameters().questions[question];
            let (proof, claimed) = branch_of(given, asked, kind, answer, branch);
            match role {
                "c" => assert!(proof.challenge == scalar, "{info}"),
                "t" => assert!(proof.response == scalar, "{info}"),
                "w" => {
                    let y = election.public_key();
                    let [a, b] = commitments(y, &claimed, &proof);
                    assert_eq!(
                        [a, b],
                        [Point::generator_times(&scalar), y.point().times(&scalar)],
                        "{info}"
                    );
                }
                other => panic!("{other}"),
            }
            responses += usize::from(role != "c");
        }

        // Each branch has one t or one w.
        let branches = |a: &Answer| {
            a.individual_proofs.concat().len()
                + a.overall_proof.len()
                + a.blank_proof.as_ref().map_or(0, Vec::len)
        };
        assert_eq!(
            responses,
            ballot.answers.iter().map(branches).sum::<usize>(),
            "{}",
            sealed.name
        );
    }
    assert_eq!(roles.len(), 1 + 3 * 3);
}

/// A branch's proof, and the ciphertext that it claims to encrypt 0.
fn branch_of(
    given: &Answer,
    asked: &Question,
    kind: &str,
    answer: usize,
    branch: usize,
) -> (Proof, Ciphertext) {
    let choices: Vec<Ciphertext> =
        given.choices.iter().map(|choice| choice.decode().unwrap()).collect();
    let blank = usize::from(asked.allows_blank());
    let sum = choices.iter().skip(blank).copied().sum::<Ciphertext>();

    let (proof, ciphertext, value) = match kind {
        "individual" => (given.individual_proofs[answer][branch], choices[answer], branch),
        "overall" if branch < blank => (given.overall_proof[branch], choices[0], 1),
        "overall" => (given.overall_proof[branch], sum, to_usize(asked.min) + branch - blank),
        "blank" if branch == 0 => (given.blank_proof.as_ref().unwrap()[0], choices[0], 0),
        "blank" => (given.blank_proof.as_ref().unwrap()[branch], sum, 0),
        other => panic!("{other}"),
    };

    let shift = Point::generator_times(&Scalar::from(u64::try_from(value).unwrap()));
    (proof, Ciphertext { alpha: ciphertext.alpha, beta: ciphertext.beta - shift })
}

/// Decodes hints into 32-byte values.
fn decode_hints(hints: &str) -> Vec<[u8; 32]> {
    STANDARD.decode(hints).unwrap().as_chunks().0.to_vec()
}

fn encode_hints(hints: &[[u8; 32]]) -> String {
    STANDARD.encode(hints.concat())
}

/// Adds the point of order 2. Since (x, y) + (0, −1) = (−x, −y), this negates y mod p and flips the
/// sign bit.
fn plus_order_2(mut bytes: [u8; 32]) -> [u8; 32] {
    let sign = bytes[31] & 0x80 ^ 0x80;
    bytes[31] &= 0x7f;
    let mut borrow = 0;
    for (i, byte) in bytes.iter_mut().enumerate() {
        let p = [0xff, 0xed, 0x7f][usize::from(i == 0) + 2 * usize::from(i == 31)];
        let difference: i32 = p - i32::from(*byte) - borrow;
        borrow = i32::from(difference < 0);
        *byte = u8::try_from(difference & 0xff).unwrap();
    }
    bytes[31] |= sign;
    bytes
}

fn hint_vectors() -> HintVectors {
    let asked = question("Q", &["A", "B"], Some(true), 1, 1);
    let (sealed, ballot) = seal("", 8, vec![asked], &[Some(vec![0, 1])], true);
    let election = Election::parse(sealed.election.as_bytes()).unwrap();
    let hints = Hints::of_ballot(&election, ballot.as_bytes()).unwrap().to_text();
    let good = decode_hints(&hints);
    let changed = |change: &dyn Fn(&mut Vec<[u8; 32]>)| {
        let mut all = good.clone();
        change(&mut all);
        encode_hints(&all)
    };

    let eight = Scalar::from(8);
    let points: Vec<Point> =
        good.iter().map(|h| Encoding::from_bytes(*h).decode().unwrap().times(&eight)).collect();
    // Find the smallest y coordinate that is not on the curve.
    let off_curve = (2_u8..).map(|y| [[y].as_slice(), &[0; 31]].concat()).find_map(|bytes| {
        let bytes: [u8; 32] = bytes.try_into().unwrap();
        Encoding::from_bytes(bytes).decode_times_eight().is_err().then_some(bytes)
    });

    let right = vec![
        ("the honest hints", hints.clone()),
        (
            "a point of order 2 added to the first: eight times it is gone",
            changed(&|all| all[0] = plus_order_2(all[0])),
        ),
        ("the same with a commitment", changed(&|all| all[9] = plus_order_2(all[9]))),
    ];

    let wrong = vec![
        ("empty", String::new()),
        ("the last is missing", changed(&|all| all.truncate(25))),
        ("one too many", changed(&|all| all.push(all[0]))),
        ("a byte is missing", STANDARD.encode(&good.concat()[1..])),
        ("without padding", hints.trim_end_matches('=').to_owned()),
        ("with the alphabet for URLs", hints.replace('+', "-").replace('/', "_")),
        ("with a line break", format!("{hints}\n")),
        ("hexadecimal", hex::encode(good.concat())),
        (
            "alpha itself instead of its eighth",
            changed(&|all| all[0] = *points[0].encode().as_bytes()),
        ),
        ("alpha and beta exchanged", changed(&|all| all.swap(2, 3))),
        ("a ciphertext's hint is no point", changed(&|all| all[1] = off_curve.unwrap())),
        ("a commitment's hint is no point", changed(&|all| all[8] = off_curve.unwrap())),
        ("the commitments of two branches exchanged", changed(&|all| all.swap(6, 8))),
        (
            "a commitment is the identity",
            changed(&|all| all[25] = *Point::identity().encode().as_bytes()),
        ),
    ];

    let wrong = wrong.into_iter().map(|(name, hints)| {
        let fault = verdict(&election, &ballot, &hints).unwrap_err();
        InvalidHints { name: name.into(), hints, fault }
    });
    HintVectors {
        ballot: ballot.clone(),
        eighth: eight.invert().unwrap().to_string(),
        points: points.iter().map(|point| point.encode().to_string()).collect(),
        count: good.len(),
        hints,
        right: right
            .into_iter()
            .map(|(name, hints)| ValidHints { name: name.into(), hints })
            .collect(),
        wrong: wrong.collect(),
        election: sealed.election,
    }
}

/// Returns the result of checking the hints. The ballot must be accepted either way.
fn verdict(election: &Election, ballot: &str, hints: &str) -> Result<(), String> {
    let batch = [HintedBallot { ballot: ballot.as_bytes(), hints }];
    let verdicts = check_batch(
        election,
        &CredentialList::default(),
        &batch,
        &mut ChaCha20Rng::from_seed([9; 32]),
    );
    assert!(verdicts[0].ballot.is_ok());
    verdicts[0].hints.map_err(|fault| fault.to_string())
}

#[test]
fn hints_match_the_vectors() {
    check_or_write("hints-v1.json", &hint_vectors());
}

/// Recomputes the vector's hints from the ballot.
#[test]
fn hints_are_the_points_divided_by_eight_in_the_specified_order() {
    let vectors = hint_vectors();
    let election = Election::parse(vectors.election.as_bytes()).unwrap();
    let ballot = Ballot::parse(vectors.ballot.as_bytes()).unwrap();
    let answer = &ballot.answers[0];
    let asked = &election.parameters().questions[0];

    let mut expected: Vec<String> =
        answer.choices.iter().flat_map(|c| [c.alpha.to_string(), c.beta.to_string()]).collect();
    // Append the commitments A and B of each branch.
    let kinds = [
        ("individual", answer.choices.len(), 2),
        ("overall", 1, answer.overall_proof.len()),
        ("blank", 1, 2),
    ];
    for (kind, answers, branches) in kinds {
        for (i, branch) in (0..answers).flat_map(|i| (0..branches).map(move |branch| (i, branch))) {
            let (proof, claimed) = branch_of(answer, asked, kind, i, branch);
            expected.extend(
                commitments(election.public_key(), &claimed, &proof)
                    .map(|point| point.encode().to_string()),
            );
        }
    }
    assert_eq!(expected, vectors.points);
    assert_eq!(vectors.count, 26);

    let eighth: Scalar = vectors.eighth.parse().unwrap();
    let eighths = vectors
        .points
        .iter()
        .map(|point| point.parse::<Encoding>().unwrap().decode().unwrap().times(&eighth));
    let bytes: Vec<[u8; 32]> = eighths.map(|point| *point.encode().as_bytes()).collect();
    assert_eq!(encode_hints(&bytes), vectors.hints);

    for ValidHints { name, hints } in &vectors.right {
        assert_eq!(verdict(&election, &vectors.ballot, hints), Ok(()), "{name}");
    }

    let faults: Vec<&str> = vectors.wrong.iter().map(|wrong| wrong.fault.as_str()).collect();
    let text = "expected 32-byte strings in base64";
    let point = |index: usize| format!("hint {index} is not a point");
    let other = "the hints do not match the ciphertexts";
    let fit = "the hints do not match the proofs";
    // Hexadecimal text is also valid base64, and decodes to 39 hints.
    let count = |found: usize| format!("{found} instead of 26 hints");
    assert_eq!(
        faults,
        [
            &count(0),
            &count(25),
            &count(27),
            text,
            text,
            text,
            text,
            &count(39),
            other,
            other,
            &point(1),
            &point(8),
            fit,
            fit
        ]
    );
}
