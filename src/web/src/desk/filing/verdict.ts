/** Summarises the status of a filing and its next step. */
import type { Schema } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { dayNamed } from '../calendar.ts';
import { dayAt, dayFrom } from '../timeline/dates.ts';
import { isCounted } from '../timeline/progress.ts';

export interface Verdict {
  readonly heading: Bilingual;
  readonly advice: Bilingual;
  readonly next?: 'print' | 'download' | 'finish';
  /** Whether the deadline still matters. */
  readonly isDue: boolean;
}

type Dealing = Schema<'DealingShown'>;

/** Lists the submissions and decisions, without document requests and entries dated before the count. */
const listSteps = (dealings: readonly Dealing[]): Dealing[] =>
  dealings.filter(({ event, before_count: isMisdated }) => event !== 'asked' && !isMisdated);

/** Returns the latest submission or decision, unless the result has been corrected since. */
export function findLastStep(dealings: readonly Dealing[]): Dealing | undefined {
  const last = listSteps(dealings).pop();
  return last?.outdated ? undefined : last;
}

const SIGN = bilingual('打印，签字，拍照上传。', 'Print, sign and upload the documents.');
const HAND_IN = bilingual(
  '下载备案包，交上去以后在这里记下。',
  'Download the bundle, hand it in, and record that here.',
);

/** `due` is the filing deadline, such as `2027-06-22`. */
export function judgeFiling(
  state: string,
  { checklist, gaps, dealings }: Schema<'Filing'>,
  due: string | undefined,
  isUndecided = false,
): Verdict {
  const withoutDeadline = (heading: Bilingual, advice: Bilingual): Verdict => ({ heading, advice, isDue: false });

  if (state === 'filed' && listSteps(dealings).pop()?.outdated)
    return withoutDeadline(
      bilingual('备案以后，结果变了', 'The result has changed since it was filed'),
      bilingual('请告诉街道，并问清要补交什么。', 'Tell the office, and ask what it needs from you.'),
    );
  if (state === 'filed')
    return withoutDeadline(
      bilingual('已经备案', 'Filed'),
      bilingual('材料还可以打印、下载。', 'The documents can still be printed and downloaded.'),
    );
  if (state === 'cancelled')
    return withoutDeadline(
      bilingual('表决已取消，不用备案', 'The poll is cancelled'),
      bilingual('没有要交的材料。', 'There is nothing to file.'),
    );
  if (isUndecided)
    return withoutDeadline(
      bilingual('没有形成决定，不用备案', 'No decision was reached, so there is nothing to file'),
      bilingual(
        '请把结果告诉街道。要留底的，可以下载或打印全部材料。',
        'Tell the office the result. You can download or print all documents to keep.',
      ),
    );
  if (!isCounted(state))
    return withoutDeadline(
      bilingual('计票完成以后才能备案', 'You can file once the votes are counted'),
      bilingual('申请表这些材料，现在就可以准备。', 'You can prepare the application now.'),
    );

  const event = findLastStep(dealings)?.event;
  const missing = checklist.filter((line) => line.missing).length;
  if (event === 'accepted') {
    const heading = bilingual('街道已经准予备案', 'The office has accepted the filing');
    if (state !== 'final')
      return withoutDeadline(
        heading,
        bilingual('结果生效以后，回到这一页告诉业主。', 'Come back to tell the owners once the result is final.'),
      );
    return {
      ...withoutDeadline(heading, bilingual('还差最后一步：告诉业主。', 'One step is left: tell the owners.')),
      next: 'finish',
    };
  }
  if (event === 'refused')
    return withoutDeadline(
      bilingual('街道不予备案', 'The office has refused the filing'),
      bilingual('请问清理由和补救的办法。', 'Ask why, and what can be done.'),
    );

  const hasOpenRequest = missing > 0 && dealings[dealings.length - 1]?.event === 'asked';
  if (event === 'handed_in' && !hasOpenRequest) {
    const upload = bilingual(
      `还有 ${missing} 份没有上传留底；没有交给街道的，请补交。`,
      `Documents not uploaded yet: ${missing}. Submit any that the office has not received.`,
    );
    const advice = missing > 0 ? upload : bilingual('有了答复，请在这里记下。', 'Record the office’s response here.');
    return withoutDeadline(bilingual('已经递交，等街道答复', 'Submitted and awaiting the office’s response'), advice);
  }
  if (event === 'returned')
    return {
      heading: bilingual('退回补正，改好再交', 'Returned for correction. Please resubmit'),
      advice: SIGN,
      next: 'print',
      isDue: true,
    };

  const day = due === undefined ? undefined : dayNamed(due);
  const until = day ? bilingual(`，最晚 ${day.zh}交到街道`, `, due at the office by ${day.en}`) : { zh: '', en: '' };
  if (missing > 0) {
    const heading = bilingual(
      `还差 ${missing} 份${until.zh}`,
      `${missing} ${missing === 1 ? 'document' : 'documents'} missing${until.en}`,
    );
    return { heading, advice: SIGN, next: 'print', isDue: true };
  }

  const heading = bilingual(`材料齐了${until.zh}`, `All documents are ready${until.en}`);
  if (gaps.length > 0)
    return {
      heading,
      advice: bilingual('交以前，请看下面还缺什么。', 'Before you submit, check the outstanding items below.'),
      isDue: true,
    };
  return { heading, advice: HAND_IN, next: 'download', isDue: true };
}

export function describeDaysLeft(due: string, now: number): Bilingual {
  const days = dayFrom(due) - dayAt(now);
  if (days === 0) return bilingual('今天是最后一天。', 'Today is the last day.');
  const unit = Math.abs(days) === 1 ? 'day' : 'days';
  return days > 0
    ? bilingual(`离期限还有 ${days} 天。`, `${days} ${unit} left.`)
    : bilingual(`已逾期 ${-days} 天。`, `${-days} ${unit} overdue.`);
}
