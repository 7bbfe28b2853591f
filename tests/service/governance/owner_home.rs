//! Tests of what the My Home page (我家) shows to a signed-in owner and what it must not reveal.

use crate::builders::consultations::{id_number, name_of, phone_of, publish};
use crate::builders::{Browser, Desk, ListCommunity, PetitionCommunity, petitions, with_code};
use crate::prelude::*;

/// Owner 101 has a flat and a parking space. Owner 102 shares a flat with owner 103, who has a
/// second flat but no phone number.
fn write_roll(first_owner: u32) -> String {
    let row = |place: &str, owner: u32| {
        let phone = if owner == 103 { String::new() } else { phone_of(owner) };
        format!("{place},{},{},{phone}\n", name_of(owner), id_number(owner))
    };
    let rows = [
        row("3,1,101,住宅,89.56,", first_owner),
        row("地库,,B117,车位,12.50,", first_owner),
        row("3,1,102,住宅,70.00,50%", 102),
        row("3,1,102,住宅,70.00,50%", 103),
        row("3,1,103,住宅,60.00,", 103),
        row("5,1,104,住宅,60.00,", 104),
    ];
    format!("楼栋,单元,房号,用途,专有面积,份额,权利人姓名,证件号码,手机号\n{}", rows.concat())
}

fn request_as_owner(
    server: &Server,
    method: &str,
    community: &str,
    rest: &str,
    pass: &str,
) -> Answer {
    let path = format!("/api/v1/public/communities/{community}/owner/{rest}");
    server.request(method, &path).header("Yepiao-Secret", pass).send()
}

fn get_home(community: &ListCommunity<'_>, pass: &str) -> Answer {
    request_as_owner(community.server, "GET", &community.id, "home", pass)
}

/// Signs in with a code sent to `phone` and returns the owner token.
fn sign_in(server: &Server, community: &str, owner: &Value, phone: &str) -> String {
    let path = format!("/api/v1/public/communities/{community}/owner");
    let proof = with_code(server, &format!("{path}/code"), owner, phone, owner.clone());
    server.post(&format!("{path}/pass"), &proof).ok(201)["secret"].as_str().unwrap().to_owned()
}

fn to_unit(room: u32) -> Value {
    json!({ "building": "3", "stair": "1", "room": room.to_string() })
}

fn publish_survey(community: &ListCommunity<'_>, building: &str) -> String {
    let questions = [json!({ "text": "建在哪里？", "options": ["北门", "南门"] })];
    publish(
        community,
        &json!({
            "purpose": "opinion",
            "title": "充电棚",
            "questions": questions,
            "extent": [{ "building": building }]
        }),
    )
}

fn pick(rows: &Value, pointer: &str) -> Value {
    rows.as_array()
        .unwrap()
        .iter()
        .map(|row| row.pointer(pointer).cloned().unwrap_or_default())
        .collect()
}

fn the_my_home_page_shows_flats_and_survey_answers_but_hides_recorded_vote_choices(
    server: &Server,
) {
    let mut community = ListCommunity::with_roll(server, &write_roll(101));
    let lift = publish(
        &community,
        &json!({ "purpose": "signed_vote", "title": "加装电梯", "text": "见方案", "days": 30 }),
    );
    community.wait_days(27);
    let survey = publish_survey(&community, "3");
    publish_survey(&community, "5");

    let pass = community.pass("3", 101, 101);
    let answer = get_home(&community, &pass);
    assert_eq!(answer.header("cache-control"), Some("no-store"));
    let home = answer.ok(200);
    assert_eq!((&home["phone"], &home["phone_changed_at"]), (&json!("139****0101"), &Value::Null));
    assert_eq!(pick(&home["units"], "/address/room"), json!(["101", "B117"]));
    assert_eq!(pick(&home["units"], "/area"), json!([8956, 1250]));
    assert_eq!(
        pick(&home["lists"], "/title"),
        json!(["充电棚", "加装电梯"]),
        "the other building's survey does not wait"
    );
    assert_eq!(pick(&home["lists"], "/response"), json!([null, null]));

    community.answer(&survey, &pass, &json!({ "answers": [1] })).ok(200);
    community.answer(&lift, &pass, &json!({ "answers": [1] })).ok(200);
    community
        .enter(
            &community.chair,
            &survey,
            &community.line(&survey, "3", 102, &json!({ "answers": [0] })),
        )
        .ok(200);
    community.step(&survey, "close").ok(200);

    let lists = &get_home(&community, &pass).ok(200)["lists"];
    assert_eq!(pick(lists, "/takes_lines"), json!([true, false]));
    assert_eq!(pick(lists, "/response/chosen"), json!([[], ["南门"]]));
    assert_eq!(pick(lists, "/response/has_receipt"), json!([true, true]));

    // A co-owner's phone gives access only to the shared flat.
    let home =
        get_home(&community, &community.pass_by_phone("3", 102, &name_of(103), &phone_of(102)))
            .ok(200);
    assert_eq!(
        (pick(&home["units"], "/address/room"), &home["phone"]),
        (json!(["102"]), &Value::Null)
    );
    assert!(home["units"][0]["co_owners"][0].as_str().unwrap().ends_with('*'), "{home}");
    let own = &home["lists"][1];
    assert_eq!(
        json!([own["shared"], own["response"]["entered"], own["response"]["chosen"]]),
        json!([true, true, ["北门"]])
    );
}

