//! Prints a notice like an official document (公文): the issuer in red, numbered headings,
//! 特此公告, and the seal over the date.
//!
//! Headings and fixed phrases are added when printing and are not part of the frozen bytes. The web
//! pages use the same layout rules (`src/web/src/base/notice.ts`), and
//! `tests/data/printed/notice_lines.json` checks that both produce the same lines.

use maud::{Html, html};
use yepiao_assembly::notice::{Kind, Notice, Part};
use yepiao_assembly::relay::Enterer;

use crate::render::print::frame::{Closing, Frame, Sheet};
use crate::render::print::{
    Document, PAGE_NUMBER_STYLE, annexes, ballots, format_ordinal, poster, shorten_digest,
};

pub(super) const STYLE: &str = include_str!("styles/notice.css");

/// Font sizes in points, from the preferred size to the smallest that is readable on a notice
/// board.
const FONT_SIZES: [usize; 6] = [16, 15, 14, 13, 12, 11];
/// Font size for a text that does not fit on one page.
const MULTI_PAGE_FONT_SIZE: usize = 14;
/// The size of a typographic point, and the width and height of the printable area, all in
/// micrometres.
const POINT_UM: usize = 353;
const WIDTH_UM: usize = 180_000;
const HEIGHT_UM: usize = 275_000;
/// Height of the signature block, the digest footer, and the space around issuer and title.
const FIXED_HEIGHT_UM: usize = 56_000;
/// The extra height of a QR code that contains a checkpoint. At the normal size, it would be
/// unreadable after photocopying.
const CHECKPOINT_HEIGHT_UM: usize = 14_000;
/// The height of one footer line, which fits two digests.
const IMPRINT_LINE_UM: usize = 4_000;
/// The number of lines at the end of the text that stay on the same page as the signature.
const LINES_KEPT_WITH_SIGNATURE: usize = 3;

/// A notice with the additional data needed to print it.
pub struct NoticePage<'n> {
    pub text: &'n Notice,
    pub title: String,
    /// The notice's digest; `None` for a draft.
    pub digest: Option<&'n str>,
    /// Digests of the notices that correct this notice.
    pub corrected_by: &'n [String],
    /// Whether the notice states a result that was corrected later.
    pub is_superseded: bool,
    /// The fingerprint of the community's key, with its label.
    pub fingerprint: &'n str,
    /// The link of the QR code, if it holds the board's checkpoint.
    pub(crate) check_link: Option<&'n str>,
    /// Provides the QR code and any demo or rehearsal label. The issuer and date come from `text`
    /// instead.
    pub frame: &'n Frame,
    /// The service's origin URL.
    pub origin: &'n str,
    /// The poll's public page, once it has one.
    pub public_page: Option<&'n str>,
}

/// A paragraph between title and signature.
#[derive(Debug)]
#[cfg_attr(
    test,
    derive(serde::Serialize),
    serde(tag = "role", content = "text", rename_all = "snake_case")
)]
pub(super) enum Line {
    Salutation(String),
    Heading(String),
    Text(String),
}

/// Returns the text of one part of the notice, or an empty string if the notice has no such part.
pub(crate) fn part_text(notice: &Notice, kind: Part) -> &str {
    notice.parts.iter().find(|part| part.part == kind).map_or("", |part| &part.text)
}

const fn part_heading(kind: Kind, part: Part) -> Option<&'static str> {
    Some(match (part, kind) {
        (Part::Matter, Kind::Correction) => return None,
        (Part::Matter, Kind::Roll | Kind::Candidates) => "公示内容",
        (Part::Matter, Kind::Meeting) => "表决事项",
        (Part::Matter, Kind::Result) => "表决结果",
        (Part::Matter, _) => "主要内容",
        (Part::TimeWindow, _) => "时间安排",
        (Part::PlaceAndWay, Kind::Roll | Kind::Candidates | Kind::DraftRules) => "查阅方式",
        (Part::PlaceAndWay, Kind::CallForCandidates) => "报名方式",
        (Part::PlaceAndWay, Kind::Counting | Kind::FirstCommitteeMeeting) => "地点安排",
        (Part::PlaceAndWay, _) => "投票方式",
        (Part::CountingRules, _) => "计票规则",
        (Part::Objections, _) => "异议受理",
        _ => return None,
    })
}

