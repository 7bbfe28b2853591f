/** Collects the facts that a record discloses about its result. */
import { includeFacts, NO_FACTS, type Facts } from '../disclosure/facts.ts';
import { carryOver } from '../disclosure/revision.ts';
import { weighFacts, type Disclosure } from '../disclosure/weigh.ts';
import { add } from '../outcome/uncertainty.ts';
import { ZERO, type Weight } from '../outcome/weight.ts';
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

/** Returns the disclosure of a valid record that has a result. `later` is what the log has stated since. */
export function discloseRecord(report: RecordReport, later?: Facts): Disclosure | undefined {
  const { items, participation, ranking, rulings, statedFacts, provenFacts } = report;
  if (!items || !participation || !ranking || !isRecordValid(report)) return undefined;

  // Later entries carry no signature of their own, so they can add doubts but not clear any.
  let stated = statedFacts;
  if (later && later.corrections >= rulings.length) {
    stated = statedFacts ? includeFacts(carryOver(later, statedFacts), statedFacts) : later;
  }

  const facts = includeFacts(stated ?? NO_FACTS, provenFacts);
  return weighFacts({ items, participation, ranking, rulings }, facts, stated !== undefined);
}
