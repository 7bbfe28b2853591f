//! Heirs, buyers and co-owners who appear after the roll was frozen, and what they are told.

use crate::builders::notices::begun;
use crate::builders::rolls::{number, roll, set_owners};
use crate::builders::{Browser, Desk, import_without_ids, read_list, rfc3339, take_over};
use crate::prelude::*;
use crate::support::pictures::photo;

const ROLL: &str = "楼栋,单元,房号,专有面积,权利人姓名\n\
    1,1,101,80.00,王建国\n1,1,102,80.00,赵德明\n1,1,103,80.00,孙立军\n1,1,104,80.00,周桂应\n";

fn announce<'s>(server: &'s Server, roll: &str) -> Announced<'s> {
    let Community { chair, id: community, .. } =
        CommunityBuilder::new(server).name("棉纺厂宿舍").build();
    let version = import_without_ids(&chair, &community, roll.as_bytes());
    Announced::of(server, chair, community, &version, 0, &json!([matter("是否续聘物业")]), &[])
}

fn person(room: &str, name: &str) -> Value {
    json!({ "unit": { "building": "1", "stair": "1", "room": room }, "name": name })
}

/// What the owner's phone says about the poll's ballot.
fn read_ballot_access(phone: &Browser<'_>) -> Value {
    phone.request("GET", "resume").send().ok(200)["owners"][0]["check"]["ballots"][0].clone()
}

struct StaffedPoll<'s> {
    open: Open<'s>,
    member: Person<'s>,
    teller: Person<'s>,
}

impl<'s> StaffedPoll<'s> {
    fn open(server: &'s Server, poll: Announced<'s>) -> Self {
        let open = Open::of(server, poll);
        let member = open.poll.chair.add_staff(&open.poll.community, "member");
        let teller = open.poll.appoints("teller");
        Self { open, member, teller }
    }

    /// Opens a poll whose only voter is 业主甲, with ID number 0, a phone and these flats.
    fn with_one_owner(server: &'s Server, rooms: &[&str]) -> Self {
        let file = roll(1);
        let (heading, row) = file.split_once('\n').unwrap();
        let rows: String = rooms.iter().map(|room| row.replacen("101", room, 1)).collect();
        let items = json!([matter("是否续聘物业")]);
        Self::open(server, Announced::asking(server, &format!("{heading}\n{rows}"), &items))
    }

    fn set_id_number(&self, room: &str, id: u32) {
        let owners = json!([{ "name": "业主甲", "id_number": number(id) }]);
        set_owners(&self.open.poll.chair, &self.open.poll.community, room, &owners);
    }

    fn accepts_sms_code(&self) -> bool {
        let session = self.open.begin(&self.open.voters[0]).ok(201);
        session["levels"].as_array().unwrap().contains(&json!("sms"))
    }

    fn rename(&self, room: &str, names: &[&str]) {
        let owners: Value = names.iter().map(|name| json!({ "name": name })).collect();
        set_owners(&self.open.poll.chair, &self.open.poll.community, room, &owners);
    }

    fn list_waiting(&self) -> Vec<Value> {
        let path = format!("{}/owner-changes/look", self.open.poll.path);
        let list = self.open.poll.chair.request("POST", &path).send().ok(200);
        list["changes"].as_array().unwrap().clone()
    }

    fn review(&self, reviewer: &Person<'_>, change: &Value, verdict: &str) -> Answer {
        let body = json!({ "change": change["id"], "verdict": verdict });
        reviewer.post(&format!("{}/owner-changes/review", self.open.poll.path), &body)
    }

    fn approve_all(&self) {
        for change in self.list_waiting() {
            self.review(&self.member, &change, "approve").ok(204);
        }
    }

