//! Tests of a consultation's printouts.

use serde_json::json;

use crate::governance::named_lists::Estate;
use crate::stories;
use crate::support::server::Server;

fn a_survey_form_has_the_same_qr_code_as_its_notice(server: &Server) {
    let estate = Estate::new(server);
    let questions = json!([{ "text": "愿意帮忙吗？", "options": ["是", "否"] }]);
    let list = estate
        .draft(&json!({ "purpose": "opinion", "title": "先问问大家", "questions": questions }));
    estate.step(&list, "publish").ok(200);

    let [notice, form] = ["notice", "form"]
        .map(|sheet| estate.chair.get(&estate.path(&format!("{list}/sheets/{sheet}"))).text);
    let find_code = |sheet: &str| {
        sheet.split_once("<svg").unwrap().1.split_once("</svg>").unwrap().0.to_owned()
    };
    assert_eq!(find_code(&form), find_code(&notice));
}

stories!(a_survey_form_has_the_same_qr_code_as_its_notice);
