//! Splits a sheet into tables, which may be stacked or side by side.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;

use super::headings::{SUBSTRING_RANK, field_of, heading};
use super::meaning::{AreaKind, Meaning, Who};
use super::{Column, Lines, Mapping, letter};
use crate::roll_import::field::Field;
use crate::roll_import::section::Section;
use crate::roll_import::sheet::{Line, Sheet};
use crate::roll_import::value::width::plain;

/// The number of lines searched for headings that only a manual column mapping identifies.
const HEADING_SEARCH_LINES: usize = 40;
/// How many lines above a table's headings can be its title.
const TITLES: usize = 4;

/// Lines under the same headings. The fields of the columns are not known yet.
#[derive(Clone)]
pub(super) struct Table {
    pub(super) heading_line: Option<u32>,
    pub(super) columns: Vec<Column>,
    pub(super) lines: Lines,
    /// The defaults derived from the sheet name and titles.
    pub(super) section: Section,
}

/// One or two lines of headings.
struct Header {
    lines: Range<usize>,
    headings: Vec<String>,
}

/// Finds a sheet's tables from top to bottom, stopping after `limit` headers. Lines before the
/// first header form a table without headings.
pub(super) fn find_tables(sheet: &Sheet, mapping: &Mapping, limit: usize) -> Vec<Table> {
    let heads = find_headers(&sheet.lines, mapping, limit);
    let mut ends = heads.iter().map(|head| head.lines.start).chain([sheet.lines.len()]);
    let section = Section::of_sheet(&sheet.name);
    let table = |range: Range<usize>, headings: &[String], heading_line| {
        let table_lines = sheet.lines.get(range.clone()).unwrap_or_default();
        let widest = table_lines.iter().map(|line| line.cells.len()).max();
        let column = |index| Column {
            letter: letter(index),
            heading: headings.get(index).cloned().unwrap_or_default(),
            field: None,
        };
        let columns = (0..widest.unwrap_or(0).max(headings.len())).map(column).collect();
        Table { heading_line, columns, lines: Lines::Range(range), section: section.clone() }
    };

    let headless = ends.next().filter(|end| *end > 0).map(|end| table(0..end, &[], None));
    let mut tables: Vec<Table> = headless.into_iter().collect();
    for (head, end) in heads.iter().zip(ends) {
        let number = sheet.lines.get(head.lines.end.saturating_sub(1)).map(|line| line.number);
        let whole = table(head.lines.end..end, &head.headings, number);
        let above = sheet
            .lines
            .get(head.lines.start.saturating_sub(TITLES)..head.lines.start)
            .unwrap_or_default();
        let titles = above.rsplit(has_figures).next().unwrap_or_default();

        let blocks = find_blocks(&whole.columns);
        for block in &blocks {
            let mut table =
                if blocks.len() == 1 { whole.clone() } else { whole.block(sheet, block) };
            for title in titles {
                table.section.apply_title(
                    Section::of_line(&extract_columns(title, block)).unwrap_or_default(),
                );
            }
            tables.push(table);
        }
    }
    tables
}

impl Table {
    fn block(&self, sheet: &Sheet, block: &[usize]) -> Self {
        let lines = self.lines.of(sheet).iter().map(|line| extract_columns(line, block)).collect();
        let columns = block.iter().filter_map(|index| self.columns.get(*index)).cloned().collect();
        Self { columns, lines: Lines::Copied(Arc::new(lines)), ..self.clone() }
    }
}

/// Extracts these columns from a line. A title on its own line applies to every block.
fn extract_columns(line: &Line, block: &[usize]) -> Line {
    let mut filled = line.cells.iter().filter(|cell| !cell.is_blank());
    let cells = match (filled.next(), filled.next()) {
        (Some(title), None) if Section::of_line(line).is_some() => vec![title.clone()],
        _ => block.iter().map_while(|index| line.cell(*index).cloned()).collect(),
    };
    Line { number: line.number, cells }
}

