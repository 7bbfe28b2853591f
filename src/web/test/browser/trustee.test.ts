/**
 * Tests four trustees with a threshold of three. Wang uses a link and closes the tab at every step. Li uses the offline
 * page, and Zhao uses the CLI. Sun uses the independent tool and misses the count.
 */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import type { Schema } from '../../src/base/asked.ts';
import { fileOf } from '../../src/trustee/board.ts';
import { readCodes } from '../../src/trustee/paper.ts';
import { unzip } from './bundle.ts';
import { inspect, sitDown, type Clerk } from './desk.ts';
import { expect, onTestFinished, test } from './fixtures.ts';
import { download, Guest, invite, offlinePageUrl, PASSPHRASE } from './guest.ts';
import { run } from './program.ts';
import { inSight } from './sight.ts';
import { shoot } from './site.ts';
import { Stage } from './stage.ts';
import { Voting } from './voting.ts';

/** The path of `belenios-tool` 3.1 or later. Without it, Sun uses our CLI too. */
const TOOL = process.env['BELENIOS_TOOL_33'];
const tempPath = (name: string): string => test.info().outputPath(name);
const read = (name: string): string => readFileSync(tempPath(name), 'utf8');

const runTrustee = (command: string, key: string, ...more: string[]): string =>
  run(['trustee', command, '--key', key, '--passphrase-file', tempPath('passphrase'), ...more]);
const runTool = (args: string[], input = ''): string =>
  execFileSync(TOOL ?? '', args, { cwd: tempPath('tool'), input, encoding: 'utf8', stdio: 'pipe' }).trim();

function runRoundWithCli(round: number, member: number): string {
  runTrustee(
    'ceremony',
    tempPath(`${member}.key`),
    '--folder',
    tempPath('table'),
    ...(round === 1 ? `--member ${member} --members 4 --threshold 3 --work-factor 8`.split(' ') : []),
  );
  return read(`table/${fileOf(round, member)}`);
}

function runRoundWithTool(round: number): string {
  const step = (args: string, input = ''): string =>
    runTool(`setup generate-trustee-key-threshold --group Ed25519 --step ${args}`.split(' '), input);
  if (round === 1) return read(`tool/${step('1 --threshold-context 4/3/4')}.cert`).trim();
  const key = readdirSync(tempPath('tool')).find((name) => name.endsWith('.key')) ?? '';
  writeFileSync(
    tempPath(round === 2 ? 'tool/certs' : 'tool/polynomials'),
    [1, 2, 3, 4].map((member) => `${read(`table/${fileOf(round - 1, member)}`)}\n`).join(''),
  );
  if (round === 2) return step(`3 --certs certs --key ${key}`);
  step('4 --certs certs --polynomials polynomials');
  return step(`5 --certs certs --key ${key}`, read(`tool/${key.replace('.key', '.vinput')}`));
}

test('the service and the CLI report the digests of the offline pages, whose CSP blocks all network access', async ({
  program,
}) => {
  const folder = test.info().outputPath();
  const { offline_pages: pages } = await program.ok<Schema<'Service'>>('GET', '/api/v1/public/service');
  expect(pages).toHaveLength(3);
  expect(run(['pages', '--out', folder])).toBe(pages.map(({ name, sha256 }) => `${sha256}  ${name}\n`).join(''));
  expect(() => run(['pages', '--out', folder])).toThrow('is already there');
  for (const { name, sha256 } of pages) {
    const text = read(name);
    for (const own of [text, await program.bytes(`/${name}`)])
      expect(createHash('sha256').update(own).digest('hex')).toBe(sha256);
    expect(/content="(default-src 'none';[^"]*)"/.exec(text)?.[1]).not.toMatch(/'self'|'unsafe|connect-src|\*|https?:/);
    // XML namespace URIs are never fetched, so they are allowed.
    expect(text.match(/https?:\/\/(?!www\.w3\.org\/)[a-z][\w.-]+/g), name).toBeNull();
  }
});

