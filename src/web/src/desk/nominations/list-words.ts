/** Texts for ordering and publishing the candidate list. */
import { withTitles } from '../../base/titles.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

export const TEXTS = {
  heading: bilingual('候选人名单', 'List of candidates'),
  undecided: bilingual(
    '还有报名没有审查完，审查完才能公布。',
    'Some nominations are still under review. The list can be published once they are decided.',
  ),
  nobody: bilingual('还没有人通过审查。', 'Nobody has been accepted yet.'),
  published: bilingual('名单已经公布。', 'The list is published.'),
  until: bilingual('公示到', 'On display until'),
  hang: bilingual(
    '接下来，请写好候选人公示，贴到公告栏，拍照存档。',
    'Next, write the candidate notice, post it and photograph it.',
  ),
  toNotices: bilingual('去写公告', 'Write the notice'),
  publicPage: bilingual('业主看到的名单', 'The list that owners see'),
  differs: bilingual(
    '公布以后候选人有变动。请重新公布，公示从头算。',
    'The candidates have changed since the list was published. Publish it again, which restarts the display period.',
  ),
  rule: bilingual('按什么排顺序？', 'What decides the order?'),
  strokes: bilingual('按姓氏笔画（通常的做法）', 'Surname stroke order (the usual method)'),
  draw: bilingual('公开抽签', 'Public draw'),
  why: bilingual(
    '排在前面的人容易多得票，所以按笔画或抽签来排。',
    'Names at the top tend to get more votes, so the list follows stroke order or a public draw.',
  ),
  strokesHow: bilingual(
    '姓的笔画少的在前。笔画一样多，比起笔：横、竖、撇、点、折。姓一样，再用同样的办法比名字。外文姓名按字母排在最后。系统已经排好。',
    'Surnames with fewer strokes come first. Ties are decided by stroke type, in writing order, and then by the given name. Names without Chinese characters come last, alphabetically. The list is already sorted.',
  ),
  drawHow: bilingual(
    '先公告：用哪个号码来抽签。这个号码要大家都能查到、现在谁也不知道，例如下一期双色球的开奖号码。开奖以后填进来，系统按公开的算法排出顺序，谁都可以自己再算一遍。',
    'First announce a public number that nobody knows yet, such as the next state lottery result. Enter it once it is known. The order is then calculated with a published method, so anyone can check it.',
  ),
  doubt: bilingual(
    '这几位里，至少有一位按笔画定不了位置：',
    'At least one of these names cannot be sorted by stroke order: ',
  ),
  decide: bilingual(
    '只有分不出先后的姓名由召集人定，例如按房号：用“上移”排好，并写明理由。也可以改用公开抽签。',
    'The convener decides only what the strokes leave open, for example by flat number. Use “Up” to arrange them and give a reason, or hold a public draw instead.',
  ),
  reason: bilingual('这样排的理由（会公开）', 'Reason for this order (published)'),
  reasonHint: bilingual(
    '例如：两人同名，房号小的在前；或者：经查《汉字字序规范》，“王”在“丰”前。',
    'For example: the names are identical, so the lower flat number comes first. Or cite the character ordering standard.',
  ),
  up: bilingual('上移', 'Up'),
  order: bilingual('现在的顺序', 'Current order'),
  lookHint: bilingual(
    '下一步会打开每位候选人的报名表和照片，系统会记下是您看的。公布前还可以返回。',
    'The next step opens every candidate’s form and photo, and your access is logged. You can still go back before publishing.',
  ),
  check: bilingual('核对名单，准备公布', 'Check the list, then publish'),
  chairOnly: withTitles(({ chair }) => bilingual(`名单由${chair.zh}公布。`, `The ${chair.en} publishes the list.`)),
  ownersSee: bilingual('业主会看到这份名单', 'This is what owners will see'),
  warnings: bilingual('请先看清楚', 'Before you publish'),
  publish: bilingual('公布候选人', 'Publish the candidates'),
  done: bilingual(
    '候选人已经公布。公示期从公告贴好的第二天算起。',
    'The candidate list has been published. Its public display period begins the day after the notice is posted.',
  ),
  stale: bilingual(
    '名单或表决刚刚有变动。请关掉这个窗口，看过新的名单再公布。',
    'The list or the poll has just changed. Close this window, look at the new list, then publish.',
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
  announced: bilingual('抽签已经公告。', 'The draw has been announced.'),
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
  drawn: bilingual('抽签完成，顺序已经排好。', 'The draw is complete and the order is set.'),
  empty: bilingual('这里还没有填。', 'This field is required.'),
  fix: bilingual('有的地方还没有填好', 'Please correct the marked fields'),
} satisfies Record<string, Bilingual>;

/** The reasons why stroke order can be ambiguous, keyed by the API's code. */
export const DOUBTS: Readonly<Record<string, (character: string) => Bilingual>> = {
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
