/** Names a section of the public page according to the poll's stage and voting method. */
import { bilingual, type Bilingual } from '../i18n/text.ts';
import type { Poll } from './poll.ts';
import { takesNominations, type Part } from './states.ts';
import { PART_NAMES } from './words.ts';

const PAPER_REQUEST = bilingual('要纸质选票', 'Ask for a paper ballot');
const OWN_NOMINATION = bilingual('我的报名', 'My nomination');

export function namePart(part: Part, poll: Poll | undefined): Bilingual {
  // After nominations close, nominees still need this section to see their status or withdraw.
  if (part === 'nominate' && poll && !takesNominations(poll)) return OWN_NOMINATION;

  return part === 'request' && poll?.paper_only ? PAPER_REQUEST : PART_NAMES[part];
}
