use serde_json::{Value, json};
use yepiao_crypto::hash::Digest;
use yepiao_election::package::{CommitteeVote, Scope};
use yepiao_flows::voting::reports::filing::figures::CertifiedTotals;
use yepiao_flows::voting::results::disclosure::PrintedDisclosure;

use super::*;
use crate::render::print::offers::tests::build_choice;
use crate::render::print::snapshot;

/// Every voter in these tests owns between 60 and 120 m².
fn withhold_area(total: &mut Value) {
    let people = total["people"].as_u64().unwrap();
    let range = json!({ "least": people * 6_000, "most": people * 12_000 });
    *total = json!({ "people": people, "area_range": range });
}

fn build_result(edition: Edition, mut figures: Value) -> ResultFigures {
    let mut disclosure = PrintedDisclosure::default();
    if edition == Edition::Public {
        let items = figures["items"].as_array_mut().unwrap();
        for option in items.iter_mut().flat_map(|item| item["options"].as_array_mut().unwrap()) {
            withhold_area(&mut option["both"]);
        }
        disclosure.figures.push(WITHHELD.to_owned());
    }

    ResultFigures {
        figures: CertifiedTotals {
            edition,
            participation: serde_json::from_value(figures["participation"].take()).unwrap(),
            items: serde_json::from_value(figures["items"].take()).unwrap(),
            certificate: String::new(),
            record: String::new(),
            disclosure,
        },
        elected_by_lot: Vec::new(),
        alternates_by_lot: Vec::new(),
        strikes: Vec::new(),
        ranking_remark: None,
        headline_warning: None,
    }
}

const WITHHELD: &str =
    "为防止推算出各户的选择，不公布各选项的精确面积。有疑问的，可以请街道或钥匙保管人核对。";
const REMARK: &str = "提异议的期限和方式见《表决结果公示》。";

/// The first two candidates share a name, and the third has no photo.
fn build_election(seats: u16, photo: Digest) -> CommitteeItem {
    let names = "王伟 王伟 丁一 石勇 欧阳小明 叶怡平 汪桂梅 罗雅 卢德刚 周珍 邵兰玉 萧远 贺华宇 苏英海 闫博";
    let names = names.split(' ').take(usize::from(seats) + 4);
    let candidates = names.enumerate().map(|(index, name)| {
        let (building, plans) = if index < 2 {
            (format!("10{}室", index + 1), "")
        } else {
            ("本小区".into(), "每季度公布公共收益。")
        };
        let fields = json!({
            "name": name,
            "building": building,
            "age_band": "60-69",
            "occupation": "退休教师",
            "resume": "教数学二十八年，做社区志愿者六年。",
            "plans": plans,
            "photo": (index != 2).then_some(photo)
        });
        serde_json::from_value(fields).unwrap()
    });

    CommitteeItem {
        title: "选举业主委员会委员".to_owned(),
        text: String::new(),
        scope: Scope::Whole,
        seats,
        alternates: 2,
        vote: CommitteeVote::UpToSeats,
        candidates: candidates.collect(),
    }
}

/// The election is the last item on the ballot, after this many proposals.
fn count_election(edition: Edition, election: &CommitteeItem, proposals: usize) -> ResultFigures {
    let weight = |people: u64| json!({ "people": people, "area": people * 8_956 });
    let item = |kind: &str, title: &str, answers: &[String], verdict: &str| {
        let options: Vec<_> =
            answers.iter().map(|name| json!({ "name": name, "both": weight(300) })).collect();
        json!({
            "type": kind,
            "title": title,
            "options": options,
            "sentences": [],
            "turnout": { "both": { "total": weight(720), "blank": weight(0), "invalid": weight(0) } },
            "readings": {
                "by_rule": {
                    "took_part": weight(480),
                    "verdict": verdict,
                    "approvals": vec![json!({ "carried": true }); answers.len()],
                    "elected": Vec::from_iter(0..election.seats),
                    "alternates": [election.seats]
                },
                "otherwise": { "took_part": weight(480), "verdict": verdict }
            }
        })
    };

    let answers = ["favour", "against", "abstain"].map(String::from);
    let mut items =
        vec![item("matter", "是否选聘<绿园>物业", &answers, "carried"); proposals];
    items.push(item("committee", &election.title, &election.labels(), "complete"));

    build_result(
        edition,
        json!({
            "participation": {
                "entitled": weight(720),
                "took_part": weight(480),
                "electronic": weight(480),
                "paper": weight(0),
                "assisted": weight(0)
            },
            "items": items,
        }),
    )
}

