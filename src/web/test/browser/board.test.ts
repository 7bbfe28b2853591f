/** Tests the community's notice board. Posting the final shares of a repair is covered by `desk-roof.test.ts`. */
import type { Page } from '@playwright/test';
import { readKeptNote } from '../../src/audit/evidence/kept.ts';
import { inspect, sitDown } from './desk.ts';
import { Estate } from './estate.ts';
import { expect, SPRING, test } from './fixtures.ts';
import { Reader, text, USUAL_PHONE } from './reader.ts';
import { readSavedCode } from './saved-picture.ts';
import { shoot } from './site.ts';
import { pressButton, SCAN } from './story.ts';

/** Opens a printout, checks that it fits on one A4 page, and returns its text. */
async function readOnePage(page: Page, button: string): Promise<string> {
  await pressButton(page, button);
  await page.locator('.sheet-paper h1').waitFor();
  await shoot(page, `board-${button}`);
  const pdf = await page.pdf({ preferCSSPageSize: true });
  expect(pdf.toString('latin1').match(/\/Type\s*\/Page\b/g)).toHaveLength(1);
  const words = await page.locator('.sheet-paper').evaluate((sheet) => sheet.shadowRoot?.textContent ?? '');
  await pressButton(page, '关闭');
  return words;
}

async function post(page: Page): Promise<void> {
  await pressButton(page, '看一遍再发布');
  await page.getByRole('dialog').getByRole('button', { name: '发布', exact: true }).click();
}

test.use({ serveOptions: SPRING });

