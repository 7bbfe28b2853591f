//! Slips keep working after the service's public URL changes.

use crate::builders::ORIGIN;
use crate::prelude::*;
use crate::support::database::alter;

const NEW_ORIGIN: &str = "https://new.example.cn";

/// Starts a voting session on `server` from a page that was opened at `origin`.
fn start_session(open: &Open<'_>, server: &Server, origin: &str) -> Answer {
    let voter = &open.voters[0];
    let nonce = open.nonce();
    let body = json!({
        "credential": voter.credential.to_string(),
        "serial": voter.serial,
        "nonce": nonce,
        "proof": open.proof(voter, &nonce, origin),
    });
    server.post(&open.path("cast-sessions"), &body)
}

/// Clears the stored origins, as for slips migrated from an earlier release.
fn forget_origins(server: &Server) {
    alter(server, "UPDATE slip_origins SET origin = ''");
}

fn a_slip_works_only_at_its_printed_url_and_the_new_url(server: &Server) {
    let open = Open::new(server, 4);
    let moved = server.peer_at(NEW_ORIGIN);
    let check = || {
        start_session(&open, &moved, ORIGIN).ok(201);
        start_session(&open, &moved, NEW_ORIGIN).ok(201);
        for other in ["https://other.example.cn", "http://vote.example.cn", ""] {
            start_session(&open, &moved, other).problem(403, "not_proven");
        }
    };

    check();
    forget_origins(server);
    check();
}

#[test]
fn doctor_reports_the_url_printed_on_slips_until_voting_ends() {
    let server = Server::spawn(None);
    let mut open = Open::new(&server, 4);
    let secrets = server.folder().join("secrets.toml");
    let find_note = |public_url: &str| {
        let report = program(&[
            "doctor",
            "--database",
            server.database(),
            "--secrets-file",
            secrets.to_str().unwrap(),
            "--public-url",
            public_url,
        ]);
        let note = report.out.lines().find(|line| line.starts_with("NOTE  address on slips"));
        note.map(str::to_owned)
    };

    assert_eq!(find_note(ORIGIN), None);
    let note = find_note(NEW_ORIGIN).unwrap();
    assert!(note.contains(ORIGIN) && note.contains(&open.poll.poll), "{note}");

    forget_origins(&server);
    assert_eq!(find_note(ORIGIN), None);
    assert_eq!(find_note(NEW_ORIGIN), Some(note));

    open.poll.wait(&server, 30 * 86_400);
    open.poll.comes_to("closed");
    assert_eq!(find_note(NEW_ORIGIN), None);
}

stories!(a_slip_works_only_at_its_printed_url_and_the_new_url);
