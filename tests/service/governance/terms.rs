//! Tests of a committee's term, covering handover, membership changes, recall and expiry. See
//! `whole/` for the elections that begin a term.

use crate::builders::polls::step;
use crate::builders::rolls::{number, replace_roll};
use crate::builders::terms::update_member;
use crate::builders::terms::{current, day, file, member, names};
use crate::builders::{SEVEN, TermCommunity, later, roll, rulings};
use crate::prelude::*;
use crate::support::pictures::PAPER;
use crate::support::server::secret;

/// Returns the term's open duties that are not tied to an event.
fn duties(term: &Value) -> Vec<&str> {
    let open =
        term["outlook"]["duties"].as_array().unwrap().iter().filter(|duty| duty["event"].is_null());
    open.map(|duty| duty["duty"].as_str().unwrap()).collect()
}

#[test]
fn a_committees_poll_is_paper_only_by_default_on_a_laptop() {
    let server = Server::spawn_with(None, &["--test-without=public-url"]);
    let (id, chair) = create_community(&server);
    chair.import_roll(&id, file(&[]).as_bytes());
    let community = TermCommunity::new(&server, &chair, &id, &SEVEN[..5], &[], 100);

    let poll = community.begin(&chair, &json!({ "purpose": "renewal" })).ok(201);

    assert_eq!(poll["paper_only"], true, "{poll}");
}

