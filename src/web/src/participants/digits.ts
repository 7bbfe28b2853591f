/** The digits that trustees compare by scanning or by telephone (protocol.md Part I, 7). */
import type { DigestText } from '../audit/json.ts';
import { hex } from '../crypto/bytes.ts';
import { digestOfText } from '../crypto/hash.ts';

export const digestOf = (text: string): DigestText => hex(digestOfText(text));

/** The first 16 bytes as 13 groups of three digits. */
export const spokenGroups = (digest: DigestText): string[] =>
  BigInt(`0x${digest.slice(0, 32)}`)
    .toString()
    .padStart(39, '0')
    .match(/.../g) ?? [];

/** The maximum number of trustees. */
const MAX_SPEAKERS = 255;

/**
 * Returns the digits that a trustee reads out. They differ for each trustee, so nobody can copy them from their own
 * screen.
 */
export const groupsOfSpeaker = (digest: DigestText, speaker: number): string[] =>
  spokenGroups(digestOf(`yepiao/spoken/v1|${digest}|${speaker}`));

/**
 * Returns the digits that trustee `own` should accept from `speaker`, or from any other trustee if none is given. These
 * include the shared digits that the command-line tool shows to everyone.
 */
export function expectedGroups(digest: DigestText, own: number, speaker?: number): string[][] {
  const speakers = speaker ? [speaker] : Array.from({ length: MAX_SPEAKERS }, (_, at) => at + 1);
  return [
    spokenGroups(digest),
    ...speakers.filter((other) => other !== own).map((other) => groupsOfSpeaker(digest, other)),
  ];
}

/** Splits user input into groups of three digits. Chinese keyboards may produce full-width digits. */
export const typedGroups = (typed: string): string[] =>
  typed
    .normalize('NFKC')
    .replace(/\D/g, '')
    .match(/.{1,3}/g) ?? [];

export type ScanVerdict = 'same' | 'own' | 'different' | 'unrelated';

/** Compares a scanned QR code, which holds a trustee's 39 digits, exactly as if they had been dictated. */
export function judgeScan(code: string, digest: DigestText, own: number, speaker?: number): ScanVerdict {
  if (!/^\d{39}$/.test(code)) return 'unrelated';
  if (expectedGroups(digest, own, speaker).some((groups) => groups.join('') === code)) return 'same';
  return groupsOfSpeaker(digest, own).join('') === code ? 'own' : 'different';
}
