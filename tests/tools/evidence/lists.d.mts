import type { Change } from './build.mjs';

export const SAME_ROLL: string;
export const petition: Change;
export const replacedVotes: Change;
export const survey: Change;
