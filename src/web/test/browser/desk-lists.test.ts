/** Tests consultations in the staff console, in a community that has never held a poll. */
import { readFileSync } from 'node:fs';
import type { Browser, Locator, Page } from '@playwright/test';
import type { Household, NamedList } from '../../src/desk/lists/list.ts';
import { goTo, inspect, open, sitDown, type Clerk } from './desk.ts';
import { Estate } from './estate.ts';
import { ENGINES, expect, onTestFinished, SPRING, test } from './fixtures.ts';
import type { Program } from './program.ts';
import { inSight } from './sight.ts';
import { shoot } from './site.ts';
import { PHOTO } from './voting.ts';

const SCAN = { name: 'scan.png', mimeType: 'image/png', buffer: Buffer.from(PHOTO, 'base64') };

function track(clerk: Clerk): Page {
  onTestFinished(async () => {
    await clerk.close();
    expect([...clerk.complaints, ...clerk.outside]).toEqual([]);
  });
  return clerk.page;
}

const press = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole('button', { name, exact: true }).last().click();
const readText = async (part: Locator): Promise<string> => (await part.innerText()).replace(/\s+/g, '');
const readRows = async (page: Page, selector: string): Promise<string[]> =>
  (await page.locator(`${selector} tbody tr`).allInnerTexts()).map((text) => text.replace(/\s+/g, ' ').trim());

/** Previews and publishes the consultation in the form, and returns it with the owners' link. */
async function publish(
  page: Page,
  estate: Estate,
  name: string,
): Promise<{ list: NamedList; link: string; preview: string }> {
  await inspect(page, `list-${name}-form`);
  await press(page, '下一步：预览');
  await page.getByRole('heading', { name: '业主会看到的内容' }).waitFor();
  await shoot(page, `desk-list-${name}-preview`);
  const preview = await readText(page.locator('.list-samples figure > div').first());
  await press(page, '发布');
  const link = (await page.getByLabel('发到业主群的话').inputValue()).split('\n').pop() ?? '';
  return {
    list: await estate.chair.ok<NamedList>('GET', `${estate.path}/lists/${link.split('/').pop()}`),
    link,
    preview,
  };
}

/** Opens a printout and returns its text. */
async function print(page: Page, button: string, name: string): Promise<string> {
  await press(page, button);
  const sheet = page.locator('.sheet-paper body');
  const text = (await sheet.innerText()).replace(/\s+/g, ' ');
  await shoot(page, `desk-list-${name}`);
  await press(page, '关闭');
  expect(text).toMatch(/不保密：筹备组的工作人员和街道、社区的监督人看得到/);
  return text;
}

/** Enters a paper response. The dialog must already be open. */
async function enterPaper(page: Page, flat: string, fill: () => Promise<unknown>): Promise<void> {
  await page.getByRole('dialog').getByLabel('房号').fill(flat);
  await fill();
  await page.getByLabel('照片或扫描件').setInputFiles(SCAN);
  await press(page, '录入，接着录下一张');
  // Search only the status. The whole form would also match, since the previous flat's status is above this flat's
  // name.
  await page
    .getByRole('dialog')
    .getByRole('status')
    .getByText(new RegExp(`已录入：.*${flat.slice(-3)}`))
    .waitFor();
}

async function close(page: Page): Promise<void> {
  await press(page, '结束并公布合计');
  await page.getByRole('dialog').getByRole('button', { name: '结束并公布合计' }).click();
  await page.getByRole('heading', { name: '合计', exact: true }).waitFor();
}

/** Advances the clock to `moment` and signs the chair in again, because the session expires in the meantime. */
async function waitUntil(
  browser: Browser,
  program: Program,
  estate: Estate,
  moment: string,
  list: NamedList,
): Promise<Page> {
  await program.wait((Date.parse(moment) - (await program.now())) / 1000 + 9 * 3600);
  await estate.chair.signIn();
  return track(await sitDown(browser, program, estate.chair, `/c/${estate.community}/lists/${list.id}`));
}

test.use({ serveOptions: SPRING });

