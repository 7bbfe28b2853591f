//! Tests image processing with typical phone photos and with malicious files.

use image::{ImageBuffer, ImageEncoder as _, Luma};
use yepiao_flows::base::files::{self, Kind};

use super::*;

/// Creates an image that is red on the left and blue on the right, so that rotation can be
/// detected.
fn two_colours(width: u32, height: u32) -> RgbImage {
    RgbImage::from_fn(width, height, |x, _| {
        if x < width / 2 { Rgb([250, 10, 10]) } else { Rgb([10, 10, 250]) }
    })
}

fn jpeg(picture: &RgbImage) -> Vec<u8> {
    let mut bytes = Vec::new();
    JpegEncoder::new_with_quality(&mut bytes, 95).encode_image(picture).unwrap();
    bytes
}

fn png(picture: &DynamicImage) -> Vec<u8> {
    let mut bytes = Vec::new();
    picture.write_to(&mut Cursor::new(&mut bytes), ImageFormat::Png).unwrap();
    bytes
}

/// EXIF data (TIFF) with orientation, location and device.
fn exif(orientation: u16) -> Vec<u8> {
    let entry = |tag: u16, kind: u16, count: u32, value: u32| {
        let mut bytes = Vec::new();
        bytes.extend(tag.to_le_bytes());
        bytes.extend(kind.to_le_bytes());
        bytes.extend(count.to_le_bytes());
        bytes.extend(value.to_le_bytes());
        bytes
    };

    let mut tiff = b"II*\0\x08\0\0\0".to_vec();
    tiff.extend(3_u16.to_le_bytes());
    tiff.extend(entry(0x010f, 2, 14, 50));
    tiff.extend(entry(0x0112, 3, 1, orientation.into()));
    tiff.extend(entry(0x8825, 4, 1, 64));
    tiff.extend(0_u32.to_le_bytes());
    tiff.extend(b"SECRET-DEVICE\0");
    tiff.extend(1_u16.to_le_bytes());
    tiff.extend(entry(0x001d, 2, 11, 82));
    tiff.extend(0_u32.to_le_bytes());
    tiff.extend(b"GPS:43.8868\0");
    tiff
}

/// Inserts an EXIF segment after the JPEG's start marker.
fn with_exif(jpeg: &[u8], orientation: u16) -> Vec<u8> {
    let mut segment = b"Exif\0\0".to_vec();
    segment.extend(exif(orientation));
    let mut bytes = jpeg[..2].to_vec();
    bytes.extend([0xff, 0xe1]);
    bytes.extend(u16::try_from(segment.len() + 2).unwrap().to_be_bytes());
    bytes.extend(segment);
    bytes.extend(&jpeg[2..]);
    bytes
}

fn contains(bytes: &[u8], needle: &[u8]) -> bool {
    bytes.windows(needle.len()).any(|window| window == needle)
}

fn redraw(bytes: &[u8], max_side: u32) -> RgbImage {
    let output = PictureEncoder.redraw(bytes, max_side).unwrap();
    image::load_from_memory_with_format(&output, ImageFormat::Jpeg).unwrap().to_rgb8()
}

fn redraw_error(bytes: &[u8]) -> PictureError {
    PictureEncoder.redraw(bytes, 1200).unwrap_err()
}

fn is_red(picture: &RgbImage, x: u32, y: u32) -> bool {
    let Rgb([red, _, blue]) = picture.get_pixel(x, y);
    *red > 200 && *blue < 80
}

#[test]
fn metadata_is_removed_and_the_photo_is_rotated_upright() {
    let photo = with_exif(&jpeg(&two_colours(80, 40)), 6);
    assert!(
        contains(&photo, b"GPS:43.8868")
            && contains(&photo, b"SECRET-DEVICE")
            && contains(&photo, b"Exif")
    );

    let output = PictureEncoder.redraw(&photo, 1200).unwrap();
    for needle in [b"GPS:43.8868".as_slice(), b"SECRET-DEVICE", b"Exif", b"http://ns.adobe.com"] {
        assert!(!contains(&output, needle), "{:?}", String::from_utf8_lossy(needle));
    }

    // Rotated 90° clockwise: the left side is now at the top.
    let upright = redraw(&photo, 1200);
    assert_eq!(upright.dimensions(), (40, 80));
    assert!(is_red(&upright, 20, 10) && !is_red(&upright, 20, 70));
}

#[test]
fn an_embedded_file_is_removed() {
    let mut polyglot = jpeg(&two_colours(80, 40));
    polyglot.extend(b"PK\x03\x04 <script>alert(1)</script>");
    let output = PictureEncoder.redraw(&polyglot, 1200).unwrap();
    assert!(!contains(&output, b"PK\x03\x04") && !contains(&output, b"<script>"));

    let mut polyglot = png(&two_colours(80, 40).into());
    polyglot.extend(b"<?php ?>");
    assert!(!contains(&PictureEncoder.redraw(&polyglot, 1200).unwrap(), b"<?php"));
}

