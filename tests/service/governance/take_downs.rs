//! Taking public texts down: what goes, what stays, and who can still read it.

use serde_json::{Value, json};
use yepiao::crypto::hash::Digest;

use crate::base::privacy::nowhere;
use crate::governance::issues::{Raised, assign, leak};
use crate::governance::named_lists::{Estate, merge, name_of, phone_of};
use crate::governance::petitions::with_code;
use crate::governance::{meetings, terms};
use crate::stories;
use crate::support::server::{Answer, Person, Server};
use crate::support::wait::wait_for;
use crate::upkeep::retention::wait_days;
use crate::voting::annexes::{attach, pdf};

const ACCUSATION: &str = "司马贪了钱，电话13904319876";
const HIDDEN: [(&str, &str); 2] = [("name", "司马"), ("phone", "13904319876")];

fn text(value: &Value) -> &str {
    value.as_str().unwrap()
}

/// An estate with its operator and a supervisor.
struct Scene<'s> {
    estate: Estate<'s>,
    operator: Person<'s>,
    supervisor: Person<'s>,
}

impl<'s> Scene<'s> {
    fn new(server: &'s Server) -> Self {
        let estate = Estate::new(server);
        let operator = server.operator();
        Self { supervisor: operator.brings(&estate.community, "supervisor"), estate, operator }
    }

    fn attach(&self, name: &str) -> Value {
        attach(&self.estate.chair, self.estate.path("").trim_end_matches('/'), name, &pdf(name))
    }

    fn post(&self, entry: &Value) -> Answer {
        self.estate.chair.post(&self.estate.path("board"), entry)
    }

    fn take_down(&self, person: &Person<'_>, request: &Value) -> Answer {
        person.post(&self.estate.path("take-downs"), request)
    }

    /// Takes an entry down as the chair, without a reason.
    fn take_entry_down(&self, id: &Value) -> Answer {
        self.estate.chair.post(
            &self.estate.path(&format!("board/{}/take-down", text(id))),
            &json!({ "only_files": false }),
        )
    }

    /// Undoes the take-down that a mark tells of.
    fn undo(&self, person: &Person<'_>, mark: &Value) -> Answer {
        person
            .request("POST", &self.estate.path(&format!("take-downs/{}/undo", text(&mark["id"]))))
            .send()
    }

    fn public(&self, rest: &str) -> Answer {
        self.estate.server.get(&self.estate.public(rest))
    }

    fn entry(&self, id: &Value) -> Value {
        self.public(&format!("board/{}", text(id))).ok(200)
    }

    fn newest_entry(&self) -> Value {
        self.entry(&self.public("board").ok(200)["items"][0]["id"])
    }

    /// The paths of the copies, newest first.
    fn list_copies(&self) -> Vec<String> {
        let listed = self.supervisor.get(&self.estate.path("take-downs")).ok(200);
        listed["items"]
            .as_array()
            .unwrap()
            .iter()
            .map(|item| self.estate.path(&format!("take-downs/{}", text(&item["id"]))))
            .collect()
    }

    fn read_audit(&self) -> String {
        self.estate.chair.get(&self.estate.path("audit?limit=200")).text
    }

    /// Publishes a list, and returns `lists/ID` and the id.
    fn publish(&self, list: &Value) -> (String, String) {
        let list = self.estate.draft(list);
        let id = text(&self.estate.step(&list, "publish").ok(200)["id"]).to_owned();
        (list, id)
    }

    /// Closes a survey that one owner has answered.
    fn close_survey(&self, list: &str) {
        let line = self.estate.line(list, "3", 101, &json!({ "answers": [0] }));
        self.estate.enter(&self.estate.chair, list, &line).ok(200);
        self.estate.step(list, "close").ok(200);
    }

    fn wait_days(&mut self, days: u32) {
        self.estate.wait_days(days);
        wait_days(self.estate.server, &mut self.supervisor, 0);
    }
}

