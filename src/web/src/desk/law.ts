/** Formats the legal citations and deadlines that the server returns. */
import type { Schema } from '../base/query.ts';
import { bilingual, type Bilingual } from '../i18n/text.ts';
import { dayNamed } from './calendar.ts';

export const citationPrefix = (basis: Schema<'Citation'>['basis']): Bilingual =>
  basis === 'S' ? bilingual('参考：', 'See ') : bilingual('依据：', 'Under ');

/** Basis `A` marks a Yepiao default rather than a legal requirement. The Chinese source text already explains that. */
export function citeLaw({ basis, source }: Schema<'Citation'>): Bilingual {
  if (basis === 'A') return bilingual(source, 'A Yepiao default, not a legal requirement');

  const { zh, en } = citationPrefix(basis);
  return bilingual(zh + source, en + source);
}

/** Cites a deadline that is shown elsewhere. It mentions the date, so that the duty itself does not sound optional. */
export function citeDeadline(citation: Schema<'Citation'>): Bilingual {
  return citation.basis === 'A'
    ? bilingual(`上面的日期是${citation.source}`, 'This date is a Yepiao default, not a legal requirement')
    : citeLaw(citation);
}

export const byDay = (date: string): Bilingual => bilingual(`最晚 ${dayNamed(date).zh}`, `by ${dayNamed(date).en}`);
