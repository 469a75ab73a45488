/** Deprecated path, kept for third-party code. Import from `./reply-claims.ts`. */
export * from './reply-claims.ts';
