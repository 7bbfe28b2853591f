/** The audit's numbers, which are too large for `number`, as people read them. */
import { said, type Said } from '../audit/said.ts';
import type { AreaRange } from '../audit/outcome/area-bounds.ts';
import { squareMetres } from '../audit/outcome/weight.ts';
import { grouped, shortPercent } from '../base/figures.ts';

export const count = (value: bigint): string => grouped(value.toString());

export const people = (value: bigint): Said => said(`${count(value)} 人`, count(value));

export const toRange = (value: bigint | AreaRange): AreaRange => (typeof value === 'bigint' ? { least: value, most: value } : value);

/** Square metres without their unit. A range is widened to whole square metres. */
export const areaNumber = (value: bigint | AreaRange): string =>
  typeof value === 'bigint'
    ? squareMetres(value).replace(/^\d+/, grouped)
    : `${count(value.least / 100n)}–${count((value.most + 99n) / 100n)}`;

export const area = (value: bigint | AreaRange): Said => said(`${areaNumber(value)} ㎡`, `${areaNumber(value)} m²`);

/** A part of a whole in per cent, or its bounds if either is a range. */
export function share(part: bigint | AreaRange, whole: bigint | AreaRange): string {
  const [own, all] = [toRange(part), toRange(whole)];
  const least = shortPercent(Number(own.least), Number(all.most));
  if (typeof part === 'bigint' && typeof whole === 'bigint') return least;

  const most = shortPercent(Math.min(Number(own.most), Number(all.least)), Number(all.least));
  return least === most ? least : `${least.replace('%', '')}–${most}`;
}
