//! The text report on a roll: what was read, which rows need review and why, what was corrected,
//! and the conclusion.

use std::collections::BTreeMap;

use yepiao_assembly::roll_import::{
    Correction, Field, Note, Preview, Repair, RowCode, RowPosition, Topic, Waiting, discreet_name,
};
use yepiao_election::roll::{Finding, Roll, UnitUse};
use yepiao_election::weight::SquareMetres;

use crate::cli::prelude::*;
use crate::cli::terminal::wrap_hanging;
use crate::cli::text::{repaired, waits};

/// The number of examples shown for each kind of correction. The JSON report has all of them.
const EXAMPLES: usize = 5;
/// Cells are truncated to this many characters.
const MAX_CELL_CHARS: usize = 60;

pub(super) fn report(path: &Path, preview: &Preview, roll: &Roll, lang: Language) -> String {
    let page = Page { preview, roll, lang };
    let mut text = page.render_summary(path);
    text.push_str(&page.render_rows_to_review());
    text.push_str(&page.render_corrections());
    text.push_str(&page.render_skipped_rows());
    text.push_str(&page.render_findings());
    text.push_str(&page.render_notes());
    text.push_str(&page.render_conclusion());
    text
}

/// Lists a voter's flats in the form `3-2-501`.
pub(super) fn units_of(roll: &Roll, number: u32) -> Vec<String> {
    let position = roll.voters().binary_search_by_key(&number, |voter| voter.number).ok();
    let voter = position.and_then(|at| roll.voters().get(at));
    let units =
        voter.into_iter().flat_map(|voter| &voter.units).filter_map(|unit| roll.units().get(*unit));
    units.map(|unit| unit.address.to_string()).collect()
}

fn explain_review_reason(code: RowCode, topic: Option<Topic>, lang: Language) -> &'static str {
    match topic {
        Some(Topic::Outdated) => lang.pick(
            "文件标着这一行已经不算数（注销、过户、迁出等）；请填现在的业主，是旧记录的就删去",
            "the row is marked as out of date (cancelled, sold, moved out); enter the current \
             owner, or delete the row",
        ),
        Some(Topic::OddPlace) => lang.pick(
            "这不像一套房的房号；请用 --map 说明哪一列是楼栋、房号或坐落",
            "this does not look like a flat number; use --map to specify the building, room or \
             address column",
        ),
        Some(Topic::OneNumber) => lang.pick(
            "几位业主只有一个证件号码；请按姓名的顺序写号码，用顿号分开，没有的写“无”",
            "several owners share one ID number; list the numbers in the same order as the \
             names, with 无 for any that are missing",
        ),
        None if code == RowCode::OwnerMissing => lang.pick(
            "没有权利人姓名；请补填，或者加上 --without-names，记作业主不详",
            "the owner's name is missing; add it, or use --without-names to accept unknown owners",
        ),
        Some(Topic::NumberTwice | Topic::NameComma | Topic::NameLines | Topic::NamePicture)
        | None => waits(code, lang),
    }
}

struct Page<'p> {
    preview: &'p Preview,
    roll: &'p Roll,
    lang: Language,
}

