//! Reads and writes the archive's tar members. Each has a 512-byte header and a body that is padded
//! with zeros to a multiple of 512 bytes.
//!
//! Name, size and time determine every byte of a header (Belenios 3.x archive format: an old-style
//! tar header without "ustar", mode 0000644, owner and group 0). So it is not checked field by
//! field but written again and compared.

use std::fmt;
use std::io::Read;

use yepiao_crypto::hash::Digest;

use super::fault::ArchiveFault;
use super::head::Timestamp;

/// The maximum body size of a member: 64 MiB, or about 800,000 credentials. A whole member must fit
/// in memory.
pub const MAX_MEMBER: u64 = 64 << 20;

/// The tar block size. A header takes one block, and bodies are padded to whole blocks.
const BLOCK: usize = 512;

/// The name of a member.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum MemberName {
    /// The first member, `BELENIOS`.
    Head,
    /// `<sha256 of the body>.data.json`
    Data(Digest),
    /// `<sha256 of the body>.event.json`
    Event(Digest),
}

impl MemberName {
    fn parse(name: &[u8]) -> Option<Self> {
        let name = std::str::from_utf8(name).ok()?;
        if name == "BELENIOS" {
            return Some(Self::Head);
        }

        let (digest, suffix) = name.split_once('.')?;
        let digest = digest.parse().ok()?;
        match suffix {
            "data.json" => Some(Self::Data(digest)),
            "event.json" => Some(Self::Event(digest)),
            _ => None,
        }
    }
}

impl fmt::Display for MemberName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Head => f.write_str("BELENIOS"),
            Self::Data(digest) => write!(f, "{digest}.data.json"),
            Self::Event(digest) => write!(f, "{digest}.event.json"),
        }
    }
}

/// A part of a member's header.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum HeaderField {
    /// Bytes 0 to 99: the name and zeros.
    Name,
    /// Bytes 100 to 107: `0000644` and a zero.
    Mode,
    /// Bytes 108 to 123: the user and group IDs, each `0000000` followed by a zero byte.
    Owner,
    /// Bytes 124 to 135: the size as 11 octal digits and a zero.
    Size,
    /// Bytes 136 to 147: the time of the archive as 11 octal digits and a zero.
    Time,
    /// Bytes 148 to 155: the sum of the header's bytes as 6 octal digits, a zero and a space.
    Checksum,
    /// Bytes 156 to 511: `0` and zeros.
    Rest,
}

impl HeaderField {
    /// Where the time begins in a header.
    pub(super) const TIME: u64 = 136;

    fn at(byte: usize) -> Self {
        match byte {
            0..100 => Self::Name,
            100..108 => Self::Mode,
            108..124 => Self::Owner,
            124..136 => Self::Size,
            136..148 => Self::Time,
            148..156 => Self::Checksum,
            _ => Self::Rest,
        }
    }
}

impl fmt::Display for HeaderField {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Name => "name",
            Self::Mode => "mode",
            Self::Owner => "owner",
            Self::Size => "size",
            Self::Time => "time",
            Self::Checksum => "checksum",
            Self::Rest => "type and unused fields",
        })
    }
}

/// Builds the canonical header for a name (at most 100 bytes), size (at most [`MAX_MEMBER`]) and
/// time.
fn header(name: &[u8], size: u64, time: Timestamp) -> Vec<u8> {
    let pad = |block: &mut Vec<u8>, length| {
        block.extend_from_slice([0; BLOCK].get(block.len()..length).unwrap_or_default());
    };

    let fields = format!("0000644\x000000000\x000000000\0{size:011o}\0{:011o}\0", time.seconds());
    // The checksum field itself is summed as spaces. The `0` after it marks a regular file.
    let sum: u64 =
        [name, fields.as_bytes(), b"        0"].concat().into_iter().map(u64::from).sum();

    let mut block = Vec::with_capacity(BLOCK);
    block.extend_from_slice(name);
    pad(&mut block, 100);
    block.extend_from_slice(format!("{fields}{sum:06o}\0 0").as_bytes());
    pad(&mut block, BLOCK);
    block
}

/// Finds the first byte that differs from `expected`. A wrong byte in any field can also change the
/// checksum, so the checksum is reported only if everything else matches.
fn first_mismatch(block: &[u8], expected: &[u8]) -> Option<usize> {
    if block == expected {
        return None;
    }

    let wrong = || {
        let pairs = block.iter().zip(expected).enumerate();
        pairs.filter(|(_, (found, expected))| found != expected).map(|(at, _)| at)
    };
    wrong().find(|&at| HeaderField::at(at) != HeaderField::Checksum).or_else(|| wrong().next())
}

