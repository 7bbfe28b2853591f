//! Tests package validation and the ballot questions generated from a package.

use serde::Deserialize;

use super::ask::AgendaTopic;
use super::*;
use crate::rules::{BuiltIn, Formation, RuleSet};

fn rules() -> RuleSet {
    RuleSet::parse(BuiltIn::JilinChangchun.text().as_bytes()).unwrap()
}

fn candidate(name: &str, building: &str) -> Candidate {
    Candidate {
        name: name.into(),
        building: building.into(),
        age_band: "60-69".into(),
        political_status: Some("群众".into()),
        occupation: Some("退休教师".into()),
        resume: "1985 年起任教。\n2015 年退休。".into(),
        plans: "公开每一笔维修资金。".into(),
        photo: None,
    }
}

/// A package with a five-seat election and proposals on the property company and the maintenance
/// fund.
fn package() -> Agenda {
    let names = ["丁一", "王小明", "张伟", "张伟", "欧阳春", "赵丽", "钱进"];
    let buildings = ["1栋", "2栋", "3栋", "5栋", "2栋", "6栋", "7栋"];
    let matter = |subject, title: &str| {
        AgendaItem::Matter(AgendaMatter {
            subject,
            title: title.into(),
            text: String::new(),
            amount: None,
            annexes: Vec::new(),
        })
    };
    Agenda {
        version: 1,
        community: "湖光示范小区".into(),
        title: "湖光示范小区第一次业主大会".into(),
        text: "书面和网上表决。".into(),
        items: vec![
            AgendaItem::Committee(CommitteeItem {
                title: "选举业主委员会委员".into(),
                text: String::new(),
                scope: Scope::Whole,
                seats: 5,
                alternates: 2,
                vote: CommitteeVote::UpToSeats,
                candidates: names
                    .iter()
                    .zip(buildings)
                    .map(|(name, building)| candidate(name, building))
                    .collect(),
            }),
            matter(crate::outcome::Subject::PropertyCompany, "是否选聘绿园物业"),
            matter(crate::outcome::Subject::RaisingOfFund, "是否续筹维修资金"),
        ],
        rules: rules().digest(),
        roll: Digest::of(b"roll"),
        extent: Vec::new(),
        annexes: Vec::new(),
        follows: None,
        paper_only: None,
        ballot: None,
        participation_visible: None,
    }
}

/// The sample package, with `change` applied to its election.
fn with_election(change: impl FnOnce(&mut CommitteeItem)) -> Agenda {
    let mut package = package();
    if let Some(AgendaItem::Committee(item)) = package.items.first_mut() {
        change(item);
    }
    package
}

#[test]
fn ballot_questions_match_the_announced_items() {
    let package = package();
    package.check_rules(&rules()).unwrap();
    let asked = package.asked();
    let about: Vec<AgendaTopic> = asked.iter().map(|(about, _)| *about).collect();
    assert_eq!(
        about,
        [
            AgendaTopic::Committee { item: 0 },
            AgendaTopic::Matter { item: 1 },
            AgendaTopic::Matter { item: 2 }
        ]
    );

    let committee = &asked[0].1;
    assert_eq!(
        committee.answers,
        ["丁一", "王小明", "张伟（3栋）", "张伟（5栋）", "欧阳春", "赵丽", "钱进"]
    );
    // A voter who chooses nobody must vote blank (protocol.md Part I section 3).
    assert_eq!((committee.min, committee.max, committee.blank), (1, 5, Some(true)));
    assert_eq!(asked[1].1.answers, ["同意", "反对", "弃权"]);
    assert_eq!((asked[2].1.min, asked[2].1.max, asked[2].1.allows_blank()), (1, 1, false));
}

