//! Key ceremonies using Yepiao, belenios-tool or a mix of both, and elections with the resulting
//! keys.
//!
//! Belenios 3.0 encrypts ceremony messages differently, so it cannot take part. Its archive format
//! is the same.

use std::fs::{self, File};
use std::path::Path;

use yepiao::crypto::group::{Encoding, Point};
use yepiao::crypto::hash::Digest;
use yepiao::crypto::seed::Seed;
use yepiao::election::archive::{Payload, Reader, Timestamp};
use yepiao::election::ballot::check::check;
use yepiao::election::ballot::make::{Sealer, Selection};
use yepiao::election::credential::{CredentialList, PrivateCredential};
use yepiao::election::json::{from_canonical, to_canonical};
use yepiao::election::pair::{Pair, PairFiles};
use yepiao::election::parameters::{Election, Parameters, Question};
use yepiao::election::participants::ceremony::{
    Certificates, Member, MemberSeed, Shape, SingleKey,
};
use yepiao::election::tally::{PartialDecryption, make_share};
use yepiao::election::trustees::{Item, Trustees};

use crate::interop::joint_key::Program::{self, Ours, Stock};
use crate::interop::joint_key::{Finished, ceremony, newer, rng, step, stock, strip_newline};
use crate::interop::samples::test_path;
use crate::interop::tool::{Release, Tool, independent_tool_agrees};

/// The numbers of the trustees who decrypt, and the program that each uses.
type Decrypting<'a> = &'a [(usize, Program)];

/// Runs an election with an individual trustee (number 1) and the joint key. The members in
/// `decrypting` each use their assigned program.
fn run_election(tool: &Tool, folder: &Path, finished: &Finished, decrypting: Decrypting<'_>) {
    let rng = &mut rng("election");
    let single = SingleKey::random(rng);
    let items = [Item::Single(single.public(rng)), Item::Pedersen(finished.joint.clone())];
    let trustees = to_canonical(&items).unwrap();

    let question = |text: &str, blank: bool| Question {
        answers: ["同意", "反对", "弃权"].map(str::to_owned).to_vec(),
        blank: blank.then_some(true),
        min: 1,
        max: if blank { 2 } else { 1 },
        question: text.into(),
    };
    let parameters = Parameters {
        version: 1,
        description: "密钥仪式".into(),
        name: "业主大会".into(),
        group: "Ed25519".into(),
        public_key: Trustees::parse(&trustees).0.joint_key().unwrap().encode(),
        questions: vec![question("选举", true), question("事项", false)],
        uuid: "2u7ms3ENMoqM4QLuhWD1Ac".into(),
        administrator: None,
        credential_authority: None,
        language: None,
    };
    let json = to_canonical(&parameters).unwrap();
    let election = Election::parse(&json).unwrap();

    let mut voters: Vec<_> = [9_873_u64, 12_050, 8_801]
        .into_iter()
        .map(|area| {
            let secret = PrivateCredential::random(rng).secret(&parameters.uuid);
            (Point::generator_times(&secret).encode(), area, secret)
        })
        .collect();
    voters.sort_by_key(|(credential, ..)| credential.to_string());

    let list = |weight: fn(u64) -> u64| {
        CredentialList::to_json(
            &voters.iter().map(|(point, area, _)| (*point, weight(*area))).collect::<Vec<_>>(),
        )
        .unwrap()
    };
    let people = list(|_| 1);
    let area = list(|area| area);
    let files = PairFiles { election: &json, trustees: &trustees, people: &people, area: &area };

    // Belenios requires each archive to be in its own folder.
    let folders = ["people", "area"].map(|name| folder.join(name));
    let paths = folders.each_ref().map(|folder| {
        fs::create_dir(folder).unwrap();
        folder.join(format!("{}.bel", parameters.uuid))
    });
    let [people, area] = paths.each_ref().map(|path| File::create(path).unwrap());
    let mut pair =
        Pair::create(people, area, Timestamp::new(1_795_375_819).unwrap(), &files).unwrap();

    let sealer = Sealer::new(&election);
    for (i, (credential, _, secret)) in voters.iter().enumerate() {
        let election_choice =
            if i == 0 { Selection::Blank } else { Selection::Answers(vec![true, i == 1, false]) };
        let selections = [election_choice, Selection::Answers(vec![false, i != 2, i == 2])];
        let seed = Seed::new(Digest::of(format!("seed {i}").as_bytes()).0);
        let sealed = sealer.seal(&credential.decode().unwrap(), &selections, seed).unwrap();
        let ballot = to_canonical(&sealed.sign(secret, rng).unwrap()).unwrap();
        pair.ballot(&ballot, check(&election, &ballot).unwrap()).unwrap();
    }
    let tallies = pair.close().unwrap().map(<[_]>::to_vec);

    let share =
        tallies.each_ref().map(|tally| make_share(election.phi(), single.secret(), tally, rng));
    pair.share(1, &share[0], &share[1]).unwrap();

    for (owner, program) in decrypting {
        let (seed, sealed) = &finished.members[owner - 2];
        let share = match program {
            Ours => {
                let opened = Member::new(seed).open(sealed.as_bytes(), &finished.joint).unwrap();
                assert_eq!(opened.index, owner - 1);
                tallies
                    .each_ref()
                    .map(|tally| make_share(election.phi(), &opened.secret, tally, rng))
            }
            Stock => folders.each_ref().map(|folder| {
                fs::write(folder.join("key"), seed.expose()).unwrap();
                fs::write(folder.join("dkey"), sealed).unwrap();
                let owner = owner.to_string();
                let command = [
                    "election",
                    "decrypt-threshold",
                    "--key",
                    "key",
                    "--decryption-key",
                    "dkey",
                    "--trustee-id",
                    &owner,
                ];
                let lines = stock(tool, folder, &command, "").unwrap();
                from_canonical::<PartialDecryption>(lines.lines().next().unwrap().as_bytes())
                    .unwrap()
            }),
        };
        pair.share(*owner, &share[0], &share[1]).unwrap();
    }

    pair.result().unwrap();
    drop(pair);

    for path in &paths {
        independent_tool_agrees(path).unwrap();
        let report =
            yepiao::election::audit::audit(fs::read(path).unwrap().as_slice(), &mut |_| {});
        assert!(report.is_valid(), "{:?}", report.checks);
    }
}

