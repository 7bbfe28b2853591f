/** The names that an owner is given when they need an in-person check. */
import { expect, it, vi } from 'vitest';

vi.stubGlobal('navigator', { language: 'zh-CN' });
vi.stubGlobal('document', { documentElement: {} });
const { nameWitnesses } = await import('../src/base/identity/check/offer.ts');

it('does not refer an owner to a witness who is not allowed to verify them', () => {
  const offer = { witnesses: ['刘敏', '陈志远'] };

  expect(nameWitnesses(offer).zh).toBe('刘敏或陈志远');
  expect(nameWitnesses(offer, ['刘敏']).zh).toBe('陈志远');
  expect(nameWitnesses(offer, offer.witnesses).zh).toBe('计票人或您的楼栋长');
});
