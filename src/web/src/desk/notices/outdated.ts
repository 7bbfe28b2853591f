/** Keeps staff from finalising or posting a notice that lists the wrong candidates or result. */
import type { Schema } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

/** Why a notice must not be posted, and the screen to go to instead. */
export interface Detour {
  readonly reason: Bilingual;
  readonly action: Bilingual;
  readonly path: string;
}

const CANDIDATE_LIST_PROBLEMS: Readonly<Record<string, Detour>> = {
  nominee_in_doubt: {
    reason: bilingual(
      '有候选人的资格要核对，《候选人公示》先不要贴。',
      'A candidate’s eligibility is in doubt. Do not post the list yet.',
    ),
    action: bilingual('先核对候选人', 'Check the candidates first'),
    path: 'candidates',
  },
  candidates_changed: {
    reason: bilingual(
      '名单有了变化，《候选人公示》先不要贴。',
      'The candidates have changed. Do not post the list yet.',
    ),
    action: bilingual('先重新公布候选人', 'Publish the candidates again first'),
    path: 'candidates/publish',
  },
};

const REPLACED_LIST: Detour = {
  reason: bilingual('旧名单，已被新名单取代，不要再贴。', 'A newer list has replaced this one. Do not post it.'),
  action: bilingual('看现在要贴的公告', 'See what to post now'),
  path: 'notices',
};

const REPLACED_RESULT: Detour = {
  ...REPLACED_LIST,
  reason: bilingual('旧结果，后来更正或撤销过，不要再贴。', 'This result has been superseded. Do not post it.'),
};

export const explainReplaced = (kind: string): Detour => (kind === 'result' ? REPLACED_RESULT : REPLACED_LIST);

/** Returns what has to be done before the published candidates can be posted. */
export function findCandidateListProblem({ state, next }: Schema<'PollRoad'>): Detour | undefined {
  if (state !== 'candidates_published') return undefined;
  return next?.blockers.map(({ code }) => CANDIDATE_LIST_PROBLEMS[code]).find((detour) => detour !== undefined);
}
