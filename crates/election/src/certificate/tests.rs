//! Builds the certificate of a ten-voter poll with known totals, and checks that any change to it
//! is detected.

use serde_json::json;
use yepiao_crypto::group::Point;

use super::*;
use crate::count::Count;
use crate::json::to_canonical;
use crate::log::opening::{Credentials, Keys, Maker};
use crate::log::replay::LoggedSheet;
use crate::log::rules::Schedule;
use crate::outcome::{Committee, CommitteeVerdict, MatterVerdict, OutcomeFault, Subject};
use crate::paper::QuestionTotals;
use crate::parameters::{Parameters, Question};
use crate::rules::{BlankBallots, BuiltIn, Ranking};
use crate::weight::Weight;

const NAMES: [&str; 3] = ["甲", "乙", "丙"];

/// The weight of this many voters, each owning 1.00 m².
fn w(people: u64) -> Weight {
    Weight { people, area: people * 100 }
}

fn key() -> SigningKey {
    SigningKey::from_seed(&[3; 32]).unwrap()
}

/// All the inputs to a certificate.
struct Poll {
    opening: Opening,
    questions: Vec<Question>,
    items: Vec<CountedItem>,
    rules: RuleSet,
    roll: roll::Totals,
    participation: Participation,
    /// The totals by people. The area totals are 100 times these.
    result: Vec<Vec<u64>>,
    paper: Sheet,
    history: History,
    files: BTreeMap<String, Digest>,
}

fn proposal_question() -> Question {
    question(&["同意", "反对", "弃权"], None, 1)
}

fn question(answers: &[&str], blank: Option<bool>, max: u32) -> Question {
    let answers = answers.iter().map(|answer| (*answer).to_owned()).collect();
    Question { answers, blank, min: 1, max, question: "Q".into() }
}

fn counted(options: [u64; 3], valid: u64, blank: u64, invalid: u64) -> QuestionTotals {
    QuestionTotals {
        options: options.map(w).to_vec(),
        valid: w(valid),
        blank: w(blank),
        invalid: w(invalid),
    }
}

fn matter(title: &str, subject: Subject) -> CountedItem {
    CountedItem { title: title.into(), kind: Kind::Matter { subject } }
}

fn committee(each: bool) -> CountedItem {
    let committee = Committee {
        seats: 2,
        least: 2,
        alternates: 1,
        ranking: Ranking::PeopleThenArea,
        blank: BlankBallots::Participates,
    };
    let candidates = NAMES.map(str::to_owned).to_vec();
    CountedItem {
        title: "选举委员".into(), kind: Kind::Committee { committee, candidates, each }
    }
}

/// A poll of ten owners: five vote online, one with assistance, three on paper and one not at all.
fn poll() -> Poll {
    let verifying = |seed: u8| SigningKey::from_seed(&[seed; 32]).unwrap().verifying_key();
    let digest = |text: &str| Digest::of(text.as_bytes());
    let rules = RuleSet::parse(BuiltIn::National.text().as_bytes()).unwrap();
    Poll {
        opening: Opening {
            uuid: "oX3JHbEwRLoXJh1oX3JHbE".into(),
            origin: "vote.example.cn/oX3JHbEwRLoXJh1oX3JHbE".into(),
            credentials: Credentials {
                people: digest("people"),
                area: digest("area"),
                made_by: Maker::Authority,
            },
            trustees: digest("trustees"),
            rules: rules.digest(),
            package: digest("package"),
            masked_roll: digest("masked roll"),
            roll: digest("roll"),
            keys: Keys {
                log: verifying(1),
                receipt: verifying(2),
                certificate: verifying(3),
                paper: verifying(4),
            },
            cosigners: Vec::new(),
            closing: Schedule { at: 1_795_375_800_000, extend_until: None },
        },
        questions: vec![question(&NAMES, Some(true), 2), proposal_question(), proposal_question()],
        items: vec![
            committee(false),
            matter("选聘物业", Subject::PropertyCompany),
            matter("续筹资金", Subject::RaisingOfFund),
        ],
        rules,
        roll: roll::Totals { parking_counts: false, with_parking: w(11), without_parking: w(10) },
        participation: Participation {
            entitled: w(10),
            took_part: w(9),
            electronic: w(5),
            paper: w(3),
            assisted: w(1),
        },
        // One voter left the first question blank.
        result: vec![vec![1, 5, 4, 1], vec![4, 1, 1], vec![3, 2, 1]],
        paper: Sheet {
            questions: vec![
                counted([2, 2, 0], 2, 0, 1),
                counted([2, 1, 0], 3, 0, 0),
                counted([3, 0, 0], 3, 0, 0),
            ],
            ..Sheet::empty("φ", [])
        },
        history: History {
            sheet: Some(LoggedSheet { sha256: digest("paper"), size: 17, root: digest("root") }),
            ..History::default()
        },
        files: ["log.jsonl", "people.bel", "strong/1.json"]
            .map(|name| (name.to_owned(), digest(name)))
            .into(),
    }
}

