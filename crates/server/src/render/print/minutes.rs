//! The minutes of a meeting of the committee, for its members to sign.

use yepiao_assembly::convener::Convener;
use yepiao_assembly::meeting::{Attendee, Minutes, words};
use yepiao_assembly::notice::draft::spoken;
use yepiao_flows::governance::meetings::Meeting;
use yepiao_store::accounts::community::Community;

use crate::prelude::*;
use crate::render::print::Document;
use crate::render::print::frame::Frame;
use crate::render::print::report::Report;
use crate::render::workbook::Cell;

/// Renders the minutes. The committee's current membership is not used, so a reprint matches what
/// was signed.
pub fn render_minutes(
    service: &Service,
    community: &Community,
    meeting: &Meeting,
    minutes: &Minutes,
) -> Document {
    let mut sheet = Report::new("业主委员会会议记录");
    let plan = &meeting.plan;
    let posted = meeting.called_on.map_or_else(|| "会前没有在小区主页上公告".to_owned(), spoken);
    let guests = if minutes.guests.is_empty() { "无" } else { &minutes.guests };
    sheet.add_text(format!(
        "时间：{} {}\n地点：{}\n议程公告：{posted}\n列席：{guests}",
        spoken(meeting.day),
        plan.time,
        plan.place
    ));
    sheet.add_text(words::describe_attendance(minutes));
    for member in &minutes.members {
        if let Some(day) = member.left_on {
            sheet.add_text(words::explain_departure(minutes, member, day));
        }
    }

    sheet.add_heading("一、议程");
    sheet.add_text(words::number_agenda(plan).join("\n"));
    if !minutes.discussion.is_empty() {
        sheet.add_text(format!("讨论情况：{}", minutes.discussion));
    }

    sheet.add_heading("二、表决");
    if minutes.resolutions.is_empty() {
        sheet.add_text("本次会议没有表决。");
    }
    for (number, resolution) in (1_usize..).zip(&minutes.resolutions) {
        let votes = words::list_votes(minutes, resolution);
        let verdict = words::describe_verdict(minutes, resolution);
        sheet.add_text(format!("{number}. {}\n{votes}\n表决结果：{verdict}", resolution.text));
    }

    sheet.add_heading("三、出席委员签字");
    let to_row = |member: &Attendee| {
        let absence = if member.left_on.is_some() { "已离任" } else { "缺席" };
        let (attendance, signature) = if member.is_present {
            ("出席", Cell::Empty)
        } else {
            (absence, Cell::text("不签字"))
        };
        vec![
            Cell::text(&member.name),
            Cell::text(&member.office),
            Cell::text(attendance),
            signature,
        ]
    };
    let rows = minutes.members.iter().map(to_row).collect();
    sheet.add_table(&["姓名", "职务", "到会", "本人签字（确认以上记录属实）"], rows);

    let mut notes = vec!["只由出席会议的委员本人签字，不能由别人代签。".to_owned()];
    let agreed_in_absence = |member: &Attendee| {
        !member.is_present
            && minutes.resolutions.iter().any(|resolution| resolution.agreed.contains(&member.id))
    };
    if minutes.members.iter().any(agreed_in_absence) {
        notes.push("没有到会的委员的书面意见或者委托书，附在本记录后面。".to_owned());
    }
    notes.push(words::LIMIT_OF_POWERS.to_owned());
    sheet.add_notes(notes);

    let frame =
        Frame::for_community(service, community, Convener::OwnersCommittee, Timestamp::EPOCH);
    sheet.to_document(&Frame { date: spoken(meeting.day), ..frame })
}
