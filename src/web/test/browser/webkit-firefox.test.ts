/** Holds an election in WebKitGTK and Firefox ESR. A browser that is missing is skipped locally and fails in CI. */
import { expect, onTestFinished, test } from './fixtures.ts';
import { PASSWORD, Program, type Json } from './program.ts';
import { HELPER, OWNERS, Stage } from './stage.ts';
import { appointTellers } from './tellers.ts';
import { Voting } from './voting.ts';
import { findProgram } from './webdriver/engine.ts';
import { FIREFOX } from './webdriver/firefox.ts';
import { nominate, register, vote } from './webdriver/owner.ts';
import { OfflineTrustee, openOfflinePage, receiveRecord } from './webdriver/trustee.ts';
import { LAPTOP, Visitor } from './webdriver/visitor.ts';
import { WEBKIT } from './webdriver/webkit.ts';

/** The number of sheets that each file in `tests/data/printed` takes in Chromium. */
const SHEET_COUNTS = {
  ballots: 2,
  ballots_long: 8,
  ballots_nine_offers: 2,
  notices: 9,
  offers: 3,
  posters: 2,
  roll: 4,
  slips: 2,
  slips_whole: 2,
};

/** With six candidates, this agenda nearly fills one sheet. */
const AGENDA: Json[] = [
  { type: 'committee', title: '选举业主委员会委员', scope: 'whole', seats: 5, alternates: 2, text: '任期五年。' },
  { type: 'matter', subject: 'property_company', title: '是否解聘原物业公司', text: '合同年底到期。' },
  { type: 'matter', subject: 'property_company', title: '是否选聘绿园物业', text: '合同草案见公告栏。' },
  {
    type: 'matter',
    subject: 'raising_of_fund',
    title: '是否续筹维修资金',
    text: '每平方米十元。\n分两年交清。\n存入专户。\n每年公布账目。',
  },
];

/** There is a box for each candidate and for a blank vote, and three for each proposal. */
const BOXES_PER_BALLOT = 6 + 1 + 3 * 3;

const printoutUrl = (name: string): string =>
  new URL(`../../../../tests/data/printed/${name}.html`, import.meta.url).href;

/** Runs in the page. It pads each sheet of a ballot to the greatest height that the service allows. */
function fillSheets(): void {
  for (const sheet of document.querySelectorAll<HTMLElement>('.paper')) {
    sheet.style.width = '180mm';
    sheet.style.paddingTop = `calc(275mm - ${sheet.offsetHeight}px)`;
  }
}

async function startPoll(program: Program): Promise<{ stage: Stage; voting: Voting }> {
  const stage = await Stage.new(program, [], AGENDA);
  const voting = new Voting(stage);
  onTestFinished(() => voting.close());
  return { stage, voting };
}

for (const engine of [WEBKIT, FIREFOX]) {
  const isInstalled = [...engine.programs, 'pdftotext'].every(findProgram);

  test.describe(engine.name, { tag: '@webkit-firefox' }, () => {
    test.skip(!isInstalled && !process.env['CI'], `needs ${engine.name} and pdftotext`);

    let visitor: Visitor;

    test.beforeAll(async () => {
      visitor = await Visitor.start(engine);
    });
    test.afterAll(() => visitor.leave());

    test('owners register and stand for election', async ({ startProgram }) => {
      const program = await startProgram({ options: ['--test-without', 'sms'] });
      // A poll about the property company would take no ID photos.
      const stage = await Stage.new(program, [], AGENDA.slice(0, 1));
      await stage.says(HELPER);
      await stage.publishRoll();

      await visitor.open(`${program.url}${stage.page}#/claims`);
      await register(visitor, '3-2-501', '吴新来');
      const claims = await stage.chair.ok<object>('GET', `/api/v1/communities/${stage.community}/claims`);
      expect(claims).toMatchObject({ items: [{ unit: { room: '501' } }] });

      await visitor.open(program.url + stage.page);
      await nominate(visitor, '3-2-101', '丁建国');
      const forms = await stage.chair.ok<object>('GET', `${stage.path}/nominations/forms`);
      expect(forms).toMatchObject({ items: [{ state: 'ready', nomination: { name: '丁建国' } }] });
    });

    test('an owner votes, an offline trustee decrypts, and the offline verifier confirms the receipt', async ({
      program,
    }) => {
      const { stage, voting } = await startPoll(program);
      const trustee = new OfflineTrustee(visitor, stage);
      await stage.toAnnouncement();
      await trustee.makeKey();
      await voting.makeSlips();
      await voting.opens();

      const [, , phone] = OWNERS[6];
      await visitor.open(voting.slip(7));
      await vote(visitor, () => program.code(phone), '王桂兰', ['同意', '反对', '弃权']);
      await visitor.press('回执文件和完整的查票码');
      const receipt = await visitor.download('保存回执文件', '.txt');
      await visitor.press('保存回执图片');
      const picture = await visitor.download('保存回执图片', '.png');
      await visitor.shoot('receipt');

      await voting.end();
      const olderRecord = await trustee.count();

      await openOfflinePage(visitor, program, 'yepiao-verify.html');
      await visitor.upload('选择文件', await receiveRecord(visitor, stage, 'record.zip'));
      expect(await visitor.read('.verdict')).toContain('全部检查通过');
      await visitor.shoot('verified');

      await visitor.press('核对我留存的回执');
      for (const [index, file] of [receipt, olderRecord, picture].entries()) {
        await visitor.upload('打开回执', file);
        expect(await visitor.read(`.kept li:nth-child(${index + 1})`)).toMatch(/^✓/);
      }

      await visitor.press('打印核验报告');
      expect(await visitor.read('.report-sheet[style*=font-size]')).toMatch(/王桂兰\s+1 \(100/);
      expect(await visitor.print()).toHaveLength(1);
    });

    test('the staff console prints each paper ballot on one sheet', async ({ program }) => {
      const { stage, voting } = await startPoll(program);
      await stage.toAnnouncement();
      await voting.prepare();
      const [teller] = await appointTellers(stage);

      await visitor.open(`${program.url}/desk#/c/${stage.community}/p/${stage.poll}/homes`, LAPTOP);
      await visitor.fill('登录名', teller.login);
      await visitor.fill('密码', PASSWORD);
      await visitor.click(await visitor.find('button.main', '登录'));

      // A print dialog that the page opens itself would block the driver.
      await visitor.driver.executeScript('window.print = () => {}');
      await visitor.click(await visitor.find('thead input'));
      await visitor.click(await visitor.find('.selection .main:enabled', '纸质选票'));
      await visitor.find('.sheet-paper');

      // Counting the boxes also catches a last row that falls off the paper. The first sheet is the sign-off list.
      const boxCounts = (await visitor.print()).map((sheet) => sheet.match(/□/g)?.length ?? 0);
      expect(boxCounts).toEqual([0, ...OWNERS.map(() => BOXES_PER_BALLOT)]);
    });

    test('a ballot whose sheets are completely full takes no extra sheet', async () => {
      await visitor.driver.get(printoutUrl('ballots_long'));
      await visitor.driver.executeScript(fillSheets);

      expect(await visitor.print()).toHaveLength(SHEET_COUNTS.ballots_long);
    });

    test('printouts take as many sheets as in Chromium', async () => {
      const counts: Record<string, number> = {};
      for (const name of Object.keys(SHEET_COUNTS)) {
        await visitor.driver.get(printoutUrl(name));
        counts[name] = (await visitor.print()).length;
      }

      expect(counts).toEqual(SHEET_COUNTS);
    });
  });
}
