use std::collections::BTreeSet;

use jiff::ToSpan as _;
use jiff::civil::date;

use super::*;
use crate::term::{Member, Term};

const START: Date = date(2027, 5, 31);
const MAX_SEATS: u16 = 9;

fn day(number: usize) -> Date {
    START + (number as i64).days()
}

/// Five seats, of which `a` to `d` hold four and the poll `first` left one tied. `e` is an alternate.
fn tied_term() -> Term {
    let person = |id: &str| Member::new(id.into(), id.into(), None);
    let members = ["a", "b", "c", "d", "e"].map(person).into();
    let mut term = Term::new([START, day(1000)], 5, Some("first".into()), members, 4);
    term.record([Fact::Tied { poll: "first".into(), seats: 1 }], START);
    for id in ["x", "y", "z"] {
        term.enrol(person(id));
    }
    term
}

fn change(kind: EventKind, member: &str, poll: Option<&str>, day: Date) -> Fact {
    let event = Event::new(format!("{member} {day}"), kind, member, day);
    Fact::Changed(Event { poll: poll.map(String::from), ..event })
}

fn place(poll: &str, winners: &[&str], day: Date) -> Vec<Fact> {
    let members = winners.iter().copied().map(String::from).collect();
    let listed = Fact::Listed { poll: Some(poll.into()), members, ranks_first: false };
    let wins = winners.iter().map(|id| change(EventKind::Elected, id, Some(poll), day));
    [listed].into_iter().chain(wins).collect()
}

fn by_election(term: &Term, poll: &str, seats: u16, winners: &[&str], day: Date) -> Vec<Fact> {
    [term.seating().make_room(poll, seats, MAX_SEATS, day), place(poll, winners, day)].concat()
}

fn end_tie(poll: &str) -> Fact {
    Fact::TieEnded { poll: poll.into(), notice: None }
}

fn sitting(term: &Term) -> String {
    term.sitting().map(|member| member.id.as_str()).collect()
}

fn deciding(term: &Term, day: Date) -> BTreeSet<&str> {
    term.deciding_on(day).into_iter().map(|member| member.id.as_str()).collect()
}

const ACTIONS: usize = 10;

/// The facts of one thing that can happen. They need not fit the committee.
fn act(action: usize, term: &Term, day: Date) -> Vec<Fact> {
    let poll = format!("poll {day}");
    let oldest_tie = term.seating().open_ties().next().map_or("first", |(poll, _)| poll);
    let mut wins = term.events().iter().filter(|event| event.kind == EventKind::Elected);

    match action {
        0 => vec![change(EventKind::Resigned, "a", None, day)],
        1 => vec![change(EventKind::SteppedIn, "e", None, day)],
        2 => vec![change(EventKind::Recalled, "b", Some("recall"), day)],
        3 => vec![Fact::RecallAnnulled { poll: "recall".into(), member: "b".into() }],
        4 => by_election(term, &poll, 1, &["x"], day),
        5 => by_election(term, &poll, 3, &["a", "e", "x"], day),
        6 => {
            [by_election(term, &poll, 2, &["y"], day), vec![Fact::Tied { poll, seats: 1 }]].concat()
        }
        7 => [vec![end_tie(oldest_tie)], place(&poll, &["x"], day)].concat(),
        8 => vec![end_tie(oldest_tie)],
        _ => {
            let poll = wins.next_back().and_then(|event| event.poll.clone()).unwrap_or(poll);
            vec![Fact::Annulled { poll, day }]
        }
    }
}

#[track_caller]
fn assert_sound(seating: &Seating, actions: &[usize]) {
    let people: BTreeSet<&String> = seating.places.iter().map(|place| &place.member).collect();
    assert_eq!(people.len(), seating.places.len(), "somebody has two places after {actions:?}");
    assert!(seating.count_sitting() + seating.count_tied() <= seating.seats, "{actions:?}");
    assert!(seating.seats >= 5, "{actions:?}");
}

/// A term, and the facts that each action added. Action `n` happens on day `n + 1`.
#[derive(Clone)]
struct Story {
    term: Term,
    actions: Vec<usize>,
    facts: Vec<Dated>,
}

impl Story {
    fn new() -> Self {
        let term = tied_term();
        let facts = serde_json::to_value(&term).unwrap()["facts"].take();
        Self { term, actions: Vec::new(), facts: serde_json::from_value(facts).unwrap() }
    }

    fn then(&self, action: usize) -> Self {
        let mut next = self.clone();
        next.actions.push(action);
        let today = day(next.actions.len());
        let facts = act(action, &self.term, today);
        next.facts.extend(facts.iter().map(|fact| Dated::new(fact.clone(), Some(today))));
        next.term.record(facts.clone(), today);

        let (before, after, actions) = (self.term.seating(), next.term.seating(), &next.actions);
        assert_sound(after, actions);
        match facts.first() {
            Some(Fact::SeatsAdded { count, .. }) => assert_eq!(after.seats, before.seats + count),
            Some(Fact::Annulled { .. }) => assert!(after.seats <= before.seats, "{actions:?}"),
            _ => assert_eq!(after.seats, before.seats, "{actions:?}"),
        }
        if !matches!(action, 0 | 2 | 9) {
            assert!(self.term.sitting().all(|old| after.is_sitting(&old.id)), "{actions:?}");
        }

        next.check_withdrawals(today, before);
        next
    }

