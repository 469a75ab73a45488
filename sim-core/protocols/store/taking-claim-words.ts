/** Deprecated path, kept for third-party code. Import from `./check-then-act-claim-words.ts`. */
export * from './check-then-act-claim-words.ts';
