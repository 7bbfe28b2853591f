/**
 * The screens from the first question to the receipt. They are one file, so that whoever can begin a ballot can also
 * end it.
 */
import './ballot.css';

export { default as CastingScreen } from './parts/CastingScreen.vue';
export { default as DoneScreen } from './parts/DoneScreen.vue';
export { default as ItemScreen } from './parts/ItemScreen.vue';
export { default as ReviewScreen } from './parts/ReviewScreen.vue';
