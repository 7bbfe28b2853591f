//! Tests of self-nomination, recommendation, review and the candidate list.

use std::collections::BTreeSet;

use yepiao_server::Rates;

use crate::builders::nominations::{codes, form, unit};
use crate::builders::{Nominee, next_code};
use crate::prelude::*;
use crate::support::document::document;
use crate::support::pictures::{GPS, PAPER, contains, photo};

fn with_field(mut value: Value, name: &str, other: Value) -> Value {
    value[name] = other;
    value
}

fn an_owner_can_self_nominate_with_a_code_and_become_a_candidate(server: &Server) {
    let election = Election::nominating(server);
    let nominee = election.nominate("103", &form());
    assert_eq!(nominee.sees(server)["standing"], "in_review");

    // A second nomination of the same owner is rejected.
    let before = codes(server, "13900000003").len();
    server.wait(61);
    let sent = election.request_code("103", "王小明").ok(202);
    let code = next_code(server, "13900000003", before);
    let again = election
        .try_nominate("103", "王小明", &sent["challenge"], &code, &form())
        .problem(409, "nominated_already");
    assert!(again["title"].as_str().unwrap().contains("先退出原来的报名"), "{again}");

    // The photo is subject to review, so changing it resets the reviews.
    election
        .does(&election.members[0], &nominee, "reviews", &json!({ "verdict": "accept" }))
        .ok(200);
    let taken = photo(1600, 1200);
    nominee
        .asks(server, "POST", "/photo")
        .raw("image/jpeg", PAPER.as_bytes())
        .send()
        .problem(415, "file_kind");
    let own = nominee.asks(server, "POST", "/photo").raw("image/jpeg", &taken).send().ok(200);
    let digest = own["form"]["photo"].as_str().unwrap().to_owned();

    let details = election
        .chair
        .request("POST", &format!("{}/nominations/{}/look", election.path(), nominee.id))
        .send()
        .ok(200);
    assert_eq!(details["nominee"]["reviews"], json!([]));
    assert_eq!(
        (&details["nominee"]["phone"], &details["nominee"]["identified_by_code"]),
        (&json!("13900000003"), &json!(true))
    );
    assert_eq!(details["photos"][0]["digest"], json!(digest));
    let path = format!(
        "{}/nominations/{}/photos/{}",
        election.path(),
        nominee.id,
        details["photos"][0]["id"].as_str().unwrap()
    );
    assert_eq!(election.chair.get(&path).status, 200);

    // A single undecided nomination blocks publication.
    election
        .step("publish-candidates", &json!({ "rule": "strokes" }))
        .problem(409, "nominations_undecided");
    election.accept(&nominee);
    assert_eq!(nominee.sees(server)["standing"], "accepted");
    election.candidates().problem(404, "not_found");
    let shown = format!("/api/v1/public/polls/{}/candidates/photos/{digest}", election.poll);
    server.get(&shown).problem(404, "not_found");

    election.step("publish-candidates", &json!({ "rule": "strokes" })).ok(200);
    let list = election.candidates().ok(200);
    assert_eq!(
        list["candidates"],
        json!([{ "name": "王小明", "building": "1栋", "age_band": "60-69",
            "political_status": "中共党员",
            "occupation": "退休教师",
            "resume": "在湖光住了二十年。",
            "plans": "先修水泵，\n再谈物业费。", "photo": digest }])
    );
    assert_eq!(
        (list["rule"].as_str(), list["digest"].as_str().map(str::len)),
        (Some("strokes"), Some(64))
    );
    assert_eq!(list["warnings"][0]["code"], "fewer_than_seats");

    let public = server.get(&shown);
    assert_eq!((public.status, public.header("content-type")), (200, Some("image/jpeg")));
    assert!(contains(&taken, GPS.as_bytes()) && !contains(&public.bytes, GPS.as_bytes()));
    assert_eq!(image::load_from_memory(&public.bytes).unwrap().width(), 1200);

    let poll = format!("/api/v1/communities/{}/polls/{}", election.community, election.poll);
    let (notice, _) =
        crate::builders::notices::begun(&election.chair, &poll, &json!({ "kind": "candidates" }));
    let poster = election.chair.get(&format!("{notice}/sheet")).text;
    assert!(
        poster.contains(&format!("src=\"{shown}\"")) && poster.contains("在湖光住了二十年。"),
        "{poster}"
    );

    let log = election
        .chair
        .get(&format!("/api/v1/communities/{}/audit?limit=200", election.community))
        .ok(200);
    let actions: Vec<&str> = log["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|entry| entry["action"].as_str().unwrap())
        .collect();
    for action in [
        "nomination.made",
        "nomination.changed",
        "nomination.reviewed",
        "looked.nomination",
        "poll.moved",
    ] {
        assert!(actions.contains(&action), "{action}");
    }
    for personal in ["王小明", "13900000003"] {
        assert!(!log.to_string().contains(personal));
    }
}

fn missing_fields_are_reported_before_the_code_is_used_up(server: &Server) {
    let election = Election::nominating(server);
    let sent = election.request_code("101", "张三").ok(202);
    let code = next_code(server, "13900000001", 0);
    let tries =
        |form: &Value| election.try_nominate("101", "张三", &sent["challenge"], &code, form);

    let incomplete = json!({
        "sex": "male",
        "birth": { "year": 2015, "month": 13 },
        "resume": "倒着\u{202e}的字"
    });
    let problem = tries(&incomplete).problem(422, "field_invalid");
    let mut pointers: Vec<&str> = problem["errors"]
        .as_array()
        .unwrap()
        .iter()
        .map(|error| error["pointer"].as_str().unwrap())
        .collect();
    pointers.sort_unstable();
    assert_eq!(
        pointers,
        [
            "/birth",
            "/pledged",
            "/publishable",
            "/resume",
            "/statements/dishonest_or_convicted",
            "/statements/illegal_building",
            "/statements/owes_maintenance_fund",
            "/statements/owes_property_fee",
            "/statements/serves_property_company"
        ]
    );
    assert!(problem["errors"].as_array().unwrap().iter().all(|error| error["detail"].is_string()));

    tries(&with_field(form(), "birth", json!({ "year": 2010, "month": 5 })))
        .problem(422, "field_invalid");
    tries(&form()).ok(201);
    tries(&form()).problem(410, "code_worthless");
}

fn a_code_is_invalid_for_another_owner_or_after_five_attempts(server: &Server) {
    let election = Election::nominating(server);
    let sent = election.request_code("101", "张三").ok(202);
    let code = next_code(server, "13900000001", 0);

    // The code is bound to both the name and the flat.
    election
        .try_nominate("101", "李四", &sent["challenge"], &code, &form())
        .problem(410, "code_worthless");
    election
        .try_nominate("102", "张三", &sent["challenge"], &code, &form())
        .problem(410, "code_worthless");

    let wrong = if code == "000000" { "000001" } else { "000000" };
    for _ in 0..3 {
        election
            .try_nominate("101", "张三", &sent["challenge"], wrong, &form())
            .problem(422, "code_wrong");
    }
    election
        .try_nominate("101", "张三", &sent["challenge"], &code, &form())
        .problem(410, "code_worthless");

    server.wait(61);
    let again = election.request_code("101", "张三").ok(202);
    let code = next_code(server, "13900000001", 1);
    server.wait(600);
    election
        .try_nominate("101", "张三", &again["challenge"], &code, &form())
        .problem(410, "code_worthless");
}

fn requesting_a_code_does_not_reveal_who_is_on_the_roll(server: &Server) {
    let election = Election::nominating(server);
    let mut shapes = BTreeSet::new();
    // Try owners with and without a phone, a wrong name, and a flat that does not exist.
    for (room, name) in
        [("101", "张三"), ("107", "孙七"), ("101", "孙七"), ("999", "张三"), ("102", "李四")]
    {
        let request_code = || election.request_code(room, name);
        let answer = request_code();
        let mut sent = answer.ok(202);
        assert_eq!(sent["challenge"].as_str().unwrap().len(), 43);
        let challenge = sent["challenge"].take();
        sent["expires_at"] = Value::Null;

        let mut soon = request_code().problem(429, "code_too_soon");
        let mut wrong = election
            .try_nominate(room, name, &challenge, "12345x", &form())
            .problem(422, "code_wrong");
        soon["instance"] = Value::Null;
        wrong["instance"] = Value::Null;

        let headers: BTreeSet<String> =
            answer.headers.iter().map(|(name, _)| name.to_lowercase()).collect();
        shapes.insert(format!("{sent} {soon} {wrong} {headers:?}"));
    }
    assert_eq!(shapes.len(), 1, "{shapes:?}");
}

fn a_recommended_nominee_must_consent_before_review(server: &Server) {
    let election = Election::nominating(server);
    let nominations = format!("{}/nominations", election.path());
    let bare = json!({ "sex": "male", "birth": { "year": 1955, "month": 3 } });
    let entry = |origin: Value| {
        json!({
            "origin": origin,
            "unit": unit("101"),
            "name": "张三",
            "form": bare
        })
    };
    for voters in [json!([]), json!([2, 1]), json!([1, 1]), json!([99])] {
        let refused = election.members[0]
            .post(&nominations, &entry(json!({ "type": "owners", "voters": voters })));
        refused.problem(422, "recommenders");
    }

    let made = election.members[0]
        .post(&nominations, &entry(json!({ "type": "owners", "voters": [2, 3] })));
    let recommended = Nominee::of(&made.ok(201));
    assert_eq!(recommended.sees(server)["standing"], "awaits_consent");

    // Nobody else can consent for the nominee by reviewing, uploading a photo or using the link.
    election
        .does(&election.chair, &recommended, "reviews", &json!({ "verdict": "accept" }))
        .problem(409, "not_identified");
    election.does(&election.chair, &recommended, "identify", &json!({})).problem(409, "no_consent");
    recommended
        .asks(server, "POST", "/photo")
        .raw("image/jpeg", &photo(40, 30))
        .send()
        .problem(409, "no_consent");
    let agree = |challenge: &Value, code: &str, form: &Value| {
        let body = json!({ "challenge": challenge, "code": code, "form": form });
        recommended
            .asks(server, "POST", "/consent")
            .header("Idempotency-Key", "1")
            .json(&body)
            .send()
    };

    // A nominee who has not responded does not block publication.
    assert_eq!(
        election.chair.get(&format!("{}/candidates", election.path())).ok(200)["undecided"],
        0
    );
    let sent = recommended.asks(server, "POST", "/consent/code").send().ok(202);
    let code = next_code(server, "13900000001", 0);
    agree(&sent["challenge"], &code, &bare).problem(422, "field_invalid");
    agree(&sent["challenge"], "x", &form()).problem(422, "code_wrong");
    let agreed = agree(&sent["challenge"], &code, &form()).ok(200);

    // If the response is lost, a retry returns the same secret, so the nominee keeps access.
    assert_eq!(agree(&sent["challenge"], &code, &form()).ok(200), agreed);
    let nominee = Nominee::of(&agreed);
    assert_eq!(nominee.sees(server)["standing"], "in_review");

    // The secret that staff handed over no longer works.
    recommended.asks(server, "GET", "").send().problem(404, "nomination_unknown");
    election.accept(&nominee);
    election.step("publish-candidates", &json!({ "rule": "strokes" })).ok(200);
    assert_eq!(election.names(), ["张三"]);
}

fn a_nominee_without_a_phone_needs_two_document_checks(server: &Server) {
    let election = Election::nominating(server);
    let nominations = format!("{}/nominations", election.path());
    let entry = |room: &str, name: &str| {
        json!({
            "origin": { "type": "self_nominated" },
            "unit": unit(room),
            "name": name,
            "form": form()
        })
    };
    let [one, two] = &election.members;
    let unknown = one.post(&nominations, &entry("101", "孙七")).problem(422, "field_invalid");
    assert_eq!(unknown["errors"][0]["pointer"], "/name");

    let nominee = Nominee::of(&one.post(&nominations, &entry("107", "孙七")).ok(201));
    election
        .does(two, &nominee, "reviews", &json!({ "verdict": "accept" }))
        .problem(409, "not_identified");
    election.does(one, &nominee, "identify", &json!({})).problem(409, "identified_already");

    let tasks = format!("{}/tasks", election.path().split("/polls/").next().unwrap());
    let waits_for_colleague =
        |member: &Person<'_>| member.get(&tasks).ok(200).to_string().contains("1 份报名等同事审查");
    assert!(!waits_for_colleague(one));
    let review = json!({ "verdict": "accept", "saw_document": true });
    election.does(one, &nominee, "reviews", &review).ok(200);
    assert_eq!([one, two].map(waits_for_colleague), [true, false]);
    election.does(two, &nominee, "identify", &json!({})).ok(200);

    let path = format!("{nominations}/{}/photo", nominee.id);
    let photographed = one
        .request("POST", &path)
        .header("If-Match", &election.etag(&nominee))
        .raw("image/jpeg", &photo(40, 30))
        .send();
    photographed.ok(200);
    election.accept(&nominee);
    assert_eq!(nominee.sees(server)["standing"], "accepted");

    // Staff can withdraw a paper nomination, but not one that was verified by a code.
    election.does(one, &nominee, "withdraw", &Value::Null).ok(200);
    let other = election.nominate("101", &form());
    election.does(one, &other, "withdraw", &Value::Null).problem(409, "nominee_only");
    election.does(one, &other, "photo", &Value::Null).problem(415, "file_kind");
}

fn a_rejection_gives_reasons_and_a_third_reviewer_breaks_a_tie(server: &Server) {
    let election = Election::nominating(server);
    let nominee = election.nominate("101", &form());
    let [one, two] = &election.members;
    let reject = |reasons: Value, note: &str| {
        json!({
            "verdict": "reject",
            "reasons": reasons,
            "note": note
        })
    };

    election.does(one, &nominee, "reviews", &reject(json!([]), "")).problem(409, "reasons");
    election
        .does(one, &nominee, "reviews", &reject(json!(["local_rule"]), ""))
        .problem(409, "note");
    election
        .does(one, &nominee, "reviews", &reject(json!(["ugly"]), ""))
        .problem(422, "field_invalid");
    election
        .does(
            one,
            &nominee,
            "reviews",
            &json!({ "verdict": "accept", "reasons": ["not_an_owner"] }),
        )
        .problem(422, "field_invalid");

    election
        .does(one, &nominee, "reviews", &reject(json!(["owes_property_fee"]), "欠 2025 年物业费"))
        .ok(200);
    election
        .does(one, &nominee, "reviews", &json!({ "verdict": "accept" }))
        .problem(409, "reviewed_twice");
    assert_eq!(nominee.sees(server)["reasons"], json!([]), "nothing is told before it is decided");

    election.does(two, &nominee, "reviews", &json!({ "verdict": "accept" })).ok(200);
    let decided = election.does(
        &election.chair,
        &nominee,
        "reviews",
        &reject(json!(["owes_property_fee", "local_rule"]), "议事规则第八条"),
    );
    assert_eq!(decided.ok(200)["standing"], "rejected");
    let view = nominee.sees(server);
    assert_eq!(
        (view["standing"].as_str(), &view["reasons"]),
        (Some("rejected"), &json!(["owes_property_fee", "local_rule"]))
    );
    assert!(!view.to_string().contains(&election.chair.id));
    election
        .step("publish-candidates", &json!({ "rule": "strokes" }))
        .problem(409, "no_candidates");

    // Editing the form restarts the review.
    let etag = nominee.asks(server, "GET", "").send().etag();
    let corrected = with_field(form(), "plans", json!("已补缴物业费。"));
    nominee
        .asks(server, "PUT", "")
        .header("If-Match", "\"0\"")
        .json(&corrected)
        .send()
        .problem(412, "stale");
    nominee.asks(server, "PUT", "").header("If-Match", &etag).json(&corrected).send().ok(200);
    election.accept(&nominee);
    election.does(one, &nominee, "reopen", &Value::Null).ok(200);
    assert_eq!(nominee.sees(server)["standing"], "in_review");
}

fn list_nominations(election: &Election<'_>, caller: &Person<'_>) -> Value {
    caller.get(&format!("{}/nominations", election.path())).ok(200)["items"].take()
}

fn the_list_shows_the_callers_own_reviews_but_no_colleagues_verdict(server: &Server) {
    let election = Election::nominating(server);
    let reviewer = &election.members[0];
    let liked = election.nominate("101", &form());
    let disliked = election.nominate("102", &form());

    let rejection = json!({ "verdict": "reject", "reasons": ["owes_property_fee"] });
    election.does(reviewer, &liked, "reviews", &json!({ "verdict": "accept" })).ok(200);
    election.does(reviewer, &disliked, "reviews", &rejection).ok(200);

    let own = list_nominations(&election, reviewer);
    assert_eq!(own[0]["own_review"], "given");
    assert_eq!(own[1]["own_review"], "given");

    // To a colleague, the two rows differ only in what identifies them.
    let mut rows = list_nominations(&election, &election.chair);
    for row in rows.as_array_mut().unwrap() {
        for field in ["id", "number", "created_at"] {
            row[field].take();
        }
    }
    assert_eq!(rows[0]["own_review"], "not_given");
    assert_eq!(rows[0], rows[1]);

    // A new photo discards the reviews, so the reviewer is needed again.
    liked.asks(server, "POST", "/photo").raw("image/jpeg", &photo(40, 30)).send().ok(200);
    let own = list_nominations(&election, reviewer);
    let changed = own.as_array().unwrap().iter().find(|row| row["id"] == liked.id).unwrap();
    assert_eq!(changed["own_review"], "not_given");
}

fn a_recommender_is_not_asked_to_review(server: &Server) {
    let election = Election::nominating(server);
    // Voter 6 is 赵六, who has the phone number that all staff accounts use in tests.
    let entry = json!({
        "origin": { "type": "owners", "voters": [6] },
        "unit": unit("101"),
        "name": "张三",
        "form": form()
    });
    let entered = election.chair.post(&format!("{}/nominations", election.path()), &entry);
    let nominee = Nominee::of(&entered.ok(201));
    election.does(&election.chair, &nominee, "identify", &json!({ "form": form() })).ok(200);

    let review = json!({ "verdict": "accept", "saw_document": true });
    election.does(&election.chair, &nominee, "reviews", &review).problem(409, "reviewer_partial");
    assert_eq!(list_nominations(&election, &election.chair)[0]["own_review"], "barred");

    let tasks = election.chair.get(&format!("/api/v1/communities/{}/tasks", election.community));
    let tasks = tasks.ok(200)["tasks"].take();
    let task = tasks.as_array().unwrap().iter().find(|task| task["kind"] == "nominations").unwrap();
    assert_eq!(task["title"]["zh"], "1 份报名等同事审查");
    assert_eq!(task["screen"], "candidates");
}

fn one_of_two_concurrent_reviews_is_rejected_as_stale(server: &Server) {
    let election = Election::nominating(server);
    let nominee = election.nominate("101", &form());
    let etag = election.etag(&nominee);
    let path = format!("{}/nominations/{}/reviews", election.path(), nominee.id);

    let statuses: Vec<u16> = std::thread::scope(|scope| {
        let all: Vec<_> = election
            .members
            .iter()
            .map(|member| {
                let request = member
                    .request("POST", &path)
                    .header("If-Match", &etag)
                    .json(&json!({ "verdict": "accept" }));
                scope.spawn(|| request.send().status)
            })
            .collect();
        all.into_iter().map(|one| one.join().unwrap()).collect()
    });
    assert!(statuses == [200, 412] || statuses == [412, 200], "{statuses:?}");
}

fn election_staff_must_leave_their_role_before_becoming_candidates(server: &Server) {
    let election = Election::nominating(server);
    // 赵六 has the phone number that all staff accounts use in tests.
    let sent = election.request_code("106", "赵六").ok(202);
    let code = next_code(server, "13804312345", 0);
    election
        .try_nominate("106", "赵六", &sent["challenge"], &code, &form())
        .problem(409, "candidate_in_group");

    let entry = json!({
        "origin": { "type": "body", "name": "湖光社区居委会" },
        "unit": unit("106"),
        "name": "赵六",
        "form": form()
    });
    election
        .chair
        .post(&format!("{}/nominations", election.path()), &entry)
        .problem(409, "candidate_in_group");
}

fn a_former_member_of_the_preparatory_group_can_be_a_candidate(server: &Server) {
    let election = Election::nominating(server);
    let body = json!({ "secret": election.chair.invite(
        &election.community,
        "member"
    ), "login": "zhang-san", "name": "张三",
            "phone": "13900000001", "password": PASSWORD });
    let account = server.post("/api/v1/invitations/accept", &body).ok(201)["account"]
        .as_str()
        .unwrap()
        .to_owned();

    let sent = election.request_code("101", "张三").ok(202);
    let code = next_code(server, "13900000001", 0);
    let tries = || election.try_nominate("101", "张三", &sent["challenge"], &code, &form());
    tries().problem(409, "candidate_in_group");

    let role = format!("/api/v1/communities/{}/staff/{account}/roles/member", election.community);
    election.chair.request("DELETE", &role).header("If-Match", "\"1\"").send().ok(204);
    // The rejected attempt did not consume the code.
    let nominee = Nominee::of(&tries().ok(201));
    election.accept(&nominee);
    assert_eq!(nominee.sees(server)["standing"], "accepted");
}

fn a_candidate_cannot_be_a_teller(server: &Server) {
    let election = Election::nominating(server);
    let nominee = election.nominate("101", &form());
    // One teller has the nominee's phone number, and the other only shares the name.
    let tellers = ["13900000001", "13900000099"].map(|phone| {
        let link = election.chair.invite(&election.community, "teller");
        let login = format!("teller-{phone}");
        let body = json!({
            "secret": link,
            "login": login,
            "name": "张三",
            "phone": phone,
            "password": PASSWORD
        });
        server.post("/api/v1/invitations/accept", &body).ok(201)["account"]
            .as_str()
            .unwrap()
            .to_owned()
    });

    let name = |account: &str| {
        election
            .chair
            .request("PUT", &format!("{}/staff/{account}/roles/teller", election.path()))
            .send()
    };
    name(&tellers[0]).problem(422, "candidate_serves");
    let candidate = server.sign_in("teller-13900000001", PASSWORD);
    candidate
        .post(&format!("{}/papers", election.path()), &json!({ "count": 1 }))
        .problem(403, "not_serving");
    assert_eq!(name(&tellers[1]).status, 204, "a namesake can be appointed");

    let details = election
        .chair
        .request("POST", &format!("{}/nominations/{}/look", election.path(), nominee.id))
        .send()
        .ok(200);
    assert_eq!(
        (&details["offices"], &details["same_name"]),
        (&json!(["teller"]), &json!(["teller", "teller"]))
    );

    // The list cannot be published while a candidate is a teller.
    election.accept(&nominee);
    election
        .step("publish-candidates", &json!({ "rule": "strokes" }))
        .problem(409, "candidate_touches_ballots");
    nominee.asks(server, "POST", "/withdraw").send().ok(204);
    assert_eq!(name(&tellers[0]).status, 204);
}

fn an_outdated_candidate_list_blocks_the_announcement(server: &Server) {
    let election = Election::nominating(server);
    let nominees: Vec<Nominee> =
        ["101", "102", "103"].iter().map(|room| election.nominate(room, &form())).collect();
    nominees.iter().for_each(|nominee| election.accept(nominee));

    let at = |days: i64| {
        jiff::Timestamp::from_second(server.now().as_second() + days * 86_400).unwrap().to_string()
    };
    let announce = || {
        election.step(
            "announce",
            &json!({ "opens": at(20), "closes": at(40), "override_reason": "街道同意" }),
        )
    };
    let next = || election.chair.get(&format!("{}/road", election.path())).ok(200)["next"].clone();
    assert_eq!(
        (next()["action"].as_str(), next()["ready"].as_bool()),
        (Some("publish_candidates"), Some(true))
    );

    election.step("publish-candidates", &json!({ "rule": "strokes" })).ok(200);
    nominees[0].asks(server, "POST", "/withdraw").send().ok(204);
    announce().problem(409, "candidates_changed");
    assert_eq!(next()["blockers"][0]["code"], "candidates_changed");
    election.step("publish-candidates", &json!({ "rule": "strokes" })).ok(200);

    let etag = nominees[1].asks(server, "GET", "").send().etag();
    let other = with_field(form(), "plans", json!("改建车棚。"));
    nominees[1].asks(server, "PUT", "").header("If-Match", &etag).json(&other).send().ok(200);
    announce().problem(409, "candidates_changed");
    election.accept(&nominees[1]);
    announce().problem(409, "candidates_changed");
    election.step("publish-candidates", &json!({ "rule": "strokes" })).ok(200);
    announce().ok(200);

    // From now on the name stays on the ballot, whatever the nominee does.
    nominees[1].asks(server, "POST", "/withdraw").send().ok(204);
    let view = nominees[1].sees(server);
    assert_eq!(
        (view["standing"].as_str(), view["stays_on_ballot"].as_bool()),
        (Some("withdrawn"), Some(true))
    );
    assert_eq!(election.names().len(), 2);

    // The public page immediately shows that the candidate can no longer be elected.
    let struck = server.get(election.public("").trim_end_matches('/')).ok(200)["struck"].clone();
    assert_eq!(
        (struck.as_array().unwrap().len(), struck[0]["cause"].as_str()),
        (1, Some("withdrew")),
        "{struck}"
    );
    assert_eq!(struck[0]["authority"], struck[0]["name"]);
}

fn candidates_are_in_stroke_order_and_a_changed_list_is_posted_again(server: &Server) {
    let election = Election::nominating(server);
    let rooms = ["101", "102", "103", "104", "105"];
    let nominees: Vec<Nominee> =
        rooms.iter().map(|room| election.nominate(room, &form())).collect();
    nominees.iter().for_each(|nominee| election.accept(nominee));

    let proposed = election.chair.get(&format!("{}/candidates", election.path())).ok(200);
    let groups: Vec<&str> = proposed["groups"]
        .as_array()
        .unwrap()
        .iter()
        .map(|group| group["members"][0]["name"].as_str().unwrap())
        .collect();
    let strokes = ["丁一", "王小明", "李四", "张三", "欧阳春"];
    assert_eq!(groups, strokes);

    election.step("publish-candidates", &json!({ "rule": "strokes" })).ok(200);
    assert_eq!(election.names(), strokes);
    let first = election.candidates().ok(200);
    assert_eq!(first["warnings"][0]["code"], "no_choice");
    election
        .step("publish-candidates", &json!({ "rule": "strokes" }))
        .problem(409, "same_as_published");

    // A withdrawal changes the list, so it must be displayed for the full period again.
    server.wait(3 * DAY);
    let chair = server.sign_in(&election.chair.login, PASSWORD);
    let election = Election { chair, ..election };
    nominees[2].asks(server, "POST", "/withdraw").send().ok(204);
    assert_eq!(nominees[2].sees(server)["standing"], "withdrawn");
    nominees[2].asks(server, "POST", "/withdraw").send().problem(409, "nomination_withdrawn");
    assert_eq!(election.names(), strokes, "what hangs, hangs until another list does");
    assert_eq!(
        election.chair.get(&format!("{}/candidates", election.path())).ok(200)["differs"],
        true
    );
    let before = election.chair.get(&election.path()).ok(200);
    election.step("publish-candidates", &json!({ "rule": "strokes" })).ok(200);
    let after = election.chair.get(&election.path()).ok(200);
    assert_eq!(election.names(), ["丁一", "李四", "张三", "欧阳春"]);
    assert_eq!(after["round"].as_u64(), before["round"].as_u64().map(|round| round + 1));
    let published = |list: &Value| list["published_at"].as_str().unwrap().to_owned();
    assert!(published(&election.candidates().ok(200)) > published(&first));
    assert_eq!(
        election.chair.get(&format!("{}/candidates", election.path())).ok(200)["differs"],
        false
    );
}

fn tied_names_are_ordered_manually_with_a_reason(server: &Server) {
    let election = Election::nominating(server);
    // Register a second owner called 张三 in another building.
    let claim = crate::builders::claims::submit(
        server,
        &election.community,
        &crate::builders::claims::of("2-1-201", "张三", "13900000009"),
    );
    let claims = format!("/api/v1/communities/{}/claims", election.community);
    let id = election.chair.get(&claims).ok(200)["items"][0]["id"].as_str().unwrap().to_owned();
    let details = election.chair.request("POST", &format!("{claims}/{id}/look")).send();
    let body = json!({ "base": details.ok(200)["base"], "becomes": "new_unit", "answer": "已登记",
            "unit": { "use": "residential", "area_centi_m2": 9000, "area_basis": "register" } });
    election
        .chair
        .request("POST", &format!("{claims}/{id}/confirm"))
        .header("If-Match", &details.etag())
        .json(&body)
        .send()
        .ok(200);
    assert_eq!(claim.asks(server).ok(200)["state"], "confirmed");

    // The registration is on the public roll at once, and its owner can stand.
    let found = server.get(&election.public("roll?room=2-1-201")).ok(200);
    assert_eq!(
        (
            &found["voters"]["items"][0]["units"][0]["corrected"],
            &found["without_parking"]["people"]
        ),
        (&json!(true), &json!(8))
    );

    let sent = election.request_code("2-201", "张三").ok(202);
    let code = next_code(server, "13900000009", 0);
    let other = Nominee::of(
        &election.try_nominate("2-201", "张三", &sent["challenge"], &code, &form()).ok(201),
    );
    let one = election.nominate("101", &form());
    let third = election.nominate("105", &form());
    [&one, &other, &third].into_iter().for_each(|nominee| election.accept(nominee));

    let proposed = election.chair.get(&format!("{}/candidates", election.path())).ok(200);
    assert_eq!(proposed["groups"][1]["doubt"], "same_name");
    let numbers = |all: [&Nominee; 3]| all.map(|nominee| nominee.number.replace('-', ""));
    let publish = |order: Option<[String; 3]>, reason: Option<&str>| {
        let mut body = json!({ "rule": "strokes" });
        if let Some(order) = order {
            body["order"] = json!(order);
        }
        if let Some(reason) = reason {
            body["reason"] = json!(reason);
        }
        election.step("publish-candidates", &body)
    };

    let refused = publish(None, None).problem(409, "order_in_doubt");
    assert_eq!(refused["errors"][0]["pointer"], "/order");
    assert_eq!(refused["errors"][1]["pointer"], "/reason");
    publish(Some(numbers([&one, &other, &third])), Some("按报名先后")).problem(422, "order_wrong");
    publish(Some(numbers([&third, &one, &one])), Some("按报名先后")).problem(422, "order_wrong");
    publish(Some(numbers([&third, &other, &one])), None).problem(422, "field_invalid");
    publish(Some(numbers([&third, &other, &one])), Some("按出生先后")).ok(200);
    let list = election.candidates().ok(200);
    assert_eq!(
        (&list["undecided"], list["reason"].as_str()),
        (&json!([["张三", "张三"]]), Some("按出生先后"))
    );
}

fn a_draw_is_announced_before_its_seed_and_can_be_reproduced(server: &Server) {
    let election = Election::nominating(server);
    let nominees: Vec<Nominee> =
        ["101", "102", "103"].iter().map(|room| election.nominate(room, &form())).collect();
    let lots = format!("{}/candidates/lots", election.path());
    let at = |seconds: i64| {
        jiff::Timestamp::from_second(server.now().as_second() + seconds).unwrap().to_string()
    };
    let announce = |seconds: i64| {
        election.chair.post(
            &lots,
            &json!({ "source": "双色球 2026034 期开奖号码", "seed_from": at(seconds) }),
        )
    };
    let seed = |seed: &str| election.chair.post(&format!("{lots}/seed"), &json!({ "seed": seed }));

    announce(600).problem(409, "nominations_undecided");
    nominees.iter().for_each(|nominee| election.accept(nominee));
    announce(-1).problem(422, "field_invalid");
    seed("03 08 11").problem(409, "draw_missing");
    election.step("publish-candidates", &json!({ "rule": "draw" })).problem(409, "draw_missing");

    let announced = announce(600).ok(201);
    assert_eq!(announced["entrants"], json!(["张三", "李四", "王小明"]));
    let public = format!("/api/v1/public/polls/{}/candidates/lots", election.poll);
    assert_eq!(server.get(&public).ok(200)["items"], json!([announced]));

    // The draw cannot be repeated for a better outcome, and the seed cannot be entered early.
    announce(1200).problem(409, "drawn_already");
    seed("03 08 11").problem(409, "draw_too_early");
    server.wait(601);
    election.step("publish-candidates", &json!({ "rule": "draw" })).problem(409, "draw_missing");
    seed("03 08 11 19 25 31 + 07").ok(200);
    seed("another").problem(409, "draw_missing");

    // Reproduce the draw independently by sorting on the SHA-256 digest of each line.
    let lot = server.get(&public).ok(200)["items"][0].clone();
    let mut tickets: Vec<(String, String)> = lot["entrants"]
        .as_array()
        .unwrap()
        .iter()
        .map(|entrant| {
            let entrant = entrant.as_str().unwrap();
            let line = format!("yepiao/draw/v1|{}|{entrant}", lot["seed"].as_str().unwrap());
            (
                hex::encode(ring::digest::digest(&ring::digest::SHA256, line.as_bytes())),
                entrant.to_owned(),
            )
        })
        .collect();
    tickets.sort();
    let order: Vec<&String> = tickets.iter().map(|(_, entrant)| entrant).collect();
    assert_eq!(lot["order"], json!(order));

    election.step("publish-candidates", &json!({ "rule": "draw" })).ok(200);
    assert_eq!(election.names(), order.iter().map(|name| (*name).clone()).collect::<Vec<_>>());
    let list = election.candidates().ok(200);
    assert_eq!((list["rule"].as_str(), &list["lot"]), (Some("draw"), &json!(0)));

    // A candidate who withdraws is removed without a new draw.
    nominees[0].asks(server, "POST", "/withdraw").send().ok(204);
    announce(600).problem(409, "drawn_already");
    election.step("publish-candidates", &json!({ "rule": "draw" })).ok(200);
    assert_eq!(
        election.names(),
        order
            .iter()
            .filter(|name| **name != "张三")
            .map(|name| (*name).clone())
            .collect::<Vec<_>>()
    );
}

fn a_nomination_withdrawn_before_publication_is_erased(server: &Server) {
    let election = Election::nominating(server);
    let nominee = election.nominate("101", &form());
    nominee.asks(server, "POST", "/photo").raw("image/jpeg", &photo(40, 30)).send().ok(200);
    nominee.asks(server, "POST", "/withdraw").send().ok(204);

    let view = nominee.sees(server);
    assert_eq!((view["standing"].as_str(), &view["form"]), (Some("withdrawn"), &Value::Null));
    let details = election
        .chair
        .request("POST", &format!("{}/nominations/{}/look", election.path(), nominee.id))
        .send()
        .ok(200);
    assert_eq!((&details["nominee"], &details["photos"]), (&Value::Null, &json!([])));

    // The owner can stand again.
    server.wait(61);
    let before = codes(server, "13900000001").len();
    let sent = election.request_code("101", "张三").ok(202);
    let code = next_code(server, "13900000001", before);
    election.try_nominate("101", "张三", &sent["challenge"], &code, &form()).ok(201);
}

fn nominations_are_refused_outside_the_nomination_period(server: &Server) {
    let election = Election::nominating(server);
    let nominee = election.nominate("101", &form());
    election.accept(&nominee);
    election.step("publish-candidates", &json!({ "rule": "strokes" })).ok(200);

    election.request_code("102", "李四").problem(409, "nomination_closed");
    let entry = json!({
        "origin": { "type": "self_nominated" },
        "unit": unit("102"),
        "name": "李四",
        "form": form()
    });
    election
        .chair
        .post(&format!("{}/nominations", election.path()), &entry)
        .problem(409, "nomination_closed");

    election.step("go-back", &json!({ "to": "nominating", "reason": "报名人数不足" })).ok(200);
    election.candidates().problem(404, "not_found");
    assert_eq!(nominee.sees(server)["standing"], "accepted");
    election.request_code("102", "李四").ok(202);
    server
        .post(
            "/api/v1/public/polls/nowhere/nominations/code",
            &json!({ "unit": unit("101"), "name": "张三" }),
        )
        .problem(404, "not_found");
}

fn a_reviewer_sees_no_verdict_before_giving_their_own(server: &Server) {
    let election = Election::nominating(server);
    let supervisor = server.operator().add_staff(&election.community, "supervisor");
    let [first, second] = &election.members;
    let nominee = election.nominate("103", &form());
    let look = format!("{}/nominations/{}/look", election.path(), nominee.id);
    let read_first_review = |reader: &Person<'_>| {
        let review = reader.request("POST", &look).send().ok(200)["nominee"]["reviews"][0].take();
        assert!(review["by"].is_string(), "{review}");
        json!([review["accepts"], review["reasons"], review["note"]])
    };
    let read_log_details = |action: &str| {
        let log = format!("/api/v1/communities/{}/audit?limit=200", election.community);
        let log = election.chair.get(&log).ok(200);
        let mut entries = log["items"].as_array().unwrap().iter();
        entries.find(|entry| entry["action"] == action).unwrap()["details"].clone()
    };
    let hidden = json!([null, [], ""]);
    let shown = json!([false, ["owes_property_fee"], "欠费两年"]);

    let rejection =
        json!({ "verdict": "reject", "reasons": ["owes_property_fee"], "note": "欠费两年" });
    election.does(first, &nominee, "reviews", &rejection).ok(200);
    assert_eq!(read_first_review(second), hidden);
    assert_eq!(read_first_review(first), shown);
    assert_eq!(read_first_review(&supervisor), shown);
    assert_eq!(
        read_log_details("nomination.reviewed"),
        json!({ "poll": election.poll, "standing": "in_review" })
    );

    // The two disagree, so the chair has yet to decide.
    election.does(second, &nominee, "reviews", &json!({ "verdict": "accept" })).ok(200);
    assert_eq!(read_first_review(second), shown);
    assert_eq!(read_first_review(&election.chair), hidden);

    election.does(&election.chair, &nominee, "reopen", &json!({})).ok(200);
    assert_eq!(read_log_details("nomination.reopened")["discarded_rejections"], 1);

    for member in [first, second] {
        election.does(member, &nominee, "reviews", &rejection).ok(200);
    }
    assert_eq!(read_first_review(&election.chair), shown);
}

