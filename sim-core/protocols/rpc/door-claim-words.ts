/** Deprecated path, kept for third-party code. Import from `./auth-claim-words.ts`. */
export * from './auth-claim-words.ts';
export { REJECTED_SILENTLY as REFUSED_IN_SILENCE } from './auth-claim-words.ts';
