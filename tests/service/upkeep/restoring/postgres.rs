//! Restores that concern PostgreSQL's tools and roles.

use std::fs;
use std::net::TcpListener;
use std::process::Command;

use yepiao_store::Connection;
use yepiao_store::base::catalog::has_table;
use yepiao_store::upkeep::moving;

use super::{Engine, Machine, assert_says, finish, read_contents, tools};
use crate::support::backups::{new_backup, wrap_tool};
use crate::support::server::{CommandOutput, Server};

fn run_tool(machine: &Machine, name: &str, arguments: &[&str]) -> CommandOutput {
    let mut command = Command::new(tools().join(name));
    command.current_dir(machine.folder.path()).args(["--dbname", &machine.url]);

    finish(command.args(arguments))
}

/// Runs a restore in which `script` stands in for one of PostgreSQL's tools.
fn replace_using(machine: &Machine, tool: &str, script: &str) -> CommandOutput {
    let folder = tempfile::tempdir().unwrap();
    wrap_tool(folder.path(), tool, script);

    finish(machine.command(&["restore", &machine.backup, "--replace"]).env("PATH", folder.path()))
}

/// Creates a role without privileges. Returns its name, and a machine that uses it for `admin`'s
/// database.
fn connect_as_new_role(admin: &Machine, prefix: &str) -> (String, Machine) {
    let role = format!("{prefix}_{}", std::process::id());
    admin.execute(&format!("CREATE ROLE {role} LOGIN NOCREATEDB PASSWORD 'test'"));

    let separator = if admin.url.contains('?') { '&' } else { '?' };
    let url = format!("{}{separator}user={role}&password=test", admin.url);
    (role, Machine { url, ..Machine::new(Engine::Postgres) })
}

#[test]
#[ignore = "needs PostgreSQL"]
fn an_interrupted_restore_changes_nothing_and_can_be_repeated() {
    let machine = Machine::in_use(Engine::Postgres);

    // The rows are read twice. By the second time, the old tables have been dropped. The padding
    // overfills the pipe, so the first tables have been loaded when the interruption comes.
    for (interruption, code) in [("kill -9 $PPID", None), ("exit 1", Some(2))] {
        let script = format!(
            r#"if [ "$1" != --data-only ] || mkdir "$0.read"; then exec "$REAL" "$@"; fi
            "$REAL" "$@" | sed '/^COPY public.roll_units /,$d'
            yes | head -n 100000
            {interruption}"#
        );
        let result = replace_using(&machine, "pg_restore", &script);

        assert_eq!(result.code, code, "{result:?}");
        assert_says(&result.out, "湖光小区");
        machine.assert_unchanged();
    }

    machine.replace_with(&machine.backup).ok();
    machine.assert_restored();
}

#[test]
#[ignore = "needs PostgreSQL"]
fn a_restore_removes_the_mark_of_an_interrupted_move() {
    let machine = Machine::new(Engine::Postgres);
    // A restore fails if another connection is open, so none is kept.
    let connect = || Connection::open(&machine.url).unwrap();
    moving::set_early_mark(&mut connect()).unwrap();
    assert!(has_table(&mut connect(), "move_begun").unwrap());

    machine.replace_with(&machine.backup).ok();

    machine.assert_restored();
    assert!(!has_table(&mut connect(), "move_begun").unwrap());
}

#[test]
#[ignore = "needs PostgreSQL"]
fn nothing_is_replaced_without_a_complete_dump_and_a_copy_of_the_database() {
    let machine = Machine::in_use(Engine::Postgres);
    assert_says(&replace_using(&machine, "pg_dump", "exit 1").expect_error(), "could not save");

    let without_tools =
        finish(machine.command(&["restore", "backups"]).env("PATH", machine.path("")));
    assert_says(&without_tools.expect_error(), "install pg_dump and pg_restore");

    let options = ["--format=custom", "--file=part.dump", "--exclude-table-data=memberships"];
    run_tool(&machine, "pg_dump", &options).ok();
    assert_says(&machine.replace_with("part.dump").expect_error(), "lacks the table memberships");

    let other = Machine::new(Engine::Sqlite);
    let [dump, file] = [&machine, &other].map(|owner| owner.path(&owner.backup));
    assert_says(&machine.replace_with(file.to_str().unwrap()).expect_error(), "yepiao move");
    assert_says(&other.replace_with(dump.to_str().unwrap()).expect_error(), "PostgreSQL URL");

    machine.assert_unchanged();
}

