/** Checks that role titles depend on the community, and that users' text is never changed. */
import { expect, it, vi } from 'vitest';
import { followCommittee } from '../src/base/titles.ts';
import { bilingual } from '../src/i18n/text.ts';

vi.stubGlobal('navigator', { language: 'zh-CN' });
vi.stubGlobal('document', { documentElement: {} });
const { t } = await import('../src/i18n/index.ts');
const { refused } = await import('../src/base/api.ts');
const { TEXTS } = await import('../src/desk/notices/words.ts');

it('uses the role titles of the current community', () => {
  let hasCommittee = false;
  followCommittee(() => hasCommittee);
  expect(t(TEXTS.onlyStaff)).toBe('公告由组长和成员起草。');

  hasCommittee = true;
  expect(t(TEXTS.onlyStaff)).toBe('公告由主任和委员起草。');
});

it.each(['推选楼栋组长', '成员名单', 'A chair for the lobby'])(
  'leaves %s unchanged in texts and errors',
  async (title) => {
    followCommittee(() => true);
    expect(t(bilingual(`办理：${title}`, `Deal with: ${title}`))).toBe(`办理：${title}`);

    const problem = { code: 'field_invalid', title, errors: [{ pointer: '/title', detail: title }] };
    const error = await refused(new Response(JSON.stringify(problem), { status: 422 }));
    expect([error.message, error.fields[0]?.detail]).toEqual([title, title]);
  },
);
