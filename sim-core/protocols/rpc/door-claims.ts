/** Deprecated path, kept for outside families. Import from `./auth-claims.ts`. */
export * from './auth-claims.ts';
export { rejectedSilently as refusedInSilence } from './auth-claims.ts';