    fn check(&self, room: &str, name: &str) -> Browser<'s> {
        let phone = Browser::new(self.open.server, &self.open.poll.community);
        phone.get_checked(&self.open.poll, &self.teller, &person(room, name));
        phone
    }

    fn look_up(&self, index: usize) -> Value {
        let voter = &self.open.voters[index];
        let body = json!({ "serial": voter.serial, "pairing": self.open.page(voter).pairing });
        self.teller.post(&format!("{}/attestations/look", self.open.poll.path), &body).ok(200)
    }

    fn use_check(&self, phone: &Browser<'_>, index: usize) -> Answer {
        self.open.use_check(&self.open.page(&self.open.voters[index]), &[&phone.resume()])
    }

    /// The phone says that its owner can vote, and the ballot is accepted.
    #[track_caller]
    fn assert_votes(&self, phone: &Browser<'_>, index: usize) {
        assert_eq!(read_ballot_access(phone), json!({ "poll": self.open.poll.poll }));
        let token = self.use_check(phone, index).ok(200);
        let ballot = self.open.ballot(&self.open.voters[index], 0, u8::try_from(index).unwrap());
        self.open.cast(token["access_token"].as_str().unwrap(), &ballot, None).ok(201);
    }

    /// The phone and the ballot give the same reason.
    #[track_caller]
    fn assert_hindered(&self, phone: &Browser<'_>, index: usize, status: u16, code: &str) {
        self.use_check(phone, index).problem(status, code);
        assert_eq!(read_ballot_access(phone)["hindrance"], code);
    }

    fn read_public(&self) -> Value {
        self.open.server.get(&format!("/api/v1/public/polls/{}", self.open.poll.poll)).ok(200)
    }

    fn read_tasks(&self) -> String {
        read_list(&self.open.poll.chair, &self.open.poll.community).to_string()
    }
}

fn reset_password<'s>(server: &'s Server, poll: &Announced<'_>, staff: &Person<'_>) -> Person<'s> {
    take_over(server, &poll.community, &poll.chair, staff)
}

fn a_sale_to_a_namesake_takes_the_vote_from_the_seller(server: &Server) {
    let fixture = StaffedPoll::with_one_owner(server, &["101"]);
    let open = &fixture.open;
    assert!(fixture.accepts_sms_code());

    fixture.set_id_number("101", 900);
    let token = open.token(&fixture.teller, &open.voters[0]);
    let buyer = fixture.check("101", "业主甲");
    fixture.assert_hindered(&buyer, 0, 409, "owner_change_pending");

    fixture.approve_all();
    assert!(!fixture.accepts_sms_code());
    open.cast(&token, &open.ballot(&open.voters[0], 0, 1), None).problem(401, "cast_session_ended");
    fixture.assert_votes(&buyer, 0);
}

fn an_owner_keeps_her_phone_vote_until_namesakes_have_all_her_flats(server: &Server) {
    let fixture = StaffedPoll::with_one_owner(server, &["101", "102"]);

    // A mistyped ID number is corrected.
    fixture.set_id_number("101", 900);
    fixture.set_id_number("101", 0);
    assert!(fixture.list_waiting().is_empty());

    fixture.set_id_number("101", 900);
    fixture.approve_all();
    assert!(fixture.accepts_sms_code());
    fixture.assert_hindered(&fixture.check("101", "业主甲"), 0, 409, "vote_not_divisible");

    fixture.set_id_number("102", 900);
    fixture.approve_all();
    assert!(!fixture.accepts_sms_code());
}

fn a_seller_who_keeps_a_parking_space_cannot_vote_as_her_namesake(server: &Server) {
    let id = number(0);
    let roll = format!(
        "楼栋,单元,房号,用途,专有面积,权利人姓名,证件号码\n\
         1,1,101,住宅,80.00,业主甲,{id}\n1,1,B1,车位,12.00,业主甲,{id}\n"
    );
    let fixture = StaffedPoll::open(server, announce(server, &roll));
    fixture.set_id_number("101", 900);
    fixture.approve_all();

    fixture.use_check(&fixture.check("B1", "业主甲"), 0).problem(409, "vote_not_divisible");
    fixture.assert_votes(&fixture.check("101", "业主甲"), 0);
}

/// The owner sells 101 to a namesake and 102 to somebody else. `first` is approved first.
fn assert_session_ends_with_last_flat(server: &Server, first: usize) {
    let fixture = StaffedPoll::with_one_owner(server, &["101", "102"]);
    let open = &fixture.open;
    fixture.set_id_number("101", 900);
    server.wait(1);
    fixture.rename("102", &["李秀英"]);

    fixture.review(&fixture.member, &fixture.list_waiting()[first], "approve").ok(204);
    assert!(fixture.accepts_sms_code());
    let token = open.token(&fixture.teller, &open.voters[0]);

    fixture.approve_all();
    open.cast(&token, &open.ballot(&open.voters[0], 0, 1), None).problem(401, "cast_session_ended");
}

