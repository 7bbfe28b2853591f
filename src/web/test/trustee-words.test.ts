/** Tests the reminders that the chair sends to trustees. */
import { expect, it } from 'vitest';
import { askTrustee } from '../src/desk/opening/trustee-words.ts';

it.each([1, 2, 3, 'signing', 'decrypting'] as const)(
  'points to a link in the message only if there is one (task %s)',
  (task) => {
    const link = 'https://vote.example/trustee#secret';
    expect(askTrustee('赵书记', '修屋顶', task, link, true).zh).toContain(`链接只给您一人，请留好：\n${link}`);
    const { zh, en } = askTrustee('赵书记', '修屋顶', task, undefined, true);
    expect(zh).toContain('您的专用链接。还没有收到，或者找不到了，请告诉我。');
    expect(zh + en).not.toMatch(/链接只给您一人|下面|Open this|undefined/);
  },
);

it('mentions phone calls only to trustees who share a key', () => {
  expect(
    [true, false].map((sharesKey) => askTrustee('赵书记', '修屋顶', 1, undefined, sharesKey).zh.includes('打电话')),
  ).toEqual([true, false]);
});
