/** Components that load in the background while the voter reads the first screen. */
import { defineAsyncComponent, shallowRef, type AsyncComponentLoader, type Component } from 'vue';

const loaders: (() => Promise<unknown>)[] = [loadBallotScreens];

function loadLater<Loaded extends Component>(load: AsyncComponentLoader<Loaded>): Loaded {
  loaders.push(load);
  return defineAsyncComponent(load);
}

export const AsideScreen = loadLater(() => import('./parts/AsideScreen.vue'));
export const CheckScreen = loadLater(() => import('./parts/CheckScreen.vue'));
export const DenialScreen = loadLater(() => import('./parts/DenialScreen.vue'));
export const NewOwnerLink = loadLater(() => import('./parts/NewOwnerLink.vue'));
export const OfficialPart = loadLater(() => import('./parts/OfficialPart.vue'));
export const OtherWays = loadLater(() => import('../base/identity/OtherWays.vue'));
export const ReceiptPicture = loadLater(() => import('./parts/ReceiptPicture.vue'));
export const RegisterRow = loadLater(() => import('./parts/RegisterRow.vue'));
export const ReminderPart = loadLater(() => import('./parts/ReminderPart.vue'));
export const StandingPart = loadLater(() => import('./parts/StandingPart.vue'));
export const WitnessNames = loadLater(() => import('./parts/WitnessNames.vue'));

/** The screens from the first question to the receipt, once they are loaded. */
export const ballotScreens = shallowRef<typeof import('./ballot-screens.ts')>();

export async function loadBallotScreens(): Promise<void> {
  ballotScreens.value ??= await import('./ballot-screens.ts');
}

/** Preloads every component in case the connection drops later. */
export const loadAhead = (): void => {
  for (const load of loaders) load().catch(() => undefined);
};
