import { said } from '../../audit/said.ts';
import type { Screen } from '../screen.ts';

const editors = ['chair', 'member'] as const;
const roles = [...editors, 'supervisor'] as const;
export const SCREENS: readonly Screen[] = [
  { path: 'lists/new', of: 'community', name: said('新建签名册', 'New named list'), roles: editors, load: () => import('./FormScreen.vue') },
  { path: 'lists/:id', of: 'community', name: said('签名册', 'Named list'), roles, load: () => import('./ListScreen.vue') },
  { path: 'lists/:list/edit', of: 'community', name: said('修改签名册', 'Edit the list'), roles: editors, load: () => import('./FormScreen.vue') },
  { path: 'lists/:id/shares', of: 'community', name: said('费用分摊', 'Shares of the cost'), roles, load: () => import('./SharesScreen.vue') },
];
