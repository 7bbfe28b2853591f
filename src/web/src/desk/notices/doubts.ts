/** Finds likely typos in a draft. These are only warnings and do not prevent finalising the notice. */
import { dayNamed } from '../../base/figures.ts';
import type { NoticePart } from '../../base/notice.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { isMistypedMobile } from '../items/contact.ts';
import { findToday } from '../local-time.ts';
import { namesPreparatoryGroup } from '../next-vote/leftovers.ts';
import { TEXTS } from './words.ts';

function findPastDeadline(text: string): Bilingual[] {
  const found = text.match(/请在\s*(\d{4})[年./-](\d{1,2})[月./-](\d{1,2})/);
  if (!found) return [];

  const [, year = '', month = '', day = ''] = found;
  const date = `${year}-${month.padStart(2, '0')}-${day.padStart(2, '0')}`;
  if (Number.isNaN(Date.parse(date)) || date >= findToday()) return [];

  const { zh, en } = dayNamed(date);
  return [
    bilingual(`写的期限 ${zh} 已经过了，请核对年月日。`, `The deadline, ${en}, has passed. Please check the date.`),
  ];
}

function findMistypedMobile(text: string): Bilingual[] {
  const phone = text.match(/电话[：\s]*(\+?\d[\d -]*)/)?.[1]?.trim() ?? '';
  if (!isMistypedMobile(phone)) return [];

  return [
    bilingual(`手机号是 11 位，${phone} 位数不对，请核对。`, `A mobile number has 11 digits, and ${phone} does not.`),
  ];
}

export function listLikelyMistakes(parts: readonly NoticePart[]): Bilingual[] {
  const text = parts.map((part) => part.text).join('\n');
  return [...findPastDeadline(text), ...findMistypedMobile(text)];
}

/** Lists what the chair should check before she finalises a notice. */
export function listCautions(kind: string, parts: readonly NoticePart[], convener: string): Bilingual[] {
  const cautions = listLikelyMistakes(parts);
  if (kind === 'group_formed') cautions.push(TEXTS.checkGroup);
  else if (namesPreparatoryGroup({ convener, contact: parts })) cautions.push(TEXTS.staleContact);
  return cautions;
}
