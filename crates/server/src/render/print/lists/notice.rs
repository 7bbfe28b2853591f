//! Prints a consultation's notice. It explains how to respond, or shows the totals once the
//! consultation is closed.

use maud::{Html, html};
use yepiao_assembly::caveat::Caveat;
use yepiao_assembly::list::result::write_result;
use yepiao_assembly::list::{Purpose, Totals};
use yepiao_election::package::extent_label;

use crate::render::print::annexes::{self, describe_digest};
use crate::render::print::frame::{Frame, Sheet};
use crate::render::print::lists::ListSheets;
use crate::render::print::notice::{self, Line, choose_font_size, render_lines};
use crate::render::print::{Document, PAGE_NUMBER_STYLE};

/// The combined height of the issuer, a two-line title, the privacy box and the signature block, in
/// micrometres.
const FIXED_HEIGHT_UM: usize = 120_000;

impl ListSheets<'_> {
    pub fn render_notice(&self) -> Document {
        let content = &self.list.content;
        let totals = self.list.figures.totals.as_ref();
        let (paragraphs, caption, dated_at) = match totals {
            Some(totals) => (self.describe_result(totals), "微信扫码\n看结果", self.now),
            None => (
                self.describe_invitation(),
                self.caption_for_answering(),
                self.list.row.published_at.unwrap_or(self.now),
            ),
        };

        let owners = if content.scope.is_empty() {
            "全体".to_owned()
        } else {
            extent_label(&content.scope)
        };
        let mut lines = vec![Line::Salutation(format!("{owners}业主："))];
        lines.extend(paragraphs.into_iter().map(Line::Text));

        let frame = Frame { date: self.describe_day(dated_at), ..self.frame_with_qr(caption) };
        let table_digest = self.list.figures.digest.map(|digest| describe_digest("汇总表", digest));
        let sheet = Sheet {
            class: &format!("notice pt{}", choose_font_size(&lines, FIXED_HEIGHT_UM)),
            title: &format!("{}{}", self.title, if totals.is_some() { "：结果" } else { "" }),
            body: render_lines(&lines),
            ending: html! { p.marked { (self.describe_terms()) } },
            signers: &[],
            imprint: table_digest.into_iter().chain([self.fingerprint.clone()]).collect(),
        };

        let pages = html! {
            (frame.clone().with_subject("").render(&sheet))
            @if totals.is_none() && !self.has_short_text() { (self.render_full_text(&frame)) }
        };
        frame.to_document(&self.title, &[PAGE_NUMBER_STYLE, notice::STYLE, annexes::STYLE], pages)
    }

    fn describe_invitation(&self) -> Vec<String> {
        let content = &self.list.content;
        let purpose = self.list.row.purpose;
        let mut lines: Vec<String> = if self.has_short_text() {
            content.paragraphs().map(str::to_owned).collect()
        } else if self.frame.has_links {
            vec!["全文附后，也可以扫下面的二维码看。".to_owned()]
        } else {
            vec!["全文附后。".to_owned()]
        };

        if purpose == Purpose::Opinion {
            let questions = (1_usize..).zip(&content.questions);
            lines.extend(questions.map(|(number, question)| {
                format!("{number}. {}（{}）", question.label(), question.options.join("／"))
            }));
        }
        lines.extend(self.describe_majority());

        lines.push(format!("填写时间：{}。", self.describe_period()));
        let on_paper =
            format!("请向{}要纸质签名表，或者在工作人员上门时签字。", content.convener.name());
        lines.push(if self.phone_votes.are_taken() {
            let identity = if self.has_sms {
                "验证码会发到业主名册上的手机号"
            } else if purpose == Purpose::SignedVote {
                "填写前要请工作人员当面看身份证"
            } else {
                "第一次要请工作人员当面看身份证"
            };
            format!("填写办法：用微信扫下面的二维码，{identity}。不用手机的，{on_paper}")
        } else {
            format!("填写办法：{on_paper}")
        });
        lines.extend(self.phone_votes.explain().map(|[zh, _]| zh));

        if purpose == Purpose::SignedVote {
            let method = if self.frame.has_links { "扫码" } else { "书面" };
            lines.push(format!("认为自己受影响的，不论是否在表决范围内，都可以{method}提出异议。"));
        }
        if !content.annexes.is_empty() {
            let titles: Vec<&str> =
                content.annexes.iter().map(|annex| annex.title.as_str()).collect();
            let method =
                if self.frame.has_links { "扫码查看" } else { "向工作人员查阅" };
            lines.push(format!("附件（{method}）：{}", titles.join("；")));
        }
        lines
    }

    /// Returns the verdict and current objections, followed by the result text from the notice
    /// board.
    fn describe_result(&self, totals: &Totals) -> Vec<String> {
        let disclosure = self.list.figures.disclosure.as_ref();
        let (_, text) = write_result(self.list.row.purpose, &self.list.content, totals, disclosure);

        let mut lines: Vec<String> = self.describe_verdict().into_iter().collect();
        // The result is posted on its own, so it repeats what was decided.
        if self.list.row.purpose == Purpose::SignedVote && self.has_short_text() {
            lines.push(format!(
                "表决的事项：{}",
                self.list.content.paragraphs().collect::<Vec<_>>().join(" ")
            ));
        }

        lines.push(format!("填写时间：{}。", self.describe_period()));
        lines.extend(text.lines().map(str::to_owned));

        lines.extend(self.caveats.iter().map(Caveat::explain).map(|[zh, _]| zh));
        lines.extend(self.list.figures.checked.describe().map(|[zh, _]| zh));
        lines
    }

    /// Renders the full text. A draft's paragraphs are numbered, so that comments can refer to
    /// them.
    fn render_full_text(&self, frame: &Frame) -> Html {
        let is_numbered = self.list.row.purpose == Purpose::Comments;
        let body = html! {
            @for (number, paragraph) in (1_usize..).zip(self.list.content.paragraphs()) {
                p.full { @if is_numbered { b { "〔" (number) "〕" } } (paragraph) }
            }
        };
        frame.render_plain("annex texts", "全文", body)
    }
}
