//! Generates `tests/vectors/custody-v1.json`, which contains a trustee's closing messages
//! (protocol.md Part I sections 7 and 8) and a credential authority's input and output (section
//! 11). `nonces` lists the scalars in the order they are drawn.
//!
//! `YEPIAO_VECTORS=write cargo test --test election vectors_custody::` regenerates it. Any change
//! is a protocol change.

use std::path::Path;

use chacha20::ChaCha20Rng;
use rand_core::{Rng as _, SeedableRng as _};
use serde_json::{Value, json};
use yepiao::crypto::elgamal::Ciphertext;
use yepiao::crypto::group::{Scalar, SecretBase};
use yepiao::crypto::hash::Digest;
use yepiao::election::log::closing::{Closing, Statement};
use yepiao::election::log::opening::Opening;
use yepiao::election::parameters::{Election, Parameters, Question};
use yepiao::election::participants::custody::{Contribution, Custody, DecryptFault};
use yepiao::election::participants::registrar::{PrivateList, Voters};
use yepiao::election::record::{RecordFormat, ToDecrypt};
use yepiao::election::trustees::Trustees;
use yepiao::election::{jcs, json};

fn rng(role: &str) -> ChaCha20Rng {
    ChaCha20Rng::from_seed(Digest::of(format!("yepiao/custody-v1/{role}").as_bytes()).0)
}

/// The scalars that a generator gives, in order.
fn nonces(role: &str, count: usize) -> Vec<String> {
    let mut rng = rng(role);
    let mut next = || {
        let mut bytes = [0; 64];
        rng.fill_bytes(&mut bytes);
        Scalar::from_wide_bytes(&mut bytes).to_string()
    };
    (0..count).map(|_| next()).collect()
}

fn file(name: &str) -> Value {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/vectors").join(name);
    serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap()
}

/// Builds a poll with one proposal, one trustee and two tallies to decrypt.
fn poll(custody: &Custody) -> ToDecrypt {
    let item = custody.single_item(&mut rng("proof of knowledge")).unwrap();
    let trustees_json = json::to_canonical(&[item]).unwrap();
    let (trustees, faults) = Trustees::parse(&trustees_json);
    assert_eq!(faults, []);
    let y = trustees.joint_key().unwrap();

    let question = Question {
        answers: ["同意", "反对", "弃权"].map(str::to_owned).to_vec(),
        blank: None,
        min: 1,
        max: 1,
        question: "事项".into(),
    };
    let parameters = Parameters {
        version: 1,
        description: String::new(),
        name: "业主大会".into(),
        group: "Ed25519".into(),
        public_key: y.encode(),
        questions: vec![question],
        uuid: "2u7ms3ENMoqM4QLuhWD1Ac".into(),
        administrator: None,
        credential_authority: None,
        language: None,
    };
    let election = Election::parse(&json::to_canonical(&parameters).unwrap()).unwrap();

    let base = SecretBase::new(&y);
    let sum = |numbers: [u64; 3]| {
        let encrypt = |m: u64| Ciphertext::encrypt(&base, &Scalar::from(m + 815), &Scalar::from(m));
        vec![numbers.map(encrypt).to_vec()]
    };
    let [root, people, area] = ["root", "people", "area"].map(|text| Digest::of(text.as_bytes()));
    let statement = Statement { phi: election.phi().to_owned(), size: 12, root, people, area };
    // Any opening will do, because this test does not use its keys.
    let opening =
        Opening::parse(file("log-v1.json")["opening"]["text"].as_str().unwrap().as_bytes())
            .unwrap();
    let tallies = [sum([3, 1, 0]), sum([26_700, 8_900, 0])];
    ToDecrypt {
        format: RecordFormat::Single,
        opening,
        election,
        trustees,
        trustees_json,
        statement,
        tallies,
        closing: None,
    }
}

