//! Everything that is printed, as HTML for A4. The templates escape all text. Sheets are in
//! Chinese. They are often photocopied badly, so they have no large filled areas and never rely on
//! colour alone.
//!
//! | module | sheets |
//! |---|---|
//! | [`frame`] | the header and footer of every sheet |
//! | [`notice`] | a notice 公告 |
//! | [`annexes`] | the attachments of a notice: the roll by building, full texts, candidates |
//! | [`annex_list`] | 附件目录: the files that were announced with a poll |
//! | [`offers`] | the offers of a choice, side by side |
//! | [`poster`] | the result on one page |
//! | [`notice_data`] | loads the data for a notice, its attachments and the poster |
//! | [`table_cache`] | keeps the pages of a public notice's tables |
//! | [`board_copies`] | a notice's copies for all its boards |
//! | [`board`] | an entry of the community's board, and the stairwell poster |
//! | [`slips`] | voting slips (投票通知单) |
//! | [`shares`] | each unit's share of a cost |
//! | [`ballots`], [`count_sheet`] | paper ballots, and the sheet on which tellers sign their count |
//! | [`doors`] | lists for door-to-door visits, and the register of deliveries |
//! | [`minutes`] | the minutes of a meeting of the committee |
//! | [`hand_over`] | the committee's handover checklist (交接单) |
//! | [`lists`] | a consultation's notice, response form and summary table |
//! | [`petitions`] | a petition to sign on paper, and its table of signatures |
//! | [`pictures`] | scans and photos in the printable version of the filing bundle |
//! | [`report`] | paragraphs and tables: blank forms, and the sheets that are filed |
//!
//! All documents except slips have the same margins. Each style is scoped by its own CSS class, so
//! they can share a file.

pub mod annex_list;
pub mod annexes;
pub mod ballots;
pub mod board;
mod board_copies;
pub mod count_sheet;
pub mod doors;
pub mod frame;
pub mod hand_over;
pub mod lists;
pub mod minutes;
pub mod notice;
pub mod notice_data;
mod offers;
pub mod petitions;
pub mod pictures;
pub mod poster;
pub mod report;
pub mod shares;
pub mod slips;
#[cfg(test)]
mod snapshot;
mod table_cache;

use std::fmt::Display;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use maud::{DOCTYPE, Html, html};
use ring::digest::{SHA256, digest};

use crate::render::print::frame::Letterhead;
use crate::render::qr;

/// The body is as wide as the paper, and its padding provides the side margins. WebKit enlarges a
/// narrower body when it prints, which pushes the end of each sheet onto another page.
const BASE_STYLE: &str = include_str!("styles/base.css");
const PAGE_NUMBER_STYLE: &str = "@page{@bottom-center{content:'第 ' counter(page) ' 页，共 ' counter(pages) ' 页';font-size:8pt}}";
/// Number of hex digits in a printed digest. With only 16, the author of a text could find a
/// collision.
const DIGEST_DIGITS: usize = 32;

/// The only script in printable pages. It makes the print button visible, so the button is hidden
/// if scripts cannot run.
const PRINT_SCRIPT: &str = "var button=document.getElementById('print');button.hidden=false;button.onclick=function(){print()}";

/// The closing tags of a file.
pub const FILE_END: &str = "</body></html>";

/// Sheets that are printed together.
pub struct Document {
    title: String,
    style: String,
    /// The HTML of the pages.
    pub body: Html,
}

impl Document {
    fn new(letterhead: &Letterhead, title: &str, styles: &[&str], body: Html) -> Self {
        Self { title: title.to_owned(), style: join_styles(letterhead, styles), body }
    }

    /// Renders the complete HTML file.
    pub fn to_html(&self) -> String {
        self.render_file("")
    }

    fn render_file(&self, script: &str) -> String {
        let start = Html::from_already_escaped(render_file_start(&self.title, &self.style));
        let end = Html::from_already_escaped([script, FILE_END].concat());
        html! { (start) (self.body) (end) }.into_string()
    }

