import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'term',
    of: 'community',
    name: bilingual('业委会', 'Committee'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./TermScreen.vue'),
  },
];
