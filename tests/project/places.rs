//! Checks that the English and Chinese references of places match the files in
//! `crates/election/places`.
//!
//! Set `YEPIAO_WRITE_DOCS=1` to rewrite them.

use std::{env, fs};

use yepiao_assembly::place::{Advice, BallotLaw, Check, LawText, PhoneLaw, Place};
use yepiao_election::language::Text;
use yepiao_election::rules::{Alternates, Formation, RuleSet, find_place, widen_rules};

const ENGLISH_PAGE: &str = "docs/reference/places.md";
const CHINESE_PAGE: &str = "docs/reference/places.zh-CN.md";

/// Everything after this line is generated.
const MARKER: &str = "<!-- tests/project/places.rs generates the rest of this page. -->\n";

fn has_own_rules(place: &Place) -> bool {
    place.is_supported() && (!place.texts.is_empty() || place.id == "national")
}

/// Parses a place's rule set with its full range of seats.
fn parse_rules(place: &Place) -> RuleSet {
    RuleSet::parse(widen_rules(find_place(&place.id).unwrap()).as_bytes()).unwrap()
}

fn write_table(headings: &[&str], describe: impl Fn(&Place) -> Vec<String>) -> String {
    let mut lines = vec![
        format!("| {} |", headings.join(" | ")),
        format!("|{}", "---|".repeat(headings.len())),
    ];
    for place in Place::list().filter(|place| has_own_rules(place)) {
        lines.push(format!("| {} |", describe(place).join(" | ")));
    }
    lines.join("\n")
}

fn quote_id(place: &Place) -> String {
    format!("`{}`", place.id)
}

/// Returns the place's name, and its rules for phones, ballots and tellers.
fn describe_voting(place: &Place) -> [Text<String>; 4] {
    let phone = match (parse_rules(place).rules().takes_electronic_votes(), place.phone.value) {
        (false, _) => ["**不可以**", "**No**"],
        (true, PhoneLaw::Allowed) => ["可以", "Yes"],
        (true, PhoneLaw::Platform | PhoneLaw::PlatformReported) => {
            ["可能不被认可", "With a warning"]
        }
    };
    let ballot = match place.ballot.value {
        BallotLaw::Secret => ["不记名", "Secret"],
        BallotLaw::Signed => ["**记名**", "**Signed**"],
    };
    let tellers = match place.tellers.as_ref().map(|rule| (rule.value.min, rule.value.max)) {
        Some((min, Some(max))) => [format!("{min} 至 {max} 人"), format!("{min} to {max}")],
        Some((min, None)) => [format!("至少 {min} 人"), format!("{min} or more")],
        None => Text::default(),
    };

    [place.name.clone(), phone.map(str::to_owned), ballot.map(str::to_owned), tellers]
}

fn describe_seats(place: &Place) -> Text<String> {
    let seats = parse_rules(place).rules().seats.value;
    let (min, max, small) = (seats.min, seats.max, seats.small_seats);
    match seats.small_households {
        0 => [format!("{min} 至 {max} 人"), format!("{min} to {max}")],
        u16::MAX => {
            [format!("{min} 至 {max} 人，或者 {small} 人"), format!("{min} to {max}, or {small}")]
        }
        homes => [
            format!("{min} 至 {max} 人；不超过 {homes} 户的，可以是 {small} 人"),
            format!("{min} to {max}, or {small} for up to {homes} homes"),
        ],
    }
}

fn describe_committee(place: &Place) -> Vec<String> {
    let set = parse_rules(place);
    let [_, seats] = describe_seats(place);
    let formation = match set.formation() {
        Formation::Minimum => "`minimum`",
        Formation::OverHalf => "`over_half`",
        Formation::AllSeats => "`all_seats`",
    };
    let alternates = match set.rules().alternates.value {
        Alternates::None => "None",
        Alternates::HalfOfSeats => "Half the seats",
        Alternates::AsManyAsSeats => "One for each seat",
    };

    vec![quote_id(place), seats, formation.to_owned(), alternates.to_owned()]
}

fn describe_periods(place: &Place) -> Vec<String> {
    let set = parse_rules(place);
    let rules = set.rules();
    let days = [
        rules.prep_limit_days.value.count,
        rules.candidate_publish_days.value.count,
        rules.notice_days.value.count,
        rules.vote_window_days.value.max,
        rules.result_publish_days.value.count,
        rules.result_comment_days.value.count,
    ];
    [quote_id(place)].into_iter().chain(days.map(|days| days.to_string())).collect()
}

