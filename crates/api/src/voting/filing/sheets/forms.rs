//! Blank forms that people fill in by hand.

use yepiao_election::rules::ProxyBan;
use yepiao_server::render::print::report::BlankSize;
use yepiao_server::render::workbook::Cell;

use crate::voting::filing::sheets::{Report, SheetContext};

fn format_end_time(source: &SheetContext<'_>) -> String {
    source
        .poll
        .ends_at()
        .map_or_else(|| "＿＿＿＿＿＿＿＿".to_owned(), |ends_at| source.format_time(ends_at))
}

/// Builds the proxy form (授权委托书). Under article 165 of the Civil Code (民法典), it must state
/// the agent, the matters, the scope of authority and the period of validity, and the owner must
/// sign it.
pub(super) fn build_proxy_form(source: &SheetContext<'_>) -> Report {
    let mut sheet = Report::new_form("授权委托书");
    let rules = source.poll.rules.rules();
    sheet.add_text(
        "\n委托人（业主）：＿＿＿＿＿＿＿＿　房号：＿＿＿＿＿＿＿＿＿＿\n\n代理人：＿＿＿＿＿＿＿＿　证件号码：＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿"
    );

    sheet.add_heading("一、代理事项");
    sheet.add_text(
        "我委托代理人领取、填写、交回本次会议的纸质表决票，对下面打勾的事项表决。没有打勾的事项，计为空白。"
    );
    for (number, item) in (1_u32..).zip(&source.poll.items) {
        sheet.add_text(format!("□ {number}. {}", item.title()));
    }

    sheet.add_heading("二、权限");
    sheet.add_text(
        "□ 由代理人决定怎么选\n□ 按我另行告诉代理人的意见选（不要把意见写在这张纸上）\n代理人不得转委托。"
    );

    sheet.add_heading("三、期限");
    sheet.add_text(format!(
        "从签字之日起，到　□ {}　□ ＿＿＿年＿＿月＿＿日　为止。表决票交回以前，我可以撤回委托。",
        format_end_time(source)
    ));

    sheet.add_heading("四、代理人声明");
    let property_staff_clause = if rules.proxy_ban.value == ProxyBan::PropertyStaff {
        "我不是物业服务企业的人员。"
    } else {
        ""
    };
    sheet.add_text(format!(
        "{property_staff_clause}本次会议，我代理的业主不超过 {} 户。",
        rules.proxy_cap.value
    ));
    sheet.add_text(
        "本委托书随备案材料存档。公开的选举档案会写明这张票是代投的，不写代理人的姓名和证件号码。",
    );
    sheet.with_signatures(&["委托人签名", "代理人签名"])
}

/// Builds the nomination form (报名表). Its fields are in the order in which staff enter them.
pub(super) fn build_nomination_form() -> Report {
    let mut sheet = Report::new_form("业主委员会候选人报名表");
    sheet.add_text(
        "□ 本人自荐　□ 业主推荐　□ 居委会、街道推荐　推荐人（房号）或单位：＿＿＿＿＿＿＿＿＿",
    );
    sheet.add_text(
        "姓名：＿＿＿＿＿＿＿　楼栋、单元、房号：＿＿＿＿＿＿＿＿　手机号：＿＿＿＿＿＿＿＿＿",
    );
    sheet.add_text("性别：□ 男　□ 女　　出生年月：＿＿＿＿年＿＿月　　政治面貌：＿＿＿＿＿＿＿");
    sheet.add_text("文化程度：＿＿＿＿＿＿　职业或专长：＿＿＿＿＿＿＿＿＿＿　请附一张正面照片。");
    sheet.add_blank_field("简历", BlankSize::Lines);
    sheet.add_blank_field("履职设想（当选后想做什么）", BlankSize::Lines);

    sheet.add_heading("请如实回答");
    sheet.add_text(
        "□ 是　□ 否　您在本小区的物业企业任职吗？\n□ 是　□ 否　您欠缴物业费吗？\n□ 是　□ 否　您欠缴维修资金吗？\n\
         □ 是　□ 否　您有违法搭建吗？\n□ 是　□ 否　您是失信被执行人，或受过刑事处罚吗？",
    );

    sheet.add_heading("承诺和同意");
    sheet.add_text(
        "□ 我同意参选，并承诺：以上内容属实；当选后遵守法律和管理规约，公正办事，不谋私利。\n\
         □ 我同意公开我的姓名、照片、楼栋（有同名候选人时，加上单元或房号）、年龄段、政治面貌、职业、简历和履职设想。\n\
         请带身份证件原件来交表，由收表人核对。",
    );
    sheet.with_signatures(&["本人签名", "推荐人签名", "收表人"])
}

