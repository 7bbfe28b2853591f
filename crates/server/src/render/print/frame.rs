//! The header and footer of every sheet.
//!
//! The header shows the issuer in red, any demo or rehearsal label, and the title. The footer
//! contains a QR code or signature lines, the issuer and date with space for the seal, and the
//! digests.

use maud::{Html, html};
use yepiao_assembly::convener::Convener;
use yepiao_assembly::notice::draft::spoken;
use yepiao_assembly::relay::Enterer;
use yepiao_election::rules::Calendar;
use yepiao_flows::accounts::communities;
use yepiao_flows::accounts::rehearsal::TITLE_PREFIX as REHEARSAL_MARK;
use yepiao_flows::voting::convening::polls::Poll;
use yepiao_store::accounts::community::{self, Community};

use crate::prelude::*;
use crate::render::print::{Document, QrLink, heading};

pub(super) const STYLE: &str = include_str!("styles/frame.css");

/// Maximum length, in characters, of an issuer's name that is printed in the large font.
const LARGE_FONT_MAX_ISSUER_LEN: usize = 17;

/// The label of a sheet whose exact areas could reveal choices.
pub(super) const NOT_FOR_POSTING: &str = "【不得张贴】";

/// The top of the frame. Ballots and slips have only this part of it, because they are cut and
/// folded.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Letterhead {
    /// The issuing body, including the "entered on behalf" note (代录) if there is one.
    pub(super) issuer: String,
    /// The label that marks a sheet as a demo, a rehearsal or not for posting. Usually empty.
    pub(super) trial_mark: String,
}

impl Letterhead {
    pub(super) fn render(&self) -> Html {
        html! {
            div.letterhead {
                p.issuer.long[
                    self.issuer.chars().count() > LARGE_FONT_MAX_ISSUER_LEN
                ] { (self.issuer) }
                p.rule { @if !self.trial_mark.is_empty() { b { (self.trial_mark) } } }
            }
        }
    }

    /// Builds CSS that repeats the demo or rehearsal label in every page's margin, because only the
    /// first page has a letterhead.
    pub(super) fn build_margin_style(&self) -> String {
        match self.trial_mark.as_str() {
            "" => String::new(),
            mark => {
                format!("@page{{@bottom-left{{content:'{mark}';font-size:8pt;margin-left:15mm}}}}")
            }
        }
    }
}

/// The style of the issuer's signature block.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Closing {
    /// Name and date, with a place for the seal.
    Seal,
    /// A text that staff entered for another body, whose seal they do not have.
    Copy,
    /// The issuer's name and the print date, for forms that other people fill in.
    Form,
    /// No signature block.
    Omitted,
}

/// Everything printed around a sheet's content.
#[derive(Debug, Clone)]
pub struct Frame {
    pub letterhead: Letterhead,
    /// The line below the title, such as the poll's name. May be empty.
    pub(super) subject: String,
    pub(super) date: String,
    pub(super) closing: Closing,
    pub(super) qr: Option<QrLink>,
    /// Whether a reader's phone could open a link to the service.
    pub(super) has_links: bool,
    /// Used only for its time zone. It contains no holidays.
    pub(super) calendar: Calendar,
}

/// The content of a sheet. It takes as many pages as it needs.
#[derive(Default)]
pub(super) struct Sheet<'s> {
    /// The CSS classes of its content.
    pub(super) class: &'s str,
    pub(super) title: &'s str,
    pub(super) body: Html,
    /// The end of the content, which stays on one page with the seal.
    pub(super) ending: Html,
    /// The title of each person who signs by hand.
    pub(super) signers: &'s [String],
    /// The small print at the very bottom, such as digests.
    pub(super) imprint: Vec<String>,
}

const fn build_calendar(utc_offset_minutes: i32) -> Calendar {
    Calendar {
        utc_offset_minutes,
        years: Vec::new(),
        holidays: Vec::new(),
        working_weekends: Vec::new(),
    }
}

/// Removes the rehearsal label from a name, because the letterhead already shows it.
pub(super) fn strip_rehearsal_mark(text: &str) -> String {
    text.replace(REHEARSAL_MARK, "")
}

impl Frame {
    /// The frame of a sheet that `issuer` stamps, dated `at`.
    pub(super) fn new(
        service: &Service,
        community: &Community,
        issuer: &str,
        at: Timestamp,
    ) -> Self {
        let rehearsal_mark = if community.rehearsal_of.is_some() { REHEARSAL_MARK } else { "" };
        let trial_mark = service.title_for_print(rehearsal_mark);
        let calendar = build_calendar(communities::utc_offset(&community.time_zone));

        Self {
            letterhead: Letterhead { issuer: strip_rehearsal_mark(issuer), trial_mark },
            subject: String::new(),
            date: calendar.date_at(at.as_millis()).map_or_default(spoken),
            closing: Closing::Seal,
            qr: None,
            has_links: service.has_public_address(),
            calendar,
        }
    }

