//! The JSON report on a roll, printed as a single line.

use serde_json::{Value, json};
use yepiao_assembly::roll_import::{Preview, RowPosition};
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
    let place = |at: RowPosition| position_object(preview, at);

    let waiting: Vec<Value> = preview
        .waiting
        .iter()
        .map(|wait| {
            let mut value = place(wait.at);
            set(&mut value, "code", json!(wait.code));
            set(&mut value, "column", json!(wait.column));
            set(&mut value, "found", json!(wait.found));
            set(&mut value, "others", wait.others.iter().map(|at| json!(at.line)).collect());
            value
        })
        .collect();

    let corrected: Vec<Value> = preview
        .corrected
        .iter()
        .map(|correction| {
            let mut value = place(correction.at);
            set(&mut value, "column", json!(correction.column));
            set(&mut value, "from", json!(correction.from));
            set(&mut value, "to", json!(correction.to));
            set(&mut value, "code", json!(correction.code));
            value
        })
        .collect();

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
        "waiting": waiting,
        "held": preview.held.iter().map(|at| place(*at)).collect::<Vec<_>>(),
        "skipped": preview.skipped.iter().map(|at| place(*at)).collect::<Vec<_>>(),
        "corrected": corrected,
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

/// Returns `{"line": …}`, and includes the worksheet if the file has more than one.
fn position_object(preview: &Preview, at: RowPosition) -> Value {
    let mut value = json!({ "line": at.line });
    if preview.layouts.len() > 1 {
        set(&mut value, "table", json!(at.table));
        set(&mut value, "sheet", json!(preview.layouts.get(at.table).map(|layout| &layout.sheet)));
    }
    value
}

fn set(value: &mut Value, key: &str, content: Value) {
    if let Value::Object(object) = value {
        object.insert(key.to_owned(), content);
    }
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
