/**
 * The screens from the first question to the receipt. They load as one chunk, so a voter who can start a ballot can
 * also finish it.
 */
import './ballot.css';

export { default as CastingScreen } from './parts/CastingScreen.vue';
export { default as DoneScreen } from './parts/DoneScreen.vue';
export { default as ItemScreen } from './parts/ItemScreen.vue';
export { default as ReviewScreen } from './parts/ReviewScreen.vue';
