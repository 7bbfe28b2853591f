//! Public notices 公告: their kinds and parts, frozen texts with a digest, and the record of where
//! they were posted.
//!
//! Disputes turn on whether a notice explained the counting rules, the effect of not voting and
//! where to object, and whether it was displayed long enough. A notice can therefore be frozen only
//! if it has every part of its [`Kind`]. A frozen text never changes, and a [`Kind::Correction`]
//! refers to it instead. [`posting`] entries with photos prove how long it was displayed. Kinds and
//! parts follow common practice, and periods come from the rule set.

mod basis;
mod choice;
pub mod draft;
mod fault;
mod kind;
mod known;
pub mod period;
pub mod posting;
mod words;

#[cfg(test)]
mod draft_tests;
#[cfg(test)]
mod tests;

pub use fault::NoticeFault;
use jiff::civil::Date;
pub use kind::{Kind, Part};
pub use known::{Known, OwnerAccess};
use serde::{Deserialize, Serialize};
pub use words::silence_words;
use yepiao_crypto::hash::Digest;
use yepiao_election::jcs::{from_jcs, to_jcs};
use yepiao_election::text::{TextFault, check_line, check_text};

/// The maximum length of a multi-line part.
const MAX_PART_CHARS: usize = 20_000;
/// The maximum length of a single-line part, such as the title.
const MAX_LINE_CHARS: usize = 200;
/// The maximum number of digests in a notice.
const MAX_DIGESTS: usize = 20;

/// A notice as it is frozen: canonical JSON (RFC 8785).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Notice {
    /// The format version, currently 1.
    pub version: u32,
    /// The poll's uuid.
    pub poll: String,
    /// The kind of notice.
    pub kind: Kind,
    /// The local date range that the notice covers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub window: Option<Window>,
    /// The texts, in the order of [`Part::ALL`].
    pub parts: Vec<PartText>,
    /// Digests of what the notice publishes, printed on it: the package, the list, the certificate.
    pub names: Vec<Digest>,
    /// The notice that this one corrects.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub corrects: Option<Digest>,
}

/// An inclusive range of local dates.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Window {
    /// First day, `2026-04-20`.
    #[serde(with = "crate::day")]
    pub from: Date,
    /// Last day, to 24:00.
    #[serde(with = "crate::day")]
    pub until: Date,
}

impl Window {
    pub fn is_single_day(self) -> bool {
        self.from == self.until
    }
}

/// A part and its text.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PartText {
    /// The part that the text belongs to.
    pub part: Part,
    /// The text.
    pub text: String,
}

impl Notice {
    /// Reads the exact bytes of a frozen notice.
    pub fn parse(bytes: &[u8]) -> Result<Self, NoticeFault> {
        let notice: Self = from_jcs(bytes)?;
        notice.faults().into_iter().next().map_or(Ok(notice), Err)
    }

    /// Returns the canonical bytes, whose digest is printed and logged, or all validation errors.
    pub fn freeze(&self) -> Result<Vec<u8>, Vec<NoticeFault>> {
        let faults = self.faults();
        if faults.is_empty() {
            to_jcs(self).map_err(|fault| vec![fault.into()])
        } else {
            Err(faults)
        }
    }

    /// Returns every fault of the notice.
    pub fn faults(&self) -> Vec<NoticeFault> {
        let mut faults = Vec::new();
        if self.version != 1 {
            faults.push(NoticeFault::Version(self.version));
        }

        let out_of_order = self.parts.windows(2).filter_map(|pair| match pair {
            [a, b] if a.part >= b.part => Some(NoticeFault::Order(b.part)),
            _ => None,
        });
        faults.extend(out_of_order);
        let given = |part: &Part| self.parts.iter().any(|text| text.part == *part);
        faults.extend(
            self.kind.parts().into_iter().filter(|part| !given(part)).map(NoticeFault::Missing),
        );

        for PartText { part, text } in &self.parts {
            let checked = match part {
                _ if part.is_one_line() => check_line(text, MAX_LINE_CHARS),
                _ if text.is_empty() => Err(TextFault::Empty),
                _ => check_text(text, MAX_PART_CHARS),
            };
            faults.extend(checked.err().map(|fault| NoticeFault::Text { part: *part, fault }));
            if text.contains(draft::GAP) {
                faults.push(NoticeFault::Gap(*part));
            }
        }

        let needs_window = self.kind.parts().contains(&Part::TimeWindow);
        if self.window.map_or(needs_window, |window| window.until < window.from) {
            faults.push(NoticeFault::Window);
        }
        if self.names.len() > MAX_DIGESTS || self.kind.names_digest() && self.names.is_empty() {
            faults.push(NoticeFault::Names);
        }
        if self.corrects.is_some() != (self.kind == Kind::Correction) {
            faults.push(NoticeFault::Corrects);
        }

        faults
    }
}
