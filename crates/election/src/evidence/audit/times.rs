//! Checks that a file's timestamps and declared restores are consistent.

use std::collections::HashSet;

use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::{self, Offset};

use super::{Check, CheckedBoard, CheckedList, EvidenceError};
use crate::evidence::board::BoardLeaf;
use crate::evidence::file::MANIFEST;
use crate::evidence::list::{End, EndState, LineLeaf, Opening, Purpose, Restore};
use crate::evidence::recount::find_line;
use crate::time::HOUR_MS;

/// Two requests can read different clocks. A forger can choose any times, so a tighter limit would
/// only catch honest services.
const CLOCK_TOLERANCE_MS: i64 = HOUR_MS;
const LATE_ENTRY_MS: i64 = 48 * HOUR_MS;

/// Beijing and Urumqi time. The file does not say which one the community uses.
pub(super) const UTC_OFFSETS: [Offset; 2] = [tz::offset(8), tz::offset(6)];

pub(super) fn to_local_date(time: i64, offset: Offset) -> Option<Date> {
    Some(offset.to_datetime(Timestamp::from_millisecond(time).ok()?).date())
}

/// Compares times that were read in different requests.
pub(in crate::evidence) const fn is_in_order(earlier: i64, later: i64) -> bool {
    earlier <= later.saturating_add(CLOCK_TOLERANCE_MS)
}

pub(super) fn is_possible_end(opening: &Opening, end: &End) -> bool {
    let is_early = end.ended_at < opening.closes_at;
    let is_complete = end.totals.as_ref().is_some_and(|totals| totals.silent.people == 0);
    let may_end = match (end.state, opening.purpose) {
        (EndState::Closed, Purpose::SignedVote | Purpose::Comments) => !is_early || is_complete,
        (EndState::Closed, Purpose::Petition) | (EndState::Cancelled, Purpose::SignedVote) => {
            is_early
        }
        (EndState::Cancelled, Purpose::Petition) => false,
        (_, Purpose::Opinion | Purpose::Comments) => true,
    };
    let needs_opening = end.state == EndState::Closed || end.size > 1;

    may_end
        && (!needs_opening || is_in_order(opening.opens_at, end.ended_at))
        && end.proved_from <= end.ended_at
        && end.joined < end.size
}

pub(super) fn is_line_in_time(line: &LineLeaf, opening: &Opening, end: &End) -> bool {
    let is_recorded_in_time = if line.entered_by.is_none() {
        line.recorded_at == line.signed_at
    } else {
        // Releases from before signed evidence had no time limit for late entry.
        let predates_limit = end.proved_from > opening.opens_at;
        line.signed_at <= line.recorded_at
            && (predates_limit
                || line.recorded_at < opening.closes_at.saturating_add(LATE_ENTRY_MS))
    };
    let fits_upgrade = if line.number <= end.joined {
        is_in_order(line.recorded_at, end.proved_from)
    } else {
        is_in_order(end.proved_from, line.recorded_at)
    };

    (opening.opens_at..opening.closes_at).contains(&line.signed_at)
        && is_recorded_in_time
        && fits_upgrade
        && is_in_order(line.recorded_at, end.ended_at)
}

pub(super) fn are_restores_possible(list: &CheckedList, board: Option<&CheckedBoard>) -> bool {
    let end = &list.end;
    let board_times = board.map(list_restores_before_entry);
    let is_possible = |restore: &Restore| {
        let last_kept = find_line(&list.lines, restore.kept);
        restore.kept < end.size
            && is_in_order(restore.at, end.ended_at)
            && last_kept.is_none_or(|line| is_in_order(line.recorded_at, restore.at))
            && board_times.as_ref().is_none_or(|times| times.contains(&restore.at))
    };

    end.restores.is_sorted_by(|earlier, later| earlier.kept < later.kept)
        && end.restores.iter().all(is_possible)
}

fn list_restores_before_entry(board: &CheckedBoard) -> HashSet<i64> {
    let earlier = board.leaves.iter().take_while(|leaf| leaf.entry_number() != Some(board.number));
    earlier.filter(|leaf| matches!(leaf, BoardLeaf::Restore { .. })).map(BoardLeaf::time).collect()
}

/// Other entries are ignored, because one that was posted with a wrong clock would otherwise
/// invalidate every later file of the community.
pub(super) fn check_packing_time(
    made_at: i64,
    board: Option<&CheckedBoard>,
    list: Option<&CheckedList>,
) -> Result<(), EvidenceError> {
    let is_possible = board.is_none_or(|board| is_in_order(board.posted_at, made_at))
        && list.is_none_or(|list| is_in_order(list.end.ended_at, made_at));
    Check::ImpossibleTime.require(is_possible, MANIFEST)
}
