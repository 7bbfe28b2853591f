/** The phrases that a disclosure's sentences share. */
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { Edition } from '../head-counts.ts';
import { describePeople, figures } from '../outcome/sentence.ts';
import type { Weight } from '../outcome/weight.ts';

export const formatWeight = (weight: Weight, edition: Edition): Bilingual =>
  edition === 'full' ? figures(weight) : describePeople(weight.people);

export const formatCount = (count: number, { zh, en }: Bilingual): Bilingual =>
  bilingual(`${count} ${zh}`, `${count} ${en}${count === 1 ? '' : 's'}`);

export const joinNames = (names: readonly string[]): Bilingual =>
  bilingual(names.join('、'), names.join(names.length === 2 ? ' and ' : ', '));

export const toOneLine = ({ zh, en }: Bilingual): Bilingual =>
  bilingual(zh.replace(/\n/g, ' '), en.replace(/\n/g, ' '));

/** Quotes a reason on the same line, so that it cannot pass for one of our own sentences. */
export function appendReason({ zh, en }: Bilingual, reason: string): Bilingual {
  const quoted = reason.replace(/\n/g, ' ');
  return bilingual(`${zh}理由：“${quoted}”`, `${en} Reason: “${quoted}”`);
}