fn build_lines(notice: &Notice) -> Vec<Line> {
    let split_lines = |text: &str| -> Vec<Line> {
        text.split('\n')
            .filter(|line| !line.trim().is_empty())
            .map(|line| Line::Text(line.trim().to_owned()))
            .collect()
    };

    let mut lines = Vec::new();
    let mut heading_count = 0_usize;
    for part in &notice.parts {
        let text = part.text.as_str();
        if let Some(heading) = part_heading(notice.kind, part.part) {
            heading_count = heading_count.saturating_add(1);
            lines.push(Line::Heading(format!("{}{heading}", format_ordinal(heading_count))));
        }
        match part.part {
            Part::Title | Part::Annexes | Part::Signature | Part::Date => {}
            Part::Salutation => lines.push(Line::Salutation(text.to_owned())),
            // If the text only names a law, turn it into a sentence. A complete sentence is left
            // unchanged.
            Part::LegalBasis if text.starts_with('《') && !text.ends_with(['。', '：']) => {
                lines.extend(split_lines(&format!("根据{text}的规定，现将有关事项公告如下：")));
            }
            _ => lines.extend(split_lines(text)),
        }
    }

    if !notice.parts.iter().any(|part| part.text.contains("特此")) {
        lines.push(Line::Text("特此公告。".into()));
    }
    let annexes = part_text(notice, Part::Annexes);
    if !annexes.is_empty() {
        lines.extend(split_lines(&format!("附件：{annexes}")));
    }
    lines
}

/// The maximum number of lines that a text needs. Allows for lines that wrap one character early to
/// avoid a leading comma.
fn count_lines(text: &str, points: usize, indent: usize) -> usize {
    let chars_per_line =
        WIDTH_UM.checked_div(points.saturating_mul(POINT_UM)).unwrap_or(1).saturating_sub(1).max(1);
    let width_tenths = text.chars().fold(indent.saturating_mul(10), |sum, c| {
        sum.saturating_add(if c.is_ascii() { 6 } else { 10 })
    });
    width_tenths.div_ceil(chars_per_line.saturating_mul(10)).max(1)
}

/// Returns the largest font size at which the text fits on one page, when `used_height` is already
/// taken.
pub(super) fn choose_font_size(lines: &[Line], used_height: usize) -> usize {
    let fits_on_page = |points: &usize| {
        let count = |(Line::Salutation(text) | Line::Heading(text) | Line::Text(text)): &Line| {
            count_lines(text, *points, 2)
        };
        let line_height = points.saturating_mul(POINT_UM).saturating_mul(3).div_ceil(2);
        lines
            .iter()
            .map(count)
            .fold(0, usize::saturating_add)
            .saturating_mul(line_height)
            .saturating_add(used_height)
            <= HEIGHT_UM
    };

    FONT_SIZES.into_iter().find(fits_on_page).unwrap_or(MULTI_PAGE_FONT_SIZE)
}

/// Renders a text so that phone numbers do not wrap at their hyphens.
fn render_with_nowrap_numbers(text: &str) -> Html {
    let is_phone_char = |c: &char| c.is_ascii_digit() || *c == '-';
    let characters: Vec<char> = text.chars().collect();
    html! {
        @for run in characters.chunk_by(|a, b| is_phone_char(a) == is_phone_char(b)) {
            @if run.contains(&'-') && run.len() <= 20 {
                span.keep { (String::from_iter(run)) }
            } @else { (String::from_iter(run)) }
        }
    }
}

