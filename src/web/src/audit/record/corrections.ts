/**
 * Applies the rulings to the original result. Each ruling contains the certificate that it supersedes, and the next
 * certificate contains the ruling's digest, so the current certificate signs all of them.
 */
import { hex, utf8 } from '../../crypto/bytes.ts';
import { digestOfText } from '../../crypto/hash.ts';
import type { Json } from '../../crypto/json.ts';
import type { Bilingual } from '../../i18n/text.ts';
import { attempt } from '../faults.ts';
import type { DigestText } from '../json.ts';
import { at, nth } from '../said.ts';
import type { Work } from './audit.ts';
import { certificateFaults } from './certificate.ts';
import { DecideFault, type ItemResult } from './decide.ts';
import { CERTIFICATE, RULINGS } from './files.ts';
import { inLine } from './lines.ts';
import type { Opening } from './opening.ts';
import { readSheet, type Sheet } from './paper.ts';
import { findRulingFault, listAnnulled, type Remedy } from './rulings.ts';

/** A result, and the paper tally sheet that it is based on. */
export interface Count {
  readonly items: readonly ItemResult[];
  readonly sheet: Sheet;
}

/** The parts of a counted poll that no ruling changes. */
export interface Basis {
  readonly keys: Opening['keys'];
  /** Adds a sheet to the decrypted totals. Throws a `DecideFault`. */
  decideWith(sheet: Sheet): readonly ItemResult[];
  listSheetFaults(sheet: Sheet, sheetDigest: DigestText): readonly Bilingual[];
  /** Builds the payload of an ordinary certificate for these items. */
  buildCertificate(items: readonly ItemResult[]): Readonly<Record<string, Json>>;
}

/** Returns the certificate that was current after this many rulings, and the file that holds it. */
export function findCertificate(
  work: Work,
  rulingCount: number,
): { readonly file: string; readonly bytes: Uint8Array } {
  const next = work.rulings[rulingCount];
  if (next) return { file: RULINGS, bytes: utf8(next.superseded) };
  return { file: CERTIFICATE, bytes: work.files.get(CERTIFICATE) ?? new Uint8Array() };
}

function applyRemedy(remedy: Remedy, before: Count, basis: Basis): Count | Bilingual {
  if (remedy.type !== 'recount') return before;

  const { value: sheet, fault } = attempt(() => readSheet(utf8(remedy.sheet), basis.keys.paper));
  if (fault) return at('计票单', 'sheet', fault);

  try {
    return { items: basis.decideWith(sheet), sheet };
  } catch (error) {
    if (error instanceof DecideFault) return error.said;
    throw error;
  }
}

/** Checks each ruling and the certificate that follows it, and returns the current result. */
export function checkRulings(work: Work, original: Count, basis: Basis): Count {
  const { rulings } = work;
  let current = original;

  for (const [position, ruling] of rulings.entries()) {
    work.trays.examine('certificate', 1);
    const earlier = rulings.slice(0, position);
    const applied =
      findRulingFault(ruling, earlier, original.items.length) ?? applyRemedy(ruling.remedy, current, basis);
    if ('en' in applied) {
      work.fail('certificate', RULINGS, inLine(nth(position), applied));
      return original;
    }
    current = applied;

    if (ruling.remedy.type === 'recount') {
      const sheetDigest = hex(digestOfText(ruling.remedy.sheet));
      for (const fault of basis.listSheetFaults(current.sheet, sheetDigest)) work.fail('paper', RULINGS, fault);
    }

    const expected = {
      ...basis.buildCertificate(current.items),
      supersedes: ruling.supersededDigest,
      ruling: ruling.digest,
      annulled: listAnnulled([...earlier, ruling]),
    };
    const { file, bytes } = findCertificate(work, position + 1);
    for (const fault of certificateFaults(bytes, basis.keys.certificate, expected))
      work.fail('certificate', file, fault.said);
  }

  const annulled = listAnnulled(rulings);
  const items = current.items.map((item, position) => ({ ...item, isAnnulled: annulled.includes(position) }));
  return { ...current, items };
}
