//! Two sample objections. The chair answers these and any that a visitor has submitted.

use serde_json::json;

use super::api::{etag_of, flag, number, text};
use super::stage::Stage;
use crate::cli::CommandError;

/// An objection and the chair's response.
pub(crate) struct Objection {
    about: &'static str,
    name: &'static str,
    room: &'static str,
    text: &'static str,
    reply: Reply,
}

#[derive(Clone, Copy)]
struct Reply {
    decision: &'static str,
    summary: &'static str,
    answer: &'static str,
}

/// The reply to a visitor's objection.
const STANDARD_REPLY: Reply = Reply {
    decision: "rejected",
    summary: "试用时提出的异议",
    answer: "这是演示自动写的答复，以便公示结果。真实的表决中，筹备组要逐条核实后答复。",
};

/// An objection that is raised and answered while the roll is on display.
pub(crate) const ROLL_OBJECTION: Objection = Objection {
    about: "roll",
    name: "丁云秀",
    room: "1栋1单元201",
    text: "我家的面积比购房合同上少了半平方米，请核对。",
    reply: Reply {
        decision: "rejected",
        summary: "一位业主认为名册上的面积比购房合同少",
        answer: "已核对不动产登记簿，名册上的面积与登记一致。表决按登记的面积计算，名册不作修改。",
    },
};

/// An objection that is raised during voting and left for the visitor to answer.
pub(crate) const NOTICE_OBJECTION: Objection = Objection {
    about: "notice",
    name: "黄英",
    room: "1栋2单元101",
    text: "公告上写的值班时间是9点到17点，上班的人赶不上交纸质选票。",
    reply: Reply {
        decision: "partly",
        summary: "一位业主认为值班时间太短，上班的人赶不上交纸质选票",
        answer: "值班时间以外可以打电话，由计票人上门收取，也可以用手机投票。没有业主因此没能投票。",
    },
};

impl Objection {
    /// Submits the objection through the public API.
    pub(crate) fn raise(&self, stage: &Stage) -> Result<(), CommandError> {
        let Self { about, name, room, text, .. } = self;
        let body = json!({
            "about": about,
            "name": name,
            "room": room,
            "contact": "0431-00000001",
            "text": text
        });
        stage.post(&stage.in_public_poll("objections"), &body)?;
        Ok(())
    }
}

/// Answers every open objection as the chair.
pub(crate) fn answer_all(stage: &Stage) -> Result<(), CommandError> {
    let chair = &stage.chair;
    let objections = chair.all(&stage.in_poll("objections"))?;

    for row in objections.iter().filter(|row| row.get("answer").is_none()) {
        let path = stage.in_poll(&format!("objections/{}", number(row, "number")));
        let wording = text(&chair.look(&path)?.0, "text");
        let sample = [ROLL_OBJECTION, NOTICE_OBJECTION].into_iter().find(|it| it.text == wording);
        let reply = sample.map_or(STANDARD_REPLY, |sample| sample.reply);

        let body = json!({
            "decision": reply.decision,
            "summary": reply.summary,
            "answer": reply.answer,
            "disputed": flag(row, "late").then(|| json!({ "people": 0, "area_centi_m2": 0 })),
        });
        chair.send("PUT", &format!("{path}/answer"), &etag_of(row), &body)?;
    }
    Ok(())
}
