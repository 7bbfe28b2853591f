//! The sheets that the filing office reads first: the list of contents, and a sheet that explains
//! where the ballots are.

use yepiao_assembly::ballot_kind::BallotKind;
use yepiao_assembly::fund::list_costs;
use yepiao_assembly::notice::draft::spoken;
use yepiao_election::record::Edition;
use yepiao_flows::upkeep::tasks;
use yepiao_flows::voting::convening::documents;
use yepiao_flows::voting::guidance::filing_steps;
use yepiao_flows::voting::reports::filing::{
    self, ChecklistItem, OfficeEvent, OfficeExchange, figures,
};
use yepiao_flows::voting::reports::folders;
use yepiao_flows::voting::results::counting;
use yepiao_flows::{Context, Error, OptionExt};
use yepiao_server::render::workbook::Cell;

use crate::voting::filing::locate_scans;
use crate::voting::filing::sheets::result::{describe_secrecy, format_total};
use crate::voting::filing::sheets::{Report, SheetContext};

/// Builds the filing checklist, which also shows the missing documents.
pub(super) fn build_checklist(
    ctx: &mut Context<'_>,
    source: &SheetContext<'_>,
) -> Result<Report, Error> {
    let mut sheet = Report::new("备案材料清单");
    let poll = source.poll;
    sheet.add_text(format!(
        "整理时间：{}。适用规则：{}。",
        source.format_time(ctx.now),
        poll.rules.rules().name
    ));
    if let Some(due) = tasks::find_filing_deadline(ctx, poll)? {
        sheet.add_text(format!("备案期限：{}（{}）。", spoken(due.value), due.source));
    }
    for (_, [gap, _]) in filing_steps::list_missing_steps(ctx, poll)? {
        sheet.add_text(format!("【注意】{gap}。"));
    }

    sheet.add_heading("一、签字材料");
    let mut rows = Vec::new();
    let checklist = filing::checklist(ctx, poll)?;
    for (number, ChecklistItem { folder, name: [name, _] }) in (1..).zip(&checklist) {
        let mut locations = Vec::new();
        for folder in documents::list_folders_of(ctx, poll, folder)? {
            let files = folders::list(ctx, poll, &folder)?.len();
            if files > 0 {
                locations.push(format!("{}，{files} 个文件", locate_scans(&checklist, &folder)));
            }
        }

        let location =
            if locations.is_empty() { "【缺】".to_owned() } else { locations.join("；") };
        rows.push(vec![
            Cell::Number(number),
            Cell::Text(name.clone()),
            Cell::Text(location),
            Cell::text("□"),
        ]);
    }
    sheet.add_table(&["序号", "材料", "在备案包里", "核收"], rows);

    sheet.add_heading("二、备案包里还有");
    sheet.add_text(
        "全部打印.html：先把备案包全部解压，再打开它，各张表、扫描件、公告、张贴照片和送达登记表就能一次印完。PDF 文件和上门的照片要另外打印。\n\
         带编号的表：选票在哪里、会议记录、汇总表、明细表、当选名单和各项登记表；本次通过的议事规则、管理规约；有选举的，还有空白的委员书面承诺。用浏览器或 Excel 打开。\n\
         “公告”：每份公告和张贴照片。“计票”：表决票样张；有纸质选票的，还有签字的计票单和开箱照片。\n\
         “送达”：送达登记表和上门的照片。“委托与帮扶”：有登记的，按登记表的序号存放扫描件。\n\
         record.zip：选举档案。certificate.jws：结果证书。SHA256SUMS：各文件的文件校验码。\n\
         备案包里有个人信息，只交受理单位，不要张贴或转发。",
    );
    if counting::public_edition(ctx, poll)? == Edition::Public {
        sheet.add_text(
            "full-record.zip：完整档案。它和汇总表、计票单上有精确的面积，能推算出住户的选择，不得张贴，也不要交给业主。",
        );
    }
    if !list_costs(&poll.items, &poll.meaning).is_empty() {
        sheet.add_text("“分摊”：各户预计分摊表，另有一份 Excel。");
    }

    sheet.add_heading("三、办理经过");
    let rows = filing::list_office_exchanges(ctx, poll)?.into_iter().map(|memo| {
        let OfficeExchange { event, at, office, text } = memo.content;
        let event = match event {
            OfficeEvent::Asked => "要求另交材料",
            OfficeEvent::HandedIn => "已递交",
            OfficeEvent::Returned => "退回补正",
            OfficeEvent::Accepted => "准予备案",
            OfficeEvent::Refused => "不予备案",
        };
        [source.format_date(at), office, event.to_owned(), text].map(Cell::Text).into()
    });
    sheet.add_table(&["日期", "单位", "情况", "内容"], rows.collect());
    Ok(sheet.with_signatures(&["递交人", "接收人"]))
}