fn a_nomination_can_be_read_without_personal_data_or_a_log_entry(server: &Server) {
    let election = Election::nominating(server);
    let nominee = election.nominate("101", &form());
    let [member, _] = &election.members;
    let list = format!("{}/nominations", election.path());
    let path = format!("{list}/{}", nominee.id);
    let audit = format!("/api/v1/communities/{}/audit", election.community);
    let log = election.chair.get(&audit).ok(200);

    let shown = member.get(&path);

    assert_eq!(shown.ok(200), member.get(&list).ok(200)["items"][0]);
    assert!(!shown.text.contains("张三"), "{}", shown.text);
    assert_eq!(election.chair.get(&audit).ok(200), log);

    // A review must not apply to a form that was changed after it was read.
    let review = |etag: &str| {
        let request = member.request("POST", &format!("{path}/reviews"));
        request.header("If-Match", etag).json(&json!({ "verdict": "accept" })).send()
    };
    nominee.asks(server, "POST", "/photo").raw("image/jpeg", &photo(60, 40)).send().ok(200);
    review(&shown.etag()).problem(412, "stale");

    review(&member.get(&path).etag()).ok(200);
    assert_eq!(member.get(&path).ok(200)["own_review"], "given");
}

stories!(
    a_nomination_can_be_read_without_personal_data_or_a_log_entry,
    a_reviewer_sees_no_verdict_before_giving_their_own,
    an_owner_can_self_nominate_with_a_code_and_become_a_candidate,
    missing_fields_are_reported_before_the_code_is_used_up,
    a_code_is_invalid_for_another_owner_or_after_five_attempts,
    requesting_a_code_does_not_reveal_who_is_on_the_roll,
    a_recommended_nominee_must_consent_before_review,
    a_nominee_without_a_phone_needs_two_document_checks,
    a_rejection_gives_reasons_and_a_third_reviewer_breaks_a_tie,
    the_list_shows_the_callers_own_reviews_but_no_colleagues_verdict,
    a_recommender_is_not_asked_to_review,
    one_of_two_concurrent_reviews_is_rejected_as_stale,
    election_staff_must_leave_their_role_before_becoming_candidates,
    a_former_member_of_the_preparatory_group_can_be_a_candidate,
    a_candidate_cannot_be_a_teller,
    an_outdated_candidate_list_blocks_the_announcement,
    candidates_are_in_stroke_order_and_a_changed_list_is_posted_again,
    tied_names_are_ordered_manually_with_a_reason,
    a_draw_is_announced_before_its_seed_and_can_be_reproduced,
    a_nomination_withdrawn_before_publication_is_erased,
    nominations_are_refused_outside_the_nomination_period
);

