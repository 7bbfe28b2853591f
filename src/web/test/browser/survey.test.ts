/** Tests consultations on owners' and canvassers' phones, in a community that has never held a poll. */
import type { Browser, Page } from '@playwright/test';
import { open, type Clerk } from './desk.ts';
import { enterStair, openDoor, PHONE, openCanvasserPhone, tap, waitUntilQueued, waitUntilSent } from './doors.ts';
import { Estate, OWNERS } from './estate.ts';
import { ENGINES, expect, onTestFinished, SPRING, test } from './fixtures.ts';
import { askForCode, findCodeField, proveOwner } from './identity.ts';
import { answerAtDoor, publishList, signAtDoor } from './lists.ts';
import { makeOld } from './oldest.ts';
import type { Program } from './program.ts';
import { inSight } from './sight.ts';
import { axeViolations, shoot, tooSmall } from './site.ts';

const SURVEY = {
  purpose: 'opinion',
  title: '成立业委会以前，先问问大家',
  text: '筹备组想知道大家最关心什么。',
  convener: 'preparatory_group',
  questions: [
    { text: '最想先解决哪件事？', options: ['停车', '屋顶漏水', '路灯'], multiple: true },
    { text: '愿意当楼栋志愿者吗？', options: ['愿意', '不愿意'] },
  ],
};

function track(clerk: Clerk): Page {
  onTestFinished(async () => {
    await clerk.close();
    expect([...clerk.complaints, ...clerk.outside]).toEqual([]);
  });
  return clerk.page;
}

async function scanPoster(browser: Browser, program: Program, estate: Estate): Promise<Page> {
  const context = await browser.newContext({ ...PHONE, viewport: { width: 360, height: 640 } });
  await makeOld(context);
  return track(await open(browser, program, estate.page, context));
}

/** Checks that the screen is legible for older users, and that any form says that responses are not secret. */
async function inspectPhone(page: Page, name: string): Promise<void> {
  if ((await page.locator('.question, textarea').count()) > 0) await page.getByText(/不保密/).waitFor();
  await shoot(page, `list-${name}`);
  expect([await axeViolations(page), await tooSmall(page)], name).toEqual([[], []]);
}

/** Checks at both text sizes that the main button is visible and nothing scrolls sideways. */
async function inspectBothTextSizes(page: Page, name: string): Promise<void> {
  for (const size of ['large', 'usual']) {
    await page.getByRole('button', { name: '大字' }).click();
    await inspectPhone(page, `${name}-${size}`);
    expect(
      [await inSight(page.locator('.button.main')), await page.evaluate(() => document.documentElement.scrollWidth)],
      name,
    ).toEqual([1, 360]);
  }
}

const TO_IDENTITY = '下一步：确认是您本人';

const follow = (page: Page, name: string | RegExp): Promise<void> => page.getByRole('link', { name }).first().click();
const readTexts = async (page: Page, selector: string): Promise<string[]> =>
  (await page.locator(selector).allInnerTexts()).map((text) => text.replace(/\s+/g, ' '));

test.use({ serveOptions: SPRING });