/// Formats the names of the trustees who decrypted the totals.
pub(super) fn format_decrypting_trustees(
    ctx: &mut Context<'_>,
    source: &SheetContext<'_>,
) -> Result<String, Error> {
    let trustees = counting::progress(ctx, &source.poll.row.id)?.trustees.into_iter();
    Ok(trustees
        .filter(|trustee| trustee.shares_submitted_at.is_some())
        .map(|trustee| trustee.name)
        .collect::<Vec<_>>()
        .join("、"))
}

/// Builds the sheet that explains where the ballots are (选票在哪里), because readers may expect a box
/// of signed paper ballots.
pub(super) fn build_ballot_location_sheet(
    ctx: &mut Context<'_>,
    source: &SheetContext<'_>,
) -> Result<Report, Error> {
    let mut sheet = Report::new("选票在哪里");
    let figures = figures::read(ctx, source.poll)?;
    let participation = figures.participation;
    let electronic = participation
        .electronic
        .plus(participation.assisted)
        .or_inconsistent(source.poll, "has more area than a roll can have")?;
    let is_partial = source.poll.omits_platform_votes();
    let voters =
        if is_partial { "用纸质选票参加表决的业主" } else { "参加表决的业主" };
    sheet.add_text(format!("{voters}共 {}。", format_total(participation.took_part)));

    sheet.add_heading(format!("一、纸质选票：{}", format_total(participation.paper)));
    let originals = match source.poll.ballot() {
        BallotKind::Secret => "选票和签了名的信封是原件，可以当面重新清点。两名计票人",
        BallotKind::Signed => "业主签了名的记名选票是原件，可以当面重新清点。计票人",
    };
    sheet.add_text(if participation.paper.people == 0 {
        "本次没有计入的纸质选票。".to_owned()
    } else {
        format!(
            "{originals}签字的计票单，在备案包的“计票”里。\n\n\
             原件保管人：＿＿＿＿＿＿＿＿　存放地点：＿＿＿＿＿＿＿＿＿＿＿＿＿＿"
        )
    });

    let online = if is_partial { "没有计入".to_owned() } else { format_total(electronic) };
    sheet.add_heading(format!("二、网上的票：{online}"));
    if is_partial {
        sheet.add_text(
            "网上的票在政府平台上，不在备案包的 record.zip 里，也不在各张表的数字里。请另看平台的表决结果。",
        );
    } else if source.poll.is_paper_only() {
        sheet.add_text("本次表决只用纸质选票。");
    } else {
        sheet.add_text(format!(
        "每一张都在备案包的 record.zip 里，这个文件就是票箱。票在业主的手机上加了密，好比封了口的信封。\
         计票时不拆单张，先加在一起，再由保管人（{}）解开合计。所以没有“哪一户选了什么”的清单；哪一户参加了，见《表决明细表》。\n{}",
        format_decrypting_trustees(ctx, source)?,
        describe_secrecy(figures.edition)
    ));
    }

    let verifier = if ctx.has_public_address {
        format!("{}/verify", source.url)
    } else {
        "yepiao-verify.html（业票的离线核验页，可以向工作人员索取）".to_owned()
    };
    // Only the full record proves the areas in the summary table.
    let record = match figures.edition {
        Edition::Public => "full-record.zip",
        Edition::Full => "record.zip",
    };
    sheet.add_heading("三、怎样自己重新计票");
    sheet.add_text(format!(
        "1. 用浏览器打开 {verifier}，选 {record}。文件不会上传。\n2. 页面逐张验票、重新加总；票被改动或合计不符，就会报错。\n\
         3. 把页面上的数字同《表决结果汇总表》对一遍。\n\
         不想依靠本系统，可以请技术人员用别人编写的 belenios-tool 核验网上的票，做法见 {record} 里的 README.zh.txt。"
    ));

    sheet.add_heading("四、这个文件不能证明什么");
    sheet.add_text(
        "它不能证明投票的一定是业主本人，也不能证明名册和纸质选票的清点没有错。有疑问，可以按明细表抽几户回访，核对名册，或者重新清点纸质选票。"
    );
    sheet.add_text(format!("record.zip 的 SHA-256：\n{}", figures.record));
    Ok(sheet)
}
