/** What the trustees gave, and what follows from it: signatures, strong proofs, outcome, certificate. */
import { attempt } from '../faults.ts';
import type { DigestText } from '../json.ts';
import { FIRST_SENTENCES } from '../outcome/sentence.ts';
import { equals } from '../outcome/weight.ts';
import { said, type Said } from '../said.ts';
import { paperVoters, writeParticipation, type Participation } from './annex.ts';
import type { Setup, Sides, Work } from './audit.ts';
import { certificateFaults, itemJson } from './certificate.ts';
import { closingFaults, readClosing } from './closing.ts';
import { checkRulings, findCertificate, type Count } from './corrections.ts';
import { decide, DecideFault, type ItemResult } from './decide.ts';
import { CERTIFICATE, CLOSING, isCertified, PEOPLE, RULES, strongFile, strongOwner } from './files.ts';
import type { History } from './log.ts';
import { contentFaults, type Sheet } from './paper.ts';
import { frozenTotals, writeRollTotals } from './roll.ts';
import type { Strike } from './strikes.ts';
import { strongFault } from './strong.ts';

/** What the trustees signed; returns the statement that is there. */
export function checkClosing(work: Work, statement: string | undefined, [{ facts }]: Sides): string | undefined {
  const closing = work.parse('closing', CLOSING, readClosing);
  if (!closing || statement === undefined) return closing?.statement;
  work.trays.examine('closing', closing.signatures.length);
  for (const fault of closingFaults(closing, facts.trustees, statement)) work.fail('closing', CLOSING, fault);
  return closing.statement;
}

/** The strong proof of every trustee who published a share. */
export function checkStrong(work: Work, [{ facts: people }, { facts: area }]: Sides): void {
  const stored = [...work.files.keys()].flatMap((name) => strongOwner(name) ?? []);
  const owners = new Set([...people.shares.keys(), ...area.shares.keys(), ...stored]);
  for (const owner of [...owners].sort((a, b) => a - b)) {
    work.trays.examine('strong', 1);
    const file = strongFile(owner);
    const [first, second] = [people.shares.get(owner), area.shares.get(owner)];
    if (!first && !second) {
      work.fail(
        'strong',
        file,
        said(`第 ${owner} 位保管人：档案里没有他解密的数据`, `trustee ${owner}: has no partial decryption in the archives`),
      );
      continue;
    }
    if (!first || !second) {
      work.fail(
        'strong',
        PEOPLE,
        said(
          `第 ${owner} 位保管人：没有在两份档案里都解密，或解密的数据不对`,
          `trustee ${owner}: has no partial decryption that is valid in both archives`,
        ),
      );
      continue;
    }
    const bytes = work.files.get(file);
    if (!bytes) {
      work.missing('strong', file);
      continue;
    }
    const { election, tallyEvent: hp } = people;
    const trustee = people.trustees.owner(owner);
    if (!election || !trustee?.key || hp === undefined || area.tallyEvent === undefined) continue;
    const fault = strongFault(
      {
        phi: election.phi,
        owner,
        key: trustee.key,
        keyText: trustee.keyText,
        people: { event: hp, tally: people.tally, share: first },
        area: { event: area.tallyEvent, tally: area.tally, share: second },
      },
      bytes,
    );
    if (fault) work.fail('strong', file, said(`第 ${owner} 位保管人：${fault.zh}`, `trustee ${owner}: ${fault.en}`));
  }
}

/** What follows from the totals, and whether the certificates say it. Returns the result after any rulings. */
export function checkOutcome(
  work: Work,
  { opening, rules, package: announced, roll }: Setup,
  history: History | undefined,
  [people, area]: Sides,
  sheet: Sheet | undefined,
  participation: Participation | undefined,
  strikes: readonly Strike[],
): Count | undefined {
  const { file, bytes } = findCertificate(work, 0);
  const [{ election }, results] = [people.facts, [people, area].map(({ report }) => report.totals)];
  const [byPeople, byArea] = results.map((totals) => (totals?.source === 'published' ? totals.rows : undefined));
  if (!work.files.has(CERTIFICATE) || !opening || !rules || !announced || !byPeople || !byArea || !election || !roll) return undefined;
  if (!participation || !sheet || !history) return undefined;
  work.trays.examine('outcome', announced.items.length);
  const fail = (what: Said): undefined => work.fail('outcome', PEOPLE, what) as undefined;
  const at = history.sheet;
  if (!at) return fail(said('公开记录里没有计票单', 'the log has no paper tally sheet'));
  if (!equals(frozenTotals(roll.totals), participation.entitled)) {
    return fail(said('名册的合计与名单不符', "the roll's totals do not match the credential lists"));
  }
  const totals = { questions: election.parameters.questions, participation, people: byPeople, area: byArea, paper: sheet.questions };
  let items: readonly ItemResult[];
  try {
    items = decide(announced, totals, rules, strikes);
  } catch (error) {
    if (error instanceof DecideFault) return fail(error.said);
    throw error;
  }
  work.trays.examine('certificate', 1);
  const certificateOf = (own: readonly ItemResult[]) => ({
    phi: election.phi,
    uuid: opening.uuid,
    origin: opening.origin,
    files: Object.fromEntries([...work.digests].filter(([name]) => isCertified(name))),
    rules: work.digests.get(RULES) as DigestText,
    ...(announced.extent.length > 0 && { extent: announced.extent.map((part) => ({ ...part })) }),
    roll: writeRollTotals(roll.totals),
    participation: writeParticipation(participation),
    items: own.map(itemJson),
    checkpoint: { size: at.size, root: at.root },
  });
  const expected = attempt(() => certificateOf(items));
  if (expected.fault) work.fail('certificate', CERTIFICATE, expected.fault);
  else {
    const faults = certificateFaults(bytes, opening.keys.certificate, expected.value);
    // Where nobody took part, the first release used other words.
    const first = (): typeof expected.value => certificateOf(decide(announced, totals, rules, strikes, FIRST_SENTENCES));
    const isFirst = faults.length > 0 && certificateFaults(bytes, opening.keys.certificate, first()).length === 0;
    for (const fault of isFirst ? [] : faults) {
      work.fail(fault.check, file, fault.said);
    }
  }

  // Either failure has already been reported.
  const voters = paperVoters(history, area.facts.credentials);
  if (expected.fault || 'en' in voters) return { items, sheet };

  const areas = voters.map((voter) => voter.area);
  return checkRulings(work, { items, sheet }, {
    keys: opening.keys,
    decideWith: (recount) => decide(announced, { ...totals, paper: recount.questions }, rules, strikes),
    listSheetFaults: (recount, own) => contentFaults(recount, own, election.parameters, election.phi, history, areas),
    buildCertificate: certificateOf,
  });
}
