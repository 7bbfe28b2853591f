import type { Component } from 'vue';
import { bilingual } from '../../i18n/text.ts';
import type { Screen } from '../screen.ts';

const roles = ['chair', 'member', 'supervisor'] as const;
const name = bilingual('候选人', 'Candidates');
const load = (): Promise<{ default: Component }> => import('./CandidatesScreen.vue');

export const SCREENS: readonly Screen[] = [
  { path: 'candidates', of: 'poll', name, roles, load },
  { path: 'candidates/publish', partOf: 'candidates', of: 'poll', name, roles, load },
  { path: 'candidates/:nomination', partOf: 'candidates', of: 'poll', name, roles, load },
  {
    path: 'candidates/new',
    of: 'poll',
    name: bilingual('录入纸质报名', 'Enter a paper form'),
    roles,
    load: () => import('./PaperScreen.vue'),
  },
];
