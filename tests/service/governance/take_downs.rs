//! Tests of taking down public text, covering what is hidden, what stays public and who can read
//! the original.

use yepiao::crypto::hash::Digest;

use crate::builders::consultations::{name_of, phone_of};
use crate::builders::drafts::DAY;
use crate::builders::issues::assign;
use crate::builders::terms::term_body;
use crate::builders::{
    ListCommunity, Raised, attach, leak, meetings, pdf, terms, wait_days, with_code,
};
use crate::prelude::*;
use crate::support::assertions::assert_not_leaked;
use crate::support::values::{merge, text};

const ACCUSATION: &str = "司马贪了钱，电话13904319876";
const HIDDEN: [(&str, &str); 2] = [("name", "司马"), ("phone", "13904319876")];

/// A community with an operator and a supervisor.
struct Moderators<'s> {
    community: ListCommunity<'s>,
    operator: Person<'s>,
    supervisor: Person<'s>,
}

impl<'s> Moderators<'s> {
    fn new(server: &'s Server) -> Self {
        let community = ListCommunity::new(server);
        let operator = server.operator();
        Self { supervisor: operator.add_staff(&community.id, "supervisor"), community, operator }
    }

    fn attach(&self, name: &str) -> Value {
        attach(
            &self.community.chair,
            self.community.path("").trim_end_matches('/'),
            name,
            &pdf(name),
        )
    }

    fn post(&self, entry: &Value) -> Answer {
        self.community.chair.post(&self.community.path("board"), entry)
    }

    fn take_down(&self, person: &Person<'_>, request: &Value) -> Answer {
        person.post(&self.community.path("take-downs"), request)
    }

    /// Takes an entry down as the chair, without a reason.
    fn take_entry_down(&self, id: &Value) -> Answer {
        self.take_down(&self.community.chair, &json!({ "subject": "entry", "id": id }))
    }

    /// Undoes the take-down that `mark` refers to.
    fn undo(&self, person: &Person<'_>, mark: &Value) -> Answer {
        person
            .request(
                "POST",
                &self.community.path(&format!("take-downs/{}/undo", text(&mark["id"]))),
            )
            .send()
    }

    fn public(&self, rest: &str) -> Answer {
        self.community.server.get(&self.community.public(rest))
    }

    fn entry(&self, id: &Value) -> Value {
        self.public(&format!("board/{}", text(id))).ok(200)
    }

    fn newest_entry(&self) -> Value {
        self.entry(&self.public("board").ok(200)["items"][0]["id"])
    }

    /// Returns the paths of the retained copies of removed text, newest first.
    fn list_copies(&self) -> Vec<String> {
        let listed = self.supervisor.get(&self.community.path("take-downs")).ok(200);
        listed["items"]
            .as_array()
            .unwrap()
            .iter()
            .map(|item| self.community.path(&format!("take-downs/{}", text(&item["id"]))))
            .collect()
    }

    fn read_audit(&self) -> String {
        self.community.chair.get(&self.community.path("audit?limit=200")).text
    }

    /// Publishes a list, and returns `lists/ID` and the id.
    fn publish(&self, list: &Value) -> (String, String) {
        let list = self.community.draft(list);
        let id = text(&self.community.step(&list, "publish").ok(200)["id"]).to_owned();
        (list, id)
    }

    /// Closes a survey that one owner has answered.
    fn close_survey(&self, list: &str) {
        let line = self.community.line(list, "3", 101, &json!({ "answers": [0] }));
        self.community.enter(&self.community.chair, list, &line).ok(200);
        self.community.step(list, "close").ok(200);
    }

    fn wait_days(&mut self, days: u32) {
        self.community.wait_days(days);
        wait_days(self.community.server, &mut self.supervisor, 0);
    }
}

