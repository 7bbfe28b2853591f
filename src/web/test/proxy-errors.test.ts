import { expect, test, vi } from 'vitest';

vi.stubGlobal('navigator', { language: 'zh-CN' });
vi.stubGlobal('document', { documentElement: {} });
const { nextStep, refused } = await import('../src/base/api.ts');

test.each([
  { status: 413, code: 'too_large', advice: 'ask the staff' },
  { status: 502, code: 'busy', advice: 'Wait a minute' },
])("a proxy's own $status page leads to advice that can help", async ({ status, code, advice }) => {
  const refusal = await refused(new Response('<html>nginx</html>', { status }));

  expect(refusal.code).toBe(code);
  expect(nextStep(refusal).en).toContain(advice);
});
