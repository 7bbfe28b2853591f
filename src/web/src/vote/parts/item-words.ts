/** Text for the question screens. It is separate from `words.ts` to keep the initial download small. */
import { bilingual } from '../../i18n/text.ts';

export const TEXTS = {
  chosen: bilingual('已选', 'Chosen'),
  tooMany: bilingual(
    '已经选满了。想换人，请先点一下已选的人，取消他。',
    'You have chosen the maximum. To choose someone else, first tap a chosen name to clear it.',
  ),
  blank: bilingual('一个也不选（空白票）', 'Nobody (a blank vote)'),
  blankHint: bilingual('算参加投票，不投给任何人。', 'Counts towards turnout, but for no candidate.'),
  // A longer word does not fit beside the candidate on a phone.
  resume: bilingual('简历', 'Résumé'),
  plans: bilingual('任职打算', 'Plans'),
  wholeText: bilingual('看全文', 'Read the full text'),
  age: bilingual('岁', 'years'),
  original: bilingual('选票的内容是中文原文。', 'The official ballot text is in Chinese.'),
  next: bilingual('下一步', 'Next'),
  toReview: bilingual('去核对', 'Review'),
  unused: (count: number) =>
    bilingual(
      `还可以再选 ${String(count)} 人。不再选了吗？`,
      `You may choose ${String(count)} more. Continue with fewer?`,
    ),
  chooseMore: bilingual('再看看', 'Choose more'),
  thatIsAll: bilingual('就选这些', 'Continue'),
  chosenAll: bilingual('选好了，跳过后面的人', 'Done: skip the other candidates'),
  moreBelow: (count: number) => bilingual(`下面还有 ${String(count)} 项，往下看`, `Show ${String(count)} more below`),
  secondPhone: bilingual('用另一部手机核对（可以不做）', 'Check with a second phone (optional)'),
  checkHint: bilingual(
    '上面那串字是这张票的加密核对码。点开这里以前看到的，应当和另一部手机算出的一样。',
    'The code above is this ballot’s fingerprint. The second phone must show the code you saw before opening this section.',
  ),
  check: bilingual('先检查加密', 'Check the encryption first'),
  first: bilingual('请先选一项。', 'Please make a choice first.'),

  onlyOne: bilingual('只选一个。', 'Choose one.'),
  compare: (count: number) => bilingual(`对比 ${String(count)} 个方案`, `Compare the ${String(count)} offers`),
  noneMeans: bilingual('这些方案都不要', 'Rejects all of these offers'),
  abstainMeans: bilingual('算参加表决，不表态', 'Counts towards turnout only'),
} as const;

// The files in eslint.older.txt import this name.
export { TEXTS as T };
