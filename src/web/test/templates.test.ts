/** Tests the templates for polls held between elections. */
import { expect, it } from 'vitest';
import { isModel, MODELS } from '../src/desk/items/models.ts';
import { predictMajority, SUBJECTS } from '../src/desk/items/subjects.ts';
import { fillIn, isPast, listGaps, TEMPLATES } from '../src/desk/next-vote/templates.ts';
import { findFreeTitle } from '../src/desk/next-vote/words.ts';

it.each(Object.entries(TEMPLATES))(
  '%s has a field for each placeholder, and needs the ordinary majority',
  (_, { wording, subject }) => {
    const { title, text } = fillIn(wording, Object.fromEntries(listGaps(wording).map(({ name }) => [name.zh, '甲'])));
    expect(title + text).not.toMatch(/[【】]/);
    expect(SUBJECTS[subject]?.name).toBeDefined();
    expect(predictMajority(subject)).toBe('ordinary');
  },
);

it('an unfilled placeholder stays, and input is inserted literally', () => {
  const wording = '是否续聘【请填写：公司】\n【请填写：公司】，【请填写：合同几年】年。理由：【请填写：理由】。';
  expect(fillIn(wording, { 公司: ' $& ', 合同几年: '3年', 理由: '  ' })).toEqual({
    title: '是否续聘$&',
    text: '$&，3年。理由：【请填写：理由】。',
  });
});

it('model texts contain no drafting hints', () => {
  expect(Object.values(MODELS).join()).not.toMatch(/[【】]|范本/);
});

it('the model rules include the evidence clause, and older drafts without it are still recognised', () => {
  const lines = MODELS['rules_of_procedure']?.split('\n') ?? [];
  const isClause = (line: string): boolean => /证据文件和回执.*事后未被改动的证据/.test(line);
  expect(lines.filter(isClause)).toHaveLength(1);
  const texts = [lines, lines.filter((line) => !isClause(line)), lines.slice(1)].map((own) => own.join('\n'));
  const toItem = (text: string) =>
    ({ type: 'matter', subject: 'rules_of_procedure', text }) as Parameters<typeof isModel>[0];
  expect(texts.map((text) => isModel(toItem(text)))).toEqual([true, true, false]);
});

it('a past date is recognised in any format, and a description is not treated as a date', () => {
  const typed = ['2028年1月5日', '２０２８-６-２９', '2028.6.30', '2028年10月1日', '表决通过的次日'];
  expect(typed.map((day) => isPast(day, '2028-06-30'))).toEqual([true, true, false, false, false]);
});

it('a duplicate title gets the next free number', () => {
  const titles = [[], ['维修'], ['维修（限3栋业主）', '维修（第2次）']].map((taken) => findFreeTitle('维修', taken));
  expect(titles).toEqual([
    { title: '维修', titleNumber: 1 },
    { title: '维修（第2次）', titleNumber: 2 },
    { title: '维修（第3次）', titleNumber: 3 },
  ]);
});

it('examples contain no year that a user might copy', () => {
  const examples = Object.values(TEMPLATES).flatMap(({ wording }) =>
    listGaps(wording).map(({ example }) => example?.zh),
  );
  expect(examples.join()).not.toMatch(/\d{4}年/);
});
