/** The thresholds that label a result's bars. `tests/vectors/web-rules-v1.json` pins them to the service's rules. */

/** The smallest number that is more than half. */
export const overHalf = (whole: number): number => Math.floor(whole / 2) + 1;

/** The smallest number that is at least three quarters. */
export const threeQuarters = (whole: number): number => Math.ceil((3 * whole) / 4);