/// Groups the columns of side-by-side tables. Building and stairwell columns at the far left also
/// apply to tables without their own.
fn find_blocks(columns: &[Column]) -> Vec<Vec<usize>> {
    let meanings: Vec<Meaning> =
        columns.iter().map(|column| Meaning::of(&column.heading)).collect();
    let has = |range: Range<usize>, fields: &[Field]| {
        let in_range = meanings.get(range).unwrap_or_default();
        in_range.iter().filter_map(|own| own.field()).any(|field| fields.contains(&field))
    };
    let rooms = [Field::Room, Field::Address];
    let unit: &[Field] = if has(0..columns.len(), &rooms) { &rooms } else { &[Field::Stair] };
    let has_flats = |range: Range<usize>| has(range.clone(), unit) && has(range, &[Field::Area]);
    let is_list = |range: Range<usize>| has_flats(range.clone()) && has(range, &[Field::Name]);
    let is_wide = |own: &Meaning| {
        matches!(
            own,
            Meaning::Part | Meaning::Floor | Meaning::Field(Field::Building | Field::Stair, _)
        )
    };

    let mut blocks = Vec::new();
    let mut start = 0;
    for (index, (column, own)) in columns.iter().zip(&meanings).enumerate() {
        let again = !column.heading.is_empty()
            && columns.get(start).is_some_and(|first| first.heading == column.heading);
        let begins =
            again || is_wide(own) || matches!(own, Meaning::Field(Field::Room | Field::Address, _));
        // Without names, only a repeated heading tells a second table from a flat's parking space.
        let is_split = if has(0..columns.len(), &[Field::Name]) {
            is_list(start..index) && is_list(index..columns.len())
        } else {
            let earlier = columns.get(start..index).unwrap_or_default();
            earlier.iter().any(|other| other.heading == column.heading)
                && has_flats(start..index)
                && has_flats(index..columns.len())
        };
        if begins && is_split {
            blocks.push(start..index);
            start = index;
        }
    }
    blocks.push(start..columns.len());

    let first = blocks.first().map_or(0, |block| block.end);
    let with_shared = |block: Range<usize>| {
        let own = meanings.get(block.clone()).unwrap_or_default();
        let goes_on = own.iter().all(|own| {
            *own == Meaning::Unknown || meanings.iter().take(first).any(|left| left == own)
        });
        let before = meanings.iter().enumerate().take(first);
        let left = before.filter(|(_, left)| goes_on && is_wide(left) && !own.contains(left));
        left.map(|(index, _)| index).chain(block).collect()
    };
    blocks.into_iter().map(with_shared).collect()
}

/// Finds each table's header. A header repeated on every page does not start a new table.
fn find_headers(lines: &[Line], mapping: &Mapping, limit: usize) -> Vec<Header> {
    let mut heads: Vec<Header> = Vec::new();
    let mut next = 0;
    for index in 0..lines.len() {
        if index >= next
            && heads.len() < limit
            && let Some(head) = header_at(lines, index, mapping)
        {
            next = head.lines.end;
            if heads.last().is_none_or(|last| last.headings != head.headings) {
                heads.push(head);
            }
        }
    }

    if heads.is_empty() {
        let is_explained = |line: &&Line| {
            let cells = line.cells.iter().enumerate().filter(|(_, cell)| !cell.is_blank());
            let known = cells.filter(|(index, cell)| {
                mapping.0.contains_key(&letter(*index)) || Meaning::of(&cell.text).field().is_some()
            });
            !mapping.0.is_empty() && known.count() >= 3
        };

        let top = lines.iter().take(HEADING_SEARCH_LINES).take_while(|line| !has_figures(line));
        let found =
            top.enumerate().find(|(_, line)| is_explained(line) || has_only_flat_and_area(line));
        heads.extend(found.map(|(index, line)| Header {
            lines: index..index.saturating_add(1),
            headings: single_line_headings(line),
        }));
    }
    heads
}

/// Whether a line heads the shortest possible list. Two headings are too few to start a table in a
/// sheet that has others.
fn has_only_flat_and_area(line: &Line) -> bool {
    let filled = line.cells.iter().filter(|cell| !cell.is_blank());
    let fields: Vec<Option<Field>> = filled
        .map(|cell| Meaning::of(&cell.text))
        .filter(|meaning| *meaning != Meaning::Irrelevant)
        .map(Meaning::field)
        .collect();
    matches!(fields.as_slice(), [Some(Field::Room | Field::Address), Some(Field::Area)])
}

/// Parses a one-line or two-line header starting at this line.
fn header_at(lines: &[Line], index: usize, mapping: &Mapping) -> Option<Header> {
    let line = lines.get(index).filter(|line| can_be_headings(line))?;
    let head = |count, headings| Header { lines: index..index.saturating_add(count), headings };
    let upper = single_line_headings(line);
    let own_score = score_headings(&upper, mapping);

    let is_title = upper.iter().any(|text| text.contains(':'))
        || Section::of_line(line).is_some_and(|title| !title.building.is_empty());
    if let Some(below) =
        lines.get(index.saturating_add(1)).filter(|below| !is_title && can_be_headings(below))
    {
        let lower = single_line_headings(below);
        let both = two_line_headings(line, below);
        let is_row = lower.iter().any(|text| text.parse::<u32>().is_ok());
        let both_score = score_headings(&both, mapping);
        if !is_row && both_score > own_score && both_score >= score_headings(&lower, mapping) {
            return Some(head(2, both));
        }
    }

    (own_score > 0).then(|| head(1, upper))
}

