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
  isOwnElection,
  restart,
  type Candidacy,
  type Progress,
} from './tour.ts';
import { CANDIDACY_ACTIONS, TEXTS } from './words.ts';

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
/** The front page has the slip to scan. */
const GET_SLIP: Action = { name: TEXTS.nextVote, take: () => location.assign('/') };

function guideCandidacy({ step }: Candidacy, hash: string): Guidance {
  const action = { name: CANDIDACY_ACTIONS[step], take: continueCandidacy };

  switch (step) {
    case 'register':
      return /^#\/(?:register|claims)/.test(hash) ? { hint: TEXTS.registerHint } : { action };
    case 'approve':
      return { hint: TEXTS.approvalHint, action };
    case 'nominate':
      return hash.startsWith('#/nominate') ? { hint: TEXTS.nominateHint } : { action };
    case 'review':
      return { hint: TEXTS.reviewHint, action };
    case 'publish':
    case 'done':
      return { action };
  }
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

  const { candidacy, stage } = progress;
  const isInOwnCommunity = [candidacy?.community, candidacy?.poll].includes(service.community || id);
  if (isOwnElection(progress)) {
    if (service.community && !isInOwnCommunity) return { hint: TEXTS.skippedHint, action: RESTART };

    const canVote = stage === 'voting' && !service.ballot;
    if (canVote && isInOwnCommunity && hash.startsWith('#/candidates'))
      return { hint: TEXTS.voteHint, action: GET_SLIP };
  } else if (candidacy && isInOwnCommunity) {
    return guideCandidacy(candidacy, hash);
  }

  // Offer nothing in other communities, where the step would seem to apply to that community.
  if (service.community && service.community !== progress.community) return {};

  const action = findVotingAction(progress, page, id);
  return action ? { action } : {};
}