fn supervisors_can_read_a_removed_entry_for_three_years_and_during_a_hold(server: &Server) {
    let mut fixture = Moderators::new(server);
    let file = fixture.attach("合同");
    let entry = fixture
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
    assert_eq!(
        fixture.take_down(&fixture.community.chair, &request).ok(200)["still_named"],
        json!([])
    );
    fixture.take_entry_down(&entry["id"]).ok(200);

    let shown = fixture.entry(&entry["id"]);
    let mark = &shown["taken_down"];
    assert_eq!(
        json!([mark["by"], mark["scope"], mark["ground"]]),
        json!(["chair", "text", "personal_data"])
    );
    for place in [shown.to_string(), fixture.public("board").text, fixture.read_audit()] {
        assert_not_leaked("what the staff and the public see", &place, &HIDDEN);
    }
    assert_not_leaked(
        "the database",
        &server.raw_database().unwrap_or_default(),
        &[("reason", "本人要求")],
    );

    let [copy] = <[String; 1]>::try_from(fixture.list_copies()).unwrap();
    let kept_file = format!("{copy}/annexes/{}", text(&file["sha256"]));
    for person in [&fixture.community.chair, &fixture.operator] {
        person.get(&copy).problem(403, "forbidden");
        person
            .get(&fixture.community.path(&format!("annexes/{}", text(&file["sha256"]))))
            .problem(404, "not_found");
    }

    let original = fixture.supervisor.get(&copy).ok(200);
    assert!(
        text(&original["text"]).contains(ACCUSATION) && original["reason"] == "司马本人要求",
        "{original}"
    );
    assert_eq!(
        Digest::of(text(&original["frozen"]).as_bytes()).to_string(),
        text(&entry["digest"])
    );
    assert_eq!(fixture.read_audit().matches("\"looked.taken_down\"").count(), 1);

    let hold = fixture.community.path("retention/hold");
    fixture.wait_days(3 * 365 - 5);
    // Placing or lifting a hold runs any erasure that is due.
    fixture.supervisor.post(&hold, &json!({ "reason": "业主已起诉" })).ok(204);
    fixture.wait_days(100);
    fixture.supervisor.request("DELETE", &hold).send().ok(204);
    assert_eq!(fixture.supervisor.get(&kept_file).bytes, pdf("合同"));

    fixture.wait_days(32);
    wait_for("the copy is erased", || fixture.supervisor.get(&copy).status == 410);
    fixture.undo(&fixture.supervisor, mark).problem(410, "erased");
    let mut expected = merge(mark.clone(), &json!({ "undoable_by": [] }));
    expected.as_object_mut().unwrap().remove("staff_undo_until");
    assert_eq!(fixture.entry(&entry["id"])["taken_down"], expected);
    assert!(fixture.read_audit().contains("annex\""), "the file is erased with it");
}

fn account_balances_stay_public_after_a_take_down_or_correction(server: &Server) {
    let fixture = Moderators::new(server);
    let file = fixture.attach("明细");
    let accounts = |from: &str, until: &str, balance: u64| {
        json!({ "kind": "accounts", "title": "公共收益", "period": {
            "from": from,
            "until": until
        }, "annexes": [file],
            "accounts": { "opening": balance, "income": 0, "spent": 0, "closing": balance } })
    };

    let whole = 50_000_000;
    let rest = 10_000_000;
    let spring = fixture.post(&accounts("2025-01-01", "2025-03-31", whole)).ok(201);
    fixture.take_entry_down(&spring["id"]).ok(200);
    let refused = fixture.post(&accounts("2025-04-01", "2025-06-30", rest));
    assert_eq!(refused.problem(422, "field_invalid")["errors"][0]["pointer"], "/accounts/opening");
    assert_eq!(fixture.entry(&spring["id"])["remainder"]["accounts"]["closing"], whole);

    let last_accounts = || {
        server.get(fixture.community.public("").trim_end_matches('/')).ok(200)["last_accounts"]
            .clone()
    };
    assert_eq!(
        json!([last_accounts()["accounts"]["closing"], last_accounts()["changed"]]),
        json!([whole, false])
    );

    // The original figures stay visible even after a second correction.
    let mut newest = spring;
    for _ in 0..2 {
        let correction =
            merge(accounts("2025-04-01", "2025-06-30", rest), &json!({ "corrects": newest["id"] }));
        newest = fixture.post(&correction).ok(201);
        assert_eq!(fixture.entry(&newest["id"])["first_figures"]["accounts"]["closing"], whole);
    }
    assert_eq!(last_accounts()["changed"], true);
    assert!(
        fixture
            .public(&format!("board/{}/print", text(&newest["id"])))
            .text
            .contains("期末余额 500,000.00 元")
    );

    // Shortening the previous period does not hide a mismatch between the balances.
    let autumn = fixture.post(&accounts("2025-07-01", "2025-09-30", rest)).ok(201);
    fixture
        .post(&merge(
            accounts("2025-04-01", "2025-06-29", whole),
            &json!({ "corrects": newest["id"] }),
        ))
        .ok(201);
    assert_eq!(fixture.entry(&autumn["id"])["content"]["previous_closing"], whole);

    let done = fixture
        .take_down(&fixture.community.chair, &json!({ "subject": "entry", "id": autumn["id"] }))
        .ok(200);
    assert_eq!(done["still_named"], json!([file]));
    assert_eq!(fixture.entry(&autumn["id"])["remainder"]["previous_closing"], whole);
}

