/** Formats the legal citations and deadlines that the server returns. */
import { said, type Said } from '../audit/said.ts';
import type { Schema } from '../base/asked.ts';
import { dayNamed } from './calendar.ts';

/** Basis `A` marks a Yepiao default rather than a legal requirement. The Chinese source text already explains that. */
export function citeLaw({ basis, source }: Schema<'Citation'>): Said {
  if (basis === 'A') return said(source, 'A Yepiao default, not a legal requirement');
  return basis === 'S' ? said(`参考：${source}`, `See ${source}`) : said(`依据：${source}`, `Under ${source}`);
}

/** Cites a deadline that is shown elsewhere. It mentions the date, so that the duty itself does not sound optional. */
export function citeDeadline(citation: Schema<'Citation'>): Said {
  return citation.basis === 'A'
    ? said(`上面的日期是${citation.source}`, 'This date is a Yepiao default, not a legal requirement')
    : citeLaw(citation);
}

export const byDay = (date: string): Said => said(`最晚 ${dayNamed(date).zh}`, `by ${dayNamed(date).en}`);
