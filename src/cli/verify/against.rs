//! `--against OLDER.bel`: checks that an older copy is a prefix of the file.

use yepiao_election::archive::{Comparison, is_prefix};

use super::input::{ErrorTracker, FileError, Input, InputError};
use crate::cli::prelude::*;

/// The result of comparing the file with an older copy.
pub(super) struct Against {
    pub(super) outcome: Comparison,
    /// Whether both have the same length. Two equal files prove nothing about what came later.
    pub(super) same_length: bool,
}

impl Against {
    /// Compares the archive at `older_path` with `newer`, which was opened from `path`.
    pub(super) fn compare<'p>(
        older_path: &'p Path,
        path: &'p Path,
        newer: &mut Input,
    ) -> Result<Self, InputError<'p>> {
        let in_older = |obstacle| (older_path, obstacle);
        let mut older = Input::archive(older_path).map_err(in_older)?;
        let same_length = older.length == newer.length;

        let mut older = ErrorTracker::new(older.read().map_err(in_older)?);
        let mut newer = ErrorTracker::new(newer.read().map_err(|obstacle| (path, obstacle))?);
        match is_prefix(&mut older, &mut newer) {
            Ok(outcome) => Ok(Self { outcome, same_length }),
            // The comparison can only fail with a read error.
            Err(error) => Err(match (older.obstacle(), newer.obstacle()) {
                (Some(obstacle), _) => in_older(obstacle),
                (None, Some(obstacle)) => (path, obstacle),
                (None, None) => (path, FileError::System(0, std::io::Error::other(error))),
            }),
        }
    }

    /// Whether the older copy is a prefix of the file.
    pub(super) const fn holds(&self) -> bool {
        matches!(self.outcome, Comparison::Continues { .. })
    }

    /// Describes the result in one sentence for the list of checks.
    pub(super) fn finding(&self, lang: Language) -> String {
        let record = |event: Option<u64>| {
            event.map_or_default(|event| {
                lang.select([format!("，记录 {event}"), format!(" (event {event})")])
            })
        };

        match self.outcome {
            Comparison::Continues { events } if self.same_length => lang.select([
                format!("与旧文件完全相同，共 {events} 条记录"),
                format!("the two files are the same: {events} events"),
            ]),
            Comparison::Continues { events } => lang.select([
                format!("旧文件的 {events} 条记录都原样在开头"),
                format!("all {events} of its events are here, unchanged"),
            ]),
            Comparison::Differs { offset, event } => {
                let record = record(event);
                lang.select([
                    format!(
                        "从字节 {offset} 起不同{record}：旧文件里有的内容被改过，或这是两次不同的选举"
                    ),
                    format!(
                        "the files differ from byte {offset} on{record}: the older copy's \
                         content was changed, or these are two different elections"
                    ),
                ])
            }
            Comparison::Shorter { offset, event } => {
                let record = record(event);
                lang.select([
                    format!(
                        "这份文件到字节 {offset} 就没有了{record}：旧文件后面的内容被删掉，或两份文件给反了"
                    ),
                    format!(
                        "this file ends at byte {offset}{record}: the rest of the older copy's \
                         content was removed, or the two files were given the wrong way round"
                    ),
                ])
            }
            Comparison::Torn { offset } => lang.select([
                format!(
                    "旧文件自己不完整，到字节 {offset} 就断了；它有的内容都没有改。请换一份完整的旧文件"
                ),
                format!(
                    "the older copy is incomplete and ends at byte {offset}, but matches up to \
                     there. Use a complete copy"
                ),
            ]),
        }
    }
}
