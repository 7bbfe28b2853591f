/** Corrections and nominations lose nothing, and file nothing twice, whatever happens between their steps. */
import { fileURLToPath } from 'node:url';
import type { JSHandle, Page } from '@playwright/test';
import { build, type Rolldown } from 'vite';
import type { Schema } from '../../src/base/query.ts';
import { expect, test as base } from './fixtures.ts';
import {
  addPhoto,
  agreeAndPledge,
  countHeldPhotos,
  fillAnswers,
  fillSender,
  pressMain,
  readReceiptNumber,
  RESUME,
  waitForStep,
} from './forms.ts';
import { proveOwner } from './identity.ts';
import type { Json } from './program.ts';
import { axeViolations, open, shoot, tooSmall } from './site.ts';
import { HELPER, OWNERS, Stage } from './stage.ts';
import type * as Suggestions from './suggestions.ts';
import { readCode } from './voter.ts';

const [ROOM, NAME, MOBILE] = OWNERS[0];
const OWNER = { unit: { building: '3', stair: '2', room: ROOM }, name: NAME };
const NEWCOMER = { unit: { building: '3', stair: '2', room: '501' }, name: '吴新来' };

/** A complete form, as 0.6.0 saved it. */
const ANSWERS = {
  sex: 'female',
  year: '1962',
  month: '3',
  political: '群众',
  education: '大专',
  occupation: '会计',
  resume: RESUME,
  plans: '',
  statements: {
    serves_property_company: 'no',
    owes_property_fee: 'yes',
    owes_maintenance_fund: 'no',
    illegal_building: 'no',
    dishonest_or_convicted: 'no',
  },
  pledged: true,
  publishable: true,
} as const;

const test = base.extend<{ stage: Stage; phone: Page }>({
  async stage({ program }, use) {
    // Registering then enrols no phone, so its form is the correction.
    const stage = await Stage.new(program, [{ key: 'identity_level', value: ['sms'], basis: 'S', source: '议事规则' }]);
    await stage.says(HELPER);
    await stage.publishRoll();
    await use(stage);
  },
  async phone({ browser, program, stage }, use) {
    const { page, context, complaints } = await open(browser, program.url + stage.page, { width: 360, height: 640 });
    await use(page);

    expect(complaints.filter((text) => !text.startsWith('Failed to load resource'))).toEqual([]);
    await context.close();
  },
});

async function inspect(phone: Page, name: string): Promise<void> {
  await shoot(phone, `steps-${name}`);
  expect([...(await axeViolations(phone)), ...(await tooSmall(phone))]).toEqual([]);
}

