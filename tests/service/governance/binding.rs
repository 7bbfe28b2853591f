//! The restrictions that follow from a recall, an expired term or a candidacy apply on every route.

use crate::builders::enrolments::Registration;
use crate::builders::nominations::{form, roll, unit};
use crate::builders::polls::step;
use crate::builders::terms::file;
use crate::builders::{Nominee, SEVEN, TermCommunity, Working, next_code};
use crate::prelude::*;
use crate::support::server::secret;

fn post_empty(person: &Person<'_>, path: &str) -> Answer {
    person.request("POST", path).send()
}

/// Drafts the director's recall, and returns the poll's path.
fn draft_recall(working: &Working<'_>, by: &Person<'_>) -> String {
    let recall =
        json!({ "member": working.community.member_id("张三"), "grounds": "一年内缺席会议过半。" });
    let draft =
        working.community.begin(by, &json!({ "purpose": "recall", "recalls": [recall] })).ok(201);
    format!("{}/polls/{}", working.community.path, draft["id"].as_str().unwrap())
}

fn invite_teller(working: &Working<'_>) -> Answer {
    working
        .director
        .post(&format!("{}/invitations", working.community.path), &json!({ "role": "teller" }))
}

fn a_chair_facing_recall_cannot_change_the_roll_or_the_property_company(server: &Server) {
    let mut working = Working::new(server, 900);
    let path = working.community.path.clone();
    let community = working.community.id.clone();
    crate::builders::claims::submit(
        server,
        &community,
        &crate::builders::claims::of("1-1-106", "吴兰", "13904310001"),
    );

    let poll = draft_recall(&working, &working.member);
    let invite_company = |by: &Person<'_>| {
        by.post(&format!("{path}/invitations"), &json!({ "role": "property_company" }))
    };

    // Owners cannot see a draft, so the director can still do her routine work.
    invite_company(&working.director).ok(201);
    let import = working.director.upload_roll(&community, file(&[(107, "甲一")]).as_bytes());
    let notice = json!({ "kind": "notice", "title": "罢免的理由", "text": "缺席会议。" });
    let entry = working.member.post(&format!("{path}/board"), &notice).ok(201)["id"].take();

    let caretaker = working.bring_caretaker();
    step(&caretaker, &poll, "publish-roll", &json!({ "roll_version": working.roll })).ok(200);
    let has_claims_to_decide =
        |person: &Person<'_>| person.get("/api/v1/work").text.contains("\"claims\"");
    assert_eq!([&working.director, &working.member].map(has_claims_to_decide), [false, true]);

    let director = &working.director;
    let first_id = |rest: &str| {
        director.get(&format!("{path}/{rest}")).ok(200)["items"][0]["id"]
            .as_str()
            .unwrap()
            .to_owned()
    };
    let flat = first_id("roll/units");
    let claim = first_id("claims");
    let correction = json!({ "owners": [{ "name": "甲一" }], "reason": "核对产权证" });
    let about = json!({ "name": "湖光小区", "address": "湖光路1号", "rules": "national" });

    for answer in [
        invite_company(director),
        director.post(&format!("{path}/take-downs"), &json!({ "subject": "entry", "id": entry })),
        post_empty(director, &format!("{path}/take-downs/any/undo")),
        director.post(&format!("{path}/roll/units/{flat}/correct"), &correction),
        director
            .request("POST", &format!("{import}/take"))
            .header("If-Match", &director.get(&import).etag())
            .json(&json!({}))
            .send(),
        director.post(
            &format!("{path}/roll/versions/{}/restore", working.roll.as_str().unwrap()),
            &json!({}),
        ),
        director.post(&format!("{path}/claims/{claim}/confirm"), &json!({})),
        director.put(&path, &director.get(&path).etag(), &about),
        director.put(
            &format!("{path}/rules"),
            &director.get(&path).etag(),
            &json!({ "changes": [] }),
        ),
    ] {
        answer.problem(403, "own_recall");
    }
    working.community.correct_owner(&working.member, "107", &json!({ "name": "甲一" }));

    // Once the recall is published, the restrictions last until it ends.
    working.wait(40);
    invite_teller(&working).problem(403, "own_recall");
    step(
        &server.sign_in(&caretaker.login, PASSWORD),
        &poll,
        "cancel",
        &json!({ "reason": "提议人撤回" }),
    )
    .ok(200);
    invite_company(&working.director).ok(201);
}

