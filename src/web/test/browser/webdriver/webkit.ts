/**
 * Starts WebKitGTK's MiniBrowser on a virtual display. It makes no requests of its own. Its WebDriver cannot print,
 * so xdotool operates the print dialog.
 */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Capabilities, WebDriver } from 'selenium-webdriver';
import { Executor, HttpClient } from 'selenium-webdriver/http/index.js';
import { waitForServer } from 'selenium-webdriver/http/util.js';
import { findFreePort } from 'selenium-webdriver/net/portprober.js';
import { isolateEnvironment, PATIENCE_MS, type Engine, type Session } from './engine.ts';

/** The toolbar would otherwise keep the window wider than a phone. */
function allowNarrowWindows(home: string): void {
  const settings = join(home, '.config/gtk-3.0');
  mkdirSync(settings, { recursive: true });
  writeFileSync(join(settings, 'gtk.css'), '* { min-width: 0; padding-left: 0; padding-right: 0; }');
}

async function start(folder: string): Promise<Session> {
  allowNarrowWindows(folder);

  const display = spawn('Xvfb', ['-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', '1366x900x24'], {
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const displayNumber = String(await once(display.stdout, 'data')).trim();
  const env = { ...isolateEnvironment(folder), DISPLAY: `:${displayNumber}`, GTK_PRINT_BACKENDS: 'file' };

  const port = await findFreePort('127.0.0.1');
  const url = `http://127.0.0.1:${port}`;
  const server = spawn('WebKitWebDriver', [`--port=${port}`], { env, cwd: folder, stdio: 'ignore' });

  function stopProcesses(): void {
    server.kill();
    display.kill();
  }

  let driver: WebDriver;
  try {
    await waitForServer(url, PATIENCE_MS);
    driver = WebDriver.createSession(new Executor(new HttpClient(url)), new Capabilities());
    await driver.getSession();
  } catch (error) {
    stopProcesses();
    throw error;
  }

  const xdotool = (command: string): Promise<unknown> =>
    promisify(execFile)('xdotool', command.split(' '), { env, timeout: PATIENCE_MS });

  /** Waits for a window with a matching title, and presses keys in it. */
  async function pressKeys(title: string, keys: string): Promise<void> {
    await xdotool(`search --sync --onlyvisible --name ${title} windowfocus --sync`);
    await xdotool(`key ${keys}`);
  }

  async function print(): Promise<Buffer> {
    const path = join(folder, 'output.pdf');
    rmSync(path, { force: true });

    await pressKeys('Automation', 'ctrl+p');
    // Select “Print to File”, which is the only printer in the list.
    await xdotool('search --sync --onlyvisible --name ^Print$ mousemove --window %1 80 86 click 1');
    await pressKeys('^Print$', 'alt+p');
    await driver.wait(() => existsSync(path) && readFileSync(path).includes('%%EOF'), PATIENCE_MS, 'the PDF');
    return readFileSync(path);
  }

  return {
    driver,
    print,
    stop: () => driver.quit().finally(stopProcesses),
  };
}

export const WEBKIT: Engine = { name: 'WebKitGTK', programs: ['WebKitWebDriver', 'Xvfb', 'xdotool'], start };
