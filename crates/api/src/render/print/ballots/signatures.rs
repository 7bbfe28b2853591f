//! The signature list (签收表) on which a stairwell's owners sign for their paper ballots.

use maud::{Markup, html};
use yepiao_assembly::list::table::label_unit;
use yepiao_election::package::Agenda;
use yepiao_flows::voting::paper::IssuedPaper;

use super::{Header, render_ballots, short_title, style};
use crate::render::print::Document;

const STYLE: &str = include_str!("../styles/signatures.css");
const ROWS_PER_PAGE: usize = 18;

/// Like [`super::html()`], but each stairwell's ballots follow its signature list.
pub fn html_with_lists(
    header: &Header<'_>,
    package: &Agenda,
    papers: &[IssuedPaper],
) -> Option<String> {
    let body = html! {
        @for stairwell in group_by_stairwell(papers) {
            @for rows in stairwell.chunks(ROWS_PER_PAGE) { (render_page(header, rows)) }
            (render_ballots(header, package, stairwell.iter().copied().map(Some))?)
        }
    };
    Some(Document::new(&header.frame.letterhead, "纸质选票", &[&style(), STYLE], body).to_html())
}

fn group_by_stairwell(papers: &[IssuedPaper]) -> Vec<Vec<&IssuedPaper>> {
    let mut stairwells: Vec<Vec<&IssuedPaper>> = Vec::new();
    for paper in papers {
        let is_neighbour = |other: &&IssuedPaper| {
            other.unit.building == paper.unit.building && other.unit.stair == paper.unit.stair
        };
        match stairwells.iter_mut().rfind(|group| group.first().is_some_and(is_neighbour)) {
            Some(group) => group.push(paper),
            None => stairwells.push(vec![paper]),
        }
    }
    stairwells
}

/// Every neighbour sees the list, so it has no serials, with which an envelope could be forged.
fn render_page(header: &Header<'_>, rows: &[&IssuedPaper]) -> Markup {
    html! {
        section class="signatures brief" {
            (header.frame.letterhead.render())
            h1 { "纸质选票签收表" }
            p { (short_title(header)) "。签字只表示收到了选票，不是投票。代收的请写明和业主的关系。" }
            table {
                tr { th { "房号" } th { "业主" } th { "收票人签字" } th { "和业主的关系" } th { "日期" } }
                @for paper in rows {
                    tr { td { (label_unit(&paper.unit)) } td { (paper.name) } td {} td {} td {} }
                }
            }
            p { "送票人签字：＿＿＿＿＿＿＿＿　没送到的留空。送完交给计票人拍照登记。" }
        }
    }
}