/// Appends the member to `out`: header, body, padding. The body is no longer than [`MAX_MEMBER`].
pub(super) fn write_member(out: &mut Vec<u8>, name: MemberName, body: &[u8], time: Timestamp) {
    let size = u64::try_from(body.len()).unwrap_or(u64::MAX);
    out.extend_from_slice(&header(name.to_string().as_bytes(), size, time));
    out.extend_from_slice(body);
    out.resize(out.len().next_multiple_of(BLOCK), 0);
}

/// Bytes from the end of a body of `size` bytes to the next multiple of 512.
fn padding(size: u64) -> u64 {
    size.wrapping_neg() & 511
}

/// Parses an 11-digit octal header field.
fn octal(digits: Option<&[u8]>) -> Option<u64> {
    let digits = digits.filter(|digits| digits.iter().all(|digit| matches!(digit, b'0'..=b'7')))?;
    u64::from_str_radix(std::str::from_utf8(digits).ok()?, 8).ok()
}

/// A member as read from the file.
pub(super) struct Member {
    /// The file offset of the header.
    pub(super) offset: u64,
    /// The name in the header, with bytes other than printable ASCII escaped.
    pub(super) label: String,
    /// The parsed name, if it is valid.
    pub(super) name: Option<MemberName>,
    /// The time in its header, if that can be read.
    pub(super) time: Option<Timestamp>,
    pub(super) body: Vec<u8>,
    /// The computed SHA-256 of the body, which may differ from the digest in the name.
    pub(super) digest: Digest,
}

impl Member {
    /// The file offset of the body.
    pub(super) fn body_offset(&self) -> u64 {
        self.offset.saturating_add(512)
    }
}

/// Reads members in order, continuing after a fault as long as the next member can be located.
pub(super) struct Members<R> {
    pub(super) input: R,
    /// Bytes read.
    pub(super) offset: u64,
    /// The timestamp required in every header. It is taken from the second member if the first does
    /// not determine it.
    pub(super) time: Option<Timestamp>,
    /// Whether a fault has made it impossible to locate the next member.
    pub(super) out_of_sync: bool,
}

impl<R: Read> Members<R> {
    pub(super) fn new(input: R) -> Self {
        Self { input, offset: 0, time: None, out_of_sync: false }
    }

    /// Returns the next member, or `None` at the end of the file or after a fatal fault.
    pub(super) fn next(&mut self, faults: &mut Vec<ArchiveFault>) -> Option<Member> {
        if self.out_of_sync {
            return None;
        }

        self.read_member(faults).unwrap_or_else(|fault| {
            self.out_of_sync = true;
            faults.push(fault);
            None
        })
    }

    /// Reads one member. An error means that the next member cannot be located.
    fn read_member(
        &mut self,
        faults: &mut Vec<ArchiveFault>,
    ) -> Result<Option<Member>, ArchiveFault> {
        let start = self.offset;
        let block = self.read_up_to(512)?;
        // An empty file counts as truncated, because its first member is missing.
        if block.is_empty() && start > 0 {
            return Ok(None);
        }
        let truncated = |offset| ArchiveFault::Truncated { offset, member: start };
        if block.len() < BLOCK {
            return Err(truncated(self.offset));
        }

        let name_field = block.get(..100).unwrap_or_default();
        let raw_name = name_field.split(|&byte| byte == 0).next().unwrap_or_default();
        let name = MemberName::parse(raw_name);
        let label = raw_name.escape_ascii().to_string();
        let size = self.size(&block, start, &label);
        if start == 0 && name != Some(MemberName::Head) && size.is_err() {
            return Err(ArchiveFault::NotAnArchive);
        }
        let size = size?;

        let time = octal(block.get(136..147)).and_then(Timestamp::new);
        if start > 0 {
            self.time = self.time.or(time);
        }
        let expected = header(raw_name, size, self.time.or(time).unwrap_or_default());
        if let Some(at) = first_mismatch(&block, &expected) {
            let offset = start.saturating_add(u64::try_from(at).unwrap_or(u64::MAX));
            let field = HeaderField::at(at);
            faults.push(ArchiveFault::Header { offset, name: label.clone(), field });
        }

        if (name == Some(MemberName::Head)) != (start == 0) || name.is_none() {
            faults.push(ArchiveFault::Name { offset: start, name: label.clone() });
        }

        let body = self.read_up_to(size)?;
        let body_end = self.offset;
        let zeros = self.read_up_to(padding(size))?;
        if self.offset
            != start.saturating_add(512).saturating_add(size).saturating_add(padding(size))
        {
            return Err(truncated(self.offset));
        }
        if let Some(at) = zeros.iter().position(|&byte| byte != 0) {
            let offset = body_end.saturating_add(u64::try_from(at).unwrap_or(u64::MAX));
            faults.push(ArchiveFault::Padding { offset, name: label.clone() });
        }

        let digest = Digest::of(&body);
        if let Some(MemberName::Data(claimed) | MemberName::Event(claimed)) = name
            && claimed != digest
        {
            faults.push(ArchiveFault::Digest {
                offset: start,
                name: label.clone(),
                actual: digest,
            });
        }

        Ok(Some(Member { offset: start, label, name, time, body, digest }))
    }

