/** Turns a poll's homes into the cells and the count of a stairwell. */
import { room } from '../base/figures.ts';
import { bilingual, type Bilingual } from '../i18n/text.ts';
import { hasConflict, isDone, type Home } from './homes.ts';
import { isSameStair, type Cell, type Flat } from './stairs.ts';
import type { Round } from './storage.ts';
import { DUE_ITEMS, OUTCOMES, STATES, TEXTS, toDeliver, toFind, VISIT_WORDS, withFlat } from './words.ts';

type Stair = readonly [Home, ...Home[]];

const DELIVERIES: readonly Home['action'][] = ['deliver_slip', 'hand_over_paper'];
/** The other actions are done in the staff console. */
const OWN_ACTIONS: readonly Home['action'][] = [...DELIVERIES, 'visit', 'remind', 'call'];

/** Returns the few words that say most about a home. */
export function labelHome(home: Home): Bilingual {
  const { state, action, visits } = home;
  if (hasConflict(home)) return TEXTS.conflictTag;
  if (isDone(home)) return STATES[state];
  if (home.marks.includes('void_paper')) return TEXTS.voidPaperTag;
  if (home.wish) return OUTCOMES[home.wish];

  const dueItem = action && DUE_ITEMS[action];
  if (dueItem && state !== 'waiting') return dueItem;
  if (!['waiting', 'delivered', 'registered'].includes(state)) return STATES[state];
  if (home.is_owner_unknown && !dueItem) return TEXTS.ownerUnknownTag;

  const last = visits[visits.length - 1];
  return (
    (last && VISIT_WORDS[last.outcome]) ?? dueItem ?? (home.marks.includes('away') ? OUTCOMES.away : STATES[state])
  );
}

/** Finds the homes to go to. Before voting opens, the deliveries come first, so that the count falls with each one. */
export function findTodo({ isOpen }: Round, stair: Stair): { homes: Home[]; text: Bilingual } {
  const deliveries = isOpen ? [] : stair.filter(({ action }) => DELIVERIES.includes(action));
  if (deliveries.length > 0) return { homes: deliveries, text: toDeliver(deliveries.length) };

  const homes = stair.filter(({ action, marks }) => OWN_ACTIONS.includes(action) || marks.includes('void_paper'));
  return { homes, text: toFind(homes.length) };
}

/** Returns a cell for each flat. An owner's further flats point to her main one, and are never counted. */
export function listCells(round: Round, stair: Stair): Cell[] {
  const todo = findTodo(round, stair).homes;
  const restingTone = (home?: Home): Cell['tone'] => (home && isDone(home) ? 'done' : 'wait');
  const mainCells = stair.map(
    (home): Cell => ({
      room: home.room,
      voter: home.number,
      word: labelHome(home),
      tone: todo.includes(home) ? 'todo' : restingTone(home),
    }),
  );

  const furtherFlats = (round.sharedFlats ?? []).filter((flat) => !flat.is_main && isSameStair(flat.address, stair[0]));
  const furtherCells = furtherFlats.map(({ number, address, others: [main = address] }): Cell => {
    const home = round.doors.find((candidate) => candidate.number === number);
    const mainName = isSameStair(main, address) ? bilingual(main.room, main.room) : room(main);
    return {
      room: address.room,
      voter: home?.number,
      word: withFlat(mainName, home && isDone(home) ? STATES[home.state] : undefined),
      tone: restingTone(home),
    };
  });
  return [...mainCells, ...furtherCells];
}

/** Finds the home that a flat belongs to, whether it is the main one or a further one. */
export function findHome({ doors, sharedFlats = [] }: Round, flat: Flat): Home | undefined {
  const isFlat = (other: Flat): boolean => isSameStair(other, flat) && other.room === flat.room;
  const number = sharedFlats.find(({ address }) => isFlat(address))?.number;
  return doors.find((home) => home.number === number || isFlat(home));
}