fn a_seller_loses_access_to_my_home_and_the_buyer_sees_none_of_their_history(server: &Server) {
    let community = ListCommunity::with_roll(server, &write_roll(101));
    let [ended, running] = ["3"; 2].map(|building| publish_survey(&community, building));
    let seller = community.pass("3", 101, 101);
    for list in [&ended, &running] {
        community.answer(list, &seller, &json!({ "answers": [0] })).ok(200);
    }
    community.step(&ended, "close").ok(200);

    let raise =
        server.request("POST", &community.public("issues")).header("Yepiao-Secret", &seller);
    raise.json(&json!({ "text": "楼道渗水" })).send().ok(201);
    assert_eq!(
        pick(&get_home(&community, &seller).ok(200)["issues"], "/text"),
        json!(["楼道渗水"])
    );

    community.chair.import_roll(&community.id, write_roll(105).as_bytes());
    get_home(&community, &seller).problem(403, "former_owner");
    let home = get_home(&community, &community.pass("3", 101, 105)).ok(200);
    assert_eq!((pick(&home["lists"], "/response"), &home["issues"]), (json!([null]), &json!([])));
}

fn removing_ones_own_phone_number_requires_a_fresh_code(server: &Server) {
    let community = ListCommunity::with_roll(server, &write_roll(101));
    let browser = Browser::new(server, &community.id);
    let pass = browser.sign_in(&to_unit(101), &name_of(101), &phone_of(101));
    let remove = |pass: &str| request_as_owner(server, "DELETE", &community.id, "phone", pass);
    let remembered = browser.resume();
    get_home(&community, &remembered).ok(200);
    remove(&remembered).problem(403, "owner_code_needed");

    // An owner who signed in with a co-owner's phone cannot remove that number.
    let borrowed = community.pass_by_phone("3", 102, &name_of(103), &phone_of(102));
    remove(&borrowed).ok(204);
    get_home(&community, &borrowed).ok(200);

    remove(&pass).ok(204);
    for pass in [&pass, &remembered] {
        get_home(&community, pass).problem(401, "owner_pass_ended");
    }

    let log = community.chair.get(&community.path("audit?limit=200")).ok(200);
    let removals: Value = log["items"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|entry| entry["action"] == "roll_unit.phone_removed")
        .cloned()
        .collect();
    assert_eq!(pick(&removals, "/room"), json!(["3-1-101"]));

    // When staff add a number again, the owner sees the time of the change.
    community.chair.import_roll(
        &community.id,
        write_roll(101).replace(&phone_of(101), "13904319876").as_bytes(),
    );
    server.wait(61);
    let home =
        get_home(&community, &community.pass_by_phone("3", 101, &name_of(101), "13904319876"))
            .ok(200);
    assert!(home["phone"] == "139****9876" && home["phone_changed_at"].is_string(), "{home}");
}

fn a_co_owners_phone_gives_no_access_to_the_other_owners_issues_or_claims(server: &Server) {
    let id_column = format!("{},", id_number(103));
    let community = ListCommunity::with_roll(
        server,
        &write_roll(101).replace(&id_column, &format!("{id_column}{}", phone_of(103))),
    );
    let pass = community.pass_by_phone("3", 103, &name_of(103), &phone_of(103));

    let claim = json!({
        "unit": to_unit(103),
        "name": name_of(103),
        "phone": "13904319876",
        "basis": "certificate"
    });
    for (rest, body) in [("issues", json!({ "text": "楼道渗水" })), ("claims", claim)] {
        let path = format!("/api/v1/public/communities/{}/{rest}", community.id);
        server.request("POST", &path).header("Yepiao-Secret", &pass).json(&body).send().ok(201);
    }

    let count_own = |pass: &str| {
        let home = get_home(&community, pass).ok(200);
        ["issues", "claims"].map(|part| home[part].as_array().unwrap().len())
    };
    assert_eq!(count_own(&pass), [1, 1]);
    request_as_owner(server, "DELETE", &community.id, "phone", &pass).ok(204);
    assert_eq!(
        count_own(&community.pass_by_phone("3", 102, &name_of(103), &phone_of(102))),
        [0, 0]
    );
}

