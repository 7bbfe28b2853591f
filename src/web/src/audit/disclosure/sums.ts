/** Adds up the ballots that the facts put in doubt. */
import { atMost, type Disputed } from '../outcome/uncertainty.ts';
import { add, equals, lessOf, ZERO, type Weight } from '../outcome/weight.ts';
import { countIncidents, isBlocking, listDoubts, type Doubt, type Facts } from './facts.ts';

export interface Sums {
  /** Voters whose ballot might have to be added. */
  readonly uncounted: Weight;
  /** Voters whose ballot might have to be removed, or replaced by a different one. */
  readonly counted: Weight;
}

function sumDoubts(facts: Facts, isIncluded: (doubt: Doubt) => boolean): Sums {
  let counted = ZERO;
  let uncounted = ZERO;
  for (const { doubt, weight } of listDoubts(facts)) {
    if (doubt === 'replaced' || !isIncluded(doubt)) continue;
    if (['reverted', 'challenged', 'doubled', 'unrecorded'].includes(doubt)) counted = add(counted, weight);
    else uncounted = add(uncounted, weight);
  }
  return { counted, uncounted };
}

/** Gives the average area to ballots whose voters nobody can name. */
function estimate(count: number, entitled: Weight): Weight {
  if (count <= 0 || equals(entitled, ZERO)) return ZERO;

  const people = BigInt(count);
  const average = (entitled.area + entitled.people - 1n) / entitled.people;
  return atMost({ people, area: average * people }, entitled);
}

export const findExcludedBoxes = ({ addenda }: Facts): Sums | undefined =>
  addenda.find((addendum) => addendum.kind === 'boxes_excluded');

/**
 * A changed vote moves a result further than a missing one, so this assumes as many changes as possible. Missing votes with a
 * receipt are already weighed as `lost`.
 */
function addLostEntries({ counted, uncounted }: Sums, { addenda, doubts }: Facts, entitled: Weight): Sums {
  const losses = addenda.filter((addendum) => addendum.kind === 'entries_lost');
  const unknown = Math.max(0, ...losses.map(({ votes }) => votes - Number(doubts.lost?.people ?? 0)));
  const changed = Math.min(unknown, Math.max(0, ...losses.map(({ changes }) => changes)));
  return {
    counted: add(counted, estimate(changed, entitled)),
    uncounted: add(uncounted, estimate(unknown - changed, entitled)),
  };
}

/** The ballots that can hold up a result. */
export function sumBlocking(facts: Facts, entitled: Weight): Sums {
  const sums = addLostEntries(sumDoubts(facts, isBlocking), facts, entitled);
  const boxes = findExcludedBoxes(facts);
  if (!boxes) return sums;

  // An upheld objection moves a voter from `rejected` to a doubt that is already in the sum.
  const uncounted = atMost(boxes.uncounted, facts.doubts.rejected ?? ZERO);
  return { counted: add(sums.counted, boxes.counted), uncounted: add(sums.uncounted, uncounted) };
}

/** There can be an earlier and a later statement about the same owners, so this takes the largest instead of the sum. */
export function weighOmitted({ addenda }: Facts): { all: Weight; upheld: Weight } {
  let all = ZERO;
  let upheld = ZERO;
  for (const addendum of addenda) {
    if (addendum.kind !== 'owners_omitted') continue;
    all = add(all, lessOf(addendum.omitted, all));
    upheld = add(upheld, lessOf(addendum.upheld, upheld));
  }
  return { all: add(all, lessOf(upheld, all)), upheld };
}

/** Not voting is no doubt, unless envelopes could have vanished from a box. */
function weighMissingEnvelopes({ addenda, doubts, incidents }: Facts): Weight {
  const stated = addenda.find((addendum) => addendum.kind === 'boxes_unsafe');
  if (stated) return stated.unreturned;

  const areBoxesUnsafe = incidents.some(({ kind }) => kind === 'boxes_unchecked' || kind === 'seal_broken');
  return areBoxesUnsafe ? (doubts.unreturned ?? ZERO) : ZERO;
}

/** Returns the net change for each box, so that a correction that was taken back weighs nothing. */
function sumBoxCorrections({ incidents }: Facts): number[] {
  const differences = new Map<string | undefined, number>();
  for (const { kind, box, count } of incidents) {
    if (kind !== 'box_raised' && kind !== 'box_lowered') continue;
    differences.set(box, (differences.get(box) ?? 0) + (kind === 'box_raised' ? count : -count));
  }
  return [...differences.values()];
}

export function sumAll(facts: Facts, entitled: Weight): Sums {
  let { counted, uncounted } = sumDoubts(facts, (doubt) => doubt !== 'unreturned');
  uncounted = add(uncounted, weighMissingEnvelopes(facts));

  for (const difference of sumBoxCorrections(facts)) {
    if (difference < 0) uncounted = add(uncounted, estimate(-difference, entitled));
    else counted = add(counted, estimate(difference, entitled));
  }

  // Records of 0.6.0 state only the numbers of envelopes in late boxes.
  const countedLate = countIncidents(facts, 'box_sealed_late') - countIncidents(facts, 'envelope_late');
  counted = add(counted, findExcludedBoxes(facts)?.counted ?? estimate(countedLate, entitled));

  for (const addendum of facts.addenda) {
    if ('weight' in addendum) counted = add(counted, addendum.weight);
  }
  return addLostEntries({ counted, uncounted }, facts, entitled);
}

/** A wrongly counted ballot may have to be replaced by a different one, so it can move either way. */
export const toDisputed = ({ counted, uncounted }: Sums, nonVoters: Weight): Disputed => ({
  removed: counted,
  added: add(counted, atMost(uncounted, nonVoters)),
});
