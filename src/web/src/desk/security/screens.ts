import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'security',
    of: 'service',
    name: bilingual('登录安全', 'Sign-ins'),
    roles: ['operator'],
    load: () => import('./SecurityScreen.vue'),
  },
];
