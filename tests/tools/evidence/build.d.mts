/** The description of a list, before anything is hashed. `lists.mjs` shows its members. */
export type World = Record<string, unknown>;
export type Change = (world: World) => void;

export interface Built {
  readonly files: Readonly<Record<string, string>>;
  receipt(number: number): string;
  checkpoint(size: number): string;
}

export function build(...changes: Change[]): Built;
export function pack(built: Built): Uint8Array;
