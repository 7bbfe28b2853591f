/** Owners register and stand for election on a service without SMS. */
import { inspect, sitDown, type Clerk } from './desk.ts';
import { expect, test } from './fixtures.ts';
import { acceptForms, choosePicture, fillSender, pressMain, sendForm, type Sender } from './forms.ts';
import type { Person } from './program.ts';
import { axeViolations, shoot } from './site.ts';
import { FORM, HELPER, OWNERS, Stage } from './stage.ts';
import { readCode } from './voter.ts';

const toSender = (room: string, name: string): Sender => ({ unit: { building: '3', stair: '2', room }, name });

test.use({ serveOptions: ['--test-without', 'sms'] });

test('owners register and stand for election without SMS', async ({ browser, program }) => {
  const stage = await Stage.new(program);
  await stage.says(HELPER);
  await stage.publishRoll();

  const context = await browser.newContext({ viewport: { width: 360, height: 640 }, locale: 'zh-CN' });
  let phone = await context.newPage();

  const openConsole = (person: Person): Promise<Clerk> =>
    sitDown(browser, program, person, `/c/${stage.community}/p/${stage.poll}/candidates`);

  /** Replaces the phone's tab, which loses everything that only the tab remembered. */
  async function openNewTab(fragment = ''): Promise<void> {
    await phone.close();
    phone = await phone.context().newPage();
    await phone.goto(program.url + stage.page + fragment);
  }

  async function inspectPhone(name: string): Promise<void> {
    await shoot(phone, `forms-${name}`);
    expect(await phone.locator('main').innerText()).not.toMatch(/验证码|短信/);
    expect(await axeViolations(phone)).toEqual([]);
  }

  /** Returns the fragment that opens the form's receipt. */
  async function postForm(room: string, name: string): Promise<string> {
    const body = { ...toSender(room, name), form: FORM };
    const answer = await program.ask('POST', `/api/v1/public/polls/${stage.poll}/nominations/forms`, { body });
    expect(answer.status).toBe(201);

    const { number, secret } = answer.body as { number: string; secret: string };
    return `#/nominate/${number}.${secret}`;
  }

  let rejectedReceipt = '';

  await test.step('an owner registers, returns and withdraws without being promised an SMS code', async () => {
    await openNewTab('#/claims');
    await phone.getByText('身份证原件').waitFor();
    await inspectPhone('register');
    await pressMain(phone);
    // This poll hires the property company, so it takes no ID photos.
    await fillSender(phone, { ...toSender('501', '吴新来'), phone: '13904317788' });
    await choosePicture(phone, '刚买或继承的，加拍证明');
    await phone.getByText('第 1 张证明已收到').waitFor();
    await inspectPhone('registered');

    await openNewTab('#/claims/find');
    await phone.getByRole('button', { name: '查看回执' }).click();
    await phone.getByRole('button', { name: '删除 1' }).waitFor();
    await phone.getByText('撤回或移除').click();
    await phone.getByRole('button', { name: '撤回登记' }).press('Enter');
    await phone.getByRole('button', { name: '确定撤回' }).press('Enter');
    await phone.getByText('登记已经撤回').waitFor();
  });

  await test.step('a form sent during the roll’s display is accepted with one button for each reviewer', async () => {
    await openNewTab();
    const number = await sendForm(phone, toSender('101', '丁建国'));
    await phone.getByText('找两位工作人员核对').waitFor();
    await inspectPhone('receipt');

    await postForm('999', '陌生人');
    for (const [room, name] of OWNERS.slice(1, 6)) await postForm(room, name);

    const early = await openConsole(stage.chair);
    await early.page.getByRole('link', { name: '丁建国' }).click();
    await early.page.getByRole('button', { name: '我看过本人和证件' }).click();
    await early.page.getByText('看过证件的：').waitFor();
    await expect(early.page.getByRole('button', { name: '我看过本人和证件' })).toHaveCount(0);
    await early.close();

    await openNewTab('#/nominate');
    await phone.getByRole('button', { name: number }).click();
    await phone.getByText('一位工作人员核对过了').waitFor();

    await stage.waitFor('roll');
    await stage.step('open-nomination', {});

    for (const [index, progress] of ['正在审查', '审查通过'].entries()) {
      const { page, complaints, close } = await openConsole(stage.members[index]!);
      await acceptForms(page, 6);
      expect(complaints).toEqual([]);
      await close();

      await openNewTab('#/nominate');
      await phone.getByRole('button', { name: number }).click();
      await phone.locator('[aria-labelledby=own]').getByText(progress).waitFor();
    }
  });

  await test.step('two reviewers who disagree can start again, and a rejected nominee learns whom to ask', async () => {
    const [room, name] = OWNERS[7];
    rejectedReceipt = await postForm(room, name);
    const first = await openConsole(stage.chair);
    const second = await openConsole(stage.members[0]!);
    for (const { page } of [first, second]) await page.getByRole('link', { name }).click();

    await second.page.getByRole('button', { name: '不通过', exact: true }).click();
    await second.page.getByLabel('欠缴物业费').check();
    await acceptForms(first.page, 1);
    // The first review has turned the form into a nomination, whose rejection records no ID check.
    await second.page.getByRole('button', { name: '看过本人和证件，不通过' }).click();
    await second.page.getByText('也不会记成您看过证件').waitFor();
    await second.page.getByRole('button', { name: '记下：不通过' }).click();

    await second.page.getByText('要由第三位同事决定').waitFor();
    await expect(second.page.getByRole('link', { name: '去“人员与分工”' })).toHaveAttribute('href', /\/people$/);
    await inspect(second.page, 'split-review');
    await second.page.getByRole('button', { name: '更多', exact: true }).click();
    await second.page.getByRole('button', { name: '重新审查' }).click();
    await second.page.getByRole('dialog').getByText('点错了、要改意见').waitFor();
    await second.page.getByRole('dialog').getByRole('button', { name: '重新审查' }).click();
    await second.page.getByText('已经重新开始审查').waitFor();

    for (const { page, close } of [first, second]) {
      await page.reload();
      await page.getByRole('button', { name: '不通过', exact: true }).click();
      await page.getByLabel('欠缴物业费').check();
      await page.getByRole('button', { name: '记下：不通过' }).click();
      await page.getByText('您的意见已经记下').waitFor();
      await close();
    }

    await openNewTab(rejectedReceipt);
    await phone.getByText('候选人公布以后，也可以提异议').waitFor();
    await phone.getByRole('link', { name: HELPER.phone }).waitFor();
    await phone.getByRole('button', { name: '退出报名' }).waitFor();
    expect(await phone.locator('main').innerText()).not.toContain('一起公开');
    await inspectPhone('rejected');
  });

  await test.step('a reviewer dismisses one form among many, and its sender reads the reason and withdraws', async () => {
    for (let sent = 0; sent < 20; sent += 1) await postForm('402', '周德海');
    await openNewTab();
    const number = await sendForm(phone, toSender('401', '孙红梅'));

    const { page, complaints, close } = await openConsole(stage.chair);
    await page.getByRole('button', { name: '显示更多' }).click();
    await page.getByRole('link', { name: /陌生人.*和名册对不上/ }).waitFor();
    await page.getByLabel('回执编号或姓名').fill(number);
    await page.getByRole('button', { name: '查找', exact: true }).click();
    await page.getByText('陌生人').waitFor({ state: 'detached' });
    await inspect(page, 'forms');

    await page.getByRole('link', { name: '孙红梅' }).click();
    await page.locator('.review-card > header').getByText(number).waitFor();
    await page.getByRole('button', { name: '更多', exact: true }).click();
    await page.getByRole('button', { name: '退回报名表' }).click();
    await page.getByLabel('退回的原因').fill('请补全简历');
    await inspect(page, 'form');
    await page.getByRole('button', { name: '退回报名表' }).click();
    await page.getByRole('heading', { name: '已退回' }).waitFor();
    await page.getByText('没通过、退回或退出 2').waitFor();

    await page.getByRole('link', { name: '预览名单' }).click();
    await page.getByText('21 份表还没见本人').waitFor();
    await expect(page.getByRole('dialog').locator('.nominee')).toHaveCount(6);
    await expect(page.getByRole('button', { name: '公布这 6 位候选人' })).toBeDisabled();
    await page.getByLabel(/仍要继续/).check();
    await expect(page.getByRole('button', { name: '公布这 6 位候选人' })).toBeEnabled();
    expect(complaints).toEqual([]);
    await close();

    const link = await readCode(phone, phone.getByRole('img', { name: '回执的二维码' }));
    await phone.getByRole('button', { name: '不在这部手机上保存' }).click();
    await openNewTab();
    await phone.goto(link);
    await phone.getByText('原因：请补全简历').waitFor();
    await phone.getByRole('button', { name: '退出报名' }).press('Enter');
    await phone.getByRole('button', { name: '确定退出报名' }).press('Enter');
    await phone.getByText('已经退出。').waitFor();
    await phone.getByRole('button', { name: '返回报名' }).click();
    await inspectPhone('blank');
    expect(await phone.getByRole('button', { name: number }).count()).toBe(0);
  });

  await test.step('the published candidate list shows how many nomination forms were excluded', async () => {
    await stage.publishCandidates();
    await openNewTab('#/candidates');
    await phone.getByText('未核对本人 21 份，已退回 0 份').waitFor();
  });

  await test.step('the rejected nominee can now object', async () => {
    await openNewTab(rejectedReceipt);
    await phone.getByRole('link', { name: '我要提异议' }).click();
    await expect(phone.getByRole('radio', { name: /候选人/ })).toBeChecked();
  });

  await test.step('the front page leaves out a candidate who was struck off', async () => {
    await stage.waitFor('candidates');
    await stage.announce();
    await stage.chair.change(
      'POST',
      `${stage.path}/candidates/0/strike`,
      { name: '丁建国', cause: 'died', reason: '家属告知' },
      stage.path,
    );

    await openNewTab();
    await phone.getByRole('heading', { name: '5 位候选人' }).waitFor();
    expect(await phone.locator('.faces').innerText()).not.toContain('丁建国');
  });
});
