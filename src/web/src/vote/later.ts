/** What the first screen does not need, loaded while the voter reads it. */
import { defineAsyncComponent, shallowRef, type Component } from 'vue';

const LOADERS = {
  aside: () => import('./parts/AsideScreen.vue'),
  check: () => import('./parts/CheckScreen.vue'),
  denial: () => import('./parts/DenialScreen.vue'),
  official: () => import('./parts/OfficialPart.vue'),
  otherWays: () => import('../base/identity/OtherWays.vue'),
  reminder: () => import('./parts/ReminderPart.vue'),
};

/** Without a connection it is tried again until there is one. */
const later = (loader: () => Promise<{ default: Component }>): Component =>
  defineAsyncComponent({ loader, onError: (_, retry) => void setTimeout(retry, 2000) });

export const [AsideScreen, CheckScreen, DenialScreen, OfficialPart] = [
  later(LOADERS.aside),
  later(LOADERS.check),
  later(LOADERS.denial),
  later(LOADERS.official),
];
export const OtherWays = later(LOADERS.otherWays);
export const ReminderPart = later(LOADERS.reminder);

/** The screens from the first question to the receipt, once they are loaded. */
export const ballotScreens = shallowRef<typeof import('./ballot-screens.ts')>();

export async function loadBallotScreens(): Promise<void> {
  ballotScreens.value ??= await import('./ballot-screens.ts');
}

/** Draws what is to be kept. */
export const loadPicture = (): Promise<typeof import('../base/picture.ts')> => import('../base/picture.ts');

/** Loads all of it, so that it is there should the connection break. What fails is loaded when it is needed. */
export const loadAhead = (): void => {
  for (const load of [loadBallotScreens, ...Object.values(LOADERS), loadPicture]) load().catch(() => undefined);
};
