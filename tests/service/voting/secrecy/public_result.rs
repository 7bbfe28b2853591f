//! What the public result says about area.

use crate::builders::papers::weight;
use crate::builders::rolls::{name, number};
use crate::prelude::*;
use crate::support::assertions::assert_contains;

const AREAS: [u32; 5] = [50, 60, 70, 80, 140];

/// Counts a proposal that these flats support and all others oppose.
fn count_with_supporters<'s>(server: &'s Server, supporters: &[u32]) -> Open<'s> {
    let mut roll = String::from("楼栋,单元,房号,专有面积,权利人姓名,证件号码\n");
    for (flat, area) in (0..).zip(AREAS) {
        roll.push_str(&format!("1,1,{},{area},业主{},{}\n", 101 + flat, name(flat), number(flat)));
    }

    let items = json!([matter("是否选聘绿园物业")]);
    let (mut open, [teller, _]) = Open::with_early_tellers(server, &roll, &items);
    for (voter, area) in AREAS.iter().enumerate() {
        open.votes(&teller, voter, usize::from(!supporters.contains(area)), 1);
    }
    open.count_and_publish();
    open
}

fn read_approval(result: &Value) -> &Value {
    &result["certified"]["items"][0]["readings"]["by_rule"]["approval"]
}

fn the_public_does_not_learn_that_an_area_is_exactly_half(server: &Server) {
    let open = count_with_supporters(server, &[50, 70, 80]);
    let exact = open.exact_result();
    assert_eq!(exact["certified"]["items"][0]["options"][0]["both"], weight(3, 20_000));
    assert_eq!(read_approval(&exact)["standing"], json!({ "people": "above", "area": "exactly" }));
    assert_eq!(exact["items"][0].get("area_check"), None);

    let result = open.result();
    let item = &result["certified"]["items"][0];
    assert_eq!(result["edition"], "public");
    assert_eq!(result["items"][0]["status"], exact["items"][0]["status"]);
    assert_eq!(
        read_approval(&result),
        &json!({ "standing": { "people": "above" }, "carried": false })
    );
    assert_eq!(
        item["options"][0]["both"],
        json!({ "people": 3, "area_range": { "least": 18_000, "most": 29_000 } })
    );
    assert_contains(&item["sentences"].to_string(), &["人数过半数，面积未过半数"]);
    for word in ["exactly", "恰好", "正好", ":20000", "200.00"] {
        assert!(!result.to_string().contains(word), "{word}: {result}");
    }
}

fn a_close_result_is_attested_but_has_no_warning(server: &Server) {
    let result = count_with_supporters(server, &[50, 60, 140]).result();

    assert_eq!(result["items"][0]["status"], "carried");
    assert_eq!(result["items"][0]["area_check"], "attested");
    assert_eq!(result["disclosure"]["clean"], true, "{result}");
    assert_eq!(result.get("headline_warning"), None);
}

fn a_head_count_that_settles_the_area_is_implied(server: &Server) {
    let open = count_with_supporters(server, &[50, 60, 70, 140]);
    let result = open.result();
    assert_eq!(result["items"][0]["area_check"], "implied");

    // A staff member's token does not change what the public route says.
    assert_eq!(open.poll.chair.get(&open.path("result")).ok(200), result);
}

stories!(
    the_public_does_not_learn_that_an_area_is_exactly_half,
    a_close_result_is_attested_but_has_no_warning,
    a_head_count_that_settles_the_area_is_implied,
);