impl Page<'_> {
    fn render_summary(&self, path: &Path) -> String {
        let lang = self.lang;
        let mut text = wrap_hanging(lang.pick("文件：", "File: "), &shown(path));
        for layout in &self.preview.layouts {
            let sheet = if layout.sheet.is_empty() {
                String::new()
            } else {
                format!("“{}” ", printable(&layout.sheet, MAX_CELL_CHARS))
            };
            let line = match layout.heading_line {
                Some(line) => {
                    lang.select([format!("列名在第 {line} 行"), format!("headings on line {line}")])
                }
                None => lang
                    .pick(
                        "没有列名，按内容认定",
                        "no headings; columns detected from their content",
                    )
                    .to_owned(),
            };
            text.push_str(&wrap_hanging(lang.pick("名册：", "Roll: "), &format!("{sheet}{line}")));

            let columns =
                layout.columns.iter().filter(|column| column.field != Some(Field::Ignored));
            let columns: Vec<String> = columns
                .map(|column| {
                    let field = column.field.map_or(lang.pick("？", "?"), |field| {
                        lang.select([field.title(), field.key()])
                    });
                    format!("{}={field}", column.letter)
                })
                .collect();
            text.push_str(&wrap_hanging(lang.pick("各列：", "Columns: "), &columns.join(" ")));
        }

        let count =
            |purpose| self.roll.units().iter().filter(|unit| unit.purpose == purpose).count();
        let [homes, shops, parking, storage] =
            [UnitUse::Residential, UnitUse::Shop, UnitUse::Parking, UnitUse::Storage].map(count);
        let total = self.roll.total();
        let area = SquareMetres(total.area);
        let people = total.people;
        let accepted = lang.select([
            format!(
                "住宅 {homes} 套，商铺 {shops} 间，车位 {parking} 个，储藏 {storage} 间；表决权人 {people} 人，面积 {area} 平方米"
            ),
            format!(
                "{homes} homes, {shops} shops, {parking} parking spaces, {storage} storage rooms; {people} voters, {area} m2"
            ),
        ]);
        text.push_str(&wrap_hanging(lang.pick("可用：", "In: "), &accepted));
        text
    }

    fn format_position(&self, at: RowPosition) -> String {
        let sheet = self.preview.layouts.get(at.table).filter(|_| self.preview.layouts.len() > 1);
        let sheet = sheet
            .map_or_default(|layout| format!("“{}” ", printable(&layout.sheet, MAX_CELL_CHARS)));
        self.lang.select([format!("{sheet}第 {} 行", at.line), format!("{sheet}line {}", at.line)])
    }

    /// Lists the rows that need review, grouped by reason so that similar ones can be fixed
    /// together.
    fn render_rows_to_review(&self) -> String {
        let mut by_code: BTreeMap<(RowCode, Option<Topic>), Vec<&Waiting>> = BTreeMap::new();
        for wait in &self.preview.waiting {
            by_code.entry((wait.code, self.preview.topic(wait))).or_default().push(wait);
        }

        let causes = self.preview.causes();
        let causes = causes
            .iter()
            .filter(|cause| !cause.word.is_empty() && cause.code != RowCode::OwnerPlaceholder);
        let causes: BTreeMap<_, _> = causes
            .map(|cause| ((cause.code, cause.column, cause.word.as_str()), &cause.rows))
            .collect();

        let mut text = String::new();
        for ((code, topic), waiting) in by_code {
            let reason = explain_review_reason(code, topic, self.lang);
            text.push_str(&format!("\n{}", wrap_hanging("● ", reason)));
            for wait in waiting {
                // Rows with the same value need the same decision, so only the first is listed.
                let cause = causes.get(&(code, wait.column, wait.found.trim()));
                if cause.is_some_and(|rows| rows.first() != Some(&wait.at)) {
                    continue;
                }

                let mut line = self.format_position(wait.at);
                if !wait.found.trim().is_empty() {
                    let found = printable(&wait.found, MAX_CELL_CHARS);
                    line = format!("{line}{}{found}", self.lang.pick("：", ": "));
                }
                if let Some(count) = cause.map(|rows| rows.len()).filter(|count| *count > 1) {
                    line.push_str(
                        &self
                            .lang
                            .select([format!("（共 {count} 行）"), format!(" ({count} rows)")]),
                    );
                }
                let others: Vec<String> =
                    wait.others.iter().take(EXAMPLES).map(|at| self.format_position(*at)).collect();
                if !others.is_empty() {
                    line = format!("{line}{}", self.lang.pick("，另见", ", see also "));
                    line.push_str(&others.join("、"));
                }
                text.push_str(&wrap_hanging("    ", &line));
            }
        }

        if !self.preview.held.is_empty() {
            let what = self.lang.pick(
                "同一套房的另一行在等，这些行也先不算",
                "skipped for now, because another row for the same unit needs review",
            );
            text.push_str(&format!("\n{}", wrap_hanging("● ", what)));
            for at in &self.preview.held {
                text.push_str(&wrap_hanging("    ", &self.format_position(*at)));
            }
        }
        text
    }

    fn render_skipped_rows(&self) -> String {
        let Some(first) = self.preview.skipped.first() else { return String::new() };
        let count = self.preview.skipped.len();
        let first = self.format_position(*first);
        let what = self.lang.select([
            format!("小计、表头、说明等 {count} 行没有当作房屋（最先是{first}）"),
            format!("skipped {count} lines of totals, headings or notes (the first is {first})"),
        ]);
        format!("\n{}", wrap_hanging("", &what))
    }

    fn render_corrections(&self) -> String {
        let mut by_code: BTreeMap<Repair, Vec<&Correction>> = BTreeMap::new();
        for correction in &self.preview.corrected {
            by_code.entry(correction.code).or_default().push(correction);
        }

        let mut text = String::new();
        if !by_code.is_empty() {
            text.push_str(
                self.lang.pick("\n已更正（有把握的）：\n", "\nCorrected automatically:\n"),
            );
        }
        for (code, corrections) in by_code {
            let what = repaired(code, self.lang);
            text.push_str(&wrap_hanging("  ", &format!("{what}：{}", corrections.len())));
            for correction in corrections.iter().take(EXAMPLES) {
                let from = printable(&correction.from, MAX_CELL_CHARS);
                let to = printable(&correction.to, MAX_CELL_CHARS);
                let place = self.format_position(correction.at);
                let colon = self.lang.pick("：", ": ");
                text.push_str(&wrap_hanging("    ", &format!("{place}{colon}“{from}” → “{to}”")));
            }
        }
        text
    }

    fn describe_finding(&self, finding: &Finding) -> Option<Text<String>> {
        let list_units = |voter| units_of(self.roll, voter).join("、");
        Some(match finding {
            Finding::PartialOverlap { voters, shared } => {
                let names: Vec<String> = shared.iter().map(|name| discreet_name(name)).collect();
                let names = names.join("、");
                let [first, second] = voters.map(list_units);
                [
                    format!(
                        "{first} 与 {second} 的权利人部分相同（{names}）：仍算两人，请记录决定"
                    ),
                    format!(
                        "{first} and {second} share some owners ({names}) but count as \
                         two voters; please record a decision"
                    ),
                ]
            }
            Finding::SeveralDevelopers { .. } => [
                "标为未售的房屋有几个建设单位：请核对".to_owned(),
                "the unsold units list more than one developer; please check".to_owned(),
            ],
            Finding::RepresentativesDiffer { voter, .. } => {
                let units = list_units(*voter);
                [
                    format!("{units} 写了几位表决代表：只能有一位"),
                    format!("{units} list several representatives, but only one is allowed"),
                ]
            }
            Finding::RepresentativeMissing { voter } => {
                let units = list_units(*voter);
                [
                    format!("{units} 由几人共有，没有写表决代表"),
                    format!("{units} has several owners and no representative"),
                ]
            }
            // These are already confirmed or carry no vote, so only the JSON report lists them.
            Finding::Unidentified { .. } | Finding::OnlyUncountedUnits { .. } => return None,
        })
    }

    fn render_findings(&self) -> String {
        let mut lines = Vec::new();
        for finding in self.roll.findings() {
            lines.extend(self.describe_finding(finding).map(|line| self.lang.select(line)));
        }

        let mut text = String::new();
        if !lines.is_empty() {
            text.push_str(self.lang.pick("\n请留意：\n", "\nPlease check:\n"));
        }
        for line in lines {
            text.push_str(&wrap_hanging("  ", &printable(&line, 400)));
        }
        text
    }

    fn render_notes(&self) -> String {
        let line = |note: &Note| {
            let text = printable(self.lang.select([&note.zh, &note.en]), 600);
            wrap_hanging(if note.check { "! " } else { "  " }, &text)
        };
        let lines: String = self.preview.notes().into_iter().map(line).collect();
        if lines.is_empty() {
            lines
        } else {
            format!("\n{}\n{lines}", self.lang.pick("文件是这样读的：", "How the file was read:"))
        }
    }

    fn render_conclusion(&self) -> String {
        let rows: std::collections::BTreeSet<RowPosition> =
            self.preview.waiting.iter().map(|wait| wait.at).collect();
        let waiting = rows.len();
        let corrected = self.preview.corrected.len();
        let checks = self.preview.notes().iter().any(|note| note.check);

        let sentence = match waiting {
            0 if checks => self.lang.select([
                format!("读到的行都可以用，但请先核对上面标“!”的；更正了 {corrected} 处。"),
                format!(
                    "The rows that were read can be imported, but check the items marked “!”; \
                     {corrected} corrections."
                ),
            ]),
            0 => self.lang.select([
                format!("每一行都可以用；更正了 {corrected} 处。"),
                format!("Every row can be imported; {corrected} corrections."),
            ]),
            _ => self.lang.select([
                format!("有 {waiting} 行要人来处理，处理前不算在内；更正了 {corrected} 处。"),
                format!(
                    "{waiting} rows need review and are not counted yet; {corrected} corrections."
                ),
            ]),
        };
        format!("\n{}", wrap_hanging("", &sentence))
    }
}
