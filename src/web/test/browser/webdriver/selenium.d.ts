/** The parts of Selenium that its published types omit. */
declare module 'selenium-webdriver/http/index.js' {
  export { Executor, HttpClient } from 'selenium-webdriver/http.js';
}

declare module 'selenium-webdriver/http/util.js' {
  export function waitForServer(url: string, timeoutMs: number): Promise<unknown>;
}

declare module 'selenium-webdriver/net/portprober.js' {
  export function findFreePort(host: string): Promise<number>;
}
