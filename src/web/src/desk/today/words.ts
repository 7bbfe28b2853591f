import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { Role } from '../screen.ts';
import { ROLES } from '../words.ts';

export const TEXTS = {
  nextTask: bilingual('下一步', 'Next'),
  seeNext: bilingual('去看下一步', 'See what is next'),
  heading: bilingual('今天要做的事', 'Today’s tasks'),
  tasks: bilingual('待办', 'To do'),
  nothing: bilingual('现在没有等您办的事。', 'Nothing needs your attention now.'),
  nothingElse: bilingual('没有别的事等您处理。', 'Nothing else needs your attention.'),
  elsewhere: bilingual('其他小区的待办', 'In other communities'),
  noHurry: bilingual('不急', 'not urgent'),
  more: bilingual('详情', 'Details'),
  doneElsewhere: bilingual('在系统外面办完了？', 'Done outside this service?'),
  done: bilingual('已办的', 'Marked as done'),
  markedOn: bilingual('标记的日期', 'marked on'),
  notDone: bilingual('改回待办', 'Not done yet'),
  running: bilingual('正在进行', 'In progress'),
  alsoRunning: bilingual('同时进行', 'Also in progress'),

  goHere: bilingual('先去这里', 'Go here first'),
  notVoted: bilingual('未投', 'Not voted'),
  turnout: bilingual('参与表决', 'Participation'),
  bothNeeded: bilingual('两项都到三分之二才有效', 'both must reach two thirds'),
  twoThirds: bilingual('三分之二', '2/3'),
  count: bilingual('计票到哪一步了', 'Progress of the count'),
  papers: bilingual('清点、封存纸质选票', 'Count and seal paper ballots'),
  noPapersLeft: bilingual('已办完', 'done'),
  signatures: bilingual('钥匙保管人签名', 'Trustees sign'),
  shares: bilingual('钥匙保管人开票', 'Trustees decrypt the totals'),
  items: bilingual('这次表决的事项', 'What will be voted on'),

  noPoll: bilingual(
    '这个小区现在没有进行中的业主大会表决。',
    'This community has no owners’ assembly poll in progress.',
  ),
  toFiled: bilingual('看以往的表决', 'See past polls'),
  onlyOperator: bilingual(
    '这个小区由它的负责人办理。您是系统管理员，看不到其中的表决。设置街道，请到“系统”。',
    'This community is managed by its chair. As the operator, you cannot see its polls. To set up subdistrict offices, go to System.',
  ),
  newCommunity: bilingual('新建小区', 'New community'),
  noRole: bilingual(
    '您还没有加入任何小区。请打开邀请链接，或请负责人发一个。',
    'You have not joined a community yet. Open your invitation link, or ask the chair for one.',
  ),
  noCommunity: bilingual('还没有小区，请先新建一个', 'Create the first community'),
  noCommunityHint: bilingual(
    '然后邀请负责人，由负责人导入业主名册、发起表决。',
    'Then invite its chair, who will import the roll and start the poll.',
  ),
} satisfies Record<string, Bilingual>;

/** Weekday names, starting with Monday. */
export const WEEKDAYS = [
  bilingual('一', 'Mon'),
  bilingual('二', 'Tue'),
  bilingual('三', 'Wed'),
  bilingual('四', 'Thu'),
  bilingual('五', 'Fri'),
  bilingual('六', 'Sat'),
  bilingual('日', 'Sun'),
];

export const describePriorityStairwells = (stairs: number, people: number): Bilingual =>
  bilingual(
    `先去最要紧的 ${stairs} 个单元，那里还有 ${people} 人没有投。`,
    `Stairwells to visit first: ${stairs}. Owners there who have not voted: ${people}.`,
  );
export const describeGroupDeadline = (day: Bilingual): Bilingual =>
  bilingual(
    `筹备期限是 ${day.zh}，投票最好在这天以前截止`,
    `The preparatory group’s deadline is ${day.en}. Aim to close voting by then`,
  );
/**
 * Counts non-urgent tasks separately, because badges exclude them. `isRest` means that the first task has its own card.
 */
export function countTasks(due: number, nonUrgent: number, isRest: boolean): Bilingual {
  if (due === 0) return bilingual(`${nonUrgent} 件，都不急`, `${nonUrgent}, none urgent`);
  const { zh, en } = isRest ? bilingual(`还有 ${due} 件`, `${due} more`) : bilingual(`${due} 件`, String(due));
  if (nonUrgent === 0) return bilingual(`${zh}，急的在前`, `${en}, most urgent first`);
  return bilingual(
    `${zh}，急的在前；另有 ${nonUrgent} 件不急`,
    `${en}, most urgent first, plus ${nonUrgent} not urgent`,
  );
}
export const describeColleagueTasks = (tasks: number): Bilingual =>
  bilingual(`等别人办的 ${tasks} 件`, `Waiting for others: ${tasks}`);

export function formatResponsibleRoles(roles: readonly Role[]): Bilingual {
  const names = roles.map((role) => ROLES[role]);
  return bilingual(`由${names.map(({ zh }) => zh).join('或')}办`, `for the ${names.map(({ en }) => en).join(' or ')}`);
}