fn a_published_recall_suspends_the_members_earlier_invitations(server: &Server) {
    let working = Working::new(server, 900);
    let link = secret(invite_teller(&working).ok(201)["link"].as_str().unwrap());
    let poll = draft_recall(&working, &working.member);
    let caretaker = working.bring_caretaker();
    step(&caretaker, &poll, "publish-roll", &json!({ "roll_version": working.roll })).ok(200);

    let user =
        json!({ "secret": link, "login": "her-friend", "name": "甲一", "password": PASSWORD });
    let refused = server.post("/api/v1/invitations/accept", &user);
    assert!(refused.text.contains("invitation_worthless"), "{}", refused.text);

    step(&caretaker, &poll, "cancel", &json!({ "reason": "提议人撤回" })).ok(200);
    server.accept_invitation(&link);
}

fn a_chair_facing_recall_on_paper_can_neither_see_photos_nor_approve_owners(server: &Server) {
    let working = Working::new(server, 900);
    let unit = json!({ "building": "1", "stair": "1", "room": "107" });
    working.community.correct_owner(&working.member, "107", &json!({ "name": "甲一" }));
    let owner = json!({ "unit": unit, "name": "甲一" });
    let registration = Registration::with_photo(server, &working.community.id, &owner);

    let poll = draft_recall(&working, &working.member);
    let caretaker = working.bring_caretaker();
    let draft = caretaker.get(&poll);
    let shown = draft.ok(200);
    let mut item = shown["items"][0].clone();
    item.as_object_mut().unwrap().remove("majority");
    let on_paper = json!({ "title": shown["title"], "items": [item], "paper_only": true });
    caretaker.put(&poll, &draft.etag(), &on_paper).ok(200);
    let roll = caretaker.get(&format!("{}/roll/versions", working.community.path)).ok(200);
    step(&caretaker, &poll, "publish-roll", &json!({ "roll_version": roll["items"][0]["id"] }))
        .ok(200);

    let director = &working.director;
    assert!(registration.look(director).ok(200)["enrolment"]["photo_hidden"].is_object());
    registration.approve_live(director, "in_person").problem(403, "reviewer_barred");
    registration.approve_live(&working.member, "in_person").ok(200);
}

fn a_recall_restricts_a_staff_account_with_the_members_name_even_if_unlinked(server: &Server) {
    let working = Working::new(server, 900);
    let link = working.director.invite(&working.community.id, "member");
    let unlinked = server.accept_invitation_as(&link, "王小明");

    let recall = json!({ "member": working.community.member_id("王小明"), "grounds": "一年内缺席会议过半。" });
    let draft = working
        .community
        .begin(&working.member, &json!({ "purpose": "recall", "recalls": [recall] }))
        .ok(201);
    let poll = format!("{}/polls/{}", working.community.path, draft["id"].as_str().unwrap());
    step(&working.director, &poll, "publish-roll", &json!({ "roll_version": working.roll }))
        .ok(200);

    let notice = json!({ "kind": "notice", "title": "罢免的理由", "text": "缺席会议。" });
    let entry = working.member.post(&format!("{}/board", working.community.path), &notice).ok(201)
        ["id"]
        .take();
    let take_down = |by: &Person<'_>| {
        by.post(
            &format!("{}/take-downs", working.community.path),
            &json!({ "subject": "entry", "id": entry }),
        )
    };

    take_down(&unlinked).problem(403, "own_recall");
    for name in ["赵六", "老王"] {
        rename(&unlinked, name);
        take_down(&unlinked).problem(403, "own_recall");
    }

    // The restriction ends once another account is linked to the seat.
    server.accept_invitation(&working.community.invite(&working.director, "王小明"));
    take_down(&unlinked).ok(200);
}

fn rename(person: &Person<'_>, name: &str) {
    let path = "/api/v1/me/profile";
    person.put(path, &person.get(path).etag(), &json!({ "name": name })).ok(200);
}

fn renaming_the_chair_does_not_avoid_the_thirty_day_recall_restrictions(server: &Server) {
    let mut working = Working::new(server, 900);
    let link = working.operator.invite(&working.community.id, "chair");
    let unlinked = server.accept_invitation_as(&link, "王小明");
    rename(&unlinked, "老王");

    let recall = json!({ "member": working.community.member_id("王小明"), "grounds": "一年内缺席会议过半。" });
    let draft = working
        .community
        .begin(&working.member, &json!({ "purpose": "recall", "recalls": [recall] }))
        .ok(201);
    let poll = format!("{}/polls/{}", working.community.path, draft["id"].as_str().unwrap());

    let cancel = |by: &Person<'_>| step(by, &poll, "cancel", &json!({ "reason": "草稿无人办理" }));
    cancel(&unlinked).problem(403, "own_recall");
    working.wait(30);
    cancel(&server.sign_in(&unlinked.login, PASSWORD)).ok(200);
}

