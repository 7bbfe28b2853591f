/** The "entered by" (代录) label and the roles that it can name (see `crates/assembly/src/relay.rs`). */
import { said, type Said } from '../audit/said.ts';
import type { Schema } from './asked.ts';

export type Enterer = Schema<'TakeDownMark'>['by'];

export const ENTERERS: Readonly<Record<Enterer, Said>> = {
  chair: said('小区工作人员（负责人）', 'the community’s chair'),
  member: said('小区工作人员（成员）', 'a member of the community’s staff'),
  supervisor: said('街道社区监督', 'a supervisor'),
  operator: said('系统管理员', 'the operator'),
  staff: said('小区工作人员', 'the community’s staff'),
  director: said('业委会主任', 'the committee director'),
  committee_member: said('业委会委员', 'a member of the committee'),
};

export const describeRelay = (by: Enterer): Said => said(`${ENTERERS[by].zh}代录`, `entered by ${ENTERERS[by].en}`);

/** Appends the "entered by" label to an organisation's name, as on printouts. */
export const withRelay = (body: Said, by: Enterer | undefined): Said =>
  by ? said(`${body.zh}［${describeRelay(by).zh}］`, `${body.en} (${describeRelay(by).en})`) : body;
