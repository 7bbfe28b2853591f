/** The selected homes. They outlast filters, other screens and reloads, because each may be an unsaved tick. */
import { computed, shallowReactive } from 'vue';
import { remember, remembered } from '../../base/memory.ts';
import { session } from '../session.ts';
import type { Home } from './homes.ts';

export type Selection = ReturnType<typeof useSelection>;

export function useSelection(poll: string) {
  const key = `yepiao.desk.homes.${session.me?.id}.${poll}`;
  const byNumber = shallowReactive(new Map<number, Home>());
  /** The numbers that were selected earlier, and whose rows have not been loaded again. */
  const awaited = new Set((remembered(key) ?? '').split(',').filter(Boolean).map(Number));

  function set(homes: readonly Home[], isSelected: boolean): void {
    for (const home of homes) {
      awaited.delete(home.number);
      if (isSelected) byNumber.set(home.number, home);
      else byNumber.delete(home.number);
    }
    remember(key, [...byNumber.keys(), ...awaited].join());
  }

  /** Replaces the selected rows with newer ones. */
  function update(homes: readonly Home[]): void {
    const known = homes.filter(({ number }) => byNumber.has(number) || awaited.has(number));
    set(known, true);
  }

  function clear(): void {
    awaited.clear();
    set([...byNumber.values()], false);
  }

  const homes = computed(() => [...byNumber.values()].sort((one, other) => one.number - other.number));
  return {
    list: (): readonly Home[] => homes.value,
    has: (number: number): boolean => byNumber.has(number),
    isIncomplete: (): boolean => awaited.size > 0,
    set,
    update,
    clear,
  };
}
