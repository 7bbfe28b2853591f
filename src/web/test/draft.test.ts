/** A form that is being written outlives its page, and nothing else does. */
import { beforeEach, expect, it, vi } from 'vitest';
import { nextTick, reactive } from 'vue';

const stored = new Map<string, string>();
vi.stubGlobal('sessionStorage', {
  getItem: (key: string) => stored.get(key) ?? null,
  setItem: (key: string, value: string) => stored.set(key, value),
  removeItem: (key: string) => stored.delete(key),
});
vi.stubGlobal('location', { pathname: '/p/one' });
const { keepDraft } = await import('../src/base/draft.ts');
const empty = () => reactive({ name: '', answers: { year: '', agreed: false } });

beforeEach(() => {
  stored.clear();
  vi.useRealTimers();
});

it('is there again after the page was loaded again, until it is sent', async () => {
  const first = empty();
  keepDraft('form', first);
  first.answers.year = '1958';
  first.name = '王桂兰';
  await nextTick();
  const second = empty();
  const forget = keepDraft('form', second);
  expect(second).toEqual({ name: '王桂兰', answers: { year: '1958', agreed: false } });
  expect(keepDraft('another', empty()) && empty().name).toBe('');
  forget();
  second.name = '李';
  await nextTick();
  const third = empty();
  keepDraft('form', third);
  expect(third.name).toBe('');
});

it('takes over nothing that does not fit, and nothing of the day before', () => {
  stored.set(
    'yepiao.draft./p/one.form',
    JSON.stringify({ at: Date.now(), fields: { name: 7, answers: { agreed: true, more: 1 } } }),
  );
  const own = empty();
  keepDraft('form', own);
  expect(own).toEqual({ name: '', answers: { year: '', agreed: true } });
  stored.set('yepiao.draft./p/one.form', 'x{');
  keepDraft('form', empty());
  stored.set('yepiao.draft./p/one.form', JSON.stringify({ at: Date.now() - 25 * 3_600_000, fields: { name: '王' } }));
  const late = empty();
  keepDraft('form', late);
  expect(late.name).toBe('');
});
