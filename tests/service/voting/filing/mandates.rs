//! Tests of proxies, guardians and assisted voting.

use yepiao::election::envelope::EnvelopeCounts;
use yepiao::election::record::RecordStage;

use super::{assert_invalid_field, with_fields};
use crate::builders::notices::begun;
use crate::builders::papers::{tally, weight};
use crate::builders::rolls::number;
use crate::builders::{Desk, rfc3339, with_check_digit};
use crate::prelude::*;
use crate::support::assertions::assert_not_leaked;
use crate::support::server::secret;

const ID: &str = "990104196705178472";

/// The ID number of somebody who is 16 or 17.
fn minor_id_number(server: &Server) -> String {
    let digits = format!(
        "990104{}1231001",
        server.now().to_zoned_datetime(jiff::tz::TimeZone::UTC).year() - 17
    );
    with_check_digit(&digits)
}

impl Desk<'_> {
    /// Builds a proxy authorisation for the first item that expires after `seconds`.
    fn proxy(&self, seconds: i64) -> Value {
        json!({ "kind": "proxy", "agent": "司马代理", "id_number": ID, "property_staff": false, "items": [0], "instructed": true,
            "until": rfc3339(self.server.now().as_millisecond() + seconds * 1000) })
    }

    fn record_mandate(&self, voter: usize, mandate: &Value) -> Answer {
        self.tellers[0].post(
            &self.poll_path("mandates"),
            &with_fields(mandate, &json!({ "number": self.open.voters[voter].number })),
        )
    }

    fn upload_signed_form(&self, mandate: &Value) -> Value {
        self.upload_document(&self.tellers[0], mandate["folder"].as_str().unwrap()).ok(201)
    }

    fn withdraw_mandate(&self, mandate: &Value) -> Answer {
        self.tellers[1]
            .request(
                "DELETE",
                &self.poll_path(&format!("mandates/{}", mandate["id"].as_str().unwrap())),
            )
            .send()
    }
}

