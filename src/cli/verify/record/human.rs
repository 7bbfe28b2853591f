//! The full text report on a record.

use yepiao_election::audit::{Report, Status};
use yepiao_election::disclosure::Level;
use yepiao_election::language::Language;
use yepiao_election::record::files::CERTIFICATE;
use yepiao_election::record::{
    ContinuedLog, Edition, RecordCheck, RecordCheckResult, RecordComparison, RecordReport, Side,
};

use super::kept::{Agreement, OTHER_POLL, describe_matching_checkpoint};
use super::outcome::{ShownItem, ShownResult};
use super::{Checked, Given, ballots, disclosure, edition, remarks};
use crate::cli::terminal::{pad, printable, shown, wrap_hanging};
use crate::cli::text::{
    Chinese as _, RECORD_LIMITS, is_failure, meaning, name, record_check, record_conclusion,
    record_meaning, record_stage, state_word,
};
use crate::cli::verify::figures::Figure;
use crate::cli::verify::human::{
    BAD, Page, TEXT, check, heading, identify_election, paint, write_answers, write_check,
    write_conclusion, write_findings, write_limits, write_summary,
};
use crate::cli::verify::sheet::{Finding, group_digits, write_warnings};

/// Answers wider than this many columns are wrapped.
const ANSWER_COLUMNS: usize = 30;
/// The maximum length of a printed URL.
pub(super) const MAX_URL_CHARS: usize = 400;

/// The whole report.
pub(super) fn report(given: &Given<'_>, checked: &Checked, lang: Language) -> String {
    let report = &checked.record.report;
    let page = RecordPage { lang, report, checked };
    let mut text = page.render_summary(given);
    text.extend(edition::describe_restriction(checked, lang).map(|line| wrap_hanging("", line)));
    if report.is_damaged() {
        text.push_str(&page.render_damage());
        text.push_str(&page.render_conclusion());
        return text;
    }

    text.push_str(&page.render_checks());
    text.extend(list_given(checked, lang).iter().map(|finding| finding.to_line(lang)));
    // Commands are not wrapped, so that they can be copied.
    text.extend(checked.beside.list_commands().iter().map(|command| format!("  {command}\n")));

    text.push_str(&page.render_turnout());
    text.extend(checked.result().map(|result| page.render_outcome(&result)));
    for level in [Level::Note, Level::Fact] {
        let lines = disclosure::list_at_level(checked, lang, level);
        text.extend(lines.iter().map(|line| wrap_hanging("  · ", line)));
    }
    text.push_str(&page.render_remarks());
    let limits =
        lang.pick("只凭这一份档案，还不能证明：", "What this record alone does not prove:");
    text.push_str(&heading(limits));
    text.push_str(&write_limits(&RECORD_LIMITS, lang));

    let warnings = disclosure::list_at_level(checked, lang, Level::Warning);
    if !warnings.is_empty() {
        text.push_str(&heading(lang.pick("请注意", "Please note")));
        text.push_str(&write_warnings(&warnings));
    }
    text.push_str(&page.render_conclusion());
    text
}

struct RecordPage<'r> {
    lang: Language,
    report: &'r RecordReport,
    checked: &'r Checked,
}

