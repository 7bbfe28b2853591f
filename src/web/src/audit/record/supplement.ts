/**
 * Reads the supplement, which has the latest facts. It is `supplement.jws` in version 4, and a signed line in the English
 * README before that.
 */
import { same, utf8 } from '../../crypto/bytes.ts';
import { Reader, type Json } from '../../crypto/json.ts';
import { jwsPayload, openJws } from '../../crypto/jws.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { NO_FACTS, readStatement, updateFacts, type Facts } from '../disclosure/facts.ts';
import { carryOver } from '../disclosure/revision.ts';
import { weighItems, type Attested, type CurrentResult, type Effect } from '../disclosure/weigh.ts';
import { Finding } from '../faults.ts';
import { readInHeadCounts } from '../head-counts.ts';
import { digestText, readCanonical, wholeNumber, type DigestText } from '../json.ts';
import type { Setup, Work } from './audit.ts';
import { resolveFacts } from './editions.ts';
import { CERTIFICATE, README_EN, SUPPLEMENT } from './files.ts';

const TAG = utf8('yepiao/supplement/v1 ');
const LINE_FEED = 0x0a;
const OTHER_RESULT = bilingual('补充说明不属于这份结果证书', "payload: certificate: not the record's certificate");
const EMPTY = bilingual('补充说明没有内容', 'payload: reasons: no statement of facts');

export interface Supplement {
  /** The facts, together with anything that they leave out of earlier ones. */
  readonly facts: Facts;
  /** The number of log entries that the facts take into account. */
  readonly size: number;
  /** The facts as they were signed, with the areas that the record has. */
  readonly signed: Facts;
  /** Only in version 4. */
  readonly attested?: Attested;
}

/** Works on bytes, because the rest of the README is not checked and need not be valid text. */
function findSignedLine(readme: Uint8Array): Uint8Array | undefined {
  let end = readme.length;
  while (end > 0) {
    const start = readme.lastIndexOf(LINE_FEED, end - 1) + 1;
    const line = readme.subarray(start, end);
    if (same(line.subarray(0, TAG.length), TAG)) return line.subarray(TAG.length);
    end = start - 1;
  }
  return undefined;
}

function readPayload(bytes: Uint8Array): { certificate: string; facts: Facts | undefined; size: number } {
  return readCanonical(bytes, (reader) => {
    const fields = reader.fields(['certificate', 'reasons', 'size']);

    let facts: Facts | undefined;
    for (const reason of fields.reasons.list((item) => item.text())) {
      facts = updateFacts(facts, { type: 'state', state: 'counted', reason });
    }
    return { certificate: digestText(fields.certificate), facts, size: wholeNumber(fields.size) };
  });
}

/** Throws a `Fault` if the README has a supplement that is malformed or wrongly signed. */
export function readSupplement(
  readme: Uint8Array,
  { keys }: NonNullable<Setup['opening']>,
): ReturnType<typeof readPayload> | undefined {
  const signed = findSignedLine(readme);
  return signed && readPayload(jwsPayload('supplement', keys.certificate, signed));
}

function readEffect(reader: Reader): Effect {
  const fields = reader.fields(['contested', 'could_change', 'non_voters_could_change']);
  return {
    couldChange: fields.could_change.bool(),
    isContested: fields.contested.bool(),
    nonVotersCouldChange: fields.non_voters_could_change.bool(),
  };
}

/** In its facts, each voter has an area of 1. */
interface PublicSupplement extends Attested {
  readonly certificate: DigestText;
  readonly size: number;
  readonly headCounts: Json;
  readonly exact: DigestText;
}

/** Reads `supplement.jws`. Throws a `Fault` if it is malformed or wrongly signed. */
export function readPublicSupplement(bytes: Uint8Array, { keys }: NonNullable<Setup['opening']>): PublicSupplement {
  const payload = new Reader(openJws('public-supplement', keys.certificate, bytes));
  const { certificate, exact, facts, items, size } = payload.fields(['certificate', 'exact', 'facts', 'items', 'size']);
  return {
    certificate: digestText(certificate),
    size: wholeNumber(size),
    headCounts: facts.json(),
    exact: digestText(exact),
    facts: readInHeadCounts(facts.json(), readStatement),
    effects: items.list(readEffect),
  };
}

const describeMismatch = (field: string): Bilingual =>
  bilingual(`${field}：与档案不符`, `${field}: does not match the record`);

export function checkSupplement(work: Work, { opening }: Setup, atCount: Facts = NO_FACTS): Supplement | undefined {
  const expected = work.digests.get(CERTIFICATE);
  if (expected === undefined || !opening) return undefined;

  const ruled = work.rulings[work.rulings.length - 1]?.facts;
  if (work.hasEditions) {
    return work.parse('certificate', SUPPLEMENT, (bytes) => {
      const { certificate, size, headCounts, exact, ...attested } = readPublicSupplement(bytes, opening);
      if (certificate !== expected) throw new Finding(describeMismatch('certificate'));

      const signed = resolveFacts(work, opening.keys, headCounts, exact);
      return { facts: carryOver(signed, atCount, ruled), size, signed, attested };
    });
  }

  const payload = work.parse('certificate', README_EN, (readme) => readSupplement(readme, opening));
  if (!payload) return undefined;

  const { certificate, facts, size } = payload;
  if (certificate === expected && facts) return { facts: carryOver(facts, atCount, ruled), size, signed: facts };

  work.fail('certificate', README_EN, certificate === expected ? EMPTY : OTHER_RESULT);
  return undefined;
}

const isSameEffect = (one: Effect, other: Effect | undefined): boolean =>
  one.couldChange === other?.couldChange &&
  one.isContested === other.isContested &&
  one.nonVotersCouldChange === other.nonVotersCouldChange;

/** Checks what the supplement says that its facts mean for each item. That needs the full record. */
export function checkEffects(work: Work, { signed, attested }: Supplement, result: CurrentResult): void {
  if (!attested) return;

  const { effects } = attested;
  const agrees =
    effects.length === result.items.length &&
    (work.edition === 'public' ||
      weighItems(result, signed).every((item, index) => isSameEffect(item, effects[index])));
  if (!agrees) work.fail('certificate', SUPPLEMENT, describeMismatch('items'));
}
