/** Reads the supplement, a signed line in the English README with what the log has disclosed since the count. */
import { same, utf8 } from '../../crypto/bytes.ts';
import { jwsPayload } from '../../crypto/jws.ts';
import { bilingual } from '../../i18n/text.ts';
import { NO_FACTS, updateFacts, type Facts } from '../disclosure/facts.ts';
import { carryOver } from '../disclosure/revision.ts';
import { digestText, readCanonical, wholeNumber } from '../json.ts';
import type { Setup, Work } from './audit.ts';
import { CERTIFICATE, README_EN } from './files.ts';

const TAG = utf8('yepiao/supplement/v1 ');
const LINE_FEED = 0x0a;
const OTHER_RESULT = bilingual('补充说明不属于这份结果证书', "payload: certificate: not the record's certificate");
const EMPTY = bilingual('补充说明没有内容', 'payload: reasons: no statement of facts');

export interface Supplement {
  readonly facts: Facts;
  /** The number of log entries that the facts take into account. */
  readonly size: number;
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

export function checkSupplement(work: Work, { opening }: Setup, atCount: Facts = NO_FACTS): Supplement | undefined {
  const expected = work.digests.get(CERTIFICATE);
  if (expected === undefined || !opening) return undefined;

  const payload = work.parse('certificate', README_EN, (readme) => readSupplement(readme, opening));
  if (!payload) return undefined;

  const { certificate, facts, size } = payload;
  const ruled = work.rulings[work.rulings.length - 1]?.facts;
  if (certificate === expected && facts) return { facts: carryOver(facts, atCount, ruled), size };

  work.fail('certificate', README_EN, certificate === expected ? EMPTY : OTHER_RESULT);
  return undefined;
}