#[test]
#[ignore = "needs PostgreSQL"]
fn special_characters_and_other_programs_tables_survive() {
    let machine = Machine::in_use(Engine::Postgres);
    machine.execute("CREATE TABLE notes (a INT)");

    // Create a name for every sequence of three pieces that mean something to COPY or to JSON.
    let pieces = [
        "",
        " ",
        "\\",
        ".",
        "N",
        "t",
        "1",
        "\"",
        "'",
        "𠮷",
        "\t",
        "\r",
        "\n",
        "\u{1}\u{8}\u{b}\u{c}",
        "COPY a.b (c) FROM stdin;",
    ];
    let values = pieces.map(|piece| format!("($${piece}$$)")).join(", ");
    machine.execute(&format!(
        "WITH pieces (piece) AS (VALUES {values}) \
         INSERT INTO communities (id, version, name, address, rules, time_zone, created_at) \
         SELECT row_number() OVER (), 1, a.piece || b.piece || c.piece, '', '', '', 0 \
         FROM pieces a, pieces b, pieces c"
    ));
    let names = read_contents(&machine.url).communities;
    assert_eq!(names.len(), pieces.len().pow(3) + 1);

    let backup = new_backup(&machine.run(&["backup", "--rotate"]));
    machine.execute("UPDATE communities SET name = ''; ALTER TABLE notes ADD COLUMN b INT");

    machine.replace_with(backup.to_str().unwrap()).ok();

    assert_eq!(read_contents(&machine.url).communities, names);
    machine.execute("SELECT b FROM notes");
}

#[test]
#[ignore = "needs PostgreSQL"]
fn a_role_needs_only_the_grant_that_the_error_suggests() {
    let admin = Machine::new(Engine::Postgres);
    let (role, machine) = connect_as_new_role(&admin, "plain");

    let grant = "GRANT ALL ON SCHEMA public TO";
    for privilege in ["CREATE", "USAGE"] {
        admin.execute(&format!("REVOKE {privilege} ON SCHEMA public FROM PUBLIC"));
        for command in
            [&["migrate"][..], &["serve", "--listen=127.0.0.1:0"], &["restore", "backups"]]
        {
            assert_says(&machine.run(command).expect_error(), grant);
        }
    }

    admin.execute(&format!("{grant} {role}"));
    machine.run(&["restore", "backups"]).ok();
    machine.replace_with("backups").ok();
    machine.assert_restored();

    admin.execute(&format!("REASSIGN OWNED BY {role} TO CURRENT_USER"));
    assert_says(&machine.run(&["doctor"]).out, "the role that owns the tables");
    admin.execute(&format!("DROP OWNED BY {role}; DROP ROLE {role}"));
}

#[test]
#[ignore = "needs PostgreSQL"]
fn a_backup_skips_unreadable_tables_unless_they_are_ours() {
    let admin = Machine::new(Engine::Postgres);
    let (role, machine) = connect_as_new_role(&admin, "guest");
    admin.execute(&format!("GRANT ALL ON SCHEMA public TO {role}"));
    machine.run(&["restore", "backups"]).ok();

    admin.execute(&format!(
        r#"CREATE SCHEMA vendor; CREATE TABLE vendor.schema_migrations (id SERIAL);
        CREATE TABLE "Odd *.""name" (a INT);
        CREATE TABLE guarded (a INT); ALTER TABLE guarded ENABLE ROW LEVEL SECURITY;
        CREATE TABLE notes (a INT); GRANT SELECT ON guarded, notes TO {role}"#
    ));
    let backup = new_backup(&machine.run(&["backup", "--rotate"]));
    let backup = backup.to_str().unwrap();
    assert_says(&run_tool(&admin, "pg_restore", &["--list", backup]).ok(), "DATA public notes");

    machine.execute("UPDATE communities SET name = ''");
    machine.replace_with(backup).ok();
    machine.assert_restored();

    admin.execute("ALTER TABLE memberships OWNER TO CURRENT_USER");
    let error = yepiao_store::dump_to(&machine.url, &machine.path("part.dump")).unwrap_err();
    assert_says(&error.to_string(), "permission denied for table memberships");

    admin.execute(&format!("DROP OWNED BY {role} CASCADE; DROP ROLE {role}"));
}

