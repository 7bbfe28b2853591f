//! Every sentence about an archive, in Chinese and English.
//!
//! The English messages are the errors' own `Display` output, with 0-based positions as in the
//! file. The Chinese ones are for readers of a printed report, so they number questions, answers
//! and list entries from 1, as a ballot does. Byte offsets and record numbers are unchanged. Every
//! `match` is exhaustive, so a new fault does not compile without a Chinese message.

mod archive;
mod ballot;
mod check;
mod closing;
mod custody;
mod fault;
mod limits;
mod log;
mod making;
mod outcome;
mod record;
mod record_fault;
mod record_parts;
mod registrar;
mod roll_import;
mod setup;
mod tally;
#[cfg(test)]
mod tests;

use std::fmt::Display;

pub(crate) use check::{meaning, name};
pub(crate) use limits::{Limit, RECORD_LIMITS, list_archive_limits};
pub(crate) use log::state_word;
pub(crate) use outcome::{conclusion, is_failure, sign, stage, word};
pub(crate) use record::{
    record_check, record_conclusion, record_meaning, record_stage, record_stage_code,
};
pub(crate) use roll_import::{repaired, waits};
use yepiao_crypto::group::NotAPoint;
use yepiao_election::json::JsonFault;

use crate::cli::prelude::*;

/// A value with a Chinese message. `Display` provides the English one.
pub(crate) trait Chinese: Display {
    /// The Chinese message, without a full stop.
    fn zh(&self) -> String;

    /// The message in the given language.
    fn say(&self, lang: Language) -> String {
        match lang {
            Language::Chinese => self.zh(),
            Language::English => self.to_string(),
        }
    }

    /// The error of a command that has found this fault in a file.
    fn in_file(&self, path: &Path, lang: Language) -> CommandError {
        CommandError::at(path, self.say(lang))
    }
}

impl Chinese for JsonFault {
    fn zh(&self) -> String {
        match self {
            Self::Shape { path, reason } if path == "." => {
                format!("内容的格式不对（程序原话：{reason}）")
            }
            Self::Shape { path, reason } => format!("{path} 处的格式不对（程序原话：{reason}）"),
            Self::NotCanonical { at } => format!("从其中第 {at} 字节起，写法不是规定的唯一写法"),
        }
    }
}

impl Chinese for NotAPoint {
    fn zh(&self) -> String {
        match self {
            Self::NotOnCurve => "不是曲线上的点",
            Self::NotCanonical => "点的写法不是规定的唯一写法",
            Self::NotPrimeOrder => "点不在规定的群里",
        }
        .to_owned()
    }
}

/// Converts a 0-based index to a 1-based position.
fn nth(index: usize) -> usize {
    index.saturating_add(1)
}
