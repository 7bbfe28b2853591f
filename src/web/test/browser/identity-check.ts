/** An in-person check made in advance, with the owner's and the witness's pages side by side. */
import type { Locator, Page } from '@playwright/test';
import { findFlatField } from './identity.ts';

/** A witness's page, whose camera sees whatever is held up to it. */
type CameraWindow = Window & { heldUp?: ImageBitmap };

const findCode = (owner: Page): Locator => owner.getByRole('img', { name: '给工作人员扫的二维码' });

/** Turns on the camera on the witness's 当面核验 tab. It stays on for any number of owners. */
export async function openScanner(witness: Page): Promise<void> {
  await witness.evaluate(() => {
    navigator.mediaDevices.getUserMedia = () => {
      const canvas = Object.assign(document.createElement('canvas'), { width: 240, height: 240 });
      const context = canvas.getContext('2d');
      const stream = canvas.captureStream();
      const drawFrame = (): void => {
        const { heldUp } = window as CameraWindow;
        context?.fillRect(0, 0, canvas.width, canvas.height);
        if (heldUp) context?.drawImage(heldUp, 0, 0, canvas.width, canvas.height);
        if (stream.active) setTimeout(drawFrame, 200);
      };
      drawFrame();
      return Promise.resolve(stream);
    };
  });
  await witness.getByRole('button', { name: '扫码核验' }).click();
}

export async function requestCheck(owner: Page, flat: string, name: string): Promise<void> {
  await findFlatField(owner).fill(flat);
  await owner.getByLabel('业主姓名').fill(name);
  await owner.getByRole('button', { name: '下一步' }).click();
  await findCode(owner).waitFor();
}

export async function scanOwner(owner: Page, witness: Page): Promise<void> {
  const screenshot = [...(await findCode(owner).screenshot())];
  await witness.evaluate(async (bytes) => {
    (window as CameraWindow).heldUp = await createImageBitmap(new Blob([new Uint8Array(bytes)]));
  }, screenshot);
  await witness.getByRole('heading', { name: '是这位业主吗？' }).waitFor();
}

export async function confirmOwner(owner: Page, witness: Page): Promise<void> {
  await witness.getByRole('button', { name: '是本人', exact: true }).click();
  await findCode(owner).waitFor({ state: 'detached' });
}

/** The owner must be at My Home's sign-in, or at a registration form that takes no photos. Call `openScanner` first. */
export async function checkOwner(owner: Page, witness: Page, flat: string, name: string): Promise<void> {
  await requestCheck(owner, flat, name);
  await scanOwner(owner, witness);
  await confirmOwner(owner, witness);
}
