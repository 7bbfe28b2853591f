/** Words for a rule and for a last day that the service has named. */
import { said, type Said } from '../audit/said.ts';
import type { Schema } from '../base/asked.ts';
import { dayNamed } from './calendar.ts';

/** Basis `A` is a default of this program, not law. Its Chinese source text already says so. */
export function citeLaw({ basis, source }: Schema<'Citation'>): Said {
  if (basis === 'A') return said(source, 'A default of this program, not law');
  return basis === 'S' ? said(`参考：${source}`, `See ${source}`) : said(`依据：${source}`, `Under ${source}`);
}

/** For a line that does not stand beside its date. Without a subject, “not law” would seem to be said of the duty. */
export function citeDeadline(citation: Schema<'Citation'>): Said {
  return citation.basis === 'A'
    ? said(`上面的日期是${citation.source}`, 'The date is a default of this program, not law')
    : citeLaw(citation);
}

export const byDay = (date: string): Said => said(`最晚 ${dayNamed(date).zh}`, `by ${dayNamed(date).en}`);
