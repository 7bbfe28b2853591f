//! Renders a closed consultation's summary table for the authorities, on paper or as a spreadsheet.

use std::collections::{HashMap, HashSet};

use rust_xlsxwriter::XlsxError;
use yepiao_assembly::fund::Yuan;
use yepiao_assembly::list::table::{TableRow, label_unit};
use yepiao_assembly::list::{Purpose, Totals};
use yepiao_election::language::Language;
use yepiao_election::roll::UnitAddress;
use yepiao_election::weight::{Weight, sum_parts};
use yepiao_flows::governance::issues;
use yepiao_flows::governance::lists::NamedList;
use yepiao_flows::governance::lists::comments::{self, Comment};
use yepiao_flows::governance::lists::shares::{self, AgreedShare};
use yepiao_flows::governance::lists::voters::Electorate;
use yepiao_store::governance::issue::{Issue, IssueState};

use crate::prelude::*;
use crate::render::print::lists::ListSheets;
use crate::render::print::poster::format_percentage;
use crate::render::print::report::Report;
use crate::render::print::{Document, shorten_digest};
use crate::render::workbook::{Cell, build_table_xlsx};

const TITLE: &str = "汇总表";
const SHARE_HEADINGS: &[&str] = &["房号", "姓名", "份数", "分摊（元）", "出资人签字"];

/// The responses, objections, cost shares and comments shown in the summary table.
pub struct TableData {
    rows: Vec<TableRow>,
    /// The flats of voters who did not respond. They are listed only for a recorded vote.
    silent: Vec<String>,
    /// The accepted objections, newest first.
    objections: Vec<Issue>,
    shares: Vec<AgreedShare>,
    received_comments: usize,
    answered_comments: Vec<Comment>,
}

impl TableData {
    /// Loads the table's data. The caller must already have checked access to `rows`.
    pub fn load(
        ctx: &mut Context<'_>,
        list: &NamedList,
        rows: Vec<TableRow>,
    ) -> Result<Self, Error> {
        let (received_comments, answered_comments) = comments::list_published(ctx, list)?;
        let silent = if list.row.purpose == Purpose::SignedVote {
            list_non_respondents(ctx, list, &rows)?
        } else {
            Vec::new()
        };
        let community = &list.row.community_id;
        let objections =
            issues::list_public_page(ctx, community, Some(&list.row.id), i64::MAX, i64::MAX)?;

        Ok(Self {
            rows,
            silent,
            objections,
            shares: shares::list_agreed_shares(ctx, list)?,
            received_comments,
            answered_comments,
        })
    }
}

fn list_non_respondents(
    ctx: &mut Context<'_>,
    list: &NamedList,
    rows: &[TableRow],
) -> Result<Vec<String>, Error> {
    let answered: HashSet<_> = rows.iter().flat_map(|row| &row.units).collect();
    let voters = Electorate::for_list(ctx, list)?.voters;
    Ok(voters
        .iter()
        .flat_map(|voter| &voter.units)
        .filter(|unit| !answered.contains(unit))
        .map(label_unit)
        .collect())
}

fn to_objection_row(objection: &Issue) -> Vec<Cell> {
    let state = match objection.state {
        IssueState::Closed if issues::is_withdrawn(objection) => "提出人已撤回",
        IssueState::Closed => "已答复",
        IssueState::New | IssueState::Open => "未解决",
    };
    vec![
        Cell::Number(objection.number),
        Cell::text(objection.summary.as_deref().unwrap_or_default()),
        Cell::text(state),
    ]
}

fn to_totals_row(name: &str, weight: Weight, entitled: Weight) -> Vec<Cell> {
    let share = |part, total| format_percentage(part, total).map_or(Cell::Empty, Cell::Text);
    let people = i64::try_from(weight.people).map_or(Cell::Empty, Cell::Number);
    vec![
        Cell::text(name),
        people,
        share(weight.people, entitled.people),
        Cell::Area(weight.area),
        share(weight.area, entitled.area),
    ]
}

