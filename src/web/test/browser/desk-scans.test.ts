/** Scans envelopes as a barcode reader and a careless teller would. */
import type { Page } from '@playwright/test';
import { inspect, sitDown } from './desk.ts';
import { expectVerdict, prepareBoxes, type Envelope } from './envelope-desk.ts';
import { expect, SPRING, test } from './fixtures.ts';

test.use({ serveOptions: SPRING });

const RECORDED = '✓ 已收回';
const REFUSED = '✗ 没有登记';

/** Sends a reader's keys with a reader's timestamps, however busy the machine is. */
async function scan(page: Page, text: string, suffix: readonly ('Enter' | 'Tab')[] = ['Enter']): Promise<void> {
  const session = await page.context().newCDPSession(page);
  // The teller needs a moment to pick up the reader.
  await page.waitForTimeout(400);
  let timestamp = Date.now() / 1000;

  for (const key of [...text, ...suffix]) {
    const special = { Enter: { text: '\r', windowsVirtualKeyCode: 13 }, Tab: { text: '', windowsVirtualKeyCode: 9 } };
    const details = key === 'Enter' || key === 'Tab' ? special[key] : { text: key };
    for (const type of ['keyDown', 'keyUp'] as const) {
      timestamp += 0.001;
      await session.send('Input.dispatchKeyEvent', { type, key, timestamp, ...details });
    }
  }
  await session.detach();
}

const choose = (page: Page, condition: string): Promise<unknown> =>
  page.getByLabel('下一个信封').selectOption(condition);

test('a scan is recorded after a click elsewhere', async ({ browser, program }) => {
  const { scanner, screen, take } = await prepareBoxes(program, { 北门: 9 });
  const { page } = await sitDown(browser, program, scanner, screen);

  // Before Chrome 135, an open drop-down list keeps the reader's keys from the page.
  await expect(page.getByRole('listbox')).toHaveCount(2);
  await expect(page.getByRole('main').getByRole('combobox')).toHaveCount(0);

  const camera = page.getByRole('button', { name: '用摄像头连续扫' });
  for (const move of [
    () => page.getByLabel(/^扫信封/).click(),
    () => page.getByRole('listbox', { name: '下一个信封' }).getByRole('option').first().click(),
    () => page.locator('.verdict').click(),
    () => camera.focus(),
    () => page.getByLabel('下一个信封').focus(),
  ]) {
    const envelope = take();
    await move();
    await scan(page, envelope.serial);
    await expectVerdict(page, RECORDED, envelope);
  }
  await expect(camera).toBeVisible();

  await page.keyboard.type('K');
  await expect(page.locator('.verdict')).toHaveText(/^上一个：已收回/);
  await expect(page.locator('.code-echo')).toHaveText('K');
  await inspect(page, 'scan-typing');
});

test('a reader may end with Tab', async ({ browser, program }) => {
  const { scanner, screen, take } = await prepareBoxes(program, { 北门: 9 });
  const { page } = await sitDown(browser, program, scanner, screen);
  await page.locator('input:focus').waitFor();

  for (const envelope of [take(), take(), take()]) {
    await scan(page, envelope.serial, ['Tab']);
    await expectVerdict(page, RECORDED, envelope);
  }

  await scan(page, take().serial.slice(1), ['Tab']);
  await expect(page.locator('.verdict')).toContainText(REFUSED);
});

test('typed names stay in their field, and a scan does not join them', async ({ browser, program }) => {
  const { scanner, screen, take } = await prepareBoxes(program, { 北门: 1 });
  const { page } = await sitDown(browser, program, scanner, screen);
  const envelope = take();
  await page.locator('input:focus').waitFor();
  await scan(page, envelope.serial);

  const witnesses = page.getByLabel(/^见证人/);
  await witnesses.click();
  const names = `Zhao Shuji\n${take().serial}\n`;
  const refreshed = page.waitForResponse(/papers\/boxes$/);
  await page.keyboard.type(names, { delay: 600 });
  await refreshed;
  await expect(witnesses).toHaveValue(names);

  await scan(page, envelope.serial, ['Enter', 'Enter']);
  await expectVerdict(page, '✗ 登记过了', envelope);
  await expect(witnesses).toHaveValue(names);

  await scan(page, 'NOT-A-SERIAL-AT-ALL');
  await expect(page.locator('.verdict')).toContainText('没有读清');
  await expect(witnesses).toHaveValue(names);
});

