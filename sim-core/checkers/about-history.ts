/** Deprecated path, kept for outside families. Import from `./history-claim.ts`. */
export * from './history-claim.ts';
export { historyClaim as aboutHistory } from './history-claim.ts';
