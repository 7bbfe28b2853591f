//! Tests that confirmed registrations survive later imports and reach the voter list.

use crate::builders::nominations::id_number;
use crate::builders::rolls::set_owners;
use crate::builders::{claims, import_without_ids, later, verify_record};
use crate::prelude::*;

const OLD_ROWS: [(usize, &str); 3] = [(101, "张三"), (102, "李四"), (103, "王五")];
const REGISTERED: [&str; 4] = ["101 吴**", "102 李**", "103 王**", "104 郑**"];

fn write_file(rows: &[(usize, &str)]) -> String {
    let mut file = String::from("楼栋,单元,房号,专有面积,权利人姓名,证件号码\n");
    for (room, name) in rows {
        file.push_str(&format!("1,1,{room},80.00,{name},{}\n", id_number(room - 100)));
    }
    file
}

/// A poll whose roll has been on display for long enough.
struct DisplayedRoll<'s> {
    server: &'s Server,
    poll: Announced<'s>,
    community: String,
    published: Value,
}

impl<'s> DisplayedRoll<'s> {
    fn new(server: &'s Server) -> Self {
        let (id, chair) = create_community(server);
        let published = chair.import_roll(&id, write_file(&OLD_ROWS).as_bytes())["id"].clone();

        let community = format!("/api/v1/communities/{id}");
        let draft = json!({ "title": "业主大会", "items": [matter("是否续聘物业")] });
        let mut poll = Announced::draft(chair, id, &draft);
        poll.step("publish-roll", &json!({ "roll_version": published }));
        poll.wait(server, 13 * DAY);
        Self { server, poll, community, published }
    }

    fn post(&self, path: &str, etag: &str, body: &Value) -> Answer {
        self.poll.chair.request("POST", path).header("If-Match", etag).json(body).send()
    }

    fn look(&self, claim: &str) -> Answer {
        self.poll.chair.request("POST", &format!("{claim}/look")).send()
    }

    /// Files and confirms a claim, and returns its path.
    fn register(&self, room: u32, name: &str, becomes: &str) -> String {
        let form = claims::of(&format!("1-1-{room}"), name, "13904310001");
        claims::submit(self.server, &self.poll.community, &form);
        let open = self.poll.chair.get(&format!("{}/claims?state=open", self.community)).ok(200);
        let claim =
            format!("{}/claims/{}", self.community, open["items"][0]["id"].as_str().unwrap());

        let seen = self.look(&claim);
        let mut body =
            json!({ "base": seen.ok(200)["base"], "becomes": becomes, "answer": "已登记" });
        if becomes == "new_unit" {
            body["unit"] =
                json!({ "use": "residential", "area_centi_m2": 8000, "area_basis": "register" });
        }
        self.post(&format!("{claim}/confirm"), &seen.etag(), &body).ok(200);
        claim
    }

    fn register_both(&self) -> [String; 2] {
        [self.register(101, "吴兰", "replaces"), self.register(104, "郑好", "new_unit")]
    }

    fn reject(&self, claim: &str, undo: bool) -> Answer {
        let body = json!({ "reason": "not_proven", "answer": "看错了房号", "undo": undo });
        self.post(&format!("{claim}/reject"), &self.look(claim).etag(), &body)
    }

    fn upload(&self, file: &str) -> String {
        self.poll.chair.upload_roll(&self.poll.community, file.as_bytes())
    }

    fn import(&self, file: &str, options: &Value) -> Answer {
        self.post(&format!("{}/take", self.upload(file)), "\"1\"", options)
    }

    fn import_unrelated_flat(&self) {
        self.import(&write_file(&[(109, "冯九")]), &json!({ "keep_others": true })).ok(201);
    }

    fn announce(&self, keep_roll: &Value) -> Answer {
        let Announced { chair, path, waited, .. } = &self.poll;
        let body = json!({ "opens": later(*waited, 21), "closes": later(*waited, 31), "keep_roll": keep_roll });
        self.post(&format!("{path}/announce"), &chair.get(path).etag(), &body)
    }

    fn list_voters(&self, version: &Value) -> Vec<String> {
        let path = format!("{}/roll/versions/{}/voters", self.community, version.as_str().unwrap());
        let describe = |voter: &Value| {
            let room = voter["units"][0]["room"].as_str().unwrap();
            format!("{room} {}", voter["name"].as_str().unwrap())
        };
        self.poll.chair.get(&path).ok(200)["items"]
            .as_array()
            .unwrap()
            .iter()
            .map(describe)
            .collect()
    }

