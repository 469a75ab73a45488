/** Deprecated path, kept for outside families. Import from `./notification-claims.ts`. */
export * from './notification-claims.ts';
