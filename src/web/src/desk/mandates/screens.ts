import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'mandates',
    of: 'poll',
    name: bilingual('委托与帮扶', 'Proxies and help'),
    roles: ['teller', 'canvasser', 'chair', 'supervisor'],
    load: () => import('./MandatesScreen.vue'),
  },
];
