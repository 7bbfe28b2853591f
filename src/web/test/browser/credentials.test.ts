/** A registrar without a network makes the credentials and prints the slips; an owner votes with one that was printed again. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import jsQR from 'jsqr';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { inspect, sitDown } from './desk.ts';
import { Guest, onDisk, PASSPHRASE } from './guest.ts';
import { Program, run } from './program.ts';
import { launch } from './site.ts';
import { OWNERS, Stage } from './stage.ts';
import { Voting } from './voting.ts';

/** Only printed: an authority's slips need an address with https. */
const HOST = 'vote.example';
const folder = mkdtempSync(join(tmpdir(), 'yepiao-credentials-'));
const at = (name: string): string => join(folder, name);

let browser: Browser;
let program: Program;
let stage: Stage;
let voting: Voting;
let guest: Guest;
let list: string;

async function exportVoters(): Promise<string> {
  writeFileSync(at('voters.json'), JSON.stringify(await stage.chair.ok('POST', `${stage.path}/voters/export`)));
  return at('voters.json');
}

beforeAll(async () => {
  [browser, program] = await Promise.all([launch(), Program.start([], '', `https://${HOST}`)]);
  stage = await Stage.new(program);
  voting = new Voting(stage);
  await stage.toAnnouncement();
  await stage.chair.ok('POST', `${stage.path}/voters`, { body: { made_by: 'authority' } });
  writeFileSync(at('passphrase'), PASSPHRASE, { mode: 0o600 });
  guest = await Guest.come(browser, onDisk('credentials'), folder);
});
afterAll(async () => {
  await browser.close();
  program.stop();
  voting.close();
  rmSync(folder, { recursive: true, force: true });
});

const credentials = (...args: string[]): string => run(['credentials', ...args, '--weborigin', HOST, '--uuid', stage.poll, '--passphrase-file', at('passphrase')]);

async function typeNotice(host = HOST): Promise<void> {
  await guest.page.getByLabel('公告上的网址').fill(host);
  await guest.page.getByLabel('表决编号').fill(stage.poll);
  await guest.press('核对，继续');
}

/** What another reader than ours finds in these codes. */
async function scan(selector: string): Promise<string[]> {
  const pictures = await guest.page.locator(selector).evaluateAll((all) =>
    all.map((code) => {
      const side = 3 * (code as SVGSVGElement).viewBox.baseVal.width;
      const pen = Object.assign(document.createElement('canvas'), { width: side, height: side }).getContext('2d') as CanvasRenderingContext2D;
      pen.scale(3, 3);
      pen.fill(new Path2D(code.lastElementChild?.getAttribute('d') ?? ''));
      return { side, dark: pen.getImageData(0, 0, side, side).data.filter((_, index) => index % 4 === 3) };
    }),
  );
  return pictures.map(({ side, dark }) => jsQR(Uint8ClampedArray.from({ length: 4 * dark.length }, (_, index) => (dark[index >> 2] ? 0 : 255)), side, side)?.data ?? '');
}

it('makes credentials only for the address of the notice, and points only from the saved file', async () => {
  await guest.pick('第一次', at('passphrase'));
  await guest.sees('这不是系统导出的业主名单');
  await guest.inspect('credentials-start');
  await guest.pick('第一次', await exportVoters());
  await typeNotice('other.example');
  await guest.sees('请不要做票单');
  await guest.inspect('credentials-notice');
  await typeNotice();
  await guest.typePassphrase('1234567');
  await guest.sees('口令太短');
  await guest.inspect('credentials-passphrase');
  await guest.typePassphrase();
  list = await guest.save('存下 credentials.age');
  credentials('generate', '--voters', at('voters.json'), '--out', at('made'), '--work-factor', '8');
  await guest.pick('选择刚存的文件', at('made/credentials.age'));
  await guest.sees('这不是刚才存的');
  await guest.pick('选择刚存的文件', list);
  await guest.typePassphrase();
  const points = await guest.save('存下 points.json');
  const { page } = await sitDown(browser, program, stage.chair, `/c/${stage.community}/p/${stage.poll}/opening`);
  await page.getByRole('button', { name: '导出 voters.json' }).waitFor();
  await inspect(page, 'points');
  await page.locator('label', { hasText: 'points.json' }).locator('input').setInputFiles(points);
  await page.getByText('凭证收齐了').first().waitFor();
  expect(await stage.chair.ok('GET', `${stage.path}/voters`)).toMatchObject({ voters: OWNERS.length, waiting: 0 });
});

it('prints the slips that the program takes from the same file, four on a sheet', async () => {
  await guest.press('去印票单');
  await guest.page.getByLabel('小区和表决的名称').fill('湖光示范小区 首次业主大会会议');
  await guest.page.getByLabel('投票截止时间').fill('2027年3月20日 24:00');
  await guest.page.getByLabel('找谁帮忙').fill('王书记 0431-88880000');
  await guest.page.getByLabel('投票箱在哪里').fill('社区服务站、3栋门厅');
  await guest.press('打印 3-2-101 … 3-2-402');
  expect(await guest.countSheets('credentials-slips')).toBe(2);
  credentials('slips', '--private', list, '--out', at('slips.csv'));
  expect(await scan('.link .code')).toEqual(readFileSync(at('slips.csv'), 'utf8').match(/https\S+/g));
  expect((await scan('.stub .code')).map((serial) => serial.replace('-', ''))).toEqual(readFileSync(at('slips.csv'), 'utf8').match(/\w{8}(?=,https)/g));
  await guest.press('返回');
});

it('prints a replaced slip with its new serial, and its owner votes', async () => {
  await stage.chair.ok('POST', `${stage.path}/voters/1/slip`, { body: { because: 'lost' } });
  await guest.unfold('补印一张');
  await guest.pick('放进新的', await exportVoters());
  await guest.sees('有 1 张换了编号');
  await guest.inspect('credentials-print');
  await guest.page.getByRole('button', { name: '打印 3-2-101', exact: true }).click();
  await guest.sees('打印预览');
  await voting.makeKey();
  await voting.useSlips(await scan('.link .code'));
  await voting.opens();
  expect(await voting.vote(1, [[0, 1, 1, 1, 1, 1, 0], [1, 0, 0], [0, 1, 0]])).toContain('yepiao/receipt/v1');
});

it('opens the list of the program, comes to the same points, and has stored nothing', async () => {
  await guest.page.reload();
  await guest.pick('做过了', at('made/credentials.age'));
  await guest.typePassphrase('another one');
  await guest.sees('口令不对');
  await guest.typePassphrase();
  await typeNotice();
  await guest.unfold('还没有拿到');
  expect(readFileSync(await guest.save('存下 points.json'), 'utf8')).toBe(readFileSync(at('made/points.json'), 'utf8'));
  expect(await guest.page.evaluate(() => localStorage.length + sessionStorage.length)).toBe(0);
  await guest.leave();
});