fn a_sellers_session_ends_if_her_namesake_is_approved_first(server: &Server) {
    assert_session_ends_with_last_flat(server, 0);
}

fn a_sellers_session_ends_if_her_namesake_is_approved_last(server: &Server) {
    assert_session_ends_with_last_flat(server, 1);
}

fn an_id_number_added_after_the_freeze_reveals_a_sale_to_a_namesake(server: &Server) {
    let fixture = StaffedPoll::open(server, announce(server, &ROLL.replace("王建国", "业主甲")));
    fixture.set_id_number("101", 7);
    assert!(fixture.list_waiting().is_empty());

    fixture.set_id_number("101", 900);
    assert_eq!(fixture.list_waiting().len(), 1);
}

fn a_new_owner_votes_once_a_second_person_has_approved(server: &Server) {
    let mut fixture = StaffedPoll::open(server, announce(server, ROLL));
    let frozen_roll = fixture.read_public()["roll"].clone();

    // An heir, a buyer, an added spouse and a corrected name.
    let changes: [(&str, &[&str]); 4] = [
        ("101", &["李秀英"]),
        ("102", &["高新民"]),
        ("103", &["吴小梅", "孙立军"]),
        ("104", &["周桂英"]),
    ];
    for (index, (room, names)) in changes.into_iter().enumerate() {
        fixture.rename(room, names);
        let phone = fixture.check(room, names[0]);
        fixture.assert_hindered(&phone, index, 409, "owner_change_pending");

        let poll = &fixture.open.poll;
        let request = phone.request_check(&person(room, names[0]));
        let shown = poll.handle_check(&fixture.teller, "look", &request).ok(200);
        assert!(shown["owner_note"]["zh"].as_str().unwrap().contains("复核"));
        assert!(fixture.read_tasks().contains(&format!("复核您改的 1-1-{room}")));
        let colleagues_tasks = read_list(&fixture.member, &poll.community).to_string();
        assert!(colleagues_tasks.contains(&format!("1-1-{room} 的业主变更")));

        fixture.approve_all();
        fixture.assert_votes(&phone, index);
    }
    assert_eq!(fixture.read_public()["roll"], frozen_roll);
    assert_eq!(fixture.read_public()["late_owners"].as_array().unwrap().len(), 4);

    let open = &mut fixture.open;
    open.count_and_publish();
    let (_, notice) = begun(&open.poll.chair, &open.poll.path, &json!({ "kind": "result" }));
    assert!(notice.to_string().contains("1-1-101、1-1-102、1-1-103、1-1-104"), "{notice}");
}

fn a_seller_is_flagged_and_then_loses_the_vote(server: &Server) {
    let fixture = StaffedPoll::open(server, announce(server, ROLL));
    let open = &fixture.open;
    fixture.rename("102", &["高新民"]);

    // One person's edit must not take a vote away.
    let shown = fixture.look_up(1);
    assert_eq!(shown["names"], json!(["赵德明"]));
    assert!(shown["owner_note"].is_object(), "the teller sees no warning");
    let token = open.token(&fixture.teller, &open.voters[1]);

    fixture.approve_all();
    open.cast(&token, &open.ballot(&open.voters[1], 0, 1), None).problem(401, "cast_session_ended");
    assert_eq!(fixture.look_up(1)["names"], json!(["高新民"]));
    let session = open.begin(&open.voters[1]).ok(201);
    assert_eq!(session["levels"], json!(["witness"]));
    assert_eq!(session["voter"]["name"], "高**");
}

fn a_ballot_cast_before_a_sale_stands(server: &Server) {
    let fixture = StaffedPoll::open(server, announce(server, ROLL));
    fixture.assert_votes(&fixture.check("102", "赵德明"), 1);
    server.wait(60);
    fixture.rename("102", &["高新民"]);
    fixture.approve_all();
    fixture.assert_hindered(&fixture.check("102", "高新民"), 1, 409, "earlier_ballot_stands");

    let desk = Desk::of(fixture.open);
    desk.does(0, "", &json!({ "count": 1 })).ok(201);
    desk.takes(&desk.gives(1), "sound").problem(409, "earlier_ballot_stands");
    assert_eq!(desk.open.turnout(), 1);
}

