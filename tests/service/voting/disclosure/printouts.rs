//! Tests where printouts put the winners and each level of remark.

use crate::builders::committee_elections::open_election;
use crate::builders::notices::begun;
use crate::builders::{read_sheet, verify_record};
use crate::prelude::*;
use crate::support::assertions::assert_order;
use crate::support::exports::unzip;

const NOTE: &str = "没有计入：1 人";
const FIGURE: &str = "没有交回：1 人";
const DETAIL: &str = "至少要";

fn the_winners_come_before_a_withdrawn_candidate_and_a_harmless_slip(server: &Server) {
    let (mut open, mut desk) = open_election(server);
    let withdrawal = json!({ "name": "丁一", "cause": "withdrew" });
    open.poll.chair.post(&format!("{}/candidates/0/strike", open.poll.path), &withdrawal).ok(200);

    assert!((0..10).all(|voter| desk.vote(voter)));
    desk.receive(1, &desk.hand_out(10), "unsigned").ok(200);
    desk.hand_out(11);
    desk.count(&mut open, &[9, 1, 8, 8, 8, 8, 8], 0);
    desk.seal_and_decrypt(&mut open);
    open.step("publish-result").ok(200);

    let [poster, summary, members, minutes] = ["poster", "summary", "members", "minutes"]
        .map(|name| read_sheet(&open, name).replace("</b>", ""));
    let (_, draft) = begun(&open.poll.chair, &open.poll.path, &json!({ "kind": "result" }));
    let notice = draft["parts"].to_string();

    assert_order(&poster, &["表决有效", "赵七", "丁一（本人已退出）", "王二（未当选）", NOTE]);
    assert_order(&notice, &["表决有效", "赵七", "本人已退出", "供业主了解", NOTE]);
    assert_order(&summary, &["赵七", NOTE, "丁一（本人已退出）", "附：情况说明", DETAIL]);
    for text in [&poster, &notice, &members, &minutes] {
        assert_order(text, &["表决有效", "赵七", NOTE]);
        assert!(!text.contains(DETAIL), "{text}");
    }
    for text in [&poster, &notice, &summary, &minutes] {
        assert_eq!([NOTE, FIGURE].map(|line| text.matches(line).count()), [1, 1], "{text}");
    }

    let bundle = unzip(open.poll.chair.get(&format!("{}/filing/bundle", open.poll.path)).bytes);
    let workbook = unzip(bundle["03-表决结果汇总表.xlsx"].clone());
    let cells: String = workbook.values().map(|part| String::from_utf8_lossy(part)).collect();
    assert_order(&cells, &["丁一（本人已退出）", "王二（未当选）", "赵七（当选"]);

    assert_eq!(server.get(&open.path("result")).ok(200).get("headline_warning"), None);
    assert_eq!(verify_record(&open)["level"], "note");
}

stories!(the_winners_come_before_a_withdrawn_candidate_and_a_harmless_slip);
