use jiff::civil::date;
use serde_json::{Value, json};
use yepiao_election::roll::UnitAddress;

use super::ownership::{Holder, OwnedUnit, Ownership, find_only_holding};
use super::*;
use crate::duties::{Duty, find_law};
use crate::seats::Tie;

const START: Date = date(2027, 5, 31);

/// Seven members `m0` to `m6`, and the alternates `m7` and `m8`.
fn term() -> Term {
    let member = |number: u8| Member::new(format!("m{number}"), format!("名{number}"), None);
    let dates = [START, add_years(START, 5).unwrap()];
    let mut term = Term::new(dates, 7, None, (0..9).map(member).collect(), 7);
    term.set_offices(Some("m0"), &[]).unwrap();
    term.handed_over_on = Some(START);
    term
}

fn apply(term: &mut Term, kind: EventKind, member: &str, day: Date) -> Result<(), TermError> {
    term.apply(Event::new(format!("{kind:?} {member}"), kind, member, day), day)
}

fn open_duties(term: &Term, today: Date) -> Vec<Duty> {
    let duties = term.list_duties(find_law("jilin-changchun").unwrap(), today);
    duties.into_iter().filter(|duty| duty.event.is_none()).map(|duty| duty.duty).collect()
}

#[test]
fn term_dates_clamp_to_the_end_of_shorter_months() {
    let term = term();
    let law = find_law("jilin-changchun").unwrap();
    assert_eq!(term.ends_on(), date(2032, 5, 31));
    assert!(
        !term.is_renewal_due(law, date(2032, 2, 28)) && term.is_renewal_due(law, date(2032, 2, 29))
    );
    assert!(!term.has_ended(date(2032, 5, 31)) && term.has_ended(date(2032, 6, 1)));
    assert_eq!(add_years(date(2028, 2, 29), 5), Some(date(2033, 2, 28)));
    assert_eq!(add_years(date(9999, 1, 1), 1), None);
}

#[test]
fn a_new_election_is_due_when_only_three_of_seven_members_remain() {
    let mut term = term();
    let day = date(2028, 1, 10);
    assert_eq!(open_duties(&term, day), [Duty::BeginRenewal]);

    for member in ["m4", "m5", "m6"] {
        apply(&mut term, EventKind::Resigned, member, day).unwrap();
    }
    assert_eq!(open_duties(&term, day), [Duty::FillSeat, Duty::BeginRenewal]);

    apply(&mut term, EventKind::Incapacity, "m0", day).unwrap();
    assert_eq!(open_duties(&term, day), [Duty::FirstMeeting, Duty::ElectAnew, Duty::BeginRenewal]);
    assert_eq!(open_duties(&term, date(2032, 6, 1)), [Duty::BeginRenewal]);
}

#[test]
fn alternates_step_in_by_rank_and_only_into_an_empty_seat() {
    let mut term = term();
    let day = date(2028, 1, 10);
    assert_eq!(apply(&mut term, EventKind::SteppedIn, "m7", day), Err(TermError::NoVacancy));
    assert_eq!(apply(&mut term, EventKind::Recalled, "m7", day), Err(TermError::NotSitting));
    assert_eq!(apply(&mut term, EventKind::SoldFlat, "m1", date(2027, 5, 30)), Err(TermError::Day));

    apply(&mut term, EventKind::SoldFlat, "m1", day).unwrap();
    assert_eq!(apply(&mut term, EventKind::Resigned, "m1", day), Err(TermError::NotSitting));
    assert_eq!(apply(&mut term, EventKind::SteppedIn, "m8", day), Err(TermError::NotNext));
    assert_eq!(apply(&mut term, EventKind::SteppedIn, "m7", date(2028, 1, 9)), Err(TermError::Day));

    apply(&mut term, EventKind::SteppedIn, "m7", date(2028, 1, 12)).unwrap();
    assert_eq!([9, 10, 12].map(|day| term.seating.count_sitting_on(date(2028, 1, day))), [7, 6, 7]);

    let today = date(2028, 2, 1);
    assert_eq!(term.without_event("SoldFlat m1", today).err(), Some(TermError::NoVacancy));
    term = term.without_event("SteppedIn m7", today).unwrap();
    assert_eq!(term.next_alternate().unwrap().id, "m7");
    term = term.without_event("SoldFlat m1", today).unwrap();
    assert_eq!((term.sitting().count(), term.events().len()), (7, 0));
}

