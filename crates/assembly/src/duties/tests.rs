use jiff::civil::date;
use yepiao_election::rules::{Basis, RuleSet, list_places};
use yepiao_election::weight::Weight;

use super::*;

fn law(place: &str) -> &'static Law {
    find_law(place).unwrap()
}

#[test]
fn every_rule_set_has_a_valid_table_of_local_law() {
    for (id, files) in list_place_files() {
        assert_eq!(parse_law(&files).err().map(|fault| fault.to_string()), None, "{id}");
    }
    for text in list_places() {
        let rules = RuleSet::parse(text.as_bytes()).unwrap();
        assert!(find_law(&rules.rules().id).is_some(), "{}", rules.rules().id);
    }
}

#[test]
fn every_value_cites_a_source_or_is_labelled_as_a_default() {
    let files = list_place_files().flat_map(|(_, files)| files);
    let tables = files.flat_map(|file| file.split("\n[").filter(|table| table.starts_with("law.")));
    for text in tables.chain([NATIONAL]) {
        let lines: Vec<&str> = text.lines().collect();
        for pair in lines.windows(2).filter(|pair| pair[0].starts_with("basis = ")) {
            let is_default = pair[0] == "basis = \"A\"";
            assert_eq!(
                (pair[1].contains("默认值"), pair[1].contains('《')),
                (is_default, !is_default),
                "{}",
                pair[1]
            );
        }
    }
}

#[test]
fn local_law_overrides_individual_national_duties() {
    let basis = |place, duty| law(place).duty(duty).map(|row| row.basis);
    assert_eq!(basis("jilin-changchun", Duty::PostAgenda), Some(Basis::L));
    assert_eq!(basis("jilin-changchun", Duty::AnswerIssue), Some(Basis::A));
    assert_eq!(basis("national", Duty::TellResidents), None);
    assert_eq!(law("shaanxi-xian").recall, law("national").recall);
    let around_a_meeting: Vec<Duty> =
        law("jilin-changchun").duties_of(Event::Meeting).map(|(duty, _)| duty).collect();
    assert_eq!(around_a_meeting, [Duty::PostAgenda, Duty::TellResidents, Duty::PostResolutions]);
}

#[test]
fn a_city_inherits_the_duties_that_it_does_not_override() {
    let source = |place, duty| law(place).duty(duty).unwrap().source.as_str();
    assert_eq!(source("shaanxi", Duty::FirstMeeting), "《陕西省物业服务管理条例》第 52 条");
    assert_eq!(source("shaanxi-xian", Duty::FirstMeeting), "《西安市物业管理条例》第 24 条");
    assert_eq!(source("shaanxi-xian", Duty::PostAgenda), "《陕西省物业服务管理条例》第 53 条");
}

#[test]
fn company_decisions_are_inferred_only_from_template_wording() {
    let fill = |template: &str| {
        template.lines().next().unwrap().replace("【请填写：物业公司全称】", "绿园物业服务有限公司")
    };
    let renewal =
        fill(include_str!("../../../../src/web/src/desk/next-vote/templates/renewal.txt"));
    let dismissal =
        fill(include_str!("../../../../src/web/src/desk/next-vote/templates/dismissal.txt"));
    let plan =
        fill(include_str!("../../../../src/web/src/desk/next-vote/templates/selection_plan.txt"));

    for (title, meaning) in [
        (renewal.as_str(), CompanyDecision::Renewal),
        (dismissal.as_str(), CompanyDecision::Dismissal),
        (plan.as_str(), CompanyDecision::Plan),
        ("是否选聘绿园物业", CompanyDecision::Hire),
        ("是否选聘新的物业", CompanyDecision::Other),
        ("是否解聘绿园物业，聘用安和物业", CompanyDecision::Other),
        ("是否暂不解聘绿园物业", CompanyDecision::Other),
        ("是否更换物业", CompanyDecision::Other),
    ] {
        assert_eq!(CompanyDecision::of_question(title), meaning, "{title}");
    }
}

