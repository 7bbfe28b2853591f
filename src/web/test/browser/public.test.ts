/** The public page in a real browser, on top of the real program, from the publication of the roll to the announcement. */
import type { Browser, Page } from '@playwright/test';
import { expect, test } from './fixtures.ts';
import { agreeAndPledge, fillAnswers, fillSender, pressMain, RESUME } from './forms.ts';
import { findCodeField, proveOwner } from './identity.ts';
import { Program, type Person } from './program.ts';
import { LAPTOP, PHONE, Reader, text } from './reader.ts';
import { inSight } from './sight.ts';
import { axeViolations, open, shoot } from './site.ts';
import { FORM, OWNERS, Stage } from './stage.ts';

let browser: Browser;
let program: Program;
let stage: Stage;
let reader: Reader;

test.beforeEach(async ({ browser: sharedBrowser, startProgram }) => {
  browser = sharedBrowser;
  program = await startProgram();
  stage = await Stage.new(program);
  reader = new Reader(browser, program.url + stage.page);
});

const visit: Reader['visit'] = (...given) => reader.visit(...given);
const sound: Reader['sound'] = (...given) => reader.sound(...given);

test('says of a poll that is not public, or not there, what to do', async () => {
  await visit('', PHONE, async (page) => {
    await page.getByText('没有找到这次表决').waitFor();
    expect(await axeViolations(page)).toEqual([]);
  });
});

test('marks a correction on the roll, and lists it', async () => {
  const own = await Stage.new(program);
  await own.publishRoll();
  const roll = `/api/v1/communities/${own.community}/roll`;
  const { unit } = await own.chair.ok('GET', `${roll}/card?unit=3-2-101`);
  await own.chair.ok('POST', `${roll}/units/${unit.id}/correct`, { body: { area_centi_m2: 9194, reason: '房产证' } });
  await new Reader(browser, program.url + own.page).visit('#/roll', PHONE, async (page) => {
    await page.waitForSelector('text=原来：丁** · 住宅 · 80.56 ㎡');
    await page.fill('input', '3-2-101');
    await page.keyboard.press('Enter');
    await page.waitForSelector('li:has-text("91.94 ㎡") .tag:text-is("公示后更正")');
    expect(await axeViolations(page)).toEqual([]);
    await shoot(page, 'roll-corrected');
  });
});

/** Which camera each field for a file opens, and what it takes. */
const cameras = (page: Page): Promise<(string | null)[][]> => page.locator('input[type=file]').evaluateAll((all) => all.map((own) => [own.getAttribute('capture'), own.getAttribute('accept')]));

/** A picture, drawn in the browser. Its edge is transparent, as in a photo that was cut out. */
async function picture(page: Page): Promise<Buffer> {
  const address = await page.evaluate(() => {
    const canvas = document.createElement('canvas');
    [canvas.width, canvas.height] = [1200, 1600];
    const brush = canvas.getContext('2d') as CanvasRenderingContext2D;
    brush.fillStyle = '#8aa';
    brush.fillRect(100, 100, 1000, 1400);
    return canvas.toDataURL('image/png');
  });
  return Buffer.from(address.slice(address.indexOf(',') + 1), 'base64');
}