impl RecordPage<'_> {
    fn render_summary(&self, given: &Given<'_>) -> String {
        let lang = self.lang;
        let mut facts = Vec::new();
        if let Some(name) = edition::name(&self.checked.record, lang) {
            facts.push((["档案种类", "Edition"], name.to_owned()));
        }
        facts.extend(identify_election(&self.report.archives.people));
        if let Some(rules) = &self.report.remarks.rules {
            let name = printable(&rules.name, TEXT);
            let rules = [format!("{name}（{}）", rules.id), format!("{name} ({})", rules.id)];
            facts.push((["规则", "Rules"], lang.select(rules)));
        }
        facts.push((["进度", "Stage"], record_stage(self.report.stage, lang).to_owned()));
        if let Some(digest) = self.report.digests.get(CERTIFICATE) {
            facts.push((["结果校验码", "Result code"], group_digits(*digest)));
        }

        write_summary(&shown(given.path), given.older.map(shown).as_deref(), facts, lang)
    }

    fn render_checks(&self) -> String {
        let lang = self.lang;
        let mut text = heading(self.lang.pick("逐项检查", "Checks"));
        for result in &self.report.checks {
            let meaning = record_meaning(result.check, self.report.edition, lang);
            let name = record_check(result.check, self.report.edition, lang);
            text.push_str(&write_check(result.status, name, meaning, lang));
            text.push_str(&self.render_findings(result));
        }
        for (side, archive) in
            [Side::People, Side::Area].into_iter().zip(self.report.archives.iter())
        {
            text.push_str(&self.render_archive(side, archive));
        }
        text
    }

    /// Describes a damaged file. The other checks are omitted, because their failures would wrongly
    /// suggest tampering.
    fn render_damage(&self) -> String {
        let lang = self.lang;
        let mut text = heading(self.lang.pick("文件可能损坏", "The file may be damaged"));
        text.extend(
            self.report.of(RecordCheck::Container).map(|result| self.render_findings(result)),
        );
        let rest = lang.pick(
            "文件完好，其他检查和结果才说明问题，所以这里不列出；加 --json 可以看到全部。",
            "The other checks and the result are omitted because they are meaningless for a \
             damaged file. Use --json to see them.",
        );
        text.push_str(&wrap_hanging("  ", rest));
        text.push('\n');
        text
    }

    fn render_findings(&self, result: &RecordCheckResult) -> String {
        let lang = self.lang;
        let mut lines = Vec::new();
        for finding in &result.findings {
            let fault = printable(&finding.fault.say(lang), TEXT);
            let colon = if finding.file.is_empty() { "" } else { lang.pick("：", ": ") };
            lines.push(format!("{}{colon}{fault}", finding.file));
        }
        write_findings(&lines, result.failures, lang)
    }

    /// Formats an archive's summary line and any errors found in it.
    fn render_archive(&self, side: Side, archive: &Report) -> String {
        let lang = self.lang;
        let title = match side {
            Side::People => lang.pick("人数档案", "By people"),
            Side::Area => lang.pick("面积档案", "By area"),
        };
        let passed = archive.checks.iter().filter(|result| result.status == Status::Passed).count();
        let file = side.file();
        let status = if archive.is_valid() { Status::Passed } else { Status::Failed };
        let summary = match (lang, archive.is_valid()) {
            (Language::Chinese, true) => format!("{file} 自身的 {passed} 项检查都通过"),
            (Language::Chinese, false) => format!("{file} 自身的检查没有都通过："),
            (Language::English, true) => format!("all {passed} checks on {file} passed"),
            (Language::English, false) => format!("some checks on {file} failed:"),
        };

        let mut text = check(lang, status, title, &summary);
        let page = Page { lang, report: archive };
        for result in archive.checks.iter().filter(|result| is_failure(result.status)) {
            let required = lang.pick("：要求", ": required: ");
            let line =
                format!("{}{required}{}", name(result.check, lang), meaning(result.check, lang));
            text.push_str(&wrap_hanging("  ✗ ", &line));
            text.push_str(&page.findings(result));
        }
        text
    }

    /// The warning printed above the figures of an invalid record.
    fn render_warning(&self) -> String {
        if self.report.is_valid() {
            return String::new();
        }
        let text = self.lang.pick(
            "  （档案有问题，以下数字不能采信）\n",
            "  (The record is not valid: do not rely on these numbers.)\n",
        );
        paint(BAD, text)
    }

    /// The eligible voters, those who took part, and each channel.
    fn list_turnout(&self) -> Option<[Figure; 5]> {
        match self.checked.figures {
            Edition::Full => self.report.participation.map(|exact| {
                [exact.entitled, exact.took_part, exact.electronic, exact.assisted, exact.paper]
                    .map(Figure::from)
            }),
            Edition::Public => self.report.public_participation.map(|public| {
                let [electronic, assisted, paper] =
                    [public.electronic, public.assisted, public.paper].map(Figure::from);
                [public.entitled.into(), public.took_part.into(), electronic, assisted, paper]
            }),
        }
    }

    fn render_turnout(&self) -> String {
        let lang = self.lang;
        let mut text = heading(self.lang.pick("参加情况", "Turnout"));
        text.push_str(&self.render_warning());
        let labels = [
            lang.pick("有权投票", "eligible"),
            lang.pick("参加表决", "took part"),
            lang.pick("　网上", "  online"),
            lang.pick("　协助", "  assisted"),
            lang.pick("　纸质", "  on paper"),
        ];
        for (label, figure) in labels.into_iter().zip(self.list_turnout().into_iter().flatten()) {
            text.push_str(&format!("  {}  {}\n", pad(label, 12), format_figure(figure, lang)));
        }

        let log = self.report.log;
        let line = lang.select([
            format!(
                "公开记录 {} 条：收到选票 {} 张，计入 {} 张；纸质选票 {} 人。",
                log.leaves, log.ballots, log.counting, log.papers
            ),
            format!(
                "The log has {} entries: {} ballots, of which {} count; {} paper ballots.",
                log.leaves, log.ballots, log.counting, log.papers
            ),
        ]);
        text.push_str(&wrap_hanging("  ", &line));
        text.push_str(&ballots::decisions(self.report, lang));

        if !self.report.cosigned.is_empty() {
            let names: Vec<String> =
                self.report.cosigned.iter().map(|name| printable(name, TEXT)).collect();
            let names = names.join(lang.pick("、", ", "));
            let line = lang.select([
                format!("防改码另有见证人签名：{names}。"),
                format!("Its checkpoint is cosigned by {names}."),
            ]);
            text.push_str(&wrap_hanging("  ", &line));
        }
        text
    }

    fn render_outcome(&self, result: &ShownResult<'_>) -> String {
        let mut text = if self.checked.record.has_official_platform {
            heading(self.lang.pick("纸质选票的计票结果", "Result of the paper ballots"))
        } else {
            heading(self.lang.pick("结果", "Result"))
        };
        text.push_str(&self.render_warning());
        for (position, item) in result.items.iter().enumerate() {
            let number = position.saturating_add(1);
            text.push_str(&self.render_item(number, item, result.annulled.contains(&position)));
            if result.attested.contains(&position) {
                text.push_str(&wrap_hanging("    · ", self.lang.select(edition::ATTESTED)));
            }
        }
        text
    }

    fn render_item(&self, number: usize, item: &ShownItem<'_>, is_annulled: bool) -> String {
        let lang = self.lang;
        let head = lang.select([format!("  第 {number} 项  "), format!("  Item {number}: ")]);
        let mut text = wrap_hanging(&head, &printable(item.title, TEXT));

        let mut rows: Vec<(String, Figure)> =
            item.options.iter().map(|(name, both)| (item.name_answer(name, lang), *both)).collect();
        let others = [
            (lang.pick("（空白票）", "(blank)"), item.blank),
            (lang.pick("（无效票）", "(invalid)"), item.invalid),
        ];
        rows.extend(
            others
                .into_iter()
                .filter(|(_, both)| both.people > 0)
                .map(|(name, both)| (name.to_owned(), both)),
        );

        let people = rows.iter().map(|(_, both)| both.people.to_string().len()).max().unwrap_or(0);
        let area_widths =
            rows.iter().filter_map(|(_, both)| Some(both.format_area()?.chars().count()));
        let area = area_widths.max().unwrap_or(0);

        let format_row = |(name, both): (String, Figure)| {
            let owners = lang.pick("人", "people");
            let metres = lang.pick("㎡", "m²");
            let square = both.format_area().map_or_default(|it| format!("  {it:>area$} {metres}"));
            (name, format!("{:>people$} {owners}{square}", both.people))
        };
        let rows: Vec<_> = rows.into_iter().map(format_row).collect();
        text.push_str(&write_answers(&rows, ANSWER_COLUMNS));

        if is_annulled {
            text.push_str(&wrap_hanging("    → ", lang.pick("已撤销。", "Annulled.")));
            return text;
        }

        for sentence in item.sentences {
            let description = lang.select([&sentence.zh, &sentence.en]);
            text.push_str(&wrap_hanging("    → ", &printable(description, TEXT)));
        }
        text
    }

    /// The second tally and the notes on the result.
    fn render_remarks(&self) -> String {
        let mut text = String::new();
        if let Some(result) = self.checked.result()
            && self.report.remarks.has_second_tally
        {
            text.push_str(&heading(
                self.lang.pick("另计，不是结果", "Second tally, not the result"),
            ));
            text.push_str(&self.render_warning());
            text.push_str(&remarks::second(result.entitled.less(result.took_part), self.lang));
        }

        let description = remarks::remarks(self.checked, self.lang);
        if !description.is_empty() {
            text.push_str(&heading(self.lang.pick("其他说明", "Notes")));
            text.push_str(&description);
        }
        text
    }

    fn render_conclusion(&self) -> String {
        let Self { lang, checked, .. } = *self;
        let conclusion = write_conclusion(&conclude(checked, lang), checked.holds(), lang);
        // The URL is not wrapped, so that it can be copied.
        let address = checked.later_entries_url().filter(|_| checked.has_newer_checkpoint());
        let address = address.map_or_default(|address| printable(&address, MAX_URL_CHARS) + "\n");
        format!("\n{conclusion}{address}")
    }
}

