import type { Schema } from '../../base/asked.ts';
import { buildingOf } from '../../base/candidate.ts';
import { building } from '../../base/figures.ts';
import { lang, say } from '../../base/lang.ts';

/** Who a candidate is, in a line: `3栋 · 60–69岁 · 中共党员 · 退休教师`. */
export function aboutCandidate(own: Schema<'Candidate'>): string {
  const band = own.age_band.replace('-', '–');
  return [
    say(building(buildingOf(own))),
    lang.value === 'zh' ? `${band}岁` : `aged ${band}`,
    own.political_status,
    own.occupation,
  ]
    .filter(Boolean)
    .join(' · ');
}