#[test]
fn deadlines_clamp_to_the_end_of_shorter_months() {
    let due = |place| law(place).due(Duty::BeginRenewal, date(2032, 5, 31));
    assert_eq!(due("jilin-changchun"), Some(date(2032, 2, 29)));
    assert_eq!(due("beijing"), Some(date(2031, 11, 30)));
    assert_eq!(due("shandong"), Some(date(2032, 3, 2)));
    assert_eq!(law("national").due(Duty::HandOver, Date::MAX), None);
}

#[test]
fn an_accounting_period_is_complete_only_after_its_last_day() {
    let ends = |today| {
        list_ended_periods(date(2027, 4, 1), 3, today)
            .into_iter()
            .map(|(_, until)| until)
            .collect::<Vec<_>>()
    };
    assert_eq!(ends(date(2027, 6, 30)), []);
    assert_eq!(ends(date(2028, 1, 1)), [date(2027, 6, 30), date(2027, 9, 30), date(2027, 12, 31)]);
}

#[test]
fn petition_thresholds_are_inclusive() {
    let weight = |people, area| Weight { people, area };
    let total = weight(780, 6_240_000);
    let either = law("guangdong-dongguan").meeting_petition.value;
    let thresholds = [
        law("national").meeting_petition.value,
        law("jilin-changchun").meeting_petition.value,
        either,
    ];
    let reached = |signed| thresholds.map(|threshold| threshold.is_reached(signed, total));

    assert_eq!(reached(weight(155, 1_300_000)), [false, false, true]);
    assert_eq!(reached(weight(156, 1_247_999)), [true, false, true]);
    assert_eq!(reached(weight(156, 1_248_000)), [true, true, true]);
    assert_eq!(reached(weight(155, 1_247_999)), [false, false, false]);

    assert_eq!(thresholds[0].needed(weight(781, 6_240_000)), (157, None));
    assert_eq!(
        law("jilin-changchun").first_meeting_petition.value.needed(total),
        (39, Some(312_000))
    );

    let ten_owners = law("henan-zhengzhou").first_meeting_petition.value;
    assert_eq!(
        [9, 10].map(|people| ten_owners.is_reached(weight(people, 0), total)),
        [false, true]
    );
    assert!(!either.is_reached(weight(1, 5_810), weight(780, 0)));
}

#[test]
fn a_committee_is_too_small_when_under_half_its_seats_are_filled() {
    let too_few = |members, seats| law("beijing").has_too_few(members, seats);
    assert_eq!([too_few(3, 7), too_few(4, 7), too_few(3, 6)], [true, false, false]);
}

#[test]
fn a_committee_in_linyi_is_too_small_below_two_thirds_of_its_seats() {
    let too_few = |members, seats| law("shandong-linyi").has_too_few(members, seats);
    assert_eq!([too_few(4, 7), too_few(5, 7), too_few(6, 9)], [true, false, false]);
}

