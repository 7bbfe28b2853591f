/** Text for the question screens. It is separate from `words.ts` to keep the initial download small. */
import { said } from '../../audit/said.ts';

export const T = {
  chosen: said('已选', 'Chosen'),
  tooMany: said(
    '已经选满了。想换人，请先点一下已选的人，取消他。',
    'You have chosen the maximum. To choose someone else, first tap a chosen name to clear it.',
  ),
  blank: said('一个也不选（空白票）', 'Nobody (a blank vote)'),
  blankHint: said('算参加投票，不投给任何人。', 'Counts towards turnout, but for no candidate.'),
  // A longer word does not fit beside the candidate on a phone.
  resume: said('简历', 'CV'),
  plans: said('任职打算', 'Plans'),
  wholeText: said('看全文', 'Read the full text'),
  age: said('岁', 'years'),
  original: said('选票的内容是中文原文。', 'The official ballot text is in Chinese.'),
  next: said('下一步', 'Next'),
  toReview: said('去核对', 'Review'),
  unused: (count: number) =>
    said(`还可以再选 ${String(count)} 人。不再选了吗？`, `You may choose ${String(count)} more. Continue with fewer?`),
  chooseMore: said('再看看', 'Choose more'),
  thatIsAll: said('就选这些', 'Continue'),
  chosenAll: said('选好了，跳过后面的人', 'Done: skip the other candidates'),
  moreBelow: (count: number) => said(`下面还有 ${String(count)} 项，往下看`, `Show ${String(count)} more below`),
  secondPhone: said('用另一部手机核对（可以不做）', 'Check with a second phone (optional)'),
  checkHint: said(
    '上面那串字是这张票的加密核对码。点开这里以前看到的，应当和另一部手机算出的一样。',
    'The code above is this ballot’s fingerprint. The second phone must show the code you saw before opening this section.',
  ),
  check: said('先检查加密', 'Check the encryption first'),
  first: said('请先选一项。', 'Please make a choice first.'),

  onlyOne: said('只选一个。', 'Choose one.'),
  compare: (count: number) => said(`对比 ${String(count)} 个方案`, `Compare the ${String(count)} offers`),
  noneMeans: said('这些方案都不要', 'Rejects all of these offers'),
  abstainMeans: said('算参加表决，不表态', 'Counts towards turnout only'),
} as const;