pub(super) fn render_lines(lines: &[Line]) -> Html {
    html! {
        @for line in lines {
            @match line {
                Line::Salutation(text) => { p.text.to { (text) } }
                Line::Heading(text) => { h2 { (text) } }
                Line::Text(text) => { p.text { (render_with_nowrap_numbers(text)) } }
            }
        }
    }
}

impl NoticePage<'_> {
    /// The notice, followed by its attachments.
    pub fn to_document(&self, annex_pages: &Html) -> Document {
        let body = html! {
            p.bar {
                button id="print" type="button" hidden { "打印" }
                "用 A4 纸，缩放选 100%。在微信里印不了的，请用电脑打开。"
                @if let Some(page) = self.public_page { a href=(page) { "打开本次表决的公开页" } }
                @if let Some(link) = self.check_link { a href=(link) { "核对这份公告的防改码" } }
            }
            (self.render_with_note(None))
            (annex_pages)
        };

        let ballot_style = ballots::style();
        let styles: [&str; 5] =
            [PAGE_NUMBER_STYLE, STYLE, annexes::STYLE, poster::STYLE, &ballot_style];
        self.frame.to_document(&self.title, &styles, body)
    }

    /// Renders the notice with a last paragraph that is not part of its frozen text.
    pub(super) fn render_with_note(&self, note: Option<&str>) -> Html {
        let issuer = part_text(self.text, Part::Signature);
        let mut lines = build_lines(self.text);
        lines.extend(note.map(|note| Line::Text(format!("（{note}）"))));

        let warning_count = self
            .corrected_by
            .len()
            .saturating_add(usize::from(self.digest.is_none()))
            .saturating_add(usize::from(self.is_superseded));
        let imprint = self.list_digests();
        let has_checkpoint = self.check_link.is_some();
        let extra_heights = [
            (count_lines(issuer, 18, 0), 12_000),
            (count_lines(&self.title, 20, 0), 10_000),
            (warning_count, 15_000),
            (usize::from(has_checkpoint), CHECKPOINT_HEIGHT_UM),
            (imprint.len().div_ceil(2).saturating_sub(1), IMPRINT_LINE_UM),
        ];
        let used_height =
            extra_heights.into_iter().fold(FIXED_HEIGHT_UM, |sum, (count, height)| {
                sum.saturating_add(count.saturating_mul(height))
            });

        let mut split_index = lines.len().saturating_sub(LINES_KEPT_WITH_SIGNATURE);
        if let Some(previous) = split_index
            .checked_sub(1)
            .filter(|previous| matches!(lines.get(*previous), Some(Line::Heading(_))))
        {
            split_index = previous;
        }
        let (first, last) = lines.split_at(split_index);

        let mut frame = self
            .frame
            .clone()
            .with_subject("")
            .with_signature(issuer, part_text(self.text, Part::Date));
        // A poll's convener stamps its notices, whoever typed them.
        if Enterer::split_remark(issuer).is_some() && self.text.poll.is_empty() {
            frame.closing = Closing::Copy;
        }

        let body = html! {
            @if self.digest.is_none() { p.marked { "草稿，还没有定稿，不能张贴。" } }
            @if self.is_superseded { p.marked { "这份公告里的结果后来有更正，请以最新的公告为准。" } }
            @for correction in self.corrected_by {
                p.marked {
                    "这份公告已有更正：" a href={
                        (self.origin) "/api/v1/public/notices/" (correction) "/print"
                    } { (shorten_digest(correction)) }
                }
            }
            (render_lines(first))
        };

        frame.render(&Sheet {
            class: &format!(
                "notice pt{}{}",
                choose_font_size(&lines, used_height),
                if has_checkpoint { " checked" } else { "" }
            ),
            title: &self.title,
            body,
            ending: render_lines(last),
            signers: &[],
            imprint,
        })
    }

    fn list_digests(&self) -> Vec<String> {
        let label = match self.text.kind {
            Kind::Roll => "名册",
            Kind::Candidates => "名单",
            Kind::Meeting => "事项",
            Kind::Result => "结果",
            _ => "文件",
        };

        // The frozen text of notices from earlier releases calls these digests 防改码, and that
        // text cannot be changed.
        let uses_old_term = self.text.parts.iter().any(|part| part.text.contains("下方的防改码"));
        let own = self.digest.map(|digest| annexes::describe_digest("公告", digest));
        let named = self.text.names.iter().map(|name| annexes::describe_digest(label, name));
        let old_term = uses_old_term.then(|| "（即正文所说的防改码）".to_owned());

        own.into_iter().chain(named).chain(old_term).chain([self.fingerprint.to_owned()]).collect()
    }
}