#[test]
fn an_alternate_cannot_take_a_tied_seat() {
    let mut term = term();
    apply(&mut term, EventKind::Resigned, "m6", START).unwrap();
    term.record([Fact::Tied { poll: "p".into(), seats: 1 }], START);
    assert!(term.next_alternate().is_none());
}

/// A flat whose holders are written `name` or `name/identity`.
fn flat(room: &str, holders: &[&str]) -> OwnedUnit {
    let to_holder = |text: &&str| {
        let mut parts = text.split('/').map(str::to_owned);
        Holder { name: parts.next().unwrap(), identity: parts.next() }
    };
    let address = UnitAddress { building: "1".into(), stair: String::new(), room: room.into() };
    OwnedUnit { address, is_flat: true, holders: holders.iter().map(to_holder).collect() }
}

#[test]
fn a_roll_change_counts_as_a_sale_only_if_it_cannot_be_a_correction() {
    type Holders = &'static [&'static str];
    let cases: [(Holders, Holders, Holders, &str); 14] = [
        (&["王小明/a"], &["王晓明/a"], &[], "kept"),
        (&["王小明/a"], &["王小明/b"], &[], "kept"),
        (&["王小明/a"], &["李四/b"], &["王小明/a"], "kept"),
        (&["王小明/a"], &["王晓明"], &[], "unclear"),
        (&["王小明"], &["汪小明/b"], &[], "unclear"),
        (&["陳國華"], &["陈国华"], &[], "unclear"),
        (&["CHEN"], &["陈国华"], &[], "unclear"),
        (&["王小明"], &["李四"], &["王小明"], "unclear"),
        (&["王小明/a"], &[], &[], "unclear"),
        (&["王小明"], &["李四"], &[], "sold"),
        (&["王小明/a"], &["王小军/b"], &[], "sold"),
        (&["王小明/a"], &["李四/b"], &["王小明/c"], "sold"),
        (&["王小明", "王芳"], &["王芳"], &[], "sold"),
        (&["王小明", "王芳"], &["王芳", "王晓明"], &[], "unclear"),
    ];

    for (before, after, elsewhere, expected) in cases {
        let old = flat("101", before);
        let holding = old.find_holding(&old.holders[0].name).unwrap();
        let own = (!after.is_empty()).then(|| flat("101", after));
        let verdict = match holding.compare(own.as_ref(), &[flat("202", elsewhere)]) {
            Ownership::Kept(_) => "kept",
            Ownership::Unclear => "unclear",
            Ownership::Sold => "sold",
        };
        assert_eq!(verdict, expected, "{before:?} became {after:?} and {elsewhere:?}");
    }
}

#[test]
fn lookup_by_name_fails_when_it_could_match_two_people() {
    assert!(
        find_only_holding(&[flat("101", &["张三/a"]), flat("102", &["张三/a"])], "张三").is_some()
    );
    assert!(find_only_holding(&[flat("101", &["张三"]), flat("102", &["张三"])], "张三").is_none());
}

/// Returns a term in which `m7` won the seat of `m1` in the poll `by-election`.
fn term_after_by_election() -> Term {
    let mut term = term();
    let decide = |kind, member: &str, poll: &str| {
        Fact::Changed(Event {
            poll: Some(poll.into()),
            ..Event::new(poll.into(), kind, member, START)
        })
    };
    let poll = Some("by-election".into());
    let facts = [
        decide(EventKind::Recalled, "m1", "recall"),
        Fact::Listed { poll, members: vec!["m7".into()], ranks_first: false },
        decide(EventKind::Elected, "m7", "by-election"),
    ];
    term.record(facts, START);
    term
}

fn standing(term: &Term, id: &str) -> Standing {
    term.find_member(id).unwrap().standing()
}

#[test]
fn an_annulled_by_election_vacates_only_its_own_seats_until_it_is_reinstated() {
    let mut term = term_after_by_election();
    term.set_annulled("by-election", true, START);
    term.set_annulled("another poll", false, START);
    assert_eq!(term.count_vacancies(), 1);

    term.set_annulled("by-election", false, START);
    assert_eq!(standing(&term, "m7"), Standing::Sitting);
}

#[test]
fn annulments_never_seat_more_members_than_there_are_seats() {
    let annulment = || [Fact::RecallAnnulled { poll: "recall".into(), member: "m1".into() }];
    let mut term = term_after_by_election();
    term.record(annulment(), START);
    assert_eq!(standing(&term, "m1"), Standing::Left);

    term.set_annulled("by-election", true, START);
    term.record(annulment(), START);
    assert_eq!(standing(&term, "m1"), Standing::Sitting);

    term.set_annulled("by-election", false, START);
    assert_eq!(["m1", "m7"].map(|id| standing(&term, id)), [Standing::Left, Standing::Sitting]);
}