for (const engine of ENGINES) {
  test(`a recorded vote on a lift for 24 flats passes although the ground floor objects (${engine})`, async ({
    browser,
    startProgram,
  }) => {
    const program = await startProgram({ engine });
    const estate = await Estate.create(program);
    let page = track(await sitDown(browser, program, estate.chair));
    await goTo(page, '小区事务');
    await press(page, /^加装电梯/);
    await page.getByLabel('电梯装在哪里').fill('3栋1单元北侧');
    await page.getByLabel('预计总费用是多少元').fill('500000');
    await page.getByLabel('联系人和电话').fill('王师傅 13900000000');
    await page.getByRole('checkbox', { name: /^3栋 整栋只有1单元/ }).check();
    const { list, link, preview } = await publish(page, estate, 'lift');
    expect(preview).toMatch(/至少提前15天通知业主.*各楼层的分摊，从中可能推算出某一户的选择/);
    expect(link).toBe(`${program.url}${estate.page}#/lists/${list.id}`);
    expect([list.state, list.entitled]).toEqual(['published', { people: 24, area: 157_620 }]);
    expect(await page.getByRole('button', { name: '录入纸质签名表' }).count()).toBe(0);
    expect(await print(page, '打印公告', 'lift-notice')).toMatch(
      /3栋业主： 拟在3栋1单元北侧加装电梯一部，预计总费用500,000.00 元。.*有疑问请联系：王师傅 13900000000.*四分之三以上同意/,
    );
    expect(await print(page, '打印纸质签名表', 'lift-paper')).toContain('□ 同意 □ 反对 □ 弃权');

    const { name, phone: contact } = estate.findOwner('3', '101');
    await program.ok('POST', `${estate.publicPath}/issues`, {
      body: { list: list.id, name, room: '3-1-101', contact, text: '电梯挡了我家厨房的窗。' },
    });

    // One owner votes by phone, the ground floor votes on paper, and one owner does not respond.
    page = await waitUntil(browser, program, estate, list.opens_at, list);
    const owner = estate.findOwner('3', '601');
    const claim = { unit: owner.unit, name: owner.name };
    const { challenge } = await program.ok<{ challenge: string }>('POST', `${estate.publicPath}/owner/code`, {
      body: claim,
    });
    const pass = await program.ok<{ secret: string }>('POST', `${estate.publicPath}/owner/pass`, {
      body: { ...claim, challenge, code: await program.code(owner.phone) },
    });
    await program.ok('POST', `${estate.publicPath}/lists/${list.id}/own`, {
      headers: { 'Yepiao-Secret': pass.secret },
      body: { id: 'f'.repeat(32), answers: [0] },
    });

    await goTo(page, '今天');
    const runningList = page.locator('.running').getByRole('link', { name: /是否同意加装电梯/ });
    await runningList.waitFor();
    await shoot(page, 'desk-today-lift');
    await runningList.click();

    await press(page, '录入纸质签名表');
    for (const flat of ['101', '3-1-102', '3栋1单元103', '104'])
      await enterPaper(page, flat, () => page.getByRole('dialog').getByLabel('反对').check());
    await page.getByText('这里的话不算异议').waitFor();

    await page.getByRole('dialog').getByLabel('房号').fill('五栋1单元204');
    await expect.poll(() => page.getByRole('dialog').innerText()).toContain('范围内没有这个房号');
    await page.getByRole('dialog').getByLabel('房号').fill('204');
    await press(page, '关闭');
    await page.getByText('这一张还没有录入').waitFor();
    await inspect(page, 'list-lift-entry');
    await press(page, '不录这一张，关闭');

    const path = `${estate.path}/lists/${list.id}`;
    const { id: scan } = await estate.chair.ok<{ id: string }>('POST', `${path}/scans`, { raw: SCAN.buffer });
    const { items: homes } = await estate.chair.ok<{ items: Household[] }>('GET', `${path}/households`);
    const at = new Date(await program.now()).toISOString();
    for (const [index, { voter }] of homes
      .filter(({ answered, units }) => !answered && units[0]?.room !== '204')
      .entries())
      await estate.chair.ok('POST', `${path}/lines`, {
        body: { id: String(index).padStart(32, '0'), voter, way: 'paper', scan, at, answers: [0] },
      });

    await press(page, '刷新');
    await expect
      .poll(() => readRows(page, '.list-totals'))
      .toEqual([
        '已填写 23 人 95.8% 1,518.10 ㎡ 96.3%',
        '没有填写 1 人 4.1% 58.10 ㎡ 3.6%',
        '同意 19 人 82.6% 1,255.40 ㎡ 82.6%',
        '反对 4 人 17.3% 262.70 ㎡ 17.3%',
        '弃权 0 人 0.0% 0.00 ㎡ 0.0%',
      ]);
    expect(await page.getByRole('columnheader', { name: /^人数 ·/ }).allInnerTexts()).toEqual([
      '人数 · 占全体 24 人',
      '人数 · 占已填写的 23 人',
    ]);
    expect(await page.locator('main').innerText()).toMatch(/同意的人数和面积都到四分之三[^]*加起来可能不正好是 100%/);
    expect(await page.getByRole('button', { name: '结束并公布合计' }).count()).toBe(0);
    await inspect(page, 'list-lift-running');

    page = await waitUntil(browser, program, estate, list.closes_at, list);
    // A paper response is entered with the wrong answer and the last day's date, and is then corrected.
    await press(page, '录入纸质签名表');
    const dialog = page.getByRole('dialog');
    expect(await dialog.getByLabel('签字日期').inputValue()).toBe('');
    await dialog.getByLabel('签字日期').fill((await dialog.getByLabel('签字日期').getAttribute('max')) ?? '');
    await enterPaper(page, '102', () => dialog.getByLabel('同意', { exact: true }).check());
    await page.getByText('已录入：3栋1单元102，同意').waitFor();

    await dialog.getByLabel('房号').fill('102');
    await dialog.getByLabel('反对').check();
    await dialog.getByLabel('签字日期').fill((await dialog.getByLabel('签字日期').getAttribute('min')) ?? '');
    await dialog.getByLabel('照片或扫描件').setInputFiles(SCAN);
    await press(page, '录入，接着录下一张');
    await expect.poll(() => inSight(page.getByText('这一张没有算上'))).toBe(1);

    await dialog.getByLabel('房号').fill('103');
    await expect.poll(() => dialog.getByLabel('照片或扫描件').inputValue()).toBe('');
    await dialog.getByLabel('房号').fill('102');
    await dialog.getByLabel('反对').check();
    await dialog.getByLabel('照片或扫描件').setInputFiles(SCAN);
    await press(page, '录入，接着录下一张');
    await page.getByText('这一张没有算上').waitFor();

    await dialog.getByLabel('上次录错了').check();
    await shoot(page, 'desk-list-correction');
    await press(page, '录入，接着录下一张');
    await page.getByText('已录入：3栋1单元102，反对').waitFor();

    // A response that was mistakenly entered as a withdrawal is corrected in the same way.
    await enterPaper(page, '103', () => dialog.getByLabel('这张纸写的是撤回').check());
    await dialog.getByLabel('房号').fill('103');
    await dialog.getByLabel('上次录错了').check();
    await dialog.getByLabel('反对').check();
    await dialog.getByLabel('照片或扫描件').setInputFiles(SCAN);
    await press(page, '录入，接着录下一张');
    await page.getByText('已录入：3栋1单元103，反对。 上次那一张已标为录错').waitFor();
    await press(page, '关闭');

    await page.getByText('每户填了什么').click();
    await page.getByRole('cell', { name: '撤回 录错了，已更正' }).waitFor();
    expect(
      (await page.getByRole('cell', { name: /纸质 ·/ }).allInnerTexts()).filter((cell) => /\d:\d\d/.test(cell)),
    ).toEqual([]);
    await page.getByText('每户填了什么').click();

    await close(page);
    await page.getByText('表决通过；异议 1 件，未解决').waitFor();
    expect(await page.locator('.list-disclosure').innerText()).toMatch(
      /手机 1 户；由工作人员登记的，上门 0 户、纸质 22 户[^]*有 2 户是截止以后补录的/,
    );

    // An answer does not resolve the objection.
    await press(page, '看全文，受理');
    await page.getByLabel('提的是什么').fill('一楼采光受影响');
    await page.getByRole('dialog').getByLabel('居委会', { exact: true }).check();
    await page.getByLabel('进展或答复').fill('已约双方调解。');
    await press(page, '受理并公开');
    await page.getByRole('button', { name: '看全文，答复' }).waitFor();
    expect(await page.locator('.verdict-card h2').innerText()).toBe('表决通过；异议 1 件，未解决');
    await inspect(page, 'list-lift-result');

    // One of the owners who voted in favour will not pay.
    await page.getByRole('link', { name: '算各户分摊' }).click();
    expect(await page.getByLabel('要分摊的金额').inputValue()).toBe('500000');
    expect(await page.getByRole('checkbox', { checked: true }).count()).toBe(19);
    await page.getByRole('checkbox', { name: '3栋1单元203' }).uncheck();
    await page.getByLabel('6 楼').fill('5.5');
    await press(page, '保存并公布');
    await page.getByText('分摊已保存').waitFor();
    await inspect(page, 'list-lift-shares');
    const shown = (await readRows(page, 'table')).flatMap((row) => /(?<=^3栋1单元\d{3} )[1-9][\d,.]+/.exec(row) ?? []);

    await page.locator('.back a').click();
    const table = await print(page, '打印汇总表', 'lift-table');
    const { digest = '' } = await estate.chair.ok<NamedList>('GET', path);
    for (const text of [
      '表决通过；异议 1 件，未解决',
      '通过不等于可以开工',
      `3栋1单元101 ${name} 58.10 反对`,
      digest.slice(0, 8),
      '共 500,000.00 元，由同意出资的 18 户',
    ])
      expect(table).toContain(text);
    expect(table.split('费用分摊')[1]?.match(/\d+,\d{3}\.\d\d(?! 元)/g)).toEqual(shown);
    expect([shown.length, shown[0], shown[17]]).toEqual([18, '8,333.34', '45,833.33']);

    const [download] = await Promise.all([page.waitForEvent('download'), press(page, '汇总表存为 Excel')]);
    expect(readFileSync(await download.path()).toString('latin1', 0, 2)).toBe('PK');
    const [evidence] = await Promise.all([page.waitForEvent('download'), press(page, '下载完整的证据文件')]);
    expect(readFileSync(await evidence.path(), 'latin1')).toContain('list/voters.json');

    const phone = track(
      await open(
        browser,
        program,
        link.slice(program.url.length),
        await browser.newContext({ viewport: { width: 390, height: 844 }, locale: 'zh-CN' }),
      ),
    );
    await phone.locator('.totals').getByText('异议 1 件，未解决').waitFor();
    await phone.getByRole('link', { name: /一楼采光受影响.*已约双方调解.*未解决/ }).waitFor();
    await phone.getByText('4 楼：每户 25,000.00 元').waitFor();
    await shoot(phone, 'list-lift-public');
    expect(await phone.locator('main').innerText()).not.toMatch(new RegExp(`${name}|\\b[1-6]0[1-4]\\b`));
  });
}

