/** Which stairs can close the gap to two thirds. */
import type { Schema } from '../../base/asked.ts';

type Weight = Schema<'Counted'>;

export const subtract = (whole: Weight, part: Weight): Weight => ({
  people: Math.max(0, whole.people - part.people),
  area: Math.max(0, whole.area - part.area),
});

export const sumOf = (all: readonly Weight[]): Weight =>
  all.reduce((sum, one) => ({ people: sum.people + one.people, area: sum.area + one.area }), { people: 0, area: 0 });

/** A stair with those who have not voted. */
export type OpenStair = Schema<'OfStair'> & { readonly open: Weight };
export const withOpen = (stair: Schema<'OfStair'>): OpenStair => ({
  ...stair,
  open: subtract(stair.turnout.entitled, stair.turnout.took_part),
});

/**
 * Orders stairs by how much of the gap their missing votes would close. The first `enough` close it; 0 if all together
 * do not.
 */
export function rankStairs(stairs: readonly Schema<'OfStair'>[], gap: Weight): { ranked: OpenStair[]; enough: number } {
  const share = (open: number, missing: number): number => (missing === 0 ? 0 : Math.min(1, open / missing));
  const help = ({ people, area }: Weight): number => share(people, gap.people) + share(area, gap.area);
  const ranked = stairs.map(withOpen);
  ranked.sort(
    (one, other) =>
      help(other.open) - help(one.open) ||
      (gap.people + gap.area === 0 ? other.open.people - one.open.people : 0) ||
      other.open.area - one.open.area,
  );
  let [left, enough] = [gap, 0];
  for (const { open } of ranked) if (left.people + left.area > 0) [left, enough] = [subtract(left, open), enough + 1];
  return { ranked, enough: left.people + left.area > 0 ? 0 : enough };
}
