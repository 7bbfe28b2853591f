import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

const roles = ['chair', 'member', 'supervisor'] as const;
export const SCREENS: readonly Screen[] = [
  { path: 'filing', of: 'poll', name: bilingual('备案', 'Filing'), roles, load: () => import('./FilingScreen.vue') },
  {
    path: 'filed',
    of: 'community',
    name: bilingual('以往的表决', 'Past polls'),
    roles,
    load: () => import('./FiledScreen.vue'),
  },
];