    fn list_newest_voters(&self) -> Vec<String> {
        let versions = self.poll.chair.get(&format!("{}/roll/versions", self.community)).ok(200);
        self.list_voters(&versions["items"][0]["id"])
    }

    /// Announces the meeting, and checks that both registrations are frozen and public.
    #[track_caller]
    fn assert_announces_both(&self, keep_roll: &Value) {
        let announced = self.announce(keep_roll).ok(200);
        let versions = self.poll.chair.get(&format!("{}/roll/versions", self.community)).ok(200);
        let mut versions = versions["items"].as_array().unwrap().iter();
        let frozen = versions.find(|version| version["digest"] == announced["roll"]["digest"]);
        assert_eq!(self.list_voters(&frozen.unwrap()["id"]), REGISTERED);

        let path = format!("/api/v1/public/polls/{}/roll/corrections", self.poll.poll);
        let corrections = self.server.get(&path).ok(200);
        let rooms: Vec<&Value> =
            corrections["items"].as_array().unwrap().iter().map(|change| &change["room"]).collect();
        assert_eq!(rooms, ["101", "104"]);
    }

    fn count_and_verify(self) {
        let mut open = Open::of(self.server, self.poll);
        assert_eq!(open.voters.len(), REGISTERED.len());
        open.ends(None);
        open.opens();
        verify_record(&open);
    }
}

fn importing_the_old_rows_again_keeps_the_registrations(server: &Server) {
    let fixture = DisplayedRoll::new(server);
    fixture.register_both();

    let file = write_file(&OLD_ROWS);
    let preview = fixture.poll.chair.get(&format!("{}/changes", fixture.upload(&file))).ok(200);
    assert_eq!(preview["items"], json!([]));

    let taken = fixture.import(&file, &json!({})).ok(200);
    assert_eq!(taken["warnings"].as_array().unwrap().len(), 2);
    assert_eq!(taken["warnings"], preview["warnings"]);

    fixture.assert_announces_both(&Value::Null);
    fixture.count_and_verify();
}

fn the_published_roll_is_kept_with_its_corrections(server: &Server) {
    let fixture = DisplayedRoll::new(server);
    fixture.register_both();
    fixture.import_unrelated_flat();

    let refused = fixture.announce(&Value::Null).problem(409, "newer_roll");
    assert_eq!(refused["errors"].as_array().unwrap().len(), 1, "{refused}");
    fixture.assert_announces_both(&fixture.published);
}

fn a_correction_after_the_ignored_import_counts_too(server: &Server) {
    let fixture = DisplayedRoll::new(server);
    fixture.register(104, "郑好", "new_unit");
    fixture.import_unrelated_flat();
    let claim = fixture.register(101, "吴兰", "replaces");
    let newest = fixture.list_newest_voters();

    fixture.assert_announces_both(&fixture.published);
    assert_eq!(fixture.list_newest_voters(), newest);
    assert_eq!(fixture.look(&claim).ok(200)["can_undo"], true);
    fixture.count_and_verify();
}

fn imports_that_cancel_out_do_not_stop_the_announcement(server: &Server) {
    let fixture = DisplayedRoll::new(server);
    fixture.import_unrelated_flat();
    fixture.import(&write_file(&OLD_ROWS), &json!({ "most_removed": 1 })).ok(201);
    fixture.register_both();

    fixture.assert_announces_both(&Value::Null);
}

fn a_correction_that_a_restored_version_took_back_stays_out(server: &Server) {
    let fixture = DisplayedRoll::new(server);
    let Announced { chair, community, .. } = &fixture.poll;
    fixture.register_both();
    set_owners(chair, community, "102", &json!([{ "name": "陈新" }]));
    fixture.import_unrelated_flat();

    let path = format!("{}/roll/versions", fixture.community);
    let body = json!({ "base": chair.get(&path).ok(200)["items"][0]["id"], "reason": "改错了" });
    let first = format!("{path}/{}", fixture.published.as_str().unwrap());
    chair.post(&format!("{first}/restore"), &body).ok(201);

    assert_eq!(fixture.list_newest_voters(), REGISTERED);
    fixture.assert_announces_both(&Value::Null);
}

