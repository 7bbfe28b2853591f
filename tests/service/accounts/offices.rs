//! Tests of subdistrict and district offices, covering their staff's access, their independence
//! from chairs, and their community lists.

use crate::builders::offices::{assign, create, invite, supervise, text};
use crate::builders::terms::{day, file, member, term_body};
use crate::builders::{OVERLAPPING, Raised, wait_days};
use crate::prelude::*;
use crate::support::database::alter;
use crate::support::exports::{rows, saves};
use crate::support::server::secret;
use crate::support::values::escaped;

fn community_details(name: &str) -> Value {
    json!({ "name": name, "address": "湖光路1号", "rules": "national" })
}

fn create_community(staff: &Person<'_>, office: &str, name: &str) -> String {
    text(
        &staff
            .post(&format!("/api/v1/offices/{office}/communities"), &community_details(name))
            .ok(201)["id"],
    )
}

fn names(list: &Value) -> Vec<String> {
    let mut names: Vec<String> =
        list.as_array().unwrap().iter().map(|row| text(&row["name"])).collect();
    names.sort();
    names
}

fn office_staff_are_invited_once_for_all_communities_and_chairs_cannot_manage_them(
    server: &Server,
) {
    let operator = server.operator();
    let district = create(&operator, "district", "朝阳区", None);
    let street = create(&operator, "street", "湖滨街道", Some(&district));
    let other = create(&operator, "street", "南湖街道", None);
    for (kind, parent) in [("district", &district), ("street", &street)] {
        operator
            .post("/api/v1/offices", &json!({ "kind": kind, "name": "错", "district": parent }))
            .problem(422, "field_invalid");
    }

    let link = invite(&operator, &street);
    let shown = server.post("/api/v1/invitations/look", &json!({ "secret": link })).ok(200);
    assert_eq!((&shown["role"], &shown["office_name"]), (&json!("supervisor"), &json!("湖滨街道")));
    let staff = server.accept_invitation(&link);
    let district_staff = server.accept_invitation(&invite(&operator, &district));
    let me = staff.get("/api/v1/me").ok(200);
    assert_eq!(
        (&me["operator"], &me["roles"], &me["offices"][0]["id"]),
        (&json!(false), &json!([]), &json!(street))
    );

    // The community is created after both staff members joined, so neither has a role stored in it.
    district_staff
        .post(&format!("/api/v1/offices/{district}/communities"), &community_details("无主"))
        .problem(422, "field_invalid");
    let community = create_community(&staff, &street, "胡光小区");
    let at = |rest: &str| format!("/api/v1/communities/{community}{rest}");
    let work = district_staff.get("/api/v1/work").ok(200)["communities"][0].take();
    assert_eq!((&work["roles"], &work["office_staff"]), (&json!(["supervisor"]), &json!(true)));
    assert_eq!(work["tasks"][0]["kind"], "chair_missing");

    let unchosen = staff.put(
        &at(""),
        "\"1\"",
        &json!({ "name": "湖光小区", "address": "湖光路1号", "rules": "" }),
    );
    let error = unchosen.problem(422, "field_invalid")["errors"][0].take();
    assert!(
        error["code"] == "not_chosen"
            && ["请选一个", "choose one"]
                .iter()
                .any(|words| text(&error["detail"]).contains(words)),
        "{error}"
    );
    assert_eq!(
        staff.put(&at(""), "\"1\"", &community_details("湖光小区")).ok(200)["name"],
        "湖光小区"
    );

    let chair = staff.add_staff(&community, "chair");
    assert_eq!(names(&chair.get(&at("/office")).ok(200)["offices"]), ["朝阳区", "湖滨街道"]);
    assert_eq!(staff.get(&at("/petitions")).ok(200)["may_read_names"], true);

    // Office staff can invite only chairs, and cannot remove them.
    for role in ["member", "supervisor", "property_company"] {
        staff.post(&at("/invitations"), &json!({ "role": role })).problem(403, "not_superior");
    }
    let chairs_link =
        text(&chair.post(&at("/invitations"), &json!({ "role": "member" })).ok(201)["id"]);
    staff
        .request("DELETE", &at(&format!("/invitations/{chairs_link}")))
        .send()
        .problem(403, "not_superior");
    staff
        .request("POST", &at(&format!("/staff/{}/reset", chair.id)))
        .send()
        .problem(403, "forbidden");

    // The chair cannot choose the office, or take over an office account by giving it a role.
    chair
        .request("PUT", &at("/office"))
        .json(&json!({ "office": other }))
        .send()
        .problem(403, "forbidden");
    chair.put(&at(""), &chair.get(&at("")).etag(), &community_details("湖光小区")).ok(200);
    assert_eq!(chair.get(&at("")).ok(200)["office"], json!(street));

    let member = chair.add_staff(&community, "member");
    let reset = || chair.request("POST", &at(&format!("/staff/{}/reset", member.id))).send();
    let early_link = secret(&text(&reset().ok(201)["link"]));
    member
        .post("/api/v1/invitations/join", &json!({ "secret": invite(&operator, &street) }))
        .ok(204);
    reset().problem(403, "not_superior");
    let taken = server
        .post("/api/v1/invitations/reset", &json!({ "secret": early_link, "password": PASSWORD }));
    assert_ne!(taken.status, 204);
    assert_eq!(
        server.post("/api/v1/invitations/look", &json!({ "secret": early_link })).ok(200)["state"],
        "withdrawn"
    );
    assert_eq!(member.get(&at("/petitions")).ok(200)["may_read_names"], false);

    // Office staff cannot see a rehearsal.
    chair.import_roll(&community, OVERLAPPING.as_bytes());
    let rehearsal = text(&chair.request("POST", &at("/rehearsal")).send().ok(201)["id"]);
    staff.get(&format!("/api/v1/communities/{rehearsal}")).problem(404, "not_found");
    assert_eq!(
        chair.get(&format!("/api/v1/work?community={community}")).ok(200)["communities"]
            .as_array()
            .unwrap()
            .len(),
        2
    );

    // Removing a staff member immediately revokes their access and the invitations that they
    // created.
    let unused = staff.invite(&community, "chair");
    operator
        .request("DELETE", &format!("/api/v1/offices/{street}/staff/{}", staff.id))
        .send()
        .ok(204);
    staff.get(&at("")).problem(404, "not_found");
    assert_eq!(
        server.post("/api/v1/invitations/look", &json!({ "secret": unused })).ok(200)["state"],
        "withdrawn"
    );

    assign(&operator, &community, &other);
    district_staff.get(&at("")).problem(404, "not_found");
    assert!(chair.get(&at("/audit?limit=200")).text.contains("community.office_assigned"));
    operator
        .put(
            &format!("/api/v1/offices/{other}"),
            "\"1\"",
            &json!({ "name": "南湖街道", "district": district }),
        )
        .ok(200);
    district_staff.get(&at("")).ok(200);

    operator.request("DELETE", &at("/office")).send().ok(204);
    district_staff.get(&at("")).problem(404, "not_found");
}

