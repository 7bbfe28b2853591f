import { withTitles } from '../../base/titles.ts';
import { bilingual, chineseOnly, type Bilingual } from '../../i18n/text.ts';
import { orIfSigned } from '../ballot-kind.ts';

export const SCAN = {
  previous: bilingual('上一个：', 'Previous: '),
  mistyped: orIfSigned(
    bilingual(
      '编号不对。它有 8 位，请对照信封再输一遍，或者再扫一次。',
      'This is not a serial, which has 8 characters. Check the envelope and type or scan it again.',
    ),
    bilingual(
      '编号不对。它有 8 位，请对照选票再输一遍，或者再扫一次。',
      'This is not a serial, which has 8 characters. Check the ballot and type or scan it again.',
    ),
  ),
  unreadable: orIfSigned(
    bilingual('没有读清，请再扫一次。', 'The scan could not be read. Scan the envelope again.'),
    bilingual('没有读清，请再扫一次。', 'The scan could not be read. Scan the ballot again.'),
  ),
  stillChosen: (condition: Bilingual): Bilingual =>
    orIfSigned(
      bilingual(
        `下一个信封仍按“${condition.zh}”登记。`,
        `The next envelope will still be recorded as “${condition.en}”.`,
      ),
      bilingual(`下一张票仍按“${condition.zh}”登记。`, `The next ballot will still be recorded as “${condition.en}”.`),
    ),
  wasValid: bilingual('上次登记为有效，多扫一次没有关系。', 'It was recorded as valid. Scanning twice does no harm.'),
  wasVoid: orIfSigned(
    bilingual(
      '上次登记为作废。判错了的，请另一位在下面“作废的信封”里改。',
      'It was recorded as void. If that is wrong, a colleague can reverse it under “Rejected envelopes” below.',
    ),
    bilingual(
      '上次登记为作废。判错了的，请另一位在下面“作废的票”里改。',
      'It was recorded as void. If that is wrong, a colleague can reverse it under “Rejected ballots” below.',
    ),
  ),
  wasDuplicate: orIfSigned(
    bilingual('上次登记为重复，不要拆。', 'It was recorded as a duplicate. Keep it sealed.'),
    bilingual('上次登记为重复，不计入。', 'It was recorded as a duplicate, and does not count.'),
  ),
};

export const SURPLUS = {
  full: (box: string): Bilingual =>
    bilingual(
      `“${box}”已经扫够了个数，请先回答下面的问题。`,
      `“${box}” has reached its number. Answer the question below.`,
    ),
  question: bilingual('是从哪个票箱取出的？', 'Which box did these come from?'),
  undercounted: (box: string): Bilingual => bilingual(`${box}，先前数少了`, `${box}, which was undercounted`),
  pending: bilingual('扫过但还没有登记上的票', 'Ballots that were scanned but not recorded'),
  pendingHow: bilingual(
    '请两人在上面更正票箱的个数，或者选对票箱，再扫一次。它不是票箱里的，请点“填错了，或有扫不上的”，两人按原来的个数再确认一次。都处理完，才能登记开箱。',
    'Have two people correct the box’s number above, or choose the right box, and scan each again. If one was in no box, choose “Correct this box” and have two people confirm the same number. Settle each case before you record the opening.',
  ),
  scanAgain: orIfSigned(
    bilingual(
      '已经提出更正个数。请另一位登录，在上面确认，然后由您再扫一次多出的信封。',
      'You have proposed a higher number. Once a colleague has signed in and confirmed it above, scan the extra envelopes again.',
    ),
    bilingual(
      '已经提出更正个数。请另一位登录，在上面确认，然后由您再扫一次多出的票。',
      'You have proposed a higher number. Once a colleague has signed in and confirmed it above, scan the extra ballots again.',
    ),
  ),
};

/** This reason is published with the result, which is in Chinese. */
export const UNDERCOUNT_REASON = chineseOnly('清点时数少了，扫码时发现');

export const DISPUTE = {
  offer: orIfSigned(
    bilingual('这个信封其实有问题', 'This envelope is actually faulty'),
    bilingual('这张票其实有问题', 'This ballot is actually faulty'),
  ),
  report: (fault: Bilingual): Bilingual => bilingual(`记下问题：${fault.zh}`, `Report it as ${fault.en}`),
  noted: bilingual('问题已记下', 'fault noted'),
  heading: orIfSigned(
    bilingual('登记以后发现有问题的信封', 'Envelopes found faulty after scanning'),
    bilingual('登记以后发现有问题的票', 'Ballots found faulty after scanning'),
  ),
  how: withTitles(({ chair }) =>
    orIfSigned(
      bilingual(
        `请另一位计票人或${chair.zh}看过信封再确认。确认以后，这张票仍然计入，但列为有争议，并公布两位的姓名，不公布房号。都处理完，才能登记开箱。`,
        `Another teller or the ${chair.en} looks at the envelope and confirms the fault. The ballot still counts, but is disclosed as disputed, with both your names and without the flat. Settle each case before you record the opening.`,
      ),
      bilingual(
        `请另一位计票人或${chair.zh}看过这张票再确认。确认以后，这张票仍然计入，但列为有争议，并公布两位的姓名，不公布房号。都处理完，才能登记开箱。`,
        `Another teller or the ${chair.en} looks at the ballot and confirms the fault. The ballot still counts, but is disclosed as disputed, with both your names and without the flat. Settle each case before you record the opening.`,
      ),
    ),
  ),
  own: bilingual('等另一位登录来确认', 'Waiting for a colleague to confirm'),
  confirm: bilingual('确实如此，列为有争议', 'Confirm the fault'),
  drop: orIfSigned(
    bilingual('看错了，信封没有问题', 'The envelope is sound'),
    bilingual('看错了，票没有问题', 'The ballot is sound'),
  ),
  upheld: (objection: number): Bilingual =>
    bilingual(
      `已列为有争议（第 ${objection} 号异议），照常计票`,
      `Disputed in objection ${objection}. Count it as usual`,
    ),
};
