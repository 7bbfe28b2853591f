//! Tests the built-in rule sets, rule validation and date calculations.

use jiff::civil::{Date, date};
use yepiao_crypto::hash::Digest;

use super::*;

fn national() -> RuleSet {
    RuleSet::parse(BuiltIn::National.text().as_bytes()).unwrap()
}

/// Makes one replacement in the national rule set and returns the resulting faults.
fn faults(from: &str, to: &str) -> Vec<String> {
    let text = BuiltIn::National.text();
    assert!(text.contains(from), "{from}");
    RuleSet::parse(text.replacen(from, to, 1).as_bytes())
        .unwrap_err()
        .iter()
        .map(ToString::to_string)
        .collect()
}

#[test]
fn the_built_in_rule_sets_are_valid() {
    for built_in in BuiltIn::ALL {
        let set = RuleSet::parse(built_in.text().as_bytes()).unwrap();
        assert_eq!(set.digest(), Digest::of(built_in.text().as_bytes()));
        assert_eq!(set.rules().notice_days.value, Period { count: 15, unit: DayUnit::Days });
        assert_eq!(set.rules().notice_days.basis, Basis::L);
    }
    let changchun = RuleSet::parse(BuiltIn::JilinChangchun.text().as_bytes()).unwrap();
    assert_eq!(changchun.rules().id, "jilin-changchun");
    assert_eq!(changchun.rules().chair_body.value, ChairBody::NamedBySubdistrict);
    assert_eq!(national().rules().ranking.basis, Basis::A);
}

#[test]
fn rejects_unlawful_rules_with_a_reason() {
    for (from, to, message) in [
        (
            "count = 15",
            "count = 14",
            "notice_days.value.count: 14 is not allowed; expected 15 to 366 (物业管理条例 14: at least 15 days before the meeting)",
        ),
        (
            "count = 30",
            "count = 31",
            "filing_days.value.count: 31 is not allowed; expected 1 to 30 (物业管理条例 16: within 30 days)",
        ),
        (
            "value = \"first_valid\"",
            "value = \"electronic\"",
            "conflict.value: unknown variant `electronic`, expected `first_valid` or `paper`: an opened paper ballot cannot be withdrawn, so the electronic ballot cannot prevail",
        ),
        (
            "value = \"people_and_area\"",
            "value = \"options\"",
            "live_turnout.value: unknown variant `options`, expected `people_and_area` or `nothing`: no regulation permits partial results during voting",
        ),
        (
            "min = 5, max = 11",
            "min = 5, max = 10",
            "seats.value: min and max must be odd and 5 <= min <= max <= 11 (指导规则 31)",
        ),
        (
            "small_seats = 0",
            "small_seats = 3",
            "seats.value.small_seats: must be odd, at least 3 and below min, or 0 if small_households is 0",
        ),
        (
            "min = 5, max = 60",
            "min = 61, max = 60",
            "vote_window_days.value: must satisfy 1 <= min <= max <= 366",
        ),
        (
            "[\"sms\", ",
            "[\"witness\", ",
            "identity_level.value: must list at least one level, without duplicates",
        ),
        ("after_result = 3", "after_result = 2", "retention_years.value.after_result: at least 3"),
        ("source = \"物业管理条例 14\"", "source = \" \"", "notice_days.source: must not be empty"),
        ("schema = 1", "schema = 3", "schema: only 1 and 2 are supported"),
        (
            "from = 2026-01-01",
            "from = 2026-01-04",
            "calendar.value: holidays: 元旦 ends before it begins",
        ),
        (
            "    2026-01-04",
            "    2026-01-05",
            "calendar.value: working_weekends: 2026-01-05 is not a weekend day of `years` outside the holidays",
        ),
        (
            "from = 2026-01-01",
            "from = 2026-01-01T00:00:00",
            "calendar.value.holidays[0].from: `2026-01-01T00:00:00` is not a date, e.g. 2026-10-01",
        ),
    ] {
        assert_eq!(faults(from, to), [message]);
    }
}

#[test]
fn accepts_exactly_the_known_keys() {
    assert!(faults("schema = 1", "schema = 1\nquorum = 1")[0].contains("unknown field `quorum`"));
    assert!(
        faults("basis = \"L\"", "basis = \"L\"\nnote = \"x\"")[0].contains("unknown field `note`")
    );
    assert!(faults("[tie]\n", "[tie_rule]\n")[0].contains("unknown field `tie_rule`"));
    assert!(faults("basis = \"L\"", "basis = \"X\"")[0].contains("unknown variant `X`"));
    assert!(faults("value = 3\n", "value = -3\n")[0].starts_with("proxy_cap.value: "));
    assert!(faults("value = 3\n", "value = 3.0\n")[0].starts_with("proxy_cap.value: "));
    assert!(faults("[tie]\nvalue = \"revote\"\n", "[tie]\n")[0].contains("missing field `value`"));
    for wrong in [&b""[..], b"\xff", b"schema = ", b"schema = 1\nschema = 1"] {
        assert!(RuleSet::parse(wrong).is_err());
    }
    let nested = format!("schema = {}{}", "[".repeat(50_000), "]".repeat(50_000));
    assert!(RuleSet::parse(nested.as_bytes()).is_err());
}