fn survey(title: &str) -> Value {
    json!({
        "purpose": "opinion",
        "title": title,
        "questions": [{ "text": title, "options": [title, "都不要"] }]
    })
}

fn a_result_cannot_be_taken_down_corrected_or_imitated(server: &Server) {
    let fixture = Moderators::new(server);
    fixture.close_survey(&fixture.publish(&survey("先修电梯")).0);
    let result = fixture.newest_entry();
    fixture.take_entry_down(&result["id"]).problem(409, "result_stays");
    fixture
        .take_down(&fixture.supervisor, &json!({ "subject": "entry", "id": result["id"] }))
        .problem(409, "result_stays");

    let imitation = json!({
        "kind": result["kind"],
        "title": result["content"]["title"],
        "text": "全体同意。"
    });
    fixture
        .post(&merge(imitation.clone(), &json!({ "corrects": result["id"] })))
        .problem(409, "result_stays");
    assert_eq!(fixture.entry(&result["id"]), result);

    let typed = fixture.post(&imitation).ok(201);
    let lines = fixture.public("board").ok(200)["items"].clone();
    let marks = [0, 1].map(|index| json!([lines[index]["origin"], lines[index]["typed_result"]]));
    assert_eq!(json!(marks), json!([["typed", true], ["result", false]]));

    let warns = |entry: &Value| {
        fixture
            .public(&format!("board/{}/print", text(&entry["id"])))
            .text
            .contains("不是本系统计票的结果")
    };
    assert_eq!([warns(&typed), warns(&result)], [true, false]);
}

fn a_notice_of_a_jurisdiction_change_cannot_be_taken_down(server: &Server) {
    let fixture = Moderators::new(server);
    let chair = &fixture.community.chair;
    let path = fixture.community.path("");
    let path = path.trim_end_matches('/');
    chair
        .put(
            path,
            &chair.get(path).etag(),
            &json!({ "name": "湖光小区", "address": "湖光路1号", "rules": "beijing" }),
        )
        .ok(200);
    fixture.take_entry_down(&fixture.newest_entry()["id"]).problem(409, "result_stays");
}

fn a_committee_cannot_hide_its_membership_or_its_vote_counts(server: &Server) {
    let fixture = Moderators::new(server);
    let chair = &fixture.community.chair;
    let members = ["赵一", "钱二", "孙三", "李四", "周五"].map(|name| json!({ "name": name }));
    let term = term_body(server, -30..900, 5, &members);
    chair.post(&fixture.community.path("terms"), &term).ok(201);

    let notice = fixture.newest_entry();
    let correct = |entry: &Value| {
        fixture.post(&json!({
            "kind": "committee",
            "title": "更正",
            "text": "作废。",
            "corrects": entry["id"]
        }))
    };

    correct(&notice).problem(409, "result_stays");
    fixture.take_entry_down(&notice["id"]).problem(403, "take_down_needs_supervisor");
    fixture
        .take_down(&fixture.supervisor, &json!({ "subject": "entry", "id": notice["id"] }))
        .ok(200);
    assert_eq!(fixture.entry(&notice["id"])["taken_down"]["by"], "supervisor");

    let meeting = chair
        .post(&fixture.community.path("meetings"), &meetings::plan(&json!(terms::day(server, 0))))
        .ok(201);
    let meeting = fixture.community.path(&format!("meetings/{}", text(&meeting["id"])));
    meetings::record(chair, &meeting, 5, &[1]).ok(200);
    meetings::step(chair, &meeting, "notice").ok(200);

    let resolutions = fixture.newest_entry();
    assert_eq!(correct(&resolutions).ok(201)["typed_result"], true);
    fixture.take_entry_down(&resolutions["id"]).ok(200);
    let left = fixture.entry(&resolutions["id"]);
    assert_eq!(left["remainder"]["title"], resolutions["content"]["title"]);
    assert!(
        text(&left["remainder"]["text"]).contains("第 1 项：1 人同意，不足 3 人，未通过"),
        "{left}"
    );
    assert_not_leaked(
        "the entry",
        &left.to_string(),
        &[("resolution", "门禁"), ("member", "赵一")],
    );
}