#[test]
#[ignore = "needs belenios-tool 3.1 or later"]
fn our_joint_key_works_in_a_belenios_election() {
    for tool in newer() {
        let folder = tempfile::tempdir().unwrap();
        let finished = ceremony(tool, folder.path(), 2, &[Ours, Ours, Ours]);
        // Trustee 1 has an individual key. Belenios must also be able to read our encrypted shares.
        run_election(tool, folder.path(), &finished, &[(4, Ours), (2, Stock)]);
    }
}

#[test]
#[ignore = "needs belenios-tool 3.1 or later"]
fn yepiao_and_belenios_trustees_complete_one_ceremony() {
    for tool in newer() {
        let folder = tempfile::tempdir().unwrap();
        let finished = ceremony(tool, folder.path(), 3, &[Ours, Stock, Ours, Stock]);
        // Each member decrypts with the other program, and one more than the threshold takes part.
        run_election(
            tool,
            folder.path(),
            &finished,
            &[(2, Stock), (3, Ours), (4, Stock), (5, Ours)],
        );

        let folder = tempfile::tempdir().unwrap();
        let finished = ceremony(tool, folder.path(), 2, &[Stock, Ours, Stock]);
        run_election(tool, folder.path(), &finished, &[(3, Ours), (4, Ours)]);
    }
}

#[test]
#[ignore = "needs belenios-tool 3.1 or later"]
fn accepts_joint_key_from_belenios() {
    for tool in newer() {
        let folder = tempfile::tempdir().unwrap();
        let finished = ceremony(tool, folder.path(), 2, &[Stock, Stock, Stock]);
        run_election(tool, folder.path(), &finished, &[(2, Ours), (3, Ours), (4, Ours)]);
    }
}

/// We can decrypt the key shares saved by newer Belenios releases, but not those of 3.0.
#[test]
#[ignore = "needs belenios-tool"]
fn decrypts_shares_from_belenios() {
    for tool in Tool::all() {
        let folder = tempfile::tempdir().unwrap();
        let made = tool
            .stock_election(&test_path("election/interop/stock/two-of-three.json"), folder.path())
            .unwrap();

        let archive = fs::read(&made.archive).unwrap();
        let trustees =
            Reader::new(archive.as_slice()).find_map(|entry| match entry.content?.payload {
                Payload::Setup { trustees, .. } => trustees,
                _ => None,
            });
        let items: Vec<Item> = from_canonical(&trustees.unwrap()).unwrap();
        let [Item::Pedersen(joint)] = items.as_slice() else { panic!("one joint key") };

        for owner in 1..=3 {
            let file = |kind: &str| {
                let path = folder.path().join(format!("two-of-three.keys/{owner}.{kind}"));
                strip_newline(&fs::read_to_string(path).unwrap())
            };
            let member = Member::new(&MemberSeed::parse(&file("key")).unwrap());
            let opened = member.open(file("dkey").as_bytes(), joint);
            match tool.release() {
                Release::Newer => assert_eq!(opened.unwrap().index, owner),
                Release::Debian13 => {
                    let fault = opened.unwrap_err().to_string();
                    assert!(fault.contains("missing field `algorithm`"), "{fault}");
                }
            }
        }
    }
}

/// Confirms that belenios-tool really checks the messages that our members send.
#[test]
#[ignore = "needs belenios-tool 3.1 or later"]
fn belenios_rejects_swapped_messages() {
    for tool in newer() {
        let folder = tempfile::tempdir().unwrap();
        let rng = &mut rng("exchanged");
        let shape = Shape::new(3, 2).unwrap();
        let members: Vec<Member> = (0..3).map(|_| Member::new(&MemberSeed::random(rng))).collect();
        let mut certificates: Vec<String> = (1..)
            .zip(&members)
            .map(|(index, member)| member.certify(shape, index, rng).unwrap())
            .collect();
        let step_2 = |certificates: &[String]| {
            fs::write(folder.path().join("certs"), certificates.join("\n") + "\n").unwrap();
            step(tool, folder.path(), &["2", "--certs", "certs"], "")
        };

        step_2(&certificates).unwrap();
        certificates.swap(0, 1);
        assert!(step_2(&certificates).is_err());
        assert!(Certificates::read(shape, &certificates).is_err());
        certificates.swap(0, 1);

        // Try the identity and a low-order point as keys.
        for bad in [Point::identity().encode(), Encoding::from_bytes([0; 32])] {
            let (head, tail) =
                certificates[2].split_at(certificates[2].find("encryption").unwrap() + 15);
            let mut changed = certificates.clone();
            changed[2] = format!("{head}{bad}{}", &tail[64..]);
            assert_ne!(changed[2], certificates[2]);
            assert!(step_2(&changed).is_err());
            assert!(Certificates::read(shape, &changed).is_err());
        }
    }
}
