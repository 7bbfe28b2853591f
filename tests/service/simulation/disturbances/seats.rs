//! Members leave, and the chair fills the seats in an order of her own.

use super::Nature::{Ordinary, Trouble};
use super::{Disturbance, IN_OFFICE, Quirk};
use crate::simulation::run::Run;
use crate::simulation::step::Step::TakeOffice;
use crate::simulation::world::{News, Room};

pub(super) const ALL: &[Disturbance] = &[
    Disturbance::new("resignation", Ordinary, &[IN_OFFICE], resign)
        .with_values(&[101, 102, 103, 105]),
    Disturbance::new("walkout", Ordinary, &[IN_OFFICE], walk_out),
    Disturbance::new("postponed-tie", Ordinary, &[TakeOffice..=TakeOffice], |run, _| {
        run.adopt(Quirk::TiePostponed)
    }),
    Disturbance::new(
        "own-by-election",
        Trouble,
        &[TakeOffice..=TakeOffice, IN_OFFICE],
        |run, _| run.draft_own_by_election(),
    ),
];

fn resign(run: &mut Run<'_>, room: Room) -> Option<()> {
    let person = run.world.owner_of(room);

    run.list_sitting().contains(&person).then(|| run.world.news.push(News::Resignation(person)))
}

/// Two members resign together. A by-election for a single seat could not end in a tie.
fn walk_out(run: &mut Run<'_>, _: usize) -> Option<()> {
    // A typo can unseat a member, so the run without it would pick two different people.
    if run.quirks.iter().any(|quirk| matches!(quirk, Quirk::Mistyped(_))) {
        return None;
    }

    let sitting = Vec::from_iter(run.list_sitting());

    run.world.news.extend(sitting.last_chunk::<2>()?.map(News::Resignation));
    Some(())
}