fn taking_down_a_consultation_hides_its_text_and_keeps_its_totals(server: &Server) {
    let fixture = Moderators::new(server);
    let file = fixture.attach("方案");
    let chair = &fixture.community.chair;
    let (list, id) = fixture
        .publish(&merge(survey("司马该不该走"), &json!({ "text": ACCUSATION, "annexes": [file] })));
    let take_down = |person, scope: &str| {
        fixture.take_down(person, &json!({ "subject": "list", "id": id, "scope": scope }))
    };

    let annex = format!("{list}/annexes/{}", text(&file["sha256"]));
    assert_eq!(fixture.public(&annex).status, 200);
    take_down(chair, "files").ok(200);
    assert_eq!(
        (fixture.public(&annex).status, text(&fixture.public(&list).ok(200)["text"])),
        (404, ACCUSATION)
    );
    take_down(chair, "text").ok(200);
    assert_not_leaked("the list", &fixture.public(&list).text, &HIDDEN[1..]);

    fixture.close_survey(&list);
    let totals = fixture.public(&list).ok(200)["totals"].clone();
    let result = fixture.newest_entry();
    assert!(
        text(&result["content"]["text"]).contains("正文在公布以后由小区工作人员（负责人）撤下"),
        "{result}"
    );

    take_down(chair, "everything").problem(403, "take_down_needs_supervisor");
    take_down(&fixture.operator, "everything").ok(200);
    let shown = fixture.public(&list).ok(200);
    let entry = format!("board/{}", text(&result["id"]));
    assert_eq!((&shown["totals"], text(&shown["taken_down"]["by"])), (&totals, "operator"));
    assert!(
        text(&fixture.entry(&result["id"])["remainder"]["text"])
            .contains("“选项 1” 1 人、58.10 平方米")
    );
    for place in ["lists", "board", &entry, &format!("{entry}/frozen"), &format!("{entry}/print")] {
        assert_not_leaked(place, &fixture.public(place).text, &HIDDEN);
    }

    let copies = fixture.list_copies();
    let first = copies
        .iter()
        .find(|copy| fixture.supervisor.get(copy).ok(200)["annexes"] == json!([file]))
        .unwrap();
    assert!(fixture.supervisor.get(first).text.contains(ACCUSATION));
    assert_eq!(
        fixture.supervisor.get(&format!("{first}/annexes/{}", text(&file["sha256"]))).bytes,
        pdf("方案")
    );

    // Each take-down is undone separately. Restoring the title also restores the result.
    fixture
        .undo(&fixture.operator, &fixture.entry(&result["id"])["taken_down"])
        .problem(409, "take_down_stays");
    let undo_newest =
        |person| fixture.undo(person, &fixture.public(&list).ok(200)["taken_down"]).ok(204);
    undo_newest(&fixture.operator);
    assert_eq!(fixture.entry(&result["id"])["content"], result["content"]);
    assert_not_leaked("the list", &fixture.public(&list).text, &HIDDEN[1..]);

    undo_newest(chair);
    assert_eq!(
        (fixture.public(&annex).status, text(&fixture.public(&list).ok(200)["text"])),
        (404, ACCUSATION)
    );
    undo_newest(chair);
    assert_eq!(fixture.public(&annex).status, 200);
}

