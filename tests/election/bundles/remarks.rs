//! The notes that accompany a valid result.

use yepiao::election::channels::line::Channel;
use yepiao::election::rules::Identification;
use yepiao::election::weight::Weight;

use crate::bundles::scenario::{Scenario, Until};
use crate::bundles::workspace::{Workspace, strip_whitespace};
use crate::bundles::world::{AREAS, Setup, World};

#[test]
fn notes_cover_the_rules_the_voting_period_and_how_voters_were_identified() {
    crate::keep::pin_record_name("remarks-choices_that_the_totals_show_are_told");

    let world = World::new();
    let scenario = Scenario::honest(&world);
    let remarks = scenario.build().audit().report.remarks;

    let levels: Vec<(Identification, u64)> =
        remarks.levels.iter().map(|(level, weight)| (*level, weight.people)).collect();
    assert_eq!(levels, [(Identification::Sms, 6), (Identification::Witness, 1)]);

    assert_eq!(remarks.second, None, "these rules have none");
    assert_eq!(remarks.uncosigned, ["jiedao.example.cn/w1"]);
    let window = remarks.window.unwrap();
    assert_eq!((window.until - window.from, window.kept), (1_000_000, false));
    let rules = remarks.rules.unwrap();
    assert_eq!(
        (rules.id.as_str(), rules.assumed.contains(&"tie"), rules.assumed.contains(&"notice_days")),
        ("national", true, false)
    );

    let workspace = Workspace::with(&[("record.zip", &scenario.build().zip())]);
    let report_in =
        |lang: &str| strip_whitespace(&workspace.verify(&["record.zip", "--lang", lang]).1);
    let zh = report_in("zh");
    let en = report_in("en");
    for words in [
        "投票资格码由投票系统以外的人制作",
        "不公布单张选票。但按面积公布的合计可能推算出个别住户的选择",
        "规则        全国（national）",
        "投票历时 0 天 0 小时，规则是 5 到 60 天",
        "约定的见证人没有在公开记录的防改码上签名：jiedao.example.cn/w1",
        "没有法律出处，是假定的：extension、",
        "怎样核验是不是本人：短信验证码 6 人，纸质选票在信封上签名 1 人",
    ] {
        assert!(zh.contains(&strip_whitespace(words)), "{words}\n{zh}");
    }

    for words in [
        "The credentials were generated outside the service",
        "1 person,",
        "Voting lasted 0 days and 0 hours, but the rules require 5 to 60 days",
        "did not cosign the checkpoint: jiedao.example.cn/w1",
    ] {
        assert!(en.contains(&strip_whitespace(words)), "{words}\n{en}");
    }
    assert!(["另计", "其中纸质", "看不出选了什么"].iter().all(|words| !zh.contains(words)), "{zh}");

    // Before the count there are no totals, but the notes on participation are complete.
    let closed = Scenario::honest(&world).until(Until::Closed).build().audit().report.remarks;
    assert_eq!(closed.levels.len(), 2);
}

/// Article 25 of the national guidelines (指导规则): report both totals and state which one applies.
#[test]
fn reports_totals_with_and_without_parking() {
    let roll: fn(&mut yepiao::election::roll::MaskedRoll) =
        |roll| roll.totals.with_parking.area += 12_345;
    let world = World::with(Setup { roll, ..Setup::default() });
    let workspace = Workspace::with(&[("record.zip", &Scenario::honest(&world).build().zip())]);
    let (code, stdout, _) = workspace.verify(&["record.zip", "--lang", "zh"]);
    assert_eq!(code, Some(0), "{stdout}");
    let words =
        "车位不计入面积，全体是 8 人、872.50 ㎡；计入则是 8 人、995.95 ㎡。本次按规则不计入。";
    assert!(strip_whitespace(&stdout).contains(&strip_whitespace(words)), "{stdout}");
}

#[test]
fn warns_when_voters_were_identified_by_id_digits_alone() {
    crate::keep::pin_record_name("remarks-the_weak_way_to_recognise_voters_is_called_so");

    let rules = vec![("[\"sms\", \"witness\", \"official\"]", "[\"sms\", \"digits\"]")];
    let world = World::with(Setup { rules, ..Setup::default() });
    let mut scenario = Scenario::honest(&world);
    scenario
        .lines
        .iter_mut()
        .filter(|line| line.channel == Channel::Electronic)
        .take(2)
        .for_each(|line| line.level = Identification::Digits);

    let bundle = scenario.build();
    let levels = bundle.audit().report.remarks.levels;
    assert_eq!(levels[&Identification::Digits], Weight { people: 2, area: AREAS[0] + AREAS[1] });

    let workspace = Workspace::with(&[("record.zip", &bundle.zip())]);
    let (code, stdout, _) = workspace.verify(&["record.zip", "--lang", "zh"]);
    assert_eq!(code, Some(0), "{stdout}");
    assert!(
        strip_whitespace(&stdout)
            .contains("身份证号后四位2人，纸质选票在信封上签名1人。只核对身份证号后四位很弱"),
        "{stdout}"
    );
}

#[test]
fn reports_a_separate_tally_when_non_voters_count_towards_the_majority() {
    crate::keep::pin_record_name(
        "remarks-where_the_silent_follow_the_majority_that_is_counted_apart",
    );

    let rules = vec![("value = \"not_participating\"", "value = \"follows_majority\"")];
    let world = World::with(Setup { rules, ..Setup::default() });
    let bundle = Scenario::honest(&world).build();
    let report = bundle.audit().report;
    assert!(report.is_valid());

    let second = report.remarks.second.unwrap();
    // Voter 7 did not vote.
    assert_eq!(second.silent, Weight { people: 1, area: AREAS[7] });
    let sentences: Vec<&str> =
        second.items[0].sentences.iter().map(|sentence| sentence.zh.as_str()).collect();
    assert!(
        sentences
            .iter()
            .all(|sentence| sentence.starts_with("另计（按议事规则，已送达而未表决的计入多数）：")),
        "{sentences:?}"
    );
    assert!(sentences[1].contains("同意 6 人"), "{sentences:?}");

    // The second tally does not affect the result or the certificate.
    let certificate = bundle.audit().decision.unwrap();
    assert!(!format!("{:?}", certificate.items).contains("另计"));

    let workspace = Workspace::with(&[("record.zip", &bundle.zip())]);
    let (code, stdout, _) = workspace.verify(&["record.zip", "--lang", "en"]);
    assert_eq!(code, Some(0), "{stdout}");
    let stdout = strip_whitespace(&stdout);
    assert!(
        stdout.contains(&strip_whitespace("Second tally, not the result"))
            && stdout.contains(&strip_whitespace("which the record does not show")),
        "{stdout}"
    );
    assert!(!stdout.contains(&strip_whitespace("Counted apart")), "{stdout}");

    let (_, json, _) = workspace.verify(&["record.zip", "--json"]);
    assert!(json.contains("Counted apart"), "{json}");
    let object: serde_json::Value = serde_json::from_str(&json).unwrap();
    let remarks = &object["remarks"];
    assert_eq!(
        (&remarks["made_by"], &remarks["second"]["silent"]["people"]),
        (&"authority".into(), &1.into())
    );
    assert_eq!(remarks["levels"]["sms"]["people"], 6);
}
