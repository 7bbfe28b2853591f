//! Tests that drafts fill in what the poll determines and leave gaps for the rest.

use jiff::civil::date;
use yepiao_election::outcome::Subject;
use yepiao_election::package::{
    Agenda, AgendaItem, AgendaMatter, CommitteeItem, CommitteeVote, Scope,
};
use yepiao_election::rules::{BuiltIn, RuleSet};

use super::draft::{Facts, GAP, draft, names, window};
use super::*;
use crate::course::{Act, Action, Actor, CheckedPackage, Course, Objections, PeriodEvidence};
use crate::role::Role;

fn time(text: &str) -> i64 {
    text.parse::<jiff::Timestamp>().unwrap().as_millisecond()
}

struct World {
    rules: RuleSet,
    package: Agenda,
    course: Course,
    now: i64,
}

impl World {
    /// A draft on the first of March.
    fn new() -> Self {
        let rules = RuleSet::parse(BuiltIn::National.text().as_bytes()).unwrap();
        let matter = AgendaMatter {
            subject: Subject::PropertyCompany,
            title: "是否选聘绿园物业".into(),
            text: String::new(),
            amount: None,
            annexes: Vec::new(),
        };
        let package = Agenda {
            version: 1,
            community: "湖光小区".into(),
            title: "2026年业主大会".into(),
            text: String::new(),
            items: vec![AgendaItem::Matter(matter)],
            rules: rules.digest(),
            roll: Digest::of(b"roll"),
            extent: Vec::new(),
            annexes: Vec::new(),
            follows: None,
            paper_only: None,
            ballot: None,
            participation_visible: None,
        };
        let now = time("2026-03-01T10:00:00+08:00");
        Self { rules, package, course: Course::draft(now), now }
    }

    fn act(&mut self, at: &str, action: Action) {
        self.now = time(at);
        let act = Act {
            by: Actor::Person(Role::Chair),
            at: self.now,
            action,
            override_reason: Some("不等".into()),
        };
        self.course = self.course.apply(&act, &PeriodEvidence::default(), &self.rules).unwrap();
    }

    fn announced() -> Self {
        Self::announced_from("2026-04-20T08:00:00+08:00")
    }

    fn announced_from(opens: &str) -> Self {
        Self::announced_for(opens, "2026-05-11T00:00:00+08:00")
    }

    fn announced_for(opens: &str, closes: &str) -> Self {
        let mut world = Self::new();
        let roll = Digest::of(b"roll");
        world.act("2026-03-02T10:00:00+08:00", Action::PublishRoll { roll, waiting_rows: 0 });
        let announce = Action::Announce {
            package: CheckedPackage::of(&world.package, &world.rules).unwrap(),
            frozen_roll: Some(roll),
            objections: Objections::default(),
            opens: time(opens),
            closes: time(closes),
        };
        world.act("2026-04-01T10:00:00+08:00", announce);
        world
    }

    fn draft(&self, kind: Kind) -> Option<Notice> {
        draft(kind, &self.facts(&self.agenda()), &Known::default())
    }

    fn agenda(&self) -> Agenda {
        self.package.clone()
    }

    fn facts<'f>(&'f self, agenda: &'f Agenda) -> Facts<'f> {
        Facts {
            poll: "oX3JHbEwRLoXJh1oX3JHbE",
            package: agenda,
            course: &self.course,
            rules: self.rules.rules(),
            masked: Some(Digest::of(b"masked")),
            host: "vote.example.cn",
            now: self.now,
            corrected: None,
        }
    }
}

fn part(notice: &Notice, part: Part) -> &str {
    &notice.parts.iter().find(|text| text.part == part).unwrap().text
}

#[test]
fn a_midnight_start_is_printed_as_the_start_of_the_first_day() {
    let meeting = World::announced_from("2026-04-20T00:00:00+08:00").draft(Kind::Meeting).unwrap();
    assert_eq!(
        part(&meeting, Part::TimeWindow),
        "投票时间：2026年4月20日 00:00 至 2026年5月10日 24:00。"
    );
}

