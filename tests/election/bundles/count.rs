//! Tests tampering with the two archives, the trustees' proofs, the outcome and the certificate.

use chacha20::ChaCha20Rng;
use yepiao::crypto::elgamal::Ciphertext;
use yepiao::crypto::group::{Encoding, Point, Scalar};
use yepiao::crypto::hash::Digest;
use yepiao::crypto::proof::Proof;
use yepiao::election::ballot::check::check;
use yepiao::election::certificate::DecisionItem;
use yepiao::election::log::closing::{Closing, Statement};
use yepiao::election::log::leaf::Entry;
use yepiao::election::record::files;
use yepiao::election::tally::PartialDecryption;

use crate::bundles::scenario::{Scenario, closing};
use crate::bundles::world::{Decryptors, Setup, World, key, rng};
use crate::weak_proof::{Prepared, ballot_with};

#[test]
fn rejects_mismatched_people_and_area_archives() {
    let world = World::new();
    let missing = Scenario {
        counted: [vec![0, 1, 2, 3, 4, 6], vec![0, 1, 2, 3, 4]],
        ..Scenario::honest(&world)
    };
    assert_eq!(missing.build().failed_checks(), ["pair", "rebuilt", "outcome", "certificate"]);

    let order = Scenario {
        counted: [vec![0, 1, 2, 3, 4, 6], vec![1, 0, 2, 3, 4, 6]],
        ..Scenario::honest(&world)
    };
    assert_eq!(order.build().failed_checks(), ["pair", "rebuilt"]);
}

#[test]
fn rejects_archives_from_different_polls() {
    let world = World::new();
    let other = World::with(Setup { decryptors: Decryptors::One, ..Setup::default() });
    let area = Scenario::honest(&other).build().files[files::AREA].clone();
    let failed_checks =
        Scenario::honest(&world).build().with(files::AREA, |bytes| *bytes = area).failed_checks();
    assert!(failed_checks.contains(&"pair".to_owned()), "{failed_checks:?}");
}

#[test]
fn rejects_missing_or_mismatched_strong_proof() {
    let world = World::new();
    let bundle = || Scenario::honest(&world).build();
    assert_eq!(bundle().without("strong/2.json").failed_checks(), ["strong"]);

    // A proof for a different tally, which omits voter 4's ballot.
    let other =
        Scenario { counted: [0, 1].map(|_| vec![0, 1, 2, 3, 6]), ..Scenario::honest(&world) }
            .build();
    let proof = other.files["strong/1.json"].clone();
    assert_eq!(bundle().with("strong/1.json", |bytes| *bytes = proof).failed_checks(), ["strong"]);

    // Another trustee's proof.
    let proof = bundle().files["strong/3.json"].clone();
    assert_eq!(bundle().with("strong/2.json", |bytes| *bytes = proof).failed_checks(), ["strong"]);

    // A proof from a trustee who published no partial decryption.
    let mut more = bundle();
    more.files.insert("strong/4.json".into(), more.files["strong/3.json"].clone());
    more.certify();
    assert_eq!(more.failed_checks(), ["strong"]);
}

#[test]
fn rejects_partial_decryption_present_in_only_one_archive() {
    let world = World::new();
    let bundle = Scenario::honest(&world).build();
    // Truncate `people.bel` before the partial decryptions, but leave `area.bel` complete.
    let ends =
        Scenario { until: crate::bundles::scenario::Until::Signed, ..Scenario::honest(&world) }
            .build()
            .files[files::PEOPLE]
            .clone();
    let failed_checks = bundle.with(files::PEOPLE, |bytes| *bytes = ends).failed_checks();
    assert!(
        failed_checks.contains(&"strong".to_owned()) && failed_checks.contains(&"pair".to_owned()),
        "{failed_checks:?}"
    );
}

/// A trustee fixes their proof commitments before the last ballot, and the last voter picks
/// matching randomness. All proofs in the archives then verify, although the result is false.
#[test]
fn strong_proof_detects_a_forged_decryption() {
    crate::keep::pin_record_name("count-the_weak_proof_forgery");

    let world = World::with(Setup { decryptors: Decryptors::One, ..Setup::default() });
    let mut scenario = Scenario::honest(&world);
    let phi = world.election.phi();
    let x = world.trustee_keys[0].1.clone();
    let key = Point::generator_times(&x);

    // Sum the counted ballots except the last one, which is voter 5's second.
    let mut partial_sums = vec![Ciphertext::zero(); 3];
    for at in [0, 1, 2, 3, 4] {
        let checked = check(&world.election, &scenario.cast[at]).unwrap();
        partial_sums.iter_mut().zip(&checked.choices[0]).for_each(|(sum, c)| *sum = *sum + *c);
    }

    let mut rng: ChaCha20Rng = rng("attack");
    let prepared: Vec<Prepared> =
        partial_sums.iter().map(|sum| Prepared::new(phi, &key, &sum.alpha, &mut rng)).collect();

    // Move three of the four online votes in favour to "against".
    let three = Scalar::from(3);
    let shift = [three, -three, Scalar::ZERO];
    let r = [0, 1, 2].map(|i| prepared[i].randomness(1, shift[i]));
    let (secret, credential) = &world.voters[5];
    scenario.cast[6] = ballot_with(
        &world.election,
        secret,
        credential,
        0,
        &r,
        crate::bundles::world::rng("last voter"),
    );
    let (_, Entry::Ballot { sha256, .. }) = &mut scenario.entries[8] else { panic!() };
    *sha256 = Digest::of(&scenario.cast[6]);

    let forger = x.clone();
    scenario.forge = Some(Box::new(move |people| {
        let (factors, proofs): (Vec<Point>, Vec<Proof>) = prepared
            .iter()
            .zip(&people[0])
            .map(|(prepared, sum)| prepared.forge(&forger, &sum.alpha))
            .unzip();
        PartialDecryption {
            decryption_factors: vec![Encoding::of_all(&factors)],
            decryption_proofs: vec![proofs],
        }
    }));

    let bundle = scenario.build();
    let audited = bundle.audit();
    // Only the strong proof detects the forgery.
    assert!(audited.report.archives.iter().all(yepiao::election::audit::Report::is_valid));
    assert_eq!(crate::bundles::scenario::failed_checks(&audited), ["strong"]);

    let outcome = audited.decision.unwrap();
    let [DecisionItem::Matter(matter)] = outcome.items.as_slice() else { panic!() };
    assert_eq!(
        [0, 1].map(|option| matter.options[option].electronic.people),
        [1, 4],
        "the truth is 4 and 1"
    );
}

