//! The community's second poll, a choice among three property companies. The demo only announces
//! it, so that a visitor can run the rest.

use serde_json::{Value, json};
use yepiao_election::time::DAY_MS;

use super::days::Days;
use crate::cli::CommandError;
use crate::cli::demo::script::api::text;
use crate::cli::demo::script::stage::{Schedule, Stage, day};
use crate::cli::demo::script::{self, Milestone, notices};

/// The days between the end of the first voting period and the start of this one.
const GAP_DAYS: i64 = 10;
/// The length of the voting period.
const VOTING_DAYS: i64 = 14;

/// The poll's agenda.
fn agenda() -> Value {
    let offer = |name: &str, cells: [&str; 4]| json!({ "name": name, "cells": cells });
    json!({
        "title": "湖光示范小区选聘物业服务企业",
        "items": [{
            "type": "choice", "subject": "property_company", "title": "选聘哪一家物业服务企业",
            "text": "现在的物业服务合同即将到期。三家企业参加了公开招标。",
            "columns": ["物业费", "服务内容", "公共收益", "合同期限"],
            "offers": [
                offer(
                    "绿园物业",
                    ["每月每平方米1.80元", "门岗24小时，楼道每天清扫一次", "七成归业主", "三年"]
                ),
                offer(
                    "安和物业",
                    ["每月每平方米1.50元", "门岗6点到22点，楼道每周清扫三次", "五成归业主", "三年"]
                ),
                offer(
                    "嘉宁物业",
                    [
                        "每月每平方米2.20元",
                        "门岗24小时，夜间巡逻，报修半小时上门",
                        "全部归业主",
                        "两年"
                    ]
                ),
            ],
        }],
    })
}

/// Creates the poll as a follow-up to the main one, and posts its roll. Returns its stage.
pub(super) fn begin(main: &Stage) -> Result<Stage, CommandError> {
    let mut stage = Stage::new(main.url.clone(), main.lang);
    stage.community.clone_from(&main.community);
    stage.poll = text(&main.chair.post(&main.in_poll("next"), &agenda())?, "id");

    script::run_to(&stage, Milestone::RollPublished, &mut Vec::new())?;
    notices::post(&stage, &notices::ROLL)?;
    Ok(stage)
}

/// Announces the poll, with voting scheduled after the main poll ends.
pub(super) fn announce(main: &Stage, mut stage: Stage, days: &Days) -> Result<(), CommandError> {
    let opens = days.closing.saturating_add(GAP_DAYS * DAY_MS);
    stage.schedule = Some(Schedule { opens, closes: opens.saturating_add(VOTING_DAYS * DAY_MS) });

    script::run_to(&stage, Milestone::Announced, &mut Vec::new())?;
    notices::post(&stage, &notices::COUNTING)?;

    let opens = day(opens);
    main.report([
        &format!("公告了第二次表决：{opens} 起，从三家物业公司里选一家。"),
        &format!("Announced a second vote for {opens}, to choose among three property companies."),
    ])
}
