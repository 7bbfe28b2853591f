/**
 * Saves the receipts for forms that were sent from this browser. They must outlast the tab, because an answer takes
 * days and no SMS code can recover them. `scope` is a poll's id for nominations, and a community's for registrations.
 */
import { readListFromDevice, saveOnDevice } from '../../base/device-memory.ts';
import type { Kept } from './kept.ts';

const MAX_RECEIPTS = 10;

const toKey = (scope: string): string => `yepiao.receipts.${scope}`;

/** Returns the saved receipts, newest first. */
export const listReceipts = (scope: string): Kept[] => readListFromDevice(toKey(scope));

function store(scope: string, receipts: readonly Kept[]): void {
  // If storage is blocked, the owner can still take a screenshot of the receipt.
  saveOnDevice(toKey(scope), JSON.stringify(receipts.slice(0, MAX_RECEIPTS)));
}

export function saveReceipt(scope: string, { number, secret }: Kept): void {
  store(scope, [{ number, secret }, ...listReceipts(scope)]);
}

export function removeReceipt(scope: string, secret: string): void {
  const others = listReceipts(scope).filter((receipt) => receipt.secret !== secret);
  store(scope, others);
}