fn a_supervisor_reads_an_entry_that_was_taken_down_for_three_years_and_during_a_hold(
    server: &Server,
) {
    let mut scene = Scene::new(server);
    let file = scene.attach("合同");
    let entry = scene
        .post(&json!({
            "kind": "contract",
            "title": "司马的合同",
            "text": ACCUSATION,
            "annexes": [file]
        }))
        .ok(201);
    let request = json!({
        "subject": "entry",
        "id": entry["id"],
        "ground": "personal_data",
        "reason": "司马本人要求"
    });
    assert_eq!(scene.take_down(&scene.estate.chair, &request).ok(200)["still_named"], json!([]));
    scene.take_entry_down(&entry["id"]).ok(200);

    let shown = scene.entry(&entry["id"]);
    let mark = &shown["taken_down"];
    assert_eq!(
        json!([mark["by"], mark["scope"], mark["ground"]]),
        json!(["chair", "text", "personal_data"])
    );
    for place in [shown.to_string(), scene.public("board").text, scene.read_audit()] {
        nowhere("what the staff and the public see", &place, &HIDDEN);
    }
    nowhere("the database", &server.stolen().unwrap_or_default(), &[("reason", "本人要求")]);
    let [copy] = <[String; 1]>::try_from(scene.list_copies()).unwrap();
    let kept_file = format!("{copy}/annexes/{}", text(&file["sha256"]));
    for person in [&scene.estate.chair, &scene.operator] {
        person.get(&copy).problem(403, "forbidden");
        person
            .get(&scene.estate.path(&format!("annexes/{}", text(&file["sha256"]))))
            .problem(404, "not_found");
    }
    let original = scene.supervisor.get(&copy).ok(200);
    assert!(
        text(&original["text"]).contains(ACCUSATION) && original["reason"] == "司马本人要求",
        "{original}"
    );
    assert_eq!(
        Digest::of(text(&original["frozen"]).as_bytes()).to_string(),
        text(&entry["digest"])
    );
    assert_eq!(scene.read_audit().matches("\"looked.taken_down\"").count(), 1);

    let hold = scene.estate.path("retention/hold");
    scene.wait_days(3 * 365 - 5);
    // Placing and lifting a hold both run the erasure that is due.
    scene.supervisor.post(&hold, &json!({ "reason": "业主已起诉" })).ok(204);
    scene.wait_days(100);
    scene.supervisor.request("DELETE", &hold).send().ok(204);
    assert_eq!(scene.supervisor.get(&kept_file).bytes, pdf("合同"));
    scene.wait_days(32);
    wait_for("the copy is erased", || scene.supervisor.get(&copy).status == 410);
    scene.undo(&scene.supervisor, mark).problem(410, "erased");
    let mut expected = merge(mark.clone(), &json!({ "undoable_by": [] }));
    expected.as_object_mut().unwrap().remove("staff_undo_until");
    assert_eq!(scene.entry(&entry["id"])["taken_down"], expected);
    assert!(scene.read_audit().contains("annex\""), "the file is erased with it");
}

fn accounts_stay_public_and_in_the_chain_whatever_is_done_to_their_entry(server: &Server) {
    let scene = Scene::new(server);
    let file = scene.attach("明细");
    let accounts = |from: &str, until: &str, balance: u64| {
        json!({ "kind": "accounts", "title": "公共收益", "period": {
            "from": from,
            "until": until
        }, "annexes": [file],
            "accounts": { "opening": balance, "income": 0, "spent": 0, "closing": balance } })
    };
    let whole = 50_000_000;
    let rest = 10_000_000;
    let spring = scene.post(&accounts("2025-01-01", "2025-03-31", whole)).ok(201);
    scene.take_entry_down(&spring["id"]).ok(200);
    let refused = scene.post(&accounts("2025-04-01", "2025-06-30", rest));
    assert_eq!(refused.problem(422, "field_invalid")["errors"][0]["pointer"], "/accounts/opening");
    assert_eq!(scene.entry(&spring["id"])["remainder"]["accounts"]["closing"], whole);
    let last_accounts = || {
        server.get(scene.estate.public("").trim_end_matches('/')).ok(200)["last_accounts"].clone()
    };
    assert_eq!(
        json!([last_accounts()["accounts"]["closing"], last_accounts()["changed"]]),
        json!([whole, false])
    );

    // Corrections can change the figures, but a second one does not bury the first figures.
    let mut newest = spring;
    for _ in 0..2 {
        let correction =
            merge(accounts("2025-04-01", "2025-06-30", rest), &json!({ "corrects": newest["id"] }));
        newest = scene.post(&correction).ok(201);
        assert_eq!(scene.entry(&newest["id"])["first_figures"]["accounts"]["closing"], whole);
    }
    assert_eq!(last_accounts()["changed"], true);
    assert!(
        scene
            .public(&format!("board/{}/print", text(&newest["id"])))
            .text
            .contains("期末余额 500,000.00 元")
    );

    // A correction that shortens the period before does not hide that the balances differ.
    let autumn = scene.post(&accounts("2025-07-01", "2025-09-30", rest)).ok(201);
    scene
        .post(&merge(
            accounts("2025-04-01", "2025-06-29", whole),
            &json!({ "corrects": newest["id"] }),
        ))
        .ok(201);
    assert_eq!(scene.entry(&autumn["id"])["content"]["previous_closing"], whole);
    let done = scene
        .take_down(&scene.estate.chair, &json!({ "subject": "entry", "id": autumn["id"] }))
        .ok(200);
    assert_eq!(done["still_named"], json!([file]));
    assert_eq!(scene.entry(&autumn["id"])["remainder"]["previous_closing"], whole);
}