fn a_sale_ends_the_sellers_proxy(server: &Server) {
    let fixture = StaffedPoll::open(server, announce(server, ROLL));
    let path = &fixture.open.poll.path;
    let mandates = format!("{path}/mandates");
    for voter in &fixture.open.voters[1..=2] {
        let proxy = json!({
            "kind": "proxy", "number": voter.number, "agent": "司马代理", "id_number": number(9),
            "property_staff": false, "items": [0], "instructed": true,
            "until": rfc3339(server.now().as_millisecond() + 86_400_000),
        });
        let recorded = fixture.teller.post(&mandates, &proxy).ok(201);
        let folder = format!("{path}/documents/{}", recorded["folder"].as_str().unwrap());
        fixture.teller.request("POST", &folder).raw("image/jpeg", &photo(60, 40)).send().ok(201);
    }

    fixture.rename("102", &["高新民"]);
    fixture.rename("103", &["孙立军", "吴小梅"]);
    assert_ne!(fixture.teller.get(&mandates).ok(200)["items"][0]["state"], "withdrawn");
    fixture.approve_all();

    let desk = Desk::of(fixture.open);
    desk.does(0, "", &json!({ "count": 2 })).ok(201);
    let sold = desk.gives(1);
    desk.takes(&sold, "by_agent").problem(409, "mandate_missing");
    assert_eq!(desk.takes(&sold, "by_voter").ok(200)["fate"], "valid");

    // An owner who only gains a co-owner keeps his proxy.
    assert_eq!(desk.takes(&desk.gives(2), "by_agent").ok(200)["fate"], "valid");
}

fn one_person_cannot_change_who_votes(server: &Server) {
    let fixture = StaffedPoll::open(server, announce(server, ROLL));
    let poll = &fixture.open.poll;
    fixture.rename("101", &["王建国", "李组长"]);
    let change = &fixture.list_waiting()[0];
    fixture.review(&poll.chair, change, "approve").problem(403, "claim_needs_second_person");
    let taken_over = reset_password(server, poll, &poll.chair.add_staff(&poll.community, "member"));
    fixture.review(&taken_over, change, "approve").problem(409, "accounts_linked");

    fixture.review(&fixture.member, change, "decline").ok(204);
    fixture.assert_hindered(&fixture.check("101", "李组长"), 0, 409, "not_on_frozen_roll");
    let objections = poll.chair.get(&format!("{}/objections", poll.path)).ok(200);
    assert_eq!(objections["items"].as_array().unwrap().len(), 1);

    // A colleague's later edit does not vouch for the declined name.
    let owners = json!([{ "name": "王建国" }, { "name": "李组长" }, { "name": "李秀英" }]);
    set_owners(&fixture.member, &poll.community, "101", &owners);
    fixture.review(&poll.chair, &fixture.list_waiting()[0], "approve").ok(204);
    assert_eq!(fixture.look_up(0)["names"], json!(["王建国", "李秀英"]));
}

fn a_mistaken_change_can_be_undone(server: &Server) {
    let fixture = StaffedPoll::open(server, announce(server, ROLL));
    let poll = &fixture.open.poll;
    import_without_ids(&poll.chair, &poll.community, ROLL.replace("王建国", "高新民").as_bytes());
    let outdated = &fixture.list_waiting()[0];
    fixture.rename("101", &["王建国"]);
    assert!(fixture.list_waiting().is_empty());
    fixture.review(&fixture.member, outdated, "approve").problem(409, "claim_needs_no_review");

    for name in ["高新民", "王建国"] {
        fixture.rename("101", &[name]);
        fixture.approve_all();
    }
    fixture.assert_votes(&fixture.check("101", "王建国"), 0);
}