/// The findings for the additional files, such as receipts and checkpoints.
pub(super) fn list_given(checked: &Checked, lang: Language) -> Vec<Finding> {
    let status = |holds| if holds { Status::Passed } else { Status::Failed };
    let mut findings = Vec::new();
    if let Some(against) = checked.against {
        let holds = matches!(against, RecordComparison::Continues { .. });
        let found = describe_comparison(against, lang);
        findings.push(Finding::new(status(holds), lang.pick("旧文件比对", "Older copy"), &found));
    }

    if let Some(kept) = &checked.checkpoint {
        let found = match &kept.outcome {
            Ok(checkpoint) => describe_matching_checkpoint(checkpoint, lang),
            Err(fault) if checked.has_newer_checkpoint() => {
                let advice = lang.pick(
                    "，要有后来的公开记录才能比对",
                    "; the later entries are needed for comparison",
                );
                fault.say(lang) + advice
            }
            Err(_) if kept.agreement == Agreement::OtherPoll => {
                lang.pick("是另一次表决的防改码", "belongs to another poll").to_owned()
            }
            Err(fault) => match &kept.lost {
                Some(loss) => ballots::describe_lost_checkpoint(loss, lang),
                None => printable(&fault.say(lang), TEXT),
            },
        };
        let status = kept.agreement.status();
        findings.push(Finding::new(status, lang.pick("留存的防改码", "Your checkpoint"), &found));
    }

    if let Some(outcome) = &checked.later {
        let found = match outcome {
            Ok(continued) => describe_later_entries(continued, lang),
            Err(fault) => printable(&fault.say(lang), TEXT),
        };
        let label = lang.pick("后来的记录", "Later entries");
        findings.push(Finding::new(status(outcome.is_ok()), label, &found));
    }

    for (number, kept) in (1_usize..).zip(&checked.receipts) {
        let found = match (&kept.outcome, &kept.lost) {
            (Ok(receipt), _) => ballots::found(&checked.record, receipt.leaf.index, lang),
            (Err(_), Some((loss, receipt))) => ballots::lost(&checked.record, loss, receipt, lang),
            (Err(fault), None) => printable(&fault.say(lang), TEXT),
        };
        let found = if checked.receipts.len() > 1 { format!("({number}) {found}") } else { found };
        findings.push(Finding::new(kept.agreement.status(), lang.pick("回执", "Receipt"), &found));
    }

    findings.extend(checked.beside.list_findings(lang));
    findings
}

