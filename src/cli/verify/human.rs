//! The text report on an archive: basic facts, checks, turnout, totals, limitations and the
//! conclusion.

use anstyle::{AnsiColor, Style};
use yepiao_election::archive::Comparison;
use yepiao_election::audit::{CheckResult, Fault, Finding, Report, Stage, Status, Totals};
use yepiao_election::language::{Language, Text};

use super::against::Against;
use super::totals::{Counted, counted};
use crate::cli::terminal::{pad, printable, width, wrap, wrap_hanging};
use crate::cli::text::{
    Chinese, Limit, conclusion, is_failure, list_archive_limits, meaning, name, sign, stage, word,
};
use crate::cli::version;

pub(super) const GOOD: Style = AnsiColor::Green.on_default().bold();
pub(super) const BAD: Style = AnsiColor::Red.on_default().bold();
pub(super) const HEADING: Style = Style::new().bold();

/// Text from the archive is truncated to this many characters.
pub(super) const TEXT: usize = 1000;
/// Answers wider than this many columns are wrapped.
const ANSWER_COLUMNS: usize = 48;

/// Builds the report. `older` holds the older copy's name and the result of comparing with it.
pub(super) fn report(
    file: &str,
    report: &Report,
    older: Option<(&str, &Against)>,
    lang: Language,
) -> String {
    let page = Page { lang, report };
    let (older, against) = older.unzip();
    let mut facts = identify_election(report);
    facts.push((["进度", "Stage"], stage(report.stage, lang).to_owned()));

    let mut text = write_summary(file, older, facts, lang);
    text.push_str(&page.render_checks(against));
    if report.election.is_some() {
        text.push_str(&page.render_turnout());
    }
    text.push_str(&page.render_totals());
    if report.stage != Stage::Nothing {
        text.push_str(&heading(
            lang.pick("只凭这一份文件，还不能证明：", "What this file alone does not prove:"),
        ));
        let limits = list_archive_limits(against.is_some_and(Against::holds));
        text.push_str(&write_limits(&limits, lang));
    }
    text.push_str(&page.render_conclusion(against));
    text
}

pub(super) fn heading(text: &str) -> String {
    format!("\n{}\n", paint(HEADING, text))
}

/// Names the election of an archive, if it can be read.
pub(super) fn identify_election(report: &Report) -> Vec<(Text, String)> {
    let Some((parameters, fingerprint)) = &report.election else { return Vec::new() };
    vec![
        (["选举", "Election"], printable(&parameters.name, TEXT)),
        (["编号", "Id"], parameters.uuid.clone()),
        (["选举校验码", "Fingerprint"], fingerprint.clone()),
    ]
}

/// The top of a report: the files, these facts and the verifier's version.
pub(super) fn write_summary(
    file: &str,
    older: Option<&str>,
    mut facts: Vec<(Text, String)>,
    lang: Language,
) -> String {
    let head = |label: Text| format!("{}  ", pad(lang.select(label), lang.select([10, 11])));
    facts.push((["核对程序", "Checked by"], format!("yepiao {}", version::label())));

    // Paths are not wrapped, so that they can be copied.
    let mut text = format!("{}{file}\n", head(["文件", "File"]));
    text.extend(older.map(|older| format!("{}{older}\n", head(["旧文件", "Older copy"]))));
    text.extend(facts.iter().map(|(label, fact)| wrap_hanging(&head(*label), fact)));
    text
}

/// Labels a failed check's description as a requirement, or it would read as if it had passed.
pub(super) fn write_check(status: Status, name: &str, meaning: &str, lang: Language) -> String {
    let prefix = if is_failure(status) { lang.pick("要求：", "required: ") } else { "" };
    check(lang, status, name, &format!("{prefix}{meaning}"))
}

/// Lists a check's findings, and says how many of its `failures` are left out.
pub(super) fn write_findings(findings: &[String], failures: u64, lang: Language) -> String {
    let mut text: String = findings.iter().map(|line| wrap_hanging("    · ", line)).collect();

    let shown = u64::try_from(findings.len()).unwrap_or(u64::MAX);
    if let more @ 1.. = failures.saturating_sub(shown) {
        text.push_str(
            &lang.select([format!("    · 还有 {more} 处\n"), format!("    · and {more} more\n")]),
        );
    }
    text
}

/// Lists answers, each with its figures. An answer wider than `max_columns` is wrapped, and has
/// its figures on its last line.
pub(super) fn write_answers(rows: &[(String, String)], max_columns: usize) -> String {
    let widths = rows.iter().map(|(answer, _)| width(answer));
    let columns = widths.filter(|width| *width <= max_columns).max().unwrap_or(0);

    let mut text = String::new();
    for (answer, figures) in rows {
        let mut lines =
            if width(answer) > columns { wrap(answer, max_columns) } else { vec![answer.clone()] };
        let last = lines.pop().unwrap_or_default();
        text.extend(lines.iter().map(|line| format!("    {line}\n")));
        text.push_str(&format!("    {}  {figures}\n", pad(&last, columns)));
    }
    text
}

