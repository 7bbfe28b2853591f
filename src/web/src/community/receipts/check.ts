/** Verifies a receipt before the owner saves it. Loaded lazily, because it pulls in the elliptic curve library. */
import { formatFingerprint, openLineReceipt, parseKey, toLinkParameter } from '../../audit/evidence/notes.ts';
import { same, utf8 } from '../../crypto/bytes.ts';
import { Fault } from '../../crypto/fault.ts';
import { leafHash } from '../../crypto/log/merkle.ts';
import type { CheckedReceipt, Receipt, ReceiptLine } from './receipt.ts';

/** Verifies a receipt. `isShown` checks that the signed response matches the one on screen. */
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
    const coversResponse =
      line === undefined || (same(leafHash(utf8(line)), signed.hash) && isShown(JSON.parse(line) as ReceiptLine));
    return { ...facts, time: signed.time, isValid: signed.list === list && signed.number === number && coversResponse };
  } catch (reason) {
    if (!(reason instanceof Fault)) throw reason;
    return { ...facts, time: undefined, isValid: false };
  }
}
