/** Tests that the trustee's page never offers a public record for signing or decrypting. */
import { beforeEach, expect, it, vi } from 'vitest';
import { ref, shallowRef } from 'vue';

const opened = shallowRef<object>();
const PUBLIC_RECORD = {
  kind: 'record',
  valid: true,
  report: { edition: 'public', stage: 'signed', archives: [{ election: { parameters: { uuid: 'this poll' } } }] },
};

vi.stubGlobal('navigator', { language: 'zh-CN' });
vi.stubGlobal('document', { documentElement: {}, createElement: () => ({}) });
vi.doMock('../src/verify/session.ts', () => ({
  useSession: () => ({
    state: {},
    opened,
    held: shallowRef([]),
    open: () => void (opened.value = PUBLIC_RECORD),
    again: () => void (opened.value = undefined),
  }),
}));
const { useRecord } = await import('../src/trustee/record.ts');

beforeEach(() => void (opened.value = undefined));

it('asks for the full record instead, without raising the alarm', async () => {
  const record = useRecord(() => 'this poll');

  await expect(record.check(new File([], 'record.zip'))).rejects.toThrow('full-record.zip');
  expect(record.report.value).toBeUndefined();
  expect(record.objection.value).toBeUndefined();
});

it('still refuses it if the trustee turns to its poll afterwards', async () => {
  const poll = ref('another poll');
  const record = useRecord(() => poll.value);

  await record.check(new File([], 'record.zip'));
  expect(record.objection.value?.en).toContain('another poll');

  poll.value = 'this poll';
  expect(record.objection.value?.en).toContain('This is the public record');
});
