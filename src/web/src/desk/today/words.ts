import { said, type Said } from '../../audit/said.ts';
import type { Role } from '../screen.ts';
import { ROLES } from '../words.ts';

export const T = {
  heading: said('今天要做的事', 'Today’s tasks'),
  tasks: said('待办', 'To do'),
  nothing: said('现在没有等您办的事。', 'Nothing needs your attention now.'),
  nothingElse: said('没有别的事等您处理。', 'Nothing else needs your attention.'),
  elsewhere: said('其他小区的待办', 'In other communities'),
  noHurry: said('不急', 'not urgent'),
  more: said('详情', 'Details'),
  doneElsewhere: said('在系统外面办完了？', 'Done outside this service?'),
  done: said('已办的', 'Marked as done'),
  markedOn: said('标记的日期', 'marked on'),
  notDone: said('改回待办', 'Not done yet'),
  running: said('正在进行', 'In progress'),

  goHere: said('先去这里', 'Go here first'),
  notVoted: said('未投', 'Not voted'),
  turnout: said('参与表决', 'Participation'),
  bothNeeded: said('两项都到三分之二才有效', 'both must reach two thirds'),
  twoThirds: said('三分之二', '2/3'),
  count: said('计票到哪一步了', 'Progress of the count'),
  papers: said('清点、封存纸质选票', 'Count and seal paper ballots'),
  noPapersLeft: said('已办完', 'done'),
  signatures: said('钥匙保管人签名', 'Trustees sign'),
  shares: said('钥匙保管人开票', 'Trustees decrypt the totals'),
  items: said('这次表决的事项', 'What will be voted on'),
  calendar: said('日程', 'Calendar'),
  votingDays: said('投票期', 'voting'),
  postedDays: said('公示、公告期', 'on display'),
  expectedDays: said('贴好后公示（预计）', 'on display once posted'),

  noPoll: said('这个小区现在没有进行中的业主大会表决。', 'This community has no owners’ assembly poll in progress.'),
  toFiled: said('看以往的表决', 'See past polls'),
  onlyOperator: said(
    '这个小区由它的负责人办理。您是系统管理员，看不到其中的表决。设置街道，请到“系统”。',
    'This community is managed by its chair. As the operator, you cannot see its polls. To set up subdistrict offices, go to System.',
  ),
  newCommunity: said('新建小区', 'New community'),
  noRole: said(
    '您还没有加入任何小区。请打开邀请链接，或请负责人发一个。',
    'You have not joined a community yet. Open your invitation link, or ask the chair for one.',
  ),
  noEstate: said('还没有小区，请先新建一个', 'Create the first community'),
  noEstateHint: said(
    '然后邀请负责人，由负责人导入业主名册、发起表决。',
    'Then invite its chair, who will import the roll and start the poll.',
  ),
} satisfies Record<string, Said>;

/** Weekday names, starting with Monday. */
export const WEEKDAYS = [
  said('一', 'Mon'),
  said('二', 'Tue'),
  said('三', 'Wed'),
  said('四', 'Thu'),
  said('五', 'Fri'),
  said('六', 'Sat'),
  said('日', 'Sun'),
];

export const describePriorityStairwells = (stairs: number, people: number): Said =>
  said(
    `先去最要紧的 ${stairs} 个单元，那里还有 ${people} 人没有投。`,
    `Stairwells to visit first: ${stairs}. Owners there who have not voted: ${people}.`,
  );
export const describeGroupDeadline = (day: Said): Said =>
  said(
    `筹备期限是 ${day.zh}，投票最好在这天以前截止`,
    `The preparatory group’s deadline is ${day.en}. Aim to close voting by then`,
  );
/**
 * Counts non-urgent tasks separately, because badges exclude them. `isRest` means that the first task has its own card.
 */
export function countTasks(due: number, nonUrgent: number, isRest: boolean): Said {
  if (due === 0) return said(`${nonUrgent} 件，都不急`, `${nonUrgent}, none urgent`);
  const { zh, en } = isRest ? said(`还有 ${due} 件`, `${due} more`) : said(`${due} 件`, String(due));
  if (nonUrgent === 0) return said(`${zh}，急的在前`, `${en}, most urgent first`);
  return said(`${zh}，急的在前；另有 ${nonUrgent} 件不急`, `${en}, most urgent first, plus ${nonUrgent} not urgent`);
}
export const describeColleagueTasks = (tasks: number): Said =>
  said(`等别人办的 ${tasks} 件`, `Waiting for others: ${tasks}`);

export function formatResponsibleRoles(roles: readonly Role[]): Said {
  const names = roles.map((role) => ROLES[role]);
  return said(`由${names.map(({ zh }) => zh).join('或')}办`, `for the ${names.map(({ en }) => en).join(' or ')}`);
}
