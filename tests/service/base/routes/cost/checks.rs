//! In-person checks in a community that already has one check and one request for every flat.

use super::community::{locate, name};
use super::meter::{Meter, REQUESTS};
use crate::builders::Browser;
use crate::prelude::*;
use crate::support::database::alter;

fn owner(flat: usize) -> Value {
    let [building, stair, room] = locate(flat).map(|part| part.to_string());
    json!({ "unit": { "building": building, "stair": stair, "room": room }, "name": name(flat) })
}

/// Adds rows that cannot be decrypted, so a request that reads them fails.
fn add_other_owners(open: &Open<'_>, witness: &Person<'_>, count: usize) {
    let copies = format!(
        "WITH RECURSIVE copies (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM copies WHERE n < {count})"
    );
    let community = &open.poll.community;
    let witness = &witness.id;
    let now = open.server.now().as_millisecond();
    let statements = format!(
        "{copies} INSERT INTO identity_checks (id, community_id, number, holder, person, witness_id, checked_at)
         SELECT 'c' || n, '{community}', n, 'h' || n, '', '{witness}', {now} FROM copies;
         {copies} INSERT INTO check_requests (id, community_id, serial_digest, person, expires_at)
         SELECT 'r' || n, '{community}', 's' || n, '', {now} + 600000 FROM copies;"
    );
    alter(open.server, &statements);
}

pub(super) fn measure_checks(
    meter: &Meter<'_>,
    open: &Open<'_>,
    witness: &Person<'_>,
    flats: usize,
) {
    add_other_owners(open, witness, flats);
    meter.settle();
    let poll = &open.poll;
    let phones: Vec<_> =
        (0..REQUESTS).map(|_| Browser::new(open.server, &poll.community)).collect();

    let offer = format!("/api/v1/public/communities/{}/check-offer", poll.community);
    meter.measure("voting_show_check_offer", "", |_| drop(open.server.get(&offer).ok(200)));

    let request = |index: usize| phones[index].request_check(&owner(index));
    meter.measure("voting_request_check", "", |index| drop(request(index)));

    let requests: Vec<Value> = (0..REQUESTS).map(request).collect();
    for (operation, step) in [("voting_look_up_owner", "look"), ("voting_confirm_owner", "confirm")]
    {
        meter.measure_step(operation, |index| {
            poll.handle_check(witness, step, &requests[index]).ok(200);
        });
    }
    meter.measure_step("voting_collect_check", |index| {
        phones[index].collect_check(&requests[index]).ok(200);
    });
    meter.measure("public_resume_owners", "after a check", |index| drop(phones[index].resume()));

    let passes: Vec<String> = phones.iter().map(Browser::resume).collect();
    let pages: Vec<_> = open.voters[..REQUESTS].iter().map(|voter| open.page(voter)).collect();
    meter.measure("voting_use_check", "", |index| {
        open.use_check(&pages[index], &[&passes[index]]).ok(200);
    });

    let list = format!("/api/v1/communities/{}/identity-checks?count=true&limit=5", poll.community);
    meter.measure("voting_list_checks", "", |_| drop(poll.chair.get(&list).ok(200)));
}
