/** Tests starting the next poll after an election is filed, and how each role sees two concurrent polls. */
import type { Locator, Page } from '@playwright/test';
import type { Schema } from '../../src/base/asked.ts';
import type { Term } from '../../src/desk/term/term.ts';
import { confirmWarnings, goTo, inspect, sitDown } from './desk.ts';
import { enterStair, openCanvasserPhone } from './doors.ts';
import { expect, onTestFinished, SPRING, test } from './fixtures.ts';
import type { Program } from './program.ts';
import { inSight } from './sight.ts';
import { shoot } from './site.ts';
import { HELPER, OWNERS, Stage } from './stage.ts';
import { appointTellers, handOutPapers } from './tellers.ts';
import { castIt, chooseAll, main, openSlip } from './voter.ts';
import { PHOTO, Voting } from './voting.ts';

function votingOf(stage: Stage): Voting {
  const voting = new Voting(stage);
  onTestFinished(() => voting.close());
  return voting;
}

async function holdElection(program: Program): Promise<Stage> {
  const rules = [{ key: 'roll_publish_days', value: { count: 9, unit: 'days' }, basis: 'S', source: '议事规则第九条' }];
  const stage = await Stage.new(
    program,
    rules,
    [{ type: 'committee', title: '选举业主委员会委员', scope: 'whole', seats: 5, alternates: 1 }],
    'national',
  );
  await stage.toAnnouncement();

  const voting = votingOf(stage);
  await voting.open();
  const [one, other] = await appointTellers(stage);
  const papers = await handOutPapers(stage, one, OWNERS.length);
  for (const { serial } of papers)
    await other.ok('POST', `${stage.path}/papers/return`, { body: { serial, envelope: 'sound' } });
  await voting.end();

  const votes = (people: number) => ({
    people,
    area: papers.slice(0, people).reduce((sum, { area }) => sum + area, 0),
  });
  const questions = [{ options: [8, 7, 7, 6, 6, 2].map(votes), valid: votes(8), blank: votes(0), invalid: votes(0) }];
  for (const teller of [one, other]) {
    await teller.signIn();
    await teller.ok('POST', `${stage.path}/papers/tally`, {
      body: { pile: { valid: 8, void: 0, duplicate: 0, unused: 0 }, questions },
    });
  }

  await other.ok('POST', `${stage.path}/papers/seal`, {
    body: await one.ok('PUT', `${stage.path}/papers/scan`, { raw: Buffer.from(PHOTO, 'base64') }),
  });
  await voting.count();

  await stage.step('publish-result', {});
  await program.wait(20 * 86_400);
  await stage.comesTo('final');
  return stage;
}

const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name, exact: true }).last();
const readPoll = ({ chair, path }: Stage): Promise<Schema<'Poll'>> => chair.ok<Schema<'Poll'>>('GET', path);
async function type(page: Page, label: string, text: string): Promise<void> {
  await page.getByLabel(label, { exact: true }).click();
  await page.keyboard.insertText(text);
}