fn the_overview_shows_which_communities_need_help_and_every_list_is_paginated(server: &Server) {
    let operator = server.operator();
    let street = create(&operator, "street", "湖滨街道", None);
    let mut staff = server.accept_invitation(&invite(&operator, &street));
    let [calm, new, late] =
        ["Lake 100%", "南苑一区", "松涛苑"].map(|name| create_community(&staff, &street, name));
    let office = format!("/api/v1/offices/{street}");
    let overview = |staff: &Person<'_>, query: &str| {
        staff.get(&format!("{office}/overview?{query}")).ok(200)["items"].take()
    };

    let chair = staff.add_staff(&late, "chair");
    chair
        .post("/api/v1/invitations/join", &json!({ "secret": staff.invite(&calm, "chair") }))
        .ok(204);

    // An invited chair and a missing roll need attention, though it is not the office's turn. This
    // invitation will expire.
    staff.invite(&new, "chair");
    let starting = overview(&staff, "state=attention");
    assert_eq!((names(&starting).len(), overview(&staff, "state=waiting")), (3, json!([])));
    let invited: Value = starting
        .as_array()
        .unwrap()
        .iter()
        .filter(|row| row["chair_invited"] == true)
        .cloned()
        .collect();
    assert_eq!(names(&invited), ["南苑一区"]);

    let saved = rows(&saves(&staff, &format!("{office}/overview?state=attention"))).concat();
    assert_eq!(
        ["负责人还没加入", "还没有名册"]
            .map(|label| saved.iter().filter(|cell| *cell == label).count()),
        [1, 2]
    );

    chair.import_roll(&calm, OVERLAPPING.as_bytes());
    chair.import_roll(&late, OVERLAPPING.as_bytes());
    let members =
        json!([{ "name": "周五", "office": "director" }, { "name": "吴八" }, { "name": "赵六" }]);
    let ends_on = day(server, 1000);
    // A handover is due only for a newly elected committee, and its deadline is counted from today.
    for (days, due) in [(-10, json!(day(server, 10))), (-11, Value::Null)] {
        let term = json!({
            "starts_on": day(server, days),
            "ends_on": ends_on,
            "seats": 3,
            "members": members
        });
        chair.post(&format!("/api/v1/communities/{late}/terms"), &term).ok(201);
        assert_eq!(
            overview(&staff, &format!("q={}", escaped("松涛")))[0]["next"]["day"],
            due,
            "{days}"
        );
    }

    staff
        .post(&format!("/api/v1/communities/{late}/invitations"), &json!({ "role": "chair" }))
        .problem(403, "no_caretaker_needed");
    Raised::new(server, &late, &crate::builders::issues::leak());

    let overdue = |row: &Value| {
        row["overdue"].as_array().unwrap().iter().any(|date| date["kind"] == "answer_issue")
    };
    let row = overview(&staff, &format!("q={}", escaped("松涛")))[0].take();
    assert_eq!(
        (&row["term_ends_on"], &row["owners"], overdue(&row)),
        (&json!(ends_on), &json!(2), false),
        "{row}"
    );
    assert!(row["next"]["day"].is_string(), "{row}");

    wait_days(server, &mut staff, 12);
    let urgent = overview(&staff, "order=urgency");
    assert_eq!(
        [0, 1, 2].map(|position| text(&urgent[position]["name"])),
        ["松涛苑", "南苑一区", "Lake 100%"]
    );
    assert!(overdue(&urgent[0]), "{urgent}");
    assert_eq!(names(&overview(&staff, "state=attention")), ["南苑一区", "松涛苑"]);
    assert_eq!(names(&overview(&staff, "state=waiting")), ["南苑一区"]);

    let figures =
        json!({ "owners": 4, "polls": 0, "attention": 2, "overdue": 1, "waiting": 1, "voting": 0 });
    assert_eq!(
        staff.get(&format!("{office}/summary")).ok(200),
        json!({ "estates": 3, "figures": figures })
    );
    let saved = rows(&saves(&staff, &format!("{office}/overview?state=overdue")));
    assert_eq!(
        (saved.len(), saved[1][1].as_str(), json!(saved[1].last())),
        (2, "松涛苑", json!(ends_on))
    );

    // Case does not matter, and no character is a wildcard.
    for (words, found) in
        [("lAKE", 1), ("%", 1), ("_", 0), ("!", 0), ("南 一区", 1), ("湖光路", 3), ("苑", 2)]
    {
        for list in ["/api/v1/communities", "/api/v1/public/communities"] {
            let page = staff.get(&format!("{list}?q={}", escaped(words))).ok(200);
            assert_eq!(page["items"].as_array().unwrap().len(), found, "{list} {words}");
        }
    }

    // People vary suffixes, brackets and full-width characters. Similar names are shown only if the
    // name as entered has no match.
    let operator = server.sign_in(&operator.login, PASSWORD);
    let garden = "南湖花园";
    let village = "南湖新村（二期）";
    let yard = "幸福１号院Ａ区";
    for name in [garden, village, yard] {
        operator.post("/api/v1/communities", &community_details(name)).ok(201);
    }

    let searches: [(&str, &[&str]); 12] = [
        ("南湖花园", &[garden]),
        ("南湖花园小区", &[garden]),
        ("　南湖 花园\u{200b}", &[garden]),
        ("南湖小区", &[village, garden]),
        ("南湖苑", &[village, garden]),
        ("南湖新村(二期)", &[village]),
        ("南湖二期", &[village]),
        ("幸福1号院a区", &[yard]),
        ("ｌａｋｅ１００", &["Lake 100%"]),
        ("南苑小区", &["南苑一区"]),
        ("北湖小区", &[]),
        ("南城", &[]),
    ];
    for (words, found) in searches {
        for list in ["/api/v1/communities", "/api/v1/public/communities"] {
            assert_eq!(
                names(&operator.get(&format!("{list}?q={}", escaped(words))).ok(200)["items"]),
                found,
                "{list} {words}"
            );
        }
    }
    assert_eq!(names(&overview(&staff, &format!("q={}", escaped("松涛小区")))), ["松涛苑"]);

    // Add more communities than fit on one page of the staff console.
    let numbers = "WITH RECURSIVE numbers (n) AS (SELECT 100 UNION ALL SELECT n + 1 FROM numbers WHERE n < 299)";
    let columns = "id, version, name, address, rules, time_zone, created_at, office_id";
    let values =
        format!("'z' || n, 1, '小区' || n, '路', 'national', 'Asia/Shanghai', 1, '{street}'");
    alter(
        server,
        &format!("INSERT INTO communities ({columns}) {numbers} SELECT {values} FROM numbers"),
    );

    assert_eq!(staff.get("/api/v1/work?comunity=z299").status, 400);
    let first = staff.get("/api/v1/work?limit=200").ok(200);
    let rest = staff.get(&format!("/api/v1/work?cursor={}", text(&first["next"]))).ok(200);
    assert_eq!(
        (first["communities"].as_array().unwrap().len(), &rest["next"]),
        (200, &Value::Null)
    );
    assert_eq!(names(&rest["communities"]), ["小区297", "小区298", "小区299"]);
    for query in ["community=z299", "q=299"] {
        assert_eq!(
            names(&staff.get(&format!("/api/v1/work?{query}")).ok(200)["communities"]),
            ["小区299"]
        );
    }

    let next = text(&staff.get(&format!("{office}/overview?limit=200")).ok(200)["next"]);
    assert_eq!(names(&overview(&staff, &format!("cursor={next}"))), names(&rest["communities"]));
    assert_eq!(staff.get(&format!("{office}/summary")).ok(200), json!({ "estates": 203 }));
    assert_eq!(
        staff.get(&format!("{office}/summary?complete=true")).ok(200)["figures"]["waiting"],
        201
    );
}

