import { bilingual, type Bilingual } from '../../../i18n/text.ts';

export const TEXTS = {
  heading: bilingual('同名业主', 'Namesakes'),
  intro: bilingual(
    '一个人有几套房，也只算一人。下面的业主姓名相同，又缺证件号码。请问一问本人，或者看产权证明。',
    'An owner of several flats counts as one person. These owners have the same name, and ID numbers are missing. Ask them, or check their title documents.',
  ),
  none: bilingual('没有需要核对的同名业主。', 'There are no namesakes to check.'),
  done: bilingual('同名业主都核对好了。', 'All namesakes have been checked.'),
  frozen: bilingual(
    '已经发布会议公告的表决，仍按公告时的名册计算。',
    'Changes to the roll do not affect polls that have already been announced.',
  ),
  question: bilingual('是同一个人吗？', 'Are they the same person?'),
  same: bilingual('是同一个人', 'The same person'),
  different: bilingual('不是，只是同名', 'Different people'),
  partly: bilingual('有的是同一个人', 'Some are the same person'),
  howToGroup: bilingual(
    '请在上面给同一个人的几套房选同一个组。',
    'In the list above, put flats that belong to the same person in the same group.',
  ),
  alone: bilingual('单独一人', 'A separate person'),
  samePhone: bilingual('电话相同', 'Same phone'),
  hasIdNumber: bilingual('有证件号码', 'Has an ID number'),
  undo: bilingual('撤销，重新核对', 'Undo and check again'),
  undone: bilingual('已经撤销，请重新核对。', 'Undone. Please check them again.'),
  more: bilingual('再看一些', 'Show more'),
  save: bilingual('保存核对结果', 'Save the answers'),
  saved: bilingual('核对结果已经保存。', 'The answers have been saved.'),
} satisfies Record<string, Bilingual>;

export const nameGroup = (number: number): Bilingual => bilingual(`第 ${number} 组`, `Group ${number}`);

export const describeResult = (people: number): Bilingual =>
  people === 1
    ? bilingual('已核对：是同一个人', 'Checked: the same person')
    : bilingual(`已核对：是 ${people} 个不同的人`, `Checked: ${people} different people`);

export const acceptLikely = (count: number): Bilingual =>
  bilingual(
    `姓名、电话都相同的 ${count} 组，每组算一个人`,
    `Count each group with the same name and phone number as one person (${count})`,
  );

export const chooseRest = (count: number): Bilingual =>
  bilingual(
    `没有相同电话的 ${count} 组，都选“只是同名”`,
    `Choose “Different people” for the ${count} without a shared phone number`,
  );
