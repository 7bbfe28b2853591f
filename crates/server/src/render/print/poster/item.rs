//! Collects what the poster says about an item, so that it can be measured before it is rendered.

use yepiao_election::outcome::Majority;
use yepiao_election::record::Edition;
use yepiao_election::weight::SquareMetres;
use yepiao_flows::voting::convening::polls::signed_result::{ItemKind, ItemTotals, Total, Verdict};
use yepiao_flows::voting::reports::notices::ResultFigures;

use super::meter::Meter;
use super::{format_percentage, offer_label, verdict_label};
use crate::render::print::format_ordinal;

const COLUMNS: usize = 5;
const WIDE_COLUMNS: usize = 4;
const MAX_WINNER_COLUMNS: usize = 7;

#[derive(Default)]
pub(super) struct PosterItem {
    pub(super) title: String,
    pub(super) outcome: String,
    pub(super) is_success: bool,
    /// The winners, each with their position among the candidates.
    pub(super) winners: Vec<(usize, Figure)>,
    /// The answers, or the other candidates.
    pub(super) figures: Vec<Figure>,
    /// Two lines that compare a proposal's votes with the required majority.
    pub(super) share: Option<[Line; 2]>,
    pub(super) explanation: Option<String>,
}

/// The votes for one candidate or answer.
pub(super) struct Figure {
    pub(super) name: String,
    /// The rest of the line that starts with the name.
    pub(super) suffix: String,
    pub(super) lines: Vec<Line>,
}

/// A line of text, and the bar that is drawn below it.
pub(super) struct Line {
    pub(super) text: String,
    pub(super) meter: Option<Meter>,
}

impl From<String> for Line {
    fn from(text: String) -> Self {
        Self { text, meter: None }
    }
}

impl PosterItem {
    /// Gives names wider columns, unless that would take another row.
    pub(super) const fn count_figure_columns(&self) -> usize {
        let count = self.figures.len();
        let has_room = count.div_ceil(WIDE_COLUMNS) == count.div_ceil(COLUMNS);
        if has_room && self.share.is_none() { WIDE_COLUMNS } else { COLUMNS }
    }

    /// Whether any of its bars has a lighter part.
    pub(super) fn has_range(&self) -> bool {
        let figures = self.winners.iter().map(|(_, winner)| winner).chain(&self.figures);
        let lines = figures.flat_map(|figure| &figure.lines).chain(self.share.iter().flatten());
        lines.filter_map(|line| line.meter).any(|meter| meter.most > meter.least)
    }

    /// Spreads the winners evenly over as few rows as possible.
    pub(super) fn count_winner_columns(&self) -> usize {
        let rows = self.winners.len().div_ceil(MAX_WINNER_COLUMNS).max(1);
        self.winners.len().div_ceil(rows).max(COLUMNS)
    }
}

/// Lists the election first. Every item keeps the number that it had on the ballot.
pub(super) fn list_items(result: &ResultFigures) -> Vec<PosterItem> {
    let mut numbered: Vec<_> = (1_usize..).zip(&result.figures.items).collect();
    numbered.sort_by_key(|(_, item)| item.kind != ItemKind::Committee);

    let describe = |(number, item): (usize, &ItemTotals)| {
        let verdict = item.readings.by_rule.verdict;
        let title = format!("{}{}", format_ordinal(number), item.title);
        let mut shown = PosterItem {
            title: title.clone(),
            outcome: verdict_label(item).to_owned(),
            is_success: matches!(
                verdict,
                Verdict::Carried | Verdict::Complete | Verdict::SeatsEmpty
            ),
            ..PosterItem::default()
        };

        match item.kind {
            ItemKind::Committee => add_candidates(&mut shown, result, item),
            ItemKind::Matter => add_answers(&mut shown, item),
            ItemKind::Choice => add_offers(&mut shown, item),
        }

        if result.figures.disclosure.is_partial && !item.is_annulled() {
            // The title would otherwise name the winners.
            shown.title = title;
            shown.outcome = format!("只按纸质选票：{}", shown.outcome);
            shown.is_success = false;
        }
        shown
    };
    numbered.into_iter().map(describe).collect()
}

