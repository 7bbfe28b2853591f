import { said } from '../../audit/said.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'lists',
    of: 'community',
    name: said('意见与签名', 'Asking owners'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./ListsScreen.vue'),
    more: () => import('./more.ts'),
  },
];
