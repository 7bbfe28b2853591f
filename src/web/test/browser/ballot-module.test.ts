/** Another app, on its own origin, casts a ballot with `/api/ballot.mjs`. */
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { JSHandle, Page } from '@playwright/test';
import type * as Module from '../../src/ballot-module/public.d.ts';
import { EmptyDemo } from './empty-demo.ts';
import { expect, test } from './fixtures.ts';
import { run } from './program.ts';
import { RegisteredOwners } from './registered-owner.ts';

const AGAINST = [[1]];
const servers: Server[] = [];

/** Serves an empty page, and returns its origin. */
async function startApp(): Promise<string> {
  const server = createServer((_, response) => {
    response.writeHead(200, { 'Content-Type': 'text/html' }).end('<!doctype html><title>App</title>');
  });
  servers.push(server);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

const canRead = (page: Page, url: string, credentials: RequestCredentials = 'omit'): Promise<boolean> =>
  page.evaluate(
    (request) =>
      fetch(request.url, { credentials: request.credentials }).then(
        () => true,
        () => false,
      ),
    { url, credentials },
  );

/** Returns the receipt, or the error's code. */
const tryToCast = (ballot: JSHandle<Module.Ballot>, choices: Module.Choice[]): Promise<Module.Receipt | string> =>
  ballot.evaluate((opened, chosen) => opened.cast(chosen).catch(({ code }: Module.BallotError) => code), choices);

/** Makes the page's requests fail after the service has handled them, or corrupts the receipts in the responses. */
const injectFault = (page: Page, fault: 'lose' | 'corrupt'): Promise<JSHandle<() => void>> =>
  page.evaluateHandle((kind) => {
    const original = window.fetch.bind(window);
    window.fetch = async (...args) => {
      const response = await original(...args);
      if (!/\/(ballots|receipts\/.+)$/.test(response.url)) return response;
      if (kind === 'lose') throw new TypeError('Failed to fetch');

      const { receipt } = (await response.json()) as { receipt: string };
      return new Response(JSON.stringify({ receipt: receipt.replace(/\d{13}/, '1700000000000') }));
    };
    return () => {
      window.fetch = original;
    };
  }, fault);

async function verifyRecord(pollUrl: string, receipt: string): Promise<unknown> {
  const record = await fetch(`${pollUrl}/record`);
  const folder = mkdtempSync(join(tmpdir(), 'yepiao-module-'));
  try {
    writeFileSync(join(folder, 'record.zip'), new Uint8Array(await record.arrayBuffer()));
    writeFileSync(join(folder, 'receipt'), receipt);
    return JSON.parse(run(['verify', join(folder, 'record.zip'), '--receipt', join(folder, 'receipt'), '--json']));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

test.afterAll(() => {
  for (const server of servers) server.close();
});

test.describe('the ballot module', { tag: '@core' }, () => {
  let demo: EmptyDemo;
  let page: Page;
  let pollUrl: string;
  let link: string;
  let neighbourLink: string;

  test.beforeAll(async ({ browser }) => {
    const origin = await startApp();
    demo = await EmptyDemo.start(['--cors-origins', origin]);
    ({ pollUrl, link, neighbourLink } = await demo.openPoll());

    page = await browser.newPage();
    await page.goto(origin);
  });

  test.afterAll(async () => {
    demo?.stop();
    await page?.close();
  });

  test('lets only the listed origin read public data, and never with cookies', async ({ browser }) => {
    const unlisted = await browser.newPage();
    await unlisted.goto(await startApp());

    expect(await canRead(page, `${pollUrl}/turnout`)).toBe(true);
    expect(await canRead(page, `${pollUrl}/turnout`, 'include')).toBe(false);
    expect(await canRead(page, `${demo.api}/v1/communities`)).toBe(false);
    expect(await canRead(unlisted, `${pollUrl}/turnout`)).toBe(false);
  });

  test('casts one ballot that is in the verified tally, despite mistakes and a lost response', async () => {
    const module = await page.evaluateHandle((url) => import(url) as Promise<typeof Module>, `${demo.api}/ballot.mjs`);
    const failToOpen = (text: string): Promise<unknown> =>
      module.evaluate(
        ({ openBallot }, given) =>
          openBallot(given).catch(({ code, receipt }: Module.BallotError) => ({ code, receipt })),
        text,
      );
    expect(await failToOpen(link.replace('#', '#x'))).toEqual({ code: 'bad_link' });

    const ballot = await module.evaluateHandle(({ openBallot }, given) => openBallot(given), link);
    expect(await ballot.evaluate(({ questions }) => questions)).toMatchObject([{ answers: ['同意', '反对', '弃权'] }]);
    expect(await tryToCast(ballot, [[0]])).toBe('not_recognised');

    const withoutPhone = await module.evaluateHandle(({ openBallot }, given) => openBallot(given), neighbourLink);
    expect(await withoutPhone.evaluate(({ methods }) => methods)).not.toContain('sms');
    expect(await ballot.evaluate(({ methods }) => methods)).toContain('sms');

    const forWitness = await withoutPhone.evaluate(({ serial, pairing }) => ({ serial, pairing }));
    expect(await demo.lookUpVoter(forWitness)).toMatchObject({ names: ['王秀兰'] });

    const fieldErrors = await ballot.evaluate((opened) =>
      opened.confirm(1 as unknown as string).catch(({ errors }: Module.BallotError) => errors),
    );
    expect(fieldErrors).toMatchObject([{ pointer: '/typed' }]);

    await ballot.evaluate((opened) => opened.sendCode());
    await ballot.evaluate((opened, code) => opened.confirm(code), await demo.readCode());
    const mistakes: Module.Choice[][] = [[], [[]], [[3]], [[0, 1]], [[1, 1]], [[1, 7]], ['blank']];
    for (const choices of mistakes) expect(await tryToCast(ballot, choices)).toBe('bad_choices');

    for (const [fault, code] of [
      ['lose', 'network'],
      ['corrupt', 'bad_receipt'],
    ] as const) {
      const restore = await injectFault(page, fault);
      expect(await tryToCast(ballot, AGAINST)).toBe(code);
      await restore.evaluate((undo) => undo());
    }

    const { receipt, inLog } = await ballot.evaluate((opened, chosen) => opened.cast(chosen), AGAINST);
    expect(inLog).toBe(true);
    expect(await failToOpen(link)).toEqual({ code: 'voted_already', receipt });

    await demo.skipTo('published');
    expect(await verifyRecord(pollUrl, receipt)).toMatchObject({
      verdict: 'valid',
      log: { ballots: 1 },
      receipt: { fate: 'counts' },
      items: [{ options: [0, 1, 0].map((people) => ({ both: { people } })) }],
    });
  });
});

test('the ballot module votes with the key of a registration', { tag: '@core' }, async ({
  page,
  request,
  startProgram,
}) => {
  const origin = await startApp();
  const program = await startProgram({ options: ['--test-without', 'sms', '--cors-origins', origin] });
  const owners = await RegisteredOwners.prepare(program);
  await owners.openVoting();
  await page.goto(origin);
  const module = await page.evaluateHandle(
    (url) => import(url) as Promise<typeof Module>,
    `${program.url}/api/ballot.mjs`,
  );

  /** Returns the receipt, or the error's code. */
  const vote = (link: string, key: string): Promise<Module.Receipt | string> =>
    module.evaluate(
      ({ openBallot }, given) =>
        openBallot(given.link, { key: given.key })
          .then((ballot) => ballot.cast([[0]]))
          .catch(({ code }: Module.BallotError) => code),
      { link, key },
    );
  const fetchLinks = (key: string): Promise<{ code?: string; items?: { link: string }[] }> =>
    page.evaluate(
      async ({ url, body }) => {
        const response = await fetch(url, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body });
        return (await response.json()) as object;
      },
      { url: `${program.url}/api/v1/public/polls/${owners.stage.poll}/ballot-links`, body: JSON.stringify({ key }) },
    );

  await test.step('a resident needs an approved photo and her own slip', async () => {
    const resident = await owners.register(request, 1, 'photo');
    const slip = owners.voting.slip(1);
    expect(await vote(slip, resident.key)).toBe('check_missing');

    await owners.approve(resident);
    expect(await fetchLinks(resident.key)).toMatchObject({ code: 'second_approval_needed' });
    expect(await vote(slip, resident.secret)).toBe('check_missing');
    expect(await vote(owners.voting.slip(2), resident.key)).toBe('check_missing');
    expect(await vote(slip, resident.key)).toMatchObject({ inLog: true });
  });

  await test.step('an absent owner gets her link after two live approvals', async () => {
    const absent = await owners.register(request, 3, 'no_slip');
    await owners.approveByVideo(absent, owners.reviewer);
    expect(await fetchLinks(absent.key)).toMatchObject({ code: 'second_approval_needed' });

    await owners.approveByVideo(absent, owners.colleague);
    const { items } = await fetchLinks(absent.key);
    expect(await vote(items?.[0]?.link ?? '', absent.key)).toMatchObject({ inLog: true });
  });
});