fn the_my_home_page_is_unchanged_after_opening_and_signing_petitions(server: &Server) {
    let community = PetitionCommunity::new(server);
    community.chair.import_roll(&community.id, petitions::roll("3", phone_of).as_bytes());
    let passes = [101, 102]
        .map(|room| sign_in(server, &community.id, &petitions::owner(room), &phone_of(room)));
    let read_homes = || {
        passes
            .each_ref()
            .map(|pass| request_as_owner(server, "GET", &community.id, "home", pass).ok(200))
    };
    let before = read_homes();

    let petition = community.open(
        &petitions::owner(101),
        &phone_of(101),
        &json!({ "kind": "recall", "text": "账目不清" }),
    );
    community
        .signature(
            "PUT",
            &petition,
            &community.pass(&petition, &petitions::owner(102), &phone_of(102)),
        )
        .ok(200);
    assert_eq!(read_homes(), before);

    for room in [103, 104] {
        community.enter(&petition, &petitions::owner(room)).ok(200);
    }
    community.as_initiator("POST", &petition, "/hand-in").ok(204);
    assert_eq!(read_homes(), before);
}

fn the_my_home_page_is_unchanged_after_casting_a_secret_ballot(server: &Server) {
    let open = Open::new(server, 4);
    let community = &open.poll.community;
    let teller = open.poll.appoints("teller");
    let owner =
        json!({ "unit": { "building": "1", "stair": "1", "room": "101" }, "name": "业主甲" });
    let pass = sign_in(server, community, &owner, "13804310000");

    let voter = &open.voters[0];
    let request = json!({ "session": open.page(voter).session, "way": "paper" });
    server.post(&open.path("voter-requests/own"), &request).ok(201);
    let before = request_as_owner(server, "GET", community, "home", &pass).ok(200);
    assert_eq!(
        (&before["polls"], pick(&before["requests"], "/poll")),
        (&json!([open.poll.poll]), json!([open.poll.poll]))
    );

    open.cast(&open.token(&teller, voter), &open.ballot(voter, 0, 1), None).ok(201);
    assert_eq!(request_as_owner(server, "GET", community, "home", &pass).ok(200), before);
}

fn only_the_owner_sees_that_a_paper_ballot_was_issued(server: &Server) {
    let desk = Desk::new(server, 4, &[], 1);
    let community = &desk.open.poll.community;
    let path = desk.open.path("voter-requests/own");
    let unit = json!({ "building": "1", "stair": "1", "room": "101" });
    let created =
        server.post(&path, &json!({ "unit": unit, "way": "post", "phone": "13900002468" })).ok(201);
    let pass =
        sign_in(server, community, &json!({ "unit": unit, "name": "业主甲" }), "13804310000");

    let read_states = || {
        let followed = server
            .request("GET", &path)
            .header("Yepiao-Secret", created["ticket"].as_str().unwrap())
            .send();
        [
            followed.ok(200)["state"].take(),
            request_as_owner(server, "GET", community, "home", &pass).ok(200)["requests"][0]["state"].take(),
        ]
    };

    assert_eq!(read_states(), ["waiting", "waiting"]);
    desk.gives(0);
    assert_eq!(read_states(), ["closed", "delivered"]);
}

stories!(
    only_the_owner_sees_that_a_paper_ballot_was_issued,
    the_my_home_page_shows_flats_and_survey_answers_but_hides_recorded_vote_choices,
    a_seller_loses_access_to_my_home_and_the_buyer_sees_none_of_their_history,
    removing_ones_own_phone_number_requires_a_fresh_code,
    a_co_owners_phone_gives_no_access_to_the_other_owners_issues_or_claims,
    the_my_home_page_is_unchanged_after_opening_and_signing_petitions,
    the_my_home_page_is_unchanged_after_casting_a_secret_ballot,
);
