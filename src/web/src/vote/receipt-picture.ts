/** Draws a ballot's receipt. Its QR code holds the whole signed note. */
import { toCheckPath, type SavedBallot } from '../audit/saved-ballot.ts';
import { pictureOf } from '../base/picture.ts';
import { shortCode } from '../base/short-code.ts';
import { bilingual, t } from '../i18n/index.ts';
import { inFours } from './format.ts';
import { W as TEXTS } from './words.ts';

/** The capacity of the largest QR code. Only a malformed receipt can exceed it. */
const MAX_LINK_LENGTH = 2331;
const CAPTION = bilingual(
  '扫码查票。看不出选择，但查得出是哪一户',
  'Scan to check. It shows no choices, but can be traced to a flat.',
);

/** Returns a `data:` URL, or nothing if the picture cannot be drawn. */
export function drawReceipt(origin: string, ballot: SavedBallot, lines: readonly string[]): string | undefined {
  const link = origin + toCheckPath(ballot);
  if (link.length > MAX_LINK_LENGTH) return undefined;

  const trackerLines = (ballot.tracker.match(/.{1,24}/g) ?? []).map(inFours);
  const text = [...lines.filter(Boolean), t(TEXTS.wholeTracker), ...trackerLines];

  return pictureOf([shortCode(ballot.tracker), ...text], link, t(CAPTION));
}
