//! Finds the tables of a file that hold a roll. Every other table with content is named in a note.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::assign::assign_fields;
use super::meaning::{Meaning, Who};
use super::parking::flag_parking;
use super::standing::mark_rows;
use super::tables::{Table, find_tables, has_figures};
use super::{Column, Layout, Lines, Mapping, Role, guess};
use crate::pasted::is_private;
use crate::roll_import::field::Field;
use crate::roll_import::notes::Note;
use crate::roll_import::sheet::{
    BROKEN, Book, Bound, Cell, ImportRefusal, Line, MAX_TABLES, Sheet,
};
use crate::roll_import::value::width::tight;
use crate::roll_import::value::word;

/// Finds the tables that hold a roll, and their columns.
pub fn recognise(book: &Book, mapping: &Mapping) -> Result<Vec<Layout>, ImportRefusal> {
    let mut all = Vec::new();
    for (position, sheet) in book.sheets.iter().enumerate() {
        let tables = find_tables(sheet, mapping, MAX_TABLES.saturating_add(1));
        if all.len().saturating_add(tables.len()) > MAX_TABLES {
            return Err(ImportRefusal::TooLarge(Bound::Parts));
        }
        all.extend(tables.into_iter().map(|table| build_layout(position, sheet, table, mapping)));
    }

    let (headed, bare): (Vec<Layout>, Vec<Layout>) =
        all.into_iter().partition(|layout| layout.heading_line.is_some());
    let (mut rolls, mut unread): (Vec<Layout>, Vec<Layout>) =
        headed.into_iter().partition(|layout| is_roll(book, layout));
    if !rolls.iter().all(lists_non_owners) {
        unread.extend(rolls.extract_if(.., |layout| lists_non_owners(layout)));
    }

    // Stored decisions name a table by its position. So the first table of each sheet comes first,
    // and further ones follow.
    let mut last = None;
    let (mut layouts, further): (Vec<Layout>, Vec<Layout>) =
        rolls.into_iter().partition(|own| last.replace(own.position) != Some(own.position));
    layouts.extend(further);
    layouts.extend(link_tables(book, &mut unread, mapping));

    let headed = layouts.len();
    for layout in bare {
        let models = layouts.get(..headed).unwrap_or_default();
        match borrow_headings(book, &layout, models, mapping) {
            Some(borrowed) => layouts.push(borrowed),
            // If there is a roll with headings, avoid mistaking a statistics sheet for another
            // roll.
            None if is_roll(book, &layout) && (headed == 0 || layout.has(Field::IdNumber)) => {
                layouts.push(layout);
            }
            None => unread.push(layout),
        }
    }

    // Beside a table with owners, one without them is more likely a price list or a summary.
    if layouts.is_empty() {
        let has_only_flats = |layout: &mut Layout| {
            layout.heading_line.is_some() && !layout.has(Field::Name) && lists_flats(book, layout)
        };
        layouts.extend(unread.extract_if(.., has_only_flats));
        if let Some(first) = layouts.first_mut() {
            first.notes.push(Note::names_absent());
        }
    }

    for layout in &mut layouts {
        layout.notes.extend(describe_columns(book, layout));
    }
    let notes = unread
        .iter()
        .filter_map(|layout| describe_unread(book, layout))
        .chain(book.sheets.iter().flat_map(describe_faults));
    layouts.first_mut().ok_or(ImportRefusal::NoColumns)?.notes.extend(notes);
    Ok(layouts)
}

fn build_layout(position: usize, sheet: &Sheet, table: Table, mapping: &Mapping) -> Layout {
    let Table { heading_line, mut columns, lines, section } = table;
    let (roles, notes) = assign_fields(&mut columns, lines.of(sheet), mapping);
    let mut by_field: BTreeMap<(Field, Role), Vec<usize>> = BTreeMap::new();
    for (index, (column, role)) in columns.iter().zip(roles).enumerate() {
        if let Some(field) = column.field {
            by_field.entry((field, role)).or_default().push(index);
        }
    }

    let name = sheet.name.clone();
    let marks = BTreeMap::new();
    let mut layout = Layout {
        sheet: name,
        heading_line,
        columns,
        position,
        lines,
        by_field,
        section,
        notes,
        marks,
    };

    // 车位号, 商铺号, 车位面积.
    let [room, area] =
        [Field::Room, Field::Area].map(|field| word::purpose_of_title(layout.heading_of(field)));
    layout.section.purpose = room.or(layout.section.purpose).or(area);

    let lines = layout.lines.clone();
    flag_parking(&mut layout, lines.of(sheet), mapping);
    mark_rows(&mut layout, sheet, lines.of(sheet));
    layout
}

