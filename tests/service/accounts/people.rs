//! Tests of communities and their staff.

use crate::prelude::*;
use crate::support::server::secret;

fn an_operator_creates_a_community_and_its_chair_invites_the_staff(server: &Server) {
    let (community, chair) = create_community(server);

    let path = format!("/api/v1/communities/{community}");
    let seen = chair.get(&path).ok(200);
    assert_eq!(
        (seen["name"].as_str(), seen["rules"].as_str(), seen["time_zone"].as_str()),
        (Some("湖光小区"), Some("jilin"), Some("Asia/Shanghai"))
    );

    for role in ["member", "teller", "canvasser", "auditor"] {
        let person = chair.add_staff(&community, role);
        let me = person.get("/api/v1/me").ok(200);
        assert_eq!(me["roles"], json!([{ "community": community, "role": role, "buildings": [] }]));
        assert_eq!(me["operator"], false);
    }

    let staff = chair.get(&format!("{path}/staff")).ok(200);
    let mut roles: Vec<&str> = staff["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|member| member["role"].as_str().unwrap())
        .collect();
    roles.sort_unstable();
    assert_eq!(roles, ["auditor", "canvasser", "chair", "member", "teller"]);
}

fn staff_cannot_appoint_their_own_superiors(server: &Server) {
    let Community { operator, chair, id: community, .. } = Community::new(server);
    let path = format!("/api/v1/communities/{community}/invitations");

    for role in ["chair", "supervisor"] {
        chair.post(&path, &json!({ "role": role })).problem(403, "not_superior");
    }
    let unknown = chair.post(&path, &json!({ "role": "operator" })).problem(422, "field_invalid");
    assert_eq!(
        (&unknown["errors"][0]["pointer"], &unknown["errors"][0]["code"]),
        (&json!("/role"), &json!("unknown")),
        "{unknown}"
    );

    for role in ["member", "teller", "canvasser", "auditor"] {
        let person = chair.add_staff(&community, role);
        person.post(&path, &json!({ "role": role })).problem(403, "forbidden");
    }
    operator
        .add_staff(&community, "supervisor")
        .post(&path, &json!({ "role": "member" }))
        .problem(403, "forbidden");
}

fn an_invitation_is_rejected_once_used_withdrawn_or_a_week_old(server: &Server) {
    let operator = server.operator();
    let community = operator.create_community("湖光小区");
    let used = operator.invite(&community, "chair");
    let chair = server.accept_invitation(&used);
    let newcomer = |secret: &str, login: &str| {
        server.post(
            "/api/v1/invitations/accept",
            &json!({ "secret": secret, "login": login, "name": "李四", "password": PASSWORD }),
        )
    };

    newcomer(&used, "second").problem(410, "invitation_worthless");
    newcomer("never-made", "second").problem(410, "invitation_worthless");

    let path = format!("/api/v1/communities/{community}/invitations");
    let made = chair.post(&path, &json!({ "role": "member" })).ok(201);
    let withdrawn = format!("{path}/{}", made["id"].as_str().unwrap());
    chair.request("DELETE", &withdrawn).send().ok(204);
    chair.request("DELETE", &withdrawn).send().problem(404, "not_found");
    newcomer(&secret(made["link"].as_str().unwrap()), "second")
        .problem(410, "invitation_worthless");

    let late = chair.invite(&community, "member");
    server.wait(7 * 24 * 3600);
    newcomer(&late, "second").problem(410, "invitation_worthless");
    let chair = server.sign_in(&chair.login, PASSWORD);
    let states: Vec<Value> = chair.get(&path).ok(200)["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|made| made["state"].clone())
        .collect();
    assert_eq!(states, ["used", "withdrawn", "expired"]);
}

fn a_rejected_login_name_does_not_use_up_the_invitation(server: &Server) {
    let (community, chair) = create_community(server);
    let link = chair.invite(&community, "member");
    let accept = |login: &str, name: &str, phone: &str, password: &str| {
        let body = json!({
            "secret": link,
            "login": login,
            "name": name,
            "phone": phone,
            "password": password
        });
        server.post("/api/v1/invitations/accept", &body)
    };

    accept(&chair.login.to_uppercase(), "李四", "13804312345", PASSWORD)
        .problem(409, "login_taken");
    for (login, name, phone, password, pointer) in [
        ("x", "李四", "13804312345", PASSWORD, "/login"),
        ("li si", "李四", "13804312345", PASSWORD, "/login"),
        ("lisi", "  ", "13804312345", PASSWORD, "/name"),
        ("lisi", "李\u{202e}四", "13804312345", PASSWORD, "/name"),
        ("lisi", "李四", "1380431", PASSWORD, "/phone"),
        ("lisi", "李四", "13804312345", "short", "/password"),
        ("lisi", "李四", "13804312345", "1234567890", "/password"),
    ] {
        let problem = accept(login, name, phone, password).problem(422, "field_invalid");
        assert_eq!(problem["errors"][0]["pointer"], pointer);
        // The field's error must be more specific than the generic title.
        assert_ne!(problem["errors"][0]["detail"], problem["title"]);
        assert!(problem["errors"][0]["detail"].is_string());
    }

    accept("lisi", "李四", "13804312345", PASSWORD).ok(201);
}

fn one_account_can_hold_roles_in_two_communities(server: &Server) {
    let operator = server.operator();
    let first = operator.create_community("湖光小区");
    let second = operator.create_community("南湖小区");
    let chair = operator.add_staff(&first, "chair");

    let link = operator.invite(&second, "supervisor");
    chair.post("/api/v1/invitations/join", &json!({ "secret": link })).ok(204);
    chair
        .post("/api/v1/invitations/join", &json!({ "secret": link }))
        .problem(410, "invitation_worthless");

    let again = operator.invite(&second, "supervisor");
    chair.post("/api/v1/invitations/join", &json!({ "secret": again })).problem(409, "role_held");
    let names: Vec<Value> = chair.get("/api/v1/communities").ok(200)["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|c| c["name"].clone())
        .collect();
    assert_eq!(names, ["湖光小区", "南湖小区"]);
    // The failed request was rolled back, so the invitation is still open.
    let states = operator.get(&format!("/api/v1/communities/{second}/invitations")).ok(200);
    assert_eq!(states["items"][1]["state"], "open");
}

fn another_community_is_reported_as_not_found(server: &Server) {
    let operator = server.operator();
    let ours = operator.create_community("湖光小区");
    let theirs = operator.create_community("南湖小区");
    let chair = operator.add_staff(&ours, "chair");
    let stranger = operator.add_staff(&theirs, "chair");

    let nowhere = chair
        .get("/api/v1/communities/01890000-0000-7000-8000-000000000000")
        .problem(404, "not_found");
    let foreign = stranger.get(&format!("/api/v1/communities/{ours}")).problem(404, "not_found");
    assert_eq!(nowhere["title"], foreign["title"]);
    assert_eq!(stranger.get("/api/v1/communities").ok(200)["items"].as_array().unwrap().len(), 1);

    // Another community's resources are not reachable under the caller's own community either.
    let path = format!("/api/v1/communities/{theirs}");
    stranger
        .post(&format!("{path}/staff/{}/contact", chair.id), &json!({ "purpose": "call" }))
        .problem(404, "not_found");
    stranger
        .request("POST", &format!("{path}/staff/{}/reset", chair.id))
        .send()
        .problem(404, "not_found");
    let link = chair
        .post(&format!("/api/v1/communities/{ours}/invitations"), &json!({ "role": "member" }))
        .ok(201);
    stranger
        .request("DELETE", &format!("{path}/invitations/{}", link["id"].as_str().unwrap()))
        .send()
        .problem(404, "not_found");
}

fn revoking_a_role_takes_effect_immediately(server: &Server) {
    let (community, chair) = create_community(server);
    let member = chair.add_staff(&community, "member");
    let path = format!("/api/v1/communities/{community}");
    member.get(&path).ok(200);

    let role = format!("{path}/staff/{}/roles/member", member.id);
    chair.request("DELETE", &role).send().problem(428, "version_required");
    chair.request("DELETE", &role).header("If-Match", "\"7\"").send().problem(412, "stale");
    chair.request("DELETE", &role).header("If-Match", "\"1\"").send().ok(204);
    member.get(&path).problem(404, "not_found");
    chair.request("DELETE", &role).header("If-Match", "\"1\"").send().problem(404, "not_found");
}

fn dismissed_staff_cannot_return_through_an_earlier_link(server: &Server) {
    let Community { operator, chair: first, id: community, .. } = Community::new(server);
    let second = operator.add_staff(&community, "chair");
    let member = second.add_staff(&community, "member");
    let path = format!("/api/v1/communities/{community}");

    // Create both an invitation and a password reset link for another account.
    let link = first.invite(&community, "member");
    let reset = first.request("POST", &format!("{path}/staff/{}/reset", member.id)).send().ok(201);
    let reset = secret(reset["link"].as_str().unwrap());

    operator
        .request("DELETE", &format!("{path}/staff/{}/roles/chair", first.id))
        .header("If-Match", "\"1\"")
        .send()
        .ok(204);

    let accept = |secret: &str, login: &str| {
        server.post(
            "/api/v1/invitations/accept",
            &json!({ "secret": secret, "login": login, "name": "李四", "password": PASSWORD }),
        )
    };
    accept(&link, "again").problem(410, "invitation_worthless");
    first
        .post("/api/v1/invitations/join", &json!({ "secret": link }))
        .problem(410, "invitation_worthless");
    server
        .post("/api/v1/invitations/reset", &json!({ "secret": reset, "password": PASSWORD }))
        .problem(410, "invitation_worthless");

    let listed = second.get(&format!("{path}/invitations")).ok(200);
    assert!(
        listed["items"].as_array().unwrap().iter().any(|link| link["state"] == "withdrawn"),
        "{listed}"
    );

    // Invitations from the remaining chair still work.
    accept(&second.invite(&community, "member"), "third").ok(201);
}

fn replaying_a_stored_response_checks_current_permissions(server: &Server) {
    let (community, chair) = create_community(server);
    let member = chair.add_staff(&community, "member");
    let path = format!("/api/v1/communities/{community}");
    let version = chair.import_roll(
        &community,
        "楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号\n1,1,101,89.56,张三,990104194702218134,13904317788\n".as_bytes(),
    );
    assert!(version["id"].is_string());
    let unit = chair.get(&format!("{path}/roll/units")).ok(200)["items"][0]["id"]
        .as_str()
        .unwrap()
        .to_owned();

    let look = || {
        let request = member
            .request("POST", &format!("{path}/roll/units/{unit}/look"))
            .header("Idempotency-Key", "k1");
        request.json(&json!({ "purpose": "call" })).send()
    };
    let seen = look().ok(200);
    assert_eq!(look().ok(200), seen, "{seen}");
    assert!(seen.to_string().contains("13904317788"), "{seen}");

    chair
        .request("DELETE", &format!("{path}/staff/{}/roles/member", member.id))
        .header("If-Match", "\"1\"")
        .send()
        .ok(204);
    look().problem(404, "not_found");
}

fn the_last_chair_cannot_be_removed(server: &Server) {
    let Community { operator, chair, id: community, .. } = Community::new(server);
    let role = format!("/api/v1/communities/{community}/staff/{}/roles/chair", chair.id);
    chair.request("DELETE", &role).header("If-Match", "\"1\"").send().problem(403, "not_superior");
    operator.request("DELETE", &role).header("If-Match", "\"1\"").send().problem(409, "last_chair");

    let [second, third] = [(); 2].map(|()| operator.add_staff(&community, "chair"));
    second.request("DELETE", &role).header("If-Match", "\"1\"").send().problem(403, "not_superior");
    operator.request("DELETE", &role).header("If-Match", "\"1\"").send().ok(204);
    third
        .request("DELETE", &role.replace(&chair.id, &third.id))
        .header("If-Match", "\"1\"")
        .send()
        .ok(204);
}

fn concurrent_edits_do_not_overwrite_each_other(server: &Server) {
    let Community { operator, chair, id: community, .. } = Community::new(server);
    let path = format!("/api/v1/communities/{community}");
    let etag = operator.get(&path).etag();
    let about = |name: &str| json!({ "name": name, "address": "湖光路1号", "rules": "national" });

    let changed = chair.put(&path, &etag, &about("湖光花园"));
    changed.ok(200);
    operator.put(&path, &etag, &about("湖光新村")).problem(412, "stale");
    assert_eq!(operator.get(&path).ok(200)["name"], "湖光花园");
    operator.put(&path, &changed.etag(), &about("湖光新村")).ok(200);
    assert_eq!(
        operator
            .request("GET", &path)
            .header("If-None-Match", &operator.get(&path).etag())
            .send()
            .status,
        304
    );
}

fn canvassers_are_assigned_buildings_and_property_staff_cannot_handle_votes(server: &Server) {
    let (community, chair) = create_community(server);
    let path = format!("/api/v1/communities/{community}");
    let invitations = format!("{path}/invitations");

    for role in ["teller", "canvasser"] {
        chair
            .post(&invitations, &json!({ "role": role, "property_staff": true }))
            .problem(422, "conflict_of_interest");
    }
    chair
        .post(&invitations, &json!({ "role": "auditor", "buildings": ["1栋"] }))
        .problem(422, "buildings_for_canvassers");

    let made = chair
        .post(&invitations, &json!({ "role": "canvasser", "buildings": ["1栋", " 2栋 ", "1栋"] }))
        .ok(201);
    let canvasser = server.accept_invitation(&secret(made["link"].as_str().unwrap()));
    assert_eq!(canvasser.get("/api/v1/me").ok(200)["roles"][0]["buildings"], json!(["1栋", "2栋"]));
    canvasser.get(&format!("{path}/staff")).problem(403, "forbidden");

    let buildings = format!("{path}/staff/{}/roles/canvasser/buildings", canvasser.id);
    let assigned = chair.put(&buildings, "\"1\"", &json!({ "buildings": ["3栋"] }));
    assigned.ok(200);
    assert_eq!(assigned.etag(), "\"2\"");
    chair.put(&buildings, "\"1\"", &json!({ "buildings": [] })).problem(412, "stale");
    assert_eq!(canvasser.get("/api/v1/me").ok(200)["roles"][0]["buildings"], json!(["3栋"]));

    // An empty name refers to the only building of a roll without building names.
    assert_eq!(
        chair.put(&buildings, "\"2\"", &json!({ "buildings": [""] })).ok(200)["buildings"],
        json!([""])
    );
    chair
        .put(
            &format!("{path}/staff/{}/roles/chair/buildings", chair.id),
            "\"1\"",
            &json!({ "buildings": ["3栋"] }),
        )
        .problem(422, "buildings_for_canvassers");
}

fn viewing_a_phone_number_is_logged(server: &Server) {
    let Community { operator, chair, id: community, .. } = Community::new(server);
    let member = chair.add_staff(&community, "member");
    let path = format!("/api/v1/communities/{community}");
    let contact = format!("{path}/staff/{}/contact", member.id);

    chair.post(&contact, &json!({ "purpose": "curiosity" })).problem(422, "field_invalid");
    assert_eq!(chair.post(&contact, &json!({ "purpose": "call" })).ok(200)["phone"], "13804312345");
    operator.post(&contact, &json!({ "purpose": "call" })).problem(403, "forbidden");
    chair
        .add_staff(&community, "auditor")
        .post(&contact, &json!({ "purpose": "call" }))
        .problem(403, "forbidden");

    let log = chair.get(&format!("{path}/audit")).ok(200);
    let accesses: Vec<&Value> = log["items"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|entry| entry["action"] == "looked.staff_contact")
        .collect();
    assert_eq!(accesses.len(), 1);
    assert_eq!(
        (accesses[0]["account"].as_str(), accesses[0]["object"].as_str()),
        (Some(chair.id.as_str()), Some(member.id.as_str()))
    );
    assert_eq!(accesses[0]["details"], json!({ "purpose": "call" }));
}

fn the_audit_log_forms_one_hash_chain_across_pages(server: &Server) {
    let Community { operator, chair, id: community, .. } = Community::new(server);
    let path = format!("/api/v1/communities/{community}/audit");
    for _ in 0..4 {
        chair.invite(&community, "member");
    }

    let mut entries = Vec::new();
    let mut next = path.clone() + "?limit=3";
    loop {
        let page = chair.get(&next).ok(200);
        entries.extend(page["items"].as_array().unwrap().clone());
        match page["next"].as_str() {
            Some(cursor) => next = format!("{path}?limit=3&cursor={cursor}"),
            None => break,
        }
    }

    let actions: Vec<&str> =
        entries.iter().map(|entry| entry["action"].as_str().unwrap()).collect();
    assert_eq!(actions[..3], ["community.founded", "staff.invited", "staff.joined"]);
    assert_eq!(entries.len(), 7);
    for (at, entry) in entries.iter().enumerate() {
        assert_eq!(entry["seq"], at);
        assert_eq!(
            entry["previous"],
            if at == 0 { json!("") } else { entries[at - 1]["digest"].clone() }
        );
    }

    for role in ["member", "teller", "canvasser"] {
        chair.add_staff(&community, role).get(&path).problem(403, "forbidden");
    }
    operator.get(&path).problem(403, "forbidden");
    operator.add_staff(&community, "supervisor").get(&path).ok(200);
}

stories!(
    an_operator_creates_a_community_and_its_chair_invites_the_staff,
    staff_cannot_appoint_their_own_superiors,
    an_invitation_is_rejected_once_used_withdrawn_or_a_week_old,
    a_rejected_login_name_does_not_use_up_the_invitation,
    one_account_can_hold_roles_in_two_communities,
    another_community_is_reported_as_not_found,
    revoking_a_role_takes_effect_immediately,
    dismissed_staff_cannot_return_through_an_earlier_link,
    replaying_a_stored_response_checks_current_permissions,
    the_last_chair_cannot_be_removed,
    concurrent_edits_do_not_overwrite_each_other,
    canvassers_are_assigned_buildings_and_property_staff_cannot_handle_votes,
    viewing_a_phone_number_is_logged,
    the_audit_log_forms_one_hash_chain_across_pages
);
