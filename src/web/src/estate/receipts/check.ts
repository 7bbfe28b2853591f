/** Checks a receipt before the owner keeps it. It is loaded on demand, because it brings the curve. */
import { formatFingerprint, openLineReceipt, parseKey, toLinkParameter } from '../../audit/evidence/notes.ts';
import { same, utf8 } from '../../crypto/bytes.ts';
import { Fault } from '../../crypto/fault.ts';
import { leafHash } from '../../crypto/log/merkle.ts';
import type { CheckedReceipt, Receipt, ReceiptLine } from './receipt.ts';

/** `isShown` says whether a hashed line is what the page shows to the owner. */
export function checkReceipt(
  { note, key, number, line }: Receipt,
  list: string,
  isShown: (line: ReceiptLine) => boolean,
): CheckedReceipt {
  const facts = {
    number,
    link: `${location.origin}/verify#${toLinkParameter(note)}`,
    fingerprint: formatFingerprint(key),
  };
  try {
    const signed = openLineReceipt(note, parseKey(key));
    const coversLine =
      line === undefined || (same(leafHash(utf8(line)), signed.hash) && isShown(JSON.parse(line) as ReceiptLine));
    return { ...facts, time: signed.time, isSound: signed.list === list && signed.number === number && coversLine };
  } catch (reason) {
    if (!(reason instanceof Fault)) throw reason;
    return { ...facts, time: undefined, isSound: false };
  }
}
