//! Tests of the cookie that keeps owners signed in, covering shared phones, changed numbers, sold
//! flats and the limits of its access.

use crate::builders::consultations::id_number;
use crate::builders::nominations::codes;
use crate::builders::surveys::OpenSurvey;
use crate::builders::{Browser, next_code, with_code};
use crate::prelude::*;

fn unit(room: u32) -> Value {
    json!({ "building": "3", "stair": "1", "room": room.to_string() })
}

fn name_of(room: u32) -> String {
    format!("欧阳{}", "甲乙丙丁戊己".chars().nth(usize::try_from(room - 101).unwrap()).unwrap())
}

fn phone_of(room: u32) -> String {
    format!("13904310{room}")
}

fn roll() -> String {
    let rows: Vec<String> = (101..=106)
        .map(|room| {
            format!("3,1,{room},80,{},{},{}", name_of(room), id_number(room), phone_of(room))
        })
        .collect();
    let others = [
        format!("10,1,101,80,司马甲,{},", id_number(201)),
        format!("30,1,101,80,司马乙,{},", id_number(202)),
    ];
    format!(
        "楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号\n{}\n{}\n",
        rows.join("\n"),
        others.join("\n")
    )
}

impl<'s> OpenSurvey<'s> {
    fn open_browser(&self) -> Browser<'s> {
        Browser::new(self.server, &self.community)
    }

    fn change_roll(&self, from: &str, to: &str) {
        self.chair.import_roll(&self.community, roll().replace(from, to).as_bytes());
    }

    /// Opens a petition in a new browser. Returns its id and the header that sets the cookie.
    fn open_petition(&self, room: u32, kind: &str) -> (String, String) {
        let owner = json!({ "unit": unit(room), "name": name_of(room) });
        let petition = json!({ "owner": owner, "kind": kind, "text": "两年没有公布公共收益" });
        let body = with_code(
            self.server,
            &self.public("petition-code"),
            &owner,
            &phone_of(room),
            petition,
        );
        let answer = self.server.post(&self.public("petitions"), &body);
        (answer.created(), answer.header("set-cookie").unwrap().to_owned())
    }
}

fn sign_in(browser: &Browser<'_>, room: u32) -> String {
    browser.sign_in(&unit(room), &name_of(room), &phone_of(room))
}

fn resume(browser: &Browser<'_>) -> Value {
    browser.request("GET", "resume").send().ok(200)
}

fn list_names(browser: &Browser<'_>) -> Vec<String> {
    resume(browser)["owners"]
        .as_array()
        .unwrap()
        .iter()
        .map(|owner| owner["name"].as_str().unwrap().to_owned())
        .collect()
}

fn sign_out(browser: &Browser<'_>, pass: &str, body: &Value) -> Answer {
    browser.send(browser.request("POST", "leave").header("Yepiao-Secret", pass).json(body))
}

fn a_browser_remembers_up_to_four_owners_for_180_days_if_they_opt_in(server: &Server) {
    let fixture = OpenSurvey::new(server, &roll());
    let phone = fixture.open_browser();
    let borrowed = phone.enter_code(&unit(106), &name_of(106), &phone_of(106), false);
    assert_eq!(
        (&borrowed.ok(201)["name"], borrowed.header("set-cookie")),
        (&json!(name_of(106)), None)
    );
    assert_eq!(resume(&phone), json!({ "owners": [], "ended": [] }));

    let first = phone.enter_code(&unit(101), &name_of(101), &phone_of(101), true);
    let attributes = format!(
        "; Path={}; Max-Age={}; HttpOnly; SameSite=Strict",
        fixture.public("owner"),
        180 * DAY
    );
    assert!(first.header("set-cookie").unwrap().contains(&attributes), "{:?}", first.headers);

    for room in [102, 103, 104, 105, 103] {
        sign_in(&phone, room);
    }
    assert_eq!(list_names(&phone), [103, 105, 104, 102].map(name_of));
    sign_out(&phone, "none", &json!({ "id": resume(&phone)["owners"][1]["id"] })).ok(204);
    assert_eq!(list_names(&phone), [103, 104, 102].map(name_of));

    // After clearing cookies, the owner needs only one code to sign in again.
    let cleared = fixture.open_browser();
    assert!(list_names(&cleared).is_empty());
    sign_in(&cleared, 102);
    fixture.read_own_response(&cleared.resume()).ok(200);
    assert!(
        sign_out(&cleared, "none", &json!({})).header("set-cookie").unwrap().contains("Max-Age=0;")
    );
    assert!(list_names(&cleared).is_empty());

    let pass = phone.resume();
    server.wait(3600);
    fixture.read_own_response(&pass).problem(401, "owner_pass_ended");
    // The clock moves by at most 49 days at once.
    for days in [45, 45, 45, 44] {
        server.wait(days * DAY);
    }
    assert_eq!(list_names(&phone).len(), 3);
    server.wait(DAY);
    assert_eq!(resume(&phone), json!({ "owners": [], "ended": [] }));
}

