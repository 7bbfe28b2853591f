/** Describes turnout relative to the two-thirds quorum. */
import { area, people, shortPercent } from '../../base/figures.ts';
import type { Schema } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

/** One measure of turnout: people or area. */
export interface Side {
  readonly name: Bilingual;
  readonly part: number;
  readonly whole: number;
  readonly share: string;
  /** The turnout and the total, such as `431 / 721 人`. */
  readonly figures: Bilingual;
  readonly needed: Bilingual;
  readonly isEnough: boolean;
  readonly gap: Bilingual;
}

/** Returns the quorum. Exactly two thirds is enough. */
export const twoThirds = (whole: number): number => Math.ceil((2 * whole) / 3);

function sideOf(name: Bilingual, format: (value: number) => Bilingual, part: number, whole: number): Side {
  const missing = twoThirds(whole) - part;
  const isEnough = missing <= 0;
  const [number = ''] = format(part).zh.split(' ');

  return {
    name,
    part,
    whole,
    share: shortPercent(part, whole),
    figures: bilingual(`${number} / ${format(whole).zh}`, `${number} / ${format(whole).en}`),
    needed: format(twoThirds(whole)),
    isEnough,
    gap: isEnough
      ? bilingual('✓ 够了', '✓ enough')
      : bilingual(`还差 ${format(missing).zh}`, `${format(missing).en} short`),
  };
}

export const listSides = ({ took_part: part, entitled }: Schema<'Turnout'>): Side[] => [
  sideOf(bilingual('人数', 'People'), people, part.people, entitled.people),
  sideOf(bilingual('面积', 'Area'), area, part.area, entitled.area),
];
