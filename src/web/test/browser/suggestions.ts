/** Prefills the forms as the front page does. `form-steps.test.ts` bundles this file and runs it in the page. */
export { suggestNomination } from '../../src/public/nominations/draft.ts';