/// The browser test checks that each of these posters takes one page.
#[test]
fn crowded_posters_start_with_the_winners_and_match_the_snapshot() {
    let photo = Digest::of(b"photo");
    let frame = &Frame::example("#/result", "扫码看结果");
    let photos = &PhotoUrls::from([(photo.to_string(), "data:,".to_owned())]);
    let warning =
        "经王桂兰、李守田决定，纸质选票已重新计票，原来的结果由本结果取代。理由：“第9捆可能录错”";
    let note = "工作人员漏登了发放，选票照常计入：12 人。";

    let sizes = [(5, 0, 0), (5, 2, 1), (7, 2, 0), (7, 3, 3), (9, 2, 2), (11, 1, 0), (11, 4, 3)];
    let pages = sizes.map(|(seats, proposals, notes)| {
        let election = build_election(seats, photo);
        let mut result = count_election(Edition::Public, &election, proposals);
        result.headline_warning = Some("已重新计票，存疑选票可能影响结果".to_owned());
        result.figures.disclosure.warnings = vec![warning.to_owned()];
        result.figures.disclosure.notes = vec![note.to_owned(); notes];

        let election = Some(&election);
        let page = Poster { frame, result: &result, election, photos, remark: REMARK }
            .render()
            .into_string();
        let (start, _) = page.split_once("欧阳小明").unwrap();
        assert!(["绿园", warning, note].iter().all(|text| !start.contains(text)), "{start}");
        Html::from_already_escaped(page)
    });

    let body = html! { @for page in &pages { (page) } };
    let document = Document::new(&frame.letterhead, TITLE, &[annexes::STYLE, STYLE], body);
    snapshot::assert_snapshot("posters_crowded.html", &document.to_html());
}

/// Nine candidates, all but one with a photo, and three matters, in a single tower.
#[test]
fn the_candidate_and_result_posters_match_the_snapshot() {
    let photo = Digest::of(b"photo");
    let election = build_election(5, photo);
    let result = &count_election(Edition::Full, &election, 3);
    let frame = &Frame::example("#/result", "扫码看结果");
    let photos = &PhotoUrls::from([(photo.to_string(), "data:,".to_owned())]);
    let poster = Poster { frame, result, election: Some(&election), photos, remark: REMARK };
    let body = html! {
        (annexes::render_candidates(frame, &election, photos, photo)) (poster.render())
    }
    .into_string();

    assert_eq!(
        body.matches("aria-hidden=\"true\">丁</span>").count(),
        2,
        "a card without a photo is not left empty"
    );
    assert!(
        !Poster { photos: &PhotoUrls::new(), ..poster }
            .render()
            .into_string()
            .contains("class=\"face")
    );
    assert_eq!(
        ["66.67%", "本小区", "101室", "履职设想", "<绿园>"].map(|text| body.matches(text).count()),
        [2, 0, 2, 7, 0]
    );
    snapshot::assert_snapshot(
        "posters.html",
        &Document::new(
            &frame.letterhead,
            "公告",
            &[annexes::STYLE, STYLE],
            Html::from_already_escaped(body),
        )
        .to_html(),
    );
}