fn survey(title: &str) -> Value {
    json!({
        "purpose": "opinion",
        "title": title,
        "questions": [{ "text": title, "options": [title, "都不要"] }]
    })
}

fn a_result_is_neither_taken_down_nor_corrected_nor_imitated(server: &Server) {
    let scene = Scene::new(server);
    scene.close_survey(&scene.publish(&survey("先修电梯")).0);
    let result = scene.newest_entry();
    scene.take_entry_down(&result["id"]).problem(409, "result_stays");
    scene
        .take_down(&scene.supervisor, &json!({ "subject": "entry", "id": result["id"] }))
        .problem(409, "result_stays");
    let imitation = json!({
        "kind": result["kind"],
        "title": result["content"]["title"],
        "text": "全体同意。"
    });
    scene
        .post(&merge(imitation.clone(), &json!({ "corrects": result["id"] })))
        .problem(409, "result_stays");
    assert_eq!(scene.entry(&result["id"]), result);

    let typed = scene.post(&imitation).ok(201);
    let lines = scene.public("board").ok(200)["items"].clone();
    let marks = [0, 1].map(|index| json!([lines[index]["origin"], lines[index]["typed_result"]]));
    assert_eq!(json!(marks), json!([["typed", true], ["result", false]]));
    let warns = |entry: &Value| {
        scene
            .public(&format!("board/{}/print", text(&entry["id"])))
            .text
            .contains("不是本系统计票的结果")
    };
    assert_eq!([warns(&typed), warns(&result)], [true, false]);
}

fn the_notice_that_the_estates_place_has_changed_stays(server: &Server) {
    let scene = Scene::new(server);
    let chair = &scene.estate.chair;
    let path = scene.estate.path("");
    let path = path.trim_end_matches('/');
    chair
        .put(
            path,
            &chair.get(path).etag(),
            &json!({ "name": "湖光小区", "address": "湖光路1号", "rules": "beijing" }),
        )
        .ok(200);
    scene.take_entry_down(&scene.newest_entry()["id"]).problem(409, "result_stays");
}

fn a_meetings_votes_stay_and_the_committee_cannot_hide_who_is_on_it(server: &Server) {
    let scene = Scene::new(server);
    let chair = &scene.estate.chair;
    let members = ["赵一", "钱二", "孙三", "李四", "周五"].map(|name| json!({ "name": name }));
    let term = json!({
        "starts_on": terms::day(server, -30),
        "ends_on": terms::day(server, 900),
        "seats": 5,
        "members": members
    });
    chair.post(&scene.estate.path("terms"), &term).ok(201);
    let notice = scene.newest_entry();
    let correct = |entry: &Value| {
        scene.post(&json!({
            "kind": "committee",
            "title": "更正",
            "text": "作废。",
            "corrects": entry["id"]
        }))
    };
    correct(&notice).problem(409, "result_stays");
    scene.take_entry_down(&notice["id"]).problem(403, "take_down_needs_supervisor");
    scene.take_down(&scene.supervisor, &json!({ "subject": "entry", "id": notice["id"] })).ok(200);
    assert_eq!(scene.entry(&notice["id"])["taken_down"]["by"], "supervisor");

    let meeting = chair
        .post(&scene.estate.path("meetings"), &meetings::plan(&json!(terms::day(server, 0))))
        .ok(201);
    let meeting = scene.estate.path(&format!("meetings/{}", text(&meeting["id"])));
    meetings::record(chair, &meeting, 5, &[1]).ok(200);
    meetings::step(chair, &meeting, "notice").ok(200);
    let resolutions = scene.newest_entry();
    assert_eq!(correct(&resolutions).ok(201)["typed_result"], true);
    let left = scene.take_entry_down(&resolutions["id"]).ok(200);
    assert_eq!(left["remainder"]["title"], resolutions["content"]["title"]);
    assert!(
        text(&left["remainder"]["text"]).contains("第 1 项：1 人同意，不足 3 人，未通过"),
        "{left}"
    );
    nowhere("the entry", &left.to_string(), &[("resolution", "门禁"), ("member", "赵一")]);
}