/// The conclusion in a sentence or two.
pub(super) fn conclude(checked: &Checked, lang: Language) -> String {
    let report = &checked.record.report;
    if !report.is_valid() {
        return record_conclusion(report, lang);
    }

    let sentence = match checked.agreement() {
        Agreement::Confirmed | Agreement::Superseded => {
            return match disclosure::find_reservation(checked) {
                Some([zh, en]) => lang.select([format!("{zh}。"), format!("{en}.")]),
                None if checked.has_attested_items() => {
                    let [zh, en] = edition::ATTESTED;
                    lang.select([format!("各项检查都通过。{zh}"), format!("This record is valid. {en}")])
                }
                None => {
                    let mut sentences = vec![record_conclusion(report, lang)];
                    sentences.extend(edition::describe_area_check(&checked.record, lang).map(str::to_owned));
                    sentences.join(lang.pick("", " "))
                }
            };
        }
        Agreement::OtherPoll => lang.select(OTHER_POLL),
        Agreement::Newer => {
        lang.pick(
            "这份档案自身的检查都通过。您的防改码是档案做好以后签的，\
             还没有比对：请下载后来的公开记录，加 --later 再查一次；下载不到，请提出异议。",
            "The record's own checks passed. Your checkpoint is newer than the record and has \
             not been compared yet. Download the later entries and check again with --later. If \
             they are unavailable, raise an objection.",
        )
    }
Agreement::Lost => {
        lang.pick(
            "这份档案自身的检查都通过。您留存的内容不在其中，系统自称是恢复备份时丢的，这个说法无法证实：请留好它；后来没有再投的，请提出异议。",
            "The record's own checks passed. Your receipt or checkpoint is missing from it. The \
             service blames a restore from a backup, which cannot be confirmed. Keep your copy, \
             and object unless you voted again.",
        )
    }
Agreement::Contradicted => {
        // The usual "valid" conclusion would contradict the mismatch.
        lang.pick(
            "这份档案自身的检查都通过，但与您另外给的材料对不上：两者至少有一份是假的，请保留两份，提出异议。",
            "The record's own checks passed, but it contradicts what you saved, so one of them \
             is not genuine. Keep both and raise an objection.",
        )
    }
    };
    sentence.to_owned()
}

