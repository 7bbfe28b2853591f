/** What the tests need from a browser that they drive through WebDriver. */
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import type { WebDriver } from 'selenium-webdriver';

/** A running browser. Its methods cover what differs between browsers. */
export interface Session {
  readonly driver: WebDriver;
  /** Prints the page on A4 with the browser's default settings, and returns the PDF. */
  print(): Promise<Buffer>;
  stop(): Promise<void>;
}

export interface Engine {
  readonly name: string;
  /** The programs that must be on the PATH. */
  readonly programs: readonly string[];
  /** Starts the browser, which keeps its profile and downloads in `folder`. */
  start(folder: string): Promise<Session>;
}

/** This limit only ends a test that hangs, so it leaves room for a slow or busy machine. */
export const PATIENCE_MS = 180_000;

export function findProgram(name: string): string | undefined {
  const folders = (process.env['PATH'] ?? '').split(delimiter);
  return folders.map((folder) => join(folder, name)).find((path) => existsSync(path));
}

/** Selenium downloads any program whose path it is not given, so a missing one must be an error. */
export function requireProgram(name: string): string {
  const path = findProgram(name);
  if (!path) throw new Error(`${name} is not installed`);

  return path;
}

/** Keeps a browser away from the user's own settings and desktop session. */
export function isolateEnvironment(folder: string): Record<string, string> {
  return {
    PATH: process.env['PATH'] ?? '',
    HOME: folder,
    TMPDIR: folder,
    LANG: 'C.UTF-8',
    DBUS_SESSION_BUS_ADDRESS: 'disabled:',
    DBUS_SYSTEM_BUS_ADDRESS: 'disabled:',
    GSETTINGS_BACKEND: 'memory',
    NO_AT_BRIDGE: '1',
  };
}
