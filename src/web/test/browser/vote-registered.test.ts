/** The voting page opens a registered owner's ballot, and tells everybody else where they stand. */
import type { Browser, BrowserContext, Page } from '@playwright/test';
import { expect, test } from './fixtures.ts';
import { findFlatField } from './identity.ts';
import { RegisteredOwners } from './registered-owner.ts';
import { castIt, chooseAll, credentialOf, isFitForTheOld, main, openSlip, seeTitle } from './voter.ts';

test.use({ serveOptions: ['--test-without', 'sms'] });

const createPhone = (browser: Browser): Promise<BrowserContext> =>
  browser.newContext({ viewport: { width: 360, height: 640 }, locale: 'zh-CN' });

async function scan(browser: Browser, phone: BrowserContext, link: string): Promise<Page> {
  return (await openSlip(browser, link, {}, phone)).page;
}

async function tryToVote(browser: Browser, phone: BrowserContext, link: string): Promise<Page> {
  const page = await scan(browser, phone, link);
  await page.getByRole('button', { name: '开始投票' }).click();
  return page;
}

test('opens the ballots of four owners on one phone, and tells another phone about it', async ({
  browser,
  program,
}) => {
  const owners = await RegisteredOwners.prepare(program);
  const { stage, voting } = owners;
  const phone = await createPhone(browser);
  for (const owner of [1, 2, 3]) await owners.approve(await owners.register(phone.request, owner, 'photo'));
  const absent = await owners.register(phone.request, 4, 'no_slip');
  for (const staff of stage.members) await owners.approveByVideo(absent, staff);

  await test.step('says before voting opens for which flats a phone is ready', async () => {
    const own = await scan(browser, phone, voting.slip(1));
    await expect(own.locator('.card', { hasText: '登记通过了' })).toContainText([/202/, /201/, /102/, /101.*丁建国/]);
    await isFitForTheOld(own, 'registered-early');

    const other = await scan(browser, await createPhone(browser), voting.slip(1));
    await expect(other.locator('.foot').getByRole('link')).toHaveText(/去登记/);
    await isFitForTheOld(other, 'unregistered-early');
  });

  await owners.openVoting();

  await test.step('takes the oldest of them from her slip to a receipt', async () => {
    const voter = await openSlip(browser, voting.slip(1), {}, phone);
    const ticket = voter.page.locator('.ticket');
    await expect(ticket).toContainText(/101[^]*丁建国[^]*核对人\s*王小明\s*核对日期/);
    await expect(voter.page.getByText('不是我办的')).toHaveCount(0);
    await isFitForTheOld(voter.page, 'registered-ballot');

    await voter.page.reload();
    await expect(ticket).toContainText(/丁建国[^]*核对人/);
    await main(voter.page).click();
    await seeTitle(voter.page, /是否修水泵/);
    await chooseAll(voter);
    await castIt(voter);
    expect(voter.complaints).toEqual([]);
  });

  await test.step('opens the link that the service gave to an absent owner', async () => {
    const links = `/api/v1/public/polls/${stage.poll}/ballot-links`;
    const { items } = await program.ok<{ items: [{ link: string }] }>('POST', links, { body: { key: absent.key } });
    await seeTitle(await tryToVote(browser, phone, items[0].link), /是否修水泵/);

    const forwarded = await tryToVote(browser, await createPhone(browser), items[0].link);
    await seeTitle(forwarded, /请用登记的那部手机/);
    await expect(forwarded.getByText('只核验这一次')).toHaveCount(0);
  });

  await test.step('opens no ballot of a flat that is not registered on this phone', async () => {
    await seeTitle(await tryToVote(browser, phone, voting.slip(5)), /请先登记/);
  });

  await test.step('mentions the approval to whoever scans the slip with another phone', async () => {
    const page = await scan(browser, await createPhone(browser), voting.slip(2));
    await page.getByText('您家有业主在别的手机或浏览器上登记通过了').waitFor();
    await expect(page.locator('main')).not.toContainText('王桂兰');
    await isFitForTheOld(page, 'registered-elsewhere');

    await page.getByRole('button', { name: '不是我办的' }).click();
    await page.getByLabel('姓名').fill('王桂兰');
    await page.getByLabel('电话').fill('13900000002');
    await isFitForTheOld(page, 'registered-objection');
    const objection = page.waitForRequest(/objections$/);
    await main(page).click();
    await page.getByText('异议编号').waitFor();
    expect((await objection).postData()).toContain('我没有办过登记');
  });
});

