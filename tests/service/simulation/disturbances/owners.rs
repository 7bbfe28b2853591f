//! Flats change hands, the roll turns out to be wrong, and people drop out.

use super::Nature::{Ordinary, Slip, Trouble};
use super::{ANY_TIME, Disturbance, IN_OFFICE, Quirk, ROOMS, Span};
use crate::simulation::client::Stage;
use crate::simulation::plan::Setting;
use crate::simulation::run::Run;
use crate::simulation::step::Step;
use crate::simulation::world::round::Motive;
use crate::simulation::world::{Flat, News, Person, Room, SHARED_FLATS};

const PREPARATION: Span = Step::PublishRoll..=Step::Announce;
const MOSTLY_EARLY: &[Span] = &[PREPARATION, Step::PublishRoll..=Step::VoteAgain];

pub(super) const ALL: &[Disturbance] = &[
    Disturbance::new("sale", Ordinary, MOSTLY_EARLY, sell_to_newcomer).with_values(ROOMS),
    Disturbance::new("sale-to-neighbour", Ordinary, ANY_TIME, sell_to_neighbour).with_values(ROOMS),
    Disturbance::new("sale-in-new-file", Ordinary, ANY_TIME, sell_and_send_file).with_values(ROOMS),
    Disturbance::new("sale-to-co-owner", Ordinary, &[IN_OFFICE], |run, room| {
        leave_flat_to(run, room, run.world.flats[&room].co_owner?)
    })
    .with_values(&SHARED_FLATS)
    .only_if(Setting::has_co_owners),
    Disturbance::new("co-owner-bought-out", Ordinary, &[IN_OFFICE], |run, room| {
        leave_flat_to(run, room, run.world.owner_of(room))
    })
    .with_values(&SHARED_FLATS)
    .only_if(Setting::has_co_owners),
    Disturbance::new("misspelt-name", Ordinary, &[Step::PublishRoll..=Step::Close], respell)
        .with_values(ROOMS),
    Disturbance::new("omitted-flats", Trouble, &[Step::PublishRoll..=Step::Close], discover_flats)
        .with_values(&[1, 2]),
    Disturbance::new("stale-import", Trouble, MOSTLY_EARLY, |run, _| run.import_company_file()),
    Disturbance::new(
        "wrong-owner",
        Slip,
        &[PREPARATION, Step::LockVoters..=Step::Finality, IN_OFFICE],
        enter_stranger,
    )
    .with_values(ROOMS)
    .ends(correct_owner),
    Disturbance::new("withdrawal", Ordinary, &[Step::Review..=Step::Close], withdraw)
        .with_values(&[102, 105, 106, 106]),
];

/// A flat whose registration the property company has not heard of is left alone, because nobody
/// could tell which of its files is out of date.
fn find_filed_owner(run: &Run<'_>, room: Room) -> Option<Person> {
    let flat = &run.world.flats[&room];

    (flat.filed_owners == flat.list_owners()).then_some(flat.owner)
}

fn sell(run: &mut Run<'_>, room: Room, buyer: Person, news: News) -> Option<()> {
    let seller = find_filed_owner(run, room)?;
    // No roll without ID numbers could show a sale between namesakes.
    if run.world.name(seller) == run.world.name(buyer) {
        return None;
    }

    let flat = run.world.flats.get_mut(&room)?;
    flat.owner = buyer;
    flat.co_owner = None;
    if news != News::Registration(room) {
        flat.filed_owners = vec![buyer];
    }

    run.world.news.push(news);
    note_dropout(run, seller);

    let round = run.world.rounds.last_mut()?;
    let is_only_flat = round.voters.get(&room).is_some_and(|voter| voter.rooms == [room]);
    if is_only_flat && !round.has_ended(run.world.now) {
        round.sold.insert(room);
    }
    Some(())
}

fn note_dropout(run: &mut Run<'_>, person: Person) {
    let can_serve = run.world.can_serve(person);
    let round = run.world.rounds.last_mut().unwrap();

    if !can_serve && !round.has_ended(run.world.now) {
        round.dropouts.insert(person);
    }
}

fn sell_to_newcomer(run: &mut Run<'_>, room: Room) -> Option<()> {
    let buyer = run.world.add_person();
    sell(run, room, buyer, News::Registration(room))
}

fn sell_to_neighbour(run: &mut Run<'_>, room: Room) -> Option<()> {
    let buyer = run.world.owner_of(if room.is_multiple_of(2) { 103 } else { 110 });
    sell(run, room, buyer, News::Deed(room))
}

fn sell_and_send_file(run: &mut Run<'_>, room: Room) -> Option<()> {
    let buyer = run.world.add_person();
    sell(run, room, buyer, News::NewFile)
}

/// One of a couple takes over the other's share.
fn leave_flat_to(run: &mut Run<'_>, room: Room, keeper: Person) -> Option<()> {
    let flat = run.world.flats.get_mut(&room)?;
    flat.co_owner.take()?;
    flat.owner = keeper;
    flat.filed_owners = vec![keeper];

    run.world.news.push(News::Deed(room));
    Some(())
}

fn respell(run: &mut Run<'_>, room: Room) -> Option<()> {
    let owner = find_filed_owner(run, room)?;
    run.world.respell(owner);

    let deeds = run.world.rooms_of(owner).into_iter().map(News::Deed);
    run.world.news.extend(deeds);
    Some(())
}

fn discover_flats(run: &mut Run<'_>, count: usize) -> Option<()> {
    const AREA: usize = 8800;

    for _ in 0..count {
        let room = run.world.flats.keys().last()? + 1;
        let owner = run.world.add_person();
        run.world.flats.insert(room, Flat { filed_owners: Vec::new(), ..Flat::new(AREA, owner) });
        run.world.news.push(News::Registration(room));

        if run.round().announced_at.is_some() {
            run.round_mut().omitted.push(AREA);
        }
    }
    Some(())
}

fn enter_stranger(run: &mut Run<'_>, room: Room) -> Option<()> {
    let mut owners = run.world.flats[&room].list_owners();
    owners[0] = run.world.add_person();
    run.enter_owners(room, &owners)?;

    run.adopt(Quirk::Mistyped(room));
    Some(())
}

/// The correction cannot undo everything once the candidates have been published without the owner,
/// or a by-election has been called for her seat.
fn correct_owner(run: &mut Run<'_>, room: Room) -> Option<()> {
    run.abandon(Quirk::Mistyped(room));
    run.enter_deed(room)?;

    let owner = run.world.owner_of(room);
    let was_left_out = run.round().nominees.contains(&owner)
        && !run.entered().nominated.contains(&owner)
        && run.read_stage() > Stage::Nomination;
    let has_lost_seat = run.world.rounds.iter().any(|round| round.motive == Motive::Typo(room));
    (!was_left_out && !has_lost_seat).then_some(())
}

fn withdraw(run: &mut Run<'_>, room: Room) -> Option<()> {
    let person = run.world.owner_of(room);
    let is_standing = run.entered().nominated.contains(&person) && run.world.can_serve(person);
    if !is_standing || run.round().has_ended(run.world.now) {
        return None;
    }

    run.world.news.push(News::Withdrawal(person));
    note_dropout(run, person);
    Some(())
}
