//! Roll files, and the steps that import or correct a roll.

use serde_json::{Value, json};

use super::with_check_digit;
use crate::support::server::{Answer, Person};

/// A roll in which one person owns a flat and co-owns another.
pub(crate) const OVERLAPPING: &str = "楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号,份额\n\
    1,1,101,89.56,张三,990104194702218134,13904317788,50%\n1,1,101,89.56,李四,990104196705178472,,50%\n\
    1,1,102,70.10,张三,990104194702218134,,\n";
pub(crate) const ZHANG: &str = "990104194702218134";
/// A roll in which one flat's use is a numeric code from another system.
pub(crate) const CODED: &str = "房号,用途,面积,业主,身份证\n101,110,80,张三,990104194702218134\n102,商铺,70,李四,990104196705178472\n";

/// Builds a roll of owners with one flat each, split between two buildings.
pub(crate) fn roll(voters: u32) -> String {
    let mut file = String::from("楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号\n");
    for voter in 0..voters {
        let building = 1 + voter % 2;
        let room = 101 + voter / 2;
        file.push_str(&format!(
            "{building},1,{room},{}.00,业主{},{},{}\n",
            80 + voter % 100,
            name(voter),
            number(voter),
            phone(voter)
        ));
    }
    file
}

pub(crate) fn name(voter: u32) -> String {
    let digits = ['甲', '乙', '丙', '丁', '戊', '己', '庚', '辛', '壬', '癸'];
    voter
        .to_string()
        .chars()
        .map(|c| digits[usize::try_from(c.to_digit(10).unwrap()).unwrap()])
        .collect()
}

/// Returns a phone number for even-numbered voters, and an empty string for the rest.
pub(crate) fn phone(voter: u32) -> String {
    if voter.is_multiple_of(2) { format!("138043{:05}", 10_000 + voter) } else { String::new() }
}

/// An ID number with its check character (GB 11643), of a region that does not exist.
pub(crate) fn number(voter: u32) -> String {
    // The three-digit serial only covers 999 voters, so the birth date varies too.
    let day = voter / 999;
    let serial = voter % 999 + 1;
    let body = format!("9901041960{:02}{:02}{serial:03}", 1 + day / 28, 1 + day % 28);
    with_check_digit(&body)
}

/// Returns the last four characters of the voter's ID number.
pub(crate) fn last_four(voter: u32) -> String {
    number(voter).split_off(14)
}

/// Imports a file, accepting missing ID numbers and unknown owners, and returns the version's id.
pub(crate) fn import_without_ids(chair: &Person<'_>, community: &str, file: &[u8]) -> String {
    let import = chair.upload_roll(community, file);
    let post = |path: &str, etag: &str, body: &Value| {
        chair
            .request("POST", &format!("{import}/{path}"))
            .header("If-Match", etag)
            .json(body)
            .send()
    };

    let mut etag = "\"1\"".to_owned();
    while let Some(cause) = chair.get(&format!("{import}/causes")).ok(200)["causes"].get(0) {
        let id = cause["id"].as_str().unwrap();
        let answer = if cause["code"] == "id_missing" {
            let actions = json!([{ "action": "confirm", "code": "id_missing" }]);
            post("causes/decisions", &etag, &json!({ "cause": id, "actions": actions }))
        } else {
            let question = chair.get(&format!("{import}/causes/question?cause={id}")).ok(200);
            let body = json!({ "cause": id, "line": question["line"], "answer": "owner_unknown" });
            post("causes/answers", &etag, &body)
        };
        assert_eq!(answer.status, 201, "{cause}: {}", answer.text);
        etag = answer.etag();
    }

    let taken = post("take", &etag, &json!({}));
    assert!(matches!(taken.status, 200 | 201), "{}", taken.text);
    taken.ok(taken.status)["version"]["id"].as_str().unwrap().to_owned()
}

