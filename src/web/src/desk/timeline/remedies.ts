import type { Phase } from '../../api/enums.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { Task } from '../work.ts';

interface Remedy {
  readonly of: 'community' | 'poll';
  readonly path: string;
  /** Tells the user what to do on that screen. */
  readonly name: Bilingual;
}

const IMPORT: Remedy = { of: 'community', path: 'roll/import', name: bilingual('先导入业主名册', 'Import the roll') };
const VERSIONS: Remedy = {
  of: 'community',
  path: 'roll/versions',
  name: bilingual('先核对名册的版本', 'Check the roll’s version'),
};
const TOTALS: Remedy = {
  of: 'community',
  path: 'roll/totals',
  name: bilingual('先核对总套数和总面积', 'Check the official totals'),
};
const ITEMS: Remedy = { of: 'poll', path: 'items', name: bilingual('先改好表决事项', 'Correct the questions') };
const NOMINATIONS: Remedy = {
  of: 'poll',
  path: 'candidates',
  name: bilingual('先办完报名和审查', 'Finish the nominations'),
};
const OPENING: Remedy = { of: 'poll', path: 'opening', name: bilingual('做好投票前的准备', 'Prepare for voting') };

/** Maps each blocker code to the screen where it can be resolved. */
export const REMEDIES: Readonly<Record<string, Remedy>> = {
  no_roll: IMPORT,
  place_unsupported: { of: 'community', path: 'settings', name: bilingual('先核对小区所在的地方', 'Check the place') },
  rows_waiting: { ...IMPORT, name: bilingual('先核对完导入的名册', 'Finish checking the roll') },
  roll_counts_otherwise: { ...IMPORT, name: bilingual('先重新导入业主名册', 'Import the roll again') },
  official_totals_missing: TOTALS,
  roll_incomplete: TOTALS,
  namesakes_unanswered: {
    of: 'community',
    path: 'roll/namesakes',
    name: bilingual('先核对同名业主', 'Check the namesakes'),
  },
  overlaps_undecided: {
    of: 'community',
    path: 'roll/overlaps',
    name: bilingual('先定下这几户怎么算票', 'Decide how these flats vote'),
  },
  roll_not_frozen: VERSIONS,
  roll_differs: VERSIONS,
  package_unsound: ITEMS,
  too_few_offers: { ...ITEMS, name: bilingual('先把方案写上', 'Enter the options') },
  not_small: ITEMS,
  extent_empty: ITEMS,
  gaps_unfilled: {
    of: 'poll',
    path: 'items/edit',
    name: bilingual('先填好表决事项里的空', 'Fill in the blanks in the questions'),
  },
  objections_unanswered: { of: 'poll', path: 'objections', name: bilingual('先答复异议', 'Answer the objections') },
  no_candidates: NOMINATIONS,
  nominations_undecided: NOMINATIONS,
  candidates_differ: NOMINATIONS,
  candidates_changed: {
    of: 'poll',
    path: 'candidates/publish',
    name: bilingual('先重新公布候选人', 'Publish the candidates again'),
  },
  nominee_in_doubt: { ...NOMINATIONS, name: bilingual('先核对候选人', 'Check the candidates') },
  not_nominated: NOMINATIONS,
  trustees_missing: OPENING,
  voters_not_frozen: OPENING,
  points_missing: OPENING,
  no_opening: OPENING,
  opening_differs: OPENING,
  notice_not_posted: { of: 'poll', path: 'notices', name: bilingual('先把公告贴出去', 'Post the notice') },
  ruling_needed: { of: 'poll', path: 'result', name: bilingual('先处理结果的疑问', 'Rule on the result') },
  recount_running: { of: 'poll', path: 'count', name: bilingual('先办完重新计票', 'Finish the recount') },
  sheet_missing: { of: 'poll', path: 'count', name: bilingual('先清点纸质选票', 'Count the paper ballots') },
};

/** Maps each kind of task to the blocker that it resolves. */
const REMOVED_BLOCKERS: Readonly<Record<string, string>> = {
  count_lapsed: 'period_runs',
  name_trustees: 'trustees_missing',
  make_keys: 'trustees_missing',
  lock_voters: 'voters_not_frozen',
  make_credentials: 'points_missing',
  lock_opening: 'no_opening',
  propose_ruling: 'ruling_needed',
  confirm_ruling: 'ruling_needed',
  recount_papers: 'recount_running',
};

/** The kind of notice that must be posted before a poll can leave each state. */
const AWAITED_NOTICES: Partial<Record<Phase, string>> = {
  roll_published: 'roll',
  candidates_published: 'candidates',
  announced: 'meeting',
  published: 'result',
};

/** Returns the code of the blocker that a task resolves while the poll is in `state`. */
export function findRemovedBlocker({ kind, subject }: Task, state: Phase): string | undefined {
  const isAboutNotice = kind === 'write_notice' || kind === 'post_notice';
  return isAboutNotice && subject === AWAITED_NOTICES[state] ? 'notice_not_posted' : REMOVED_BLOCKERS[kind];
}
