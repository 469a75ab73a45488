/** Deprecated path, kept for third-party code. Import from `./claims.ts`. */
export * from './claims.ts';