fn taking_down_a_list_hides_its_text_and_keeps_its_totals(server: &Server) {
    let scene = Scene::new(server);
    let file = scene.attach("方案");
    let chair = &scene.estate.chair;
    let (list, id) = scene
        .publish(&merge(survey("司马该不该走"), &json!({ "text": ACCUSATION, "annexes": [file] })));
    let take_down = |person, scope: &str| {
        scene.take_down(person, &json!({ "subject": "list", "id": id, "scope": scope }))
    };
    let annex = format!("{list}/annexes/{}", text(&file["sha256"]));
    assert_eq!(scene.public(&annex).status, 200);
    take_down(chair, "files").ok(200);
    assert_eq!(
        (scene.public(&annex).status, text(&scene.public(&list).ok(200)["text"])),
        (404, ACCUSATION)
    );
    take_down(chair, "text").ok(200);
    nowhere("the list", &scene.public(&list).text, &HIDDEN[1..]);

    scene.close_survey(&list);
    let totals = scene.public(&list).ok(200)["totals"].clone();
    let result = scene.newest_entry();
    assert!(
        text(&result["content"]["text"]).contains("正文在公布以后由小区工作人员（负责人）撤下"),
        "{result}"
    );
    take_down(chair, "everything").problem(403, "take_down_needs_supervisor");
    take_down(&scene.operator, "everything").ok(200);
    let shown = scene.public(&list).ok(200);
    let entry = format!("board/{}", text(&result["id"]));
    assert_eq!((&shown["totals"], text(&shown["taken_down"]["by"])), (&totals, "operator"));
    assert!(
        text(&scene.entry(&result["id"])["remainder"]["text"])
            .contains("“选项 1” 1 人、58.10 平方米")
    );
    for place in ["lists", "board", &entry, &format!("{entry}/frozen"), &format!("{entry}/print")] {
        nowhere(place, &scene.public(place).text, &HIDDEN);
    }
    let copies = scene.list_copies();
    let first = copies
        .iter()
        .find(|copy| scene.supervisor.get(copy).ok(200)["annexes"] == json!([file]))
        .unwrap();
    assert!(scene.supervisor.get(first).text.contains(ACCUSATION));
    assert_eq!(
        scene.supervisor.get(&format!("{first}/annexes/{}", text(&file["sha256"]))).bytes,
        pdf("方案")
    );

    // Each step is undone by itself, and the result comes back with the title.
    scene
        .undo(&scene.operator, &scene.entry(&result["id"])["taken_down"])
        .problem(409, "take_down_stays");
    let undo_newest =
        |person| scene.undo(person, &scene.public(&list).ok(200)["taken_down"]).ok(204);
    undo_newest(&scene.operator);
    assert_eq!(scene.entry(&result["id"])["content"], result["content"]);
    nowhere("the list", &scene.public(&list).text, &HIDDEN[1..]);
    undo_newest(chair);
    assert_eq!(
        (scene.public(&annex).status, text(&scene.public(&list).ok(200)["text"])),
        (404, ACCUSATION)
    );
    undo_newest(chair);
    assert_eq!(scene.public(&annex).status, 200);
}

