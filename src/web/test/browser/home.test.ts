/** Tests the owners' navigation, the community's home screen and My Home on a small phone. */
import type { Page } from '@playwright/test';
import { expect, onTestFinished, SPRING, test } from './fixtures.ts';
import { findFlatField, proveOwner } from './identity.ts';
import { Reader, text, USUAL_PHONE } from './reader.ts';
import { inSight } from './sight.ts';
import { axeViolations, shoot, tooSmall, untranslated } from './site.ts';
import { OWNERS, Stage } from './stage.ts';
import { Voting } from './voting.ts';

const follow = (page: Page, name: string): Promise<void> => page.getByRole('link', { name, exact: true }).click();

/** Checks at both text sizes that the ballot link and tabs are visible and the screen is accessible. */
async function inspectPhone(page: Page, name: string): Promise<void> {
  for (const size of ['large', 'usual']) {
    await page.getByRole('button', { name: '大字' }).click();
    await shoot(page, `${name}-${size}`);
    expect(
      [await inSight(page.getByRole('link', { name: '去投票' })), await inSight(page.locator('.tab-bar a'))],
      name,
    ).toEqual([1, 5]);
    expect([...(await axeViolations(page)), ...(await tooSmall(page))], name).toEqual([]);
  }
}

test.use({ serveOptions: SPRING });

test('an owner opens My Home from a poll, stays signed in, and removes their phone number', async ({
  browser,
  program,
}) => {
  const stage = await Stage.new(program);
  const voting = new Voting(stage);
  onTestFinished(() => voting.close());
  await stage.toAnnouncement();
  await voting.open();
  await stage.chair.signIn();
  const lists = `/api/v1/communities/${stage.community}/lists`;
  const survey = {
    purpose: 'opinion',
    title: '充电棚建在哪里',
    questions: [{ text: '建在哪里？', options: ['北门', '南门'] }],
  };
  const { id } = await stage.chair.ok<{ id: string }>('POST', lists, { body: survey });
  await stage.chair.ok('POST', `${lists}/${id}/publish`);
  const [room, name, phone] = OWNERS[7];

  await new Reader(browser, program.url).visit(stage.page, USUAL_PHONE, async (page) => {
    await page.locator('.so-far .meter').first().waitFor();
    await inspectPhone(page, 'frame-poll');
    await follow(page, '小区');
    await page.getByRole('link', { name: survey.title }).waitFor();
    expect(await text(page)).toMatch(
      /^正在投票[^]*首次业主大会会议[^]*（周.）[^]*去投票[^]*充电棚建在哪里[^]*换手机号\s+业主登记/,
    );
    await inspectPhone(page, 'frame-estate');

    await follow(page, '我家');
    await proveOwner(page, program, { unit: { building: '3', stair: '2', room }, name, phone }, { remember: true });
    await page.getByText('投没投过，这里不显示').waitFor();
    await inspectPhone(page, 'home');
    // The page cannot know whether this owner has voted.
    expect(await text(page)).toMatch(/小区的投票[^]*去投票[^]*等我办的\s+充电棚建在哪里/);
    await page.getByRole('link', { name: '去回答' }).click();
    await page.getByLabel('北门').check();
    await page.getByRole('button', { name: `以${name}的名义提交` }).click();
    await follow(page, '回我家');
    await page.getByRole('link', { name: /我选了北门.*回执/ }).waitFor();
    expect(await text(page)).not.toMatch(/去回答|等我办的|没有要您办的事/);

    // Only the cookie is left on the next day.
    await program.wait(86_400);
    await page.evaluate(() => sessionStorage.clear());
    await follow(page, '小区');
    await page.reload();
    await page.getByText('我选了北门').waitFor();
    await follow(page, '我家');
    await page.getByRole('heading', { name: '我的资料' }).waitFor();
    await page.getByRole('button', { name: 'EN English' }).click();
    await shoot(page, 'home-english');
    expect([...(await untranslated(page)), ...(await tooSmall(page))]).toEqual([]);
    await page.getByRole('button', { name: '中文' }).click();

    await follow(page, '换人或退出');
    await page.getByRole('heading', { name: `现在是${name}` }).waitFor();
    await shoot(page, 'home-leave');
    await follow(page, '返回');
    await follow(page, '删除我的手机号');
    await proveOwner(page, program, { unit: { building: '3', stair: '2', room }, name, phone });
    await page.getByText('已开始的投票和联名，仍用这个号码').waitFor();
    await shoot(page, 'home-remove-phone');
    await page.getByRole('button', { name: '删除我的手机号' }).click();
    await follow(page, '返回小区首页');
    await follow(page, '我家');
    await page.getByLabel('业主姓名').waitFor();
  });
});

test('in a community with one stairwell, the room number is enough to request a code', async ({ browser, program }) => {
  const stage = await Stage.new(program);
  await stage.publishRoll();
  const [room, name, phone] = OWNERS[7];
  await new Reader(browser, program.url).visit(stage.page, USUAL_PHONE, async (page) => {
    await follow(page, '我家');
    await findFlatField(page).fill(room);
    await page.getByRole('option', { name: `3栋2单元${room}` }).waitFor();
    await page.getByLabel('业主姓名').fill(name);
    await page.getByRole('button', { name: '发验证码' }).click();
    expect(await program.code(phone)).toMatch(/^\d{6}$/);
  });
});
