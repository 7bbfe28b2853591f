//! Estimates from a picture's headers how much memory decoding will need. The `image` crate's own
//! limit covers only the finished pixels, but decoders can need three times as much.

use std::io::Cursor;

use image::{ImageDecoder, ImageFormat};
use zune_jpeg::JpegDecoder;
use zune_jpeg::zune_core::options::DecoderOptions;

/// The worst case is an animation, which needs a frame and a canvas besides the result.
const WEBP_BYTES_PER_PIXEL: u64 = 13;
/// Two bytes for each of up to four colour components.
const MAX_COEFFICIENT_BYTES_PER_PIXEL: u64 = 8;

/// The memory in bytes that `decoder` needs for the pixels of `file`.
pub(super) fn estimate(format: ImageFormat, file: &[u8], decoder: &impl ImageDecoder) -> u64 {
    let (width, height) = decoder.dimensions();
    let pixels = u64::from(width).saturating_mul(height.into());

    match format {
        ImageFormat::Jpeg => {
            let per_pixel = find_coefficient_bytes(file).unwrap_or(MAX_COEFFICIENT_BYTES_PER_PIXEL);
            decoder.total_bytes().saturating_add(pixels.saturating_mul(per_pixel))
        }
        ImageFormat::WebP => {
            pixels.max(find_largest_frame(file)).saturating_mul(WEBP_BYTES_PER_PIXEL)
        }
        _ => decoder.total_bytes(),
    }
}

/// The bytes per pixel that a JPEG needs besides the result. Cameras write a single scan, which is
/// decoded row by row. With several scans, every coefficient is kept until the last one.
fn find_coefficient_bytes(jpeg: &[u8]) -> Option<u64> {
    let mut reader = Cursor::new(jpeg);
    let options = DecoderOptions::default().set_strict_mode(false);
    let mut decoder = JpegDecoder::new_with_options(&mut reader, options);
    decoder.decode_headers().ok()?;
    let info = decoder.info()?;
    drop(decoder);

    // The decoder stops after the first scan's header, but does not tell how many components that
    // scan has. A header for all of them has this length and beginning (ITU-T T.81, B.2.3).
    let length = info.components.checked_mul(2)?.checked_add(6)?;
    let start = reader.position().checked_sub(length.into())?.checked_sub(2)?;
    let scan = jpeg.get(usize::try_from(start).ok()?..)?;
    let has_all_components = scan.starts_with(&[0xff, 0xda, 0, length, info.components]);

    let is_single_scan = has_all_components && !info.sof.is_progressive();
    Some(if is_single_scan { 0 } else { u64::from(info.components).saturating_mul(2) })
}

/// The pixels of a WebP's largest lossy frame. Such a frame states its own size (RFC 6386, 9.1),
/// which the decoder compares with the picture's only after it has decoded the frame.
fn find_largest_frame(webp: &[u8]) -> u64 {
    let read_side = |low, high| u64::from(u16::from_le_bytes([low, high]) & 0x3fff);
    let read_frame = |chunk: &[u8]| match *chunk {
        [b'V', b'P', b'8', b' ', .., 0x9d, 0x01, 0x2a, w_low, w_high, h_low, h_high] => {
            read_side(w_low, w_high).saturating_mul(read_side(h_low, h_high))
        }
        _ => 0,
    };
    webp.windows(18).map(read_frame).max().unwrap_or(0)
}
