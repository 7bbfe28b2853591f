//! Tests `yepiao move` from SQLite to PostgreSQL, including during voting and after an
//! interruption.

use std::process::{Command, Stdio};

use diesel::connection::SimpleConnection as _;
use diesel::dsl::sql;
use diesel::sql_types::BigInt;
use diesel::{Connection as _, PgConnection, RunQueryDsl as _};

use crate::builders::offices;
use crate::prelude::*;
use crate::support::backups::rotate;
use crate::support::cluster::Database;
use crate::support::server::CommandOutput;

fn run_move(source: &str, target: &Database) -> CommandOutput {
    program(&["move", "--database", source, "--to", target.url()])
}

/// Runs a command that opens the database as the service does.
fn open_as_service(server: &Server, database: &str) -> CommandOutput {
    let secrets = server.folder().join("secrets.toml");
    program(&[
        "admin",
        "resume",
        "--database",
        database,
        "--secrets-file",
        secrets.to_str().unwrap(),
    ])
}

fn count_rows(conn: &mut PgConnection, from: &str) -> i64 {
    diesel::select(sql::<BigInt>(&format!("(SELECT count(*) FROM {from})")))
        .get_result(conn)
        .unwrap()
}

/// Makes the target run `body` when `trigger` fires.
fn set_trap(conn: &mut PgConnection, trigger: &str, body: &str) {
    let function = format!(
        "CREATE FUNCTION trap() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN {body}; RETURN NEW; END $$"
    );
    conn.batch_execute(&format!(
        "DROP FUNCTION IF EXISTS trap CASCADE; {function}; {trigger} EXECUTE FUNCTION trap()"
    ))
    .unwrap();
}

#[test]
#[ignore = "needs PostgreSQL"]
fn voting_continues_after_a_move_to_postgres() {
    let target = Database::new();
    let server = Server::spawn(None);
    let source = server.database().to_owned();
    let open = Open::new(&server, 4);
    let cast = |open: &Open<'_>, voter: usize| {
        let witness = open.poll.appoints("teller");
        let voter = &open.voters[voter];
        open.promise(
            &open.cast(&open.token(&witness, voter), &open.ballot(voter, 0, 1), None).ok(201),
        )
    };

    let mut receipts = vec![cast(&open, 0), cast(&open, 1)];
    assert!(run_move(&source, &target).expect_error().contains("stop the service first"));
    let office = offices::supervise(&server, &open.poll.community);
    let kept = open.put_away();
    server.kill();

    assert!(run_move(&source, &target).ok().contains("Both databases match"));
    assert!(run_move(&source, &target).ok().contains("already been moved"));
    assert!(open_as_service(&server, &source).expect_error().contains("was moved to PostgreSQL"));

    let folder = tempfile::tempdir().unwrap();
    assert!(
        rotate(&source, folder.path(), "", folder.path())
            .expect_error()
            .contains("was moved to PostgreSQL")
    );
    assert_eq!(std::fs::read_dir(&folder).unwrap().count(), 0);

    let second_target = Database::new();
    assert!(
        run_move(&source, &second_target).expect_error().contains("another PostgreSQL database")
    );

    let server = server.restarted_on(target.url());
    let mut open = kept.on(&server, 60);
    receipts.push(cast(&open, 2));
    receipts.iter().for_each(|receipt| open.keeps(receipt));
    assert_eq!(offices::read_first_row(&server, &office)["poll"]["took_part"]["people"], 3);

    open.ends(None);
    open.opens();
    assert_eq!(open.result()["certified"]["participation"]["took_part"]["people"], 3);
}

#[test]
#[ignore = "needs PostgreSQL"]
fn the_service_refuses_a_target_whose_move_failed_before_migrating() {
    let target = Database::new();
    let server = Server::spawn(None);
    let source = server.database().to_owned();
    let login = server.operator().login;
    server.kill();

    // The first migration fails on this name, and so ends the move as early as a kill could.
    let conn = &mut PgConnection::establish(target.url()).unwrap();
    conn.batch_execute("CREATE TABLE communities ()").unwrap();
    assert!(run_move(&source, &target).expect_error().contains("run the same command again"));
    conn.batch_execute("DROP TABLE communities").unwrap();
    assert!(
        open_as_service(&server, target.url()).expect_error().contains("run yepiao move again")
    );

    run_move(&source, &target).ok();
    server.restarted_on(target.url()).sign_in(&login, PASSWORD);
}