fn a_published_comment_is_taken_down_after_its_author_is_erased(server: &Server) {
    // One with a phone number would not be published.
    let accusation = "司马贪了钱";
    let mut scene = Scene::new(server);
    let (list, id) = scene
        .publish(&json!({ "purpose": "comments", "title": "管理规约", "text": "第一条 不养犬" }));
    scene
        .estate
        .answer(
            &list,
            &scene.estate.pass("3", 201, 201),
            &json!({ "comment": { "text": accusation } }),
        )
        .ok(200);
    let answer = scene.estate.path(&format!("{list}/comments/1/answer"));
    let comments = format!("{list}/comments");
    for reason in ["马上就改", "与草案无关"] {
        scene.estate.chair.post(&answer, &json!({ "adopted": false, "reason": reason })).ok(200);
    }
    assert_eq!(scene.public(&comments).ok(200)["items"][0]["taken_down"]["scope"], "replaced");
    assert!(scene.supervisor.get(&scene.list_copies()[0]).text.contains("马上就改"));

    scene.wait_days(10);
    wait_for("the list closes", || scene.public(&list).ok(200)["state"] == "closed");
    scene.wait_days(3 * 366);
    wait_for("the erasure is announced", || {
        scene.estate.chair.get(&scene.estate.path("retention")).text.contains("\"list\"")
    });
    scene.wait_days(31);
    wait_for("the list is erased", || {
        scene.estate.chair.get(&scene.estate.path(&format!("{list}/lines"))).status == 410
    });
    assert!(scene.public(&comments).text.contains(accusation));
    scene
        .take_down(&scene.estate.chair, &json!({ "subject": "comment", "id": id, "number": 2 }))
        .problem(404, "not_found");
    scene
        .take_down(
            &scene.estate.chair,
            &json!({ "subject": "comment", "id": id, "number": 1, "ground": "abuse" }),
        )
        .ok(200);
    let shown = scene.public(&comments).ok(200)["items"][0].clone();
    assert_eq!(
        json!([shown["answer"]["adopted"], shown["taken_down"]["ground"]]),
        json!([false, "abuse"])
    );
    nowhere("the comment", &shown.to_string(), &HIDDEN);
    assert!(scene.supervisor.get(&scene.list_copies()[0]).text.contains(accusation));
    scene.undo(&scene.estate.chair, &shown["taken_down"]).ok(204);
    let back = scene.public(&comments).text;
    assert!(back.contains(accusation) && back.contains("与草案无关"), "{back}");
}

fn a_petitions_text_is_taken_down_without_the_committee(server: &Server) {
    let scene = Scene::new(server);
    let owner =
        json!({ "unit": { "building": "3", "stair": "1", "room": "101" }, "name": name_of(101) });
    let request = json!({ "kind": "meeting", "text": ACCUSATION, "owner": owner });
    let body =
        with_code(server, &scene.estate.public("petition-code"), &owner, &phone_of(101), request);
    let id = server.post(&scene.estate.public("petitions"), &body).ok(201)["id"].clone();
    let petition = format!("petitions/{}", text(&id));
    // A member who is a supervisor too counts as a member.
    let both = scene.operator.brings(&scene.estate.community, "member");
    let invitation = scene.operator.invites(&scene.estate.community, "supervisor");
    assert!(both.post("/api/v1/invitations/join", &json!({ "secret": invitation })).status < 300);
    let audit = scene.read_audit();

    for person in [&scene.estate.chair, &both] {
        for id in [&id, &json!("none")] {
            scene
                .take_down(person, &json!({ "subject": "petition", "id": id }))
                .problem(403, "take_down_needs_supervisor");
        }
        scene.take_down(person, &json!({ "subject": "list", "id": id })).problem(404, "not_found");
    }
    assert!(scene.public(&petition).text.contains(ACCUSATION));
    scene
        .take_down(&scene.operator, &json!({ "subject": "petition", "id": id, "ground": "abuse" }))
        .ok(200);
    let shown = scene.public(&petition).ok(200);
    assert_eq!(
        json!([shown["state"], shown["signers"], shown["taken_down"]["by"]]),
        json!(["open", 1, "operator"])
    );
    nowhere("the petition", &shown.to_string(), &HIDDEN);

    let copy = scene.list_copies().remove(0);
    let original = scene.supervisor.get(&copy).ok(200);
    assert_eq!(
        (text(&original["text"]), original["readers"].as_array().unwrap().len()),
        (ACCUSATION, 1)
    );
    assert_eq!(both.get(&scene.estate.path("take-downs")).ok(200)["items"], json!([]));
    both.get(&copy).problem(404, "not_found");
    for person in [&both, &scene.supervisor] {
        scene.undo(person, &shown["taken_down"]).problem(403, "undo_not_allowed");
    }
    scene.undo(&scene.operator, &shown["taken_down"]).ok(204);
    assert!(scene.public(&petition).text.contains(ACCUSATION));
    assert_eq!(scene.read_audit(), audit);
}

