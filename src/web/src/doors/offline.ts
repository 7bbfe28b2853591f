/** Prepares the phone for stairs without signal. */
import { ref } from 'vue';

/** Whether the page can be opened without signal. Without a service worker it works only as long as it stays open. */
export const opensOffline = ref(false);

/** Whether the browser has agreed not to clear the taps when space runs out. */
export const keepsStorage = ref(false);

/** Apps on an iPhone, such as WeChat, show pages without service workers. Safari has them. */
export const needsSafari =
  /iPhone|iPad/.test(navigator.userAgent) && isSecureContext && !('serviceWorker' in navigator);

export const loadDecoder = (): Promise<typeof import('./decoder.ts')> => import('./decoder.ts');

async function keepPage(): Promise<void> {
  await navigator.serviceWorker.register('/doors-worker.js', { scope: '/doors' });
  await navigator.serviceWorker.ready;
  opensOffline.value = true;
}

async function keepStorage(): Promise<void> {
  keepsStorage.value = await navigator.storage.persist();
}

/** A browser may lack or refuse each of these. The first screen and the scanner say what then does not work. */
export const prepareOffline = (): Promise<unknown> => Promise.allSettled([keepPage(), keepStorage(), loadDecoder()]);