fn a_comment_can_be_taken_down_after_its_authors_data_is_erased(server: &Server) {
    // A comment containing a phone number would not be published.
    let accusation = "司马贪了钱";
    let mut fixture = Moderators::new(server);
    let (list, id) = fixture
        .publish(&json!({ "purpose": "comments", "title": "管理规约", "text": "第一条 不养犬" }));
    fixture
        .community
        .answer(
            &list,
            &fixture.community.pass("3", 201, 201),
            &json!({ "comment": { "text": accusation } }),
        )
        .ok(200);

    let answer = fixture.community.path(&format!("{list}/comments/1/answer"));
    let comments = format!("{list}/comments");
    for reason in ["马上就改", "与草案无关"] {
        fixture
            .community
            .chair
            .post(&answer, &json!({ "adopted": false, "reason": reason }))
            .ok(200);
    }
    assert_eq!(fixture.public(&comments).ok(200)["items"][0]["taken_down"]["scope"], "replaced");
    assert!(fixture.supervisor.get(&fixture.list_copies()[0]).text.contains("马上就改"));

    fixture.wait_days(10);
    wait_for("the list closes", || fixture.public(&list).ok(200)["state"] == "closed");
    fixture.wait_days(3 * 366);
    wait_for("the erasure is announced", || {
        fixture.community.chair.get(&fixture.community.path("retention")).text.contains("\"list\"")
    });
    fixture.wait_days(31);
    wait_for("the list is erased", || {
        fixture.community.chair.get(&fixture.community.path(&format!("{list}/lines"))).status == 410
    });
    assert!(fixture.public(&comments).text.contains(accusation));

    fixture
        .take_down(
            &fixture.community.chair,
            &json!({ "subject": "comment", "id": id, "number": 2 }),
        )
        .problem(404, "not_found");
    fixture
        .take_down(
            &fixture.community.chair,
            &json!({ "subject": "comment", "id": id, "number": 1, "ground": "abuse" }),
        )
        .ok(200);

    let shown = fixture.public(&comments).ok(200)["items"][0].clone();
    assert_eq!(
        json!([shown["answer"]["adopted"], shown["taken_down"]["ground"]]),
        json!([false, "abuse"])
    );
    assert_not_leaked("the comment", &shown.to_string(), &HIDDEN);
    assert!(fixture.supervisor.get(&fixture.list_copies()[0]).text.contains(accusation));

    fixture.undo(&fixture.community.chair, &shown["taken_down"]).ok(204);
    let back = fixture.public(&comments).text;
    assert!(back.contains(accusation) && back.contains("与草案无关"), "{back}");
}

fn taking_down_a_petition_does_not_involve_the_committee(server: &Server) {
    let fixture = Moderators::new(server);
    let owner =
        json!({ "unit": { "building": "3", "stair": "1", "room": "101" }, "name": name_of(101) });
    let request = json!({ "kind": "meeting", "text": ACCUSATION, "owner": owner });
    let body = with_code(
        server,
        &fixture.community.public("petition-code"),
        &owner,
        &phone_of(101),
        request,
    );
    let id = server.post(&fixture.community.public("petitions"), &body).ok(201)["id"].clone();
    let petition = format!("petitions/{}", text(&id));

    // A member who is a supervisor too counts as a member.
    let both = fixture.operator.add_staff(&fixture.community.id, "member");
    let invitation = fixture.operator.invite(&fixture.community.id, "supervisor");
    assert!(both.post("/api/v1/invitations/join", &json!({ "secret": invitation })).status < 300);
    let audit = fixture.read_audit();

    for person in [&fixture.community.chair, &both] {
        for id in [&id, &json!("none")] {
            fixture
                .take_down(person, &json!({ "subject": "petition", "id": id }))
                .problem(403, "take_down_needs_supervisor");
        }
        fixture
            .take_down(person, &json!({ "subject": "list", "id": id }))
            .problem(404, "not_found");
    }
    assert!(fixture.public(&petition).text.contains(ACCUSATION));

    fixture
        .take_down(
            &fixture.operator,
            &json!({ "subject": "petition", "id": id, "ground": "abuse" }),
        )
        .ok(200);
    let shown = fixture.public(&petition).ok(200);
    assert_eq!(
        json!([shown["state"], shown["signers"], shown["taken_down"]["by"]]),
        json!(["open", 1, "operator"])
    );
    assert_not_leaked("the petition", &shown.to_string(), &HIDDEN);

    let copy = fixture.list_copies().remove(0);
    let original = fixture.supervisor.get(&copy).ok(200);
    assert_eq!(
        (text(&original["text"]), original["readers"].as_array().unwrap().len()),
        (ACCUSATION, 1)
    );

    assert_eq!(both.get(&fixture.community.path("take-downs")).ok(200)["items"], json!([]));
    both.get(&copy).problem(404, "not_found");
    for person in [&both, &fixture.supervisor] {
        fixture.undo(person, &shown["taken_down"]).problem(403, "undo_not_allowed");
    }

    fixture.undo(&fixture.operator, &shown["taken_down"]).ok(204);
    assert!(fixture.public(&petition).text.contains(ACCUSATION));
    assert_eq!(fixture.read_audit(), audit);
}

