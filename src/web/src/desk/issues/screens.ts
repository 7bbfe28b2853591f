import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'issues',
    of: 'community',
    name: bilingual('议事厅', 'Issues'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./IssuesScreen.vue'),
  },
];
