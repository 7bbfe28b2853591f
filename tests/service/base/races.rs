//! Tests concurrent transactions on PostgreSQL. To be deterministic, a test locks a row, waits for
//! a request to block on it, and then changes the data that the request relies on.

use diesel::connection::SimpleConnection as _;
use diesel::{Connection as _, PgConnection};
use yepiao_flows::accounts::audit;
use yepiao_store::Connection;

use crate::prelude::*;
use crate::support::cluster::Database;
use crate::support::races::{count, race_many_with_lock, race_with_lock};

const OTHER: &str = "秋天的湖光也好看2021";

fn changes(server: &Server, text: &str) {
    PgConnection::establish(server.database()).unwrap().batch_execute(text).unwrap();
}

/// Needs the real binary, whose slow password hashing makes the guesses overlap.
fn only_five_concurrent_password_guesses_are_checked(server: &Server) {
    let operator = server.operator();
    for login in [operator.login.as_str(), "nobody-of-this-name"] {
        let guess = || server.try_sign_in(login, "wrong password").status;
        let statuses: Vec<u16> = std::thread::scope(|scope| {
            let all: Vec<_> = (0..16).map(|_| scope.spawn(guess)).collect();
            all.into_iter().map(|one| one.join().unwrap()).collect()
        });
        assert_eq!(statuses.iter().filter(|status| **status == 401).count(), 5, "{statuses:?}");
        assert!(statuses.iter().all(|status| matches!(status, 401 | 429)), "{statuses:?}");
    }
}

#[test]
fn only_five_concurrent_password_guesses_are_checked_on_sqlite() {
    only_five_concurrent_password_guesses_are_checked(&Server::spawn(None));
}

#[test]
#[ignore = "needs PostgreSQL"]
fn only_five_concurrent_password_guesses_are_checked_on_postgres() {
    let database = Database::migrated();
    only_five_concurrent_password_guesses_are_checked(&Server::spawn(Some(database)));
}

#[test]
#[ignore = "needs PostgreSQL"]
fn a_password_that_was_just_replaced_opens_no_session() {
    let server = Server::on_postgres();
    let operator = server.operator();
    let replaced = format!("UPDATE accounts SET password = 'another' WHERE id = '{}'", operator.id);
    race_with_lock(&server, &replaced, || server.try_sign_in(&operator.login, PASSWORD), "")
        .problem(401, "sign_in_failed");
    assert_eq!(count(&server, "SELECT count(*) AS count FROM sessions"), 1, "the one of before");
}

#[test]
#[ignore = "needs PostgreSQL"]
fn a_password_change_does_not_undo_a_concurrent_reset() {
    let server = Server::on_postgres();
    let operator = server.operator();
    let reset = format!("UPDATE accounts SET password = 'another' WHERE id = '{}'", operator.id);
    let change = json!({ "old": PASSWORD, "password": OTHER });
    let changes = || operator.request("PUT", "/api/v1/me/password").json(&change).send();
    race_with_lock(&server, &reset, changes, "").problem(401, "sign_in_failed");
    server.try_sign_in(&operator.login, OTHER).problem(401, "sign_in_failed");
}

#[test]
#[ignore = "needs PostgreSQL"]
fn only_the_newer_of_two_reset_links_is_valid() {
    let server = Server::on_postgres();
    let Community { operator, chair, id: community, .. } = Community::new(&server);
    let create_link = || {
        operator
            .request("POST", &format!("/api/v1/communities/{community}/staff/{}/reset", chair.id))
            .send()
    };
    create_link().ok(201);

    // Somebody else makes one at the same moment.
    let another = format!(
        "UPDATE accounts SET version = version WHERE id = '{}'; INSERT INTO invitations SELECT \
         'another', 'another', community_id, role, account_id, buildings, property_staff, \
         invited_by, created_at, expires_at, NULL FROM invitations WHERE role = 'reset'",
        chair.id
    );
    race_with_lock(&server, &another, create_link, "").ok(201);
    let good = "SELECT count(*) AS count FROM invitations WHERE role = 'reset' AND ended IS NULL";
    assert_eq!(count(&server, good), 1);
}