fn last_day(start: Date, count: u16, unit: DayUnit) -> Result<Date, CalendarFault> {
    national().rules().calendar.value.last_day(start, Period { count, unit })
}

#[test]
fn a_period_ends_as_the_civil_code_says() {
    use DayUnit::{Days, WorkingDays};
    for (start, count, unit, last, why) in [
        (date(2026, 3, 2), 15, Days, date(2026, 3, 17), "the first day is not counted (201)"),
        (date(2026, 3, 7), 7, Days, date(2026, 3, 16), "the last day is a Saturday: Monday (203)"),
        (
            date(2026, 9, 24),
            7,
            Days,
            date(2026, 10, 8),
            "the last day is National Day: the day after the rest",
        ),
        (date(2026, 2, 7), 7, Days, date(2026, 2, 14), "a Saturday that is worked"),
        (date(2026, 2, 7), 9, Days, date(2026, 2, 24), "New Year: out of the whole holiday"),
        (
            date(2026, 4, 30),
            5,
            WorkingDays,
            date(2026, 5, 11),
            "Labour Day is skipped, Saturday the 9th is worked",
        ),
        (date(2026, 5, 6), 0, Days, date(2026, 5, 6), "nothing to wait for"),
    ] {
        assert_eq!(last_day(start, count, unit), Ok(last), "{why}");
    }
    // Saturday 9 May is a working day, so the three days are 7, 8 and 9 May.
    assert_eq!(last_day(date(2026, 5, 6), 3, WorkingDays), Ok(date(2026, 5, 9)));
    let last = *national().rules().calendar.value.years.last().unwrap();
    assert_eq!(last_day(date(last, 12, 20), 15, Days), Err(CalendarFault::NoTable(last + 1)));
    assert_eq!(last_day(date(9999, 12, 31), 1, Days), Err(CalendarFault::OutOfRange));
}

#[test]
fn day_boundaries_use_local_time() {
    let national = national();
    let calendar = &national.rules().calendar.value;
    // 2026-03-01T15:59:59.999Z is the last moment of 1 March in China.
    let end = calendar.end_of(date(2026, 3, 1)).unwrap();
    assert_eq!(end, 1_772_380_800_000);
    assert_eq!(calendar.date_at(end - 1), Ok(date(2026, 3, 1)));
    assert_eq!(calendar.date_at(end), Ok(date(2026, 3, 2)));
    assert_eq!(calendar.date_at(i64::MAX), Err(CalendarFault::OutOfRange));
    assert_eq!(calendar.end_of(Date::MAX), Err(CalendarFault::OutOfRange));
}

#[test]
fn alternate_limit_depends_on_the_rule_and_seat_count() {
    assert_eq!(
        [Alternates::None, Alternates::HalfOfSeats, Alternates::AsManyAsSeats]
            .map(|rule| rule.most(7)),
        [0, 3, 7]
    );
}

#[test]
fn formation_needs_the_minimum_over_half_or_all_of_the_seats() {
    let needed = |rule: Formation| [5, 7, 10, 11].map(|seats| rule.count_needed(5, seats));
    assert_eq!(needed(Formation::Minimum), [5, 5, 5, 5]);
    assert_eq!(needed(Formation::OverHalf), [5, 5, 6, 6]);
    assert_eq!(needed(Formation::AllSeats), [5, 7, 10, 11]);
}

/// Lists a jurisdiction's differences from the national rules, as `key value basis article`.
fn list_differences(place: &str) -> Vec<String> {
    let national = cited(&text::widen(BuiltIn::National.text())).unwrap();
    let show = |rule: &Cited| {
        let value = match rule.value.get("min") {
            Some(min) => format!("{min}-{}/{}", rule.value["max"], rule.value["small_seats"]),
            None => rule.value.get("count").unwrap_or(&rule.value).to_string().replace('"', ""),
        };
        let article = rule
            .source
            .split_once("第 ")
            .map_or("-", |(_, rest)| rest.split_once(" 条").unwrap().0);
        format!("{} {value} {}{article}", rule.key.trim_end_matches("_days"), rule.basis)
    };
    cited(&text::widen(find_place(place).unwrap()))
        .unwrap()
        .iter()
        .filter(|rule| !national.contains(rule))
        .map(show)
        .collect()
}

