//! Tests how a restore reports lost governance data. `voting/casting/restore.rs` covers ballots.

use crate::builders::events::{Webhook, list_types};
use crate::builders::{Raised, leak};
use crate::prelude::*;
use crate::support::cluster::Database;
use crate::support::gateway::Gateway;
use crate::support::operator::read_metric;
use crate::support::values::merge;
use crate::support::webhook_receiver::Receiver;

/// Raises an issue and posts a notice. Returns their numbers.
fn create_issue_and_notice(server: &Server, community: &str, chair: &str) -> [u64; 2] {
    // The same text again would count as the same issue.
    let body = merge(leak(), &json!({ "text": format!("屋顶漏水，{}", server.now()) }));
    let issue =
        Raised::new(server, community, &body).path.rsplit('/').next().unwrap().parse().unwrap();
    let notice = json!({ "kind": "notice", "title": "停水", "text": "明天停水。" });
    let entry = server
        .sign_in(chair, PASSWORD)
        .post(&format!("/api/v1/communities/{community}/board"), &notice)
        .ok(201);
    [issue, entry["number"].as_u64().unwrap()]
}

#[test]
fn a_restored_copy_sends_no_events_or_notices_until_it_is_resumed() {
    let gateway = Gateway::new();
    let server = Server::simulated(&["--sms-url", &gateway.url]);
    server.wait_until(10);
    let Community { id, chair, operator, .. } = Community::new(&server);
    let receiver = Receiver::new([]);
    Webhook::new(&operator, &id, &receiver);

    // No job runs before the backup, so the message is still in its queue.
    chair.request("POST", &format!("/api/v1/communities/{id}/messages/trial")).send().ok(202);
    let backup = server.folder().join("backup.db").display().to_string();
    program(&["backup", "--database", server.database(), &backup]).ok();

    let now = server.now();
    server.kill();
    wait_for("the end of the server", || {
        server.request("GET", "/health/live").try_send().is_none()
    });
    server.command_at(now, &["restore", "--replace", &backup]).ok();
    let server = server.restarted_at(now);
    assert_eq!(receiver.events().len(), 0);
    gateway.assert_no_requests();

    server.command_at(now, &["admin", "resume"]).ok();
    server.run_jobs();
    assert_eq!(list_types(&receiver.events()), ["feed.restored"]);
    gateway.next();
}

#[test]
fn a_restore_reports_possible_losses_and_never_reuses_numbers() {
    let server = Server::spawn(None);
    // Use the service's clock, because the lost period starts at the audit log's latest timestamp.
    let secrets = server.folder().join("secrets.toml");
    let now = server.now().to_string();
    let options = [
        "--database",
        server.database(),
        "--secrets-file",
        secrets.to_str().unwrap(),
        "--test-clock",
        "--test-clock-from",
        &now,
    ];
    let link = program(&[&["admin", "invite", "--role", "operator"], &options[..]].concat()).ok();
    let operator = server.accept_invitation(link.trim().split_once('#').unwrap().1);

    let community = operator.create_community("湖光小区");
    let [chair, supervisor] =
        ["chair", "supervisor"].map(|role| operator.add_staff(&community, role).login);
    let operator = operator.login;
    let public = format!("/api/v1/public/communities/{community}");
    assert_eq!(create_issue_and_notice(&server, &community, &chair), [1, 1]);
    assert!(server.get(&public).ok(200).get("lost_periods").is_none());

    let backup = server.folder().join("backup.db");
    program(&["backup", "--database", server.database(), backup.to_str().unwrap()]).ok();
    let backed_up_at = server.now();
    assert_eq!(create_issue_and_notice(&server, &community, &chair), [2, 2]);

    let restored = format!("sqlite:{}", server.folder().join("restored.db").display());
    let output = program(&["restore", "--database", &restored, backup.to_str().unwrap()]).ok();
    for words in [
        "take it down again",
        "consultations",
        "withdrawn ones count again",
        "replies, posts",
        "revoked tokens",
    ] {
        assert!(output.contains(words), "{output}");
    }

    let server = server.restarted_on(&restored);
    let numbers = create_issue_and_notice(&server, &community, &chair);
    assert!(numbers.iter().all(|number| *number > 1000), "{numbers:?}");
    assert_eq!(
        create_issue_and_notice(&server, &community, &chair),
        numbers.map(|number| number + 1)
    );

    let period = &server.get(&public).ok(200)["lost_periods"][0];
    let [from, until] = ["from", "until"]
        .map(|end| period[end].as_str().unwrap().parse::<jiff::Timestamp>().unwrap());
    assert!(from <= backed_up_at && from < until && period["recent"] == true, "{period}");
    for login in [&chair, &supervisor] {
        assert!(server.sign_in(login, PASSWORD).get("/api/v1/work").text.contains("\"restored\""));
    }
    wait_for("the metric", || read_metric(&server, "yepiao_restore_waiting") == Some(1));

    let younger = server.sign_in(&operator, PASSWORD).create_community("新小区");
    assert!(
        server
            .get(&format!("/api/v1/public/communities/{younger}"))
            .ok(200)
            .get("lost_periods")
            .is_none()
    );
}

#[test]
#[ignore = "needs PostgreSQL"]
fn numbering_skips_ahead_after_each_postgres_restore() {
    let server = Server::spawn(Some(Database::new()));
    let operator = server.operator();
    let community = operator.create_community("湖光小区");
    let chair = operator.add_staff(&community, "chair").login;
    assert_eq!(create_issue_and_notice(&server, &community, &chair), [1, 1]);

    for _ in 0..2 {
        program(&["restore", "--database", server.database()]).ok();
    }
    assert!(
        create_issue_and_notice(&server, &community, &chair).iter().all(|number| *number > 2000)
    );
}
