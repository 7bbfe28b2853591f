//! The verification report on a poll, consultation or notice, as a printable HTML page or as
//! terminal output.

use jiff::Timestamp;
use jiff::tz::Offset;
use yepiao_election::audit::Status;
use yepiao_election::evidence::kept::Verdict;
use yepiao_election::outcome::MatterVerdict;

use super::figures::{Row, write_column_headings};
use super::human::{BAD, GOOD, check, heading, paint, write_conclusion};
use crate::cli::files::NewFile;
use crate::cli::prelude::*;
use crate::cli::terminal::{width, wrap_hanging};
use crate::cli::text::sign;
use crate::cli::{unix_seconds, version};

/// The maximum length of a name or title from the file.
const MAX_NAME_LEN: usize = 60;
/// Font sizes in points, each with the columns and lines available after the header, headings and
/// footer.
const TYPE_SIZES: [(&str, usize, usize); 5] =
    [("10.5", 94, 27), ("9.5", 104, 33), ("8.5", 116, 39), ("7.5", 132, 47), ("6.5", 152, 57)];
/// The width reserved for a term next to its description.
const TERM_COLUMNS: usize = 24;
/// The font size of a report that needs more than one page.
const MULTI_PAGE_TYPE: &str = "9.5";

pub(super) const FILE_CODE_ADVICE: Text = [
    "相同即为同一个文件；重新压缩后会变",
    "identifies the file; zipping it again changes the code",
];

/// The result of one check.
pub(super) struct Finding {
    pub(super) status: Status,
    pub(super) name: &'static str,
    pub(super) text: String,
}

impl Finding {
    pub(super) fn new(status: Status, name: &'static str, text: &str) -> Self {
        Self { status, name, text: text.to_owned() }
    }

    pub(super) fn to_line(&self, lang: Language) -> String {
        check(lang, self.status, self.name, &self.text)
    }
}

/// A digest or fingerprint, and what to compare it with.
pub(super) struct Code {
    pub(super) name: &'static str,
    pub(super) value: String,
    pub(super) advice: &'static str,
}

impl Code {
    pub(super) fn from_digest(name: &'static str, digest: Digest, advice: &'static str) -> Self {
        Self { name, value: group_digits(digest), advice }
    }

    /// The code is not wrapped, because people compare and copy it.
    fn to_text(&self, lang: Language) -> String {
        let Self { name, value, advice } = self;
        format!("  {name}{}{advice}\n    {value}\n", lang.pick("：", ": "))
    }
}

/// A digest in groups of eight, as notices print it.
pub(super) fn group_digits(digest: Digest) -> String {
    digest.0.chunks(4).map(hex::encode).collect::<Vec<_>>().join(" ")
}

pub(super) fn write_warnings(warnings: &[String]) -> String {
    warnings.iter().map(|warning| wrap_hanging("! ", warning)).collect()
}

/// The content of a report. Text from the file must go through [`shorten`] or `printable` first.
pub(super) struct Sheet {
    pub(super) lang: Language,
    pub(super) subject: String,
    pub(super) verdict: Verdict,
    pub(super) headline: String,
    /// A qualification of the verdict, or advice on what to do next.
    pub(super) caveat: String,
    pub(super) period: Option<String>,
    /// Facts that could change a reader's conclusion, shown next to the verdict.
    pub(super) warnings: Vec<String>,
    pub(super) findings: Vec<Finding>,
    /// The results for the reader's saved receipts and other files.
    pub(super) kept: Vec<Finding>,
    /// A description of who was eligible to respond.
    pub(super) electorate: String,
    pub(super) rows_heading: &'static str,
    pub(super) rows: Vec<Row>,
    pub(super) notes: Vec<String>,
    /// Further notes for the printed page, which would not fit on one terminal screen.
    pub(super) printed_notes: Vec<String>,
    /// Advice for the person who runs the command, which the printed page leaves out.
    pub(super) terminal_hint: Option<&'static str>,
    pub(super) limits: Vec<Text<[&'static str; 2]>>,
    pub(super) codes: Vec<Code>,
    /// The code that ties the file to a posted notice. Even the brief report has it.
    pub(super) main_code: Option<Code>,
    /// External commands for the checks that Yepiao does not perform.
    pub(super) commands: Vec<String>,
    /// The usual name of the file.
    pub(super) file_name: &'static str,
    /// Whether the file must not be passed on with the report.
    pub(super) is_file_private: bool,
}

pub(super) fn shorten(text: &str) -> String {
    printable(text, MAX_NAME_LEN)
}

/// Formats a timestamp in Beijing time. The report states the time zone once.
pub(super) fn format_time(millis: i64, lang: Language) -> String {
    let Ok(time) = Timestamp::from_millisecond(millis) else { return millis.to_string() };
    let pattern = lang.pick("%Y年%-m月%-d日 %H:%M", "%-d %B %Y, %H:%M");
    Offset::constant(8).to_datetime(time).strftime(pattern).to_string()
}

pub(super) const fn name_verdict(verdict: MatterVerdict, lang: Language) -> &'static str {
    match verdict {
        MatterVerdict::Carried => lang.pick("表决通过", "passed"),
        MatterVerdict::Rejected => lang.pick("表决未通过", "failed"),
        MatterVerdict::NoDecision => lang.pick("未形成有效决定", "no decision"),
        MatterVerdict::TooFewTookPart => lang.pick("未达参与比例", "too few took part"),
    }
}

