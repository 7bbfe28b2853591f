//! Tests with an SMS provider that can only send one-time codes.

use crate::builders::{find_voter_by_room, send_sms_slip};
use crate::prelude::*;
use crate::support::gateway::Gateway;
use crate::support::sms_mock::add_keys;

#[test]
fn other_messages_are_refused_when_the_provider_only_sends_codes() {
    let server = Server::spawn(None);
    let provider = Gateway::new();
    add_keys(&server.folder().join("secrets.toml"));
    let endpoint = provider.url.split('/').take(3).collect::<Vec<_>>().join("/");
    let flags = [
        ["--sms-provider", "aliyun-verify"],
        ["--sms-endpoint", &endpoint],
        ["--sms-template-ids", "code=100001"],
        ["--sms-signature", "速通互联验证码"],
    ];
    let server = server.restarted_with(flags.as_flattened());

    let sms = server.get("/api/v1/public/service").ok(200)["sms"].clone();
    assert_eq!((&sms["codes_only"], &sms["signature"]), (&json!(true), &json!("速通互联验证码")));
    assert!(server.get("/privacy").text.contains("阿里云"));

    let open = Open::new(&server, 4);
    let chair = &open.poll.chair;
    let voter = find_voter_by_room(&open, "1-1-101");
    let messages = format!("/api/v1/communities/{}/messages", open.poll.community);
    for refused in [
        send_sms_slip(chair, &open.poll.path, voter.number),
        chair.post(
            &format!("{}/reminders", open.poll.path),
            &json!({ "building": "1", "stair": "1" }),
        ),
        server.post(
            &open.path("cast-sessions/reminder"),
            &json!({ "session": open.page(voter).session }),
        ),
        chair.request("POST", &format!("{messages}/trial")).send(),
    ] {
        refused.problem(409, "sms_codes_only");
    }

    // The printed slip still works, and no notification is listed as failed.
    open.cast(&open.token(&open.poll.appoints("teller"), voter), &open.ballot(voter, 0, 1), None)
        .ok(201);
    chair
        .post(
            &format!("{}/voters/{}/void-ballot", open.poll.path, voter.number),
            &json!({ "reason": "不是本人投的" }),
        )
        .ok(200);
    assert_eq!(chair.get(&messages).ok(200)["items"], json!([]));
    provider.assert_no_requests();
}
