//! Reads the visitor's spreadsheet without asking her any questions. The importer's doubts are
//! confirmed where it allows that, and the other rows are left out and listed.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use serde_json::{Value, json};
use yepiao_assembly::roll_import::{
    self, Action, Book, Decision, Field, ImportRefusal, ImportedHolder, Mapping, Preview, RowCode,
    RowPosition, Waiting, describe_missing_columns, typed,
};
use yepiao_election::language::{Language, Text};
use yepiao_election::roll::{Counting, DeveloperHolding, HolderRow, IdentityKind, UnitUse};
use yepiao_flows::Refusal;

use super::roll::{Owner, Roll, one_per_household};
use super::setup::RIVAL_COUNT;
use crate::cli::demo::host::EARLY_START_MS;
use crate::cli::demo::script::stage::day;
use crate::cli::text::waits;

const COUNTING: Counting = Counting { parking_as_area: false };
/// The visitor and her rivals.
const MIN_OWNERS: usize = RIVAL_COUNT + 1;

const HELD: Text = ["同一套房的另一行有问题", "another row for this flat has a problem"];

/// A spreadsheet that the tour can use.
pub(super) struct Upload {
    pub(super) roll: Roll,
    flats: usize,
    /// In 0.01 m².
    area: u64,
    left_out: Vec<LeftOut>,
}

#[derive(Serialize)]
struct LeftOut {
    /// The worksheet's name, if the roll has several tables.
    sheet: Option<String>,
    line: u32,
    zh: &'static str,
    en: &'static str,
}

impl Upload {
    /// The body of `GET /api/tour/roll`.
    pub(super) fn describe(&self) -> Value {
        json!({
            "flats": self.flats,
            "area_centi_m2": self.area,
            "owners": self.roll.owners,
            "left_out": self.left_out,
        })
    }
}

pub(super) fn read(file: &[u8]) -> Result<Upload, Text<String>> {
    let book = roll_import::read(file).map_err(|refusal| explain(refusal, None))?;
    let (preview, doubts) = settle(&book).map_err(|refusal| explain(refusal, Some(&book)))?;
    let left_out = list_left_out(&preview);

    let owners: Vec<Owner> = preview
        .taken
        .iter()
        .filter(|holder| can_stand(holder, &doubts))
        .map(|holder| Owner { unit: holder.row.address.clone(), name: holder.row.name.clone() })
        .collect();
    let households = one_per_household(&owners).count();
    if households < MIN_OWNERS {
        return Err(explain_too_few(households, left_out.first()));
    }
    if preview.build_roll().is_err() {
        return Err(Refusal::RollContradicts.describe().text);
    }

    let rows = || preview.taken.iter().map(|holder| &holder.row);
    let areas: BTreeMap<String, u64> = rows()
        .filter(|row| COUNTING.counts(row.purpose))
        .map(|row| (row.address.to_string(), row.area))
        .collect();

    Ok(Upload {
        roll: Roll { csv: write_csv(rows()), owners },
        flats: areas.len(),
        area: areas.values().fold(0, |sum, area| sum.saturating_add(*area)),
        left_out,
    })
}

fn explain(refusal: ImportRefusal, book: Option<&Book>) -> Text<String> {
    book.filter(|_| refusal == ImportRefusal::NoColumns)
        .and_then(describe_missing_columns)
        .unwrap_or_else(|| Refusal::RollFile(refusal).describe().text)
}

fn explain_too_few(households: usize, example: Option<&LeftOut>) -> Text<String> {
    let [zh, en] = example.map_or_else(Default::default, |LeftOut { line, zh, en, .. }| {
        [
            format!("有的行没法用，比如第 {line} 行：{zh}。"),
            format!(" Row {line} was left out: {en}."),
        ]
    });

    [
        format!("试办选举至少要 {MIN_OWNERS} 户成年业主，文件里只找到 {households} 户。{zh}"),
        format!(
            "The tour needs at least {MIN_OWNERS} flats with different adult owners, but found \
             {households}.{en}"
        ),
    ]
}

