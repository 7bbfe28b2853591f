import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'result',
    of: 'poll',
    name: bilingual('结果', 'Result'),
    roles: ['chair', 'member', 'supervisor', 'teller', 'auditor'],
    load: () => import('./ResultScreen.vue'),
  },
];
