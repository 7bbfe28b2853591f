import type { Said } from '../audit/said.ts';

/** One of two texts. It is chosen whenever it is read, so a table of texts can depend on what the service answers later. */
export const saidIf = (holds: () => boolean, yes: Said, no: Said): Said => ({
  get zh() {
    return (holds() ? yes : no).zh;
  },
  get en() {
    return (holds() ? yes : no).en;
  },
});