/// Answers every question that has a harmless answer. Also returns the questions that were asked.
fn settle(book: &Book) -> Result<(Preview, BTreeSet<(RowPosition, RowCode)>), ImportRefusal> {
    let today = day(EARLY_START_MS);
    let mut asked = BTreeSet::new();
    let mut decisions = Vec::new();
    let mapping = Mapping::default();
    let estate = roll_import::Estate::default();

    // An answer can raise a new question. The loop ends because each is answered only once.
    loop {
        let preview = roll_import::preview(book, &mapping, &decisions, COUNTING, today, &estate)?;

        let answers: Vec<Decision> = preview
            .waiting
            .iter()
            .filter(|waiting| asked.insert((waiting.at, waiting.code)))
            .filter_map(|waiting| Some(Decision { at: waiting.at, action: answer(waiting)? }))
            .collect();
        if answers.is_empty() {
            return Ok((preview, asked));
        }
        decisions.extend(answers);
    }
}

fn answer(&Waiting { code, column, .. }: &Waiting) -> Option<Action> {
    // The tour can do without an ID number that is damaged or has no clear owner.
    if column == Some(Field::IdNumber) && code != RowCode::IdMissing {
        return Some(Action::Fix { column: Field::IdNumber, text: String::new() });
    }

    // Confirming these would make the tour vote for somebody who is unknown or has died.
    let has_no_voter = matches!(code, RowCode::OwnerPlaceholder | RowCode::OwnerDeceased);
    (code.may_be_confirmed() && !has_no_voter).then_some(Action::Confirm { code })
}

fn list_left_out(preview: &Preview) -> Vec<LeftOut> {
    let mut reasons: BTreeMap<RowPosition, Text> =
        preview.held.iter().map(|at| (*at, HELD)).collect();
    for waiting in preview.waiting.iter().rev() {
        let reason = [Language::Chinese, Language::English].map(|lang| waits(waiting.code, lang));
        reasons.insert(waiting.at, reason);
    }

    let to_row = |(at, [zh, en]): (RowPosition, Text)| {
        let layout = preview.layouts.get(at.table).filter(|_| preview.layouts.len() > 1);
        LeftOut { sheet: layout.map(|layout| layout.sheet.clone()), line: at.line, zh, en }
    };
    reasons.into_iter().map(to_row).collect()
}

/// Whether the holder is an adult with a flat or a shop.
fn can_stand(holder: &ImportedHolder, doubts: &BTreeSet<(RowPosition, RowCode)>) -> bool {
    let row = &holder.row;
    let is_adult =
        row.guardian.is_none() && !doubts.contains(&(holder.at, RowCode::MinorWithoutGuardian));
    let kind = row.identity.as_ref().map(|identity| identity.kind);
    let is_person = kind != Some(IdentityKind::Organisation) && !typed::is_organisation(&row.name);

    matches!(row.purpose, UnitUse::Residential | UnitUse::Shop)
        && row.developer.is_none()
        && is_person
        && is_adult
}

/// Writes the rows without phone numbers. ID numbers stay, because they join one owner's flats.
fn write_csv<'r>(rows: impl Iterator<Item = &'r HolderRow>) -> String {
    let headings = "楼栋,单元,房号,用途,专有面积,权利人姓名,证件号码,建设单位持有,监护人";

    std::iter::once(headings.to_owned()).chain(rows.map(write_row)).collect::<Vec<_>>().join("\n")
}

fn write_row(row: &HolderRow) -> String {
    let purpose = match row.purpose {
        UnitUse::Residential => "住宅",
        UnitUse::Shop => "商铺",
        UnitUse::Parking => "车位",
        UnitUse::Storage => "储藏",
    };
    let developer = match row.developer {
        Some(DeveloperHolding::Unsold) => "未售",
        Some(DeveloperHolding::Undelivered) => "未交付",
        None => "",
    };
    let area = format!("{}.{:02}", row.area.div_euclid(100), row.area.rem_euclid(100));
    // A passport number would not be recognised without its type.
    let id_number = row
        .identity
        .as_ref()
        .filter(|identity| typed::number(&identity.number).as_ref() == Some(identity))
        .map_or("", |identity| &identity.number);

    let cells = [
        &row.address.building,
        &row.address.stair,
        &row.address.room,
        purpose,
        &area,
        &row.name,
        id_number,
        developer,
        row.guardian.as_deref().unwrap_or_default(),
    ];
    cells.map(|cell| format!("\"{}\"", cell.replace('"', "\"\""))).join(",")
}
