/** Deprecated path, kept for third-party code. Import from `./history-claim.ts`. */
export * from './history-claim.ts';
export { historyClaim as aboutHistory } from './history-claim.ts';