impl Poll {
    fn expected(&self) -> Result<Decision, CertificateFault> {
        let parameters = Parameters {
            version: 1,
            description: String::new(),
            name: "湖光小区".into(),
            group: "Ed25519".into(),
            public_key: Point::generator().encode(),
            questions: self.questions.clone(),
            uuid: self.opening.uuid.clone(),
            administrator: None,
            credential_authority: None,
            language: None,
        };
        let result = |times: u64| {
            let row = |row: &Vec<u64>| row.iter().map(|number| Count(number * times)).collect();
            ElectionResult { result: self.result.iter().map(row).collect() }
        };
        decide_all(
            Sources {
                opening: &self.opening,
                election: &Election::parse(&to_canonical(&parameters).unwrap()).unwrap(),
                rules: &self.rules,
                roll: self.roll,
                participation: self.participation,
                people: &result(1),
                area: &result(100),
                paper: &self.paper,
                history: &self.history,
                files: self.files.clone(),
            },
            &self.items,
            &[],
        )
    }

    fn fault(change: impl FnOnce(&mut Self)) -> CertificateFault {
        let mut poll = poll();
        change(&mut poll);
        poll.expected().unwrap_err()
    }
}

fn certificate() -> Decision {
    poll().expected().unwrap()
}

fn value() -> Value {
    serde_json::from_slice(&to_jcs(&certificate()).unwrap()).unwrap()
}

/// Returns the first fault of a signed certificate.
fn check(bytes: &[u8], key: &VerifyingKey, expected: &Decision) -> Result<(), CertificateFault> {
    expected.faults(bytes, key).into_iter().next().map_or(Ok(()), Err)
}

fn check_value(value: &Value) -> Result<(), CertificateFault> {
    let bytes = jws::sign(Purpose::Certificate, &key(), value).unwrap();
    check(bytes.as_bytes(), &key().verifying_key(), &certificate())
}

