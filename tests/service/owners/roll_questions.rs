//! An import is checked one question at a time, and every answer that is offered is accepted.

use std::collections::BTreeSet;

use crate::builders::with_check_digit;
use crate::prelude::*;

/// Returns a valid ID number for the nth adult.
fn adult_id_number(n: u32) -> String {
    with_check_digit(&format!("990104{}0101{n:03}", 1940 + n))
}

/// Builds a roll for building 1. The columns are room, use, area, owners, ID numbers, share, sale
/// status and remark. A placeholder such as `#3` becomes a valid ID number.
fn file(rows: &[&str]) -> Vec<u8> {
    let text: String = rows.iter().map(|row| format!("1,{row}\n")).collect();
    let text =
        (1..60).rev().fold(text, |text, n| text.replace(&format!("#{n}"), &adult_id_number(n)));
    let text = text.replace("#child", &with_check_digit("99010420200101001"));
    format!("楼栋,房号,用途,专有面积,权利人姓名,证件号码,份额,销售状态,备注\n{text}").into_bytes()
}

/// Every kind of row that needs review. The files are small because every answer is tested.
const ROWS_TO_REVIEW: [&[&str]; 6] = [
    &[
        "101,,80,王淑华、刘长贵,#1,,,夫妻",
        "102,,80,钱立军、吕雅琴,#2、#2,,,",
        "103,,80,周国庆、何秀芝、周小雨,#3、#4,,,",
        "104,,80,戴卫东 孟长青,#5,,,",
        "105,,80,施永康、施永康,,,,",
    ],
    &[
        "101,,80,杨春艳,#1,,,",
        "101,,80,白雪峰,#2,,,2025年过户 新业主",
        "102,,40,赵德柱,#3,,,",
        "102,,45,孙玉梅,#4,,,",
        "103,,80,毕淑兰,#5,,,",
        "103,商铺,80,邵立新,#6,,,",
        "103,,80,龚雪梅,#7,,,",
    ],
    &[
        "101,,80,杜春生,#1,,,",
        "102,,80,阮凤英,#1,,,",
        "103,,80,郝建平,#2,,,",
        "103,,80,庞丽华,#2,,,",
        "104,,80,霍国强,#3,50%,,",
    ],
    &[
        "101,,80,杜春生,#1,,,已过户",
        "102,,80,阮凤英,#2,,,历史",
        "102,,80,郝建平,#3,,,",
        "103,,80,毕淑兰,#4,,,业主已故",
        "104,,80,已故,,,,",
        "105,,80,空置,,,,",
        "106,,80,,,,,",
    ],
    &[
        "101,,80,杜春生,,,,",
        "102,,80,阮凤英,990104194702218135,,,",
        "103,,80,郝建平,9.90104E+17,,,",
        "104,,80,毕小兰,#child,,,",
        "105,,5000,邵立新,#1,,,",
        "106,,99999999999999,龚雪梅,#2,,,",
    ],
    &[
        "101,110,,杜春生,#1,,,",
        "102,,0,阮凤英,#2,,,",
        "103,,80,郝建平,#3,,某某,",
        ",,80,毕淑兰,#4,,,",
        "220102001001GB00001F00010000,,80,邵立新,#5,,,",
    ],
];

struct ImportReview<'s> {
    chair: Person<'s>,
    community: String,
    import: String,
    etag: String,
}

impl<'s> ImportReview<'s> {
    fn new(server: &'s Server) -> Self {
        let operator = server.operator();
        let community = operator.create_community("湖光小区");
        Self {
            chair: operator.add_staff(&community, "chair"),
            community,
            import: String::new(),
            etag: String::new(),
        }
    }

    fn upload(&mut self, rows: &[&str]) {
        self.import = self.chair.upload_roll(&self.community, &file(rows));
        self.etag = "\"1\"".into();
    }

    fn causes(&self) -> Vec<Value> {
        self.chair.get(&format!("{}/causes", self.import)).ok(200)["causes"]
            .as_array()
            .unwrap()
            .clone()
    }

