/** Compares each certificate in a record with the result that the record gives. */
import { utf8 } from '../../crypto/bytes.ts';
import type { VerifyingKey } from '../../crypto/ed25519.ts';
import type { Json } from '../../crypto/json.ts';
import { attempt, saidOf } from '../faults.ts';
import { digestText } from '../json.ts';
import { toAreaBounds } from '../outcome/area-bounds.ts';
import { writeParticipation, type Participation } from './annex.ts';
import type { Work } from './audit.ts';
import { certificateFaults, itemJson, listDifferences, type CertificateFault } from './certificate.ts';
import { DecideFault, type ItemResult } from './decide.ts';
import { CERTIFICATE, RULINGS } from './files.ts';
import type { Package } from './package.ts';
import { toPublicItems, writePublicFigures } from './public/certificate.ts';
import { openPublicCertificate } from './public/shape.ts';
import { writePublicParticipation } from './public/turnout.ts';
import type { Rules } from './rules.ts';
import { listAnnulled, type Ruling } from './rulings.ts';

type JsonObject = Readonly<Record<string, Json>>;

/** What all certificates of a record share. */
export interface Certified {
  readonly key: VerifyingKey;
  readonly announced: Package;
  readonly rules: Rules;
  readonly participation: Participation;
  /** The fields that are the same in both editions. */
  readonly common: JsonObject;
}

/** Returns the fields by which the certificate after `count` rulings follows from the last of them. */
function writeSupersession(rulings: readonly Ruling[], count: number): JsonObject {
  const last = rulings[count - 1];
  if (!last) return {};
  return { supersedes: last.supersededDigest, ruling: last.digest, annulled: listAnnulled(rulings.slice(0, count)) };
}

/** Returns no fault if the certificate is missing, which is reported where it is looked up. */
function compareExact(
  work: Work,
  certified: Certified,
  count: number,
  items: readonly ItemResult[],
): CertificateFault[] {
  const next = work.rulings[count];
  const bytes = next ? utf8(next.superseded) : work.exactCertificate;
  if (!bytes) return [];

  const expected = attempt(() => ({
    ...certified.common,
    participation: writeParticipation(certified.participation),
    items: items.map((item) => itemJson(item)),
    ...writeSupersession(work.rulings, count),
  }));
  if (expected.fault) return [{ check: 'certificate', said: expected.fault }];
  return certificateFaults(bytes, certified.key, expected.value);
}

interface PublicComparison {
  readonly faults: readonly CertificateFault[];
  /** The public items, if the certificate is right. */
  readonly items?: readonly ItemResult[];
}

function comparePublic(
  work: Work,
  certified: Certified,
  count: number,
  items: readonly ItemResult[],
): PublicComparison {
  const next = work.writtenRulings[count];
  const bytes = next ? utf8(next.superseded) : work.files.get(CERTIFICATE);
  if (!bytes || !work.turnout) return { faults: [] };

  const { participation, areas } = work.turnout;
  const basis = { ...certified, bounds: toAreaBounds(areas), entitled: participation.entitled };
  try {
    const stated = openPublicCertificate(bytes, certified.key);
    const exact = digestText(stated.field('exact'));
    const outcomes = work.edition === 'public' ? stated.field('items').list((item) => item) : [];
    const publicItems = toPublicItems(basis, items, outcomes);

    const figures = writePublicFigures(basis.bounds, basis.entitled);
    const expected = {
      ...certified.common,
      exact,
      participation: writePublicParticipation(participation),
      items: publicItems.map((item) => itemJson(item, figures)),
      ...writeSupersession(work.writtenRulings, count),
    };
    const faults = listDifferences(expected, stated.json());
    return faults.length > 0 ? { faults } : { faults, items: publicItems };
  } catch (error) {
    if (error instanceof DecideFault) return { faults: [{ check: 'outcome', said: error.said }] };
    return { faults: [{ check: 'certificate', said: saidOf(error) }] };
  }
}

/**
 * Checks the certificate that was current after `count` rulings, in each edition that the record has. Returns the public
 * items if the record has a public certificate, and it is right. `reword` gives the items in any other words that the
 * exact certificate may use.
 */
export function checkCertificate(
  work: Work,
  certified: Certified,
  count: number,
  items: readonly ItemResult[],
  reword?: () => readonly ItemResult[],
): readonly ItemResult[] | undefined {
  let faults = work.edition === 'full' ? compareExact(work, certified, count, items) : [];
  if (faults.length > 0 && reword && compareExact(work, certified, count, reword()).length === 0) faults = [];
  const compared = work.hasEditions ? comparePublic(work, certified, count, items) : { faults: [] };

  const file = count < work.rulings.length ? RULINGS : CERTIFICATE;
  for (const { check, said } of [...faults, ...compared.faults])
    work.fail(count === 0 ? check : 'certificate', file, said);
  return compared.items;
}
