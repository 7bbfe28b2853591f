//! The result as a poster: the verdicts first, then the figures. It shows only the combined totals
//! of paper and electronic ballots, because the totals of the smaller group could reveal how people
//! voted.

use std::cmp::Reverse;

use maud::{Markup, html};
use yepiao_election::outcome::Majority;
use yepiao_election::package::CommitteeItem;
use yepiao_election::weight::{SquareMetres, Weight};
use yepiao_flows::voting::notices::ResultFigures;
use yepiao_flows::voting::polls::signed_result::{ItemKind, ItemTotals, OptionVotes, Verdict};

use crate::render::print::annexes::{
    self, PhotoUrls, describe_digest, render_label, render_portrait,
};
use crate::render::print::frame::{Frame, Sheet};
use crate::render::print::{Document, format_ordinal};

/// Two thirds in hundredths of a percent.
const TWO_THIRDS: u32 = 6_667;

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
        Document::new(&self.frame.letterhead, "表决结果公告", &[annexes::STYLE], self.render())
    }

    /// Renders the poster as one page of a larger document.
    pub fn render(&self) -> Markup {
        let figures = &self.result.figures;
        let entitled = figures.participation.entitled;
        let took_part = figures.participation.took_part;
        let no_quorum_count = figures
            .items
            .iter()
            .filter(|item| item.readings.by_rule.verdict == Verdict::TooFewTookPart)
            .count();
        let verdict = match no_quorum_count {
            _ if figures.items.iter().all(ItemTotals::is_annulled) => "表决已撤销",
            _ if figures.items.iter().any(ItemTotals::is_annulled) => "部分事项已撤销",
            0 if figures.disclosure.has_warning => "请先看下面的说明",
            0 => "表决有效",
            _ if no_quorum_count == figures.items.len() => "未达参与比例",
            _ => "部分事项参与不足",
        };

        let body = html! {
            div.turnout {
                div { h2 { (verdict) } p { "参与表决的人数和面积都须达到三分之二（竖线处）。" } }
                div {
                    (render_progress_bar(
                        &format!("人数 {} / {} 人", took_part.people, entitled.people),
                        took_part.people,
                        entitled.people,
                        TWO_THIRDS
                    ))
                    (render_progress_bar(
                        &format!(
                            "面积 {} / {} ㎡",
                            SquareMetres(took_part.area),
                            SquareMetres(entitled.area)
                        ),
                        took_part.area,
                        entitled.area,
                        TWO_THIRDS
                    ))
                }
            }
            @for line in &figures.disclosure.lines { p { (line) } }
            @for (number, item) in (1_usize..).zip(&figures.items) {
                div.decided {
                    div.ends {
                        h2 {
                            (format_ordinal(number)) (item.title)
                        } b { (self.outcome_label(item)) }
                    }
                    @match item.kind {
                        ItemKind::Committee => { (self.render_election_result(item)) }
                        ItemKind::Matter => { (render_matter_result(item)) }
                        ItemKind::Choice => { (render_choice_result(item)) }
                    }
                }
            }
        };

        self.frame.render(&Sheet {
            class: "annex",
            title: "表决结果公告",
            body,
            ending: html! {
                p.remark {
                    @if self.frame.has_links { "各项数字是网上的票和纸质选票的合计。" }
                    (self.remark)
                }
            },
            signers: &[],
            imprint: vec![describe_digest("结果", &figures.certificate)],
        })
    }

    fn outcome_label<'i>(&self, item: &'i ItemTotals) -> &'i str {
        let is_decided_by_lot = item.readings.by_rule.verdict == Verdict::Tied
            && !self.result.elected_by_lot.is_empty();
        if is_decided_by_lot { "得票相同的已经抽签决定" } else { verdict_label(item) }
    }

    fn render_election_result(&self, item: &ItemTotals) -> Markup {
        let reading = &item.readings.by_rule;
        let indices_of = |names: &[String]| -> Vec<usize> {
            names
                .iter()
                .filter_map(|name| item.options.iter().position(|answer| answer.name == *name))
                .collect()
        };
        let by_lot = indices_of(&self.result.elected_by_lot);
        let alternates_by_lot = indices_of(&self.result.alternates_by_lot);
        let elected_indices: Vec<usize> = reading.elected.iter().chain(&by_lot).copied().collect();

        let mut unelected: Vec<(usize, &OptionVotes)> = item
            .options
            .iter()
            .enumerate()
            .filter(|(index, _)| !elected_indices.contains(index))
            .collect();
        let is_alternate =
            |index: &usize| reading.alternates.contains(index) || alternates_by_lot.contains(index);
        unelected.sort_by_key(|(index, answer)| {
            Reverse((is_alternate(index), answer.votes.both.people, answer.votes.both.area))
        });

        let find_candidate =
            |index: usize| self.election.and_then(|election| election.candidates.get(index));
        let mut elected_photos =
            elected_indices.iter().filter_map(|index| find_candidate(*index)?.photo);
        let shows_faces =
            elected_photos.any(|digest| self.photos.contains_key(&digest.to_string()));

        html! {
            div.figures {
                @for (index, answer) in elected_indices.iter().filter_map(
                    |index| Some((*index, item.options.get(*index)?))
                ) {
                    article {
                        @if let Some(candidate) = find_candidate(index).filter(|_| shows_faces) {
                            (render_portrait(candidate, self.photos))
                        }
                        h3 { (render_label(&answer.name)) }
                        p {
                            b { (self.result.label_candidate(item, index)) }
                            br; (render_weight(answer.votes.both))
                        }
                    }
                }
            }
            div.figures {
                @for (index, answer) in &unelected {
                    p {
                        b { (answer.name) } "（" (self.result.label_candidate(item, *index)) "）"
                        br; (render_weight(answer.votes.both))
                    }
                }
            }
        }
    }
}

