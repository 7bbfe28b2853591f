//! Checks the files in `crates/election/places`.

use yepiao_election::rules::{Alternates, Formation, Rules, TieRule, widen_rules};

use super::*;

const REGIONS: &str = "anhui beijing chongqing fujian gansu guangdong guangxi guizhou hainan \
    hebei heilongjiang henan hubei hunan jiangsu jiangxi jilin liaoning neimenggu ningxia qinghai \
    shaanxi shandong shanghai shanxi sichuan tianjin xinjiang xizang yunnan zhejiang";

/// How each place differs from the national rules. Model-labelled from the regulations.
const DIFFERENCES: &[(&str, &str)] = &[
    ("beijing", "5-17 seats, 3 up to 100, no phones, platform, prepare 60"),
    ("chongqing", "prepare 180"),
    ("fujian", "5-17 seats, 40% alternates, prepare 60"),
    ("guangdong", "5-15 seats, signed, prepare 180, post 30"),
    (
        "guangdong-dongguan",
        "5-15 seats, all seats, no phones, platform, signed, 3+ tellers, no second tally, prepare \
         180, post 30",
    ),
    (
        "guangdong-guangzhou",
        "5-15 seats, 3 up to 100, no phones, platform, signed, 5+ tellers, posts choices, prepare \
         180, candidates 15, notice 30, publish 7, post 30",
    ),
    (
        "guangxi",
        "half alternates, no phones, platform, signed, posts choices, needs rules, post 15",
    ),
    ("heilongjiang", "5-15 seats, half alternates"),
    ("henan", "signed, prepare 60"),
    ("henan-zhengzhou", "signed, prepare 60"),
    ("hubei-wuhan", "half alternates, needs rules"),
    ("jiangsu", "half alternates"),
    (
        "jiangsu-nanjing",
        "half alternates, no phones, platform, signed, first meeting posts choices, needs rules",
    ),
    ("jiangxi", "40% alternates"),
    ("jilin", "lots, needs rules, publish 7"),
    ("jilin-changchun", "lots, platform, signed, 5-11 tellers, needs rules, publish 7"),
    ("liaoning", "signed, needs rules, prepare 60"),
    ("neimenggu", "3 up to 65535, prepare 60"),
    ("qinghai", "5-17 seats, signed, prepare 60"),
    ("shaanxi", "signed"),
    ("shaanxi-xian", "signed"),
    ("shandong", "5-17 seats"),
    (
        "shandong-jinan",
        "5-17 seats, no phones, platform, signed, 5+ tellers, posts choices, vote 15, extend 0, \
         publish 1",
    ),
    ("shandong-linyi", "5-17 seats, no phones, platform"),
    ("shandong-weifang", "no phones, platform"),
    ("shanghai", "5-17 seats, platform reported"),
    ("shanxi", "5-15 seats, signed, post 30"),
    ("tianjin", "5-15 seats"),
    ("xizang", "half alternates, post 30"),
    ("zhejiang-hangzhou", "3 up to 100, over half, needs rules, post 15"),
];

fn place(id: &str) -> &'static Place {
    Place::find(id).unwrap_or_else(|| panic!("{id} is missing"))
}

/// Parses a place's rule set with its full range of seats.
fn rule_set(id: &str) -> RuleSet {
    let text = widen_rules(find_place(id).unwrap());
    RuleSet::parse(text.as_bytes()).unwrap_or_else(|faults| panic!("{id}: {faults:?}"))
}

fn list_supported() -> impl Iterator<Item = &'static Place> {
    Place::list().filter(|place| place.is_supported())
}

fn describe_committee(place: &Place, set: &RuleSet) -> Vec<String> {
    let rules = set.rules();
    let seats = rules.seats.value;
    let formation = match set.formation() {
        Formation::Minimum => None,
        Formation::OverHalf => Some("over half"),
        Formation::AllSeats => Some("all seats"),
    };
    let alternates = match rules.alternates.value {
        Alternates::AsManyAsSeats => None,
        Alternates::HalfOfSeats => Some("half alternates"),
        Alternates::None => Some("no alternates"),
    };

    let facts = [
        Some(format!("{}-{} seats", seats.min, seats.max)),
        Some(format!("{} up to {}", seats.small_seats, seats.small_households)),
        formation.map(str::to_owned),
        alternates.map(str::to_owned),
        place.alternates_percent.as_ref().map(|share| format!("{}% alternates", share.value)),
        (rules.tie.value == TieRule::Lot).then(|| "lots".to_owned()),
    ];
    facts.into_iter().flatten().collect()
}