for (const engine of ENGINES) {
  test(`a survey collects responses door to door and by phone before the first meeting (${engine})`, async ({
    browser,
    startProgram,
  }) => {
    const program = await startProgram({ engine });
    const estate = await Estate.create(program);
    const canvasser = await estate.addCanvasser(['3']);
    const { id } = await publishList(estate, SURVEY);
    const list = `${estate.path}/lists/${id}`;

    const door = track(await openCanvasserPhone(browser, program, canvasser));
    await door.getByRole('heading', { name: SURVEY.title }).waitFor();
    expect(await readTexts(door, 'section .go')).toEqual(['3栋1单元 还有 24 户']);
    await shoot(door, 'list-doors-home');
    await enterStair(door, '3栋1单元');
    await openDoor(door, '101');
    await tap(door, '记下');
    await door.getByRole('alert').getByText('请先选一个答案').waitFor();
    await door.getByLabel('停车').check();
    await tap(door, '记下');
    await door.getByRole('alert').getByText('请用手指在框里签名').waitFor();
    await inspectPhone(door, 'door');
    await signAtDoor(door);
    await waitUntilSent(door);

    // While offline, one owner changes their answer, another withdraws, and the phone discards the page.
    await door.context().setOffline(true);
    await answerAtDoor(door, '102', ['停车', '愿意']);
    await answerAtDoor(door, '103', ['路灯', '不愿意']);
    await answerAtDoor(door, '104', ['路灯']);
    await door.reload();
    await openDoor(door, '103');
    await tap(door, '重新填写');
    await door.getByLabel('屋顶漏水').check();
    await signAtDoor(door);
    await openDoor(door, '104');
    await tap(door, '业主要撤回');
    await signAtDoor(door);
    await waitUntilQueued(door, 5);
    const firstFloor = ['101 ✓ 已参加', '102 ✓ 已参加', '103 ✓ 已参加', '104 待问'];
    expect((await readTexts(door, '.door')).slice(0, 4)).toEqual(firstFloor);
    await shoot(door, 'list-stair');

    // Meanwhile, the owner of 102 answers differently by phone. That answer is newer, although the canvasser's is
    // uploaded last.
    await program.wait(120);
    const phone = await scanPoster(browser, program, estate);
    await follow(phone, SURVEY.title);
    await phone.getByLabel('路灯').check();
    await inspectPhone(phone, 'open');
    expect(await phone.locator('main').innerText()).toMatch(
      /不是表决，不产生决定[^]*最想先解决哪件事[^]*屋顶漏水[^]*面向：全小区的业主/,
    );

    await tap(phone, TO_IDENTITY);
    await phone.getByLabel('业主姓名').waitFor();
    await inspectPhone(phone, 'who');
    const owner = estate.findOwner('3', '102');
    await askForCode(phone, { ...owner, name: '路人甲' });
    await phone.getByRole('link', { name: '用纸质' }).waitFor();
    await inspectPhone(phone, 'no-code');

    const readCodeScreen = async (): Promise<string> => (await phone.innerText('main')).replace(/\d+ 秒/, '');
    const toStranger = await readCodeScreen();
    await tap(phone, '修改');
    await askForCode(phone, owner);
    await expect.poll(readCodeScreen).toBe(toStranger.replace('路人甲', owner.name));

    // Switching apps to read the SMS reloads the page.
    await phone.reload();
    await findCodeField(phone).fill(await program.code(owner.phone));
    expect(await program.codes(owner.phone)).toBe(1);
    await tap(phone, '下一步');

    const send = `以${owner.name}的名义提交`;
    await tap(phone, send);
    await phone.getByRole('alert').getByText('第 2 题还没有选').waitFor();
    expect(await inSight(phone.getByLabel('不愿意'))).toBe(1);
    await inspectPhone(phone, 'answer');
    await tap(phone, send);
    await phone.getByText('已记下您的回答').waitFor();
    await phone.getByText('调查可能提前结束').waitFor();

    await tap(phone, '撤回');
    await inspectPhone(phone, 'withdraw');
    await tap(phone, `以${owner.name}的名义撤回`);
    await phone.getByText('已撤回').waitFor();

    await phone.getByLabel('路灯').check();
    await phone.getByLabel('不愿意').check();
    await tap(phone, send);
    await tap(phone, '修改');
    await phone.getByLabel('屋顶漏水').check();
    await tap(phone, send);
    await phone.getByText('已记下您的回答').waitFor();
    expect(await readTexts(phone, '.card b')).toEqual(['屋顶漏水 · 路灯', '不愿意']);
    await inspectPhone(phone, 'answered');

    await door.context().setOffline(false);
    await waitUntilSent(door);
    expect((await readTexts(door, '.door')).slice(0, 4)).toEqual(firstFloor);
    const { items } = await estate.chair.ok<{ items: { way: string; signature?: string }[] }>('GET', `${list}/lines`);
    expect(items.filter(({ way, signature }) => way === 'door' && signature).length).toBe(6);

    await estate.chair.change('POST', `${list}/close`, {});
    await follow(phone, '看原文和进展');
    await phone.locator('.totals').first().waitFor();
    expect(await readTexts(phone, '.share-row')).toEqual([
      '停车 1 人 3.3% 58.10 ㎡ 2.4%',
      '屋顶漏水 2 人 6.6% 146.50 ㎡ 6.0%',
      '路灯 1 人 3.3% 73.25 ㎡ 3.0%',
      '没有回答 27 人 90.0% 2,211.60 ㎡ 91.5%',
      '愿意 0 人 0.0% 0.00 ㎡ 0.0%',
      '不愿意 1 人 3.3% 73.25 ㎡ 3.0%',
      '没选 2 人 6.6% 131.35 ㎡ 5.4%',
      '没有回答 27 人 90.0% 2,211.60 ㎡ 91.5%',
    ]);
    const shown = await phone.locator('main').innerText();
    expect(shown).toContain('不是表决，不产生决定');
    expect(shown).not.toMatch(new RegExp(`通过|三分之二|签名册|${owner.name}`));
    await inspectPhone(phone, 'totals');

    // The canvasser does not know that the survey has closed. The rejected response stays on the phone, with the reason.
    await answerAtDoor(door, '201', ['停车']);
    await door.getByRole('alert').getByText('3栋1单元201').waitFor();
    await tap(door, '知道了，删掉');
    await door.getByText('也没有要上门问的事').waitFor();
  });
}