#[test]
#[ignore = "needs PostgreSQL"]
fn a_restore_names_the_objects_that_depend_on_our_tables() {
    let machine = Machine::in_use(Engine::Postgres);
    machine.execute(
        "CREATE VIEW report AS SELECT name FROM communities; \
         CREATE TABLE notes (poll TEXT CONSTRAINT about_poll REFERENCES polls)",
    );

    let error = machine.replace_with(&machine.backup).expect_error();
    for words in ["Drop these objects", "view report", "constraint about_poll on table notes"] {
        assert_says(&error, words);
    }
    machine.assert_unchanged();

    machine.execute("DROP VIEW report; ALTER TABLE notes DROP CONSTRAINT about_poll");
    machine.replace_with(&machine.backup).ok();
    machine.assert_restored();
}

/// Asserts that nothing accepts the database, and that the suggested command repairs it.
fn assert_detected_and_repaired(machine: &Machine) {
    let doctor = machine.run(&["doctor"]);
    assert_eq!(doctor.code, Some(1));
    assert!(!doctor.out.contains("admin resume"), "{doctor:?}");
    assert_says(&doctor.out, "BAD   missing data: the database is only partly restored");

    // If the service accepted the database, the taken port would still end it.
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap().to_string();
    let serve = ["serve", "--listen", &address, "--public-url", "https://vote.example.cn"];
    for command in [&serve[..], &["admin", "resume"], &["restore"], &["backup", "--rotate"]] {
        assert_says(&machine.run(command).expect_error(), "yepiao restore BACKUP --replace");
    }

    machine.replace_with(&machine.backup).ok();
    machine.assert_restored();
    machine.run(&["admin", "resume"]).ok();
}

#[test]
#[ignore = "needs PostgreSQL"]
fn a_dump_loaded_into_existing_tables_is_detected() {
    let machine = Machine::new(Engine::Postgres);
    machine.run(&["migrate"]).ok();
    machine.run(&["admin", "invite", "--role", "operator"]).ok();

    // The manual of 0.5.0 led to this when its steps were repeated.
    assert_eq!(run_tool(&machine, "pg_restore", &["--no-owner", &machine.backup]).code, Some(1));
    let contents = read_contents(&machine.url);
    assert_eq!((contents.communities.len(), contents.unit_count), (1, 0));

    assert_detected_and_repaired(&machine);
}

#[test]
#[ignore = "needs PostgreSQL"]
fn an_interrupted_pg_restore_is_detected() {
    for next_step in [" TABLE public polls ", " TABLE DATA public rolls ", " FK CONSTRAINT "] {
        let machine = Machine::new(Engine::Postgres);
        let steps = run_tool(&machine, "pg_restore", &["--list", &machine.backup]).ok();
        let (done, _) = steps.rsplit_once(next_step).unwrap();
        fs::write(machine.path("steps"), done.rsplit_once('\n').unwrap().0).unwrap();
        run_tool(&machine, "pg_restore", &["--no-owner", "--use-list=steps", &machine.backup]).ok();

        assert_detected_and_repaired(&machine);
    }
}

#[test]
#[ignore = "needs PostgreSQL"]
fn a_working_service_still_starts_without_a_foreign_key() {
    let server = Server::spawn(Engine::Postgres.create_database());
    server.operator().create_community("湖光小区");
    let machine = Machine { url: server.database().to_owned(), ..Machine::new(Engine::Postgres) };
    machine.execute("ALTER TABLE rolls DROP CONSTRAINT rolls_made_by_fkey");

    server.restarted().get("/health/ready").ok(200);
}