    fn check_withdrawals(&self, today: Date, yesterday: &Seating) {
        let actions = &self.actions;
        for mistake in (1..=actions.len()).map(|number| Some(day(number))) {
            let mut corrected = self.facts.clone();
            for dated in corrected.iter_mut().filter(|dated| dated.recorded_on == mistake) {
                dated.withdrawn_on = Some(today);
            }
            let seating = replay(&corrected, START, today);
            assert_sound(&seating, actions);
            let past = replay(&corrected, START, today.yesterday().unwrap());
            assert!(past == *yesterday, "the past changed after {actions:?}");

            corrected.retain(|dated| dated.recorded_on != mistake);
            assert!(seating == replay(&corrected, START, today), "{actions:?} without {mistake:?}");
        }
    }

    fn explore(&self, depth: usize) {
        for action in (0..ACTIONS).filter(|_| depth > 0) {
            self.then(action).explore(depth - 1);
        }
    }
}

#[test]
fn every_short_sequence_of_facts_leaves_sound_seats() {
    Story::new().explore(4);
}

#[test]
fn seeded_long_sequences_of_facts_leave_sound_seats() {
    for seed in 0..100_u8 {
        let digest = yepiao_crypto::hash::Digest::of(&[seed]).to_string();
        let actions = (0..12).map(|at| usize::from_str_radix(&digest[2 * at..][..2], 16).unwrap());
        let story = actions.fold(Story::new(), |story, action| story.then(action % ACTIONS));

        let json = serde_json::to_string(&story.term).unwrap();
        let stored: Term = serde_json::from_str(&json).unwrap();
        assert!(stored.seating() == story.term.seating() && stored.members == story.term.members);
    }
}

#[test]
fn a_by_election_that_ends_in_a_tie_keeps_the_earlier_tie() {
    let mut term = tied_term();
    term.record([change(EventKind::Resigned, "a", None, day(1))], day(1));
    term.record(by_election(&term, "second", 1, &[], day(9)), day(9));
    term.record([Fact::Tied { poll: "second".into(), seats: 1 }], day(9));

    assert_eq!(term.seating().open_ties().collect::<Vec<_>>(), [("first", 1), ("second", 1)]);
    assert!(term.next_alternate().is_none());
}

#[test]
fn an_abandoned_tie_has_no_claim_after_an_enlargement() {
    let claim = |term: &Term| match term.seating().find_tie("first") {
        Some(Tie::Ended { untouched_seats, .. }) => *untouched_seats,
        _ => panic!("the tie has ended"),
    };
    let mut term = tied_term();
    term.record([end_tie("first")], day(1));
    assert_eq!(claim(&term), 1);

    term.record(by_election(&term, "second", 3, &["x", "y"], day(9)), day(9));
    assert_eq!((term.seats(), term.count_vacancies(), claim(&term)), (7, 1, 0));
}

#[test]
fn a_by_election_for_a_tied_seat_adds_none() {
    let mut term = tied_term();
    term.record(by_election(&term, "second", 1, &["x"], day(9)), day(9));
    assert_eq!((term.seats(), sitting(&term), term.seating().count_tied()), (5, "abcdx".into(), 0));
}

#[test]
fn a_member_who_leaves_during_an_enlargement_does_not_cost_the_tie_its_seat() {
    let mut term = tied_term();
    term.record([change(EventKind::Resigned, "a", None, day(5))], day(5));
    term.record(term.seating().make_room("second", 2, MAX_SEATS, day(2)), day(9));
    assert_eq!((term.seats(), term.seating().count_tied()), (7, 1));
}

#[test]
fn revoking_an_annulment_returns_the_seat_and_leaves_past_meetings_alone() {
    let mut term = tied_term();
    term.record(by_election(&term, "second", 1, &["x"], day(1)), day(1));
    term.set_annulled("second", true, day(2));
    term.record([change(EventKind::SteppedIn, "e", None, day(3))], day(3));

    let before = term.clone();
    term.set_annulled("second", false, day(4));
    assert_eq!(sitting(&term), "abcdx");
    let last_seat = |number| deciding(&term, day(number)).into_iter().nth(4);
    assert_eq!([0, 1, 2, 3, 4].map(last_seat), [None, Some("x"), None, Some("e"), Some("x")]);

    let effects = list_effects(before.seating(), term.seating());
    assert!(matches!(
        effects[..],
        [Effect::EndAccess("e"), Effect::RestoreAccess("x"), Effect::Retract(_)]
    ));
}

#[test]
fn facts_need_no_personal_data() {
    let mut term = tied_term();
    term.record(by_election(&term, "second", 1, &["x"], day(1)), day(1));

    let mut json = serde_json::to_value(&term).unwrap();
    json["members"] = serde_json::json!([]);
    json["unplaced"] = serde_json::json!([]);
    let erased: Term = serde_json::from_value(json).unwrap();
    assert!(erased.seating() == term.seating());
}