#[test]
#[ignore = "needs PostgreSQL"]
fn an_interrupted_move_loses_nothing_and_can_be_retried() {
    let target = Database::migrated();
    let server = Server::spawn(None);
    let source = server.database().to_owned();
    let operator = server.operator();
    let community = operator.create_community("湖光小区 \"北区\\\"");
    let login = operator.add_staff(&community, "chair").login;

    let backup = format!("sqlite:{}", server.folder().join("backup.db").display());
    program(&["backup", "--database", &source, &backup["sqlite:".len()..]]).ok();
    server.kill();
    assert!(run_move(&backup, &target).expect_error().contains("is a backup"));

    let conn = &mut PgConnection::establish(target.url()).unwrap();
    let is_source_retired = || open_as_service(&server, &source).err.contains("was moved");

    // Kill the process while it is copying.
    set_trap(
        conn,
        "CREATE TRIGGER trap BEFORE INSERT ON memberships FOR EACH ROW",
        "PERFORM pg_advisory_xact_lock(7)",
    );
    conn.batch_execute("SELECT pg_advisory_lock(7)").unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_yepiao"));
    let mut child = command
        .args(["move", "--database", &source])
        .env("YEPIAO_MOVE_TO", target.url())
        .stdin(Stdio::null())
        .spawn()
        .unwrap();

    let waiting = "pg_locks WHERE locktype = 'advisory' AND objid = 7 AND NOT granted";
    wait_for("the copy is blocked", || {
        count_rows(conn, waiting) > 0 || child.try_wait().unwrap().is_some()
    });
    child.kill().unwrap();
    assert_eq!(child.wait().unwrap().code(), None, "it ended before it was killed");
    conn.batch_execute("SELECT pg_advisory_unlock(7)").unwrap();
    assert_eq!((count_rows(conn, "accounts"), is_source_retired()), (0, false));
    assert!(
        open_as_service(&server, target.url()).expect_error().contains("run yepiao move again")
    );

    set_trap(
        conn,
        "CREATE TRIGGER trap BEFORE INSERT ON accounts FOR EACH ROW",
        "NEW.operator = TRUE",
    );
    assert!(
        run_move(&source, &target).expect_error().contains("the table accounts is not the same")
    );
    assert!(!is_source_retired());

    // The commit fails, after the source was marked.
    let at_commit = "CREATE CONSTRAINT TRIGGER trap AFTER INSERT ON moves INITIALLY DEFERRED FOR EACH ROW WHEN (NEW.state = 'arrived')";
    set_trap(conn, at_commit, "RAISE 'no commit'");
    assert!(run_move(&source, &target).expect_error().contains("run the same command again"));
    assert_eq!((count_rows(conn, "accounts"), is_source_retired()), (0, true));

    conn.batch_execute("DROP FUNCTION trap CASCADE").unwrap();
    let foreign_keys = count_rows(conn, "pg_constraint WHERE contype = 'f'");
    run_move(&source, &target).ok();
    assert_eq!(
        count_rows(conn, "pg_constraint WHERE contype = 'f' AND convalidated"),
        foreign_keys
    );

    // The old file can be restored like any copy, but not be moved onto live data.
    let restored = format!("sqlite:{}", server.folder().join("restored.db").display());
    program(&["restore", "--database", &restored, &source["sqlite:".len()..]]).ok();
    assert!(
        run_move(&restored, &target)
            .expect_error()
            .contains("already contains accounts or communities")
    );

    let server = server.restarted_on(target.url());
    let community_view =
        server.sign_in(&login, PASSWORD).get(&format!("/api/v1/communities/{community}")).ok(200);
    assert_eq!(community_view["name"], "湖光小区 \"北区\\\"");
}
