/** Types and labels for petitions, shared by the community page and the staff console. */
import { bilingual, type Bilingual } from '../i18n/text.ts';
import { area, dayNamed, people } from './figures.ts';
import type { Schema } from './query.ts';

export type Petition = Schema<'Petition'>;
export type PetitionDetails = Schema<'PetitionDetails'>;

export const TITLES: Readonly<Record<Petition['kind'], Bilingual>> = {
  meeting: bilingual('提议召开业主大会临时会议', 'Call an extraordinary assembly'),
  recall: bilingual('提议罢免业委会委员', 'Recall members of the committee'),
  first_meeting: bilingual('申请召开首次业主大会', 'Hold the first assembly'),
};

export const STATES: Readonly<Record<Petition['state'], Bilingual>> = {
  open: bilingual('正在签名', 'Open'),
  handed_in: bilingual('已递交', 'Handed in'),
  abandoned: bilingual('发起人已放弃', 'Abandoned'),
  lapsed: bilingual('已过期', 'Lapsed'),
};

export const CHANNEL_LABELS: Readonly<Record<PetitionDetails['signatures'][number]['way'], Bilingual>> = {
  phone: bilingual('手机验证', 'by phone'),
  door: bilingual('上门签字', 'at the door'),
  paper: bilingual('纸质表', 'on paper'),
  mandate: bilingual('委托他人', 'by proxy'),
};

export const UNCHECKED = bilingual('未核对', 'Not checked');
export const TABLE_TITLE = bilingual('联名签名册', 'Signature list');
export const EVIDENCE = {
  name: bilingual('联名证据文件', 'Petition evidence'),
  save: bilingual('保存证据文件', 'Save the evidence file'),
  open: bilingual('打开核验页', 'Open the verification page'),
  note: bilingual(
    '证据文件里有姓名，不要公开。在核验页打开它，可以重算签名、打印核验报告。',
    'The evidence file contains names, so do not publish it. Open it on the verification page to recount and print a report.',
  ),
};
export const DIGEST_LABEL = bilingual('签名册校验码', 'Signature list checksum');
export const ENTERED_AGAIN = bilingual('撤回后重新登记', 'Signature re-entered after it was withdrawn');

/** Whether the threshold is set by law. Other thresholds are only recommendations. */
export const isBinding = ({ citation }: Petition['threshold']): boolean => citation.basis === 'L';
export const canHandIn = ({ reached, threshold }: Petition): boolean => reached === true || !isBinding(threshold);

/** Describes how many owners must sign: as numbers if the community's totals are known, otherwise as a percentage. */
export function describeThreshold(threshold: Petition['threshold']): Bilingual {
  if (threshold.percent === undefined && threshold.people === 1)
    return bilingual('法律没有人数要求，签名的人越多越好', 'There is no legal minimum, but more is better');

  const share = bilingual(`${threshold.percent}%`, `${threshold.percent}%`);
  const peopleText = threshold.people === undefined ? share : people(threshold.people);
  if (!isBinding(threshold))
    return bilingual(
      `没有查到法定的人数。建议有 ${peopleText.zh} 签名；不够也可以递交，由街道决定`,
      `We know of no legal minimum and suggest ${peopleText.en}. You can submit with fewer, and the subdistrict office will decide`,
    );

  const areaText = threshold.area === undefined ? share : area(threshold.area);
  return {
    people: bilingual(`签名的业主要达到 ${peopleText.zh}`, `Signatures required: ${peopleText.en}`),
    both: bilingual(
      `人数要达到 ${peopleText.zh}，面积也要达到 ${areaText.zh}`,
      `Signatures required: ${peopleText.en} by headcount and ${areaText.en} by area`,
    ),
    either: bilingual(
      `人数达到 ${peopleText.zh}，或者面积达到 ${areaText.zh}，就够了`,
      `Signatures required: ${peopleText.en} by headcount or ${areaText.en} by area`,
    ),
  }[threshold.of];
}

/** Says who must act on a petition that was handed in, and by when. */
export function describeDue({ kind, answering_poll: poll }: Petition, day: string): Bilingual {
  const { zh, en } = dayNamed(day);
  if (poll) return bilingual(`开始投票的期限是 ${zh}。`, `Voting must begin by ${en}.`);
  return kind === 'first_meeting'
    ? bilingual(
        `请街道在 ${zh}以前（含当天）组建筹备组。`,
        `The subdistrict office should form a preparatory group by ${en}.`,
      )
    : bilingual(
        `请业委会在 ${zh}以前（含当天）组织召开业主大会。到期不办的，业主可以找街道。`,
        `The committee should call the assembly by ${en}. If it does not, owners can contact the subdistrict office.`,
      );
}

/**
 * Describes whether the response to a petition meets its deadline. Returns `undefined` if there is nothing to report.
 */
export function describeLateness({
  voting_day: votingDay,
  days_late: days,
  answering_poll: poll,
}: Petition): Bilingual | undefined {
  const late = days === 1 ? bilingual('1 天', '1 day') : days && bilingual(`${days} 天`, `${days} days`);

  // A delayed poll can be known to be late before the deadline. If there is no poll, `describeDue` already tells owners
  // whom to contact.
  if (!votingDay && poll && late)
    return bilingual(
      `投票还没有开始，预计至少晚 ${late.zh}。业主可以找街道。`,
      `Voting is expected to start at least ${late.en} late. Owners can contact the subdistrict office.`,
    );
  if (!votingDay)
    return late ? bilingual(`这个日子已经过了 ${late.zh}。`, `The deadline passed ${late.en} ago.`) : undefined;

  const { zh, en } = dayNamed(votingDay);
  return late
    ? bilingual(`投票定在 ${zh}开始，晚了 ${late.zh}。`, `Voting was scheduled for ${en}, ${late.en} late.`)
    : bilingual(`投票定在 ${zh}开始。`, `Voting was scheduled for ${en}.`);
}

/**
 * Shown instead of the legal source when no local law sets the deadline. Saying only "a default" would suggest that the
 * duty itself is optional.
 */
export const DEFAULT_PERIOD_NOTES = {
  answer_petition: bilingual(
    '开会是法定义务（《物业管理条例》第 13 条）。条例没有规定多少天内办理，这个期限是本系统建议的；当地另有规定的，按当地的。',
    'The law requires the assembly (Property Management Regulation, article 13). The deadline is Yepiao’s suggestion, and local rules take priority.',
  ),
  form_group: bilingual(
    '期限的天数是本系统定的，当地另有规定的，按当地的。',
    'The deadline is Yepiao’s suggestion, and local rules take priority.',
  ),
};

export function describeRollCheck(
  { signed, reached }: NonNullable<PetitionDetails['check']>,
  { threshold }: Petition,
): Bilingual {
  const peopleText = people(signed.people);
  const areaText = area(signed.area);
  const verdict = reached
    ? bilingual('，达到要求', ', which is enough')
    : bilingual('，没有达到要求', ', which is not enough');
  const { zh, en } = isBinding(threshold) ? verdict : bilingual('', '');
  return bilingual(
    `按现在的业主名册核对：相符的有 ${peopleText.zh}、${areaText.zh}${zh}。`,
    `According to the current roll, ${peopleText.en} owning ${areaText.en} have signed${en}.`,
  );
}

export const describeChannel = ({ way, checked_in_person }: PetitionDetails['signatures'][number]): Bilingual =>
  checked_in_person ? bilingual('当面核验', 'after an ID check') : CHANNEL_LABELS[way];