fn proxy_limits_exclusions_and_expiry_are_enforced(server: &Server) {
    let desk = Desk::new(
        server,
        5,
        &[json!({ "key": "proxy_cap", "value": 2, "basis": "S", "source": "议事规则" })],
        2,
    );
    let proxy = desk.proxy(300);
    let poll = &desk.open.poll;

    for (field, value) in [
        ("id_number", json!("990104196705178473")),
        ("items", json!([])),
        ("items", json!([1])),
        ("until", json!(rfc3339(0))),
    ] {
        assert_invalid_field(
            &desk.record_mandate(0, &with_fields(&proxy, &json!({ field: value }))),
            &format!("/{field}"),
        );
    }

    let guardian = json!({ "kind": "guardian", "agent": "司马代理" });
    for (id_number, code) in [(number(0), "own_agent"), (minor_id_number(server), "minor")] {
        for mandate in [&proxy, &guardian] {
            let refused = desk
                .record_mandate(0, &with_fields(mandate, &json!({ "id_number": id_number })))
                .problem(422, "field_invalid");
            assert_eq!(refused["errors"][0]["code"], code);
        }
    }

    desk.record_mandate(0, &with_fields(&proxy, &json!({ "property_staff": true })))
        .problem(409, "proxy_banned");
    let invitation = json!({ "role": "member", "property_staff": true });
    let invited = poll
        .chair
        .post(&format!("/api/v1/communities/{}/invitations", poll.community), &invitation)
        .ok(201);
    let manager = server
        .accept_invitation(&secret(invited["link"].as_str().unwrap()))
        .get("/api/v1/me")
        .ok(200);
    desk.record_mandate(0, &with_fields(&proxy, &json!({ "agent": manager["name"] })))
        .problem(409, "proxy_banned");

    let [first, second] = [0, 1].map(|voter| desk.record_mandate(voter, &proxy).ok(201));
    desk.record_mandate(0, &proxy).problem(409, "mandate_exists");
    let respelt = with_fields(
        &proxy,
        &json!({ "agent": "另一个名字", "id_number": "９９０１０４ 19670517 8472" }),
    );
    desk.record_mandate(2, &respelt).problem(409, "proxy_cap_reached");
    desk.record_mandate(3, &json!({ "kind": "guardian", "agent": "司马代理", "id_number": ID }))
        .ok(201);
    desk.withdraw_mandate(&second).ok(204);
    desk.record_mandate(2, &proxy).ok(201);

    desk.takes(&desk.gives(1), "by_agent").problem(409, "mandate_missing");
    let serial = desk.gives(0);
    desk.takes(&serial, "sound").problem(409, "signer_unknown");
    desk.takes(&serial, "by_agent").problem(409, "mandate_scan_missing");
    desk.upload_signed_form(&first);
    server.wait(300);
    desk.takes(&serial, "by_agent").problem(409, "mandate_missing");
    assert_eq!(desk.takes(&serial, "by_voter").ok(200)["fate"], "valid");

    let listed = poll.chair.get(&desk.poll_path("mandates"));
    let states: Value = listed.ok(200)["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|own| own["state"].clone())
        .collect();
    assert_eq!(states, json!(["expired", "withdrawn", "scan_missing", "expired"]));
    for text in [Some(listed.text), server.raw_database()].into_iter().flatten() {
        assert_not_leaked("list or database", &text, &[("name", "司马代理"), ("ID number", ID)]);
    }

    let auditor = poll.chair.add_staff(&poll.community, "auditor");
    auditor
        .get(&desk.poll_path(&format!("documents/{}", first["folder"].as_str().unwrap())))
        .problem(403, "forbidden");
}

fn the_record_distinguishes_each_kind_of_authorisation(server: &Server) {
    let mut desk = Desk::asking(server, 5, &json!([matter("选聘"), matter("续聘")]), &[], 3);
    let help =
        json!({ "kind": "help", "witnesses": ["见证甲", "见证乙"], "property_staff": false });
    assert_invalid_field(
        &desk
            .record_mandate(2, &with_fields(&help, &json!({ "witnesses": ["见证甲", " 见证甲"] }))),
        "/witnesses",
    );

    let guardian = json!({ "kind": "guardian", "agent": "司马监护", "id_number": ID });
    for (voter, (mandate, envelope)) in
        [(&desk.proxy(3600), "by_agent"), (&guardian, "by_agent"), (&help, "sound")]
            .into_iter()
            .enumerate()
    {
        let recorded = desk.record_mandate(voter, mandate).ok(201);
        let scan = format!(
            "documents/{}/{}",
            recorded["folder"].as_str().unwrap(),
            desk.upload_signed_form(&recorded)["id"].as_str().unwrap()
        );
        assert_eq!(desk.takes(&desk.gives(voter), envelope).ok(200)["fate"], "valid");
        desk.withdraw_mandate(&recorded).problem(409, "mandate_ended");
        desk.tellers[0]
            .request("DELETE", &desk.poll_path(&scan))
            .send()
            .problem(409, "documents_fixed");
    }

    let unsigned = desk.record_mandate(4, &help).ok(201);
    desk.open.votes(&desk.tellers[0], 4, 0, 2);
    desk.withdraw_mandate(&unsigned).ok(204);

    let helped = desk.record_mandate(3, &help).ok(201);
    desk.upload_signed_form(&helped);
    desk.open.votes(&desk.tellers[0], 3, 0, 1);
    desk.withdraw_mandate(&helped).problem(409, "mandate_ended");

    let [all, others, principal, assisted] =
        [(3, &[0, 1, 2][..]), (2, &[1, 2]), (1, &[0]), (1, &[3])]
            .map(|(people, of)| weight(people, desk.area(of)));
    desk.closes();
    let mut counted = tally([0, 3, 0, 0], &all, &all);
    counted["questions"] = json!([counted["questions"][0], counted["questions"][0]]);
    assert_invalid_field(&desk.does(0, "tally", &counted), "/questions/1/blank");
    counted["questions"][1] = with_fields(
        &tally([0; 4], &others, &others)["questions"][0],
        &json!({ "blank": principal }),
    );
    assert_eq!(
        desk.count_and_decrypt(&counted)["certified"]["participation"]["assisted"],
        assisted
    );

    let notes = desk.open.record(RecordStage::Counted).envelopes;
    assert_eq!(
        EnvelopeCounts::of(&notes),
        Some(EnvelopeCounts { proxy: 1, guardian: 1, help: 1, afterwards: 0 })
    );
    assert_eq!(notes[0].proxy.as_ref().unwrap().items, [0]);
    assert_eq!(notes[2].help.as_ref().unwrap().witnesses, ["见证甲", "见证乙"]);

    // Both items have the same turnout, and the blank answer gives one an alternative count.
    desk.open.step("publish-result").ok(200);
    let poll = &desk.open.poll;
    let (_, notice) = begun(&poll.chair, &poll.path, &json!({ "kind": "result" }));
    let text = notice["parts"][3]["text"].as_str().unwrap();
    assert_eq!(text.matches("参加表决的业主 ").count(), 1, "{text}");
    assert_eq!(text.matches("同意 ").count(), 2, "{text}");
    assert!(text.contains("（各项空白票、无效票另一种算法的对照，见公开页。）"), "{text}");
}

stories!(
    proxy_limits_exclusions_and_expiry_are_enforced,
    the_record_distinguishes_each_kind_of_authorisation
);
