/** Texts for ordering and publishing the candidate list. */
import type { Schema } from '../../base/query.ts';
import { withTitles } from '../../base/titles.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

export const TEXTS = {
  nobody: bilingual('还没有人通过审查。', 'Nobody has been accepted yet.'),
  published: bilingual('名单已经公布。', 'The list is published.'),
  until: bilingual('公示到', 'On display until'),
  toNotices: bilingual('去写公告', 'Write the notice'),
  publicPage: bilingual('业主看到的名单', 'The list that owners see'),
  differs: bilingual(
    '公布以后候选人有变动。请重新公布，公示从头算。',
    'The candidates have changed since the list was published. Publish it again, which restarts the display period.',
  ),
  rule: bilingual('名单顺序', 'Order of the list'),
  strokes: bilingual('按姓氏笔画', 'Surname stroke order'),
  draw: bilingual('公开抽签', 'Public draw'),
  strokesHow: bilingual(
    '姓的笔画少的在前，一样多的比起笔，再比名字。外文姓名按字母排在最后。',
    'Names are sorted by the number and type of their strokes. Those without Chinese characters come last, alphabetically.',
  ),
  drawHow: bilingual(
    '先公告：用哪个号码来抽签。这个号码要大家都能查到、现在谁也不知道，例如下一期双色球的开奖号码。开奖以后填进来，系统按公开的算法排出顺序，谁都可以自己再算一遍。',
    'First announce a public number that nobody knows yet, such as the next state lottery result. Enter it once it is known. The order is then calculated with a published method, so anyone can check it.',
  ),
  adjust: bilingual('调整顺序', 'Adjust the order'),
  decide: bilingual(
    '只能移动按笔画定不了位置的姓名，并要写明理由。',
    'You can move only the names that strokes cannot place, and must give a reason.',
  ),
  reason: bilingual('这样排的理由（会公开）', 'Reason for this order (published)'),
  up: bilingual('上移', 'Up'),
  lookHint: bilingual(
    '预览会打开每个人的报名表，查看会留记录。',
    'The preview opens each candidate’s form, and your access is logged.',
  ),
  expand: bilingual('展开简历', 'Show résumés'),
  collapse: bilingual('收起简历', 'Hide résumés'),
  preview: bilingual('预览名单', 'Preview the list'),
  allReviewed: bilingual('报名都已审完', 'All nominations are reviewed'),
  afterDeadline: bilingual('报名截止后再公布', 'Publish after the deadline'),
  doubtsFirst: bilingual('有人的资格要核对，核对完才能公布', 'Check the candidates in doubt before publishing'),
  checks: bilingual('公布前检查', 'Checks'),
  seeForms: bilingual('去看', 'View'),
  afterwards: bilingual('公布以后', 'After you publish'),
  closesNominations: bilingual('不再接受报名', 'Nominations close'),
  startsDisplay: bilingual('打印张贴，开始公示', 'You post the list, which starts its display period'),
  changeRestarts: bilingual('再改名单，要重新公示', 'Any change restarts the display period'),
  notNow: bilingual('先不公布', 'Not now'),
  chairOnly: withTitles(({ chair }) => bilingual(`名单由${chair.zh}公布。`, `The ${chair.en} publishes the list.`)),
  publish: bilingual('公布候选人', 'Publish the candidates'),
  done: bilingual(
    '候选人已经公布。公示期从公告贴好的第二天算起。',
    'The candidate list has been published. Its public display period begins the day after the notice is posted.',
  ),
  stale: bilingual(
    '名单或表决刚刚有变动。请再看一遍，然后公布。',
    'The list or the poll has just changed. Check it again before you publish.',
  ),

  announce: bilingual('公告抽签', 'Announce the draw'),
  announceWhen: bilingual('所有报名审查完以后才公告。', 'Announce the draw once all nominations are decided.'),
  more: bilingual(
    '上次抽签以后多了候选人，要再抽一次。',
    'Candidates have been added since the last draw, so another draw is needed.',
  ),
  source: bilingual('用哪个号码？从哪里查？怎么写？', 'Which number, where to look it up, and how it is written'),
  sourceHint: bilingual(
    '双色球每周二、四、日开奖，春节和国庆休市。改成别的号码也可以。',
    'The lottery is drawn on Tuesdays, Thursdays and Sundays, except around the Spring Festival and National Day. You can use another public number instead.',
  ),
  from: bilingual('什么时候能知道这个号码？', 'When will the number be known?'),
  announcePublic: bilingual(
    '公告马上公开：参加抽签的人、用哪个号码、什么时候知道。',
    'The entrants, the source of the number and the time of the draw are published immediately.',
  ),
  announceFixed: bilingual(
    '公告以后不能改，也不能重抽；只有多了候选人才再抽一次。',
    'Once announced, the draw cannot be changed. It is repeated only if candidates are added.',
  ),
  tieFixed: bilingual('公告以后不能改，也不能重抽。', 'Once announced, the draw cannot be changed or repeated.'),
  which: bilingual('用哪个号码', 'Source of the number'),
  announcedAt: bilingual('公告时间', 'Announced'),
  knownFrom: bilingual('什么时候知道', 'Time of the draw'),
  number: bilingual('号码', 'The number'),
  waits: withTitles(({ chair }) =>
    bilingual(`号码出来以后，${chair.zh}在这里填。`, `Once the number is known, the ${chair.en} enters it here.`),
  ),
  enter: bilingual('填号码，排出顺序', 'Enter the number'),
  seed: bilingual('号码（照公告的写法）', 'The number, written as announced'),
  seedAgain: bilingual('再填一次', 'Repeat the number'),
  seedDiffers: bilingual('两次填的不一样。', 'The two entries do not match.'),
  seedFixed: bilingual(
    '只能填一次，填错了不能改。请对照官方公布的号码。',
    'You cannot change the number after you submit it. Compare it with the official result.',
  ),
  empty: bilingual('这里还没有填。', 'This field is required.'),
  fix: bilingual('有的地方还没有填好', 'Please correct the marked fields'),
} satisfies Record<string, Bilingual>;

export const describeAccepted = (accepted: number, seats: number): Bilingual =>
  bilingual(
    `已通过 ${accepted} 人，应选 ${seats} 人`,
    `${accepted} accepted for ${seats} seat${seats === 1 ? '' : 's'}`,
  );

export const describeRemaining = (count: number): Bilingual =>
  bilingual(`再审完 ${count} 份，就能公布`, `${count} more to decide before publishing`);

export const labelPublishButton = (count: number): Bilingual =>
  bilingual(`公布这 ${count} 位候选人`, `Publish ${count} candidate${count === 1 ? '' : 's'}`);

export const formatBallotNumber = (number: number): Bilingual => bilingual(`${number} 号`, `No. ${number}`);

type Doubt = NonNullable<Schema<'StrokeGroup'>['doubt']>;

/** The reasons why stroke order can be ambiguous, keyed by the API's code. */
export const DOUBTS: Readonly<Record<Doubt, (character: string) => Bilingual>> = {
  unknown_character: (character) =>
    bilingual(`系统不知道“${character}”字的笔画。`, `Yepiao has no stroke data for “${character}”.`),
  unknown_sequence: (character) =>
    bilingual(
      `系统只知道“${character}”字有几画，不知道笔顺。`,
      `Only the number of strokes of ${character} is known, not their order.`,
    ),
  same_strokes: (character) =>
    bilingual(
      `“${character}”和另一个字的笔画、笔形都一样。`,
      `${character} and another character have the same strokes.`,
    ),
  same_name: () => bilingual('姓名一样。', 'They have the same name.'),
};