pub(super) const fn to_status(verdict: Verdict) -> Status {
    match verdict {
        Verdict::Valid => Status::Passed,
        Verdict::Incomplete => Status::Impossible,
        Verdict::Invalid => Status::Failed,
    }
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}

const fn choose_colour(status: Status) -> &'static str {
    match status {
        Status::Passed => "passed",
        Status::Failed => "failed",
        Status::NotReached | Status::Impossible => "open",
    }
}

/// Renders a table of terms and descriptions, both of which must already be HTML.
fn write_terms(terms: impl Iterator<Item = (String, String)>) -> String {
    let rows: Vec<String> =
        terms.map(|(term, text)| format!("<tr><th>{term}</th><td>{text}</td></tr>")).collect();
    format!("<table class=\"terms\">{}</table>", rows.concat())
}

impl Sheet {
    fn list_limits(&self) -> impl Iterator<Item = [&'static str; 2]> {
        self.limits.iter().map(|limit| self.lang.select(*limit))
    }

    const fn headings(&self) -> [&'static str; 3] {
        [
            self.lang.pick("核验了什么", "What was checked"),
            self.lang.pick("本报告不能证明的事", "What this report does not prove"),
            self.lang.pick("校验码", "Codes"),
        ]
    }

    fn list_findings(&self) -> impl Iterator<Item = &Finding> {
        self.findings.iter().chain(&self.kept)
    }

    fn list_codes(&self) -> impl Iterator<Item = &Code> {
        self.codes.iter().chain(&self.main_code)
    }

    fn write_text_figures(&self) -> String {
        let mut text = String::new();
        if !self.rows.is_empty() {
            text.push_str(&wrap_hanging("", &self.electorate));
            text.push_str(&write_column_headings(self.lang));
        }
        text.extend(self.rows.iter().map(Row::to_text));
        text.extend(self.notes.iter().map(|note| wrap_hanging("", note)));
        text
    }

    /// Renders a one-screen summary that starts with the verdict and omits passed checks.
    pub(super) fn to_brief_text(&self) -> String {
        let lang = self.lang;
        let colour = if self.verdict == Verdict::Valid { GOOD } else { BAD };
        let headline = wrap_hanging(&format!("{} ", sign(to_status(self.verdict))), &self.headline);
        let mut lines = vec![
            format!("{}\n", paint(colour, headline.trim_end())),
            wrap_hanging("  ", &self.caveat),
            write_warnings(&self.warnings),
        ];

        let open_findings = self.findings.iter().filter(|finding| finding.status != Status::Passed);
        lines.extend(open_findings.chain(&self.kept).map(|finding| finding.to_line(lang)));
        lines.extend(self.commands.iter().map(|command| format!("  {command}\n")));

        lines.push(heading(wrap_hanging("", &self.subject).trim_end()));
        if !self.rows.is_empty() {
            // The heading says whether the figures were recounted.
            lines.push(wrap_hanging("", self.rows_heading));
        }
        lines.push(self.write_text_figures());
        lines.extend(self.main_code.as_ref().map(|code| code.to_text(lang)));
        lines.extend(self.terminal_hint.map(|hint| wrap_hanging("", hint)));
        let hint = lang.pick(
            "加 --verbose 看全部检查和数字；加 --report 报告.html 另存可以打印的报告。",
            "Add --verbose for the full report, or --report report.html for one to print.",
        );
        lines.push(wrap_hanging("", hint));
        lines.concat()
    }