fn a_recall_draft_restricts_the_member_for_thirty_days_at_most_once_a_year(server: &Server) {
    let mut working = Working::new(server, 900);
    let colleague =
        server.accept_invitation(&working.community.invite(&working.director, "王小明"));
    let poll = draft_recall(&working, &working.member);

    working.wait(29);
    invite_teller(&working).problem(403, "own_recall");
    working.wait(1);
    invite_teller(&working).ok(201);
    working.invite_caretaker().problem(403, "no_caretaker_needed");

    // The director can now cancel the draft, but cannot publish it.
    step(&working.director, &poll, "publish-roll", &json!({ "roll_version": working.roll }))
        .problem(403, "own_recall");
    step(&working.director, &poll, "cancel", &json!({ "reason": "草稿无人办理" })).ok(200);

    draft_recall(&working, &working.member);
    invite_teller(&working).ok(201);
    draft_recall(&working, &server.sign_in(&colleague.login, PASSWORD));
    invite_teller(&working).problem(403, "own_recall");

    for _ in 0..8 {
        working.wait(42);
    }
    invite_teller(&working).ok(201);
    draft_recall(&working, &working.member);
    invite_teller(&working).problem(403, "own_recall");
}

fn an_expired_committee_cannot_put_matters_to_a_vote_under_any_convener_name(server: &Server) {
    let mut working = Working::new(server, 1);
    working.wait(2);
    let Working { community, director, member, .. } = &working;
    let publish_list = |by: &Person<'_>, convener: &str, scope: Value| {
        let vote = json!({ "purpose": "signed_vote", "title": "更换物业", "text": "解聘绿园物业。", "subject": "property_company",
            "convener": convener, "extent": scope, "days": 15 });
        let id = by.post(&format!("{}/lists", community.path), &vote).ok(201)["id"].take();
        post_empty(by, &format!("{}/lists/{}/publish", community.path, id.as_str().unwrap()))
    };

    let publish_poll = |by: &Person<'_>, convener: &str| {
        let item = matter("是否续聘绿园物业");
        let draft = by.post(
            &format!("{}/polls", community.path),
            &json!({ "title": "续聘", "convener": convener, "items": [item] }),
        );
        let poll = format!("{}/polls/{}", community.path, draft.ok(201)["id"].as_str().unwrap());
        step(by, &poll, "publish-roll", &json!({ "roll_version": working.roll }))
    };

    for convener in ["owners_committee", "preparatory_group", "residents_committee"] {
        publish_list(member, convener, json!([])).problem(409, "term_ended");
        publish_list(director, convener, json!([])).problem(409, "term_ended");
        publish_poll(director, convener).problem(409, "term_ended");
    }
    // The director cannot bypass the restriction by inviting another account.
    publish_list(&director.add_staff(&community.id, "member"), "residents_committee", json!([]))
        .problem(409, "term_ended");

    // Adding the matter to an election does not bypass the restriction either.
    let items = json!([{
        "type": "committee",
        "title": "换届",
        "scope": "whole",
        "seats": 5,
        "alternates": 2
    },
        { "type": "matter", "subject": "property_company", "title": "是否续聘绿园物业" }]);
    let mixed = director.post(
        &format!("{}/polls", community.path),
        &json!({ "title": "换届", "convener": "renewal_group", "items": items }),
    );
    let mixed = format!("{}/polls/{}", community.path, mixed.ok(201)["id"].as_str().unwrap());
    step(director, &mixed, "publish-roll", &json!({ "roll_version": working.roll }))
        .problem(409, "term_ended");
    step(director, &mixed, "cancel", &json!({ "reason": "分开表决" })).ok(200);

    let renewal = community.begin(director, &json!({ "purpose": "renewal" })).ok(201);
    let renewal = format!("{}/polls/{}", community.path, renewal["id"].as_str().unwrap());
    step(director, &renewal, "publish-roll", &json!({ "roll_version": working.roll })).ok(200);

    let caretaker = working.bring_caretaker();
    publish_poll(&caretaker, "owners_committee").problem(409, "term_ended");
    publish_poll(&caretaker, "residents_committee").ok(200);
    publish_list(&caretaker.add_staff(&community.id, "member"), "residents_committee", json!([]))
        .ok(200);
}

/// Creates a committee of 张三, 李四, 王小明, 欧阳春 and 丁一, and a poll that is open for nominations. None of
/// them has a staff account. `departures` gives the reason and name of each member who has left.
fn open_nominations<'s>(
    server: &'s Server,
    purpose: &str,
    departures: &[(&str, &str)],
) -> (TermCommunity<'s>, Election<'s>) {
    let (community_id, chair) = create_community(server);
    let members =
        [chair.add_staff(&community_id, "member"), chair.add_staff(&community_id, "member")];
    let version = chair.import_roll(&community_id, roll().as_bytes())["id"].clone();

    let community = TermCommunity::new(
        server,
        &chair,
        &community_id,
        &[SEVEN[0], SEVEN[1], SEVEN[2], "欧阳春", "丁一"],
        &[],
        300,
    );
    for (kind, name) in departures {
        community.record(&chair, kind, name).ok(201);
    }

    let poll = community.begin(&chair, &json!({ "purpose": purpose })).created();
    let election = Election { server, community: community_id, chair, members, poll };
    election.step("publish-roll", &json!({ "roll_version": version })).ok(200);
    election.step("open-nomination", &json!({ "override_reason": "街道同意" })).ok(200);
    (community, election)
}

