/** Decides what the demo's bar suggests on the current page. */
import { service } from '../base/service.ts';
import type { Bilingual } from '../i18n/text.ts';
import { continueCandidacy } from './candidacy.ts';
import {
  actAsAuditor,
  actAsChair,
  actAsOwner,
  closeVoting,
  countVotes,
  restart,
  type Candidacy,
  type Progress,
} from './tour.ts';
import { CANDIDACY_ACTIONS, CANDIDACY_HINTS, TEXTS } from './words.ts';

export interface Action {
  readonly name: Bilingual;
  readonly take: () => Promise<void> | void;
}

export interface Guidance {
  /** What has just happened, or what to do on this screen. */
  readonly hint?: Bilingual;
  readonly action?: Action;
}

export const RESTART: Action = { name: TEXTS.restart, take: restart };
const TRY_API: Action = { name: TEXTS.nextApi, take: () => location.assign('/api/docs') };

/** The screen on which the visitor takes each step. Approval is left to the simulated staff. */
const SCREENS: Readonly<Partial<Record<Candidacy['step'], RegExp>>> = {
  register: /^#\/(?:register|claims)/,
  nominate: /^#\/nominate/,
  review: /\/nominations(?!\/list)/,
  publish: /\/nominations\/list/,
  done: /^#\/candidates/,
};

function guideCandidacy({ step }: Candidacy, { stage }: Progress, hash: string): Guidance {
  const hint = CANDIDACY_HINTS[step];
  const action = { name: CANDIDACY_ACTIONS[step], take: continueCandidacy };

  if (step === 'approve') return { hint, action };
  if (!SCREENS[step]?.test(hash)) return { action };
  if (step !== 'done') return { hint };

  // The front page has the slip to scan.
  return { hint, action: stage === 'result' ? TRY_API : { name: TEXTS.nextVote, take: () => location.assign('/') } };
}

function findVotingAction({ stage, candidacy }: Progress, page: string, id: string): Action | undefined {
  if (stage === 'stopped') return RESTART;
  if (stage === 'result') {
    if (page !== 'verify') return { name: TEXTS.toAuditor, take: actAsAuditor };
    return candidacy && candidacy.step !== 'done' ? { name: TEXTS.nextCandidacy, take: continueCandidacy } : TRY_API;
  }
  if (page === 'desk') {
    return stage === 'voting' ? { name: TEXTS.close, take: closeVoting } : { name: TEXTS.count, take: countVotes };
  }
  if (stage === 'closed' || service.ballot) return { name: TEXTS.toChair, take: actAsChair };

  const isOnBallot = page === 'v' && id !== '';
  return isOnBallot ? undefined : { name: TEXTS.toOwner, take: actAsOwner };
}

export function findGuidance(progress: Progress, hash: string): Guidance {
  const [, page = '', id = ''] = location.pathname.split('/');
  // The front page shows the whole tour.
  if (page === '' || progress.busy) return {};

  const { candidacy } = progress;
  if (candidacy && [candidacy.community, candidacy.poll].includes(service.community || id)) {
    return guideCandidacy(candidacy, progress, hash);
  }

  // Offer nothing in other communities, where the step would seem to apply to that community.
  if (service.community && service.community !== progress.community) return {};

  const action = findVotingAction(progress, page, id);
  return action ? { action } : {};
}