    pub(super) fn to_text(&self) -> String {
        let lang = self.lang;
        let [checked, unproved, codes] = self.headings();
        let colon = lang.pick("：", ": ");

        let mut lines = vec![wrap_hanging("", &self.subject), heading(checked)];
        lines.extend(self.list_findings().map(|finding| finding.to_line(lang)));
        if !self.rows.is_empty() {
            lines.push(heading(self.rows_heading));
        }
        lines.push(self.write_text_figures());

        lines.push(heading(unproved));
        lines.extend(
            self.list_limits()
                .map(|[term, text]| wrap_hanging("  · ", &format!("{term}{colon}{text}"))),
        );

        lines.push(heading(codes));
        lines.extend(self.list_codes().map(|code| code.to_text(lang)));
        lines.extend(self.commands.iter().map(|command| format!("  {command}\n")));
        let program = version::label();
        lines.push(lang.select([
            format!("  核对程序：yepiao {program}；北京时间\n"),
            format!("  Checked by yepiao {program}; Beijing time\n"),
        ]));

        let conclusion = format!("{}{}{}", self.headline, lang.pick("。", ". "), self.caveat);
        let is_valid = self.verdict == Verdict::Valid;
        lines.push(format!("\n{}", write_conclusion(&conclusion, is_valid, lang)));
        lines.push(write_warnings(&self.warnings));
        lines.concat()
    }

    /// The largest font size at which everything fits on one page, if there is one.
    fn choose_type_size(&self) -> &'static str {
        let beside_terms = self.list_findings().map(|finding| width(&finding.text));
        let beside_terms = beside_terms.chain(self.list_limits().map(|[_, text]| width(text)));
        let beside_terms = beside_terms.chain(
            self.list_codes().map(|code| width(&code.value).saturating_add(width(code.advice))),
        );
        let labels = self
            .rows
            .iter()
            .map(|row| width(&row.full_label(self.lang)).saturating_add(TERM_COLUMNS));
        let paragraphs = self
            .notes
            .iter()
            .chain(&self.printed_notes)
            .chain(&self.warnings)
            .chain(&self.commands)
            .chain([&self.subject, &self.caveat])
            .map(|text| width(text));
        let widths: Vec<usize> = beside_terms
            .chain(labels)
            .map(|used| used.saturating_add(TERM_COLUMNS))
            .chain(paragraphs)
            .collect();

