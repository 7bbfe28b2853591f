/** Checks that an evidence file's timestamps and declared restores are consistent. */
import type { BoardEvidence, ConsultationEvidence } from './audit.ts';
import type { End, Line, Opening } from './list.ts';

const HOUR = 3_600_000;
const CLOCK_TOLERANCE = HOUR;
const LATE_ENTRY = 48 * HOUR;
const LAST_TIME = Date.UTC(9999, 11, 30);

/** Beijing and Urumqi time. The file does not say which one the community uses. */
export const UTC_OFFSETS: readonly number[] = [8 * HOUR, 6 * HOUR];

/** Formats a date as `2027-05-01`. Returns undefined if the time is out of range. */
export const toLocalDate = (time: number, offset: number): string | undefined =>
  time <= LAST_TIME ? new Date(time + offset).toISOString().slice(0, 10) : undefined;

/** Compares times from different requests, allowing for clock skew between servers. */
export const isInOrder = (earlier: number, later: number): boolean => earlier <= later + CLOCK_TOLERANCE;

function mayEnd({ purpose, closesAt }: Opening, { state, endedAt, totals }: End): boolean {
  const isEarly = endedAt < closesAt;
  if (purpose === 'opinion') return true;
  if (purpose === 'petition') return state === 'closed' && isEarly;
  if (state === 'closed') return !isEarly || totals?.silent.people === 0n;
  return purpose === 'comments' || isEarly;
}

export function isPossibleEnd(opening: Opening, end: End): boolean {
  const needsOpening = end.state === 'closed' || end.size > 1;
  return (
    mayEnd(opening, end) &&
    (!needsOpening || isInOrder(opening.opensAt, end.endedAt)) &&
    end.provedFrom <= end.endedAt &&
    end.joined < end.size
  );
}

export function isResponseOnTime(line: Line, { opensAt, closesAt }: Opening, end: End): boolean {
  const { signedAt, recordedAt } = line;
  // Releases that predate signing had no deadline for late entry.
  const entryEndsAt = end.provedFrom > opensAt ? Infinity : closesAt + LATE_ENTRY;
  const isRecordedInTime =
    line.enteredBy === undefined ? recordedAt === signedAt : signedAt <= recordedAt && recordedAt < entryEndsAt;
  const fitsUpgrade =
    line.number <= end.joined ? isInOrder(recordedAt, end.provedFrom) : isInOrder(end.provedFrom, recordedAt);

  return (
    opensAt <= signedAt && signedAt < closesAt && isRecordedInTime && fitsUpgrade && isInOrder(recordedAt, end.endedAt)
  );
}

export function areRestoresPossible({ end, lines }: ConsultationEvidence, board: BoardEvidence | undefined): boolean {
  const earlierLeaves = board?.leaves.slice(0, board.leaves.indexOf(board.leaf));
  const boardTimes = new Set(earlierLeaves?.filter(({ type }) => type === 'restore').map(({ at }) => at));

  return end.restores.every(
    ({ at, kept }, index) =>
      kept < end.size &&
      kept > (end.restores[index - 1]?.kept ?? -1) &&
      isInOrder(at, end.endedAt) &&
      isInOrder(lines?.[kept - 1]?.recordedAt ?? 0, at) &&
      (!board || boardTimes.has(at)),
  );
}
