/**
 * Whole texts to start from, by the key of their subject. What their writer should know is said beside them, never in
 * them.
 */
import { said, type Said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import managementRules from './models/management_rules.txt?raw';
import rulesOfProcedure from './models/rules_of_procedure.txt?raw';

export const MODELS: Readonly<Record<string, string>> = {
  management_rules: managementRules.trim(),
  rules_of_procedure: rulesOfProcedure.trim(),
};

const NAMES: Readonly<Record<string, Said>> = {
  management_rules: said('管理规约', 'the management rules'),
  rules_of_procedure: said('议事规则', 'the rules of procedure'),
};

/** The paragraph on evidence files (证据文件). Drafts that began with the model of an earlier version lack it. */
const EVIDENCE_CLAUSE = /\n.*\u8bc1\u636e\u6587\u4ef6.*/;

export function isModel(item: Schema<'PollItem'>): boolean {
  if (item.type !== 'matter') return false;
  const model = MODELS[item.subject];
  return model !== undefined && (item.text === model || item.text === model.replace(EVIDENCE_CLAUSE, ''));
}

/** Says which texts of a ballot nobody has adapted, if there are any. */
export function describeModels(items: readonly Schema<'PollItem'>[]): Said | undefined {
  const names = items.flatMap((item) => (item.type === 'matter' && isModel(item) ? (NAMES[item.subject] ?? []) : []));
  if (names.length === 0) return undefined;
  const [zh, en] = [names.map((name) => name.zh).join('、'), names.map((name) => name.en).join(' and ')];
  return said(
    `${zh}还是范本原文；要改，请在发布以前改。`,
    `Still the model text: ${en}. Make any changes before you announce.`,
  );
}
