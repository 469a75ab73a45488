/** Deprecated path, kept for outside families. Import from `./check-then-act-claims.ts`. */
export * from './check-then-act-claims.ts';