    fn question(&self, cause: &Value, skip: u64) -> Value {
        let cause = cause["id"].as_str().unwrap();
        self.chair
            .get(&format!("{}/causes/question?names=true&cause={cause}&skip={skip}", self.import))
            .ok(200)
    }

    fn send(&self, path: &str, body: &Value) -> Answer {
        self.chair
            .request("POST", &format!("{}/{path}", self.import))
            .header("If-Match", &self.etag)
            .json(body)
            .send()
    }

    /// Sends a decision and returns its id, which is needed to undo it.
    #[track_caller]
    fn decide(&mut self, path: &str, body: &Value) -> String {
        let answer = self.send(path, body);
        assert_eq!(answer.status, 201, "{body}: {}", answer.text);
        self.etag = answer.etag();
        answer.created()
    }

    #[track_caller]
    fn answer(&mut self, question: &Value, answer: &Value, alike: bool) -> String {
        self.decide(
            "causes/answers",
            &json!({
                "cause": question["cause"],
                "line": question["line"],
                "answer": answer,
                "alike": alike
            }),
        )
    }

    fn undo(&mut self, decision: &str) {
        let path = format!("{}/decisions/{decision}", self.import);
        let answer = self.chair.request("DELETE", &path).header("If-Match", &self.etag).send();
        assert_eq!(answer.status, 204, "{}", answer.text);
        self.etag = answer.etag();
    }

    fn count_rows(&self, cause: &Value) -> u64 {
        self.causes()
            .iter()
            .find(|own| own["id"] == cause["id"])
            .map_or(0, |own| own["rows"].as_u64().unwrap())
    }
}

fn every_offered_answer_is_accepted_and_settles_its_question(server: &Server) {
    let mut review = ImportReview::new(server);
    let mut kinds = BTreeSet::new();
    for rows in ROWS_TO_REVIEW {
        review.upload(rows);
        for cause in review.causes() {
            kinds.insert(format!("{} {}", cause["code"], cause["topic"]));
            for skip in 0..review.question(&cause, 0)["count"].as_u64().unwrap() {
                let question = review.question(&cause, skip);
                assert_ne!(question["answers"], json!([]), "{question}");
                for answer in question["answers"].as_array().unwrap() {
                    let decision = review.answer(&question, &answer["id"], false);
                    let left = review.count_rows(&cause);
                    assert!(left < cause["rows"].as_u64().unwrap(), "{answer} leaves {question}");
                    review.undo(&decision);
                }
            }

            // `may_be_confirmed` must predict whether the older endpoint accepts a confirmation.
            let confirm = json!({
                "cause": cause["id"],
                "actions": [{ "action": "confirm", "code": cause["code"] }]
            });
            if cause["may_be_confirmed"] == true {
                let decision = review.decide("causes/decisions", &confirm);
                review.undo(&decision);
            } else {
                assert_eq!(review.send("causes/decisions", &confirm).status, 422, "{cause}");
            }
        }
    }

    // There are 14 codes and 4 additional topics.
    assert_eq!(kinds.len(), 18, "{kinds:?}");
}

fn every_sequence_of_answers_produces_a_roll(server: &Server) {
    let mut review = ImportReview::new(server);
    for (start, rows) in ROWS_TO_REVIEW.iter().chain(&ROWS_TO_REVIEW).enumerate() {
        review.upload(&[&["901,,80,冯建国,#50,,,"], *rows].concat());
        for turn in start.. {
            let causes = review.causes();
            let Some(cause) = causes.get(turn % causes.len().max(1)) else { break };
            let question = review.question(cause, 0);
            let answers = question["answers"].as_array().unwrap();
            review.answer(&question, &answers[turn / 2 % answers.len()]["id"], turn % 3 == 0);
            assert!(turn < 60, "{question}");
        }
        let taken = review.send("take", &json!({ "most_removed": 100 }));
        assert!([200, 201].contains(&taken.status), "{}", taken.text);
    }
}

