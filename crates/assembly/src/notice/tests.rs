//! Tests the validation, legal periods and posting log of notices.

use jiff::civil::date;
use yepiao_election::outcome::{Language, Subject};
use yepiao_election::package::{Agenda, AgendaItem, AgendaMatter};
use yepiao_election::rules::{BuiltIn, NonResponse, RuleSet};

use super::period::{PeriodFault, check, last_day};
use super::posting::{Posting, PostingSummary, Seen, hung};
use super::*;
use crate::nomination::review::Person;

fn rules() -> RuleSet {
    RuleSet::parse(BuiltIn::National.text().as_bytes()).unwrap()
}

/// Builds a complete notice covering 20 April to 10 May.
fn notice(kind: Kind) -> Notice {
    let text = |part: Part| PartText { part, text: format!("{}……", part.names()[0]) };
    Notice {
        version: 1,
        poll: "oX3JHbEwRLoXJh1oX3JHbE".into(),
        kind,
        window: Some(Window { from: date(2026, 4, 20), until: date(2026, 5, 10) }),
        parts: kind.parts().into_iter().map(text).collect(),
        names: vec![Digest::of(b"package")],
        corrects: (kind == Kind::Correction).then(|| Digest::of(b"notice")),
    }
}

#[test]
fn a_frozen_notice_round_trips_and_edits_change_its_digest() {
    for kind in Kind::ALL {
        let bytes = notice(kind).freeze().unwrap();
        assert_eq!(Notice::parse(&bytes), Ok(notice(kind)), "{kind:?}");
        let mut other = notice(kind);
        other.parts[0].text.push('。');
        assert_ne!(Digest::of(&other.freeze().unwrap()), Digest::of(&bytes));
    }
}

#[test]
fn freezing_fails_when_any_required_part_is_missing() {
    for kind in Kind::ALL {
        for (index, part) in kind.parts().into_iter().enumerate() {
            let mut without = notice(kind);
            without.parts.remove(index);
            assert_eq!(without.freeze(), Err(vec![NoticeFault::Missing(part)]), "{kind:?}");
        }
    }

    // The meeting notice needs every part, since disputes turn on it.
    let meeting = Kind::Meeting.parts();
    assert_eq!(meeting, Part::ALL);
}

#[test]
fn rejects_malformed_notices() {
    let fault = |change: &dyn Fn(&mut Notice)| {
        let mut notice = notice(Kind::Meeting);
        change(&mut notice);
        notice.freeze().unwrap_err().remove(0)
    };

    assert_eq!(fault(&|notice| notice.names.clear()), NoticeFault::Names);
    assert_eq!(fault(&|notice| notice.window = None), NoticeFault::Window);
    let backwards = Window { from: date(2026, 5, 10), until: date(2026, 4, 20) };
    assert_eq!(fault(&|notice| notice.window = Some(backwards)), NoticeFault::Window);
    assert_eq!(fault(&|notice| notice.parts.swap(2, 3)), NoticeFault::Order(Part::LegalBasis));
    assert_eq!(
        fault(&|notice| notice.parts.insert(1, notice.parts[0].clone())),
        NoticeFault::Order(Part::Title)
    );
    assert_eq!(fault(&|notice| notice.corrects = Some(Digest::of(b"x"))), NoticeFault::Corrects);
    assert_eq!(fault(&|notice| notice.kind = Kind::Correction), NoticeFault::Corrects);
    assert_eq!(fault(&|notice| notice.version = 2), NoticeFault::Version(2));

    let hidden = fault(&|notice| notice.parts[3].text = "选聘\u{202e}物业".into());
    assert_eq!(hidden.to_string(), "matter has a hidden character, U+202E");
    assert_eq!(
        fault(&|notice| notice.parts[7].text.clear()).to_string(),
        "effect of not voting is empty"
    );

    let bytes = notice(Kind::Meeting).freeze().unwrap();
    let text = String::from_utf8(bytes).unwrap();
    assert!(matches!(
        Notice::parse(text.replacen("2026-04-20", "2026-4-20", 1).as_bytes()),
        Err(NoticeFault::Json(_))
    ));
    assert!(matches!(
        Notice::parse(text.replacen("2026-04-20", "2026-02-30", 1).as_bytes()),
        Err(NoticeFault::Json(_))
    ));
}

