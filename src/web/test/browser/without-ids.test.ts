/** Tests voting with a roll that has no ID numbers and some unknown owners. */
import { inspect, open, sitDown } from './desk.ts';
import { expect, onTestFinished, test } from './fixtures.ts';
import { Stage } from './stage.ts';
import { Voting } from './voting.ts';

const ROLL = `楼栋,单元,房号,建筑面积,业主姓名,联系电话
1,1,101,56.80,不详,
1,1,102,72.35,王建国,13900000001
1,1,201,56.80,王建国,13900000001
1,1,202,72.35,王建国,13900000002
1,1,301,56.80,李秀英,
1,1,302,72.35,李秀英,
`;

test('a poll is held with a roll that has no ID numbers', async ({ browser, program }) => {
  const stage = await Stage.new(
    program,
    [],
    [{ type: 'matter', subject: 'property_company', title: '是否续聘物业', text: '续聘一年。' }],
  );

  await test.step('asks about namesakes before the roll can be published', async () => {
    const { page, complaints, close } = await sitDown(
      browser,
      program,
      stage.chair,
      `/c/${stage.community}/roll/import`,
    );
    const press = (name: string | RegExp): Promise<void> => page.getByRole('button', { name }).last().click();
    await page
      .getByLabel('选择名册文件')
      .setInputFiles({ name: '名册.csv', mimeType: 'text/csv', buffer: Buffer.from(ROLL) });
    await page.getByRole('button', { name: /^业主暂时不详/ }).click();
    await press('采用这份名册');
    await page.waitForURL(/roll\/namesakes$/);

    await page.goto(`${program.url}/desk#/c/${stage.community}/p/${stage.poll}`);
    await page.getByText('名册上有同名的业主还没有核对').waitFor();
    await page.locator('main a[href$="/roll/namesakes"]').first().click();

    const wang = page.locator('.namesakes', { hasText: '王建国' });
    const li = page.locator('.namesakes', { hasText: '李秀英' });
    await wang.getByLabel('有的是同一个人').check();
    await li.getByLabel('是同一个人', { exact: true }).check();
    await inspect(page, 'namesakes');
    await press('保存核对结果');
    await wang.getByText('是 2 个不同的人').waitFor();
    await page.getByText('核对结果已经保存').waitFor();

    await li.getByRole('button', { name: '撤销，重新核对' }).click();
    await li.getByLabel('不是，只是同名').check();
    await press('保存核对结果');
    await page.getByText('同名业主都核对好了').waitFor();
    expect(complaints).toEqual([]);
    await close();
  });

  await test.step('tells an unknown owner to register, and lets them vote after two reviews', async () => {
    const versions = `/api/v1/communities/${stage.community}/roll/versions`;
    const { items } = await stage.chair.ok<{ items: { id: string }[] }>('GET', versions);
    await stage.step('publish-roll', { roll_version: items[0]?.id ?? '' });
    const { page: visitor } = await open(browser, program, `${stage.page}#/roll`);
    await visitor.getByLabel('您家的房号').fill('1-1-101');
    await visitor.getByRole('button', { name: '查找' }).click();
    await visitor.getByText('业主不详，登记以后才能投票').waitFor();

    await stage.waitFor('roll');
    await stage.announce();
    const voting = new Voting(stage);
    onTestFinished(() => voting.close());
    await voting.open();

    const phone = await browser.newContext({ locale: 'zh-CN' });
    const tenant = await phone.newPage();
    await tenant.goto(voting.slip(1));
    await tenant.getByRole('link', { name: '我是业主，去登记' }).waitFor();

    const body = { unit: { room: '1-1-101' }, name: '林国栋', phone: '13900000009', basis: 'certificate' };
    await program.ok('POST', `/api/v1/public/communities/${stage.community}/claims`, { body });
    const [member] = stage.members;
    if (!member) throw new Error('the stage has no member');
    const { page: first } = await sitDown(browser, program, member, `/c/${stage.community}/claims`);
    await first.getByRole('button', { name: '查明了业主，补上姓名', pressed: true }).waitFor();
    expect(await first.getByRole('button', { name: '加一位共有人' }).count()).toBe(0);
    expect(await first.getByLabel(/^权证号/).getAttribute('required')).not.toBeNull();
    expect(await first.locator('main').innerText()).not.toMatch(/没有就不填|原来的号码|才能合成一票/);
    await first.getByLabel(/^权证号/).fill('长房权字第1号');
    await first.getByRole('button', { name: '确认，看下一份' }).click();
    await first.getByText('都核对完了').waitFor();

    const { page: second } = await sitDown(browser, program, stage.chair);
    await second.getByRole('link', { name: /去复核/ }).click();
    await second.getByRole('button', { name: '证明属实，准予投票' }).click();
    await second.getByText('复核通过。').waitFor();
    await inspect(second, 'second-review');

    const owner = await phone.newPage();
    await owner.goto(voting.slip(1));
    await owner.getByText('林**').waitFor();
    await visitor.reload();
    await visitor.getByRole('heading', { name: '会议公告以后补登、变更的业主' }).waitFor();
  });
});

test('one button merges the namesakes who share a phone number, except an agent’s', async ({ browser, program }) => {
  const stage = await Stage.new(program);
  const owners = ['孙玉梅,1', '孙玉梅,1', '钱立军,2', '钱立军,2', '周国庆,3', '周国庆,3', '何秀芝,3', '施永康,3'];
  const rows = owners.map((owner, index) => `1,${101 + index},80,${owner.replace(',', ',1390000000')}`);
  const buffer = Buffer.from(['楼栋,房号,建筑面积,业主姓名,手机号', ...rows].join('\n'));

  const { page, complaints } = await sitDown(browser, program, stage.chair, `/c/${stage.community}/roll/import`);
  await page.getByLabel('选择名册文件').setInputFiles({ name: '名册.csv', mimeType: 'text/csv', buffer });
  await page.getByRole('button', { name: '采用这份名册' }).click();

  await page.getByRole('button', { name: '姓名、电话都相同的 2 组，每组算一个人' }).click();
  await expect(page.getByText('已核对：是同一个人')).toHaveCount(2);
  await expect(page.locator('.namesakes', { hasText: '周国庆' })).toContainText('是同一个人吗？');

  await page.locator('.namesakes', { hasText: '孙玉梅' }).getByRole('button', { name: '撤销' }).click();
  await page.getByRole('button', { name: '姓名、电话都相同的 1 组' }).waitFor();
  expect(complaints).toEqual([]);
});
