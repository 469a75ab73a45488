/** Deprecated path, kept for outside families. Import from `./reply-claims.ts`. */
export * from './reply-claims.ts';