#[test]
fn certificate_lists_electronic_paper_and_combined_totals() {
    let certificate = certificate();
    let [
        DecisionItem::Committee(committee),
        DecisionItem::Matter(hire),
        DecisionItem::Matter(fund),
    ] = &certificate.items[..]
    else {
        panic!("{certificate:?}")
    };

    let electronic = committee.turnout.electronic;
    assert_eq!((electronic.valid, electronic.blank, electronic.invalid), (w(5), w(1), w(0)));
    let both = committee.turnout.both;
    assert_eq!((both.total, both.valid, both.blank, both.invalid), (w(10), w(7), w(1), w(1)));
    let votes: Vec<_> = committee
        .options
        .iter()
        .map(|option| (option.electronic, option.paper, option.both))
        .collect();
    assert_eq!(votes, [(w(5), w(2), w(7)), (w(4), w(2), w(6)), (w(1), w(0), w(1))]);

    assert_eq!(committee.readings.by_rule.verdict, CommitteeVerdict::Complete);
    let elected: Vec<(usize, &str)> = committee
        .elected
        .iter()
        .map(|candidate| (candidate.position, candidate.name.as_str()))
        .collect();
    assert_eq!(elected, [(0, "甲"), (1, "乙")]);
    assert_eq!(committee.alternates, []);

    let sentences: Vec<&str> =
        committee.sentences.iter().map(|sentence| sentence.zh.as_str()).collect();
    assert_eq!(
        sentences[..5],
        [
            "参加表决的业主 9 人、面积 9.00 ㎡（全体 10 人、面积 10.00 ㎡），都超过三分之二，表决有效（民法典第二百七十八条）。",
            "应选 2 人，当选 2 人。",
            "甲得到 7 人、面积 7.00 ㎡同意，都过半数，当选（民法典第二百七十八条）。",
            "乙得到 6 人、面积 6.00 ㎡同意，都过半数，当选（民法典第二百七十八条）。",
            "丙得到 1 人、面积 1.00 ㎡同意，都未过半数，未当选（民法典第二百七十八条）。",
        ]
    );

    // Without the blank and the invalid ballot, turnout is seven. That alternative is included with
    // a label.
    assert_eq!(sentences.len(), 10);
    assert!(
        sentences[5..]
            .iter()
            .all(|sentence| sentence.starts_with("对照（空白票、无效票不计入参加表决）：")),
        "{sentences:?}"
    );
    assert_eq!(committee.sentences[1].en, "2 elected for 2 seats.");

    assert_eq!(hire.options.each_ref().map(|option| option.both), [w(6), w(2), w(1)]);
    assert_eq!(hire.readings.by_rule.verdict, MatterVerdict::Carried);
    // Abstentions are valid ballots, so there is no alternative outcome to report.
    assert_eq!(hire.sentences.len(), 2);

    assert_eq!(fund.options.each_ref().map(|option| option.both), [w(6), w(2), w(1)]);
    assert_eq!(fund.readings.by_rule.verdict, MatterVerdict::NoDecision);
    assert_eq!(
        fund.sentences[1].zh,
        "续筹资金：同意 6 人、面积 6.00 ㎡，都未达到四分之三，未形成有效决定（民法典第二百七十八条）。"
    );
}

#[test]
fn per_candidate_questions_are_counted_and_must_have_consistent_totals() {
    let mut poll = poll();
    poll.questions = vec![proposal_question(), proposal_question(), proposal_question()];
    poll.items = vec![committee(true)];
    poll.result = vec![vec![4, 1, 1], vec![4, 2, 0], vec![1, 5, 0]];
    poll.paper.questions =
        vec![counted([3, 0, 0], 3, 0, 0), counted([1, 1, 1], 3, 0, 0), counted([0, 0, 3], 3, 0, 0)];

    let certificate = poll.expected().unwrap();
    let [DecisionItem::Committee(result)] = &certificate.items[..] else {
        panic!("{certificate:?}")
    };
    let votes: Vec<Weight> = result.options.iter().map(|option| option.both).collect();
    assert_eq!(votes, [w(7), w(5), w(1)]);
    assert_eq!(
        result.elected.iter().map(|candidate| candidate.position).collect::<Vec<_>>(),
        [0, 1]
    );

    // One paper ballot is invalid for only one of the candidates.
    poll.paper.questions[1] = counted([1, 1, 0], 2, 0, 1);
    assert_eq!(poll.expected(), Err(DecideFault::Uneven { item: 0 }.into()));

    // The votes do not add up to the number of valid ballots.
    poll.paper.questions[1] = counted([1, 1, 0], 3, 0, 0);
    assert_eq!(
        poll.expected(),
        Err(DecideFault::Outcome { item: 0, fault: OutcomeFault::OptionsDiffer }.into())
    );
}