test('the chair runs a survey, answers comments on a draft, and turns a small poll into a recorded vote that fails', async ({
  browser,
  program,
}) => {
  const estate = await Estate.create(program);
  const page = track(await sitDown(browser, program, estate.chair));
  await page.getByRole('link', { name: /^问问业主/ }).waitFor();
  await shoot(page, 'desk-today-offers');
  await page.getByRole('link', { name: /^问问业主/ }).click();

  await press(page, /^意见调查/);
  await page.getByLabel('标题').fill('小区事务意见调查');
  expect(await page.getByLabel('第 1 题', { exact: true }).inputValue()).toBe('');
  await shoot(page, 'desk-list-survey-empty');
  await press(page, '您对小区现在的管理和服务满意吗？');
  await press(page, '下一步：预览');

  await page.getByRole('link', { name: '修改', exact: true }).click();
  await press(page, '+ 再加一题');
  await page.getByLabel('第 2 题', { exact: true }).fill('要不要装充电桩？');
  await press(page, '赞成 / 不赞成 / 无所谓');
  const options = page.locator('textarea').last();
  await options.fill((await options.inputValue()).replaceAll('\n', '，'));
  await page.getByLabel('可以多选').last().check();

  const survey = await publish(page, estate, 'survey');
  expect(survey.list.questions.map(({ options }) => options.join())).toEqual([
    '满意,一般,不满意',
    '赞成,不赞成,无所谓',
  ]);

  const phone = track(await open(browser, program, survey.link.slice(program.url.length)));
  await phone.getByLabel('不满意').waitFor();
  expect(await readText(phone.locator('main'))).toContain(survey.preview);

  await press(page, '录入纸质签名表');
  await enterPaper(page, '5-1-101', async () => {
    await page.getByRole('dialog').getByLabel('不满意').check();
    for (const option of ['无所谓', '赞成']) await page.getByRole('dialog').getByLabel(option, { exact: true }).check();
  });
  await press(page, '关闭');
  await expect
    .poll(() => readRows(page, '.list-totals'))
    .toEqual(expect.arrayContaining(['不满意 1 人 3.3% 140.00 ㎡ 5.7%', '没有填写 29 人 96.6% 2,276.20 ㎡ 94.2%']));
  await page.getByText('每户填了什么').click();
  await page.getByText('不满意 / 赞成 + 无所谓').waitFor();
  await inspect(page, 'list-survey-running');

  const sheets = [await print(page, '打印公告', 'survey-notice'), await print(page, '打印纸质签名表', 'survey-paper')];
  await close(page);
  sheets.push(
    await print(page, '打印结果，用来张贴', 'survey-result'),
    await print(page, '打印汇总表', 'survey-table'),
    await page.locator('main').innerText(),
  );
  for (const sheet of sheets)
    expect([sheet.includes('不是表决，不产生决定'), /通过|三分之二/.test(sheet)]).toEqual([true, false]);

  await goTo(page, '小区事务');
  await page.getByRole('link', { name: '小区事务意见调查' }).waitFor();
  await inspect(page, 'lists');

  await press(page, /^草案意见/);
  await page.getByLabel('标题').fill('停车办法草案');
  await page.getByLabel('草案全文').fill('　　第一条　车位先到先得。\n\n\n第二条　每月收费<b>一百元</b>。\n');
  await publish(page, estate, 'draft');
  expect(await print(page, '打印公告', 'draft-notice')).toContain(
    '〔1〕第一条 车位先到先得。 〔2〕第二条 每月收费<b>一百元</b>。',
  );

  await press(page, '录入纸质签名表');
  await enterPaper(page, '3-1-201', async () => {
    await page.getByLabel('针对哪一段').selectOption('2');
    await page.getByLabel('业主写的意见').fill('我是201的老王，太贵了。');
  });
  await press(page, '关闭');
  await page.getByText('1 条还没有答复').waitFor();

  await press(page, '答复');
  await page.getByLabel('公布的意见内容').fill('太贵了。');
  await page.getByLabel('不采纳').check();
  await page.getByLabel('理由或说明').fill('和周边小区一样。');
  await inspect(page, 'list-draft-answer');
  await press(page, '公布答复');
  await page.getByRole('dialog').waitFor({ state: 'detached' });

  const { items } = await program.ok<{ items: NamedList[] }>('GET', `${estate.publicPath}/lists`);
  expect(await program.ok('GET', `${estate.publicPath}/lists/${items[0]?.id}/comments`)).toMatchObject({
    items: [{ paragraph: 2, text: '太贵了。', answer: { adopted: false, reason: '和周边小区一样。' } }],
  });

  await goTo(page, '小区事务');
  await page.getByRole('link', { name: '新建表决' }).click();
  await press(page, '自己写');
  await press(page, '+ 加一项');
  await press(page, /^使用维修资金/);
  await page.getByLabel('选票上怎么问').fill('是否修5栋屋顶');
  await page.getByLabel(/^金额/).fill('3万');
  await press(page, '改为只由5栋表决');
  await press(page, '改为记名表决');
  await page.getByRole('heading', { name: '记名表决' }).waitFor();
  await page.getByLabel('联系人和电话').fill('李主任');
  const { list, link } = await publish(page, estate, 'roof');
  expect(list).toMatchObject({
    purpose: 'signed_vote',
    title: '是否修5栋屋顶',
    text: '金额：30,000.00 元。\n有疑问请联系：李主任',
    extent: [{ building: '5' }],
    subject: 'use_of_fund',
  });

  // Nobody takes part, and the second attempt is cancelled.
  const later = await waitUntil(browser, program, estate, list.closes_at, list);
  await later.getByRole('button', { name: '结束并公布合计' }).waitFor();
  expect(await later.getByText('取消这一份').count()).toBe(0);
  await close(later);

  await phone.goto(link);
  await phone.getByText('可以请发起方重新表决').waitFor();
  await phone.setViewportSize({ width: 360, height: 640 });
  expect(await inSight(phone.locator('p', { hasText: '可以请发起方重新表决' }))).toBe(1);
  await shoot(phone, 'list-failed');
  await shoot(later, 'desk-list-failed');

  await press(later, '照这一份重新起草');
  expect(await later.getByLabel('联系人和电话').inputValue()).toBe('李主任');
  const second = await publish(later, estate, 'roof-again');
  expect(second.list).toMatchObject({
    state: 'published',
    text: list.text,
    extent: list.extent,
    subject: list.subject,
  });

  await later.getByText('结束、补录和取消').click();
  await press(later, '取消这一份');
  await later.getByLabel('取消的原因').fill('报价有误。');
  await press(later, '取消这一份');
  await later.getByText('取消的原因：报价有误。').waitFor();
  await phone.goto(second.link);
  await phone.getByText('已经取消，不公布结果。理由：报价有误。').waitFor();
});
