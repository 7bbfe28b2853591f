/** Tests the default question of a poll created from a petition. */
import { expect, it, vi } from 'vitest';

vi.mock('../src/base/lang.ts', () => ({}));
const { findQuestion } = await import('../src/desk/petitions/words.ts');

it.each([
  ['屋顶年年漏水，请召开临时会议，表决是否动用维修资金。', '是否动用维修资金'],
  ['请表决是否把物业费调到1.8元\n谢谢', '是否把物业费调到1.8元'],
  ['屋顶年年漏水，请召开临时会议。', ''],
  ['请表决是否审计，是否解聘物业。', ''],
])('%s asks “%s”', (demand, question) => {
  expect(findQuestion(demand)).toBe(question);
});
