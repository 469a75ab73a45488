/** Deprecated path, kept for third-party code. Import from `./notification-claims.ts`. */
export * from './notification-claims.ts';