#[test]
fn meeting_notice_is_filled_in_from_the_poll() {
    let world = World::announced();
    let meeting = world.draft(Kind::Meeting).unwrap();

    assert_eq!(meeting.names, [world.package.digest().unwrap()]);
    assert_eq!(meeting.window, Some(Window { from: date(2026, 4, 20), until: date(2026, 5, 10) }));
    assert_eq!(part(&meeting, Part::Title), "湖光小区业主大会会议公告");
    // A midnight deadline is printed as the end of the previous day.
    assert_eq!(
        part(&meeting, Part::TimeWindow),
        "投票时间：2026年4月20日 08:00 至 2026年5月10日 24:00。"
    );
    assert!(part(&meeting, Part::Matter).ends_with("\n1. 是否选聘绿园物业"));
    assert!(part(&meeting, Part::CountingRules).contains("过半数"));
    assert!(part(&meeting, Part::EffectOfSilence).contains("没有投票的"));
    assert!(part(&meeting, Part::PlaceAndWay).contains("vote.example.cn"));
    assert_eq!(part(&meeting, Part::Date), "2026年4月1日");

    // Only the details that staff must supply are missing.
    let faults = meeting.freeze().unwrap_err();
    assert_eq!(faults, [NoticeFault::Gap(Part::PlaceAndWay), NoticeFault::Gap(Part::Objections)]);

    let mut filled = meeting;
    for text in &mut filled.parts {
        text.text = text.text.replace(GAP, "小区门卫室");
    }
    filled.freeze().unwrap();
}

#[test]
fn meeting_notice_has_no_gaps_when_contact_and_boxes_are_known() {
    let world = World::announced();
    let known = Known {
        name: "李大姐".into(),
        phone: "0431-88881111".into(),
        place: "居委会".into(),
        boxes: vec!["3栋门厅".into(), "社区服务站".into()],
        ..Known::default()
    };

    let meeting = draft(Kind::Meeting, &world.facts(&world.agenda()), &known).unwrap();

    meeting.freeze().unwrap();
    assert!(part(&meeting, Part::PlaceAndWay).contains("投票箱在：3栋门厅、社区服务站。"));
    assert!(part(&meeting, Part::PlaceAndWay).contains("请打电话 0431-88881111，"));
    assert!(
        part(&meeting, Part::Objections)
            .starts_with("有异议的，请在投票开始（2026年4月20日 08:00）前")
    );
}

#[test]
fn the_call_for_candidates_mentions_a_by_election() {
    let mut world = World::new();
    for (scope, opening) in [
        (Scope::Whole, "业主委员会委员应选 5 人。"),
        (Scope::Vacancies, "业主委员会委员有空缺，现在补选，应选 5 人。"),
    ] {
        let title = "选举委员".into();
        let text = String::new();
        let vote = CommitteeVote::Each;
        let item = CommitteeItem {
            title,
            text,
            scope,
            seats: 5,
            alternates: 0,
            vote,
            candidates: Vec::new(),
        };
        world.package.items = vec![AgendaItem::Committee(item)];
        let call = world.draft(Kind::CallForCandidates).unwrap();
        assert!(part(&call, Part::Matter).starts_with(opening), "{call:?}");
    }
}

#[test]
fn the_boxes_are_opened_at_once_unless_the_voting_ends_at_midnight() {
    let by_day = World::announced_for("2026-04-20T09:00:00+08:00", "2026-05-10T17:00:00+08:00");
    for (world, opening) in [(by_day, "截止后随即开箱"), (World::announced(), GAP)] {
        let notice = world.draft(Kind::Counting).unwrap();
        assert!(
            part(&notice, Part::TimeWindow).ends_with(&format!("开箱时间：{opening}。")),
            "{notice:?}"
        );
    }
}

