/** Model documents, keyed by subject. Advice for the author belongs on the screen, never in the document itself. */
import type { Schema } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import managementRules from './models/management_rules.txt?raw';
import rulesOfProcedure from './models/rules_of_procedure.txt?raw';

export const MODELS: Readonly<Record<string, string>> = {
  management_rules: managementRules.trim(),
  rules_of_procedure: rulesOfProcedure.trim(),
};

const NAMES: Readonly<Record<string, Bilingual>> = {
  management_rules: bilingual('管理规约', 'the management rules'),
  rules_of_procedure: bilingual('议事规则', 'the rules of procedure'),
};

/** Matches the paragraph on evidence files (证据文件), which is missing from drafts based on an older model. */
const EVIDENCE_CLAUSE = /\n.*\u8bc1\u636e\u6587\u4ef6.*/;

export function isModel(item: Schema<'PollItem'>): boolean {
  if (item.type !== 'matter') return false;
  const model = MODELS[item.subject];
  return model !== undefined && (item.text === model || item.text === model.replace(EVIDENCE_CLAUSE, ''));
}

/** Returns a warning that names any model documents on the ballot that have not been edited. */
export function describeModels(items: readonly Schema<'PollItem'>[]): Bilingual | undefined {
  const names = items.flatMap((item) => (item.type === 'matter' && isModel(item) ? (NAMES[item.subject] ?? []) : []));
  if (names.length === 0) return undefined;

  const zh = names.map((name) => name.zh).join('、');
  const en = names.map((name) => name.en).join(' and ');
  return bilingual(
    `${zh}还是范本原文；要改，请在发布以前改。`,
    `The model text of ${en} has not been edited. Make any changes before you announce the meeting.`,
  );
}
