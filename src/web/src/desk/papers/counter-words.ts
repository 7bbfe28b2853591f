import { bilingual, type Bilingual } from '../../i18n/text.ts';

export const TEXTS = {
  partner: bilingual('您和谁一起数？', 'Who is counting with you?'),
  partnerHint: bilingual('先选好再录票，免得白录。', 'Choose before you type, so that your work is not wasted.'),
  otherPartner: bilingual('换一位', 'Choose somebody else'),
  countingWith: bilingual('和您一起数的是：', 'You are counting with: '),
  cannotPair: bilingual('您现在不能和这位同事一起数：', 'At present, you cannot count together with: '),
  confirmFirst: bilingual(
    '中途加入或重设过密码的人，请另一位同事在“今天”里确认以后，就可以数了。确认以前交的那一遍，要点“换人计票”再交一次。',
    'Somebody who joined late or had a password reset can count once a colleague confirms them on Today. If they have already submitted a count, change the counters and submit it again.',
  ),
  toConfirmations: bilingual('看看谁能确认', 'See who can confirm'),
  change: bilingual('有人来不了或不能一起数？换人计票', 'Change the counters'),
  changeHow: bilingual(
    '已经交上的合计不再算数，两个人各交一次。录过的票还在各自的浏览器里，不用重录。',
    'The submitted totals are discarded, and two people submit theirs. Ballots that you have typed stay in your browser.',
  ),
  reason: bilingual('原因（会记下来）', 'Reason (logged)'),
  restart: bilingual('换人计票', 'Discard the submitted totals'),
} satisfies Record<string, Bilingual>;
