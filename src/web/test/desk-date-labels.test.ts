/** Tests the date labels on the progress strip and the turnout chart. */
import { expect, it, vi } from 'vitest';
import { createSSRApp, type Component } from 'vue';
import { renderToString } from 'vue/server-renderer';

vi.stubGlobal('navigator', { language: 'zh-CN' });
vi.stubGlobal('document', { documentElement: {} });
vi.mock('../src/desk/work.ts', () => ({ usePlace: () => ({}) }));
vi.mock('../src/desk/client.ts', () => ({}));
vi.mock('../src/base/size.ts', () => ({ large: { value: false } }));

async function render(
  loading: Promise<{ readonly default: unknown }>,
  props: Record<string, unknown>,
): Promise<string> {
  return renderToString(createSSRApp((await loading).default as Component, props));
}

it('labels the day after nominations close as the start of reviews', async () => {
  const plan = [{ state: 'nominating', from: '2027-01-02', reviews_from: '2027-01-09', until: '2027-01-08' }];
  const progress = {
    poll: { periods: [] },
    timeline: { state: 'roll_published', stops: [{ state: 'nominating' }], plan },
  };

  expect(await render(import('../src/desk/timeline/TimelineStrip.vue'), { progress })).toMatch(/审查报名.*1月9日/);
});

it.each([
  [7, '>12月24日<'],
  [15, '>24日<'],
])('names the month in a chart of %i days only if there is room', async (length, label) => {
  const { dayFrom } = await import('../src/desk/timeline/dates.ts');
  const days = Array.from({ length }, (_, index) => ({ day: dayFrom('2026-12-24') + index }));
  const props = { days, entitled: 100, today: undefined };

  expect(await render(import('../src/desk/voting/DayChart.vue'), props)).toContain(label);
});
