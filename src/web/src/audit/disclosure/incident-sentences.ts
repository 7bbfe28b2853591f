/** The sentence for each kind of incident. */
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { Incident } from './incident.ts';
import { joinNames, toOneLine } from './phrases.ts';
import type { Returned } from './returned.ts';

/** `delay` is the incident's count as a duration, for the kind that counts minutes. */
export function summarizeIncident(
  { kind, count, names: staff, box = '' }: Incident,
  delay: Bilingual,
  returned: Returned,
): Bilingual {
  const { noun, measure, singular, plural, capitalized, damage } = returned;
  const names = joinNames(staff);

  const notCounted = (zh: string, en: string): Bilingual =>
    bilingual(
      `有 ${count} ${measure}${noun}没有计入，因为${zh}。`,
      `${capitalized} not counted because ${en}: ${count}.`,
    );
  const sentences: Record<Incident['kind'], Bilingual> = {
    staff_invited: bilingual(
      `${names.zh}的账号是会议公告发出后才邀请的，有的操作是在没有同事当面确认时做的，不能排除由邀请人操作。`,
      `These accounts were invited after the meeting notice, and were used at a time when no colleague had confirmed them, so the inviter could have used them: ${names.en}.`,
    ),
    staff_reset: bilingual(
      `${names.zh}的密码由他人重置过，已经公告，但有的操作是在没有同事当面确认时做的，不能排除由重置的人操作。`,
      `Somebody else reset the passwords of these accounts. This was announced, but they were used at a time when no colleague had confirmed them, so that person could have used them: ${names.en}.`,
    ),
    owners_changed: bilingual(
      `有 ${count} 套房屋在名册锁定后变更了业主，都经两人核准。`,
      `Flats whose owners changed after the roll was locked, with the approval of two people: ${count}.`,
    ),
    weights_kept: bilingual(
      `有 ${count} 套房屋换了业主，可能涉及表决权拆分或合并，人数和面积仍按原名册计算。`,
      `Flats that kept their weight although a change of owner may have split or merged voters: ${count}.`,
    ),
    boxes_unchecked: bilingual(
      `计票以前没有核对票箱里的${noun}是否全部登记。`,
      `The count began without a check that every ${singular} in the boxes was recorded.`,
    ),
    boxes_delayed: bilingual(
      `投票截止 ${count} 小时以后，票箱里的${noun}才登记完。`,
      `The ${plural} in the boxes were not all recorded until ${count} hours after voting ended.`,
    ),
    box_sealed_late: bilingual(
      `票箱“${box}”在投票截止以后才封箱，内有 ${count} ${measure}${noun}，由${names.zh}确认。`,
      `The box “${box}” was sealed after voting ended, as confirmed by ${names.en}. ${capitalized} in it: ${count}.`,
    ),
    box_raised: bilingual(
      `${names.zh}更正了票箱“${box}”的${noun}数，比原来登记的多 ${count} 个。`,
      `${names.en} raised the number of ${plural} in the box “${box}” by ${count}.`,
    ),
    box_lowered: bilingual(
      `${names.zh}更正了票箱“${box}”的${noun}数，比原来登记的少 ${count} 个。`,
      `${names.en} lowered the number of ${plural} in the box “${box}” by ${count}.`,
    ),
    box_retimed: bilingual(
      `${names.zh}更正了票箱“${box}”的封箱记录。`,
      `${names.en} corrected the sealing record of the box “${box}”.`,
    ),
    seal_broken: bilingual(
      '开箱时发现封条破损，详见开箱记录。',
      'A seal was found broken when the boxes were opened. See the record of the opening.',
    ),
    rejection_reversed: bilingual(
      `有 ${count} ${measure}${noun}先被判为作废，经${names.zh}复核，撤销了作废。`,
      `Rejections of ${plural} that ${names.en} reversed: ${count}.`,
    ),
    double_settled: bilingual(
      `有 ${count} 户交回了不止一${measure}${noun}，由${names.zh}认定哪一${measure}是业主的。`,
      `Voters with several ${plural} for whom ${names.en} decided which one counts: ${count}.`,
    ),
    envelope_unsigned: notCounted('没有签名', 'they were not signed'),
    envelope_not_the_voter: notCounted('不是业主本人或代理人交的', 'they came from neither the voter nor a proxy'),
    envelope_torn: notCounted(`已经${damage.zh}`, `they were ${damage.en}`),
    envelope_spoiled: notCounted('业主写错了', 'the voter had spoiled the ballot'),
    envelope_faulty: notCounted('有别的问题', 'of another defect'),
    envelope_late: notCounted('迟交或没有按时封箱', 'they arrived late or their box was sealed late'),
    envelope_superseded: notCounted('已经补发了新票', 'a replacement had been issued'),
    envelope_duplicate: notCounted('同一户已经有一张票计入', 'another ballot of the same voter counts'),
    unlisted: bilingual(
      `另有 ${count} 项情况没有列出，详见开箱记录。`,
      `Further incidents that are not listed here: ${count}. See the record of the opening.`,
    ),
    opened_late: bilingual(
      `电脑里“投票开始”的记录晚了 ${delay.zh}，投票期仍从纸质投票开始时算起。`,
      `The service recorded the start of paper voting ${delay.en} after it began.`,
    ),
    staff_added: bilingual(
      `会议公告发出后增加的工作人员：${names.zh}。`,
      `Staff added after the meeting notice: ${names.en}.`,
    ),
    service_trustee: bilingual(
      '本次只用纸质选票，由人工计票。存档的计票记录只有本系统的电子签名，没有另请他人加签。',
      'This poll used only paper ballots, which were counted by hand. Only the service signed the electronic record.',
    ),
  };
  return toOneLine(sentences[kind]);
}
