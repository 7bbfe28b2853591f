/** The trustees do not sign statements after the count, so this accepts only the changes that honest events can cause. */
import { add, equals, lessOf, ZERO, type Weight } from '../outcome/weight.ts';
import { covers, type Addendum } from './addendum.ts';
import { includeFacts, isBlocking, listDoubts, NO_FACTS, type Facts } from './facts.ts';
import { weighOmitted } from './sums.ts';
import { keepWarnings } from './warnings.ts';

/** A later objection or receipt can only move a voter towards the start of one of these lists. */
const ESCALATIONS = [
  ['lost', 'excluded', 'rejected', 'unreturned'],
  ['challenged', 'doubled', 'unrecorded', 'replaced'],
] as const;

/** These are stated with the tally sheet or never. */
const AT_COUNT: readonly Addendum['kind'][] = [
  'linked_accounts',
  'replacement_counted',
  'original_counted',
  'box_accepted',
  'boxes_excluded',
  'boxes_unsafe',
  'staff_namesake',
  'ticks_unmatched',
  'signed_ballots',
];

/** Returns the part that no later event removes. */
function selectLasting(addendum: Addendum): Addendum[] {
  if (addendum.kind === 'rejected_alone' || addendum.kind === 'objections_upheld') return [];
  if (addendum.kind !== 'owners_omitted') return [addendum];
  return equals(addendum.upheld, ZERO) ? [] : [{ ...addendum, omitted: addendum.upheld }];
}

function keepDoubts(later: Facts['doubts'], earlier: Facts['doubts']): Facts['doubts'] {
  const doubts = { ...later };
  for (const escalation of ESCALATIONS) {
    let moved = ZERO;
    for (const doubt of escalation) {
      const before = earlier[doubt] ?? ZERO;
      const after = later[doubt] ?? ZERO;
      const stated = add(moved, after);
      const missing = lessOf(before, stated);
      if (!equals(missing, ZERO)) doubts[doubt] = add(after, missing);
      moved = lessOf(stated, before);
    }
  }
  return doubts;
}

function findDisputedFigure({ addenda }: Facts): { count: number; weight: Weight } {
  for (const addendum of addenda) {
    if (addendum.kind === 'objections_upheld') return addendum;
  }
  return { count: 0, weight: ZERO };
}

/** A figure shrinks only when its owners are named, or turn out to have been omitted. */
function keepDisputedFigure(later: Facts, earlier: Facts): Facts {
  const before = findDisputedFigure(earlier);
  const after = findDisputedFigure(later);
  const missing = lessOf(before.weight, after.weight);

  const named = listDoubts(later).filter(({ doubt }) => isBlocking(doubt));
  const identified = named.reduce((sum, { weight }) => sum + weight.people, weighOmitted(later).upheld.people);
  if (equals(missing, ZERO) || (identified > 0n && identified >= missing.people)) return later;

  const others = later.addenda.filter(({ kind }) => kind !== 'objections_upheld');
  const count = Math.max(before.count, after.count);
  return { ...later, addenda: [...others, { kind: 'objections_upheld', count, weight: add(after.weight, missing) }] };
}

/** Undoes every change since `earlier` that no honest event explains. `ruled` holds the facts of the last ruling since then. */
export function carryOver(later: Facts, earlier: Facts, ruled?: Facts): Facts {
  const latest = ruled ?? earlier;
  const doubts = keepDoubts(keepDoubts(later.doubts, earlier.doubts), latest.doubts);

  // Even an addition could clear a doubt, such as a box correction that cancels out another.
  const addenda = later.addenda.filter(
    (one) => !AT_COUNT.includes(one.kind) || earlier.addenda.some((other) => covers(other, one)),
  );
  const facts = includeFacts(
    { ...later, ...keepWarnings(later, earlier), doubts, addenda, incidents: earlier.incidents },
    { ...NO_FACTS, miscount: latest.miscount, addenda: earlier.addenda.flatMap(selectLasting) },
  );

  // A miscount replaces the figure in its answer, and a recount then settles it.
  return facts.miscount || ruled ? facts : keepDisputedFigure(facts, earlier);
}