#[test]
fn rejects_missing_or_mismatched_trustee_signatures() {
    let world = World::new();
    let bundle = || Scenario::honest(&world).build();
    let honest = Closing::parse(&bundle().files[files::CLOSING]).unwrap();
    let statement: Statement = honest.statement.parse().unwrap();
    let with = |closing: &Closing| {
        bundle().with(files::CLOSING, |bytes| *bytes = closing.to_bytes().unwrap()).failed_checks()
    };

    for other in [
        Statement { size: statement.size - 1, ..statement.clone() },
        Statement { root: Digest::of(b""), ..statement.clone() },
        Statement { people: statement.area, area: statement.people, ..statement.clone() },
        Statement { phi: Digest::of(b"").to_base64(), ..statement.clone() },
    ] {
        assert_eq!(with(&closing(&world, &other)), ["closing"]);
    }

    for gone in 0..3 {
        let mut fewer = honest.clone();
        fewer.signatures.remove(gone);
        assert_eq!(with(&fewer), ["closing"]);
    }

    let mut twice = honest.clone();
    twice.signatures[2] = twice.signatures[1].clone();
    assert_eq!(with(&twice), ["closing"]);
    assert_eq!(bundle().without(files::CLOSING).failed_checks(), ["files", "closing"]);
}

#[test]
fn rejects_wrong_outcome_despite_a_valid_signature() {
    crate::keep::pin_record_name("count-a_wrong_outcome_signed_with_the_true_key");

    let world = World::new();
    let with_certificate = |change: fn(&mut yepiao::election::certificate::Decision)| {
        let mut bundle = Scenario::honest(&world).build();
        change(bundle.certificate.as_mut().unwrap());
        bundle.certify();
        bundle.failed_checks()
    };
    let matter = |change: fn(&mut yepiao::election::certificate::MatterResult)| {
        let mut bundle = Scenario::honest(&world).build();
        let DecisionItem::Matter(matter) = &mut bundle.certificate.as_mut().unwrap().items[0]
        else {
            panic!()
        };
        change(matter);
        bundle.certify();
        bundle.failed_checks()
    };

    assert_eq!(matter(|matter| matter.options[0].both.people += 1), ["outcome"]);
    assert_eq!(
        matter(|matter| matter.sentences[1].zh = "是否同意选聘物业服务企业：未通过。".into()),
        ["outcome"]
    );
    assert_eq!(matter(|matter| drop(matter.sentences.pop())), ["outcome"]);
    assert_eq!(
        with_certificate(|certificate| certificate.participation.took_part.people -= 1),
        ["outcome"]
    );
    assert_eq!(with_certificate(|certificate| certificate.roll.parking_counts = true), ["outcome"]);
    assert_eq!(with_certificate(|certificate| certificate.items.clear()), ["outcome"]);
    assert_eq!(with_certificate(|certificate| certificate.checkpoint.size -= 1), ["certificate"]);
    assert_eq!(
        with_certificate(|certificate| certificate.uuid = "2u7ms3ENMoqM4QLuhWD1Ac".into()),
        ["certificate"]
    );
}

#[test]
fn rejects_certificate_for_different_files() {
    let world = World::new();
    let bundle = || Scenario::honest(&world).build();

    // The README is not evidence, so it is not certified and may be replaced.
    let mut readme = bundle();
    readme.files.insert(files::README_EN.into(), b"hello".to_vec());
    assert_eq!(readme.failed_checks(), Vec::<String>::new());

    // Change the annex's serial digests, which only the certificate protects.
    let mut annex = bundle();
    let bytes = annex.files.get_mut(files::CHANNELS).unwrap();
    let from = Digest::of_parts(&[
        &[9; 32],
        b"yepiao/serial/v1|",
        world.election.phi().as_bytes(),
        b"|",
        world.credential(0).to_string().as_bytes(),
    ]);
    let text = String::from_utf8(bytes.clone()).unwrap();
    let changed = text.replacen(&from.to_string(), &Digest::of(b"another slip").to_string(), 1);
    assert!(text != changed);
    *bytes = changed.into_bytes();
    assert_eq!(annex.failed_checks(), ["certificate"]);

    // A certificate signed with another key or for another purpose.
    let mut other = bundle();
    let certificate = other.certificate.clone().unwrap();
    other.files.insert(files::CERTIFICATE.into(), certificate.sign(&key(4)).unwrap());
    assert_eq!(other.failed_checks(), ["certificate"]);
    assert_eq!(bundle().without_certificate().failed_checks(), ["files", "outcome", "certificate"]);
}
