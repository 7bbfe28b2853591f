//! Chooses the mask that makes a QR code easiest to scan (ISO/IEC 18004, section 7.8.3).
//!
//! The `qrcode` crate scores one module at a time, which would be nine tenths of the cost of printing
//! slips. This module scores a whole row or column at once, with a bit for each dark module.

use qrcode::Color;
use qrcode::canvas::{Canvas, MaskPattern};

/// A row or column.
type Line = u128;

const PATTERNS: [MaskPattern; 8] = [
    MaskPattern::Checkerboard,
    MaskPattern::HorizontalLines,
    MaskPattern::VerticalLines,
    MaskPattern::DiagonalLines,
    MaskPattern::LargeCheckerboard,
    MaskPattern::Fields,
    MaskPattern::Diamonds,
    MaskPattern::Meadow,
];

/// Returns the masked modules. The crate scores a code whose rows do not fit into a [`Line`].
pub(super) fn apply_best(canvas: &Canvas, width: usize) -> Option<Vec<Color>> {
    let Some(spare_bits) = Line::BITS.checked_sub(u32::try_from(width).ok()?) else {
        return Some(canvas.apply_best_mask().into_colors());
    };
    let all_dark = Line::MAX.checked_shr(spare_bits)?;
    let apply = |pattern| {
        let mut masked = canvas.clone();
        masked.apply_mask(pattern);
        masked.into_colors()
    };

    PATTERNS.into_iter().map(apply).min_by_key(|modules| score(modules, width, all_dark))
}

fn score(modules: &[Color], width: usize, all_dark: Line) -> u32 {
    let mut rows = vec![0; width];
    let mut columns = vec![0; width];
    for (row, colors) in rows.iter_mut().zip(modules.chunks(width)) {
        for (column, color) in columns.iter_mut().zip(colors) {
            let bit = Line::from(*color == Color::Dark);
            *row = (*row << 1) | bit;
            *column = (*column << 1) | bit;
        }
    }

    let lines = rows.iter().chain(&columns);
    let runs = lines.clone().map(|line| score_runs(*line, all_dark));
    let finders = lines.map(|line| score_finder_patterns(*line));
    let blocks = rows.array_windows().map(|[upper, lower]| score_blocks(*upper, *lower, all_dark));
    runs.chain(finders).chain(blocks).fold(score_balance(&rows), u32::saturating_add)
}

/// Marks each module that has the same colour as its neighbour.
const fn find_pairs(line: Line, all_dark: Line) -> Line {
    !(line ^ (line >> 1)) & (all_dark >> 1)
}

/// Five modules of one colour cost 3 points, and each further module 1.
const fn score_runs(line: Line, all_dark: Line) -> u32 {
    let pairs = find_pairs(line, all_dark);
    let fives = pairs & (pairs >> 1) & (pairs >> 2) & (pairs >> 3);
    let run_count = (fives & !(fives >> 1)).count_ones();
    fives.count_ones().saturating_add(run_count.saturating_mul(2))
}

/// Two by two modules of one colour cost 3 points.
const fn score_blocks(upper: Line, lower: Line, all_dark: Line) -> u32 {
    let blocks = find_pairs(upper, all_dark) & find_pairs(lower, all_dark) & !(upper ^ lower);
    blocks.count_ones().saturating_mul(3)
}

/// The pattern 1:1:3:1:1 costs 40 points if four light modules come before or after it.
const fn score_finder_patterns(line: Line) -> u32 {
    let dark = line & (line >> 2) & (line >> 3) & (line >> 4) & (line >> 6);
    let patterns = dark & !(line >> 1) & !(line >> 5);
    let dark_before = (line << 1) | (line << 2) | (line << 3) | (line << 4);
    let dark_after = (line >> 7) | (line >> 8) | (line >> 9) | (line >> 10);
    (patterns & !(dark_before & dark_after)).count_ones().saturating_mul(40)
}

/// Each half percent by which the share of dark modules differs from 50% costs 1 point.
fn score_balance(rows: &[Line]) -> u32 {
    let dark: u32 = rows.iter().map(|row| row.count_ones()).sum();
    let total = u32::try_from(rows.len().saturating_pow(2)).unwrap_or(u32::MAX);
    dark.saturating_mul(200).checked_div(total).unwrap_or(0).abs_diff(100)
}
