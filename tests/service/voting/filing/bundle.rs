//! Tests of `filing.zip`, the checklist and the subdistrict office's response.

use std::io::Cursor;

use calamine::{Data, Reader as _, Xlsx};
use yepiao::crypto::hash::Digest;
use yepiao::election::weight::SquareMetres;

use super::assert_invalid_field;
use crate::builders::papers::{tally, weight};
use crate::builders::{Desk, agenda, attach, pdf, roll};
use crate::prelude::*;
use crate::support::exports::unzip;
use crate::support::pictures::PAPER;

/// The rows of a spreadsheet below its headings.
fn read_rows(bytes: &[u8]) -> Vec<Vec<Data>> {
    Xlsx::new(Cursor::new(bytes))
        .unwrap()
        .worksheet_range_at(0)
        .unwrap()
        .unwrap()
        .rows()
        .skip(1)
        .map(<[Data]>::to_vec)
        .collect()
}

fn as_cells(weight: &Value) -> [Data; 2] {
    [weight["people"].to_string(), SquareMetres(weight["area"].as_u64().unwrap()).to_string()]
        .map(|text| Data::Float(text.parse().unwrap()))
}

fn the_bundle_matches_the_certificate_and_lists_missing_documents(server: &Server) {
    let (open, tellers) = Open::with_early_tellers(server, &roll(12), &agenda());
    let mut desk = Desk { server, open, tellers };
    desk.does(0, "", &json!({ "count": 10 })).ok(201);
    let on_paper: Vec<usize> = (0..10).collect();
    for voter in &on_paper {
        desk.votes(*voter);
    }
    desk.open.votes(&desk.tellers[0], 10, 2, 1);
    let counted = tally(
        [0, 10, 0, 0],
        &weight(7, desk.area(&on_paper[..7])),
        &weight(10, desk.area(&on_paper)),
    );

    // Ten of twelve voters received a paper ballot, and an eleventh clearly had her slip.
    assert!(
        desk.open.poll.chair.get(&desk.poll_path("road")).text.contains("\"1 户没有送达记录\"")
    );

    desk.closes();
    desk.does(0, "boxes", &desk.box_opening()).ok(204);
    let result = desk.count_and_decrypt(&counted);

    let chair = &desk.open.poll.chair;
    let record_event = |event: &str, text: &str| {
        chair.post(
            &desk.poll_path("filing/dealings"),
            &json!({
                "event": event,
                "at": server.now().to_string(),
                "office": "南湖街道",
                "text": text
            }),
        )
    };
    assert_invalid_field(&record_event("returned", ""), "/text");
    record_event("asked", "../用房证明").ok(204);

    let filing = chair.get(&desk.poll_path("filing")).ok(200);
    let keys = |list: &str| {
        filing[list]
            .as_array()
            .unwrap()
            .iter()
            .map(|line| line["key"].as_str().unwrap())
            .collect::<Vec<_>>()
    };
    let request_id = filing["dealings"][0]["id"].as_str().unwrap();
    assert_eq!(keys("checklist"), ["application", "minutes", "summary", "contract", request_id]);
    assert_eq!(keys("gaps"), ["not_final", "result_not_posted", "boxes"]);
    assert_eq!(keys("warnings"), ["notice_unwritten", "unreached"]);
    assert_eq!(filing["warnings"][1]["zh"], "1 户没有送达记录，也没有参加表决");

    let late = chair.post(
        &desk.poll_path("slips/deliveries"),
        &json!({ "serial": "0000-0000", "how": "in_person" }),
    );
    assert!(!late.problem(409, "wrong_state")["title"].as_str().unwrap().contains("还不能"));

    let register = chair.get(&desk.poll_path("doors/register")).text;
    assert_eq!(
        (register.matches(">交给本人<br").count(), register.contains("纸质选票")),
        (10, false)
    );
    // As with slips, the register names who delivered and who received each ballot.
    assert_eq!(register.matches("<br>本人</td>").count(), 10);
    assert!(
        register.split(">交给本人<br>").skip(1).all(|rest| !rest
            .split_once("</td>")
            .unwrap()
            .1
            .starts_with("<td></td>"))
    );

    desk.upload_document(chair, "pledges").problem(404, "not_found");
    assert_eq!(
        desk.upload_document(chair, request_id).ok(201),
        desk.upload_document(chair, request_id).ok(201)
    );

    let photo = crate::support::pictures::photo(60, 80);
    chair
        .request("POST", &desk.poll_path("documents/minutes"))
        .raw("image/jpeg", &photo)
        .send()
        .ok(201);

    let files = unzip(chair.get(&desk.poll_path("filing/bundle")).bytes);
    let text = |name: &str| std::str::from_utf8(&files[name]).unwrap();
    for (name, bytes) in files.iter().filter(|(name, _)| *name != "SHA256SUMS") {
        assert!(text("SHA256SUMS").contains(&format!("{}  {name}\n", Digest::of(bytes))), "{name}");
    }
    assert_eq!(Digest::of(&files["record.zip"]).to_string(), result["record_digest"]);
    assert_eq!((text("签字材料/05-1.pdf"), text("计票/纸质票计票单.pdf")), (PAPER, PAPER));
    assert_eq!(text("00-备案材料清单.html").matches("【缺】").count(), 3);
    assert!(text("02-会议记录和决定.html").contains("在&lt;b&gt;活动室开箱"));

    let all = text("全部打印.html");
    let titles =
        ["备案材料清单", "会议记录和决定", "表决结果汇总表", "异议和答复", "表决票送达登记表"];
    assert!(
        titles.map(|title| all.find(&format!("<h1>{title}</h1>")).unwrap()).is_sorted()
            && all.ends_with("</html>")
    );
    assert!(
        all.contains("<img src=\"签字材料/02-1.jpg\"") && files.contains_key("签字材料/02-1.jpg")
    );
    assert!(all.contains("用房证明：签字材料/05-1.pdf\n纸质选票计票单：计票/纸质票计票单.pdf"));
    assert!(
        chair.get(&desk.poll_path("sheets/covenant")).text.contains("没有通过这份文件")
            && !all.contains("<h1>管理规约")
    );

    let mut zip =
        zip::ZipArchive::new(Cursor::new(chair.get(&desk.poll_path("filing/bundle")).bytes))
            .unwrap();
    let year = jiff::tz::offset(8).to_datetime(server.now()).year().unsigned_abs();
    assert!(
        (0..zip.len()).all(|at| zip
            .by_index(at)
            .unwrap()
            .last_modified()
            .unwrap()
            .year()
            .abs_diff(year)
            <= 1)
    );

    // Ten of the eleven ballots were on paper, but the poster shows only combined totals.
    let poster = chair.get(&desk.poll_path("sheets/poster")).text;
    let favour = &result["certified"]["items"][0]["options"][0]["both"]["people"];
    assert!(
        poster.contains("人数 11 / 12 人") && poster.contains(&format!("<b>同意</b> {favour} 人")),
        "{poster}"
    );
    assert!(poster.contains("表决有效") && !poster.contains("10 人"), "{poster}");

    let summary = read_rows(&files["03-表决结果汇总表.xlsx"]);
    let certified = &result["certified"];
    let figures =
        |row: usize, columns: [usize; 2]| columns.map(|column| summary[row][column].clone());
    assert_eq!(
        [0, 1].map(|row| figures(row, [2, 4])),
        ["entitled", "took_part"].map(|of| as_cells(&certified["participation"][of]))
    );
    for answer in 0..3 {
        assert_eq!(
            figures(2 + answer, [2, 4]),
            as_cells(&certified["items"][0]["options"][answer]["both"])
        );
    }
    assert_eq!(summary[1][3].to_string(), "91.66%");

    let details = read_rows(&files["04-表决明细表.xlsx"]);
    assert_eq!(details.iter().filter(|row| row[4].to_string().as_str() == "已参加").count(), 11);
    // Per-channel totals and each flat's channel are omitted, because together they reveal choices.
    assert_eq!((summary[0].len(), details[0].len()), (6, 5));
    assert!(
        !text("03-表决结果汇总表.html").contains("纸质人数")
            && !text("04-表决明细表.html").contains("<td>纸质</td>")
    );
    assert!(text("04-表决明细表.html").contains("可能推算出个别住户的选择"));
    let record = unzip(files["record.zip"].clone());
    assert!(String::from_utf8_lossy(&record["README.zh.txt"]).contains("不含各选项的精确面积"));

    chair
        .request("DELETE", &desk.poll_path(&format!("filing/dealings/{request_id}")))
        .send()
        .ok(204);
    chair.get(&desk.poll_path(&format!("documents/{request_id}"))).problem(404, "not_found");
}

