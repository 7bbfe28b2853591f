import { said, type Said } from '../../audit/said.ts';
import { day, people } from '../../base/figures.ts';
import type { Petition } from '../../base/petition.ts';

export const T = {
  heading: said('业主联名', 'Petitions'),
  forCommittee: said(
    '联名由业主在小区页面自己发起。递交以后才在这里显示，只有内容和总数；签名的业主只有发起人和街道、社区能看到。',
    'Owners open petitions themselves, on the community page. One is shown here once it is handed in, with text and totals; only its initiator and the supervisor see names.',
  ),
  forSupervisor: said(
    '这里有全部联名，包括还没有递交的。业委会只能看到已递交联名的内容和总数，请不要把名单或没有递交的联名转告他们。',
    'This list includes petitions that have not been submitted. The committee sees only the text and totals of submitted ones. Do not tell it about signers or unsubmitted petitions.',
  ),
  superviseMeeting: said(
    '街道要做的：核对名单和签名的原件，督促业委会按期开会；到期不开的，责令限期召开。办完以后，在“今天”里点这件事的“详情”，标为已办。',
    'For the office: check the names and the signed sheets, and see that the committee calls the assembly in time; if it does not, order it to. Then tick it under Today.',
  ),
  superviseGroup: said(
    '街道要做的：核对名单和签名的原件，按期组建筹备组。办完以后，在“今天”里点这件事的“详情”，标为已办。',
    'For the office: check the names and the signed sheets, and form the preparatory group in time. Then tick it under Today.',
  ),
  countHandedIn: (petitions: number): Said =>
    petitions > 0
      ? said(`业主递交了 ${petitions} 份联名`, `Petitions handed in: ${petitions}`)
      : said('没有已递交的联名', 'No petition was handed in'),
  countAll: (petitions: number, handedIn: number): Said =>
    petitions > 0
      ? said(`${petitions} 份联名，${handedIn} 份已递交`, `Petitions: ${petitions}; handed in: ${handedIn}`)
      : said('还没有联名', 'There is no petition yet'),
  openedOn: said('发起', 'opened'),
  handedIn: said('递交', 'handed in'),
  newPoll: said('新建表决', 'New poll'),
  callAssembly: said('按这份联名新建表决', 'Begin a poll on this petition'),
  toCancelled: said('重新发起第一步：看上次的表决', 'To begin again, first see the cancelled vote'),
  checkQuestion: said(
    '请对照联名的内容（在“说明”里），把选票上的问题写完整（比如修什么、在哪里），再写好全文。',
    'Complete the ballot’s question from the petition, which is quoted in the text: say what, and where. Then write its full text.',
  ),
  areaRounded: said(
    '面积向下取到整百分比，免得有人推算出谁签了名；街道看到的是准确的数。',
    'The area is rounded down to a whole percent, so that nobody can work out who signed. The office sees the exact figure.',
  ),
  toQuestions: said('小区已经发起表决，核对它的事项', 'Check the questions of the vote that answers it'),
  toPoll: said('已经新建了表决，看进度', 'See the poll that answers it'),
  extraordinaryAssembly: said('临时会议', 'Extraordinary assembly'),
  toRecall: said('到“业委会”发起罢免表决', 'Begin the recall under “Committee”'),
  readNames: said('查看名单', 'Read the names'),
  readNamesNote: said('发起人会看到您查看过。', 'The initiator is shown that you did.'),
  printTable: said('打印签名册', 'Print the table'),
  saveCsv: said('下载电子表格', 'Download the spreadsheet'),
  unit: said('房号', 'Flat'),
  name: said('姓名', 'Name'),
  area: said('面积', 'Area'),
  signingMethod: said('方式', 'How'),
  signedAt: said('时间', 'When'),
  checkColumn: said('核对', 'Check'),
  onRoll: said('与名册相符', 'On the roll'),
  notOnRoll: said('名册上没有', 'Not on the roll'),
  changedNumber: said('号码改过', 'Changed number'),
  marksNote: said(
    '有标记的签名，用来签名或撤回的手机号，工作人员在联名发起前不久改过。请向业主本人核实。',
    'A marked signature was made or withdrawn with a number that the staff changed shortly before the petition. Ask the owner in person.',
  ),
  doubtfulWithdrawals: said(
    '这些签名是用发起前不久改过的手机号撤回的，没有计入，请向业主本人核实：',
    'These were withdrawn with a number that was changed shortly before the petition, and do not count. Ask the owners: ',
  ),
  enteredByInitiator: said(
    '上门签字和纸质表是发起人登记的，请核对打印件上的签名和纸质原件。',
    'The initiator entered what was signed at doors and on paper; compare the printed signatures and the original sheets.',
  ),
} satisfies Record<string, Said | ((...args: never[]) => Said)>;

/** Writes the sentence that refers to a petition in a poll's text. It is always in Chinese, like that text. */
export const citePetition = ({ handed_in_at: at = '', signers = 0, text }: Petition): string =>
  said(
    `业主 ${people(signers).zh}于${day(at).zh}递交联名，提议召开业主大会临时会议。联名的内容：${text}`,
    `Owners have petitioned for this assembly: ${text}`,
  ).zh;

const WHETHER = said('是否', 'whether');

/**
 * The question that a petition's demand contains, if it has exactly one. A demand as a whole cannot be answered with
 * for or against.
 */
export function findQuestion(demand: string): string {
  const [question = '', ...others] = demand.match(new RegExp(`${WHETHER.zh}[^，。；！？,;!?\\n]+`, 'g')) ?? [];
  return others.length === 0 ? question.trim() : '';
}