test('four trustees make a joint key, and three of them decrypt the tally', async ({ browser, program }) => {
  const folder = test.info().outputPath();

  let chair: Clerk;
  let wang: Guest;
  let li: Guest;
  let checkpoint: string;
  const photos: { name: string; mimeType: string; buffer: Buffer }[] = [];

  const stage = await Stage.new(program);
  const voting = new Voting(stage);
  onTestFinished(() => voting.close());
  await stage.toAnnouncement();
  const named = await stage.chair.ok<Schema<'TrusteeLinks'>>('POST', `${stage.path}/trustees`, {
    body: { members: ['王阿姨', '李师傅', '赵书记', '孙老师'], threshold: 3 },
  });
  const links = named.links.map(({ link }) => link);
  writeFileSync(tempPath('passphrase'), PASSPHRASE, { mode: 0o600 });
  mkdirSync(tempPath('table'));
  mkdirSync(tempPath('tool'));

  const post = (place: number, path: string, body: object): Promise<unknown> =>
    program.ok('POST', `/api/v1/public/trustee/${path}`, {
      body: { secret: links[place - 1]?.split('#')[1] ?? '', ...body },
    });
  const fetchPublic = async (path: string, name: string): Promise<void> =>
    writeFileSync(tempPath(name), await program.bytes(`/api/v1/public/polls/${stage.poll}/${path}`));

  const fetchFullRecord = async (name: string): Promise<void> =>
    writeFileSync(tempPath(name), await stage.downloadFullRecord());

  /** Downloads all messages into the CLI's folder. */
  async function fetchMessages(): Promise<number> {
    const { messages } = await program.ok<Schema<'TrusteeTable'>>('GET', `/api/v1/public/polls/${stage.poll}/trustees`);
    for (const { step, place, message } of messages) writeFileSync(tempPath(`table/${fileOf(step, place)}`), message);
    return messages.length;
  }

  async function runRoundForOthers(round: number): Promise<void> {
    await fetchMessages();
    await post(3, 'messages', { step: round, message: runRoundWithCli(round, 3) });
    await post(4, 'messages', { step: round, message: TOOL ? runRoundWithTool(round) : runRoundWithCli(round, 4) });
  }

  const rowOfLi = () => chair.page.locator('.files > li', { hasText: '李师傅' });
  async function fileForLi(): Promise<string> {
    await chair.page.reload();
    await chair.page.getByText('有人不联网').click();
    return download(rowOfLi().getByRole('button', { name: '存下给他的文件' }), folder);
  }
  async function sendFileFromLi(name: string): Promise<void> {
    await rowOfLi()
      .locator('input')
      .setInputFiles(await li.save(name));
    await chair.page.getByText('收下了李师傅的文件').waitFor();
  }

  await test.step('a key is accepted only after its saved file has been loaded', async () => {
    chair = await sitDown(browser, program, stage.chair, `/c/${stage.community}/p/${stage.poll}/opening`);
    wang = await Guest.come(browser, await invite(chair.page, '王阿姨'), folder);
    await wang.waitForText('请您答应三件事');
    expect(wang.page.url()).toBe(`${program.url}/trustee`);
    await wang.inspect('trustee-promise');
    expect(await inSight(wang.page.getByLabel('口令', { exact: true }))).toBe(1);
    await wang.saveNewKey();
    await wang.inspect('trustee-keep');
    const toPaper = wang.page.locator('summary', { hasText: '用备份纸' });
    expect(await toPaper.count()).toBe(0);
    await wang.press('打印备份纸');
    expect(await wang.countSheets('trustee-paper')).toBe(1);
    expect(await toPaper.count()).toBe(1);
    expect(readCodes((await wang.page.locator('.paper code').allTextContents()).join())).toEqual(
      new Uint8Array(readFileSync(wang.key)),
    );
    expect(await fetchMessages()).toBe(0);

    await wang.lowerWorkFactor();
    await wang.openTab();
    await wang.unfold('我已经存过');
    await wang.openKey();
    await wang.waitForText('正在等：李师傅、赵书记、孙老师');
    await wang.unfold('备份和其他');
    await wang.press('打印备份纸');
    // Zoom in, since a real camera has a higher resolution than this screen.
    await wang.page.locator('.paper').evaluate((paper) => paper.style.setProperty('zoom', '2'));
    for (const code of await wang.page.locator('.paper .code').all())
      photos.push({ name: 'photo.jpg', mimeType: 'image/jpeg', buffer: await code.screenshot({ type: 'jpeg' }) });
    await wang.press('返回');
    await runRoundForOthers(1);
    li = await Guest.come(browser, offlinePageUrl('trustee'), folder);
    await li.inspect('trustee-offline');
    await li.pick('放进收到的文件', await fileForLi());
    await li.makeKey();
    await rowOfLi().locator('input').setInputFiles(li.key);
    await chair.page.getByText('这是他的钥匙文件').waitFor();
    await sendFileFromLi('1-certificate-2.json');
    await li.lowerWorkFactor();
    await li.press('收起钥匙');
    await li.unfold('我已经存过');
    await li.openKey();
  });

  await test.step('each trustee compares digits with every other before dealing shares', async () => {
    await wang.waitForText('互相扫一扫');
    await wang.openTab();
    await wang.openKey(tempPath('3.key'));
    await wang.waitForText('别的保管人的');
    await wang.press('返回');
    await wang.openKey();

    await fetchMessages();
    // The CLI shows the same digits to every trustee, while the page shows different digits to each.
    const [digits = ''] =
      /(?:\d{3} ){12}\d{3}/.exec(runTrustee('ceremony', tempPath('3.key'), '--folder', tempPath('table'))) ?? [];
    const wangDigits = await wang.readDigits();
    const liDigits = await li.readDigits();

    await wang.compareDigitsWith('李师傅', wangDigits);
    await wang.waitForText('这是您自己的数字');
    await wang.compareDigitsWith('孙老师', digits);
    await wang.compareDigitsWith('李师傅', liDigits);
    expect(await wang.page.locator('.ticked span').allInnerTexts()).toEqual(['李师傅', '孙老师']);
    expect(await wang.page.getByRole('textbox').inputValue()).toBe('');

    await wang.compareDigitsWith(
      '赵书记',
      digits.replace(/\d$/, (last) => String(9 - Number(last))),
    );
    await wang.waitForText('第 13 组对不上');
    await wang.unfold('轮到我念');
    await wang.inspect('trustee-compare');
    expect(await fetchMessages()).toBe(4);

    await wang.compareDigitsWith('赵书记', digits);
    for (const name of ['王阿姨', '赵书记', '孙老师'])
      await li.compareDigitsWith(name, name === '王阿姨' ? wangDigits : digits);
    await wang.openTab();
    await runRoundForOthers(2);
  });

  await test.step('an invalid message is refused with its sender’s name, and all trustees derive the same key', async () => {
    await fetchMessages();
    const file = await fileForLi();
    await sendFileFromLi('2-polynomial-2.json');
    writeFileSync(tempPath('2-polynomial-3 (1).json'), read('table/2-polynomial-4.json'));
    await li.pick('放进收到的文件', [file, tempPath('2-polynomial-3 (1).json')]);
    await li.waitForText('赵书记的材料不对');
    await li.pick('放进收到的文件', tempPath('table/2-polynomial-3.json'));
    await li.inspect('trustee-rounds');
    await wang.waitForText('还差一步，钥匙要开着');
    await wang.openKey();
    await runRoundForOthers(3);
    await li.pick('放进收到的文件', await fileForLi());
    await sendFileFromLi('3-key-2.json');
    await wang.waitForText('钥匙做好了');
    await wang.inspect('trustee-ready');
    li.key = await li.save('存下做好的钥匙文件');
    await fetchMessages();
    // The second run would fail if its joint key differed from the one that the first run wrote.
    for (const key of [tempPath('3.key'), li.key])
      expect(runTrustee('ceremony', key, '--folder', tempPath('table'))).toContain('The joint key is ready');
  });

  await test.step('the owners vote, and a trustee saves a checkpoint', async () => {
    await chair.close();
    await wang.openTab();
    await voting.makeSlips();
    await voting.opens();
    await voting.vote(1, [
      [0, 1, 1, 1, 1, 1, 0],
      [1, 0, 0],
      [0, 1, 0],
    ]);
    await wang.unfold('多把一道关');
    checkpoint = await wang.save('存下现在的防改码');
    await voting.end();
    await wang.waitForText('还没有签名');
    await wang.leave();
  });

  await test.step('three trustees sign, including one who is reminded and restores a paper key on a new computer', async () => {
    chair = await sitDown(browser, program, stage.chair, `/c/${stage.community}/p/${stage.poll}/result`);
    wang = await Guest.come(browser, await invite(chair.page, '王阿姨'), folder);
    await chair.page.getByText('有人不联网').click();
    await inspect(chair.page, 'trustees-count');
    await wang.unfold('文件找不到了');
    await wang.pick('选择照片', photos.slice(1));
    await wang.waitForText('还差第 1 个码');
    await wang.inspect('trustee-lost');
    await wang.pick('选择照片', photos.slice(0, 1));
    await wang.typePassphrase();
    // A phone's 750 pixels, and the banner of the test clock above them.
    await wang.page.setViewportSize({ width: 390, height: 750 + 54 });
    await wang.waitForText('核对无误，请签名');
    await shoot(wang.page, 'trustee-sign-first-screen');
    for (const part of ['.panel.good', '.note.warn', '.own-code', '.button.main'])
      await expect(wang.page.locator(part).first()).toBeInViewport({ ratio: 1 });

    await wang.unfold('存过防改码');
    await wang.pick('放进防改码', checkpoint);
    await wang.waitForText('就是当时的那些');
    await wang.waitForText('作废的电子选票 0 张');
    await wang.inspect('trustee-sign');
    const [posted] = await Promise.all([
      wang.page.context().waitForEvent('page'),
      wang.page.getByRole('link', { name: '公开页' }).click(),
    ]);
    for (const page of [wang.page, posted]) await page.getByText('80.56').first().waitFor();
    await posted.close();

    await fetchPublic('record', 'public.zip');
    await fetchFullRecord('record.zip');
    writeFileSync(tempPath('damaged.zip'), readFileSync(tempPath('record.zip')).fill(0, 5000, 5020));
    writeFileSync(tempPath('false.txt'), readFileSync(checkpoint, 'utf8').replace(/\n\d+\n/, '\n0\n'));
    await li.openTab();
    await li.pick('放进收到的文件', [li.key, await fileForLi()]);
    await li.typePassphrase();
    await li.pick('放进收到的文件', tempPath('public.zip'));
    await li.waitForText('请向负责人要完整档案');
    expect(await li.page.getByText('不要签名').count()).toBe(0);
    expect(await li.page.getByRole('button', { name: '签名' }).count()).toBe(0);
    for (const files of [
      [tempPath('damaged.zip')],
      [tempPath('record.zip'), tempPath('false.txt')],
      [tempPath('record.zip')],
    ]) {
      await li.pick('放进收到的文件', files);
      await li.waitForText('不要签名');
      expect(await li.page.getByRole('button', { name: '签名' }).count()).toBe(0);
    }
    await li.openTab();
    await li.pick('放进收到的文件', [li.key, await fileForLi(), tempPath('record.zip')]);
    await li.typePassphrase();
    await li.waitForText('一次表决只签一次名');

    for (const [own, other] of [
      [wang, li],
      [li, wang],
    ] as const) {
      await own.hear(await other.readDigits());
      own.key = await own.save('核对并签名');
      await own.waitForText('您签好了');
    }
    await sendFileFromLi('signature-2.json');
    await wang.waitForText('正在等：赵书记、孙老师');
    await wang.inspect('trustee-signed');
    runTrustee(
      'sign',
      tempPath('3.key'),
      tempPath('record.zip'),
      '--heard',
      await wang.readDigits(),
      '--out',
      tempPath('3.sig'),
    );
    // A tab that stayed open would decrypt by itself.
    await wang.openTab();
    await post(3, 'signature', { signature: read('3.sig') });
    await wang.waitForText('还没有开票');
  });

  await test.step('the trustees decrypt the tally with key files from the browser or the CLI', async () => {
    await wang.openTab();
    await wang.pick('选择照片', photos);
    await wang.typePassphrase();
    await wang.waitForText('签名以前的备份');
    await wang.waitForText('从总数也能看出他们的选择');
    await wang.inspect('trustee-decrypt');
    await wang.press('开票');
    await wang.waitForText('钥匙用完了');
    const stored = await wang.page.evaluate(() => Object.values(localStorage).join());
    expect(stored).toMatch(/^\{"answered":\["\w{64}","\w{64}"\],"lock":\{"phi":".{43}","statement":"\w{64}"\}\}$/);

    await li.pick('放进收到的文件', await fileForLi());
    await li.press('开票');
    await sendFileFromLi('part-2.json');
    await fetchFullRecord('signed.zip');
    expect(runTrustee('decrypt', wang.key, tempPath('signed.zip'), '--out', tempPath('1.part'))).toContain(
      'Your partial decryption is ready',
    );

    const zhao = await Guest.come(browser, links[2] ?? '', folder);
    await zhao.openKey(tempPath('3.key'));
    await zhao.waitForText('签名够了');
    expect(await zhao.page.getByText(/签名以前的备份|只签一次名/).count()).toBe(0);
    await zhao.press('开票');
    await stage.comesTo('counted');
    await wang.waitForText('人数够了，不用来');
    for (const own of [wang, li, zhao]) await own.leave();
    expect([...chair.complaints, ...chair.outside]).toEqual([]);
    await fetchFullRecord('counted.zip');
    // `run` throws on a non-zero exit code, so this also checks that the record is valid.
    expect(JSON.parse(run(['verify', '--json', tempPath('counted.zip')]))).toMatchObject({ stage: 'counted' });
  });

  await test.step('the independent tool accepts both archives', (step) => {
    step.skip(!TOOL, 'needs belenios-tool');
    const files = unzip(readFileSync(tempPath('counted.zip')));
    for (const name of ['people', 'area']) {
      writeFileSync(tempPath(`tool/${stage.poll}.bel`), files.get(`${name}.bel`) ?? '');
      expect(() => runTool(['election', 'verify'])).not.toThrow();
    }
  });
});
