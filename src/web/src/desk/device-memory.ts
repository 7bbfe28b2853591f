/** Small conveniences that outlive the tab. The console also works in a browser that forbids storage. */

export function readFromDevice(key: string): string | undefined {
  try {
    return localStorage.getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

/** Stores the value, or removes it if it is `undefined`. */
export function saveOnDevice(key: string, value: string | undefined): void {
  try {
    if (value === undefined) localStorage.removeItem(key);
    else localStorage.setItem(key, value);
  } catch {
    // The user then has to do by hand what this would have saved them.
  }
}