#[cfg(test)]
mod tests {
    use yepiao_assembly::notice::PartText;
    use yepiao_crypto::hash::Digest;

    use super::*;
    use crate::render::print::snapshot;

    fn notice(kind: Kind, matter: &str) -> Notice {
        let text = |part| match part {
            Part::Title => format!("湖光小区{}", kind.names()[0]),
            Part::Salutation => "全体业主：".into(),
            Part::LegalBasis => kind.legal_basis().into(),
            Part::Matter => matter.into(),
            Part::Signature => "湖光小区业主大会筹备组".into(),
            Part::Date => "2027年4月20日".into(),
            _ => format!("{}，电话 0431-88880000。", part.names()[0]),
        };
        let parts =
            kind.parts().into_iter().map(|part| PartText { part, text: text(part) }).collect();
        Notice {
            version: 1,
            poll: "p".into(),
            kind,
            window: None,
            parts,
            names: vec![Digest::of(b"named")],
            corrects: None,
        }
    }

    #[test]
    fn every_kind_of_notice_has_the_same_lines_as_in_the_web_app() {
        let mut all: Vec<Notice> =
            Kind::ALL.map(|kind| notice(kind, "第一段。\n\n　　第二段。")).into();
        all.push(notice(Kind::Reminder, "请投票，特此通知。"));
        let write = |notice: &Notice| {
            serde_json::json!({
                "kind": notice.kind,
                "parts": notice.parts,
                "lines": build_lines(notice)
            })
            .to_string()
        };

        snapshot::assert_snapshot(
            "notice_lines.json",
            &format!("[\n{}\n]\n", all.iter().map(write).collect::<Vec<_>>().join(",\n")),
        );
    }

    /// The texts range from one that fits in the largest font to one that needs several pages.
    #[test]
    fn short_and_long_notices_match_the_snapshot() {
        let frame = &Frame::example("#/items", "扫码看全文");
        let digest = Digest::of(b"notice").to_string();
        let draw = |paragraphs: usize| {
            let text = notice(
                Kind::Meeting,
                &"是否把<中央>绿地改建为停车位，占用绿地约600平方米，新增停车位24个，费用从公共收益中列支。\n"
                    .repeat(paragraphs),
            );
            let title = part_text(&text, Part::Title).to_owned();
            let page = NoticePage {
                text: &text,
                title,
                digest: Some(&digest),
                corrected_by: &[],
                is_superseded: false,
                fingerprint: "小区印记 3f2a 91c0 77be 04d1 a9e5",
                check_link: None,
                frame,
                origin: "",
                public_page: None,
            };
            page.render_with_note(None)
        };

        let body = html! { @for paragraphs in [1, 2, 3, 4, 5, 7, 9, 12] { (draw(paragraphs)) } }
            .into_string();
        assert!(
            !body.contains("<中央>") && body.contains("<span class=\"keep\">0431-88880000</span>")
        );
        snapshot::assert_snapshot(
            "notices.html",
            &Document::new(
                &frame.letterhead,
                "公告",
                &[PAGE_NUMBER_STYLE, STYLE, annexes::STYLE],
                Html::from_already_escaped(body),
            )
            .to_html(),
        );
    }
}