#[test]
fn certificate_verifies_only_against_its_own_key_and_record() {
    let bytes = certificate().sign(&key()).unwrap();
    let public = key().verifying_key();
    assert_eq!(check(&bytes, &public, &certificate()), Ok(()));

    let other = SigningKey::from_seed(&[4; 32]).unwrap();
    let by_paper = certificate().sign(&other).unwrap();
    assert_eq!(
        check(&by_paper, &public, &certificate()),
        Err(JwsFault::Header { member: "kid" }.into())
    );

    let as_paper = jws::sign(Purpose::Paper, &key(), &certificate()).unwrap();
    assert_eq!(
        check(as_paper.as_bytes(), &public, &certificate()),
        Err(JwsFault::Header { member: "typ" }.into())
    );

    for (name, change) in [
        (
            "another file",
            (|poll| *poll.files.get_mut("log.jsonl").unwrap() = Digest([0; 32])) as fn(&mut Poll),
        ),
        ("a file left out", |poll| poll.files.retain(|name, _| name != "people.bel")),
        ("another rule set", |poll| {
            poll.rules = RuleSet::parse(BuiltIn::JilinChangchun.text().as_bytes()).unwrap();
        }),
        ("another ballot", |poll| poll.result[1] = vec![5, 0, 1]),
        ("another way", |poll| {
            poll.participation.electronic = w(4);
            poll.participation.assisted = w(2);
        }),
        ("another log", |poll| poll.history.sheet.as_mut().unwrap().size = 18),
        ("other items", |poll| poll.items.swap(1, 2)),
        ("another poll", |poll| poll.opening.uuid = "oX3JHbEwRLoXJh1oX3JHbF".into()),
    ] {
        let mut poll = poll();
        change(&mut poll);
        let refused = check(&bytes, &public, &poll.expected().unwrap());
        assert!(matches!(refused, Err(CertificateFault::Differs(_))), "{name}: {refused:?}");
    }
}

/// Visits every leaf of a JSON value, with its path in the format used by `Difference`.
fn visit_leaves(path: &str, value: &mut Value, visit: &mut dyn FnMut(&str, &mut Value)) {
    match value {
        Value::Object(fields) => {
            for (name, field) in fields {
                visit_leaves(
                    &if path.is_empty() { name.clone() } else { format!("{path}.{name}") },
                    field,
                    visit,
                );
            }
        }
        Value::Array(items) if !items.is_empty() => {
            for (index, item) in items.iter_mut().enumerate() {
                visit_leaves(&format!("{path}[{index}]"), item, visit);
            }
        }
        leaf => visit(path, leaf),
    }
}

fn mutate(leaf: &Value) -> Value {
    match leaf {
        Value::Number(number) => json!(number.as_u64().unwrap() + 1),
        Value::String(text) => json!(format!("{text}x")),
        Value::Bool(truth) => json!(!truth),
        Value::Array(_) => json!([0]),
        Value::Null | Value::Object(_) => json!(0),
    }
}

#[test]
fn reports_the_path_of_any_altered_field() {
    let mut value = value();
    let mut paths = Vec::new();
    visit_leaves("", &mut value, &mut |path, _| paths.push(path.to_owned()));
    assert!(paths.len() > 150, "{}", paths.len());

    for wrong in &paths {
        let mut changed = value.clone();
        visit_leaves("", &mut changed, &mut |path, leaf| {
            if path == wrong {
                *leaf = mutate(leaf);
            }
        });
        let Err(CertificateFault::Differs(difference)) = check_value(&changed) else {
            panic!("{wrong}")
        };
        // For an empty array, the path points to the extra element.
        assert!(
            difference.path == *wrong || difference.path == format!("{wrong}[0]"),
            "{wrong}: {difference}"
        );
    }
}

