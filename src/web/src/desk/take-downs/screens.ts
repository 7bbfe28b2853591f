import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'retention/taken-down',
    of: 'community',
    name: bilingual('撤下的内容', 'Taken down'),
    roles: ['supervisor', 'operator'],
    load: () => import('./TakenDownScreen.vue'),
  },
];