/// A sheet of tenants or relatives can have all the columns of a roll.
fn lists_non_owners(layout: &Layout) -> bool {
    ["租户", "租客", "承租", "家庭成员", "流动人口"].iter().any(|word| layout.sheet.contains(word))
        && !layout.sheet.contains("业主")
        && !matches!(Who::named(layout.heading_of(Field::Name)), Some(Who::Holder | Who::Owner))
}

/// Rebuilds a layout with different columns and lines.
fn rebuild_layout(
    book: &Book,
    layout: &Layout,
    columns: Vec<Column>,
    lines: Lines,
    mapping: &Mapping,
) -> Option<Layout> {
    let columns = columns.into_iter().map(|column| Column { field: None, ..column }).collect();
    let table = Table {
        heading_line: layout.heading_line,
        columns,
        lines,
        section: layout.section.clone(),
    };
    Some(build_layout(layout.position, book.sheets.get(layout.position)?, table, mapping))
        .filter(|new| is_roll(book, new))
}

fn is_roll(book: &Book, layout: &Layout) -> bool {
    layout.has(Field::Name) && lists_flats(book, layout)
}

fn lists_flats(book: &Book, layout: &Layout) -> bool {
    let has_villas = || {
        let is_villa = |index| {
            layout.has(Field::IdNumber)
                || guess::share(layout.lines(book), index, |text, _| word::is_villa(text)) >= 60
        };
        layout.of(Field::Building).any(is_villa)
    };
    layout.has(Field::Area)
        && (layout.has(Field::Room) || layout.has(Field::Address) || has_villas())
}

/// Reuses another table's headings for a table that has none, if its content matches.
fn borrow_headings(
    book: &Book,
    layout: &Layout,
    models: &[Layout],
    mapping: &Mapping,
) -> Option<Layout> {
    let lines = layout.lines(book);
    let fits = |model: &&Layout| {
        [Field::Area, Field::Name, Field::IdNumber]
            .into_iter()
            .all(|field| model.of(field).take(1).all(|index| guess::fits(lines, index, field)))
    };
    let model = models.iter().find(fits).filter(|_| lines.iter().any(has_figures))?;

    let mut columns = layout.columns.clone();
    for (column, model) in columns.iter_mut().zip(&model.columns) {
        column.heading.clone_from(&model.heading);
    }
    let mut borrowed = rebuild_layout(book, layout, columns, layout.lines.clone(), mapping)?;
    borrowed.notes.push(Note::headings_borrowed(&layout.sheet, &model.sheet));
    Some(borrowed)
}