fn staff_access_follows_the_handover_and_later_membership_changes(server: &Server) {
    let (community_id, leader) = create_community(server);
    let helper = leader.add_staff(&community_id, "member");
    let teller = leader.add_staff(&community_id, "teller");
    leader.import_roll(&community_id, file(&[]).as_bytes());

    let terms = format!("/api/v1/communities/{community_id}/terms");
    let typed = json!({
        "starts_on": "2026-01-31",
        "ends_on": "2031-01-31",
        "seats": 5,
        "members": [{ "name": "张三" }]
    });
    for (key, value, pointer) in [
        ("ends_on", json!("2031-02-01"), "/ends_on"),
        ("starts_on", json!("31.1.2026"), "/starts_on"),
        ("members", json!([{ "name": "张三" }, { "name": " 张三" }]), "/members/1/name"),
        (
            "members",
            json!([{ "name": "张三", "unit": { "building": "1", "stair": "1", "room": "102" } }]),
            "/members/0/unit",
        ),
        ("seats", json!(0), "/seats"),
    ] {
        let mut body = typed.clone();
        body[key] = value;
        assert_eq!(
            leader.post(&terms, &body).problem(422, "field_invalid")["errors"][0]["pointer"],
            pointer
        );
    }

    let community =
        TermCommunity::new(server, &leader, &community_id, &SEVEN, &["冯十", "褚林"], 1000);
    let now = |reader: &Person<'_>| current(reader, &community_id);
    assert_eq!(
        duties(&community.first),
        ["begin_renewal"],
        "it took office last year, so no hand-over is due"
    );
    assert!(community.public("board").contains("业主委员会成员和分工公告"));
    assert!(
        community.public("terms/current").contains("褚林")
            && !community.public("terms/current").contains("109")
    );

    // To prevent a lockout, the handover requires the director to have joined, and invitations stay
    // valid after their creator leaves.
    let links = ["张三", "王小明", "赵六", "孙七"].map(|name| community.invite(&leader, name));
    community.hand_over(&leader).problem(409, "no_successor");
    let director = server.accept_invitation(&links[0]);
    let leaves =
        |person: &Person<'_>| current(person, &community.id)["outlook"]["caller_leaves"] == true;
    assert_eq!([&leader, &director].map(leaves), [true, false]);

    community.hand_over(&leader).ok(204);
    assert_eq!(
        [&leader, &helper, &teller, &director].map(|person| community.has_access(person)),
        [false, false, true, true]
    );

    let wang = server.accept_invitation(&links[1]);
    let zhao = server.accept_invitation(&links[2]);
    community.record(&wang, "resigned", "赵六").problem(403, "forbidden");

    // Respelling a name does not unseat a member. Without an ID number, staff must confirm that it
    // is the same person.
    community.correct_owner(
        &director,
        "103",
        &json!({ "name": "王晓明", "id_number": number(103) }),
    );
    assert_eq!(member(&now(&wang), "王小明")["in_doubt"], false);
    community.correct_owner(&director, "103", &json!({ "name": "汪晓明" }));
    assert_eq!(
        (names(&now(&wang), "sitting").len(), &member(&now(&wang), "王小明")["in_doubt"]),
        (7, &json!(true))
    );
    assert!(director.get("/api/v1/work").text.contains("members_in_doubt"));

    let corrected =
        format!("{}/members/{}", community.term, community.member_id("王小明").as_str().unwrap());
    let outdated = format!("\"{}\"", now(&director)["version"]);
    update_member(&director, &corrected, &json!({ "name": "汪晓明" })).ok(200);
    director.put(&corrected, &outdated, &json!({ "name": "王小明" })).problem(412, "stale");
    assert!(!director.get("/api/v1/work").text.contains("members_in_doubt"));

    // A member's correction does not unseat the chair.
    community.correct_owner(&wang, "101", &json!({ "name": "郑一", "id_number": number(201) }));
    assert_eq!(
        (names(&now(&wang), "sitting").len(), &member(&now(&wang), "张三")["in_doubt"]),
        (7, &json!(true))
    );

    // Importing the wrong file flags members for review, and the correct file clears the flags. 李四
    // sells one of two flats.
    director.import_roll(
        &community_id,
        file(&[(103, "汪晓明"), (105, "甲一"), (106, "乙二")]).as_bytes(),
    );
    assert_eq!(
        (names(&now(&wang), "left").len(), &member(&now(&wang), "孙七")["in_doubt"]),
        (0, &json!(true))
    );

    let right = replace_roll(&director, &community_id, &file(&[(102, "周五"), (103, "汪晓明")]));
    assert!(!now(&wang).to_string().contains("\"in_doubt\":true"));
    assert_eq!(member(&now(&wang), "李四")["unit"]["room"], "110");

    // The buyer of 赵六's flat registers.
    crate::builders::claims::submit(
        server,
        &community_id,
        &crate::builders::claims::of("1-1-104", "吴兰", "13904310001"),
    );
    let claims = format!("{}/claims", community.path);
    let claim =
        format!("{claims}/{}", director.get(&claims).ok(200)["items"][0]["id"].as_str().unwrap());
    let etag = director.request("POST", &format!("{claim}/look")).send().etag();
    let sale = json!({ "base": right["id"], "becomes": "replaces", "answer": "已登记。" });
    director
        .request("POST", &format!("{claim}/confirm"))
        .header("If-Match", &etag)
        .json(&sale)
        .send()
        .ok(200);

    let term = now(&wang);
    assert_eq!(
        (names(&term, "left"), &term["events"][0]["kind"]),
        (vec!["赵六"], &json!("sold_flat"))
    );
    assert!(
        !community.has_access(&zhao)
            && community.public("board").contains("业主委员会成员变动公告（赵六）")
    );

    let papers = term["outlook"]["duties"]
        .as_array()
        .unwrap()
        .iter()
        .find(|duty| duty["duty"] == "return_papers")
        .unwrap();
    assert_eq!(papers["due"], day(server, 3));
    assert!(papers["citation"]["source"].as_str().unwrap().contains("53"), "{papers}");
    assert_eq!(
        (duties(&term), &term["outlook"]["next_alternate"]),
        (vec!["fill_seat", "begin_renewal"], &community.member_id("冯十"))
    );

    // Undoing the departure restores the member's access. It is then recorded manually.
    let event = format!("{}/events/{}", community.term, term["events"][0]["id"].as_str().unwrap());
    director.request("DELETE", &event).send().ok(204);
    assert!(community.has_access(&zhao) && community.public("board").contains("更正"));
    community.begin(&director, &json!({ "purpose": "by_election" })).problem(409, "no_vacancy");

    community.record(&director, "sold_flat", "赵六").ok(201);
    community.record(&director, "stepped_in", "褚林").problem(409, "not_next_alternate");
    assert_eq!(
        duties(&community.record(&director, "stepped_in", "冯十").ok(201)),
        ["begin_renewal"]
    );

    // Losing a seat revokes its invitation. When the director leaves, the next in rank becomes
    // chair.
    community.record(&director, "incapacity", "孙七").ok(201);
    assert_eq!(
        server.post("/api/v1/invitations/look", &json!({ "secret": links[3] })).ok(200)["state"],
        "withdrawn"
    );

    let way_back = json!({ "secret": community.invite(&director, "陈九") });
    community.record(&director, "resigned", "张三").ok(201);
    assert_eq!(server.post("/api/v1/invitations/look", &way_back).ok(200)["state"], "withdrawn");
    assert!(!community.has_access(&director));

    let four = community.record(&wang, "resigned", "钱八").ok(201);
    assert_eq!(duties(&four), ["first_meeting", "fill_seat", "begin_renewal"]);
    let draft = community.begin(&wang, &json!({ "purpose": "by_election" })).ok(201);
    assert_eq!(
        (&draft["items"][0]["scope"], &draft["items"][0]["seats"]),
        (&json!("vacancies"), &json!(3))
    );
    assert_eq!(draft["convener"], "owners_committee");
    community.begin(&wang, &json!({ "purpose": "by_election" })).problem(409, "term_poll_runs");
    assert_eq!(
        duties(&community.record(&wang, "resigned", "陈九").ok(201)),
        ["first_meeting", "elect_anew", "begin_renewal"]
    );
    assert!(community.public("terms/current").contains("\"has_too_few\":true"));
}