fn a_phone_change_a_sale_or_signing_out_ends_the_session(server: &Server) {
    let fixture = OpenSurvey::new(server, &roll());
    let phone = fixture.open_browser();
    let [swapped, sold, lost] = [101, 102, 103].map(|room| {
        sign_in(&phone, room);
        phone.resume()
    });

    server.wait(60);
    fixture.change_roll(&phone_of(101), "13904319999");
    fixture.change_roll(
        &format!("{},{},{}", name_of(102), id_number(102), phone_of(102)),
        &format!("诸葛新,{},", id_number(300)),
    );
    fixture.read_own_response(&swapped).problem(401, "owner_pass_ended");
    fixture.read_own_response(&sold).problem(401, "owner_pass_ended");
    fixture.read_own_response(&lost).ok(200);

    // The seller can still read an earlier response with a code, but does not stay signed in.
    let sellers_phone = fixture.open_browser();
    fixture.read_own_response(&sign_in(&sellers_phone, 102)).ok(200);
    assert_eq!(resume(&sellers_phone), json!({ "owners": [], "ended": [] }));

    let new_phone = fixture.open_browser();
    let everywhere = json!({ "everywhere": true });
    sign_out(&phone, &lost, &everywhere).problem(403, "owner_code_needed");
    sign_out(&new_phone, &sign_in(&new_phone, 103), &everywhere).ok(204);
    fixture.read_own_response(&lost).problem(401, "owner_pass_ended");

    let resumed = resume(&phone);
    let ends: Vec<Value> = resumed["ended"]
        .as_array()
        .unwrap()
        .iter()
        .map(|end| json!([end["reason"], end["changed_at"].is_string()]))
        .collect();
    assert_eq!(
        ends,
        [
            json!(["signed_out", false]),
            json!(["roll_changed", false]),
            json!(["number_changed", true])
        ]
    );
    assert_eq!(resumed["owners"], json!([]));

    sign_in(&phone, 101);
    assert_eq!((list_names(&phone), &resume(&phone)["ended"]), (vec![name_of(101)], &json!([])));
}

fn the_cookie_is_rejected_cross_site_in_other_communities_and_as_a_token(server: &Server) {
    let fixture = OpenSurvey::new(server, &roll());
    let phone = fixture.open_browser();
    let code_pass = sign_in(&phone, 101);
    let cookie = phone.cookie.borrow().clone();

    for (site, count) in [("same-origin", 1), ("same-site", 0), ("cross-site", 0)] {
        let answer = phone
            .request("GET", "resume")
            .header("Sec-Fetch-Site", site)
            .header("Origin", "https://example.org")
            .send();
        assert_eq!(answer.ok(200)["owners"].as_array().unwrap().len(), count, "{site}");
        assert_eq!(
            (answer.header("access-control-allow-origin"), answer.header("cache-control")),
            (None, Some("no-store"))
        );
    }

    let twin = fixture.operator.create_community_with_rules("山色小区", "national");
    fixture.operator.add_staff(&twin, "chair").import_roll(&twin, roll().as_bytes());
    let elsewhere = Browser::new(server, &twin);
    elsewhere.cookie.replace(cookie.clone());
    assert_eq!(resume(&elsewhere), json!({ "owners": [], "ended": [] }));

    fixture.read_own_response(cookie.split_once('=').unwrap().1).problem(401, "owner_pass_ended");
    let own_line = fixture.public(&format!("lists/{}/own", fixture.list));
    server
        .request("GET", &own_line)
        .header("Cookie", &cookie)
        .send()
        .problem(401, "owner_pass_ended");

    let (petition, _) = fixture.open_petition(101, "meeting");
    for pass in [code_pass, phone.resume()] {
        fixture
            .read(&format!("petitions/{petition}/signature"), &pass)
            .problem(401, "owner_pass_ended");
        fixture.read("initiator/petitions", &pass).problem(401, "owner_pass_ended");
        // A token must not work as a cookie, or it could be renewed indefinitely.
        phone.cookie.replace(format!("yepiao_owner={pass}"));
        assert!(list_names(&phone).is_empty());
    }
}

