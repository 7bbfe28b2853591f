// This is separate from `text.ts`, so that only the screens that use it have to load it.
export { saidIf as bilingualIf } from '../base/said-if.ts';