test('a draft comment survives an expired owner token, and the reply appears next to its paragraph', async ({
  browser,
  program,
}) => {
  const estate = await Estate.create(program);
  const text = '业主大会每年至少召开一次。\n业主委员会每届任期五年。';
  const { id } = await publishList(estate, {
    purpose: 'comments',
    title: '议事规则草案',
    text,
    convener: 'preparatory_group',
  });
  const owner = estate.findOwner('5', '101');
  const phone = await scanPoster(browser, program, estate);
  await follow(phone, '议事规则草案');
  await follow(phone, '我要提意见');
  await proveOwner(phone, program, owner);
  await phone.getByLabel('对哪一段有意见').selectOption('2');
  await phone.getByLabel('您的意见').fill('五年太长，\n三年就够了。');
  await inspectPhone(phone, 'comment');
  await program.wait(3601);
  await tap(phone, `以${owner.name}的名义提交`);
  await phone.getByText('请再验证一次').waitFor();
  await proveOwner(phone, program, owner);
  await tap(phone, `以${owner.name}的名义提交`);
  await phone.getByText('待答复').waitFor();
  await inspectPhone(phone, 'commented');

  await estate.chair.signIn();
  await estate.chair.ok('POST', `${estate.path}/lists/${id}/comments/1/answer`, {
    body: { adopted: false, reason: '三年换届太频繁。' },
  });
  await follow(phone, '看原文和进展');
  await phone.getByText('收到意见 1 条，已答复 1 条').waitFor();
  expect(await readTexts(phone, 'ol.cards > li')).toEqual([
    '1业主大会每年至少召开一次。',
    '2业主委员会每届任期五年。 五年太长， 三年就够了。 未采纳三年换届太频繁。',
  ]);
  await inspectPhone(phone, 'comments');
});

