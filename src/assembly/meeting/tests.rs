use super::*;
use crate::assembly::duties::find_law;

/// The first `present` members came, and the first `agreed` agreed to the one resolution.
fn meet(place: &str, (members, seats): (usize, usize), present: usize, agreed: usize) -> Minutes {
    let attendee =
        |id: usize| Attendee {
            id: id.to_string(), name: format!("委员{id}"), office: "委员".into(), is_present: id < present
        };
    Minutes {
        seats,
        members: (0..members).map(attendee).collect(),
        needed: Needed::new(find_law(place).unwrap(), members, seats),
        guests: String::new(),
        resolutions: vec![Resolution { text: "修门禁".into(), agreed: (0..agreed).map(|id| id.to_string()).collect() }],
    }
}

fn decide(place: &str, committee: (usize, usize), present: usize, agreed: usize) -> Verdict {
    let minutes = meet(place, committee, present, agreed);
    minutes.decide(&minutes.resolutions[0])
}

const JILIN: &str = "jilin-changchun";

#[test]
fn a_resolution_needs_more_than_half_of_all_members() {
    assert!(meet(JILIN, (7, 7), 4, 3).is_quorate());
    assert_eq!(decide(JILIN, (7, 7), 4, 3), Verdict::NotPassed);
    assert_eq!(decide(JILIN, (7, 7), 4, 4), Verdict::Passed);
    assert_eq!(decide(JILIN, (7, 7), 3, 3), Verdict::TooFewPresent);
    assert_eq!(decide(JILIN, (6, 7), 6, 3), Verdict::NotPassed);
    assert_eq!(decide("tianjin", (0, 7), 0, 0), Verdict::TooFewPresent);
}

#[test]
fn three_of_five_who_are_left_suffice_with_a_warning() {
    assert_eq!(decide(JILIN, (5, 7), 3, 3), Verdict::PassedWithSeatsEmpty);
    assert_eq!(decide(JILIN, (5, 7), 5, 2), Verdict::NotPassed);
    assert_eq!(decide(JILIN, (5, 7), 4, 4), Verdict::Passed);
    let minutes = meet(JILIN, (5, 7), 3, 3);
    let said = words::describe_verdict(&minutes, &minutes.resolutions[0]);
    assert_eq!(said, "3 人同意，按现有委员 5 人计算通过；如按 7 个席位计算，须有 4 人同意。");
}

#[test]
fn a_place_has_its_own_quorum_and_majority() {
    assert_eq!(decide("shandong", (7, 7), 4, 4), Verdict::TooFewPresent);
    assert_eq!(decide("shandong", (7, 7), 5, 4), Verdict::Passed);
    assert_eq!(decide("shandong", (9, 9), 6, 5), Verdict::Passed);
    assert_eq!(decide("tianjin", (6, 6), 4, 3), Verdict::Passed);
    assert_eq!(decide("tianjin", (6, 6), 3, 3), Verdict::TooFewPresent);
}

#[test]
fn only_the_meetings_of_ones_own_time_can_be_missed() {
    let year = [meet(JILIN, (5, 7), 3, 0), meet(JILIN, (5, 7), 4, 0), meet(JILIN, (6, 7), 5, 0), meet(JILIN, (6, 7), 6, 0)];
    let limit = find_law(JILIN).unwrap().absence.value;
    let absences = ["3", "4", "5", "6"].map(|member| Absence::count(member, &year));
    assert_eq!(absences.map(|absence| (absence.missed, absence.meetings)), [(1, 4), (2, 4), (1, 2), (0, 0)]);
    assert_eq!(absences.map(|absence| absence.reaches(limit)), [false, true, true, false]);
}