test('owners see published accounts, and a file with personal data can be replaced', async ({ browser, program }) => {
  const estate = await Estate.create(program);
  const clerk = await sitDown(browser, program, estate.chair, `/c/${estate.community}/board`);
  const { page } = clerk;
  const poster = await readOnePage(page, '打印楼道二维码');
  expect(poster).toContain(program.url + estate.page);
  const fingerprint = /小区印记 ((?:\w{4} ){4}\w{4})/.exec(poster)?.[1] ?? 'none on the poster';

  await page.getByRole('link', { name: '发公告' }).click();
  await page.getByLabel('类别').selectOption('accounts');
  const typed = {
    标题: '第四季度公共收益',
    开始日期: '2025-10-01',
    截止日期: '2025-12-31',
    期初余额: '1.2万',
    本期收入: '8,500',
    本期支出: '4300',
  };
  for (const [label, value] of Object.entries(typed)) await page.getByLabel(label).fill(value);
  await page.getByLabel('本期支出').fill('5万');
  await page.getByText('期末余额是负数').waitFor();
  await page.getByLabel('本期支出').fill('4300');
  expect(await page.getByLabel('期末余额').innerText()).toBe('16,200.00 元');

  // Validation errors appear before the preview.
  await pressButton(page, '看一遍再发布');
  await page.getByText('请附上收支明细').waitFor();
  expect(await page.getByRole('dialog').count()).toBe(0);
  await inspect(page, 'board-form');

  await page.locator('input[type=file]').setInputFiles({ ...SCAN, name: '带电话的明细.pdf' });
  await page.getByLabel('附件名称 1').waitFor();
  await pressButton(page, '看一遍再发布');
  expect(await page.getByRole('dialog').locator('.issuer').innerText()).toBe('湖光示范小区业主委员会');
  await pressButton(page, '回去修改');

  await post(page);
  expect(await readOnePage(page, '打印公告')).toMatch(/期末余额：16,200\.00 元[^]*湖光示范小区业主委员会/);
  await inspect(page, 'board-entry');
  const mistaken = `#/board/${page.url().split('/').pop() ?? ''}`;

  await pressButton(page, '撤下');
  await page.getByLabel('撤下正文和附件').check();
  await page.getByLabel('含有个人信息').check();
  await pressButton(page, '确定撤下');
  await page.getByText('撤下了原文').waitFor();

  await pressButton(page, '恢复');
  await page.getByRole('dialog').getByText('附件：带电话的明细').waitFor();
  await shoot(page, 'board-put-back');
  await pressButton(page, '确定恢复');
  await page.getByText('恢复了撤下的内容').waitFor();

  await pressButton(page, '撤下');
  await page.getByLabel('只撤下附件').check();
  await page.getByLabel('含有个人信息').check();
  await pressButton(page, '确定撤下');
  await page.getByText('撤下了附件，理由：含有个人信息').waitFor();

  await page.getByRole('link', { name: '发更正' }).click();
  await page
    .locator('input[type=file]')
    .setInputFiles({ ...SCAN, name: '收支明细.pdf', buffer: Buffer.concat([SCAN.buffer, Buffer.from('\n')]) });
  await page.getByLabel('附件名称 1').waitFor();
  await post(page);
  await page.getByRole('button', { name: '打印公告' }).waitFor();
  await page
    .getByText(/本公告更正第 \d+ 号公告/)
    .first()
    .waitFor();
  const corrected = page.url().split('/').pop() ?? '';

  await page.goto(`${program.url}/desk#/c/${estate.community}/board`);
  await page.getByText('已有更正').waitFor();
  await expect(page.getByText('更正版')).toHaveCount(1);
  await inspect(page, 'board');
  await page.getByRole('link', { name: '发公告' }).click();
  await page.getByLabel('类别').selectOption('accounts');
  expect([await page.getByLabel('开始日期').inputValue(), await page.getByLabel('期初余额').inputValue()]).toEqual([
    '2026-01-01',
    '16200',
  ]);

  // The notice of a cancellation is drafted although another notice is half written.
  await page.getByLabel('标题').fill('第一季度公共收益');
  const polls = `/api/v1/communities/${estate.community}/polls`;
  const items = [{ type: 'matter', subject: 'other_major', title: '是否更换门禁', text: '费用从公共收益支出。' }];
  const { id: poll } = await estate.chair.ok<{ id: string }>('POST', polls, {
    body: { title: '更换门禁', text: '请业主决定。', items },
  });
  await estate.chair.change('POST', `${polls}/${poll}/cancel`, { reason: '报价有误' });
  await page.goto(`${program.url}/desk#/c/${estate.community}/board`);
  await page.getByText('已有更正').waitFor();
  await page.goto(`${program.url}/desk#/c/${estate.community}/board/new?cancelled=${poll}`);
  await expect
    .poll(() => page.getByLabel('正文').inputValue())
    .toMatch(/《更换门禁》已经取消[^]*报价有误[^]*其他表决不受影响/);
  await page.getByLabel('标题').fill('门禁不换了');
  await page.getByLabel('正文').fill('报价有误，以后再说。');
  await page.locator('form .button.main').click();
  await page.getByRole('dialog').getByText('《更换门禁》已经取消。').waitFor();
  expect(clerk.complaints).toEqual([]);
  await clerk.close();

  await new Reader(browser, program.url).visit('/', USUAL_PHONE, async (phone) => {
    await phone.getByRole('link', { name: /湖光示范小区/ }).click();
    await expect.poll(() => text(phone)).toMatch(/全小区共 2 栋楼、30 位业主[^]*期末余额\s*16,200\.00 元/);
    await phone.getByRole('link', { name: '看明细' }).click();
    const file = await phone.getByRole('link', { name: /^收支明细/ }).getAttribute('href');
    expect((await program.ask('GET', file ?? '')).status).toBe(200);
    expect(await text(phone)).not.toContain('对不上');
    await phone.getByRole('link', { name: /看原来的公告/ }).click();
    await phone.getByText('撤下了附件').waitFor();
    expect(await text(phone)).not.toContain('带电话');
  });
  await new Reader(browser, program.url + estate.page).sound(['#/', '#/board', mistaken], 'estate');

  // A rewritten board is detected both by a printed notice's QR code and by the checkpoint saved on the phone.
  const owner = new Reader(browser, program.url + estate.page);
  const board = `/api/v1/public/communities/${estate.community}/board`;
  const sheet = new TextDecoder().decode(await program.bytes(`${board}/${corrected}/print`));
  await owner.visit(/#\/board\/[^"]+\?note=[\w-]+/.exec(sheet)?.[0] ?? '', USUAL_PHONE, async (phone) => {
    await phone.getByText('和纸上的二维码对得上').waitFor();
    await shoot(phone, 'board-notice-matches');
    const scanned = phone.url();
    await phone.getByRole('link', { name: '返回' }).click();
    await phone.locator('summary', { hasText: '小区印记' }).click();
    await phone.getByText(fingerprint).waitFor();
    await shoot(phone, 'board-fingerprint');

    await estate.chair.ok('POST', `/api/v1/communities/${estate.community}/board`, {
      body: { kind: 'notice', title: '停水', text: '明天停水。' },
    });
    await phone.reload();
    await phone.locator('summary', { hasText: '小区印记' }).waitFor();
    expect(await text(phone)).not.toContain('对不上');

    const log = JSON.stringify((await program.ask('GET', `${board}/log`)).body);
    const rewritten = log.replace('\\"kind\\":\\"accounts\\"', '\\"kind\\":\\"notice\\"');
    expect(rewritten).not.toBe(log);
    owner.spoil = (asked) =>
      asked === `${board}/log` ? { status: 200, body: rewritten, type: 'application/json' } : undefined;
    await estate.chair.ok('POST', `/api/v1/communities/${estate.community}/board`, {
      body: { kind: 'notice', title: '停电', text: '后天停电。' },
    });
    await phone.goto(`${program.url}${estate.page}#/`);
    await phone.getByText('公告栏和您上次看到的对不上').waitFor();
    await phone.getByRole('button', { name: '保存上次的防改码' }).click();
    const saved = await readSavedCode(phone.getByRole('img', { name: '公告栏防改码' }));
    expect(readKeptNote(saved)?.kind).toBe('checkpoint');
    await shoot(phone, 'board-rewritten');
    await phone.goto(scanned);
    await phone.getByText('和纸上的二维码对不上').waitFor();
    await shoot(phone, 'board-notice-differs');
  });

  // After a restore, the home screen shows the period whose data may be lost.
  const restored = new Reader(browser, program.url + estate.page);
  const path = `/api/v1/public/communities/${estate.community}`;
  const lost = [{ from: '2026-02-27T19:30:00Z', until: '2026-02-28T06:00:00Z', recent: true }];
  const body = JSON.stringify(Object.assign({ lost_periods: lost }, (await program.ask('GET', path)).body));
  restored.spoil = (asked) => (asked === path ? { status: 200, body, type: 'application/json' } : undefined);
  await restored.visit('#/', USUAL_PHONE, (phone) =>
    phone.getByText(/03:30 到 .*14:00 办的事可能没有保存下来/).waitFor(),
  );
});