fn make_room(term: &mut Term, newcomers: u16, announced_on: Date) -> u16 {
    term.record(term.seating.make_room("by-election", newcomers, 11, announced_on), START);
    term.seats()
}

#[test]
fn a_by_election_adds_seats_only_up_to_the_maximum() {
    assert_eq!(make_room(&mut term(), 6, START), 11);
}

#[test]
fn an_enlargement_keeps_the_seat_of_a_member_who_left_after_its_announcement() {
    let left_on = date(2028, 3, 1);
    let count_seats = |newcomers, announced_on| {
        let mut term = term();
        apply(&mut term, EventKind::Resigned, "m1", left_on).unwrap();
        make_room(&mut term, newcomers, announced_on)
    };

    assert_eq!(count_seats(2, START), 9);
    assert_eq!(count_seats(2, left_on), 9);
    assert_eq!(count_seats(1, START), 7);
    assert_eq!(count_seats(2, date(2028, 3, 2)), 8);

    let mut term = term();
    apply(&mut term, EventKind::Resigned, "m7", left_on).unwrap();
    assert_eq!(make_room(&mut term, 1, START), 8, "an alternate has no seat to keep");
}

#[test]
fn a_seat_that_was_filled_has_not_stayed_empty_although_another_is_vacant() {
    let mut term = term();
    let vacant_on = date(2028, 3, 1);
    apply(&mut term, EventKind::Resigned, "m1", vacant_on).unwrap();
    term.record([Fact::TieEnded { poll: "p".into(), notice: None }], vacant_on);
    assert_eq!(count_untouched_seats(&term), 1);

    apply(&mut term, EventKind::SteppedIn, "m7", date(2028, 4, 1)).unwrap();
    apply(&mut term, EventKind::Resigned, "m2", date(2028, 5, 1)).unwrap();
    assert_eq!(count_untouched_seats(&term), 0);
}

fn count_untouched_seats(term: &Term) -> u16 {
    let Some(Tie::Ended { untouched_seats, .. }) = term.seating.find_tie("p") else { panic!() };
    *untouched_seats
}

#[test]
fn a_director_who_returns_does_not_displace_the_new_one() {
    let mut term = term();
    apply(&mut term, EventKind::Resigned, "m0", START).unwrap();
    let director = |term: &Term| {
        let term = term.without_event("Resigned m0", START).unwrap();
        let directors = term.sitting().filter(|member| member.office == Office::Director);
        directors.map(|member| member.id.clone()).collect::<Vec<_>>()
    };
    assert_eq!(director(&term), ["m0"]);

    term.set_offices(Some("m1"), &[]).unwrap();
    assert_eq!(director(&term), ["m1"]);
}

#[test]
fn a_departure_stands_once_the_member_has_been_entered_again() {
    let mut term = term();
    for id in ["m1", "m2"] {
        apply(&mut term, EventKind::Resigned, id, START).unwrap();
    }
    term.enrol(Member::new("again".into(), "名1".into(), None));
    apply(&mut term, EventKind::Elected, "again", START).unwrap();

    assert_eq!(term.without_event("Resigned m1", START).err(), Some(TermError::EventStands));
}

/// The date in June 2027, or null for 0.
fn june(day: i8) -> Value {
    json!((day > 0).then(|| date(2027, 6, day).to_string()))
}

fn old_member(id: &str, poll: &str, seated_on: i8, left_on: i8) -> Value {
    json!({
        "id": id, "name": id, "office": "member", "seated_on": june(seated_on), "left_on": june(left_on),
        "candidacy": { "poll": poll, "position": 0, "photo": null },
        "holding": null, "account": null, "invitation": null, "is_invited_by_chair": false
    })
}

fn old_event(kind: &str, member: &str, day: i8, poll: Option<&str>) -> Value {
    json!({
        "id": member, "kind": kind, "member": member, "day": june(day), "poll": poll,
        "notice": "n", "posted_on": june(day)
    })
}