test('a recorded vote opens after its notice period, refuses other buildings, and shows objections separately', async ({
  browser,
  program,
}) => {
  const estate = await Estate.create(program, { owners: [...OWNERS.slice(0, 1), ...OWNERS.slice(-1)] });
  const title = '3栋加装电梯';
  const { id, opens_at } = await publishList(estate, {
    purpose: 'signed_vote',
    subject: 'rebuilding',
    title,
    text: '方案见公告栏。',
    extent: [{ building: '3' }],
    convener: 'preparatory_group',
  });

  const phone = await scanPoster(browser, program, estate);
  await follow(phone, title);
  await phone.getByText('其中同意的人数和面积都到四分之三').waitFor();
  await inspectPhone(phone, 'vote-notice');
  expect(await phone.getByRole('radio').count()).toBe(0);

  await program.wait((Date.parse(opens_at) - (await program.now())) / 1000 + 1);
  await phone.reload();
  await phone.getByLabel('反对').check();
  await tap(phone, TO_IDENTITY);
  const neighbour = estate.findOwner('5', '601');
  await proveOwner(phone, program, neighbour);
  await phone.getByRole('alert').waitFor();
  await inspectPhone(phone, 'vote-outside');

  await tap(phone, '换一位业主');
  const owner = estate.findOwner('3', '101');
  await proveOwner(phone, program, owner);
  // The neighbour's choice must not be preselected for this owner.
  expect(await phone.getByLabel('反对').isChecked()).toBe(false);
  await phone.getByLabel('同意', { exact: true }).check();
  await inspectPhone(phone, 'vote');
  await tap(phone, `以${owner.name}的名义投出`);
  await phone.getByRole('heading', { name: '已记下：同意' }).waitFor();
  await phone.getByText('每户都表决了，就可能提前结束').waitFor();
  await inspectPhone(phone, 'voted');

  await follow(phone, '我有异议');
  await phone.getByRole('button', { name: `以${owner.name}的名义提交` }).waitFor();
  await shoot(phone, 'list-objection');
  await phone.goBack();
  await follow(phone, '看原文和进展');
  await phone.getByRole('link', { name: '您已表决' }).waitFor();
  await phone.getByText('已记下：同意').waitFor();

  await estate.chair.signIn();
  await estate.chair.change('POST', `${estate.path}/lists/${id}/close`, {});
  await phone.reload();
  await phone.locator('.totals .tag').getByText('通过', { exact: true }).waitFor();
  await follow(phone, '我有异议');
  await phone.getByLabel('您的异议').fill('电梯挡了对面楼的光。');
  await tap(phone, `以${owner.name}的名义提交`);
  await follow(phone, '看进展');
  await follow(phone, '看异议针对的事项');
  await phone.getByRole('heading', { name: '异议 1 件，未解决' }).waitFor();
  expect(await phone.locator('.totals').innerText()).toMatch(/^结果\s+通过\s+另有异议 1 件，未解决/);
  await inspectPhone(phone, 'vote-result');
  await follow(phone, '查我家的记录');
  await phone.getByRole('heading', { name: '已记下：同意' }).waitFor();
  expect(await phone.getByRole('button', { name: /修改|撤回/ }).count()).toBe(0);
});

