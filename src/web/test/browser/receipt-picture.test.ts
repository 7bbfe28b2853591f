/** Tests what a voter can verify with only the saved picture of their ballot receipt. */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { shortCode } from '../../src/base/short-code.ts';
import { expect, onTestFinished, test } from './fixtures.ts';
import { programPath } from './program.ts';
import { USUAL_PHONE } from './reader.ts';
import { printReport } from './report.ts';
import { drawCode, readSavedCode, sendThroughChat, type PictureFile } from './saved-picture.ts';
import { open, shoot } from './site.ts';
import { lastFour, Stage } from './stage.ts';
import {
  castIt,
  chooseAll,
  credentialOf,
  isFitForTheOld,
  likeWeChat,
  main,
  openSlip,
  recogniseByDigits,
} from './voter.ts';
import { Voting } from './voting.ts';

const choose = (page: Page, file: PictureFile): Promise<void> =>
  page.locator('input[type=file]').first().setInputFiles(file);
const encode = (note: string): string => Buffer.from(note).toString('base64url');
const run = (...args: string[]) => spawnSync(programPath as string, ['--lang', 'zh', ...args], { encoding: 'utf8' });

test('a voter checks their ballot with only the picture of its receipt', async ({ browser, program }) => {
  let picture: PictureFile;
  let link: string;
  let receipt: string;
  let tracker: string;

  const levels = { key: 'identity_level', value: ['sms', 'witness', 'digits'], basis: 'S', source: '议事规则' };
  const stage = await Stage.new(program, [levels]);
  const voting = new Voting(stage);
  onTestFinished(() => voting.close());
  await stage.toAnnouncement();
  await voting.open();

  async function visit(path: string): Promise<Page> {
    const { page, context } = await open(browser, new URL(path, program.url).href, USUAL_PHONE);
    onTestFinished(() => context.close());
    return page;
  }

  await test.step('the picture contains only the signed receipt, and warns that it can be traced', async () => {
    const voter = await openSlip(browser, voting.slip(1), USUAL_PHONE);
    const { page } = voter;
    onTestFinished(() => voter.context.close());
    await recogniseByDigits(voter, lastFour(1));
    await chooseAll(voter);
    await castIt(voter);

    await main(page).click();
    await page.getByText('能查出是哪一户投的').waitFor();
    await isFitForTheOld(page, 'receipt-picture');
    link = await readSavedCode(page.locator('.receipt img'));
    picture = await sendThroughChat(page.locator('.receipt img'), 1280);

    // The service, which never sees the choices or the seed, has the same bytes.
    tracker = ((await page.locator('main code').textContent()) ?? '').replace(/\s/g, '');
    const id = Buffer.from(tracker, 'base64').toString('base64url');
    ({ receipt } = await program.ok<{ receipt: string }>('GET', `/api/v1/public/polls/${stage.poll}/receipts/${id}`));
    expect(link).toBe(`${program.url}${stage.page}#/check/?note=${encode(receipt)}`);
    expect(receipt).not.toContain(credentialOf(voting.slip(1)));
  });

  await test.step('the picture is checked against the log while voting is open', async () => {
    const page = await visit('/verify');
    const requested: string[] = [];
    page.on('request', (request) => requested.push(request.url().replace(/#.*/, '')));
    await choose(page, picture);
    await page.getByRole('alert').waitFor();
    await shoot(page, 'receipt-before-record');
    await page.getByRole('link', { name: '先查这一票' }).click();
    await page.getByText('您的选票已经计入公开记录').waitFor();

    await page.getByRole('button', { name: '再查一张' }).click();
    await choose(page, picture);
    await page.getByText('您的选票已经计入公开记录').waitFor();
    expect(requested.filter((url) => /note=|\/receipts\//.test(url))).toEqual([]);

    await page.goto(link.replace(encode(receipt), encode(receipt.replace('"time":1', '"time":2'))));
    await page.getByText('没有通过核对').waitFor();

    expect(run('receipt', link).stdout).toContain('并且在公开记录里');
  });

  await test.step('the picture survives chat app compression, even with 30,000 flats and a long host name', async () => {
    const origin = receipt.split('\n')[1] ?? '';
    const large = receipt
      .replaceAll(origin, `toupiao.huguang-yezhu-weiyuanhui.chaoyang.changchun.example.cn/${stage.poll}`)
      .replace(/^\d+$/m, '119999')
      .replace(/"index":\d+/, '"index":119999');
    const counted = {
      poll: stage.poll,
      tracker,
      receipt: large,
      time: 0,
      about: '湖光小区第一次业主大会会议'.repeat(3),
    };
    const phone = await visit(stage.page);
    await phone.evaluate((value) => sessionStorage.setItem('yepiao.receipt', value), JSON.stringify(counted));
    await phone.goto(`${program.url}/v/${stage.poll}`);
    await phone.getByRole('button', { name: '保存回执图片' }).click();

    for (const height of [1280, 960]) {
      const page = await visit('/verify');
      await choose(page, await sendThroughChat(phone.locator('.receipt img'), height));
      await page.getByRole('alert').waitFor();
      expect(new URL(page.url()).hash, `${height} pixels high`).toBe(`#note=${encode(large)}`);
    }
  });

  await test.step('after the count, the picture yields a printed report that identifies the ballot', async () => {
    await voting.end();
    await voting.count();

    const page = await visit('/verify');
    await choose(page, picture);
    await page.getByText('找到了您的票，已计入结果').waitFor();
    const printed = await printReport(page, 'own-ballot');
    expect(printed).toContain(`计入结果（查票码 ${shortCode(tracker)}）`);
    expect(printed).toMatch(/30 天后不再公开下载[^]*重新压缩后它会变/);

    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: '保存这份选举档案' }).click();
    expect((await download).suggestedFilename()).toBe('record.zip');

    const scanned = await visit(`${link}。请核对`);
    await scanned.getByRole('link', { name: '核对全部选票，打印报告' }).click();
    await scanned.getByText('找到了您的票，已计入结果').waitFor();
  });

  await test.step('the CLI accepts the picture’s link for its report', async () => {
    const record = test.info().outputPath('record.zip');
    const report = test.info().outputPath('report.html');
    writeFileSync(record, await program.bytes(`/api/v1/public/polls/${stage.poll}/record`));

    expect(run('verify', record, '--receipt', link, '--report', report).status).toBe(0);
    expect(readFileSync(report, 'utf8')).toContain('这张选票在公开记录第 1 条');
  });

  await test.step('finds the ballot from an old receipt image, without claiming to have verified the receipt', async () => {
    const page = await visit('/verify');
    await choose(page, await drawCode(page, `${program.url}${stage.page}#/check/${encodeURIComponent(tracker)}`));

    await page.getByText('找到了您的票，已计入结果').waitFor();
    expect(await printReport(page, 'old-picture')).toContain('没有核对回执');
  });

  await test.step('explains how to save a file in WeChat, where downloads do not work', async () => {
    const page = await visit('/verify');
    await likeWeChat(page.context());
    const messages: string[] = [];
    page.on('dialog', (dialog) => {
      messages.push(dialog.message());
      void dialog.dismiss();
    });

    await page.goto(`${program.url}${stage.page}#/log`);
    await page.locator('button', { hasText: /保存.*防改码/ }).dispatchEvent('click');
    await expect.poll(() => messages).toEqual([expect.stringContaining('在浏览器打开')]);

    const path = `/api/v1/public/polls/${stage.poll}`;
    const json = { ...(await program.ok<object>('GET', path)), record_access: 'restricted' };
    await page.route(program.url + path, (route) => route.fulfill({ json }));
    await page.goto(`${program.url}${stage.page}?again#/files`);
    await page.getByRole('button', { name: '业主下载选举档案' }).click();
    await page.getByText('微信里存不了文件').waitFor();
    expect(await page.getByLabel('业主姓名').count()).toBe(0);
  });
});
