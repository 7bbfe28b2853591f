/** Separates a file's failed checks, which are always visible, from those that can be collapsed. */
import { isWrong, type Ran } from '../audit/report.ts';
import { ARCHIVE_CHECKS, PUBLIC_RECORD_CHECKS, RECORD_CHECKS, type Words } from '../audit/check-words.ts';
import { bilingual, type Bilingual } from '../i18n/text.ts';
import { W as TEXTS } from './words.ts';
import type { Audited } from './work/messages.ts';

/** A problem and its location in the record or archive. */
export interface Finding {
  readonly said: Bilingual;
  readonly file?: string;
  readonly offset?: number;
  readonly height?: number | undefined;
}

export interface CheckGroup {
  /** The heading, if the checks belong to an archive within a record. */
  readonly title?: Bilingual;
  readonly checks: readonly Ran<string, Finding>[];
  readonly words: Readonly<Record<string, Words>>;
}

function groupsOf(opened: Audited): CheckGroup[] {
  if (opened.kind === 'archive') return [{ checks: opened.report.checks, words: ARCHIVE_CHECKS }];
  const [people, area] = opened.report.archives;
  return [
    { checks: opened.report.checks, words: opened.report.edition === 'public' ? PUBLIC_RECORD_CHECKS : RECORD_CHECKS },
    { title: TEXTS.byPeople, checks: people.checks, words: ARCHIVE_CHECKS },
    ...(area ? [{ title: TEXTS.byArea, checks: area.checks, words: ARCHIVE_CHECKS }] : []),
  ];
}

/** For a damaged file, only the container check is listed under `failed`, since it causes the other failures. */
export function sortChecks(opened: Audited, isDamaged: boolean): Record<'failed' | 'others', CheckGroup[]> {
  const comesFirst = (result: Ran<string, Finding>, { words }: CheckGroup): boolean =>
    isWrong(result) && (!isDamaged || words[result.check] === RECORD_CHECKS.container);
  const selectGroups = (first: boolean): CheckGroup[] =>
    groupsOf(opened)
      .map((group) => ({ ...group, checks: group.checks.filter((result) => comesFirst(result, group) === first) }))
      .filter(({ checks }) => checks.length > 0);
  return { failed: selectGroups(true), others: selectGroups(false) };
}

export const nameChecks = (groups: readonly CheckGroup[]): Bilingual[] =>
  groups.flatMap(({ title, checks, words }) =>
    checks
      .flatMap(({ check }) => words[check]?.name ?? [])
      .map((name) => (title ? bilingual(title.zh + ' ' + name.zh, title.en + ' ' + name.en) : name)),
  );
