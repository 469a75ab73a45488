/** Deprecated path, kept for third-party code. Import from `./calls.ts`. */
export * from './calls.ts';
