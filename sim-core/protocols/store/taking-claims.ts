/** Deprecated path, kept for third-party code. Import from `./check-then-act-claims.ts`. */
export * from './check-then-act-claims.ts';
