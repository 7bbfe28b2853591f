/** The bodies that can convene a meeting. */
import { bilingual, type Bilingual } from '../i18n/text.ts';
import type { Schema } from './query.ts';

export type Convener = Schema<'Poll'>['convener'];

export const CONVENERS: Readonly<Record<Convener, Bilingual>> = {
  preparatory_group: bilingual('筹备组', 'The preparatory group'),
  owners_committee: bilingual('业主委员会', 'The owners’ committee'),
  renewal_group: bilingual('换届小组', 'The re-election group'),
  management_board: bilingual('物业管理委员会', 'The property management board'),
  residents_committee: bilingual('居民委员会', 'The residents’ committee'),
  street_office: bilingual('街道办事处', 'The subdistrict office'),
};
