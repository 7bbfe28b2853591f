/** Tells nominees the status of their form and what to do next. */
import { deadline, short } from '../../base/figures.ts';
import type { Schema } from '../../base/query.ts';
import { serviceNow } from '../../base/service.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { Poll } from '../poll.ts';
import { STANDINGS } from './words.ts';

export interface Progress {
  readonly heading: Bilingual;
  readonly advice?: Bilingual;
  readonly showsContact?: boolean;
}

export type Status = Pick<Schema<'OwnNomination'>, 'standing' | 'dismissal' | 'is_unchecked_form' | 'id_checks_needed'>;

const WAITING: Progress = {
  heading: bilingual('等待审查', 'Waiting for review'),
};
const NEEDS_ONE_CHECK: Progress = {
  heading: bilingual('还要当面核对', 'ID check needed'),
  showsContact: true,
  advice: bilingual(
    '一位工作人员核对过了。请带身份证，再找另一位核对。',
    'One staff member has checked your ID card. Please show it to a second one.',
  ),
};
const LEFT_OUT: Progress = {
  heading: bilingual('没有进入审查', 'Not reviewed'),
  advice: bilingual(
    '候选人已经公布，这份报名表没有核对过本人。有疑问，请马上凭回执找工作人员，或者提出异议。',
    'The candidates were published before anyone recorded your ID check. If this is a mistake, take your receipt to staff now, or object.',
  ),
  showsContact: true,
};
const CANCELLED: Progress = {
  heading: bilingual('报名表已保留', 'Your form has been kept'),
  advice: bilingual(
    '这次表决已经取消。重新发起时，报名表会自动带过去。请按新的报名通知，带身份证去核对，照片要补交。',
    'This poll was cancelled. If it is restarted, your form carries over. Bring your ID and photo when the new call for candidates is posted.',
  ),
};

/** Asks only for the receipt's number, because its QR code would let staff withdraw the form. */
function describeTwoChecks({ nomination_ends: end }: Poll): Progress {
  const due =
    end && Date.parse(end) > serviceNow()
      ? short(deadline(end))
      : bilingual('公布候选人', 'the candidates are published');
  const advice = bilingual(
    `请在${due.zh}以前，带身份证找两位工作人员核对，报上回执编号。不核对，不能当候选人。`,
    `Show your ID card to two staff members before ${due.en}, and tell them your receipt number. You cannot stand otherwise.`,
  );
  return { ...NEEDS_ONE_CHECK, advice };
}

export function describeProgress(own: Status, poll: Poll): Progress {
  const { state } = poll;
  if (own.dismissal) {
    return {
      heading: bilingual('报名表已退回', 'Form dismissed'),
      advice: bilingual(`原因：${own.dismissal}`, `Reason: ${own.dismissal}`),
      showsContact: true,
    };
  }

  const plain: Progress = { heading: STANDINGS[own.standing] ?? bilingual(own.standing, own.standing) };
  if (own.standing === 'rejected') return { ...plain, showsContact: true };
  if (own.standing !== 'in_review') return plain;
  if (state === 'cancelled') return own.is_unchecked_form ? CANCELLED : plain;
  if (own.is_unchecked_form && state !== 'roll_published' && state !== 'nominating') return LEFT_OUT;
  if (own.id_checks_needed > 0) return own.id_checks_needed === 1 ? NEEDS_ONE_CHECK : describeTwoChecks(poll);

  return state === 'roll_published' ? WAITING : plain;
}
