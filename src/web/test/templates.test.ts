/** The templates of the votes between two elections. */
import { expect, it } from 'vitest';
import { SUBJECTS } from '../src/desk/items/subjects.ts';
import { fillIn, listGaps, TEMPLATES } from '../src/desk/next-vote/templates.ts';

it.each(Object.entries(TEMPLATES))('%s has a field for each of its gaps, and needs the ordinary majority', (_, { wording, subject }) => {
  const { title, text } = fillIn(wording, Object.fromEntries(listGaps(wording).map(({ name }) => [name.zh, '甲'])));
  expect(title + text).not.toMatch(/[【】]/);
  expect(SUBJECTS[subject]?.name).toBeDefined();
  expect(SUBJECTS[subject]?.special).toBeUndefined();
});

it('an empty gap stays, and what is typed is taken as text', () => {
  const wording = '是否续聘【请填写：公司】\n【请填写：公司】，【请填写：合同几年】年。理由：【请填写：理由】。';
  expect(fillIn(wording, { 公司: ' $& ', 合同几年: '3年', 理由: '  ' })).toEqual({ title: '是否续聘$&', text: '$&，3年。理由：【请填写：理由】。' });
});