#[test]
fn trustee_and_registrar_messages_match_the_vectors() {
    let mut custody = Custody::single("网格员", &mut rng("x"));
    let to_decrypt = poll(&custody);
    assert_eq!(custody.sign(&to_decrypt, &mut rng("sign")), Err(DecryptFault::NotLocked));
    assert_eq!(custody.lock(&to_decrypt.statement), Ok(true));
    let signed = custody.sign(&to_decrypt, &mut rng("sign")).unwrap();

    let none = Closing::new(&to_decrypt.statement, Vec::new());
    assert!(matches!(
        custody.decrypt(&to_decrypt, &none, &mut rng("decrypt")),
        Err(DecryptFault::Closing(_))
    ));

    let closing = Closing::new(&to_decrypt.statement, vec![signed.signature.clone()]);
    let part = custody.decrypt(&to_decrypt, &closing, &mut rng("decrypt")).unwrap();
    // Decrypting again returns the same bytes, even with different randomness.
    assert_eq!(custody.decrypt(&to_decrypt, &closing, &mut rng("again")).unwrap(), part);

    let text = |bytes: Vec<u8>| String::from_utf8(bytes).unwrap();
    let tallies = to_decrypt.tallies.each_ref().map(|tally| {
        tally
            .iter()
            .map(|row| row.iter().map(Ciphertext::encode).collect::<Vec<_>>())
            .collect::<Vec<_>>()
    });
    let mut made = json!({
        "private_key": nonces("x", 1)[0],
        "trustees": text(to_decrypt.trustees_json.clone()),
        "phi": to_decrypt.election.phi(),
        "tallies": { "people": tallies[0], "area": tallies[1] },
        "statement": to_decrypt.statement.to_string(),
        "statement_digest": to_decrypt.statement.digest(),
        "statement_spoken": to_decrypt.statement.digest().spoken(),
        "signature": {
            "nonces": nonces("sign", 1),
            "file": text(json::to_canonical(&signed).unwrap())
        },
        "part": { "nonces": nonces("decrypt", 7), "file": text(part.clone()) },
    });

    // The partial decryption verifies, and modified ones do not.
    let parsed = Contribution::parse(&part).unwrap();
    assert_eq!(parsed.check(&to_decrypt), Ok(()));

    let mut other = poll(&custody);
    other.statement.size += 1;
    assert_eq!(parsed.check(&other), Err(DecryptFault::OtherStatement));

    let mut exchanged = parsed.clone();
    std::mem::swap(&mut exchanged.people, &mut exchanged.area);
    assert!(matches!(
        exchanged.check(&to_decrypt),
        Err(DecryptFault::Share(_) | DecryptFault::Strong(_))
    ));

    let mut weak = parsed.clone();
    weak.strong.proof.response = Scalar::ONE;
    assert!(matches!(weak.check(&to_decrypt), Err(DecryptFault::Strong(_))));

    let mut stranger = parsed;
    stranger.owner = 2;
    assert_eq!(stranger.check(&to_decrypt), Err(DecryptFault::NotATrustee));

    let voters = json!({
        "format": "yepiao/voters/v1",
        "uuid": "2u7ms3ENMoqM4QLuhWD1Ac",
        "voters": [
            { "name": "王**", "room": "7 号楼 1 单元 101", "serial": file("serial-v1.json")["valid"][0], "voter": "v1",
              "weight": { "area": 8950, "people": 1 } },
            { "name": "李**", "room": "7 号楼 1 单元 102", "serial": file("serial-v1.json")["valid"][1], "voter": "v2",
              "weight": { "area": 12050, "people": 1 } },
        ],
        "weborigin": "https://vote.example.cn",
    });
    let voters = jcs::to_jcs(&voters).unwrap();
    let list = PrivateList::make(&Voters::parse(&voters).unwrap(), &mut rng("credentials"));
    made["authority"] = json!({
        "voters": text(voters),
        "private_list": text(list.to_json().unwrap().to_vec()),
        "points": text(list.points().unwrap().to_bytes().unwrap()),
        "slips": list.slips().as_str(),
    });

    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/vectors/custody-v1.json");
    let text = format!("{}\n", serde_json::to_string_pretty(&made).unwrap());
    if std::env::var("YEPIAO_VECTORS").is_ok_and(|value| value == "write") {
        std::fs::write(path, text).unwrap();
    } else {
        assert_eq!(std::fs::read_to_string(path).unwrap(), text, "custody-v1.json has changed");
    }
}