/// Describes the votes in favour as a percentage of participants. This determines the majority,
/// while the table only shows percentages of all owners.
fn describe_favour(totals: &Totals) -> Option<String> {
    let favour = totals.verdict.and(totals.questions.first())?.options.first()?;
    let people = format_percentage(favour.people, totals.answered.people)?;
    Some(format!(
        "同意的占参与人数的 {people}，占参与面积的 {}。",
        format_percentage(favour.area, totals.answered.area)?
    ))
}

fn to_share_row(AgreedShare { payer, name, amount }: &AgreedShare) -> Vec<Cell> {
    // `Cell::Area` is used for the weight, because both have two decimal places.
    vec![
        Cell::Text(label_unit(&payer.unit)),
        Cell::text(name),
        Cell::Area(payer.weight),
        Cell::Money(*amount),
        Cell::Empty,
    ]
}

fn to_comment_row(Comment { row, text, answer }: &Comment) -> Vec<Cell> {
    let decision =
        answer.as_ref().map_or("", |answer| if answer.is_adopted { "采纳" } else { "不采纳" });
    let reason = answer.as_ref().and_then(|answer| answer.reason.as_deref()).unwrap_or_default();
    vec![
        row.paragraph.map_or_else(|| Cell::text("全文"), Cell::Number),
        Cell::text(text),
        Cell::text(decision),
        Cell::text(reason),
    ]
}