fn an_issue_keeps_its_first_date_and_its_earlier_words(server: &Server) {
    let mut scene = Scene::new(server);
    let issue = Raised::new(server, &scene.estate.community, &leak());
    let first = assign(&scene.estate.chair, &issue, "owners_committee").ok(200);
    assert!(first.get("first_due").is_none() && first.get("summary_replaced").is_none(), "{first}");
    scene.wait_days(12);
    let chair = &scene.estate.chair;
    for due in ["2098-01-01", "2099-01-01"] {
        let moved = json!({ "summary": "小事一桩", "party": "owners_committee", "due": due });
        chair
            .put(&format!("{}/assignment", issue.path), &chair.get(&issue.path).etag(), &moved)
            .ok(200);
    }
    chair.post(&format!("{}/replies", issue.path), &json!({ "text": "保证月底修好" })).ok(200);
    chair.request("DELETE", &format!("{}/replies/1", issue.path)).send().ok(204);

    let shown = server.get(&issue.public).ok(200);
    assert_eq!((&shown["first_due"], text(&shown["due"])), (&first["due"], "2099-01-01"));
    assert_eq!(
        json!([shown["summary_replaced"]["by"], shown["replies"][0]["taken_down"]["by"]]),
        json!(["chair", "chair"])
    );
    let mut kept: Vec<String> = scene
        .list_copies()
        .iter()
        .map(|copy| text(&scene.supervisor.get(copy).ok(200)["text"]).to_owned())
        .collect();
    kept.sort();
    assert_eq!(kept, ["8 栋屋顶漏水", "保证月底修好"]);
    assert_eq!(
        json!([shown["overdue"], shown["past_first_due"], first["past_first_due"]]),
        json!([false, true, false])
    );

    scene.undo(chair, &shown["summary_replaced"]).problem(409, "take_down_stays");
    scene.undo(chair, &shown["replies"][0]["taken_down"]).ok(204);
    assert_eq!(server.get(&issue.public).ok(200)["replies"][0]["text"], "保证月底修好");
}

fn the_preview_of_an_entry_points_out_phone_numbers(server: &Server) {
    let estate = Estate::new(server);
    let find_numbers = |words: &str| {
        estate.chair.post(&estate.path("board/preview"), &json!({ "text": words })).ok(200)
    };
    assert_eq!(find_numbers(ACCUSATION)["numbers"], json!(["13904319876"]));
    assert_eq!(find_numbers("2027年1月16日清理楼道，预算 450000 元。")["numbers"], json!([]));
}

fn a_mistaken_take_down_is_undone_in_sight_of_the_owners(server: &Server) {
    let mut scene = Scene::new(server);
    let file = scene.attach("明细");
    let chair = &scene.estate.chair;
    let posted = scene
        .post(&json!({
            "kind": "notice",
            "title": "清理楼道",
            "text": "周六清理。",
            "annexes": [file]
        }))
        .ok(201);
    let id = &posted["id"];
    let path = format!("board/{}", text(&posted["id"]));
    let annex = format!("{path}/annexes/{}", text(&file["sha256"]));
    scene.take_down(chair, &json!({ "subject": "entry", "id": id, "scope": "files" })).ok(200);
    let of_files = scene.entry(id)["taken_down"].take();
    let of_text = scene.take_entry_down(id).ok(200)["taken_down"].take();
    scene.undo(chair, &of_files).problem(409, "take_down_stays");
    scene.undo(&scene.operator, &of_text).problem(403, "undo_not_allowed");

    // A second click does not go on to the files.
    for _ in 0..2 {
        scene.undo(chair, &of_text).ok(204);
    }
    let shown = scene.entry(id);
    let mark = &shown["taken_down"];
    assert_eq!(
        json!([shown["state"], mark["undone"], mark["put_back"]["by"]]),
        json!(["files_taken_down", false, "chair"])
    );
    assert_eq!(scene.public(&annex).status, 404);
    assert_eq!(
        Digest::of(&scene.public(&format!("{path}/frozen")).bytes).to_string(),
        text(&posted["digest"])
    );
    assert_eq!(scene.read_audit().matches("\"text.put_back\"").count(), 1);

    scene.wait_days(8);
    let chair = &scene.estate.chair;
    scene.undo(chair, &of_files).problem(403, "undo_not_allowed");
    scene.undo(&scene.supervisor, &of_files).ok(204);
    let shown = scene.entry(id);
    assert_eq!(
        (&shown["content"], &shown["taken_down"]["undone"]),
        (&posted["content"], &json!(true))
    );
    assert_eq!(scene.public(&annex).bytes, pdf("明细"));
    assert_eq!(scene.public("board").ok(200)["items"][0]["title"], "清理楼道");

    scene.take_down(&scene.supervisor, &json!({ "subject": "entry", "id": id })).ok(200);
    scene.undo(chair, &scene.entry(id)["taken_down"]).problem(403, "undo_not_allowed");
}