fn describe_voting(place: &Place, rules: &Rules) -> Vec<String> {
    let is_set = |rule: &Option<Ruled<bool>>| rule.as_ref().is_some_and(|rule| rule.value);
    let tellers = place.tellers.as_ref().map(|rule| match rule.value {
        Tellers { min, max: Some(max) } => format!("{min}-{max} tellers"),
        Tellers { min, max: None } => format!("{min}+ tellers"),
    });
    let choices = place.posts_choices.as_ref().map(|rule| match rule.value {
        PostsChoices::Always => "posts choices",
        PostsChoices::FirstMeeting => "first meeting posts choices",
    });

    let facts = [
        (!rules.takes_electronic_votes()).then_some("no phones"),
        (place.phone.value == PhoneLaw::Platform).then_some("platform"),
        (place.phone.value == PhoneLaw::PlatformReported).then_some("platform reported"),
        (place.ballot.value == BallotLaw::Signed).then_some("signed"),
        tellers.as_deref(),
        choices,
        is_set(&place.forbids_second_tally).then_some("no second tally"),
        is_set(&place.first_assembly_needs_rules).then_some("needs rules"),
    ];
    facts.into_iter().flatten().map(str::to_owned).collect()
}

fn describe_periods(rules: &Rules) -> Vec<String> {
    let periods = [
        ("prepare", rules.prep_limit_days.value.count),
        ("roll", rules.roll_publish_days.value.count),
        ("candidates", rules.candidate_publish_days.value.count),
        ("notice", rules.notice_days.value.count),
        ("vote", rules.vote_window_days.value.max),
        ("extend", rules.extension.value.max_days),
        ("publish", rules.result_publish_days.value.count),
        ("post", rules.result_comment_days.value.count),
        ("file", rules.filing_days.value.count),
    ];
    periods.map(|(name, days)| format!("{name} {days}")).into()
}

fn describe(place: &Place) -> Vec<String> {
    let set = rule_set(&place.id);
    let rules = set.rules();
    [describe_committee(place, &set), describe_voting(place, rules), describe_periods(rules)]
        .concat()
}

#[test]
fn every_file_parses() {
    for (id, files) in list_place_files() {
        assert_eq!(parse(id, &files).err().map(|fault| fault.to_string()), None, "{id}");
    }
    for place in list_supported() {
        assert_eq!(rule_set(&place.id).rules().id, place.id);
    }
}

#[test]
fn all_31_regions_can_be_chosen_and_each_city_is_in_one() {
    let regions: Vec<&str> = REGIONS.split_whitespace().collect();
    let listed = Place::list().filter(|place| place.province().is_none() && place.id != "national");

    assert_eq!(regions.len(), 31);
    assert_eq!(listed.map(|place| place.id.as_str()).collect::<Vec<_>>(), regions);
    for province in Place::list().filter_map(Place::province) {
        assert!(regions.contains(&province), "{province}");
    }
}

#[test]
fn each_place_differs_from_the_national_rules_as_its_law_says() {
    let national = describe(place("national"));
    let list_differences = |place: &Place| {
        let mut facts = describe(place);
        facts.retain(|fact| !national.contains(fact));
        facts.join(", ")
    };

    for (id, expected) in DIFFERENCES {
        assert_eq!(list_differences(place(id)), *expected, "{id}");
    }
    for place in Place::list().filter(|place| place.texts.is_empty()) {
        assert_eq!(list_differences(place), "", "{}", place.id);
    }
}

#[test]
fn every_cited_article_belongs_to_a_dated_text() {
    for place in Place::list() {
        let articles = [&place.phone.articles, &place.ballot.articles, &place.unusual.articles];
        for article in articles.into_iter().flatten() {
            assert!(place.texts.contains_key(&article.text), "{}: {}", place.id, article.text);
            assert!(!article.numbers.is_empty(), "{}", place.id);
        }
        for text in place.texts.values() {
            assert!(text.date.parse::<jiff::civil::Date>().is_ok(), "{}", place.id);
        }
    }
}

#[test]
fn every_restriction_cites_an_article() {
    for place in Place::list() {
        let lines = [
            (place.phone.value != PhoneLaw::Allowed, &place.phone.articles),
            (place.ballot.value == BallotLaw::Signed, &place.ballot.articles),
            (!place.unusual.is_empty(), &place.unusual.articles),
        ];
        for (restricts, articles) in lines {
            assert!(!restricts || !articles.is_empty(), "{}", place.id);
        }
    }
}