fn attachments_are_in_the_bundle_but_not_in_the_record(server: &Server) {
    let (community, chair) = create_community(server);
    let version = chair.import_version(&community, &roll(4));
    let contract = pdf("the contract");
    let annexes = [("../合同", &contract), ("屋顶", &crate::support::pictures::photo(60, 80))].map(
        |(title, file)| attach(&chair, &format!("/api/v1/communities/{community}"), title, file),
    );
    let items = json!([{
        "type": "matter",
        "subject": "property_company",
        "title": "是否续聘",
        "annexes": annexes
    }]);
    let mut desk = Desk::of(Open::of(
        server,
        Announced::of(server, chair, community, &version, 0, &items, &[]),
    ));

    desk.does(0, "", &json!({ "count": 1 })).ok(201);
    let serial = desk.gives(0);
    assert!(desk.does(0, "forms", &json!({})).text.contains("附件的纸质件请向工作人员索取"));
    desk.takes(&serial, "sound").ok(200);
    let weight = weight(1, desk.area(&[0]));
    desk.closes();
    desk.does(0, "boxes", &desk.box_opening()).ok(204);
    desk.count_and_decrypt(&tally([0, 1, 0, 0], &weight, &weight));

    let files = unzip(desk.open.poll.chair.get(&desk.poll_path("filing/bundle")).bytes);
    for (name, annex) in ["附件/01.pdf", "附件/02.jpg"].into_iter().zip(&annexes) {
        assert_eq!(Digest::of(&files[name]).to_string(), annex["sha256"]);
    }
    let text = |name: &str| std::str::from_utf8(&files[name]).unwrap();
    assert!(text("附件/附件目录.html").contains("1. ../合同"));
    assert!(
        text("全部打印.html").contains("../合同：附件/01.pdf")
            && text("全部打印.html").contains("<img src=\"附件/02.jpg\"")
    );

    let record = unzip(files["record.zip"].clone());
    assert!(
        String::from_utf8_lossy(&record["package.json"])
            .contains(annexes[0]["sha256"].as_str().unwrap())
    );
    assert!(record.values().all(|file| !crate::support::pictures::contains(file, &contract)));
}

stories!(
    attachments_are_in_the_bundle_but_not_in_the_record,
    the_bundle_matches_the_certificate_and_lists_missing_documents
);