#[test]
fn reports_missing_and_extra_fields() {
    let differs = |change: &dyn Fn(&mut Value)| {
        let mut value = value();
        change(&mut value);
        match check_value(&value) {
            Err(CertificateFault::Differs(difference)) => difference.to_string(),
            other => panic!("{other:?}"),
        }
    };
    let fields = |value: &mut Value, change: &dyn Fn(&mut serde_json::Map<String, Value>)| {
        change(value.as_object_mut().unwrap());
    };
    let without =
        |name: &'static str| differs(&|value| fields(value, &|fields| drop(fields.remove(name))));

    assert!(without("rules").ends_with("the certificate says nothing"));
    assert!(without("items").starts_with("items: the record says [{"));
    let added = differs(&|value| {
        fields(value, &|fields| drop(fields.insert("note".into(), json!("通过"))));
    });
    assert_eq!(added, "note: the record says nothing, but the certificate says \"通过\"");
    assert!(
        differs(&|value| drop(value["items"].as_array_mut().unwrap().pop()))
            .starts_with("items[2]: ")
    );
    assert!(
        differs(&|value| value["items"].as_array_mut().unwrap().push(json!(1)))
            .starts_with("items[3]: the record says nothing")
    );
    assert!(differs(&|value| value["files"] = json!([])).starts_with("files: "));
    let flood = differs(&|value| value["files"] = json!(vec![0; 100_000]));
    assert!(flood.starts_with(".: the record says "), "{flood}");
    assert_eq!(differs(&|value| *value = json!(0)).split(':').next(), Some("."));

    // Control characters from the certificate are escaped so that they cannot affect a terminal.
    let escaped =
        differs(&|value| value["uuid"] = json!(format!("\u{1b}[2J\u{202e}{}", "x".repeat(999))));
    assert!(
        escaped.len() < 800 && !escaped.contains(char::is_control) && !escaped.contains('\u{202e}'),
        "{escaped}"
    );
    let escaped = differs(&|value| {
        fields(value, &|fields| drop(fields.insert("\u{1b}[2J".into(), json!(1))));
    });
    assert!(!escaped.contains(char::is_control), "{escaped}");
}

#[test]
fn impossible_totals_produce_no_certificate() {
    let fault = |change: fn(&mut Poll)| Poll::fault(change);
    assert_eq!(fault(|poll| poll.history.sheet = None), CertificateFault::NotCounted);
    assert_eq!(fault(|poll| poll.roll.without_parking = w(11)), CertificateFault::Roll);
    assert_eq!(fault(|poll| poll.roll.parking_counts = true), CertificateFault::Roll);

    let shape = |item| CertificateFault::Decide(DecideFault::Shape { item });
    assert_eq!(fault(|poll| drop(poll.result.pop())), shape(2));
    assert_eq!(fault(|poll| poll.result[0].truncate(3)), shape(0));
    assert_eq!(fault(|poll| poll.result[1].push(0)), shape(1));
    assert_eq!(fault(|poll| drop(poll.paper.questions.pop())), shape(2));
    assert_eq!(fault(|poll| poll.paper.questions[1].options.truncate(2)), shape(1));

    // The questions must match the item in number, blank option, selection limits and answer order.
    assert_eq!(fault(|poll| poll.items[0] = committee(true)), shape(0));
    assert_eq!(fault(|poll| poll.items.swap(0, 1)), shape(0));
    assert_eq!(fault(|poll| poll.questions[0].max = 3), shape(0));
    assert_eq!(fault(|poll| poll.questions[0].min = 0), shape(0));
    assert_eq!(fault(|poll| poll.questions[0].answers.swap(0, 1)), shape(0));
    assert_eq!(fault(|poll| poll.questions[1].answers.swap(0, 1)), shape(1));
    assert_eq!(fault(|poll| poll.questions[1].max = 2), shape(1));
    assert_eq!(
        fault(|poll| {
            poll.questions[1].blank = Some(true);
            poll.result[1] = vec![0, 4, 1, 1];
        }),
        shape(1)
    );
    assert_eq!(fault(|poll| poll.items.push(matter("又一项", Subject::OtherMajor))), shape(3));

    // There are more blank votes than ballots.
    assert_eq!(fault(|poll| poll.result[0][0] = 7), shape(0));
    assert_eq!(
        fault(|poll| drop(poll.items.pop())),
        CertificateFault::Decide(DecideFault::MoreQuestions)
    );

    let outcome = |item, fault| CertificateFault::Decide(DecideFault::Outcome { item, fault });
    assert_eq!(
        fault(|poll| poll.result[1] = vec![4, 1, 2]),
        outcome(1, OutcomeFault::OptionsDiffer)
    );
    assert_eq!(
        fault(|poll| poll.paper.questions[1].options[0] = w(1)),
        outcome(1, OutcomeFault::OptionsDiffer)
    );
    assert_eq!(fault(|poll| poll.result[0][1] = 6), outcome(0, OutcomeFault::MoreThanBallots(0)));
    assert_eq!(
        fault(|poll| poll.paper.questions[0].invalid = w(9)),
        outcome(0, OutcomeFault::MoreThanRoll)
    );
    let huge = fault(|poll| poll.paper.questions[0].options[0].people = (1 << 53) - 1);
    assert_eq!(huge, outcome(0, OutcomeFault::TooLarge));
}

