//! The printable page of a public notice. Its tables are cached, but never outlive what they show.

use crate::builders::Stage;
use crate::builders::drafts::ROLL;
use crate::builders::notices::{begun, filled, freeze_notice, record_posting, request_freeze};
use crate::prelude::*;
use crate::support::wait::read_metric;

const RENDERED_TABLES: &str = "yepiao_cache_loads_total{kind=\"notice_table\"}";
/// The area of a flat in [`ROLL`], as a table shows it.
const AREA_CELL: &str = ">89.56</td>";

fn find_print_path(chair: &Person<'_>, notice: &str) -> String {
    let digest = chair.get(notice).ok(200)["digest"].take();
    format!("/api/v1/public/notices/{}/print", digest.as_str().unwrap())
}

#[track_caller]
fn print(server: &Server, path: &str) -> String {
    let page = server.get(path);
    assert_eq!(page.status, 200, "{}", page.text);
    page.text
}

/// Publishes the roll and posts its notice. Returns the notice's path for staff and for printing.
fn post_roll(stage: &Stage<'_>) -> (String, String) {
    stage.publishes(ROLL);
    let notice = freeze_notice(&stage.chair, &stage.poll, "roll");
    record_posting(&stage.chair, &notice);

    let path = find_print_path(&stage.chair, &notice);
    assert!(print(stage.server, &path).contains(AREA_CELL));
    (notice, path)
}

fn a_printed_roll_is_rendered_once_and_disappears_when_its_period_ends(server: &Server) {
    let mut stage = Stage::new(server, &[matter("换物业")]);
    let (notice, path) = post_roll(&stage);

    assert_eq!(print(server, &path), print(&server.peer(), &path));
    assert!(!print(server, &format!("{path}?annexes=false")).contains(AREA_CELL));
    assert_eq!(read_metric(server, RENDERED_TABLES), 1);

    stage.wait_for("roll");
    assert!(stage.chair.get(&format!("{notice}/sheet")).text.contains(AREA_CELL));
    assert!(!print(server, &path).contains(AREA_CELL));
}

fn another_instance_prints_each_change_at_once(server: &Server) {
    let stage = Stage::new(server, &[matter("换物业")]);
    let (notice, path) = post_roll(&stage);
    let peer = server.peer();
    assert!(!print(&peer, &path).contains("已有更正"));

    let corrects = stage.chair.get(&notice).ok(200)["digest"].take();
    let body = json!({ "kind": "correction", "corrects": corrects });
    let (correction, draft) = begun(&stage.chair, &stage.poll, &body);
    stage.chair.put(&correction, "\"1\"", &filled(&draft, &json!(["大门"]))).ok(200);
    request_freeze(&stage.chair, &correction, "\"2\"").ok(200);
    assert!(print(&peer, &path).contains("已有更正"));

    // Only the heading of the table's pages has the poll's title.
    let renamed = json!({ "title": "改过的题目", "items": [matter("换物业")] });
    stage.chair.put(&stage.poll, &stage.etag(), &renamed).ok(200);
    assert!(print(&peer, &path).contains("改过的题目"));

    stage.publishes(&ROLL.replace("89.56", "98.65"));
    assert!(!print(&peer, &path).contains(AREA_CELL));

    let newer = freeze_notice(&stage.chair, &stage.poll, "roll");
    assert!(print(&peer, &find_print_path(&stage.chair, &newer)).contains(">98.65</td>"));
}

#[test]
fn the_printed_participants_disappear_when_the_result_is_final() {
    // The result notice lists the participants only if they are not told by SMS.
    let server = Server::spawn_with(None, &["--test-without", "sms"]);
    let mut open = Open::new(&server, 3);
    let teller = open.poll.appoints("teller");
    open.vote_in_favour(&teller, 3);
    open.count_and_publish();

    let Announced { chair, path: poll, .. } = &open.poll;
    let path = find_print_path(chair, &freeze_notice(chair, poll, "result"));
    for _ in 0..2 {
        assert!(print(&server, &path).contains("共 3 位业主参加"));
    }
    assert_eq!(read_metric(&server, RENDERED_TABLES), 1);

    let early = json!({ "override_reasons": { "result_comment": "没有异议" } });
    let request = chair.request("POST", &format!("{poll}/make-final"));
    request.header("If-Match", &chair.get(poll).etag()).json(&early).send().ok(200);
    assert!(!print(&server, &path).contains("共 3 位业主参加"));
}

stories!(
    a_printed_roll_is_rendered_once_and_disappears_when_its_period_ends,
    another_instance_prints_each_change_at_once,
);
