/** Texts for nominees who dropped out before the announcement. */
import type { Schema } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

export const REMOVALS = {
  died: bilingual('已登记去世，报名取消。', 'Recorded as deceased, so the nomination was removed.'),
  not_on_roll: bilingual('已不在业主名册上，报名取消。', 'No longer on the roll, so the nomination was removed.'),
  duplicate: bilingual('重复报名，以另一份为准。', 'Nominated twice. The other nomination remains valid.'),
  sitting: bilingual('已经是委员，不再参加这次选举。', 'Already a member, so the nomination was removed.'),
} satisfies Record<string, Bilingual>;

export function describeDropped({ standing, removal }: Schema<'DroppedCandidate'>): Bilingual {
  if (standing === 'withdrawn') return bilingual('本人已退出，不再参选。', 'Has withdrawn.');
  return removal ? REMOVALS[removal] : bilingual('重新审查没有通过，不再参选。', 'Rejected after a new review.');
}

export function describeFormsLeftOut({ unchecked_forms, dismissed_forms }: Schema<'CandidateList'>): Bilingual {
  return bilingual(
    `没有进入审查的网上报名表：未核对本人 ${unchecked_forms} 份，已退回 ${dismissed_forms} 份。`,
    `Online forms that were not reviewed: ${unchecked_forms} had no ID check, and ${dismissed_forms} were dismissed.`,
  );
}
