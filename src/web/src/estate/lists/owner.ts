/** Stores the pass, name and flat of the owner who has entered an SMS code in this tab. */
import { room } from '../../base/figures.ts';
import { forget, remember, remembered } from '../../base/memory.ts';
import { estateId } from '../estate.ts';
import type { ClaimedIdentity } from '../parts/owner.ts';

const STORAGE_KEYS = { pass: `yepiao.pass.${estateId}`, name: `yepiao.owner.${estateId}.name`, room: `yepiao.owner.${estateId}.room` };

/** Returns empty strings if no owner has entered a code. */
export function loadOwner(): Record<keyof typeof STORAGE_KEYS, string> {
  return { pass: remembered(STORAGE_KEYS.pass) ?? '', name: remembered(STORAGE_KEYS.name) ?? '', room: remembered(STORAGE_KEYS.room) ?? '' };
}

export function saveOwner(pass: string, { name, unit }: ClaimedIdentity): void {
  remember(STORAGE_KEYS.pass, pass);
  remember(STORAGE_KEYS.name, name);
  remember(STORAGE_KEYS.room, room(unit).zh);
}

export const clearOwner = (): void => Object.values(STORAGE_KEYS).forEach(forget);