#[test]
#[ignore = "needs PostgreSQL"]
fn a_request_reads_one_consistent_snapshot() {
    let server = Server::on_postgres();
    let chair = Community::new(&server).chair;
    let leaves = format!(
        "UPDATE accounts SET name = '别人' WHERE id = '{}'; DELETE FROM memberships WHERE account_id = '{}'",
        chair.id, chair.id
    );

    // The name is read before the roles.
    let lock = "LOCK TABLE memberships IN ACCESS EXCLUSIVE MODE";
    let me = race_with_lock(&server, lock, || chair.get("/api/v1/me").ok(200), &leaves);
    assert_eq!(
        (me["name"].as_str(), me["roles"].as_array().map(Vec::len)),
        (Some("高志强"), Some(1)),
        "{me}"
    );

    let me = chair.get("/api/v1/me").ok(200);
    assert_eq!(
        (me["name"].as_str(), me["roles"].as_array().map(Vec::len)),
        (Some("别人"), Some(0)),
        "{me}"
    );
}

#[test]
#[ignore = "needs PostgreSQL"]
fn doctor_accepts_an_audit_log_that_grows_during_the_check() {
    let server = Server::on_postgres();
    let community = server.operator().create_community("湖光小区");
    let last = format!("chain = '{community}' AND seq = 0");

    // Remove the entry first, so that it can be added during the check.
    changes(
        &server,
        &format!(
            "CREATE TABLE later AS SELECT * FROM audit_entries WHERE {last}; ALTER TABLE \
             audit_entries DISABLE TRIGGER audit_entries_no_change; DELETE FROM audit_entries \
             WHERE {last}; ALTER TABLE audit_entries ENABLE TRIGGER audit_entries_no_change; \
             UPDATE chains SET next_seq = 0, head = '' WHERE id = '{community}'"
        ),
    );
    let append_entry = format!(
        "INSERT INTO audit_entries SELECT * FROM later; \
         UPDATE chains SET next_seq = 1, head = (SELECT digest FROM later) WHERE id = '{community}'"
    );

    // This calls doctor's check directly, because an earlier check would wait for the lock instead.
    let verify = || audit::verify(&mut Connection::open(server.database()).unwrap()).unwrap();
    let lock = "LOCK TABLE audit_entries IN ACCESS EXCLUSIVE MODE";
    let chains = race_with_lock(&server, lock, verify, &append_entry);
    let chain = chains.iter().find(|chain| chain.id == community).unwrap();
    assert_eq!((chain.fault, chain.valid_entry_count), (None, 0));

    let output = program(&["doctor", "--database", server.database()]).out;
    assert!(output.contains(&format!("good  audit log {community}: 1 entries")), "{output}");
}

#[test]
#[ignore = "needs PostgreSQL"]
fn two_concurrent_requests_with_one_idempotency_key_get_the_same_response() {
    let server = Server::on_postgres();
    let (community, chair) = create_community(&server);
    let link = json!({ "secret": chair.invite(&community, "auditor") });
    let joins = || {
        let request =
            chair.request("POST", "/api/v1/invitations/join").header("Idempotency-Key", "once");
        request.json(&link).send()
    };

    let held = "UPDATE invitations SET ended = ended WHERE role = 'auditor'";
    let both: Vec<Answer> = race_many_with_lock(&server, held, 2, joins, "");
    for one in &both {
        one.ok(204);
    }
    let replayed = both.iter().filter(|one| one.header("idempotent-replayed").is_some()).count();
    assert_eq!(replayed, 1, "{both:?}");

    // Without the key, the used invitation is rejected.
    chair.post("/api/v1/invitations/join", &link).problem(410, "invitation_worthless");
}
