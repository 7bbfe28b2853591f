//! The signature list (签收表) on which a stairwell's owners sign for their paper ballots.

use maud::{Html, html};
use yepiao_assembly::list::table::label_unit;
use yepiao_election::package::Agenda;
use yepiao_flows::voting::balloting::doors::flats::FurtherFlats;
use yepiao_flows::voting::balloting::paper::IssuedPaper;

use super::{Header, postal, render_ballots, short_title, style};
use crate::render::print::doors::{describe_further_flat, render_other_flats};

const STYLE: &str = include_str!("../styles/signatures.css");
const ROWS_PER_PAGE: usize = 18;

/// Like [`super::html()`], but each stairwell's ballots follow its signature list. Postal ballots
/// come first, so that no address ends up in a canvasser's bundle.
pub fn html_with_lists(
    header: &Header<'_>,
    package: &Agenda,
    papers: &[IssuedPaper],
    further: &FurtherFlats,
) -> Option<String> {
    let body = html! {
        (render_ballots(header, package, papers.iter().filter(|paper| paper.is_postal()).map(Some))?)
        @for stairwell in group_by_stairwell(papers) {
            @for rows in render_rows(&stairwell, further).chunks(ROWS_PER_PAGE) { (render_page(header, rows)) }
            (render_ballots(header, package, stairwell.iter().copied().map(Some))?)
        }
    };
    let styles: [&str; 3] = [&style(), STYLE, postal::style(papers)];
    Some(header.frame.to_document("纸质选票", &styles, body).to_html())
}

fn group_by_stairwell(papers: &[IssuedPaper]) -> Vec<Vec<&IssuedPaper>> {
    let mut stairwells: Vec<Vec<&IssuedPaper>> = Vec::new();
    for paper in papers.iter().filter(|paper| !paper.is_postal()) {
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

/// Renders a row for every flat in the stairwell, including those whose ballot goes elsewhere.
fn render_rows(papers: &[&IssuedPaper], further: &FurtherFlats) -> Vec<Html> {
    let own_rows = papers.iter().map(|paper| {
        let cells = html! {
            td { (label_unit(&paper.unit)) (render_other_flats(further.of_voter(paper.number))) }
            td { (paper.name) } td {} td {} td {}
        };
        (paper.unit.sort_key(), cells)
    });

    let further_flats = papers.first().map_or(&[][..], |first| further.beside(&first.unit));
    let further_rows = further_flats.iter().map(|flat| {
        let cells = html! {
            td { (label_unit(&flat.unit)) }
            td { (flat.name) }
            td colspan="3" { (describe_further_flat(flat)) }
        };
        (flat.unit.sort_key(), cells)
    });

    let mut rows: Vec<(String, Html)> = own_rows.chain(further_rows).collect();
    rows.sort_by(|(one, _), (other, _)| one.cmp(other));
    rows.into_iter().map(|(_, cells)| cells).collect()
}

/// Every neighbour sees the list, so it has no serials, with which an envelope could be forged.
fn render_page(header: &Header<'_>, rows: &[Html]) -> Html {
    html! {
        section class="signatures brief" {
            (header.frame.letterhead.render())
            h1 { "纸质选票签收表" }
            p { (short_title(header)) "。签字只表示收到了选票，不是投票。代收的请写明和业主的关系。" }
            table {
                tr { th { "房号" } th { "业主" } th { "收票人签字" } th { "和业主的关系" } th { "日期" } }
                @for cells in rows { tr { (cells) } }
            }
            p { "送票人签字：＿＿＿＿＿＿＿＿　没送到的留空。送完交给计票人拍照登记。" }
        }
    }
}
