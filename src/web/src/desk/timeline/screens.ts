import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: '',
    of: 'poll',
    name: bilingual('进度', 'Progress'),
    roles: ['chair', 'member', 'supervisor', 'teller', 'canvasser', 'auditor'],
    load: () => import('./TimelineScreen.vue'),
  },
];