fn render_weight(weight: Weight) -> Markup {
    html! { (weight.people) " 人" br; (SquareMetres(weight.area)) " ㎡" }
}

/// A progress bar with a mark, in hundredths of a percent. It is an SVG, because printers omit CSS
/// backgrounds.
fn render_progress_bar(label: &str, part: u64, total: u64, mark: u32) -> Markup {
    html! {
        p.ends { (label) b { (format_percentage(part, total).unwrap_or_default()) } }
        svg.meter viewBox="0 0 10000 100" preserveAspectRatio="none" aria-hidden="true" {
            rect y="20" width="10000" height="60" fill="#ddd" {}
            rect y="20" width=(
                to_basis_points(part, total).unwrap_or(0)
            ) height="60" fill="#4d918b" {}
            rect x=(mark.saturating_sub(25)) width="50" height="100" {}
        }
    }
}

fn render_choice_result(item: &ItemTotals) -> Markup {
    let (needed, mark) = if item.majority == Some(Majority::Special) {
        ("达到四分之三", 7_500)
    } else {
        ("过半数", 5_000)
    };
    let took_part = item.readings.by_rule.took_part;

    html! {
        p { "一个方案的得票，在参与表决的人数和面积中都" (needed) "（竖线处）才算选定。" }
        @for (position, answer) in item.options.iter().enumerate() {
            @let Weight { people, area } = answer.votes.both;
            div.answer {
                p { (answer.name) b { (offer_label(item, position)) } }
                div {
                    (render_progress_bar(&format!("{people} 人"), people, took_part.people, mark))
                }
                div {
                    (render_progress_bar(
                        &format!("{} ㎡", SquareMetres(area)),
                        area,
                        took_part.area,
                        mark
                    ))
                }
            }
        }
        @if !item.readings.by_rule.run_off.is_empty() {
            p { "是否进行第二轮表决、何时投票，另行公告。" }
        }
    }
}

