/** Checks that a newer record only adds to an older one. It does not check whether either is valid. */
import { hex, same } from '../../crypto/bytes.ts';
import { digest } from '../../crypto/hash.ts';
import { leafHash } from '../../crypto/log/merkle.ts';
import type { Facts } from '../disclosure/facts.ts';
import { carryOver } from '../disclosure/revision.ts';
import { attempt } from '../faults.ts';
import { withUnitAreas } from '../head-counts.ts';
import type { Source } from '../input.ts';
import { said, type Said } from '../said.ts';
import { readClosing } from './closing.ts';
import { CERTIFICATE, CLOSING, LOG, OPENING, README_EN, RULINGS, strongOwner, SUPPLEMENT } from './files.ts';
import { openContainer, type NotARecord } from './reader.ts';
import type { RecordReport } from './report.ts';
import { readPublicRulings, readRulings } from './rulings.ts';
import { Lines, MAX_LEAF, MIN_LEAF } from './streams.ts';
import { readPublicSupplement, readSupplement } from './supplement.ts';

export interface Comparison {
  /** The newer log begins with all leaves of the older one, and the trustees signed nothing else since. */
  readonly holds: boolean;
  readonly said: Said;
}

/** Anybody can cut a record back to a superseded result, which only a copy with the later rulings reveals. */
function keepsRulings(older: Uint8Array | undefined, { rulings, hasEditions }: RecordReport): boolean {
  if (!older) return true;
  const earlier = hasEditions ? readPublicRulings(older) : readRulings(older);
  return 'value' in earlier && earlier.value.every((ruling, position) => ruling.digest === rulings[position]?.digest);
}

const serialize = (facts: Facts): string =>
  JSON.stringify(facts, (_, value: unknown) => (typeof value === 'bigint' ? String(value) : value));

/** Whether the newer record still discloses what the older one's supplement did. Version 4 is compared in head counts. */
function keepsSupplement(read: (name: string) => Uint8Array | undefined, { opening, rulings, supplement, hasEditions }: RecordReport): boolean {
  const bytes = read(hasEditions ? SUPPLEMENT : README_EN);
  // Anybody could have added a supplement that the service did not sign.
  const earlier = bytes && opening && attempt(() => (hasEditions ? readPublicSupplement(bytes, opening) : readSupplement(bytes, opening))).value;
  if (!earlier?.facts) return true;
  if (!supplement || supplement.size < earlier.size) return false;

  const facts = hasEditions ? withUnitAreas(supplement.facts) : supplement.facts;
  // A later vote can settle a warning about local law. The audit keeps those in the log.
  const lasting = { ...earlier.facts, placeWarnings: [] };
  const newRuling = rulings.slice(earlier.facts.corrections).pop();
  return (
    earlier.facts.periods.every(({ period }) => facts.periods.some((short) => short.period === period)) &&
    serialize(carryOver(facts, lasting, newRuling?.facts)) === serialize(facts)
  );
}

/** Compares an older record with a newer one that was audited. */
export function compare(older: Source, newer: RecordReport): Comparison | NotARecord {
  const container = openContainer(older);
  if (typeof container === 'string') return container;
  const read = (name: string): Uint8Array | undefined => container.stream(name)?.takeAll();
  const no = (zh: string, en: string): Comparison => ({ holds: false, said: said(zh, en) });

  const opening = read(OPENING);
  if (!opening || hex(digest(opening)) !== newer.digests.get(OPENING)) {
    return no('旧文件是另一次表决的档案', 'the older copy is from another poll');
  }
  const known: Uint8Array[] = [];
  const stream = container.stream(LOG);
  const lines = stream && new Lines(stream, MAX_LEAF);
  // Behind a line that is no leaf nothing is compared.
  for (let line = lines?.next(); line !== undefined && line !== 'bad' && line.length >= MIN_LEAF; line = lines?.next()) {
    known.push(leafHash(line));
  }
  const { leafHashes } = newer;
  const index = known.findIndex((hash, at) => at < leafHashes.length && !same(hash, leafHashes[at] as Uint8Array));
  if (index >= 0) {
    return no(`公开记录第 ${index} 条起不同：其中一份损坏了，或者被改过；请都重新下载，再比一次`, `the logs differ from entry ${index} on: one is damaged or was changed; download both again and retry`);
  }
  if (leafHashes.length < known.length) {
    return no(
      `这份的公开记录只有 ${leafHashes.length} 条，旧文件还有更多：有的被删掉，或两份给反了`,
      `this log ends after ${leafHashes.length} entries, but the older one is longer: entries were removed, or the files were swapped`,
    );
  }
  const bytes = read(CLOSING);
  const signed = bytes && attempt(() => readClosing(bytes)).value?.statement;
  if (signed !== undefined && newer.signed !== undefined && signed !== newer.signed) {
    return no(
      '保管人在旧文件里签的是另一个合计：有人签了两次',
      'the older copy has a different signed statement, so someone signed twice',
    );
  }
  const later = (name: string): boolean => name === CLOSING || name === CERTIFICATE || strongOwner(name) !== undefined;
  const hasLostFile = container.names.some((name) => later(name) && !newer.listed.has(name));
  if (hasLostFile || !keepsRulings(read(RULINGS), newer) || !keepsSupplement(read, newer)) {
    return no(
      '旧文件里保管人交来的内容、结果或对结果的说明，新文件里没有了',
      'the older copy has trustee data, a result or a disclosure that is missing here',
    );
  }
  const count = known.length;
  return {
    holds: true,
    said:
      count === leafHashes.length
        ? said(`公开记录完全相同，共 ${count} 条`, `the logs are the same: ${count} entries`)
        : said(`旧文件的 ${count} 条记录都原样在开头`, `all ${count} of its entries are here, unchanged`),
  };
}
