/** Tests what the canvasser's page shows for a stairwell and for a flat. */
import { expect, it, vi } from 'vitest';
import { createSSRApp, type Component } from 'vue';
import { renderToString } from 'vue/server-renderer';
import { applyVisitChanges, upgradeDoor, type Home, type Outcome } from '../src/doors/homes.ts';
import { findTodo, listCells } from '../src/doors/rounds.ts';
import { groupByFloor } from '../src/doors/stairs.ts';
import type { Round } from '../src/doors/storage.ts';

vi.stubGlobal('navigator', { language: 'zh-CN' });
vi.stubGlobal('document', { documentElement: {} });
vi.stubGlobal('location', { origin: 'https://vote.example' });
vi.mock('../src/doors/phone.ts', () => ({ phone: { snapshot: { account: 'me' } }, refresh: vi.fn() }));
vi.mock('../src/doors/place.ts', () => ({ goTo: vi.fn() }));

const VISITOR = { account: 'me', name: '马秀英' };
const DELIVERED = { state: 'delivered', action: 'visit', delivery: 'handed_over' } as const;

const toAddress = (room: string, building = '1') => ({ building, stair: '1', room });
const createHome = (room: string, changes: Partial<Home> = {}): Home => ({
  ...toAddress(room),
  number: Number(room),
  name: '王**',
  other_flats: [],
  state: 'waiting',
  action: 'deliver_slip',
  marks: [],
  delivery: 'waiting',
  slip: 'slip',
  visits: [],
  ...changes,
});
const createRound = (changes: Partial<Round>): Round => ({
  community: 'c',
  poll: 'p',
  title: '',
  photoRule: 'never',
  doors: [],
  ...changes,
});
const toChange = (outcome: Outcome) => ({ visit: { id: outcome, number: 101, outcome, at: '2027-01-01T00:00:00Z' } });

async function renderDoor(home: Home, round: Partial<Round>): Promise<string> {
  const screen: { readonly default: unknown } = await import('../src/doors/DoorScreen.vue');
  return renderToString(createSSRApp(screen.default as Component, { home, round: createRound(round) }));
}

it('further flats stand in walking order, point to the main one and are not counted', () => {
  const voted = createHome('1001', { state: 'took_part' });
  delete voted.action;
  const doors = [createHome('102'), createHome('201'), voted] as const;
  const toFurther = (room: string, number: number, main: ReturnType<typeof toAddress>) => ({
    number,
    address: toAddress(room),
    name: '',
    is_main: false,
    others: [main],
  });
  const sharedFlats = [
    toFurther('101', 201, toAddress('201')),
    toFurther('202', 1001, toAddress('1001')),
    toFurther('901', 7, toAddress('301', '2')),
  ];
  const round = createRound({ doors, sharedFlats, isOpen: true });

  const floors = groupByFloor(listCells(round, doors));

  expect(floors.map((floor) => floor.map(({ room, word, tone }) => `${room} ${word.zh} ${tone}`))).toEqual([
    ['101 随 201 wait', '102 要送通知单 todo'],
    ['201 要送通知单 todo', '202 随 1001，已参加 done'],
    ['901 随 2栋1单元301 wait'],
    ['1001 已参加 done'],
  ]);
  expect(floors.flat().map(({ voter }) => voter)).toEqual([201, 102, 201, 1001, undefined, 1001]);
  expect(findTodo(round, doors).text.zh).toBe('还有 2 户要找');
});

it('before voting opens, only the deliveries are counted', () => {
  const doors = [createHome('101', DELIVERED), createHome('102')] as const;
  expect(findTodo(createRound({ doors }), doors).text.zh).toBe('还有 1 户要送');
});

it('shows a visit that is not uploaded yet, unless it was undone', () => {
  const homes = [createHome('101')];
  const changes = [toChange('in_person'), toChange('wants_paper')];

  expect(applyVisitChanges(homes, changes, VISITOR)).toMatchObject([{ state: 'wants_paper', delivery: 'handed_over' }]);
  expect(applyVisitChanges(homes, [...changes, { withdraws: 'wants_paper' }], VISITOR)).toMatchObject([DELIVERED]);
});

it('offers a slip again while the undoing of its delivery is not uploaded yet', () => {
  const uploaded = applyVisitChanges([createHome('101')], [toChange('letterbox')], VISITOR);
  expect(applyVisitChanges(uploaded, [{ withdraws: 'letterbox' }], VISITOR)).toMatchObject([createHome('101')]);
});

it('upgrades a row from 0.7.0, and leaves a new one alone', () => {
  const old = { ...toAddress('101'), number: 101, name: '王**', state: 'handed_over' as const, visits: [] };
  const current = createHome('101', { state: 'took_part' });

  expect(upgradeDoor(old)).toMatchObject({ ...DELIVERED, marks: [], other_flats: [] });
  expect(upgradeDoor(current)).toBe(current);
});

it.each([false, true])(
  'a slip can be reported lost only if the poll has slips (paper-only: %s)',
  async (isPaperOnly) => {
    const page = await renderDoor(createHome('101', DELIVERED), { isPaperOnly });

    expect(page).toContain('要纸质选票');
    expect(page.includes('通知单丢了')).toBe(!isPaperOnly);
  },
);

it.each([false, true])('offers registration only if the poll takes it (%s)', async (takesChecks) => {
  const page = await renderDoor(createHome('101', DELIVERED), { takesChecks });
  expect([page.includes('登记二维码'), page.includes('扫业主手机上的码')]).toEqual([takesChecks, takesChecks]);
});