#[test]
fn accepts_first_release_wording_when_nobody_voted() {
    let mut poll = poll();
    let nobody = counted([0, 0, 0], 0, 0, 0);
    poll.participation = Participation {
        entitled: w(10),
        took_part: w(0),
        electronic: w(0),
        paper: w(0),
        assisted: w(0),
    };
    poll.result = vec![vec![0; 4], vec![0; 3], vec![0; 3]];
    poll.paper.questions = vec![nobody.clone(), nobody.clone(), nobody];

    let current = poll.expected().unwrap();
    let legacy = first_words::with_legacy_wording(&current).unwrap();
    let outcome_sentence = |certificate: &Decision| match &certificate.items[2] {
        DecisionItem::Matter(fund) => fund.sentences[1].zh.clone(),
        _ => panic!("the third item is a matter"),
    };
    assert_eq!(
        outcome_sentence(&current),
        "续筹资金：无人参加表决，未形成有效决定（民法典第二百七十八条）。"
    );
    assert!(
        outcome_sentence(&legacy).starts_with("续筹资金：同意 0 人、面积 0.00 ㎡，都达到四分之三"),
        "{}",
        outcome_sentence(&legacy)
    );

    for certificate in [&current, &legacy] {
        check(&certificate.sign(&key()).unwrap(), &key().verifying_key(), &current).unwrap();
    }

    let mut other = legacy.clone();
    other.items.truncate(2);
    assert!(check(&other.sign(&key()).unwrap(), &key().verifying_key(), &current).is_err());

    // With non-zero turnout, the old and new wording are identical.
    assert_eq!(first_words::with_legacy_wording(&certificate()), None);
}

#[test]
fn second_tally_gives_no_figures_for_candidates_when_nobody_took_part() {
    // Everybody casts a blank ballot, which these rules do not count as taking part.
    let blank = BlankBallots::DoesNotParticipate;
    let mut item = committee(false);
    let Kind::Committee { committee, .. } = &mut item.kind else { panic!("{item:?}") };
    committee.blank = blank;

    let mut poll = poll();
    poll.items = vec![item];
    poll.questions.truncate(1);
    poll.participation = Participation {
        entitled: w(10),
        took_part: w(10),
        electronic: w(10),
        paper: w(0),
        assisted: w(0),
    };
    poll.result = vec![vec![10, 0, 0, 0]];
    poll.paper.questions = vec![counted([0, 0, 0], 0, 0, 0)];

    let results = poll.expected().unwrap().items;
    let second = follow_majorities(&poll.items, &results, &[], w(0), blank).unwrap();
    assert_eq!(
        second[0].sentences[2].zh,
        "另计（按议事规则，已送达而未表决的计入多数）：\
         甲：无人参加表决，未形成有效决定（民法典第二百七十八条）。"
    );
}
