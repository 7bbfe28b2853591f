/** Prepares the app for offline use. */
import { ref } from 'vue';

/** Whether the page can be opened without signal. Without a service worker it works only as long as it stays open. */
export const opensOffline = ref(false);

/** Whether the browser has granted persistent storage, which protects pending uploads when space runs low. */
export const hasPersistentStorage = ref(false);

/** Apps on an iPhone, such as WeChat, show pages without service workers. Safari has them. */
export const needsSafari =
  /iPhone|iPad/.test(navigator.userAgent) && isSecureContext && !('serviceWorker' in navigator);

export const loadDecoder = (): Promise<typeof import('./decoder.ts')> => import('./decoder.ts');

async function registerServiceWorker(): Promise<void> {
  await navigator.serviceWorker.register('/doors-worker.js', { scope: '/doors' });
  await navigator.serviceWorker.ready;
  opensOffline.value = true;
}

async function requestPersistentStorage(): Promise<void> {
  hasPersistentStorage.value = await navigator.storage.persist();
}

/** Each step may be unsupported or denied. The home screen and the scanner then explain what will not work. */
export const prepareOffline = (): Promise<unknown> =>
  Promise.allSettled([registerServiceWorker(), requestPersistentStorage(), loadDecoder()]);
