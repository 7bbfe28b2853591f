/** Decides which tabs are relevant to a community at the moment. */
import type { Audience } from '../screen.ts';

interface MenuPoll {
  readonly id: string;
  readonly state: string;
  /** Whether the poll includes an election. Undefined until its details have loaded. */
  readonly elects?: boolean | undefined;
}

export interface Situation {
  readonly roles: readonly Audience[];
  readonly poll: MenuPoll | undefined;
  /** Whether the community has never had a committee on record. */
  readonly lacksCommittee?: boolean;
  readonly lacksSms?: boolean;
  readonly lacksPublicAddress?: boolean;
  /** Whether the poll proposes to recall the user. */
  readonly facesRecall?: boolean;
}

export const BEFORE_VOTING = ['draft', 'roll_published', 'nominating', 'candidates_published', 'announced'];
const STATES = [...BEFORE_VOTING, 'open', 'closed', 'counted'];

/** During a community's first election, each tab is hidden until the poll reaches the given state. */
const SHOWN_FROM: Readonly<Record<string, string>> = {
  candidates: 'roll_published',
  objections: 'roll_published',
  witness: 'roll_published',
  staff: 'announced',
  homes: 'announced',
  papers: 'announced',
  envelopes: 'announced',
  mandates: 'announced',
  turnout: 'open',
  // Voting closes by itself, often while the tellers have the console open.
  count: 'open',
  result: 'closed',
  filing: 'counted',
};

/** The states in which a teller has work on each tab. A tab with a task is shown regardless. */
const TELLER_STATES: Readonly<Record<string, readonly string[]>> = {
  papers: ['announced', 'open'],
  mandates: ['announced', 'open'],
  // After voting, the count screen includes the envelope desk.
  envelopes: ['open'],
  homes: ['announced', 'open'],
  turnout: ['open'],
  opening: [],
};

/** The server refuses these to a member in the poll about her own recall. */
const CLOSED_IN_OWN_RECALL = [
  'objections',
  'turnout',
  'papers',
  'envelopes',
  'witness',
  'mandates',
  'count',
  'filing',
  'team',
  'staff',
];

function isTooEarly(path: string, state: string): boolean {
  const position = STATES.indexOf(state);
  return position >= 0 && position < STATES.indexOf(SHOWN_FROM[path] ?? 'draft');
}

export function isTabRelevant(
  path: string,
  { roles, poll, lacksCommittee, lacksSms, lacksPublicAddress, facesRecall }: Situation,
): boolean {
  if (facesRecall && CLOSED_IN_OWN_RECALL.includes(path)) return false;
  if (lacksCommittee && poll && isTooEarly(path, poll.state)) return false;

  const isTeller = roles.includes('teller') && !roles.includes('chair');
  if (isTeller && poll && TELLER_STATES[path]?.includes(poll.state) === false) return false;

  switch (path) {
    case 'envelopes':
      // The chair only stands in for a teller, and gets here from the count screen.
      return roles.includes('teller');
    case 'polls/new':
      return poll === undefined;
    case 'confirmations':
    case 'heirs':
      // These are rarely needed, so only tasks and the tellers' screens lead to them.
      return false;
    case 'candidates':
      return poll?.elects !== false;
    case 'messages':
      return !lacksSms;
    case 'witness':
      return !lacksPublicAddress;
    case 'meetings':
      return !lacksCommittee;
    case 'term':
      // Until an election is public, this is where an existing committee is put on record.
      return !(lacksCommittee && poll?.elects && poll.state !== 'draft' && STATES.includes(poll.state));
    default:
      return true;
  }
}
