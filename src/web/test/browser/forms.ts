/** Sends and reviews the forms that need no SMS code, using only what is on the screen. */
import type { Page } from '@playwright/test';
import { fillFlat } from './identity.ts';

export interface Sender {
  readonly unit: { readonly building: string; readonly stair?: string; readonly room: string };
  readonly name: string;
}

async function readReceiptNumber(phone: Page): Promise<string> {
  const heading = await phone.getByRole('heading', { name: /^回执/ }).innerText();
  return heading.replace('回执', '').trim();
}

async function addPhoto(phone: Page): Promise<void> {
  const buffer = await phone.screenshot({ clip: { x: 0, y: 0, width: 90, height: 120 } });
  await phone.locator('input[type=file]').last().setInputFiles({ name: 'photo.png', mimeType: 'image/png', buffer });
}

/** Sends a nomination form with a photo, starting on the poll's front page. Returns the receipt's number. */
export async function sendForm(phone: Page, { unit, name }: Sender): Promise<string> {
  await phone.getByRole('link', { name: '我要报名' }).click();
  await fillFlat(phone, unit);
  await phone.getByLabel('您的姓名').fill(name);
  await phone.getByText('女', { exact: true }).click();
  await phone.getByLabel('出生年份').fill('1958');
  await phone.getByLabel('出生月份').fill('5');
  await phone.getByLabel('简历').fill('在小区住了二十年，做过会计。');

  for (const answer of await phone.getByText('否', { exact: true }).all()) await answer.click();
  await phone.getByText('我承诺').click();
  await phone.getByText('我同意公开').click();
  await phone.getByRole('button', { name: '提交报名表' }).click();

  await phone.getByRole('heading', { name: '最后一步：照片' }).waitFor();
  await addPhoto(phone);
  await phone.getByRole('button', { name: '完成报名' }).click();
  return readReceiptNumber(phone);
}

/** Accepts `count` forms or nominations, starting on 报名与审查. It takes one click to begin, and one for each. */
export async function acceptForms(reviewer: Page, count: number): Promise<void> {
  await reviewer.getByRole('link', { name: /^审查下一份/ }).click();

  for (let done = 0; done < count; done += 1) {
    // The next form has the same button, so wait until this very element has gone.
    const button = await reviewer.getByRole('button', { name: /^(?:符合|看过本人和证件)，通过$/ }).elementHandle();
    await button.click();
    await button.waitForElementState('hidden');
  }
}

/** Registers an owner with a photo of their deed, starting on 业主登记. Returns the receipt's number. */
export async function sendRegistration(phone: Page, sender: Sender & { readonly phone: string }): Promise<string> {
  await fillFlat(phone, sender.unit);
  await phone.getByLabel('您的姓名').fill(sender.name);
  await phone.getByLabel('手机号').fill(sender.phone);
  await phone.getByText('不动产权证书').click();
  await phone.getByRole('button', { name: '登记', exact: true }).click();

  const number = await readReceiptNumber(phone);
  await addPhoto(phone);
  await phone.getByRole('button', { name: '删除 1' }).waitFor();
  return number;
}
