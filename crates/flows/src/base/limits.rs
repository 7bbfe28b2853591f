//! Limits that appear in error messages. The check and its message use the same constant.

/// Maximum number of active API tokens per account.
pub(crate) const MAX_PROGRAM_TOKENS: i64 = 10;

/// Maximum number of attachments that a community stores.
pub(crate) const MAX_ANNEXES: i64 = 500;
/// How long an unused attachment is kept, so that there is time to save the draft poll.
pub(crate) const UNUSED_ANNEX_DAYS: i64 = 7;
/// A picture with this many pixels is accepted in every format. Most formats allow more.
pub(crate) const SAFE_PICTURE_PIXELS: u64 = 12_000_000;

/// How many days must pass before a phone number that staff changed can edit or withdraw a
/// nomination made with a different number.
pub(crate) const NEW_NUMBER_WAIT_DAYS: i64 = 7;

/// How many days the committee has to undo its own take-down.
pub(crate) const UNDO_TAKE_DOWN_DAYS: i64 = 7;

/// Maximum number of memos of one kind in a poll.
pub(crate) const MAX_MEMOS: usize = 200;
/// Minimum time between two reminders to the same stairwell.
pub(crate) const STAIR_REMINDER_DAYS: i64 = 3;
/// How long envelopes can be entered after voting ends. This uses two of the three days within
/// which the result is usually due.
pub(crate) const ENVELOPE_GRACE_HOURS: i64 = 48;

/// Maximum number of board entries that staff can post within 24 hours. It is limited because
/// entries are never deleted.
pub(crate) const MAX_BOARD_ENTRIES_PER_DAY: usize = 50;
/// Maximum number of meetings in a committee's term: more than one a week for five years.
pub(crate) const MAX_MEETINGS_PER_TERM: usize = 300;
/// Maximum number of draft or open named lists that a community's staff can have.
pub(crate) const MAX_UNFINISHED_LISTS: usize = 30;
/// Maximum number of responses per voter in a named list. The owner's responses and those entered
/// by staff are counted separately, so that neither side can block the other.
pub(crate) const MAX_LINES_PER_VOTER: usize = 30;
/// Maximum number of scans of one named list.
pub(crate) const MAX_LIST_SCANS: i64 = 500;

/// The maximum number of decisions about one import. This allows four for each of 50,000 rows.
pub(crate) const MAX_IMPORT_DECISIONS: usize = 200_000;
/// The maximum size of the corrections and reasons in one import's decisions, in bytes.
pub(crate) const MAX_IMPORT_DECISION_TEXT: usize = 48 << 20;
