//! Detects a file's type from its magic bytes. The file name and the type declared by the sender
//! are ignored.

/// Accepted file types.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MediaType {
    /// Typically used for photos.
    Jpeg,
    /// Typically used for screenshots and scans.
    Png,
    /// Typically used for photos from newer phones and from web pages.
    Webp,
    /// Typically used for documents.
    Pdf,
}

impl MediaType {
    /// Detects the file's type. `bytes` must be the complete file.
    pub fn detect(bytes: &[u8]) -> Option<Self> {
        match bytes {
            [0xff, 0xd8, 0xff, ..] => Some(Self::Jpeg),
            [0x89, b'P', b'N', b'G', 0x0d, 0x0a, 0x1a, 0x0a, ..] => Some(Self::Png),
            [b'R', b'I', b'F', b'F', _, _, _, _, b'W', b'E', b'B', b'P', ..] => Some(Self::Webp),
            // PDF readers accept a header anywhere in the first kilobyte. We require it at the very
            // start, so that the file cannot also be a valid file of another type.
            [b'%', b'P', b'D', b'F', b'-', ..] if is_complete_pdf(bytes) => Some(Self::Pdf),
            _ => None,
        }
    }
}

/// Whether a PDF ends with its end marker, which shows that nothing was appended. Trailing NUL
/// bytes (copiers add them as padding, and PDF treats them as white space) and 0x1A (the DOS
/// end-of-file marker) are ignored.
fn is_complete_pdf(bytes: &[u8]) -> bool {
    let last =
        bytes.iter().rposition(|byte| !(byte.is_ascii_whitespace() || matches!(byte, 0 | 0x1a)));
    last.and_then(|last| bytes.get(..=last)).is_some_and(|content| content.ends_with(b"%%EOF"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_media_type_is_detected_from_magic_bytes() {
        for (bytes, media) in [
            (b"\xff\xd8\xff\xe0....".as_slice(), Some(MediaType::Jpeg)),
            (b"\x89PNG\r\n\x1a\n....", Some(MediaType::Png)),
            (b"RIFF\x04\0\0\0WEBPVP8 ", Some(MediaType::Webp)),
            (b"%PDF-1.7\n1 0 obj\n%%EOF\n", Some(MediaType::Pdf)),
            (b"%PDF-1.7\n%%EOF\r\n\0\0\0\0", Some(MediaType::Pdf)),
            (b"%PDF-1.7\n%%EOF\n\0PK\x03\x04\0", None),
            (b"%PDF-1.7\n%%EOF\nPK\x03\x04", None),
            (b"PK\x03\x04%PDF-1.7\n%%EOF", None),
            (b"GIF89a", None),
            (b"<svg xmlns='http://www.w3.org/2000/svg'/>", None),
            (b"<!doctype html>", None),
            (b"RIFF\x04\0\0\0WAVE", None),
            (b"", None),
            (b"\xff\xd8", None),
        ] {
            assert_eq!(MediaType::detect(bytes), media, "{:?}", String::from_utf8_lossy(bytes));
        }
    }
}
