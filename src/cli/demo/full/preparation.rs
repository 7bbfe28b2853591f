//! Takes the demo's community from its roll to the announced meeting.

use serde_json::{Value, json};
use yepiao_election::time::DAY_MS;

use super::companies;
use super::days::Days;
use super::roll::FILE;
use crate::cli::CommandError;
use crate::cli::demo::script::nominees::NOMINEES;
use crate::cli::demo::script::stage::{Schedule, Stage};
use crate::cli::demo::script::{self, Milestone, nominations, notices, objections, roll, staff};

/// The text that owners vote on, far shorter than a real one.
const RULES_OF_PROCEDURE: &str = "第一条 业主大会由本小区全体业主组成，每年至少开一次会。\n\
    第二条 开会前十五天，在每栋楼张贴公告，写明表决的事项。\n\
    第三条 业主可以用手机或纸质选票表决，也可以书面委托他人。\n\
    第四条 业主委员会由五人组成，任期五年，执行业主大会的决定。\n\
    第五条 公共收益的收支每半年公布一次，业主可以查账。";

pub(super) fn run(stage: &mut Stage, days: &Days) -> Result<(), CommandError> {
    roll::import(stage, FILE)?;
    stage.create_poll(&agenda())?;
    stage.schedule = Some(Schedule { opens: days.opening, closes: days.closing });
    let run_to = |milestone| script::run_to(stage, milestone, &mut Vec::new());

    notices::post(stage, &notices::GROUP)?;
    run_to(Milestone::RollPublished)?;
    notices::post(stage, &notices::ROLL)?;
    notices::post(stage, &notices::CALL_FOR_CANDIDATES)?;

    stage.advance_clock_to(days.roll.saturating_add(DAY_MS))?;
    objections::ROLL_OBJECTION.raise(stage)?;
    stage.advance_clock_to(days.roll.saturating_add(2 * DAY_MS))?;
    objections::answer_all(stage)?;
    stage.report(["答复了一位业主对名册的异议。", "Answered an owner's objection to the roll."])?;

    run_to(Milestone::Nominating)?;
    nominate(stage)?;
    let second_poll = companies::begin(stage)?;

    staff::appoint(stage, stage.tellers.iter().chain([&stage.canvasser]))?;
    run_to(Milestone::Announced)?;
    notices::post(stage, &notices::COUNTING)?;
    companies::announce(stage, second_poll, days)
}

/// Enters all nominations, and rejects those of owners in arrears.
fn nominate(stage: &Stage) -> Result<(), CommandError> {
    for nominee in NOMINEES.iter() {
        let name = stage.content.select(nominee.name.each_ref());
        let form = nominee.fill_form(stage.content);
        let entered = nominations::enter(stage, &json!(nominee.demo_flat), name, &form)?;

        if let Some(note) = &nominee.arrears {
            let rejection =
                json!({ "verdict": "reject", "reasons": ["owes_property_fee"], "note": note });
            nominations::review(stage, &rejection, |id| entered.as_deref() == Some(id))?;
        }
    }

    let count = NOMINEES.len();
    stage.report([
        &format!("{count} 位业主交了自荐表，其中一位欠缴物业费，没有通过。"),
        &format!("Received {count} nominations, and rejected one for unpaid fees."),
    ])
}

fn agenda() -> Value {
    let election = json!({
        "type": "committee",
        "title": "选举业主委员会委员",
        "scope": "whole",
        "seats": 5,
        "alternates": 2,
        "text": "业主委员会由五名委员组成，任期五年；设候补委员至多两名。",
    });
    let rules_of_procedure = json!({
        "type": "matter",
        "subject": "rules_of_procedure",
        "title": "是否通过《湖光示范小区业主大会议事规则》",
        "text": RULES_OF_PROCEDURE,
    });
    let house_rules = json!({
        "type": "matter",
        "subject": "management_rules",
        "title": "是否通过《湖光示范小区管理规约》",
        "text": "楼道不堆杂物，电动车不上楼，遛狗要牵绳，装修只在工作日的白天。",
    });
    let parking = json!({
        "type": "matter",
        "subject": "common_parts",
        "title": "是否把中央绿地改为停车位",
        "text": "占用绿地约600平方米，新增停车位24个。",
    });

    json!({
        "title": "湖光示范小区第一次业主大会会议",
        "items": [election, rules_of_procedure, house_rules, parking],
    })
}
