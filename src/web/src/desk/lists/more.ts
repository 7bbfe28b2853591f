import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

const editors = ['chair', 'member'] as const;
const roles = [...editors, 'supervisor'] as const;
export const SCREENS: readonly Screen[] = [
  {
    path: 'lists/new',
    of: 'community',
    name: bilingual('问业主', 'Ask the owners'),
    roles: editors,
    load: () => import('./FormScreen.vue'),
  },
  {
    path: 'lists/:id',
    of: 'community',
    name: bilingual('意见与签名', 'Asking owners'),
    roles,
    load: () => import('./ListScreen.vue'),
  },
  {
    path: 'lists/:list/edit',
    of: 'community',
    name: bilingual('修改内容', 'Edit the content'),
    roles: editors,
    load: () => import('./FormScreen.vue'),
  },
  {
    path: 'lists/:id/shares',
    of: 'community',
    name: bilingual('费用分摊', 'Shares of the cost'),
    roles,
    load: () => import('./SharesScreen.vue'),
  },
];
