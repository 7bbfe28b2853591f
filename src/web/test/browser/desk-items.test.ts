/** Tests creating a poll and editing its questions, contact details and rules. */
import type { Schema } from '../../src/base/asked.ts';
import { inspect, sitDown } from './desk.ts';
import { expect, test } from './fixtures.ts';
import { axeViolations } from './site.ts';
import { findLink } from './story.ts';

test('the chair creates a poll, and edits its questions and rules', async ({ browser, program }) => {
  const operator = await program.operator();
  const community = (
    await operator.ok<{ id: string }>('POST', '/api/v1/communities', {
      body: { name: '湖光小区', address: '湖光路 1 号', rules: 'national' },
    })
  ).id;
  const chair = await operator.brings(community, 'chair');
  const member = await chair.brings(community, 'member');

  let poll: string;

  const path = (): string => `/api/v1/communities/${community}/polls/${poll}`;

  await test.step('a first assembly is created with the model texts, and its contact field is validated', async () => {
    const { page, complaints, outside, close } = await sitDown(browser, program, chair);
    await findLink(page, 'polls/new').click();
    await page.getByText('小区第一次开业主大会').waitFor();
    await inspect(page, 'new-poll');
    expect((await page.locator('main button').allInnerTexts()).pop()).toBe('自己写');

    await page.getByLabel('电话').fill('打给社区');
    await page.getByLabel(/^在哪里/).fill('门卫室');
    await page.getByRole('button', { name: '就用这份，新建' }).click();
    expect(await page.locator('.field.wrong label').textContent()).toBe('电话');

    await page.getByLabel('电话').fill('1380431999');
    await page.getByRole('button', { name: '就用这份，新建' }).click();
    await page.locator('.field.wrong').getByText('手机号是 11 位').waitFor();

    await expect(page.getByLabel('应选几位委员')).toHaveValue('5');
    await page.getByLabel('电话').fill('１２３４５');
    await page.getByRole('button', { name: '就用这份，新建' }).click();
    await page.getByText('已经新建').waitFor();

    poll = /\/p\/(\w+)\/items/.exec(page.url())?.[1] ?? '';
    const { title, items, contact } = await chair.ok<Schema<'Poll'>>('GET', path());
    expect(title).toBe('湖光小区首次业主大会会议');
    expect((items as { title: string }[]).map((item) => item.title)).toEqual([
      '选举业主委员会委员',
      '是否通过《管理规约》',
      '是否通过《业主大会议事规则》',
    ]);
    await page.getByText('一张票最多选 5 人').waitFor();
    expect(contact).toMatchObject({ phone: '12345', place: '门卫室', boxes: ['门卫室'] });
    expect(await page.getByText('全文还是范本的原文').count()).toBe(2);
    await inspect(page, 'items');

    await page.getByRole('button', { name: '修改', exact: true }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('姓名').fill('王书记');
    await dialog.getByLabel('电话').fill('打给社区');
    await dialog.getByLabel(/^在哪里/).fill('社区服务站');
    await dialog.getByLabel(/^投票箱/).fill('社区服务站\n3栋门厅');
    await dialog.getByRole('button', { name: '保存' }).click();
    await dialog.locator('.field.wrong').waitFor();
    expect(await dialog.locator('.field.wrong label').textContent()).toBe('电话');
    await dialog.getByLabel('电话').fill('0431-88880000');
    await dialog.getByRole('button', { name: '保存' }).click();
    await page.getByText('王书记 0431-88880000').waitFor();
    expect((await chair.ok<Schema<'Poll'>>('GET', path())).contact).toEqual({
      name: '王书记',
      phone: '0431-88880000',
      place: '社区服务站',
      boxes: ['社区服务站', '3栋门厅'],
    });
    expect([complaints, outside]).toEqual([[], []]);
    await close();
  });

  await test.step('questions can be added, moved and removed without silently overwriting a colleague’s changes', async () => {
    const { page, complaints, close } = await sitDown(browser, program, chair, `/c/${community}/p/${poll}/items`);
    await page.getByRole('link', { name: '修改事项' }).click();
    await page.getByLabel('应选几位委员').waitFor();
    expect(await page.locator('main').innerText()).not.toMatch(/由谁召集|表决范围|添加附件/);
    await inspect(page, 'items-edit');
    await page.getByRole('button', { name: '加一项' }).click();
    expect(await page.getByRole('button', { name: /^选举业主委员会/ }).isDisabled()).toBe(true);
    await page.getByRole('button', { name: /^选聘、续聘或解聘物业公司/ }).click();
    // The new question already has focus. Duplicate questions are refused.
    await page.keyboard.type('选举业主委员会委员');
    await page.getByRole('button', { name: '保存' }).click();
    await page.getByText('与第 1 项相同').waitFor();
    expect(await axeViolations(page)).toEqual([]);
    const added = page.getByRole('group', { name: /物业公司/ });
    await added.getByLabel('选票上怎么问').fill('是否选聘绿园物业服务有限公司');
    await added.getByRole('button', { name: '上移' }).click();
    await page
      .getByRole('group', { name: /议事规则/ })
      .getByRole('button', { name: '删掉' })
      .click();
    await page.getByRole('button', { name: '撤销' }).click();
    await page.getByLabel('应选几位委员').selectOption('7');
    const managementRules = page.getByRole('group', { name: /管理规约/ });
    await managementRules.locator('textarea').fill('');
    await managementRules.getByRole('button', { name: '用范本起草' }).click();

    const { items } = await member.ok<Schema<'Poll'>>('GET', path());
    const [committee, rules] = items as { title: string; seats: number }[];
    await member.change(
      'PUT',
      path(),
      {
        title: '首次业主大会',
        items: [
          { type: 'committee', title: committee?.title ?? '', scope: 'whole', seats: 9 },
          { type: 'matter', subject: 'management_rules', title: rules?.title ?? '' },
        ],
      },
      path(),
    );

    await page.getByRole('button', { name: '保存' }).click();
    const difference = await page.getByRole('alert').filter({ hasText: '也可能是您开的另一个窗口' }).innerText();
    expect(difference).toMatch(/那边保存的是：[^]*应选委员 9 人[^]*只有您这边写着：[^]*应选委员 7 人/);
    expect(await axeViolations(page)).toEqual([]);

    await page.getByRole('button', { name: '保存' }).click();
    await page.getByText('已经保存').waitFor();
    const now = await chair.ok<Schema<'Poll'>>('GET', path());
    expect(now.items.map((item) => item.title)).toEqual([
      '选举业主委员会委员',
      '是否通过《管理规约》',
      '是否选聘绿园物业服务有限公司',
      '是否通过《业主大会议事规则》',
    ]);
    expect(now.items[0]).toMatchObject({ seats: 7 });
    expect(now.items[1]?.text).toMatch(/^管理规约（草案）\n\n第一章[^【]*第十七条/);

    // The chair cannot continue until the new question has a text.
    const next = page.getByRole('link', { name: /下一步/ });
    await page.getByText('还没有附上全文').waitFor();
    const finish = page.getByRole('link', { name: '去把事项填完整' });
    await finish.waitFor();
    expect(await next.count()).toBe(0);
    await finish.click();
    await added.locator('textarea').fill('合同草案见公告栏。');
    await page.getByRole('button', { name: '保存' }).click();
    await next.waitFor();

    await page.getByRole('link', { name: '看业主看到的选票' }).click();
    await page.getByRole('heading', { name: '选举业主委员会委员（最多选 7 人）' }).waitFor();
    expect(await page.getByText('一个也不选（空白票）').count()).toBe(1);
    expect(await axeViolations(page)).toEqual([]);
    expect(complaints).toEqual([]);
    await close();
  });

  await test.step('a rule can be overridden with a reason, and reset', async () => {
    const { page, complaints, close } = await sitDown(browser, program, chair, `/c/${community}/p/${poll}/rules`);
    const value = async (key: string): Promise<unknown> =>
      (await chair.ok<Schema<'PollRules'>>('GET', `${path()}/rules`)).rules.find((rule) => rule.key === key)?.value;
    await page.getByRole('button', { name: '改 怎么选候选人' }).click();
    const dialog = page.getByRole('dialog');
    expect(await axeViolations(page)).toEqual([]);
    // A rule set's notes are partly in English, so they are not shown.
    expect(await page.locator('.rules').allTextContents().then(String)).not.toMatch(/[a-z]{3} [a-z]{3}/);

    await dialog.getByLabel(/对每人投同意/).check();
    await dialog.getByLabel(/没有：召集人/).check();
    await dialog.getByLabel(/^依据/).fill('筹备组 4 月 2 日会议');
    await dialog.getByRole('button', { name: '保存' }).click();
    await page.getByText('规则改好了').waitFor();
    expect(await value('candidate_vote')).toBe('each');

    await page.getByRole('button', { name: '改 名册公示' }).click();
    await dialog.getByLabel('多少天').fill('10');
    await dialog.getByLabel(/有：本地规定/).check();
    await dialog.getByLabel(/^依据/).fill('本市规定第八条');
    await dialog.getByRole('button', { name: '保存' }).click();
    await dialog.waitFor({ state: 'detached' });
    // Earlier overrides are preserved.
    expect([await value('candidate_vote'), await value('roll_publish_days')]).toEqual([
      'each',
      { count: 10, unit: 'days' },
    ]);

    await page.getByRole('button', { name: '撤销' }).click();
    await page.getByText('已撤销').waitFor();
    expect([await value('candidate_vote'), await value('roll_publish_days')]).toEqual([
      'each',
      { count: 7, unit: 'days' },
    ]);

    expect(await axeViolations(page)).toEqual([]);
    expect(complaints).toEqual([]);
    await close();
  });
});