#[test]
fn namesakes_are_labelled_as_on_the_ballot() {
    let mut world = World::announced();
    let candidate = |building: &str| {
        let own = serde_json::json!({
            "name": "张伟",
            "building": building,
            "age_band": "60-69",
            "resume": "教师",
            "plans": "修路"
        });
        serde_json::from_value(own).unwrap()
    };
    let title = "选举".to_owned();
    let candidates = vec![candidate("3栋"), candidate("5栋")];
    let scope = Scope::Whole;
    let vote = CommitteeVote::UpToSeats;
    let election = CommitteeItem {
        title,
        text: String::new(),
        scope,
        seats: 5,
        alternates: 0,
        vote,
        candidates,
    };
    let labels = election.labels().join("、");
    world.package.items.insert(0, AgendaItem::Committee(election));

    let meeting = world.draft(Kind::Meeting).unwrap();
    assert!(
        part(&meeting, Part::Matter).contains(&format!("候选人：{labels}。"))
            && labels != "张伟、张伟"
    );
    assert_eq!(
        draft::candidates(&world.package),
        "1. 张伟（3栋），60-69 岁\n2. 张伟（5栋），60-69 岁"
    );
    assert!(
        part(&meeting, Part::CountingRules)
            .contains("按名次当选。第2项，须经参与表决面积过半数且人数过半数同意。")
    );
    assert!(
        part(&meeting, Part::CountingRules)
            .contains("候选人的名次先比得票人数，再比面积；并列而影响当选的，")
    );
}

#[test]
fn a_draft_has_all_its_parts_once_the_poll_is_ready_for_it() {
    let world = World::announced();
    for kind in Kind::ALL {
        let agenda = world.agenda();
        let mut facts = world.facts(&agenda);
        if kind == Kind::Correction {
            facts.corrected =
                Some((Digest::of(b"notice"), "湖光小区业主大会会议公告", date(2026, 4, 1)));
        }
        let Some(made) = draft(kind, &facts, &Known::default()) else {
            let early = matches!(
                kind,
                Kind::Candidates
                    | Kind::Extension
                    | Kind::Result
                    | Kind::FirstCommitteeMeeting
                    | Kind::Filing
            );
            assert!(early && names(kind, &facts).is_none(), "{kind:?}");
            continue;
        };

        let gaps = |fault: &NoticeFault| matches!(fault, NoticeFault::Gap(_));
        assert!(made.faults().iter().all(gaps), "{kind:?}: {:?}", made.faults());
        assert_eq!(made.window, window(kind, &facts), "{kind:?}");
        assert_eq!(made.corrects.is_some(), kind == Kind::Correction);
    }

    let draft_only = World::new();
    for kind in [Kind::Roll, Kind::Meeting, Kind::Reminder, Kind::Counting] {
        assert_eq!(draft_only.draft(kind), None, "{kind:?}");
    }
    // A correction needs a notice to correct.
    assert_eq!(world.draft(Kind::Correction), None);
}

#[test]
fn roll_notice_states_the_full_display_period() {
    let mut world = World::new();
    world.act(
        "2026-03-02T10:00:00+08:00",
        Action::PublishRoll { roll: Digest::of(b"roll"), waiting_rows: 0 },
    );

    let roll = world.draft(Kind::Roll).unwrap();
    assert_eq!(roll.names, [Digest::of(b"masked")], "people compare the list that they see");
    assert_eq!(
        part(&roll, Part::TimeWindow),
        "公示期：2026年3月2日 至 2026年3月9日 24:00。晚贴出的，贴好以后仍要公示满 7 天。"
    );
    assert!(
        part(&roll, Part::Objections).contains("2026年3月9日 24:00 前（晚贴出的，到公示期满）")
    );
    assert_eq!(period::check(&roll, date(2026, 3, 2), world.rules.rules()), Ok(()));
}