#[test]
fn each_candidate_can_be_a_question_of_its_own() {
    let package = with_election(|item| item.vote = CommitteeVote::Each);
    let asked = package.asked();
    assert_eq!(asked.len(), 9);
    assert_eq!(asked[3].0, AgendaTopic::Candidate { item: 0, candidate: 3 });
    assert_eq!(asked[3].1.question, "选举业主委员会委员：张伟（5栋）");
    assert!(matches!(
        package.check_rules(&rules()),
        Err(
            AgendaFault::At { path, problem: AgendaProblem::Package(PackageProblem::OtherVote) }
        ) if path == "items[0].vote"
    ));
}

#[test]
fn choice_limit_is_capped_at_the_number_of_candidates() {
    let package = with_election(|item| item.candidates.truncate(3));
    assert_eq!(package.questions()[0].max, 3);
}

#[test]
fn packages_parse_only_in_canonical_form() {
    let package = package();
    let bytes = package.to_bytes().unwrap();
    assert_eq!(Agenda::parse(&bytes).unwrap(), package);
    assert_eq!(package.digest().unwrap(), Digest::of(&bytes));

    let text = String::from_utf8(bytes).unwrap();
    for (from, to) in [
        ("\"version\":1", "\"version\": 1"),
        ("\"seats\":5", "\"seats\":5,\"deputy\":1"),
        ("\"type\":\"matter\"", "\"type\":\"matter\",\"date\":\"2026-10-01\""),
        ("\"subject\":\"property_company\"", "\"subject\":\"dog_licences\""),
        ("\"version\":1", "\"key\":\"k\",\"version\":1"),
        ("\"seats\":5", "\"seats\":5,\"seats\":7"),
    ] {
        let other = text.replacen(from, to, 1);
        assert_ne!(other, text, "{from}");
        assert!(matches!(Agenda::parse(other.as_bytes()), Err(AgendaFault::Json(_))), "{to}");
    }

    // The order of candidates is part of what was announced.
    let swapped = with_election(|item| item.candidates.swap(0, 1));
    assert_ne!(swapped.digest(), package.digest());
}

#[test]
fn rejects_packages_that_would_make_a_misleading_ballot() {
    let fault = |package: Agenda| package.check().unwrap_err().to_string();
    for (package, message) in [
        (
            with_election(|item| item.candidates.clear()),
            "items[0].candidates: found 0 entries, expected 1 to 500",
        ),
        (with_election(|item| item.seats = 0), "items[0].seats: no seats"),
        (
            with_election(|item| item.candidates[3].building = "3栋".into()),
            "items[0].candidates[3].name: duplicate of entry 2",
        ),
        (
            with_election(|item| item.candidates[1].name = "王\u{200b}小明".into()),
            "items[0].candidates[1].name: has a hidden character, U+200B",
        ),
        (
            with_election(|item| item.candidates[1].name = String::new()),
            "items[0].candidates[1].name: is empty",
        ),
        (
            with_election(|item| item.title = "是否选聘绿园物业".into()),
            "items[1].title: duplicate of entry 0",
        ),
        (
            with_election(|item| item.candidates[0].plans = "好".repeat(5_001)),
            "items[0].candidates[0].plans: has more than 5000 characters",
        ),
    ] {
        assert_eq!(fault(package), message);
    }

    let mut matter = package();
    if let Some(AgendaItem::Matter(item)) = matter.items.last_mut() {
        item.subject = crate::outcome::Subject::Committee;
    }
    assert_eq!(fault(matter), "items[2].subject: a proposal cannot be a committee election");

    let mut empty = package();
    empty.items.clear();
    assert_eq!(fault(empty), "items: found 0 entries, expected 1 to 50");

    // A phone could not compute the proofs for 40 elections with 500 candidates each.
    let mut huge = package();
    let many = with_election(|item| {
        item.candidates = (0..500).map(|n| candidate(&format!("候选{n}"), "1栋")).collect();
    });
    huge.items = (0..40)
        .map(|n| {
            let Some(AgendaItem::Committee(mut item)) = many.items.first().cloned() else {
                unreachable!()
            };
            item.title = format!("选举{n}");
            AgendaItem::Committee(item)
        })
        .collect();
    assert_eq!(fault(huge), "items: a ballot of this size cannot be cast");

    assert!(matches!(
        Agenda::parse(&vec![b' '; MAX_BYTES + 1]),
        Err(AgendaFault::At { problem: AgendaProblem::Package(PackageProblem::TooLong(_)), .. })
    ));
}