fn a_member_cannot_manage_their_own_recall_and_loses_the_seat_if_it_passes(server: &Server) {
    let Community { operator, chair: leader, id: community_id, .. } = Community::new(server);
    let supervisor = operator.add_staff(&community_id, "supervisor");
    let version = leader.import_roll(&community_id, roll(3).as_bytes())["id"].clone();
    let community = TermCommunity::new(server, &leader, &community_id, &SEVEN[..5], &[], 1000);
    let [director, deputy] =
        ["张三", "李四"].map(|name| server.accept_invitation(&community.invite(&leader, name)));
    community.hand_over(&director).ok(204);

    let invitations = format!("{}/invitations", community.term);
    supervisor.post(&invitations, &json!({})).problem(403, "no_caretaker_needed");
    supervisor
        .post(&invitations, &json!({ "member": community.member_id("张三") }))
        .problem(403, "no_caretaker_needed");
    let term = current(&supervisor, &community_id);
    let offices = json!({
        "starts_on": term["starts_on"],
        "ends_on": term["ends_on"],
        "director": community.member_id("李四")
    });
    supervisor
        .put(&community.term, &format!("\"{}\"", term["version"]), &offices)
        .problem(403, "no_caretaker_needed");

    // A seat is linked to one account, and only a chair can reassign it.
    let [earlier, successor] = ["member"; 2].map(|role| director.add_staff(&community_id, role));
    let seat =
        format!("{}/members/{}", community.term, community.member_id("孙七").as_str().unwrap());
    let give_seat = |by: &Person<'_>, to: &Person<'_>| {
        let body = json!({ "name": "孙七", "account": to.get("/api/v1/me").ok(200)["id"] });
        update_member(by, &seat, &body)
    };
    give_seat(&director, &earlier).ok(200);
    give_seat(&supervisor, &successor).problem(403, "no_caretaker_needed");
    give_seat(&director, &successor).ok(200);
    assert!(!community.has_access(&earlier) && community.has_access(&successor));

    // A supervisor's invitation is revoked when they lose the role.
    let dismissed = operator.add_staff(&community_id, "supervisor");
    let link = json!({ "secret": community.invite(&dismissed, SEVEN[2]) });
    let state = || server.post("/api/v1/invitations/look", &link).ok(200)["state"].take();
    assert_eq!(state(), "good");
    let account = dismissed.get("/api/v1/me").ok(200)["id"].take();
    let role = format!("{}/staff/{}/roles/supervisor", community.path, account.as_str().unwrap());
    operator.request("DELETE", &role).header("If-Match", "\"1\"").send().ok(204);
    assert_eq!(state(), "withdrawn");

    // The same applies to an invitation from a subdistrict office employee.
    let street = crate::builders::offices::create(&operator, "street", "湖滨街道", None);
    crate::builders::offices::assign(&operator, &community_id, &street);
    let employee = server.accept_invitation(&crate::builders::offices::invite(&operator, &street));
    let link = json!({ "secret": community.invite(&employee, SEVEN[2]) });
    let state = || server.post("/api/v1/invitations/look", &link).ok(200)["state"].take();
    assert_eq!(state(), "good");
    operator
        .request("DELETE", &format!("/api/v1/offices/{street}/staff/{}", employee.id))
        .send()
        .ok(204);
    assert_eq!(state(), "withdrawn");

    let stranger = json!({
        "title": "罢免",
        "items": [{ "type": "matter", "subject": "committee", "title": "是否罢免周五" }]
    });
    deputy.post(&format!("{}/polls", community.path), &stranger).problem(422, "field_invalid");

    let defence = crate::builders::attachments::attach(
        &deputy,
        &community.path,
        "张三的申辩",
        PAPER.as_bytes(),
    );
    let recall = json!({
        "member": community.member_id("张三"),
        "grounds": "一年内缺席会议过半。",
        "annexes": [defence]
    });
    let body = json!({ "purpose": "recall", "recalls": [recall] });
    community.begin(&director, &body).problem(403, "own_recall");
    let draft = community.begin(&deputy, &body).ok(201);
    assert_eq!(
        (&draft["convener"], &draft["items"][0]["annexes"][0]["title"]),
        (&json!("residents_committee"), &json!("张三的申辩"))
    );

    let id = draft["id"].as_str().unwrap().to_owned();
    let path = format!("{}/polls/{id}", community.path);
    step(&director, &path, "cancel", &json!({ "reason": "不必表决" })).problem(403, "own_recall");
    director.get(&format!("{path}/objections")).problem(403, "own_recall");
    community.record(&director, "resigned", "李四").problem(403, "own_recall");

    let link = supervisor.post(&invitations, &json!({})).ok(201);
    let links = director.get(&format!("{}/invitations", community.path)).ok(200);
    let offer = links["items"]
        .as_array()
        .unwrap()
        .iter()
        .find(|one| one["role"] == "chair" && one["state"] == "open")
        .unwrap();
    let open_link = format!("{}/invitations/{}", community.path, offer["id"].as_str().unwrap());
    director.request("DELETE", &open_link).send().problem(403, "own_recall");
    director
        .post(&format!("{}/invitations", community.path), &json!({ "role": "member" }))
        .problem(403, "own_recall");

    let opponent = format!(
        "{}/staff/{}",
        community.path,
        deputy.get("/api/v1/me").ok(200)["id"].as_str().unwrap()
    );
    director.request("POST", &format!("{opponent}/reset")).send().problem(403, "own_recall");
    director
        .request("DELETE", &format!("{opponent}/roles/member"))
        .header("If-Match", "\"1\"")
        .send()
        .problem(403, "own_recall");

    let chair = server.accept_invitation(&secret(link["link"].as_str().unwrap()));
    let mut poll = Announced { chair, community: community_id.clone(), poll: id, path, waited: 0 };
    poll.step("publish-roll", &json!({ "roll_version": version }));
    poll.wait(server, 13 * DAY);
    poll.announce();

    let mut open = Open::of(server, poll);
    let teller = open.poll.appoints("teller");
    open.vote_in_favour(&teller, 3);

    open.count_and_publish();
    assert_eq!(
        names(&current(&open.poll.chair, &community_id), "sitting").len(),
        5,
        "until it is final"
    );

    open.poll.step("make-final", &json!({ "override_reason": "全体业主都已确认结果" }));
    let term = current(&open.poll.chair, &community_id);
    assert_eq!(
        (names(&term, "left"), &term["events"][0]["kind"]),
        (vec!["张三"], &json!("recalled"))
    );
    assert!(!community.has_access(&server.sign_in(&director.login, PASSWORD)));
    let event = format!("{}/events/{}", community.term, term["events"][0]["id"].as_str().unwrap());
    open.poll.chair.request("DELETE", &event).send().problem(409, "event_stands");

    // A court's order returns the seat, but not the access. Revoking it takes the seat again.
    let panel =
        [&server.sign_in(&deputy.login, PASSWORD), &server.sign_in(&supervisor.login, PASSWORD)];
    let order = open.rule(panel, &rulings::order(0));
    assert_eq!(names(&current(&open.poll.chair, &community_id), "sitting").len(), 5);
    assert!(!community.has_access(&server.sign_in(&director.login, PASSWORD)));
    open.rule(panel, &rulings::revoke(order));
    let term = current(&open.poll.chair, &community_id);
    assert_eq!(names(&term, "left"), ["张三"]);

    assert_eq!(
        open.poll.chair.get(&format!("{}/next", open.poll.path)).ok(200)["convener"],
        "owners_committee"
    );

    // The new director takes over from the caretaker.
    let offices = json!({
        "starts_on": term["starts_on"],
        "ends_on": term["ends_on"],
        "director": community.member_id("李四")
    });
    open.poll.chair.put(&community.term, &format!("\"{}\"", term["version"]), &offices).ok(200);
    community.hand_over(&server.sign_in(&deputy.login, PASSWORD)).ok(204);
    assert!(!community.has_access(&open.poll.chair));
}