test('follows a registration from the form to the ballot without another scan', async ({ browser, program }) => {
  const owners = await RegisteredOwners.prepare(program);
  await owners.openVoting();
  const phone = await createPhone(browser);
  const slip = owners.voting.slip(2);

  const page = await tryToVote(browser, phone, slip);
  await seeTitle(page, /请先登记/);
  await isFitForTheOld(page, 'standing-unregistered');
  await main(page).click();
  await expect(findFlatField(page)).toHaveValue(/3.*2.*102/);
  expect(page.url()).not.toContain(credentialOf(slip));

  const registration = await owners.register(phone.request, 2, 'photo');
  await page.goto(`${program.url}/v/${owners.stage.poll}`);
  await main(page).click();
  await seeTitle(page, /登记正在等核对/);
  await isFitForTheOld(page, 'standing-in-review');

  await owners.reject(registration);
  await seeTitle(page, /登记被退回了/);
  await expect(main(page)).toHaveAttribute('href', new RegExp(`/${registration.number}$`));

  await owners.sendPhoto(registration);
  await owners.approve(registration);
  await seeTitle(page, /是否修水泵/);
});

test.describe('with SMS codes', () => {
  test.use({ serveOptions: [] });

  test('offers registration beside the code, and says that one is waiting', async ({ browser, program }) => {
    const owners = await RegisteredOwners.prepare(program);
    await owners.openVoting();
    const phone = await createPhone(browser);

    const page = await tryToVote(browser, phone, owners.voting.slip(1));
    const offer = page.getByRole('region', { name: '收不到？' }).getByRole('link', { name: '登记后投票' });
    await offer.waitFor();
    await isFitForTheOld(page, 'sms-unregistered');
    await offer.click();
    await expect(findFlatField(page)).toHaveValue(/3.*2.*101/);

    const registration = await owners.register(phone.request, 1, 'photo');
    await page.goto(`${program.url}/v/${owners.stage.poll}`);
    await main(page).click();
    await expect(page.locator('#typed')).toBeInViewport();
    await expect(page.getByText('登记正在等核对')).toBeInViewport();
    await expect(offer).toHaveCount(0);
    await isFitForTheOld(page, 'sms-in-review');

    await owners.approve(registration);
    await seeTitle(page, /是否修水泵/);
  });
});

test('explains a barred approval, a move and a revocation', async ({ browser, program, request }) => {
  const owners = await RegisteredOwners.prepare(program);
  const { stage, voting, reviewer, colleague } = owners;
  await owners.openVoting();
  const phone = await createPhone(browser);

  await test.step('waits for a colleague once the reviewer has delivered the slip', async () => {
    const registration = await owners.register(phone.request, 1, 'photo');
    await owners.approve(registration);
    const serial = voting.slip(1).split('.').pop() ?? '';
    await stage.chair.ok('POST', `${stage.path}/slips/deliveries`, {
      body: { serial, how: 'in_person', by: reviewer.id },
    });

    const page = await tryToVote(browser, phone, voting.slip(1));
    await seeTitle(page, /登记要再核对一次/);
    await isFitForTheOld(page, 'standing-barred');
    await owners.approve(registration, colleague);
    await seeTitle(page, /是否修水泵/);
  });

  await test.step('sends the old phone to the new one', async () => {
    const registration = await owners.register(phone.request, 2, 'photo');
    await owners.approve(registration);
    await request.post(`${program.url}/api/v1/public/claims/${registration.number}/move`, {
      data: { code: registration.code },
      headers: { 'Yepiao-Secret': registration.secret },
      failOnStatusCode: true,
    });

    const page = await tryToVote(browser, phone, voting.slip(2));
    await seeTitle(page, /登记已换到别的手机/);
    await page.getByRole('button', { name: '只核验这一次' }).click();
    await page.getByText('确认码').waitFor();
  });

  await test.step('names who revoked the approval, and waits for another review', async () => {
    const registration = await owners.register(phone.request, 3, 'photo');
    await owners.approve(registration);
    const checks = `/api/v1/communities/${stage.community}/identity-checks`;
    const { items } = await stage.chair.ok<{ items: [{ check: { id: string } }] }>('GET', checks);
    await stage.chair.ok('POST', `${checks}/revoke`, { body: { check: items[0].check.id } });

    const page = await tryToVote(browser, phone, voting.slip(3));
    await page.getByText('王小明撤销了对您的核对').waitFor();
    await owners.approve(registration, colleague);
    await seeTitle(page, /是否修水泵/);
  });
});