fn an_initiators_cookie_opens_only_the_petition_of_that_browser(server: &Server) {
    let fixture = OpenSurvey::new(server, &roll());
    let street = json!({ "kind": "street", "name": "湖滨街道", "address": "湖滨路 8 号" });
    let street = fixture.operator.post("/api/v1/offices", &street).ok(201);
    let assignment = fixture
        .operator
        .request("PUT", &format!("/api/v1/communities/{}/office", fixture.community));
    assert_eq!(assignment.json(&json!({ "office": street["id"] })).send().status / 100, 2);

    let (first, header) = fixture.open_petition(101, "meeting");
    let (second, _) = fixture.open_petition(101, "recall");
    assert!(
        header.contains(&format!(
            "; Path={}; Max-Age={}; HttpOnly",
            fixture.public("initiator"),
            210 * DAY
        )),
        "{header}"
    );

    let cookie = header.split(';').next().unwrap();
    let route = fixture.public("initiator/resume");
    assert_eq!(server.get(&route).ok(200), json!({}));
    fixture
        .read("initiator/petitions", cookie.split_once('=').unwrap().1)
        .problem(401, "owner_pass_ended");

    server.wait(30 * DAY);
    let resumed = server.request("GET", &route).header("Cookie", cookie).send().ok(200);
    let pass = resumed["pass"]["secret"].as_str().unwrap();
    let listed = fixture.read("initiator/petitions", pass).ok(200);
    assert_eq!(
        (listed["items"].as_array().unwrap().len(), &listed["items"][0]["id"]),
        (1, &json!(first))
    );
    let office =
        fixture.read(&format!("initiator/petitions/{first}"), pass).ok(200)["street_office"]
            .clone();
    assert_eq!((&office["name"], &office["address"]), (&json!("湖滨街道"), &json!("湖滨路 8 号")));
    fixture.read(&format!("initiator/petitions/{second}"), pass).problem(404, "not_found");

    let left = server.request("DELETE", &route).header("Cookie", cookie).send();
    assert!(
        left.header("set-cookie").unwrap().starts_with(&format!("yepiao_initiator_{first}=;")),
        "{:?}",
        left.headers
    );
}

fn the_flats_of_one_building_are_listed_without_their_owners(server: &Server) {
    let fixture = OpenSurvey::new(server, &roll());
    let list = |query: &str| server.get(&fixture.public(&format!("flats{query}"))).ok(200);
    assert_eq!(list(""), json!({ "buildings": ["3", "10", "30"], "flats": [] }));
    assert_eq!(list("?building=3")["flats"], json!([101, 102, 103, 104, 105, 106].map(unit)));
    assert_eq!(list("?building=4")["flats"], json!([]));
}

fn a_remembered_owner_still_gets_codes_after_a_neighbour_exhausts_the_quota(server: &Server) {
    let fixture = OpenSurvey::new(server, &roll());
    let phone = fixture.open_browser();
    let neighbour = fixture.open_browser();
    sign_in(&phone, 101);
    sign_in(&neighbour, 102);
    server.wait(DAY + 120);

    let number = phone_of(101);
    let owner = json!({ "unit": unit(101), "name": name_of(101) });
    let ask = |browser: &Browser<'_>| {
        server.wait(63);
        browser.request("POST", "code").json(&owner).send()
    };
    for attempt in 1..=10 {
        assert_eq!(ask(&neighbour).ok(202).get("limited_until"), None);
        if attempt <= 5 {
            next_code(server, &number, attempt);
        }
    }
    ask(&neighbour).problem(429, "code_too_soon");

    // Carriers deliver only five codes an hour, so the owner is told when to come back.
    let count_seconds = |reply: Value| {
        let until: jiff::Timestamp = reply["limited_until"].as_str().unwrap().parse().unwrap();
        u32::try_from(until.as_second() - server.now().as_second()).unwrap()
    };
    let seconds = count_seconds(ask(&phone).ok(202));
    assert!(seconds < 3600, "{seconds}");
    server.wait(seconds + 300);

    for received in [6, 7] {
        let mut proof = owner.clone();
        proof["challenge"] = ask(&phone).ok(202)["challenge"].clone();
        proof["code"] = json!(next_code(server, &number, received));
        phone.request("POST", "pass").json(&proof).send().ok(201);
    }

    // The last three of the day are reserved for voting.
    assert!(count_seconds(ask(&phone).ok(202)) > DAY / 2);
    assert_eq!(codes(server, &number).len(), 8);
}

