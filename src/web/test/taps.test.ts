/** Checks that accidental double taps are ignored. */
import { expect, it } from 'vitest';
import { isSameTap } from '../src/vote/taps.ts';

interface Button {
  isConnected: boolean;
  closest(): Button;
  hasAttribute(): boolean;
}
/** Creates a fake button. Choice buttons have a pressed state, while the others only navigate. */
function button(isChoice = false): Button {
  const own: Button = { isConnected: true, closest: () => own, hasAttribute: () => isChoice };
  return own;
}
let now = 1000;
/** Taps a button `after` milliseconds after the previous tap. */
function tap(on: Button, after: number, { pointerType = 'touch', detail = 1 } = {}): boolean {
  now += after;
  return isSameTap({ target: on, timeStamp: now, pointerType, detail } as unknown as MouseEvent);
}

it('a quick second tap on the same button is ignored, but a later one counts', () => {
  const choice = button(true);
  expect([tap(choice, 1000), tap(choice, 200), tap(choice, 900)]).toEqual([false, true, false]);
  const mouse = { pointerType: 'mouse' };
  expect([tap(choice, 1000, mouse), tap(choice, 200, mouse)]).toEqual([false, true]);
});

it('a quick tap on another button counts, unless that button replaced the first', () => {
  const one = button(true);
  const other = button(true);
  expect([tap(one, 1000), tap(other, 200)]).toEqual([false, false]);
  const next = button();
  expect(tap(next, 1000)).toBe(false);
  next.isConnected = false;
  expect(tap(button(), 200)).toBe(true);
  // Mouse events report double clicks themselves, so fast scripted clicks still count separately.
  const link = button();
  expect(tap(link, 1000, { pointerType: 'mouse' })).toBe(false);
  link.isConnected = false;
  expect(tap(button(), 100, { pointerType: 'mouse' })).toBe(false);
});

it('repeated key presses are never ignored', () => {
  const choice = button(true);
  expect([tap(choice, 1000, { detail: 0 }), tap(choice, 50, { detail: 0 })]).toEqual([false, false]);
});
