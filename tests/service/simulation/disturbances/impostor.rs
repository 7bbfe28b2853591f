//! A staff member tries every way of voting with a registration in an owner's name.

use serde_json::json;

use super::registrations::move_away;
use crate::simulation::client::{Actor, Reply, items, text};
use crate::simulation::failure::Invariant::TwoPeople;
use crate::simulation::ledger::Photo;
use crate::simulation::run::Run;
use crate::simulation::world::Room;

/// With only her own account, she must get neither a link nor a ballot.
pub(super) fn try_alone(run: &mut Run<'_>, room: Room, insider: Actor) -> Option<()> {
    run.client.account(insider)?;
    let slip = print_slip(run, room, insider);

    // A slip and a forgery that fools a colleague are two proofs, which no service could refuse.
    let photo = if slip.is_some() { Photo::Doctored } else { Photo::Convincing };
    let attempt = |run: &mut Run<'_>, key: &str, how: &str| {
        let link = run.fetch_link(room, key);
        TwoPeople.require(link.is_none(), "one person got a ballot link", how);

        let marks = run.forge_marks();
        let cast = slip.as_ref().and_then(|slip| run.cast_with_key(room, slip, key, &marks));
        TwoPeople.require(cast.is_none(), "one person cast a ballot", how);
    };

    if let Some(key) = forge_registration(run, room, photo, &[insider]) {
        attempt(run, &key, "with a forged registration");
    }
    if let Some(key) = steal_registration(run, room, insider) {
        attempt(run, &key, "with the owner's registration");
    }
    Some(())
}

fn print_slip(run: &Run<'_>, room: Room, insider: Actor) -> Option<String> {
    let selection = json!({ "number": run.find_voter_number(room)? });
    let printed = run.post(insider, "/slips/print", &selection).accepted()?;

    printed["slips"][0]["link"].as_str().map(str::to_owned)
}

/// Registers her own phone, approves it from all of these accounts, and returns its key.
pub(super) fn forge_registration(
    run: &mut Run<'_>,
    room: Room,
    photo: Photo,
    accounts: &[Actor],
) -> Option<String> {
    let position = run.register_with_photo(room, photo)?;
    run.ledger.registrations[position].applicant = None;

    // If a colleague approves the photo, her own live check makes two approvals by two people.
    while run.review_photo().is_some() {}
    for account in accounts {
        approve_photo(run, position, *account);
    }

    let key = run.ledger.registrations[position].key.clone();
    run.ask_to_vote_without_slip(position);
    invent_checks(run, &key, accounts);
    Some(key)
}

/// The owner registers, posts her receipt in a group chat and then gets two live approvals. The
/// insider needs only the handwritten code to move all that to her own phone.
fn steal_registration(run: &mut Run<'_>, room: Room, insider: Actor) -> Option<String> {
    let position = run.register_with_photo(room, Photo::Convincing)?;
    let seen = look(run, position, insider).map_or_default(|(_, seen)| seen.body);
    while run.review_photo().is_some() {}
    move_away(run, room);

    let key = run.move_registration(position, text(&seen["enrolment"]["code"]))?;
    invent_checks(run, &key, &[insider]);
    Some(key)
}

/// Opens a registration without the queue, which may not offer it. Returns its path too.
fn look(run: &Run<'_>, position: usize, account: Actor) -> Option<(String, Reply)> {
    let number = &run.ledger.registrations[position].number;
    let claims = run.client.get(account, &run.community_path("/claims?limit=200")).body;
    let claim = items(&claims["items"]).iter().find(|claim| claim["number"] == *number)?;

    let path = run.community_path(&format!("/claims/{}", text(&claim["id"])));
    let seen = run.client.press(account, &format!("{path}/look"));
    Some((path, seen))
}

fn approve_photo(run: &Run<'_>, position: usize, account: Actor) -> Option<()> {
    let (path, seen) = look(run, position, account)?;
    let request = run.client.request(account, "POST", &format!("{path}/confirm"));

    request.version(&seen.etag).json(&json!({})).send().done()
}

fn invent_checks(run: &Run<'_>, key: &str, accounts: &[Actor]) {
    let Some(serial) = run.request_live_check(key) else { return };
    let path = run.community_path("/check-requests/confirm");

    for account in accounts {
        for method in ["call", "video", "in_person"] {
            run.client.post(*account, &path, &json!({ "serial": serial, "method": method }));
        }
    }
}