/// Model-labelled from public copies of the texts.
const DIFFERENCES: [(&str, &str); 8] = [
    (
        "beijing",
        "chair_body named_by_subdistrict L31, prep_limit 60 L32, roll_publish 7 A32, \
         candidate_publish 7 A32, notice 15 L35, result_publish 3 L37, filing 30 L43, seats \
         5-17/3 L39, alternates as_many_as_seats L39, channel official_only L35",
    ),
    (
        "chongqing",
        "chair_body subdistrict L17, prep_limit 180 A19, roll_publish 7 A18, candidate_publish 7 \
         A18, notice 15 L14, filing 30 L27, seats 5-11/0 L25, merge_owner identical_sets L20, \
         channel electronic_and_paper A21, proxy_cap 3 L22",
    ),
    (
        "henan-zhengzhou",
        "chair_body subdistrict L14, prep_limit 60 L15, roll_publish 7 L23, candidate_publish 7 \
         L19, notice 15 L14, filing 30 L20, seats 5-11/0 S19, channel electronic_and_paper L17",
    ),
    (
        "jilin-changchun",
        "chair_body named_by_subdistrict L26, prep_limit 90 L29, roll_publish 7 L28, \
         candidate_publish 7 L28, notice 15 L37, result_publish 7 L39, result_comment 7 A42, \
         filing 30 L46, seats 5-11/0 L42, alternates as_many_as_seats L45, ranking \
         people_then_area A45, tie lot L45, parking_as_area false A32, merge_owner identical_sets \
         L32, channel electronic_and_paper A24, proxy_cap 3 A38, proxy_ban property_staff A38, \
         retention_years {after_result:5,after_term:3} S23",
    ),
    (
        "shaanxi-xian",
        "chair_body subdistrict L12, prep_limit 90 L14, roll_publish 7 A13, candidate_publish 7 \
         A13, notice 15 L14, filing 30 L25, seats 5-11/0 S24, channel electronic_and_paper L22",
    ),
    (
        "shandong",
        "prep_limit 90 L22, roll_publish 7 A22, candidate_publish 7 A22, notice 15 L14, \
         result_publish 3 L32, filing 30 L31, seats 5-17/0 L30, merge_owner identical_sets L25, \
         channel electronic_and_paper L26",
    ),
    (
        "shanghai",
        "chair_body subdistrict L18, prep_limit 90 L19, roll_publish 7 A19, candidate_publish 7 \
         A19, notice 15 L14, result_publish 3 L24, filing 30 L26, seats 5-17/0 L23, channel \
         electronic_and_paper S21",
    ),
    (
        "tianjin",
        "chair_body subdistrict L17, roll_publish 7 A18, candidate_publish 7 A18, notice 15 L14, \
         filing 30 L27, seats 5-15/0 L25, channel electronic_and_paper A20",
    ),
];

#[test]
fn each_jurisdiction_has_the_expected_local_rules() {
    for (place, expected) in DIFFERENCES {
        assert_eq!(list_differences(place), expected.split(", ").collect::<Vec<_>>(), "{place}");
    }
}

/// Drafts are rebuilt and digests change with the text, so the merge must not reformat it.
#[test]
fn merging_a_place_gives_the_pinned_bytes() {
    let (rules, _) = find_place("chongqing").unwrap().split_once("# Rest days").unwrap();
    assert_eq!(
        Digest::of(rules.as_bytes()).to_string(),
        "4c3515c6fe762df394bf61eb46f6c0a1f5b44f7c14c85baad9c933ed73c9a6d0"
    );
}

#[test]
fn correcting_a_province_changes_the_head_of_its_cities() {
    let national = BuiltIn::National.text();
    let city = "# City\n\nschema = 1\nid = \"a-b\"\nname = \"B\"\n";
    let [old, new] =
        ["# Old\n", "# New\n"].map(|province| text::merge(national, &[province, city]));
    assert_ne!(text::head(&old), text::head(&new));
}

#[test]
fn holiday_is_reported_only_if_it_delays_the_deadline() {
    let set = national();
    let find = |start, count, unit| {
        set.rules()
            .calendar
            .value
            .find_delaying_holiday(start, Period { count, unit })
            .map(|holiday| holiday.name.as_str())
    };
    assert_eq!(find(date(2026, 2, 10), 7, DayUnit::Days), Some("春节"));
    assert_eq!(find(date(2026, 2, 12), 5, DayUnit::WorkingDays), Some("春节"));
    // The holiday lies within the period; only a weekend moves the end.
    assert_eq!(
        [find(date(2026, 2, 12), 15, DayUnit::Days), find(date(2026, 3, 7), 7, DayUnit::Days)],
        [None, None]
    );
}

#[test]
fn a_place_decides_how_many_winners_form_a_committee() {
    use crate::package::{CommitteeItem, CommitteeVote, Scope};

    for (place, scope, seats, least) in [
        ("national", Scope::Whole, 11, 5),
        ("beijing", Scope::Whole, 17, 5),
        ("zhejiang-hangzhou", Scope::Whole, 3, 3),
        ("zhejiang-hangzhou", Scope::Whole, 9, 5),
        ("zhejiang-hangzhou", Scope::Whole, 11, 6),
        ("guangdong-dongguan", Scope::Whole, 9, 9),
        ("guangdong-dongguan", Scope::Vacancies, 4, 1),
    ] {
        let set = RuleSet::parse(text::widen(find_place(place).unwrap()).as_bytes()).unwrap();
        let item = CommitteeItem {
            title: "选举".into(),
            text: String::new(),
            scope,
            seats,
            alternates: 0,
            vote: CommitteeVote::Each,
            candidates: Vec::new(),
        };
        assert_eq!(item.committee(set.rules(), set.formation()).least, least, "{place} {seats}");
    }
}