        let fits = |columns: usize, lines: usize| {
            widths.iter().map(|used| used.div_ceil(columns)).sum::<usize>() <= lines
        };
        let fitting = TYPE_SIZES.into_iter().find(|(_, columns, lines)| fits(*columns, *lines));
        fitting.map_or(MULTI_PAGE_TYPE, |(size, ..)| size)
    }

    fn write_figures(&self) -> String {
        let lang = self.lang;
        let mut html = Vec::new();
        if !self.rows.is_empty() {
            let people = lang.pick("人数", "People");
            let area = lang.pick("面积（㎡）", "Area (m²)");
            html.push(format!("<h2>{}</h2><table class=\"totals\">", self.rows_heading));
            let electorate = escape(&self.electorate);
            html.push(format!(
                "<tr><th>{electorate}</th><th>{people}</th><th>{area}</th><th></th></tr>"
            ));
            for row in &self.rows {
                let label = escape(&row.full_label(lang));
                let [people, area] = row.format_cells();
                let conclusion = row.conclusion;
                html.push(format!(
                    "<tr><td>{label}</td><td>{people}</td><td>{area}</td><td>{conclusion}</td></tr>"
                ));
            }
            html.push("</table>".to_owned());
        }

        html.extend(
            self.notes
                .iter()
                .chain(&self.printed_notes)
                .map(|note| format!("<p><small>{}</small></p>", escape(note))),
        );
        html.concat()
    }

    fn to_html(&self, now: i64) -> String {
        let lang = self.lang;
        let [checked, unproved, codes_heading] = self.headings();
        let status = to_status(self.verdict);
        let findings = write_terms(self.list_findings().map(|Finding { status, name, text }| {
            let colour = choose_colour(*status);
            (format!("<span class=\"{colour}\">{}</span> {name}", sign(*status)), escape(text))
        }));
        let limits =
            write_terms(self.list_limits().map(|[term, text]| (term.to_owned(), text.to_owned())));
        let codes = write_terms(self.list_codes().map(|Code { name, value, advice }| {
            ((*name).to_owned(), format!("<code>{}</code> <small>{advice}</small>", escape(value)))
        }));
        let commands: Vec<String> = self
            .commands
            .iter()
            .map(|command| format!("<p><code>{}</code></p>", escape(command)))
            .collect();

        let title = lang.pick("核验报告", "Verification report");
        let time = format_time(now, lang);
        let program = version::label();
        let command = format!("<code>yepiao verify {}</code>", self.file_name);
        let [who, handling] = lang.select(if self.is_file_private {
            [
                ["有完整档案就能重做", "完整档案不要转发"],
                ["Anybody with the full record can repeat this", "Do not pass on the full record"],
            ]
        } else {
            [
                ["任何人都能重做", "请连同文件提交"],
                ["Anybody can repeat this", "Submit it with the file"],
            ]
        });
        let [time, again, signature, date, imprint, disclaimer] = lang.select([
            [
                format!("<b>{time} 核验</b><br>时间均为北京时间"),
                format!("<b>{who}：</b>在业票的 /verify 页面打开同一个文件，或运行 {command}。"),
                "核验人签名".to_owned(),
                "日期".to_owned(),
                format!("业票 {program}，在核验人的设备上算出"),
                format!("不是公证书或鉴定意见。{handling}"),
            ],
            [
                format!("<b>Checked on {time}</b><br>All times are Beijing time"),
                format!(
                    "<b>{who}:</b> open the same file on Yepiao's /verify page, or run {command}."
                ),
                "Checked by".to_owned(),
                "Date".to_owned(),
                format!("Yepiao {program}, run on the reviewer's own device"),
                format!("Not notarised or an expert opinion. {handling}"),
            ],
        ]);

        let tag = lang.pick("zh-CN", "en");
        let style = include_str!("sheet.css");
        let size = self.choose_type_size();
        let subject = escape(&self.subject);
        let headline = escape(&self.headline);
        let caveat = escape(&self.caveat);
        let period = self.period.as_ref().map_or_default(|period| format!("{period}<br>"));
        let warnings: Vec<String> =
            self.warnings.iter().map(|warning| format!("<li>{}</li>", escape(warning))).collect();
        let warnings = warnings.concat();
        let colour = choose_colour(status);
        let mark = sign(status);
        let figures = self.write_figures();
        let commands = commands.concat();

        format!(
            "<!doctype html>\n<html lang=\"{tag}\"><meta charset=\"utf-8\"><title>{title}</title>\n\
             <style>{style}body {{ font-size: {size}pt; }}</style>\n\
             <header><div><p>{subject}</p><h1>{title}</h1></div><p>{period}{time}</p></header>\n\
             <div class=\"verdict\"><i class=\"{colour}\">{mark}</i><p><strong>{headline}</strong>{caveat}</p></div>\n\
             <ul class=\"warnings\">{warnings}</ul>\n\
             <h2>{checked}</h2>{findings}\n{figures}\n\
             <section class=\"framed\"><h2>{unproved}</h2>{limits}</section>\n\
             <h2>{codes_heading}</h2>{codes}{commands}<p>{again}</p>\n\
             <p class=\"blanks\"><span>{signature}</span><span>{date}</span></p>\n\
             <footer><span>{imprint}</span><span>{disclaimer}</span></footer></html>\n"
        )
    }

    /// Saves the HTML report. Fails if the file already exists.
    pub(super) fn save(&self, path: &Path) -> Result<(), CommandError> {
        let now = i64::try_from(unix_seconds(self.lang)?).unwrap_or_default().saturating_mul(1000);
        NewFile::with_content(path, self.to_html(now).as_bytes(), self.lang)?.finish()
    }
}