const goTo = (phone: Page, fragment: string): Promise<unknown> => phone.goto(phone.url().replace(/(#.*)?$/, fragment));

/** Lets the next matching POST reach the server, but drops its response. */
async function loseResponse(phone: Page, url: string): Promise<void> {
  let isLost = false;
  await phone.route(url, async (route) => {
    if (isLost || route.request().method() !== 'POST') return route.fallback();

    isLost = true;
    await route.fetch();
    await route.abort();
  });
}

async function submitInVain(phone: Page): Promise<void> {
  await pressMain(phone);
  await phone.getByText('您填的内容还在').waitFor();
}

async function listItems<Item>(stage: Stage, path: string): Promise<Item[]> {
  return (await stage.chair.ok<{ items: Item[] }>('GET', path)).items;
}

async function signInToStand(phone: Page, stage: Stage): Promise<void> {
  await goTo(phone, '#/nominate');
  await phone.getByRole('button', { name: '我要报名' }).click();
  await proveOwner(phone, stage.program, { ...OWNER, phone: MOBILE });
}

/** Performs a staff action on a form or nomination. */
async function actOnForm(stage: Stage, member: 0 | 1, id: string, action: string, body: Json): Promise<void> {
  const path = `${stage.path}/nominations/${id}`;
  await stage.members[member]!.change('POST', `${path}/${action}`, body, `${path}/look`, 'POST');
}

const readForm = (stage: Stage, id: string): Promise<Schema<'NominationDetails'>> =>
  stage.chair.ok<Schema<'NominationDetails'>>('POST', `${stage.path}/nominations/${id}/look`);

/** Opens the reviews, and sends a form with a photo and without a code. Returns its ID. */
async function sendUncheckedForm(phone: Page, stage: Stage, name: string): Promise<string> {
  await stage.waitFor('roll');
  await stage.step('open-nomination', {});
  await goTo(phone, '#/nominate');
  await phone.reload();

  await phone.getByRole('button', { name: '不用验证码' }).click();
  await fillSender(phone, { ...OWNER, name });
  await fillAnswers(phone);
  await addPhoto(phone);
  await pressMain(phone);
  await agreeAndPledge(phone);
  await pressMain(phone);
  await waitForStep(phone, '还要见个面');

  const [form] = await listItems<{ nomination: { id: string } }>(stage, `${stage.path}/nominations/forms`);
  return form!.nomination.id;
}

/** Goes from a nomination's status to the last step of its edit form, with another photo. */
async function chooseAnotherPhoto(phone: Page): Promise<void> {
  await phone.getByRole('button', { name: '修改报名表' }).click();
  await phone.getByRole('button', { name: '换照片' }).click();
  const buffer = await phone.screenshot();
  await phone.getByLabel('从相册选').setInputFiles({ name: 'new.png', mimeType: 'image/png', buffer });
  await phone.getByRole('button', { name: '就用这张' }).click();
  await phone.locator('.nominee img').waitFor();
  await agreeAndPledge(phone);
}

test('a registration survives going back, reloads and lost responses', async ({ phone, stage }) => {
  await goTo(phone, '#/claims');
  await pressMain(phone);
  await phone.getByText('请填姓名').waitFor();
  await inspect(phone, 'claim-1-errors');
  await fillSender(phone, { ...NEWCOMER, phone: '1390431778' });
  await phone.getByText('手机号是 11 位').waitFor();
  // Only the server knows that this number is too long for its country.
  await fillSender(phone, { ...NEWCOMER, phone: '+861234567890123' });
  await phone.getByLabel('房产证').check();
  await inspect(phone, 'claim-2');
  await pressMain(phone);

  await test.step('an unreadable file is refused at once, and photos outlast a reload', async () => {
    const buffer = Buffer.from('not a picture');
    await phone.getByLabel('从相册选').setInputFiles({ name: 'deed.jpg', mimeType: 'image/jpeg', buffer });
    await phone.getByText('这个文件打不开').waitFor();
    await addPhoto(phone);
    await inspect(phone, 'claim-3');
    await addPhoto(phone);

    await phone.reload();
    await phone.getByText('第 2 张').waitFor();
    await phone.goBack();
    await expect(phone.getByLabel('房产证')).toBeChecked();
    await phone.getByRole('link', { name: '返回' }).click();
    await expect(phone.getByLabel(/^姓名/)).toHaveValue(NEWCOMER.name);
    await inspect(phone, 'claim-1');

    for (const heading of ['您有哪种证明', '请拍下房产证', '请核对']) {
      await pressMain(phone);
      await waitForStep(phone, heading);
    }
    await phone.getByText('2 张照片').waitFor();
    await inspect(phone, 'claim-4');
  });

  await test.step('the server’s error leads to the phone number, which may be a landline', async () => {
    await pressMain(phone);
    await expect(phone.getByLabel(/^电话/)).toBeFocused();
    await phone.getByText('座机请带区号').waitFor();
    await phone.getByLabel(/^电话/).fill('010-00000000');
    await pressMain(phone);
    await waitForStep(phone, '请核对');
  });

  await test.step('neither the form nor a photo arrives twice', async () => {
    await loseResponse(phone, '**/claims');
    await submitInVain(phone);
    await phone.reload();

    await loseResponse(phone, '**/claims/*/files');
    await pressMain(phone);
    await waitForStep(phone, '表收到了，照片没传上去');
    await inspect(phone, 'claim-photo-failed');
    await phone.reload();
    await waitForStep(phone, '登记收到了');
    await inspect(phone, 'claim-5');

    expect(await listItems(stage, `/api/v1/communities/${stage.community}/claims`)).toHaveLength(1);
    await expect.poll(() => countHeldPhotos(phone)).toBe(0);
  });

  await test.step('without a mobile number, the receipt is the way back', async () => {
    expect(await phone.locator('main').innerText()).not.toMatch(/短信|验证码/);
    const link = await readCode(phone, phone.getByRole('img', { name: '回执的二维码' }));
    const download = phone.waitForEvent('download');
    await phone.getByRole('link', { name: '保存回执图片' }).click();
    expect((await download).suggestedFilename()).toMatch(/\.png$/);

    await phone.goBack();
    await phone.getByRole('link', { name: '我要报名' }).waitFor();

    const other = await phone.context().newPage();
    await other.goto(link);
    await expect(other.getByRole('button', { name: /^删除/ })).toHaveCount(2);
    expect(await other.locator('main').innerText()).not.toMatch(/短信|验证码/);
  });
});

async function registerWithPhotos(phone: Page, count: number): Promise<void> {
  await goTo(phone, '#/claims');
  await fillSender(phone, { ...NEWCOMER, phone: '13904317788' });
  await phone.getByLabel('房产证').check();
  await pressMain(phone);

  for (let added = 0; added < count; added += 1) await addPhoto(phone);
  await pressMain(phone);
  await phone.getByRole('button', { name: '提交登记' }).click();
}

async function expectStoredPhotos(phone: Page, count: number): Promise<void> {
  await phone.getByRole('button', { name: '查看或撤回' }).click();
  await expect(phone.getByRole('button', { name: /^删除/ })).toHaveCount(count);
}

test('leaving out a photo whose response was lost does not lose the next one', async ({ phone }) => {
  await loseResponse(phone, '**/claims/*/files');
  await registerWithPhotos(phone, 2);
  await phone.getByRole('button', { name: '这张不传了' }).click();

  await expectStoredPhotos(phone, 2);
});

test('a photo that failed is sent when the form is opened in a new tab', async ({ phone }) => {
  await phone.route('**/claims/*/files', (route) => route.abort());
  await registerWithPhotos(phone, 1);
  await waitForStep(phone, '表收到了，照片没传上去');

  const reopened = await phone.context().newPage();
  await reopened.goto(phone.url());
  await expectStoredPhotos(reopened, 1);

  const saved = await reopened.evaluate(() => JSON.stringify({ ...localStorage }));
  expect(saved).not.toMatch(new RegExp(`secret|${NEWCOMER.name}`));
});

test('a photo from another tab does not pass for the one that is still waiting', async ({ phone, program }) => {
  await phone.route('**/claims/*/files', (route) => route.abort());
  const answer = phone.waitForResponse('**/claims');
  await registerWithPhotos(phone, 1);
  const { number, secret } = (await (await answer).json()) as Schema<'ClaimMade'>;
  await waitForStep(phone, '表收到了，照片没传上去');
  const upload = { raw: await phone.screenshot(), headers: { 'Yepiao-Secret': secret } };
  await program.ok('POST', `/api/v1/public/claims/${number}/files`, upload);

  const reopened = await phone.context().newPage();
  await reopened.goto(phone.url());
  await expectStoredPhotos(reopened, 2);
});

test('a decision ends an upload that was still waiting', async ({ phone, stage }) => {
  await phone.route('**/claims/*/files', (route) => route.abort());
  await registerWithPhotos(phone, 1);
  await waitForStep(phone, '表收到了，照片没传上去');

  const claims = `/api/v1/communities/${stage.community}/claims`;
  const [claim] = await listItems<{ id: string }>(stage, claims);
  const decision = { reason: 'not_proven', answer: '没有证明' };
  await stage.chair.change('POST', `${claims}/${claim?.id}/reject`, decision, `${claims}/${claim?.id}/look`, 'POST');
  await phone.reload();
  await phone.getByText('没有通过').waitFor();
  await expect.poll(() => countHeldPhotos(phone)).toBe(0);

  const reopened = await phone.context().newPage();
  await reopened.goto(phone.url());
  await waitForStep(reopened, '您是哪一户');
});

test('a portrait that failed is sent when the nomination is opened in a new tab', async ({ phone, stage }) => {
  await phone.route('**/nominations/*/photo', (route) => route.abort());
  await goTo(phone, '#/nominate');
  await phone.getByRole('button', { name: '不用验证码' }).click();
  await fillSender(phone, OWNER);
  await fillAnswers(phone);
  await addPhoto(phone);
  await pressMain(phone);
  await agreeAndPledge(phone);
  await pressMain(phone);
  await waitForStep(phone, '表收到了，照片没传上去');

  const reopened = await phone.context().newPage();
  await reopened.goto(phone.url());
  await waitForStep(reopened, '还要见个面');
  const [form] = await listItems<{ nomination: { id: string } }>(stage, `${stage.path}/nominations/forms`);
  expect((await readForm(stage, form!.nomination.id)).nominee?.form.photo).toBeDefined();
});

test('the page says so if a photo was lost before it was sent', async ({ phone }) => {
  await phone.evaluate(() => Object.defineProperty(window, 'indexedDB', { value: undefined }));
  await phone.route('**/claims/*/files', (route) => route.abort());
  await registerWithPhotos(phone, 1);
  await waitForStep(phone, '表收到了，照片没传上去');

  await phone.reload();
  await phone.getByText('有一张照片没能保存下来').waitFor();
  await pressMain(phone);
  await phone.getByText('还没有照片').waitFor();
});

test('a correction from the community page starts with what is wrong', async ({ phone, stage }) => {
  await phone.goto(`${stage.program.url}/e/${stage.community}#/register/correct`);
  await phone.getByLabel('哪里不对').fill('面积应为 89.56');
  await pressMain(phone);
  await fillSender(phone, OWNER);
  await phone.getByLabel('房产证').check();
  await pressMain(phone);

  // Both the page and the form guard against double taps, and neither may swallow a single one.
  await phone.getByRole('button', { name: '先不放照片' }).evaluate(async (button) => {
    await new Promise((resolve) => setTimeout(resolve, 500));
    button.dispatchEvent(
      new PointerEvent('click', { bubbles: true, cancelable: true, detail: 1, pointerType: 'touch' }),
    );
  });
  await expect(phone.locator('.answer-rows')).toContainText(/面积应为 89.56.*没有填/);

  await phone.getByRole('button', { name: '提交登记' }).press('Enter');
  await waitForStep(phone, '登记收到了');
  await phone.getByText('还没有照片').waitFor();
});

test('a form without a code that is changed after a lost response replaces the first one', async ({ phone, stage }) => {
  await goTo(phone, '#/nominate');
  await phone.getByRole('button', { name: '不用验证码' }).click();
  await inspect(phone, 'nominate-0');
  await fillSender(phone, { ...OWNER, name: '丁建' });
  await fillAnswers(phone, { year: '１９６２', month: '3月' });
  await pressMain(phone);
  await agreeAndPledge(phone);
  await phone.getByText('1962年3月').waitFor();

  await phone.getByRole('button', { name: '修改 基本情况' }).click();
  await phone.getByLabel('出生年份').fill('2015');
  await pressMain(phone);
  await phone.getByText('未满十八周岁').waitFor();
  await phone.getByLabel('出生年份').fill('1962');
  await pressMain(phone);
  await waitForStep(phone, '请核对');

  await loseResponse(phone, '**/nominations/forms');
  await submitInVain(phone);
  await expect(phone.getByRole('alert')).toContainText('不能确定是否已经提交');
  await phone.getByRole('button', { name: '修改 报名人' }).click();
  await fillSender(phone, { ...OWNER, phone: '+852 0000 0000' });
  await phone.getByRole('button', { name: `以${NAME}的名义报名` }).click();

  await waitForStep(phone, '还要见个面');
  await inspect(phone, 'nominate-7-unchecked');
  const forms = await listItems<object>(stage, `${stage.path}/nominations/forms`);
  expect(forms).toMatchObject([{ state: 'ready', nomination: { name: NAME } }]);
});

test('a nomination with a code keeps its photo through a lost signal and a lost response', async ({ phone, stage }) => {
  await signInToStand(phone, stage);
  await waitForStep(phone, '您是否有这些情况');
  await phone.getByLabel('是', { exact: true }).first().check();
  await phone.getByText('也可以报名').waitFor();
  await pressMain(phone);
  await expect(phone.getByText('请选“是”或“否”')).toHaveCount(4);
  await inspect(phone, 'nominate-1-errors');

  await phone.context().setOffline(true);
  await fillAnswers(phone);
  await addPhoto(phone);
  await inspect(phone, 'nominate-4');
  await pressMain(phone);
  await expect(phone.locator('.nominee')).toContainText(new RegExp(`${NAME}.*3栋 · \\d0–\\d9岁.*${RESUME}`));
  await inspect(phone, 'nominate-5');
  await agreeAndPledge(phone);
  await inspect(phone, 'nominate-6');

  for (const [row, name] of [
    ['五项情况', 'nominate-1'],
    ['基本情况', 'nominate-2'],
  ] as const) {
    await phone.getByRole('button', { name: `修改 ${row}` }).click();
    await inspect(phone, name);
    await pressMain(phone);
    await waitForStep(phone, '请核对');
  }
  await submitInVain(phone);

  await phone.context().setOffline(false);
  await loseResponse(phone, '**/nominations/own');
  await submitInVain(phone);
  await phone.reload();

  await phone.getByRole('button', { name: '修改 公开的内容' }).click();
  await phone.getByRole('button', { name: '改介绍' }).click();
  await phone.getByLabel('当选后想做什么').fill('先管好电梯。');
  await inspect(phone, 'nominate-3');
  for (const heading of ['这样公开', '请核对', '报名收到了']) {
    await pressMain(phone);
    await waitForStep(phone, heading);
  }
  await inspect(phone, 'nominate-7');

  const nominations = await listItems<Schema<'Nomination'>>(stage, `${stage.path}/nominations`);
  expect(nominations).toMatchObject([{ number: (await readReceiptNumber(phone)).replace('-', '') }]);
  const details = await stage.chair.ok<object>('POST', `${stage.path}/nominations/${nominations[0]?.id}/look`);
  expect(details).toMatchObject({ nominee: { form: { plans: '先管好电梯。' } }, photos: [{}] });
});

test('drafts that 0.6.0 saved still open', async ({ phone, stage }) => {
  const drafts = {
    claim: { ...NEWCOMER, phone: '13904317788', basis: 'contract', note: '去年买的' },
    'nomination.wish': { toLook: false, toAct: false, toSkipCode: true },
    'nomination.unchecked': { ...OWNER, phone: '', answers: ANSWERS },
    [`nomination.${NAME}`]: { ...ANSWERS, education: '本科' },
  };
  await phone.evaluate((all) => {
    for (const [name, fields] of Object.entries(all))
      sessionStorage.setItem(`yepiao.draft.${location.pathname}.${name}`, JSON.stringify({ at: Date.now(), fields }));
  }, drafts);

  async function readCheckStep(stepCount: number): Promise<string> {
    for (let step = 1; step < stepCount; step += 1) {
      await phone.getByText(`${step}/${stepCount}`).waitFor();
      await pressMain(phone);
    }
    return phone.locator('.answer-rows').innerText();
  }

  await goTo(phone, '#/claims');
  expect(await readCheckStep(4)).toMatch(/3栋2单元501[^]*吴新来[^]*13904317788[^]*购房合同/);
  await expect(phone.getByRole('textbox')).toHaveValue('去年买的');

  await goTo(phone, '#/nominate');
  expect(await readCheckStep(7)).toMatch(new RegExp(`${NAME}[^]*欠缴物业费[^]*女 · 1962年3月 · 群众 · 大专`));

  await phone.getByRole('button', { name: '修改 报名人' }).click();
  await phone.getByRole('button', { name: '改用验证码' }).click();
  await signInToStand(phone, stage);
  expect(await readCheckStep(6)).toContain('本科');
  await pressMain(phone);
  await waitForStep(phone, '报名收到了');
});

test('another page can prefill a nomination', async ({ phone, stage }) => {
  const entry = fileURLToPath(new URL('suggestions.ts', import.meta.url));
  const [{ output }] = (await build({
    configFile: false,
    logLevel: 'silent',
    define: { 'process.env.NODE_ENV': '"production"' },
    build: { write: false, lib: { entry, name: 'suggestions', formats: ['iife'] } },
  })) as [Rolldown.RolldownOutput];

  async function openFrontPage(): Promise<JSHandle<typeof Suggestions>> {
    await phone.goto(stage.program.url);
    return phone.evaluateHandle(`(() => { ${output[0].code}; return suggestions; })()`);
  }

  async function suggestAndOpen(fragment: string): Promise<void> {
    const given = { page: stage.page, owner: OWNER, answers: ANSWERS, photo: [...(await phone.screenshot())] };
    const suggestions = await openFrontPage();

    await suggestions.evaluate(async ({ suggestNomination }, { page, owner, answers, photo }) => {
      const file = new Blob([Uint8Array.from(photo)], { type: 'image/png' });
      await suggestNomination(page, owner.name, { ...answers, pledged: false }, file);
    }, given);
    await phone.goto(stage.program.url + stage.page + fragment);
  }

  await suggestAndOpen('#/nominate');
  await proveOwner(phone, stage.program, { ...OWNER, phone: MOBILE });
  await phone.getByText('照片和介绍').waitFor();
  await phone.getByLabel('我承诺').check();
  await pressMain(phone);
  await waitForStep(phone, '报名收到了');
});

test('a new photo is previewed, and sent only with the edited form', async ({ phone, stage }) => {
  const id = await sendUncheckedForm(phone, stage, NAME);
  const readPhoto = async (): Promise<string | undefined> => (await readForm(stage, id)).nominee?.form.photo;
  const refusedPhoto = await readPhoto();

  await test.step('a dismissed form is resubmitted with another photo', async () => {
    await actOnForm(stage, 0, id, 'dismiss', { reason: '照片看不清' });
    await phone.reload();
    await chooseAnotherPhoto(phone);
    await phone.getByRole('button', { name: '保存修改' }).click();

    await phone.getByText('照片已经收到').waitFor();
    expect(await readPhoto()).not.toBe(refusedPhoto);
    expect((await readForm(stage, id)).form_state).toBe('ready');
  });

  await test.step('a published candidate reads the consequence, and cancels', async () => {
    for (const member of [0, 1] as const)
      await actOnForm(stage, member, id, 'reviews', { verdict: 'accept', saw_document: true });
    await stage.publishCandidates();
    const published = await readForm(stage, id);

    await phone.reload();
    await chooseAnotherPhoto(phone);
    await phone.getByText('整份名单也要重新公示').waitFor();
    await inspect(phone, 'edit-published');
    await phone.getByRole('button', { name: '不改了' }).click();

    await phone.getByRole('heading', { name: '审查通过' }).waitFor();
    expect((await readForm(stage, id)).nomination).toEqual(published.nomination);
    await expect.poll(() => countHeldPhotos(phone)).toBe(0);
  });
});

test('an edit that a review has overtaken is reported as not saved', async ({ phone, stage }) => {
  const id = await sendUncheckedForm(phone, stage, NAME);
  await actOnForm(stage, 0, id, 'dismiss', { reason: '照片看不清' });
  await phone.reload();
  await chooseAnotherPhoto(phone);

  await actOnForm(stage, 1, id, 'reviews', { verdict: 'accept', saw_document: true });
  const reviewed = await readForm(stage, id);
  await phone.getByRole('button', { name: '保存修改' }).click();

  await expect(phone.getByRole('alert')).toContainText('没有保存');
  await phone.getByText('一位工作人员核对过了').waitFor();
  expect((await readForm(stage, id)).nomination).toEqual(reviewed.nomination);

  await phone.getByRole('button', { name: '修改报名表' }).click();
  await phone.locator('.nominee img').waitFor();
});

test('a dismissed form’s name is corrected without filling it in again', async ({ phone, stage }) => {
  const id = await sendUncheckedForm(phone, stage, '丁建果');
  await actOnForm(stage, 0, id, 'dismiss', { reason: '姓名不对' });
  await phone.reload();

  await phone.getByRole('button', { name: '修改报名表' }).click();
  await inspect(phone, 'edit-preview');
  await phone.getByRole('button', { name: '改姓名房号' }).click();
  await phone.getByLabel(/^姓名/).fill(NAME);
  await pressMain(phone);
  await agreeAndPledge(phone);
  await phone.getByRole('button', { name: '保存修改' }).click();

  await phone.getByText('照片已经收到').waitFor();
  expect(await readForm(stage, id)).toMatchObject({
    form_state: 'ready',
    nominee: { form: { name: NAME, resume: RESUME } },
  });
});
