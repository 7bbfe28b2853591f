import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'roll/import',
    of: 'community',
    name: bilingual('导入名册', 'Import the roll'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./UploadScreen.vue'),
  },
  {
    path: 'roll/import/:import',
    of: 'community',
    name: bilingual('核对名册', 'Check the roll'),
    roles: ['chair', 'member', 'supervisor'],
    load: () => import('./CheckScreen.vue'),
  },
];
