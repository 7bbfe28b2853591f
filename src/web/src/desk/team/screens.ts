import { said } from '../../audit/said.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'team',
    of: 'poll',
    name: said('本次分工', 'Team'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./TeamScreen.vue'),
  },
  {
    path: 'team/key',
    of: 'poll',
    name: said('我的钥匙', 'My key'),
    roles: ['chair', 'member'],
    load: () => import('./KeyScreen.vue'),
  },
];
