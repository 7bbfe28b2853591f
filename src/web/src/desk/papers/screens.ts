import { bilingual } from '../../i18n/text.ts';
import { orIfSigned } from '../ballot-kind.ts';
import type { Screen } from '../screen.ts';

export const SCREENS: readonly Screen[] = [
  {
    path: 'papers',
    of: 'poll',
    name: bilingual('纸质选票', 'Paper ballots'),
    roles: ['teller'],
    load: () => import('./PrintScreen.vue'),
  },
  {
    path: 'envelopes',
    of: 'poll',
    name: orIfSigned(bilingual('收票台', 'Envelope desk'), bilingual('收票台', 'Ballot desk')),
    roles: ['teller', 'chair'],
    load: () => import('./EnvelopesScreen.vue'),
  },
  {
    path: 'count',
    of: 'poll',
    name: bilingual('计票', 'Count paper ballots'),
    roles: ['teller', 'chair', 'supervisor'],
    load: () => import('./CountScreen.vue'),
  },
];
