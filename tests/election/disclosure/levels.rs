//! Tests that a remark is as prominent as it deserves to be, and no more.

use yepiao_election::disclosure::{
    Addendum, Disclosure, Doubt, Facts, Incident, IncidentKind, Level,
};

use super::poll::{AGAINST, FAVOUR, Kind, Poll, Vote, weight};

/// Discloses a vote in which 72 of 100 owners returned their ballot.
fn disclose(favour: usize, add_slips: impl Fn(&mut Facts)) -> Disclosure {
    let absent = (28, Vote::Absent, Some(Doubt::Unreturned));
    let poll =
        Poll::new(Kind::Matter, &[(favour, FAVOUR, None), (72 - favour, AGAINST, None), absent]);

    let mut facts = poll.facts();
    add_slips(&mut facts);
    poll.disclose_with(facts, &[])
}

#[test]
fn unreturned_ballots_are_weighed_only_if_a_box_was_unsafe() {
    assert!(disclose(37, |_| {}).is_clean());

    for kind in [IncidentKind::BoxesUnchecked, IncidentKind::SealBroken] {
        let add_incident = |facts: &mut Facts| facts.incidents.push(Incident::new(kind));
        assert_eq!(disclose(50, add_incident).level(), Level::Warning);
        assert_eq!(disclose(51, add_incident).level(), Level::Note);
    }
}

#[test]
fn a_corrected_box_is_weighed_by_the_difference() {
    for kind in [IncidentKind::BoxRaised, IncidentKind::BoxLowered] {
        let levels = [1, 20].map(|count| {
            disclose(40, |facts| facts.incidents.extend(Incident::counted(kind, count))).level()
        });
        assert_eq!(levels, [Level::Note, Level::Warning]);
    }

    let undo_correction = |facts: &mut Facts| {
        facts.incidents.extend(Incident::counted(IncidentKind::BoxLowered, 20));
        facts.incidents.extend(Incident::counted(IncidentKind::BoxRaised, 20));
    };
    assert_eq!(disclose(40, undo_correction).level(), Level::Note);
}

#[test]
fn a_typed_figure_can_give_a_warning_but_never_holds_up_a_result() {
    for (people, level) in [(0, Level::Note), (1, Level::Note), (30, Level::Warning)] {
        let upheld = Addendum::ObjectionsUpheld { count: 1, weight: weight(people) };
        let disclosure = disclose(60, |facts| facts.addenda.push(upheld.clone()));
        assert_eq!((disclosure.level(), disclosure.needs_ruling()), (level, false));
    }
}

#[test]
fn an_excluded_box_is_one_note_unless_it_is_decisive() {
    let exclude_box = |facts: &mut Facts| {
        facts.add(Doubt::Rejected, weight(3));
        facts.incidents.extend(Incident::counted(IncidentKind::BoxSealedLate, 3));
        facts.incidents.extend(Incident::counted(IncidentKind::EnvelopeLate, 3));
        facts.addenda.push(Addendum::BoxesExcluded { uncounted: weight(3), counted: weight(0) });
    };

    let clear = disclose(60, exclude_box);
    let levels = clear.lines.iter().map(|line| line.level).filter(|level| *level != Level::Fact);
    assert_eq!(Vec::from_iter(levels), [Level::Note]);
    assert!(!clear.needs_ruling());
    assert!(disclose(37, exclude_box).needs_ruling());
}

#[test]
fn a_late_invitation_keeps_its_warning_until_its_ballots_are_weighed() {
    let levels = [None, Some(0), Some(1), Some(30)].map(|ballots: Option<u32>| {
        let invite = |facts: &mut Facts| {
            let names = vec!["甲".to_owned()];
            facts.incidents.extend(Incident::named(IncidentKind::StaffInvited, names.clone()));
            facts.addenda.extend(ballots.map(|count| Addendum::LinkedAccounts {
                names,
                count,
                weight: weight(count.into()),
            }));
        };
        disclose(60, invite).level()
    });
    assert_eq!(levels, [Level::Warning, Level::Note, Level::Note, Level::Warning]);
}