/// Lists a jurisdiction's non-default values as `name value article`.
fn list_values(law: &Law) -> Vec<String> {
    fn show<T>(
        name: &str,
        rule: Option<&Ruled<T>>,
        value: impl Fn(&T) -> String,
    ) -> Option<String> {
        let rule = rule.filter(|rule| rule.basis != Basis::A)?;
        let article = rule
            .source
            .split_once("第 ")
            .map_or("-", |(_, rest)| rest.split_once(" 条").unwrap().0);
        Some(format!(
            "{name} {} {article}{}",
            value(&rule.value),
            if rule.basis == Basis::S { "?" } else { "" }
        ))
    }

    let threshold = |value: &Threshold| match value {
        Threshold::Share { percent, of } => format!("{percent}%{of:?}"),
        Threshold::Owners { owners } => owners.to_string(),
    };
    let fraction = |value: &Fraction| match value {
        Fraction::MoreThan([part, whole]) => format!(">{part}/{whole}"),
        Fraction::AtLeast([part, whole]) => format!(">={part}/{whole}"),
    };
    let offset = |value: &Offset| match value {
        Offset::Days(days) => format!("{days}d"),
        Offset::Months(months) => format!("{months}m"),
    };

    let values = [
        show("first", Some(&law.first_meeting_petition), threshold),
        show("meeting", Some(&law.meeting_petition), threshold),
        show("recall", Some(&law.recall_petition), threshold),
        show("recall_answer", law.recall_answer.as_ref(), offset),
        show("years", Some(&law.term_years), |years| format!("{}-{}", years.min, years.max)),
        show("too_few", Some(&law.too_few), fraction),
        show("members_notice", Some(&law.members_notice_days), u16::to_string),
        show("alternate_notice", Some(&law.alternate_notice_days), u16::to_string),
        show("seat_ends", Some(&law.seat_ends), bool::to_string),
        show("after_term", Some(&law.after_term), bool::to_string),
        show("pause", Some(&law.renewal_pause), bool::to_string),
        show("quorum", Some(&law.quorum), fraction),
        show("majority", Some(&law.majority), fraction),
        show("of_present", Some(&law.majority_of_present), bool::to_string),
        show("absent_votes", Some(&law.absent_votes), bool::to_string),
        show("absence", Some(&law.absence), fraction),
        show("accounts", Some(&law.accounts_months), u8::to_string),
        show("disclosure", law.disclosure_answer_days.as_ref(), |period| {
            format!("{}{:?}", period.count, period.unit)
        }),
    ];

    let duties = law
        .duties
        .iter()
        .map(|(duty, row)| show((*duty).into(), Some(row), |deadline| offset(&deadline.offset)));
    values.into_iter().chain(duties).flatten().collect()
}