fn one_answer_resolves_all_couples_listed_with_a_single_id_number(server: &Server) {
    let mut review = ImportReview::new(server);
    review.upload(&[
        "101,,80,王淑华、刘长贵,#1,,,",
        "102,,70,钱立军、吕雅琴,#2,,,",
        "103,,60,王淑华,#1,,,",
    ]);

    let causes = review.causes();
    assert_eq!(
        (causes.len(), &causes[0]["may_be_confirmed"], &causes[0]["topic"]),
        (1, &json!(false), &json!("one_number"))
    );

    let question = review.question(&causes[0], 0);
    let first = &question["answers"][0];
    assert_eq!(
        (&first["kind"], &first["names"], &first["alike_lines"]),
        (&json!("number_of"), &json!(["王淑华"]), &json!([3]))
    );
    assert!(!question.to_string().contains(&adult_id_number(1)));

    review.answer(&question, &first["id"], true);
    // 王淑华 keeps her ID number, which links her two flats.
    let preview = review.chair.get(&review.import).ok(200)["preview"].clone();
    assert_eq!((&preview["waiting"], &preview["overlaps"]), (&json!(0), &json!(1)));
    review.send("take", &json!({})).ok(201);
}

fn reviewers_see_the_remarks_on_a_sold_flat(server: &Server) {
    let mut review = ImportReview::new(server);
    review.upload(&["101,,80,杨春艳,#1,,,", "101,,80,白雪峰,#2,,,2025年过户"]);
    let question = review.question(&review.causes()[0], 0);
    assert_eq!(
        (&question["rows"][0]["remarks"], &question["rows"][1]["remarks"]),
        (&json!(""), &json!("2025年过户"))
    );
    let answers = question["answers"].as_array().unwrap();
    assert!(
        answers.len() == 3 && answers.iter().all(|answer| answer["matches_remark"] == false),
        "{question}"
    );

    let masked = review.chair.get(&format!("{}/causes/question", review.import));
    assert_eq!(masked.ok(200)["rows"][1]["remarks"], "**");
    assert!(!masked.text.contains("白雪峰") && !masked.text.contains("过户"), "{}", masked.text);

    let buyer = answers.iter().find(|answer| answer["names"] == json!(["白雪峰"])).unwrap();
    review.answer(&question, &buyer["id"], false);
    let decisions = review.chair.get(&format!("{}/decisions", review.import)).ok(200);
    assert_eq!(
        (&decisions["items"][0]["line"], &decisions["items"][0]["reason"]),
        (&json!(2), &json!("已经过户"))
    );
}

fn legacy_row_decisions_are_still_accepted(server: &Server) {
    let mut review = ImportReview::new(server);
    review.upload(&[
        "101,,80,王淑华、刘长贵,#1,,,",
        "102,,70,空置,,,,已过户",
        "103,,60,毕淑兰,#2,,,业主已故",
    ]);
    let fix = |line: u32, column: &str, text: &str| {
        json!({
            "line": line,
            "action": "fix",
            "column": column,
            "text": text
        })
    };
    let confirm =
        |line: u32, code: &str| json!({ "line": line, "action": "confirm", "code": code });

    for decision in [
        fix(2, "name", "王淑华"),
        fix(3, "name", "待查"),
        confirm(3, "owner_placeholder"),
        confirm(3, "id_missing"),
        confirm(4, "owner_deceased"),
    ] {
        review.decide("decisions", &decision);
    }
    assert_eq!(review.send("take", &json!({})).ok(201)["version"]["without_parking"]["people"], 3);
}

stories!(
    every_offered_answer_is_accepted_and_settles_its_question,
    every_sequence_of_answers_produces_a_roll,
    one_answer_resolves_all_couples_listed_with_a_single_id_number,
    reviewers_see_the_remarks_on_a_sold_flat,
    legacy_row_decisions_are_still_accepted,
);