fn an_issue_retains_its_original_due_date_and_earlier_text(server: &Server) {
    let mut fixture = Moderators::new(server);
    let issue = Raised::new(server, &fixture.community.id, &leak());
    let first = assign(&fixture.community.chair, &issue, "owners_committee").ok(200);
    assert!(first.get("first_due").is_none() && first.get("summary_replaced").is_none(), "{first}");

    fixture.wait_days(12);
    let chair = &fixture.community.chair;
    for due in ["2098-01-01", "2099-01-01"] {
        let moved = json!({ "summary": "小事一桩", "party": "owners_committee", "due": due });
        chair
            .put(&format!("{}/assignment", issue.path), &chair.get(&issue.path).etag(), &moved)
            .ok(200);
    }

    chair.post(&format!("{}/replies", issue.path), &json!({ "text": "保证月底修好" })).ok(200);
    issue.take_down_reply(chair, 1).ok(200);

    let shown = server.get(&issue.public).ok(200);
    assert_eq!((&shown["first_due"], text(&shown["due"])), (&first["due"], "2099-01-01"));
    assert_eq!(
        json!([shown["summary_replaced"]["by"], shown["replies"][0]["taken_down"]["by"]]),
        json!(["chair", "chair"])
    );

    let mut kept: Vec<String> = fixture
        .list_copies()
        .iter()
        .map(|copy| text(&fixture.supervisor.get(copy).ok(200)["text"]).to_owned())
        .collect();
    kept.sort();
    assert_eq!(kept, ["8 栋屋顶漏水", "保证月底修好"]);
    assert_eq!(
        json!([shown["overdue"], shown["past_first_due"], first["past_first_due"]]),
        json!([false, true, false])
    );

    fixture.undo(chair, &shown["summary_replaced"]).problem(409, "take_down_stays");
    fixture.undo(chair, &shown["replies"][0]["taken_down"]).ok(204);
    assert_eq!(server.get(&issue.public).ok(200)["replies"][0]["text"], "保证月底修好");
}

fn the_preview_of_an_entry_points_out_phone_numbers(server: &Server) {
    let community = ListCommunity::new(server);
    let find_numbers = |words: &str| {
        community.chair.post(&community.path("board/preview"), &json!({ "text": words })).ok(200)
    };
    assert_eq!(find_numbers(ACCUSATION)["numbers"], json!(["13904319876"]));
    assert_eq!(find_numbers("2027年1月16日清理楼道，预算 450000 元。")["numbers"], json!([]));
}

fn undoing_a_take_down_restores_the_entry_and_is_shown_publicly(server: &Server) {
    let mut fixture = Moderators::new(server);
    let file = fixture.attach("明细");
    let chair = &fixture.community.chair;
    let posted = fixture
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

    fixture.take_down(chair, &json!({ "subject": "entry", "id": id, "scope": "files" })).ok(200);
    let files_mark = fixture.entry(id)["taken_down"].take();
    fixture.take_entry_down(id).ok(200);
    let text_mark = fixture.entry(id)["taken_down"].take();
    fixture.undo(chair, &files_mark).problem(409, "take_down_stays");
    fixture.undo(&fixture.operator, &text_mark).problem(403, "undo_not_allowed");

    // Repeating the request does not also undo the take-down of the files.
    for _ in 0..2 {
        fixture.undo(chair, &text_mark).ok(204);
    }

    let shown = fixture.entry(id);
    let mark = &shown["taken_down"];
    assert_eq!(
        json!([shown["state"], mark["undone"], mark["put_back"]["by"]]),
        json!(["files_taken_down", false, "chair"])
    );
    assert_eq!(fixture.public(&annex).status, 404);
    assert_eq!(
        Digest::of(&fixture.public(&format!("{path}/frozen")).bytes).to_string(),
        text(&posted["digest"])
    );
    assert_eq!(fixture.read_audit().matches("\"text.put_back\"").count(), 1);

    fixture.wait_days(8);
    let chair = &fixture.community.chair;
    fixture.undo(chair, &files_mark).problem(403, "undo_not_allowed");
    fixture.undo(&fixture.supervisor, &files_mark).ok(204);
    let shown = fixture.entry(id);
    assert_eq!(
        (&shown["content"], &shown["taken_down"]["undone"]),
        (&posted["content"], &json!(true))
    );
    assert_eq!(fixture.public(&annex).bytes, pdf("明细"));
    assert_eq!(fixture.public("board").ok(200)["items"][0]["title"], "清理楼道");

    fixture.take_down(&fixture.supervisor, &json!({ "subject": "entry", "id": id })).ok(200);
    fixture.undo(chair, &fixture.entry(id)["taken_down"]).problem(403, "undo_not_allowed");
}

