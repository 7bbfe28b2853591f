/** The exports for `src/crypto/compiled.ts`. The module is pure arithmetic, with no imports and no allocation. */
export * from './curve';
export * from './sha256';