fn a_sale_does_not_split_a_vote(server: &Server) {
    let [first, second] = [0, 1].map(number);
    let roll = format!(
        "楼栋,单元,房号,专有面积,权利人姓名,证件号码\n\
         1,1,101,80.00,王建国,{first}\n1,1,102,80.00,王建国,{first}\n1,1,103,80.00,孙立军,{second}\n"
    );
    let fixture = StaffedPoll::open(server, announce(server, &roll));
    fixture.rename("102", &["李秀英"]);
    fixture.approve_all();
    let phone = fixture.check("102", "李秀英");
    fixture.assert_hindered(&phone, 0, 409, "vote_not_divisible");
    assert_eq!(fixture.look_up(0)["names"], json!(["王建国"]));
    assert_eq!(fixture.read_public()["late_owners"][0]["involves_other_flats"], true);

    fixture.rename("101", &["李秀英"]);
    fixture.approve_all();
    fixture.assert_votes(&phone, 0);
}

fn a_check_survives_an_added_id_number(server: &Server) {
    let fixture = StaffedPoll::open(server, announce(server, ROLL));
    let poll = &fixture.open.poll;
    let phone = fixture.check("101", "王建国");
    let pass = phone.resume();
    let owners = json!([{ "name": "王建国", "id_number": number(7) }]);
    set_owners(&poll.chair, &poll.community, "101", &owners);

    let open_home = || phone.request("GET", "home").header("Yepiao-Secret", &pass).send();
    let home = open_home().ok(200);
    assert_eq!(home["checks"][0]["state"], "valid");
    assert_eq!(home["units"].as_array().unwrap().len(), 1);
    assert!(fixture.list_waiting().is_empty());
    fixture.assert_votes(&phone, 0);

    fixture.check("101", "王建国");
    open_home().problem(401, "owner_pass_ended");
}

fn announce_with_deceased_owner(server: &Server) -> Announced<'_> {
    let Community { chair, id: community, .. } =
        CommunityBuilder::new(server).name("棉纺厂宿舍").build();
    let import = chair.upload_roll(&community, ROLL.replace("王建国", "王建国（已故）").as_bytes());
    let post = |path: &str, body: &Value| {
        let request = chair.request("POST", &format!("{import}/{path}"));
        request.header("If-Match", &chair.get(&import).etag()).json(body).send().ok(201)
    };

    while let Some(cause) = chair.get(&format!("{import}/causes")).ok(200)["causes"].get(0) {
        let actions = json!([{ "action": "confirm", "code": cause["code"] }]);
        post("causes/decisions", &json!({ "cause": cause["id"], "actions": actions }));
    }
    let taken = post("take", &json!({}));
    let version = taken["version"]["id"].as_str().unwrap();
    Announced::of(server, chair, community, version, 0, &json!([matter("是否续聘物业")]), &[])
}

fn a_deceased_owner_receives_nothing_and_his_widow_votes_on_paper(server: &Server) {
    let fixture = StaffedPoll::open(server, announce_with_deceased_owner(server));
    let open = &fixture.open;
    let poll = &open.poll;
    let voter = &open.voters[0];
    let delivery = json!({ "serial": voter.serial, "how": "in_person" });
    poll.chair.post(&format!("{}/slips/deliveries", poll.path), &delivery).ok(201);
    let read_register = || poll.chair.get(&format!("{}/doors/register", poll.path)).text;
    assert!(!read_register().contains("交给本人"), "the register assumes a delivery");
    assert!(read_register().contains("业主已故"));

    assert_eq!(open.begin(voter).ok(201)["hindrance"], "owner_deceased");
    open.attest(&fixture.teller, voter, &open.page(voter).pairing).problem(409, "owner_deceased");
    let request = Browser::new(server, &poll.community).request_check(&person("101", "王建国"));
    poll.handle_check(&fixture.teller, "confirm", &request).problem(409, "owner_deceased");

    fixture.rename("101", &["李秀英"]);
    assert_eq!(open.begin(voter).ok(201)["hindrance"], "owner_change_pending");
    fixture.approve_all();
    assert!(!read_register().contains("交给本人"));

    let desk = Desk::of(fixture.open);
    desk.does(0, "", &json!({ "count": 1 })).ok(201);
    desk.votes(0);
    assert_eq!(desk.open.turnout(), 1);
}

