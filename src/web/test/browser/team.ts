/** The team of three at work, by clicks only. Each helper starts on any screen of the staff console. */
import jsQR from 'jsqr';
import type { Locator, Page } from '@playwright/test';
import { aimCamera } from './camera.ts';
import { goTo } from './desk.ts';
import { lowerWorkFactor, download, PASSPHRASE } from './guest.ts';
import { PASSWORD } from './program.ts';

export interface TeamMember {
  readonly page: Page;
  readonly name: string;
  /** The personal link of a trustee who has no account. */
  readonly link?: string;
}

export interface KeyHolder extends TeamMember {
  readonly keyFile: string;
}

/** Encrypting a key file is slow on purpose. */
const KEY_TIMEOUT_MS = 90_000;

const waitForHeading = (page: Page, name: string): Promise<void> => page.getByRole('heading', { name }).waitFor();

/** Reloads if the task is not on the screen, because a colleague's work may have created it. */
export async function openTask(page: Page, screen: string): Promise<void> {
  const link = page.locator(`main a[href$="/${screen}"]`).first();
  if (/\/desk(?:#\/)?$/.test(page.url())) {
    await page.locator('.next-step, .task-card').first().waitFor();
    if ((await link.count()) === 0) await page.reload();
  } else await goTo(page, '今天');

  await link.click();
}

async function readQrCode(code: Locator): Promise<string> {
  const screenshot = [...(await code.screenshot())];
  const { pixels, width, height } = await code.page().evaluate(async (bytes) => {
    const picture = await createImageBitmap(new Blob([new Uint8Array(bytes)]));
    const context = new OffscreenCanvas(picture.width, picture.height).getContext('2d');
    context?.drawImage(picture, 0, 0);
    const data = context?.getImageData(0, 0, picture.width, picture.height).data;
    return { pixels: data ?? new Uint8ClampedArray(), width: picture.width, height: picture.height };
  }, screenshot);

  const text = jsQR(pixels, width, height)?.data;
  if (!text) throw new Error('the QR code cannot be read');
  return text;
}

export function readInvitation(chair: Page, name: string): Promise<string> {
  return readLink(chair.locator('.team-member', { hasText: name }));
}

export async function readLink(card: Locator): Promise<string> {
  const invitation = card.locator('svg.code, a[href*="/invite"]');
  return (await invitation.getAttribute('href')) ?? readQrCode(invitation);
}

/** Names two new colleagues and any outside trustees with every default, and returns the invitation links. */
export async function nameTeam(
  chair: Page,
  names: readonly string[],
  trustees: readonly string[] = [],
): Promise<string[]> {
  if (chair.url().endsWith('/items')) await chair.getByRole('link', { name: '下一步：定下由哪三个人来办' }).click();
  else await openTask(chair, 'team');

  await chair.getByRole('radio', { name: '街道/居委会' }).first().check();
  for (const [index, name] of names.entries()) await chair.getByLabel(`第 ${index + 1} 位同事的姓名`).fill(name);
  for (const [index, name] of trustees.entries())
    await chair.getByLabel(`保管人 ${index + 1}`, { exact: true }).fill(name);
  await chair.getByRole('button', { name: '就定这三个人' }).click();

  const links: string[] = [];
  for (const name of names) links.push(await readInvitation(chair, name));

  await chair.getByRole('link', { name: /下一步/ }).click();
  await chair.waitForURL(({ hash }) => !hash.endsWith('/team'));
  return links;
}

/** Accepts the invitation that the page has open. */
export async function joinTeam(page: Page, login: string): Promise<void> {
  await page.getByLabel('登录名').fill(login);
  await page.getByLabel('密码', { exact: true }).fill(PASSWORD);
  await page.getByRole('button', { name: '加入' }).click();
  await waitForHeading(page, '今天要做的事');
}

export async function choosePassphrase(page: Page): Promise<void> {
  await page.getByLabel('口令', { exact: true }).fill(PASSPHRASE);
  await page.getByLabel('再输一遍').fill(PASSPHRASE);
}

async function openTrusteePage({ page, link }: TeamMember): Promise<void> {
  if (link) await page.goto(link);
  else await openTask(page, 'team/key');
}

/** Makes one member's key, and stays on the trustee page. */
export async function makeOwnKey(member: TeamMember, folder: string): Promise<KeyHolder> {
  const { page } = member;
  page.setDefaultTimeout(KEY_TIMEOUT_MS);
  await openTrusteePage(member);
  await choosePassphrase(page);

  const keyFile = await download(page.getByRole('button', { name: '做我的钥匙' }), folder);
  await page.getByLabel('选择钥匙文件').setInputFiles(keyFile);
  await page.getByRole('button', { name: '收起钥匙' }).waitFor();
  return { ...member, keyFile };
}

export async function scanScreen(page: Page, other: Page, button: string): Promise<void> {
  await other.locator('main[aria-busy=false]').waitFor();
  await aimCamera(page, other.locator('.own-code svg'));
  await page.getByRole('button', { name: button }).click();
}

async function returnToDesk({ page, link }: TeamMember): Promise<void> {
  await waitForHeading(page, '钥匙做好了');
  if (link) return;

  await page.getByRole('link', { name: '回工作台' }).click();
  await waitForHeading(page, '今天要做的事');
}

export async function scanEachOther(holders: readonly TeamMember[]): Promise<void> {
  for (const { page } of holders) {
    for (const other of holders.filter((holder) => holder.page !== page)) {
      await scanScreen(page, other.page, `扫${other.name}的屏幕`);
      await page.getByText(`扫${other.name}的屏幕`).waitFor({ state: 'detached' });
    }
  }
  for (const holder of holders) await returnToDesk(holder);
}

/** Holds the key ceremony of an announced poll. */
export async function makeKeys(members: readonly TeamMember[], folder: string): Promise<KeyHolder[]> {
  const holders: KeyHolder[] = [];
  for (const member of members) holders.push(await makeOwnKey(member, folder));
  await scanEachOther(holders);
  return holders;
}

/** Signs and decrypts, with exactly as many holders as the count needs. */
export async function decrypt(holders: readonly KeyHolder[]): Promise<void> {
  for (const holder of holders) {
    const { page, keyFile } = holder;
    await lowerWorkFactor(keyFile);
    await openTrusteePage(holder);
    await waitForHeading(page, '请打开您的钥匙');
    await page.getByLabel('选择钥匙文件').setInputFiles(keyFile);
    await page.getByLabel('口令', { exact: true }).fill(PASSPHRASE);
    await page.getByRole('button', { name: '打开钥匙' }).click();
    await waitForHeading(page, '核对无误，请签名');
  }

  for (const { page } of holders) {
    const other = holders.find((holder) => holder.page !== page);
    if (other) await scanScreen(page, other.page, '扫对方的屏幕并签名');
    else await page.getByRole('button', { name: '签名', exact: true }).click();
    await page.getByRole('heading', { name: /您签好了|钥匙用完了/ }).waitFor();
  }
  for (const { page } of holders) await waitForHeading(page, '钥匙用完了');
}
