/** Says how the voters were identified. The result page and the verifier use the same words. */
import type { components } from '../../api/types.ts';
import type { Identification } from '../../audit/record/identification.ts';
import { count } from '../../base/figures.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

type Schemas = components['schemas'];

const LABELS: Readonly<Record<Identification, Bilingual>> = {
  sms: bilingual('短信验证码', 'by SMS code'),
  witness: bilingual('一位工作人员核对本人', 'by one live ID check'),
  official: bilingual('官方实名认证', 'by an official real-name service'),
  digits: bilingual('身份证号后四位', 'by the last four digits of the ID number (weak)'),
  photo: bilingual('核对证件照片', 'by a photo of the ID'),
  two_witnesses: bilingual('两位工作人员核对本人（不用通知单）', 'by two live ID checks instead of the slip'),
};

export const describeIdMethod = (level: Identification, voters: number): Bilingual =>
  bilingual(`${LABELS[level].zh} ${count(voters)} 人`, `${count(voters)} ${LABELS[level].en}`);

export function describeOnlineBallots(counts: readonly Schemas['IdMethodCount'][]): Bilingual {
  const each = counts.map(({ level, ballots }) => describeIdMethod(level, ballots));
  return bilingual(
    `用手机投票的，怎样核验是不是本人：${each.map(({ zh }) => zh).join('，')}。`,
    `How online voters were identified: ${each.map(({ en }) => en).join(', ')}.`,
  );
}

/** Returns `undefined` if nobody registered. */
export function describeRegistrations(counts: Schemas['RegistrationCounts']): Bilingual | undefined {
  const { approved, waiting, rejected } = counts;
  if (approved + waiting + rejected === 0) return undefined;

  return bilingual(
    `投票截止时，业主登记已通过 ${count(approved)} 份，等待核对 ${count(waiting)} 份，退回 ${count(rejected)} 份。`,
    `Registrations when voting ended: ${count(approved)} approved, ${count(waiting)} awaiting review and ${count(rejected)} returned.`,
  );
}