#[test]
fn a_picture_is_scaled_down_to_the_limit_but_never_enlarged() {
    assert_eq!(redraw(&jpeg(&two_colours(3000, 1500)), 1200).dimensions(), (1200, 600));
    assert_eq!(redraw(&jpeg(&two_colours(300, 150)), 1200).dimensions(), (300, 150));
    let rotated = with_exif(&jpeg(&two_colours(3000, 1500)), 8);
    assert_eq!(redraw(&rotated, 1200).dimensions(), (600, 1200));
}

#[test]
fn a_long_screenshot_keeps_a_legible_width() {
    assert_eq!(redraw(&jpeg(&two_colours(108, 900)), 240).dimensions(), (108, 900));
    assert_eq!(redraw(&jpeg(&two_colours(600, 200)), 240).dimensions(), (360, 120));
    let (width, height) = redraw(&jpeg(&two_colours(108, 1600)), 240).dimensions();
    assert!(width > 80 && width * height <= 2 * 240 * 240, "{width} x {height}");
}

#[test]
fn greyscale_transparent_and_webp_pictures_are_converted() {
    let grey = ImageBuffer::from_pixel(20, 20, Luma([40_000_u16]));
    assert_eq!(
        redraw(&png(&DynamicImage::ImageLuma16(grey)), 1200).get_pixel(5, 5).0,
        [156, 156, 156]
    );

    let transparent = ImageBuffer::from_pixel(20, 20, Rgba([0, 0, 0, 0_u8]));
    assert_eq!(
        redraw(&png(&DynamicImage::ImageRgba8(transparent)), 1200).get_pixel(5, 5).0,
        [255, 255, 255]
    );

    let mut webp = Vec::new();
    let picture = two_colours(80, 40);
    let encoder = image::codecs::webp::WebPEncoder::new_lossless(&mut webp);
    encoder.write_image(&picture, 80, 40, image::ExtendedColorType::Rgb8).unwrap();
    assert!(is_red(&redraw(&webp, 1200), 10, 20));
}

#[test]
fn an_oversized_picture_is_refused_before_decoding() {
    // Only the beginning of a PNG that says it has 30,000 x 30,000 pixels, or 15,000 x 15,000.
    for side in [30_000_u32, 15_000] {
        let mut bomb = b"\x89PNG\r\n\x1a\n".to_vec();
        let mut header = b"IHDR".to_vec();
        header.extend(side.to_be_bytes());
        header.extend(side.to_be_bytes());
        header.extend([8, 6, 0, 0, 0]);
        bomb.extend(13_u32.to_be_bytes());
        let mut crc = flate2::Crc::new();
        crc.update(&header);
        bomb.extend(&header);
        bomb.extend(crc.sum().to_be_bytes());
        bomb.extend(b"\0\0\0\x01IDAT\0\0\0\0\0\0\0\0\0");
        assert_eq!(redraw_error(&bomb), PictureError::TooLarge, "{side}");
    }

    // A complete JPEG whose height and width are overwritten.
    let mut bomb = jpeg(&two_colours(80, 40));
    let frame = bomb.windows(2).position(|pair| pair == [0xff, 0xc0]).unwrap();
    bomb[frame + 5..frame + 9].copy_from_slice(&[0xff, 0xdc, 0xff, 0xdc]);
    assert_eq!(redraw_error(&bomb), PictureError::TooLarge);
}

#[test]
fn a_corrupt_picture_is_refused_as_unreadable() {
    let good = png(&two_colours(80, 40).into());
    for length in [8, 20, 40, good.len() / 2] {
        assert_eq!(redraw_error(&good[..length]), PictureError::Unreadable, "{length}");
    }
    assert_eq!(redraw_error(b"\xff\xd8\xff\xe0 no picture at all"), PictureError::Unreadable);
    assert_eq!(redraw_error(b"RIFF\x04\0\0\0WEBPVP8 "), PictureError::Unreadable);

    let photo = with_exif(&jpeg(&two_colours(80, 40)), 6);
    let webp = {
        let mut bytes = Vec::new();
        let encoder = image::codecs::webp::WebPEncoder::new_lossless(&mut bytes);
        encoder.write_image(&two_colours(16, 16), 16, 16, image::ExtendedColorType::Rgb8).unwrap();
        bytes
    };

    for picture in [good, photo, webp] {
        for index in 0..picture.len() {
            let mut corrupted = picture.clone();
            corrupted[index] ^= 0x55;
            let _ = PictureEncoder.redraw(&corrupted, 64);
        }
    }
}

#[test]
fn pdfs_are_accepted_only_for_claims_and_unknown_formats_are_refused() {
    let sanitise_as = |kind, bytes: &[u8]| {
        files::sanitise(&PictureEncoder, kind, bytes)
            .map(drop)
            .map_err(|refusal| format!("{refusal:?}"))
    };

    let pdf = b"%PDF-1.4\n1 0 obj\nendobj\ntrailer\n%%EOF\n";
    assert_eq!(sanitise_as(Kind::Claim, pdf), Ok(()));
    for kind in [Kind::Nomination, Kind::Posting] {
        assert_eq!(sanitise_as(kind, pdf), Err("FileKind".into()));
    }
    for bytes in [b"".as_slice(), b"PK\x03\x04", b"<svg/>", b"GIF89a\x01\0\x01\0"] {
        assert_eq!(sanitise_as(Kind::Claim, bytes), Err("FileKind".into()));
    }
}