/// Joins unit tables to a separate owner table, as exported by property management systems. Joined
/// tables are removed from `unread`.
fn link_tables(book: &Book, unread: &mut Vec<Layout>, mapping: &Mapping) -> Vec<Layout> {
    let key = |layout: &Layout| {
        layout.columns.iter().position(|column| Meaning::of(&column.heading) == Meaning::Key)
    };
    let owners = unread
        .iter()
        .filter(|own| own.has(Field::Name) && !own.has(Field::Area))
        .find_map(|own| Some((own.clone(), key(own)?)));
    let Some((owners, owners_key)) = owners else { return Vec::new() };

    let text = |line: &Line, index| {
        line.cell(index).map(|cell| tight(&cell.text)).filter(|text| !text.is_empty())
    };
    // A key shared by two owners matches neither, so the unit is flagged as having no owner.
    let mut by_key: BTreeMap<String, Option<&Line>> = BTreeMap::new();
    for line in owners.lines(book) {
        if let Some(key) = text(line, owners_key) {
            by_key.entry(key).and_modify(|known| *known = None).or_insert(Some(line));
        }
    }

    let is_personal = |column: &Column| {
        matches!(
            column.field,
            Some(
                Field::Name
                    | Field::IdKind
                    | Field::IdNumber
                    | Field::Phone
                    | Field::Guardian
                    | Field::Remark
            )
        )
    };
    let personal = owners.columns.iter().enumerate().filter(|(_, column)| is_personal(column));
    let added: Vec<(usize, &Column)> = personal.take(8).collect();

    let join = |units: &Layout| {
        let units_key = key(units).filter(|_| !units.has(Field::Name))?;
        let lines = units.lines(book).iter().map(|line| {
            let mut joined = line.clone();
            if let Some(owner) = text(line, units_key).and_then(|key| *by_key.get(&key)?) {
                joined.cells.resize(units.columns.len(), Cell::default());
                joined.cells.extend(
                    added.iter().map(|(index, _)| owner.cell(*index).cloned().unwrap_or_default()),
                );
            }
            joined
        });

        let added = added.iter().map(|(_, own)| Column {
            letter: format!("{}!{}", owners.sheet, own.letter),
            ..(*own).clone()
        });
        let columns = units.columns.iter().cloned().chain(added).collect();
        let lines = Lines::Copied(Arc::new(lines.collect()));
        let mut joined = rebuild_layout(book, units, columns, lines, mapping)?;
        let key_heading = &units.columns.get(units_key)?.heading;
        joined.notes.push(Note::sheets_linked(&units.sheet, &owners.sheet, key_heading));
        Some(joined)
    };

    let mut linked = Vec::new();
    unread.retain(|units| join(units).map(|joined| linked.push(joined)).is_none());
    unread.retain(|own| linked.is_empty() || *own != owners);
    linked
}

fn describe_columns(book: &Book, layout: &Layout) -> Vec<Note> {
    let names = |field, least| {
        let own =
            layout.columns.iter().enumerate().filter(|(_, column)| column.field == Some(field));
        let filled =
            own.filter(|(index, _)| guess::texts(layout.lines(book), *index).next().is_some());
        Some(filled.map(|(_, column)| column.name()).collect::<Vec<_>>())
            .filter(|names| names.len() >= least)
    };

    let notes = [
        names(Field::Area, 2).as_deref().map(Note::areas_added),
        names(Field::Name, 2).as_deref().map(Note::co_owner_columns),
        names(Field::Room, 2).as_deref().map(Note::floor_in_room),
        names(Field::Ignored, 1).as_deref().map(Note::columns_unused),
    ];
    notes.into_iter().flatten().collect()
}

fn describe_unread(book: &Book, layout: &Layout) -> Option<Note> {
    let lines = layout.lines(book);
    let has_rows = lines.iter().any(has_figures) || layout.heading_line.is_some();
    // Do not report the titles above a table as a skipped table.
    let is_sheet = book.sheets.get(layout.position)?.lines.len() == lines.len();
    let note =
        Note::table_unread(&layout.sheet, lines.first()?.number, lines.last()?.number, has_rows);
    (has_rows || is_sheet).then_some(note)
}

fn describe_faults(sheet: &Sheet) -> impl Iterator<Item = Note> {
    let mut broken =
        sheet.lines.iter().filter(|line| line.cells.iter().any(|cell| cell.text.contains(BROKEN)));
    let private = sheet.lines.iter().filter(|line| {
        line.cells.iter().any(|cell| !cell.text.is_ascii() && cell.text.contains(is_private))
    });
    let private: Vec<u32> = private.map(|line| line.number).collect();

    let notes = [
        (!private.is_empty()).then(|| Note::characters_private(&sheet.name, &private)),
        sheet.unread.hidden.then(|| Note::sheet_hidden(&sheet.name)),
        sheet.unread.first_hidden_text.map(Note::text_hidden),
        sheet.unread.has_objects.then(Note::objects_unread),
        sheet.unread.has_hidden_rows.then(Note::rows_hidden),
        (sheet.unread.formulas > 0)
            .then(|| Note::formulas_unread(&sheet.name, sheet.unread.formulas)),
        broken
            .next()
            .map(|first| Note::characters_broken(first.number, broken.count().saturating_add(1))),
    ];
    notes.into_iter().flatten()
}
