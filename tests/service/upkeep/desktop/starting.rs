//! Starting, stopping, and getting back into an account.

use std::fs;
use std::net::TcpListener;

use super::window::{LOGIN, Laptop};
use crate::prelude::*;

#[cfg(target_os = "linux")]
#[test]
fn the_first_start_creates_a_private_folder_and_opens_the_invitation() {
    use std::os::unix::fs::PermissionsExt as _;

    use super::window::Window;
    use crate::support::server::binary;
    use crate::support::wait::wait_for;

    let home = tempfile::tempdir().unwrap();
    let home = home.path();
    let browser = home.join("xdg-open");
    fs::write(&browser, "#!/bin/sh\nprintf %s \"$1\" > \"$HOME/opened\"\n").unwrap();
    fs::set_permissions(&browser, fs::Permissions::from_mode(0o700)).unwrap();

    let mut command = std::process::Command::new(binary());
    command.args(["desktop", "--port", "0"]).env_clear().env("HOME", home).env("PATH", home);
    let window = Window::open(command);

    wait_for("the browser", || {
        fs::read_to_string(home.join("opened")).is_ok_and(|link| link == window.link)
    });
    window.create_account();

    let folder = home.join(".local/share/yepiao").metadata().unwrap();
    assert_eq!(folder.permissions().mode() & 0o777, 0o700);
    // This would fail if the service listened on every address.
    TcpListener::bind(("127.0.0.2", window.port())).unwrap();
    assert_eq!(window.get_public("service")["desktop"], true);
    assert_eq!(window.finish(), Some(0));
}

#[test]
fn a_second_start_finds_the_first_and_closing_the_window_loses_nothing() {
    let laptop = Laptop::new();
    let first = laptop.start();
    assert_eq!(laptop.start().shows("already open").link, first.link);

    first.create_account();
    first.create_community("湖光小区");
    let second = laptop.start();
    assert_eq!(second.link, format!("http://localhost:{}/desk", first.port()));
    assert_eq!(second.finish(), Some(0));

    drop(first);
    assert!(laptop.start().has_community("湖光小区"));
}

#[test]
fn the_port_and_its_fallback_stay_the_same() {
    // These ports are below the range that the system hands out to other tests.
    let other_program =
        (20_000_u16..21_000).find_map(|port| TcpListener::bind(("127.0.0.1", port)).ok()).unwrap();
    let taken = other_program.local_addr().unwrap().port();
    let laptop = Laptop::new();

    let fallback = laptop.start_on(taken).port();
    assert_ne!(fallback, taken);
    assert_eq!(laptop.start_on(taken).port(), fallback);

    drop(other_program);
    let window = laptop.start_on(taken);
    assert_eq!(window.port(), taken);
    assert!(!window.screen.contains("WARNING"), "nothing is lost unless a count is in progress");
}

#[test]
fn the_menu_replaces_an_expired_invitation_and_tolerates_typing_errors() {
    let laptop = Laptop::new();
    let mut window = laptop.start();
    laptop.execute("UPDATE invitations SET expires_at = 1");
    assert_eq!(window.accept_invitation(&window.link, LOGIN), 410);

    for typo in ["备份", "10", "-1", "99999999999999999999999"] {
        window.enter(typo).shows("not one of the choices");
    }
    window.enter(" １\r").create_account();
}

#[test]
fn the_only_account_can_recover_from_a_lost_password_and_authenticator() {
    let laptop = Laptop::new();
    let mut window = laptop.set_up("湖光小区");
    let password = format!("{PASSWORD} again");
    let credentials = json!({ "login": LOGIN, "password": password });

    window.reset_password(&password);

    laptop.execute("INSERT INTO authenticators (id, sealed) SELECT id, 'lost' FROM accounts");
    window.enter("5").enter("").shows("Cancelled");
    assert_ne!(window.post("sessions", &credentials), 201);

    window.enter("5").enter("1");
    assert_eq!(window.post("sessions", &credentials), 201);
}

#[test]
fn the_menu_invites_a_supervisor() {
    let laptop = Laptop::new();
    let mut window = laptop.set_up("湖光小区");

    window.enter("6").shows("湖光小区").enter("1");
    assert_eq!(window.accept_invitation(&window.link, "jiedao"), 201);

    let communities = window.get("communities");
    let community = communities["items"][0]["id"].as_str().unwrap();
    assert!(
        window.get(&format!("communities/{community}/staff")).to_string().contains("supervisor")
    );
}

#[test]
fn a_fatal_error_stays_on_the_screen() {
    let laptop = Laptop::new();
    fs::write(laptop.home(), "a file where the folder should be").unwrap();

    let mut window = laptop.start();

    window.shows("FAILED").shows("Press Enter to close");
    assert_eq!(window.finish(), Some(2));
}

#[test]
fn an_older_program_asks_for_the_newer_one_instead_of_offering_a_restore() {
    let laptop = Laptop::new();
    drop(laptop.start());
    laptop.execute("INSERT INTO schema_migrations (number, digest) VALUES (9999, '')");

    laptop.start().shows("older version").shows("Press Enter to close");
}

#[test]
fn after_weeks_switched_off_the_health_checks_mention_no_command() {
    let laptop = Laptop::new();
    drop(laptop.set_up("湖光小区"));
    laptop.execute("UPDATE clock SET seen_at = seen_at - 30 * 86400000");

    let findings = laptop.start().get("system/checks")["findings"].to_string();

    assert!(findings.contains("请在页面上方确认"), "{findings}");
    for command in ["yepiao ", "yepiaoctl", "YEPIAO_", "sudo", " --"] {
        assert!(!findings.contains(command), "{command} in {findings}");
    }
}