fn staff_who_can_undo_a_take_down_can_preview_the_removed_text(server: &Server) {
    let mut fixture = Moderators::new(server);
    let file = fixture.attach("明细");
    let chair = &fixture.community.chair;
    let posted = fixture
        .post(&json!({
            "kind": "notice",
            "title": "清理楼道",
            "text": ACCUSATION,
            "annexes": [file]
        }))
        .ok(201);

    let list_rows = |fixture: &Moderators<'_>| {
        let items =
            fixture.supervisor.get(&fixture.community.path("take-downs")).ok(200)["items"].take();
        let summarize =
            |item: &Value| json!([item["number"], item["title"], item["mark"]["undoable_by"]]);
        items.as_array().unwrap().iter().map(summarize).collect::<Vec<_>>()
    };

    let everybody = json!(["chair", "member", "supervisor"]);
    fixture
        .take_down(chair, &json!({ "subject": "entry", "id": posted["id"], "scope": "files" }))
        .ok(200);
    assert_eq!(list_rows(&fixture), [json!([1, "清理楼道", everybody])]);

    fixture.take_entry_down(&posted["id"]).ok(200);
    let mark = fixture.entry(&posted["id"])["taken_down"].take();
    assert_eq!(mark["undoable_by"], everybody);
    let [taken_at, until] = ["at", "staff_undo_until"]
        .map(|field| crate::builders::drafts::time(mark[field].as_str().unwrap()));
    assert_eq!(until - taken_at, 7 * DAY);

    // Reading the list is not logged, so it must not reveal a title that was taken down.
    assert_eq!(list_rows(&fixture), [json!([1, "", everybody]), json!([1, "", []])]);

    let copy = fixture.community.path(&format!("take-downs/{}", text(&mark["id"])));
    let text_path = format!("{copy}/text");
    assert!(text(&chair.get(&text_path).ok(200)["text"]).contains(ACCUSATION));
    fixture.operator.get(&text_path).problem(403, "undo_not_allowed");
    assert_eq!(fixture.read_audit().matches("\"looked.taken_down\"").count(), 1);
    assert_eq!(fixture.supervisor.get(&copy).ok(200)["readers"].as_array().unwrap().len(), 2);

    fixture.wait_days(8);
    assert_eq!(fixture.entry(&posted["id"])["taken_down"]["undoable_by"], json!(["supervisor"]));
    fixture.community.chair.get(&text_path).problem(403, "undo_not_allowed");
    fixture.undo(&fixture.supervisor, &mark).ok(204);
    fixture.supervisor.get(&text_path).problem(409, "take_down_stays");
}

fn an_entry_cannot_publish_an_id_number(server: &Server) {
    let community = ListCommunity::new(server);
    let post = |text: &str| {
        let entry = json!({ "kind": "notice", "title": "通知", "text": text });
        community.chair.post(&community.path("board"), &entry)
    };

    let mistyped = "990104196002010121";
    for number in ["990104196002010120", "990104 19600201 0120", "11010519491231002x", mistyped] {
        let refused =
            post(&format!("欠费业主，身份证{number}，请速交费。")).problem(422, "field_invalid");
        assert_eq!(refused["errors"][0]["code"], "id_number", "{number}");
    }

    post("身份证990104********0120。电话 13904319876，账号 220501378636000001。").ok(201);
    post("加装电梯施工许可证编号 990104202603150101").ok(201);
}

stories!(
    an_entry_cannot_publish_an_id_number,
    staff_who_can_undo_a_take_down_can_preview_the_removed_text,
    the_preview_of_an_entry_points_out_phone_numbers,
    undoing_a_take_down_restores_the_entry_and_is_shown_publicly,
    supervisors_can_read_a_removed_entry_for_three_years_and_during_a_hold,
    account_balances_stay_public_after_a_take_down_or_correction,
    a_result_cannot_be_taken_down_corrected_or_imitated,
    a_committee_cannot_hide_its_membership_or_its_vote_counts,
    a_notice_of_a_jurisdiction_change_cannot_be_taken_down,
    taking_down_a_consultation_hides_its_text_and_keeps_its_totals,
    a_comment_can_be_taken_down_after_its_authors_data_is_erased,
    taking_down_a_petition_does_not_involve_the_committee,
    an_issue_retains_its_original_due_date_and_earlier_text,
);
