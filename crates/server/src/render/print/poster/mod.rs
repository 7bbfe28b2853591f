//! The result on one page: the winners first, then the other items, then any warnings and notes. It
//! shows only the combined totals of paper and electronic ballots. The public edition has no exact
//! areas, so bars show the double majority instead.

mod item;
mod layout;
mod meter;

use maud::{Html, html};
use yepiao_election::package::{Candidate, CommitteeItem};
use yepiao_election::record::Edition;
use yepiao_election::weight::SquareMetres;
use yepiao_flows::voting::convening::polls::signed_result::{ItemKind, ItemTotals, Verdict};
use yepiao_flows::voting::reports::filing::figures::Turnout;
use yepiao_flows::voting::reports::filing::remarks::list_notes;
use yepiao_flows::voting::reports::notices::ResultFigures;

use self::item::{Line, PosterItem, list_items};
use self::layout::Layout;
use self::meter::Meter;
use crate::render::print::Document;
use crate::render::print::annexes::{
    self, PhotoUrls, describe_digest, render_label, render_portrait,
};
use crate::render::print::frame::{Frame, Sheet};

pub(super) const STYLE: &str = include_str!("../styles/poster.css");

const TITLE: &str = "表决结果公告";
const RANGE_LEGEND: &str = "浅色条是面积的可能范围。";
/// Maximum length, in characters, of a headline that is printed in the large font.
const LARGE_HEADLINE_MAX_LEN: usize = 9;

/// The outcome of an item in a few words.
pub const fn verdict_label(item: &ItemTotals) -> &'static str {
    match item.readings.by_rule.verdict {
        Verdict::Annulled => "已撤销，未形成有效决定",
        Verdict::Carried if matches!(item.kind, ItemKind::Choice) => "已选定",
        Verdict::Rejected if matches!(item.kind, ItemKind::Choice) => "各方案均未通过",
        Verdict::Carried => "通过",
        Verdict::Rejected => "未通过",
        Verdict::NoDecision => "未形成有效决定",
        Verdict::TooFewTookPart => "未达参与比例，未形成有效决定",
        Verdict::TooFewElected => "不足最低人数，业主委员会未能产生",
        Verdict::Tied => "有候选人得票相同，席位另行决定",
        Verdict::SeatsEmpty => "业主委员会产生，有缺额",
        Verdict::Complete => "业主委员会产生",
    }
}

/// Returns the suffix that marks an offer as the winner or as qualified for the run-off.
pub fn offer_label(item: &ItemTotals, position: usize) -> &'static str {
    let outcome = &item.readings.by_rule;
    if outcome.winner == Some(position) {
        "（选定）"
    } else if outcome.run_off.contains(&position) {
        "（可进入第二轮）"
    } else {
        ""
    }
}

/// Returns hundredths of a percent, rounded down so that a missed threshold never looks reached.
/// But two thirds gives at least 6667, and more than half gives at least 5001. `percent` in
/// `src/web/src/base/figures.ts` does the same.
fn to_basis_points(part: u64, total: u64) -> Option<u128> {
    let part = u128::from(part);
    let total = u128::from(total);
    let min_basis_points = if part.saturating_mul(3) >= total.saturating_mul(2) {
        6_667
    } else if part.saturating_mul(2) > total {
        5_001
    } else {
        0
    };
    Some(part.saturating_mul(10_000).checked_div(total)?.max(min_basis_points))
}

/// Formats a share as `73.09%`; `None` if the total is zero.
pub fn format_percentage(part: u64, total: u64) -> Option<String> {
    to_basis_points(part, total).map(|basis_points| {
        format!("{}.{:02}%", basis_points.div_euclid(100), basis_points.rem_euclid(100))
    })
}

/// A result with the additional data needed to print its poster.
pub struct Poster<'p> {
    pub frame: &'p Frame,
    pub result: &'p ResultFigures,
    pub election: Option<&'p CommitteeItem>,
    pub photos: &'p PhotoUrls,
    /// A note that gives the deadline for objections, or says that the result is not published yet.
    pub remark: &'p str,
}

