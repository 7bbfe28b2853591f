/** The checks of a file in two piles: those that failed, which the page never folds away, and the others. */
import { isWrong, type Ran } from '../audit/report.ts';
import { said, type Said } from '../audit/said.ts';
import { ARCHIVE_CHECKS, RECORD_CHECKS, type Words } from '../audit/check-words.ts';
import { W } from './words.ts';
import type { Audited } from './work/messages.ts';

/** What is wrong, and where: in a file of the record, or at a place of the archive. */
export interface Finding {
  readonly said: Said;
  readonly file?: string;
  readonly offset?: number;
  readonly height?: number | undefined;
}

export interface CheckGroup {
  /** Of an archive within a record. */
  readonly title?: Said;
  readonly checks: readonly Ran<string, Finding>[];
  readonly words: Readonly<Record<string, Words>>;
}

function groupsOf(opened: Audited): CheckGroup[] {
  if (opened.kind === 'archive') return [{ checks: opened.report.checks, words: ARCHIVE_CHECKS }];
  const [people, area] = opened.report.archives;
  return [
    { checks: opened.report.checks, words: RECORD_CHECKS },
    { title: W.byPeople, checks: people.checks, words: ARCHIVE_CHECKS },
    { title: W.byArea, checks: area.checks, words: ARCHIVE_CHECKS },
  ];
}

/** Of a damaged file only the damage is put first: the other checks fail because of it. */
export function sortChecks(opened: Audited, isDamaged: boolean): Record<'failed' | 'others', CheckGroup[]> {
  const comesFirst = (ran: Ran<string, Finding>, { words }: CheckGroup): boolean =>
    isWrong(ran) && (!isDamaged || words[ran.check] === RECORD_CHECKS.container);
  const pile = (first: boolean): CheckGroup[] =>
    groupsOf(opened)
      .map((group) => ({ ...group, checks: group.checks.filter((ran) => comesFirst(ran, group) === first) }))
      .filter(({ checks }) => checks.length > 0);
  return { failed: pile(true), others: pile(false) };
}

export const nameChecks = (groups: readonly CheckGroup[]): Said[] =>
  groups.flatMap(({ title, checks, words }) =>
    checks
      .flatMap(({ check }) => words[check]?.name ?? [])
      .map((name) => (title ? said(title.zh + ' ' + name.zh, title.en + ' ' + name.en) : name)),
  );
