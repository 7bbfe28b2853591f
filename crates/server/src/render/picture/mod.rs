//! Re-encodes uploaded pictures. This is the only module that uses an image decoder.
//!
//! Only the pixels are kept, which removes a photo's location data and any hidden second file. The
//! size is checked before decoding, because a few bytes can describe a picture larger than the
//! machine's memory.
//!
//! Callers limit the longer side to 2,400 pixels, or 1,600 for issues and 1,200 for nominees. A
//! long screenshot can exceed that, up to 11.5 million pixels in total.

mod memory;

use std::io::Cursor;

use image::codecs::jpeg::JpegEncoder;
use image::{
    DynamicImage, ImageDecoder as _, ImageError, ImageFormat, ImageReader, Limits, Rgb, RgbImage,
    Rgba,
};
use yepiao_flows::base::files::{ImageEncoder, PictureError};

/// Maximum width or height in pixels. No phone camera produces more.
const MAX_SIDE_PX: u32 = 16_000;
/// Maximum memory for decoding the pixels. A phone's photo of 50 megapixels needs 144 MiB.
const MAX_DECODING_BYTES: u64 = 160 << 20;
/// Maximum memory for a picture's metadata, which a PNG can compress.
const MAX_METADATA_BYTES: u64 = 32 << 20;
/// JPEG quality, 1 to 100. At this value, the text on a photo of a title deed stays legible.
const JPEG_QUALITY: u8 = 85;

/// Re-encodes pictures with the `image` crate.
#[derive(Debug)]
pub struct PictureEncoder;

impl ImageEncoder for PictureEncoder {
    fn redraw(&self, bytes: &[u8], max_side: u32) -> Result<Vec<u8>, PictureError> {
        // Cargo.toml enables only JPEG, PNG and WebP.
        let format = image::guess_format(bytes).ok().filter(ImageFormat::reading_enabled);
        let format = format.ok_or(PictureError::OtherFormat)?;

        reencode(format, bytes, max_side).map_err(|error| match error {
            ImageError::Limits(_) => PictureError::TooLarge,
            _ => PictureError::Unreadable,
        })
    }
}

fn reencode(format: ImageFormat, bytes: &[u8], max_side: u32) -> Result<Vec<u8>, ImageError> {
    let mut limits = Limits::default();
    limits.max_image_width = Some(MAX_SIDE_PX);
    limits.max_image_height = Some(MAX_SIDE_PX);
    limits.max_alloc = Some(MAX_METADATA_BYTES);

    let mut reader = ImageReader::with_format(Cursor::new(bytes), format);
    reader.limits(limits);
    let mut decoder = reader.into_decoder()?;
    let (width, height) = decoder.dimensions();
    if memory::estimate(format, bytes, &decoder) > MAX_DECODING_BYTES {
        let kind = image::error::LimitErrorKind::InsufficientMemory;
        return Err(ImageError::Limits(image::error::LimitError::from_kind(kind)));
    }

    let orientation = decoder.orientation()?;
    let mut picture = DynamicImage::from_decoder(decoder)?;

    let max_side = long_side_limit(width.max(height), width.min(height), max_side);
    if width.max(height) > max_side {
        // `thumbnail` averages pixels and needs no second copy of the whole picture.
        picture = picture.thumbnail(max_side, max_side);
    }
    picture.apply_orientation(orientation);

    let mut jpeg = Vec::new();
    JpegEncoder::new_with_quality(&mut jpeg, JPEG_QUALITY)
        .encode_image(&flatten_alpha(&picture))?;
    Ok(jpeg)
}

/// The limit for a picture's longer side. It is higher for narrow pictures, so that long
/// screenshots stay readable.
fn long_side_limit(long_side: u32, short_side: u32, default_limit: u32) -> u32 {
    let scale_by_aspect = |value: u64| {
        value.saturating_mul(long_side.into()).checked_div(short_side.into()).unwrap_or(0)
    };
    let legible_side = scale_by_aspect(u64::from(default_limit).div_euclid(2));
    let max_side_by_area =
        scale_by_aspect(u64::from(default_limit).saturating_pow(2).saturating_mul(2)).isqrt();
    u32::try_from(legible_side.min(max_side_by_area)).unwrap_or(u32::MAX).max(default_limit)
}

/// JPEG has no transparency, so transparent parts become white, like paper.
fn flatten_alpha(picture: &DynamicImage) -> RgbImage {
    if !picture.color().has_alpha() {
        return picture.to_rgb8();
    }

    let pixels = picture.to_rgba8();
    let mut flattened = RgbImage::new(pixels.width(), pixels.height());
    for (target, Rgba([red, green, blue, alpha])) in flattened.pixels_mut().zip(pixels.pixels()) {
        *target = Rgb([red, green, blue].map(|colour| blend_with_white(*colour, *alpha)));
    }
    flattened
}

/// Computes `colour · alpha + white · (1 − alpha)`. An `alpha` of 255 means 1 (opaque).
fn blend_with_white(colour: u8, alpha: u8) -> u8 {
    let colour = u32::from(colour);
    let alpha = u32::from(alpha);
    let background = 255_u32.saturating_sub(alpha).saturating_mul(255);
    let mixed = colour.saturating_mul(alpha).saturating_add(background).div_euclid(255);
    u8::try_from(mixed).unwrap_or(u8::MAX)
}

#[cfg(test)]
mod tests;
