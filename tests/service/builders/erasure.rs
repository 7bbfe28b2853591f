//! Erases a community, and checks what is left of an erased poll.

use std::collections::BTreeMap;

use serde_json::json;

use super::TRUSTEES;
use super::drafts::renewal;
use crate::support::database::tables;
use crate::support::server::{Person, Server};
use crate::support::wait::wait_for;

/// Service-wide tables, which may still have rows after a community is deleted.
pub(crate) const SERVICE_TABLES: [&str; 24] = [
    "accounts",
    "alerts",
    "answers",
    "audit_entries",
    "chains",
    "clock",
    "code_limits",
    "communities",
    "database_identity",
    "holiday_years",
    "invitations",
    "known_keys",
    "public_url",
    "refresh_tokens",
    "restorations",
    "schema_migrations",
    "sessions",
    "sign_in_attempts",
    "sign_ins",
    "sms_counts",
    "sms_holds",
    "sms_results",
    "sms_signatures",
    "used_nonces",
];

/// Turns a fully populated community into an expired rehearsal and asserts that all its data is
/// deleted.
pub(crate) fn assert_fully_erased(server: &Server, community: &str) {
    let before = tables(server.database(), "SELECT 1");
    let used = before.values().filter(|rows| **rows > 0).count();
    assert!(used >= 45, "{used} tables have rows: {before:?}");

    // Also populate the tables that the calling test did not use.
    let over = format!(
        "INSERT INTO releases SELECT id, id, 1 FROM slips;INSERT INTO slip_deliveries SELECT id, \
         poll_id, number, id, 'post', issued_by, 1, issued_by, 1 FROM slips;INSERT INTO \
         slip_deliveries_taken_back SELECT id, poll_id, 'other', handed_by, 1 FROM \
         slip_deliveries;INSERT INTO door_visits SELECT id, poll_id, number, 0, how, slip_id, id, \
         NULL, TRUE, NULL, handed_by, 1, 1, NULL FROM slip_deliveries LIMIT 1;INSERT INTO \
         door_photos SELECT id, poll_id, '' FROM door_visits;INSERT INTO photo_rules SELECT \
         poll_id, 'always' FROM door_visits;INSERT INTO box_ticks SELECT poll_id, number, 1 FROM \
         door_visits;INSERT INTO voter_reminders (poll_id, number, due_at, \
         done) SELECT poll_id, number, 1, TRUE FROM door_visits;INSERT INTO stair_reminders \
         SELECT poll_id, '1', '1', 1 FROM door_visits;INSERT INTO voter_requests SELECT id, \
         poll_id, number, 'paper', TRUE, TRUE, 1, NULL, NULL, FALSE FROM door_visits;INSERT INTO \
         named_lists (id, community_id, version, purpose, state, content, roll_id, created_at) \
         SELECT id, community_id, 1, 'comments', 'closed', '{{}}', id, 1 FROM rolls;INSERT INTO \
         list_lines SELECT id, id, 1, '', '', '', NULL, 1, 1 FROM rolls;INSERT INTO list_comments \
         SELECT id, id, community_id, 1, NULL, 1, NULL FROM rolls;INSERT INTO list_tables SELECT \
         id, '' FROM rolls;INSERT INTO sms_reports SELECT id, community_id, NULL, '', \
         9000000000000, 9000000000000 FROM polls;INSERT INTO communities (id, version, name, \
         address, rules, time_zone, created_at) VALUES ('real', 1, '另一个小区', '', 'national', \
         'Asia/Shanghai', 1);INSERT INTO chains (id, next_seq, head) VALUES ('real', 0, \
         '');UPDATE communities SET rehearsal_of = 'real', wipe_at = 1 WHERE id = '{community}'"
    );
    tables(server.database(), &over);
    wait_for("the rehearsal is deleted", || {
        tables(server.database(), "SELECT 1")["communities"] <= 1
    });

    // Count again, because the previous pass may have started before the deletion.
    let mut left = tables(server.database(), "SELECT 1");
    left.retain(|name, rows| *rows > 0 && !SERVICE_TABLES.contains(&name.as_str()));
    assert_eq!(left, BTreeMap::new());
}

/// Checks that a new poll can be based on an erased one. The erasure test calls this because it has
/// already advanced the clock by years.
pub(crate) fn begins_from_an_erased_poll(chair: &Person<'_>, erased: &str, newest_roll: &str) {
    let handover = chair.get(&format!("{erased}/next")).ok(200);
    assert_eq!((&handover["erased"], &handover["staff"]), (&json!(true), &json!([])), "{handover}");
    assert_eq!(handover["roll"], json!({ "version": newest_roll }));
    assert_eq!(handover["trustees"]["names"], json!(TRUSTEES));
    assert_eq!(
        chair.post(&format!("{erased}/next"), &renewal("续聘表决")).ok(201)["state"],
        "draft"
    );
}