/// Opens a term as 0.7.0 stored it: the poll `p` seated `a` and `b`, and `others` follow them.
#[track_caller]
fn open_old_term(others: &[Value], fields: &Value) -> Term {
    let members = [&[old_member("a", "p", 1, 0), old_member("b", "p", 1, 0)], others].concat();
    let mut json = json!({
        "starts_on": june(1), "ends_on": "2032-06-01", "seats": 3, "members": members, "events": [],
        "poll": "p", "tied_seats": null, "recorded_on": june(1), "handed_over_on": null,
        "caretaker": null, "notice": null
    });
    json.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());

    let converted: Term = serde_json::from_value(json.clone()).unwrap();
    let term: Term = serde_json::from_str(&serde_json::to_string(&converted).unwrap()).unwrap();
    let show = |day: Option<Date>| json!(day.map(|day| day.to_string()));
    let shown =
        term.members.iter().map(|new| json!([new.id, show(new.seated_on()), show(new.left_on())]));
    let stored = members.iter().map(|old| json!([old["id"], old["seated_on"], old["left_on"]]));
    assert_eq!(shown.collect::<Vec<_>>(), stored.collect::<Vec<_>>());
    assert_eq!(
        [json!(term.seats()), show(Some(term.ends_on()))],
        [json["seats"].take(), json["ends_on"].take()]
    );
    term
}

#[test]
fn a_stored_tie_is_still_open_or_can_be_reopened() {
    let term = open_old_term(&[], &json!({ "tied_seats": { "poll": "p", "count": 1 } }));
    assert_eq!(term.seating.open_ties().collect::<Vec<_>>(), [("p", 1)]);

    let term = open_old_term(&[], &json!({ "released_ties": { "p": "n" } }));
    assert_eq!(count_untouched_seats(&term), 1);

    let enlarged = json!({
        "seats": 5, "released_ties": { "p": "n" }, "events": [old_event("elected", "x", 5, Some("q"))],
        "added_seats": [{ "poll": "q", "count": 2, "is_annulled": false }]
    });
    assert_eq!(count_untouched_seats(&open_old_term(&[old_member("x", "q", 5, 0)], &enlarged)), 0);
}

#[test]
fn a_stored_annulment_of_a_term_can_be_revoked() {
    let fields = json!({ "ends_on": june(9), "end_before_annulment": "2032-06-01" });
    let mut term = open_old_term(&[], &fields);
    assert!(term.awaits_suspension());

    term.set_annulled("p", false, date(2027, 6, 20));
    assert_eq!((term.is_annulled(), term.ends_on()), (false, date(2032, 6, 1)));
}

#[test]
fn a_stored_annulment_of_an_enlargement_can_be_revoked() {
    let others =
        [old_member("c", "p", 12, 0), old_member("x", "q", 5, 9), old_member("y", "q", 5, 9)];
    let events = [
        old_event("elected", "x", 5, Some("q")),
        old_event("elected", "y", 5, Some("q")),
        old_event("stepped_in", "c", 12, None),
    ];
    let fields = json!({
        "events": events, "unseated": ["x", "y"],
        "added_seats": [{ "poll": "q", "count": 1, "is_annulled": true }]
    });
    let mut term = open_old_term(&others, &fields);

    term.set_annulled("q", false, date(2027, 6, 20));
    assert_eq!((term.seats(), standing(&term, "c")), (4, Standing::Alternate));
    assert_eq!(
        [4, 5, 9, 12, 20].map(|day| term.deciding_on(date(2027, 6, day)).len()),
        [2, 4, 2, 3, 4]
    );
}

#[test]
fn a_stored_annulment_removes_nobody_whom_it_had_not_removed() {
    let elected = old_event("elected", "x", 5, Some("q"));
    let added = json!([{ "poll": "q", "count": 1, "is_annulled": true }]);

    // The resignation of `x` was undone after the annulment.
    let fields = json!({ "events": [elected], "added_seats": [{ "poll": "q", "count": 0, "is_annulled": true }] });
    open_old_term(&[old_member("x", "q", 5, 0)], &fields);

    let fields =
        json!({ "events": [elected, old_event("resigned", "x", 9, None)], "added_seats": added });
    let term = open_old_term(&[old_member("x", "q", 5, 9)], &fields);
    assert_eq!([4, 5, 9].map(|day| term.deciding_on(date(2027, 6, day)).len()), [2, 3, 2]);
}

#[test]
fn stored_events_can_be_undone_and_undone_seats_still_count_at_past_meetings() {
    let fields = json!({
        "events": [old_event("resigned", "c", 20, None)],
        "undone_seats": [old_member("gone", "", 5, 9)]
    });
    let term = open_old_term(&[old_member("c", "p", 1, 20)], &fields);
    assert_eq!([4, 5, 9, 20].map(|day| term.deciding_on(date(2027, 6, day)).len()), [3, 4, 3, 2]);
    assert_eq!(term.without_event("c", date(2027, 6, 21)).unwrap().sitting().count(), 3);
}
