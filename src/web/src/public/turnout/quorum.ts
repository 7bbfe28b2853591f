/** Describes turnout relative to the two-thirds quorum. */
import { said, type Said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { area, people, shortPercent } from '../../base/figures.ts';

/** One measure of turnout: people or area. */
export interface Side {
  readonly name: Said;
  readonly part: number;
  readonly whole: number;
  readonly share: string;
  /** The turnout and the total, such as `431 / 721 人`. */
  readonly figures: Said;
  readonly needed: Said;
  readonly isEnough: boolean;
  readonly gap: Said;
}

/** Returns the quorum. Exactly two thirds is enough. */
export const twoThirds = (whole: number): number => Math.ceil((2 * whole) / 3);

function sideOf(name: Said, format: (value: number) => Said, part: number, whole: number): Side {
  const missing = twoThirds(whole) - part;
  const isEnough = missing <= 0;
  const [number = ''] = format(part).zh.split(' ');

  return {
    name,
    part,
    whole,
    share: shortPercent(part, whole),
    figures: said(`${number} / ${format(whole).zh}`, `${number} / ${format(whole).en}`),
    needed: format(twoThirds(whole)),
    isEnough,
    gap: isEnough ? said('✓ 够了', '✓ enough') : said(`还差 ${format(missing).zh}`, `${format(missing).en} short`),
  };
}

export const listSides = ({ took_part: part, entitled }: Schema<'Turnout'>): Side[] => [
  sideOf(said('人数', 'People'), people, part.people, entitled.people),
  sideOf(said('面积', 'Area'), area, part.area, entitled.area),
];
