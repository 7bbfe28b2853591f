/** The bodies that can convene a meeting. */
import { said, type Said } from '../audit/said.ts';
import type { Schema } from './asked.ts';

export type Convener = Schema<'Poll'>['convener'];

export const CONVENERS: Readonly<Record<Convener, Said>> = {
  preparatory_group: said('筹备组', 'The preparatory group'),
  owners_committee: said('业主委员会', 'The owners’ committee'),
  renewal_group: said('换届小组', 'The re-election group'),
  management_board: said('物业管理委员会', 'The property management board'),
  residents_committee: said('居民委员会', 'The residents’ committee'),
  street_office: said('街道办事处', 'The subdistrict office'),
};