/// A cheap filter that rules out most data rows before any keyword lookup.
fn can_be_headings(line: &Line) -> bool {
    !has_figures(line) && line.cells.iter().filter(|cell| !cell.is_blank()).count() >= 2
}

/// Whether a line has a cell like a room, an area, a phone or an ID number. Years and months can be
/// headings.
pub(super) fn has_figures(line: &Line) -> bool {
    line.cells.iter().any(|cell| {
        let text = cell.text.trim();
        let is_year = text.starts_with("20") && (4..=10).contains(&text.len());
        text.len() >= 3
            && text.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'.' | b'X'))
            && !is_year
    })
}

fn single_line_headings(line: &Line) -> Vec<String> {
    let last_filled = line.cells.iter().rposition(|cell| !cell.is_blank());
    let width = last_filled.map_or(0, |last| last.saturating_add(1));
    line.cells.iter().take(width).map(|cell| plain(&cell.text)).collect()
}

/// Combines a two-line header. An upper heading extends over the blank cells to its right, like
/// `面积` above `套内`, `公摊` and `建筑`.
fn two_line_headings(above: &Line, line: &Line) -> Vec<String> {
    let upper = single_line_headings(above);
    let lower = single_line_headings(line);
    let mut group = "";
    let join = |index| {
        let [upper, lower] =
            [&upper, &lower].map(|texts| texts.get(index).map_or("", String::as_str));
        if lower.is_empty() || upper == lower {
            group = "";
            return upper.to_owned();
        }
        if !upper.is_empty() {
            group = upper;
        }

        let both = format!("{}{lower}", group.trim_end_matches("信息").trim_end_matches("情况"));
        let says_more = match (Meaning::of(lower), Meaning::of(&both)) {
            (Meaning::Person(_, Who::Unnamed | Who::Unclear), Meaning::Person(_, who)) => {
                !matches!(who, Who::Unnamed | Who::Unclear)
            }
            (Meaning::Area(AreaKind::Building), Meaning::Area(_))
                if !group.contains('含')
                    && ["测", "合同", "产权"].iter().any(|word| group.contains(word)) =>
            {
                true
            }
            (Meaning::Area(kind), Meaning::Area(_)) => {
                kind == AreaKind::Unnamed || !lower.contains("面积")
            }
            (Meaning::Field(Field::Use, _), Meaning::Person(..) | Meaning::Relation)
            | (Meaning::Unknown, _) => true,
            _ => false,
        };
        if says_more { both } else { lower.to_owned() }
    };
    (0..upper.len().max(lower.len())).map(join).collect()
}

/// Counts the recognised headings, or returns 0 if they do not describe units or owners.
fn score_headings(headings: &[String], mapping: &Mapping) -> usize {
    let mut fields = BTreeSet::new();
    let mut understood = 0_usize;
    let mut exact = false;
    let mut has_key = false;

    for text in headings.iter().filter(|text| !text.is_empty()) {
        let mapped = mapping.of_heading(text);
        let meaning = Meaning::of(text);
        // `房号：3-2-501` is a label of a form, and `请填写房号` a hint.
        if mapped.is_none()
            && (text.trim_end_matches(':').contains(':') && !text.contains('(')
                || heading(text).contains('填'))
        {
            continue;
        }

        fields.extend(mapped.or(meaning.field()).filter(|field| *field != Field::Ignored));
        understood =
            understood.saturating_add(usize::from(mapped.is_some() || meaning != Meaning::Unknown));
        exact |= mapped.is_some()
            || field_of(&heading(text)).is_some_and(|(_, rank)| rank < SUBSTRING_RANK);
        has_key |= meaning == Meaning::Key;
    }

    let has = |wanted: &[Field]| wanted.iter().any(|field| fields.contains(field));
    let core = [
        has(&[Field::Room, Field::Address, Field::Building]),
        has(&[Field::Name]),
        has(&[Field::Area, Field::Phone]),
        has_key,
    ];
    let is_list = core.into_iter().filter(|has| *has).count() >= 2
        && fields.len().saturating_add(usize::from(has_key)) >= 3;
    if is_list && exact { understood } else { 0 }
}
