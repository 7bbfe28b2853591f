//! Prints the handover checklist (交接单), which both sides sign when a new committee takes office.

use yepiao_assembly::notice::draft::spoken;
use yepiao_flows::governance::terms::HandOverParties;

use crate::render::print::Document;
use crate::render::print::frame::Frame;
use crate::render::print::report::Report;
use crate::render::workbook::Cell;

const ITEMS: [&str; 8] = [
    "业主大会、业主委员会的印章",
    "业主名册",
    "议事规则、管理规约",
    "会议记录、决定、公告和备案材料",
    "封存的选票、委托书和送达记录",
    "账目、票据、银行账户和结余的钱",
    "物业服务合同和其他合同",
    "办公用房的钥匙和其他财物",
];
const BLANK: &str = "＿＿＿＿＿＿＿＿";

pub fn render_hand_over(frame: &Frame, parties: &HandOverParties) -> Document {
    let HandOverParties { giving_body, givers, taking_body, taker, day } = parties;
    let givers = if givers.is_empty() { BLANK.to_owned() } else { givers.join("、") };

    let mut sheet = Report::new("交接单");
    sheet.add_text(format!(
        "移交方：{giving_body}（{givers}）\n接收方：{taking_body}（{}）",
        taker.as_deref().unwrap_or(BLANK)
    ));

    let to_row = |item| vec![Cell::text(item), Cell::text("□ 已交　□ 没有"), Cell::Empty];
    let rows = ITEMS.into_iter().map(to_row).collect();
    sheet.add_table(&["移交的东西", "当面核对", "数量、金额或说明（手填）"], rows);

    sheet.add_text(match day {
        Some(day) => format!("移交方在工作台上的权限已于{}结束。", spoken(*day)),
        None => "移交方还能进工作台的：双方签字以后，在“业委会”里点“完成交接”，权限随即结束。"
            .to_owned(),
    });
    sheet.add_notes(vec![
        "一式三份，移交方、接收方和见证人各留一份。业主的个人信息全部交给接收方，移交方不留副本。"
            .to_owned(),
    ]);
    sheet.with_signatures(&["移交人", "接收人", "见证人（街道或社区）"]).to_document(frame)
}
