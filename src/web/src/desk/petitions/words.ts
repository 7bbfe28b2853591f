import { day, people } from '../../base/figures.ts';
import type { Petition } from '../../base/petition.ts';
import { bilingual, chineseOnly, type Bilingual } from '../../i18n/text.ts';

export const POLL_TITLE = chineseOnly('临时会议');

export const TEXTS = {
  heading: bilingual('业主联名', 'Petitions'),
  forCommittee: bilingual(
    '联名由业主在小区页面自己发起。递交以后才在这里显示，只有内容和总数；签名的业主只有发起人和街道、社区能看到。',
    'Owners start petitions on the community page. Once a petition is submitted, its text and totals appear here. Only its initiator and supervisors can see who signed.',
  ),
  forSupervisor: bilingual(
    '这里有全部联名，包括还没有递交的。业委会只能看到已递交联名的内容和总数，请不要把名单或没有递交的联名转告他们。',
    'This list includes petitions that have not been submitted. The committee sees only the text and totals of submitted ones. Do not tell the committee about signers or unsubmitted petitions.',
  ),
  superviseMeeting: bilingual(
    '街道要做的：核对名单和签名的原件，督促业委会按期开会；到期不开的，责令限期召开。办完以后，在“今天”里点这件事的“详情”，标为已办。',
    'Check the names against the signed sheets, and make sure the committee calls the assembly on time. If it does not, order the committee to do so. Then mark the task as done under Today.',
  ),
  superviseGroup: bilingual(
    '街道要做的：核对名单和签名的原件，按期组建筹备组。办完以后，在“今天”里点这件事的“详情”，标为已办。',
    'Check the names against the signed sheets, and form the preparatory group by the deadline. Then mark the task as done under Today.',
  ),
  countHandedIn: (petitions: number): Bilingual =>
    petitions > 0
      ? bilingual(`业主递交了 ${petitions} 份联名`, `Petitions submitted: ${petitions}`)
      : bilingual('没有已递交的联名', 'No petitions have been submitted'),
  countAll: (petitions: number, handedIn: number): Bilingual =>
    petitions > 0
      ? bilingual(`${petitions} 份联名，${handedIn} 份已递交`, `Petitions: ${petitions} (${handedIn} submitted)`)
      : bilingual('还没有联名', 'No petitions yet'),
  openedOn: bilingual('发起', 'opened'),
  handedIn: bilingual('递交', 'submitted'),
  newPoll: bilingual('新建表决', 'New poll'),
  callAssembly: bilingual('按这份联名新建表决', 'Start a poll for this petition'),
  toCancelled: bilingual('重新发起第一步：看上次的表决', 'Restart from the cancelled poll'),
  checkQuestion: bilingual(
    '请对照联名的内容（在“说明”里），把选票上的问题写完整（比如修什么、在哪里），再写好全文。',
    'The petition is quoted in the description. Use it to make the ballot question specific, such as what to repair and where. Then write the full proposal.',
  ),
  areaRounded: bilingual(
    '面积向下取到整百分比，免得有人推算出谁签了名；街道看到的是准确的数。',
    'The area is rounded down to a whole percent, so that nobody can work out who signed. The subdistrict office sees the exact figure.',
  ),
  toQuestions: bilingual('小区已经发起表决，核对它的事项', 'Check the resulting poll’s agenda'),
  toPoll: bilingual('已经新建了表决，看进度', 'View the resulting poll'),
  toRecall: bilingual('到“业委会”发起罢免表决', 'Start the recall under “Committee”'),
  readNames: bilingual('查看名单', 'View signers'),
  readNamesNote: bilingual(
    '发起人会看到您查看过。',
    'The petition’s initiator will see that you viewed the signatures.',
  ),
  printTable: bilingual('打印签名册', 'Print the signatures (in Chinese)'),
  saveCsv: bilingual('下载电子表格', 'Download the spreadsheet'),
  unit: bilingual('房号', 'Flat'),
  name: bilingual('姓名', 'Name'),
  area: bilingual('面积', 'Area'),
  signingMethod: bilingual('方式', 'Method'),
  signedAt: bilingual('时间', 'When'),
  checkColumn: bilingual('核对', 'Check'),
  onRoll: bilingual('与名册相符', 'On the roll'),
  notOnRoll: bilingual('名册上没有', 'Not on the roll'),
  changedNumber: bilingual('号码改过', 'Changed number'),
  marksNote: bilingual(
    '有标记的签名，用来签名或撤回的手机号，工作人员在联名发起前不久改过。请向业主本人核实。',
    'Flagged signatures were added or withdrawn using a phone number that staff changed shortly before the petition started. Check with these owners in person.',
  ),
  doubtfulWithdrawals: bilingual(
    '这些签名是用发起前不久改过的手机号撤回的，没有计入，请向业主本人核实：',
    'These signatures do not count. They were withdrawn using a phone number that changed shortly before the petition started, so check with the owners: ',
  ),
  enteredByInitiator: bilingual(
    '上门签字和纸质表是发起人登记的，请核对打印件上的签名和纸质原件。',
    'The initiator entered the door-to-door and paper signatures. Check them against the printout and the original sheets.',
  ),
} satisfies Record<string, Bilingual | ((...args: never[]) => Bilingual)>;

/** Writes the sentence that refers to a petition in a poll's text. It is always in Chinese, like that text. */
export const citePetition = ({ handed_in_at: at = '', signers = 0, text }: Petition): string =>
  chineseOnly(`业主 ${people(signers).zh}于${day(at).zh}递交联名，提议召开业主大会临时会议。联名的内容：${text}`);

const WHETHER = chineseOnly('是否');

/**
 * Extracts the yes-or-no question from a petition's demand, if there is exactly one. The full demand is not suitable
 * as a ballot question.
 */
export function findQuestion(demand: string): string {
  const [question = '', ...others] = demand.match(new RegExp(`${WHETHER}[^，。；！？,;!?\\n]+`, 'g')) ?? [];
  return others.length === 0 ? question.trim() : '';
}
