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

/** How a figure relates to the real turnout. */
export type Certainty = 'exact' | 'lower_bound' | 'estimate';

const ENOUGH = bilingual('✓ 够了', '✓ enough');
const PROBABLY_ENOUGH = bilingual('✓ 估计够了', '✓ probably enough');

export function describeGap({ zh, en }: Bilingual, certainty: Certainty): Bilingual {
  switch (certainty) {
    case 'exact':
      return bilingual(`还差 ${zh}`, `${en} short`);
    case 'estimate':
      return bilingual(`估计还差 ${zh}`, `about ${en} short`);
    case 'lower_bound':
      return bilingual(`最多还差 ${zh}`, `up to ${en} short`);
  }
}

/** Returns the quorum. Exactly two thirds is enough. */
export const twoThirds = (whole: number): number => Math.ceil((2 * whole) / 3);

function sideOf(
  name: Bilingual,
  format: (value: number) => Bilingual,
  part: number,
  whole: number,
  certainty: Certainty,
): Side {
  const enough = certainty === 'exact' || certainty === 'lower_bound' ? ENOUGH : PROBABLY_ENOUGH;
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
    gap: isEnough ? enough : describeGap(format(missing), certainty),
  };
}

const PEOPLE = bilingual('人数', 'People');
const AREA = bilingual('面积', 'Area');

export const listSides = ({ took_part: part, entitled }: Schema<'Turnout'>, certainty: Certainty = 'exact'): Side[] => [
  sideOf(PEOPLE, people, part.people, entitled.people, certainty),
  sideOf(AREA, area, part.area, entitled.area, certainty),
];

/** Describes the public turnout. A rounded area can be below two thirds although the quorum is reached. */
export function listPublicSides(
  turnout: Schema<'Turnout'>,
  { coverage, area_is_rounded: isRounded, quorum_reached: hasQuorum }: Omit<Schema<'PollTurnout'>, 'turnout'>,
): Side[] {
  const certainty = coverage ? 'lower_bound' : 'exact';
  if (!isRounded) return listSides(turnout, certainty);

  const { took_part: part, entitled } = turnout;
  const quorum = twoThirds(entitled.area);
  const isRaised = hasQuorum === true && part.area < quorum;
  const byArea = sideOf(AREA, area, isRaised ? quorum : part.area, entitled.area, 'lower_bound');

  return [
    sideOf(PEOPLE, people, part.people, entitled.people, certainty),
    {
      ...byArea,
      name: bilingual('面积不少于', 'Area at least'),
      // A step is a whole percentage, which cutting off digits would show as 59.9%.
      share: isRaised ? byArea.share : `${Math.round((100 * part.area) / entitled.area)}%`,
      figures: bilingual(`不少于 ${byArea.figures.zh}`, `At least ${byArea.figures.en}`),
    },
  ];
}
