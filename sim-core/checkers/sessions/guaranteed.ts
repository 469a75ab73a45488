/** Deprecated path, kept for outside families. Import from `./claims.ts`. */
export * from './claims.ts';
