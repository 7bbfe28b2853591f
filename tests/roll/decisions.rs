//! Tests manual decisions about rows that need review.

use yepiao::assembly::roll_import::{Action, Decision, Field, Mapping, Preview, RowCode};

use super::world::*;

fn preview_with_decisions(rows: &[Vec<String>], decisions: &[Decision]) -> Preview {
    // Round-trip through JSON, as the service does when it stores decisions.
    let stored: Vec<Decision> =
        serde_json::from_str(&serde_json::to_string(decisions).unwrap()).unwrap();
    assert_eq!(stored, decisions);
    preview_with(csv(HEADINGS, rows).as_bytes(), &Mapping::default(), &stored).unwrap()
}

fn fix(line: u32, column: Field, text: &str) -> Decision {
    Decision { at: at(line), action: Action::Fix { column, text: text.into() } }
}

fn confirm(line: u32, code: RowCode) -> Decision {
    Decision { at: at(line), action: Action::Confirm { code } }
}

fn rows() -> Vec<Vec<String>> {
    vec![
        row("1", "1", "101", "50", "张三", ""),
        row("1", "1", "102", "", "李四", LI),
        row("1", "1", "103", "5000", "王五", WANG),
    ]
}

#[test]
fn fixing_or_excluding_rows_resolves_their_review() {
    let before = preview_with_decisions(&rows(), &[]);
    assert_eq!(
        waiting(&before),
        [(2, RowCode::IdMissing), (3, RowCode::AreaMissing), (4, RowCode::AreaImplausible)]
    );

    let decisions = [
        fix(2, Field::IdNumber, ZHANG),
        fix(3, Field::Area, "60㎡"),
        Decision { at: at(4), action: Action::LeaveOut },
    ];
    let after = preview_with_decisions(&rows(), &decisions);
    assert_eq!(
        (waiting(&after), total(&after), after.unused.clone()),
        (vec![], (2, 11_000), vec![])
    );
    assert_eq!(after.left_out, [at(4)]);
}

#[test]
fn a_manual_fix_is_validated_like_an_imported_row() {
    let after = preview_with_decisions(
        &rows(),
        &[fix(2, Field::IdNumber, "990104194702218135"), confirm(4, RowCode::AreaImplausible)],
    );
    assert_eq!(waiting(&after), [(2, RowCode::IdCheckDigit), (3, RowCode::AreaMissing)]);
    assert_eq!(total(&after), (1, 500_000));

    let confirmed =
        [fix(2, Field::IdNumber, "990104194702218135"), confirm(2, RowCode::IdCheckDigit)];
    let after = preview_with_decisions(&rows()[..1], &confirmed);
    assert_eq!((waiting(&after), total(&after)), (vec![], (1, 5000)));
}

#[test]
fn inapplicable_decisions_are_reported_as_unused() {
    let decisions = [
        confirm(3, RowCode::AreaMissing),
        confirm(2, RowCode::UnitTwice),
        confirm(99, RowCode::IdMissing),
        fix(98, Field::Area, "1"),
    ];
    let after = preview_with_decisions(&rows(), &decisions);
    assert_eq!(waiting(&after).len(), 3);
    assert_eq!(after.unused, [0, 1, 2, 3]);
}

#[test]
fn an_owner_confirmed_without_an_id_is_not_merged_with_a_namesake() {
    let rows = [row("1", "1", "101", "50", "张三", ""), row("1", "1", "102", "60", "张三", ZHANG)];
    let after = preview_with_decisions(&rows, &[confirm(2, RowCode::IdMissing)]);
    assert_eq!((waiting(&after), total(&after)), (vec![], (2, 11_000)));
}

#[test]
fn co_owners_may_be_confirmed() {
    let rows = [row("1", "1", "101", "50", "张三", ZHANG), row("1", "1", "101", "50", "李四", LI)];
    assert_eq!(waiting(&preview_with_decisions(&rows, &[])).len(), 2);

    let after = preview_with_decisions(&rows, &[confirm(3, RowCode::UnitTwice)]);
    assert_eq!((waiting(&after), total(&after)), (vec![], (1, 5000)));

    let after = preview_with_decisions(&rows, &[Decision { at: at(2), action: Action::LeaveOut }]);
    assert_eq!(after.taken[0].row.name, "李四");
}

#[test]
fn deceased_owners_and_placeholder_names_can_be_confirmed() {
    let rows =
        [row("1", "1", "101", "50", "张三（已故）", ZHANG), row("1", "1", "102", "50", "业主", LI)];
    let after = preview_with_decisions(
        &rows,
        &[confirm(2, RowCode::OwnerDeceased), confirm(3, RowCode::OwnerPlaceholder)],
    );
    assert_eq!((waiting(&after), total(&after)), (vec![], (2, 10_000)));
    assert_eq!(after.taken[0].row.name, "张三");
}

#[test]
fn debug_output_hides_the_text_of_a_fix() {
    let shown = format!("{:?}", fix(2, Field::IdNumber, ZHANG));
    assert!(!shown.contains(ZHANG), "{shown}");
}
