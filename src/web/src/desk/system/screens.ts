import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'system',
    of: 'service',
    name: bilingual('系统', 'System'),
    roles: ['operator'],
    load: () => import('./SystemScreen.vue'),
  },
];