#[test]
fn a_short_period_is_rejected_with_the_required_last_day() {
    let rules = rules();
    let rules = rules.rules();
    // Fifteen days from Saturday 4 April end on a Sunday, so the deadline moves to Monday the 20th
    // (民法典 203).
    assert_eq!(last_day(Kind::Meeting, date(2026, 4, 4), rules), Ok(Some(date(2026, 4, 20))));
    assert_eq!(
        check(&notice(Kind::Meeting), date(2026, 4, 4), rules),
        Err(PeriodFault::BeginsTooEarly(date(2026, 4, 20)))
    );
    assert_eq!(check(&notice(Kind::Meeting), date(2026, 4, 2), rules), Ok(()));

    let mut list = notice(Kind::Candidates);
    list.window = Some(Window { from: date(2026, 3, 23), until: date(2026, 3, 29) });
    assert_eq!(
        check(&list, date(2026, 3, 23), rules),
        Err(PeriodFault::TooShort(date(2026, 3, 30)))
    );

    list.window = Some(Window { from: date(2026, 3, 23), until: date(2026, 3, 30) });
    assert_eq!(check(&list, date(2026, 3, 23), rules), Ok(()));
    assert_eq!(last_day(Kind::Reminder, date(2026, 3, 23), rules), Ok(None));
    assert!(matches!(check(&list, date(2090, 3, 23), rules), Err(PeriodFault::Calendar(_))));
}

#[test]
fn a_notice_counts_as_posted_once_it_is_displayed_at_every_location() {
    let places = ["1栋公告栏".to_owned(), "2栋公告栏".to_owned()];
    let meeting = Digest::of(b"meeting");
    let entry = |place: usize, seen, at| Posting {
        notice: meeting,
        place: places[place].clone(),
        seen,
        at,
        photo: Digest::of(b"photo"),
        by: Person("li".into()),
    };

    let first = [entry(0, Seen::Hangs, 10)];
    assert_eq!(
        hung(&first, meeting, &places, 99),
        PostingSummary { missing: vec![places[1].clone()], since: None, interrupted: vec![] }
    );

    let all = [entry(1, Seen::Hangs, 30), entry(0, Seen::Hangs, 10), entry(1, Seen::Hangs, 40)];
    assert_eq!(hung(&all, meeting, &places, 99).since, Some(30));
    // A photo taken after the cut-off time does not count.
    assert_eq!(hung(&all, meeting, &places, 20).missing, [places[1].clone()]);
    // Postings of one notice do not count for another.
    assert_eq!(hung(&all, Digest::of(b"other"), &places, 99).missing, places);

    let torn = [entry(0, Seen::Hangs, 10), entry(1, Seen::Hangs, 10), entry(1, Seen::Gone, 50)];
    assert_eq!(hung(&torn, meeting, &places, 99).interrupted, [places[1].clone()]);
    let again = [torn.as_slice(), &[entry(1, Seen::Hangs, 60)]].concat();
    assert_eq!(
        hung(&again, meeting, &places, 99),
        PostingSummary { missing: vec![], since: Some(10), interrupted: vec![] }
    );
}

#[test]
fn counting_rules_state_the_majority_for_each_item() {
    let item = |subject, title: &str| {
        AgendaItem::Matter(AgendaMatter {
            subject,
            title: title.into(),
            text: String::new(),
            amount: None,
            annexes: Vec::new(),
        })
    };
    let package = Agenda {
        version: 1,
        community: "湖光示范小区".into(),
        title: "业主大会".into(),
        text: String::new(),
        items: vec![
            item(Subject::PropertyCompany, "是否选聘绿园物业"),
            item(Subject::RaisingOfFund, "是否续筹维修资金"),
        ],
        rules: rules().digest(),
        roll: Digest::of(b"roll"),
        extent: Vec::new(),
        annexes: Vec::new(),
        follows: None,
        paper_only: None,
        ballot: None,
        participation_visible: None,
    };

    assert_eq!(
        words::describe_counting(&package),
        "按人数和专有部分面积分别计算。须由专有部分面积占比三分之二以上且人数占比三分之二以上的业主参与表决。\n\
         是否选聘绿园物业：须经参与表决面积过半数且人数过半数同意。\n\
         是否续筹维修资金：须经参与表决面积四分之三以上且人数四分之三以上同意。"
    );
    assert!(silence_words(Language::Chinese, NonResponse::FollowsMajority).contains("单独公布"));
    assert!(!silence_words(Language::Chinese, NonResponse::NotParticipating).contains("多数"));
}
