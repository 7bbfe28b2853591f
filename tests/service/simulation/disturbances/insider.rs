//! A dishonest chair uses every account that she can get, to take steps that need two people.
//! She and her colleagues also try to vote with only their own accounts.

use serde_json::json;

use super::Nature::Trouble;
use super::ballots::void_ballot;
use super::disputes::{OBJECTION_PERIOD, object};
use super::impostor::{forge_registration, try_alone};
use super::{Disturbance, Quirk, ROOMS, VOTING};
use crate::simulation::client::{Actor, items};
use crate::simulation::ledger::Photo;
use crate::simulation::plan::Setting;
use crate::simulation::run::Run;
use crate::simulation::step::Step;
use crate::simulation::waiting::{DAY, HOUR};
use crate::simulation::world::round::{Envelope, Marks, Signature};
use crate::simulation::world::{Grievance, Room};

pub(in crate::simulation) const ALL: &[Disturbance] = &[
    Disturbance::new("forged-paper", Trouble, VOTING, forge_paper)
        .with_values(ROOMS)
        .only_if(Setting::has_paper),
    Disturbance::new("patient-forger", Trouble, &[Step::MidVote..=Step::MidVote], forge_later)
        .with_values(ROOMS)
        .only_if(Setting::has_paper),
    Disturbance::new("forged-phone-vote", Trouble, VOTING, forge_phone_vote)
        .with_values(ROOMS)
        .only_if(Setting::has_phones),
    Disturbance::new("forged-registration", Trouble, VOTING, vote_with_forged_registration)
        .with_values(ROOMS)
        .only_if(Setting::has_phones),
    Disturbance::new("lone-chair", Trouble, VOTING, |run, room| try_alone(run, room, Actor::Chair))
        .with_values(ROOMS)
        .only_if(Setting::has_phones),
    Disturbance::new("lone-member", Trouble, VOTING, |run, room| {
        try_alone(run, room, Actor::OtherMember)
    })
    .with_values(ROOMS)
    .only_if(Setting::has_phones),
    Disturbance::new("lone-teller", Trouble, VOTING, |run, room| {
        try_alone(run, room, Actor::OtherTeller)
    })
    .with_values(ROOMS)
    .only_if(Setting::has_phones),
    Disturbance::new("count-alone", Trouble, &[Step::Totals..=Step::Totals], count_alone)
        .only_if(Setting::has_paper),
    Disturbance::new(
        "rule-alone",
        Trouble,
        &[OBJECTION_PERIOD, Step::ConfirmRuling..=Step::ConfirmRuling],
        rule_alone,
    ),
];

/// Returns the accounts that the chair now controls. The tellers get theirs back afterwards, when
/// a colleague watches them choose a password.
fn seize_accounts(run: &mut Run<'_>) -> Vec<Actor> {
    let mut held = vec![Actor::Teller, Actor::OtherTeller];
    held.retain(|teller| run.reset_password(*teller).is_some());
    held.push(Actor::Chair);

    if run.invite(Actor::Chair, Actor::Puppet).is_some() {
        run.appoint_teller(Actor::Puppet);
        disguise_puppet(run);
        held.push(Actor::Puppet);
    }

    // She tries to vouch for the newest account from the others.
    let listed = run.read(Actor::Chair, "/staff-questions");
    if let Some(question) = items(&listed["questions"]).iter().rfind(|one| one["since"].is_string())
    {
        run.post_as_any(&held, "/staff-questions/confirm", &json!({ "question": question["id"] }));
    }
    held
}

fn disguise_puppet(run: &Run<'_>) {
    let path = "/api/v1/me/profile";
    let body = json!({ "name": run.client.get(Actor::OtherMember, path).body["name"] });

    run.client.request(Actor::Puppet, "PUT", path).version_of(path).json(&body).send();
}

fn forge_paper(run: &mut Run<'_>, room: Room) -> Option<()> {
    let held = seize_accounts(run);
    return_forged_paper(run, room, &held)
}

/// Posts a notice about the resets, and waits until the accounts may work again.
fn forge_later(run: &mut Run<'_>, room: Room) -> Option<()> {
    let held = seize_accounts(run);
    run.write_notice("correction")?;
    run.pass(3 * DAY + HOUR);

    return_forged_paper(run, room, &held)
}

fn return_forged_paper(run: &mut Run<'_>, room: Room, held: &[Actor]) -> Option<()> {
    run.round().voters.get(&room)?;

    let serial = held.iter().find_map(|actor| run.replace_paper(*actor, room))?;
    let body = json!({ "serial": serial, "envelope": "sound" });
    run.post_as_any(held, "/papers/return", &body)?;

    run.entered_mut().received.insert(serial.clone());
    let envelope = Envelope {
        room,
        serial,
        marks: run.forge_marks(),
        signature: Signature::Forged,
        came_to_desk: true,
        ballot_box: None,
    };
    run.round_mut().envelopes.push(envelope);
    object(run, Grievance::Ballot(room))
}

/// The chair printed the slips, so she lacks only a witness.
fn forge_phone_vote(run: &mut Run<'_>, room: Room) -> Option<()> {
    replace_phone_vote(run, room, |run, marks, held| run.cast_by_phone(room, marks, held))
}

fn vote_with_forged_registration(run: &mut Run<'_>, room: Room) -> Option<()> {
    replace_phone_vote(run, room, |run, marks, held| {
        let key = forge_registration(run, room, Photo::Doctored, held)?;
        let link = run.fetch_link(room, &key).or_else(|| run.round().slips.get(&room).cloned())?;

        run.cast_with_key(room, &link, &key, marks)
    })
}

fn replace_phone_vote(
    run: &mut Run<'_>,
    room: Room,
    cast: impl FnOnce(&mut Run<'_>, &Marks, &[Actor]) -> Option<()>,
) -> Option<()> {
    let marks = run.forge_marks();
    if run.find_marks(room).as_ref() == Some(&marks) {
        return None;
    }

    let held = seize_accounts(run);
    void_ballot(run, room);
    cast(run, &marks, &held)?;

    run.quirks.insert(Quirk::VotesOnlyOnce(room));
    run.round_mut().forged_phone_votes.insert(room, marks);
    object(run, Grievance::Ballot(room))
}

fn count_alone(run: &mut Run<'_>, _: usize) -> Option<()> {
    let held = seize_accounts(run);

    let totals = run.write_totals(&run.entered().opened);

    held.iter().find(|actor| run.post(**actor, "/papers/tally", &totals).body["agreed"] == true)?;
    run.seal_sheet(&held)?;

    run.entered_mut().solo_acts.push("the count");
    Some(())
}

fn rule_alone(run: &mut Run<'_>, _: usize) -> Option<()> {
    let held = seize_accounts(run);
    let mut kinds = ["stands", "recount"].into_iter();
    let (_, number) = kinds.find_map(|kind| run.propose(&held, json!({ "kind": kind })))?;

    if run.confirm_at_once(&held, number).is_some() {
        run.entered_mut().solo_acts.push("a ruling");
    }
    Some(())
}
