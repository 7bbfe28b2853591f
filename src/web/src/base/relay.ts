/** The "entered by" (代录) label and the roles that it can name (see `crates/assembly/src/relay.rs`). */
import { bilingual, type Bilingual } from '../i18n/text.ts';
import type { Schema } from './query.ts';

export type Enterer = Schema<'TakeDownMark'>['by'];

export const ENTERERS: Readonly<Record<Enterer, Bilingual>> = {
  chair: bilingual('小区工作人员（负责人）', 'the community’s chair'),
  member: bilingual('小区工作人员（成员）', 'a member of the community’s staff'),
  supervisor: bilingual('街道社区监督', 'a supervisor'),
  operator: bilingual('系统管理员', 'the operator'),
  staff: bilingual('小区工作人员', 'the community’s staff'),
  director: bilingual('业委会主任', 'the committee director'),
  committee_member: bilingual('业委会委员', 'a member of the committee'),
};

export const describeRelay = (by: Enterer): Bilingual =>
  bilingual(`${ENTERERS[by].zh}代录`, `entered by ${ENTERERS[by].en}`);

/** Appends the "entered by" label to an organisation's name, as on printouts. */
export const withRelay = (body: Bilingual, by: Enterer | undefined): Bilingual =>
  by ? bilingual(`${body.zh}［${describeRelay(by).zh}］`, `${body.en} (${describeRelay(by).en})`) : body;
