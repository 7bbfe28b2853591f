/** Storage of the tab, emptied when it is closed. The pages also work in a browser that forbids storage. */

export function remembered(key: string): string | undefined {
  try {
    return sessionStorage.getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

export function remember(key: string, value: string): void {
  try {
    sessionStorage.setItem(key, value);
  } catch {
    // Full, or forbidden.
  }
}

export function forget(key: string): void {
  try {
    sessionStorage.removeItem(key);
  } catch {
    // Then nothing was remembered either.
  }
}

/** Parses stored JSON. Returns `undefined` if it is missing or damaged. */
export function parseStored<T = unknown>(text: string | undefined): T | undefined {
  try {
    return (JSON.parse(text ?? 'null') as T | null) ?? undefined;
  } catch {
    return undefined;
  }
}

/** Under this key an owner's page hands his hashed line to `/verify`. An address must not carry it. */
export const OWN_LINE_KEY = 'yepiao.line';

/** Under this key `/verify` tells the demo's tour which poll the visitor has verified. */
export const DEMO_VERIFIED_KEY = 'yepiao.demo.verified';

/** The staff console sets this key when it opens the trustee page, which then offers a way back. */
export const TRUSTEE_FROM_DESK_KEY = 'yepiao.trustee-from-desk';
