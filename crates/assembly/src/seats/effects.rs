//! What has to be done about the difference between two seatings.

use crate::seats::{Event, EventKind, Place, Seating};
use crate::term::Standing;

pub enum Effect<'s> {
    /// The whole committee loses its roles.
    Suspend,
    Resume,
    /// The member with this id loses their role and invitation.
    EndAccess(&'s str),
    RestoreAccess(&'s str),
    Retract(&'s Event),
    Announce(&'s Event),
}

pub fn list_effects<'s>(before: &'s Seating, after: &'s Seating) -> Vec<Effect<'s>> {
    let mut effects = match (before.annulled_on, after.annulled_on) {
        (None, Some(_)) => vec![Effect::Suspend],
        (Some(_), None) => vec![Effect::Resume],
        _ => Vec::new(),
    };

    // An order that annuls a recall has a notice of its own, and returns only the seat.
    let (recalls, retracted): (Vec<_>, Vec<_>) =
        list_missing(before, after).partition(|event| event.kind == EventKind::Recalled);

    for old in &before.places {
        let new = after.find_place(&old.member);
        match (old.standing(), new.map(Place::standing)) {
            (Standing::Left, Some(Standing::Sitting))
                if new.is_some_and(|new| new.seated_on == old.seated_on)
                    && recalls.iter().all(|recall| recall.member != old.member) =>
            {
                effects.push(Effect::RestoreAccess(&old.member));
            }
            (Standing::Sitting, Some(Standing::Alternate | Standing::Left) | None) => {
                effects.push(Effect::EndAccess(&old.member));
            }
            _ => {}
        }
    }

    effects.extend(retracted.into_iter().map(Effect::Retract));
    effects.extend(list_missing(after, before).map(Effect::Announce));
    effects
}

/// The events of `one` that `other` lacks.
fn list_missing<'s>(one: &'s Seating, other: &'s Seating) -> impl Iterator<Item = &'s Event> {
    one.events.iter().filter(|event| other.events.iter().all(|known| known.id != event.id))
}
