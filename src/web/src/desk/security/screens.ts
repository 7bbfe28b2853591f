import { said } from '../../audit/said.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'security',
    of: 'service',
    name: said('登录安全', 'Sign-ins'),
    roles: ['operator'],
    load: () => import('./SecurityScreen.vue'),
  },
];
