//! `--against OLDER.bel`: checks that an older copy is a prefix of the file.

use yepiao_election::archive::{Comparison, is_prefix};
use yepiao_election::language::Language;

use super::input::{ErrorTracker, FileError, Input};

/// The result of comparing the file with an older copy.
pub(super) struct Against {
    pub(super) outcome: Comparison,
    /// Whether both have the same length. Two equal files prove nothing about what came later.
    pub(super) same_length: bool,
}

/// Which of the two files could not be read.
pub(super) enum ComparisonError {
    Older(FileError),
    Newer(FileError),
}

impl Against {
    pub(super) fn compare(older: &mut Input, newer: &mut Input) -> Result<Self, ComparisonError> {
        let same_length = older.length == newer.length;
        let mut watched_older = ErrorTracker::new(older.read().map_err(ComparisonError::Older)?);
        let mut watched_newer = ErrorTracker::new(newer.read().map_err(ComparisonError::Newer)?);
        match is_prefix(&mut watched_older, &mut watched_newer) {
            Ok(outcome) => Ok(Self { outcome, same_length }),
            // The comparison can only fail with a read error.
            Err(error) => Err(match (watched_older.obstacle(), watched_newer.obstacle()) {
                (Some(obstacle), _) => ComparisonError::Older(obstacle),
                (None, Some(obstacle)) => ComparisonError::Newer(obstacle),
                (None, None) => {
                    ComparisonError::Newer(FileError::System(0, std::io::Error::other(error)))
                }
            }),
        }
    }

    /// Whether the older copy is a prefix of the file.
    pub(super) const fn holds(&self) -> bool {
        matches!(self.outcome, Comparison::Continues { .. })
    }

    /// Describes the result in one sentence for the list of checks.
    pub(super) fn finding(&self, lang: Language) -> String {
        let zh = lang == Language::Chinese;
        let record = |event: Option<u64>| match (event, zh) {
            (Some(event), true) => format!("，记录 {event}"),
            (Some(event), false) => format!(" (event {event})"),
            (None, _) => String::new(),
        };

        match self.outcome {
            Comparison::Continues { events } if self.same_length => match lang {
                Language::Chinese => format!("与旧文件完全相同，共 {events} 条记录"),
                Language::English => format!("the two files are the same: {events} events"),
            },
            Comparison::Continues { events } => match lang {
                Language::Chinese => format!("旧文件的 {events} 条记录都原样在开头"),
                Language::English => format!("all {events} of its events are here, unchanged"),
            },
            Comparison::Differs { offset, event } => {
                let record = record(event);
                match lang {
                    Language::Chinese => {
                        format!(
                            "从字节 {offset} 起不同{record}：旧文件里有的内容被改过，或这是两次不同的选举"
                        )
                    }
                    Language::English => format!(
                        "the files differ from byte {offset} on{record}: the older copy's \
                         content was changed, or these are two different elections"
                    ),
                }
            }
            Comparison::Shorter { offset, event } => {
                let record = record(event);
                match lang {
                    Language::Chinese => {
                        format!(
                            "这份文件到字节 {offset} 就没有了{record}：旧文件后面的内容被删掉，或两份文件给反了"
                        )
                    }
                    Language::English => format!(
                        "this file ends at byte {offset}{record}: the rest of the older copy's \
                         content was removed, or the two files were given the wrong way round"
                    ),
                }
            }
            Comparison::Torn { offset } => match lang {
                Language::Chinese => {
                    format!(
                        "旧文件自己不完整，到字节 {offset} 就断了；它有的内容都没有改。请换一份完整的旧文件"
                    )
                }
                Language::English => format!(
                    "the older copy is incomplete and ends at byte {offset}, but matches up to \
                     there. Use a complete copy"
                ),
            },
        }
    }
}