test('one SMS code covers a survey, a comment and an issue for a week, but a recorded vote needs another', async ({
  browser,
  program,
}) => {
  const estate = await Estate.create(program);
  const owner = estate.findOwner('3', '501');
  const common = { convener: 'preparatory_group', days: 30 };
  const questions = [{ text: '您希望建在哪里？', options: ['北门', '地库入口'] }];
  await publishList(estate, { ...common, purpose: 'opinion', title: '充电棚建在哪里', questions });
  await publishList(estate, { ...common, purpose: 'comments', title: '停车办法草案', text: '地面车位先到先停。' });
  const lift = {
    purpose: 'signed_vote',
    subject: 'rebuilding',
    title: '3 栋 1 单元加装电梯',
    text: '装在北侧。',
    extent: [{ building: '3' }],
  };
  const vote = await publishList(estate, { ...common, ...lift });
  const payers = [
    { unit: owner.unit, weight: 100 },
    { unit: estate.findOwner('3', '601').unit, weight: 700 },
  ];
  await estate.chair.ok('POST', `${estate.path}/lists/${vote.id}/shares`, { body: { amount: 48_000_000, payers } });

  const phone = await scanPoster(browser, program, estate);
  const send = `以${owner.name}的名义提交`;
  /** Simulates a new scan in WeChat, which preserves only the cookie between visits. */
  const scanAgain = async (): Promise<void> => {
    await phone.evaluate(() => [sessionStorage, localStorage].forEach((storage) => storage.clear()));
    await phone.goto('about:blank');
    await phone.goto(program.url + estate.page);
  };
  await follow(phone, '停车办法草案');
  await follow(phone, '我要提意见');
  await proveOwner(phone, program, owner, { remember: true });
  await phone.getByLabel('您的意见').fill('访客车位太少。');
  await tap(phone, send);
  await phone.getByRole('heading', { name: '已收到您的意见' }).waitFor();

  await scanAgain();
  await phone.evaluate("window.taps = 0; addEventListener('click', (event) => (taps += event.detail), true)");
  await follow(phone, '充电棚建在哪里');
  await phone.getByLabel('北门').check();
  await tap(phone, send);
  await phone.getByRole('heading', { name: '已记下：北门' }).waitFor();
  expect(await phone.evaluate('taps')).toBe(3);
  await phone.getByText('这一条来自记住的手机').waitFor();
  await follow(phone, '回我家');
  await phone.getByText('我选了北门').waitFor();

  await scanAgain();
  await follow(phone, '报修、提问题');
  await phone.getByLabel('什么事').fill('五楼墙角一下雨就湿一片。');
  await phone.getByRole('checkbox').first().check();
  await tap(phone, send);
  await phone.getByRole('link', { name: '看进展' }).waitFor();
  await estate.chair.change('PUT', `${estate.path}/issues/1/assignment`, {
    summary: '楼道渗水',
    party: 'property_company',
  });
  await estate.chair.ok('POST', `${estate.path}/issues/1/replies`, { body: { text: '周五上门补漏。' } });
  await program.wait(7 * 86_400);
  await scanAgain();
  await follow(phone, /^我家$/);
  await phone.getByText('周五上门补漏').waitFor();
  await phone.getByText('五楼墙角一下雨就湿一片').waitFor();
  expect(await program.codes(owner.phone)).toBe(1);

  await program.wait((Date.parse(vote.opens_at) - (await program.now())) / 1000 + 1);
  await scanAgain();
  await follow(phone, lift.title);
  await phone.getByLabel('同意', { exact: true }).check();
  await tap(phone, TO_IDENTITY);
  await tap(phone, '发验证码');
  await findCodeField(phone).fill(await program.code(owner.phone, 1));
  await tap(phone, '下一步');
  await phone.getByText('您家预计出').waitFor();
  expect(await phone.innerText('main')).toMatch(
    /加装电梯，您同意吗？\s+您家预计出\s+6 万元\s+总价 48 万元[^]*同意[^]*通过的条件/,
  );
  // Scroll past the test clock's banner, which does not exist in production.
  await phone.locator('.phone-head').evaluate((head) => head.scrollIntoView());
  expect(await inSight(phone.locator('.choice'))).toBe(3);
  await inspectBothTextSizes(phone, 'price');
  await tap(phone, `以${owner.name}的名义投出`);
  await phone.getByRole('link', { name: '保存回执图片' }).waitFor();
  await inspectBothTextSizes(phone, 'receipt');
  expect(await program.codes(owner.phone)).toBe(2);
});

test('a canvasser sees a community that is beyond the first page of their account’s list', async ({
  browser,
  program,
}) => {
  const operator = await program.operator();
  for (let number = 1; number <= 200; number += 1) {
    await operator.ok('POST', '/api/v1/communities', {
      body: { name: `春晖里${number}区`, address: '湖滨路', rules: 'national' },
    });
  }
  const estate = await Estate.create(program);
  const { link } = await estate.chair.ok<{ link: string }>('POST', `${estate.path}/invitations`, {
    body: { role: 'member' },
  });
  await operator.ok('POST', '/api/v1/invitations/join', { body: { secret: link.slice(link.indexOf('#') + 1) } });
  await publishList(estate, SURVEY);
  expect(JSON.stringify(await operator.ok('GET', '/api/v1/work'))).not.toContain(estate.community);
  const door = track(await openCanvasserPhone(browser, program, operator));
  await door.getByText(SURVEY.title).waitFor();
});

test('a response sent after closing is not reported as saved', async ({ browser, program }) => {
  const estate = await Estate.create(program);
  const { id } = await publishList(estate, SURVEY);
  const phone = await scanPoster(browser, program, estate);
  const owner = estate.findOwner('3', '101');
  await follow(phone, SURVEY.title);
  await phone.getByLabel('路灯').check();
  await phone.getByLabel('不愿意').check();
  await tap(phone, TO_IDENTITY);
  await proveOwner(phone, program, owner);
  const send = phone.getByRole('button', { name: `以${owner.name}的名义提交` });
  await send.waitFor();
  await estate.chair.ok('POST', `${estate.path}/lists/${id}/close`);
  await send.click();
  await phone.getByRole('alert').getByText('这一步没有办成').waitFor();
  expect(await phone.locator('main').innerText()).not.toContain('内容还在');
});
