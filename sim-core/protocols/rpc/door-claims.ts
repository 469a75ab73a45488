/** Deprecated path, kept for third-party code. Import from `./auth-claims.ts`. */
export * from './auth-claims.ts';
export { rejectedSilently as refusedInSilence } from './auth-claims.ts';