fn major_matters_need_a_reason_during_re_election_and_are_refused_after_the_term_ends(
    server: &Server,
) {
    let Community { operator, chair, id: community_id, .. } =
        CommunityBuilder::new(server).place("shanghai").build();
    let supervisor = operator.add_staff(&community_id, "supervisor");
    let version =
        json!({ "roll_version": chair.import_roll(&community_id, file(&[]).as_bytes())["id"] });
    let community = TermCommunity::new(server, &chair, &community_id, &SEVEN[..6], &[], 20);

    let [first, second] = ["续聘", "再议续聘"].map(|title| {
        let item = matter("是否续聘绿园物业");
        let body = json!({ "title": title, "convener": "owners_committee", "items": [item] });
        format!(
            "{}/polls/{}",
            community.path,
            chair.post(&format!("{}/polls", community.path), &body).ok(201)["id"].as_str().unwrap()
        )
    });

    step(&chair, &first, "publish-roll", &version).ok(200);
    server.wait(20 * DAY);
    let chair = server.sign_in(&chair.login, PASSWORD);
    let mut meeting = json!({ "opens": later(20 * DAY, 21), "closes": later(20 * DAY, 31) });
    let refused = step(&chair, &first, "announce", &meeting).problem(422, "field_invalid");
    assert_eq!(refused["errors"][0]["pointer"], "/override_reasons/renewal", "{refused}");

    meeting["override_reasons"] = json!({ "renewal": "合同下月到期" });
    step(&chair, &first, "announce", &meeting).ok(200);
    let steps = format!("/api/v1/public/polls/{}/steps", first.rsplit('/').next().unwrap());
    assert!(server.get(&steps).text.contains("换届期间表决重大事项：合同下月到期"));

    server.wait(DAY);
    let [chair, supervisor] =
        [chair, supervisor].map(|person| server.sign_in(&person.login, PASSWORD));
    step(&chair, &second, "publish-roll", &version).problem(409, "term_ended");
    assert_eq!(chair.get(&format!("{first}/next")).ok(200)["convener"], "residents_committee");
    let longer = json!({ "starts_on": community.first["starts_on"], "ends_on": day(server, 100) });
    chair.put(&community.term, "\"1\"", &longer).problem(409, "term_ended");
    let another = json!({
        "starts_on": day(server, 0),
        "ends_on": day(server, 100),
        "seats": 5,
        "members": [{ "name": "张三" }]
    });
    chair.post(&format!("{}/terms", community.path), &another).problem(409, "term_ended");

    let invitations = format!("{}/invitations", community.term);
    chair.post(&invitations, &json!({})).problem(403, "no_caretaker_needed");
    let link = supervisor.post(&invitations, &json!({})).ok(201);
    community.hand_over(&supervisor).problem(409, "no_successor");
    let caretaker = server.accept_invitation(&secret(link["link"].as_str().unwrap()));
    community.hand_over(&supervisor).ok(204);
    assert!(!community.has_access(&chair));

    let renewal = community.begin(&caretaker, &json!({ "purpose": "renewal" })).ok(201);
    let item = &renewal["items"][0];
    assert_eq!(
        (&renewal["convener"], &item["scope"], &item["seats"]),
        (&json!("renewal_group"), &json!("whole"), &json!(7))
    );
    step(
        &caretaker,
        &format!("{}/polls/{}", community.path, renewal["id"].as_str().unwrap()),
        "publish-roll",
        &version,
    )
    .ok(200);
    assert!(duties(&current(&caretaker, &community_id)).is_empty());

    // Once the next committee is recorded, the previous members' flats are erased.
    let has_flats = |position: usize| {
        caretaker.get(&format!("{}/terms", community.path)).ok(200)["items"][position]
            .to_string()
            .contains("\"room\"")
    };
    assert!(has_flats(0));
    TermCommunity::new(server, &caretaker, &community_id, &["冯十"], &[], 1000);
    assert!(has_flats(0) && !has_flats(1));
    community.record(&caretaker, "resigned", "张三").problem(409, "term_replaced");
}

fn two_polls_of_one_kind_in_a_year_get_different_titles(server: &Server) {
    let (community_id, chair) = create_community(server);
    let community = TermCommunity::new(server, &chair, &community_id, &SEVEN, &[], 1000);

    let [first, second] = ["李四", "赵六"].map(|name| {
        let recall =
            json!({ "purpose": "recall", "recalls": [{ "member": community.member_id(name) }] });
        community.begin(&chair, &recall).ok(201)["title"].as_str().unwrap().to_owned()
    });
    assert_eq!(second, format!("{first}（第2次）"));
}

stories!(
    two_polls_of_one_kind_in_a_year_get_different_titles,
    staff_access_follows_the_handover_and_later_membership_changes,
    a_member_cannot_manage_their_own_recall_and_loses_the_seat_if_it_passes,
    major_matters_need_a_reason_during_re_election_and_are_refused_after_the_term_ends
);