#[test]
fn the_rule_set_limits_seats_and_alternates() {
    let refused = |package: Agenda| match package.check_rules(&rules()) {
        Err(AgendaFault::At { problem: AgendaProblem::Package(problem), .. }) => problem,
        other => panic!("{other:?}"),
    };
    for seats in [1, 3, 4, 6, 12, 13] {
        assert_eq!(refused(with_election(|item| item.seats = seats)), PackageProblem::Seats(seats));
    }
    assert_eq!(
        refused(with_election(|item| item.alternates = 6)),
        PackageProblem::Alternates { given: 6, most: 5 }
    );
    let mut other = package();
    other.rules = Digest::of(b"another rule set");
    assert_eq!(refused(other), PackageProblem::OtherRules);

    // The minimum committee size does not apply to a by-election.
    let by_election = with_election(|item| {
        item.scope = Scope::Vacancies;
        item.seats = 2;
        item.alternates = 0;
    });
    by_election.check_rules(&rules()).unwrap();
    let Some(AgendaItem::Committee(item)) = by_election.items.first() else { panic!() };
    assert_eq!(
        (
            item.committee(rules().rules(), Formation::Minimum).seats,
            item.committee(rules().rules(), Formation::Minimum).least
        ),
        (2, 1)
    );

    let whole = package();
    let Some(AgendaItem::Committee(item)) = whole.items.first() else { panic!() };
    assert_eq!(
        (
            item.committee(rules().rules(), Formation::Minimum).seats,
            item.committee(rules().rules(), Formation::Minimum).least
        ),
        (5, 5)
    );
}

#[test]
fn warns_about_likely_problems_before_printing() {
    use crate::outcome::Language;
    let many = |count: usize| {
        with_election(|item| {
            item.candidates = (0..count).map(|n| candidate(&format!("候选{n}"), "1栋")).collect();
        })
    };
    let codes = |package: Agenda| {
        agenda_warnings(&package.items).into_iter().map(Warning::code).collect::<Vec<_>>()
    };

    assert_eq!(codes(many(3)), ["fewer_than_seats"]);
    assert_eq!(codes(many(5)), ["no_choice"]);
    assert_eq!(codes(many(9)), [""; 0]);
    // The warning starts at twice as many candidates as seats.
    assert_eq!(codes(many(10)), ["unreachable"]);

    let mut each = many(10);
    if let Some(AgendaItem::Committee(item)) = each.items.first_mut() {
        item.vote = CommitteeVote::Each;
    }
    assert_eq!(codes(each), [""; 0]);
    let words = agenda_warnings(&many(10).items)[0].words(Language::Chinese);
    assert!(words.starts_with("候选人 10 人，每票最多选 5 人"), "{words}");
}

#[test]
fn package_and_questions_match_independent_vectors() {
    #[derive(Deserialize)]
    struct Vector {
        package: String,
        digest: Digest,
        candidates: Digest,
        questions: Vec<crate::parameters::Question>,
    }
    let vectors: Vec<Vector> =
        serde_json::from_str(include_str!("../../../../tests/vectors/package-v1.json")).unwrap();
    assert_eq!(vectors.len(), 2);
    for vector in vectors {
        let package = Agenda::parse(vector.package.as_bytes()).unwrap();
        assert_eq!(package.digest(), Ok(vector.digest));
        assert_eq!(package.candidates_digest().unwrap(), Some(vector.candidates));
        assert_eq!(package.questions(), vector.questions);
    }
}
