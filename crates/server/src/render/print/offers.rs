//! Prints offers, both as a comparison table attached to the notice (方案对比表) and as one-line
//! summaries on the ballot.

use maud::{Html, html};
use yepiao_assembly::fund::Yuan;
use yepiao_election::package::{AgendaItem, ChoiceItem, Offer};

use crate::render::print::frame::Frame;

/// More offers side by side would be too narrow to read.
const MAX_OFFERS_PER_TABLE: usize = 3;
/// A column is included on the ballot only if all its cells have at most this many characters.
const MAX_BRIEF_CELL_LEN: usize = 20;
/// The maximum number of columns included on the ballot.
const MAX_BRIEF_COLUMNS: usize = 3;

/// Renders a sheet for each choice among the items.
pub(super) fn render_comparisons(frame: &Frame, items: &[AgendaItem]) -> Html {
    let render_sheet = |number: u32, choice: &ChoiceItem| {
        let numbered: Vec<_> = (1_u32..).zip(&choice.offers).collect();
        let body = html! {
            h2 { (number) ". " (choice.title) }
            p {
                "共 " (choice.offers.len()) " 个方案，次序由抽签决定，与选票相同。只选一个；也可以选“都不同意”或“弃权”。"
            }
            @for offers in numbered.chunks(count_per_table(numbered.len())) {
                (render_table(choice, offers))
            }
        };
        frame.render_plain("annex offers", "方案对比表", body)
    };

    html! {
        @for (number, item) in (1_u32..).zip(items) {
            @if let AgendaItem::Choice(choice) = item { (render_sheet(number, choice)) }
        }
    }
}

/// Distributes offers evenly across tables. For example, four offers are split 2 + 2 rather than 3
/// + 1.
fn count_per_table(offers: usize) -> usize {
    offers.div_ceil(offers.div_ceil(MAX_OFFERS_PER_TABLE).max(1)).max(1)
}

fn render_table(choice: &ChoiceItem, offers: &[(u32, &Offer)]) -> Html {
    html! {
        table {
            thead {
                tr {
                    th { "方案" } @for (number, offer) in offers {
                        th { (number) ". " (offer.name) }
                    }
                }
            }
            tbody {
                @if choice.offers.iter().any(|offer| offer.amount.is_some()) {
                    tr {
                        th { "金额" } @for (_, offer) in offers {
                            td { (format_amount(offer).as_deref().unwrap_or("—")) }
                        }
                    }
                }
                @for (position, column) in choice.columns.iter().enumerate() {
                    tr {
                        th { (column) } @for (_, offer) in offers {
                            td { (read_cell(offer, position)) }
                        }
                    }
                }
            }
        }
    }
}

fn format_amount(offer: &Offer) -> Option<String> {
    offer.amount.map(|fen| format!("{} 元", Yuan(fen)))
}

fn read_cell(offer: &Offer, position: usize) -> &str {
    offer.cells.get(position).map(String::as_str).filter(|cell| !cell.is_empty()).unwrap_or("—")
}

/// Builds the summary printed below an offer's name on the ballot. For fairness, all offers show
/// the same columns and no text is truncated.
pub(super) fn summarize_offer(choice: &ChoiceItem, offer: &Offer) -> String {
    let is_brief = |cell: &str| cell.chars().count() <= MAX_BRIEF_CELL_LEN && !cell.contains('\n');
    let columns = choice.columns.iter().enumerate();
    let brief = columns.filter(|(position, _)| {
        choice.offers.iter().all(|other| is_brief(read_cell(other, *position)))
    });
    let cells = brief
        .take(MAX_BRIEF_COLUMNS)
        .map(|(position, column)| format!("{column}：{}", read_cell(offer, position)));

    format_amount(offer)
        .map(|amount| format!("金额：{amount}"))
        .into_iter()
        .chain(cells)
        .collect::<Vec<_>>()
        .join("；")
}

#[cfg(test)]
pub(super) mod tests {
    use serde_json::json;

    use super::*;
    use crate::render::print::{Document, annexes, snapshot};

    /// Builds a choice between `count` companies. Only the first has a long description of its
    /// services.
    pub(in crate::render::print) fn build_choice(count: usize) -> ChoiceItem {
        let names =
            ["<绿园>", "万家", "安居", "恒信", "嘉和", "新城", "永泰", "长春市朝阳区德馨", "康乐"];
        let offers = names.iter().take(count).enumerate().map(|(index, name)| {
            let services = if index == 0 {
                "门岗 24 小时值守，楼道每日清扫，电梯每半月维保，报修 30 分钟内上门"
            } else {
                "门岗值守"
            };
            json!({
                "name": format!("{name}物业服务有限公司"),
                "cells": [format!("1.{index}0 元/㎡·月"), services, "三年"]
            })
        });

        let columns = ["物业费", "服务内容", "期限"];
        let offers: Vec<_> = offers.collect();
        let fields = json!({
            "subject": "property_company",
            "title": "选聘物业公司",
            "text": "",
            "columns": columns,
            "offers": offers
        });
        serde_json::from_value(fields).unwrap()
    }

    #[test]
    fn the_ballot_includes_only_columns_that_are_short_for_every_offer() {
        let mut choice = build_choice(2);
        choice.offers[1].amount = Some(1_200_050);
        assert_eq!(
            summarize_offer(&choice, &choice.offers[1]),
            "金额：12,000.50 元；物业费：1.10 元/㎡·月；期限：三年"
        );
    }

    #[test]
    fn comparison_tables_for_two_to_nine_offers_match_the_snapshot() {
        let frame = &Frame::example("#/items", "扫码看全文");
        let mut priced = build_choice(4);
        priced.offers[0].amount = Some(8_650_000);
        let items = [build_choice(2), priced, build_choice(9)].map(AgendaItem::Choice);

        let body = render_comparisons(frame, &items).into_string();
        assert_eq!(
            ["<table>", "86,500.00 元", "9. 康乐", "<绿园>"].map(|text| body.matches(text).count()),
            [6, 1, 1, 0]
        );
        snapshot::assert_snapshot(
            "offers.html",
            &Document::new(
                &frame.letterhead,
                "方案对比表",
                &[annexes::STYLE],
                Html::from_already_escaped(body),
            )
            .to_html(),
        );
    }
}
