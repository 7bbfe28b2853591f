//! Decodes text files as Excel and Notepad save them on Chinese Windows.

use std::borrow::Cow;

use encoding_rs::{GB18030, UTF_8};

/// Decodes UTF-8, GB18030 (which includes GBK and GB 2312), or UTF-16 with a byte order mark. Also
/// returns whether any bytes were malformed. They become U+FFFD.
pub fn decode(bytes: &[u8]) -> (Cow<'_, str>, bool) {
    let default = if is_mostly_utf8(bytes) { UTF_8 } else { GB18030 };
    let (text, _, is_malformed) = default.decode(bytes);
    (text, is_malformed)
}

/// Decoding GB18030 as UTF-8 yields more errors than three-byte (Han) characters.
///
/// Exporters truncate cells in the middle of a character. That rules out `chardetng`, which rejects
/// an encoding at its first malformed byte.
fn is_mostly_utf8(bytes: &[u8]) -> bool {
    let faults = bytes.utf8_chunks().filter(|chunk| !chunk.invalid().is_empty()).count();
    let characters = bytes.utf8_chunks().flat_map(|chunk| chunk.valid().chars());
    let wide = characters.filter(|character| character.len_utf8() == 3);

    faults == 0 || faults.saturating_mul(2) < wide.count()
}
