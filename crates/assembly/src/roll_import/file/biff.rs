//! The records of an `.xls` file's stream, and the numbers and texts in them (\[MS-XLS\] 2.1.4).

use std::collections::BTreeMap;

use super::styled::Format;
use crate::roll_import::sheet::ImportRefusal;

/// A record that holds the rest of the record before it.
const CONTINUE: u16 = 0x003c;

/// The unread content of a record, with its continuations.
pub(super) struct Record<'a> {
    data: &'a [u8],
    /// The rest of the stream after `data`.
    rest: &'a [u8],
}

/// The records of a stream with their kinds, up to the first one that is cut off.
pub(super) fn records(stream: &[u8]) -> impl Iterator<Item = (u16, Record<'_>)> {
    std::iter::successors(first_record(stream), |(_, record)| first_record(record.rest))
}

fn first_record(stream: &[u8]) -> Option<(u16, Record<'_>)> {
    let (kind, rest) = stream.split_first_chunk()?;
    let (length, rest) = rest.split_first_chunk()?;
    let (data, rest) = rest.split_at_checked(u16::from_le_bytes(*length).into())?;
    Some((u16::from_le_bytes(*kind), Record { data, rest }))
}

impl Record<'_> {
    fn continuation(&self) -> Option<Self> {
        first_record(self.rest).filter(|(kind, _)| *kind == CONTINUE).map(|(_, record)| record)
    }

    pub(super) fn is_at_end(&self) -> bool {
        self.data.is_empty() && self.continuation().is_none()
    }

    fn byte(&mut self) -> Result<u8, ImportRefusal> {
        loop {
            match self.data.split_off_first() {
                Some(byte) => return Ok(*byte),
                None => *self = self.continuation().ok_or(ImportRefusal::Damaged)?,
            }
        }
    }

    pub(super) fn bytes<const N: usize>(&mut self) -> Result<[u8; N], ImportRefusal> {
        let mut bytes = [0; N];
        for byte in &mut bytes {
            *byte = self.byte()?;
        }
        Ok(bytes)
    }

    pub(super) fn skip(&mut self, count: usize) -> Result<&mut Self, ImportRefusal> {
        (0..count).try_for_each(|_| self.byte().map(drop))?;
        Ok(self)
    }

    pub(super) fn u16(&mut self) -> Result<u16, ImportRefusal> {
        self.bytes().map(u16::from_le_bytes)
    }

    /// A count, index or position of four bytes.
    pub(super) fn size(&mut self) -> Result<usize, ImportRefusal> {
        usize::try_from(u32::from_le_bytes(self.bytes()?)).map_err(|_| ImportRefusal::Damaged)
    }

    /// Reads a length-prefixed string.
    pub(super) fn text(&mut self) -> Result<String, ImportRefusal> {
        let length = self.u16()?;
        self.characters(length)
    }

    /// Like [`Self::text`], but starts each run with the [`Format::marker`] of its font.
    pub(super) fn marked_text(&mut self, fonts: &[Format]) -> Result<String, ImportRefusal> {
        let length = self.u16()?;
        self.marked_characters(length, fonts)
    }

    /// Reads a string of `length` UTF-16 code units, skipping formatting and phonetic data.
    pub(super) fn characters(&mut self, length: u16) -> Result<String, ImportRefusal> {
        self.marked_characters(length, &[])
    }

    fn marked_characters(
        &mut self,
        length: u16,
        fonts: &[Format],
    ) -> Result<String, ImportRefusal> {
        if length == 0 && self.is_at_end() {
            return Ok(String::new());
        }

        let mut flags = self.byte()?;
        let runs = if flags & 8 == 0 { 0 } else { usize::from(self.u16()?) };
        let phonetic = if flags & 4 == 0 { 0 } else { self.size()? };

        let mut units = Vec::new();
        for _ in 0..length {
            // Each continuation says again whether a character has one byte or two.
            if self.data.is_empty() {
                flags = self.byte()?;
            }
            units.push(if flags & 1 == 0 { self.byte()?.into() } else { self.u16()? });
        }

        let mut formats = BTreeMap::new();
        for _ in 0..runs {
            let start = usize::from(self.u16()?);
            formats.extend(fonts.get(usize::from(self.u16()?)).map(|format| (start, *format)));
        }
        self.skip(phonetic)?;

        let mut marked = Vec::with_capacity(units.len());
        for (index, unit) in units.into_iter().enumerate() {
            if let Some(format) = formats.get(&index) {
                marked.extend_from_slice(format.marker().encode_utf16(&mut [0; 2]));
            }
            marked.push(unit);
        }
        Ok(String::from_utf16_lossy(&marked))
    }
}