fn a_file_still_changes_areas_and_brings_other_owners(server: &Server) {
    let fixture = DisplayedRoll::new(server);
    let buyer = fixture.register(101, "吴兰", "replaces");
    let outdated = fixture.register(102, "郑好", "replaces");

    let file = write_file(&OLD_ROWS).replace("李四", "陈新").replace("80.00", "81.00");
    let preview = fixture.poll.chair.get(&format!("{}/changes", fixture.upload(&file))).ok(200);
    assert_eq!(preview["effects"]["lost_registrations"], 1);

    fixture.import(&file, &json!({})).ok(201);
    assert_eq!(fixture.list_newest_voters(), ["101 吴**", "102 陈**", "103 王**"]);
    assert_eq!(fixture.look(&buyer).ok(200)["area_centi_m2"], 8100);
    fixture.reject(&outdated, true).problem(422, "field_invalid");
}

fn an_old_file_without_id_numbers_keeps_later_buyers_and_co_owners(server: &Server) {
    let fixture = DisplayedRoll::new(server);
    let Announced { chair, community, .. } = &fixture.poll;
    fixture.register(101, "吴兰", "replaces");
    fixture.register(101, "陈新", "replaces");
    fixture.register(102, "郑好", "joins");
    fixture.register(103, "周平", "replaces");
    set_owners(chair, community, "103", &json!([{ "name": "邹平" }]));
    let before = fixture.list_newest_voters();

    let file =
        "楼栋,单元,房号,专有面积,权利人姓名\n1,1,101,80,张三\n1,1,102,80,李四\n1,1,103,80,王五\n";
    import_without_ids(chair, community, file.as_bytes());
    assert_eq!(fixture.list_newest_voters(), before);
}

fn an_old_file_keeps_corrected_owners(server: &Server) {
    let fixture = DisplayedRoll::new(server);
    let Announced { chair, community, .. } = &fixture.poll;
    fixture.register(101, "吴兰", "replaces");
    for (room, name) in [("102", "郑好"), ("103", "陈新"), ("103", "王五")] {
        set_owners(chair, community, room, &json!([{ "name": name }]));
    }

    // A correction that was taken back does not hold out against the file.
    let file = write_file(&OLD_ROWS).replace("王五", "陈新");
    let changes = format!("{}/changes", fixture.upload(&file));
    let preview = chair.get(&changes).ok(200);
    let warnings = preview["warnings"].as_array().unwrap();
    let codes: Vec<&Value> = warnings.iter().map(|warning| &warning["code"]).collect();
    assert_eq!(codes, ["registration_kept", "correction_kept"]);

    let taken = fixture.import(&file, &json!({})).ok(201);
    assert_eq!(taken["warnings"], preview["warnings"]);
    assert_eq!(fixture.list_newest_voters(), ["101 吴**", "102 郑**", "103 陈**"]);
}

fn staff_can_undo_a_registration(server: &Server) {
    let fixture = DisplayedRoll::new(server);
    for claim in fixture.register_both() {
        fixture.reject(&claim, false).problem(409, "claim_decided");
        assert_eq!(fixture.reject(&claim, true).ok(200)["state"], "rejected");
        fixture.reject(&claim, true).problem(409, "claim_decided");
    }

    // Nothing changes, so even the seller's ID number is back.
    let taken = fixture.import(&write_file(&OLD_ROWS), &json!({})).ok(200);
    assert_eq!(taken.get("warnings"), None);
}

fn undoing_a_frozen_registration_needs_a_second_person(server: &Server) {
    let fixture = DisplayedRoll::new(server);
    let [buyer, _] = fixture.register_both();
    fixture.assert_announces_both(&Value::Null);
    fixture.reject(&buyer, true).ok(200);

    let waiting = fixture.look(&format!("{}/owner-changes", fixture.poll.path)).ok(200);
    assert_eq!(waiting["changes"][0]["review"]["added"], json!(["张三"]), "{waiting}");
}

stories!(
    an_old_file_keeps_corrected_owners,
    importing_the_old_rows_again_keeps_the_registrations,
    the_published_roll_is_kept_with_its_corrections,
    a_correction_after_the_ignored_import_counts_too,
    imports_that_cancel_out_do_not_stop_the_announcement,
    a_file_still_changes_areas_and_brings_other_owners,
    an_old_file_without_id_numbers_keeps_later_buyers_and_co_owners,
    a_correction_that_a_restored_version_took_back_stays_out,
    staff_can_undo_a_registration,
    undoing_a_frozen_registration_needs_a_second_person,
);
