//! Evaluates formulas that were exported without cached results. Spreadsheets compute them on
//! opening, so the file looks complete to the user.
//!
//! Supports only what rolls use: references within a sheet, `+`, `-`, `&`, `SUM`, `ROUND` and
//! `CONCATENATE`. Numbers are stored as integer millionths.

use std::collections::BTreeMap;

use super::grid::{Budget, Grid, Position, number_cell};
use super::references::position;
use crate::roll_import::sheet::{Cell, ImportRefusal};

/// The maximum length of a formula, which also bounds its nesting.
const MAX_FORMULA_BYTES: usize = 200;
/// The maximum size of a range: enough for one row's areas, but not for a column total.
const MAX_RANGE_CELLS: usize = 16;
/// The number of passes, for formulas that depend on later ones.
const ROUNDS: usize = 3;
const ONE: i128 = 1_000_000;

/// Formulas without a result, by cell.
pub(super) type Formulas = BTreeMap<Position, String>;

/// Puts the results into the grid and returns the number of formulas that could not be computed.
pub(super) fn compute(
    grid: &mut Grid,
    mut pending: Formulas,
    budget: &mut Budget,
) -> Result<usize, ImportRefusal> {
    for _ in 0..ROUNDS {
        for at in pending.keys().copied().collect::<Vec<_>>() {
            let Some(text) = pending.get(&at).filter(|text| text.len() <= MAX_FORMULA_BYTES) else {
                continue;
            };
            let mut parser = Parser { rest: text.trim_start_matches('='), grid, pending: &pending };
            if let Some(cell) = parser.read_expression().filter(|_| parser.rest.trim().is_empty()) {
                grid.put(at, cell, budget)?;
                pending.remove(&at);
            }
        }
    }
    Ok(pending.len())
}

struct Parser<'a> {
    rest: &'a str,
    grid: &'a Grid,
    pending: &'a Formulas,
}

impl<'a> Parser<'a> {
    fn take(&mut self, character: char) -> bool {
        self.rest.trim_start().strip_prefix(character).map(|rest| self.rest = rest).is_some()
    }

    fn read_word(&mut self) -> &'a str {
        let text = self.rest.trim_start();
        self.rest = text.trim_start_matches(|character: char| {
            character.is_ascii_alphanumeric() || matches!(character, '$' | '.')
        });
        text.strip_suffix(self.rest).unwrap_or_default()
    }

    fn read_expression(&mut self) -> Option<Cell> {
        let mut value = self.sum()?;
        while self.take('&') {
            value = Cell::text(value.text + &self.sum()?.text);
        }
        Some(value)
    }

    fn sum(&mut self) -> Option<Cell> {
        let mut value = self.read_operand()?;
        while let Some(character) = ['+', '-'].into_iter().find(|character| self.take(*character)) {
            let left = to_millionths(&value)?;
            let right = to_millionths(&self.read_operand()?)?;
            value = from_millionths(if character == '+' {
                left.checked_add(right)?
            } else {
                left.checked_sub(right)?
            });
        }
        Some(value)
    }

    fn read_operand(&mut self) -> Option<Cell> {
        if self.take('"') {
            let (text, rest) = self.rest.split_once('"')?;
            self.rest = rest;
            return Some(Cell::text(text));
        }

        let word = self.read_word();
        if self.take('(') {
            return call_function(&word.to_uppercase(), &self.read_arguments()?);
        }
        if word.starts_with(|first: char| first.is_ascii_digit()) {
            return to_millionths(&Cell::text(word)).map(from_millionths);
        }
        self.cell(position(word)?)
    }

    fn cell(&self, at: Position) -> Option<Cell> {
        (!self.pending.contains_key(&at)).then(|| self.grid.get(at).cloned().unwrap_or_default())
    }

    /// Parses arguments up to the closing bracket, expanding ranges into their cells.
    fn read_arguments(&mut self) -> Option<Vec<Cell>> {
        let mut values = Vec::new();
        loop {
            let start = self.rest;
            if let Some(first) = position(self.read_word()).filter(|_| self.take(':')) {
                let last = position(self.read_word()).filter(|last| last.0 == first.0)?;
                for column in first.1..=last.1 {
                    values.push(
                        self.cell((first.0, column)).filter(|_| values.len() < MAX_RANGE_CELLS)?,
                    );
                }
            } else {
                self.rest = start;
                values.push(self.read_expression()?);
            }

            if !self.take(',') {
                return self.take(')').then_some(values);
            }
        }
    }
}

fn call_function(function: &str, values: &[Cell]) -> Option<Cell> {
    match (function, values) {
        ("", [value]) => Some(value.clone()),
        ("SUM", _) => values
            .iter()
            .try_fold(0_i128, |sum, value| sum.checked_add(to_millionths(value)?))
            .map(from_millionths),
        ("CONCATENATE" | "CONCAT", _) => {
            Some(Cell::text(values.iter().map(|value| value.text.as_str()).collect::<String>()))
        }
        ("ROUND", [value, digits]) => {
            let value = to_millionths(value)?;
            let step = ONE.checked_div(10_i128.checked_pow(digits.text.parse().ok()?)?)?;
            let half = step.div_euclid(2).checked_mul(value.signum())?;
            value.checked_add(half)?.checked_div(step)?.checked_mul(step).map(from_millionths)
        }
        _ => None,
    }
}

/// The number in a cell; 0 for an empty one.
fn to_millionths(cell: &Cell) -> Option<i128> {
    let (whole, fraction) = cell.text.split_once('.').unwrap_or((&cell.text, ""));
    format!("{whole}{fraction:0<6.6}").parse().ok()
}

fn from_millionths(millionths: i128) -> Cell {
    let size = millionths.unsigned_abs();
    let one = ONE.unsigned_abs();
    let sign = if millionths < 0 { "-" } else { "" };
    let text = format!("{sign}{}.{:06}", size.div_euclid(one), size.rem_euclid(one));
    number_cell(text.trim_end_matches('0').trim_end_matches('.').to_owned())
}