#[test]
fn guessing_a_nomination_secret_is_rate_limited() {
    let server = Server::with(None, Rates { address: 100_000, attempts: 60, account: 1000 });
    let election = Election::nominating(&server);
    let nominee = election.nominate("101", &form());
    let guess = |guess: u32| Nominee { secret: format!("guess{guess}"), ..nominee.clone() };

    let begun = std::time::Instant::now();
    let statuses: Vec<u16> =
        (0..1000).map(|number| guess(number).asks(&server, "GET", "").send().status).collect();
    // The limit allows one more attempt per second, so account for the elapsed time.
    let allowed = 62 + usize::try_from(begun.elapsed().as_secs()).unwrap();
    let looked_at = statuses.iter().filter(|status| **status == 404).count();
    assert!(looked_at <= allowed && looked_at < 500, "the others were not looked at: {looked_at}");
    assert!(statuses.iter().all(|status| [404, 429].contains(status)));
}

#[test]
fn a_stolen_database_reveals_no_nominee_data() {
    let server = Server::on_sqlite();
    let election = Election::nominating(&server);
    let nominee =
        election.nominate("101", &with_field(form(), "occupation", json!("水务局退休工程师")));
    nominee.asks(&server, "POST", "/photo").raw("image/jpeg", &photo(60, 40)).send().ok(200);

    let bytes = server.database_bytes().unwrap();
    for (what, value) in [
        ("name", "张三".as_bytes()),
        ("phone", b"13900000001"),
        ("occupation", "水务局退休工程师".as_bytes()),
        ("plans", "先修水泵".as_bytes()),
        ("secret", nominee.secret.as_bytes()),
        ("photo", &[0xff, 0xd8, 0xff, 0xe0]),
    ] {
        assert!(!contains(&bytes, value), "{what}");
    }
}

#[test]
fn the_schema_requires_exactly_the_fields_without_which_a_form_is_refused() {
    let server = Server::on_sqlite();
    let election = Election::nominating(&server);
    let nominee = election.nominate("101", &form());
    let schema = document()["components"]["schemas"]["NominationForm"].take();

    for (pointer, schema) in [("", &schema), ("/statements", &schema["properties"]["statements"])] {
        for name in schema["properties"].as_object().unwrap().keys() {
            let mut form = form();
            form.pointer_mut(pointer).unwrap().as_object_mut().unwrap().remove(name);

            let etag = nominee.asks(&server, "GET", "").send().etag();
            let answer =
                nominee.asks(&server, "PUT", "").header("If-Match", &etag).json(&form).send();

            let is_required = schema["required"].as_array().unwrap().contains(&json!(name));
            assert_eq!(answer.status != 200, is_required, "{name}: {}", answer.text);
        }
    }
}
