import { said } from '../../audit/said.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'meetings',
    of: 'community',
    name: said('会议', 'Meetings'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./MeetingsScreen.vue'),
    more: () => import('./more.ts'),
  },
];
