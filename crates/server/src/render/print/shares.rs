//! Renders the table of cost shares (分摊表), on paper or as a spreadsheet. It lists flats without
//! owners' names, because it is posted publicly.

use maud::{Html, html};
use rust_xlsxwriter::XlsxError;
use yepiao_assembly::fund::{Cost, Yuan};
use yepiao_assembly::list::table::label_unit;
use yepiao_election::language::Language;
use yepiao_election::weight::SquareMetres;
use yepiao_flows::voting::convening::shares::{ShareTable, UnitShares, VoterShare};

use crate::render::print::annexes::{self, ROWS_PER_TABLE, unit_use_label};
use crate::render::print::frame::Frame;
use crate::render::print::{Document, PAGE_NUMBER_STYLE, render_table};
use crate::render::workbook::{Cell, build_table_xlsx};

/// The number of rows given up to make space for the introduction, which is longer than the roll's.
const INTRODUCTION_ROWS: usize = 4;

const fn title(table: &ShareTable) -> &'static str {
    if table.is_final_sum { "各户结算分摊表" } else { "各户预计分摊表" }
}

fn cost_label(cost: &Cost) -> String {
    format!("第 {} 项　{}", cost.item.saturating_add(1), cost.name)
}

/// Renders the pages of each cost in turn.
pub(crate) fn render_shares(frame: &Frame, table: &ShareTable) -> Html {
    render_pages(frame, table, &table.units.iter().collect::<Vec<_>>())
}

/// Like [`render_shares`], but lists only one building's units.
pub(super) fn render_shares_in(frame: &Frame, table: &ShareTable, building: &str) -> Html {
    let units = table.units.iter().filter(|unit| unit.address.building == building);
    render_pages(frame, table, &units.collect::<Vec<_>>())
}

fn render_pages(frame: &Frame, table: &ShareTable, units: &[&UnitShares]) -> Html {
    let pages = units.chunks(ROWS_PER_TABLE.saturating_sub(INTRODUCTION_ROWS).saturating_mul(2));
    let count = pages.len();
    let sum_name = if table.is_final_sum { "结算金额" } else { "金额" };

    let render_page = |column: usize, cost: &Cost, number: usize, page: &[&UnitShares]| {
        let body = html! {
            p { b { (cost_label(cost)) } }
            p {
                (sum_name) " " (Yuan(cost.amount)) " 元，由 " (table.units.len()) " 套房屋（含车位）按面积分摊，合计 "
                (SquareMetres(table.area)) " ㎡。"
                @if count > 1 { "本表分 " (count) " 张，这是第 " (number) " 张。" }
            }
            p { "这是按名册算的估算，实际扣款以维修资金管理部门的账目为准。" }
            (annexes::render_two_tables(page, |units| render_units(units, column)))
        };
        frame.render_plain("annex tables", title(table), body)
    };

    html! {
        @for (column, cost) in table.costs.iter().enumerate() {
            @for (number, page) in (1_usize..).zip(pages.clone()) {
                (render_page(column, cost, number, page))
            }
        }
    }
}

fn render_units(units: &[&UnitShares], column: usize) -> Html {
    let rows = units.iter().map(|unit| {
        html! {
            td { (label_unit(&unit.address)) small { (unit_use_label(unit.purpose)) } }
            td.n { @if let Some(amount) = unit.amounts.get(column) { (Yuan(*amount)) } }
            td.n { (SquareMetres(unit.area)) }
        }
    });
    render_table(&["房号", "分摊（元）", "面积㎡"], rows)
}

pub(super) fn build_document(frame: &Frame, table: &ShareTable) -> Document {
    let body = render_shares(frame, table);
    frame.to_document(title(table), &[PAGE_NUMBER_STYLE, annexes::STYLE], body)
}

/// Builds a spreadsheet with one row per unit, one column per cost, and a final row of totals.
pub fn build_workbook(table: &ShareTable) -> Result<Vec<u8>, XlsxError> {
    let cost_headings: Vec<String> =
        table.costs.iter().map(|cost| format!("{}（元）", cost_label(cost))).collect();
    let mut headings = vec!["楼栋", "单元", "房号", "用途", "面积㎡"];
    headings.extend(cost_headings.iter().map(String::as_str));

    let to_row = |UnitShares { address, purpose, area, amounts }: &UnitShares| -> Vec<Cell> {
        let mut cells = vec![
            Cell::text(&address.building),
            Cell::text(&address.stair),
            Cell::text(&address.room),
            Cell::text(unit_use_label(*purpose).trim()),
            Cell::Area(*area),
        ];
        cells.extend(amounts.iter().copied().map(Cell::Money));
        cells
    };
    let mut sums =
        vec![Cell::text("合计"), Cell::Empty, Cell::Empty, Cell::Empty, Cell::Area(table.area)];
    sums.extend(table.costs.iter().map(|cost| Cell::Money(cost.amount)));

    let rows = table.units.iter().map(to_row).chain([sums]);
    build_table_xlsx(title(table), &headings, rows, Language::Chinese, 0)
}

/// Describes a voter's cost share for their slip. It mentions no choices, because the slip is not a
/// ballot.
pub fn describe_own_shares(shares: &[VoterShare]) -> Option<String> {
    let amounts = shares.iter().map(|share| share.amount);
    let item = shares.first()?.item;
    let lowest = amounts.clone().min()?;
    let highest = amounts.max()?;

    Some(if shares.iter().any(|share| share.item != item) {
        "您家各项的预计分摊，见会议公告所附的分摊表。".to_owned()
    } else if lowest == highest {
        format!("您家预计分摊 {} 元（估算）。", Yuan(lowest))
    } else {
        format!("您家预计分摊 {} 至 {} 元（估算，各方案不同）。", Yuan(lowest), Yuan(highest))
    })
}
