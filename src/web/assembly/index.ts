/** What `src/crypto/compiled.ts` calls. It knows nothing of ballots, imports nothing and allocates nothing. */
export * from './curve';
export * from './sha256';