fn the_register_cites_a_stairwell_list_without_naming_a_recipient(server: &Server) {
    let desk = Desk::of(Open::of(server, announce_with_deceased_owner(server)));
    desk.does(0, "", &json!({ "count": 4 })).ok(201);
    desk.does(0, "issue", &json!({ "building": "1" })).ok(200);
    desk.does(0, "hand-outs", &json!({ "building": "1", "stair": "1", "except": [4] })).ok(201);

    // The owner of 101 has died, and nobody was at home in 104.
    let poll = &desk.open.poll;
    let register = poll.chair.get(&format!("{}/doors/register", poll.path)).text;
    let cites_list = |name: &str| {
        let row = register.split("<tr").find(|row| row.contains(name)).unwrap();
        row.contains("见第 1 号签收表")
    };
    assert_eq!(["业主已故", "赵**", "孙**", "周**"].map(cites_list), [false, true, true, false]);
    assert!(!register.contains("交给本人"));
}

fn a_false_report_of_death_can_be_corrected(server: &Server) {
    let fixture = StaffedPoll::open(server, announce_with_deceased_owner(server));
    let poll = &fixture.open.poll;
    let owners = json!([{ "name": "王建国", "is_deceased": false }]);
    set_owners(&poll.chair, &poll.community, "101", &owners);
    fixture.approve_all();
    fixture.assert_votes(&fixture.check("101", "王建国"), 0);
}

fn a_check_that_opens_no_ballot_is_reported_before_voting_begins(server: &Server) {
    let poll = announce(server, ROLL);
    let teller = reset_password(server, &poll, &poll.appoints("teller"));
    let phone = Browser::new(server, &poll.community);
    phone.get_checked(&poll, &teller, &person("101", "王建国"));

    // The chair, who could be using the teller's account, now makes the slips.
    poll.create_voters("业主同意由系统制作");
    poll.chair.post(&format!("{}/slips/print", poll.path), &json!({})).ok(200);

    let valid = format!("/api/v1/communities/{}/identity-checks?state=valid", poll.community);
    assert_eq!(poll.chair.get(&valid).ok(200)["items"], json!([]));
    assert_eq!(read_ballot_access(&phone)["hindrance"], "check_witness_barred");
    assert!(read_list(&poll.chair, &poll.community).to_string().contains("重新核验"));
}

fn an_owner_is_checked_again_after_the_witness_reprints_a_slip(server: &Server) {
    let fixture = StaffedPoll::open(server, announce(server, ROLL));
    let poll = &fixture.open.poll;
    let printer = server.sign_in("person-0", PASSWORD).add_staff(&poll.community, "chair");
    let invitation = json!({ "secret": poll.chair.invite(&poll.community, "teller") });
    printer.post("/api/v1/invitations/join", &invitation).ok(204);
    poll.office("PUT", &printer, "teller").ok(204);

    let phone = Browser::new(server, &poll.community);
    phone.get_checked(poll, &printer, &person("101", "王建国"));
    printer.post(&format!("{}/slips/print", poll.path), &json!({ "number": 2 })).ok(200);
    fixture.assert_hindered(&phone, 0, 403, "check_witness_barred");
    assert!(fixture.read_tasks().contains("重新核验"));

    fixture.assert_votes(&fixture.check("101", "王建国"), 0);
    assert!(!fixture.read_tasks().contains("重新核验"));
}

stories!(
    a_sale_to_a_namesake_takes_the_vote_from_the_seller,
    an_owner_keeps_her_phone_vote_until_namesakes_have_all_her_flats,
    a_seller_who_keeps_a_parking_space_cannot_vote_as_her_namesake,
    a_sellers_session_ends_if_her_namesake_is_approved_first,
    a_sellers_session_ends_if_her_namesake_is_approved_last,
    an_id_number_added_after_the_freeze_reveals_a_sale_to_a_namesake,
    a_new_owner_votes_once_a_second_person_has_approved,
    a_seller_is_flagged_and_then_loses_the_vote,
    a_ballot_cast_before_a_sale_stands,
    a_sale_ends_the_sellers_proxy,
    one_person_cannot_change_who_votes,
    a_mistaken_change_can_be_undone,
    a_sale_does_not_split_a_vote,
    a_check_survives_an_added_id_number,
    a_deceased_owner_receives_nothing_and_his_widow_votes_on_paper,
    the_register_cites_a_stairwell_list_without_naming_a_recipient,
    a_false_report_of_death_can_be_corrected,
    a_check_that_opens_no_ballot_is_reported_before_voting_begins,
    an_owner_is_checked_again_after_the_witness_reprints_a_slip,
);
