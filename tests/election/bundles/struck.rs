//! Records of an election in which a candidate was struck off after the announcement.

use serde_json::Value;
use yepiao::crypto::hash::Digest;
use yepiao::election::certificate::{CommitteeResult, ItemResult};
use yepiao::election::log::leaf::Entry;
use yepiao::election::outcome::CommitteeVerdict;
use yepiao::election::poll::package::{
    Candidate, CommitteeItem, CommitteeVote, Item, Package, Scope,
};
use yepiao::election::record::files;
use yepiao::election::strike::{Strike, StrikeCause};

use crate::bundles::cli::Desk;
use crate::bundles::story::{Bundle, Story};
use crate::bundles::world::{END, Setup, World};

const NAMES: [&str; 3] = ["赵一", "钱二", "孙三"];
/// Whom each ballot of the story chooses. With the paper 赵一 has 5 votes, 钱二 and 孙三 have 4,
/// the first of them with more area.
const CHOICES: [(usize, &[usize]); 7] =
    [(0, &[0, 1]), (1, &[0, 2]), (2, &[0, 2]), (3, &[0, 1]), (4, &[1, 2]), (5, &[0]), (5, &[1, 2])];

/// Two seats, one alternate.
fn election(package: &mut Package) {
    let candidate = |name: &str| Candidate {
        name: name.into(),
        building: "1栋".into(),
        age_band: "50-59".into(),
        political_status: None,
        occupation: None,
        resume: "退休教师".into(),
        plans: "公开账目".into(),
        photo: None,
    };
    package.items = vec![Item::Committee(CommitteeItem {
        title: "补选业主委员会委员".into(),
        text: String::new(),
        scope: Scope::Vacancies,
        seats: 2,
        alternates: 1,
        vote: CommitteeVote::UpToSeats,
        candidates: NAMES.map(candidate).to_vec(),
    })];
}

fn world() -> World {
    World::with(Setup { package: election, ..Setup::default() })
}

fn strike(world: &World, candidate: usize, cause: StrikeCause, reason: Option<&str>) -> Strike {
    Strike::new(
        &world.opening.uuid,
        (0, candidate),
        NAMES[candidate],
        (cause, reason.map(str::to_owned)),
        NAMES[candidate].into(),
    )
}

/// The story with these strikes, logged right after the opening, or at another time.
fn story<'w>(world: &'w World, strikes: &[Strike], time: Option<u64>) -> Story<'w> {
    let mut story = Story::honest(world);
    story.cast = (1..)
        .zip(CHOICES)
        .map(|(seed, (voter, choices))| world.ballot_for(voter, choices, seed))
        .collect();
    let mut ballots = story.cast.iter();
    for (_, entry) in &mut story.entries {
        if let Entry::Ballot { sha256, .. } = entry {
            *sha256 = Digest::of(ballots.next().unwrap());
        }
    }
    for strike in strikes {
        let time = time.unwrap_or(END - 50_000);
        // Insert in time order, so that entries referenced by others keep their indices.
        let at = story
            .entries
            .iter()
            .position(|(later, _)| *later > time)
            .unwrap_or(story.entries.len());
        story.entries.insert(at, (time, Entry::Notice { sha256: strike.digest().unwrap() }));
    }
    story.lines = story.annex();
    story.strikes = strikes.to_vec();
    story
}

fn result(bundle: &Bundle) -> CommitteeResult {
    let audited = bundle.audit();
    assert_eq!(crate::bundles::story::refused(&audited), Vec::<String>::new());
    let [ItemResult::Committee(result)] = &audited.report.outcome.as_ref().unwrap().items[..]
    else {
        panic!()
    };
    result.clone()
}

fn names(candidates: &[yepiao::election::certificate::Candidate]) -> Vec<&str> {
    candidates.iter().map(|candidate| candidate.name.as_str()).collect()
}

