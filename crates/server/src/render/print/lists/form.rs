//! Prints the response form for one home. A shared form would let people see their neighbours'
//! answers.

use yepiao_assembly::list::Purpose;
use yepiao_flows::{Error, Refusal};

use crate::render::print::Document;
use crate::render::print::lists::ListSheets;
use crate::render::print::report::{BlankSize, Report};
use crate::render::workbook::Cell;

impl ListSheets<'_> {
    pub fn render_form(&self) -> Result<Document, Error> {
        if self.list.row.ended_at.is_some() {
            return Err(Refusal::ListEnded.into());
        }

        let content = &self.list.content;
        let mut report = Report::new_form("签名表（一户一张）");
        report.add_heading(self.describe_terms());
        report.add_text(if self.has_short_text() {
            content.text.as_str()
        } else {
            "全文见张贴的公告，也可以向工作人员索取。"
        });

        for question in &content.questions {
            let instruction = if question.allows_several { "可多选" } else { "选一个" };
            report.add_heading(format!("{}（{instruction}，打 √）", question.text));
            let options = question.options.iter().map(|option| format!("□\u{a0}{option}"));
            report.add_text(options.collect::<Vec<_>>().join("　　"));
        }

        if self.list.row.purpose == Purpose::Comments {
            let label = "对第　　　段的意见（不写段号，就是对整份草案）：";
            report.add_blank_field(label, BlankSize::HalfPage);
        } else {
            report.add_blank_field("还想说的话（可以不写）：", BlankSize::Lines);
        }

        let blank_row = (0..4).map(|_| Cell::Empty).collect();
        report.add_table(&["楼栋", "单元", "房号", "业主姓名"], vec![blank_row]);
        let period = format!(
            "请在 {} 之间签字，交给{}。由别人代签的，要附业主的委托书。",
            self.describe_period(),
            content.convener.name()
        );
        report.add_notes(self.describe_majority().into_iter().chain([period]).collect());

        let frame = self.frame_with_qr(self.caption_for_answering());
        Ok(report
            .with_signatures(&["业主签字", "代理人签字（本人签的不用填）"])
            .to_document(&frame))
    }
}