test('the public page follows a poll from its draft to its cancellation', async () => {
  await test.step('shows the roll while it hangs out, to the keyboard alone', async () => {
    await stage.publishRoll();
    await sound(['', '#/items', '#/roll', '#/claims', '#/notices', '#/objections', '#/objections/roll', '#/calendar'], 'roll');
    await visit('', PHONE, async (page) => {
      // To the large button by Tab alone.
      for (let turn = 0; turn < 20; turn += 1) {
        await page.keyboard.press('Tab');
        if ((await page.evaluate(() => document.activeElement?.textContent))?.includes('查我家的房号')) break;
      }
      await page.keyboard.press('Enter');
      await page.waitForSelector('input');
      expect(await page.evaluate(() => document.activeElement?.tagName)).toBe('H1');
      for (let turn = 0; turn < 10; turn += 1) {
        await page.keyboard.press('Tab');
        if ((await page.evaluate(() => document.activeElement?.tagName)) === 'INPUT') break;
      }
      await page.keyboard.type('3-2-101');
      await page.keyboard.press('Enter');
      await page.waitForSelector('.cards');
      expect(await text(page)).toContain('丁**');
      expect(await text(page)).toContain('80.56 ㎡');
      expect(await text(page)).not.toContain('丁建国');
      // Somebody else is not found beside it.
      expect(await page.locator('.cards > li').count()).toBe(1);
      // No machine that searches the web keeps it.
      const roll = await fetch(`${program.url}/api/v1/public/polls/${stage.poll}/roll?limit=1`);
      expect([roll.status, roll.headers.get('x-robots-tag')]).toEqual([200, 'noindex, nofollow, noarchive']);
      expect(await page.locator('meta[name=robots]').getAttribute('content')).toBe('noindex, nofollow, noarchive');
      await page.fill('input', '9-9-999');
      await page.keyboard.press('Enter');
      await page.waitForSelector('text=名册上没有找到这个房号');
    });
  });

  await test.step('says what is decided and by which rules, each with where it stands', async () => {
    await visit('#/items', PHONE, async (page) => {
      const words = await text(page);
      for (const title of ['选举业主委员会委员', '是否选聘绿园物业服务有限公司', '是否续筹维修资金']) expect(words).toContain(title);
      expect(words).toContain('三分之二以上参加，表决才有效。《民法典》第二百七十八条');
      // The special matter needs more than the ordinary one.
      expect(words.match(/四分之三以上都同意。《民法典》第二百七十八条/g)?.length).toBe(1);
      expect(words.match(/过半数都同意。《民法典》第二百七十八条/g)?.length).toBe(2);
      // The limit is said as a number: the one that stands nearest is that of the alternates.
      expect(words).toContain('在选票上最多选 5 人');
      await page.getByText('看全部规则').click();
      expect(await text(page)).not.toMatch(/[a-z]{3}/i);
      const rules = await page.locator('.rules dd').allInnerTexts();
      expect(rules.length).toBeGreaterThan(20);
      expect(rules.filter((rule) => !/出处：\S|没有查到明文规定/.test(rule))).toEqual([]);
      expect(await axeViolations(page)).toEqual([]);
    });
    await visit('#/calendar', PHONE, async (page) => {
      const words = await text(page);
      // Its notice hangs nowhere yet.
      expect(words).toMatch(/名册公示[^]*网上公布 \d{4}年\d+月\d+日[^]*公告还没有贴齐[^]*最早到 \d{4}年\d+月\d+日/);
      expect(words).toContain('《民法典》第二百零一条、二百零三条');
      expect(words).toMatch(/每一步[^]*公示名册/);
    });
  });

  await test.step('shows a notice word for word, and catches one that was changed', async () => {
    const digest = await stage.notice();
    await sound(['#/notices', `#/notices/${digest}`], 'notice');
    await visit('#/notices', PHONE, async (page) => {
      await page.locator('.notices a').click();
      await page.waitForSelector('text=内容和校验码相符');
      expect(await text(page)).not.toContain(digest);
      await page.locator('summary', { hasText: '公告校验码' }).click();
      expect(await text(page)).toContain(digest);
      // Nobody has hung it anywhere yet.
      expect(await text(page)).toContain('这些位置还没有张贴的照片');
    });
    reader.spoil = (asked) => (asked.endsWith('/frozen') ? { status: 200, type: 'application/json', body: '{}' } : undefined);
    await visit(`#/notices/${digest}`, PHONE, async (page) => {
      await page.waitForSelector('text=请不要相信这份公告');
    });
    reader.mend();
  });

  await test.step('takes an objection, and says which field is wrong', async () => {
    await visit('#/objections/roll', PHONE, async (page) => {
      await page.getByLabel('您的意见').focus();
      await page.keyboard.insertText('长'.repeat(2332));
      await page.waitForSelector('text=请删去 332 个字');
      expect(await page.getByLabel('您的意见').inputValue()).toHaveLength(2332);
      await page.getByLabel('您的意见').fill('我家的面积\t与房产证不符');
      await page.getByLabel('您的姓名').fill('王小明');
      await page.getByLabel('您家的房号').fill('3栋2单元102');
      await page.getByLabel('怎么联系您').fill('倒着\u202e写');
      await page.click('button[type=submit]');
      await page.waitForSelector('[aria-invalid]');
      expect(await axeViolations(page)).toEqual([]);
      expect(await page.evaluate(() => document.activeElement?.getAttribute('aria-invalid'))).toBe('true');
      await page.getByLabel('怎么联系您').fill('13904317788');
      await page.click('button[type=submit]');
      await page.waitForSelector('text=已经收到');
      expect(await text(page)).toMatch(/您的编号是\s*1/);
    });
    await stage.answer(1);
    await visit('#/objections', PHONE, async (page) => {
      expect(await text(page)).toContain('王**');
      expect(await text(page)).toContain('不成立');
      expect(await text(page)).not.toMatch(/王小明|13904317788|102/);
    });
  });

  await test.step('takes a correction with a photo, and a code to its phone finds it again', async () => {
    await visit('#/claims', PHONE, async (page) => {
      await page.getByRole('link', { name: '名册写错了' }).click();
      await page.getByLabel('哪里不对').fill('名册上没有我');
      await pressMain(page);
      await fillSender(page, { unit: { building: '3', room: '501' }, name: '吴新来', phone: '139 0431 7788' });
      await page.getByLabel('购房合同').check();
      await pressMain(page);
      // A phone opens the camera at its back; a file can be chosen too.
      expect(await cameras(page)).toEqual([['environment', 'image/*'], [null, 'image/*,application/pdf']]);
      await page.locator('input[type=file]').first().setInputFiles({ name: 'a.png', mimeType: 'image/png', buffer: await picture(page) });
      await page.getByRole('button', { name: '下一步' }).click();
      await page.getByRole('button', { name: '提交登记' }).click();
      await page.getByRole('button', { name: '查看或撤回' }).click();
      await page.waitForSelector('text=照片 1');
      expect(await text(page)).not.toMatch(/口令|[\w-]{43}/);
      expect(await axeViolations(page)).toEqual([]);
      await shoot(page, 'claim-made');
    });
    await visit('#/claims', PHONE, async (page) => {
      await page.getByText('登记过了，换了手机').click();
      await page.getByText('办过了，查看结果').click();
      await page.getByLabel('办理时填的手机号').fill('13904317788');
      await page.getByRole('button', { name: '发验证码' }).click();
      await findCodeField(page).fill(await program.code('13904317788'));
      await page.getByRole('button', { name: '下一步' }).click();
      await page.waitForSelector('text=等待核对');
      await page.getByText('撤回登记').click();
      await page.getByText('立即删除').click();
      await page.waitForSelector('text=已经撤回');
    });
  });

  await test.step('lets an owner stand: code, answers, photo, preview, and then the receipt', async () => {
    await stage.waitFor('roll');
    await stage.step('open-nomination', {});
    await sound(['', '#/nominate', '#/calendar'], 'nominating');
    await visit('', PHONE, async (page) => void (await page.getByText(/^到 .*\d+月\d+日.*24:00/).first().waitFor()));
    const [room, name, phone] = OWNERS[0];
    await visit('#/nominate', PHONE, async (page) => {
      await page.getByRole('button', { name: '我要报名' }).click();
      await proveOwner(page, program, { unit: { building: '3', stair: '2', room }, name, phone });
      await fillAnswers(page);
      // Here the one that looks at whoever holds the phone.
      expect(await cameras(page)).toEqual([['user', 'image/*'], [null, 'image/*']]);
      await page.locator('input[type=file]').first().setInputFiles({ name: 'a.png', mimeType: 'image/png', buffer: await picture(page) });
      await page.getByRole('button', { name: '就用这张' }).click();
      await page.getByRole('button', { name: '改介绍' }).click();
      await page.getByLabel('职业或专长').fill(String(FORM['occupation']));
      await pressMain(page);
      await agreeAndPledge(page);
      await page.getByRole('button', { name: `以${name}的名义报名` }).click();
      await page.waitForSelector('text=报名收到了');
      expect(await text(page)).not.toMatch(/口令/);
      await page.getByRole('button', { name: '修改或退出' }).click();
      await page.waitForSelector('text=照片已经收到');
      expect(await axeViolations(page)).toEqual([]);
      await shoot(page, 'nominated');
    });
    await stage.acceptAll();
  });

  await test.step('lets whoever was recommended agree, change the form, and withdraw', async () => {
    const [room, name, phone] = OWNERS[6];
    const entry = { origin: { type: 'owners', voters: [2, 3] }, unit: { building: '3', stair: '2', room }, name, form: { sex: 'female', birth: { year: 1958, month: 5 } } };
    const made = await (stage.members[0] as Person).ok('POST', `${stage.path}/nominations`, { body: entry });
    const handed = `#/nominate/${made.number}.${made.secret}`;
    await visit(handed, PHONE, async (page) => {
      await page.waitForSelector('text=有人推荐您');
      // The secret does not stay in the address bar.
      expect(page.url().endsWith('#/nominate')).toBe(true);
      expect(await axeViolations(page)).toEqual([]);
      await shoot(page, 'recommended');
      await page.getByRole('button', { name: '我同意，去填表' }).click();
      await proveOwner(page, program, { unit: entry.unit, name, phone });
      await fillAnswers(page);
      await pressMain(page);
      await agreeAndPledge(page);
      await page.getByRole('button', { name: `以${name}的名义报名` }).click();
      await page.getByRole('button', { name: '修改或退出' }).click();
      await page.waitForSelector('text=正在审查');
      expect(await text(page)).not.toMatch(/口令|[\w-]{43}/);
      expect(await axeViolations(page)).toEqual([]);
      await shoot(page, 'consented');

      await page.getByText('修改报名表').click();
      await page.getByRole('button', { name: '改介绍' }).click();
      expect(await page.getByLabel('简历').inputValue()).toBe(RESUME);
      await page.getByLabel('当选后想做什么').fill('先管好电梯。');
      await pressMain(page);
      // Pledge and consent are given anew with each form.
      for (const [tick, complaint] of [['我同意公开', '同意公开，才能报名'], ['我承诺', '请先勾选承诺']] as const) {
        await page.getByLabel(tick).waitFor();
        await pressMain(page);
        await page.getByText(complaint).waitFor();
        expect(await axeViolations(page)).toEqual([]);
        await page.getByLabel(tick).check();
        await pressMain(page);
      }
      await page.waitForSelector('form', { state: 'detached' });
      const looked = await stage.chair.ok('POST', `${stage.path}/nominations/${made.id}/look`);
      expect(JSON.stringify(looked)).toContain('先管好电梯。');

      await page.getByText('退出报名').click();
      await page.getByText('确定退出报名').click();
      await page.waitForSelector('text=已经退出');
      // That it was received is no news any more.
      expect(await text(page)).not.toContain('报名收到了');
      expect(await axeViolations(page)).toEqual([]);
      await shoot(page, 'withdrawn');
    });
    // What the staff handed over opens nothing any more.
    await visit(handed, PHONE, async (page) => {
      await page.waitForSelector('[role=alert]');
      expect(await text(page)).not.toContain('已退出');
    });
  });

  await test.step('takes the roll down when its time is over, also from a page that is left open', async () => {
    const { page, context } = await open(browser, `${program.url}${stage.page}#/roll`, PHONE);
    await page.waitForSelector('text=名册公示期已满');
    expect(await text(page)).not.toContain('丁**');
    await context.close();
    // Back to the publication: it hangs out again, somebody opens it, and time passes.
    await stage.step('go-back', { to: 'roll_published', reason: '名册漏了一户' });
    const left = await open(browser, 'about:blank', PHONE);
    await left.page.clock.install();
    await left.page.goto(`${program.url}${stage.page}#/roll`);
    await left.page.getByText('看整个名册').click();
    await left.page.waitForSelector('text=丁**');
    await stage.waitFor('roll');
    // Caches keep an answer for a minute.
    await left.page.clock.fastForward(61_000);
    await left.page.waitForSelector('text=名册公示期已满');
    expect(await text(left.page)).not.toContain('丁**');
    await left.context.close();
  });

  await test.step('shows the candidates with photos, and why they stand in this order', async () => {
    await stage.step('open-nomination', {});
    await stage.acceptAll();
    for (const owner of OWNERS.slice(1, 6)) await stage.nominate(owner);
    await stage.publishCandidates();
    await sound(['', '#/candidates', '#/objections/candidates'], 'candidates');
    await visit('#/candidates', PHONE, async (page) => {
      expect(await page.locator('.candidates > li').count()).toBe(6);
      const names = await page.locator('.candidates h2').evaluateAll((all) => all.map((own) => parseFloat(getComputedStyle(own).fontSize)));
      expect(Math.min(...names)).toBeGreaterThanOrEqual(22);
      expect(await text(page)).toContain('按姓氏笔画排列');
      const image = page.locator('.candidates img').first();
      await expect.poll(() => image.evaluate((own: HTMLImageElement) => own.complete && own.naturalWidth > 0)).toBe(true);
      const corner = await image.evaluate((own: HTMLImageElement) => {
        const brush = document.createElement('canvas').getContext('2d');
        brush?.drawImage(own, 0, 0);
        return [...(brush?.getImageData(2, 2, 1, 1).data ?? [])];
      });
      expect(corner).toEqual([255, 255, 255, 255]);
      await page.setViewportSize({ width: 360, height: 640 });
      expect(await inSight(page.locator('.candidates > li'))).toBeGreaterThanOrEqual(4);
      await page.locator('.candidates').getByText('简历').first().click();
      expect(await text(page)).toContain(RESUME);
    });
  });

  await test.step('draws a lot again on this device, and says if the list is another', async () => {
    await stage.step('go-back', { to: 'nominating', reason: '改用抽签' });
    await stage.draw('03 08 11 19 25 31 + 07');
    await sound(['#/candidates'], 'drawn');
    await visit('#/candidates', PHONE, async (page) => {
      await page.waitForSelector('text=顺序相同');
      expect(await text(page)).toContain('双色球 2026034 期开奖号码');
    });
    const path = `/api/v1/public/polls/${stage.poll}/candidates`;
    const list = await program.ok('GET', path);
    list.candidates.reverse();
    reader.spoil = (asked) => (asked === path ? { status: 200, type: 'application/json', body: JSON.stringify(list) } : undefined);
    await visit('#/candidates', PHONE, async (page) => {
      await page.waitForSelector('text=顺序不同');
    });
    reader.mend();
  });

  await test.step('shows what was announced, and nothing whose time is over', async () => {
    await stage.waitFor('candidates');
    await stage.announce();
    await sound(['', '#/items', '#/files', '#/claims', '#/nominate', '#/log'], 'announced');
    await visit('', PHONE, async (page) => {
      const ways = await page.locator('.ways .go .grow').allTextContents();
      expect(ways).toContain('候选人');
      expect(ways).toContain('业主登记');
      expect(ways).not.toContain('公开记录');
      // What WeChat makes the card of a shared link from.
      const { community_name: estate, title } = await program.ok<{ community_name: string; title: string }>('GET', `/api/v1/public/polls/${stage.poll}`);
      expect(await page.title()).toBe(`${estate} · ${title.replace(estate, '')}`);
      expect(await page.locator('body > :first-child').getAttribute('src')).toMatch(/^\/assets\/.+\.png$/);
    });
    await visit('#/files', PHONE, async (page) => {
      expect(await text(page)).not.toMatch(/[a-z]{3}/i);
    });
    // On a laptop the lines stand beside the screen, and none is folded away.
    for (const part of ['', '#/items']) {
      await visit(part, LAPTOP, async (page) => {
        const [card, line] = await Promise.all([page.locator('main .card').first().boundingBox(), page.locator('nav .go').first().boundingBox()]);
        expect(line?.x).toBeGreaterThan((card?.x ?? 0) + (card?.width ?? Infinity));
        expect(await inSight(page.locator('nav .go'))).toBe(await page.locator('nav .go').count());
      });
    }
  });

  await test.step('can be read large', async () => {
    await visit('', PHONE, async (page) => {
      const sizeOf = (): Promise<number> => page.evaluate(() => parseFloat(getComputedStyle(document.body).fontSize));
      expect(await sizeOf()).toBeGreaterThanOrEqual(18);
      const before = await sizeOf();
      await page.getByText('大字').click();
      expect(await sizeOf()).toBeGreaterThan(before * 1.2);
      expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
      // Nothing to press is smaller than a thumb.
      const small = await page.evaluate(() =>
        [...document.querySelectorAll('main a, main button, main summary')].filter((own) => own.getBoundingClientRect().height < 60 && own.getBoundingClientRect().height > 0).map((own) => own.textContent),
      );
      expect(small).toEqual([]);
    });
  });

  await test.step('says why a poll was cancelled', async () => {
    await stage.step('cancel', { reason: '街道要求重新筹备' });
    await sound(['', '#/calendar', '#/objections'], 'cancelled');
    await visit('', PHONE, async (page) => {
      expect(await text(page)).toContain('这次表决已经取消');
      expect(await text(page)).toContain('街道要求重新筹备');
      expect(await page.locator('.ways .go .grow').allTextContents()).not.toContain('公开记录');
    });
    await visit('#/calendar', PHONE, async (page) => expect(await text(page)).toContain('取消以前的期限（已作废）'));
    // The board leads straight to its notices.
    await visit('#/notices', PHONE, async (page) => expect(await text(page)).toContain('这次表决已经取消'));
  });
});
