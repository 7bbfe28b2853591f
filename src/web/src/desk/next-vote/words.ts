import { bilingual, chineseOnly, type Bilingual } from '../../i18n/text.ts';

export const TEXTS = {
  pick: bilingual('这次要表决什么？', 'What is to be decided?'),
  pickNote: bilingual('选一个范本，只要填几个空。', 'Choose a template and fill in a few blanks.'),
  law: bilingual('请先知道', 'Good to know'),
  gapsNote: bilingual(
    '下面还不知道的可以先空着，但填好以前不能公布。',
    'You can leave fields empty for now, but you must fill them in before publishing.',
  ),
  amount: bilingual('最多用多少钱（元）', 'Maximum amount (yuan)'),
  amountMissing: bilingual(
    '请先填金额：各户分摊多少，要按它来算。',
    'Enter the amount first. It is used to calculate each flat’s share of the cost.',
  ),
  pastDay: bilingual(
    '这一天已经过去了。请核对：业主表决通过以后才能执行。',
    'That date has passed. Please check it, because nothing can take effect before the owners vote.',
  ),
  offersNext: bilingual(
    '各家公司和报价，在下一步填。',
    'You will enter the companies and their offers in the next step.',
  ),
  preview: bilingual('业主会看到', 'What owners will see'),
  noAdvice: bilingual(
    '范本不是法律意见。下一步可以改任何一个字。',
    'A template is not legal advice. You can change every word in the next step.',
  ),
  onward: bilingual('下一步', 'Next'),
  back: bilingual('返回', 'Back'),
  another: bilingual('用范本再加一项', 'Add a question from a template'),
  unfilled: bilingual(
    '还有标着“请填写”的地方。请点“修改事项”填好，才能公布。',
    'The text still has gaps in brackets. Fill them in under “Change the questions” before you publish.',
  ),

  convener: bilingual('由谁召集', 'Who convenes the meeting'),
  convenerHint: bilingual(
    '公告和备案材料由它署名。第一次业主大会是筹备组，以后一般是业主委员会。替别的单位录入的（如街道、居委会，或业委会在任时的换届小组），业主会看到是谁替它录入的，例如“业委会主任代录”。',
    'The convener signs the notices and filing documents. This is the preparatory group for the first assembly, and usually the owners’ committee after that. You may act on behalf of another body, such as a local authority or the group that organises the next election. Owners will then see your role and whom you acted for.',
  ),

  handover: bilingual('沿用上一次的安排', 'Copied from the last poll'),
  handoverNote: bilingual('新建以后都可以改。', 'You can change all of this later.'),
  erased: bilingual(
    '上一次表决的个人信息已经到期删除，联系人、张贴位置和人员要重新填。',
    'Personal data from the last poll was erased when its retention period ended. Enter the contact, posting locations and staff again.',
  ),
  roll: bilingual('业主名册', 'Owner roll'),
  rollSame: bilingual(
    '用现在的名册，不用再导入。上一次以后没有改过；有房屋过户的，请先在名册里更正。',
    'The current roll will be used, so you do not need to import it. It has not changed since the last poll. Correct it first if flats were sold.',
  ),
  rollPresent: bilingual(
    '用现在的名册，不用再导入。有房屋过户的，请先在名册里更正。',
    'The current roll will be used, so you do not need to import it. Correct it first if flats were sold.',
  ),
  seeChanges: bilingual('看改了什么', 'See what changed'),
  rules: bilingual('规则', 'Rules'),
  rulesUsual: bilingual('本地的通用规则。', 'The standard local rules apply.'),
  rulesSaved: bilingual('本小区存下的规则：', 'The rules that the community has saved:'),
  rulesLast: bilingual('上一次改过的规则：', 'Rules changed for the last poll:'),
  rulesDropped: bilingual(
    '本地规定已经不允许，这次不用：',
    'These rules are no longer allowed locally and will not be used:',
  ),
  contact: bilingual('业主找谁帮忙', 'Contact for owners'),
  boxes: bilingual('投票箱', 'Ballot boxes'),
  places: bilingual('公告贴在哪里', 'Posting locations'),
  staff: bilingual('计票人和三长', 'Tellers and canvassers'),
  trustees: bilingual('钥匙保管人', 'Trustees'),
  trusteesNote: bilingual(
    '只沿用姓名，到时候请您确认；钥匙每次表决都要重新做。',
    'Only the trustees’ names are copied, and you will confirm them later. Every poll needs new keys.',
  ),
  trusteesProposed: bilingual(
    '下面是上一次的保管人，请核对。和这次表决的事有利害关系的，请换人。',
    'These were the trustees last time. Replace anybody who has an interest in this poll.',
  ),
  staleContact: bilingual(
    '联系人里还写着“筹备组”，这次却不是筹备组召集。请改一下。',
    'The contact details still mention the preparatory group, which does not convene this poll. Please update them.',
  ),
  staleHandover: bilingual(
    '联系人里还写着“筹备组”。新建以后，请在“业主找谁帮忙”里改过来，不然会印到公告上。',
    'The contact details still mention the preparatory group. Update them after you create the poll, because they are printed on the notices.',
  ),

  communityRules: bilingual('以后的表决也用这些规则', 'Use these rules for later polls too'),
  communityRulesNote: bilingual(
    '议事规则定下的天数和办法，请在这里改好，再存为本小区的规则。以后每次新建表决都从它开始；已经新建的表决不变。',
    'Adjust these rules to match your rules of procedure, then save them as the community’s defaults for new polls. Existing polls are not affected.',
  ),
  saveRules: bilingual('存为本小区的规则', 'Save as the community’s rules'),
  rulesStored: bilingual('已经存为本小区的规则', 'Saved as the community’s rules'),
} satisfies Record<string, Bilingual>;

export const describePreviousPoll = (title: string): Bilingual =>
  bilingual(`上一次是“${title}”。`, `The last poll was “${title}”.`);

export const describeRollChanges = (count: number): Bilingual =>
  bilingual(
    `用现在的名册，不用再导入。上一次以后，有 ${count} 套房屋改过。`,
    `The current roll will be used, so you do not need to import it. Units changed since the last poll: ${count}.`,
  );

/** Builds a poll's title. It includes the year and subject, so that slips and ballots can be told apart. */
export const buildPollTitle = (communityName: string, year: string, matter: Bilingual): Bilingual =>
  bilingual(`${communityName}${year}年业主大会：${matter.zh}`, `Assembly of ${communityName}, ${year}: ${matter.en}`);

export interface NumberedTitle {
  title: string;
  /** 1 if no number was appended. */
  titleNumber: number;
}

/**
 * Appends a number to the title if it is already in use. Titles are compared by prefix, because the poll list appends
 * the scope to them.
 */
export function findFreeTitle(title: string, taken: readonly string[], number = 1): NumberedTitle {
  const candidate = number === 1 ? title : chineseOnly(`${title}（第${number}次）`);
  return taken.some((other) => other.startsWith(candidate))
    ? findFreeTitle(title, taken, number + 1)
    : { title: candidate, titleNumber: number };
}

export const describeUnfilledGaps = (names: readonly string[]): Bilingual =>
  bilingual(`还没有填：${names.join('、')}。`, `Still to fill in: ${names.join(', ')}.`);
