/** The chair adds canvassers from one table, and each link is all that its holder needs. */
import { inspect, open, openTab, sitDown } from './desk.ts';
import { expect, test } from './fixtures.ts';
import { idNumber, Stage } from './stage.ts';
import { joinTeam, openTask, readLink } from './team.ts';

const CANVASSERS = [
  ['孙红', '11-13'],
  ['周平', '14、15栋'],
  ['吴芳', '16 17'],
  ['郑伟', '19'],
] as const;

test('four canvassers get one link each, which also appoints them', async ({ browser, program }) => {
  const stage = await Stage.new(program);
  stage.moreFlats = Array.from(
    { length: 56 },
    (_, at) => `${11 + (at % 8)},1,${101 + at},70.00,陈秀兰,${idNumber(100 + at)},\n`,
  ).join('');
  await stage.publishRoll();

  const { page, complaints, close } = await sitDown(browser, program, stage.chair);
  const findCard = (name: string) => page.locator('.canvasser-links > li', { hasText: name });
  const submit = page.getByRole('button', { name: '生成邀请链接' });

  await test.step('Today leads to the table, which refuses a building that is not on the roll', async () => {
    await openTask(page, 'staff');
    for (const [index, [name, buildings]] of CANVASSERS.entries()) {
      await page.getByLabel(`第 ${index + 1} 位三长的姓名`).fill(name);
      await page.getByLabel('负责哪几栋？').nth(index).fill(buildings);
    }
    await submit.click();
    await expect(page.getByText('名册里没有这些楼栋')).toContainText('19');
    await expect(page.locator('.canvasser-links')).toHaveCount(0);
    await inspect(page, 'canvasser-table');

    await page.getByLabel('负责哪几栋？').nth(3).fill('18');
    await submit.click();
    await expect(page.locator('.canvasser-links > li')).toHaveCount(4);
    await inspect(page, 'canvasser-links');
  });

  await test.step('a lost link is replaced, and a wrong one withdrawn', async () => {
    const lost = await readLink(findCard('孙红'));
    await page.reload();
    await findCard('郑伟').getByRole('button', { name: '撤回' }).click();
    await expect(findCard('郑伟')).toHaveCount(0);
    await findCard('孙红').getByRole('button', { name: '出示新的邀请' }).click();
    expect(await readLink(findCard('孙红'))).not.toBe(lost);

    const body = { secret: new URL(lost).hash.slice(1) };
    expect(await program.ok('POST', '/api/v1/invitations/look', { body })).toMatchObject({ state: 'withdrawn' });
  });

  await test.step('whoever joins is appointed and has her buildings', async () => {
    const link = await readLink(findCard('孙红'));
    const phone = await open(browser, program, link.slice(program.url.length));
    await joinTeam(phone.page, 'sunhong');
    await phone.close();

    await page.reload();
    await expect(page.getByRole('checkbox', { name: /^孙红/ })).toBeChecked();
    await expect(page.locator('.list > li', { hasText: '孙红' })).toContainText(/11.+12.+13/);
    await expect(page.locator('.canvasser-links > li')).toHaveCount(2);
  });

  expect(complaints).toEqual([]);
  await close();
});

test('a late canvasser from the People screen is appointed, and can be confirmed', async ({ browser, program }) => {
  const stage = await Stage.new(
    program,
    [],
    [{ type: 'matter', subject: 'raising_of_fund', title: '是否续筹维修资金' }],
  );
  await stage.publishRoll();
  await stage.waitFor('roll');
  await stage.announce();

  const { page, close } = await sitDown(browser, program, stage.chair, `/c/${stage.community}/people`);
  await page.getByRole('button', { name: '邀请人员' }).click();
  await page.getByLabel(/^三长/).check();
  await page.getByLabel('第 1 位三长的姓名').fill('孙红');
  await page.getByRole('button', { name: '生成邀请链接' }).click();
  const link = await readLink(page.locator('.canvasser-links > li'));
  await page.getByRole('dialog').getByRole('button', { name: '返回' }).click();

  const phone = await open(browser, program, link.slice(program.url.length));
  await joinTeam(phone.page, 'sunhong');
  await phone.close();

  await openTab(page, '计票和上门人员');
  await expect(page.getByRole('checkbox', { name: /^孙红/ })).toBeChecked();
  await page.getByRole('link', { name: '要核验业主的，请同事先确认' }).click();
  await page.getByText('孙红是会议公告以后才加入的').waitFor();
  await close();
});