fn read_nomination(election: &Election<'_>, nominee: &Nominee) -> Value {
    post_empty(&election.chair, &format!("{}/nominations/{}/look", election.path(), nominee.id))
        .ok(200)
}

fn a_sitting_member_cannot_win_a_vacant_seat(server: &Server) {
    let (_, election) =
        open_nominations(server, "by_election", &[("recalled", "欧阳春"), ("sold_flat", "丁一")]);
    let nominees = ["102", "104", "105"].map(|room| election.nominate(room, &form()));
    assert_eq!(
        nominees.each_ref().map(|nominee| read_nomination(&election, nominee)["seat"].take()),
        ["sitting", "recalled", "sold_flat"]
    );

    assert_eq!(read_nomination(&election, &nominees[0])["doubt"], "sitting");
    let name = read_nomination(&election, &nominees[0])["nominee"]["form"]["name"].take();
    let on_paper = json!({
        "unit": unit("102"),
        "name": name,
        "origin": { "type": "self_nominated" },
        "form": form()
    });
    let nominations = format!("{}/nominations", election.path());
    election.chair.post(&nominations, &on_paper).problem(409, "sitting_member");

    let reviewer = &election.members[0];
    election
        .does(reviewer, &nominees[0], "reviews", &json!({ "verdict": "accept" }))
        .problem(409, "sitting_member");
    let rejection =
        json!({ "verdict": "reject", "reasons": ["local_rule"], "note": "在任委员不参加补选" });
    election.does(reviewer, &nominees[0], "reviews", &rejection).ok(200);
    election.accept(&nominees[1]);
}

fn a_staff_member_is_recognised_as_a_candidate_despite_a_different_phone_number(server: &Server) {
    let (community, election) = open_nominations(server, "renewal", &[]);
    let director = server.accept_invitation(&community.invite(&election.chair, "张三"));
    let sent = election.request_code("101", "张三").ok(202);
    let code = next_code(server, "13900000001", 0);
    let stand = || election.try_nominate("101", "张三", &sent["challenge"], &code, &form());
    stand().problem(409, "candidate_in_group");

    let entry = json!({
        "origin": { "type": "body", "name": "湖光社区居委会" },
        "unit": unit("101"),
        "name": "张三",
        "form": form()
    });
    election
        .chair
        .post(&format!("{}/nominations", election.path()), &entry)
        .problem(409, "candidate_in_group");

    let role = format!("{}/staff/{}/roles/chair", community.path, director.id);
    director.request("DELETE", &role).header("If-Match", "\"1\"").send().ok(204);
    let own = Nominee::of(&stand().ok(201));
    let rival = election.nominate("102", &form());

    // The director rejoins the staff after being nominated.
    let link = election
        .chair
        .post(
            &format!("{}/invitations", community.term),
            &json!({ "member": community.member_id("张三") }),
        )
        .ok(201);
    let joined = director.post(
        "/api/v1/invitations/join",
        &json!({ "secret": secret(link["link"].as_str().unwrap()) }),
    );
    assert!(joined.status < 300, "{}", joined.text);

    for nominee in [&own, &rival] {
        let refused = election.does(&director, nominee, "reviews", &json!({ "verdict": "accept" }));
        assert!(refused.text.contains("reviewer_partial"), "{}", refused.text);
        election.accept(nominee);
    }

    assert_eq!(read_nomination(&election, &own)["offices"], json!(["chair"]));
    step(&director, &election.path(), "cancel", &json!({ "reason": "不选了" }))
        .problem(409, "candidate_in_group");
    election
        .step("publish-candidates", &json!({ "rule": "strokes" }))
        .problem(409, "candidate_in_group");
}

stories!(
    a_chair_facing_recall_on_paper_can_neither_see_photos_nor_approve_owners,
    renaming_the_chair_does_not_avoid_the_thirty_day_recall_restrictions,
    a_published_recall_suspends_the_members_earlier_invitations,
    a_recall_restricts_a_staff_account_with_the_members_name_even_if_unlinked,
    a_chair_facing_recall_cannot_change_the_roll_or_the_property_company,
    a_recall_draft_restricts_the_member_for_thirty_days_at_most_once_a_year,
    an_expired_committee_cannot_put_matters_to_a_vote_under_any_convener_name,
    a_sitting_member_cannot_win_a_vacant_seat,
    a_staff_member_is_recognised_as_a_candidate_despite_a_different_phone_number
);
