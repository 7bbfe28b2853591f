/** Collects the facts that a record discloses about its result. */
import { includeFacts, NO_FACTS, type Facts } from '../disclosure/facts.ts';
import { carryOver } from '../disclosure/revision.ts';
import { weighFacts, type Attested, type Disclosure } from '../disclosure/weigh.ts';
import { withUnitAreas } from '../head-counts.ts';
import { add, ZERO, type Weight } from '../outcome/weight.ts';
import { weightOf } from './annex.ts';
import type { Sides } from './audit.ts';
import { counting, type History } from './log.ts';
import { isRecordValid, type RecordReport } from './report.ts';

/** Finds the facts that no later statement can take back: voided and lost ballots, and shortened periods. */
export function findProvenFacts(history: History, [, area]: Sides, lost: Weight = ZERO): Facts {
  const voided = history.ballots.filter(({ fate }) => fate.became === 'void');
  const lastVoided = new Map(voided.map(({ credential, index }) => [credential, index]));
  const counted = new Map(counting(history).map(({ credential, index }) => [credential, index]));
  for (const { credential } of history.papers) lastVoided.delete(credential);

  const doubts = { voided: ZERO, reverted: ZERO, lost };
  for (const [credential, index] of lastVoided) {
    const weight = weightOf(area.facts.credentials, credential) ?? ZERO;
    const countedIndex = counted.get(credential);
    if (countedIndex === undefined) doubts.voided = add(doubts.voided, weight);
    else if (countedIndex < index) doubts.reverted = add(doubts.reverted, weight);
  }
  return { ...NO_FACTS, doubts, periods: history.facts?.periods ?? [] };
}

/** Weighs the report's facts with their areas, or in head counts if there is an `attested` effect for each item. */
function weigh(report: RecordReport, later: Facts | undefined, attested?: Attested): Disclosure | undefined {
  const { ranking, rulings } = report;
  const inEdition = <T>(value: T): T => (attested ? withUnitAreas(value) : value);
  const items = attested ? report.publicItems : report.items;
  const participation = inEdition(report.participation);
  if (!items || !participation || !ranking) return undefined;

  // Later entries carry no signature of their own, so they can add doubts but not clear any.
  let stated = inEdition(report.statedFacts);
  if (later) stated = stated ? includeFacts(carryOver(later, stated), stated) : later;

  const facts = includeFacts(stated ?? NO_FACTS, inEdition(report.provenFacts));
  return weighFacts({ items, participation, ranking, rulings }, facts, stated !== undefined, attested);
}

/** Returns the disclosure of a valid record that has a result. `later` is what the log has stated since. */
export function discloseRecord(report: RecordReport, later?: Facts): Disclosure | undefined {
  if (!isRecordValid(report)) return undefined;

  const newer = later && later.corrections >= report.rulings.length ? later : undefined;
  if (!report.hasEditions) return weigh(report, newer);

  // A full record proves what its facts mean, so it need not take the supplement's word.
  const exact = report.edition === 'full' ? weigh(report, undefined) : undefined;
  const attested = exact ? { facts: withUnitAreas(exact.facts), effects: exact.items } : report.supplement?.attested;
  const inHeadCounts = attested && weigh(report, newer, attested);

  // Later entries have only head counts, so even a full record cannot weigh them.
  return exact && inHeadCounts && !newer ? { ...exact, inHeadCounts } : inHeadCounts;
}
