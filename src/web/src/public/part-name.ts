/** Names a section of the public page according to the poll's stage and voting method. */
import { said, type Said } from '../audit/said.ts';
import type { Poll } from './poll.ts';
import { takesNominations, type Part } from './states.ts';
import { PART_NAMES } from './words.ts';

const PAPER_REQUEST = said('要纸质选票', 'Ask for a paper ballot');
const OWN_NOMINATION = said('我的报名', 'My nomination');

export function namePart(part: Part, poll: Poll | undefined): Said {
  // After nominations close, nominees still need this section to see their status or withdraw.
  if (part === 'nominate' && poll && !takesNominations(poll)) return OWN_NOMINATION;

  return part === 'request' && poll?.paper_only ? PAPER_REQUEST : PART_NAMES[part];
}
