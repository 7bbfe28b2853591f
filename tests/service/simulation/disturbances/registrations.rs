//! Owners register their phones, retake their photos, change phones and move away.

use super::Nature::Ordinary;
use super::{Disturbance, Quirk, Span};
use crate::simulation::ledger::Photo;
use crate::simulation::plan::Setting;
use crate::simulation::run::Run;
use crate::simulation::step::Step;
use crate::simulation::world::Room;

const UNTIL_THE_LAST_DAY: Span = Step::PublishRoll..=Step::LateVotes;
const SPANS: &[Span] = &[UNTIL_THE_LAST_DAY];
/// These owners vote by phone even if there is paper too.
const PHONE_VOTERS: &[Room] = &[102, 105, 108, 111];

pub(super) const ALL: &[Disturbance] = &[
    Disturbance::new("photo-registration", Ordinary, SPANS, register)
        .with_values(PHONE_VOTERS)
        .only_if(Setting::has_phones),
    Disturbance::new("blurred-photo", Ordinary, SPANS, |run, room| {
        run.register_with_photo(room, Photo::Blurred).map(drop)
    })
    .with_values(PHONE_VOTERS)
    .only_if(Setting::has_phones)
    .may_end_within(UNTIL_THE_LAST_DAY, |run, room| {
        run.send_photo(run.find_registration(room)?, Photo::Convincing)
    }),
    Disturbance::new("new-phone", Ordinary, SPANS, |run, room| {
        run.find_registration(room).map(drop).or_else(|| register(run, room))
    })
    .with_values(PHONE_VOTERS)
    .only_if(Setting::has_phones)
    .ends(change_phone),
    Disturbance::new("absent-owner", Ordinary, SPANS, move_away)
        .with_values(PHONE_VOTERS)
        .only_if(Setting::has_phones),
];

fn register(run: &mut Run<'_>, room: Room) -> Option<()> {
    run.register_with_photo(room, Photo::Convincing).map(drop)
}

fn change_phone(run: &mut Run<'_>, room: Room) -> Option<()> {
    let position = run.find_registration(room)?;
    let key = run.move_registration(position, &run.ledger.registrations[position].code)?;

    run.ledger.registrations[position].key = key;
    Some(())
}

pub(super) fn move_away(run: &mut Run<'_>, room: Room) -> Option<()> {
    let position = run
        .find_registration(room)
        .filter(|position| run.ask_to_vote_without_slip(*position).is_some())
        .or_else(|| run.register(room, "no_slip"))?;

    run.adopt(Quirk::Absent(room));
    run.get_live_checks(position);
    Some(())
}