#[test]
fn a_place_that_refuses_phones_tells_staff_of_its_platform() {
    for place in list_supported() {
        let takes_phones = rule_set(&place.id).rules().takes_electronic_votes();
        assert!(takes_phones || place.phone.value == PhoneLaw::Platform, "{}", place.id);
    }
}

#[test]
fn a_place_whose_choices_are_posted_asks_for_signed_ballots() {
    for place in Place::list().filter(|place| place.posts_choices.is_some()) {
        assert_eq!(place.ballot.value, BallotLaw::Signed, "{}", place.id);
    }
}

#[test]
fn advice_gives_the_article_its_date_and_whether_it_was_checked() {
    let [beijing, _] = place("beijing").explain(&place("beijing").phone);
    assert!(
        beijing.ends_with("依据：《北京市物业管理条例》第 35 条（2024-03-29 文本）。"),
        "{beijing}"
    );

    let changchun = place("jilin-changchun");
    assert_eq!(
        changchun.cite(&changchun.phone),
        "《长春市物业管理条例》第 24 条（2022-05-07 文本）"
    );
    let [sources, _] = place("shanghai").describe_texts();
    assert!(sources.contains("文本，没有核对到原文）"), "{sources}");

    let [unread, _] = place("hebei").describe_texts();
    assert!(unread.starts_with("没有读过当地的规定"), "{unread}");
}

#[test]
fn only_two_places_have_a_text_that_was_not_checked_against_a_copy() {
    let is_unchecked = |text: &LawText| text.check == Check::Unchecked;
    let unchecked = Place::list().filter(|place| place.texts.values().any(is_unchecked));

    let ids: Vec<&str> = unchecked.map(|place| place.id.as_str()).collect();
    assert_eq!(ids, ["guangdong-shenzhen", "shanghai"]);
}

#[test]
fn staff_are_told_the_rules_that_the_service_cannot_check() {
    for (id, rule) in [
        ("guangdong-dongguan", "表决事项要先公示 7 日"),
        ("guangdong-dongguan", "委员、候补委员、候选人及其近亲属不能担任"),
        ("jilin-changchun", "候选人及其近亲属不能担任"),
    ] {
        let [advice, _] = place(id).explain(&place(id).unusual);
        assert!(advice.contains(rule), "{advice}");
    }
}

#[test]
fn stored_unsupported_places_lead_to_their_files() {
    for (stored, id, is_supported) in [
        (UnsupportedPlace::Guangzhou, "guangdong-guangzhou", true),
        (UnsupportedPlace::Hangzhou, "zhejiang-hangzhou", true),
        (UnsupportedPlace::Nanjing, "jiangsu-nanjing", true),
        (UnsupportedPlace::Wuhan, "hubei-wuhan", true),
        (UnsupportedPlace::Shenzhen, "guangdong-shenzhen", false),
        (UnsupportedPlace::Sichuan, "sichuan", false),
    ] {
        let place = Place::find_unsupported(stored).unwrap();
        assert_eq!((place.id.as_str(), place.is_supported()), (id, is_supported));
    }
}

#[test]
fn an_unsupported_place_warns_against_an_official_poll() {
    for place in Place::list().filter(|place| !place.is_supported()) {
        let [zh, en] = place.explain(&place.unusual);
        assert!(zh.contains("不要用本系统正式表决") && en.contains("Do not use"), "{}", place.id);
        assert!(place.unsupported_place.is_some(), "{}", place.id);
    }
}

#[test]
fn an_address_finds_its_city_before_its_province() {
    for (address, expected) in [
        ("吉林省长春市朝阳区工农大路 1 号", Some("jilin-changchun")),
        ("长春市南关区", Some("jilin-changchun")),
        ("吉林省四平市铁西区", Some("jilin")),
        ("广东省深圳市南山区", Some("guangdong-shenzhen")),
        ("成都市武侯区", Some("sichuan")),
        ("上海市黄浦区南京东路 100 号", Some("shanghai")),
        ("山东省青岛市市南区济南路 8 号", Some("shandong")),
        ("北京路 5 号", None),
    ] {
        let found = Place::find_by_address(address).map(|place| place.id.as_str());
        assert_eq!(found, expected, "{address}");
    }
}

#[test]
fn each_address_word_finds_its_own_place_and_is_not_a_street_name() {
    for place in Place::list().filter(|place| place.id != "national") {
        assert!(!place.address.is_empty(), "{}", place.id);
        for word in &place.address {
            assert!(word.ends_with(['省', '市', '区']), "{word}");
            assert_eq!(Place::find_by_address(word).unwrap().id, place.id);
        }
    }
}