fn add_candidates(shown: &mut PosterItem, result: &ResultFigures, item: &ItemTotals) {
    let outcome = &item.readings.by_rule;
    let has_committee = outcome.verdict != Verdict::TooFewElected;

    for (position, candidate) in item.rank_candidates() {
        let status = result.label_candidate(item, position);
        let votes = candidate.votes.both;
        let people = format_people(votes);
        let name = candidate.name.clone();
        let is_drawn = result.elected_by_lot.contains(&name) && !item.is_annulled();

        if is_drawn || (has_committee && outcome.elected.contains(&position)) {
            let mut lines = format_area(votes).map_or_else(
                || Vec::from(compare_with_majority(item, position, people.clone())),
                |area| vec![people.clone().into(), area.into()],
            );
            lines.extend(is_drawn.then(|| status.to_owned().into()));
            shown.winners.push((position, Figure { name, suffix: String::new(), lines }));
        } else {
            let area = format_area(votes).or_else(|| judge_area(item, position));
            let lines =
                vec![area.map_or_else(|| people.clone(), |area| format!("{people} {area}")).into()];
            shown.figures.push(Figure { name, suffix: format!("（{status}）"), lines });
        }
    }

    if outcome.verdict == Verdict::Tied && !result.elected_by_lot.is_empty() {
        "得票相同的已经抽签决定".clone_into(&mut shown.outcome);
        shown.is_success = true;
    }
    if !shown.winners.is_empty() {
        shown.title.push_str(&format!("：{} 人当选", shown.winners.len()));
    }
    if result.figures.edition == Edition::Public && !shown.winners.is_empty() {
        let ranking = result.ranking_remark.unwrap_or_default();
        shown.explanation = Some(format!("得票的人数和面积都须过半数（竖线处）。{ranking}"));
    }
}

fn add_answers(shown: &mut PosterItem, item: &ItemTotals) {
    let find = |key: &str| item.options.iter().enumerate().find(|(_, answer)| answer.name == key);

    for (key, name) in [("favour", "同意"), ("against", "反对"), ("abstain", "弃权")] {
        let Some((_, answer)) = find(key) else { continue };
        let suffix = format!(" {}", format_people(answer.votes.both));
        let lines = Vec::from_iter(format_area(answer.votes.both).map(Line::from));
        shown.figures.push(Figure { name: name.to_owned(), suffix, lines });
    }

    let Some((position, favour)) = find("favour") else { return };
    let [Some(people), area] = format_shares(item, favour.votes.both) else { return };
    let needed = name_majority(item);
    shown.share = Some(area.map_or_else(
        || compare_with_majority(item, position, format!("同意人数 {people}，须{needed}")),
        |area| {
            [format!("同意人数 {people}，面积 {area}"), format!("在参与表决的业主中都须{needed}")]
                .map(Line::from)
        },
    ));
}

fn add_offers(shown: &mut PosterItem, item: &ItemTotals) {
    if let Some(winner) = item.readings.by_rule.winner.and_then(|at| item.options.get(at)) {
        shown.title.push_str(&format!("：{}", winner.name));
    }

    for (position, answer) in item.options.iter().enumerate() {
        let votes = answer.votes.both;
        let [people_share, area_share] = format_shares(item, votes).map(Option::unwrap_or_default);
        let people = format!("{} {people_share}", format_people(votes));

        let lines = if let Some(area) = format_area(votes) {
            vec![people.into(), format!("{area} {area_share}").into()]
        } else if item.has_area_majority(position).is_some() {
            compare_with_majority(item, position, people).into()
        } else {
            vec![people.into()]
        };
        let suffix = offer_label(item, position).to_owned();
        shown.figures.push(Figure { name: answer.name.clone(), suffix, lines });
    }

    let mut explanation =
        format!("一个方案的得票，在参与表决的人数和面积中都{}才算选定。", name_majority(item));
    if !item.readings.by_rule.run_off.is_empty() {
        explanation.push_str("是否进行第二轮表决、何时投票，另行公告。");
    }
    shown.explanation = Some(explanation);
}

/// Draws the head count and the area of the option at `position` against the required majority.
fn compare_with_majority(item: &ItemTotals, position: usize, people: String) -> [Line; 2] {
    let area = judge_area(item, position).unwrap_or_else(|| "面积".to_owned());
    [
        Line { text: people, meter: Meter::for_people(item, position) },
        Line { text: area, meter: Meter::for_area(item, position) },
    ]
}

/// States the verdict on area, which is public only if the head count has the majority.
fn judge_area(item: &ItemTotals, position: usize) -> Option<String> {
    let negation = if item.has_area_majority(position)? { "" } else { "未" };
    Some(format!("面积{negation}{}", name_majority(item)))
}

fn name_majority(item: &ItemTotals) -> &'static str {
    if item.majority == Some(Majority::Special) { "达到四分之三" } else { "过半数" }
}

fn format_people(votes: Total) -> String {
    format!("{} 人", votes.people)
}

fn format_area(votes: Total) -> Option<String> {
    votes.area.map(|area| format!("{}\u{a0}㎡", SquareMetres(area)))
}

/// Formats the votes as shares of the people and of the area that took part. Both are missing if
/// nobody did, and the second if the area is withheld.
fn format_shares(item: &ItemTotals, votes: Total) -> [Option<String>; 2] {
    let took_part = item.readings.by_rule.took_part;
    let areas = votes.area.zip(took_part.area);
    [
        format_percentage(votes.people, took_part.people),
        areas.and_then(|(part, whole)| format_percentage(part, whole)),
    ]
}
