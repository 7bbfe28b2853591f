/** Decides how the overview links to each section: by a footer button, a visible row or a collapsed row. */
import type { Poll } from '../poll.ts';
import { has, PARTS, type Part, type Stop } from '../states.ts';

export interface Offers {
  /** At most two buttons. The last is the primary action. */
  readonly buttons: readonly Part[];
  readonly lines: readonly Part[];
  readonly folded: readonly Part[];
}

type Layout = Omit<Offers, 'folded'>;

const COUNTING: Layout = { buttons: ['check'], lines: ['items', 'candidates', 'notices', 'objections'] };
const SETTLED: Layout = { buttons: ['check', 'picture'], lines: ['result', 'notices', 'files'] };
const ROLL_WITH_NOMINATIONS: Layout = {
  buttons: ['nominate', 'roll'],
  lines: ['claims', 'items', 'notices', 'objections'],
};

const LAYOUTS: Readonly<Record<Stop | 'cancelled', Layout>> = {
  roll_published: { buttons: ['claims', 'roll'], lines: ['items', 'notices', 'objections'] },
  nominating: { buttons: ['nominate'], lines: ['items', 'roll', 'claims', 'notices'] },
  candidates_published: { buttons: ['objections', 'candidates'], lines: ['items', 'roll', 'notices'] },
  announced: { buttons: ['items'], lines: ['candidates', 'request', 'notices', 'objections'] },
  open: { buttons: ['check', 'vote'], lines: ['items', 'candidates', 'request', 'notices'] },
  closed: COUNTING,
  counted: COUNTING,
  published: { buttons: ['check', 'picture'], lines: ['result', 'objections', 'participants'] },
  final: SETTLED,
  filed: SETTLED,
  cancelled: { buttons: [], lines: ['notices', 'calendar', 'objections'] },
};

export function offersOf(poll: Poll, now: number): Offers {
  const isAvailable = (part: Part): boolean => has(poll, part, now);
  const hasEarlyNominations = poll.state === 'roll_published' && isAvailable('nominate');
  const { buttons, lines } = hasEarlyNominations ? ROLL_WITH_NOMINATIONS : LAYOUTS[poll.state as keyof typeof LAYOUTS];

  return {
    buttons: buttons.filter(isAvailable),
    lines: lines.filter(isAvailable),
    folded: PARTS.filter((part) => isAvailable(part) && !buttons.includes(part) && !lines.includes(part)),
  };
}
