/** Tests a poll whose credentials the service generates. `desk-papers.test.ts` covers an independent registrar. */
import { chooseAuthority, confirmWarnings, openTab, sitDown } from './desk.ts';
import { expect, test } from './fixtures.ts';
import { readCodes } from './copier.ts';
import { invite } from './guest.ts';
import { axeViolations, shoot } from './site.ts';
import { OWNERS, Stage } from './stage.ts';
import { appointTellers } from './tellers.ts';

test('the announcement fits one screen, asks nothing about the QR codes, and locks the voters', async ({
  browser,
  program,
}) => {
  const stage = await Stage.new(
    program,
    [],
    [{ type: 'matter', subject: 'property_company', title: '是否续聘物业', text: '续聘一年。' }],
  );
  await stage.publishRoll();
  await stage.waitFor('roll');
  const { page, complaints } = await sitDown(browser, program, stage.chair, `/c/${stage.community}/p/${stage.poll}`);
  await page.setViewportSize({ width: 1366, height: 700 });
  await page.getByRole('button', { name: /发布会议公告$/ }).click();

  const dialog = page.getByRole('dialog');
  await expect(dialog.locator('.paper').first()).toContainText(
    '二维码由本系统制作，管系统的人在技术上能替没投票的业主投票',
  );
  await shoot(page, 'desk-announce');
  for (const part of ['.checks', '.voting-days', '.note.warn', 'summary', '.button.main'])
    await expect(dialog.locator(part).first()).toBeInViewport({ ratio: 1 });

  await chooseAuthority(page);
  await expect(dialog.locator('.paper').first()).toContainText('二维码由独立的制作方制作');
  await dialog.getByLabel(/^请独立的制作方/).uncheck();
  await expect(dialog.locator('.paper').first()).toContainText('二维码由本系统制作，');

  await confirmWarnings(page);
  await dialog.getByRole('button', { name: '发布会议公告', exact: true }).click();
  await dialog.waitFor({ state: 'detached' });
  expect(await stage.chair.ok('GET', `${stage.path}/voters`)).toMatchObject({ made_by: 'service', waiting: 0 });
  expect(complaints).toEqual([]);
});

test('one button copies a trustee’s link, and makes a new one only if the tab has none', async ({
  browser,
  program,
}) => {
  const stage = await Stage.new(program);
  await stage.toAnnouncement();
  const { page, complaints } = await sitDown(
    browser,
    program,
    stage.chair,
    `/c/${stage.community}/p/${stage.poll}/opening`,
  );
  await page.getByRole('button', { name: '指定保管人' }).click();
  for (const [index, name] of ['街道办', '居委会', '业主代表'].entries())
    await page.getByLabel(`保管人 ${index + 1}`, { exact: true }).fill(name);
  await page.getByRole('button', { name: '指定这些人' }).click();

  await expect(page.getByRole('button', { name: '复制链接，发给他' })).toHaveCount(3);
  const first = await invite(page, '居委会');
  expect(await invite(page, '居委会')).toBe(first);
  await shoot(page, 'desk-trustee-links');

  await page.evaluate(() => {
    for (const key of Object.keys(sessionStorage)) if (key.includes('trustee-links')) sessionStorage.removeItem(key);
  });
  await page.reload();
  await expect(page.getByRole('button', { name: '复制新链接（旧的作废）' })).toHaveCount(3);
  expect(await invite(page, '居委会')).not.toBe(first);
  expect(complaints).toEqual([]);
});

