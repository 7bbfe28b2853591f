//! Tests of a consultation's printouts.

use crate::builders::ListCommunity;
use crate::prelude::*;

fn a_survey_form_has_the_same_qr_code_as_its_notice(server: &Server) {
    let community = ListCommunity::new(server);
    let questions = json!([{ "text": "愿意帮忙吗？", "options": ["是", "否"] }]);
    let list = community
        .draft(&json!({ "purpose": "opinion", "title": "先问问大家", "questions": questions }));
    community.step(&list, "publish").ok(200);

    let [notice, form] = ["notice", "form"]
        .map(|sheet| community.chair.get(&community.path(&format!("{list}/sheets/{sheet}"))).text);
    let find_code = |sheet: &str| {
        sheet.split_once("<svg").unwrap().1.split_once("</svg>").unwrap().0.to_owned()
    };
    assert_eq!(find_code(&form), find_code(&notice));
}

fn a_recorded_vote_in_an_unsupported_place_is_refused_or_has_a_warning(server: &Server) {
    let mut community = ListCommunity::new(server);
    let community_path = format!("/api/v1/communities/{}", community.id);
    let save_place = |chair: &Person<'_>, place: Option<&str>| {
        let details = json!({
            "name": "湖光小区",
            "address": "湖光路1号",
            "rules": "national",
            "unsupported_place": place
        });
        chair.put(&community_path, &chair.get(&community_path).etag(), &details).ok(200);
    };
    save_place(&community.chair, Some("sichuan"));

    let list = community.draft(&json!({
        "purpose": "signed_vote",
        "subject": "use_of_fund",
        "title": "是否修屋顶",
        "text": "屋顶漏水。",
        "days": 10
    }));
    let draft = community.chair.get(&community.path(&list)).ok(200);
    let warning = draft["place_warning"]["zh"].as_str().unwrap();
    assert!(warning.contains("四川"), "{warning}");

    community.step(&list, "publish").problem(409, "place_unsupported");

    // A vote that is already public can finish.
    save_place(&community.chair, None);
    community.step(&list, "publish").ok(200);
    save_place(&community.chair, Some("sichuan"));
    community.wait_days(27);
    community.step(&list, "close").ok(200);
    let notice = community.chair.get(&community.path(&format!("{list}/sheets/notice"))).text;
    assert!(notice.contains(warning), "{notice}");
}

stories!(
    a_survey_form_has_the_same_qr_code_as_its_notice,
    a_recorded_vote_in_an_unsupported_place_is_refused_or_has_a_warning
);