#[test]
fn next_ranked_candidate_replaces_one_who_withdrew() {
    let world = world();
    let all = result(&story(&world, &[], None).tell());
    assert_eq!((names(&all.elected), names(&all.alternates)), (vec!["赵一", "钱二"], vec!["孙三"]));

    let withdrew = strike(&world, 0, StrikeCause::Withdrew, None);
    let left = result(&story(&world, std::slice::from_ref(&withdrew), None).tell());
    assert_eq!((names(&left.elected), names(&left.alternates)), (vec!["钱二", "孙三"], vec![]));
    assert_eq!(left.readings.by_rule.verdict, CommitteeVerdict::Complete);
    // The vote counts are unchanged.
    assert_eq!(
        (&left.options, &left.readings.by_rule.approvals),
        (&all.options, &all.readings.by_rule.approvals)
    );
    let said = &left.sentences[2];
    assert!(
        said.zh.starts_with("赵一得到 5 人")
            && said.zh.ends_with("都过半数；本人已退出，不能当选。"),
        "{}",
        said.zh
    );
    assert!(said.en.ends_with("withdrew and gets no seat."), "{}", said.en);

    // Nobody is left to replace the last alternate.
    let last = strike(&world, 2, StrikeCause::Ineligible, Some("房屋已经出售"));
    let two = result(&story(&world, &[withdrew, last], None).tell());
    assert_eq!((names(&two.elected), names(&two.alternates)), (vec!["钱二"], vec![]));
    assert_eq!(two.readings.by_rule.verdict, CommitteeVerdict::SeatsEmpty);
    assert!(
        two.sentences[4].zh.ends_with("不符合任职条件，不能当选（房屋已经出售）。"),
        "{}",
        two.sentences[4].zh
    );
}

#[test]
fn a_strike_must_be_logged_before_the_sheet_and_name_a_candidate_of_the_poll() {
    let world = world();
    let withdrew = strike(&world, 0, StrikeCause::Withdrew, None);
    let refused = |story: Story<'_>| story.tell().refused();
    // After the sheet somebody may know the totals.
    assert_eq!(
        refused(story(&world, std::slice::from_ref(&withdrew), Some(END + 2_500_000))),
        ["log"]
    );
    let unlogged = Story { strikes: vec![withdrew.clone()], ..story(&world, &[], None) };
    assert_eq!(refused(unlogged), ["log"]);
    assert_eq!(refused(story(&world, &[withdrew.clone(), withdrew.clone()], None)), ["log"]);
    let mut other = withdrew.clone();
    other.name = NAMES[1].into();
    assert_eq!(refused(story(&world, &[other], None)), ["log"]);
    let mut elsewhere = withdrew.clone();
    elsewhere.uuid = "2u7ms3ENMoqM4QLuhWD1Ac".into();
    assert_eq!(refused(story(&world, &[elsewhere], None)), ["log"]);
    // A certificate that seats whoever withdrew, and a strike that was taken out of the record.
    let mut bundle = story(&world, &[withdrew], None).tell();
    bundle.certificate = story(&world, &[], None).tell().certificate;
    bundle.certify();
    assert!(bundle.refused().contains(&"outcome".to_owned()));
    let mut taken_out =
        story(&world, &[strike(&world, 0, StrikeCause::Withdrew, None)], None).tell();
    taken_out.files.remove(files::STRIKES);
    assert!(taken_out.refused().contains(&"outcome".to_owned()));
}

/// For the audit in TypeScript. `YEPIAO_VECTORS=write cargo test --test election bundles::` writes
/// both files anew.
#[test]
fn stored_record_with_a_struck_candidate_matches_the_generated_one() {
    let world = world();
    let strikes = [
        strike(&world, 0, StrikeCause::Withdrew, None),
        strike(&world, 2, StrikeCause::Ineligible, Some("房屋已经出售")),
    ];
    compare_with_vector("record-struck", &story(&world, &strikes, None).tell().zip());
}

/// Compares the verifier's report on a record with the named vector.
pub(crate) fn compare_with_vector(name: &str, told: &[u8]) {
    let file = format!("{name}.zip");
    let desk = Desk::with(&[(&file, told)]);
    let (code, said, _) = desk.verify(&["--json", "--lang", "en", &file]);
    assert_eq!(code, Some(0), "{said}");
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/vectors/");
    let record = format!("{folder}{name}.zip");
    let report = format!("{folder}{name}.json");
    if std::env::var("YEPIAO_VECTORS").as_deref() == Ok("write") {
        std::fs::write(&record, told).unwrap();
        std::fs::write(&report, &said).unwrap();
    }
    let (said, kept): (Value, Value) = (
        serde_json::from_str(&said).unwrap(),
        serde_json::from_slice(&std::fs::read(report).unwrap()).unwrap(),
    );
    assert_eq!(said, kept);
    assert_eq!(
        crate::bundles::story::audit_zip(&std::fs::read(record).unwrap()).report.digests.len(),
        said["files"].as_object().unwrap().len()
    );
}
