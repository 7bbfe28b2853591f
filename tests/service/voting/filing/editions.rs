//! Tests which printouts have exact areas, and who gets them.

use yepiao::crypto::hash::Digest;
use yepiao::election::weight::SquareMetres;

use crate::builders::notices::{begun, filled};
use crate::builders::papers::{tally, weight};
use crate::builders::{BOARDS, Desk, agenda, read_sheet, request_freeze, roll};
use crate::prelude::*;
use crate::support::assertions::assert_contains;
use crate::support::exports::unzip;

const WITHHELD: &str = "不公布各选项的精确面积。有疑问的，可以请街道或钥匙保管人核对。";
const NOT_FOR_POSTING: &str = "【不得张贴】";

/// Counts a poll of twelve owners. Seven of ten paper ballots and one phone ballot are in favour.
/// Also returns the areas in favour, against and on paper.
fn count_poll(server: &Server) -> (Desk<'_>, [u64; 3]) {
    let (open, tellers) = Open::with_early_tellers(server, &roll(12), &agenda());
    let mut desk = Desk { server, open, tellers };
    desk.does(0, "", &json!({ "count": 10 })).ok(201);

    let on_paper: Vec<usize> = (0..10).collect();
    for voter in &on_paper {
        desk.votes(*voter);
    }
    desk.open.votes(&desk.tellers[0], 10, 0, 1);
    let [favour, against, by_phone] =
        [&on_paper[..7], &on_paper[7..], &[10]].map(|voters| desk.area(voters));
    let counted = tally([0, 10, 0, 0], &weight(7, favour), &weight(10, favour + against));

    desk.closes();
    desk.does(0, "boxes", &desk.box_opening()).ok(204);
    desk.count_and_decrypt(&counted);
    (desk, [favour + by_phone, against, favour + against])
}

fn only_the_summary_has_exact_areas_and_it_is_marked_not_for_posting(server: &Server) {
    let (desk, areas) = count_poll(server);
    desk.open.step("publish-result").ok(200);
    let open = &desk.open;

    let areas = areas.map(|area| SquareMetres(area).to_string());
    let [favour, against, on_paper] = areas.each_ref().map(String::as_str);
    assert_contains(&read_sheet(open, "summary"), &[favour, against, NOT_FOR_POSTING]);

    let count_sheet = open.poll.chair.get(&desk.path("sheet")).text;
    assert_contains(&count_sheet, &[on_paper, NOT_FOR_POSTING]);

    let (_, draft) = begun(&open.poll.chair, &open.poll.path, &json!({ "kind": "result" }));
    let notice = draft["parts"].to_string();
    let [poster, minutes, whereabouts] =
        ["poster", "minutes", "whereabouts"].map(|name| read_sheet(open, name));
    for text in [&notice, &poster, &minutes, &whereabouts] {
        let leaked = [favour, against, on_paper, NOT_FOR_POSTING].map(|area| text.contains(area));
        assert_eq!(leaked, [false; 4], "{text}");
    }

    for text in [&notice, &minutes] {
        assert_contains(text, &["同意 8 人、面积不少于", "㎡，都过半数，通过", WITHHELD]);
    }
    assert_contains(&minutes, &["其中纸质选票 10 人。"]);
    assert_contains(&poster, &["表决有效", "同意人数 72.72%", "面积过半数", WITHHELD]);
    assert!(!poster.contains("class=\"warnings\""), "{poster}");
}

fn members_and_tellers_get_neither_the_summary_nor_the_bundle(server: &Server) {
    let (desk, _) = count_poll(server);
    let chair = &desk.open.poll.chair;
    let member = chair.add_staff(&desk.open.poll.community, "member");
    let auditor = chair.add_staff(&desk.open.poll.community, "auditor");
    let scan = desk.upload_document(chair, "summary").ok(201);
    let scan = format!("documents/summary/{}", scan["id"].as_str().unwrap());

    for path in ["sheets/summary", "filing/bundle", "documents/summary", &scan] {
        let path = desk.poll_path(path);
        assert_eq!(chair.get(&path).status, 200, "{path}");
        member.get(&path).problem(403, "forbidden");
        desk.tellers[0].get(&path).problem(403, "forbidden");
    }
    assert_eq!(auditor.get(&desk.poll_path("sheets/summary")).status, 200);
    for path in ["filing", "sheets/minutes", "sheets/poster", "documents/minutes"] {
        assert_eq!(member.get(&desk.poll_path(path)).status, 200, "{path}");
    }
}

