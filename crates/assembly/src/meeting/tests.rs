use super::*;
use crate::duties::find_law;
use crate::web_rules::{read_cases, read_field};

/// The first `present` members came, and the first `agreed` agreed to the one resolution.
fn meet(place: &str, members: usize, seats: usize, present: usize, agreed: usize) -> Minutes {
    let attendee = |id: usize| Attendee {
        id: id.to_string(),
        name: format!("委员{id}"),
        office: "委员".into(),
        is_present: id < present,
        left_on: None,
    };
    let members: Vec<Attendee> = (0..members).map(attendee).collect();
    Minutes {
        seats,
        needed: Needed::new(find_law(place).unwrap(), &members, seats),
        members,
        guests: String::new(),
        discussion: String::new(),
        resolutions: vec![Resolution {
            text: "修门禁".into(),
            agreed: (0..agreed).map(|id| id.to_string()).collect(),
            opposed: None,
            is_owners_matter: false,
        }],
    }
}

fn decide(place: &str, members: usize, seats: usize, present: usize, agreed: usize) -> Verdict {
    let minutes = meet(place, members, seats, present, agreed);
    minutes.decide(&minutes.resolutions[0])
}

const JILIN: &str = "jilin-changchun";

#[test]
fn a_resolution_needs_more_than_half_of_all_members() {
    assert!(meet(JILIN, 7, 7, 4, 3).is_quorate());
    assert_eq!(decide(JILIN, 7, 7, 4, 3), Verdict::NotPassed);
    assert_eq!(decide(JILIN, 7, 7, 4, 4), Verdict::Passed);
    assert_eq!(decide(JILIN, 7, 7, 3, 3), Verdict::TooFewPresent);
    assert_eq!(decide(JILIN, 6, 7, 6, 3), Verdict::NotPassed);
    assert_eq!(decide("tianjin", 0, 7, 0, 0), Verdict::TooFewPresent);
}

#[test]
fn a_majority_of_remaining_members_passes_with_a_vacancy_warning() {
    assert_eq!(decide(JILIN, 5, 7, 3, 3), Verdict::PassedWithSeatsEmpty);
    assert_eq!(decide(JILIN, 5, 7, 5, 2), Verdict::NotPassed);
    assert_eq!(decide(JILIN, 5, 7, 4, 4), Verdict::Passed);

    let minutes = meet(JILIN, 5, 7, 3, 3);
    let description = words::describe_verdict(&minutes, &minutes.resolutions[0]);
    assert_eq!(
        description,
        "3 人同意，按现有委员 5 人计算通过；如按 7 个席位计算，须有 4 人同意。"
    );
}

#[test]
fn verdicts_match_the_web_app() {
    for case in read_cases("resolutions") {
        let mut minutes =
            meet(JILIN, 7, 7, read_field(&case, "present"), read_field(&case, "agreed"));
        minutes.needed = read_field(&case, "needed");
        let expected: Verdict = read_field(&case, "verdict");

        assert_eq!(minutes.decide(&minutes.resolutions[0]), expected, "{case}");
    }
}

#[test]
fn quorum_and_majority_follow_local_law() {
    assert_eq!(decide("shandong", 7, 7, 4, 4), Verdict::TooFewPresent);
    assert_eq!(decide("shandong", 7, 7, 5, 4), Verdict::Passed);
    assert_eq!(decide("shandong", 9, 9, 6, 5), Verdict::Passed);
    assert_eq!(decide("tianjin", 6, 6, 4, 3), Verdict::Passed);
    assert_eq!(decide("tianjin", 6, 6, 3, 3), Verdict::TooFewPresent);
}

#[test]
fn in_inner_mongolia_a_majority_of_those_present_decides() {
    assert_eq!(decide("neimenggu", 7, 7, 4, 3), Verdict::Passed);
    assert_eq!(decide("neimenggu", 7, 7, 4, 2), Verdict::NotPassed);
    assert_eq!(decide("neimenggu", 7, 7, 6, 3), Verdict::NotPassed);
    assert_eq!(decide("neimenggu", 7, 7, 3, 3), Verdict::TooFewPresent);
    assert_eq!(decide("neimenggu", 5, 7, 3, 2), Verdict::Passed);
}

#[test]
fn keywords_flag_matters_reserved_for_the_owners() {
    for text in [
        "解聘现在的物业，聘用安和物业",
        "动用维修资金 20 万元修屋顶",
        "把北门绿地改成停车场",
        "物业费上调到 2.8 元",
        "修改管理规约",
    ] {
        assert!(powers::suggests_owners_matter(text), "{text}");
    }
    for text in [
        "请物业在月底前修好东门的门禁",
        "请物业更换 3 栋的灯泡",
        "四月补种中心花园的草坪",
        "公布维修资金的余额",
    ] {
        assert!(!powers::suggests_owners_matter(text), "{text}");
    }
}

#[test]
fn absences_count_only_while_a_member_holds_a_seat() {
    let year = [
        meet(JILIN, 5, 7, 3, 0),
        meet(JILIN, 5, 7, 4, 0),
        meet(JILIN, 6, 7, 5, 0),
        meet(JILIN, 6, 7, 6, 0),
    ];
    let limit = find_law(JILIN).unwrap().absence.value;

    let absences = ["3", "4", "5", "6"].map(|member| Absence::count(member, &year));
    assert_eq!(
        absences.map(|absence| (absence.missed, absence.meetings)),
        [(1, 4), (2, 4), (1, 2), (0, 0)]
    );
    assert_eq!(absences.map(|absence| absence.reaches(limit)), [false, true, true, false]);
}

#[test]
fn warns_when_a_former_members_attendance_or_vote_was_counted() {
    // The third member came, the fourth agreed in writing, and the fifth did neither.
    let minutes = meet(JILIN, 5, 5, 3, 4);
    let explain = |index: usize| {
        words::explain_departure(&minutes, &minutes.members[index], jiff::civil::date(2026, 3, 1))
    };
    assert_eq!(
        [2, 3, 4].map(|index| explain(index).contains("不算他，结果可能不同")),
        [true, true, false]
    );
}
