import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'account',
    of: 'service',
    name: bilingual('我的账号', 'My account'),
    roles: ['chair', 'member', 'supervisor', 'teller', 'canvasser', 'auditor', 'operator'],
    load: () => import('./AccountScreen.vue'),
  },
];
