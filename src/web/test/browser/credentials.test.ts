/**
 * Compares the registrar's page with `yepiao credentials`, without a server. `desk-papers.test.ts` uses the page's
 * slips in a poll.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { vectors } from '../support.ts';
import { expect, test } from './fixtures.ts';
import { Guest, offlinePageUrl, PASSPHRASE } from './guest.ts';
import { run } from './program.ts';
import { inSight } from './sight.ts';

const { voters } = vectors<{ authority: { voters: string } }>('custody-v1.json').authority;
const { uuid, weborigin } = JSON.parse(voters) as { uuid: string; weborigin: string };
const tempPath = (name: string): string => test.info().outputPath(name);
const runCredentials = (...args: string[]): string =>
  run(['credentials', ...args, '--weborigin', weborigin, '--uuid', uuid, '--passphrase-file', tempPath('passphrase')]);

function readSlips(list: string): string {
  runCredentials('slips', '--private', list, '--out', `${list}.csv`);
  return readFileSync(`${list}.csv`, 'utf8');
}

test('the registrar’s page and the CLI can use each other’s files', async ({ browser }) => {
  writeFileSync(tempPath('passphrase'), PASSPHRASE, { mode: 0o600 });
  writeFileSync(tempPath('voters.json'), voters);
  runCredentials('generate', '--voters', tempPath('voters.json'), '--out', tempPath('made'), '--work-factor', '8');
  /** The table of slips that the CLI prints from the list it generated. */
  const slips = readSlips(tempPath('made/credentials.age'));
  const guest = await Guest.come(browser, offlinePageUrl('credentials'), test.info().outputPath());

  await test.step('accepts a voter list saved by a text editor, but only for the address on the notice', async () => {
    await guest.pick('第一次', tempPath('passphrase'));
    await guest.waitForText('这不是系统导出的业主名单');
    await guest.inspect('credentials-start');
    expect(await inSight(guest.page.locator('.button.main'))).toBe(1);
    writeFileSync(tempPath('voters.txt'), `\ufeff${JSON.stringify(JSON.parse(voters), null, 2)}\r\n`, 'utf16le');
    await guest.pick('第一次', tempPath('voters.txt'));
    await guest.typeAddress('other.example');
    await guest.waitForText('请不要做通知单');
    await guest.inspect('credentials-notice');
    await guest.typeAddress(weborigin);
    expect(await guest.scan('.meeting .code')).toEqual([`${weborigin}/p/${uuid}`]);
    await guest.inspect('credentials-meeting');
    await guest.press('和公告一样');
  });

  await test.step('creates a credential list that the CLI can read, and refuses to continue with a different one', async () => {
    await guest.typePassphrase('1234567');
    await guest.waitForText('口令太短');
    await guest.inspect('credentials-passphrase');
    await guest.typePassphrase();
    const list = await guest.save('credentials.age');
    await guest.pick('选择刚存的文件', tempPath('made/credentials.age'));
    await guest.waitForText('这不是刚才存的');
    const hideCredentials = (table: string): string => table.replace(/#[\w-]{25}/g, '#');
    expect(hideCredentials(readSlips(list))).toBe(hideCredentials(slips));
  });

  await test.step('opens a credential list from the CLI, derives the same points and slips, and stores nothing', async () => {
    await guest.page.reload();
    await guest.pick('做过了', tempPath('voters.json'));
    await guest.waitForText('这不是资格码文件');

    await guest.pick('做过了', tempPath('made/credentials.age'));
    await guest.typePassphrase('another one');
    await guest.waitForText('口令不对');
    await guest.typePassphrase();

    await guest.typeAddress(weborigin);
    await guest.press('和公告一样');
    await guest.unfold('还没有拿到');
    expect(readFileSync(await guest.save('points.json'), 'utf8')).toBe(
      readFileSync(tempPath('made/points.json'), 'utf8'),
    );

    await guest.fillSlipHead();
    await guest.press('打印');
    const links = await guest.scan('.link .code');
    expect([...links].sort()).toEqual(slips.match(/https\S+/g)?.sort());
    expect((await guest.scan('.stub .code')).map((serial) => serial.replace('-', ''))).toEqual(
      links.map((link) => link.slice(-8)),
    );

    await guest.press('返回');
    await guest.page.getByLabel('每户一整张').check();
    await guest.press('打印');
    expect([await guest.countSheets('credentials-whole'), await guest.scan('.whole .link .code')]).toEqual([
      links.length,
      links,
    ]);

    expect(await guest.page.evaluate(() => localStorage.length + sessionStorage.length)).toBe(0);
    await guest.leave();
  });
});
