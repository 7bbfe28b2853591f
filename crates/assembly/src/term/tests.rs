use jiff::civil::date;
use yepiao_election::roll::UnitAddress;

use super::ownership::{Holder, OwnedUnit, Ownership, find_only_holding};
use super::*;
use crate::duties::{Duty, find_law};

const START: Date = date(2027, 5, 31);

/// Seven members `m0` to `m6`, and the alternates `m7` and `m8`.
fn term() -> Term {
    let mut term = Term::new(START, add_years(START, 5).unwrap(), 7, None);
    let member = |number: u8| Member {
        id: format!("m{number}"),
        seated_on: (number < 7).then_some(START),
        ..Member::default()
    };
    term.members = (0..9).map(member).collect();
    term.set_offices(Some("m0"), &[]).unwrap();
    term.handed_over_on = Some(START);
    term
}

fn apply(term: &mut Term, kind: EventKind, member: &str, day: Date) -> Result<(), TermError> {
    term.apply(Event {
        id: format!("{kind:?} {member}"),
        kind,
        member: member.into(),
        day,
        poll: None,
        notice: None,
        posted_on: None,
    })
}

fn open_duties(term: &Term, today: Date) -> Vec<Duty> {
    let duties = term.list_duties(find_law("jilin-changchun").unwrap(), today);
    duties.into_iter().filter(|duty| duty.event.is_none()).map(|duty| duty.duty).collect()
}

#[test]
fn term_dates_clamp_to_the_end_of_shorter_months() {
    let term = term();
    let law = find_law("jilin-changchun").unwrap();
    assert_eq!(term.ends_on, date(2032, 5, 31));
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
    assert_eq!([9, 10, 12].map(|day| term.sitting_on(date(2028, 1, day)).len()), [7, 6, 7]);

    assert_eq!(term.withdraw("SoldFlat m1").err(), Some(TermError::NoVacancy));
    term.withdraw("SteppedIn m7").unwrap();
    assert_eq!(term.next_alternate().unwrap().id, "m7");
    term.withdraw("SoldFlat m1").unwrap();
    assert_eq!((term.sitting().count(), term.events.len()), (7, 0));
}

#[test]
fn an_alternate_cannot_take_a_tied_seat() {
    let mut term = term();
    term.members.remove(6);
    term.tied_seats = Some(TiedSeats { poll: "p".into(), count: 1 });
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
    apply(&mut term, EventKind::Recalled, "m1", START).unwrap();
    term.events[0].poll = Some("recall".into());
    apply(&mut term, EventKind::Elected, "m7", START).unwrap();
    term.members[7].candidacy =
        Some(Candidacy { poll: "by-election".into(), position: 0, photo: None });
    term
}

#[test]
fn an_annulled_by_election_vacates_only_its_own_seats_until_it_is_reinstated() {
    let mut term = term_after_by_election();
    assert_eq!(term.unseat_winners("by-election", START).len(), 1);
    assert!(term.reseat_winners("another poll", 11).is_empty());
    assert_eq!(term.count_vacancies(), 1);

    assert_eq!(term.reseat_winners("by-election", 11), ["m7"]);
    assert_eq!(term.members[7].standing(), Standing::Sitting);
}

#[test]
fn annulments_never_seat_more_members_than_there_are_seats() {
    let mut term = term_after_by_election();
    assert_eq!(term.annul_event("Recalled m1"), Err(TermError::NoVacancy));
    assert!(term.events[0].poll.is_some());

    term.unseat_winners("by-election", START);
    term.annul_event("Recalled m1").unwrap();
    term.reseat_winners("by-election", 11);
    assert_eq!(term.members[1].standing(), Standing::Sitting);
    assert_eq!(term.members[7].standing(), Standing::Alternate);
}

#[test]
fn a_by_election_adds_seats_only_up_to_the_maximum() {
    let mut term = term();
    term.make_room("by-election", 6, 11, START);
    assert_eq!(term.seats, 11);
}

#[test]
fn an_enlargement_keeps_the_seat_of_a_member_who_left_after_its_announcement() {
    let left_on = date(2028, 3, 1);
    let count_seats = |newcomers, announced_on| {
        let mut term = term();
        apply(&mut term, EventKind::Resigned, "m1", left_on).unwrap();
        term.make_room("by-election", newcomers, 11, announced_on);
        term.seats
    };

    assert_eq!(count_seats(2, START), 9);
    assert_eq!(count_seats(2, left_on), 9);
    assert_eq!(count_seats(1, START), 7);
    assert_eq!(count_seats(2, date(2028, 3, 2)), 8);

    let mut term = term();
    apply(&mut term, EventKind::Resigned, "m7", left_on).unwrap();
    term.make_room("by-election", 1, 11, START);
    assert_eq!(term.seats, 8, "an alternate has no seat to keep");
}

#[test]
fn a_seat_that_was_filled_has_not_stayed_empty_although_another_is_vacant() {
    let mut term = term();
    let vacant_on = date(2028, 3, 1);
    apply(&mut term, EventKind::Resigned, "m1", vacant_on).unwrap();
    assert!(term.has_kept_empty(1, vacant_on));
    assert!(!term.has_kept_empty(2, vacant_on));
    assert!(!term.has_kept_empty(1, START));

    apply(&mut term, EventKind::SteppedIn, "m7", date(2028, 4, 1)).unwrap();
    apply(&mut term, EventKind::Resigned, "m2", date(2028, 5, 1)).unwrap();
    assert!(!term.has_kept_empty(1, vacant_on));
}
