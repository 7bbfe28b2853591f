//! Measures adding a response to a list that already has a given number of them.

use super::meter::{Meter, REQUESTS};
use crate::builders::ListCommunity;
use crate::prelude::*;
use crate::support::database::execute;

const CIRCUMSTANCES: &str = "by earlier lines";

pub(super) fn measure_next_line(server: &Server, meter: &Meter<'_>, earlier_lines: usize) {
    let community = ListCommunity::new(server);
    let questions = json!([{ "text": "先办哪件？", "options": ["电梯", "停车"] }]);
    let list = community
        .draft(&json!({ "purpose": "opinion", "title": "先问问大家", "questions": questions }));
    community.step(&list, "publish").ok(200);

    let answer = json!({ "answers": [0] });
    community.enter(&community.chair, &list, &community.line(&list, "3", 101, &answer)).ok(200);
    let door_lines: Vec<_> =
        (0..REQUESTS).map(|_| community.line(&list, "3", 102, &answer)).collect();

    // The copies cannot be decrypted, so a request that opened them would fail.
    let copy_lines = format!(
        "WITH RECURSIVE copies (n) AS (SELECT 2 UNION ALL SELECT n + 1 FROM copies WHERE n < {earlier_lines})
         INSERT INTO list_lines (id, list_id, number, voter, content, evidence, signed_at, recorded_at)
         SELECT 'line-' || n, list_id, n, 'voter-' || n, content, evidence, signed_at, recorded_at FROM list_lines, copies;"
    );
    execute(server, &copy_lines);
    meter.settle();

    meter.measure("lists_enter_line", CIRCUMSTANCES, |index| {
        drop(community.enter(&community.chair, &list, &door_lines[index]).ok(200));
    });
    let pass = community.pass("3", 103, 103);
    meter.measure("lists_add_own_line", CIRCUMSTANCES, |_| {
        drop(community.answer(&list, &pass, &answer).ok(200));
    });
}