fn format_figure(figure: Figure, lang: Language) -> String {
    let people = match (lang, figure.people) {
        (Language::Chinese, people) => format!("{people} 人"),
        (Language::English, 1) => "1 person".to_owned(),
        (Language::English, people) => format!("{people} people"),
    };
    match figure.format_area() {
        Some(area) => lang.select([format!("{people}，{area} ㎡"), format!("{people}, {area} m²")]),
        None => people,
    }
}

/// Summarises the later log entries in one sentence.
fn describe_later_entries(continued: &ContinuedLog, lang: Language) -> String {
    let later = continued.later;
    match continued.state.map(|state| state_word(state, lang)) {
        Some(state) => lang.select([
            format!("接在档案后面，多 {later} 条；表决后来到了“{state}”"),
            format!("{later} more entries continue the log; the poll's latest state is: {state}"),
        ]),
        None => lang.select([
            format!("接在档案后面，多 {later} 条"),
            format!("{later} more entries continue the log"),
        ]),
    }
}

/// Describes the comparison with an older copy in one sentence.
fn describe_comparison(against: RecordComparison, lang: Language) -> String {
    match against {
        RecordComparison::Continues { leaves, same: true } => lang.select([
            format!("公开记录完全相同，共 {leaves} 条"),
            format!("the logs are the same: {leaves} entries"),
        ]),
        RecordComparison::Continues { leaves, same: false } => lang.select([
            format!("旧文件的 {leaves} 条记录都原样在开头"),
            format!("all {leaves} of its entries are here, unchanged"),
        ]),
        RecordComparison::OtherPoll => {
            lang.pick("旧文件是另一次表决的档案", "the older copy is from another poll").to_owned()
        }
        RecordComparison::Differs { index } => lang.select([
            format!(
                "公开记录第 {index} 条起不同：其中一份损坏了，或者被改过；请都重新下载，再比一次"
            ),
            format!(
                "the logs differ from entry {index} on: one is damaged or was changed; download \
                 both again and retry"
            ),
        ]),
        RecordComparison::Shorter { leaves } => lang.select([
            format!("这份的公开记录只有 {leaves} 条，旧文件还有更多：有的被删掉，或两份给反了"),
            format!(
                "this log ends after {leaves} entries, but the older one is longer: entries were \
                 removed, or the files were swapped"
            ),
        ]),
        RecordComparison::Withdrawn => lang
            .pick(
                "旧文件里保管人交来的内容、结果或对结果的说明，新文件里没有了",
                "the older copy has trustee data, a result or a disclosure that is missing here",
            )
            .to_owned(),
        RecordComparison::OtherStatement => lang
            .pick(
                "保管人在旧文件里签的是另一个合计：有人签了两次",
                "the older copy has a different signed statement, so someone signed twice",
            )
            .to_owned(),
    }
}
