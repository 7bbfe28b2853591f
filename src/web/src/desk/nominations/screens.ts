import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

const roles = ['chair', 'member', 'supervisor'] as const;

export const SCREENS: readonly Screen[] = [
  {
    path: 'nominations',
    of: 'poll',
    name: bilingual('报名与审查', 'Nominations'),
    roles,
    load: () => import('./NominationsScreen.vue'),
  },
  {
    path: 'nominations/new',
    of: 'poll',
    name: bilingual('录入纸质报名', 'Enter a paper form'),
    roles,
    load: () => import('./PaperScreen.vue'),
  },
  {
    path: 'nominations/list',
    of: 'poll',
    name: bilingual('候选人名单', 'List of candidates'),
    roles,
    load: () => import('./ListScreen.vue'),
  },
  {
    path: 'nominations/:nomination',
    of: 'poll',
    name: bilingual('一份报名', 'A nomination'),
    roles,
    load: () => import('./NominationScreen.vue'),
  },
];