#[test]
fn the_result_poster_marks_the_offers_that_qualify_for_a_run_off() {
    let weight = |people: u64| json!({ "people": people, "area": people * 8_000 });
    let votes =
        build_choice(9).answers().into_iter().zip([40, 200, 20, 150, 30, 20, 15, 15, 10, 25, 15]);
    let options: Vec<_> =
        votes.map(|(name, people)| json!({ "name": name, "both": weight(people) })).collect();
    let figures = json!({
        "participation": {
            "entitled": weight(780),
            "took_part": weight(540),
            "electronic": weight(540),
            "paper": weight(0),
            "assisted": weight(0)
        },
        "items": [{ "type": "choice", "title": "选聘物业公司", "majority": "ordinary", "options": options, "sentences": [],
            "turnout": { "both": { "total": weight(780), "blank": weight(0), "invalid": weight(0) } },
            "readings": {
                "by_rule": {
                    "took_part": weight(540),
                    "verdict": "no_decision",
                    "run_off": [1, 3]
                },
                "otherwise": { "took_part": weight(540), "verdict": "no_decision" }
            } }],
    });

    let result = &build_result(Edition::Full, figures);
    let frame = &Frame::example("#/result", "扫码看结果");
    let photos = &PhotoUrls::new();
    let page =
        Poster { frame, result, election: None, photos, remark: REMARK }.to_document().to_html();

    assert_eq!(
        ["（可进入第二轮）", "（选定）", "37.03%", "<绿园>"].map(|text| page.matches(text).count()),
        [2, 0, 2, 0]
    );
    snapshot::assert_snapshot("poster_offers.html", &page);
}

/// Returns a proposal for which `people` of 480 voters with 42,000 m² are in favour.
fn count_proposal(people: u64, majority: &str, carried: bool) -> ResultFigures {
    let took_part = json!({ "people": 480, "area": 4_200_000 });
    let nobody = json!({ "people": 0 });
    let verdict = if carried { "carried" } else { "no_decision" };
    let item = json!({
        "type": "matter",
        "title": "是否续聘",
        "majority": majority,
        "options": [{ "name": "favour", "both": { "people": people } }],
        "sentences": [],
        "turnout": { "both": { "blank": nobody, "invalid": nobody } },
        "readings": {
            "by_rule": { "took_part": took_part, "verdict": verdict, "approval": { "carried": carried } }
        }
    });
    let participation = json!({
        "entitled": took_part,
        "took_part": took_part,
        "electronic": { "people": 480 },
        "paper": nobody,
        "assisted": nobody
    });
    build_result(Edition::Public, json!({ "participation": participation, "items": [item] }))
}

#[test]
fn the_area_bar_shows_the_range_on_the_side_of_the_threshold_that_the_verdict_names() {
    for (people, majority, carried, label, [least, most, threshold]) in [
        (400, "ordinary", true, "面积过半数", [5_714, 10_000, 5_000]),
        (280, "ordinary", true, "面积过半数", [5_000, 8_000, 5_000]),
        (280, "ordinary", false, "面积未过半数", [4_000, 5_000, 5_000]),
        (240, "ordinary", false, "面积", [3_428, 6_857, 5_000]),
        (360, "special", false, "面积未达到四分之三", [5_142, 7_500, 7_500]),
        (359, "special", false, "面积", [5_128, 10_000, 7_500]),
    ] {
        let item = list_items(&count_proposal(people, majority, carried)).remove(0);
        let [_, area] = item.share.unwrap();
        assert_eq!(
            (area.text.as_str(), area.meter),
            (label, Some(Meter { least, most, threshold }))
        );
    }
}

#[test]
fn rounding_never_moves_a_percentage_across_a_threshold() {
    let shares = [150_000, 150_001, 199_999, 200_000, 224_999, 225_000]
        .map(|part| format_percentage(part, 300_000).unwrap());
    assert_eq!(shares, ["50.00%", "50.01%", "66.66%", "66.67%", "74.99%", "75.00%"]);
    assert_eq!(format_percentage(0, 0), None);
}
