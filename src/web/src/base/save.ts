import { bilingual } from '../i18n/text.ts';

export const OPEN_IN_BROWSER = bilingual(
  '微信里存不了文件。请点右上角的“…”，选“在浏览器打开”，再保存。',
  'WeChat cannot save files. Tap “…” at the top right, choose “Open in Browser”, and save the file there.',
);

/** On phones, WeChat's browser cannot download a file that a page has created. */
export function canSaveFiles(): boolean {
  const { userAgent } = navigator;
  return !(userAgent.includes('MicroMessenger') && /Android|iPhone|iPad|Mobile/.test(userAgent));
}

/** Saves a file on this device. If the browser cannot, it tells the user what to do. */
export function saveBytes(bytes: Blob, name: string): void {
  if (!canSaveFiles()) {
    // `lang.ts` needs a page, but this module is also loaded without one.
    alert(document.documentElement.lang === 'en' ? OPEN_IN_BROWSER.en : OPEN_IN_BROWSER.zh);
    return;
  }

  const link = document.createElement('a');
  link.href = URL.createObjectURL(bytes);
  link.download = name;
  link.click();
  // A minute is long enough for the download to start.
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}
