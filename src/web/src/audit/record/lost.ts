/** Checks `lost-receipts.json`: receipts of ballots that the log lost (protocol.md Part I section 6). */
import { hex, utf8 } from '../../crypto/bytes.ts';
import type { PointText } from '../../crypto/group.ts';
import { digest } from '../../crypto/hash.ts';
import { Reader, reread, writeSorted } from '../../crypto/json.ts';
import { Note } from '../../crypto/log/note.ts';
import { openReceipt } from '../../crypto/log/receipt.ts';
import { bilingual } from '../../i18n/text.ts';
import { attempt } from '../faults.ts';
import { sumOf, type Weight } from '../outcome/weight.ts';
import { weightOf } from './annex.ts';
import type { Setup, Sides, Work } from './audit.ts';
import { LOST_RECEIPTS } from './files.ts';
import { counting, type History } from './log.ts';
import { receiptKey } from './opening.ts';

/** A summary of the ballots that receipts prove were lost. */
export interface LostVotes {
  readonly receipts: number;
  /** The affected voters who have no counted ballot, either electronic or paper. */
  readonly uncounted: Weight;
}

const readTexts = (bytes: Uint8Array): readonly string[] =>
  reread(bytes, (value) => new Reader(value).list((item) => item.text()), writeSorted);

/** Summarises the lost ballots. Returns undefined if the file is missing or invalid. */
export function checkLostReceipts(
  work: Work,
  { opening }: Setup,
  history: History | undefined,
  [, area]: Sides,
): LostVotes | undefined {
  const texts = work.parse('log', LOST_RECEIPTS, readTexts);
  if (!texts || !opening || !history?.opening) return undefined;

  const { phi } = history.opening;
  work.trays.examine('log', texts.length);

  let lastNotice = 0;
  const voters = new Set<PointText>();
  for (const [at, text] of texts.entries()) {
    const notice = history.notices.get(hex(digest(utf8(text)))) ?? 0;
    const receipt = attempt(() => openReceipt(Note.parse(utf8(text)), receiptKey(opening), phi)).value;
    const logged = receipt && history.leafHashes[receipt.leaf.index];
    if (notice <= lastNotice || !receipt || (logged && hex(logged) === hex(receipt.leafHash))) {
      work.fail(
        'log',
        LOST_RECEIPTS,
        bilingual(
          `[${at}]：不是公开记录接下来写明的丢失选票的回执`,
          `[${at}]: the receipt does not match the next lost ballot in the log`,
        ),
      );
      return undefined;
    }

    lastNotice = notice;
    voters.add(receipt.leaf.credential);
    work.lostReceipts.push(receipt.leaf);
  }

  for (const { credential } of [...counting(history), ...history.papers]) voters.delete(credential);
  const uncounted = sumOf([...voters].flatMap((voter) => weightOf(area.facts.credentials, voter) ?? []));
  return uncounted && { receipts: texts.length, uncounted };
}
