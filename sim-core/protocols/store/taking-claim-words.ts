/** Deprecated path, kept for outside families. Import from `./check-then-act-claim-words.ts`. */
export * from './check-then-act-claim-words.ts';
