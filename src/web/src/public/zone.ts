/** Whether the user's clock is not on Beijing time. */
export const isElsewhere = new Date().getTimezoneOffset() !== -480;
