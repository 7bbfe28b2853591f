//! The JSON report on a roll, printed as a single line.

use serde_json::{Value, json};
use yepiao_assembly::roll_import::{Correction, Preview, RowPosition, Waiting};
use yepiao_election::roll::{Finding, Roll, UnitUse, masked_name};

use crate::cli::terminal::json_line;

/// The format description for `yepiao roll check --help`. Like the JSON itself, it is always
/// English.
pub(super) const DESCRIPTION: &str = r#"JSON (--json): one object on one line of stdout. Line numbers match the
spreadsheet, from 1; with several tables, "sheet" and "table" say which.
  units       {residential, shops, parking, storage}: accepted units
  voters, total_area_centi_m2
              for accepted rows, under the rule set; area in 0.01 m2
  with_parking {voters, total_area_centi_m2}: if parking counted
  waiting     [{line, code, column, found, others: [line]}]: rows to review
              code: id_lost_digits id_check_digit id_missing area_missing
              area_not_positive area_implausible unit_twice unit_missing
              owner_placeholder owner_missing owner_deceased
              minor_without_guardian two_owners_unclear column_unknown
              (column_unknown without column: the heading row;
              owner_placeholder in column remark: marked as out of date)
  held        [{line}]: left out because another row of the unit needs review
  skipped     [{line}]: totals, repeated headings and notes
  corrected   [{line, column, from, to, code}]: corrected and accepted
  overlaps    [{voters: [n, n], shared: [name], units: [[unit], [unit]]}]:
              voters with overlapping ownership. They count as two until
              a decision is recorded. If more than ten voters
              share an owner, each is paired only with the next
  findings    [{finding, ...}]: other things to review
  layouts     [{sheet, heading_line, columns: [{letter, heading, field}]}]
  notes       [{code, check, zh, en}]: what was assumed or left out;
              check: the roll may be wrong and needs review
  causes      [{code, column, word, rows}]: waiting rows, grouped by cause
  assumed     fields that no column provides
  unused      decisions (by position) that had no effect
A file that cannot be used gives {"error": text} and exit 2.
Decisions (--decisions): [{"line": n, "action": "fix", "column": field,
"text": text} | {"line": n, "action": "leave_out"} | {"line": n, "action":
"confirm", "code": code}]; "table": n for a further table, from 0."#;

pub(super) fn unusable(error: &str) -> String {
    json_line(&json!({ "error": error }))
}

pub(super) fn report(preview: &Preview, roll: &Roll) -> String {
    let count = |purpose| roll.units().iter().filter(|unit| unit.purpose == purpose).count();
    let total = roll.total();
    let parking = roll.totals().with_parking;
    let place = |at: &RowPosition| with_position(preview, *at, json!({}));

    let waiting =
        preview.waiting.iter().map(|Waiting { at, code, column, found, others, .. }| {
            let others: Vec<_> = others.iter().map(|other| other.line).collect();
            let fields =
                json!({ "code": code, "column": column, "found": found, "others": others });
            with_position(preview, *at, fields)
        });
    let corrected =
        preview.corrected.iter().map(|Correction { at, column, from, to, code, .. }| {
            let fields = json!({ "column": column, "from": from, "to": to, "code": code });
            with_position(preview, *at, fields)
        });
    let causes = preview.causes().into_iter();
    let causes = causes.map(|cause| {
        json!({
            "code": cause.code,
            "column": cause.column,
            "word": cause.word,
            "rows": cause.rows.len()
        })
    });

    let report = json!({
        "units": {
            "residential": count(UnitUse::Residential),
            "shops": count(UnitUse::Shop),
            "parking": count(UnitUse::Parking),
            "storage": count(UnitUse::Storage),
        },
        "voters": total.people,
        "total_area_centi_m2": total.area,
        "with_parking": { "voters": parking.people, "total_area_centi_m2": parking.area },
        "waiting": waiting.collect::<Vec<_>>(),
        "held": preview.held.iter().map(place).collect::<Vec<_>>(),
        "skipped": preview.skipped.iter().map(place).collect::<Vec<_>>(),
        "corrected": corrected.collect::<Vec<_>>(),
        "overlaps": roll.findings().iter().filter_map(
            |finding| overlap(roll, finding)
        ).collect::<Vec<_>>(),
        "findings": roll.findings().iter().filter_map(other_finding).collect::<Vec<_>>(),
        "layouts": preview.layouts,
        "notes": preview.notes(),
        "causes": causes.collect::<Vec<_>>(),
        "assumed": preview.assumed,
        "unused": preview.unused,
    });
    json_line(&report)
}

/// Adds the line to an object, and the worksheet if the file has more than one.
fn with_position(preview: &Preview, at: RowPosition, mut fields: Value) -> Value {
    if let Value::Object(object) = &mut fields {
        object.insert("line".into(), json!(at.line));
        if preview.layouts.len() > 1 {
            let sheet = preview.layouts.get(at.table).map(|layout| &layout.sheet);
            object.extend([("table".into(), json!(at.table)), ("sheet".into(), json!(sheet))]);
        }
    }
    fields
}

fn overlap(roll: &Roll, finding: &Finding) -> Option<Value> {
    let Finding::PartialOverlap { voters, shared } = finding else { return None };
    let units = voters.map(|number| super::human::units_of(roll, number));
    let shared: Vec<String> = shared.iter().map(|name| masked_name(name, None)).collect();
    Some(json!({ "voters": voters, "shared": shared, "units": units }))
}

/// Serialises a finding other than an overlap, with names masked.
fn other_finding(finding: &Finding) -> Option<Value> {
    if matches!(finding, Finding::PartialOverlap { .. }) {
        return None;
    }

    let mut value = serde_json::to_value(finding).ok()?;
    let object = value.as_object_mut()?;
    for key in ["name", "names"] {
        match object.get_mut(key) {
            Some(Value::String(name)) => *name = masked_name(name, None),
            Some(Value::Array(names)) => {
                for name in names {
                    *name = json!(masked_name(name.as_str().unwrap_or_default(), None));
                }
            }
            _ => {}
        }
    }
    Some(value)
}