fn render_matter_result(item: &ItemTotals) -> Markup {
    let took_part = item.readings.by_rule.took_part;
    let votes_for = |key: &str| {
        item.options.iter().find(|answer| answer.name == key).map(|answer| answer.votes.both)
    };
    let votes_in_favour = votes_for("favour").unwrap_or(Weight::ZERO);

    html! {
        div.figures {
            @for (key, name) in [("favour", "同意"), ("against", "反对"), ("abstain", "弃权")] {
                @if let Some(weight) = votes_for(key) {
                    p { b { (name) } " " (render_weight(weight)) }
                }
            }
            @if let Some((people, area)) = format_percentage(votes_in_favour.people, took_part.people).zip(format_percentage(
                votes_in_favour.area,
                took_part.area
            )) {
                p.share { "同意的占参与表决" br; "人数的 " (people) "，面积的 " (area) }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use yepiao_crypto::hash::Digest;
    use yepiao_election::package::{CommitteeVote, Scope};

    use super::*;
    use crate::render::print::offers::tests::build_choice;
    use crate::render::print::snapshot;

    /// Nine candidates, all but one with a photo, and three matters, in a single tower.
    #[test]
    fn the_candidate_and_result_posters_match_the_snapshot() {
        let photo = Digest::of(b"photo");
        let names =
            ["王伟", "王伟", "丁一", "石勇", "卢德刚", "叶怡平", "汪桂梅", "罗雅", "欧阳小明"];
        let candidates = names.into_iter().enumerate().map(|(index, name)| {
            let (building, plans) = if index < 2 {
                (format!("10{}室", index + 1), "")
            } else {
                ("本小区".into(), "每季度公布公共收益。")
            };
            let fields = json!({ "name": name, "building": building, "age_band": "60-69", "occupation": "退休教师",
                "resume": "教数学二十八年，做社区志愿者六年。",
                "plans": plans,
                "photo": (index != 2).then_some(photo) });
            serde_json::from_value(fields).unwrap()
        });

        let title = "选举业主委员会委员".to_owned();
        let scope = Scope::Whole;
        let vote = CommitteeVote::UpToSeats;
        let election = CommitteeItem {
            title,
            text: String::new(),
            scope,
            seats: 5,
            alternates: 2,
            vote,
            candidates: candidates.collect(),
        };

        let weight = |people: u64| json!({ "people": people, "area": people * 8_956 });
        let item = |kind: &str, title: &str, answers: &[String], verdict: &str| {
            let options: Vec<_> =
                answers.iter().map(|name| json!({ "name": name, "both": weight(300) })).collect();
            json!({ "type": kind, "title": title, "options": options, "sentences": [],
                "turnout": { "both": { "total": weight(720), "blank": weight(0), "invalid": weight(0) } },
                "readings": {
                    "by_rule": {
                        "took_part": weight(480),
                        "verdict": verdict,
                        "elected": [0, 1, 2, 3, 8],
                        "alternates": [4]
                    },
                    "otherwise": { "took_part": weight(480), "verdict": verdict }
                } })
        };

        let matter = item(
            "matter",
            "是否选聘<绿园>物业",
            &["favour", "against", "abstain"].map(String::from),
            "carried",
        );
        let figures = json!({
            "participation": {
                "entitled": weight(720),
                "took_part": weight(480),
                "electronic": weight(480),
                "paper": weight(0),
                "assisted": weight(0)
            },
            "items": [
                item("committee", &election.title, &election.labels(), "complete"),
                matter,
                matter,
                matter
            ],
        });

        let figures = serde_json::from_value(figures).unwrap();
        let result =
            &ResultFigures { figures, elected_by_lot: Vec::new(), alternates_by_lot: Vec::new() };
        let frame = &Frame::example("#/result", "扫码看结果");
        let photos = &PhotoUrls::from([(photo.to_string(), "data:,".to_owned())]);
        let poster = Poster {
            frame,
            result,
            election: Some(&election),
            photos,
            remark: "提异议的期限和方式见《表决结果公示》。",
        };
        let body = html! {
            (annexes::render_candidates(frame, &election, photos, photo)) (poster.render())
        };

        assert_eq!(
            body.0.matches("aria-hidden=\"true\">丁</span>").count(),
            2,
            "a card without a photo is not left empty"
        );
        assert!(
            !Poster { photos: &PhotoUrls::new(), ..poster }.render().0.contains("class=\"face")
        );
        assert_eq!(
            ["66.67%", "本小区", "101室", "履职设想", "<绿园>"]
                .map(|text| body.0.matches(text).count()),
            [2, 0, 2, 7, 0]
        );
        snapshot::assert_snapshot(
            "posters.html",
            &Document::new(&frame.letterhead, "公告", &[annexes::STYLE], body).to_html(),
        );
    }

    #[test]
    fn the_result_poster_marks_the_offers_that_qualify_for_a_run_off() {
        let weight = |people: u64| json!({ "people": people, "area": people * 8_000 });
        let votes = build_choice(9)
            .answers()
            .into_iter()
            .zip([40, 200, 20, 150, 30, 20, 15, 15, 10, 25, 15]);
        let options: Vec<_> =
            votes.map(|(name, people)| json!({ "name": name, "both": weight(people) })).collect();
        let figures = json!({
            "participation": {
                "entitled": weight(780),
                "took_part": weight(540),
                "electronic": weight(540),
                "paper": weight(0),
                "assisted": weight(0)
            },
            "items": [{ "type": "choice", "title": "选聘物业公司", "majority": "ordinary", "options": options, "sentences": [],
                "turnout": { "both": { "total": weight(780), "blank": weight(0), "invalid": weight(0) } },
                "readings": {
                    "by_rule": {
                        "took_part": weight(540),
                        "verdict": "no_decision",
                        "run_off": [1, 3]
                    },
                    "otherwise": { "took_part": weight(540), "verdict": "no_decision" }
                } }],
        });

        let figures = serde_json::from_value(figures).unwrap();
        let result =
            &ResultFigures { figures, elected_by_lot: Vec::new(), alternates_by_lot: Vec::new() };
        let frame = &Frame::example("#/result", "扫码看结果");
        let photos = &PhotoUrls::new();
        let remark = "提异议的期限和方式见《表决结果公示》。";
        let page = Poster { frame, result, election: None, photos, remark }.to_document().to_html();

        assert_eq!(
            ["（可进入第二轮）", "（选定）", "37.03%", "<绿园>"]
                .map(|text| page.matches(text).count()),
            [2, 0, 2, 0]
        );
        snapshot::assert_snapshot("poster_offers.html", &page);
    }

    #[test]
    fn rounding_never_moves_a_percentage_across_a_threshold() {
        let shares = [150_000, 150_001, 199_999, 200_000, 224_999, 225_000]
            .map(|part| format_percentage(part, 300_000).unwrap());
        assert_eq!(shares, ["50.00%", "50.01%", "66.66%", "66.67%", "74.99%", "75.00%"]);
        assert_eq!(format_percentage(0, 0), None);
    }
}