    /// Returns the HTML file with a working print button, and its content security policy. The
    /// policy allows only the file's style, the button's script, and pictures from this service.
    pub fn to_html_with_policy(&self) -> (String, String) {
        let hash = |text: &str| STANDARD.encode(digest(&SHA256, text.as_bytes()));
        let style = hash(&self.style);
        let script = hash(PRINT_SCRIPT);
        let policy = format!(
            "default-src 'none'; style-src 'sha256-{style}'; script-src 'sha256-{script}'; \
             img-src 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'"
        );

        (self.render_file(&format!("<script>{PRINT_SCRIPT}</script>")), policy)
    }
}

fn join_styles(letterhead: &Letterhead, styles: &[&str]) -> String {
    [BASE_STYLE, frame::STYLE, &styles.concat(), &letterhead.build_margin_style()].concat()
}

/// Renders the start of an HTML file, up to `<body>`. The body is left out because it may be too
/// large to hold in memory.
fn render_file_start(title: &str, style: &str) -> String {
    let head = html! {
        head {
            meta charset="utf-8";
            meta name="viewport" content="width=device-width,initial-scale=1";
            title { (title) }
            style { (Html::from_already_escaped(style.to_owned())) }
        }
    };
    [&DOCTYPE.into_string(), "<html lang=\"zh-CN\">", &head.into_string(), "<body>"].concat()
}

/// The start of an HTML file with all styles, so that it can contain the body of any [`Document`].
pub fn combined_file_start(letterhead: &Letterhead, title: &str) -> String {
    let ballot_style = ballots::style();
    let styles = [
        PAGE_NUMBER_STYLE,
        report::STYLE,
        doors::STYLE,
        notice::STYLE,
        annexes::STYLE,
        poster::STYLE,
        pictures::STYLE,
        &ballot_style,
    ];
    render_file_start(title, &join_styles(letterhead, &styles))
}

/// Joins the community's name and the poll's title, unless the title already contains that name.
fn heading(community: &str, title: &str) -> String {
    if title.contains(community) { title.to_owned() } else { format!("{community}　{title}") }
}

/// Renders a table with a header row. Each of `rows` holds the cells of one row.
fn render_table(headings: &[&str], rows: impl Iterator<Item = Html>) -> Html {
    html! {
        table {
            thead { tr { @for heading in headings { th { (heading) } } } }
            tbody { @for row in rows { tr { (row) } } }
        }
    }
}

/// A QR code; `None` if the text is too long.
fn render_qr(text: &str) -> Option<Html> {
    qr::svg(text).map(|svg| Html::from_already_escaped(svg.as_str().to_owned()))
}

/// A QR code with a caption.
#[derive(Debug, Clone)]
pub struct QrLink {
    /// The URL in the QR code.
    pub link: String,
    /// A text that tells the reader what they can do at `link`.
    pub caption: &'static str,
}

impl QrLink {
    fn render(&self) -> Html {
        html! {
            @if let Some(code) = render_qr(&self.link) { div.scan { (code) p { (self.caption) } } }
        }
    }
}

/// Returns the first digits of a digest in groups of eight, so that people can compare them easily.
fn shorten_digest(digest: impl Display) -> String {
    let digits: Vec<char> = digest.to_string().chars().take(DIGEST_DIGITS).collect();
    digits.chunks(8).map(String::from_iter).collect::<Vec<_>>().join(" ")
}

/// Formats a list number: Chinese numerals up to ten (`一、`), then digits (`11、`).
fn format_ordinal(number: usize) -> String {
    let numeral = number.checked_sub(1).and_then(|index| "一二三四五六七八九十".chars().nth(index));
    numeral.map_or_else(|| format!("{number}、"), |numeral| format!("{numeral}、"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_title_is_escaped_and_the_policy_allows_the_style_by_hash() {
        let document =
            Document::new(&Letterhead::default(), "</title><b>", &[PAGE_NUMBER_STYLE], html! {});
        assert!(document.to_html().contains("<title>&lt;/title&gt;&lt;b&gt;</title>"));

        let (_, policy) = document.to_html_with_policy();
        assert!(
            policy.starts_with("default-src 'none'; style-src 'sha256-")
                && !policy.contains("unsafe"),
            "{policy}"
        );
    }

    #[test]
    fn a_digest_is_shortened_to_32_digits_in_groups_of_eight() {
        assert_eq!(
            shorten_digest("0123456789abcdef".repeat(4)),
            "01234567 89abcdef 01234567 89abcdef"
        );
    }
}
