/** Loads and formats the findings of the service's self-check. */
import { ref } from 'vue';
import type { Schema } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { moment } from '../calendar.ts';
import { api } from '../client.ts';

export type Finding = Schema<'SystemFinding'>;

/** Unless `fresh` is set, the service may return a cached report that is a few minutes old. */
export const loadReport = (fresh: boolean): Promise<Schema<'SystemReport'>> =>
  api.GET('/api/v1/system/checks', { params: { query: { fresh } } });

export const filterByLevel = (findings: readonly Finding[], level: Finding['level']): Finding[] =>
  findings.filter((finding) => finding.level === level);

const UTC_TIME = /\d{4}-\d\d-\d\dT[\d:.]+Z/g;

/**
 * Converts the UTC times in a finding to Beijing time. The service uses UTC because it prints the same text in a
 * terminal.
 */
export const withLocalTimes = ({ zh, en }: Bilingual): Bilingual =>
  bilingual(
    zh.replace(UTC_TIME, (time) => moment(time).zh),
    en.replace(UTC_TIME, (time) => moment(time).en),
  );

/** Changes when the checks have been run again from another part of the page. */
export const reportRevision = ref(0);