test('a refused scan does not use up the condition', async ({ browser, program }) => {
  const { scanner, screen, take, list } = await prepareBoxes(program, { 北门: 9 });
  const { page } = await sitDown(browser, program, scanner, screen);
  const unsigned = take();
  await choose(page, 'unsigned');

  // The first is mistyped, and the second belongs to no ballot.
  for (const serial of [unsigned.serial.slice(0, -1), '0000-0000']) {
    await scan(page, serial);
    await expect(page.locator('.verdict.bad')).toContainText(serial);
    await expect(page.getByLabel('下一个信封')).toHaveValue('unsigned');
  }

  await scan(page, unsigned.serial);
  await expectVerdict(page, '✗ 作废', unsigned);
  expect(await list('void')).toEqual([unsigned.serial]);
  await expect(page.getByLabel('下一个信封')).toHaveValue('sound');
});

test('a second scan leads to a dispute', async ({ browser, program }) => {
  const { giver, scanner, screen, take } = await prepareBoxes(program, { 北门: 1 });
  const envelope = take();
  const colleague = (await sitDown(browser, program, giver, screen)).page;
  await colleague.locator('input:focus').waitFor();
  await scan(colleague, envelope.serial);
  await expect(colleague.locator('.verdict.bad')).toContainText(envelope.flat);

  const { page } = await sitDown(browser, program, scanner, screen);
  await page.locator('input:focus').waitFor();
  await scan(page, envelope.serial);
  await expectVerdict(page, RECORDED, envelope);
  await scan(page, envelope.serial);
  await page.getByRole('button', { name: '这个信封其实有问题' }).click();
  await inspect(page, 'scan-again');
  await page.getByRole('button', { name: '记下问题：没有签名' }).click();
  await page.getByText('等另一位登录来确认').waitFor();
  await expect(page.getByRole('button', { name: '登记开箱' })).toBeHidden();

  await colleague.reload();
  await colleague.getByText('登记以后发现有问题的信封').waitFor();
  await inspect(colleague, 'scan-dispute');
  await colleague.getByRole('button', { name: '确实如此，列为有争议' }).click();
  await colleague.getByText('已列为有争议（第 1 号异议）').waitFor();
  await colleague.getByRole('button', { name: '登记开箱' }).waitFor();
});

test('the desk asks where an envelope beyond a box’s number came from', async ({ browser, program }) => {
  const { giver, scanner, screen, take, list } = await prepareBoxes(program, { 北门: 1, 南门: 2 });
  const { page } = await sitDown(browser, program, scanner, screen);
  const question = page.getByRole('group', { name: '是从哪个票箱取出的？' });
  const [first, extra, southern] = [take(), take(), take()];

  async function scanBeyondNumber(envelope: Envelope): Promise<void> {
    await page.getByRole('group', { name: '北门' }).getByText('都扫完了').waitFor();
    await scan(page, envelope.serial);
    await expect(question).toContainText(envelope.flat);
    await expectVerdict(page, REFUSED, envelope);
  }

  await page.locator('input:focus').waitFor();
  await scan(page, first.serial);
  await scanBeyondNumber(extra);
  expect(await list('valid')).toEqual([first.serial]);
  await inspect(page, 'scan-surplus');
  await question.getByRole('button', { name: '北门，先前数少了' }).click();
  await page.getByText('等另一位计票人确认').waitFor();
  await page.getByText('扫过但还没有登记上的票').waitFor();

  const colleague = (await sitDown(browser, program, giver, screen)).page;
  await colleague.getByRole('button', { name: '我是另一位，确认无误' }).click();
  await colleague.getByText('已扫 1 个，还差 1 个').waitFor();
  await page.reload();
  await page.locator('input:focus').waitFor();
  await scan(page, extra.serial);

  await scanBeyondNumber(southern);
  await question.getByRole('button', { name: '南门' }).click();
  await expectVerdict(page, RECORDED, southern);
  await page.getByRole('group', { name: '南门' }).getByText('已扫 1 个，还差 1 个').waitFor();
});
