/** Components that load in the background while the voter reads the first screen. */
import { defineAsyncComponent, shallowRef } from 'vue';

const LOADERS = {
  aside: () => import('./parts/AsideScreen.vue'),
  check: () => import('./parts/CheckScreen.vue'),
  denial: () => import('./parts/DenialScreen.vue'),
  newOwner: () => import('./parts/NewOwnerLink.vue'),
  official: () => import('./parts/OfficialPart.vue'),
  otherWays: () => import('../base/identity/OtherWays.vue'),
  receipt: () => import('./parts/ReceiptPicture.vue'),
  registerRow: () => import('./parts/RegisterRow.vue'),
  reminder: () => import('./parts/ReminderPart.vue'),
  standing: () => import('./parts/StandingPart.vue'),
  witnessNames: () => import('./parts/WitnessNames.vue'),
};

export const AsideScreen = defineAsyncComponent(LOADERS.aside);
export const CheckScreen = defineAsyncComponent(LOADERS.check);
export const DenialScreen = defineAsyncComponent(LOADERS.denial);
export const NewOwnerLink = defineAsyncComponent(LOADERS.newOwner);
export const OfficialPart = defineAsyncComponent(LOADERS.official);
export const OtherWays = defineAsyncComponent(LOADERS.otherWays);
export const ReceiptPicture = defineAsyncComponent(LOADERS.receipt);
export const RegisterRow = defineAsyncComponent(LOADERS.registerRow);
export const ReminderPart = defineAsyncComponent(LOADERS.reminder);
export const StandingPart = defineAsyncComponent(LOADERS.standing);
export const WitnessNames = defineAsyncComponent(LOADERS.witnessNames);

/** The screens from the first question to the receipt, once they are loaded. */
export const ballotScreens = shallowRef<typeof import('./ballot-screens.ts')>();

export async function loadBallotScreens(): Promise<void> {
  ballotScreens.value ??= await import('./ballot-screens.ts');
}

/** Preloads every component in case the connection drops later. */
export const loadAhead = (): void => {
  for (const load of [loadBallotScreens, ...Object.values(LOADERS)]) load().catch(() => undefined);
};