impl Poster<'_> {
    /// Renders the poster as a standalone document.
    pub fn to_document(&self) -> Document {
        self.frame.to_document(TITLE, &[annexes::STYLE, STYLE], self.render())
    }

    /// Renders the poster as one page of a larger document.
    pub fn render(&self) -> Html {
        let figures = &self.result.figures;
        let items = list_items(self.result);
        let mut facts = figures.disclosure.figures.concat();
        if items.iter().any(PosterItem::has_range) {
            facts.insert_str(0, RANGE_LEGEND);
        }

        let warnings = &figures.disclosure.warnings;
        let notes = list_notes(&figures.disclosure);
        let second_tally = figures.disclosure.second_tally.concat();
        let ending = self.write_ending();

        let mut paragraphs: Vec<&str> =
            warnings.iter().chain(&notes).chain([&facts, &ending]).map(String::as_str).collect();
        paragraphs.extend((!second_tally.is_empty()).then_some(second_tally.as_str()));
        let layout = Layout::choose(&items, &paragraphs, self.has_photos(&items));

        let body = html! {
            (self.render_turnout())
            div.items { @for item in &items { (self.render_item(item, layout)) } }
            @if !facts.is_empty() { p.facts.soft { (facts) } }
            @if !warnings.is_empty() { div.warnings { @for line in warnings { p { (line) } } } }
            @if !notes.is_empty() { div.notes.soft { @for line in &notes { p { (line) } } } }
            @if !second_tally.is_empty() { div.notes.soft { p { (second_tally) } } }
        };

        self.frame.render(&Sheet {
            class: &format!("poster size{}", layout.points),
            title: TITLE,
            body,
            ending: html! { p.remark { (ending) } },
            signers: &[],
            imprint: vec![describe_digest("结果", &figures.certificate)],
        })
    }

    fn write_ending(&self) -> String {
        let full_report = match (self.result.figures.edition, self.frame.has_links) {
            (Edition::Public, true) => "完整报告请扫码查看。",
            (Edition::Public, false) => "完整报告可以向工作人员查阅。",
            (Edition::Full, true) => "全部数字和完整报告，请扫码查看。",
            (Edition::Full, false) => "完整报告见《表决结果汇总表》，可以向工作人员查阅。",
        };
        format!("{}{full_report}", self.remark)
    }

    /// Lists the reasons why the poll cannot simply be called valid.
    fn list_reservations(&self) -> Vec<&str> {
        let items = &self.result.figures.items;
        let lacks_quorum =
            |item: &ItemTotals| item.readings.by_rule.verdict == Verdict::TooFewTookPart;
        let quorum = if self.result.figures.disclosure.is_partial {
            // The owners who voted on the platform may make up the quorum.
            None
        } else if items.iter().all(lacks_quorum) {
            Some("未达参与比例")
        } else {
            items.iter().any(lacks_quorum).then_some("部分事项参与不足")
        };

        quorum.into_iter().chain(self.result.headline_warning.as_deref()).collect()
    }

    fn render_turnout(&self) -> Html {
        let reservations = self.list_reservations();
        let is_valid = reservations.is_empty();
        let headline = if is_valid { "表决有效".to_owned() } else { reservations.join("，") };
        let is_long = headline.chars().count() > LARGE_HEADLINE_MAX_LEN;

        let Turnout { entitled, took_part, .. } = self.result.figures.participation;
        let people = format!("人数 {} / {} 人", took_part.people, entitled.people);
        let area =
            format!("面积 {} / {} ㎡", SquareMetres(took_part.area), SquareMetres(entitled.area));

        html! {
            div.turnout {
                div {
                    h2.good[is_valid].caution[!is_valid].long[is_long] {
                        @if is_valid { (render_tick()) }
                        (headline)
                    }
                    p.soft { "参与的人数和面积都须达到三分之二（竖线处）" }
                }
                div {
                    (render_turnout_bar(&people, took_part.people, entitled.people))
                    (render_turnout_bar(&area, took_part.area, entitled.area))
                }
            }
        }
    }

    fn render_item(&self, item: &PosterItem, layout: Layout) -> Html {
        html! {
            div.item {
                div.ends {
                    h2 { (item.title) }
                    b.good[item.is_success].caution[!item.is_success] {
                        @if item.is_success { (render_tick()) }
                        (item.outcome)
                    }
                }
                @if !item.winners.is_empty() { (self.render_winners(item, layout)) }
                @if !item.figures.is_empty() { (render_figures(item)) }
                @if let Some(explanation) = &item.explanation { p.soft { (explanation) } }
            }
        }
    }

    fn render_winners(&self, item: &PosterItem, layout: Layout) -> Html {
        html! {
            div class={ "figures columns" (item.count_winner_columns()) } {
                @for (position, winner) in &item.winners {
                    @let pictured = self.find_candidate(*position).filter(|_| layout.has_photos);
                    article {
                        @if let Some(candidate) = pictured {
                            (render_portrait(candidate, self.photos))
                        }
                        h3 { (render_label(&winner.name)) }
                        @for line in &winner.lines { p { (render_line(line)) } }
                    }
                }
            }
        }
    }

    fn has_photos(&self, items: &[PosterItem]) -> bool {
        items
            .iter()
            .flat_map(|item| &item.winners)
            .filter_map(|(position, _)| self.find_candidate(*position)?.photo)
            .any(|digest| self.photos.contains_key(&digest.to_string()))
    }

    fn find_candidate(&self, position: usize) -> Option<&Candidate> {
        self.election?.candidates.get(position)
    }
}

fn render_figures(item: &PosterItem) -> Html {
    html! {
        div class={ "figures columns" (item.count_figure_columns()) } {
            @for figure in &item.figures {
                p { b { (figure.name) } (figure.suffix) br; (render_lines(&figure.lines)) }
            }
            @if let Some(lines) = &item.share { p.share.soft { (render_lines(lines)) } }
        }
    }
}

fn render_line(line: &Line) -> Html {
    html! { (line.text) @if let Some(meter) = line.meter { (meter.render()) } }
}

/// A bar ends its line, so only a line without one needs a break.
fn render_lines(lines: &[Line]) -> Html {
    let Some((last, others)) = lines.split_last() else { return html! {} };
    html! {
        @for line in others { (render_line(line)) @if line.meter.is_none() { br; } }
        (render_line(last))
    }
}

fn render_tick() -> Html {
    html! {
        svg.mark viewBox="0 0 24 24" aria-hidden="true" {
            circle cx="12" cy="12" r="11" {}
            path d="m7 12 3.5 3.5 6.5-7" {}
        }
    }
}

fn render_turnout_bar(label: &str, part: u64, total: u64) -> Html {
    html! {
        p.ends { (label) b { (format_percentage(part, total).unwrap_or_default()) } }
        (Meter::for_turnout(part, total).render())
    }
}

#[cfg(test)]
mod tests;
