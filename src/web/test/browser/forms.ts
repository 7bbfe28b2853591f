/** Sends and reviews the forms that need no SMS code, using only what is on the screen. */
import type { Page } from '@playwright/test';
import { fillFlat } from './identity.ts';

export interface Sender {
  readonly unit: { readonly building: string; readonly stair?: string; readonly room: string };
  readonly name: string;
}

export const RESUME = '在小区住了二十年，做过会计。';

export const pressMain = (phone: Page): Promise<void> => phone.locator('.foot .button.main').click();
export const waitForStep = (phone: Page, heading: string): Promise<void> =>
  phone.getByRole('heading', { level: 1, name: heading }).waitFor();
export const readReceiptNumber = (phone: Page): Promise<string> => phone.locator('.sent-ticket strong').innerText();

/** Chooses a picture on a photo step, and waits until the page shows it. */
export async function addPhoto(phone: Page): Promise<void> {
  const count = await phone.locator('main img').count();
  const buffer = await phone.screenshot({ clip: { x: 0, y: 0, width: 90, height: 120 } });

  await phone.getByLabel('从相册选').setInputFiles({ name: 'photo.png', mimeType: 'image/png', buffer });
  await phone.locator('main img').nth(count).waitFor();
}

/** Completes the first step of a form that needs no code. */
export async function fillSender(phone: Page, sender: Sender & { readonly phone?: string }): Promise<void> {
  await fillFlat(phone, sender.unit);
  await phone.getByLabel(/^(?:业主)?姓名/).fill(sender.name);
  await phone.getByLabel(/^电话/).fill(sender.phone ?? '');
  await pressMain(phone);
}

/** Answers a nomination's questions, and stops at its photo step. */
export async function fillAnswers(phone: Page, { year = '1958', month = '5' } = {}): Promise<void> {
  await waitForStep(phone, '您是否有这些情况');
  for (const answer of await phone.getByLabel('否', { exact: true }).all()) await answer.check();
  await pressMain(phone);

  await phone.getByLabel('女').check();
  await phone.getByLabel('出生年份').fill(year);
  await phone.getByLabel('出生月份').fill(month);
  await pressMain(phone);

  await phone.getByLabel('简历').fill(RESUME);
  await pressMain(phone);
  await waitForStep(phone, '让邻居认出您');
}

/** Goes from a nomination's preview to its last button, without pressing it. */
export async function agreeAndPledge(phone: Page): Promise<void> {
  await phone.getByLabel('我同意公开').check();
  await pressMain(phone);
  await phone.getByLabel('我承诺').check();
}

/** Sends a nomination form with a photo, starting on the poll's front page. Returns the receipt's number. */
export async function sendForm(phone: Page, sender: Sender): Promise<string> {
  await phone.getByRole('link', { name: '我要报名' }).click();
  await fillSender(phone, sender);
  await fillAnswers(phone);
  await addPhoto(phone);
  await pressMain(phone);

  await agreeAndPledge(phone);
  await pressMain(phone);
  return readReceiptNumber(phone);
}

/** Accepts `count` forms or nominations, starting on 候选人. It takes one click for each. */
export async function acceptForms(reviewer: Page, count: number): Promise<void> {
  for (let done = 0; done < count; done += 1) {
    // The next form has the same button, so wait until this very element has gone.
    const button = await reviewer.getByRole('button', { name: /^(?:看过本人和证件，)?通过/ }).elementHandle();
    await button.click();
    await button.waitForElementState('hidden');
  }
}

/** Gives a file input a picture. */
export async function choosePicture(phone: Page, label: string): Promise<void> {
  const buffer = await phone.screenshot({ clip: { x: 0, y: 0, width: 320, height: 200 } });
  await phone.getByLabel(label, { exact: true }).setInputFiles({ name: 'photo.png', mimeType: 'image/png', buffer });
}

export function countHeldPhotos(phone: Page): Promise<number> {
  return phone.evaluate(
    () =>
      new Promise<number>((resolve) => {
        const opening = indexedDB.open('yepiao.drafts');
        opening.onsuccess = () => {
          const counting = opening.result.transaction('photos').objectStore('photos').count();
          counting.onsuccess = () => resolve(counting.result);
        };
      }),
  );
}