    /// Parses and validates the size in the header `block`.
    fn size(&self, block: &[u8], start: u64, label: &str) -> Result<u64, ArchiveFault> {
        if block.iter().all(|&byte| byte == 0) {
            return Err(ArchiveFault::Zeros { offset: start });
        }

        match octal(block.get(124..135)) {
            Some(size) if size <= MAX_MEMBER => Ok(size),
            Some(size) => Err(ArchiveFault::TooBig { offset: start, name: label.into(), size }),
            None => {
                Err(ArchiveFault::Size { offset: start.saturating_add(124), name: label.into() })
            }
        }
    }

    /// Reads `length` bytes, or fewer at the end of the file. `length` is untrusted, so the buffer
    /// grows only as data arrives.
    fn read_up_to(&mut self, length: u64) -> Result<Vec<u8>, ArchiveFault> {
        let mut bytes = Vec::new();
        let outcome = (&mut self.input).take(length).read_to_end(&mut bytes);
        self.offset = self.offset.saturating_add(u64::try_from(bytes.len()).unwrap_or(u64::MAX));
        match outcome {
            Ok(_) => Ok(bytes),
            Err(error) => {
                Err(ArchiveFault::Read { offset: self.offset, reason: error.to_string() })
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tar_header_matches_the_independent_tool() {
        let real = include_bytes!("../../../../tests/vectors/archives/mini.bel");
        let time = Timestamp::new(1_795_375_820).unwrap();
        assert_eq!(header(b"BELENIOS", 38, time), real[..512]);

        let mut out = Vec::new();
        write_member(&mut out, MemberName::Head, &real[512..550], time);
        assert_eq!(out, real[..1024]);
    }

    #[test]
    fn padding_fills_the_block() {
        assert_eq!([0, 1, 511, 512, 513, u64::MAX].map(padding), [0, 511, 1, 0, 511, 1]);
    }

    #[test]
    fn member_names_parse_only_in_canonical_form() {
        let hex = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";
        for name in ["BELENIOS", &format!("{hex}.data.json"), &format!("{hex}.event.json")] {
            assert_eq!(MemberName::parse(name.as_bytes()).unwrap().to_string(), name);
        }
        for wrong in [
            "",
            "belenios",
            hex,
            &format!("{hex}.json"),
            &format!("{}.data.json", hex.to_uppercase()),
        ] {
            assert_eq!(MemberName::parse(wrong.as_bytes()), None, "{wrong}");
        }
    }

    #[test]
    fn size_field_accepts_only_octal_digits() {
        assert_eq!(octal(Some(b"00000000046")), Some(38));
        assert_eq!(octal(Some(b"77777777777")), Some((1 << 33) - 1));
        for wrong in [b"0000000008 ", b"+0000000046", b" 0000000046", b"\x80\0\0\0\0\0\0\0\0\0\0"] {
            assert_eq!(octal(Some(wrong)), None);
        }
    }

    #[test]
    fn huge_declared_size_is_reported_as_truncated_or_too_big() {
        let mut file = header(b"BELENIOS", MAX_MEMBER, Timestamp::default());
        file.extend_from_slice(b"short");
        let mut members = Members::new(&file[..]);
        let mut faults = Vec::new();
        assert!(members.next(&mut faults).is_none());
        assert_eq!(faults, [ArchiveFault::Truncated { offset: 517, member: 0 }]);

        let file = header(b"BELENIOS", MAX_MEMBER + 1, Timestamp::default());
        let mut faults = Vec::new();
        assert!(Members::new(&file[..]).next(&mut faults).is_none());
        assert!(
            matches!(faults[..], [ArchiveFault::TooBig { size: 67_108_865, .. }]),
            "{faults:?}"
        );
    }
}