fn a_committee_that_has_lost_most_of_its_members_needs_attention(server: &Server) {
    let (community, chair) = crate::builders::create_community(server);
    chair.import_roll(&community, file(&[]).as_bytes());
    let mut members = ["张三", "李四", "王五", "赵六", "孙七"].map(|name| json!({ "name": name }));
    members[0]["office"] = json!("director");
    let terms = format!("/api/v1/communities/{community}/terms");
    let term = chair.post(&terms, &term_body(server, -35..900, 5, &members)).ok(201);

    let office = supervise(server, &community);
    let staff = server.sign_in(&office.login, PASSWORD);
    let resign = |name: &str| {
        let event = json!({ "kind": "resigned", "member": member(&term, name)["id"] });
        staff.post(&format!("{terms}/{}/events", text(&term["id"])), &event)
    };
    let list_flagged =
        || staff.get(&format!("{}?state=attention", office.overview)).ok(200)["items"].take();

    for name in ["孙七", "赵六"] {
        resign(name).ok(201);
    }
    assert_eq!(list_flagged(), json!([]));

    // A departure that leaves too few members needs a second person.
    resign("王五").ok(202);
    let proposals = format!("/api/v1/communities/{community}/term-proposals");
    let proposal = text(&chair.get(&proposals).ok(200)["proposals"][0]["id"]);
    chair.request("POST", &format!("{proposals}/{proposal}/confirm")).send().ok(204);

    let flagged = list_flagged();
    assert_eq!(flagged[0]["community"], community);
    assert_eq!(flagged[0]["committee_problem"], "too_few_members");
}

stories!(
    a_committee_that_has_lost_most_of_its_members_needs_attention,
    office_staff_are_invited_once_for_all_communities_and_chairs_cannot_manage_them,
    the_overview_shows_which_communities_need_help_and_every_list_is_paginated
);
