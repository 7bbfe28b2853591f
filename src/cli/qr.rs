//! Renders QR codes in a terminal.

use std::fmt::Write as _;

use anstyle::{AnsiColor, Style};
use qrcode::{Color, EcLevel, QrCode};

/// Draws a QR code with half-block characters, dark on white regardless of the terminal's theme.
pub(super) fn draw(text: &str) -> String {
    const QUIET: usize = 4;
    let Ok(code) = QrCode::with_error_correction_level(text, EcLevel::L) else {
        return String::new();
    };

    let side = code.width();
    let dark = |x: usize, y: usize| {
        let x = x.checked_sub(QUIET);
        let y = y.checked_sub(QUIET);
        matches!((x, y), (Some(x), Some(y)) if x < side && y < side && code[(x, y)] == Color::Dark)
    };
    let style = Style::new()
        .fg_color(Some(AnsiColor::Black.into()))
        .bg_color(Some(AnsiColor::BrightWhite.into()));

    let whole = side.saturating_add(QUIET.saturating_mul(2));
    let mut drawn = String::new();
    for y in (0..whole).step_by(2) {
        let line: String = (0..whole)
            .map(|x| match (dark(x, y), dark(x, y.saturating_add(1))) {
                (true, true) => '█',
                (true, false) => '▀',
                (false, true) => '▄',
                (false, false) => ' ',
            })
            .collect();
        let _ = writeln!(drawn, "  {style}{line}{style:#}");
    }
    drawn
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::terminal::width;

    #[test]
    fn a_code_fits_a_terminal() {
        let link = format!(
            "http://127.0.0.1:8080/v/{}#{}.{}",
            "x".repeat(22),
            "y".repeat(24),
            "z".repeat(8)
        );
        let code = draw(&link);
        let plain = anstream::adapter::strip_str(&code).to_string();
        assert!(
            plain.lines().count() <= 24 && plain.lines().all(|line| width(line) <= 60),
            "{plain}"
        );
    }
}
