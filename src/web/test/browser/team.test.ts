/** A team of three is named, makes its keys by scanning, and decrypts without one of its members. */
import type { Page } from '@playwright/test';
import type { Schema } from '../../src/base/asked.ts';
import { inspect, open, sitDown, type Clerk } from './desk.ts';
import { expect, onTestFinished, test } from './fixtures.ts';
import { Person } from './program.ts';
import { idNumber, Stage } from './stage.ts';
import {
  choosePassphrase,
  decrypt,
  joinTeam,
  makeOwnKey,
  nameTeam,
  openTask,
  readInvitation,
  scanEachOther,
  scanScreen,
  type KeyHolder,
} from './team.ts';
import { Voting } from './voting.ts';

test('a team of three makes its keys, and two of them decrypt the tally', async ({ browser, program }) => {
  const folder = test.info().outputPath();
  const clerks: Clerk[] = [];
  let liu: KeyHolder;
  let chen: KeyHolder;

  const stage = await Stage.new(program);
  const voting = new Voting(stage);
  onTestFinished(() => voting.close());

  async function signIn(login: string, screen = '/'): Promise<Page> {
    const clerk = await sitDown(browser, program, new Person(program, login), screen);
    clerks.push(clerk);
    await clerk.page.getByRole('button', { name: /^账号：/ }).waitFor();
    return clerk.page;
  }

  await test.step('proposes outside trustees for more than 100 voters', async () => {
    const large = await Stage.new(program);
    large.moreFlats = Array.from(
      { length: 93 },
      (_, at) => `5,1,${101 + at},70.00,陈秀兰,${idNumber(100 + at)},\n`,
    ).join('');
    await large.importRoll();

    const page = await signIn(large.chair.login, `/c/${large.community}/p/${large.poll}/team`);
    await page.getByText('钥匙另请别人保管').waitFor();
    await page.getByRole('button', { name: '由这三人保管钥匙' }).click();
    await page.getByText('也能解开单张选票').waitFor();
    await inspect(page, 'team-form');

    await page.getByRole('button', { name: '另请人保管钥匙' }).click();
    await page.getByRole('radio', { name: '街道/居委会' }).first().check();
    const names = {
      '第 1 位同事的姓名': '刘敏',
      '第 2 位同事的姓名': '陈志远',
      '保管人 1': '孙律师',
      '保管人 2': '孙律师',
    };
    for (const [label, name] of Object.entries(names)) await page.getByLabel(label, { exact: true }).fill(name);
    await page.getByRole('button', { name: '就定这三个人' }).click();
    await page.getByRole('alert').first().waitFor();
    await inspect(page, 'team-trustees');

    // The first attempt created the invitations, which the refusal of the trustees must not lose.
    await page.getByLabel('保管人 2', { exact: true }).fill('赵书记');
    await page.getByRole('button', { name: '就定这三个人' }).click();
    expect(await readInvitation(page, '刘敏')).toContain('/invite');
    const { trustees } = await large.chair.ok<Schema<'TrusteeTable'>>('GET', `${large.path}/trustees`);
    expect(trustees.map(({ name }) => name)).toEqual(['孙律师', '赵书记']);
    await page.close();
  });

  await test.step('lets colleagues join with one invitation each, even in the chair’s browser', async () => {
    const chair = await signIn(stage.chair.login);
    const [link = ''] = await nameTeam(chair, ['刘敏', '陈志远']);
    const phone = await open(browser, program, link.slice(program.url.length));
    await joinTeam(phone.page, 'liu');
    await phone.close();

    await openTask(chair, 'team');
    await chair.getByRole('button', { name: '出示新的邀请' }).click();
    const renewed = await readInvitation(chair, '陈志远');
    await inspect(chair, 'team-invited');
    await chair.goto(renewed);
    await joinTeam(chair, 'chen');
    await chair.close();

    const { members } = await stage.chair.ok<Schema<'Team'>>('GET', `${stage.path}/team`);
    expect(members.map(({ state }) => state)).toEqual(['joined', 'joined', 'joined']);
  });

  await test.step('suggests a computer when memory runs out or the tab is killed', async () => {
    await stage.toAnnouncement();
    const page = await signIn('liu');
    await openTask(page, 'team/key');
    await choosePassphrase(page);
    const storageAtFailure = await page.evaluateHandle(() => {
      const storage: Record<string, string> = {};
      window.Int32Array = new Proxy(Int32Array, {
        construct(target, args: [number]) {
          if (typeof args[0] !== 'number' || args[0] < 2 ** 25) return new target(...args);
          Object.assign(storage, sessionStorage);
          throw new RangeError('Array buffer allocation failed');
        },
      });
      return storage;
    });

    await page.getByRole('button', { name: '做我的钥匙' }).click();
    expect(await page.getByRole('alert').innerText()).toMatch(/内存不够.*请换一台电脑/);
    await inspect(page, 'team-memory');

    // A killed tab comes back with the storage that it had at that moment.
    await storageAtFailure.evaluate((storage) => void Object.assign(sessionStorage, storage));
    await page.reload();
    expect(await page.getByRole('alert').innerText()).toMatch(/页面中断了.*请换一台电脑/);
    await page.close();
  });

  await test.step('generates the key by scanning QR codes, and refuses a code from the wrong person', async () => {
    const { members } = await stage.chair.ok<Schema<'Team'>>('GET', `${stage.path}/team`);
    const chair = await makeOwnKey({ page: await signIn(stage.chair.login), name: members[0]?.name ?? '' }, folder);
    liu = await makeOwnKey({ page: await signIn('liu'), name: '刘敏' }, folder);
    chen = await makeOwnKey({ page: await signIn('chen'), name: '陈志远' }, folder);

    await scanScreen(chair.page, chair.page, '扫刘敏的屏幕');
    await chair.page.getByText('这是您自己的二维码').waitFor();
    await scanScreen(chair.page, chen.page, '扫刘敏的屏幕');
    await chair.page.getByText('是不是扫错了人').waitFor();
    expect(await chair.page.locator('.ticked').count()).toBe(0);
    await inspect(chair.page, 'team-scan');

    await scanEachOther([chair, liu, chen]);
    for (const { page } of [chair, liu, chen]) await page.close();
  });

  await test.step('decrypts the tally once two members have scanned each other’s QR codes', async () => {
    await voting.makeSlips();
    await voting.opens();
    await voting.end();

    await decrypt([
      { ...liu, page: await signIn('liu') },
      { ...chen, page: await signIn('chen') },
    ]);

    await stage.comesTo('counted');
    expect(clerks.flatMap(({ complaints, outside }) => [...complaints, ...outside])).toEqual([]);
  });
});
