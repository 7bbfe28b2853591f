import { said } from '../../audit/said.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'issues',
    of: 'community',
    name: said('议事厅', 'Issues'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./IssuesScreen.vue'),
  },
];
