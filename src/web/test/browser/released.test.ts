/** Checks that what a release left on people's phones and in other apps still works after an upgrade. */
import { readFileSync } from 'node:fs';
import type { Browser, Page } from '@playwright/test';
import type * as BallotModule from '../../src/ballot-module/public.d.ts';
import type { Schema } from '../../src/base/asked.ts';
import type { PetitionDetails } from '../../src/base/petition.ts';
import { enterStair, tap, waitUntilSent } from './doors.ts';
import { expect, test } from './fixtures.ts';
import { enter, writeCover } from './paper-count.ts';
import type { Program } from './program.ts';
import { HALF_OF_THE_LINES, openCount, openPhone, Release, signInAsChair, type SavedPhone } from './released.ts';
import { main, seeTitle } from './voter.ts';

const RELEASES = [
  { commit: 'ca8683cd', hasCountDraft: false },
  { commit: 'd4bfe4e6', hasCountDraft: true },
  { commit: '4c015ce7', hasCountDraft: true },
];

for (const { commit, hasCountDraft } of RELEASES) {
  test.describe(`after an upgrade from ${commit}`, { tag: '@core' }, () => {
    const release = new Release(commit);

    async function restorePhone(browser: Browser, program: Program, name: string): Promise<Page> {
      // The phone's entries are newer than the stored database, and must not lie in the service's future.
      await program.wait(300);

      const saved = JSON.parse(readFileSync(release.path(`phones/${name}.json`), 'utf8')) as SavedPhone;
      return openPhone(browser, program, saved);
    }

    async function verifyPicture(browser: Browser, state: string, name: string): Promise<Page> {
      const { program } = await release.start(state);
      const page = await openPhone(browser, program);
      await page.goto(`${program.url}/verify`);
      await page.locator('input[type=file]').setInputFiles(release.path(`phones/${name}.png`));
      return page;
    }

    test('uploads waiting visits with their photo', async ({ browser }) => {
      const { program, poll, read } = await release.start('open');
      const page = await restorePhone(browser, program, 'visits');
      await page.goto(`${program.url}/doors`);
      await tap(page, /先用旧名单/);
      await enterStair(page, '1栋1单元');
      await page.getByRole('button', { name: '602 已送通知单' }).waitFor();
      await tap(page, '返回');
      await tap(page, '要上传，请再登录一次');
      await signInAsChair(page);
      await waitUntilSent(page);

      const { items } = await read<{ items: Schema<'VoterHome'>[] }>(`polls/${poll}/homes?limit=200`);
      expect(items.filter(({ building, room }) => building === '1' && room.startsWith('6'))).toMatchObject([
        { delivery: 'handed_over', visits: [{ outcome: 'in_person' }] },
        { delivery: 'handed_over', visits: [{ outcome: 'letterbox', has_photo: true }] },
      ]);
    });

    test('uploads a waiting response to a recorded vote', async ({ browser }) => {
      const { program, read } = await release.start('estate');
      const page = await restorePhone(browser, program, 'response');
      await page.goto(`${program.url}/doors`);
      await page.getByRole('heading', { name: '请再登录一次' }).waitFor();
      await signInAsChair(page);
      await waitUntilSent(page);

      const { items } = await read<{ items: { name: string }[] }>(`lists/${release.ids.vote}/lines`);
      expect(items.find(({ name }) => name === '赵文华')).toMatchObject({
        way: 'door',
        status: 'counts',
        answers: [0],
      });
    });

    test('uploads a waiting petition signature', async ({ browser }) => {
      const { program, community } = await release.start('estate');
      const page = await restorePhone(browser, program, 'signature');
      await release.addCookie(page, program, 'initiator');
      await page.goto(`${program.url}/e/${community}#/petitions/${release.ids.petition}/enter`);
      await page.getByText('刚上传了 1 个签名').waitFor();

      const path = `/api/v1/public/communities/${community}/initiator/petitions/${release.ids.petition}`;
      const headers = { 'Yepiao-Secret': release.text('passes/initiator') };
      const { signatures } = await program.ok<PetitionDetails>('GET', path, { headers });
      expect(signatures.find(({ name }) => name === '林秀兰')).toMatchObject({ way: 'door' });
    });

    test('casts the interrupted ballot of an owner who was checked in advance', async ({ browser }) => {
      const { program, poll } = await release.start('team_open', ['--test-without', 'sms']);
      const page = await restorePhone(browser, program, 'ballot');
      await release.addCookie(page, program, 'checked');
      await page.goto(`${program.url}/v/${poll}`);

      await seeTitle(page, /这是您家的选票/);
      await main(page).click();
      await seeTitle(page, /请核对/);
      await page.locator('main code').waitFor();
      expect(await page.innerText('main')).toContain('丁文华');

      await main(page).click();
      await seeTitle(page, /已投票/);
    });

    if (hasCountDraft) {
      test('finishes a paper count that was half typed', async ({ browser }) => {
        const restored = await release.start('counting');
        const page = await restorePhone(browser, restored.program, 'count');
        await openCount(page, restored);
        await page.getByRole('heading', { name: '第 1 捆 第 10 张' }).waitFor();

        await enter(page, HALF_OF_THE_LINES);
        await writeCover(page);
        await page.getByRole('button', { name: '交上我的计票' }).click();
        await page.getByText('两个人都确认了合计').waitFor();
      });
    }

    test('verifies the picture of a ballot receipt', async ({ browser }) => {
      const page = await verifyPicture(browser, 'published', 'ballot-receipt');
      await page.getByText('找到了您的票，已计入结果').waitFor();
    });

    test('verifies the picture of a survey receipt', async ({ browser }) => {
      const page = await verifyPicture(browser, 'estate', 'survey-receipt');
      expect(await page.locator('.verdict.passed .own').innerText()).toContain('回执：第 1 条');
    });

    test('accepts a ballot from an app that has a copy of the released module', async () => {
      const { program } = await release.start('open');
      const source = `data:text/javascript;base64,${Buffer.from(release.bytes('ballot.mjs')).toString('base64')}`;
      const { openBallot } = (await import(source)) as typeof BallotModule;

      const ballot = await openBallot(release.slip('slip', program));
      await ballot.sendCode();
      await ballot.confirm(await program.code('19900000020'));
      expect(await ballot.cast(ballot.questions.map(() => [0]))).toMatchObject({ inLog: true });
    });
  });
}
