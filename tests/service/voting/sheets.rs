//! Tests of the elements shared by all printouts: issuer, date, space for the seal and rehearsal
//! mark. `support/sheets.rs` checks the letterhead whenever any test prints something.

use crate::builders::drafts::create_draft;
use crate::builders::{Desk, Stage, roll};
use crate::prelude::*;
use crate::support::document::{document, operations};
use crate::support::sheets::REHEARSAL_MARK;

const LETTERHEAD: &str = "<p class=\"issuer\">湖光小区业主大会筹备组</p>";

/// Returns the names of a poll's printouts from the OpenAPI document.
fn list_sheet_names() -> Vec<String> {
    let (.., operation) = operations(&document())
        .into_iter()
        .find(|(path, ..)| path.ends_with("{poll}/sheets/{sheet}"))
        .unwrap();
    let sheet = operation["parameters"]
        .as_array()
        .unwrap()
        .iter()
        .find(|parameter| parameter["name"] == "sheet")
        .unwrap();
    sheet["schema"]["enum"]
        .as_array()
        .unwrap()
        .iter()
        .map(|name| name.as_str().unwrap().to_owned())
        .collect()
}

fn printouts_spell_out_addresses_and_ballots_omit_long_texts(server: &Server) {
    let text = "第一条　业主应当爱护共有部分。\n".repeat(40);
    let items = json!([{
        "type": "matter",
        "subject": "use_of_fund",
        "title": "维修屋顶",
        "text": text,
        "amount": 1_000_000
    }]);
    let desk = Desk::asking(server, 3, &items, &[], 1);
    let chair = &desk.open.poll.chair;
    let path = &desk.open.poll.path;

    let slips = chair.post(&format!("{path}/slips/sheet"), &json!({})).text;
    desk.gives(0);
    let ballot = desk.does(0, "forms", &json!({})).text;
    assert!(ballot.contains("见张贴的会议公告的附件") && !ballot.contains("爱护"), "{ballot}");
    assert_eq!(ballot.matches("<section").count(), 1, "a long text takes no second sheet");

    let [shares, register] =
        ["shares/sheet", "doors/register"].map(|sheet| chair.get(&format!("{path}/{sheet}")).text);
    assert!(shares.contains("盖章处"), "{shares}");
    for sheet in [slips, ballot, shares, register] {
        assert!(
            sheet.contains(LETTERHEAD)
                && sheet.contains("1栋1单元101")
                && !sheet.contains("1-1-101"),
            "{sheet}"
        );
    }
}

fn every_printout_shows_the_issuer_date_and_space_for_a_seal(server: &Server) {
    let mut open = Open::new(server, 3);
    let witness = open.poll.appoints("teller");
    open.vote_in_favour(&witness, 3);
    open.ends(None);
    open.opens();

    let chair = &open.poll.chair;
    let path = &open.poll.path;
    let names = list_sheet_names();
    assert!(names.len() >= 15, "{names:?}");
    for name in names {
        let sheet = chair.get(&format!("{path}/sheets/{name}")).text;
        let (_, signature) = sheet
            .split_once("湖光小区业主大会筹备组<br>")
            .unwrap_or_else(|| panic!("{name}: {sheet}"));
        let (date, _) = signature.split_once("</span>").unwrap();
        assert!(
            sheet.contains(LETTERHEAD) && date.contains('年') && date.contains('日'),
            "{name}: {sheet}"
        );
        assert_eq!(sheet.contains("盖章处"), !name.ends_with("_form"), "{name}");
        assert!(!sheet.contains("1-1-101"), "{name}");
    }
}

fn every_rehearsal_printout_is_marked_once(server: &Server) {
    let stage = Stage::new(server, &[matter("换物业")]);
    let chair = &stage.chair;
    chair.import_roll(stage.community.rsplit('/').next().unwrap(), roll(3).as_bytes());
    let rehearsal = chair.post(&format!("{}/rehearsal", stage.community), &json!({})).ok(201);
    let community = format!("/api/v1/communities/{}", rehearsal["id"].as_str().unwrap());
    let poll = create_draft(chair, &community, &[matter("换物业")]);
    let poll = format!("{community}/polls/{}", poll["id"].as_str().unwrap());

    let forms = list_sheet_names()
        .into_iter()
        .filter(|name| name.ends_with("_form"))
        .map(|name| format!("{poll}/sheets/{name}"));
    for path in forms.chain([format!("{community}/board/poster")]) {
        let page = chair.get(&path).text;
        let (style, body) = page.split_once("<body>").unwrap();
        assert!(
            style.contains(&format!("content:'{REHEARSAL_MARK}'")),
            "{path}: the margin of each page has it too"
        );
        assert_eq!(body.matches(REHEARSAL_MARK).count(), 1, "{path}: {body}");
    }
}

stories!(
    printouts_spell_out_addresses_and_ballots_omit_long_texts,
    every_printout_shows_the_issuer_date_and_space_for_a_seal,
    every_rehearsal_printout_is_marked_once,
);
