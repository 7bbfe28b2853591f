import { bilingual, type Bilingual } from '../i18n/text.ts';
import { area, count } from './figures.ts';
import type { Schema } from './query.ts';

/** States a community's official size and where the figures come from. */
export function describeOfficialTotals({ units, area_centi_m2, source }: Schema<'OfficialTotals'>): Bilingual {
  const total = area(area_centi_m2);
  return bilingual(
    `全小区共 ${count(units)} 套、${total.zh}，依据：${source}`,
    `Flats in the whole community: ${count(units)}, with ${total.en}. Source: ${source}`,
  );
}
