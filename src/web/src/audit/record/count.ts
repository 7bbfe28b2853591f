/** What the trustees gave, and what follows from it: signatures, strong proofs, outcome, certificate. */
import { attempt } from '../faults.ts';
import { withUnitAreas } from '../head-counts.ts';
import type { DigestText } from '../json.ts';
import { FIRST_SENTENCES } from '../outcome/sentence.ts';
import { equals } from '../outcome/weight.ts';
import { said, type Said } from '../said.ts';
import { paperVoters, type Participation } from './annex.ts';
import type { Setup, Sides, Work } from './audit.ts';
import { checkCertificate } from './certificates.ts';
import { closingFaults, findAreaEvent, MALFORMED_STATEMENT, readClosing, statementOf } from './closing.ts';
import { checkRulings, type Count } from './corrections.ts';
import { decide, DecideFault, type ItemResult } from './decide.ts';
import { openRecount } from './editions.ts';
import { CERTIFICATE, CLOSING, exactStrongFile, exactStrongOwner, isCertified, PEOPLE, RULES, strongFile, strongOwner } from './files.ts';
import type { History } from './log.ts';
import { contentFaults, type Sheet } from './paper.ts';
import { frozenTotals, writeRollTotals } from './roll.ts';
import type { Strike } from './strikes.ts';
import { strongFault, type Decryption } from './strong.ts';

/** What the trustees must sign. A public record has to take the digest of the area tally from what they did sign. */
export function expectedStatement(work: Work, history: History | undefined, [{ facts: people }, { facts: area }]: Sides): string | undefined {
  const { election, tallyEvent: hp } = people;
  if (!election || !history?.sheet) return undefined;
  const ha = work.edition === 'full' ? area.tallyEvent : findSignedAreaEvent(work);
  return hp === undefined || ha === undefined ? undefined : statementOf(election.phi, history.sheet, hp, ha);
}

function findSignedAreaEvent(work: Work): DigestText | undefined {
  const bytes = work.files.get(CLOSING);
  const signed = bytes && attempt(() => readClosing(bytes)).value?.statement;
  if (signed === undefined) return undefined;
  const event = findAreaEvent(signed);
  if (event === undefined) work.fail('closing', CLOSING, MALFORMED_STATEMENT);
  return event;
}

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
  const stored = [...work.files.keys()].flatMap((name) => strongOwner(name) ?? exactStrongOwner(name) ?? []);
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
    const { election, tallyEvent: hp } = people;
    const trustee = people.trustees.owner(owner);
    const both =
      election && trustee?.key && hp !== undefined && area.tallyEvent !== undefined
        ? {
            phi: election.phi,
            owner,
            key: trustee.key,
            keyText: trustee.keyText,
            people: { event: hp, tally: people.tally, share: first },
            area: { event: area.tallyEvent, tally: area.tally, share: second },
          }
        : undefined;
    checkProof(work, file, both && work.hasEditions ? { ...both, area: undefined } : both);
    if (work.hasEditions && work.edition === 'full') checkProof(work, exactStrongFile(owner), both);
  }
}

/** There is no `decryption` if an archive lacks a part of it, which its own audit reports. */
function checkProof(work: Work, file: string, decryption: Decryption | undefined): void {
  const bytes = work.files.get(file);
  if (!bytes) return work.missing('strong', file);
  if (!decryption) return;
  const { owner } = decryption;
  const fault = strongFault(decryption, bytes);
  if (fault) work.fail('strong', file, said(`第 ${owner} 位保管人：${fault.zh}`, `trustee ${owner}: ${fault.en}`));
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
  const [{ election }, results] = [people.facts, [people, area].map(({ report }) => report.totals)];
  const [byPeople, byArea] = results.map((totals) => (totals?.source === 'published' ? totals.rows : undefined));
  if (!work.files.has(CERTIFICATE) || !opening || !rules || !announced || !byPeople || !byArea || !election || !roll) return undefined;
  if (!participation || !sheet || !history) return undefined;
  work.trays.examine('outcome', announced.items.length);
  const fail = (what: Said): undefined => work.fail('outcome', PEOPLE, what) as undefined;
  const at = history.sheet;
  if (!at) return fail(said('公开记录里没有计票单', 'the log has no paper tally sheet'));
  const listed = frozenTotals(roll.totals);
  if (!equals(work.edition === 'full' ? listed : withUnitAreas(listed), participation.entitled)) {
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
  const common = {
    phi: election.phi,
    uuid: opening.uuid,
    origin: opening.origin,
    files: Object.fromEntries([...work.digests, ...work.withheld].filter(([name]) => isCertified(name))),
    rules: work.digests.get(RULES) as DigestText,
    ...(announced.extent.length > 0 && { extent: announced.extent.map((part) => ({ ...part })) }),
    roll: writeRollTotals(roll.totals),
    checkpoint: { size: at.size, root: at.root },
  };
  const certified = { key: opening.keys.certificate, announced, rules, participation, common };
  // Where nobody took part, the first release used other words.
  const publicItems = checkCertificate(work, certified, 0, items, () => decide(announced, totals, rules, strikes, FIRST_SENTENCES));
  const original = { items, sheet, publicItems };

  // This failure has already been reported.
  const voters = paperVoters(history, area.facts.credentials);
  if ('en' in voters) return original;

  const areas = voters.map((voter) => voter.area);
  return checkRulings(work, original, {
    certified,
    openSheet: (bytes) => openRecount(work, opening.keys, bytes),
    decideWith: (recount) => decide(announced, { ...totals, paper: recount.questions }, rules, strikes),
    listSheetFaults: (recount, own) => contentFaults(recount, own, election.parameters, election.phi, history, areas),
  });
}