/// Model-labelled from public copies of the texts. `?` marks a secondary source.
const VALUES: [(&str, &str); 17] = [
    ("national", "meeting 20%People 13, recall 20%People 13, years 1-5 -?, first_meeting 7d 32?"),
    (
        "beijing",
        "first 5%Either 30, meeting 20%People 35, recall 20%People 35, years 1-5 41, too_few \
         >=1/2 48, seat_ends true 46, quorum >1/2 45, majority >1/2 45, absence >=1/2 46, \
         accounts 12 70, first_meeting 7d 42, file_change 30d 50, begin_renewal -6m 49, \
         tell_residents -5d 45, post_resolutions 3d 45, regular_meeting 2m 45, vote_on_contract \
         -6m 75, form_group 60d 31",
    ),
    (
        "chongqing",
        "first 20%People 16, meeting 20%People 24, recall 20%People 35, years 5-5 25, too_few \
         >=1/2 37, seat_ends true 34, after_term true 38, pause true 38, quorum >1/2 32, majority \
         >1/2 32, accounts 6 30, first_meeting 7d 32?, hand_over 10d 41, return_papers 10d 41, \
         file_change 30d 27, begin_renewal -90d 38, post_resolutions 3d 32, regular_meeting 3m \
         31, vote_on_contract -90d 66",
    ),
    (
        "guangdong-dongguan",
        "meeting 20%Either 14, recall 20%Either 14, years 1-5 26, first_meeting 7d 32?, \
         file_change 15d 27, begin_renewal -3m 34, form_group 30d 13",
    ),
    (
        "heilongjiang",
        "first 10 14, meeting 20%People 13, recall 20%People 13, years 1-5 -?, first_meeting 7d \
         32?, form_group 45d 15",
    ),
    (
        "neimenggu",
        "meeting 20%People 13, recall 20%People 13, years 3-5 28, quorum >1/2 30, majority >1/2 \
         30, of_present true 30, first_meeting 7d 32?",
    ),
    (
        "shandong-linyi",
        "meeting 20%People 28, recall 20%People 34, years 1-5 30, too_few >=2/3 13, seat_ends \
         false 34, quorum >=2/3 32, majority >1/2 32, first_meeting 7d 30, file_change 30d 31, \
         begin_renewal -90d 33, post_resolutions 3d 32",
    ),
    (
        "guangdong-guangzhou",
        "first 10%People 47, meeting 20%People 13, recall 20%People 25, years 1-5 26, \
         first_meeting 7d 32?, file_change 15d 27, begin_renewal -3m 34, form_group 6m 47",
    ),
    (
        "hubei-wuhan",
        "first 1 24, meeting 20%People 13, recall 20%People 13, years 1-5 31, accounts 6 39, \
         first_meeting 7d 32?, form_group 30d 24",
    ),
    (
        "jiangsu-nanjing",
        "first 10 15, meeting 20%Both 18, recall 20%Both 18, years 3-5 21, pause true 24, \
         first_meeting 7d 32?, begin_renewal -3m 24, form_group 60d 15",
    ),
    (
        "zhejiang-hangzhou",
        "meeting 20%People 13, recall 20%People 31, years 3-5 33, accounts 6 30, first_meeting 7d \
         32?, begin_renewal -3m 33",
    ),
    (
        "henan-zhengzhou",
        "first 10 14, meeting 20%People 17, recall 20%People 33, years 1-5 19, \
         seat_ends true 34, quorum >1/2 30, majority >=1/2 30, accounts 3 19, disclosure \
         7WorkingDays 19, first_meeting 7d 32?, hand_over 10d 35, return_papers 3d 35, \
         file_change 30d 20, begin_renewal -90d 25, post_resolutions 3d 30, vote_on_contract -90d \
         55, form_group 30d 14",
    ),
    (
        "jilin-changchun",
        "first 5%Either 25, meeting 20%Both 36, recall 20%Both 36, years 1-5 42, members_notice 7 \
         42, alternate_notice 7 45, seat_ends true 51, after_term true 53, quorum >1/2 48, \
         majority >1/2 48, absence >=1/2 52, accounts 12 94, disclosure 7Days 81, report_decision \
         7d 39, first_meeting 7d 42, hand_over 10d 53, return_papers 3d 53, file_change 30d 46, \
         begin_renewal -3m 53, post_agenda -7d 49, tell_residents -5d 49, post_resolutions 3d 48, \
         demanded_meeting 7d 48, form_group 60d 25",
    ),
    (
        "shaanxi-xian",
        "first 20 10, meeting 20%Both 41, recall 20%People 56, recall_answer 30d 56, years 3-5 24, seat_ends true 49, quorum >1/2 54, majority >=1/2 54, absent_votes \
         true 54, accounts 6 30, first_meeting 15d 24, hand_over 10d 55, return_papers 3d 32, \
         file_change 15d 25, begin_renewal -3m 31, post_agenda -3d 53, tell_residents -3d 53, \
         post_resolutions 3d 29, regular_meeting 3m 52, vote_on_contract -90d 71, form_group 30d \
         10",
    ),
    (
        "shandong",
        "meeting 20%People 28, recall 20%People 34, years 1-5 30, seat_ends false 34, quorum \
         >=2/3 32, majority >1/2 32, first_meeting 7d 30, file_change 30d 31, begin_renewal -90d \
         33, post_resolutions 3d 32",
    ),
    (
        "shanghai",
        "first 1 17, meeting 20%People 29, recall 20%People 29, years 3-5 23, \
         too_few >=1/2 38, seat_ends true 36, pause true 33, quorum >1/2 30, majority >1/2 30, \
         absence >=1/2 36, accounts 3 80, first_meeting 7d 32?, return_papers 10d 35, file_change \
         30d 39, begin_renewal -5m 33, post_resolutions 3d 30, regular_meeting 2m 30, form_group \
         60d 18, post_accounts 15d 14",
    ),
    (
        "tianjin",
        "first 1 17, meeting 20%People 23, recall 20%People 23, years 1-5 -?, seat_ends true 29, \
         quorum >1/2 28, majority >=1/2 28, first_meeting 7d 32?, hand_over 20d 30, return_papers \
         5d 30, file_change 30d 27, form_group 1m 17",
    ),
];

#[test]
fn local_values_match_the_cited_articles() {
    for (place, expected) in VALUES {
        assert_eq!(list_values(law(place)), expected.split(", ").collect::<Vec<_>>(), "{place}");
    }
}