test('the service generates the slips, and staff print and replace them', async ({ browser, program }) => {
  const stage = await Stage.new(program);
  await stage.toAnnouncement();
  const clerk = await sitDown(browser, program, stage.chair, `/c/${stage.community}/p/${stage.poll}/opening`);

  await test.step('locks the voter list without asking who generates the credentials, or why', async () => {
    const { page } = clerk;
    await page.getByRole('button', { name: '锁定名册' }).click();
    await expect(page.getByLabel(/^请独立的制作方/)).toBeHidden();
    // This service has no https address.
    await chooseAuthority(page);
    await page
      .getByRole('dialog')
      .getByText(/不是 https 开头/)
      .waitFor();
    expect(await page.getByRole('dialog').getByRole('button', { name: '锁定名册' }).isDisabled()).toBe(true);
    await page.getByLabel(/^请独立的制作方/).uncheck();
    await shoot(page, 'desk-freeze');
    await page.getByRole('dialog').getByRole('button', { name: '锁定名册' }).click();
    await page.getByText(`${OWNERS.length} 位业主可以投票`).waitFor();
    await page.getByText('二维码由本系统制作').waitFor();
  });

  await test.step('shows the slips as they are printed', async () => {
    const { page, complaints, outside, close } = clerk;
    await page.getByRole('button', { name: '打印通知单' }).click();
    await page.getByText('先试印一张').first().waitFor();
    await shoot(page, 'desk-slips');
    expect(await axeViolations(page)).toEqual([]);

    await page.getByRole('button', { name: '先试印一张' }).click();
    await page.locator('article.whole').waitFor();
    expect((await page.pdf({ preferCSSPageSize: true })).toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(1);
    await page.getByRole('button', { name: '关闭' }).click();

    await page.getByLabel('省纸').check();
    await page.getByLabel('印哪些').selectOption('3栋2单元');
    await page.getByRole('button', { name: `打印 ${OWNERS.length} 户的通知单` }).click();
    await page.getByText('请先看一遍').waitFor();
    await page.locator('article.slip').first().waitFor();
    expect(await page.locator('article.slip').count()).toBe(OWNERS.length);

    // Four slips fit on a page without overflowing.
    const heights = await page
      .locator('article.slip')
      .evaluateAll((all) => all.map((own) => Math.round((own.getBoundingClientRect().height / 96) * 25.4)));
    expect(new Set(heights)).toEqual(new Set([74]));
    await shoot(page, 'sheet-slips');
    expect(await axeViolations(page)).toEqual([]);
    const pdf = await page.pdf({ preferCSSPageSize: true });
    expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(2);

    await page.getByRole('button', { name: '关闭' }).click();
    // Every stairwell is printed, so the dialog has closed too.
    await page.getByRole('button', { name: '打印通知单' }).click();
    await expect(page.getByLabel('印哪些')).toContainText('3栋2单元（打印过）');
    expect([complaints, outside]).toEqual([[], []]);
    await close();
  });

  await test.step('lists an owner’s request for a new slip, until it is closed', async () => {
    const body = JSON.stringify({ building: '3', stair: '2', room: '101', wants: 'slip' });
    const asked = await fetch(`${program.url}/api/v1/public/polls/${stage.poll}/voter-requests`, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body,
    });
    expect(asked.status).toBe(204);
    const { page, complaints, close } = await sitDown(browser, program, stage.chair);
    await openTab(page, '各户');
    await page.getByRole('link', { name: '手机上申请的 1' }).click();
    await page.getByRole('button', { name: '3栋2单元101' }).click();
    const request = page.getByRole('dialog');
    expect(await request.innerText()).toMatch(/要补一张通知单[^]*请先向业主核实/);
    expect(await axeViolations(page)).toEqual([]);
    await request.getByRole('button', { name: '不用再办' }).click();
    await request.getByRole('button', { name: '确定结束' }).click();
    await page.getByText('没有符合的户').waitFor();
    expect(complaints).toEqual([]);
    await close();
  });

  await test.step('a request leads to the flat’s page, and the new slip then waits for delivery', async () => {
    await program.ok('POST', `/api/v1/public/polls/${stage.poll}/voter-requests/own`, {
      body: { unit: { building: '3', stair: '2', room: '101' }, way: 'slip' },
    });
    const { page, complaints, close } = await sitDown(
      browser,
      program,
      stage.chair,
      `/c/${stage.community}/p/${stage.poll}/homes?mark=requested`,
    );
    await page.getByRole('button', { name: '3栋2单元101' }).click();
    await page.getByRole('dialog').getByRole('link').click();
    await page.getByRole('button', { name: '补一张通知单' }).click();
    await page.getByLabel('丢了').check();
    await page.getByRole('button', { name: '作废旧的，补新的' }).click();
    await page.getByRole('heading', { name: '通知单 3栋2单元101' }).waitFor();
    await page.getByRole('button', { name: '关闭' }).click();
    await openTab(page, '各户');
    await page.getByRole('row', { name: '3栋2单元101' }).getByRole('button', { name: '记送达' }).waitFor();
    expect(await page.getByRole('link', { name: '手机上申请的' }).count()).toBe(0);
    await shoot(page, 'request-replaced');
    expect(complaints).toEqual([]);
    await close();
  });

  await test.step('lets a teller replace a paper ballot that never arrived', async () => {
    const [teller] = await appointTellers(stage);
    const { page, complaints, close } = await sitDown(browser, program, teller, `/c/${stage.community}/roll/3-2-101`);
    for (const name of ['给一张纸质选票', '选票丢了或没寄到，补发一张', '确定补发'])
      await page.getByRole('button', { name }).click();
    const papers = page.getByRole('listitem').filter({ hasText: /编号 \w{4}-\w{4}/ });
    await papers.nth(1).waitFor();
    expect(await papers.last().innerText()).toContain('已登记发给业主');

    const listed = await papers.last().innerText();
    await page.getByRole('button', { name: '打印这张票' }).click();
    expect(listed).toContain(await page.locator('.serial').innerText());
    await page.getByRole('button', { name: '关闭', exact: true }).click();

    await page.goto(`${program.url}/desk#/c/${stage.community}/p/${stage.poll}/papers`);
    await page.getByRole('button', { name: '打印机测试页' }).click();
    expect(await readCodes(page.locator('.sheet-paper .page'), 'test', 'print')).toEqual([
      expect.stringContaining(stage.page),
    ]);
    expect((await page.pdf({ preferCSSPageSize: true })).toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(1);
    expect(complaints).toEqual([]);
    await close();
  });
});