/// Imports a file in place of every correction, however many flats it drops. Returns the version.
pub(crate) fn replace_roll(chair: &Person<'_>, community: &str, file: &str) -> Value {
    let import = chair.upload_roll(community, file.as_bytes());
    let changes = chair.get(&format!("{import}/changes")).ok(200);
    let warnings = changes["warnings"].as_array().into_iter().flatten();
    let units: Vec<&Value> = warnings.map(|warning| &warning["unit"]).collect();

    let body = json!({ "most_removed": changes["removed"], "overwrite": units });
    let request = chair.request("POST", &format!("{import}/take"));
    let taken = request.header("If-Match", "\"1\"").json(&body).send();
    assert!(matches!(taken.status, 200 | 201), "{}", taken.text);
    taken.ok(taken.status)["version"].take()
}

/// Returns the questions of the community at this path.
pub(crate) fn list_questions(person: &Person<'_>, community: &str) -> Value {
    person.request("POST", &format!("{community}/roll/namesakes/look")).send().ok(200)
}

/// Answers the first question of the community at this path.
pub(crate) fn answer_first_question(
    person: &Person<'_>,
    community: &str,
    mut answer: Value,
) -> Answer {
    let questions = list_questions(person, community);
    answer["question"] = questions["items"][0]["id"].clone();
    let body = json!({ "base": questions["base"], "answers": [answer] });
    person.post(&format!("{community}/roll/namesakes/answers"), &body)
}

/// Answers the first question of a new import for all its rows, and returns the decision's id.
pub(crate) fn explain(chair: &Person<'_>, import: &str) -> String {
    let cause = &chair.get(&format!("{import}/causes")).ok(200)["causes"][0];
    let action = match cause["word"].as_str().unwrap() {
        "****" => json!({ "action": "confirm", "code": "id_missing" }),
        _ => json!({ "action": "fix", "column": "use", "text": "住宅" }),
    };
    let request =
        chair.request("POST", &format!("{import}/causes/decisions")).header("If-Match", "\"1\"");
    request.json(&json!({ "cause": cause["id"], "actions": [action] })).send().created()
}

/// Builds a roll with 60 flats per stairwell and 4 stairwells per building. Every fifth flat has
/// the same owner as the previous one.
pub(crate) fn large_roll(flats: u32) -> String {
    let mut file = String::from("楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号\n");
    for flat in 0..flats {
        let owner = flat - flat / 5 - u32::from(flat % 5 == 4);
        let building = 1 + flat / 240;
        let stair = 1 + flat / 60 % 4;
        let room = 100 * (1 + flat % 60 / 2) + 1 + flat % 2;
        let name = name(owner);
        let number = number(owner);
        let phone = phone(owner);
        file.push_str(&format!(
            "{building},{stair},{room},{}.00,业主{name},{number},{phone}\n",
            80 + flat % 100
        ));
    }
    file
}

/// Replaces the owners of a flat on the newest roll.
pub(crate) fn set_owners(staff: &Person<'_>, community: &str, room: &str, owners: &Value) {
    let units = format!("/api/v1/communities/{community}/roll/units");
    let found = staff.get(&format!("{units}?q={room}")).ok(200);
    let id = found["items"][0]["id"].as_str().unwrap();
    let correction = json!({ "reason": "看过产权证明", "owners": owners });
    staff.post(&format!("{units}/{id}/correct"), &correction).ok(200);
}

/// A roll of this many flats, whose owners all have different names.
pub(crate) fn build_roll_without_ids(rows: u32) -> String {
    let mut file = String::from("楼栋,房号,姓名,面积\n");
    for row in 0..rows {
        let [first, second] =
            [0x5c71 + row % 250, 0x6c34 + row / 250].map(|code| char::from_u32(code).unwrap());
        let room = 101 + row % 400 / 10 * 100 + row % 10;
        file.push_str(&format!("{},{room},孟{first}{second},60.5\n", 1 + row / 400));
    }
    file
}
