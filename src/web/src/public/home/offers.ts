/** Where the first screen offers each part: as a button in its foot, as a line in sight, or folded away. */
import type { Poll } from '../poll.ts';
import { has, PARTS, type Part, type Stop } from '../states.ts';

export interface Offers {
  /** At most two; the last is the main one. */
  readonly buttons: readonly Part[];
  readonly lines: readonly Part[];
  readonly folded: readonly Part[];
}

type Wanted = Omit<Offers, 'folded'>;

const COUNTING: Wanted = { buttons: ['check'], lines: ['items', 'candidates', 'notices', 'objections'] };
const SETTLED: Wanted = { buttons: ['check', 'picture'], lines: ['result', 'notices', 'files'] };
const ROLL_WITH_CALL: Wanted = { buttons: ['nominate', 'roll'], lines: ['claims', 'items', 'notices', 'objections'] };

const WANTED: Readonly<Record<Stop | 'cancelled', Wanted>> = {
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
  const isThere = (part: Part): boolean => has(poll, part, now);
  const hasCall = poll.state === 'roll_published' && isThere('nominate');
  const { buttons, lines } = hasCall ? ROLL_WITH_CALL : WANTED[poll.state as keyof typeof WANTED];
  return {
    buttons: buttons.filter(isThere),
    lines: lines.filter(isThere),
    folded: PARTS.filter((part) => isThere(part) && !buttons.includes(part) && !lines.includes(part)),
  };
}
