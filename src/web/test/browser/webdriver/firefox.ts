/** Starts Firefox ESR without a window. */
import { Driver, Options, ServiceBuilder } from 'selenium-webdriver/firefox.js';
import { isolateEnvironment, requireProgram, type Engine, type Session } from './engine.ts';

/** The service has a numeric address, so turning off DNS stops any background request that the rest leave on. */
const NO_BACKGROUND_NETWORKING = {
  'network.dns.disabled': true,
  'network.trr.mode': 5,
  'network.proxy.type': 0,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'browser.safebrowsing.downloads.enabled': false,
  'browser.region.network.url': '',
  'dom.push.connection.enabled': false,
  'media.gmp-manager.updateEnabled': false,
};

const A4_CM = { width: 21, height: 29.7 };

/** Selenium's published types omit this method's result. */
interface Printer {
  printPage(paper: typeof A4_CM): Promise<string>;
}

async function start(folder: string): Promise<Session> {
  const options = new Options();
  options.setBinary(requireProgram('firefox-esr'));
  options.addArguments('--headless');

  const preferences = {
    ...NO_BACKGROUND_NETWORKING,
    'intl.accept_languages': 'zh-CN',
    'browser.download.folderList': 2,
    'browser.download.dir': folder,
    'browser.download.alwaysOpenPanel': false,
  };
  for (const [name, value] of Object.entries(preferences)) options.setPreference(name, value);

  const service = new ServiceBuilder(requireProgram('geckodriver')).setEnvironment(isolateEnvironment(folder));
  const driver = Driver.createSession(options, service.build());
  await driver.getSession();

  return {
    driver,
    print: async () => Buffer.from(await (driver as unknown as Printer).printPage(A4_CM), 'base64'),
    stop: () => driver.quit(),
  };
}

export const FIREFOX: Engine = { name: 'Firefox ESR', programs: ['firefox-esr', 'geckodriver'], start };