/// Builds the objection form (异议书). Its fields match those that staff enter into the service.
pub(super) fn build_objection_form(source: &SheetContext<'_>) -> Report {
    let mut sheet = Report::new_form("异议书");
    sheet.add_text(
        "\n对什么有异议：□ 业主名册　□ 候选人　□ 会议公告　□ 我没投过，却说我投了　□ 表决结果",
    );
    sheet.add_blank_field("哪里不对，应当是什么", BlankSize::HalfPage);
    sheet.add_text(
        "\n姓名：＿＿＿＿＿＿＿　房号：＿＿＿＿＿＿＿＿＿　联系电话：＿＿＿＿＿＿＿＿＿＿＿",
    );

    let office = source
        .poll
        .contact
        .as_ref()
        .map_or_default(|contact| format!("（{}，{}）", contact.place, contact.format_line()));
    let convener = source.poll.origin.convener.name();
    sheet.add_text(format!(
        "请在公告写明的期限内交给{convener}{office}。有证明材料的，请附复印件。\n\
         公开的只有姓名首字、异议的摘要和答复。不要写您投票时的选择。\n\n异议编号（收件人录入后填写，凭编号查答复）：＿＿＿＿＿＿"
    ));
    sheet.with_signatures(&["提出人签名", "收件人"])
}

/// Builds the committee members' written pledge (委员书面承诺). It is one sheet with a line for
/// each member and alternate.
pub(super) fn build_pledge_form(source: &SheetContext<'_>) -> Report {
    let mut sheet = Report::new_form("委员书面承诺");
    sheet.add_text(
        "我当选为业主委员会委员或候补委员，现承诺：\n一、报名时填写的情况属实，本人符合任职条件。\n\
         二、遵守法律法规、业主大会议事规则和管理规约，执行业主大会的决定，接受业主监督。\n\
         三、公正办事，不侵占、挪用业主共有的财产，不收受物业服务企业或其他利害关系人的好处。\n\
         四、不泄露业主的个人信息。\n五、不再符合任职条件时，及时报告；离任时交回保管的资料、印章和财物。",
    );

    let lines = source
        .poll
        .election()
        .map_or(0, |election| election.seats.saturating_add(election.alternates));
    let line =
        |number| vec![Cell::Number(number), Cell::Empty, Cell::Empty, Cell::Empty, Cell::Empty];
    let rows = (1..=i64::from(lines)).map(line).collect();
    sheet.add_table(&["序号", "姓名（正楷）", "楼栋、房号", "本人签名", "签名日期"], rows);
    sheet
}

/// Builds the form that records help with voting at home (上门帮扶记录).
pub(super) fn build_help_form() -> Report {
    let mut sheet = Report::new_form("上门帮扶记录");
    sheet.add_text(
        "\n业主：＿＿＿＿＿＿＿＿　房号：＿＿＿＿＿＿＿＿＿＿\n\n时间：＿＿＿年＿＿月＿＿日＿＿时　　投票方式：□ 纸质选票　□ 手机"
    );
    sheet.add_heading("两位见证人确认");
    sheet.add_text(
        "□ 是业主本人请人帮忙，业主能清楚表达自己的意思。\n□ 我们两人都在场，每个事项、每位候选人都念给业主听。\n\
         □ 怎么选由业主自己决定，没有人劝说或暗示。\n□ 我们不把业主的选择告诉任何人。",
    );
    sheet.add_text(
        "不要在这张纸上写业主的选择或病情。公开的选举档案会写明这张票有人帮扶，并写两位见证人的姓名。"
    );
    sheet.with_signatures(&["业主签名或按手印", "见证人", "见证人"])
}
