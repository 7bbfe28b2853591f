/**
 * Applies the rulings to the original result. Each ruling contains the certificate that it supersedes, and the next
 * certificate contains the ruling's digest, so the current certificate signs all of them.
 */
import { hex, utf8 } from '../../crypto/bytes.ts';
import { digestOfText } from '../../crypto/hash.ts';
import type { Bilingual } from '../../i18n/text.ts';
import { attempt } from '../faults.ts';
import type { DigestText } from '../json.ts';
import { at, nth } from '../said.ts';
import type { Work } from './audit.ts';
import { checkCertificate, type Certified } from './certificates.ts';
import { DecideFault, type ItemResult } from './decide.ts';
import { RULINGS } from './files.ts';
import { inLine } from './lines.ts';
import type { Sheet } from './paper.ts';
import { findRulingFault, listAnnulled, type Remedy } from './rulings.ts';

/** A result, and the paper tally sheet that it is based on. */
export interface Count {
  readonly items: readonly ItemResult[];
  readonly sheet: Sheet;
  /** The same in head counts, if the record has a public certificate and it is right. */
  readonly publicItems?: readonly ItemResult[] | undefined;
}

/** The parts of a counted poll that no ruling changes. */
export interface Basis {
  readonly certified: Certified;
  /** Throws a `Fault`. */
  openSheet(bytes: Uint8Array): Sheet;
  /** Adds a sheet to the decrypted totals. Throws a `DecideFault`. */
  decideWith(sheet: Sheet): readonly ItemResult[];
  listSheetFaults(sheet: Sheet, sheetDigest: DigestText): readonly Bilingual[];
}

function applyRemedy(remedy: Remedy, before: Count, basis: Basis): Count | Bilingual {
  if (remedy.type !== 'recount') return before;

  const { value: sheet, fault } = attempt(() => basis.openSheet(utf8(remedy.sheet)));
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

    current = { ...current, publicItems: checkCertificate(work, basis.certified, position + 1, current.items) };
  }

  const annulled = listAnnulled(rulings);
  const mark = (item: ItemResult, position: number): ItemResult => ({
    ...item,
    isAnnulled: annulled.includes(position),
  });
  return { sheet: current.sheet, items: current.items.map(mark), publicItems: current.publicItems?.map(mark) };
}