fn a_removed_co_owner_sees_only_responses_from_before_the_removal(server: &Server) {
    let fixture = OpenSurvey::new(server, &roll());
    let halves =
        format!("{},1/2\n3,1,101,80,诸葛新,{},13904319999,1/2", phone_of(101), id_number(300));
    let shared = roll().replace("手机号", "手机号,份额").replace(&phone_of(101), &halves);
    fixture.chair.import_roll(&fixture.community, shared.as_bytes());

    let lists = format!("/api/v1/communities/{}/lists", fixture.community);
    let vote = json!({
        "purpose": "signed_vote",
        "subject": "rebuilding",
        "title": "加装电梯",
        "text": "方案见公告栏。",
        "convener": "preparatory_group"
    });
    let draft = fixture.chair.post(&lists, &vote).ok(201);
    let list = draft["id"].as_str().unwrap();
    let published =
        fixture.chair.request("POST", &format!("{lists}/{list}/publish")).send().ok(200);
    let opens_at: jiff::Timestamp = published["opens_at"].as_str().unwrap().parse().unwrap();
    server.wait(u32::try_from(opens_at.as_second() - server.now().as_second() + 1).unwrap());

    let respond = |pass: &str, option: u32| {
        let line = json!({ "id": format!("{option:032}"), "answers": [option] });
        let request = server.request("POST", &fixture.public(&format!("lists/{list}/own")));
        request.header("Yepiao-Secret", pass).json(&line).send().ok(200)
    };
    let removed = fixture.open_browser().sign_in(&unit(101), "诸葛新", "13904319999");
    respond(&removed, 0);
    server
        .sign_in(&fixture.chair.login, PASSWORD)
        .import_roll(&fixture.community, roll().as_bytes());
    let own = format!("lists/{list}/own");
    let before = fixture.read(&own, &removed).ok(200);
    assert_eq!(before["receipts"].as_array().unwrap().len(), 1, "{before}");

    respond(&sign_in(&fixture.open_browser(), 101), 1);

    assert_eq!(fixture.read(&own, &removed).ok(200), before);
}

fn signing_out_everywhere_locks_a_lost_phone_out_of_its_petition(server: &Server) {
    let fixture = OpenSurvey::new(server, &roll());
    let resume_initiator = |header: &str| {
        let request = server.request("GET", &fixture.public("initiator/resume"));
        let reply = request.header("Cookie", header.split(';').next().unwrap()).send().ok(200);
        reply["pass"]["secret"].as_str().map(str::to_owned)
    };
    let enter_code = |room: u32, sign_out_others: bool| {
        let phone = phone_of(room);
        let proof = json!({ "phone": phone, "sign_out_others": sign_out_others });
        let request = json!({ "phone": phone });
        let proof = with_code(server, &fixture.public("initiator/code"), &request, &phone, proof);
        let reply = server.post(&fixture.public("initiator/pass"), &proof).ok(201);
        reply["secret"].as_str().unwrap().to_owned()
    };

    let (petition, cookie) = fixture.open_petition(101, "meeting");
    let (_, neighbours_cookie) = fixture.open_petition(102, "recall");
    let details = format!("initiator/petitions/{petition}");
    let lost_passes = [enter_code(101, false), resume_initiator(&cookie).unwrap()];

    let new_phone = fixture.open_browser();
    sign_out(&new_phone, &sign_in(&new_phone, 101), &json!({ "everywhere": true })).ok(204);

    assert_eq!(resume_initiator(&cookie), None);
    for pass in &lost_passes {
        fixture.read(&details, pass).problem(401, "owner_pass_ended");
    }
    server.wait(10);
    fixture.read(&details, &enter_code(101, false)).ok(200);

    // An initiator whose number is no longer on the roll does not need My Home for this.
    fixture.change_roll(&phone_of(102), "13904319999");
    let lost_pass = resume_initiator(&neighbours_cookie).unwrap();
    fixture.read("initiator/petitions", &enter_code(102, true)).ok(200);
    fixture.read("initiator/petitions", &lost_pass).problem(401, "owner_pass_ended");
}

stories!(
    a_remembered_owner_still_gets_codes_after_a_neighbour_exhausts_the_quota,
    a_removed_co_owner_sees_only_responses_from_before_the_removal,
    signing_out_everywhere_locks_a_lost_phone_out_of_its_petition,
    a_browser_remembers_up_to_four_owners_for_180_days_if_they_opt_in,
    a_phone_change_a_sale_or_signing_out_ends_the_session,
    the_cookie_is_rejected_cross_site_in_other_communities_and_as_a_token,
    an_initiators_cookie_opens_only_the_petition_of_that_browser,
    the_flats_of_one_building_are_listed_without_their_owners
);
