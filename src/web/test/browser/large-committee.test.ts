/** The largest committee, with 17 seats and 25 candidates, is elected by phone and on paper. */
import type { Page } from '@playwright/test';
import { inspect, sitDown } from './desk.ts';
import { expect, onTestFinished, SPRING, test } from './fixtures.ts';
import { countPapers, emptyBox, handOver, printPapers, type Paper } from './paper-count.ts';
import type { Person } from './program.ts';
import { inSight } from './sight.ts';
import { open, shoot } from './site.ts';
import { HELPER, idNumber, OWNERS, Stage } from './stage.ts';
import { appointTellers } from './tellers.ts';
import { expectVerified } from './verifiers.ts';
import { castIt, isFitForTheOld, main, openSlip, seeTitle } from './voter.ts';
import { Voting } from './voting.ts';

const SEATS = 17;
const CANDIDATES = 25;

/** Everybody ticks the last 17 candidates, which gives the longest line that a teller can have to type. */
const TICKS = Array.from({ length: SEATS }, (_, index) => CANDIDATES - SEATS + index + 1);

const NEIGHBOURS = Array.from(
  '马冯朱刘许吴何沈宋陈林罗郑胡徐高郭',
  (surname, index) => [`${index + 5}01`, `${surname}建华`, `139000001${index + 10}`] as const,
);

const SEATS_RULE = {
  key: 'seats',
  value: { min: 5, max: SEATS, small_households: 0, small_seats: 0 },
  basis: 'S',
  source: '议事规则第九条',
};

async function announce(stage: Stage): Promise<void> {
  const election = { type: 'committee', title: '选举业主委员会委员', scope: 'whole', seats: SEATS, alternates: 2 };
  await stage.chair.change('PUT', stage.path, { title: '首次业主大会会议', items: [election] });

  for (const [index, [room, name, phone]] of NEIGHBOURS.entries())
    stage.moreFlats += `3,2,${room},90.00,${name},${idNumber(index + 100)},${phone}\n`;
  await stage.publishRoll();
  await stage.waitFor('roll');

  await stage.step('open-nomination', {});
  for (const owner of [...OWNERS, ...NEIGHBOURS]) await stage.nominate(owner);
  await stage.publishCandidates();
  await stage.waitFor('candidates');

  await stage.announce();
  await stage.says(HELPER);
}

/** Checks the sheets of the first ballot in a print preview against the printable height of A4. */
async function expectBallotToFit(page: Page, paperCount: number): Promise<void> {
  const sheets = await page.locator('.sheet-paper .paper').all();
  const firstBallot = sheets.slice(0, sheets.length / paperCount);

  let text = '';
  for (const sheet of firstBallot) {
    const millimetres = await sheet.evaluate((element) => (element.scrollHeight / 96) * 25.4);
    expect(millimetres).toBeLessThan(277);
    text += await sheet.innerText();
  }

  for (const [, name] of [...OWNERS, ...NEIGHBOURS]) expect(text).toContain(name);
  expect(text).toContain(`${SEATS} 人`);
}

test.use({ serveOptions: SPRING });

test('a ballot with 17 seats and 25 candidates is printed, cast and counted', async ({ browser, program }) => {
  const stage = await Stage.new(program, [SEATS_RULE], undefined, 'national');
  await announce(stage);
  const voting = new Voting(stage);
  onTestFinished(() => voting.close());
  await voting.open();
  const [first, second] = await appointTellers(stage);

  const openScreen = async (teller: Person, screen: string): Promise<Page> =>
    (await sitDown(browser, program, teller, `/c/${stage.community}/p/${stage.poll}/${screen}`)).page;
  let papers: Paper[];

  await test.step('an owner votes on a small phone', async () => {
    const [, , phone] = OWNERS[0];
    const earlierCodes = await program.codes(phone);
    const voter = await openSlip(browser, voting.slip(1), { width: 360, height: 640 });
    const { page } = voter;
    await seeTitle(page, /这是您家的选票/);
    await main(page).click();
    await page.locator('#typed').fill(await program.code(phone, earlierCodes));
    await main(page).click();

    const candidates = page.locator('button.person');
    await expect(candidates).toHaveCount(CANDIDATES);
    for (const number of TICKS) await candidates.nth(number - 1).click();
    await expect(page.locator('.foot')).toContainText('还可选 0 人');
    await isFitForTheOld(page, 'large-committee-ballot');

    await main(page).click();
    await seeTitle(page, /请核对/);
    await page.locator('main code').waitFor();
    await isFitForTheOld(page, 'large-committee-review');
    await castIt(voter);
    expect(voter.complaints).toEqual([]);
  });

  await test.step('the ballot is printed, and everybody else returns it', async () => {
    const page = await openScreen(first, 'homes');
    const printed = await printPapers(page, undefined, async (count) => {
      await shoot(page, 'large-committee-printed');
      await expectBallotToFit(page, count);
    });
    await handOver(page, ['3栋2单元']);
    papers = printed;
  });

  await test.step('two tellers count them', async () => {
    await voting.end();
    const typist = await openScreen(first, 'count');
    const reader = await openScreen(second, 'envelopes');
    await emptyBox(
      typist,
      reader,
      papers.map(({ serial }) => serial),
    );

    await typist.locator('input:focus').fill(`90.00 ${TICKS.join('.')}`);
    await expect(typist.locator('.count-echo')).toContainText(/9 .*25 /s);
    await inspect(typist, 'large-committee-count');
    expect(await inSight(typist.locator('.count-echo dd, input:focus'))).toBe(2);
    await typist.locator('input:focus').clear();

    await countPapers(typist, reader, papers, [TICKS.join('.')]);
    await voting.count();
  });

  await test.step('every verifier finds the 17 winners', async () => {
    const record = Buffer.from(await stage.downloadFullRecord());
    const options = Array.from({ length: CANDIDATES }, (_, index) => {
      const votes = TICKS.includes(index + 1) ? 1 : 0;
      return { electronic: { people: votes }, paper: { people: votes * (CANDIDATES - 1) } };
    });
    const reading = { verdict: 'complete', elected: TICKS.map((number) => number - 1) };
    expect(expectVerified(record)).toMatchObject({ items: [{ options, readings: { by_rule: reading } }] });

    const { page } = await open(browser, `${program.url}/verify`);
    await page
      .locator('input[type=file]')
      .first()
      .setInputFiles({ name: 'record.zip', mimeType: 'application/zip', buffer: record });
    await expect(page.locator('.conclusion')).toContainText('各项检查都通过', { timeout: 120_000 });
    await expect(page.locator('main')).toContainText('应选 17 人');
    await shoot(page, 'large-committee-verified');
  });
});
