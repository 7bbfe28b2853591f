//! The community's second poll, a choice among three property companies. The demo only announces
//! it, so that a visitor can run the rest.

use serde_json::{Value, json};
use yepiao_election::time::DAY_MS;

use super::days::Days;
use super::people::text;
use super::stage::{Stage, day, rfc3339};
use super::timeline::notice;
use crate::cli::CommandError;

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

/// Runs `work` with the stage temporarily switched to another poll.
fn in_poll(
    stage: &mut Stage<'_>,
    poll: &str,
    work: impl FnOnce(&Stage<'_>) -> Result<(), CommandError>,
) -> Result<(), CommandError> {
    let first = std::mem::replace(&mut stage.poll, poll.to_owned());
    let done = work(stage);
    stage.poll = first;
    done
}

/// Creates the poll as a follow-up to the first one and publishes its roll. Returns its ID.
pub(super) fn begin(stage: &mut Stage<'_>, roll_version: &str) -> Result<String, CommandError> {
    let poll = text(&stage.chair()?.post(&stage.path("next"), &agenda())?, "id");
    in_poll(stage, &poll, |stage| {
        stage.step("publish-roll", &json!({ "roll_version": roll_version }))?;
        notice(stage, "roll", &[])
    })?;
    Ok(poll)
}

/// Announces the poll, with voting scheduled after the first poll ends.
pub(super) fn announce(stage: &mut Stage<'_>, poll: &str, days: &Days) -> Result<(), CommandError> {
    let opens = days.closing.saturating_add(GAP_DAYS * DAY_MS);
    let closes = opens.saturating_add(VOTING_DAYS * DAY_MS);
    in_poll(stage, poll, |stage| {
        stage.step("announce", &json!({ "opens": rfc3339(opens), "closes": rfc3339(closes) }))?;
        notice(stage, "meeting", &[])?;
        notice(stage, "counting", &[("place_and_way", "小区北门活动室")])
    })?;

    let opens = day(opens);
    stage.report_event(
        &format!("第二次表决也已公告：{opens} 起，从三家物业公司里选一家"),
        &format!(
            "a second vote is announced for {opens}, to choose among three property companies"
        ),
    )
}