test('after an election, the committee starts two more polls that run side by side', async ({
  browser,
  startProgram,
}) => {
  let renewal: Stage;
  let fee: Stage;

  const program = await startProgram({ options: SPRING });
  const election = await holdElection(program);

  async function create(page: Page): Promise<Stage> {
    await button(page, '新建').click();
    await page.getByText('已经新建').waitFor();
    return new Stage(
      program,
      election.chair,
      election.members,
      election.community,
      /\/p\/(\w+)\/items/.exec(page.url())?.[1] ?? '',
    );
  }

  await test.step('the handover screen links to the filing, and later to its bundle', async () => {
    await election.chair.signIn();
    const terms = `/api/v1/communities/${election.community}/terms`;
    const { items } = await election.chair.ok<{ items: [Term] }>('GET', terms);
    const [{ id, starts_on, ends_on, members, version }] = items;
    const director = members[0]?.id ?? '';
    await election.chair.ok('PUT', `${terms}/${id}`, {
      body: { starts_on, ends_on, director, deputies: [] },
      headers: { 'If-Match': `"${version}"` },
    });
    await program.accepts(
      (await election.chair.ok<{ link: string }>('POST', `${terms}/${id}/invitations`, { body: { member: director } }))
        .link,
    );

    const { page, close } = await sitDown(browser, program, election.chair, `/c/${election.community}/term`);
    const openHandOver = async () => {
      await button(page, '分工、罢免、换届').click();
      await page.locator('.term-menu').getByRole('button', { name: '完成交接' }).click();
    };

    await openHandOver();
    expect(await page.getByRole('dialog').getByRole('link', { name: '先去备案' }).getAttribute('href')).toContain(
      `${election.poll}/filing`,
    );

    await election.step('file', {});
    await page.reload();
    await openHandOver();
    await button(page, '下载备案包').waitFor();
    await close();
  });

  await test.step('the next poll is published in at most 25 clicks, without another import', async () => {
    const { page, complaints, close } = await sitDown(browser, program, election.chair);
    let clicks = 0;
    await page.exposeFunction('countClick', () => (clicks += 1));
    await page.evaluate("addEventListener('pointerdown', () => countClick(), true)");

    await page.getByRole('link', { name: '发起表决' }).click();
    const handover = page.locator('.handover');
    await handover.waitFor();
    for (const kept of ['上一次以后没有改过', '9 天', '王书记 0431-88880000', '3栋门厅', '3栋公告栏', '街道赵书记'])
      expect(await handover.innerText()).toContain(kept);
    await inspect(page, 'next-templates');

    await button(page, /^使用维修资金/).click();
    await page.getByLabel('修什么').fill('1栋屋面防水');
    const question = page.getByRole('heading', { name: '是否同意将维修资金用于1栋屋面防水' });
    expect(await inSight(question)).toBe(1);
    await shoot(page, 'desk-fund-template');
    await button(page, '返回').click();

    await button(page, /^续聘物业公司/).click();
    await page.getByText('续聘没有通过，不等于解聘').waitFor();
    await type(page, '物业公司全称', '绿园物业服务有限公司');
    await type(page, '现合同哪天到期', '2028年6月30日');
    await type(page, '合同几年', '3年');
    await type(page, '续聘后的物业费', '1.80');
    await type(page, '与现合同相比有什么变化', '与现合同相同。');
    await inspect(page, 'next-gaps');

    await button(page, '下一步').click();
    expect(await page.getByLabel('由谁召集').inputValue()).toBe('owners_committee');
    await inspect(page, 'next-form');
    renewal = await create(page);

    await page.getByRole('link', { name: /下一步/ }).click();
    await button(page, /公布业主名册/).click();
    await confirmWarnings(page);
    await page.getByRole('dialog').getByText('湖光示范小区业主委员会', { exact: true }).waitFor();
    expect(await page.getByRole('dialog').innerText()).not.toContain('筹备组');
    await page.getByRole('dialog').locator('.button.main').click();
    await page.getByText('名册公示', { exact: true }).and(page.locator('.poll-switch .tag')).waitFor();
    await renewal.comesTo('roll_published');

    expect(clicks).toBeGreaterThan(10);
    expect(clicks).toBeLessThanOrEqual(25);

    const { items, contact } = await readPoll(renewal);
    expect(items).toMatchObject([
      {
        title: '是否续聘绿园物业服务有限公司',
        subject: 'property_company',
        majority: 'ordinary',
        meaning: { company_decision: 'renewal' },
      },
    ]);
    expect(items[0]?.text).toMatch(/续聘期限：3年，.*每月1\.80元。.*与现合同相同。\n/s);
    expect(contact).toEqual(HELPER);

    await page.goto(`${program.url}/desk#/c/${renewal.community}/p/${renewal.poll}/opening`);
    await button(page, /^指定/).click();
    await page.getByText('下面是上一次的保管人').waitFor();
    await button(page, '取消').click();
    await button(page, /^指定/).click();
    await page.getByText('下面是上一次的保管人').waitFor();
    expect(await page.getByRole('dialog').getByRole('textbox').inputValue()).toBe('街道赵书记');
    expect(complaints).toEqual([]);
    await close();
  });

  await test.step('a concurrent poll is blocked by an unfilled placeholder, and can save its rules for the community', async () => {
    const { page, complaints, close } = await sitDown(browser, program, election.chair);
    await page.getByRole('link', { name: '发起表决' }).click();
    await button(page, /^调整物业费/).click();
    for (const [label, text] of Object.entries({
      调整后的物业费: '2.00',
      物业公司全称: '绿园物业',
      现在的物业费: '1.80',
      调整的理由: '人工上涨',
      与现合同相比有什么变化: '不变',
    }))
      await type(page, label, text);

    const start = page.getByLabel('哪天起执行');
    await start.fill('2020年1月1日');
    await page.getByText('这一天已经过去了').waitFor();
    await start.fill('');

    await button(page, '下一步').click();
    fee = await create(page);
    await page.getByText(/还有标着“请填写”的地方.*还没有填：哪天起执行。/).waitFor();
    await page.getByRole('link', { name: '去把事项填完整' }).waitFor();
    expect(await page.getByRole('link', { name: /下一步/ }).count()).toBe(0);

    await page.goto(`${program.url}/desk#/c/${fee.community}/p/${fee.poll}`);
    await page.locator('.next-step', { hasText: '写好表决事项' }).locator('a.main').click();
    const text = page.getByLabel(/^全文/);
    await page.getByText('还没有填：哪天起执行。').waitFor();
    expect(await text.evaluate((field) => field.scrollHeight - field.clientHeight)).toBeLessThanOrEqual(1);
    await text.fill((await text.inputValue()).replace('【请填写：哪天起执行】', '2028年7月1日'));
    await button(page, '保存').click();

    await page.getByRole('link', { name: '看全部规则，或者改一条' }).click();
    await button(page, '存为本小区的规则').click();
    await page.getByText('本小区存下的规则').waitFor();
    const { changes } = await fee.chair.ok<Schema<'EstateRules'>>('GET', `/api/v1/communities/${fee.community}/rules`);
    expect(changes.map(({ key }) => key)).toEqual(['roll_publish_days']);

    await fee.says({ ...HELPER, name: '筹备组值班' });
    await page.getByRole('link', { name: '返回表决事项' }).click();
    await page.getByRole('link', { name: /下一步/ }).click();
    await button(page, /公布业主名册/).click();
    await confirmWarnings(page);
    await page.getByRole('dialog').locator('.button.main').click();
    await page.getByText('名册公示', { exact: true }).and(page.locator('.poll-switch .tag')).waitFor();
    await fee.comesTo('roll_published');

    await page.getByText('这次却不是筹备组召集').waitFor();
    await page.goto(`${program.url}/desk#/c/${fee.community}/p/${fee.poll}/notices`);
    await page.getByRole('listitem').filter({ hasText: '业主名册公示' }).first().waitFor();
    expect(await page.getByText('规约与议事规则草案').count()).toBe(0);
    await page.goBack();
    await page.getByText('这次却不是筹备组召集').waitFor();
    await goTo(page, '小区事务', '以往的表决');
    await page.getByRole('link', { name: '新建表决' }).click();
    await page.locator('.handover').waitFor();
    expect(complaints).toEqual([]);
    await close();
  });

  await test.step('a menu entry with a badge switches to the other poll and announces the switch', async () => {
    await fee.waitFor('roll');
    await renewal.announce();
    const { page, close } = await sitDown(browser, program, election.chair, `/c/${fee.community}/p/${fee.poll}/items`);
    await goTo(page, '今天');
    await page.locator(`.menu a[href$="/p/${renewal.poll}/opening"]`).click();
    await page.getByText(/已切换到《.*续聘物业公司/).waitFor();
    await button(page, /^指定/).click();
    await page
      .getByRole('dialog')
      .getByText(/续聘物业公司》/)
      .waitFor();
    await shoot(page, 'desk-dialog-subject');
    await close();
  });

  await test.step('the chair, a canvasser and an owner can tell two open polls apart', async () => {
    const first = votingOf(renewal);
    const second = votingOf(fee);
    await fee.announce();
    for (const voting of [first, second]) await voting.prepare();
    await second.opens();
    await renewal.comesTo('open');
    await election.chair.signIn();

    const desk = await sitDown(browser, program, election.chair);
    const cards = desk.page.locator('.running');
    await cards.getByRole('link', { name: /调整物业费/ }).waitFor();
    await shoot(desk.page, 'desk-two-polls');
    await cards.getByRole('link', { name: /续聘物业公司/ }).click();
    await button(desk.page, /切换表决.*续聘物业公司/).click();
    await button(desk.page, /调整物业费/).click();
    await desk.page.waitForURL(new RegExp(`/p/${fee.poll}$`));
    await desk.close();

    const doors = await openCanvasserPhone(browser, program, election.chair);
    await doors.page.getByText(/调整物业费/).waitFor();
    await enterStair(doors.page, '3栋2单元');
    await doors.page.locator('.panel', { hasText: '续聘物业公司' }).waitFor();
    await shoot(doors.page, 'doors-two-polls');
    await doors.close();

    const owner = await openSlip(browser, first.slip(1));
    await owner.page.getByText(/续聘物业公司/).waitFor();
    const [[, , phone]] = OWNERS;
    const sent = await program.codes(phone);
    await main(owner.page).click();
    await owner.page.locator('#typed').fill(await program.code(phone, sent));
    await main(owner.page).click();
    await chooseAll(owner);
    await castIt(owner);
    const others = owner.page.locator('section', { hasText: '本小区还有别的表决' });
    await others.scrollIntoViewIfNeeded();
    await shoot(owner.page, 'vote-two-polls');
    await others.getByRole('link').click();
    await owner.page.getByRole('heading', { name: /调整物业费/ }).waitFor();
    await expect.poll(() => others.getByRole('link').allInnerTexts()).toEqual([(await readPoll(renewal)).title]);
    await shoot(owner.page, 'public-two-polls');
    await owner.context.close();
  });

  await test.step('the form asks what an item decides and how its cost is divided', async () => {
    await election.chair.signIn();
    const { page, close } = await sitDown(browser, program, election.chair, `/c/${election.community}/polls/new`);
    await button(page, /^选聘物业公司/).click();
    await button(page, '下一步').click();
    await page.getByLabel('这一项定的是什么').selectOption({ label: '只定怎么选，比如招不招标' });

    await button(page, /用范本再加一项/).click();
    await button(page, /^使用维修资金/).click();
    await page.getByLabel('最多用多少钱').fill('9000');
    await button(page, '下一步').click();
    await page.getByRole('radio', { name: '按业主的约定' }).check();
    await button(page, '新建').click();
    await page.locator('.complaint').getByText('请把业主约定的分摊表加为这一项的附件').waitFor();
    await inspect(page, 'next-meaning');

    await page.getByRole('radio', { name: '按面积' }).check();
    const { items } = await readPoll(await create(page));
    expect(items).toMatchObject([{ meaning: { company_decision: 'plan' } }, { meaning: { share_basis: 'area' } }]);
    await close();
  });
});
