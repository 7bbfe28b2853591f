/** Tests which outcomes a canvasser can record for a flat. */
import { expect, it, vi } from 'vitest';
import { createSSRApp, type Component } from 'vue';
import { renderToString } from 'vue/server-renderer';

const round = vi.hoisted(() => ({ poll: 'p', isPaperOnly: false }));

vi.stubGlobal('navigator', { language: 'zh-CN' });
vi.stubGlobal('document', { documentElement: {} });
vi.mock('../src/doors/phone.ts', () => ({ phone: { snapshot: { rounds: [round] } }, refresh: vi.fn() }));

it.each([false, true])(
  'a slip can be reported lost only if the poll has slips (paper-only: %s)',
  async (isPaperOnly) => {
    round.isPaperOnly = isPaperOnly;
    const screen: { readonly default: unknown } = await import('../src/doors/DoorScreen.vue');
    const door = { number: 1, building: '1', stair: '1', room: '101', name: '王**', state: 'handed_over', visits: [] };

    const page = await renderToString(
      createSSRApp(screen.default as Component, { door, poll: 'p', photoRule: 'never' }),
    );

    expect(page).toContain('要纸质选票');
    expect(page.includes('通知单丢了')).toBe(!isPaperOnly);
  },
);
