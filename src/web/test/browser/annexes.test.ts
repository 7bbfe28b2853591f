/** Tests attachments, from the chair's upload to an owner's phone. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import type { Annex } from '../../src/base/annex.ts';
import { inspect, sitDown } from './desk.ts';
import { expect, onTestFinished, test } from './fixtures.ts';
import { axeViolations, open, shoot } from './site.ts';
import { HELPER, OWNERS, Stage } from './stage.ts';
import { isFitForTheOld, likeWeChat, main, openSlip, readCode, seeTitle, type Voter } from './voter.ts';
import { PHOTO, Voting } from './voting.ts';

const PDF = Buffer.from('%PDF-1.4\n1 0 obj\n<< /Type /Catalog >>\nendobj\ntrailer\n<< /Root 1 0 R >>\n%%EOF\n');
const SHA256 = createHash('sha256').update(PDF).digest('hex');
const pdf = (name: string, buffer: Buffer = PDF) => ({ name, mimeType: 'application/pdf', buffer });

const readChosenAnswer = (page: Page): Promise<string> => page.locator('button.answer[aria-checked=true]').innerText();

test('attachments go from the chair’s upload to an owner’s phone', async ({ browser, program }) => {
  const items = ['是否续聘绿园物业', '是否调整物业费'].map((title) => ({
    type: 'matter',
    subject: 'property_company',
    title,
  }));
  const stage = await Stage.new(program, [], items);
  await stage.says(HELPER);
  const voting = new Voting(stage);
  onTestFinished(() => voting.close());

  const attachmentUrl = (): string => `${program.url}/api/v1/public/polls/${stage.poll}/annexes/${SHA256}`;

  await test.step('the chair attaches a contract and a photo, and is told what to do about the other files', async () => {
    const { page, complaints, close } = await sitDown(
      browser,
      program,
      stage.chair,
      `/c/${stage.community}/p/${stage.poll}/items/edit`,
    );

    const question = page.locator('fieldset.question').first();
    const spreadsheet = readFileSync(new URL('../../../../tests/data/rolls/villas-1.xlsx', import.meta.url));
    await question
      .locator('input[type=file]')
      .setInputFiles([
        pdf('改了名的报价.pdf', spreadsheet),
        pdf('物业服务合同.docx (1).PDF'),
        pdf('又一份.pdf'),
        pdf('扫描件.pdf', Buffer.concat([PDF, Buffer.alloc(11 << 20)])),
        { name: 'IMG_2031.png', mimeType: 'image/png', buffer: Buffer.from(PHOTO, 'base64') },
      ]);
    await question.getByLabel('附件名称 2').fill('屋顶照片');

    expect(await question.getByLabel('附件名称 1').inputValue()).toBe('物业服务合同');
    expect(await question.getByRole('alert').allInnerTexts()).toEqual([
      expect.stringMatching(/改了名的报价\.pdf.*输出为 PDF/),
      expect.stringMatching(/又一份\.pdf.*已经添加过/),
      expect.stringMatching(/扫描件\.pdf.*11\.0 MB.*分成几份/),
    ]);
    await question.getByText('PDF 的正文和批注都会公开').waitFor();
    await inspect(page, 'annexes');

    const saving = page.waitForEvent('download');
    await question.getByRole('button', { name: '下载查看' }).first().click();
    const saved = await saving;
    expect([saved.suggestedFilename(), readFileSync(await saved.path())]).toEqual(['物业服务合同.pdf', PDF]);

    await page.getByRole('button', { name: '保存' }).click();
    await page.getByText('请把每份附件打印一份，放在社区服务站').waitFor();
    await inspect(page, 'annexes-saved');
    const { items } = await stage.chair.ok<{ items: { annexes?: Annex[] }[] }>('GET', stage.path);
    expect(items[0]?.annexes).toMatchObject([
      { title: '物业服务合同', sha256: SHA256, bytes: PDF.length },
      { title: '屋顶照片' },
    ]);
    expect(complaints).toEqual([]);
    await close();
  });

  await test.step('the public page links to attachments after the announcement, and checks a file against the announced one', async () => {
    const visit = () => open(browser, `${program.url}${stage.page}#/items`, { width: 390, height: 844 });
    await stage.publishRoll();
    const early = await visit();
    await early.page.getByText('会议公告发布后可以打开').first().waitFor();
    expect(await early.page.getByRole('link', { name: /物业服务合同/ }).count()).toBe(0);
    await early.context.close();

    await stage.waitFor('roll');
    await stage.announce();
    const { page, context, complaints } = await visit();
    expect(await page.getByRole('link', { name: /物业服务合同/ }).getAttribute('href')).toBe(
      new URL(attachmentUrl()).pathname,
    );
    await page.getByText('查别人传来的文件是不是原件').click();
    const picker = page.getByLabel('选一份文件来核对');
    await picker.setInputFiles(pdf('合同.pdf', Buffer.from(PDF.toString().replace('1.4', '1.5'))));
    await page.getByText('和公告的附件都不相同').waitFor();
    await picker.setInputFiles(pdf('群里传的.pdf'));
    await page.getByText('就是公告的附件《物业服务合同》').waitFor();
    await shoot(page, 'annexes-public');
    expect([await axeViolations(page), complaints]).toEqual([[], []]);
    await context.close();
  });

  await test.step('the QR code on the printed notice opens the attachment', async () => {
    await voting.open();
    const { items } = await program.ok<{ items: { digest: string }[] }>(
      'GET',
      `/api/v1/public/polls/${stage.poll}/notices`,
    );
    const { page, context } = await open(browser, `${program.url}/api/v1/public/notices/${items[0]?.digest}/print`, {
      width: 900,
      height: 1200,
    });
    const sheet = page.locator('section', { has: page.getByRole('heading', { name: '附件目录' }) });
    expect(await readCode(page, sheet.locator('.decided svg').first())).toBe(attachmentUrl());
    await shoot(page, 'annexes-notice');
    await context.close();
  });

  /** Takes an owner to the first question, and answers it. */
  async function answerFirstQuestion(owner: number, voter: Voter): Promise<Page> {
    const { page } = voter;
    const phone = OWNERS[owner - 1]?.[2] ?? '';
    await seeTitle(page, /这是您家的选票/);
    await main(page).click();
    await page.locator('#typed').fill(await program.code(phone));
    await main(page).click();
    await page.locator('button.answer', { hasText: '反对' }).click();
    return page;
  }

  await test.step('an attachment opens in a new tab without clearing the ballot', async () => {
    const voter = await openSlip(browser, voting.slip(1));
    const page = await answerFirstQuestion(1, voter);
    await isFitForTheOld(page, 'annexes-ballot');
    const opening = voter.context.waitForEvent('page');
    await page.getByRole('link', { name: /屋顶照片/ }).click();
    const tab = await opening;
    await tab.waitForFunction(() => document.querySelector('img')?.naturalWidth === 1);
    await tab.close();
    expect(await readChosenAnswer(page)).toContain('反对');
    expect(voter.complaints).toEqual([]);
    await voter.context.close();
  });

  await test.step('in WeChat, which has no tabs, going back keeps the choice', async () => {
    const context = await browser.newContext({
      viewport: { width: 390, height: 844 },
      locale: 'zh-CN',
      hasTouch: true,
    });
    await likeWeChat(context);
    await context.addInitScript(() =>
      addEventListener('click', ({ target }) => (target as Element).closest('a')?.removeAttribute('target'), true),
    );
    const page = await answerFirstQuestion(2, await openSlip(browser, voting.slip(2), {}, context));

    // Like WeChat on Android, this browser cannot display PDFs.
    const saving = page.waitForEvent('download');
    await page.getByRole('link', { name: /物业服务合同/ }).click();
    expect((await saving).suggestedFilename()).toBe('物业服务合同.pdf');
    expect(await page.locator('.annex-address').innerText()).toBe(attachmentUrl());
    await shoot(page, 'annexes-wechat');

    await page.getByRole('link', { name: /屋顶照片/ }).click();
    await page.waitForURL(/\/annexes\//);
    await page.goBack();
    await seeTitle(page, /这是您家的选票/);
    await main(page).click();
    expect(await readChosenAnswer(page)).toContain('反对');
    await context.close();
  });
});
