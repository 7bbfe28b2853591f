/** 组长 and 成员 become 主任 and 委员 where a committee runs the estate, and only where they name those roles. */
import { expect, it, vi } from 'vitest';

vi.mock('../src/base/lang.ts', () => ({ wording: {} }));
const { retitleForCommittee } = await import('../src/base/titles.ts');

it.each([
  ['成员', '委员'],
  ['公告由组长和成员起草。', '公告由主任和委员起草。'],
  ['您的角色不能这样操作；请找组长', '您的角色不能这样操作；请找主任'],
  ['撤销身份：成员', '撤销身份：委员'],
  ['Ask the chair; chairs may. Wheelchair', 'Ask the director; directors may. Wheelchair'],
])('%s changes', (sentence, expected) => {
  expect(retitleForCommittee(sentence)).toBe(expected);
});

it.each(['由街道办事处的人当筹备组组长。', '请楼组长上门', '开票人数要超过成员的一半', '见《组长守则》'])(
  '%s stays',
  (sentence) => {
    expect(retitleForCommittee(sentence)).toBe(sentence);
  },
);
