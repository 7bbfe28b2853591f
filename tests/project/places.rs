//! Checks that the tables in the reference of places match the files in `crates/election/places`.
//!
//! Set `YEPIAO_WRITE_DOCS=1` to rewrite them.

use std::{env, fs};

use yepiao_assembly::place::{Advice, BallotLaw, Check, LawText, PhoneLaw, Place};
use yepiao_election::rules::{Alternates, Formation, RuleSet, find_place, widen_rules};

const PAGE: &str = "docs/reference/places.md";

/// Everything after this line is generated.
const MARKER: &str = "<!-- tests/project/places.rs generates the rest of this page. -->\n";

fn has_own_rules(place: &Place) -> bool {
    place.is_supported() && (!place.texts.is_empty() || place.id == "national")
}

/// Parses a place's rule set with its full range of seats.
fn parse_rules(place: &Place) -> RuleSet {
    RuleSet::parse(widen_rules(find_place(&place.id).unwrap()).as_bytes()).unwrap()
}

fn write_table(headings: &[&str], describe: fn(&Place) -> Vec<String>) -> String {
    let mut lines = vec![
        format!("| `rules` | {} |", headings.join(" | ")),
        format!("|---|{}", "---|".repeat(headings.len())),
    ];
    for place in Place::list().filter(|place| has_own_rules(place)) {
        lines.push(format!("| `{}` | {} |", place.id, describe(place).join(" | ")));
    }
    lines.join("\n")
}

fn describe_voting(place: &Place) -> Vec<String> {
    let phone = match (parse_rules(place).rules().takes_electronic_votes(), place.phone.value) {
        (false, _) => "**No**",
        (true, PhoneLaw::Allowed) => "Yes",
        (true, PhoneLaw::Platform | PhoneLaw::PlatformReported) => "With a warning",
    };
    let ballot = match place.ballot.value {
        BallotLaw::Secret => "Secret",
        BallotLaw::Signed => "**Signed**",
    };
    let tellers = place.tellers.as_ref().map_or_else(String::new, |rule| match rule.value.max {
        Some(max) => format!("{} to {max}", rule.value.min),
        None => format!("{} or more", rule.value.min),
    });

    let [_, name] = &place.name;
    vec![name.clone(), phone.to_owned(), ballot.to_owned(), tellers]
}

fn describe_committee(place: &Place) -> Vec<String> {
    let set = parse_rules(place);
    let seats = set.rules().seats.value;
    let range = format!("{} to {}", seats.min, seats.max);
    let range = match seats.small_households {
        0 => range,
        u16::MAX => format!("{range}, or {}", seats.small_seats),
        homes => format!("{range}, or {} for up to {homes} homes", seats.small_seats),
    };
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

    vec![range, formation.to_owned(), alternates.to_owned()]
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
    days.map(|days| days.to_string()).into()
}

fn describe_text(text: &LawText) -> String {
    let [title, _] = &text.title;
    match text.check {
        Check::Copy => format!("{title} ({})", text.date),
        Check::Unchecked => format!("{title} ({}, **not checked**)", text.date),
    }
}

/// Returns a line of advice with its articles, or `None` if it cites no local text.
fn write_advice<T>(place: &Place, advice: &Advice<T>) -> Option<String> {
    let [_, line] = place.explain(advice);
    (!advice.articles.is_empty()).then(|| format!("- {line}\n"))
}

fn write_notes(place: &Place) -> String {
    let [_, name] = &place.name;
    let support = if place.is_supported() { "" } else { "**Unsupported.** " };
    let texts: Vec<String> = place.texts.values().map(describe_text).collect();
    let advice = [
        write_advice(place, &place.phone),
        write_advice(place, &place.ballot),
        write_advice(place, &place.unusual),
    ];

    let lines: String = advice.into_iter().flatten().collect();
    format!("### {name}\n\n{support}Texts: {}.\n\n{lines}", texts.join(", ")).trim_end().to_owned()
}

fn generate() -> String {
    let unread = Place::list().filter(|place| place.is_supported() && !has_own_rules(place));
    let unread: Vec<String> = unread.map(|place| format!("`{}`", place.id)).collect();
    let periods = [
        "Preparation, at most",
        "Candidates on display",
        "Meeting notice",
        "Voting, at most",
        "Publish the result within",
        "Result on display",
    ];

    let mut parts = vec![
        "## Voting".to_owned(),
        write_table(&["Place", "Votes by phone", "Ballots", "Tellers"], describe_voting),
        format!(
            "No local text was read for {}, which follow the national rules.",
            unread.join(", ")
        ),
        "## Committees".to_owned(),
        write_table(&["Seats", "`formation`", "Alternates, at most"], describe_committee),
        "## Periods in days".to_owned(),
        write_table(&periods, describe_periods),
        "## What staff are told".to_owned(),
    ];
    parts.extend(Place::list().filter(|place| !place.texts.is_empty()).map(write_notes));
    parts.join("\n\n")
}

#[test]
fn the_reference_matches_the_files_of_places() {
    let page = fs::read_to_string(PAGE).unwrap();
    let (introduction, _) = page.split_once(MARKER).unwrap();
    let expected = format!("{introduction}{MARKER}\n{}\n", generate());

    if env::var_os("YEPIAO_WRITE_DOCS").is_some() {
        fs::write(PAGE, expected).unwrap();
    } else {
        assert!(page == expected, "run YEPIAO_WRITE_DOCS=1 cargo test --test project places");
    }
}