fn describe_text(text: &LawText) -> Text<String> {
    let ([title, _], date) = (&text.title, &text.date);
    match text.check {
        Check::Copy => [format!("《{title}》（{date}）"), format!("{title} ({date})")],
        Check::Unchecked => [
            format!("《{title}》（{date}，**未核对**）"),
            format!("{title} ({date}, **not checked**)"),
        ],
    }
}

fn describe_texts(place: &Place) -> Text<String> {
    let texts = place.texts.values().map(describe_text);
    let (zh, en): (Vec<_>, Vec<_>) = texts.map(|[zh, en]| (zh, en)).unzip();
    [zh.join("、"), en.join(", ")]
}

/// Returns a line of advice in Chinese, or `None` if it cites no local text.
fn write_advice<T>(place: &Place, advice: &Advice<T>) -> Option<String> {
    let [line, _] = place.explain(advice);
    (!advice.articles.is_empty()).then(|| format!("- {line}\n"))
}

fn write_chinese_notes(place: &Place) -> String {
    let ([name, _], [texts, _]) = (&place.name, describe_texts(place));
    let support = if place.is_supported() { "" } else { "**暂不支持正式表决**。" };
    let advice = [
        write_advice(place, &place.phone),
        write_advice(place, &place.ballot),
        write_advice(place, &place.unusual),
    ];

    let lines: String = advice.into_iter().flatten().collect();
    format!("### {name}\n\n{support}参照的文本：{texts}。\n\n{lines}").trim_end().to_owned()
}

fn list_unread() -> impl Iterator<Item = &'static Place> {
    Place::list().filter(|place| place.is_supported() && !has_own_rules(place))
}

fn list_read() -> impl Iterator<Item = &'static Place> {
    Place::list().filter(|place| !place.texts.is_empty())
}

fn generate_english() -> String {
    let voting =
        write_table(&["`rules`", "Place", "Votes by phone", "Ballots", "Tellers"], |place| {
            [quote_id(place)].into_iter().chain(describe_voting(place).map(|[_, en]| en)).collect()
        });
    let unread: Vec<String> = list_unread().map(quote_id).collect();
    let periods = [
        "`rules`",
        "Preparation, at most",
        "Candidates on display",
        "Meeting notice",
        "Voting, at most",
        "Publish the result within",
        "Result on display",
    ];
    let sources = list_read().map(|place| {
        let ([_, name], [_, texts]) = (&place.name, describe_texts(place));
        format!("- {name}: {texts}")
    });

    [
        "## Voting".to_owned(),
        voting,
        format!(
            "No local text was read for {}, which follow the national rules.",
            unread.join(", ")
        ),
        "## Committees".to_owned(),
        write_table(
            &["`rules`", "Seats", "`formation`", "Alternates, at most"],
            describe_committee,
        ),
        "## Periods in days".to_owned(),
        write_table(&periods, describe_periods),
        "## Sources".to_owned(),
        sources.collect::<Vec<_>>().join("\n"),
    ]
    .join("\n\n")
}

fn generate_chinese() -> String {
    let voting =
        write_table(&["地方", "手机投票", "选票", "计票人", "委员"], |place| {
            let cells = describe_voting(place).into_iter().chain([describe_seats(place)]);
            cells.map(|[zh, _]| zh).collect()
        });
    let unread: Vec<&str> = list_unread().map(|place| place.name[0].as_str()).collect();

    let mut parts = vec![
        "## 投票方式".to_owned(),
        voting,
        format!("{}的地方条例还没有读过，暂时按全国的规定办。", unread.join("、")),
        "## 各地的说明".to_owned(),
    ];
    parts.extend(list_read().map(write_chinese_notes));
    parts.join("\n\n")
}

#[test]
fn both_references_match_the_files_of_places() {
    for (path, generated) in
        [(ENGLISH_PAGE, generate_english()), (CHINESE_PAGE, generate_chinese())]
    {
        let page = fs::read_to_string(path).unwrap();
        let (introduction, _) = page.split_once(MARKER).unwrap();
        let expected = format!("{introduction}{MARKER}\n{generated}\n");

        if env::var_os("YEPIAO_WRITE_DOCS").is_some() {
            fs::write(path, expected).unwrap();
        } else {
            assert!(
                page == expected,
                "{path}: run YEPIAO_WRITE_DOCS=1 cargo test --test project places"
            );
        }
    }
}
