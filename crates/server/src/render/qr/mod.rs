//! Renders the links on slips as QR codes (ISO/IEC 18004, level M). SVG is used for printing. PNG
//! is for people who design slips in another program.

mod mask;

use std::fmt::Write as _;

use image::codecs::png::PngEncoder;
use image::{ExtendedColorType, ImageEncoder as _};
use qrcode::canvas::Canvas;
use qrcode::{Color, EcLevel, bits, ec};
use zeroize::Zeroizing;

/// Width of the quiet zone in modules, as ISO/IEC 18004 requires.
const QUIET_ZONE: usize = 4;
/// Pixels per module in a PNG. At 300 dpi, a code of 45 modules with its quiet zone is 36 mm wide.
const PIXELS_PER_MODULE: usize = 8;

/// Encodes a text as a QR code. Returns the width and the modules, or `None` if the text is too
/// long.
fn encode(text: &str) -> Option<(usize, Vec<Color>)> {
    let bits = bits::encode_auto(text.as_bytes(), EcLevel::M).ok()?;
    let version = bits.version();
    let (data, correction) =
        ec::construct_codewords(&bits.into_bytes(), version, EcLevel::M).ok()?;

    let mut canvas = Canvas::new(version, EcLevel::M);
    canvas.draw_all_functional_patterns();
    canvas.draw_data(&data, &correction);

    let width = usize::try_from(version.width()).ok()?;
    Some((width, mask::apply_best(&canvas, width)?))
}

/// The QR code as SVG, 34 mm wide with its quiet zone; `None` if the text is too long.
pub(crate) fn svg(text: &str) -> Option<Zeroizing<String>> {
    let (width, colors) = encode(text)?;
    let side_len = width.saturating_add(QUIET_ZONE.saturating_mul(2));
    let mut svg = Zeroizing::new(String::with_capacity(colors.len().saturating_mul(12)));
    let _ = write!(
        svg,
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {side_len} {side_len}\" \
         width=\"34mm\" height=\"34mm\" shape-rendering=\"crispEdges\"><path fill=\"#fff\" d=\"M0 \
         0h{side_len}v{side_len}H0z\"/><path d=\""
    );

    for (row, line) in colors.chunks(width.max(1)).enumerate() {
        let mut x = QUIET_ZONE;
        let y = row.saturating_add(QUIET_ZONE);
        // Draw adjacent dark modules as one bar. This halves the SVG's size and avoids visible
        // lines between modules.
        for run in line.chunk_by(PartialEq::eq) {
            let length = run.len();
            if run.first() == Some(&Color::Dark) {
                let _ = write!(svg, "M{x} {y}h{length}v1h-{length}z");
            }
            x = x.saturating_add(length);
        }
    }

    svg.push_str("\"/></svg>");
    Some(svg)
}

/// The QR code as PNG, black on white with its quiet zone; `None` if the text is too long.
pub fn png(text: &str) -> Option<Zeroizing<Vec<u8>>> {
    let (width, colors) = encode(text)?;
    let side_px =
        width.saturating_add(QUIET_ZONE.saturating_mul(2)).saturating_mul(PIXELS_PER_MODULE);
    let mut pixels = Zeroizing::new(Vec::with_capacity(side_px.saturating_mul(side_px)));

    for y in 0..side_px {
        for x in 0..side_px {
            let module_at = |pixel: usize| {
                pixel
                    .div_euclid(PIXELS_PER_MODULE)
                    .checked_sub(QUIET_ZONE)
                    .filter(|module| *module < width)
            };
            let index = module_at(y)
                .zip(module_at(x))
                .map(|(row, column)| row.saturating_mul(width).saturating_add(column));
            let is_dark = index.and_then(|index| colors.get(index)) == Some(&Color::Dark);
            pixels.push(if is_dark { 0 } else { u8::MAX });
        }
    }

    let side = u32::try_from(side_px).ok()?;
    let mut png = Zeroizing::new(Vec::new());
    PngEncoder::new(&mut *png).write_image(&pixels, side, side, ExtendedColorType::L8).ok()?;
    Some(png)
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str =
        "https://vote.example.cn/v/o3JHbEwRLoXJh1o3JHbEwR#My9nJ-ruuhJC-Dt8gP-ZhGg1C.ABCD1234";

    #[test]
    fn the_code_has_the_mask_that_the_qrcode_crate_chooses() {
        let links = (0..300).map(|number| format!("{}{number}", &TEXT[..number % TEXT.len()]));
        for text in links.chain([1125, 1126].map(|length| "a".repeat(length))) {
            let code = qrcode::QrCode::with_error_correction_level(&text, EcLevel::M).unwrap();
            assert!(encode(&text) == Some((code.width(), code.to_colors())), "{text}");
        }
    }

    #[test]
    fn the_svg_contains_the_quiet_zone_and_every_dark_module() {
        let (width, colors) = encode(TEXT).unwrap();
        let svg = svg(TEXT).unwrap();
        assert!(svg.contains(&format!("viewBox=\"0 0 {0} {0}\"", width + 8)));

        let (_, bars) = svg.rsplit_once(" d=\"").unwrap();
        let mut drawn = vec![Color::Light; colors.len()];
        for bar in bars.split_once('"').unwrap().0.split_terminator('z') {
            let (start, sides) = bar.strip_prefix('M').unwrap().split_once('h').unwrap();
            let (x, y) = start.split_once(' ').unwrap();
            let (forward, back) = sides.split_once("v1h-").unwrap();
            assert_eq!(forward, back);
            let [x, y, length] = [x, y, forward].map(|number| number.parse::<usize>().unwrap());
            assert!(x - QUIET_ZONE + length <= width);
            drawn[(y - QUIET_ZONE) * width + x - QUIET_ZONE..][..length].fill(Color::Dark);
        }

        assert!(drawn == colors);
        // The top edge of the first finder pattern begins right after the quiet zone.
        assert!(bars.starts_with("M4 4h7v1h-7z"));
    }

    #[test]
    fn the_png_matches_the_encoded_modules() {
        let (width, colors) = encode(TEXT).unwrap();
        let picture = image::load_from_memory(&png(TEXT).unwrap()).unwrap().to_luma8();
        assert_eq!(picture.width(), u32::try_from((width + 8) * PIXELS_PER_MODULE).unwrap());

        let dark = |row: usize, column: usize| {
            let center = |module: usize| {
                u32::try_from((module + QUIET_ZONE) * PIXELS_PER_MODULE + PIXELS_PER_MODULE / 2)
                    .unwrap()
            };
            picture.get_pixel(center(column), center(row)).0[0] == 0
        };

        for (index, color) in colors.iter().enumerate() {
            assert_eq!(dark(index / width, index % width), *color == Color::Dark, "{index}");
        }
        assert!(picture.get_pixel(31, 31).0[0] == 255 && picture.get_pixel(32, 32).0[0] == 0);
    }
}
