/** The owner who has entered a code in this tab: the pass that it bought, and who they said they are. */
import { room } from '../../base/figures.ts';
import { forget, remember, remembered } from '../../base/memory.ts';
import { estateId } from '../estate.ts';
import type { Claim } from '../parts/owner.ts';

const KEYS = { pass: `yepiao.pass.${estateId}`, name: `yepiao.owner.${estateId}.name`, room: `yepiao.owner.${estateId}.room` };

/** All three are empty while there is none. */
export function recallOwner(): Record<keyof typeof KEYS, string> {
  return { pass: remembered(KEYS.pass) ?? '', name: remembered(KEYS.name) ?? '', room: remembered(KEYS.room) ?? '' };
}

export function rememberOwner(pass: string, { name, unit }: Claim): void {
  remember(KEYS.pass, pass);
  remember(KEYS.name, name);
  remember(KEYS.room, room(unit).zh);
}

export const forgetOwner = (): void => Object.values(KEYS).forEach(forget);
