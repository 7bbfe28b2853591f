/** Records the voter's choices. Any tap that clears choices can be undone. */
import { chosen, isComplete, type Ask, type Choice } from './asks.ts';
import { keepBallot, review, state } from './voting.ts';

/** Answers the current question. If a blank vote clears earlier selections, they are saved for undo. */
export function choose(choice: Choice | null): void {
  const before = state.choices[state.item] ?? null;
  state.lost = choice === 'blank' && chosen(before) > 0 ? [...state.choices] : undefined;
  state.choices[state.item] = choice;
  keepBallot();
}

/** Clears all choices and saves them for undo. The slip stays loaded. */
export function clearChoices(): void {
  state.lost = [...state.choices];
  state.choices = state.asks.map(() => null);
  state.resumed = false;
  state.correcting = false;
  state.item = 0;
  if (state.screen !== 'whose') state.screen = 'item';
  keepBallot();
}

/** Restores the choices that the last tap cleared. */
export function restore(): void {
  if (!state.lost) return;
  state.choices = [...state.lost];
  state.lost = undefined;
  keepBallot();
}

/** Moves to the next question or to the review screen. */
export function next(): void {
  if (!isComplete(state.asks[state.item] as Ask, state.choices[state.item] ?? null)) return;
  state.lost = undefined;
  if (state.correcting || state.item + 1 === state.asks.length) return review();
  state.item += 1;
}

/** Returns from the review screen to change one answer. */
export function correct(item: number): void {
  state.item = item;
  state.correcting = true;
  state.screen = 'item';
}