fn whoever_can_undo_a_take_down_is_told_so_and_reads_the_text_first(server: &Server) {
    let mut scene = Scene::new(server);
    let file = scene.attach("明细");
    let chair = &scene.estate.chair;
    let posted = scene
        .post(&json!({
            "kind": "notice",
            "title": "清理楼道",
            "text": ACCUSATION,
            "annexes": [file]
        }))
        .ok(201);
    let list_rows = |scene: &Scene<'_>| {
        let items = scene.supervisor.get(&scene.estate.path("take-downs")).ok(200)["items"].take();
        let summarize =
            |item: &Value| json!([item["number"], item["title"], item["mark"]["undoable_by"]]);
        items.as_array().unwrap().iter().map(summarize).collect::<Vec<_>>()
    };
    let everybody = json!(["chair", "member", "supervisor"]);
    scene
        .take_down(chair, &json!({ "subject": "entry", "id": posted["id"], "scope": "files" }))
        .ok(200);
    assert_eq!(list_rows(&scene), [json!([1, "清理楼道", everybody])]);
    let mark = scene.take_entry_down(&posted["id"]).ok(200)["taken_down"].take();
    assert_eq!(mark["undoable_by"], everybody);
    let [taken_at, until] = ["at", "staff_undo_until"]
        .map(|field| crate::voting::polls::time(mark[field].as_str().unwrap()));
    assert_eq!(until - taken_at, 7 * crate::voting::polls::DAY);
    // The list is read without a trace, so it gives away no title that is down.
    assert_eq!(list_rows(&scene), [json!([1, "", everybody]), json!([1, "", []])]);

    let copy = scene.estate.path(&format!("take-downs/{}", text(&mark["id"])));
    let text_path = format!("{copy}/text");
    assert!(text(&chair.get(&text_path).ok(200)["text"]).contains(ACCUSATION));
    scene.operator.get(&text_path).problem(403, "undo_not_allowed");
    assert_eq!(scene.read_audit().matches("\"looked.taken_down\"").count(), 1);
    assert_eq!(scene.supervisor.get(&copy).ok(200)["readers"].as_array().unwrap().len(), 2);

    scene.wait_days(8);
    assert_eq!(scene.entry(&posted["id"])["taken_down"]["undoable_by"], json!(["supervisor"]));
    scene.estate.chair.get(&text_path).problem(403, "undo_not_allowed");
    scene.undo(&scene.supervisor, &mark).ok(204);
    scene.supervisor.get(&text_path).problem(409, "take_down_stays");
}

stories!(
    whoever_can_undo_a_take_down_is_told_so_and_reads_the_text_first,
    the_preview_of_an_entry_points_out_phone_numbers,
    a_mistaken_take_down_is_undone_in_sight_of_the_owners,
    a_supervisor_reads_an_entry_that_was_taken_down_for_three_years_and_during_a_hold,
    accounts_stay_public_and_in_the_chain_whatever_is_done_to_their_entry,
    a_result_is_neither_taken_down_nor_corrected_nor_imitated,
    a_meetings_votes_stay_and_the_committee_cannot_hide_who_is_on_it,
    the_notice_that_the_estates_place_has_changed_stays,
    taking_down_a_list_hides_its_text_and_keeps_its_totals,
    a_published_comment_is_taken_down_after_its_author_is_erased,
    a_petitions_text_is_taken_down_without_the_committee,
    an_issue_keeps_its_first_date_and_its_earlier_words,
);
