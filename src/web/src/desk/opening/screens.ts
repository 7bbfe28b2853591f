import { said } from '../../audit/said.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'opening',
    of: 'poll',
    name: said('投票准备', 'Prepare for voting'),
    roles: ['chair', 'member', 'supervisor', 'auditor'],
    load: () => import('./OpeningScreen.vue'),
  },
  {
    path: 'opening/slips',
    of: 'poll',
    name: said('打印通知单', 'Print slips'),
    roles: ['chair'],
    load: () => import('./SlipsScreen.vue'),
  },
];
