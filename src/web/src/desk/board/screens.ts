import { said } from '../../audit/said.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'board',
    of: 'community',
    name: said('公告栏', 'Board'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./BoardScreen.vue'),
    more: () => import('./more.ts'),
  },
];