    /// The frame of a sheet that one of the community's bodies issues outside a poll.
    pub fn for_community(
        service: &Service,
        community: &Community,
        body: Convener,
        at: Timestamp,
    ) -> Self {
        Self::new(service, community, &body.signature(&community.name), at)
    }

    /// The frame of a poll's sheet, from its convener and with today's date.
    pub fn for_poll(ctx: &mut Context<'_>, service: &Service, poll: &Poll) -> Result<Self, Error> {
        let community =
            community::by_id(ctx.conn, &poll.row.community_id)?.ok_or(Error::NotFound)?;
        let issuer = format!(
            "{}{}",
            poll.origin.convener.signature(&community.name),
            Enterer::remark(poll.relayed_by())
        );

        let calendar = build_calendar(poll.rules.rules().calendar.value.utc_offset_minutes);
        let frame = Self { calendar, ..Self::new(service, &community, &issuer, ctx.now) };
        Ok(frame.with_subject(&heading(&community.name, &poll.title_with_scope())))
    }

    pub(crate) fn with_subject(self, subject: &str) -> Self {
        Self { subject: strip_rehearsal_mark(subject), ..self }
    }

    /// Removes the space for the seal, for forms that other people fill in.
    pub(crate) fn without_seal(self) -> Self {
        Self { closing: Closing::Form, ..self }
    }

    /// Marks a sheet that has exact areas, in its letterhead and in the margin of every page.
    pub fn not_for_posting(mut self) -> Self {
        self.letterhead.trial_mark.push_str(NOT_FOR_POSTING);
        self
    }

    /// Adds the QR code, unless nobody could open its link.
    pub(super) fn with_qr(self, qr: QrLink) -> Self {
        Self { qr: self.has_links.then_some(qr), ..self }
    }

    /// Copies the issuer and date verbatim from a frozen text.
    pub(super) fn with_signature(mut self, issuer: &str, date: &str) -> Self {
        issuer.clone_into(&mut self.letterhead.issuer);
        Self { date: date.to_owned(), ..self }
    }

    /// Renders a sheet that has no signers and no small print.
    pub(super) fn render_plain(&self, class: &str, title: &str, body: Html) -> Html {
        self.render(&Sheet { class, title, body, ..Sheet::default() })
    }

    pub(super) fn to_document(&self, title: &str, styles: &[&str], body: Html) -> Document {
        Document::new(&self.letterhead, title, styles, body)
    }

    pub(super) fn render(&self, sheet: &Sheet<'_>) -> Html {
        let signature_lines = html! {
            @if !sheet.signers.is_empty() {
                div.sign { @for signer in sheet.signers { p { (signer) "\n　　年　　月　　日" } } }
            }
        };
        // Two signature lines fit beside the seal, unless the QR code takes that space.
        let signs_beside_seal = self.qr.is_none() && sheet.signers.len() <= 2;

        html! {
            section class={ "page " (sheet.class) } {
                header.head {
                    (self.letterhead.render())
                    h1 { (sheet.title) }
                    @if !self.subject.is_empty() { p.subject { (self.subject) } }
                }
                (sheet.body)
                div.last {
                    (sheet.ending)
                    @if !signs_beside_seal { (signature_lines) }
                    @if let Some(signature) = self.render_signature() {
                        div.closing {
                            @if let Some(qr) = &self.qr { (qr.render()) }
                            @if signs_beside_seal { (signature_lines) }
                            (signature)
                        }
                    }
                    @if !sheet.imprint.is_empty() {
                        p.imprint { @for text in &sheet.imprint { span { (text) } } }
                    }
                }
            }
        }
    }

    fn render_signature(&self) -> Option<Html> {
        let issuer = self.letterhead.issuer.as_str();
        let (body, relay_mark) =
            Enterer::split_remark(issuer).map_or((issuer, None), |(body, mark)| (body, Some(mark)));
        let (class, after_date, after_mark) = match self.closing {
            Closing::Seal => ("signed sealed", "", ""),
            Closing::Copy => ("signed", "", "，以原件为准"),
            Closing::Form => ("signed", "印制", ""),
            Closing::Omitted => return None,
        };

        Some(html! {
            p class=(class) {
                @if self.closing == Closing::Seal { span.seal { "盖章处" } }
                span { (body) br; (self.date) (after_date) }
                @if let Some(mark) = relay_mark { small { (mark) (after_mark) } }
            }
        })
    }

    /// A frame whose QR code opens a part of a poll's public page.
    #[cfg(test)]
    pub(super) fn example(fragment: &str, caption: &'static str) -> Self {
        Self {
            letterhead: Letterhead {
                issuer: "湖光小区业主大会筹备组".into(),
                trial_mark: String::new(),
            },
            subject: "湖光小区首次业主大会".into(),
            date: "2027年4月20日".into(),
            closing: Closing::Seal,
            qr: Some(QrLink {
                link: format!("https://vote.example.cn/p/o3JHbEwRLoXJh1o3JHbEwR{fragment}"),
                caption,
            }),
            has_links: true,
            calendar: build_calendar(480),
        }
    }
}
