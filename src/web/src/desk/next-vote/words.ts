import { said, type Said } from '../../audit/said.ts';

export const T = {
  pick: said('这次要表决什么？', 'What is to be decided?'),
  pickNote: said('选一个范本，只要填几个空。', 'Choose a template and fill in a few blanks.'),
  law: said('请先知道', 'Good to know'),
  gapsNote: said(
    '下面还不知道的可以先空着，但填好以前不能公布。',
    'What you do not know yet can wait, but nothing is published until it is filled in.',
  ),
  amount: said('最多用多少钱（元）', 'Maximum amount (yuan)'),
  amountMissing: said(
    '请先填金额：各户分摊多少，要按它来算。',
    'Enter the amount first: each flat’s share follows from it.',
  ),
  pastDay: said(
    '这一天已经过去了。请核对：业主表决通过以后才能执行。',
    'That day is past. Check it: nothing takes effect before the owners have voted.',
  ),
  offersNext: said('各家公司和报价，在下一步填。', 'The companies and their offers follow in the next step.'),
  preview: said('业主会看到', 'Owners will read'),
  noAdvice: said(
    '范本不是法律意见。下一步可以改任何一个字。',
    'A template is not legal advice. You can change every word in the next step.',
  ),
  onward: said('下一步', 'Next'),
  back: said('返回', 'Back'),
  another: said('用范本再加一项', 'Add a question from a template'),
  unfilled: said(
    '还有标着“请填写”的地方。请点“修改事项”填好，才能公布。',
    'The text still has gaps in brackets. Fill them in under “Change the questions” before you publish.',
  ),

  convener: said('由谁召集', 'Who convenes the meeting'),
  convenerHint: said(
    '公告和备案材料由它署名。第一次业主大会是筹备组，以后一般是业主委员会。替别的单位录入的（如街道、居委会，或业委会在任时的换届小组），业主会看到是谁替它录入的，例如“业委会主任代录”。',
    'It signs the notices and the papers for filing: the preparatory group at first, later usually the owners’ committee. If you enter it for another body (an authority, or the renewal group while a committee is in office), owners see that, and your role.',
  ),

  handover: said('沿用上一次的安排', 'Copied from the last vote'),
  handoverNote: said('新建以后都可以改。', 'All of it can be changed afterwards.'),
  erased: said(
    '上一次表决的个人信息已经到期删除，联系人、张贴位置和人员要重新填。',
    'The personal data of the last vote were erased when their time was up. Contact, places and staff have to be entered again.',
  ),
  roll: said('业主名册', 'Owner roll'),
  rollSame: said(
    '用现在的名册，不用再导入。上一次以后没有改过；有房屋过户的，请先在名册里更正。',
    'The present roll, without an import. It has not changed since; correct it first if flats were sold.',
  ),
  rollPresent: said(
    '用现在的名册，不用再导入。有房屋过户的，请先在名册里更正。',
    'The present roll, without an import. Correct it first if flats were sold.',
  ),
  seeChanges: said('看改了什么', 'See what changed'),
  rules: said('规则', 'Rules'),
  rulesUsual: said('本地的通用规则。', 'The usual rules of this place.'),
  rulesSaved: said('本小区存下的规则：', 'The rules that the community has saved:'),
  rulesLast: said('上一次改过的规则：', 'What was chosen last time:'),
  rulesDropped: said('本地规定已经不允许，这次不用：', 'No longer allowed here, and left out:'),
  contact: said('业主找谁帮忙', 'Contact for owners'),
  boxes: said('投票箱', 'Ballot boxes'),
  places: said('公告贴在哪里', 'Posting locations'),
  staff: said('计票人和三长', 'Tellers and canvassers'),
  trustees: said('钥匙保管人', 'Trustees'),
  trusteesNote: said(
    '只沿用姓名，到时候请您确认；钥匙每次表决都要重新做。',
    'Only the names, for you to confirm later. Every vote has new keys.',
  ),
  trusteesProposed: said(
    '下面是上一次的保管人，请核对。和这次表决的事有利害关系的，请换人。',
    'These were the trustees last time. Replace anybody who has an interest in this vote.',
  ),
  staleContact: said(
    '联系人里还写着“筹备组”，这次却不是筹备组召集。请改一下。',
    'The contact still names the preparatory group, which does not convene this vote. Please change it.',
  ),
  staleHandover: said(
    '联系人里还写着“筹备组”。新建以后，请在“业主找谁帮忙”里改过来，不然会印到公告上。',
    'The contact still names the preparatory group. Change it once the vote is created, or the notices will print it.',
  ),

  estateRules: said('以后的表决也用这些规则', 'Use these rules for later votes too'),
  estateRulesNote: said(
    '议事规则定下的天数和办法，请在这里改好，再存为本小区的规则。以后每次新建表决都从它开始；已经新建的表决不变。',
    'Enter here what the rules of procedure say, and save it for the community. Every new vote then starts from it; votes that exist do not change.',
  ),
  saveRules: said('存为本小区的规则', 'Save as the community’s rules'),
  rulesStored: said('已经存为本小区的规则', 'Saved as the community’s rules'),
} satisfies Record<string, Said>;

export const basedOn = (title: string): Said => said(`上一次是“${title}”。`, `The last vote was “${title}”.`);

export const rollChanged = (count: number): Said =>
  said(
    `用现在的名册，不用再导入。上一次以后，有 ${count} 套房屋改过。`,
    `The present roll, without an import. Units changed since: ${count}.`,
  );

/** The title of a vote. It names the year and the matter, because slips and ballots are told apart by it. */
export const nameVote = (estate: string, year: string, matter: Said): Said =>
  said(`${estate}${year}年业主大会：${matter.zh}`, `Assembly of ${estate}, ${year}: ${matter.en}`);

export interface NumberedTitle {
  title: string;
  /** 1 if no number was appended. */
  titleNumber: number;
}

/** The title, with a number behind it if it is taken. A list of polls has the extent behind a title. */
export function findFreeTitle(title: string, taken: readonly string[], number = 1): NumberedTitle {
  const free = number === 1 ? title : said(`${title}（第${number}次）`, `${title} (no. ${number})`).zh;
  return taken.some((other) => other.startsWith(free))
    ? findFreeTitle(title, taken, number + 1)
    : { title: free, titleNumber: number };
}

export const gapsSaid = (names: readonly string[]): Said =>
  said(`还没有填：${names.join('、')}。`, `Still to fill in: ${names.join(', ')}.`);