fn a_joint_upload_supplies_only_the_documents_that_it_names(server: &Server) {
    let (desk, _) = count_poll(server);
    let chair = &desk.open.poll.chair;
    let member = chair.add_staff(&desk.open.poll.community, "member");
    let list_missing = || {
        let filing = chair.get(&desk.poll_path("filing")).ok(200);
        [0, 1, 2].map(|line| filing["checklist"][line]["missing"] == true)
    };

    for folder in ["summary,minutes", "minutes,minutes", "minutes,", "minutes,answer"] {
        desk.upload_document(chair, folder).problem(404, "not_found");
    }
    let scan = desk.upload_document(chair, "minutes,summary").ok(201);
    let scan =
        desk.poll_path(&format!("documents/minutes,summary/{}", scan["id"].as_str().unwrap()));
    assert_eq!(list_missing(), [true, false, false]);
    member.get(&scan).problem(403, "forbidden");

    let files = unzip(chair.get(&desk.poll_path("filing/bundle")).bytes);
    let scans: Vec<_> = files.keys().filter(|name| name.starts_with("签字材料")).collect();
    assert_eq!(scans, ["签字材料/02+03-1.pdf"]);
    let cover = std::str::from_utf8(&files["00-备案材料清单.html"]).unwrap();
    assert_eq!(cover.matches("签字材料/02+03，1 个文件").count(), 2);
    assert_contains(cover, &["【缺】"]);

    assert_eq!(chair.request("DELETE", &scan).send().status, 204);
    assert_eq!(list_missing(), [true; 3]);
}

fn the_bundle_has_both_records_and_the_certificate_with_the_result_code(server: &Server) {
    let (desk, _) = count_poll(server);
    let result = server.get(&desk.open.path("result")).ok(200);
    let files = unzip(desk.open.poll.chair.get(&desk.poll_path("filing/bundle")).bytes);

    assert_eq!(Digest::of(&files["certificate.jws"]).to_string(), result["certificate_digest"]);
    let has_areas = |name: &str| unzip(files[name].clone()).contains_key("area.bel");
    assert_eq!(["record.zip", "full-record.zip"].map(has_areas), [false, true]);

    let text = |name: &str| std::str::from_utf8(&files[name]).unwrap();
    assert_contains(text("00-备案材料清单.html"), &["full-record.zip：完整档案", "不得张贴"]);
    assert_contains(text("01-选票在哪里.html"), &["选 full-record.zip"]);
}

fn the_meeting_notice_says_who_sees_the_exact_areas(server: &Server) {
    let poll = Announced::new(server);
    let (_, draft) = begun(&poll.chair, &poll.path, &json!({ "kind": "meeting" }));
    assert_contains(&draft["parts"].to_string(), &["负责计票和监督的人能看到精确的面积合计"]);
}

fn minutes_signed_on_the_day_of_the_result_are_still_true_when_they_are_filed(server: &Server) {
    const LATER_OBJECTIONS: &str = "此后的异议和答复，见备案材料里的《异议和答复》";
    let (desk, _) = count_poll(server);
    let open = &desk.open;
    open.step("publish-result").ok(200);
    assert_contains(&read_sheet(open, "minutes"), &["按规则期满为止", LATER_OBJECTIONS]);

    let chair = &open.poll.chair;
    let (notice, draft) = begun(chair, &open.poll.path, &json!({ "kind": "result" }));
    chair.put(&notice, "\"1\"", &filled(&draft, &json!(BOARDS))).ok(200);
    request_freeze(chair, &notice, "\"2\"").ok(200);
    open.poll.post_on_boards(&notice);
    assert_contains(&read_sheet(open, "minutes"), &["按规则到 ", LATER_OBJECTIONS]);

    open.poll.step("make-final", &json!({ "override_reason": "急着签约" }));
    let minutes = read_sheet(open, "minutes");
    assert!(!minutes.contains("按规则到 ") && !minutes.contains(LATER_OBJECTIONS), "{minutes}");
}

stories!(
    a_joint_upload_supplies_only_the_documents_that_it_names,
    minutes_signed_on_the_day_of_the_result_are_still_true_when_they_are_filed,
    the_meeting_notice_says_who_sees_the_exact_areas,
    members_and_tellers_get_neither_the_summary_nor_the_bundle,
    only_the_summary_has_exact_areas_and_it_is_marked_not_for_posting,
    the_bundle_has_both_records_and_the_certificate_with_the_result_code
);
