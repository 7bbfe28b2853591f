/** Whether the signed certificate says what the page shows. */
import { bytes } from '../../base/api.ts';
import { hex, textOf } from '../../crypto/bytes.ts';
import { digest } from '../../crypto/hash.ts';
import { claimsPurpose, jwsPayload } from '../../crypto/jws.ts';
import { itemInForce, standingOf, type SignedItem } from '../../audit/outcome/standing.ts';
import { readOpening } from '../../audit/record/opening.ts';
import { listItemsBeforeDraw } from './current.ts';
import type { Result } from './shape.ts';

interface Signed {
  readonly items: SignedItem[];
  readonly annulled?: number[];
  readonly exact?: string;
}

const readCertificate = (...jws: Parameters<typeof jwsPayload>): Signed => JSON.parse(textOf(jwsPayload(...jws)) ?? '') as Signed;

/** Whether everything that is shown stands so in what was signed, which says more. */
function standsIn(shown: unknown, signed: unknown): boolean {
  if (typeof shown !== 'object' || shown === null) return shown === signed;
  if (typeof signed !== 'object' || signed === null || Array.isArray(shown) !== Array.isArray(signed)) return false;
  if (Array.isArray(shown) && shown.length !== (signed as unknown[]).length) return false;
  const own = signed as Readonly<Record<string, unknown>>;
  return Object.entries(shown).every(([name, value]) => Object.prototype.hasOwnProperty.call(own, name) && standsIn(value, own[name]));
}

/** The winners are not signed, so they must follow from what is. */
function hasCertifiedWinners(result: Result): boolean {
  const { certified, annulled } = result;
  const expected = certified.items.map((item, index) => {
    const chosen = item.type === 'choice' && item.winner ? [item.winner] : [];
    const leaders = item.type === 'committee' ? item.elected : chosen;
    return standingOf(item.readings.by_rule.verdict, leaders, annulled.includes(index));
  });
  return standsIn(expected, listItemsBeforeDraw(result));
}

/**
 * Throws where the certificate is not signed with the key of the opening. A public certificate has no exact areas, so those are compared with the
 * copy that it names by its digest. Staff pass that copy, and a named vote publishes it.
 */
export async function certificateSays(poll: string, result: Result, staffCopy?: Uint8Array): Promise<boolean> {
  const path = (rest: string): string => `polls/${encodeURIComponent(poll)}/${rest}`;
  const [opening, certificate] = await Promise.all([bytes(path('opening/opening.json')), bytes(path('certificate.jws'), { fresh: true })]);
  const key = readOpening(opening).keys.certificate;
  const isPublic = claimsPurpose('public-certificate', textOf(certificate) ?? '');
  const published = readCertificate(isPublic ? 'public-certificate' : 'certificate', key, certificate);
  const exact = isPublic && result.edition === 'full' ? (staffCopy ?? (await bytes(path('certificate.jws?exact=true'), { fresh: true }))) : undefined;
  if (exact && published.exact !== hex(digest(exact))) return false;

  const signed = exact ? readCertificate('certificate', key, exact) : published;
  const items = signed.items.map((item, index) => itemInForce(item, signed.annulled?.includes(index) === true));
  if (!hasCertifiedWinners(result)) return false;
  return hex(digest(certificate)) === result.certificate_digest && standsIn(result.certified, { ...signed, items }) && standsIn(result.annulled, signed.annulled ?? []);
}
