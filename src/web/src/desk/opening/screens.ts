import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'opening',
    of: 'poll',
    name: bilingual('投票准备', 'Prepare for voting'),
    roles: ['chair', 'member', 'supervisor', 'auditor'],
    load: () => import('./OpeningScreen.vue'),
  },
];