impl ListSheets<'_> {
    pub fn render_table(&self, data: &TableData) -> Document {
        let content = &self.list.content;
        let mut report = Report::new(TITLE);
        let mut verdict = self.explain_verdict().into_iter();
        if let Some(sentence) = verdict.next() {
            report.add_heading(sentence);
        }
        for sentence in verdict
            .chain([self.describe_terms(), format!("填写时间：{}。", self.describe_period())])
        {
            report.add_text(sentence);
        }

        if self.list.row.purpose != Purpose::Comments && !content.text.is_empty() {
            report.add_heading("内容");
            report.add_text(content.text.as_str());
        }
        let annexes = content.annexes.iter().map(|annex| {
            format!("附件：{}，文件校验码 {}", annex.title, shorten_digest(annex.sha256))
        });
        report.add_notes(annexes.collect());

        if let Some(totals) = &self.list.figures.totals {
            report.add_heading("合计");
            report.add_table(&["", "人数", "占全体", "面积㎡", "占全体"], self.list_totals(totals));
            if let Some(sentence) = describe_favour(totals) {
                report.add_text(sentence);
            }
            for sentence in self.describe_circumstances() {
                report.add_text(sentence);
            }
            report.add_notes(vec!["百分比只舍不入，相加可能不到 100%。".to_owned()]);
        }

        if data.received_comments > 0 {
            report.add_heading(format!(
                "收到意见 {} 条，已答复 {} 条",
                data.received_comments,
                data.answered_comments.len()
            ));
            let rows = data.answered_comments.iter().map(to_comment_row).collect();
            report.add_table(&["段", "意见", "答复", "理由"], rows);
        }

        report.add_heading("各户");
        let to_row =
            |row: &TableRow| self.to_row(row, vec![Cell::Text(self.list_answers(row).join("／"))]);
        let rows = data.rows.iter().map(to_row).collect();
        report.add_table(&["房号", "姓名", "面积㎡", "回答", "日期", "方式"], rows);
        if !data.silent.is_empty() {
            report.add_text(format!("没有填写的：{}。", data.silent.join("、")));
        }

        if !data.objections.is_empty() {
            report.add_heading("已受理的异议");
            let rows = data.objections.iter().rev().map(to_objection_row).collect();
            report.add_table(&["编号", "内容", "情况"], rows);
        }

        report.add_notes(vec![self.describe_digest()]);
        let mut report = report.with_signatures(&["经办人"]);

        if !data.shares.is_empty() {
            report.add_page_break();
            report.add_heading("费用分摊");
            let amount = Yuan(sum_parts(data.shares.iter().map(|share| share.amount)));
            report.add_text(format!(
                "共 {amount} 元，由同意出资的 {} 户按份数分摊到分。以出资人的签字为准。",
                data.shares.len()
            ));
            report.add_table(SHARE_HEADINGS, data.shares.iter().map(to_share_row).collect());
        }

        report.to_document(&self.frame)
    }

    /// Builds a spreadsheet with one row per home and one column per question, plus a column for
    /// any remarks. The notes and cost shares follow below.
    pub fn build_workbook(
        &self,
        data: &TableData,
        remarks: &HashMap<Vec<UnitAddress>, String>,
    ) -> Result<Vec<u8>, XlsxError> {
        let questions = self.list.content.questions.iter().map(|question| question.text.as_str());
        let mut headings: Vec<&str> = ["房号", "姓名", "面积㎡"]
            .into_iter()
            .chain(questions)
            .chain(["日期", "方式"])
            .collect();
        headings.extend((!remarks.is_empty()).then_some("意见"));

        let to_row = |row: &TableRow| {
            let mut cells =
                self.to_row(row, self.list_answers(row).into_iter().map(Cell::Text).collect());
            cells.extend(remarks.get(&row.units).map(|remark| Cell::Text(remark.clone())));
            cells
        };
        let mut rows: Vec<Vec<Cell>> = data.rows.iter().map(to_row).collect();

        rows.push(Vec::new());
        let heading = format!("{}{}", self.frame.letterhead.trial_mark, self.frame.subject);
        let sentences = [heading, self.describe_terms()].into_iter().chain(self.explain_verdict());
        let sentences = sentences.chain(self.describe_circumstances());
        rows.extend(
            sentences.chain([self.describe_digest()]).map(|sentence| vec![Cell::Text(sentence)]),
        );
        if !data.shares.is_empty() {
            rows.extend([Vec::new(), SHARE_HEADINGS.iter().copied().map(Cell::text).collect()]);
            rows.extend(data.shares.iter().map(to_share_row));
        }

        let utc_offset_minutes = self.frame.calendar.utc_offset_minutes;
        build_table_xlsx(TITLE, &headings, rows, Language::Chinese, utc_offset_minutes)
    }

    fn list_totals(&self, totals: &Totals) -> Vec<Vec<Cell>> {
        let to_row = |name: &str, weight| to_totals_row(name, weight, totals.entitled);
        let mut rows = vec![
            to_row("范围内全体", totals.entitled),
            to_row("已填写", totals.answered),
            to_row("没有填写", totals.silent),
        ];

        for (question, counted) in self.list.content.questions.iter().zip(&totals.questions) {
            let about = if self.list.row.purpose == Purpose::Opinion {
                format!("{}　", question.label())
            } else {
                String::new()
            };
            let skipped = (counted.skipped.people > 0).then_some(("这一题没答", &counted.skipped));
            let answers =
                question.options.iter().map(String::as_str).zip(&counted.options).chain(skipped);
            rows.extend(answers.map(|(name, weight)| to_row(&format!("{about}{name}"), *weight)));
        }
        rows
    }

    fn list_answers(&self, row: &TableRow) -> Vec<String> {
        let chosen = self.list.content.questions.iter().zip(&row.answers);
        chosen
            .map(|(question, answer)| {
                question.name_choices(answer).unwrap_or_else(|| "没答".to_owned())
            })
            .collect()
    }

    fn to_row(&self, row: &TableRow, answers: Vec<Cell>) -> Vec<Cell> {
        let units: Vec<String> = row.units.iter().map(label_unit).collect();
        let home = [Cell::Text(units.join("、")), Cell::text(&row.name), Cell::Area(row.area)];
        let day = Cell::Text(self.describe_day(Timestamp::from_millis(row.at)));
        let way = Cell::Text(row.describe_way());
        home.into_iter().chain(answers).chain([day, way]).collect()
    }

    fn describe_digest(&self) -> String {
        let digest = self.list.figures.digest.map_or_default(shorten_digest);
        format!(
            "汇总表校验码 {digest}。它应与小区页面上公布的一致，表示结束以后数据没有改过（技术人员核对用：它是原始数据文件的 SHA-256）。本表有姓名，不要张贴。"
        )
    }
}
