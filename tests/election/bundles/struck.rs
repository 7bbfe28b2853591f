//! Records of an election in which a candidate was struck off after the announcement.

use yepiao::election::certificate::{CommitteeResult, DecisionItem};
use yepiao::election::log::leaf::Entry;
use yepiao::election::outcome::CommitteeVerdict;
use yepiao::election::record::files;
use yepiao::election::strike::{Strike, StrikeCause};

use crate::bundles::agendas::{CANDIDATES, ELECTION_CHOICES, election};
use crate::bundles::scenario::{Bundle, Scenario};
use crate::bundles::workspace::compare_with_vector;
use crate::bundles::world::{END, Setup, World};

fn world() -> World {
    World::with(Setup { package: election, ..Setup::default() })
}

fn strike(world: &World, candidate: usize, cause: StrikeCause, reason: Option<&str>) -> Strike {
    Strike::new(
        &world.opening.uuid,
        (0, candidate),
        CANDIDATES[candidate],
        (cause, reason.map(str::to_owned)),
        CANDIDATES[candidate].into(),
    )
}

/// Builds a scenario in which the strikes are logged at `time`, or by default shortly before voting
/// closes.
fn scenario<'w>(world: &'w World, strikes: &[Strike], time: Option<u64>) -> Scenario<'w> {
    let mut scenario = Scenario::honest(world).with_choices(ELECTION_CHOICES);
    for strike in strikes {
        let time = time.unwrap_or(END - 50_000);
        // Insert in time order, so that entries referenced by others keep their indices.
        let at = scenario
            .entries
            .iter()
            .position(|(later, _)| *later > time)
            .unwrap_or(scenario.entries.len());
        scenario.entries.insert(at, (time, Entry::Notice { sha256: strike.digest().unwrap() }));
    }

    scenario.lines = scenario.annex();
    scenario.strikes = strikes.to_vec();
    scenario
}

fn result(bundle: &Bundle) -> CommitteeResult {
    let audited = bundle.audit();
    assert_eq!(crate::bundles::scenario::failed_checks(&audited), Vec::<String>::new());
    let [DecisionItem::Committee(result)] = &audited.decision.as_ref().unwrap().items[..] else {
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
    let all = result(&scenario(&world, &[], None).build());
    assert_eq!((names(&all.elected), names(&all.alternates)), (vec!["赵一", "钱二"], vec!["孙三"]));

    let withdrew = strike(&world, 0, StrikeCause::Withdrew, None);
    let left = result(&scenario(&world, std::slice::from_ref(&withdrew), None).build());
    assert_eq!((names(&left.elected), names(&left.alternates)), (vec!["钱二", "孙三"], vec![]));
    assert_eq!(left.readings.by_rule.verdict, CommitteeVerdict::Complete);
    // The vote counts are unchanged.
    assert_eq!(
        (&left.options, &left.readings.by_rule.approvals),
        (&all.options, &all.readings.by_rule.approvals)
    );

    let sentence = &left.sentences[2];
    assert!(
        sentence.zh.starts_with("赵一得到 5 人")
            && sentence.zh.ends_with("都过半数；本人已退出，不能当选。"),
        "{}",
        sentence.zh
    );
    assert!(sentence.en.ends_with("withdrew and gets no seat."), "{}", sentence.en);

    // Nobody is left to replace the last alternate.
    let last = strike(&world, 2, StrikeCause::Ineligible, Some("房屋已经出售"));
    let two = result(&scenario(&world, &[withdrew, last], None).build());
    assert_eq!((names(&two.elected), names(&two.alternates)), (vec!["钱二"], vec![]));
    assert_eq!(two.readings.by_rule.verdict, CommitteeVerdict::SeatsEmpty);
    assert!(
        two.sentences[4].zh.ends_with("不符合任职条件，不能当选（房屋已经出售）。"),
        "{}",
        two.sentences[4].zh
    );
}

#[test]
fn candidate_removal_must_be_logged_before_the_tally_sheet_and_match_the_poll() {
    let world = world();
    let withdrew = strike(&world, 0, StrikeCause::Withdrew, None);
    let failed_checks = |scenario: Scenario<'_>| scenario.build().failed_checks();

    // Once the tally sheet is logged, somebody may already know the totals.
    assert_eq!(
        failed_checks(scenario(&world, std::slice::from_ref(&withdrew), Some(END + 2_500_000))),
        ["log"]
    );

    let unlogged = Scenario { strikes: vec![withdrew.clone()], ..scenario(&world, &[], None) };
    assert_eq!(failed_checks(unlogged), ["log"]);
    assert_eq!(
        failed_checks(scenario(&world, &[withdrew.clone(), withdrew.clone()], None)),
        ["log"]
    );

    let mut other = withdrew.clone();
    other.name = CANDIDATES[1].into();
    assert_eq!(failed_checks(scenario(&world, &[other], None)), ["log"]);

    let mut elsewhere = withdrew.clone();
    elsewhere.uuid = "2u7ms3ENMoqM4QLuhWD1Ac".into();
    assert_eq!(failed_checks(scenario(&world, &[elsewhere], None)), ["log"]);

    // Forge a certificate that elects the withdrawn candidate, then a record that omits the strike.
    let mut bundle = scenario(&world, &[withdrew], None).build();
    bundle.certificate = scenario(&world, &[], None).build().certificate;
    bundle.certify();
    assert!(bundle.failed_checks().contains(&"outcome".to_owned()));

    let mut taken_out =
        scenario(&world, &[strike(&world, 0, StrikeCause::Withdrew, None)], None).build();
    taken_out.files.remove(files::STRIKES);
    assert!(taken_out.failed_checks().contains(&"outcome".to_owned()));
}

/// The TypeScript verifier's tests use this record. `YEPIAO_VECTORS=write cargo test --test
/// election bundles::` regenerates it and its report.
#[test]
fn stored_record_with_a_struck_candidate_matches_the_generated_one() {
    let world = world();
    let strikes = [
        strike(&world, 0, StrikeCause::Withdrew, None),
        strike(&world, 2, StrikeCause::Ineligible, Some("房屋已经出售")),
    ];
    compare_with_vector("record-struck", &scenario(&world, &strikes, None).build().zip());
}