pub(super) fn write_limits(limits: &[Limit], lang: Language) -> String {
    let write = |(number, limit): (u32, &Limit)| {
        let sentences = [lang.select(limit.what), lang.select(limit.remedy)];
        wrap_hanging(&format!("  {number}. "), &sentences.join(lang.pick("", " ")))
    };
    (1..).zip(limits).map(write).collect()
}

pub(in crate::cli) fn write_conclusion(sentence: &str, is_good: bool, lang: Language) -> String {
    let lines = wrap_hanging(lang.pick("结论：", "Conclusion: "), sentence);
    format!("{}\n", paint(if is_good { GOOD } else { BAD }, lines.trim_end()))
}

/// Renders the sections of a report.
pub(super) struct Page<'r> {
    pub(super) lang: Language,
    pub(super) report: &'r Report,
}

impl Page<'_> {
    fn render_checks(&self, against: Option<&Against>) -> String {
        let lang = self.lang;
        let mut text = heading(self.lang.pick("逐项检查", "Checks"));
        for result in &self.report.checks {
            let meaning = meaning(result.check, lang);
            text.push_str(&write_check(result.status, name(result.check, lang), meaning, lang));
            text.push_str(&self.findings(result));
        }

        if let Some(against) = against {
            let status = if against.holds() { Status::Passed } else { Status::Failed };
            let label = lang.pick("旧文件比对", "Older copy");
            text.push_str(&check(lang, status, label, &against.finding(lang)));
        }
        text
    }

    pub(super) fn findings(&self, result: &CheckResult) -> String {
        let lines: Vec<_> = result.findings.iter().map(|one| self.render_finding(one)).collect();
        write_findings(&lines, result.failures, self.lang)
    }

    fn render_finding(&self, finding: &Finding) -> String {
        let fault = printable(&finding.fault.say(self.lang), TEXT);
        // Archive faults already include their byte offset.
        if matches!(finding.fault, Fault::Archive(_)) {
            return fault;
        }

        let offset = finding.offset;
        match (self.lang, finding.height) {
            (Language::Chinese, Some(height)) => format!("字节 {offset}：记录 {height}：{fault}"),
            (Language::Chinese, None) => format!("字节 {offset}：{fault}"),
            (Language::English, Some(height)) => format!("byte {offset}: event {height}: {fault}"),
            (Language::English, None) => format!("byte {offset}: {fault}"),
        }
    }

    /// The warning printed above the figures of an invalid file.
    fn render_warning(&self) -> String {
        if self.report.is_valid() {
            return String::new();
        }
        let text = self.lang.pick(
            "！不能采信：上面有检查没有通过。",
            "! Do not rely on these numbers: some checks above failed.",
        );
        format!("  {}\n", paint(BAD, text))
    }

    fn render_turnout(&self) -> String {
        let Report { entitled, counted, ballots, .. } = self.report;
        // If every weight is 1, the total weight would only repeat the number of voters.
        let weighted = entitled.0 != entitled.1;
        let line = |label: &str, (voters, weight): (u64, u64)| match (self.lang, weighted) {
            (Language::Chinese, true) => format!("  {label}{voters} 人，合计 {weight} 票\n"),
            (Language::Chinese, false) => format!("  {label}{voters} 人，每人 1 票\n"),
            (Language::English, true) => format!("  {label}{voters} voters, weight {weight}\n"),
            (Language::English, false) => format!("  {label}{voters} voters, 1 vote each\n"),
        };

        let mut text = heading(self.lang.pick("参加情况", "Turnout"));
        text.push_str(&self.render_warning());
        if weighted {
            // An archive does not say whether its poll publishes exact areas.
            let restriction = self.lang.pick(
                "除非公开页已经公布，不得张贴或转发：按面积计的票数就是精确面积，可能推算出个别住户的选择。",
                "Votes weighted by area are exact areas, which can reveal a household's choice. Do \
                 not post or share them unless the poll's public page does.",
            );
            text.push_str(&wrap_hanging("  ", restriction));
        }
        let scope = self.lang.pick(
            "这个文件只有网上投的票，不含纸质选票，所以数字可能比公告上的少。全部票数请用选举档案 record.zip 核对。",
            "This file has only the online ballots, not the paper ones, so its figures may be \
             lower than the posted result. Verify record.zip to count them all.",
        );
        text.push_str(&wrap_hanging("  ", scope));
        text.push_str(&line(self.lang.pick("有权投票  ", "eligible  "), *entitled));
        text.push_str(&line(self.lang.pick("已经计入  ", "counted   "), *counted));
        text.push_str(&self.lang.select([
            format!("  选票      {ballots} 张，重投的只算最后一张\n"),
            format!("  ballots   {ballots}; only each voter's last ballot counts\n"),
        ]));

        if weighted {
            let note = self.lang.pick(
                "按面积计票时，1 票是多少面积由选举规定，文件里没有写（业票的规定：1 票是 0.01 平方米）。",
                "For votes weighted by area, the file does not specify the unit. Yepiao uses \
                 0.01 square metres.",
            );
            text.push_str(&wrap_hanging("  ", note));
        }
        text
    }

    fn render_totals(&self) -> String {
        let lang = self.lang;
        let Some(totals) = &self.report.totals else { return String::new() };
        let mut text = match totals {
            Totals::Published(_) => heading(self.lang.pick("结果", "Result")),
            Totals::Opened(_) => heading(self.lang.pick(
                "结果（还没有公布，由保管人已开出的数据算得）",
                "Result (not published yet; computed from the partial decryptions)",
            )),
        };
        text.push_str(&self.render_warning());

        match counted(self.report) {
            Some(questions) => {
                (1_u32..).zip(&questions).for_each(|(number, counted)| {
                    text.push_str(&self.render_question(number, counted));
                });
            }
            None => text.push_str(lang.pick(
                "  数字与题目对不上，无法列出。\n",
                "  The numbers do not match the questions.\n",
            )),
        }
        text
    }

    fn render_question(&self, number: u32, counted: &Counted<'_>) -> String {
        let lang = self.lang;
        let head = lang.select([format!("  第 {number} 题  "), format!("  Question {number}: ")]);

        let mut rows: Vec<(String, u64)> = counted
            .answers
            .iter()
            .map(|(answer, count)| (printable(answer, TEXT), *count))
            .collect();
        if let Some(blank) = counted.blank {
            // Listed last, as on the ballot. The brackets distinguish it from an answer named
            // "blank".
            rows.push((lang.pick("（空白票）", "(blank)").to_owned(), blank));
        }

        let numbers = rows.iter().map(|(_, count)| count.to_string().len()).max().unwrap_or(0);
        let format_row = |(answer, count)| (answer, format!("{count:>numbers$}"));
        let rows: Vec<_> = rows.into_iter().map(format_row).collect();

        let question = wrap_hanging(&head, &printable(&counted.question.question, TEXT));
        question + &write_answers(&rows, ANSWER_COLUMNS)
    }

    fn render_conclusion(&self, against: Option<&Against>) -> String {
        let lang = self.lang;
        let is_valid = self.report.is_valid();
        let differs = match against.map(|against| against.outcome) {
            None | Some(Comparison::Continues { .. }) => None,
            Some(Comparison::Torn { .. }) => Some(lang.pick(
                "旧文件不完整，没有完成比对。",
                "The older copy is incomplete, so it could not be compared.",
            )),
            Some(Comparison::Differs { .. } | Comparison::Shorter { .. }) => Some(lang.pick(
                "与旧文件比对不上：这份文件不是旧文件原样接写下来的。",
                "This file is not a continuation of the older copy.",
            )),
        };

        let gap = lang.pick("", " ");
        let sentence = match differs {
            None => conclusion(self.report, lang),
            // The usual "valid" conclusion would contradict the failed comparison.
            Some(differs) if is_valid => {
                let passed =
                    lang.pick("这份文件自身的检查都通过。", "The file's own checks passed.");
                format!("{differs}{gap}{passed}")
            }
            Some(differs) => format!("{}{gap}{differs}", conclusion(self.report, lang)),
        };

        format!("\n{}", write_conclusion(&sentence, is_valid && differs.is_none(), lang))
    }
}

/// Formats the result of one check, as in `✓ 通过  选票  每张都…`.
pub(in crate::cli) fn check(lang: Language, status: Status, name: &str, meaning: &str) -> String {
    let (words, names) = lang.select([(8, 10), (9, 15)]);
    let mark = format!("{} {}", sign(status), pad(word(status, lang), words));
    let name = pad(name, names);
    // Add colour after wrapping, so that escape codes do not count towards the width.
    let line = wrap_hanging(&format!("{mark}  {name}  "), meaning);
    line.replacen(&mark, &paint(colour(status), &mark), 1)
}

const fn colour(status: Status) -> Style {
    match status {
        Status::Passed => AnsiColor::Green.on_default(),
        Status::Failed | Status::Impossible => BAD,
        Status::NotReached => Style::new(),
    }
}

pub(super) fn paint(style: Style, text: &str) -> String {
    format!("{style}{text}{style:#}")
}
